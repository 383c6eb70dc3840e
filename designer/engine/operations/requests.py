"""Hand an administrator's request to the operation that carries it out.

Whether it is allowed has been asked before, in :mod:`designer.engine.sequence.rules`.
"""

from designer.base.texts import Message
from designer.base.units import US_PER_MS
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.state import CLUSTER, Phase
from designer.engine.narration.actions import action_title
from designer.engine.narration.maintenance import explain_refused_action, explain_wait
from designer.engine.operations.faults import clear_quarantine
from designer.engine.operations.guest_power import shut_down_vm, start_vm
from designer.engine.operations.maintenance import drain, evacuate, fail_all_back, move_volume_with_vms, resume
from designer.engine.operations.movement import MOVE_KINDS, move_vm
from designer.engine.operations.power import begin_shutdown, begin_start
from designer.engine.operations.settings import move_witness, prefer, set_vote
from designer.model.scenario import Action, ActionKind, Movement, MovementKind


def request(context: EventContext, movement: Movement) -> None:
    """Start a migration, node drain, failback or volume move, or refuse an invalid request."""
    match movement.kind:
        case MovementKind.DRAIN:
            drain(context, movement.node or "")
        case MovementKind.FAILBACK:
            fail_all_back(context)
        case MovementKind.MOVE_VOLUME:
            move_volume_with_vms(context, movement.lun or "", movement.to or "")
        case _:
            move_vm(context, movement.vm or "", movement.to or "", MOVE_KINDS[movement.kind])


def operate(context: EventContext, action: Action) -> None:
    """Carry out an action that is no movement, failure or repair, such as a shutdown or a wait."""
    is_vm = action.target in context.plan.vms
    match action.kind:
        case ActionKind.EVACUATE:
            evacuate(context, action.target)
        case ActionKind.RESUME:
            resume(context, action.target)
        case ActionKind.SHUTDOWN:
            (shut_down_vm if is_vm else begin_shutdown)(context, action.target)
        case ActionKind.START:
            (start_vm if is_vm else begin_start)(context, action.target)
        case ActionKind.VOTE:
            set_vote(context, action.target, action.vote or 0)
        case ActionKind.CLEAR_QUARANTINE:
            clear_quarantine(context, action.target)
        case ActionKind.MOVE_WITNESS:
            move_witness(context, action.target)
        case ActionKind.PREFER:
            prefer(context, action.target)
        case ActionKind.WAIT:
            time_us = (action.wait_ms or 0) * US_PER_MS
            context.record(explain_wait(time_us), phase=Phase.MANUAL, subject=CLUSTER, before="–", duration_us=time_us)


def refuse(context: EventContext, action: Action, reason: Message) -> None:
    """Record a step that says why the action is refused."""
    design = context.plan.design
    subject = action.target if action.target in design.by_id else CLUSTER
    narration = explain_refused_action(action_title(design, action), reason)
    context.record(narration, phase=Phase.PRE_CHECK, subject=subject, before="–")
