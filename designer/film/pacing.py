"""Gives the passages of a run, and the steps within them, their screen time.

Screen time is not simulated time. In true scale, a blackout of seconds would be lost beside minutes of copying.
"""

from collections.abc import Iterator, Sequence
from math import log2

from designer.engine.kernel.timeline import Timeline
from designer.film.beat import Beat
from designer.film.captions.migration_stages import MigrationStage, StageOfMove
from designer.film.captions.passages import Passage
from designer.film.captions.topics import Topic

OPENING_S, CLOSING_S, FINALE_S = 2.0, 4.0, 7.0
_TITLE_S, _WITH_DETAIL_S, _LONGEST_S = 2.5, 3.5, 7.0
"""The time to read a caption, and the most that a passage of many steps gets."""
_STAGE_S = {
    MigrationStage.CHECKS: 2.0,
    MigrationStage.SETUP: 2.0,
    MigrationStage.FIRST_ROUND: 4.0,
    MigrationStage.LATER_ROUNDS: 3.5,
    MigrationStage.STATE: 2.5,
    MigrationStage.SAVE: 4.0,
    MigrationStage.OFFLINE: 1.7,
    MigrationStage.OWNER: 2.5,
    MigrationStage.SWAP: 3.5,
    MigrationStage.ONLINE: 1.7,
    MigrationStage.RESTORE: 4.0,
    MigrationStage.CLEAN_UP: 2.0,
}
_SECONDS_PER_DOUBLING = {
    Topic.LIVE_MIGRATED: 1.6,
    Topic.MOVED: 1.6,
    Topic.MOVING: 0.7,
    Topic.RESTARTED: 0.5,
    Topic.STARTED: 0.5,
    Topic.REPLICAS_STARTED: 0.5,
    Topic.RUNNING_AGAIN: 0.5,
    Topic.SHUT_DOWN_FOR_FAILOVER: 0.7,
}
"""Passages in which many VMs move or start grow with the logarithm of their steps."""
_COPYING = frozenset({MigrationStage.FIRST_ROUND, MigrationStage.LATER_ROUNDS})
_BLACKOUT = frozenset(
    {
        MigrationStage.PAUSE,
        MigrationStage.STATE,
        MigrationStage.OFFLINE,
        MigrationStage.OWNER,
        MigrationStage.SWAP,
        MigrationStage.ONLINE,
        MigrationStage.RESUME,
    }
)
_EVEN_SHARE = 0.6
"""The part of a beat that its steps share equally; the rest goes by simulated time."""
_PAUSE_SHARE = 0.35
"""The part of a pause in which the time after the step before it passes, if it has steps of its own too."""


def lengths_of(passages: Sequence[Passage]) -> list[float]:
    """Return the screen time of each passage; a blackout gets at least as much as the copying before it."""
    timed = [(_stage_of(passage), _length(passage)) for passage in passages]
    copying = sum(length for stage, length in timed if stage in _COPYING)
    blackout = sum(length for stage, length in timed if stage in _BLACKOUT)
    return [length * max(1.0, copying / blackout) if stage in _BLACKOUT else length for stage, length in timed]


def _stage_of(passage: Passage) -> MigrationStage | None:
    return passage.lead.variant.stage if isinstance(passage.lead.variant, StageOfMove) else None


def _length(passage: Passage) -> float:
    count = len(passage.indices)
    stage = _stage_of(passage)
    if stage is not None:
        return _STAGE_S.get(stage, _TITLE_S)
    reading_s = _TITLE_S if passage.detail is None else _WITH_DETAIL_S
    return min(reading_s + _SECONDS_PER_DOUBLING.get(passage.lead.topic, 0.0) * log2(count or 1), _LONGEST_S)


def starts_within(beat: Beat, timeline: Timeline) -> Iterator[float]:
    """Yield the screen time at which each step of the beat begins."""
    steps, first = timeline.steps, beat.steps.start
    if not beat.steps:
        return
    lead_s = beat.length_s * _PAUSE_SHARE if beat.is_pause else 0.0
    end_us = steps[beat.steps.stop].time_us if beat.steps.stop < len(steps) else timeline.total_us
    span = end_us - steps[first].time_us
    for index in beat.steps:
        even = (index - first) / len(beat.steps)
        timed = (steps[index].time_us - steps[first].time_us) / span if span else even
        yield beat.start_s + lead_s + (beat.length_s - lead_s) * (_EVEN_SHARE * even + (1 - _EVEN_SHARE) * timed)
