"""Find the action to which an event belongs while actions overlap.

An event follows from the action that scheduled it. But an evaluation finds whatever has changed, no matter who asked
for it: a migration that ends after an array has failed finds its VM without a disk, which is the failure's doing.
"""

from collections.abc import Mapping
from operator import attrgetter

from designer.engine.kernel.event_queue import QueuedEvent
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage
from designer.engine.kernel.state import ClusterState, NodeCondition
from designer.model.scenario import ActionKind

_RETURNS = frozenset({ActionKind.REPAIR, ActionKind.START})
_storage_parts = attrgetter("arrays", "links", "fabrics", "sites", "switches_down", "mediator_down", "pairs")


class OverlappingCauses:
    """Sees each event before it is handled, for as long as several actions are under way."""

    def __init__(self) -> None:
        self._storage: object = None
        self._last_action: int | None = None
        self._changed_storage: int | None = None

    def reset(self) -> None:
        """Forget what was seen, because only one action is under way."""
        self._storage = self._changed_storage = None

    def attributed(self, queued: QueuedEvent, state: ClusterState, under_way: Mapping[int, ActionKind]) -> QueuedEvent:
        """Return the event with its true action. ``under_way`` has the kinds of the accepted actions, by index."""
        storage = _storage_parts(state), [node.condition is NodeCondition.DOWN for node in state.nodes]
        if self._storage is not None and storage != self._storage:
            self._changed_storage = self._last_action
        if isinstance(queued.event, EvaluateStorage) and self._changed_storage in under_way:
            queued = queued._replace(action=self._changed_storage)
        self._storage, self._last_action = storage, queued.action

        kinds = _RETURNS if isinstance(queued.event, EvaluateGroups) else {ActionKind.FAIL}
        later = (index for index, kind in under_way.items() if kind in kinds and index > (queued.action or 0))
        return queued._replace(later_action=max(later, default=None))
