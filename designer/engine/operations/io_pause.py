"""The end of the I/O pause of active-active arrays. A pause beyond the disk timeout is downtime for the VMs."""

from dataclasses import replace

from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.event_queue import Priority
from designer.engine.kernel.events import EvaluateGroups
from designer.engine.kernel.state import Phase, VmCondition
from designer.engine.narration.active_active import explain_arbitration_pause_end
from designer.engine.operations.guest_crashes import crash_guests
from designer.resilience.evaluation.arbitration import outlasts
from designer.storage.io_pause import exceeds_disk_timeout


def end_io_pause(turn: EventContext, lun_ids: tuple[str, ...], time_us: int) -> None:
    """Let writes through again; guests that could not wait that long restart."""
    plan = turn.plan
    for lun_id in lun_ids:
        turn.put_writes(replace(turn.count_writes(lun_id), held=False))
    turn.set(io_pauses=tuple(lun_id for lun_id in turn.state.io_pauses if lun_id not in lun_ids))
    is_long = exceeds_disk_timeout(plan.design, time_us)
    users = dict.fromkeys(vm_id for lun_id in lun_ids for vm_id in plan.vms_of_lun[lun_id]) if is_long else ()
    waited = [vm for vm in map(turn.vm, users) if vm.condition is VmCondition.RUNNING and not vm.restarted]
    for vm in waited:
        turn.put_vm(replace(vm, outage_us=max(vm.outage_us, time_us)))
    narration = explain_arbitration_pause_end(tuple(map(plan.name, lun_ids)), is_long=is_long)
    state = turn.pair(lun_ids[0]).state.value
    turn.record(narration, phase=Phase.ARBITRATE, subject=lun_ids[0], before=state, after=state)
    failed = tuple(vm.id for vm in waited if not outlasts(plan.design, plan.vms[vm.id], time_us))
    if failed:
        crash_guests(turn, failed)
        for vm_id in failed:
            turn.put_vm(replace(turn.vm(vm_id), down_since_us=turn.now_us - time_us))
        turn.call(EvaluateGroups(), Priority.AVAILABILITY)
