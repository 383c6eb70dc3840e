"""Where the stopped VMs start: the failover options in the order of policy, admitted to memory in start order."""

from collections.abc import Hashable, Iterable
from functools import partial

from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.host_fit import why_off
from designer.resilience.cluster.outcome import Outcome, VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.recovery import RecoveryState, VmStart, Wave, claims_of
from designer.resilience.evaluation.vm_verdicts import kept_down, outcome_of, started, stranded, without_room
from designer.resilience.failover.durations import decided_us, storage_failover_us
from designer.resilience.failover.failed_resources import repeated_failover
from designer.resilience.failover.options import options
from designer.resilience.failover.pending_timeout import never_online
from designer.resilience.failover.placement import comes_online, place_in_start_order
from designer.resilience.failover.preemption import displaceable_vms
from designer.resilience.failover.representatives import as_own
from designer.resilience.failover.vm_failover import Failover
from designer.storage.failover_table import DataLoss


class _Starter:
    """Starts VMs. Those with one failover share one verdict for each way to start, whatever the node."""

    def __init__(self, case: Case, quorum: Quorum) -> None:
        self._case, self._quorum = case, quorum
        self._known: dict[Hashable, tuple[VmVerdict, int, int] | None] = {}

    def start(self, vm: VirtualMachine, failover: Failover, option: FailoverOption) -> VmStart | None:
        """Return the start of ``vm`` by one of its representative's options; None if it does not come online."""
        key = failover, option.effort, option.data_loss, option.row, bool(option.beside), option.over_limit
        if key not in self._known:
            self._known[key] = self._timed(failover.vm, option)
        timed = self._known[key]
        return None if timed is None else VmStart(vm, as_own(option, failover.vm, vm), *timed)

    def _timed(self, vm: VirtualMachine, option: FailoverOption) -> tuple[VmVerdict, int, int] | None:
        case, quorum = self._case, self._quorum
        if not comes_online(case, quorum, vm, option.effort):
            return None
        verdict = started(case, quorum, vm, option)
        released_us = verdict.held_us + decided_us(case, quorum, vm, verdict.outcome, row=option.row)
        return verdict, released_us, storage_failover_us(case.design, vm, verdict.outcome)


def restart_stopped(recovery: RecoveryState) -> list[VmStart]:
    """Place the undecided VMs and return their starts, in order. Those that stay off get their verdicts.

    What they displace is noted in ``recovery.waves``, and gets its verdict with the times.
    """
    case, quorum, stopped = recovery.case, recovery.quorum, recovery.undecided()
    failovers = recovery.ways.of(stopped) if stopped else {}
    starter, starts = _Starter(case, quorum), []
    has_preemption = bool(stopped and displaceable_vms(case.design))

    def turns_of(vm: VirtualMachine) -> Iterable[Iterable[FailoverOption]]:
        if vm.id not in failovers:
            failovers.update(recovery.ways.of((vm,)))
        return recovery.at_resumed_sides(vm, failovers[vm.id].tiers(vm))

    for vm, option in place_in_start_order(
        case.design,
        stopped,
        turns_of,
        loads=recovery.loads,
        claims=recovery.claims,
        has_quorum=bool(quorum.winners),
        may_preempt=partial(_may_preempt, recovery),
        begin_wave=lambda preemptions: recovery.waves.append(Wave(preemptions)),
    ):
        failover = failovers[vm.id]
        start = None if option is None or vm.id in case.before.unfit else starter.start(vm, failover, option)
        if has_preemption and recovery.is_displaced(vm.id):
            if start is not None:
                recovery.restore(start)
        elif start is None:
            recovery.verdicts[vm.id] = _left_off(recovery, vm, failover, option)
        else:
            recovery.start(start)
            starts.append(start)
    return starts


def _may_preempt(recovery: RecoveryState, vm: VirtualMachine, option: FailoverOption) -> bool:
    """A crashed guest is passed on only to a node that has room, and a VM that will not start displaces nothing."""
    case = recovery.case
    if vm.id in case.down.vms or vm.id in case.before.unfit:
        return False
    if option.effort >= FailoverKind.MANUAL_SWAP and recovery.is_unattended:
        return False
    return comes_online(case, recovery.quorum, vm, option.effort)


def _left_off(
    recovery: RecoveryState, vm: VirtualMachine, failover: Failover, tried: FailoverOption | None
) -> VmVerdict:
    """Return the verdict that says why the VM does not start."""
    case = recovery.case
    if vm.id in case.before.idle:
        loss = stranded(case, vm).data_loss
        is_missed = vm.id in case.before.unfit and vm.node in case.down.nodes and recovery.quorum.standings
        misfit = why_off(case.design, vm, (vm.node,)) if is_missed else None
        return VmVerdict(vm.id, Outcome.O, None, loss, None, started=False, never_ran=True, misfit=misfit)
    if tried is not None:
        return kept_down(vm, never_online(case.design, vm, tried.effort) or "")
    if not failover.choices.by_node:
        return stranded(case, vm)
    best = next(recovery.claims.unclaimed(vm.id, failover.options(vm)), None)
    if best is None:
        return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, bound=True)
    return without_room(recovery.quorum, vm, best, why_off(case.design, vm, failover.choices.by_node))


def fail_over_faulty_groups(recovery: RecoveryState) -> None:
    """Fail over the groups of running VMs that have a faulty additional resource."""
    case, quorum, verdicts = recovery.case, recovery.quorum, recovery.verdicts
    broken = {resource.partition("/")[0] for resource in case.down.resources}
    for vm in case.design.vms if broken else ():
        group = case.design.group_of(vm.id)
        untouched = group is not None and group.id in broken and recovery.verdict_of(vm.id).outcome is Outcome.N
        way = repeated_failover(case, vm, _available_options(recovery, vm)) if untouched else None
        if way is not None:
            outcome = outcome_of(way.option, quorum)
            verdicts[vm.id] = VmVerdict(vm.id, outcome, way.option.node, DataLoss.NONE, way.runs_us, started=True)
            recovery.failovers[vm.id] = way.option


def _available_options(recovery: RecoveryState, vm: VirtualMachine) -> tuple[FailoverOption, ...]:
    """Return a group's options while other VMs stay put: nodes on which it fits, with no storage conflict."""
    case = recovery.case
    verdicts = ((other, recovery.verdict_of(other.id)) for other in case.design.vms if other.id != vm.id)
    others = [(other, verdict) for other, verdict in verdicts if verdict.started]
    claims, loads = claims_of(case, (verdict.vm for _, verdict in others if verdict.node)), Loads(case.design)
    for other, verdict in others:
        if verdict.node is not None:
            loads.add(other, verdict.node)
    unclaimed = claims.open(vm.id, options(case, vm, recovery.quorum.living))
    return tuple(option for option in unclaimed if loads.admits(option.node, vm, needed_mib(vm)))
