"""What a state allows: the actions of each element, and the reason for each that is refused.

The engine, the menus and the suggested next action all ask here, so an action that is offered is never refused. Only
what Windows or the storage would refuse has a reason. A harmful action is allowed, and shows its harm.
"""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.texts import Message, without_full_stop
from designer.engine.cluster.membership import why_not_forced
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import running_in_quarantine
from designer.engine.kernel.state import CLUSTER, ClusterState
from designer.engine.narration.isolated_copies import NO_TEST
from designer.engine.operations.administration import MANUAL_OPERATIONS, why_rejected
from designer.engine.operations.faults import why_not_cleared
from designer.engine.operations.guest_power import why_vm_stays_off, why_vm_stays_on
from designer.engine.operations.maintenance import (
    why_not_drained,
    why_not_evacuated,
    why_not_failed_back,
    why_not_resumed,
)
from designer.engine.operations.movement import MOVE_KINDS, why_not_cancelled, why_not_moved
from designer.engine.operations.power import why_not_shut_down, why_not_started
from designer.engine.operations.settings import (
    volumes_with_preference,
    weight_of,
    why_not_preferred,
    why_vote_stays,
    why_witness_stays,
)
from designer.engine.operations.volume_move import why_volume_stays
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.model.array import Array, LunPair
from designer.model.design import Element
from designer.model.node import Node
from designer.model.scenario import EVERY_MOVEMENT, MOVEMENT_KINDS, Action, ActionKind
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by, failing, parse_target
from designer.resilience.failover.failover_test import why_no_test_failover

USUAL_WAIT_MS = 20 * 60 * 1000


class OfferedAction(Struct, frozen=True):
    """An action of an element, with the reason if the state refuses it."""

    action: Action
    refusal: Message | None


class ActionRules:
    """Says which actions a state of a single cluster offers, and why it refuses any.

    The answers depend only on the state. Use an instance in one thread only, because its plan has caches.
    """

    def __init__(self, plan: Plan) -> None:
        self._plan = plan

    def offers(self, state: ClusterState, element_id: str = CLUSTER) -> tuple[OfferedAction, ...]:
        """Return the actions of an element, or of the whole cluster, in the order of a menu."""
        return tuple(OfferedAction(action, self.refusal(state, action)) for action in self.actions(state, element_id))

    def actions(self, state: ClusterState, element_id: str = CLUSTER) -> Iterator[Action]:
        """Yield the actions of :meth:`offers` without judging them, which takes most of its time."""
        if element_id == CLUSTER:
            return self._cluster_actions(state)
        return self._element_actions(state, self._plan.design.by_id[element_id])

    def refusal(self, state: ClusterState, action: Action) -> Message | None:
        """Return why the state refuses the action, as a clause, or None. The design must have what the action names."""
        plan, target = self._plan, action.target
        context = EventContext(plan, state, now_us=0, next_n=0, cause=None)
        match action.kind:
            case ActionKind.MIGRATE | ActionKind.QUICK | ActionKind.MOVE:
                reason = why_not_moved(context, target, action.to or "", MOVE_KINDS[MOVEMENT_KINDS[action.kind]])
            case ActionKind.MOVE_VOLUME:
                reason = why_volume_stays(plan, state, target, action.to or "")
            case ActionKind.SHUTDOWN | ActionKind.START:
                reason = _power_refusal(context, action)
            case ActionKind.VOTE:
                reason = why_vote_stays(context, target, action.vote or 0)
            case ActionKind.FAILBACK:
                reason = why_not_failed_back(context)
            case ActionKind.TEST_FAILOVER:
                reason = why_no_test_failover(plan.design)
            case ActionKind.END_TEST:
                reason = NO_TEST
            case ActionKind.CANCEL:
                reason = why_not_cancelled(context, None if target == EVERY_MOVEMENT else target)
            case ActionKind.FAIL | ActionKind.REPAIR:
                reason = _manual_refusal(context, action)
            case kind:
                reason = _REFUSALS[kind](context, target) if kind in _REFUSALS else None
        return reason

    def _cluster_actions(self, state: ClusterState) -> Iterator[Action]:  # noqa: ARG002 - two clusters need it
        yield Action(kind=ActionKind.FAILBACK)
        yield Action(kind=ActionKind.CANCEL, target=EVERY_MOVEMENT)
        yield Action(kind=ActionKind.WAIT, wait_ms=USUAL_WAIT_MS)

    def _element_actions(self, state: ClusterState, element: Element) -> Iterator[Action]:
        match element:
            case VirtualMachine():
                yield from self._vm_actions(element)
            case LunPair():
                yield from self._volume_actions(element)
            case Node():
                if element.id in running_in_quarantine(state):
                    yield Action(kind=ActionKind.CLEAR_QUARANTINE, target=element.id)
                yield from _actions(element, ActionKind.DRAIN, ActionKind.RESUME, ActionKind.SHUTDOWN, ActionKind.START)
                yield Action(
                    kind=ActionKind.VOTE, target=element.id, vote=0 if weight_of(self._plan, state, element.id) else 1
                )
                yield Action(kind=ActionKind.REPAIR, target=str(Loss(LossKind.QUORUM, element.id)))
            case Site():
                if self._plan.design.nodes_in(element.id):
                    yield from _actions(element, ActionKind.EVACUATE, ActionKind.RESUME)
                yield from _actions(element, ActionKind.SHUTDOWN, ActionKind.START)
            case Array() if volumes_with_preference(self._plan, element.id):
                yield Action(kind=ActionKind.PREFER, target=element.id)
        yield from self._failure_or_repair(state, element)

    def _vm_actions(self, vm: VirtualMachine) -> Iterator[Action]:
        for kind in (ActionKind.MIGRATE, ActionKind.QUICK) if vm.is_vm else (ActionKind.MOVE,):
            yield from (Action(kind=kind, target=vm.id, to=node_id) for node_id in self._plan.nodes)
        yield from _actions(vm, ActionKind.CANCEL, ActionKind.SHUTDOWN, ActionKind.START)

    def _volume_actions(self, lun: LunPair) -> Iterator[Action]:
        if lun.csv:
            yield from (Action(kind=ActionKind.MOVE_VOLUME, target=lun.id, to=node_id) for node_id in self._plan.nodes)
        if lun.r2 is not None:
            pair = str(Loss(LossKind.PAIR, lun.id))
            yield from (Action(kind=kind, target=pair) for kind in (ActionKind.FAIL, ActionKind.REPAIR))
            for array_id in sorted(lun.arrays):
                yield Action(kind=ActionKind.REPAIR, target=str(Loss(LossKind.PROMOTE, f"{lun.id}/{array_id}")))

    def _failure_or_repair(self, state: ClusterState, element: Element) -> Iterator[Action]:
        """Offer to fail an element that works, and to repair one that has failed."""
        off = {part.id for part in (*state.arrays, *state.sites, state.witness) if part and part.is_switched_off}
        off.update(node.id for node in state.nodes if node.is_switched_off)
        down = self._plan.down(state)
        for loss in () if element.id in off else failing((element,)):
            has_failed = down.plus(down_by(self._plan.design, (loss,))) == down or element.id in down.sites
            yield Action(kind=ActionKind.REPAIR if has_failed else ActionKind.FAIL, target=str(loss))


_REFUSALS = {
    ActionKind.DRAIN: why_not_drained,
    ActionKind.EVACUATE: why_not_evacuated,
    ActionKind.RESUME: why_not_resumed,
    ActionKind.CLEAR_QUARANTINE: why_not_cleared,
    ActionKind.PREFER: why_not_preferred,
    ActionKind.MOVE_WITNESS: why_witness_stays,
}


def _actions(element: Element, *kinds: ActionKind) -> Iterator[Action]:
    return (Action(kind=kind, target=element.id) for kind in kinds)


def _power_refusal(context: EventContext, action: Action) -> Message | None:
    is_shutdown = action.kind is ActionKind.SHUTDOWN
    if action.target in context.plan.vms:
        return (why_vm_stays_on if is_shutdown else why_vm_stays_off)(context, action.target)
    return (why_not_shut_down if is_shutdown else why_not_started)(context.plan, context.state, action.target)


def _manual_refusal(context: EventContext, action: Action) -> Message | None:
    """Return why an operation that is stored as a failure or a repair, such as forcing quorum, is refused; or None.

    A real failure or repair is never refused. Of several operations at one instant, one that is accepted is enough.
    """
    first_instant = parse_target(action.target, context.plan.design)[0]
    reasons = [_operation_refusal(context, loss, is_repair=action.kind is ActionKind.REPAIR) for loss in first_instant]
    return without_full_stop(reasons[0]) if reasons[0] is not None and None not in reasons else None


def _operation_refusal(context: EventContext, loss: Loss, *, is_repair: bool) -> Message | None:
    if loss.kind is LossKind.QUORUM:
        return why_not_forced(context, loss.id)
    if loss.kind not in MANUAL_OPERATIONS:
        return None
    is_resumed_already = is_repair and loss.kind is LossKind.PAIR and context.pair(loss.id).state in REPLICATING_STATES
    return None if is_resumed_already else why_rejected(context, loss, is_repair=is_repair)
