"""The switch between the overview and the network and storage views."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QPushButton

from designer.app.canvas.picture_view import PictureView
from designer.app.commands.actions import ActionSet
from designer.app.commands.segments import ActionSegments
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.model.view import View

_GAP = 8


class ViewSwitch(ActionSegments):
    """Lies in the top left corner of the canvas."""

    def __init__(self, context: AppContext, actions: ActionSet, canvas: PictureView) -> None:
        super().__init__({f"view:{view.value}": actions.action(f"view.{view.value}") for view in View}, canvas)
        self._canvas = canvas
        self.setAccessibleName(context.text(msg("Diagram view")))
        self.setCursor(Qt.CursorShape.ArrowCursor)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.setStyleSheet("QPushButton { padding: 2px 10px; }")
        for button in self.findChildren(QPushButton):
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # Tab walks the elements; the actions have shortcuts
        canvas.resized.connect(self._reposition)

    def _reposition(self) -> None:
        self.move(self._canvas.viewport().pos() + QPoint(_GAP, _GAP))
