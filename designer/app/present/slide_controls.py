"""The buttons over a slide. They appear when the mouse moves, and fade once it rests."""

from PySide6.QtCore import QPropertyAnimation, Qt, QTimer, Signal
from PySide6.QtWidgets import QFrame, QGraphicsOpacityEffect, QToolButton, QWidget

from designer.app.layouts import container, row
from designer.app.present.film_player import SlideFilmPlayer
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, icon_button, plain_label, separator, show_or_hide
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role

_SHOWN_MS, _SHOWN_WITH_HINT_MS, _FADE_MS = 2500, 6000, 400
_PLAY, _PAUSE = msg("Play the film (P)"), msg("Pause the film (P)")


class FadingPanel(QFrame):
    """A card of buttons that fades, unless the mouse or the keyboard is in it."""

    faded = Signal()

    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self.setObjectName("card")
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)  # a click beside a button turns no slide
        self._opacity = QGraphicsOpacityEffect(self)
        self.setGraphicsEffect(self._opacity)
        self._fade = QPropertyAnimation(self._opacity, b"opacity", self)
        self._fade.setDuration(0 if context.preferences.reduced_motion else _FADE_MS)
        self._fade.setEndValue(0.0)
        self._fade.finished.connect(self.dismiss)
        self._rest = QTimer(self, singleShot=True)
        self._rest.timeout.connect(self._fade_unless_used)
        self.hide()

    def reveal(self, *, with_hint: bool) -> None:
        self._fade.stop()
        self._opacity.setOpacity(1.0)
        self.show()
        self.raise_()
        self._rest.start(_SHOWN_WITH_HINT_MS if with_hint else _SHOWN_MS)

    def dismiss(self) -> None:
        self._rest.stop()
        self.hide()
        self.faded.emit()

    def _fade_unless_used(self) -> None:
        has_focus = any(button.hasFocus() for button in self.findChildren(QToolButton))
        if self.underMouse() or has_focus:
            self._rest.start()
        else:
            self._fade.start()


class SlideControls(FadingPanel):
    """Turns the slides, controls a film where there is one, and has room for one line of help."""

    def __init__(self, context: AppContext, player: SlideFilmPlayer, parent: QWidget) -> None:
        super().__init__(context, parent)
        self._context = context
        self._player = player
        self.back = slide_button(context, "chevron-left", msg("Previous slide (Page Up)"))
        self.forward = slide_button(context, "chevron-right", msg("Next slide (Page Down)"))
        self.leave = slide_button(context, "x", msg("End the presentation (Esc)"))
        self.hint = plain_label(context, "", role=Role.DIM)
        self.hint.setContentsMargins(2 * UNIT, 0, 2 * UNIT, 0)
        self.film_buttons = self._build_film_buttons()
        line = separator(context, vertical=True)
        parts = (self.back, self.forward, self.film_buttons, self.hint, line, self.leave)
        self.setLayout(row(*parts, margins=UNIT, spacing=UNIT))
        player.playing_changed.connect(self._name_play_button)

    def show_for_slide(self, *, has_film: bool, hint: Message | None) -> None:
        self.film_buttons.setVisible(has_film)
        show_or_hide(self.hint, self._context.text(hint or ""))
        self.adjustSize()

    def _build_film_buttons(self) -> QWidget:
        context, player = self._context, self._player
        replay = slide_button(context, "player-skip-back", msg("Replay the film (R)"))
        replay.clicked.connect(player.replay)
        step_back = slide_button(context, "arrow-left", msg("Previous step of the film (Shift+Left)"))
        step_back.clicked.connect(player.previous_beat)
        self.play = slide_button(context, "player-play", _PLAY)
        self.play.clicked.connect(player.toggle)
        step_on = slide_button(context, "arrow-right", msg("Next step of the film (Shift+Right)"))
        step_on.clicked.connect(player.next_beat)
        return container(row(separator(context, vertical=True), replay, step_back, self.play, step_on, spacing=UNIT))

    def _name_play_button(self) -> None:
        icon, name = ("player-pause", _PAUSE) if self._player.is_playing else ("player-play", _PLAY)
        self.play.setIcon(self._context.icon(icon))
        self.play.setToolTip(self._context.text(name))
        self.play.setAccessibleName(self.play.toolTip())


def slide_button(context: AppContext, icon: str, name: Message) -> QToolButton:
    """Create a button that a click does not focus, so that Space and the arrows still turn the slides."""
    button = icon_button(context, icon, name)
    button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
    return button
