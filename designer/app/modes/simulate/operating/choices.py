"""What the user can do to each element in one state. The menus and the search both list these choices."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.app.modes.simulate.operating.faults import FaultTargets
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.engine.kernel.state import (
    AWAITS_START,
    CLUSTER,
    ON_A_NODE,
    ClusterState,
    NodeStatus,
    PartHealth,
    VmData,
)
from designer.engine.narration.actions import action_title
from designer.engine.sequence.rules import ActionRules
from designer.film.failed_parts import FailedParts
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import FAULT_KINDS, KINDS_WITH_DESTINATION, Action, ActionKind
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import (
    ONLY_FAULTS,
    ONLY_REPAIRS,
    Instant,
    Loss,
    LossKind,
    describe,
    format_target,
)

_OPERATIONS = ONLY_REPAIRS | {LossKind.PAIR}
"""An administrator's operations, such as forcing quorum, which a scenario writes as a failure or a repair."""
_WITHOUT_QUORUM = frozenset({LossKind.QUORUM, LossKind.PREVENT_QUORUM})
_PARTS_OF_NODE = frozenset({LossKind.NIC, LossKind.DRIVE, LossKind.ENABLER})
_PARTS_OF_SITE = frozenset({LossKind.NODES, LossKind.PATH, LossKind.FABRIC, LossKind.FABRIC_SHARED})
_ONLY_IF_ALLOWED = FAULT_KINDS | {ActionKind.CANCEL}


class Choice(Struct, frozen=True):
    """An action that the user can choose, with its ``title``.

    For a failure, ``what`` names the part that fails. A choice that ``degrades`` a link is not complete until the user
    has entered the packet loss or latency.
    """

    action: Action
    title: Message
    what: Message | None = None
    degrades: bool = False


class StateChoices:
    """Lists the actions to offer in one state of a run.

    It leaves out what is obviously pointless, such as starting a node that runs. Other planned work is listed even if
    it is refused, and :meth:`refusal` says why.
    """

    def __init__(self, design: Design, rules: ActionRules, targets: FaultTargets, state: ClusterState) -> None:
        self.design, self.state, self.targets = design, state, targets
        self._rules = rules

    def in_state(self, state: ClusterState) -> StateChoices:
        return StateChoices(self.design, self._rules, self.targets, state)

    @cached_property
    def _failed(self) -> FailedParts:
        return FailedParts(self.design, self.state)

    def refusal(self, action: Action) -> Message | None:
        return self._rules.refusal(self.state, action)

    def plain(self, action: Action) -> Choice:
        return Choice(action, action_title(self.design, action))

    def move(self, vm_id: str, node_id: str) -> Action:
        """Return the action that moves to a node: a live migration for a VM, and a plain move for any other role."""
        kind = ActionKind.MIGRATE if self.design.vm(vm_id).is_vm else ActionKind.MOVE
        return Action(kind=kind, target=vm_id, to=node_id)

    def vms_on(self, node_id: str) -> list[str]:
        return [vm.id for vm in self.state.vms if vm.node == node_id]

    def planned(self, element_id: str = CLUSTER) -> list[Choice]:
        """Return the planned work on an element, or on the whole cluster. A wait is left to the caller."""
        actions = self._rules.actions(self.state, element_id)
        planned = (action for action in actions if action.kind not in FAULT_KINDS | {ActionKind.WAIT})
        return [self.plain(action) for action in planned if not self._is_pointless(action)]

    def faults(self, element_ids: Sequence[str]) -> list[Choice]:
        """Return the failures, repairs and manual operations of the elements, each once."""
        events = dict.fromkeys(event for element_id in element_ids for event in self.targets.of(element_id))
        choices = [self._fault(kind, (event,)) for event in events for kind in self._possible_kinds_for_all(event)]
        choices += filter(None, map(self._degradation, element_ids))
        return [choice for choice in choices if not self._is_pointless(choice.action)]

    def combined(self) -> Iterator[Choice]:
        """Yield the combined failures of the failure matrix, as far as all their parts still work."""
        for instants in self.targets.combined:
            if all(ActionKind.FAIL in self._possible_kinds_for_all(instant) for instant in instants):
                yield self._fault(ActionKind.FAIL, instants)

    def _fault(self, kind: ActionKind, instants: tuple[Instant, ...]) -> Choice:
        action = Action(kind=kind, target=format_target(instants))
        *others, last = (loss for instant in instants for loss in instant)
        special = None if others else self._special_title(last)
        is_failure = kind is ActionKind.FAIL and last.kind not in _OPERATIONS
        what_fails = (special or describe(self.design, instants)) if is_failure else None
        return Choice(action, special or action_title(self.design, action), what_fails)

    def _special_title(self, loss: Loss) -> Message | None:
        """Return a title for an action whose usual one would be ambiguous, or would call it a failure or a repair."""
        name = self.design.name_of(loss.element)
        match loss.kind:
            case LossKind.PROMOTE:
                return msg("Promote {volume} on {array}", volume=name, array=self.design.name_of(loss.id.split("/")[1]))
            case LossKind.UPDATE:
                return msg("Update R1 of {pair} from R2", pair=name)
            case LossKind.PREVENT_QUORUM:
                return msg("Start {node} with PreventQuorum", node=name)
            case _:
                return None

    def _degradation(self, link_id: str) -> Choice | None:
        loss = Loss(LossKind.LINK, link_id)
        if link_id not in self.targets.degradable or ActionKind.FAIL not in self._possible_kinds(loss):
            return None
        title = msg("Link {name} becomes slow (degraded by latency or packet loss)", name=self.design.name_of(link_id))
        return Choice(Action(kind=ActionKind.FAIL, target=str(loss)), title, title, degrades=True)

    def _possible_kinds_for_all(self, instant: Instant) -> list[ActionKind]:
        """Return the kinds of action, fail or repair, that are possible now for all these faults at once."""
        *others, last = instant
        if others and last.kind is LossKind.RACE:  # a winner can always be named, and needs no repair
            return [kind for kind in self._possible_kinds_for_all(tuple(others)) if kind is ActionKind.FAIL]
        kinds = [self._possible_kinds(loss) for loss in instant]
        return [kind for kind in kinds[0] if all(kind in possible for possible in kinds)]

    def _possible_kinds(self, loss: Loss) -> tuple[ActionKind, ...]:
        """Return the kinds of action, fail or repair, that are possible now for one fault."""
        if loss.kind in _OPERATIONS:
            return self._operation_kinds(loss)
        if loss.kind is LossKind.VM:
            return self._guest_kinds(loss.id)
        if loss.kind is LossKind.RANSOMWARE:
            return (ActionKind.FAIL,) if any(vm.data is not VmData.ENCRYPTED for vm in self.state.vms) else ()
        if loss.kind in _PARTS_OF_SITE and self._is_site_down(loss.id):
            return ()
        if self._is_part_of_dead_node(loss):
            return (ActionKind.REPAIR,) if self._failed.has_failed(loss) else ()
        return self._equipment_kinds(loss)

    def _guest_kinds(self, vm_id: str) -> tuple[ActionKind, ...]:
        vm = self.state.vm(vm_id)
        if vm.waits_for in AWAITS_START:
            return (ActionKind.REPAIR,)
        return (ActionKind.FAIL,) if vm.condition in ON_A_NODE else ()

    def _is_site_down(self, site_id: str) -> bool:
        return any(site.id == site_id and site.health is PartHealth.DOWN for site in self.state.sites)

    def _is_part_of_dead_node(self, loss: Loss) -> bool:
        return loss.kind in _PARTS_OF_NODE and self.state.node(loss.element).condition is NodeStatus.DOWN

    def _equipment_kinds(self, loss: Loss) -> tuple[ActionKind, ...]:
        if self._failed.is_switched_off(loss):
            return ()
        if self._failed.has_failed(loss):
            return () if loss.kind in ONLY_FAULTS else (ActionKind.REPAIR,)
        is_degraded = loss.kind is LossKind.LINK and self._failed.needs_repair(loss)
        return (ActionKind.FAIL, ActionKind.REPAIR) if is_degraded else (ActionKind.FAIL,)

    def _operation_kinds(self, loss: Loss) -> tuple[ActionKind, ...]:
        if loss.kind is LossKind.PAIR:
            is_replicating = self.state.pair(loss.id).state in REPLICATING_STATES
            return (ActionKind.FAIL,) if is_replicating else (ActionKind.REPAIR, ActionKind.FAIL)
        return (ActionKind.REPAIR,) if loss.kind not in _WITHOUT_QUORUM or self._can_override_quorum(loss) else ()

    def _can_override_quorum(self, loss: Loss) -> bool:
        """Whether forcing quorum, or starting with PreventQuorum, makes sense on this node.

        Both need a node outside the running cluster. PreventQuorum also needs quorum to be lost or forced.
        """
        quorum = next((own for own in self.state.quorums if loss.id in dict(own.votes)), self.state.quorum)
        is_lost = not quorum.active_members or quorum.forced_by is not None
        return loss.id not in quorum.active_members and (is_lost or loss.kind is LossKind.QUORUM)

    def _is_refused(self, action: Action) -> bool:
        return self.refusal(action) is not None

    def _is_pointless(self, action: Action) -> bool:
        if action.kind in _ONLY_IF_ALLOWED:
            return self._is_refused(action)
        match self.design.find(action.target):
            case VirtualMachine():
                return self._is_pointless_for_vm(action)
            case Node() | Site():
                return self._is_idle_drain(action) or (self._is_refusal_obvious(action) and self._is_refused(action))
            case _:
                return False

    def _is_pointless_for_vm(self, action: Action) -> bool:
        vm = self.state.vm(action.target)
        is_on = vm.condition in ON_A_NODE
        if action.kind is ActionKind.RESTORE:
            return False
        if action.kind in KINDS_WITH_DESTINATION:
            return not is_on or action.to == vm.node
        return is_on == (action.kind is ActionKind.START) and self._is_refused(action)

    def _is_idle_drain(self, action: Action) -> bool:
        """Whether the action drains a node that is already paused and has no VM left to move."""
        if action.kind is not ActionKind.DRAIN or not self.state.node(action.target).paused:
            return False
        return not any(self.state.vm(vm_id).condition in ON_A_NODE for vm_id in self.vms_on(action.target))

    def _is_refusal_obvious(self, action: Action) -> bool:
        """Whether the picture already shows why a node or a site would refuse the action."""
        target = action.target
        nodes = [node for node in self.state.nodes if target in {node.id, self.design.node(node.id).site}]
        sites = [site for site in self.state.sites if site.id == target]
        working = [node for node in nodes if node.condition is not NodeStatus.DOWN]
        match action.kind:
            case ActionKind.START:
                return not any(node.is_switched_off for node in nodes) and not any(
                    site.is_switched_off for site in sites
                )
            case ActionKind.SHUTDOWN:
                return self._is_site_down(target) if sites else not working
            case ActionKind.RESUME:
                return not any(node.paused for node in working)
            case ActionKind.DRAIN | ActionKind.EVACUATE:
                return all(node.paused for node in working)
            case _:
                return not working
