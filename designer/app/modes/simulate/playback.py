"""Playback of a film: play, pause, step, seek and speed.

The playhead has a screen time, and the cue that is shown. While the film plays, the cue follows from the screen time.
After a jump it is a cue at rest, in which nothing glides. Going back only moves the playhead; nothing is recomputed.

A step forward plays one beat, a little quicker than the film does, and then rests.
"""

from collections.abc import Callable
from copy import replace
from itertools import pairwise
from math import nextafter

from PySide6.QtCore import QElapsedTimer, QObject, Qt, QTimer, Signal

from designer.film.beat import BeatKind, Cue
from designer.film.film import Film

FRAME_MS = 16
SPEEDS = (0.25, 0.5, 1.0, 2.0, 4.0, 8.0, 16.0)
_OPENING = Cue(0, -1, 0, 0.0)


class Playback(QObject):
    """Moves the playhead through a film. ``seconds`` supplies wall-clock time and can be replaced in tests."""

    film_changed = Signal()
    moved = Signal()
    playing_changed = Signal(bool)
    speed_changed = Signal(float)

    def __init__(self, parent: QObject | None = None, *, seconds: Callable[[], float] | None = None) -> None:
        super().__init__(parent)
        self._wall = QElapsedTimer()
        self._wall.start()
        self._seconds = seconds or self._wall_seconds
        self._timer = QTimer(self, interval=FRAME_MS)
        self._timer.setTimerType(Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(self.tick)
        self._last_tick_s = 0.0
        self._played_s = 0.0
        """How far the film has played. With reduced motion the playhead lags behind, as it jumps from step to step."""
        self._stepping_to: int | None = None
        """The index of the beat whose motion is playing after a step forward."""
        self._reduced_motion = False
        self.film: Film | None = None
        self.cue = _OPENING
        self.screen_s = 0.0
        self.speed = 1.0

    @property
    def is_playing(self) -> bool:
        return self._timer.isActive() and not self.is_stepping

    @property
    def is_stepping(self) -> bool:
        """Whether the motion of a step forward is playing."""
        return self._stepping_to is not None

    @property
    def is_at_end(self) -> bool:
        return self.film is not None and self.screen_s >= self.film.length_s

    def set_film(self, film: Film) -> None:
        """Load a film, paused at its opening."""
        self._stop()
        self.film, self.cue, self.screen_s = film, _OPENING, 0.0
        self.film_changed.emit()
        self.moved.emit()

    def set_speed(self, speed: float) -> None:
        """Set the speed as a multiple of normal, within the range of ``SPEEDS``."""
        clamped = min(max(speed, SPEEDS[0]), SPEEDS[-1])
        if clamped != self.speed:
            self.speed = clamped
            self.speed_changed.emit(clamped)

    def double_speed(self) -> None:
        self.set_speed(self.speed * 2)

    def halve_speed(self) -> None:
        self.set_speed(self.speed / 2)

    def set_reduced_motion(self, reduced: bool) -> None:
        """Choose whether playback jumps from step to step instead of animating."""
        self._reduced_motion = reduced

    def play(self) -> None:
        """Start playing, from the beginning if the end was reached."""
        if self.film is None or not self.film.timeline.steps or self.is_playing:
            return
        if self.is_at_end:
            self.to_start()
        self._stepping_to = None
        self._last_tick_s, self._played_s = self._seconds(), self.screen_s
        self._timer.start()
        self.playing_changed.emit(True)

    def pause(self) -> None:
        """Stop playing. A step that is in motion is finished at once."""
        if self._stepping_to is not None:
            self.go_to_beat(self._stepping_to)
        self._stop()

    def toggle(self) -> None:
        """Play or pause."""
        if self.is_playing:
            self.pause()
        else:
            self.play()

    def step_forward(self) -> None:
        """Play the next beat and rest at its end; or finish the beat that an earlier call is still playing."""
        film, number = self.film, self.cue.beat + 1
        if self.is_stepping:
            self.pause()
        elif film is None or self._reduced_motion or number >= len(film.beats) - 1:
            self.go_to_beat(number)
        else:
            self._stop()
            self._stepping_to, self._played_s = number, film.beats[number].start_s
            self._move(film.cue_at(self._played_s), self._played_s)
            self._last_tick_s = self._seconds()
            self._timer.start()

    def step_back(self) -> None:
        self.go_to_beat(self.cue.beat - 1)

    def next_phase(self) -> None:
        """Go to the first step of the next phase; after the last one, to the end."""
        later = [step for step in self._phase_starts() if step > self.cue.step]
        if later:
            self.go_to_step(later[0])
        else:
            self.to_end()

    def previous_phase(self) -> None:
        """Go to the start of the current phase, or of the previous one if already there."""
        if (film := self.film) is None:
            return
        earlier = [step for step in self._phase_starts() if film.screen_time(step) < self.screen_s]
        if earlier:
            self.go_to_step(earlier[-1])
        else:
            self.to_start()

    def to_start(self) -> None:
        self.go_to(_OPENING, 0.0)

    def to_end(self) -> None:
        if self.film is not None:
            self.go_to(self.film.cue_at(self.film.length_s), self.film.length_s)

    def go_to_beat(self, number: int) -> None:
        """Stop on the beat with this index. Playing goes on with the next one."""
        if self.film is None or number <= 0:
            self.to_start()
        elif number >= len(self.film.beats) - 1:
            self.to_end()
        else:
            self.go_to(self.film.rest_cue(number), nextafter(self.film.beats[number + 1].start_s, 0.0))

    def go_to_step(self, step: int, time_us: int | None = None) -> None:
        """Stop after the engine's step with this index: at its instant, or at a later ``time_us`` before the next."""
        if self.film is not None and self.film.timeline.steps:
            step = min(step, len(self.film.timeline.steps) - 1)
            self.go_to(*_after_step(self.film, step, time_us))

    def go_to(self, cue: Cue, screen_s: float) -> None:
        self._stop()
        self._move(cue, screen_s)

    def seek(self, screen_s: float) -> None:
        """Go to a screen time without pausing."""
        if self.is_stepping:
            self._stop()
        if self.film is not None:
            self._played_s = min(max(screen_s, 0.0), self.film.length_s)
            self._move(self.film.cue_at(self._played_s), self._played_s)

    def tick(self) -> None:
        """Advance by the wall-clock time since the last tick."""
        if (film := self.film) is None:
            return
        now = self._seconds()
        elapsed_s, self._last_tick_s = now - self._last_tick_s, now
        if self._stepping_to is not None:
            self._advance_step(film, self._stepping_to, elapsed_s)
            return
        self._played_s += elapsed_s * self.speed
        cue = film.cue_at(self._played_s)
        if self._played_s >= film.length_s:
            self._move(cue, film.length_s)
            self.pause()
        elif not self._reduced_motion:
            self._move(cue, self._played_s)
        elif (cue.beat, cue.step) != (self.cue.beat, self.cue.step):
            is_closing = film.beats[cue.beat].kind is BeatKind.CLOSING
            self._move(replace(cue, progress=1.0), film.length_s if is_closing else self._played_s)

    def _advance_step(self, film: Film, number: int, elapsed_s: float) -> None:
        beat = film.beats[number]
        self._played_s += elapsed_s * beat.length_s / beat.motion_s
        if self._played_s < beat.end_s:
            self._move(film.cue_at(self._played_s), self._played_s)
        else:
            self.go_to_beat(number)

    def _stop(self) -> None:
        was_playing = self.is_playing
        self._timer.stop()
        self._stepping_to = None
        if was_playing:
            self.playing_changed.emit(False)

    def _phase_starts(self) -> list[int]:
        """Return the first step of each line if the film names its lines, and else of each phase."""
        film = self.film
        if film is None or not film.timeline.steps:
            return []
        if film.named_acts:
            starts = (act.line.result.steps.start for act in film.named_acts)
            return [step for step in starts if step < len(film.timeline.steps)]
        changes = enumerate(pairwise(film.script.phases), start=1)
        return [0, *(step for step, (before, after) in changes if before != after)]

    def _wall_seconds(self) -> float:
        return self._wall.elapsed() / 1000

    def _move(self, cue: Cue, screen_s: float) -> None:
        if (cue, screen_s) != (self.cue, self.screen_s):
            self.cue, self.screen_s = cue, screen_s
            self.moved.emit()


def _after_step(film: Film, step: int, time_us: int | None) -> tuple[Cue, float]:
    """Return the cue at rest after a step, and its screen time."""
    begins_us = film.timeline.times_us[step]
    time_us = begins_us if time_us is None else time_us
    pause = film.script.pause_after(step)
    beat = pause if pause is not None and time_us > begins_us else film.script.beat_of(step)
    return Cue(beat, step, time_us), film.screen_time(step, time_us)
