"""What ransomware and a restore do to the VMs of one cluster."""

from collections.abc import Sequence

from msgspec.structs import replace

from designer.engine.cluster.placement import failover_options, with_room
from designer.engine.cluster.restart_policy import release
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import MoveNext
from designer.engine.kernel.queries import storage_case
from designer.engine.kernel.state import BACKUP, MOVEMENTS, Phase, VmCondition, VmData
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.kernel.write_accounting import after_restore
from designer.engine.narration.backup import ENCRYPTED
from designer.engine.narration.movement import explain_failed_move
from designer.engine.operations.guest_power import boot_vm, why_not_booted
from designer.infrastructure.backup.plan import backup_plan
from designer.resilience.cluster.failover_kind import FailoverKind

_OF_AN_ATTACK = frozenset(
    {StepKind.DATA_ENCRYPTED, StepKind.MIRROR_ENCRYPTED, StepKind.REPLICAS_ENCRYPTED, StepKind.BACKUPS_ATTACKED}
)


def record(context: EventContext, _vm_ids: Sequence[str], *, words: Narration, duration_us: int = 0) -> None:
    """Record a step that is about no single VM."""
    phase = Phase.DETECT if words.kind in _OF_AN_ATTACK else Phase.MANUAL
    context.record(words, phase=phase, subject=BACKUP, before="–", duration_us=duration_us)


def hold_off(context: EventContext, vm_ids: Sequence[str], *, data: VmData) -> None:
    """Turn the VMs off, end whatever their cluster is doing with them, and keep them off."""
    broken_moves = []
    for vm_id in vm_ids:
        procedure = context.procedure_of(vm_id)
        context.crash(vm_id)
        context.drop_procedure_of(vm_id)
        if (group := context.group(vm_id)) is not None:
            context.drop_procedure_of(group.id)
        context.put_vm(replace(context.vm(vm_id), is_held_off=True, waits_for=None, through="", data=data))
        if procedure is not None and procedure.kind in MOVEMENTS:
            broken_moves.append(procedure)

    for move in broken_moves:
        plan, vm_id = context.plan, move.subject
        context.conclude(vm_id, RunOutcome.FAILED, move.action)
        words = explain_failed_move(plan.name(vm_id), ENCRYPTED, is_vm=plan.is_vm(vm_id))
        context.record(words, phase=move.phase or Phase.PRE_CHECK, subject=vm_id, before="moving", after="failed")
    context.call(MoveNext())
    context.reevaluate(parts=False)


def release_restored_vms(context: EventContext, vm_ids: Sequence[str]) -> None:
    """Start VMs whose data has arrived. A mirror that was interrupted meanwhile has yet to copy that data."""
    plan = context.plan
    backup = backup_plan(plan.design)
    assert backup is not None
    for vm in map(plan.vms.__getitem__, vm_ids):
        for lun_id in vm.luns:
            pair = context.state.pairs[plan.pair_index[lun_id]]
            share_gib = backup.vms_gib[vm.id] / len(vm.luns)
            context.put_writes(after_restore(context.count_writes(lun_id), pair, share_gib))
    release_vms(context, vm_ids)


def release_vms(context: EventContext, vm_ids: Sequence[str]) -> None:
    """Start VMs whose disks are sound again, all at once as the model of a restore assumes.

    A VM that needs more than a boot, such as a failover of its storage, is left to its cluster.
    """
    for vm_id in vm_ids:
        context.put_vm(replace(context.vm(vm_id), is_held_off=False, data=VmData.SOUND))
        if (group := context.group(vm_id)) is not None:
            release(context, group)
        vm = context.vm(vm_id)
        can_boot = vm.condition is not VmCondition.SAVED and not vm.is_shut_down
        if can_boot and _is_ready_on_its_node(context, vm_id):
            boot_vm(context, vm_id)
    context.reevaluate(parts=False)


def _is_ready_on_its_node(context: EventContext, vm_id: str) -> bool:
    if why_not_booted(context, vm_id) is not None:
        return False
    group = context.group(vm_id)
    if group is None:
        return True
    if group.faults or not context.state.quorum.settled:
        return False
    ways = failover_options(context, storage_case(context.plan, context.state), vm_id)
    in_place = [way for way in ways if way.node == group.owner and way.effort < FailoverKind.MANUAL_SWAP]
    return bool(with_room(context, in_place, vm_id))
