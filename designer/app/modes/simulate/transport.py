"""The playback buttons, and the controls of the pace: speed, clock and step counter."""

from collections.abc import Callable
from math import log2

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtWidgets import QComboBox, QSlider, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import gap, row
from designer.app.modes.simulate.playback import FASTEST, SLOWEST, Clock, Cursor, Playback
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, named, plain_label, tool_button
from designer.base.texts import Decimal, Message, msg, msg_in
from designer.drawing.graphics.ink import Role

_PER_OCTAVE = 10
_DETENTS = (-10, 0, 10)
_SNAP_DISTANCE = 2


class TransportBar(QWidget):
    """Back, play and forward. The window owns the shortcuts; the tooltips only name them."""

    def __init__(self, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context = context
        self._row = row(margins=(PADDING, 4, 4, 4), spacing=2)
        self.setLayout(self._row)
        self._add(msg("Step back"), "chevron-left", playback.step_back, "Shift+F8")
        self._play = self._add(msg("Play"), "player-play", playback.toggle, "F5", accent=True)
        self._add(msg("Step"), "chevron-right", playback.step_forward, "F8")
        playback.playing_changed.connect(self._show_playing)

    def _add(self, text: Message, icon: str, slot: Callable[[], None], keys: str, *, accent: bool = False) -> QAction:
        action = QAction(
            self._context.icon(icon, Role.ON_SOLID if accent else Role.TEXT), self._context.text(text), self
        )
        action.setToolTip(_with_shortcut(action.text(), keys))
        action.triggered.connect(slot)
        button = tool_button(action, accent=accent)
        button.setObjectName("playButton" if accent else "")
        self._row.addWidget(button)
        return action

    def _show_playing(self, playing: bool) -> None:
        self._play.setText(self._context.text(msg("Pause") if playing else msg("Play")))
        self._play.setIcon(self._context.icon("player-pause" if playing else "player-play", Role.ON_SOLID))
        self._play.setToolTip(_with_shortcut(self._play.text(), "F5"))


class PaceBar(QWidget):
    def __init__(self, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context = context
        self._playback = playback
        self._factor = plain_label(context, "", points=9.5, role=Role.DIM)
        self._factor.setMinimumWidth(self._factor.fontMetrics().horizontalAdvance("16,0×"))
        self._factor.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.slider = self._speed_slider()
        self.clock = self._clock_box()
        self._step_counter = plain_label(context, "", points=9.75, role=Role.DIM)
        parts = (self._factor, gap(4), self.slider, gap(8), self.clock, gap(10), self._step_counter)
        self.setLayout(row(*parts, margins=(PADDING, 4), spacing=2))
        playback.speed_changed.connect(self._show_speed)
        playback.pace_changed.connect(self._show_clock)
        playback.cursor_changed.connect(self._show_step_counter)
        self._show_speed(playback.speed)

    def _show_clock(self) -> None:
        self.clock.setCurrentIndex(self.clock.findData(self._playback.pace.clock))

    def _speed_slider(self) -> QSlider:
        slider = named(QSlider(Qt.Orientation.Horizontal), "speedSlider", self._context.text(msg("Playback speed")))
        slider.setRange(round(log2(SLOWEST) * _PER_OCTAVE), round(log2(FASTEST) * _PER_OCTAVE))
        slider.setFixedWidth(96)
        slider.setToolTip(self._context.text(msg("Playback speed (Ctrl+Up, Ctrl+Down)")))
        slider.valueChanged.connect(self._on_slider_moved)
        return slider

    def _clock_box(self) -> QComboBox:
        box = named(QComboBox(), "clockBox", self._context.text(msg("Playback clock")))
        box.setFont(interface_font(9.5))
        box.addItem(self._context.text(msg_in("player", "By event")), Clock.EVENT)
        box.addItem(self._context.text(msg_in("player", "To scale")), Clock.CONSTANT)
        box.setItemData(
            0, self._context.text(msg("Shows every step and shortens long waits.")), Qt.ItemDataRole.ToolTipRole
        )
        box.setItemData(1, self._context.text(msg("Plays time to scale.")), Qt.ItemDataRole.ToolTipRole)
        box.setToolTip(self._context.text(msg("How time is scaled during playback")))
        box.activated.connect(self._on_clock_chosen)
        return box

    def _on_slider_moved(self, value: int) -> None:
        near = [detent for detent in _DETENTS if abs(value - detent) <= _SNAP_DISTANCE]
        self._playback.set_speed(2 ** ((near[0] if near else value) / _PER_OCTAVE))

    def _show_speed(self, speed: float) -> None:
        shown = Decimal(speed, 1 if speed < 10 else 0, keep_zeros=False)
        self._factor.setText(self._context.text(msg("{factor}×", factor=shown)))
        with QSignalBlocker(self.slider):
            self.slider.setValue(round(log2(speed) * _PER_OCTAVE))

    def _on_clock_chosen(self, place: int) -> None:
        clock = Clock(self.clock.itemData(place))
        self._playback.set_clock(clock)

    def _show_step_counter(self, cursor: Cursor) -> None:
        count = len(self._playback.track.starts_us)
        shown = msg("step {step} of {n}", step=self._playback.pace.step_of(cursor) + 1, n=count) if count else ""
        self._step_counter.setText(self._context.text(shown))


def _with_shortcut(text: str, keys: str) -> str:
    shown = QKeySequence(keys).toString(QKeySequence.SequenceFormat.NativeText)
    return f"{text} ({shown})"
