"""Find the action to which an event belongs while actions overlap.

An event follows from the action that scheduled it. But an evaluation finds whatever has changed, no matter who asked
for it: a migration that ends after an array has failed finds its VM without a disk, which is the failure's doing.

Say that action 0 migrates a VM, and action 1 fails its array five seconds later. The migration's last event asks for an
evaluation of the storage, so that evaluation carries action 0. The latest change of the storage came from action 1,
however, so the evaluation is given to that action, and with it the outage that follows.
"""

from collections.abc import Mapping
from operator import attrgetter

from designer.engine.kernel.event_queue import Priority, QueuedEvent
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage
from designer.engine.kernel.state import ClusterState, NodeStatus
from designer.model.scenario import ActionKind

_RETURNS = frozenset({ActionKind.REPAIR, ActionKind.START})
_stores = attrgetter("arrays", "fabrics")
_connections = attrgetter("links", "sites", "switches_down", "mediator_down")


class OverlappingCauses:
    """Tracks which action last changed the storage or the membership, to attribute evaluations to it.

    The schedule shows it the first event of each action, and every event while several actions are under way, before
    the event is handled.
    """

    def __init__(self) -> None:
        self._storage: tuple[object, ...] = ()
        self._weight = 0
        """The weight of the greatest change of this instant that no evaluation has seen."""
        self._last_action: int | None = None
        self._last_us = 0
        self._changed_storage: int | None = None
        self._changed_members: int | None = None
        """The action whose regroup, or wait for a node, has gone on at this instant."""

    def reset(self) -> None:
        """Forget what was seen, because only one action is under way."""
        self._storage, self._weight = (), 0
        self._changed_storage = self._changed_members = None

    def attributed(self, queued: QueuedEvent, state: ClusterState, under_way: Mapping[int, ActionKind]) -> QueuedEvent:
        """Return the event with its true action. ``under_way`` has the kinds of the accepted actions, by index."""
        self._note_change(state, is_failure=under_way.get(self._last_action or 0) is ActionKind.FAIL)
        if queued.time_us > self._last_us:
            self._weight, self._changed_members = 0, None
        if queued.priority is Priority.QUORUM:
            self._changed_members = queued.action
        if (cause := self._cause_of_evaluation(queued, under_way)) in under_way:
            queued = queued._replace(action=cause)
        if isinstance(queued.event, EvaluateStorage):
            self._weight = 0
        self._last_action, self._last_us = queued.action, queued.time_us

        kinds = _RETURNS if isinstance(queued.event, EvaluateGroups) else {ActionKind.FAIL}
        later = (index for index, kind in under_way.items() if kind in kinds and index > (queued.action or 0))
        return queued._replace(later_action=max(later, default=None))

    def _cause_of_evaluation(self, queued: QueuedEvent, under_way: Mapping[int, ActionKind]) -> int | None:
        """Return the action whose change the event evaluates; None if it is no evaluation."""
        members = self._changed_members
        if not isinstance(queued.event, EvaluateStorage):
            return members if isinstance(queued.event, EvaluateGroups) else None
        if self._weight:
            return self._changed_storage
        if members is not None and under_way.get(members) is ActionKind.FAIL:
            return members
        # What a repair goes on to do, such as the copies of a pool, is its own.
        is_of_return = queued.action is not None and under_way.get(queued.action) in _RETURNS
        return queued.action if is_of_return else self._changed_storage

    def _note_change(self, state: ClusterState, *, is_failure: bool) -> None:
        """Remember the last action as the cause of the next storage evaluation, if its change is the weightiest so far.

        A failure outweighs any other action. After that the order is: a store, a pair, a node, a link.
        """
        dead_nodes = [node.condition is NodeStatus.DOWN for node in state.nodes]
        storage = _connections(state), dead_nodes, state.pairs, _stores(state)  # by rising weight, from 1
        parts = enumerate(zip(self._storage, storage, strict=False), start=1)
        weight = max((weight for weight, (old, new) in parts if old != new), default=0)
        if weight and is_failure:
            weight += len(storage)
        if weight > self._weight:
            self._weight, self._changed_storage = weight, self._last_action
        self._storage = storage
