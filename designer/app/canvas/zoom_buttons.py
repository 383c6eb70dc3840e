"""The buttons that zoom and fit the diagram."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QToolButton, QWidget

from designer.app.canvas.picture_view import PictureView
from designer.app.commands.actions import ActionSet
from designer.app.layouts import row

_ACTIONS = "view.zoom_out", "view.zoom_in", "view.fit"
_GAP, _BUTTON = 8, 28


class ZoomButtons(QWidget):
    """Lies in the top right corner of the canvas, opposite the view switch."""

    def __init__(self, actions: ActionSet, canvas: PictureView) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self.setObjectName("zoom-buttons")
        self.setCursor(Qt.CursorShape.ArrowCursor)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        line = row(spacing=0)
        self.setLayout(line)
        for action in map(actions.action, _ACTIONS):
            button = QToolButton()
            button.setDefaultAction(action)
            button.setAccessibleName(action.iconText())
            button.setFixedSize(_BUTTON, _BUTTON)
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # Tab walks the elements; the actions have shortcuts
            line.addWidget(button)
        self.adjustSize()
        canvas.resized.connect(self._reposition)

    def _reposition(self) -> None:
        self.move(self._canvas.viewport().geometry().topRight() + QPoint(-_GAP - self.width(), _GAP))
