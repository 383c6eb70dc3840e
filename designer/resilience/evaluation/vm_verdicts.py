"""The verdict for one VM that has stopped: its outcome code, its data loss, and its own recovery time."""

from designer.base.units import US_PER_MS
from designer.infrastructure.storage.copies import never_copied
from designer.infrastructure.storage.failover_table import NO_COPY_ROW, DataLoss
from designer.infrastructure.storage.volumes import is_data_lost
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.access import has_halted_lun
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.isolation import held_us
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome, VmVerdict
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.durations import fails_over, notice_us, restart_time_us
from designer.resilience.failover.options import owners_of

WITH_QUORUM = {
    FailoverKind.LOCAL: Outcome.L,
    FailoverKind.SWAP: Outcome.X,
    FailoverKind.TAKE_OVER: Outcome.T,
    FailoverKind.MANUAL_SWAP: Outcome.M_X,
    FailoverKind.MANUAL_TAKE_OVER: Outcome.M_T,
}


def started(case: Case, quorum: Quorum, vm: VirtualMachine, option: FailoverOption) -> VmVerdict:
    """Return the verdict for a VM that starts by this option, without the wait for other VMs."""
    outcome, row = outcome_of(option, quorum), option.row
    held = _waited_us(case, quorum, vm, outcome)
    ready = max(copy_ready_us(case, option) - held, 0)
    time = held + restart_time_us(case, quorum, vm, outcome, row=row, ready_us=ready)
    return VmVerdict(
        vm.id,
        outcome,
        option.node,
        option.data_loss,
        time,
        started=True,
        row=row,
        over_limit=option.over_limit,
        held_us=held,
        by_settings=quorum.is_active_member(case.before.node_of(vm.id)) and not fails_over(case, vm),
    )


def without_room(quorum: Quorum, vm: VirtualMachine, best: FailoverOption, misfit: Misfit) -> VmVerdict:
    """Return the verdict for a VM that has options, but fits on none of their nodes."""
    return VmVerdict(
        vm.id, outcome_of(best, quorum), None, best.data_loss, None, started=False, row=best.row, misfit=misfit
    )


def stranded(case: Case, vm: VirtualMachine) -> VmVerdict:
    """Return the verdict for a VM that no surviving node can start."""
    lost = is_data_lost(case.design, case.down, vm.luns)
    loss, tied = DataLoss.POSSIBLE if lost else DataLoss.NONE, not lost and _has_no_owner(case, vm)
    halted = has_halted_lun(case, vm)
    row = NO_COPY_ROW if never_copied(case.design, vm.luns) else ""
    return VmVerdict(vm.id, Outcome.O, None, loss, None, started=False, row=row, tied=tied, halted=halted)


def kept_down(vm: VirtualMachine, resource: str) -> VmVerdict:
    """Return the verdict for a VM that a resource of its group keeps down on every node."""
    return VmVerdict(vm.id, Outcome.O, None, DataLoss.NONE, None, started=False, broken=resource)


def outcome_of(option: FailoverOption, quorum: Quorum) -> Outcome:
    """Return the outcome code of a start by this option."""
    if not quorum.winners:
        if option.effort is FailoverKind.LOCAL:
            return Outcome.Q
        return Outcome.QX if option.effort in {FailoverKind.SWAP, FailoverKind.MANUAL_SWAP} else Outcome.QT
    if option.effort is FailoverKind.TAKE_OVER and option.beside:
        return Outcome.T_SPLIT
    return WITH_QUORUM[option.effort]


def copy_ready_us(case: Case, option: FailoverOption) -> int:
    """Return when the resyncs that the option needs are complete; 0 if there are none."""
    return max((case.copied.get(lun_id, 0) for lun_id in option.changes), default=0) if case.copied else 0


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
