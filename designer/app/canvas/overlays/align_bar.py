"""Floating toolbar shown while several elements are selected: align, distribute, lock."""

from collections.abc import Iterable

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame, QToolButton

from designer.app.commands.actions import ActionSet
from designer.app.commands.mnemonics import MnemonicMenu
from designer.app.layouts import row
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.base.texts import msg

_BUTTONS = (
    ("arrange.left", "arrange.centre", "arrange.right"),
    ("arrange.top", "arrange.middle", "arrange.bottom"),
    ("arrange.across", "arrange.down"),
    ("arrange.lock",),
)
_MORE = ("arrange.into_site", "edit.copy_picture")
_GAP = 10
_SIZE = 30


class AlignBar(QFrame):
    """Sits at an edge of the canvas, avoiding the symbols. Like the other controls, it lies above the viewport."""

    def __init__(self, context: AppContext, actions: ActionSet, canvas: QAbstractScrollArea) -> None:
        super().__init__(canvas)
        self._viewport = canvas.viewport()
        self.setObjectName("popup")
        self.setAccessibleName(context.text(msg("Align and distribute")))
        self.setCursor(Qt.CursorShape.ArrowCursor)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        line = row(margins=(4, 3), spacing=1)
        self.setLayout(line)
        for group in _BUTTONS:
            if line.count():
                line.addSpacing(8)
            for action_id in group:
                button = self._button()
                button.setDefaultAction(actions.action(action_id))
                button.setAccessibleName(actions.action(action_id).iconText())
                line.addWidget(button)
        line.addSpacing(8)
        more = self._button()
        more.setIcon(context.icon("dots"))
        more.setToolTip(context.text(msg("More arrange options")))
        more.setAccessibleName(more.toolTip())
        more.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        more.setStyleSheet("QToolButton::menu-indicator { image: none; }")
        menu = MnemonicMenu("", more)
        menu.addActions([actions.action(action_id) for action_id in _MORE])
        more.setMenu(menu)
        line.addWidget(more)
        self._obstacles: tuple[QRect, ...] = ()
        self.hide()

    def avoid_overlap(self, taken: Iterable[QRect]) -> None:
        """Move the bar to where it covers the least of these rectangles."""
        self._obstacles = tuple(taken)
        self.reposition()

    def showEvent(self, event: QShowEvent) -> None:
        self.reposition()

    def reposition(self) -> None:
        """Move to the least obstructive of: top centre, top right, top left, bottom centre."""
        self.adjustSize()
        area = self._viewport.rect()
        middle, right = (area.width() - self.width()) // 2, area.width() - self.width() - _GAP
        low = area.height() - self.height() - _GAP
        spots = ((middle, _GAP), (right, _GAP), (_GAP, _GAP), (middle, low))
        self.move(*min(((max(0, x), max(0, y)) for x, y in spots), key=self._overlap_at))

    def _overlap_at(self, spot: tuple[int, int]) -> int:
        """Return how many pixels of the obstacles the bar would cover at this position."""
        own = QRect(*spot, self.width(), self.height())
        hidden = (own.intersected(obstacle) for obstacle in self._obstacles)
        return sum(overlap.width() * overlap.height() for overlap in hidden if overlap.isValid())

    def _button(self) -> QToolButton:
        button = QToolButton(self)
        button.setAutoRaise(True)
        button.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        button.setFixedSize(_SIZE, _SIZE)
        button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        return button
