"""Feed a scenario's actions into the event queue, and note when each begins and ends.

An action arrives as an ``Entry``, and passes through these places of the :class:`Schedule`:

1. It waits in ``_unarmed`` until the entry before it begins. One with an absolute time skips this.
2. It is then *armed*, and waits in ``_timed`` for its time, or in ``_once_settled`` for the cluster to settle.
3. ``enter_due`` puts its first event into the event queue, and notes the entry in ``_entered``.
4. ``take`` finds that event at the head of the queue. The action begins, which arms the next entry. Its span is now in
   ``_open``, and its further events wait in ``_following``, each for the cluster to settle.
5. Once the cluster has settled after the last of them, ``enter_due`` closes the span.

Take "fail P1, and repair it 60 s later". The failure is the first entry, so it is armed at once, and entered since the
cluster is settled. When it begins, at 0 s, the repair moves to ``_timed``. It is entered when no event before 60 s is
left.

At the same instant, faults and repairs come first, then the cluster's reactions, then administrator actions, and last
each action injected during playback. An injected action changes nothing that comes before it.
"""

from collections import deque
from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass
from heapq import heappop, heappush

from designer.base.texts import Message
from designer.base.units import US_PER_MS
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_queue import Priority, QueuedEvent
from designer.engine.kernel.events import Event, Refuse, WaitEnds
from designer.engine.kernel.queries import seen_at
from designer.engine.sequence.causes import OverlappingCauses
from designer.engine.sequence.clusters import RunningClusters
from designer.engine.sequence.entries import Entry, Rank
from designer.engine.sequence.timed_form import is_ready_for
from designer.model.scenario import Action


@dataclass
class ActionSpan:
    """The time and the steps of one action. It stays open until the cluster has settled, and a wait has passed."""

    action: Action
    start_us: int
    first_step: int
    refusal: Message | None
    end_us: int
    end_step: int = 0
    index: int = 0
    entry_number: int = 0
    """The place of its entry among those that were added. ``index`` counts in the order in which actions begin."""


class Schedule:
    """The part of a scenario that is not yet in the event queue. Mutable, and owned by a single run."""

    def __init__(self, clusters: RunningClusters) -> None:
        self._clusters, self._agenda = clusters, clusters.agenda
        self._causes = OverlappingCauses()
        self.spans: list[ActionSpan] = []
        self._open: list[ActionSpan] = []
        self._unarmed: deque[tuple[int, Entry]] = deque()
        self._timed: list[tuple[int, Rank, int, Entry]] = []
        """A heap by time, rank and number. Entries are numbered in the order of the scenario."""
        self._once_settled: tuple[int, Entry] | None = None
        self._following: deque[tuple[Event, int]] = deque()
        """The further events of the actions that have begun, each with its action's index."""
        self._entered: dict[int, tuple[int, Entry]] = {}
        """The entries in the event queue, by its sequence number."""
        self._entry_count = 0
        self._last_begun = -1
        """The number of the entry that began last."""

    def branch(self, clusters: RunningClusters) -> Schedule:
        """Return the schedule for a branch of the clusters. No action may be under way."""
        assert self.is_over
        twin: Schedule = with_own_collections(self)
        twin._clusters, twin._agenda, twin._causes = clusters, clusters.agenda, copy(self._causes)
        return twin

    def add(self, entries: Iterable[Entry]) -> None:
        for entry in entries:
            number = self._entry_count
            self._entry_count += 1
            if entry.at_us is None:
                self._unarmed.append((number, entry))
            else:
                heappush(self._timed, (entry.at_us, entry.rank, number, entry))
        self._arm()

    def _arm(self) -> None:
        """Let the next entry wait for its time or for the cluster to settle, if the entry before it has begun."""
        if not self._unarmed or self._unarmed[0][0] != self._last_begun + 1:
            return
        number, entry = self._unarmed.popleft()
        if entry.after_us is None:
            self._once_settled = number, entry
        else:
            heappush(self._timed, (self.last_start_us + entry.after_us, entry.rank, number, entry))

    @property
    def last_start_us(self) -> int:
        return self.spans[-1].start_us if self.spans else 0

    def enter_due(self, step_count: int) -> None:
        """Close the actions that are over, and queue those that are due before the next event."""
        if self._open and not self._following and self._clusters.has_settled():
            self._close(step_count, until_us=self._clusters.now_us)

        # An action that has begun enters all its events before the next one may begin.
        if self._following:
            event, action = self._following[0]
            if self._is_ready_for(event):
                self._following.popleft()
                self._agenda.enter(self._clusters.now_us, Priority.FAULT, event, action=action)
                return
        elif self._once_settled is not None:
            number, entry = self._once_settled
            if self._may_begin(entry):
                self._enter(self._clusters.now_us, number, entry)
                self._once_settled = None

        # An action with a time does not wait for the cluster.
        if self._timed:
            time_us, rank, _, _ = self._timed[0]
            if self._is_due(time_us, rank):
                self._enter_timed()

    def _is_ready_for(self, event: Event) -> bool:  # noqa: ARG002 - the timed form needs it
        return self._clusters.has_settled()

    def _may_begin(self, entry: Entry) -> bool:
        return not self._open and self._is_ready_for(entry.event)

    def _is_due(self, time_us: int, rank: Rank) -> bool:
        """Whether an action at this time comes before the next event and the next story."""
        next_us, story_us = self._agenda.next_us, self._clusters.next_story_us
        if story_us is not None and story_us < time_us:
            return False
        return next_us is None or time_us < next_us or (time_us == next_us and rank is Rank.BEFORE_REACTIONS)

    def _enter_timed(self) -> None:
        """Queue actions of equal time and rank together; an injected one waits for reactions to the previous one."""
        instant = self._timed[0][:2]
        while self._timed and self._timed[0][:2] == instant:
            time_us, rank, number, entry = heappop(self._timed)
            self._enter(time_us, number, entry)
            if rank is Rank.INJECTED:
                return

    def _enter(self, time_us: int, number: int, entry: Entry) -> None:
        self._entered[self._agenda.enter(time_us, entry.priority, entry.event)] = number, entry

    def take(self, step_count: int) -> QueuedEvent:
        """Remove the next event from the queue. If an action begins with it, that may be refused instead."""
        queued = self._agenda.take()
        begins_action = queued.sequence in self._entered
        if not begins_action and len(self._open) < 2:
            self._causes.reset()
            return queued
        if not begins_action:
            return self._attributed(queued)

        self._last_begun, entry = self._entered.pop(queued.sequence)
        index = len(self.spans)
        queued = queued._replace(action=index)
        span = self._open_span(entry.action, queued.time_us, step_count)
        self._arm()
        if span.refusal is not None:
            return queued._replace(event=Refuse(entry.action, span.refusal))
        if entry.action.wait_ms:
            self._agenda.enter(span.end_us, Priority.WORKLOAD, WaitEnds(), action=index)
        self._following += ((event, index) for event in entry.following)
        return self._attributed(queued)

    def _attributed(self, queued: QueuedEvent) -> QueuedEvent:
        under_way = {span.index: span.action.kind for span in self._open if span.refusal is None}
        return self._causes.attributed(queued, self._clusters.state, under_way)

    def _open_span(self, action: Action, start_us: int, first_step: int) -> ActionSpan:
        refusal = self._admit(action, start_us)
        earliest_end_us = start_us + (action.wait_ms or 0) * US_PER_MS
        span = ActionSpan(action, start_us, first_step, refusal, earliest_end_us, index=len(self.spans))
        span.entry_number = self._last_begun
        self.spans.append(span)
        self._open.append(span)
        return span

    def _admit(self, action: Action, start_us: int) -> Message | None:
        """Prepare the clusters for an action, and return why they refuse it."""
        if not self._open:
            self._clusters.forget_moves()
        return self._clusters.rules.refusal(seen_at(self._clusters.state, start_us), action)

    def _close(self, step_count: int, *, until_us: int) -> None:
        now_us = self._clusters.now_us
        still_open = [span for span in self._open if span.end_us > until_us]
        for span in self._open:
            if span.end_us <= until_us:
                span.end_us, span.end_step = now_us, step_count
        self._open = still_open

    def has_closed(self, entry_number: int) -> bool:
        """Whether the entry's action has begun, and the cluster has settled after it."""
        has_begun = any(span.entry_number == entry_number for span in reversed(self.spans))
        return has_begun and all(span.entry_number != entry_number for span in self._open)

    @property
    def is_over(self) -> bool:
        """Whether the cluster has settled after the last action."""
        return not (self._open or self._entered or self._timed or self._once_settled or self._following)

    def end(self, step_count: int) -> None:
        """Close the actions that are still open when the run stops."""
        self._close(step_count, until_us=max((span.end_us for span in self._open), default=0))


class TimedSchedule(Schedule):
    """The schedule of a scenario in the :mod:`~designer.engine.sequence.timed_form`."""

    def _is_ready_for(self, event: Event) -> bool:
        return is_ready_for(event, self._clusters.state, self._agenda)

    def _may_begin(self, entry: Entry) -> bool:
        return self._is_ready_for(entry.event)

    def _admit(self, action: Action, start_us: int) -> None:  # noqa: ARG002 - nothing is checked beforehand
        return None

    @property
    def is_over(self) -> bool:
        """Whether every timer has run out."""
        return not self._agenda and self._clusters.next_story_us is None
