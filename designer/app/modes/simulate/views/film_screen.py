"""The film's frame on a canvas, with the caption of its beat below."""

from collections.abc import Sequence

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QFont, QFontMetrics, QResizeEvent
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import STRETCH, column, container, grows, row
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.views.node_tray import with_node_tray
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, link_button, styled_label
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.film.beat import Beat, BeatKind, Cue
from designer.film.clocks import ClockReading, clock_readings
from designer.film.film import Film

_MAX_ZOOM = 3.0
_FIT_MARGIN, _CLOSE_UP_MARGIN = 10.0, 6.0
_FAR_SCALE = 0.3
"""A frame shows what happens in figures and states, so it keeps small text longer than the editor does."""
_TITLE_POINTS, _LONG_TITLE_POINTS, _DETAIL_POINTS = 14.0, 11.5, 10.0
_USUAL_STAGE = QSize(1146, 600)
"""The caption grows on a larger stage, as the picture does."""
_MOST_SCALE = 2.2
_MOST_CLOSING_LINES = 10
_DETAIL_LINES = 2
_MARGINS = (PADDING + 4, 7, PADDING, 4)
_LEAST_TEXT_WIDTH = 120
_WHOLE_DESIGN, _CLOSE_UP = msg("Show the whole design"), msg("Back to the close-up")


class NamedClock(QWidget):
    """A time below its name. The width is fixed, so that the caption beside it does not move."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.name, self.figure = QLabel(), QLabel()
        self.name.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignBottom)
        self.figure.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
        self.setLayout(column(self.name, self.figure, spacing=0))

    def set_fonts(self, figure: QFont, name: QFont) -> None:
        self.figure.setFont(figure)
        self.name.setFont(name)
        widest = ("000 min", self._context.text(UNKNOWN_TIME))
        self.setFixedWidth(max(map(self.figure.fontMetrics().horizontalAdvance, widest)))

    def show_reading(self, reading: ClockReading) -> None:
        self.name.setText(self._context.text(reading.name))
        self.figure.setText(self._context.text(reading.figure))


class CaptionBar(QWidget):
    """A beat's title and detail. A title that is too long for one line is set smaller, and wraps.

    The bar is as high as the film's longest caption needs, so that the picture does not jump. Only the closing may make
    it higher.
    """

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._beat: Beat | None = None
        self._beats: Sequence[Beat] = ()
        self._is_compact = False
        self._needed: tuple[int, int] | None = None
        """The width for which the film's captions were last measured, and the height that title and detail need."""
        self.setObjectName("captionBar")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        background, ink = (Role.TRACK, Role.TEXT) if context.is_dark else (Role.TEXT, Role.PANEL)
        self.setStyleSheet(
            f"#captionBar {{ background: #{context.ink[background]}; }}"
            f"QLabel {{ color: #{context.ink[ink]}; background: transparent; }}"
        )
        self.title = styled_label(wrap=True)
        self.detail = styled_label(wrap=True)
        for label in (self.title, self.detail):
            label.setTextFormat(Qt.TextFormat.PlainText)
            label.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.detail.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.clocks = (NamedClock(context), NamedClock(context))
        texts = column(self.title, self.detail, spacing=1)
        self.setLayout(row(grows(texts), *self.clocks, margins=_MARGINS, spacing=PADDING))
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.set_scale(1.0)

    @property
    def beat(self) -> Beat | None:
        return self._beat

    def set_scale(self, scale: float) -> None:
        self._title_font = interface_font(_TITLE_POINTS * scale, Face.SEMIBOLD)
        self._long_title_font = interface_font(_LONG_TITLE_POINTS * scale, Face.SEMIBOLD)
        self._needed = None
        self.detail.setFont(interface_font(_DETAIL_POINTS * scale))
        for clock in self.clocks:
            clock.set_fonts(self._title_font, self.detail.font())
        self._fit_texts()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_texts()

    def _fit_texts(self) -> None:
        room = self._text_width()
        font, title_height = self._title_form(self.title.text(), room)
        self.title.setFont(font)
        self.title.setFixedHeight(title_height)

        # The detail gets the height that this title leaves unused.
        line_height = self.detail.fontMetrics().lineSpacing()
        height = max(self._needed_height(room) - title_height, line_height)
        if self._beat is not None and self._beat.kind is BeatKind.CLOSING:
            needed = _wrapped_height(self.detail.text(), self.detail.font(), room)
            height = max(height, min(needed, _MOST_CLOSING_LINES * line_height))
        self.detail.setFixedHeight(height + 2)

    def _text_width(self) -> int:
        """Return the width that the clocks leave, even before the layout has followed them."""
        taken = [clock.minimumWidth() for clock in self.clocks if not clock.isHidden()]
        left, _, right, _ = _MARGINS
        return max(self.width() - left - right - sum(taken) - PADDING * len(taken), _LEAST_TEXT_WIDTH)

    def _title_form(self, title: str, room: int) -> tuple[QFont, int]:
        """Return the font of a title in this width, and its height."""
        metrics = QFontMetrics(self._title_font)
        usual_height = metrics.size(Qt.TextFlag.TextSingleLine, title).height()
        if metrics.horizontalAdvance(title) < room:
            return self._title_font, usual_height
        return self._long_title_font, max(usual_height, _wrapped_height(title, self._long_title_font, room))

    def _needed_height(self, room: int) -> int:
        """Return the height of the highest caption before the closing. A compact bar reserves no unused line."""
        if self._needed is None or self._needed[0] != room:
            text, highest = self._context.text, 0
            for beat in self._beats[:-1]:
                detail_height = _DETAIL_LINES * self.detail.fontMetrics().lineSpacing()
                if self._is_compact:
                    detail_height = _wrapped_height(text(beat.detail or ""), self.detail.font(), room)
                highest = max(highest, self._title_form(text(beat.title), room)[1] + detail_height)
            self._needed = room, highest
        return self._needed[1]

    def show_clocks(self, readings: Sequence[ClockReading]) -> None:
        for place, clock in enumerate(self.clocks):
            clock.setVisible(place < len(readings))
        for clock, reading in zip(self.clocks, readings, strict=False):
            clock.show_reading(reading)

    def show_beat(self, beat: Beat, beats: Sequence[Beat], *, is_compact: bool) -> None:
        """Show one of a film's ``beats``."""
        if beats is not self._beats:
            self._beats, self._is_compact = beats, is_compact
            self._needed = None
        if beat is not self._beat:
            self._beat = beat
            self.title.setText(self._context.text(beat.title))
            self.detail.setText(self._context.text(beat.detail or ""))
            self.detail.setToolTip(self.detail.text())
            self._fit_texts()


def _wrapped_height(text: str, font: QFont, width: int) -> int:
    return QFontMetrics(font).boundingRect(QRect(0, 0, width, 0), Qt.TextFlag.TextWordWrap, text).height()


class FilmScreen(QWidget):
    """Follows a playback. A picture that does not show the whole design has links above it."""

    def __init__(self, context: AppContext, playback: Playback, beside: QWidget) -> None:
        """Build the screen, with the widget ``beside`` to the right of the picture."""
        super().__init__()
        self._context = context
        self._playback = playback
        self.canvas = CanvasView(context.ink)
        self.canvas.fits_up_to, self.canvas.fit_margin = _MAX_ZOOM, _FIT_MARGIN
        self.canvas.canvas.far_scale = _FAR_SCALE
        self.canvas.setAccessibleName(context.text(msg("Simulation diagram")))
        self.canvas.show_grid(shown=False)
        self.caption = CaptionBar(context)
        self._scale = 0.0
        self.status_link = link_button(context, msg("Show cluster status"))
        self.whole_design = link_button(context, _WHOLE_DESIGN, self._switch_picture)
        links = row(STRETCH, self.status_link, self.whole_design, margins=(PADDING, 4, PADDING, 0), spacing=PADDING)
        self._links = container(links, "pictureLinks")
        self._links.setStyleSheet(
            f"#pictureLinks {{ background: #{context.ink[Role.CANVAS]}; }} QPushButton {{ padding: 0 2px; }}"
        )
        picture = column(self._links, grows(self.canvas), spacing=0)
        self.setLayout(column(grows(row(grows(picture), beside, spacing=1)), self.caption, spacing=0))
        playback.moved.connect(self._show_frame)
        self._fitted: tuple[Film, QSize, Film] | None = None
        self._on_whole_design: tuple[Film, Film] | None = None
        """The film for which the user has asked for the whole design, and its copy that shows it."""
        self._finale: tuple[Scene, Scene] | None = None
        """The film's closing comparison, and the same as it is shown."""
        self.canvas.resized.connect(self._show_frame)
        context.preferences.changed.connect(self._on_preference_changed)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._scale_texts()

    def _scale_texts(self) -> None:
        scale = max(1.0, min(self.width() / _USUAL_STAGE.width(), self.height() / _USUAL_STAGE.height()))
        scale = round(min(scale, _MOST_SCALE), 1)
        if scale != self._scale:
            self._scale = scale
            self.caption.set_scale(scale)

    def still(self) -> tuple[Scene, Rect] | None:
        """Return the frame shown, with its caption, and the area that it covers; None without a film."""
        film, cue = self._shown_film(), self._playback.cue
        if film is None:
            return None
        film = film.for_slide()
        return film.captioned(cue, reduced_motion=self._context.preferences.reduced_motion), film.captioned_bounds

    def _shown_film(self) -> Film | None:
        if self._on_whole_design is not None and self._on_whole_design[0] is not self._playback.film:
            self._on_whole_design = None
        return self._playback.film if self._on_whole_design is None else self._on_whole_design[1]

    def _switch_picture(self) -> None:
        film = self._playback.film
        is_close_up = self._on_whole_design is None
        self._on_whole_design = (film, film.on_whole_design()) if film is not None and is_close_up else None
        self._show_frame()
        self.canvas.fit()

    def _show_frame(self) -> None:
        film, cue = self._shown_film(), self._playback.cue
        if film is not None:
            is_switched = film is not self._playback.film
            self.whole_design.setText(self._context.text(_CLOSE_UP if is_switched else _WHOLE_DESIGN))
            self._links.setVisible(is_switched or not film.shows_whole_design)
            self.status_link.setVisible(film.script.is_closeup)
            self.canvas.fit_margin = _CLOSE_UP_MARGIN if film.is_closeup else _FIT_MARGIN
            self._show_clocks(film, cue)
            film = self._fitting(film)
            if self.canvas.extent != film.bounds:
                self.canvas.extent = film.bounds
                if self.canvas.view_state is None:
                    self.canvas.fit()
            self.canvas.show_scene(self._frame_of(film, cue))
            self.caption.show_beat(film.beats[cue.beat], film.beats, is_compact=film.script.is_closeup)

    def _frame_of(self, film: Film, cue: Cue) -> Scene:
        frame = film.frame(cue, reduced_motion=self._context.preferences.reduced_motion)
        if film.beats[cue.beat].kind is not BeatKind.CLOSING or frame is not film.finale:
            return frame
        if self._finale is None or self._finale[0] is not frame:
            self._finale = frame, with_node_tray(film, frame)
        return self._finale[1]

    def _show_clocks(self, film: Film, cue: Cue) -> None:
        """Show the clocks, except with a close-up, which draws its own."""
        self.caption.show_clocks(() if film.is_closeup else clock_readings(film.timeline, cue.step, cue.time_us))

    def _fitting(self, film: Film) -> Film:
        """Return the film composed for the size of the canvas."""
        size = self.canvas.viewport().size()
        if self._fitted is None or self._fitted[:2] != (film, size):
            width, height = size.width() - 2 * _FIT_MARGIN, size.height() - 2 * _FIT_MARGIN
            self._fitted = film, size, film.fitted(width, height, has_status=False)
        return self._fitted[2]

    def _on_preference_changed(self, name: str) -> None:
        if name == "reduced_motion":
            self._playback.set_reduced_motion(self._context.preferences.reduced_motion)
            self._show_frame()
