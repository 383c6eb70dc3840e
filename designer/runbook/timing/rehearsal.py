"""Simulate the runbook's procedures to find their targets, durations and manual steps.

Verdicts come from ``resilience``; times and end states come from engine runs.
"""

from collections.abc import Iterable, Mapping

from designer.base.record import record
from designer.base.texts import Message
from designer.base.units import US_PER_MS
from designer.engine.continued_run import ContinuedRun
from designer.engine.kernel.state import Waiting
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import iterate
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.node import Node
from designer.model.products import product_of
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.model.site import Site, SiteRole
from designer.model.tiers import is_from_backup, tier_groups
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.admission import Loads, in_start_order, needed_mib
from designer.resilience.evaluation.matrix import row
from designer.resilience.evaluation.verdict import Verdict
from designer.resilience.failover.durations import AWAY_MS
from designer.resilience.failover.options import choose_node_apart, owners_of
from designer.runbook.timing.stopwatch import Stopwatch
from designer.storage.lookup import kind_of


@record
class SitePair:
    """The two sites between which VMs move."""

    home: Site
    other: Site


@record
class RehearsedMove:
    """The migration of one VM; ``refused`` gives the reason if it is not possible."""

    vm: VirtualMachine
    to: Node
    time_us: int = 0
    blackout_us: int = 0
    refused: Message | None = None


@record
class RehearsedMoves:
    """Migrations in order of completion, and their total duration."""

    each: tuple[RehearsedMove, ...] = ()
    time_us: int = 0


@record
class RehearsedFailure:
    """A failure, its verdict, and the manual recovery needed at the surviving site.

    ``forced_on`` is the node on which quorum must be forced. ``promoted`` are LUNs whose copy must be made writable
    manually. ``restart_us`` runs from the last manual action, or from the failure, until the last VM is running.
    ``down`` are VMs that stay off.
    """

    event: str
    site: Site
    verdict: Verdict
    forced_on: Node | None
    promoted: tuple[str, ...]
    restart_us: int
    down: tuple[VirtualMachine, ...]

    @property
    def planned_off(self) -> tuple[VirtualMachine, ...]:
        left_out = set(self.verdict.left_out)
        return tuple(vm for vm in self.down if vm.id in left_out)


@record
class StalePair:
    """A pair that has stopped replicating, with its state and the array that hosts write to."""

    lun: str
    state: PairState
    writable: str
    needs_recovery: bool = False
    """The pair has failed over, and its product has steps of its own for that instead of a plain resume."""


@record
class Return:
    """The failback after a repair: pairs to resync, the resync time, and the migrations back."""

    loss: RehearsedFailure
    pairs: tuple["StalePair", ...]
    resync_us: int
    moves: RehearsedMoves


def ends_of(design: Design) -> SitePair | None:
    """The primary and the secondary site; None unless both have nodes."""
    home, other = design.site_with_role(SiteRole.PRIMARY), design.site_with_role(SiteRole.SECONDARY)
    if home is None or other is None or not design.nodes_in(home.id) or not design.nodes_in(other.id):
        return None
    return SitePair(home, other)


def with_serial_migrations(design: Design) -> Design:
    """Return the design with migrations serialised, as an administrator or the script runs them."""
    cluster = design.cluster
    return design.evolve(cluster=cluster.evolve(migration=cluster.migration.evolve(parallel=1)))


def simulate_evacuation(design: Design, ends: SitePair) -> RehearsedMoves:
    """Simulate migrating every clustered VM of the home site to the other site, in start order."""
    targets = _targets(design, ends)
    if not targets:
        return RehearsedMoves()
    groups = tuple(
        group.evolve(preferred_owners=(targets.get(group.vm, design.vm(group.vm).node),), auto_failback=False)
        for group in design.groups
    )
    vms = tuple(in_start_order(design, design.vms))
    # Failback is the only request that moves many VMs to individual targets, so the targets become preferred owners.
    failback = Scenario(id="runbook", name="runbook", movement=Movement(kind=MovementKind.FAILBACK))
    steps = iterate(design.evolve(groups=groups, vms=vms), failback)
    return _moves(design, Stopwatch(steps), targets)


def cut_of(design: Design) -> str:
    """Return the event in which all inter-site links fail at once; empty if the design has no IP link."""
    if not design.network_links:
        return ""
    links = (*(link.id for link in design.network_links), *(link.id for link in design.replication_links))
    return "+".join(f"link:{link_id}" for link_id in links)


def simulate_failure_and_failback(design: Design, event: str, site: Site) -> Return:
    """Simulate a failure, its recovery at ``site`` and the failback, all in one run."""
    run = ContinuedRun(design)
    loss = simulate_failure(design, event, site, run)
    return simulate_failback(design, loss, run)


def simulate_failure(design: Design, event: str, site: Site, run: ContinuedRun | None = None) -> RehearsedFailure:
    """Simulate a failure and the manual recovery; if quorum is lost, it is forced at ``site``."""
    verdict = row(design, event).verdict
    living = verdict.quorum.living
    site = design.site(design.node(living[0]).site) if living else site
    forced = None if living else _first_start(design, site, verdict)
    run = run or ContinuedRun(design)
    run.play(_failure_actions(design, event, site, forced=forced, promoted=()))
    waiting = [vm.id for vm in run.end.vms if vm.waits_for is Waiting.PERSON]
    needed = dict.fromkeys(lun_id for vm_id in waiting for lun_id in design.vm(vm_id).luns)
    usable = {pair.id: pair.arrays_writable for pair in run.end.pairs}
    promoted = tuple(
        lun_id for lun_id in needed if (copy := _array_at(design, lun_id, site)) and copy not in usable[lun_id]
    )
    if promoted:
        run.play(_failure_actions(design, event, site, forced=forced, promoted=promoted))
    down = tuple(design.vm(vm.id) for vm in run.end.vms if vm.down_since_us is not None)
    acted_us = _last_action_ms(design, forced, promoted) * US_PER_MS
    return RehearsedFailure(event, site, verdict, forced, promoted, max(0, run.total_us - acted_us), down)


def simulate_failback(design: Design, loss: RehearsedFailure, run: ContinuedRun | None = None) -> Return:
    """Simulate the repair after :data:`AWAY_MS`, the resync, and the failback of every VM."""
    repaired_ms = _last_action_ms(design, loss.forced_on, loss.promoted) + AWAY_MS
    actions = (
        *_failure_actions(design, loss.event, loss.site, forced=loss.forced_on, promoted=loss.promoted),
        Action(kind=ActionKind.REPAIR, target=loss.event, at_ms=repaired_ms),
    )
    run = run or ContinuedRun(design)
    run.play(actions)
    behind = tuple(
        _stale_pair(design, design.lun(pair.id), pair.state, pair.writable or pair.source)
        for pair in run.end.pairs
        if design.lun(pair.id).r2 is not None and pair.state not in {PairState.SYNCHRONIZED, PairState.CONSISTENT}
    )
    resumed_ms = max(repaired_ms, run.total_us // US_PER_MS) + 1
    # Diverged copies resync only after one has been chosen: the runbook keeps the one that the VMs write to.
    if kept := [f"promote:{pair.lun}/{pair.writable}" for pair in behind if pair.state is PairState.SPLIT]:
        actions += tuple(Action(kind=ActionKind.REPAIR, target=target, at_ms=resumed_ms) for target in kept)
        run.play(actions)
        resumed_ms = max(resumed_ms, run.total_us // US_PER_MS) + 1
    actions += tuple(Action(kind=ActionKind.REPAIR, target=f"pair:{pair.lun}", at_ms=resumed_ms) for pair in behind)
    steps = run.finish_with_failback(actions)
    watch = Stopwatch(steps, frozenset(pair.lun for pair in behind), resumed_ms * US_PER_MS)
    homes = {group.vm: home_node(design, group) for group in design.groups}
    return Return(loss, behind, watch.resync_us, _moves(design, watch, homes))


def home_node(design: Design, group: ResourceGroup) -> str:
    """Return the id of the node to which failback returns the group."""
    return group.preferred_owners[0] if group.preferred_owners else design.vm(group.vm).node


def _stale_pair(design: Design, lun: LunPair, state: PairState, writable: str) -> StalePair:
    rules = product_of(design, lun).arbitration
    has_failed_over = kind_of(design, lun).has_mediator and writable != lun.writable_array
    return StalePair(lun.id, state, writable, has_failed_over and not (rules is None or rules.resumes_after_failover))


def _failure_actions(
    design: Design, event: str, site: Site, *, forced: Node | None, promoted: tuple[str, ...]
) -> tuple[Action, ...]:
    """Return the failure and the manual actions: force quorum first, then promote the storage."""
    actions = [Action(kind=ActionKind.FAIL, target=event)]
    if forced is not None:
        at_ms = design.cluster.timings.manual_decision_ms
        actions.append(Action(kind=ActionKind.REPAIR, target=f"quorum:{forced.id}", at_ms=at_ms))
    at_ms = _last_action_ms(design, forced, promoted)
    for lun_id in promoted:
        target = f"promote:{lun_id}/{_array_at(design, lun_id, site)}"
        actions.append(Action(kind=ActionKind.REPAIR, target=target, at_ms=at_ms))
    return tuple(actions)


def _last_action_ms(design: Design, forced: Node | None, promoted: tuple[str, ...]) -> int:
    """Return the time of the last manual action after the failure; 0 if none is needed."""
    timings = design.cluster.timings
    storage_ms = timings.manual_storage_ms if promoted and forced is not None else 0
    return timings.manual_decision_ms + storage_ms if promoted or forced is not None else 0


def _first_start(design: Design, site: Site, verdict: Verdict) -> Node:
    """Return the node on which the first VM would be started; quorum is forced there."""
    nodes = {node.id: node for node in design.nodes_in(site.id)}
    return next((nodes[vm.node] for vm in verdict.vms if vm.node in nodes), next(iter(nodes.values())))


def _targets(design: Design, ends: SitePair) -> dict[str, str]:
    """Choose each VM's target at the other site: the first owner with capacity, else the first owner.

    Anti-affinity counts as after a failure. A VM that is restored from backup moves only if there is room.
    """
    loads, targets = Loads(design), {}
    for vm in design.vms:
        if design.node(vm.node).site == ends.other.id:
            loads.add(vm, vm.node)
    for vm in in_start_order(design, design.vms):
        group = design.group_of(vm.id)
        if group is None or design.node(vm.node).site != ends.home.id:
            continue
        owners = [node_id for node_id in owners_of(design, group) if design.node(node_id).site == ends.other.id]
        with_room = (node_id for node_id in owners if loads.admits(node_id, vm, needed_mib(vm)))
        able = choose_node_apart(design, vm, with_room, loads.vms)
        if owners and (able or not is_from_backup(design, vm)):
            targets[vm.id] = able or owners[0]
            loads.add(vm, targets[vm.id])
    return targets


def _moves(design: Design, watch: Stopwatch, targets: Mapping[str, str]) -> RehearsedMoves:
    """Return each VM's migration result, in order of completion, or with tiers in start order."""
    moves: list[RehearsedMove] = []
    ended_us = 0
    for moved, time_us, text in watch.ended:
        if moved.vm not in targets:  # a Cluster Shared Volume
            continue
        vm, to = design.vm(moved.vm), design.node(targets[moved.vm])
        if moved.outcome == RunOutcome.COMPLETED:
            moves.append(RehearsedMove(vm, to, time_us - watch.begun_us[vm.id], watch.blackout_us.get(vm.id, 0)))
            ended_us = time_us
        else:
            moves.append(RehearsedMove(vm, to, refused=text))
    if tier_groups(design):
        by_vm = {move.vm.id: move for move in moves}
        moves = [by_vm[vm.id] for vm in in_start_order(design, map(design.vm, by_vm))]
    return RehearsedMoves(tuple(moves), max(0, ended_us - min(watch.begun_us.values(), default=0)))


def copies_at(design: Design, lun_ids: Iterable[str], site: Site) -> dict[str, str]:
    """Map each LUN to the array that holds its copy at the site, omitting LUNs without one."""
    return {lun_id: array for lun_id in lun_ids if (array := _array_at(design, lun_id, site)) is not None}


def _array_at(design: Design, lun_id: str, site: Site) -> str | None:
    return next((copy.array for copy in design.lun(lun_id).copies if design.site_of(copy.array) == site.id), None)
