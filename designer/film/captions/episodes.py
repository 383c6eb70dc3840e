"""Find the episodes in a part of a run. An episode is the stretch of steps during which one fact holds.

If VM-01 is paused by step 12 and runs again with step 20, the fact "VM-01 is paused" has an episode with ``first`` 12
and ``end`` 20. Captions are made from the beginnings and ends of episodes, and take their times from them.
"""

from collections.abc import Iterator
from copy import replace
from dataclasses import dataclass

from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.status.facts import FactKind, FactReader, StateFact
from designer.model.design import Design

_LONG_LIVED = frozenset(
    {FactKind.OUTAGE, FactKind.MOVE, FactKind.UNPROTECTED, FactKind.POOL_BEHIND, FactKind.NO_REPLICA}
)
"""The end of such an episode is narrated with what else has happened to its subject meanwhile."""


@dataclass(eq=False, slots=True)
class Episode:
    """The stretch of a run during which one fact holds.

    The fact holds after the step ``first``, and no longer after the step ``end``, which is None while it lasts. The
    start of the run is step -1. An episode ``is_narrated`` once its beginning, or a part of it, has had a remark. Its
    end then needs one too.
    """

    fact: StateFact
    first: int
    end: int | None = None
    is_narrated: bool = False

    @property
    def subject(self) -> str:
        return self.fact.subject

    def holds_at(self, step: int) -> bool:
        return self.first <= step and (self.end is None or step < self.end)


def episodes_at_start(reader: FactReader, timeline: Timeline) -> tuple[Episode, ...]:
    return tuple(Episode(fact, -1, is_narrated=True) for fact in reader.facts(timeline.start))


class Episodes:
    """The episodes during the steps with these ``indices``, which end at ``until_us``. Later steps are never read.

    ``carried`` are the episodes that were :meth:`handed_on` by the part before.
    """

    def __init__(
        self,
        design: Design,
        timeline: Timeline,
        indices: range,
        until_us: int,
        *,
        reader: FactReader,
        carried: tuple[Episode, ...],
    ) -> None:
        self.design, self.timeline, self.indices, self.until_us = design, timeline, indices, until_us
        found = [replace(episode) for episode in carried]
        lasting = {episode.fact: episode for episode in found if episode.end is None}
        before = self.state(indices.start - 1)
        for index in indices:
            after = timeline.steps[index].state
            ended, begun = reader.changes(before, after)
            for fact in ended:
                lasting.pop(fact).end = index
            for fact in begun:
                lasting[fact] = Episode(fact, index)
                found.append(lasting[fact])
            before = after

        # The states within one instant are half updated, so a fact that does not outlive its instant says nothing.
        self.all = [episode for episode in found if not self._is_momentary(episode)]
        self._by_subject: dict[tuple[FactKind, str], list[Episode]] = {}
        for episode in self.all:
            self._by_subject.setdefault((episode.fact.kind, episode.subject), []).append(episode)

    def _is_momentary(self, episode: Episode) -> bool:
        is_inside = episode.first in self.indices and episode.end is not None
        return is_inside and not self.length_us(episode) and episode.fact.kind is not FactKind.MOVE

    def handed_on(self) -> tuple[Episode, ...]:
        """Return the episodes that the next part of the run needs.

        These are the ones that still last, and the finished ones of a subject whose outage, move or gap in protection
        is still going on.
        """
        since: dict[str, int] = {}
        for episode in self.all:
            if episode.end is None and episode.fact.kind in _LONG_LIVED:
                since.setdefault(episode.subject, episode.first)
        last = self.indices.stop
        return tuple(
            episode for episode in self.all if episode.end is None or episode.end >= since.get(episode.subject, last)
        )

    def step(self, index: int) -> Step:
        return self.timeline.steps[index]

    def state(self, index: int) -> ClusterState:
        return self.timeline.state_after(index)

    def time_us(self, index: int) -> int:
        return self.timeline.steps[index].time_us if index >= 0 else 0

    def next_us(self, index: int) -> int:
        """Return when the step after this one begins, or this part ends."""
        return self.time_us(index + 1) if index + 1 in self.indices else self.until_us

    def end_us(self, episode: Episode) -> int:
        return self.until_us if episode.end is None else self.time_us(episode.end)

    def length_us(self, episode: Episode) -> int:
        return self.end_us(episode) - self.time_us(episode.first)

    def outage_us(self, outage: Episode) -> int:
        """Return the length of an outage that has ended. The engine dates some back, such as those after a cut."""
        assert outage.end is not None
        since_us = self.state(outage.end - 1).vm(outage.subject).down_since_us
        return self.length_us(outage) if since_us is None else self.end_us(outage) - since_us

    def is_unconverged(self, episode: Episode) -> bool:
        """Whether a VM's move or outage includes a memory copy that did not converge, so that its length is unknown."""
        return any(self.during(episode, FactKind.UNCONVERGED, episode.subject))

    def of(self, kind: FactKind, subject: str) -> list[Episode]:
        return self._by_subject.get((kind, subject), [])

    def holding(self, kind: FactKind, subject: str, index: int) -> Episode | None:
        """Return the subject's episode of this kind that holds after the step."""
        return next((episode for episode in self.of(kind, subject) if episode.holds_at(index)), None)

    def is_resumed_at_once(self, episode: Episode) -> bool:
        """Whether the fact holds again at the very instant at which it has ended."""
        others = (other for other in self.of(episode.fact.kind, episode.subject) if other.first > episode.first)
        return any(self.time_us(other.first) == self.end_us(episode) for other in others)

    def during(self, outer: Episode, kind: FactKind, subject: str) -> Iterator[Episode]:
        """Yield the subject's episodes of this kind that share some time with the ``outer`` one."""
        for episode in self.of(kind, subject):
            if self.time_us(episode.first) < self.end_us(outer) and self.time_us(outer.first) < self.end_us(episode):
                yield episode

    def ended_at(self, kind: FactKind, subject: str, time_us: int) -> Episode | None:
        """Return the subject's episode of this kind that has ended at the instant."""
        ended = (episode for episode in self.of(kind, subject) if episode.end is not None)
        return next((episode for episode in ended if self.end_us(episode) == time_us), None)
