"""Gives the beats of a run, and the steps within them, their screen time."""

from collections.abc import Iterator, Sequence
from math import log2

from designer.base.texts import Message
from designer.engine.kernel.state import REPLICA
from designer.engine.kernel.timeline import Timeline
from designer.film.beat import Beat, BeatKind
from designer.film.chapter_captions import chapter_caption
from designer.film.chapters import one_per_chapter
from designer.film.closeup import has_closeup
from designer.film.end_captions import closing_caption, opening_caption
from designer.film.topics import Caption, Passage, Topic, passages_of
from designer.model.design import Design

OPENING_S, _CLOSING_S, _FINALE_S = 2.0, 4.0, 7.0
_READING_S = 2.5
"""The screen time of a beat, unless its topic needs more or less."""
_SECONDS = {
    Topic.FAULT: 3.5,
    Topic.CHECKS: 2.0,
    Topic.SETUP: 2.0,
    Topic.FIRST_ROUND: 4.5,
    Topic.LATER_ROUNDS: 4.0,
    Topic.SAVE: 4.0,
    Topic.OWNER: 2.0,
    Topic.SWAP: 5.0,
    Topic.RESTORE: 4.0,
    Topic.CLEAN_UP: 2.0,
    Topic.DECISION: 3.0,
    Topic.PROMOTION: 3.5,
    Topic.IO_PAUSE: 4.5,
    Topic.VOLUME_PAUSE: 4.0,
    Topic.VOLUME_SWITCH: 4.0,
    Topic.REDIRECTED: 3.5,
    Topic.POOL: 4.0,
    Topic.SHUTDOWNS: 4.0,
    Topic.LAST_CHANGES: 3.5,
    Topic.REVERSAL: 3.5,
    Topic.NEW_ADDRESSES: 4.0,
    Topic.OTHER: 3.0,
}
_CHAPTER_S = 5.0
"""The least screen time of a phase that is told in one beat."""
_RESOURCE_STEP_S = 0.7
_SECONDS_PER_DOUBLING = {
    Topic.MOVES: 1.6,
    Topic.RESYNC: 0.7,
    Topic.TAKEOVER: 0.7,
    Topic.BOOT: 1.0,
    Topic.RUNNING: 1.0,
    Topic.REPLICAS_BOOT: 0.7,
}
"""Beats of many VMs or LUNs grow with the logarithm of their steps."""
_COPYING = frozenset({Topic.FIRST_ROUND, Topic.LATER_ROUNDS})
_BLACKOUT = frozenset({Topic.PAUSE, Topic.OFFLINE, Topic.OWNER, Topic.SWAP, Topic.ONLINE, Topic.RESUME})
_EVEN_SHARE = 0.6
"""The part of a beat that its steps share equally; the rest goes by simulated time."""


def opening_beat(design: Design, timeline: Timeline) -> Beat:
    return Beat(BeatKind.OPENING, range(0), *opening_caption(design, timeline), 0.0, OPENING_S)


def action_beats(design: Design, timeline: Timeline) -> Iterator[Beat]:
    """Yield the beats of all steps of a single move or failure."""
    passages = passages_of(timeline)
    if not has_closeup(timeline):
        passages = tuple(one_per_chapter(passages))
    now = OPENING_S
    for passage, length in zip(passages, _lengths(passages), strict=True):
        yield Beat(BeatKind.ACTION, passage.indices, *chapter_caption(design, passage), now, length)
        now += length


def closing_beat(
    design: Design, timeline: Timeline, last: Beat, *, finale: Caption | None, notes: Sequence[Message]
) -> Beat:
    """Return the beat after the ``last`` one. A ``finale`` captions it, and each note adds the time to read it."""
    count = len(timeline.steps)
    caption = finale or closing_caption(design, timeline, notes)
    length_s = _FINALE_S if finale else _CLOSING_S * (1 + len(notes))
    return Beat(BeatKind.CLOSING, range(count, count), *caption, last.start_s + last.length_s, length_s)


def starts_within(beat: Beat, timeline: Timeline) -> Iterator[float]:
    """Yield the screen time at which each step of the beat begins."""
    steps, first = timeline.steps, beat.steps.start
    if not beat.steps:
        return
    end_us = steps[beat.steps.stop].time_us if beat.steps.stop < len(steps) else timeline.total_us
    span = end_us - steps[first].time_us
    for index in beat.steps:
        even = (index - first) / len(beat.steps)
        timed = (steps[index].time_us - steps[first].time_us) / span if span else even
        yield beat.start_s + beat.length_s * (_EVEN_SHARE * even + (1 - _EVEN_SHARE) * timed)


def _lengths(passages: Sequence[Passage]) -> list[float]:
    """Return the screen time of each passage; a blackout gets at least as much as the copying before it."""
    timed = [(passage.topic, passage_length(passage)) for passage in passages]
    copying = sum(length for topic, length in timed if topic in _COPYING)
    blackout = sum(length for topic, length in timed if topic in _BLACKOUT)
    return [length * max(1.0, copying / blackout) if topic in _BLACKOUT else length for topic, length in timed]


def passage_length(passage: Passage) -> float:
    count = len(passage.steps)
    if passage.parts[1:]:
        return max(
            _CHAPTER_S, sum(passage_length(part) for part in passage.parts if part.topic in _SECONDS_PER_DOUBLING) / 2
        )
    if passage.steps[0].subject == REPLICA:
        return _CHAPTER_S
    if passage.topic in {Topic.OFFLINE, Topic.ONLINE, Topic.ROLL_BACK}:
        return max(_READING_S, _RESOURCE_STEP_S * count)
    if passage.topic in _SECONDS_PER_DOUBLING:
        return _READING_S + _SECONDS_PER_DOUBLING[passage.topic] * log2(count)
    return _SECONDS.get(passage.topic, _READING_S)
