"""What a fault or a repair does to the migrations and restarts in progress (docs/model/migration.md).

The stages of a procedure are planned when it starts, so each is checked again whenever a component changes. The result
depends on how far it has come. If the target's array fails during the memory copy, the migration is cancelled and the
VM keeps running. If it fails during the handover, the group is rolled back, provided that the source still has the
storage. A restart that can no longer succeed is aborted, and its VM is placed again.
"""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.movement_endings import abort_movement, cancel, fail_movement, start_roll_back
from designer.engine.cluster.waits import continue_if_connected
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import UNILATERAL_TRIGGERS, PairTrigger
from designer.engine.kernel.queries import (
    has_storage,
    is_up,
    lacks_enabler,
    movement_obstacle,
    pause_obstacle,
    planned_obstacle,
    replicates,
    role_changes,
)
from designer.engine.kernel.stages import (
    SAVING_STAGES,
)
from designer.engine.kernel.state import (
    MOVEMENTS,
    Act,
    ClusterState,
    GroupState,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    ResourceStatus,
    VmCondition,
)
from designer.engine.narration.restarts import explain_aborted_restart
from designer.engine.narration.storage import wording_for_move
from designer.infrastructure.storage.access import reachable_arrays
from designer.model.array import PairState
from designer.resilience.network.migration_path import path_over

_COPYING = frozenset({Phase.PRE_CHECK, Phase.SETUP, Phase.MEMORY, Phase.STOP_AND_COPY})
_USES_NETWORK = frozenset({Phase.SETUP, Phase.MEMORY, Phase.STOP_AND_COPY})
_AT_TARGET = frozenset({Phase.ROLE_CHANGE, Phase.ONLINE, Phase.RESUME})


def reevaluate_procedures(context: EventContext) -> None:
    """Apply the latest fault or repair to all migrations and restarts in progress."""
    for procedure in context.state.procedures:
        if procedure.kind in MOVEMENTS and procedure.index >= 0:
            continue_if_connected(context, procedure)
            _reevaluate_migration(context, procedure)
        elif procedure.is_preemption and procedure.index < 1:
            _reevaluate_preemption(context, procedure)
        elif procedure.kind is ProcedureKind.RESTART and _is_stuck(context, procedure):
            _abort_restart(context, procedure)


def broken_resource_text(context: EventContext, group: GroupState) -> Message:
    """Return the reason why a group with a faulty resource cannot migrate."""
    return msg("{resource} has failed", resource=context.plan.resource_name(group.vm, group.faults[0]))


def _reevaluate_preemption(context: EventContext, procedure: Procedure) -> None:
    """Abort or shorten a preemption that a failure has hit.

    A VM that is being saved goes down with its node or its disk. If only its next node fails, it stays saved.
    """
    only_saving = replace(procedure, target=procedure.source, stages=procedure.stages[:SAVING_STAGES])
    if context.vm(procedure.subject).condition is VmCondition.FAILED or _is_stuck(context, only_saving):
        _abort_restart(context, only_saving)
    elif _is_stuck(context, procedure):
        context.put_procedure(only_saving)


def _is_stuck(context: EventContext, procedure: Procedure) -> bool:
    """Whether a restart can no longer succeed: its node has failed, or the storage cannot be made ready there."""
    plan = context.plan
    state = context.state
    vm_id = procedure.subject
    # Such a procedure plays out the failure of a resource. It expects no storage, and needs only the VM's node.
    if any(stage.act is Act.FAIL_RESOURCE for stage in procedure.stages):
        return not is_up(state, context.vm(vm_id).node)
    if not is_up(state, procedure.target) or lacks_enabler(state, vm_id, procedure.target):
        return True
    is_still_to_move = any(stage.act is Act.OWNER for stage in procedure.stages[procedure.index + 1 :])
    if is_still_to_move and not state.node(procedure.target).accepts_groups:
        return True

    luns_to_fail_over = role_changes(plan, state, vm_id, procedure.target)
    next_triggers = _next_pair_triggers(procedure)
    if not luns_to_fail_over or not next_triggers:
        # No storage failover is to come, so the storage must be usable as it is.
        return not has_storage(plan, state, vm_id, procedure.target)
    return not all(_can_fail_over(context, lun, next_triggers.get(lun), procedure.target) for lun in luns_to_fail_over)


def _next_pair_triggers(procedure: Procedure) -> dict[str, str]:
    """Return, by pair, the first transition that the remaining stages apply to it."""
    triggers: dict[str, str] = {}
    for stage in procedure.stages[procedure.index + 1 :]:
        if stage.pair and stage.trigger and stage.pair not in triggers:
            triggers[stage.pair] = stage.trigger
    return triggers


def _can_fail_over(context: EventContext, lun_id: str, planned_trigger: str | None, node_id: str) -> bool:
    """Whether the transition that is planned for a LUN, if any, can still make it writable for the node."""
    if planned_trigger is None:
        return False
    plan = context.plan
    arrays = reachable_arrays(plan.design, context.down, plan.nodes[node_id])
    if not any(copy.array in arrays for copy in plan.luns[lun_id].copies):
        return False
    if planned_trigger == PairTrigger.FAIL_OVER and context.pair(lun_id).state is PairState.SUSPENDED:
        return False  # an administrator has suspended the pair since the restart was planned
    # A takeover needs one array; any other transition needs both, and the link between them.
    return planned_trigger in UNILATERAL_TRIGGERS or replicates(plan, context.down, lun_id)


def _abort_restart(context: EventContext, procedure: Procedure) -> None:
    """Abort a restart; the VM is placed again afterwards."""
    vm_id = procedure.subject
    context.drop(procedure)
    before = context.vm(vm_id).condition.value
    context.crash(vm_id)
    narration = explain_aborted_restart(context.plan.name(vm_id), context.plan.name(procedure.target))
    context.record(
        narration, phase=Phase.RESTART, subject=vm_id, before=before, after=context.vm(vm_id).condition.value
    )


def _reevaluate_migration(context: EventContext, procedure: Procedure) -> None:
    vm, plan, state = context.vm(procedure.subject), context.plan, context.state
    phase = procedure.phase or Phase.PRE_CHECK
    if vm.condition is VmCondition.PAUSED_CRITICAL:
        abort_movement(context, procedure)
        return
    if vm.condition is VmCondition.FAILED or not is_up(state, vm.node):
        if phase is Phase.CLEAN_UP and vm.condition is VmCondition.RUNNING:
            return
        is_node_up = is_up(state, vm.node)
        crashed = msg("{vm} is not in the Running state", vm=plan.name(vm.id))
        fail_movement(
            context, procedure, crashed if is_node_up else msg("{node} is unavailable", node=plan.name(vm.node))
        )
        return
    if vm.node == procedure.target:
        if phase in _AT_TARGET:
            _reevaluate_at_target(context, procedure)
        return
    if vm.condition is VmCondition.SAVING and not has_storage(plan, state, vm.id, procedure.source):
        # The saved state file is on that disk, so there is nothing to restore.
        context.crash(vm.id)
        fail_movement(context, procedure, msg("the group lost its disk"))
        return
    if phase not in _COPYING:
        return
    reason = _reason_to_stop(context, procedure, phase)
    if reason is not None:
        if vm.condition is VmCondition.PAUSED:
            context.vm_does(vm.id, VmTrigger.RESUME)
        cancel(context, procedure, reason, phase=phase)


def _reason_to_stop(context: EventContext, procedure: Procedure, phase: Phase) -> Message | None:
    """Return why the transfer cannot continue while the VM is still on the source, or None."""
    plan, state = context.plan, context.state
    group = context.group(procedure.subject)
    if group is not None and group.faults:
        return broken_resource_text(context, group)
    if not is_up(state, procedure.target):
        return msg("{node} is unavailable", node=plan.name(procedure.target))
    if (paused := pause_obstacle(plan, state, procedure.target)) is not None:
        return paused
    copies = procedure.kind is ProcedureKind.LIVE and phase in _USES_NETWORK
    if copies and not _is_connected(plan, state, procedure):
        return msg(
            "its connection over {network} between {source} and {target} has failed",
            network=plan.name(procedure.network),
            source=plan.name(procedure.source),
            target=plan.name(procedure.target),
        )
    if not has_storage(plan, state, procedure.subject, procedure.source):
        return msg("the group lost its disk")
    has_checked_storage = any(stage.act is Act.CHECK_STORAGE for stage in procedure.stages[: procedure.index + 1])
    if phase is Phase.PRE_CHECK and not has_checked_storage:
        return None  # the check will find it
    return movement_obstacle(plan, state, procedure.subject, source=procedure.source, target=procedure.target)


def _is_connected(plan: Plan, state: ClusterState, procedure: Procedure) -> bool:
    """Whether the connection's network still connects the nodes; a session cannot switch to another network."""
    ends = plan.nodes[procedure.source], plan.nodes[procedure.target]
    return path_over(plan.design, plan.down(state), plan.design.network(procedure.network), ends) is not None


def _reevaluate_at_target(context: EventContext, procedure: Procedure) -> None:
    """Handle a fault after the group has moved: continue, roll back while the source has the storage, or fail."""
    if _can_finish_on_target(context, procedure):
        return
    plan = context.plan
    vm_id = procedure.subject
    if _can_roll_back(context, procedure):
        start_roll_back(context, procedure, wording_for_move(plan.design, plan.vms[vm_id]).irreversible)
        return
    context.crash(vm_id)
    fail_movement(context, procedure, msg("the disk cannot come online on {node}", node=plan.name(procedure.target)))


def _can_finish_on_target(context: EventContext, procedure: Procedure) -> bool:
    """Whether the target has the VM's storage, or can still get it by an R1/R2 swap."""
    plan = context.plan
    state = context.state
    vm_id = procedure.subject
    needs_swap = bool(role_changes(plan, state, vm_id, procedure.target))
    if needs_swap:
        return planned_obstacle(plan, state, vm_id, procedure.target) is None
    if lacks_enabler(state, vm_id, procedure.target) and not _enabler_is_online(state, vm_id):
        return False
    return has_storage(plan, state, vm_id, procedure.target)


def _can_roll_back(context: EventContext, procedure: Procedure) -> bool:
    """Whether the source can take the group back. It is too late once the VM is starting on the target."""
    state = context.state
    vm_id = procedure.subject
    if context.vm(vm_id).condition is VmCondition.STARTING:
        return False
    if not is_up(state, procedure.source) or lacks_enabler(state, vm_id, procedure.source):
        return False
    return has_storage(context.plan, state, vm_id, procedure.source)


def _enabler_is_online(state: ClusterState, vm_id: str) -> bool:
    """Whether the Cluster Enabler resource is online; a stopped service is detected only by the next poll."""
    group = state.group_of(vm_id)
    enabler = None if group is None else group.resource(ResourceKind.ENABLER)
    return enabler is not None and enabler.status is ResourceStatus.ONLINE
