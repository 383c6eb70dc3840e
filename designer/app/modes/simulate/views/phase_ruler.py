"""The timeline: a run's phases, actions or steps as bands, and a playhead; click or drag to seek.

Each band is wide enough for its name or, if there are too many, the longest of each phase. The rest of the width is
shared by playing time.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby
from math import inf

from msgspec import Struct
from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import (
    QFontMetricsF,
    QHelpEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPainterPath,
    QPaintEvent,
    QPen,
    QResizeEvent,
)
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.views.phases import PHASE_NAMES, PHASE_ROLES
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import blended
from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Face, Role
from designer.engine.kernel.state import Phase
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.film.act_heading import act_role
from designer.film.captions.topics import FilmPhase
from designer.film.film import Film

_HEAD = 5
_BAND = 24
_SIDE = 8
_REACH = 4
"""Pixels that the playhead extends to either side."""
_NAME_MARGIN = 6
_SHORTEST_NAME = 6
"""The fewest characters to which the name of an action is cut."""
_MAX_NAMES_SHARE = 0.98
_UNPLAYED_TINT = 0.32
_MOST_BANDS_OF_ONE_MOVE = 12
_NOT_OF_A_MOVE = frozenset({*FilmPhase, Phase.RESYNC})


class PhaseBand(Struct, frozen=True):
    """Consecutive steps of one phase, given by the first and last step index."""

    first: int
    last: int
    phase: str
    title: Message | None = None
    role: Role | None = None

    @property
    def name(self) -> Message:
        return self.title or PHASE_NAMES[self.phase]


def phase_bands(phases: Sequence[str]) -> tuple[PhaseBand, ...]:
    """Group consecutive equal phases into bands. A single step of an earlier phase does not split a band."""
    bands: list[PhaseBand] = []
    seen: set[str] = set()
    for place, phase in enumerate(phases):
        is_aside = phase in seen and place + 1 < len(phases) and phases[place + 1] == bands[-1].phase
        seen.add(phase)
        if bands and (bands[-1].phase == phase or is_aside):
            bands[-1] = PhaseBand(bands[-1].first, place, bands[-1].phase)
        else:
            bands.append(PhaseBand(place, place, phase))
    return tuple(bands)


def line_bands(film: Film) -> Iterator[PhaseBand]:
    """Yield a band for each line of the scenario that has steps of its own. Its ``phase`` is the kind of action."""
    lines = [act.line for act in film.named_acts]
    starts = [line.result.steps.start for line in lines]
    for line, start, stop in zip(lines, starts, (*starts[1:], len(film.timeline.steps)), strict=True):
        if stop > start:
            yield PhaseBand(start, stop - 1, line.result.action.kind, line.title, act_role(line))


def step_bands(film: Film) -> Iterator[PhaseBand]:
    """Yield a band for each step of a single migration, under the name that the list and the caption give it."""
    for beat in film.beats:
        if beat.steps:
            yield PhaseBand(beat.steps[0], beat.steps[-1], film.script.phases[beat.steps[-1]], beat.title)


def _with_moves_joined(bands: Sequence[PhaseBand], action_starts: Sequence[int]) -> Iterator[PhaseBand]:
    """Join the interleaved phases of the moves of one action, as in a drain, into one band."""

    def part_of(band: PhaseBand) -> tuple[bool, int]:
        return band.phase not in _NOT_OF_A_MOVE, bisect_right(action_starts, band.first)

    for (is_move, _), grouped in groupby(bands, key=part_of):
        group = tuple(grouped)
        if is_move and len(group) > _MOST_BANDS_OF_ONE_MOVE and any(band.phase == Phase.PRE_CHECK for band in group):
            # A volume switches over right after its checks, before its VMs follow. That keeps its own bands.
            if group[1].phase == Phase.ROLE_CHANGE:
                yield from group[:2]
                group = group[2:]
            yield PhaseBand(group[0].first, group[-1].last, Phase.MEMORY, msg("Migrations"))
        else:
            yield from group


def handle_playback_key(playback: Playback, event: QKeyEvent) -> bool:
    """Handle a playback shortcut; return False for any other key."""
    none, shift, control = (
        Qt.KeyboardModifier.NoModifier,
        Qt.KeyboardModifier.ShiftModifier,
        Qt.KeyboardModifier.ControlModifier,
    )
    moves = {
        (Qt.Key.Key_Space, none): playback.toggle,
        (Qt.Key.Key_Right, none): playback.step_forward,
        (Qt.Key.Key_Left, none): playback.step_back,
        (Qt.Key.Key_Right, shift): playback.next_phase,
        (Qt.Key.Key_Left, shift): playback.previous_phase,
        (Qt.Key.Key_Home, none): playback.to_start,
        (Qt.Key.Key_End, none): playback.to_end,
        (Qt.Key.Key_Up, control): playback.double_speed,
        (Qt.Key.Key_Down, control): playback.halve_speed,
    }
    modifiers = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
    move = moves.get((Qt.Key(event.key()), modifiers))
    if move is None:
        return False
    move()
    return True


class PhaseRuler(QWidget):
    sought = Signal(float)
    """A screen time."""
    laid_out = Signal()

    def __init__(self, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context = context
        self._playback = playback
        self._starts_s: Sequence[float] = (0.0,)
        self._has_lines = self._has_steps = False
        self._bands: tuple[PhaseBand, ...] = ()
        self._shown_s = 0.0
        self._positions: tuple[float, ...] = ()
        self._edges: tuple[float, ...] = ()
        self.setFont(interface_font(8.5, Face.MEDIUM))
        self._lay_out()
        self.setObjectName("phaseRuler")
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setMouseTracking(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(context.text(msg("Phases of the run")))
        playback.film_changed.connect(self._show_film)
        playback.moved.connect(self._show_playhead)

    @property
    def bands(self) -> tuple[PhaseBand, ...]:
        return self._bands

    def band_area(self, band: PhaseBand) -> QRectF:
        index = bisect_left(self._bands, band.first, key=lambda other: other.first)
        return QRectF(self._edges[index], _HEAD, self._edges[index + 1] - self._edges[index], _BAND)

    def x_of_step(self, step: int | None) -> float:
        """Return where the step with this index begins; None stands for the end of the last one."""
        starts = self._starts_s
        return self._x(starts[-1 if step is None else min(step, len(starts) - 1)])

    def sizeHint(self) -> QSize:
        return QSize(480, 2 * _HEAD + _BAND)

    def minimumSizeHint(self) -> QSize:
        return QSize(160, self.sizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def paintEvent(self, event: QPaintEvent) -> None:
        if not self._bands:
            return
        here = self._x(self._playback.screen_s)
        first = max(bisect_left(self._edges, event.rect().left()) - 1, 0)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for band in self._bands[first : bisect_right(self._edges, event.rect().right() + 1)]:
                self._paint_band(painter, band, here)
            ink = self._context.colour(Role.PRIMARY if self.hasFocus() else Role.TEXT)
            painter.setPen(QPen(ink, 2))
            painter.drawLine(QPointF(here, 3), QPointF(here, self.height() - 3))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton:
            self.seek_to(event.position().x())

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        if event.buttons() & Qt.MouseButton.LeftButton:
            self.seek_to(event.position().x())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not handle_playback_key(self._playback, event):
            super().keyPressEvent(event)

    def event(self, event: QEvent) -> bool:
        """Show the tooltip of the band under the pointer."""
        if isinstance(event, QHelpEvent):
            here = [band for band in self._bands if self.band_area(band).contains(QPointF(event.pos()))]
            QToolTip.showText(event.globalPos(), self._tooltip(here[0]) if here else "", self)
            return True
        return super().event(event)

    def _tooltip(self, band: PhaseBand) -> str:
        assert self._playback.film is not None
        timeline = self._playback.film.timeline
        begin = timeline.times_us[band.first]
        end = timeline.times_us[band.last + 1] if band.last + 1 < len(timeline.steps) else timeline.total_us
        text = msg(
            "{phase}: {length}, from {start}",
            phase=band.name,
            length=UNKNOWN_TIME if timeline.has_unconverged_pause(begin, end) else duration_text(end - begin),
            start=duration_text(begin),
        )
        return self._context.text(text)

    def _show_film(self) -> None:
        if (film := self._playback.film) is None:
            return
        self._starts_s, self._has_lines, self._shown_s = film.script.starts_s, bool(film.named_acts), 0.0
        self._has_steps = film.script.is_closeup
        if self._has_lines:
            self._bands = tuple(line_bands(film))
        elif self._has_steps:
            self._bands = tuple(step_bands(film))
        else:
            action_starts = [result.steps.start for result in film.timeline.actions]
            self._bands = tuple(_with_moves_joined(phase_bands(film.script.phases), action_starts))
        self._lay_out()
        self.update()

    def _lay_out(self) -> None:
        """Compute the screen time and the x coordinate of every band's edges."""
        starts, room, metrics = self._starts_s, self.width() - 2 * _SIDE, QFontMetricsF(self.font())
        lengths = {band: starts[band.last + 1] - starts[band.first] for band in self._bands}
        names = {band: metrics.horizontalAdvance(self._label(band)) + 2 * _NAME_MARGIN + 3 for band in self._bands}
        if sum(names.values()) > room * _MAX_NAMES_SHARE:
            longest = {band.phase: band for band in sorted(self._bands, key=lengths.__getitem__)}
            names = {band: names[band] for band in longest.values()}
            if self._has_lines:
                names = {}  # naming only some of a scenario's actions would give them more room than their equals
        while sum(names.values()) > room * _MAX_NAMES_SHARE:
            del names[min(names, key=lengths.__getitem__)]
        per_second = (room - sum(names.values())) / (sum(lengths.values()) or 1)
        widths = (names.get(band, 0) + length * per_second for band, length in lengths.items())
        self._edges = tuple(accumulate(widths, initial=float(_SIDE)))
        self._positions = (*(starts[band.first] for band in self._bands), starts[-1])
        self.laid_out.emit()

    def _label(self, band: PhaseBand) -> str:
        """Return what is written on a band. The names of a migration's steps are too long, so those are numbered."""
        return str(self._bands.index(band) + 1) if self._has_steps else self._context.text(band.name)

    def _show_playhead(self) -> None:
        before_s, self._shown_s = self._shown_s, self._playback.screen_s
        left, right = sorted(round(self._x(screen_s)) for screen_s in (before_s, self._shown_s))
        self.update(left - _REACH, 0, right - left + 2 * _REACH, self.height())

    def seek_to(self, x: float) -> None:
        if _SIDE < x < self._edges[-1]:
            self.sought.emit(_interpolated(x, self._edges, self._positions))
        else:
            self.sought.emit(0.0 if x <= _SIDE else inf)

    def _x(self, position: float) -> float:
        return _interpolated(position, self._positions, self._edges)

    def _paint_band(self, painter: QPainter, band: PhaseBand, here: float) -> None:
        area = self.band_area(band)
        gap = min(1.0, area.width() / 4)
        area.adjust(gap, 0, -gap, 0)
        label = area.adjusted(_NAME_MARGIN, 0, -_NAME_MARGIN, 0)
        name = self._label(band)
        shown = QFontMetricsF(self.font()).elidedText(name, Qt.TextElideMode.ElideRight, label.width())
        strong = self._context.colour(band.role or PHASE_ROLES[band.phase])
        faint = blended(strong, self._context.colour(Role.PANEL), _UNPLAYED_TINT)
        passed = QRectF(area.left(), area.top(), min(max(here - area.left(), 0.0), area.width()), area.height())
        outline = QPainterPath()
        outline.addRoundedRect(area, 4, 4)
        for part, background, role in ((area, faint, Role.TEXT), (passed, strong, Role.ON_SOLID)):
            painter.setClipRect(part)
            painter.fillPath(outline, background)
            if shown == name or (band.role and len(shown) >= _SHORTEST_NAME):
                painter.setPen(self._context.colour(role))
                painter.drawText(label, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft, shown)
        painter.setClipping(False)


def _interpolated(value: float, inputs: Sequence[float], outputs: Sequence[float]) -> float:
    """Interpolate linearly between ascending points, clamping at both ends."""
    index = bisect_right(inputs, value)
    if not 0 < index < len(inputs):
        return outputs[-1 if index else 0]
    share = (value - inputs[index - 1]) / (inputs[index] - inputs[index - 1])
    return outputs[index - 1] + share * (outputs[index] - outputs[index - 1])
