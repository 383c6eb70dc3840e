"""The event queue of the discrete-event simulation, ordered by time, then priority, then insertion order."""

from collections.abc import Iterable, Iterator
from enum import IntEnum
from heapq import heapify, heappop, heappush
from typing import NamedTuple

from designer.engine.kernel.events import Event


class Priority(IntEnum):
    """Order of events at the same instant, lowest first. ``FAULT`` also covers repairs."""

    FAULT = 0
    PATH = 1
    STORAGE = 2
    QUORUM = 3
    AVAILABILITY = 4
    WORKLOAD = 5


class QueuedEvent(NamedTuple):
    """A queued event. Entries sort by their fields; the first three are always unique together.

    ``cause`` is the number of the step that scheduled the event, and ``action`` the index of the scenario's action
    from which it follows. ``later_action`` has changed what the event will find: for an evaluation of the groups, it
    has brought a part back, and otherwise it is a failure.
    """

    time_us: int
    priority: Priority
    sequence: int
    event: Event
    cause: int | None = None
    action: int | None = None
    later_action: int | None = None


class EventQueue:
    """A priority queue of pending events. Mutable, and owned by a single run."""

    def __init__(self, entries: Iterable[QueuedEvent] = ()) -> None:
        """Start with ``entries`` from another queue, keeping their order."""
        self._heap = list(entries)
        heapify(self._heap)
        self._last_sequence = max((entry.sequence for entry in self._heap), default=0)

    def __len__(self) -> int:
        return len(self._heap)

    def enter(
        self, time_us: int, priority: Priority, event: Event, cause: int | None = None, *, action: int | None = None
    ) -> int:
        """Add an event and return its sequence number."""
        self._last_sequence = sequence = self._last_sequence + 1
        heappush(self._heap, QueuedEvent(time_us, priority, sequence, event, cause, action))
        return sequence

    def take(self) -> QueuedEvent:
        """Remove and return the first event. Raises IndexError if the queue is empty."""
        return heappop(self._heap)

    def __iter__(self) -> Iterator[QueuedEvent]:
        """Yield the pending entries in no particular order."""
        return iter(self._heap)

    def entries(self) -> tuple[QueuedEvent, ...]:
        """Return the pending entries in order."""
        return tuple(sorted(self._heap))

    @property
    def next_us(self) -> int | None:
        """Time of the first event, or None."""
        return self._heap[0].time_us if self._heap else None
