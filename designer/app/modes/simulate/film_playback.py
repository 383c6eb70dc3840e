"""Playback of a film: its pacing as the axis, with its opening and closing."""

from dataclasses import dataclass, replace
from itertools import pairwise

from designer.app.modes.simulate.playback import Clock, Cursor, Pace, Playback, Track
from designer.base.lazy import cached_property
from designer.film.beat import BeatKind, Cue
from designer.film.film import Film


@dataclass(frozen=True)
class FilmPace(Pace):
    """Under the event clock the axis is the film's screen time; under the constant clock it is simulated time."""

    film: Film

    @cached_property
    def starts(self) -> tuple[float, ...]:
        """Each step's start on the axis, followed by the end of the last step."""
        if self.clock is Clock.CONSTANT:
            return Pace(self.track, self.clock).starts
        return (*map(self.film.screen_time, range(len(self.track.starts_us))), self.film.beats[-1].start_s)

    @cached_property
    def lengths(self) -> tuple[float, ...]:
        return tuple(after - before for before, after in pairwise(self.starts))

    @property
    def total(self) -> float:
        return self.starts[-1] if self.clock is Clock.CONSTANT else self.film.length_s

    @property
    def start(self) -> Cursor:
        return Cursor(screen_s=0.0)

    @property
    def end(self) -> Cursor:
        return replace(self.track.end, screen_s=self.film.length_s)

    def position(self, cursor: Cursor) -> float:
        if self.clock is Clock.CONSTANT:
            return super().position(cursor)
        if cursor.screen_s is not None:
            return cursor.screen_s
        is_at_start = cursor == self.track.start_of(cursor.step)
        return self.starts[cursor.step] if is_at_start else self.film.screen_time(cursor.step, cursor.time_us)

    def cursor_at(self, position: float) -> Cursor:
        if self.clock is Clock.CONSTANT or not 0 < position < self.total:
            return super().cursor_at(position)
        return self._on_screen(position)

    def step_of(self, cursor: Cursor) -> int:
        return cursor.step if cursor.screen_s is None else self.cue(cursor).step

    def at_rest(self, cursor: Cursor) -> Cursor:
        ends = {BeatKind.OPENING: self.start, BeatKind.CLOSING: self.end}
        return ends.get(self.film.beats[self.cue(cursor).beat].kind, super().at_rest(cursor))

    def cue(self, cursor: Cursor) -> Cue:
        """Return the film's cue for a cursor. Nothing glides unless the cursor has a screen time."""
        if cursor.screen_s is None:
            return replace(self.film.step_cue(cursor.step), time_us=cursor.time_us)
        return self.film.cue_at(cursor.screen_s)

    def _on_screen(self, screen_s: float) -> Cursor:
        cue = self.film.cue_at(screen_s)
        return Cursor(max(cue.step, 0), cue.time_us, screen_s)


class FilmPlayback(Playback):
    """A playback that follows a film, once one is loaded."""

    def set_film(self, film: Film, track: Track) -> None:
        """Load a run, paused at its opening."""
        self.load(FilmPace(track, self.pace.clock, film))

    @property
    def film(self) -> Film | None:
        return self.pace.film if isinstance(self.pace, FilmPace) else None

    @property
    def cue(self) -> Cue | None:
        return self.pace.cue(self.cursor) if isinstance(self.pace, FilmPace) else None
