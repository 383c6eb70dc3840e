"""Playback of a run: maps wall-clock time to simulated time for play, pause, step, seek and speed.

A run is a sequence of steps. The cursor is a step plus an instant between its start and the next step's, because
several steps may share an instant. Stepping back only moves the cursor; nothing is recomputed.
"""

from bisect import bisect_right
from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum
from itertools import accumulate, pairwise
from math import log2

from msgspec import Struct
from PySide6.QtCore import QElapsedTimer, QObject, Qt, QTimer, Signal

from designer.base.lazy import cached_property
from designer.base.replace import replace
from designer.base.units import US_PER_S
from designer.engine.narration.lines import ScenarioLine

FRAME_MS = 16
SLOWEST, FASTEST = 0.1, 16.0
_SHORTEST_S = 0.45
"""The minimum time for which the event clock shows a step, long enough to read it."""


class Clock(StrEnum):
    """``EVENT`` keeps every step visible and shortens long waits; ``CONSTANT`` is true to scale."""

    EVENT = "event"
    CONSTANT = "constant"


class Cursor(Struct, frozen=True):
    """The playback position: a step index and an instant in microseconds.

    ``screen_s`` is the position in a film, which also covers its opening, its closing and the glide of a step.
    """

    step: int = 0
    time_us: int = 0
    screen_s: float | None = None


@dataclass(frozen=True)
class Track:
    """The timing of a run: each step's start and phase, the end time, and the steps with which an action begins.

    A run that is narrated by action has its ``lines``, and the number of a step's line stands for its phase.
    """

    starts_us: tuple[int, ...] = ()
    phases: tuple[str, ...] = ()
    end_us: int = 0
    action_starts: tuple[int, ...] = ()
    lines: tuple[ScenarioLine, ...] = ()

    @property
    def last(self) -> int:
        """The index of the last step; 0 for an empty run."""
        return max(0, len(self.starts_us) - 1)

    def start_of(self, step: int) -> Cursor:
        """Return the cursor at the start of a step, clamping the index to the run."""
        if not self.starts_us:
            return Cursor()
        place = min(max(step, 0), self.last)
        return Cursor(place, self.starts_us[place])

    @property
    def end(self) -> Cursor:
        return Cursor(self.last, max(self.end_us, self.start_of(self.last).time_us))

    def at(self, time_us: int) -> Cursor:
        """Return the cursor at an instant, on the last step that has started by then."""
        place = max(0, bisect_right(self.starts_us, time_us) - 1)
        return Cursor(place, min(max(time_us, 0), self.end.time_us)) if self.starts_us else Cursor()

    @cached_property
    def phase_starts(self) -> tuple[int, ...]:
        """The indices of the steps that start a phase."""
        changes = (place + 1 for place, (before, after) in enumerate(pairwise(self.phases)) if before != after)
        return (0, *changes)


@dataclass(frozen=True)
class Pace:
    """The display duration of each step under a clock, in seconds at normal speed.

    The ruler uses this as its axis, so that the playhead moves evenly under either clock.
    """

    track: Track
    clock: Clock

    @cached_property
    def lengths(self) -> tuple[float, ...]:
        """Seconds from each step's start to the next; the last step lasts until the end of the run."""
        gaps = [
            (after - before) / US_PER_S for before, after in pairwise((*self.track.starts_us, self.track.end.time_us))
        ]
        return tuple(gaps) if self.clock is Clock.CONSTANT else tuple(_shown_seconds(gap) for gap in gaps)

    @cached_property
    def starts(self) -> tuple[float, ...]:
        """Each step's start on the axis, followed by the end of the axis."""
        return tuple(accumulate(self.lengths, initial=0.0))

    @property
    def total(self) -> float:
        return self.starts[-1]

    @property
    def start(self) -> Cursor:
        return self.track.start_of(0)

    @property
    def end(self) -> Cursor:
        return self.track.end

    def step_of(self, cursor: Cursor) -> int:
        """Return the index of the step whose state is shown; -1 during a film's opening."""
        return cursor.step

    def at_rest(self, cursor: Cursor) -> Cursor:
        """Return the cursor that stands for this one when motion is reduced."""
        return self.track.start_of(cursor.step)

    def position(self, cursor: Cursor) -> float:
        if not self.lengths:
            return 0.0
        begin, end = self._span_us(cursor.step)
        share = (cursor.time_us - begin) / (end - begin) if end > begin else 0.0
        return self.starts[cursor.step] + share * self.lengths[cursor.step]

    def cursor_at(self, position: float) -> Cursor:
        """Return the cursor at an axis position, clamped to the run."""
        if not self.lengths or position <= 0:
            return self.start
        if position >= self.total:
            return self.end
        step = bisect_right(self.starts, position) - 1
        begin, end = self._span_us(step)
        share = (position - self.starts[step]) / self.lengths[step]
        return Cursor(step, begin + round(share * (end - begin)))

    def _span_us(self, step: int) -> tuple[int, int]:
        starts = self.track.starts_us
        return starts[step], starts[step + 1] if step + 1 < len(starts) else self.track.end.time_us


class Playback(QObject):
    """Moves a cursor along a track. ``seconds`` supplies wall-clock time and can be replaced in tests."""

    cursor_changed = Signal(Cursor)
    playing_changed = Signal(bool)
    pace_changed = Signal()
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
        self._axis_position = 0.0
        self._speed = 1.0
        self._reduced_motion = False
        self._pace = Pace(Track(), Clock.EVENT)
        self._cursor = Cursor()

    @property
    def track(self) -> Track:
        return self._pace.track

    @property
    def pace(self) -> Pace:
        return self._pace

    @property
    def cursor(self) -> Cursor:
        return self._cursor

    @property
    def is_playing(self) -> bool:
        return self._timer.isActive()

    @property
    def speed(self) -> float:
        """The speed as a multiple of normal."""
        return self._speed

    @property
    def is_at_end(self) -> bool:
        return self._cursor == self._pace.end

    def load(self, pace: Pace) -> None:
        """Load a run, paused at its start."""
        self.pause()
        self._pace = pace
        self._cursor = pace.start
        self.pace_changed.emit()
        self.cursor_changed.emit(self._cursor)

    def set_clock(self, clock: Clock) -> None:
        """Switch the clock, keeping the cursor."""
        self._pace = replace(self._pace, clock=clock)
        self._axis_position = self._pace.position(self._cursor)
        self.pace_changed.emit()

    def set_speed(self, speed: float) -> None:
        """Set the speed, clamped to ``SLOWEST`` and ``FASTEST``."""
        clamped = min(max(speed, SLOWEST), FASTEST)
        if clamped != self._speed:
            self._speed = clamped
            self.speed_changed.emit(clamped)

    def double_speed(self) -> None:
        self.set_speed(self._speed * 2)

    def halve_speed(self) -> None:
        self.set_speed(self._speed / 2)

    def set_reduced_motion(self, reduced: bool) -> None:
        """Choose whether playback jumps from step to step instead of animating."""
        self._reduced_motion = reduced

    def play(self) -> None:
        """Start playing, from the beginning if the end was reached."""
        if not self.track.starts_us or self.is_playing:
            return
        if self.is_at_end:
            self._move(self._pace.start)
        self._last_tick_s = self._seconds()
        self._axis_position = self._pace.position(self._cursor)
        self._timer.start()
        self.playing_changed.emit(True)

    def pause(self) -> None:
        if self.is_playing:
            self._timer.stop()
            self.playing_changed.emit(False)

    def toggle(self) -> None:
        """Play or pause."""
        if self.is_playing:
            self.pause()
        else:
            self.play()

    def step_forward(self) -> None:
        """Go to the start of the next step; after the last one, to the end."""
        self.pause()
        step = self._pace.step_of(self._cursor)
        self._move(self._pace.end if step >= self.track.last else self.track.start_of(step + 1))

    def step_back(self) -> None:
        """Go to the start of the current step, or of the previous one if already there."""
        self.pause()
        begun = self._cursor != self.track.start_of(self._cursor.step)
        step = self._pace.step_of(self._cursor) - (0 if begun else 1)
        self._move(self._pace.start if step < 0 else self.track.start_of(step))

    def next_phase(self) -> None:
        """Go to the first step of the next phase; after the last one, to the end."""
        self.pause()
        later = [place for place in self.track.phase_starts if place > self._pace.step_of(self._cursor)]
        self._move(self.track.start_of(later[0]) if later else self._pace.end)

    def previous_phase(self) -> None:
        """Go to the start of the current phase, or of the previous one if already there."""
        self.pause()
        step = self._pace.step_of(self._cursor)
        begun = self._cursor != self.track.start_of(step)
        earlier = [place for place in self.track.phase_starts if place < step or (begun and place == step)]
        self._move(self.track.start_of(earlier[-1]) if earlier else self._pace.start)

    def to_start(self) -> None:
        self.pause()
        self._move(self._pace.start)

    def to_end(self) -> None:
        self.pause()
        self._move(self._pace.end)

    def go_to(self, cursor: Cursor) -> None:
        self.pause()
        self._move(cursor)

    def go_to_step(self, step: int) -> None:
        self.pause()
        self._move(self.track.start_of(step))

    def seek(self, position: float) -> None:
        """Go to an axis position without pausing."""
        self._axis_position = min(max(position, 0.0), self._pace.total)
        self._move(self._pace.cursor_at(position))

    def _wall_seconds(self) -> float:
        return self._wall.elapsed() / 1000

    def tick(self) -> None:
        """Advance by the wall-clock time since the last tick."""
        now = self._seconds()
        self._axis_position += (now - self._last_tick_s) * self._speed
        self._last_tick_s = now
        pace = self._pace
        has_arrived = self._axis_position >= pace.position(pace.end)
        target = pace.end if has_arrived else pace.cursor_at(self._axis_position)
        if has_arrived:
            self._move(target)
            self.pause()
        elif not self._reduced_motion:
            self._move(target)
        elif pace.at_rest(target) != pace.at_rest(self._cursor):
            self._move(pace.at_rest(target))

    def _move(self, cursor: Cursor) -> None:
        if cursor != self._cursor:
            self._cursor = cursor
            self.cursor_changed.emit(cursor)


def _shown_seconds(gap: float) -> float:
    """Return the event clock's display time for a gap: at least the minimum, and logarithmic above one second."""
    return max(_SHORTEST_S, gap if gap <= 1 else 1 + log2(gap))
