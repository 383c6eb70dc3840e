"""Samples a film at a frame rate, so that every beat is shown and ends at rest."""

from collections.abc import Iterator

from msgspec import Struct

from designer.film.beat import Cue
from designer.film.playable import Playable

_BEFORE_END_S = 1e-6


class TimedCue(Struct, frozen=True):
    """A cue that is shown from ``start_s`` to ``end_s`` of screen time."""

    cue: Cue
    start_s: float
    end_s: float


def samples(film: Playable, per_second: float, *, most: int) -> tuple[TimedCue, ...]:
    """Return samples that cover the film. A film that would need more than about ``most`` gets a lower rate."""
    return tuple(_samples(film, min(per_second, most / film.length_s)))


def _samples(film: Playable, per_second: float) -> Iterator[TimedCue]:
    for beat in film.beats:
        count = max(1, round(beat.length_s * per_second))
        for number in range(count):
            start_s, end_s = (beat.start_s + beat.length_s * at / count for at in (number, number + 1))
            yield TimedCue(film.cue_at(end_s - _BEFORE_END_S), start_s, end_s)
