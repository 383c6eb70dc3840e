"""Engine against evaluator: one event, two ways to an answer, and where they differ."""

from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace
from itertools import accumulate, islice, pairwise, takewhile

from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, PairCondition, ProcedureKind, VmCondition, VmState, Waiting
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.run import run
from designer.engine.scripted_failover import with_failover
from designer.engine.sequence.timed_form import outcome_of
from designer.infrastructure.storage.access import (
    is_pool_split,
    reachable_arrays,
    replicates_until_regroup,
    replication_up,
)
from designer.infrastructure.storage.failover_table import LOSS_RANK, CopyAge, DataLoss
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE, REPLICATING_STATES
from designer.infrastructure.storage.volumes import is_data_lost
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.scenario import Action
from designer.model.tiers import start_priority, tier_groups, tier_rank
from designer.model.workload import StartPriority, VirtualMachine
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import AUTOMATIC, MANUAL, Outcome, worst_outcome
from designer.resilience.evaluation.configured_off import off_as_configured
from designer.resilience.evaluation.matrix import row
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import apply_instant
from designer.resilience.failover.options import keeps_storage
from designer.resilience.failover.resync import full_copies, write_rates
from tests.support.scripts import fails, repairs, script

ENDS = {Outcome.N: "unaffected"} | dict.fromkeys(AUTOMATIC, "recovered")
LEFT_OFF = {Waiting.THRESHOLD, Waiting.START, Waiting.RESTARTS}
STARTED_FIRST = (StartPriority.HIGH, StartPriority.MEDIUM, StartPriority.LOW, StartPriority.NONE)
ROUNDING_US = 1000
"""A scenario gives its times in whole milliseconds, and the evaluator shares a link in whole KiB/s."""


def started(
    of: Design,
    *,
    state: PairState = PairState.SYNCHRONIZED,
    mode: ReplicationMode = ReplicationMode.SYNC,
    domino: bool = False,
    writable: str | None = None,
    alone: bool = True,
    threshold: int | None = None,
    stale_s: int = 0,
) -> Design:
    """The design with all pairs in a state, and with settings that decide who takes over."""
    cluster = of.cluster.evolve(enabler=of.cluster.enabler.evolve(takeover_link_down=alone))
    return of.evolve(
        luns=tuple(
            lun.evolve(state=state, mode=mode, domino=domino, writable=writable, stale_s=stale_s) for lun in of.luns
        ),
        groups=tuple(group.evolve(failover_threshold=threshold) for group in of.groups),
        cluster=cluster,
    )


def rto_bound_us(design: Design) -> int:
    """How far the matrix's RTO may exceed a simulation's (docs/model/limits.md#matrix-and-simulation)."""
    timings, others = design.cluster.timings, len(design.vms) - 1
    return (others * timings.storage_per_group_ms + others // timings.parallel_starts * timings.vm_boot_ms // 2) * 1000


def differences(design: Design, event: str, *, bound_us: int = 0) -> list[str]:
    """Where the engine and the evaluator break their rule; nothing if they keep it.

    Outcomes, placements and data loss are equal. The matrix's RTO is never below the simulation's, and at most
    ``bound_us`` above it. The event is played twice: unattended, and with the administrator whom the matrix assumes.
    """
    verdict, scenario = row(design, event).verdict, script(None, fails(event))
    unattended = run(design, scenario)
    steps = _until_settled(unattended)
    settled, failures = steps[-1].state, _failure_steps(design, event, unattended)
    actions = _administer(design, event, verdict, steps, failures[-1].time_us)
    attended = run(design, script(None, fails(event), *actions)) if actions else unattended
    # The matrix does not follow a faulty group from node to node, so it does not know on which side that ends.
    dragged = {lun_id for vm in verdict.vms if vm.broken for lun_id in design.vm(vm.vm).luns}
    equal = {
        "violations": (unattended.violations + attended.violations, ()),
        "unfinished": (attended.end.procedures, ()),
        "outcome": (outcome_of(scenario, unattended.start, settled), _expected_end(design, verdict)),
        "places": (_places(settled), dict(verdict.after.vms)),
        "pairs": (
            [(pair.writable, pair.state, pair.copy) for pair in settled.pairs if pair.id not in dragged],
            [(pair.writable, pair.state, pair.copy) for pair in verdict.after.pairs if pair.lun not in dragged],
        ),
        "downtime begins otherwise": (_misdated_outages(design, event, unattended, failures[-1]), []),
        "I/O pause": (unattended.io_pause_us, verdict.io_pause_us),
        "places in the end": (_places(attended.end), {vm.vm: vm.node if vm.started else None for vm in verdict.vms}),
        "data loss": (_data_loss(design, attended, failures), verdict.data_loss),
    }
    broken = [f"{name}: {played}, {judged}" for name, (played, judged) in equal.items() if played != judged]
    played_us = _rto_us(attended, failures)
    judged_us = max((vm.rto_us or 0 for vm in verdict.vms if vm.started), default=0)
    if (
        not -ROUNDING_US - _interim_copy_us(design, attended, failures[-1])
        <= judged_us - played_us
        <= bound_us + ROUNDING_US
    ):
        broken.append(f"RTO: {played_us}, {judged_us}")
    return broken


def two_cluster_differences(design: Design, event: str) -> list[str]:
    """The same for two clusters, with an administrator who fails over but forces no quorum."""
    verdict, standby = row(design, event).verdict, clusters_of(design).standby
    timeline = run(design, with_failover(design, script(None, fails(event))))
    equal: dict[str, tuple[object, object]] = {"violations": (timeline.violations, ())}
    if not any(vm.outcome.startswith("Q") for vm in verdict.vms):
        equal["places"] = _places(timeline.end), dict(verdict.after.vms)
        if ">" not in event:
            moved = {vm.vm: vm.rto_us for vm in verdict.vms if vm.node in standby.node_ids}
            # The RTO counts from the failure, but a displaced VM runs until it is saved.
            saved_us = {step.subject: step.time_us for step in timeline.steps if step.kind is StepKind.VM_PREEMPTED}
            equal["RTO"] = {vm_id: saved_us.get(vm_id, 0) + timeline.end.vm(vm_id).outage_us for vm_id in moved}, moved
            equal["resync"] = timeline.end.replica.resync_due, verdict.resync_due
    return [f"{name}: {played}, {judged}" for name, (played, judged) in equal.items() if played != judged]


def tier_differences(design: Design, event: str) -> list[str]:
    """For each tier after one failure: which VMs recover, which stay off and why, and when the last is back."""
    verdict, scenario = row(design, event).verdict, script(None, fails(event))
    timeline = run(design, with_failover(design, scenario))
    unattended = run(design, scenario)
    if design.replica is None and (actions := _administer(design, event, verdict, _until_settled(timeline), 0)):
        timeline = run(design, script(None, fails(event), *actions))
    elif any(vm.outcome.startswith("Q") for vm in verdict.vms):
        return []
    broken = []
    for group in tier_groups(design):
        ids = {vm.id for vm in group.vms}
        vms = [vm for vm in verdict.vms if vm.vm in ids and not vm.never_ran]
        equal = {
            "by hand": (
                ids & {*unattended.still_down} - {*timeline.still_down},
                {vm.vm for vm in vms if vm.started and vm.outcome in MANUAL},
            ),
            "off": (ids & {*timeline.still_down}, {vm.vm for vm in vms if vm.stays_down}),
            "as planned": (ids & timeline.planned_off, ids & {*verdict.left_out}),
        }
        broken += [f"{group.name} {name}: {both}" for name, both in equal.items() if both[0] != both[1]]
        played_us = _rto_us(timeline, timeline.steps[:1], ids)
        judged_us = max((vm.rto_us or 0 for vm in vms if vm.started), default=0)
        if not -ROUNDING_US <= judged_us - played_us <= rto_bound_us(design) + ROUNDING_US:
            broken.append(f"{group.name} RTO: {played_us}, {judged_us}")
    return broken


def _expected_end(design: Design, verdict: Verdict) -> str:
    """A run recovers only if the outcome is automatic, every VM finds room, and none is set to stay off."""
    is_any_off = any(vm.has_no_room for vm in verdict.vms) or off_as_configured(design, verdict.vms)
    return "stopped" if is_any_off else ENDS.get(worst_outcome(verdict.vms), "stopped")


def _until_settled(timeline: Timeline) -> tuple[Step, ...]:
    """The steps until nothing is left but the hourly retries of groups that have used up their failovers."""

    def is_retry(step: Step) -> bool:
        is_over = all(procedure.kind is ProcedureKind.RETRY for procedure in step.state.procedures)
        return (
            step.kind is StepKind.GROUP_RETRIED
            and is_over
            and step.state.vm(step.subject).waits_for is Waiting.THRESHOLD
        )

    return tuple(takewhile(lambda step: not is_retry(step), timeline.steps))


def _failure_steps(design: Design, event: str, timeline: Timeline) -> list[Step]:
    """The first step of each failure of a sequence."""
    earlier = accumulate(event.split(">")[:-1], "{}>{}".format)
    counts = [len(_until_settled(run(design, script(None, fails(part))))) for part in earlier]
    return [timeline.steps[count] for count in (0, *counts)]


def _administer(design: Design, event: str, verdict: Verdict, steps: Sequence[Step], failed_us: int) -> list[Action]:
    """What an administrator does for the VMs that the matrix leaves to one, at the times of docs/model/timings.md.

    Quorum is forced so that its regroup ends with the decision. The VMs then take turns: a copy is promoted once it is
    checked and complete, and a group that the cluster leaves off is started.
    """
    timings, places = design.cluster.timings, dict(verdict.after.vms)
    started_vms = [vm for vm in verdict.vms if vm.started]
    waiting = [vm for vm in started_vms if places[vm.vm] is None or (vm.displaced and vm.outcome in MANUAL)]
    if not waiting:
        return []
    decided_ms = failed_us // 1000 + timings.manual_decision_ms

    def play() -> tuple[Step, ...]:
        return _until_settled(run(design, script(None, fails(event), *actions)))

    actions: list[Action] = []
    if not steps[-1].state.quorum.active_members:
        actions.append(repairs(f"quorum:{waiting[0].node}", (decided_ms - timings.regroup_ms) / 1000))
        steps = play()
    queued, turn_ms, promotions, later = Counter[int](), {}, {}, []
    for vm in sorted(waiting, key=lambda vm: _turn(design, design.vm(vm.vm))):
        reached = reachable_arrays(design, verdict.after.down, design.node(vm.node))
        lun_ids = [lun for lun in design.vm(vm.vm).luns if not {*reached} & {*steps[-1].state.pair(lun).arrays_in_use}]
        is_checked = vm.outcome is Outcome.QT or (vm.outcome is Outcome.M_T and vm.row == "D7")
        ready_ms = decided_ms + (timings.manual_storage_ms if is_checked else 0)
        ready_ms = max((ready_ms, *(_copied_us(steps, lun_id) // 1000 + 1 for lun_id in lun_ids)))
        turn_ms[vm.vm] = ready_ms + queued[ready_ms] * timings.storage_per_group_ms
        queued[ready_ms] += bool(lun_ids)
        # A node that reaches no array has no copy to promote.
        targets = {lun_id: f"promote:{lun_id}/{reached[0]}" for lun_id in lun_ids} if reached else {}
        if steps[-1].state.vm(vm.vm).waits_for in {Waiting.PERSON, Waiting.RESTARTS}:  # the cluster serves the rest
            for lun_id, target in targets.items():
                promotions.setdefault(lun_id, repairs(target, turn_ms[vm.vm] / 1000))
        else:
            later.append((vm.vm, list(targets.values())))
    actions += promotions.values()
    steps = play() if promotions else steps
    for vm_id, targets in later:
        promoted = _late_promotions(steps, vm_id, targets, turn_ms[vm_id])
        actions += promoted
        steps = play() if promoted else steps
    for vm_id, at_ms in turn_ms.items():
        if steps[-1].state.vm(vm_id).waits_for in LEFT_OFF:
            since_us = max(new.time_us for old, new in pairwise(steps) if old.state.vm(vm_id).waits_for not in LEFT_OFF)
            actions.append(repairs(f"vm:{vm_id}", max(at_ms, since_us // 1000 + 1) / 1000))
    return actions


def _late_promotions(steps: Sequence[Step], vm_id: str, targets: list[str], turn_ms: int) -> list[Action]:
    """The promotions for a VM that asks only after a preemption has displaced it, or has made room for it."""
    if steps[-1].state.vm(vm_id).waits_for is not Waiting.PERSON:
        return []
    asked_us = max(step.time_us for step in steps if (step.kind, step.subject) == (StepKind.DECISION_NEEDED, vm_id))
    return [repairs(target, max(turn_ms, asked_us // 1000 + 1) / 1000) for target in targets]


def _turn(design: Design, vm: VirtualMachine) -> tuple[object, ...]:
    """The order in which an administrator attends to the VMs."""
    return STARTED_FIRST.index(start_priority(design, vm)), tier_rank(design, vm), vm.luns


def _copied_us(steps: Sequence[Step], lun_id: str) -> int:
    """When the LUN's resync ends; 0 if it has none."""
    ends = (after.time_us for before, after in pairwise(steps) if before.state.pair(lun_id).state in COPYING)
    return max(ends, default=0)


def _places(state: ClusterState) -> dict[str, str | None]:
    return {vm.id: vm.node if vm.condition is VmCondition.RUNNING else None for vm in state.vms}


def _changes(timeline: Timeline) -> Iterator[tuple[ClusterState, Step]]:
    """Each step with the state before it."""
    return zip((timeline.start, *(step.state for step in timeline.steps)), timeline.steps, strict=False)


def _rto_us(timeline: Timeline, failures: Sequence[Step], only: set[str] | None = None) -> int:
    """The longest time from a failure until a VM serves again, of the VMs that do so in the end."""
    places = {vm_id: node if only is None or vm_id in only else None for vm_id, node in _places(timeline.end).items()}

    def is_back(old: VmState, new: VmState) -> bool:
        was_down = old.condition is not VmCondition.RUNNING or new.outage_us > old.outage_us
        serves = new.condition is VmCondition.RUNNING and new.down_since_us is None
        return was_down and serves and places[new.id] is not None and timeline.end.vm(new.id).cut_off_since_us is None

    returns = (
        step for before, step in _changes(timeline) if any(map(is_back, before.vms, step.state.vms, strict=True))
    )
    return max((min(step.time_us - at.time_us for at in failures if at.n < step.n) for step in returns), default=0)


def _misdated_outages(design: Design, event: str, timeline: Timeline, last_failure: Step) -> list[str]:
    """The restarted VMs whose downtime begins with the failure although they work on, or later although they do not."""
    earlier, _, last = event.rpartition(">")
    start = row(design, earlier).verdict.after if earlier else at_start(design)
    case, _ = apply_instant(design, start, parse_target(last, design)[0])
    return [
        old.id
        for before, step in islice(_changes(timeline), last_failure.n, None)
        for old, new in zip(before.vms, step.state.vms, strict=True)
        if old.down_since_us is not None and new.down_since_us is None and start.node_of(old.id)
        if (old.down_since_us > last_failure.time_us) != _works_on(case, design.vm(old.id))
    ]


def _works_on(case: Case, vm: VirtualMachine) -> bool:
    """Whether the VM works until the cluster stops it: it keeps its node and network, and its disks complete writes."""
    design, node = case.design, case.design.node(case.before.node_of(vm.id))
    if node.id in case.down.nodes or vm.id in case.down.vms or not keeps_storage(case, vm, node):
        return False
    if node.id in nodes_without_uplink(design, case.down):
        return False
    if any(is_pool_split(design, case.down, case.before.pair(lun).writable) for lun in vm.luns):
        return False
    return not any(kind_of(design, design.lun(lun)).spans_racks for lun in vm.luns)


def _interim_copy_us(design: Design, timeline: Timeline, last_failure: Step) -> int:
    """How long it takes to copy back to R1 what was written between the failures of a sequence.

    The matrix has no time between them, so this part of a simulation's RTO has nothing to be compared with.
    """
    pairs = zip(last_failure.state.pairs, timeline.end.pairs, strict=True)
    returned = [old.id for old, new in pairs if old.state in R2_WRITABLE and new.state in REPLICATING_STATES]
    written = write_rates(design, {vm.id for vm in design.vms})
    interim_kib = sum(map(written.get, returned)) * last_failure.time_us // 1_000_000
    return sum(copy.loaded_us * interim_kib // copy.volume_kib for copy in full_copies(design, returned))


def _data_loss(design: Design, timeline: Timeline, failures: Sequence[Step]) -> DataLoss:
    """The worst loss: by the writes that the engine counts as lost, and by the copies that it has made writable."""
    used = (lun_id for vm in design.vms for lun_id in vm.luns)
    if is_data_lost(design, down_of(timeline.end), used):
        return DataLoss.POSSIBLE
    losses = [DataLoss.SECONDS if any(writes.lost for writes in timeline.end.writes) else DataLoss.NONE]
    for before, step in _changes(timeline):
        for old, new in zip(before.pairs, step.state.pairs, strict=True):
            if old.writable == new.writable:
                continue
            age = next(at for at in reversed(failures) if at.n <= step.n).state.pair(old.id).copy
            if old.copy is CopyAge.OLD and new.state not in COPYING:
                losses.append(DataLoss.SINCE_SUSPEND)
            elif age is CopyAge.RECENT or _is_open_to_outsiders(design, before, old):
                losses.append(DataLoss.SECONDS)
    return max(losses, key=LOSS_RANK.__getitem__)


def _is_open_to_outsiders(design: Design, state: ClusterState, pair: PairCondition) -> bool:
    """Whether a running node outside the cluster can still write to the side that the cluster gives up, alone."""
    down = replace(down_of(state), pools=frozenset())
    is_mirrored = pair.copy is CopyAge.EQUAL and replicates_until_regroup(design, down, design.lun(pair.id))
    if is_mirrored or is_pool_split(design, down, pair.writable):
        return False
    outsiders = (node for node in design.nodes if node.id not in state.quorum.active_members)
    reached = {array for node in outsiders for array in reachable_arrays(design, down, node)}
    return not replication_up(design, down, design.lun(pair.id)) and pair.writable in reached & {*pair.arrays_writable}
