"""The full-screen window of a presentation, with its keys. The main window stays as it is behind it."""

from collections.abc import Callable
from copy import replace
from functools import partial

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QAction, QCloseEvent, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.canvas.rendering.qt_marks import rect_f
from designer.app.layouts import STRETCH, column, extend, row, stack
from designer.app.present.deck_job import Presentation
from designer.app.present.film_player import SlideFilmPlayer
from designer.app.present.slide_controls import FadingPanel, SlideControls, slide_button
from designer.app.present.slide_view import SlideView
from designer.app.runtime.screens import available_geometry
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.services.icons import IconSet
from designer.app.widgets.parts import UNIT, EmptyState, busy_bar, push_button
from designer.app.widgets.theme import style_apart
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import LIGHT
from designer.film.beat import Beat
from designer.report.slides.deck import COUNTER_BOX, Slide

PREPARING = msg("Preparing the slides")
_KEYS_HINT = msg("Click or →: next  ·  ←: back  ·  O: outline  ·  P: pause animation  ·  B: blank screen  ·  Esc: end")
_END_HINT = msg("This is the last slide. Esc ends the presentation.")
_OUTLINE = msg("Outline of the slides (O)")
_PROGRESS_WIDTH = 240
_OUTLINE_POINTS = 12.0
_OUTLINE_SHARE = 0.7
"""The most of the screen's width that a title in the outline takes."""

_Key = Qt.Key
_FORWARD_KEYS = (_Key.Key_Space, _Key.Key_Return, _Key.Key_Enter, _Key.Key_Right, _Key.Key_Down, _Key.Key_PageDown)
_BACK_KEYS = (_Key.Key_Left, _Key.Key_Up, _Key.Key_PageUp, _Key.Key_Backspace)


class SlideWindow(QWidget):
    """Shows the progress until it is given the slides. It is light in every theme."""

    closed = Signal()

    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Window)
        self._context = replace(context, ink=LIGHT, icons=IconSet(LIGHT))
        self._presentation: Presentation | None = None
        self.index = 0
        self._resumes_film = False
        """Whether the film was playing when the screen was blanked."""
        self._spoken_beat: Beat | None = None
        self.player = SlideFilmPlayer(self, reduced_motion=context.preferences.reduced_motion)
        self.player.moved.connect(self._show_frame)
        self._set_up_window()
        self._build()

    def open_full_screen(self) -> None:
        """Cover the screen that the main window is on."""
        self.setGeometry(available_geometry(self.parentWidget()))
        self.showFullScreen()
        self.activateWindow()
        self.setFocus()

    def show_progress(self, share: float) -> None:
        self.progress.setRange(0, 100)
        self.progress.setValue(round(100 * share))

    def present(self, presentation: Presentation, first: int = 0) -> None:
        self._presentation = presentation
        self._pages.setCurrentWidget(self.view)
        self._show_slide(first)
        self._fill_controls(_KEYS_HINT)
        self._reveal_controls()

    # Slides

    @property
    def _slides(self) -> tuple[Slide, ...]:
        return () if self._presentation is None else self._presentation.deck.slides

    def go_to(self, index: int) -> None:
        """Show a slide, if there is one at this index."""
        self._unblank()
        if 0 <= index < len(self._slides) and index != self.index:
            self._show_slide(index)

    def go_forward(self) -> None:
        """Like a click, this only brings the slide back while the screen is blank."""
        if self.view.is_blank:
            self._unblank()
        elif self.index == len(self._slides) - 1:
            self._fill_controls(_END_HINT)
            self._reveal_controls()
            announce(self.view, self._context.text(_END_HINT))
        else:
            self.go_to(self.index + 1)

    def go_back(self) -> None:
        self.go_to(self.index if self.view.is_blank else self.index - 1)

    def _show_slide(self, index: int) -> None:
        assert self._presentation is not None
        self.index = index
        film = self._slides[index].film
        self.view.show_slide(self._presentation, index)
        self.view.setFocus()
        self.player.start(None if film is None else film.film)
        self._fill_controls(_KEYS_HINT if index == 0 else None)

    def _show_frame(self) -> None:
        cue, beat = self.player.cue, self.player.beat
        assert cue is not None
        assert beat is not None
        self.view.show_frame(cue)
        # The opening would interrupt the slide's own text.
        if beat is not self._spoken_beat and cue.beat > 0:
            announce(self.view, self._context.text(beat.title))
        self._spoken_beat = beat

    def _toggle_blank(self) -> None:
        if self.view.is_blank:
            self._unblank()
            return
        self._resumes_film = self.player.is_playing
        self.player.pause()
        self.view.set_blank(blank=True)
        self.view.setFocus()
        self.controls.dismiss()
        self._corner.dismiss()

    def _unblank(self) -> None:
        if self.view.is_blank:
            self.view.set_blank(blank=False)
            if self._resumes_film:
                self.player.play()

    def _open_outline(self) -> None:
        """List the titles above the counter; the menu takes the arrows, Enter, the digits and Esc."""
        self.outline.clear()
        metrics, room = self.outline.fontMetrics(), int(self.width() * _OUTLINE_SHARE)
        for index, slide in enumerate(self._slides):
            title = metrics.elidedText(slide.headline, Qt.TextElideMode.ElideRight, room).replace("&", "&&")
            entry = self.outline.addAction(f"&{index + 1}   {title}")
            entry.setData(index)
            entry.setCheckable(True)
            entry.setChecked(index == self.index)
        size, corner = self.outline.sizeHint(), self._corner.geometry().topRight()
        self.outline.popup(self.mapToGlobal(corner - QPoint(size.width(), size.height() + UNIT)))
        self.outline.setActiveAction(self.outline.actions()[self.index])

    def _jump(self, entry: QAction) -> None:
        self.go_to(entry.data())

    # Controls

    def _set_up_window(self) -> None:
        self.setObjectName("page")
        self.setWindowTitle(self._context.text(msg("Presentation")))
        self.setWindowModality(Qt.WindowModality.ApplicationModal)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setMouseTracking(True)
        style_apart(self, LIGHT)

    def _build(self) -> None:
        context = self._context
        self.progress = busy_bar()
        self.progress.setFixedWidth(_PROGRESS_WIDTH)
        self.progress.setAccessibleName(context.text(msg("Progress")))
        cancel = push_button(context, msg_in("action", "Cancel"), self.close)
        cancel.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        waiting = EmptyState(context, "hourglass", msg("{task}…", task=PREPARING))
        extend(waiting.buttons, STRETCH, self.progress, cancel, STRETCH)
        self.view = SlideView(context)
        self._pages = stack(waiting, self.view)
        self._pages.setMouseTracking(True)
        self.setLayout(column(self._pages))

        self.controls = SlideControls(context, self.player, self)
        self.controls.back.clicked.connect(self.go_back)
        self.controls.forward.clicked.connect(self.go_forward)
        self.controls.leave.clicked.connect(self.close)
        self.controls.faded.connect(self._hide_pointer)

        self.outline = QMenu(self)
        self.outline.setAccessibleName(context.text(_OUTLINE))
        self.outline.setFont(interface_font(_OUTLINE_POINTS))
        self.outline.setAttribute(Qt.WidgetAttribute.WA_NoMouseReplay)  # a click beside it turns no slide
        self.outline.triggered.connect(self._jump)
        self.outline_button = slide_button(context, "list", _OUTLINE)
        self.outline_button.clicked.connect(self._open_outline)
        self._corner = FadingPanel(context, self)
        self._corner.setLayout(row(self.outline_button, margins=UNIT))

    def _fill_controls(self, hint: Message | None) -> None:
        self.controls.show_for_slide(has_film=self._slides[self.index].film is not None, hint=hint)
        self._place_controls()

    def _place_controls(self) -> None:
        """Put both panels on the footer's line: the controls in the middle, the outline's button after the counter."""
        counter = self.view.from_slide.mapRect(rect_f(COUNTER_BOX)).toRect()
        self._corner.adjustSize()
        top = counter.center().y() - self._corner.height() // 2
        self._corner.move(counter.right() + 2 * UNIT, top)
        self.controls.move((self.width() - self.controls.width()) // 2, top)

    def _reveal_controls(self) -> None:
        if self._slides and not self.view.is_blank:
            self.view.unsetCursor()
            for panel in (self.controls, self._corner):
                panel.reveal(with_hint=bool(self.controls.hint.text()))

    def _hide_pointer(self) -> None:
        self.view.setCursor(Qt.CursorShape.BlankCursor)

    def _command_of(self, event: QKeyEvent) -> Callable[[], None] | None:
        """Return what a key does. F5 and Shift+F5, which a clicker sends to start a show, do nothing."""
        key, player = event.key(), self.player
        # By the text, because a Czech keyboard types its digits with Shift.
        if event.text().isdecimal():
            return partial(self.go_to, int(event.text()) - 1)
        if event.modifiers() & Qt.KeyboardModifier.ShiftModifier and key in {_Key.Key_Left, _Key.Key_Right}:
            return player.previous_beat if key == _Key.Key_Left else player.next_beat
        commands: dict[int, Callable[[], None]] = {
            **dict.fromkeys(_FORWARD_KEYS, self.go_forward),
            **dict.fromkeys(_BACK_KEYS, self.go_back),
            _Key.Key_Home: partial(self.go_to, 0),
            _Key.Key_End: partial(self.go_to, len(self._slides) - 1),
            **dict.fromkeys((_Key.Key_B, _Key.Key_Period), self._toggle_blank),
            **dict.fromkeys((_Key.Key_O, _Key.Key_G), self._open_outline),
            **dict.fromkeys((_Key.Key_P, _Key.Key_K), player.toggle),
            _Key.Key_R: player.replay,
        }
        return commands.get(key)

    # Qt

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == _Key.Key_Escape:
            self.close()
        elif self._slides and (command := self._command_of(event)) is not None:
            command()

    def focusNextPrevChild(self, forward: bool) -> bool:
        """Let Tab reach the controls after they have faded."""
        self._reveal_controls()
        return super().focusNextPrevChild(forward)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        if self._slides and event.button() is Qt.MouseButton.LeftButton:
            self.go_forward()

    def mouseMoveEvent(self, _event: QMouseEvent) -> None:
        self._reveal_controls()

    def resizeEvent(self, _event: QResizeEvent) -> None:
        self._place_controls()

    def closeEvent(self, _event: QCloseEvent) -> None:
        self.player.pause()
        self.closed.emit()
