"""Playback of a film: its pacing as the axis, with its opening and closing."""

from dataclasses import dataclass
from itertools import pairwise

from designer.app.modes.simulate.playback import Clock, Cursor, Pace, Playback, Track
from designer.base.lazy import cached_property
from designer.base.replace import replace
from designer.film.beat import BeatKind, Cue
from designer.film.film import Film


def track_of(film: Film) -> Track:
    """Return the track of a run: by its lines if it has several, and else by its phases."""
    timeline, lines = film.timeline, tuple(act.line for act in film.named_acts)
    if not lines:
        action_starts = tuple(result.steps.start for result in timeline.actions)
        return Track(timeline.times_us, film.script.phases, timeline.total_us, action_starts)
    starts = tuple(line.result.steps.start for line in lines)
    numbers: list[str] = []
    for number, stop in enumerate((*starts[1:], len(timeline.steps))):
        numbers += [str(number)] * (stop - len(numbers))
    return Track(timeline.times_us, tuple(numbers), timeline.total_us, starts, lines)


@dataclass(frozen=True)
class FilmPace(Pace):
    """Under the event clock the axis is the film's screen time; under the constant clock it is simulated time."""

    film: Film

    @cached_property
    def starts(self) -> tuple[float, ...]:
        """Each step's start on the axis, followed by the end of the last step."""
        if self.clock is Clock.CONSTANT:
            return Pace(self.track, self.clock).starts
        return self.film.script.starts_s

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
        if cursor.screen_s is not None:
            return self.film.cue_at(cursor.screen_s)
        cue = replace(self.film.step_cue(cursor.step), time_us=cursor.time_us)
        pause = self.film.script.pause_after(cursor.step)
        has_time_passed = cursor != self.track.start_of(cursor.step)
        return replace(cue, beat=pause) if pause is not None and has_time_passed else cue

    def _on_screen(self, screen_s: float) -> Cursor:
        cue = self.film.cue_at(screen_s)
        return Cursor(max(cue.step, 0), cue.time_us, screen_s)


class FilmPlayback(Playback):
    """A playback that follows a film, once one is loaded."""

    steps_by_caption = False
    """Whether a step leads to the end of a caption; the engine's steps within one can be told apart only in Details."""

    def set_film(self, film: Film) -> None:
        """Load a run, paused at its opening."""
        self.load(FilmPace(track_of(film), self.pace.clock, film))

    def step_forward(self) -> None:
        if not self.steps_by_caption:
            super().step_forward()
            return
        shown = self.pace.step_of(self.cursor)
        later = [step for step in self._caption_ends() if step > shown]
        self.go_to(self.track.start_of(later[0]) if later else self.pace.end)

    def step_back(self) -> None:
        if not self.steps_by_caption:
            super().step_back()
            return
        shown = self.pace.step_of(self.cursor)
        if self.is_at_end:  # the closing comes after the last step
            shown += 1
        earlier = [step for step in self._caption_ends() if step < shown]
        self.go_to(self.track.start_of(earlier[-1]) if earlier else self.pace.start)

    def _caption_ends(self) -> list[int]:
        """Return the last step of each caption. The opening and the closing have no steps."""
        if self.film is None:
            return []
        return [beat.steps[-1] for beat in self.film.beats if beat.steps]

    @property
    def film(self) -> Film | None:
        return self.pace.film if isinstance(self.pace, FilmPace) else None

    @property
    def cue(self) -> Cue | None:
        return self.pace.cue(self.cursor) if isinstance(self.pace, FilmPace) else None
