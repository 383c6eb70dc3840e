"""Engine against evaluator: one event, two ways to an answer, and where they differ."""

from collections.abc import Sequence

from designer.engine.kernel.state import ClusterState, VmCondition, Waiting
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.run import run
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import AUTOMATIC, MANUAL, Outcome, worst_outcome
from designer.resilience.evaluation.matrix import row
from designer.resilience.evaluation.verdict import Verdict, apply_instant
from designer.resilience.failover.options import is_started_by_hand, keeps_storage
from designer.storage.access import reachable_arrays
from designer.storage.lookup import kind_of
from designer.storage.pair import R2_WRITABLE
from tests.support.scripts import fails, repairs, script

ENDS = {Outcome.N: "unaffected", Outcome.L: "recovered", Outcome.X: "recovered"}
ENDS |= {Outcome.T: "recovered", Outcome.T_SPLIT: "recovered"}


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


def differences(design: Design, event: str) -> list[str]:
    """What the engine and the evaluator say differently of an event; nothing where they agree.

    A group that has used up its failovers is compared when it gives up: hours later, as the limit's period is over,
    the engine lets it try again, while the evaluator has left it to a person.
    """
    verdict, timeline = row(design, event).verdict, run(design, script(None, fails(event)))
    found = [str(violation) for violation in timeline.violations[:1]] + [
        procedure.subject for procedure in timeline.end.procedures
    ]
    limited = {vm.vm for vm in verdict.vms if vm.over_limit}
    if limited:
        # A VM that gave up at an earlier instant and then lost its storage is only reported as out.
        lost = {vm.vm for vm in verdict.vms if vm.outcome is Outcome.O} if ">" in event else set()
        gave_up = _gave_up(timeline) - lost
        return found + ([] if gave_up == limited else [f"limit: {gave_up}, {limited}"])
    worst = worst_outcome(verdict.vms)
    if timeline.outcome.value != ENDS.get(worst, "stopped"):
        found.append(f"outcome: {timeline.outcome}, {worst}")
    where = tuple((vm.id, vm.node if vm.condition.value == "running" else None) for vm in timeline.end.vms)
    if where != verdict.after.vms:
        found.append(f"places: {where}, {verdict.after.vms}")
    if any(vm.broken for vm in verdict.vms):
        return found  # the group has tried every node, and left its pair where it ended
    for pair, judged in zip(timeline.end.pairs, verdict.after.pairs, strict=True):
        if (pair.writable, pair.state, pair.copy) != (judged.writable, judged.state, judged.copy):
            found.append(f"pair: {pair}, {judged}")
    if timeline.io_pause_us != verdict.io_pause_us:
        found.append(f"I/O pause: {timeline.io_pause_us}, {verdict.io_pause_us}")
    return found + _times(design, timeline, event)


def _gave_up(timeline: Timeline) -> set[str]:
    """The VMs that had run before, and whose groups have given up at some time."""
    states = (timeline.start, *(step.state for step in timeline.steps))
    ran: set[str] = set()
    found: set[str] = set()
    for vm in (vm for state in states for vm in state.vms):
        if vm.condition is VmCondition.RUNNING:
            ran.add(vm.id)
        elif vm.waits_for in {Waiting.THRESHOLD, Waiting.START} and vm.id in ran:
            found.add(vm.id)
    return found


def _times(design: Design, timeline: Timeline, event: str) -> list[str]:
    """The recovery time and the downtime after the event's last instant, if that finds all VMs running."""
    earlier, _, last = event.rpartition(">")
    before = row(design, earlier).verdict.after if earlier else at_start(design)
    if any(node is None for _, node in before.vms):
        return []
    if earlier and _gave_up(timeline):
        return []  # the matrix does not count the failovers of earlier instants (docs/model/limits.md)
    verdict = row(design, last, before).verdict
    skipped = len(run(design, script(None, fails(earlier))).steps) if earlier else 0
    if verdict.is_manual:
        return [] if earlier else _manual_times(design, event, verdict, timeline.end)
    if worst_outcome(verdict.vms) not in AUTOMATIC or not verdict.rto_us:
        return []
    steps = timeline.steps[skipped:]
    began_us, outages = (
        steps[0].time_us,
        _outages(timeline.steps[skipped - 1].state if skipped else timeline.start, steps),
    )
    if not outages:  # the VMs only waited for their disks
        return [] if timeline.blackout_us == verdict.rto_us else [f"downtime: {timeline.blackout_us}, {verdict.rto_us}"]
    back_us = max(until for _, until in outages.values()) - began_us
    early_us = verdict.rto_us - back_us
    if any(vm.paused for vm in verdict.vms) and verdict.after.down.nodes:
        early_us = min(early_us, 0)  # the matrix gives an upper bound (docs/model/limits.md)
    found = [] if abs(early_us) <= _rounding_us(design) else [f"time: {back_us}, {verdict.rto_us}"]
    case, _ = apply_instant(design, before, parse_target(last, design)[0])
    return found + [
        f"downtime of {vm_id}: begins after {since - began_us}"
        for vm_id, (since, _) in outages.items()
        if (since > began_us) != _works_on(case, design.vm(vm_id))
    ]


def _outages(before: ClusterState, steps: Sequence[Step]) -> dict[str, tuple[int, int]]:
    """When each VM that came back went down, and when it ran again."""
    found = {}
    for step in steps:
        for old, new in zip(before.vms, step.state.vms, strict=True):
            if old.down_since_us is not None and new.down_since_us is None:
                found[new.id] = old.down_since_us, step.time_us
        before = step.state
    return found


def _works_on(case: Case, vm: VirtualMachine) -> bool:
    """Whether the VM works until the cluster stops it: it keeps its node, and its disks complete writes."""
    design, node = case.design, case.design.node(case.before.node_of(vm.id))
    if node.id in case.down.nodes or vm.id in case.down.vms or not keeps_storage(case, vm, node):
        return False
    return not any(kind_of(design, design.lun(lun)).spans_racks for lun in vm.luns)


def _manual_times(design: Design, event: str, verdict: Verdict, stopped: ClusterState) -> list[str]:
    """The time of the last VM when an administrator does what the verdict says, as late as the timings assume."""
    waiting = [vm for vm in verdict.vms if vm.outcome in MANUAL and vm.started]
    if not waiting or any(vm.by_settings or is_started_by_hand(design, design.vm(vm.vm)) for vm in waiting):
        return []  # these need more than forced quorum and a promotion
    groups = (design.group_of(vm.vm) for vm in waiting)
    if any(group is not None and group.failover_threshold is not None for group in groups):
        return []  # a group that uses up its failovers must also be moved by hand
    timings, actions = design.cluster.timings, [fails(event)]
    if not verdict.quorum.living:
        forced_ms = timings.manual_decision_ms - timings.regroup_ms  # the decision time includes the regroup
        actions.append(repairs(f"quorum:{waiting[0].node}", forced_ms / 1000))
    for vm in waiting:
        is_checked = vm.outcome is Outcome.QT or (vm.outcome is Outcome.M_T and vm.row == "D7")
        at_ms = timings.manual_decision_ms + (timings.manual_storage_ms if is_checked else 0)
        reached = reachable_arrays(design, verdict.after.down, design.node(vm.node))
        for lun in map(design.lun, design.vm(vm.vm).luns):
            if vm.outcome is not Outcome.Q and not set(reached) & set(stopped.pair(lun.id).arrays_writable):
                actions += [repairs(f"promote:{lun.id}/{array}", at_ms / 1000) for array in reached[:1]]
    timeline = run(design, script(None, *dict.fromkeys(actions)))
    outages = _outages(timeline.start, timeline.steps)
    if off := [vm.vm for vm in waiting if vm.vm not in outages]:
        return [f"not started by hand: {off}"]
    late_us = max(until for _, until in outages.values()) - verdict.rto_us
    # The matrix queues the promotions and reboots every VM; a scenario promotes all at once, and paused VMs continue.
    saved_ms = (len(waiting) - 1) * timings.storage_per_group_ms
    if not all(timeline.end.vm(vm.vm).restarted for vm in waiting):
        saved_ms += timings.disk_online_ms + timings.config_online_ms + timings.vm_boot_ms
    rounding_us = _rounding_us(design)
    return [] if -saved_ms * 1000 - rounding_us <= late_us <= rounding_us else [f"{verdict.outcome}: {late_us} late"]


def _rounding_us(design: Design) -> int:
    """Shares of a link are whole bits in the engine and whole KiB in the evaluator."""
    return 1000 if any(lun.stale_s or lun.state in R2_WRITABLE for lun in design.luns) else 0
