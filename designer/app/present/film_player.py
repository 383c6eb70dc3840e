"""Plays the film of a slide: once from its start, or beat by beat."""

from PySide6.QtCore import QElapsedTimer, QObject, Qt, QTimer, Signal

from designer.film.beat import Beat, Cue
from designer.film.playable import Playable

_FRAME_MS = 16
_BEFORE_NEXT_BEAT_S = 1e-6


class SlideFilmPlayer(QObject):
    """With reduced motion it shows only the last frame of each beat, for as long as the beat lasts."""

    moved = Signal()
    """Another frame is due."""
    playing_changed = Signal()

    def __init__(self, parent: QObject, *, reduced_motion: bool) -> None:
        super().__init__(parent)
        self._reduced_motion = reduced_motion
        self._film: Playable | None = None
        self._position_s = 0.0
        self._stepping_to: int | None = None
        """The index of the beat whose motion is playing after a step forward."""
        self.cue: Cue | None = None
        """The frame to show; None without a film."""
        self._clock = QElapsedTimer()
        self._timer = QTimer(self, interval=_FRAME_MS)
        self._timer.setTimerType(Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(self._tick)

    @property
    def is_playing(self) -> bool:
        return self._timer.isActive() and self._stepping_to is None

    @property
    def beat(self) -> Beat | None:
        return None if self._film is None or self.cue is None else self._film.beats[self.cue.beat]

    def start(self, film: Playable | None) -> None:
        """Play this film from its start; None stops the last one."""
        self.pause()
        self._film, self.cue = film, None
        self.replay()

    def replay(self) -> None:
        self._seek(0.0)
        self.play()

    def play(self) -> None:
        """Go on, or begin again if the film has ended."""
        if self._film is None:
            return
        if self._position_s == self._film.length_s:
            self._seek(0.0)
        self._stepping_to = None
        self._clock.start()
        self._timer.start()
        self.playing_changed.emit()

    def pause(self) -> None:
        """Stop playing. A step that is in motion is finished at once."""
        if self._film is not None and self._stepping_to is not None:
            self._seek(_end_of_beat(self._film, self._stepping_to))
        self._stepping_to = None
        self._timer.stop()
        self.playing_changed.emit()

    def toggle(self) -> None:
        if self.is_playing:
            self.pause()
        else:
            self.play()

    def next_beat(self) -> None:
        """Play the next beat and rest at its end; or finish the beat that an earlier call is still playing."""
        was_stepping = self._stepping_to is not None
        self.pause()
        if self._film is None or self.cue is None or was_stepping:
            return
        number = self.cue.beat + 1
        if self._reduced_motion or number >= len(self._film.beats) - 1:
            self._seek(_end_of_beat(self._film, number))
            return
        self._seek(self._film.beats[number].start_s)
        self._stepping_to = number
        self._clock.start()
        self._timer.start()

    def previous_beat(self) -> None:
        """Rest at the end of the beat before, where all that its caption says has happened."""
        self.pause()
        if self._film is not None and self.cue is not None:
            self._seek(_end_of_beat(self._film, max(self.cue.beat - 1, 0)))

    def advance(self, seconds: float) -> None:
        """Move on by this much time, and stop on the last frame of the film, or of a step."""
        if self._film is None:
            return
        end_s = self._film.length_s
        if self._stepping_to is not None:
            beat = self._film.beats[self._stepping_to]
            seconds *= beat.length_s / beat.motion_s
            end_s = _end_of_beat(self._film, self._stepping_to)
        self._seek(min(self._position_s + seconds, end_s))
        if self._position_s == end_s:
            self.pause()

    def _tick(self) -> None:
        self.advance(self._clock.restart() / 1000)

    def _seek(self, position_s: float) -> None:
        if self._film is None:
            return
        self._position_s = position_s
        cue = self._film.cue_at(position_s)
        if self._reduced_motion:
            cue = self._film.cue_at(_end_of_beat(self._film, cue.beat))
        if cue != self.cue:
            self.cue = cue
            self.moved.emit()


def _end_of_beat(film: Playable, number: int) -> float:
    is_last = number >= len(film.beats) - 1
    return film.length_s if is_last else film.beats[number + 1].start_s - _BEFORE_NEXT_BEAT_S
