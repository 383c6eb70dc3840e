"""The end of the I/O pause of active-active arrays. A pause beyond the disk timeout is downtime for the VMs."""

from dataclasses import replace

from designer.base.texts import msg
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.event_queue import Priority
from designer.engine.kernel.events import EvaluateGroups
from designer.engine.kernel.state import Phase, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.operations.arbitration import SOURCE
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
    narration = Narration(
        msg("The I/O pause of {volumes} ends", volumes=tuple(map(plan.name, lun_ids))),
        msg("It exceeded the disk timeout, so it counts as downtime.")
        if is_long
        else msg("It stayed within the disk timeout, so the guests see only slow I/O."),
        msg("The VMs would keep waiting for their disks."),
        SOURCE,
        StepKind.IO_RESUMED,
    )
    state = turn.pair(lun_ids[0]).state.value
    turn.record(narration, phase=Phase.ARBITRATE, subject=lun_ids[0], before=state, after=state)
    failed = tuple(vm.id for vm in waited if not outlasts(plan.design, plan.vms[vm.id], time_us))
    if failed:
        crash_guests(turn, failed)
        for vm_id in failed:
            turn.put_vm(replace(turn.vm(vm_id), down_since_us=turn.now_us - time_us))
        turn.call(EvaluateGroups(), Priority.AVAILABILITY)
