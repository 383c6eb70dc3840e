"""Storage resiliency: VMs that are paused because their Cluster Shared Volume does not respond.

See :mod:`designer.resilience.failover.pausing`.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from designer.base.ids import natural_key
from designer.base.texts import Message
from designer.base.units import US_PER_MS
from designer.engine.cluster.isolation import record_resumed
from designer.engine.cluster.placement import failover_options
from designer.engine.cluster.restart_policy import roles_of
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.queries import case_of, has_storage, is_up, storage_case
from designer.engine.kernel.stages import SWAP_ROLES, restart
from designer.engine.kernel.state import Act, Phase, Procedure, ProcedureKind, Stage, VmCondition, VmState
from designer.engine.narration.pausing import (
    CANNOT_CONTINUE,
    explain_continuation,
    explain_storage_pause,
    explain_turn_off,
    explain_volume_failover,
)
from designer.engine.narration.uplinks import unless_cut_off
from designer.infrastructure.storage.failover_table import CopyAge
from designer.model.array import ReplicationMode
from designer.resilience.cluster.failover_kind import FailoverOption
from designer.resilience.failover.durations import fails_over
from designer.resilience.failover.pausing import continues_after, first_automatic, pause_us

_LOSSLESS = frozenset({*SWAP_ROLES, PairTrigger.TAKE_OVER})
_WAITING = frozenset({VmCondition.STALLED, VmCondition.PAUSED_CRITICAL})


def pause_instead(context: EventContext, procedure: Procedure) -> bool:
    """Pause a VM whose I/O has timed out; return False if it fails instead.

    The remaining stages of ``procedure``, the attempts to bring the volume online locally, still take their time.
    """
    vm_id = procedure.subject
    if context.vm(vm_id).condition is not VmCondition.STALLED or not pause_us(
        context.plan.design, context.plan.vms[vm_id]
    ):
        return False
    context.drop(procedure)
    context.vm_does(vm_id, VmTrigger.PAUSE_CRITICAL)
    _begin(context, context.vm(vm_id), tries_us=sum(stage.duration_us for stage in procedure.stages[procedure.index :]))
    return True


def _begin(context: EventContext, vm: VmState, *, tries_us: int) -> None:
    limit_us = pause_us(context.plan.design, context.plan.vms[vm.id])
    pairs = map(context.pair, context.plan.vms[vm.id].luns)
    alone = tuple((pair.id, pair.writable) for pair in pairs if pair.writable and pair.copy is not CopyAge.EQUAL)
    context.put_vm(replace(vm, only_copies=alone))
    stages = [Stage(Phase.DETECT, Act.PAUSE_CRITICAL, min(tries_us, limit_us))]
    if limit_us > tries_us:
        stages.append(Stage(Phase.DETECT, Act.AWAIT_STORAGE, limit_us - tries_us))
    stages.append(Stage(Phase.RESTART, Act.FAIL_RESOURCE, max(tries_us - limit_us, 0)))
    stages.append(Stage(Phase.RESTART, Act.FINISH))
    context.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, vm.node, tuple(stages)))


def record_paused(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the start of the pause."""
    plan, vm = context.plan, context.vm(procedure.subject)
    narration = explain_storage_pause(plan.name(vm.id), plan.name(vm.node), pause_us(plan.design, plan.vms[vm.id]))
    context.record(narration, phase=stage.phase, subject=vm.id, before="stalled", after=vm.condition.value)


def await_storage(context: EventContext, procedure: Procedure, stage: Stage) -> None:  # noqa: ARG001 - one protocol for all acts
    """Allow the volume to fail over, as it did not come online locally."""
    context.call(EvaluateGroups())


def resume_paused(context: EventContext) -> None:
    """Resume paused VMs on member nodes once their storage is back; until then they keep waiting."""
    for vm in context.with_same_cause(context.plan.residents.paused(context.state)):
        procedure = context.procedure_of(vm.id)
        if not is_up(context.state, vm.node) or (procedure is not None and procedure.stages[-1].act is Act.CONTINUE):
            continue
        if not has_storage(context.plan, context.state, vm.id, vm.node):
            if procedure is None:
                _begin(context, vm, tries_us=0)
        elif procedure is None:
            context.put_vm(replace(vm, waits_for=None, only_copies=()))
            context.vm_does(vm.id, VmTrigger.RESUME)
            record_resumed(context, (vm,), Phase.REGROUP)
            context.call(EvaluateStorage(parts=False))
        else:
            context.drop(procedure)
            _end_pause(context, vm, continues=all(context.pair(lun).writable == array for lun, array in vm.only_copies))


def fail_volumes_over(context: EventContext) -> list[tuple[str, FailoverOption]]:
    """Fail over, in sequence, the volumes that paused VMs wait for; return the cases that need an administrator."""
    plan = context.plan
    manual: list[tuple[str, FailoverOption]] = []
    queue: dict[tuple[str, ...], int] = {}
    paused = sorted(context.plan.residents.paused(context.state), key=lambda vm: natural_key(vm.id))
    for vm in context.with_same_cause(paused):
        procedure = context.procedure_of(vm.id)
        if procedure is None or procedure.stage is None or procedure.stage.act is not Act.AWAIT_STORAGE:
            continue
        ways = (
            failover_options(context, storage_case(plan, context.state), vm.id) if _fails_over(context, vm.id) else ()
        )
        option = first_automatic(ways)
        if option is None:
            manual += [(vm.id, way) for way in ways[:1]]
            continue
        context.drop(procedure)
        left_us = procedure.since_us + procedure.stage.duration_us - context.now_us
        if continues_after(case_of(plan, context.state), option, left_us):
            _fail_over(context, vm, option, position=queue.setdefault(option.changes, len(queue)))
        else:
            turn_off(context, vm.id, CANNOT_CONTINUE)
    return manual


def _fails_over(context: EventContext, vm_id: str) -> bool:
    plan, state = context.plan, context.state
    return plan.storage.recall(
        state, plan.vm_index[vm_id], fails_over, lambda: fails_over(case_of(plan, state), plan.vms[vm_id])
    )


def _fail_over(context: EventContext, vm: VmState, option: FailoverOption, *, position: int) -> None:
    """Swap the roles and mount the volume on the option's node; the VM's group does not move."""
    plan, group = context.plan, context.group(vm.id)
    assert group is not None
    whole = restart(plan, group, roles_of(context, option), option.node, wait_us=0, boot_wait_us=0)
    stages = (
        Stage(Phase.ROLE_CHANGE, Act.WAIT, position * plan.timings.storage_per_group_ms * US_PER_MS),
        *(stage for stage in whole if stage.phase is Phase.ROLE_CHANGE and stage.act is not Act.OWNER),
        Stage(Phase.ONLINE, Act.WAIT, plan.timings.disk_online_ms * US_PER_MS),
        Stage(Phase.RESUME, Act.CONTINUE),
    )
    narration = explain_volume_failover(plan.name(vm.id), plan.name(option.node))
    context.record(narration, phase=Phase.ROLE_CHANGE, subject=vm.id)
    context.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, option.node, stages))


def end_volume_failover(context: EventContext, procedure: Procedure, stage: Stage) -> None:  # noqa: ARG001 - one protocol for all acts
    """End the pause once the volume is online on the other array; a VM that went down meanwhile restarts normally."""
    vm = context.vm(procedure.subject)
    if vm.condition is VmCondition.PAUSED_CRITICAL:
        _end_pause(context, vm, continues=has_storage(context.plan, context.state, vm.id, vm.node))


def waiting_for_volumes(context: EventContext, lun_ids: Iterable[str]) -> list[str]:
    """Return the VMs on members that have storage resiliency and wait, stalled or paused, for one of these volumes."""
    plan = context.plan
    users = map(context.vm, dict.fromkeys(vm_id for lun_id in lun_ids for vm_id in plan.vms_of_lun[lun_id]))
    waiting = (vm for vm in users if vm.condition in _WAITING and is_up(context.state, vm.node))
    return [vm.id for vm in waiting if pause_us(plan.design, plan.vms[vm.id])]


def continue_on_volumes(context: EventContext, procedure: Procedure) -> None:
    """End the wait of other VMs for the volumes that this procedure has failed over and brought online."""
    plan = context.plan
    changes = [(stage.pair, stage.trigger) for stage in procedure.stages if stage.pair is not None]
    continues = all(plan.luns[lun].mode is ReplicationMode.SYNC and trigger in _LOSSLESS for lun, trigger in changes)
    for vm in map(context.vm, context.with_same_cause(waiting_for_volumes(context, (lun for lun, _ in changes)))):
        if has_storage(plan, context.state, vm.id, vm.node):
            context.drop_procedure_of(vm.id)
            _end_pause(context, vm, continues=continues)
            context.call(EvaluateGroups())


def _end_pause(context: EventContext, vm: VmState, *, continues: bool) -> None:
    """Resume the VM if the volume has all its writes; otherwise turn it off."""
    if not continues:
        turn_off(context, vm.id, CANNOT_CONTINUE)
        return
    since_us = context.now_us if vm.down_since_us is None else vm.down_since_us
    context.put_vm(replace(vm, waits_for=None, only_copies=()))
    context.vm_does(vm.id, VmTrigger.UNSTALL if vm.condition is VmCondition.STALLED else VmTrigger.RESUME)
    narration = explain_continuation(context.plan.name(vm.id), context.plan.name(vm.node), context.now_us - since_us)
    narration = unless_cut_off(context, vm.id, narration)
    context.record(narration, phase=Phase.RESUME, subject=vm.id, before=vm.condition.value, after="running")
    context.call(EvaluateStorage(parts=False))


def turn_off(context: EventContext, vm_id: str, why: Message) -> None:
    before = context.vm(vm_id).condition.value
    context.put_vm(replace(context.vm(vm_id), only_copies=()))
    context.crash(vm_id)
    narration = explain_turn_off(context.plan.name(vm_id), why)
    context.record(narration, phase=Phase.RESTART, subject=vm_id, before=before, after="failed")
