"""Evaluate failures: the outcome for each VM, its explanation, and the cluster's condition afterwards.

The order of evaluation follows docs/model/failures.md: quorum, storage, failover kind, protection, memory, policy, and
the pair's state before the event. Every outcome is derived, and a test checks that the simulation engine agrees.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from designer.base.record import record
from designer.base.texts import Message, sentences
from designer.base.units import US_PER_MS
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.access import has_halted_lun
from designer.resilience.cluster.admission import Loads, in_start_order, needed_mib
from designer.resilience.cluster.condition import (
    Case,
    CaseCache,
    Condition,
    NodeVms,
    at_start,
    case_of_loss,
    is_unprotected,
    settle_pair,
)
from designer.resilience.cluster.failover_kind import FailoverKind, Option
from designer.resilience.cluster.fault_syntax import Instant, LossKind, newly_down
from designer.resilience.cluster.isolation import held_us
from designer.resilience.cluster.outcome import AUTOMATIC, MANUAL, RANK, Outcome, VmVerdict, affected, worst_outcome
from designer.resilience.cluster.storage_affinity import Claims, storage_affinity_of
from designer.resilience.cluster.votes import Quorum, count_votes, settled_votes
from designer.resilience.evaluation.arbitration import arbitration_text, with_io_pauses
from designer.resilience.evaluation.reasons import reason
from designer.resilience.failover.dependencies import VM, group_chain
from designer.resilience.failover.durations import (
    crashed_for_us,
    fails_over,
    is_passed_on,
    notice_us,
    restart_time_us,
    start_queue_us,
)
from designer.resilience.failover.failed_resources import keeps_down, repeated_failover
from designer.resilience.failover.options import (
    keeps_enabler,
    keeps_storage,
    options,
    owners_of,
)
from designer.resilience.failover.pausing import continues_after, first_automatic, pause_us, volume_failover_us
from designer.resilience.failover.pending_timeout import is_left_halfway, never_online, pending_limit_ms
from designer.resilience.failover.placement import (
    Prospect,
    comes_online,
    open_options,
    option_tiers,
    place_in_start_order,
    prospect,
    surviving_nodes,
)
from designer.resilience.failover.resync_wait import copied_back_us, copied_us
from designer.resilience.failover.stand_ins import as_own, leaders, stand_in
from designer.storage.arbitration import remembered
from designer.storage.failover_table import LOSS_RANK, DataLoss
from designer.storage.lookup import kind_of
from designer.storage.pair import (
    PairCondition,
    after_manual_change,
    apply_consistency_groups,
    handled_together,
)
from designer.storage.pool_repair import settled_pool
from designer.storage.pool_texts import pool_text
from designer.storage.volumes import is_data_lost, needs_cluster


@record
class Verdict:
    """The verdict for all VMs together: the worst outcome and its details.

    VMs that never ran do not count as survivors. The outcome is that of the others, or ``O`` if there are no others.

    ``rto_us`` is the recovery time of the last VM, including the wait for failed nodes: 0 for N, and None for O or if
    no affected VM fits into memory. For a race (``R``) the other fields describe the default branch, and ``branches``
    maps ``primary`` and ``secondary`` to the verdict if that side wins. ``arbitration`` is the part of the reason that
    explains what active-active arrays do, and ``pool`` the part about the storage pool.
    """

    outcome: Outcome
    unprotected: bool
    data_loss: DataLoss
    rto_us: int | None
    not_started: tuple[str, ...]
    reason: Message
    vms: tuple[VmVerdict, ...]
    quorum: Quorum
    after: Condition
    branches: tuple[tuple[str, "Verdict"], ...] = ()
    default: str | None = None
    arbitration: Message | None = None
    pool: Message | None = None

    @property
    def io_pause_us(self) -> int:
        """How long the I/O of VMs that keep running stops while active-active arrays arbitrate."""
        return max((vm.io_pause_us for vm in self.vms), default=0)

    @property
    def held_us(self) -> int:
        """The part of ``rto_us`` spent waiting for failed nodes (ResiliencyDefaultPeriod)."""
        return max(((vm.rto_us or 0, vm.held_us) for vm in self.vms if vm.started), default=(0, 0))[1]

    @property
    def outage_us(self) -> int | None:
        """The downtime, which equals ``rto_us``."""
        return self.rto_us

    @property
    def is_manual(self) -> bool:
        """Whether recovery needs manual intervention."""
        return self.outcome in MANUAL


def evaluate(design: Design, instants: Sequence[Instant], condition: Condition | None = None) -> Verdict:
    """Evaluate ``instants`` in order, letting the cluster settle after each.

    Starts from ``condition``, by default the design's initial condition. A VM's outcome is its worst over all instants.
    """
    return _evaluate_from(design, at_start(design) if condition is None else condition, tuple(instants), ())


def evaluate_next(design: Design, earlier: Verdict, instant: Instant) -> Verdict:
    """Continue an evaluation that was no race with one more instant, without repeating it."""
    return _evaluate_from(design, earlier.after, (instant,), earlier.vms)


def prospects(case: Case, quorum: Quorum, nodes: tuple[str, ...]) -> dict[str, Prospect]:
    """Return each VM's options after a node or site failure, ignoring memory. A race goes to the default winner.

    ``nodes`` are the surviving nodes. :func:`designer.resilience.failover.placement.placed` turns the result into the
    same placement as :func:`evaluate`, without times and explanations.
    """
    unmoved, loads = _unmoved(case, quorum)
    if any(lun.csv for lun in case.design.luns):
        timed = replace(case, copied=copied_us(case, quorum))
        _continue_paused(timed, quorum, unmoved, loads=loads, claims=_claims(case, unmoved.values()))
    return {
        vm.id: Prospect(unmoved[vm.id].node)
        if vm.id in unmoved
        else prospect(case, quorum, vm, open_options(case, vm, nodes))
        for vm in case.design.vms
    }


def apply_instant(design: Design, before: Condition, instant: Instant) -> tuple[Case, Quorum]:
    """Apply an instant's faults and return the resulting case and its vote count."""
    before = _apply_manual_changes(design, before, instant)
    case = case_of_loss(design, before, before.down.plus(newly_down(design, before.down, instant)))
    return case, count_votes(design, before.votes, case.down)


def _evaluate_from(
    design: Design, before: Condition, instants: tuple[Instant, ...], earlier: tuple[VmVerdict, ...]
) -> Verdict:
    case, quorum = apply_instant(design, before, instants[0])
    if not quorum.is_race or case.down.first:
        return _evaluate_case(case, replace(quorum, winners=quorum.winners[:1]), instants[1:], earlier)
    branches = []
    for winner in quorum.winners:
        won = replace(quorum, winners=(winner,))
        branches.append((_side(design, winner), _evaluate_case(case, won, instants[1:], earlier)))
    default, first = branches[0]
    return replace(
        first,
        outcome=Outcome.R,
        reason=sentences(
            reason(design, quorum, first.vms, unprotected=first.unprotected, pool=_pool_text(case, quorum)),
            first.arbitration,
        ),
        quorum=quorum,
        branches=tuple(sorted(branches, key=lambda branch: branch[0])),
        default=default,
    )


def _apply_manual_changes(design: Design, before: Condition, instant: Instant) -> Condition:
    """Apply the manual suspends and splits that the instant names."""
    states = {
        lun_id: _MANUAL_PAIR_STATES[loss.kind]
        for loss in instant
        if loss.kind in _MANUAL_PAIR_STATES
        for lun_id in handled_together(design, loss.id)
    }
    if not states:
        return before
    pairs = tuple(
        after_manual_change(design.lun(pair.lun), pair, states[pair.lun]) if pair.lun in states else pair
        for pair in before.pairs
    )
    return replace(before, pairs=apply_consistency_groups(design, pairs))


_MANUAL_PAIR_STATES = {LossKind.PAIR: PairState.SUSPENDED, LossKind.SPLIT: PairState.SPLIT}


def _evaluate_case(case: Case, quorum: Quorum, rest: tuple[Instant, ...], earlier: tuple[VmVerdict, ...]) -> Verdict:
    case = _with_last_writes(replace(case, copied=copied_us(case, quorum)), quorum)
    vms, chosen = _evaluate_vms(case, quorum)
    vms = with_io_pauses(case, vms)
    touched = affected(vms)
    after = _settle(case, quorum, touched, chosen)
    if earlier:
        vms = _worst_of(earlier, vms)
        touched = affected(vms)
    if rest:
        return _evaluate_from(case.design, after, rest, vms)
    outcome = worst_outcome(vms)
    times = [vm.rto_us for vm in touched if vm.started and vm.rto_us is not None]
    unprotected, arbitration = is_unprotected(case, after), arbitration_text(case, vms, after)
    pool = _pool_text(case, quorum)
    return Verdict(
        outcome=outcome,
        unprotected=unprotected,
        data_loss=max((vm.data_loss for vm in touched), key=LOSS_RANK.__getitem__, default=DataLoss.NONE),
        rto_us=None if outcome is Outcome.O or (touched and not times) else max(times, default=0),
        not_started=tuple(vm.vm for vm in touched if vm.has_no_room),
        reason=sentences(reason(case.design, quorum, vms, unprotected=unprotected, pool=pool), arbitration),
        vms=vms,
        quorum=quorum,
        after=after,
        arbitration=arbitration,
        pool=pool,
    )


def _pool_text(case: Case, quorum: Quorum) -> Message | None:
    if not case.design.pools:
        return None
    return pool_text(case.design, case.down, quorum.living, surviving_nodes(case, quorum, {}))


def _with_last_writes(case: Case, quorum: Quorum) -> Case:
    """Account for writes that a VM made after the failure and before it stopped, which only one side has.

    A VM whose Cluster Enabler service stops keeps writing until the cluster detects that.
    """
    if not case.down.enablers:
        return case
    written = {
        lun_id
        for vm in case.design.vms
        for lun_id in vm.luns
        if _still_writes(case, quorum, vm) and not keeps_enabler(case, vm, case.before.node_of(vm.id) or "")
    }
    pairs = tuple(
        settle_pair(case, case.design.lun(pair.lun), pair, written=True) if pair.lun in written else pair
        for pair in case.before.pairs
    )
    return replace(case, before=replace(case.before, pairs=pairs), ground=CaseCache())


def _side(design: Design, winner: tuple[str, ...]) -> str:
    """Return ``primary`` or ``secondary``, the site of the winning nodes."""
    sites = {design.node(node_id).site for node_id in winner}
    primary = design.site_with_role(SiteRole.PRIMARY)
    return "primary" if primary is not None and primary.id in sites else "secondary"


def _worst_of(earlier: tuple[VmVerdict, ...], now: tuple[VmVerdict, ...]) -> tuple[VmVerdict, ...]:
    now = tuple(
        replace(second, io_pause_us=first.io_pause_us) if first.io_pause_us > second.io_pause_us else second
        for first, second in zip(earlier, now, strict=True)
    )
    return tuple(
        replace(second, outcome=first.outcome, rto_us=first.rto_us, row=first.row, held_us=first.held_us)
        if RANK[first.outcome] > RANK[second.outcome] and not first.never_ran
        else second
        for first, second in zip(earlier, now, strict=True)
    )


def _evaluate_vms(case: Case, quorum: Quorum) -> tuple[tuple[VmVerdict, ...], dict[str, Option]]:
    """Return every VM's verdict in design order, and the option that each started VM takes.

    The recovery time is that of the last VM in its node's start queue.
    """
    design, before = case.design, case.before
    verdicts, loads = _unmoved(case, quorum)
    nodes, claims = surviving_nodes(case, quorum, {}), _claims(case, verdicts.values())
    continued = _continue_paused(case, quorum, verdicts, loads=loads, claims=claims)
    waiting = [vm for vm in design.vms if vm.id not in verdicts]
    sources = {vm.id: vm if claims.binds(vm.id) else stand_in(case, vm) for vm in waiting}
    leader = leaders(case, waiting, sources)
    ways = {vm.id: open_options(case, vm, nodes, source=sources[vm.id]) for vm in waiting if leader[vm.id] is vm}
    tiers = {vm_id: [*map(tuple, option_tiers(case, quorum, leader[vm_id], found))] for vm_id, found in ways.items()}
    chosen: dict[str, Option] = {}
    started: dict[tuple[str, int], VmVerdict] = {}  # by leader and by the identity of an option in its tiers

    def turns_of(vm: VirtualMachine) -> Iterable[Iterable[Option]]:
        return tiers[leader[vm.id].id]

    starts = place_in_start_order(
        design, waiting, turns_of, loads=loads, claims=claims, has_quorum=bool(quorum.winners)
    )
    for vm, way in starts:
        option = None if way is None else as_own(way, sources[vm.id], vm)
        first = leader[vm.id]
        found, key = claims.open(vm.id, ways[first.id]), (first.id, id(way))
        if option is not None and (key in started or comes_online(case, quorum, vm, option.effort)):
            loads.add(vm, option.node)
            claims.add(vm.id, option)
            chosen[vm.id] = option
            if key not in started:
                started[key] = _vm_verdict(case, quorum, vm, found, option)
            verdicts[vm.id] = started[key]  # named for this VM when its queueing time is added
        elif vm.id in before.idle:
            verdicts[vm.id] = VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, never_ran=True)
        elif option is not None:
            verdicts[vm.id] = _kept_down(vm, never_online(design, vm, option.effort) or "")
        elif ways[first.id] and not found:
            verdicts[vm.id] = VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, bound=True)
        else:
            verdicts[vm.id] = _vm_verdict(case, quorum, vm, found, None)
    _add_queue_times(case, quorum, chosen, verdicts, leader=leader)
    if case.down.resources:
        _fail_over_faulty_groups(case, quorum, chosen, verdicts)
    return tuple(map(verdicts.__getitem__, before.vm_ids)), continued | chosen


def _continue_paused(
    case: Case, quorum: Quorum, verdicts: dict[str, VmVerdict], *, loads: Loads, claims: Claims
) -> dict[str, Option]:
    """Add verdicts for the VMs that are paused while their volumes fail over in turn, and return those failovers."""
    design = case.design
    found: dict[str, Option] = {}
    queues: defaultdict[int, dict[tuple[str, ...], int]] = defaultdict(dict)
    for vm in [vm for vm in design.vms if vm.id not in verdicts]:
        home = case.before.node_of(vm.id)
        if home is None or not quorum.lives(home) or vm.id in case.down.vms:
            continue
        limit_us = pause_us(design, vm)
        if not limit_us or not fails_over(case, vm):
            continue
        option = first_automatic(claims.open(vm.id, options(case, vm, quorum.living)))
        noticed = notice_us(case, quorum, vm)
        ends_us = design.cluster.timings.disk_io_timeout_ms * US_PER_MS + limit_us
        if option is None or not continues_after(case, option, ends_us - noticed, at_us=noticed):
            continue
        position = queues[noticed].setdefault(option.changes, len(queues[noticed]))
        queued = position * design.cluster.timings.storage_per_group_ms * US_PER_MS
        verdicts[vm.id] = VmVerdict(
            vm.id,
            _WITH_QUORUM[option.effort],
            home,
            DataLoss.NONE,
            noticed + queued + volume_failover_us(design, option),
            started=True,
            row="" if option.decision is None else option.decision.row,
            through="" if option.node == home else option.node,
            paused=True,
        )
        loads.add(vm, home)
        claims.add(vm.id, option)
        found[vm.id] = option
    return found


def _claims(case: Case, verdicts: Iterable[VmVerdict]) -> Claims:
    """Return the storage claims of the running VMs among these."""
    if case.ground.bonds is None:
        case.ground.bonds = storage_affinity_of(case.design)
    return Claims(case.design, case.ground.bonds, (verdict.vm for verdict in verdicts if verdict.node))


def _unmoved(case: Case, quorum: Quorum) -> tuple[dict[str, VmVerdict], Loads]:
    """Return the verdicts of VMs that need no start, and the load that the running ones put on their nodes.

    These VMs either keep running or cannot come online anywhere.
    """
    found: dict[str, VmVerdict] = {}
    running = []
    for there in _tenants(case):
        if there.node is not None:
            if there.node in case.down.nodes or (there.clustered and not quorum.lives(there.node)):
                continue
            running.append((there.node, there.ids))
        found |= there.verdicts
    return found, Loads(case.design, running)


def _tenants(case: Case) -> Iterator[NodeVms]:
    """Yield the VMs by node. Cases that share a cache evaluate again only the nodes that lose a redirecting node."""
    design, ground = case.design, case.ground
    if not ground.is_shared:
        yield from _vms_by_node(case, design.vms)
        return
    if ground.tenants is None:
        intact = replace(case, down=replace(case.down, nodes=frozenset()))
        ground.tenants = tuple(_vms_by_node(intact, design.vms))  # assigned complete: threads may share this cache
    for there in ground.tenants:
        carried = design.vms_by_id(there.carried)
        if all(case.carrier_of(vm, there.node or "") == there.verdicts[vm.id].through for vm in carried):
            yield there
        else:
            yield from _vms_by_node(case, design.vms_by_id(there.verdicts))


def _vms_by_node(case: Case, vms: Iterable[VirtualMachine]) -> Iterator[NodeVms]:
    """Yield, per node, the VMs that stay if it keeps quorum, and the VMs that are down in any case."""
    design = case.design
    staying: defaultdict[tuple[str | None, bool], dict[str, VmVerdict]] = defaultdict(dict)
    for vm in vms:
        home = case.before.node_of(vm.id)
        broken = keeps_down(case, vm) if case.down.resources and vm.id not in case.before.idle else None
        if broken is not None:
            staying[None, True][vm.id] = _kept_down(vm, broken)
        elif home is not None and home not in case.down.nodes and _stays(case, vm, home):
            verdict = _running_on(case, vm, home)
            staying[home, design.group_of(vm.id) is not None or needs_cluster(design, vm.luns)][vm.id] = verdict
    for (node, clustered), verdicts in staying.items():
        running = tuple(vm_id for vm_id, verdict in verdicts.items() if verdict.node)
        carried = {design.vm(vm_id).luns: vm_id for vm_id, verdict in verdicts.items() if verdict.through}
        yield NodeVms(node, clustered, running, verdicts, tuple(carried.values()))


def _stays(case: Case, vm: VirtualMachine, node_id: str) -> bool:
    """Whether the VM stays on its surviving node: it keeps its disks and its enabler, and does not fail over."""
    keeps = keeps_storage(case, vm, case.design.node(node_id)) and keeps_enabler(case, vm, node_id)
    return keeps and not is_passed_on(case, vm)


def _add_queue_times(
    case: Case,
    quorum: Quorum,
    chosen: dict[str, Option],
    verdicts: dict[str, VmVerdict],
    *,
    leader: Mapping[str, VirtualMachine],
) -> None:
    """Add queueing time to the RTO: the copy back to R1, and the wait for other VMs.

    Automatic starts at the same instant share one queue, and manual starts another. VMs with the same failover kind all
    get the time of the last of them.
    """
    if case.copied:  # a VM whose resync ends before the cluster acts keeps its place in the start order
        chosen = {vm.id: chosen[vm.id] for vm in in_start_order(case.design, case.design.vms_by_id(chosen))}
    free = {first: _released_us(case, quorum, first) for first in {leader[vm_id].id for vm_id in chosen}}
    needed_us: dict[str, int] = {}
    for vm_id, option in chosen.items():
        for lun_id in option.changes:
            released = free[leader[vm_id].id]
            needed_us[lun_id] = min(released, needed_us.get(lun_id, released))
    back = copied_back_us(case, quorum, needed_us, begins_us=needed_us)
    copied = {
        vm_id: max((back.get(lun_id, 0) for lun_id in option.changes), default=0) if back else 0
        for vm_id, option in chosen.items()
    }
    turns = {
        vm_id: (option.node, max(free[leader[vm_id].id], _ready_us(case, option)) + copied[vm_id])
        for vm_id, option in chosen.items()
    }
    queue, behind = Counter(turns.values()), Counter[tuple[int, bool]]()
    last: dict[tuple[int, FailoverKind], int] = {}
    for vm_id, (_, begins) in turns.items():
        effort = chosen[vm_id].effort
        behind[begins, effort >= FailoverKind.MANUAL_SWAP] += 1
        last[begins, effort] = behind[begins, effort >= FailoverKind.MANUAL_SWAP]
    for vm_id, turn in turns.items():
        groups = last[turn[1], chosen[vm_id].effort]
        waited = copied[vm_id] + start_queue_us(case.design, on_node=queue[turn], groups=groups)
        verdicts[vm_id] = replace(verdicts[vm_id], vm=vm_id, rto_us=(verdicts[vm_id].rto_us or 0) + waited)


def _fail_over_faulty_groups(
    case: Case, quorum: Quorum, chosen: dict[str, Option], verdicts: dict[str, VmVerdict]
) -> None:
    """Fail over the groups of running VMs that have a faulty additional resource."""
    broken = {resource.partition("/")[0] for resource in case.down.resources}
    for vm in case.design.vms:
        group = case.design.group_of(vm.id)
        untouched = group is not None and group.id in broken and verdicts[vm.id].outcome is Outcome.N
        way = repeated_failover(case, vm, _available_options(case, quorum, vm, verdicts)) if untouched else None
        if way is not None:
            outcome = _outcome(way.option, quorum, replicating=_replicates_for(way.option))
            verdicts[vm.id] = VmVerdict(vm.id, outcome, way.option.node, DataLoss.NONE, way.runs_us, started=True)
            chosen[vm.id] = way.option


def _available_options(
    case: Case, quorum: Quorum, vm: VirtualMachine, verdicts: dict[str, VmVerdict]
) -> tuple[Option, ...]:
    """Return a group's options while other VMs stay put: nodes with enough memory and no storage conflict."""
    design = case.design
    others = {
        other.id: verdicts[other.id].node for other in design.vms if other.id != vm.id and verdicts[other.id].started
    }
    claims = _claims(case, map(verdicts.__getitem__, others))
    loads = Loads(design)
    for other_vm in design.vms:
        node_id = others.get(other_vm.id)
        if node_id is not None:
            loads.add(other_vm, node_id)
    return tuple(
        option
        for option in claims.open(vm.id, options(case, vm, quorum.living))
        if loads.has_room(option.node, needed_mib(vm))
    )


def _kept_down(vm: VirtualMachine, resource: str) -> VmVerdict:
    """Return the verdict for a VM that a resource of its group keeps down on every node."""
    return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, broken=resource)


def _running_on(case: Case, vm: VirtualMachine, node_id: str) -> VmVerdict:
    """Return the verdict for a VM that stays on its node: unaffected, or restarted after a guest crash."""
    group = case.design.group_of(vm.id) if vm.id in case.down.vms else None
    if group is not None:
        if vm.starts_in_ms(case.design.cluster.timings.vm_boot_ms) > pending_limit_ms(group.vm_resource):
            return _kept_down(vm, group_chain(case.design, group).name_of(VM))
        time = crashed_for_us(case, vm)
        if time is None:
            return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False)
        return VmVerdict(vm.id, Outcome.L, node_id, DataLoss.NONE, time, started=True)
    through = "" if case.reaches_disks(vm, node_id) else case.carrier_of(vm, node_id) or ""
    return VmVerdict(vm.id, Outcome.N, node_id, DataLoss.NONE, 0, started=True, through=through)


def _still_writes(case: Case, quorum: Quorum, vm: VirtualMachine) -> bool:
    """Whether the VM's node is in the surviving partition and reaches its disks."""
    node_id = case.before.node_of(vm.id)
    if node_id is None or node_id in case.down.nodes or not quorum.lives(node_id):
        return False
    return keeps_storage(case, vm, case.design.node(node_id))


def _vm_verdict(  # noqa: PLR0917 - the verdict depends on all of them
    case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[Option, ...], option: Option | None
) -> VmVerdict:
    if not found:
        lost = is_data_lost(case.design, case.down, vm.luns)
        loss, tied = DataLoss.POSSIBLE if lost else DataLoss.NONE, not lost and _has_no_owner(case, vm)
        halted = has_halted_lun(case, vm)
        return VmVerdict(vm.id, Outcome.O, None, loss, None, started=False, tied=tied, halted=halted)
    best = option or found[0]
    outcome = _outcome(best, quorum, replicating=_replicates_for(best))
    row = best.decision.row if best.decision is not None else ""
    loss = _loss_of(best, outcome)
    if option is None:
        return VmVerdict(vm.id, outcome, None, loss, None, started=False, row=row)
    held = _waited_us(case, quorum, vm, outcome)
    ready = max(_ready_us(case, best) - held, 0)
    time = held + restart_time_us(case, quorum, vm, outcome, row=row, ready_us=ready)
    return VmVerdict(
        vm.id,
        outcome,
        best.node,
        loss,
        time,
        started=True,
        row=row,
        over_limit=best.over_limit,
        held_us=held,
        by_settings=quorum.lives(case.before.node_of(vm.id)) and not fails_over(case, vm),
    )


def _waited_us(case: Case, quorum: Quorum, vm: VirtualMachine, outcome: Outcome) -> int:
    """Return the downtime added by waiting for the failed node. A manual decision overlaps with that wait."""
    held = held_us(case, quorum, vm.id)
    if outcome in AUTOMATIC or not held:
        return held
    decision = case.design.cluster.timings.manual_decision_ms * US_PER_MS
    return min(max(notice_us(case, quorum, vm) + held - decision, 0), held)


def _has_no_owner(case: Case, vm: VirtualMachine) -> bool:
    """Whether nodes survive, but none is a possible owner of the VM's group."""
    group = case.design.group_of(vm.id)
    left = case.design.node_ids - case.down.nodes
    return group is not None and bool(left) and not left.intersection(owners_of(case.design, group))


def _ready_us(case: Case, option: Option) -> int:
    """Return when the resyncs that the option needs are complete; 0 if there are none."""
    return max((case.copied.get(lun_id, 0) for lun_id in option.changes), default=0) if case.copied else 0


def _released_us(case: Case, quorum: Quorum, vm_id: str) -> int:
    """Return when the cluster has noticed the failure and stopped waiting for the VM's node."""
    noticed = notice_us(case, quorum, case.design.vm(vm_id)) if quorum.winners else 0
    return noticed + held_us(case, quorum, vm_id)


def _replicates_for(option: Option) -> bool:
    return option.effort in {FailoverKind.SWAP, FailoverKind.MANUAL_SWAP}


def _outcome(option: Option, quorum: Quorum, *, replicating: bool) -> Outcome:
    if not quorum.winners:
        if option.effort is FailoverKind.LOCAL:
            return Outcome.Q
        return Outcome.QX if replicating else Outcome.QT
    if option.effort is FailoverKind.TAKE_OVER and option.beside:
        return Outcome.T_SPLIT
    return _WITH_QUORUM[option.effort]


_WITH_QUORUM = {
    FailoverKind.LOCAL: Outcome.L,
    FailoverKind.SWAP: Outcome.X,
    FailoverKind.TAKE_OVER: Outcome.T,
    FailoverKind.MANUAL_SWAP: Outcome.M_X,
    FailoverKind.MANUAL_TAKE_OVER: Outcome.M_T,
}


def _loss_of(option: Option, outcome: Outcome) -> DataLoss:
    """Return the data loss. Without quorum all writes stop, so only what a stale copy lacks counts."""
    stopped = outcome in {Outcome.Q, Outcome.QX, Outcome.QT}
    lacks = option.decision.data_loss if option.decision is not None else DataLoss.NONE
    return min(option.data_loss, lacks, key=LOSS_RANK.__getitem__) if stopped else option.data_loss


def _settle(case: Case, quorum: Quorum, touched: tuple[VmVerdict, ...], chosen: dict[str, Option]) -> Condition:
    """Return the cluster's settled condition, before any manual intervention."""
    design, down = case.design, case.down
    moved = {vm.vm: vm.node if vm.started and vm.outcome in AUTOMATIC else None for vm in touched}
    places = case.before.places_after(moved)
    running = dict(places)
    actors: dict[str, Option] = {}
    for vm_id, option in chosen.items():
        if running[vm_id] is not None:
            actors |= {lun_id: actors.get(lun_id, option) for lun_id in option.changes}
    halfway = {
        lun_id
        for vm_id, option in chosen.items()
        if option.changes and is_left_halfway(design, design.vm(vm_id), option.effort)
        for lun_id in option.changes
    }
    settled = _settled_pairs(case, running, actors, halfway=halfway)
    votes = case.before.votes
    if quorum.living:
        votes = settled_votes(design, quorum.living, down)
    down = settled_pool(design, remembered(design, replace(down, vms=frozenset())), quorum.living)
    idle = frozenset(vm_id for vm_id in case.before.idle if running[vm_id] is None)
    again = tuple(vm_id for vm_id in sorted(case.down.vms) if running[vm_id] == case.before.node_of(vm_id))
    return Condition(down, votes, settled, places, idle, (*case.before.crashes, *again))


def _settled_pairs(
    case: Case, running: Mapping[str, str | None], actors: Mapping[str, Option], *, halfway: Collection[str]
) -> tuple[PairCondition, ...]:
    """Return the settled pairs. ``actors`` gives the failover of each LUN that changes roles."""
    design = case.design
    in_use, unused = _pairs_without_failover(case)
    if not actors and not unused:
        return apply_consistency_groups(design, in_use)
    written = {lun_id for vm in design.vms if running[vm.id] is not None for lun_id in vm.luns}
    pairs = list(in_use)
    for place, lun in enumerate(design.luns):
        if lun.id in actors:
            pair = kind_of(design, lun).after_failover(
                lun,
                case.before.pair(lun.id),
                replicating=case.replicates(lun),
                swaps=lun.id not in halfway and lun.id not in case.down.swaps,
                split_brain=lun.id in actors[lun.id].beside,
            )
            pairs[place] = settle_pair(case, lun, pair, written=lun.id in written)
        elif place in unused and lun.id not in written:
            pairs[place] = unused[place]
    return apply_consistency_groups(design, tuple(pairs))


def _pairs_without_failover(case: Case) -> tuple[tuple[PairCondition, ...], Mapping[int, PairCondition]]:
    """Return the settled pairs if all LUNs are written to, and by index those that settle differently if not."""
    ground = case.ground
    if ground.settled is None:
        in_use, unused = [], {}
        for place, lun in enumerate(case.design.luns):
            pair = case.before.pair(lun.id)
            in_use.append(settle_pair(case, lun, pair, written=True))
            if lun.r2 is not None and not case.replicates(lun):
                unused[place] = settle_pair(case, lun, pair, written=False)
        ground.settled = tuple(in_use), unused
    return ground.settled
