"""Empty state of the canvas: buttons to get started in an empty variant or a project without variants."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QLabel, QWidget

from designer.app.commands.actions import SPECS, ActionSet
from designer.app.layouts import STRETCH, aligned, column, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import push_button, restyle
from designer.base.texts import msg

_BELOW_VIEW_BUTTONS = 48


class EmptyCanvas(QWidget):
    """Placeholder on the canvas while there is nothing to draw."""

    wizard_asked = Signal()

    def __init__(self, context: AppContext, actions: ActionSet, parent: QWidget) -> None:
        super().__init__(parent)
        self._context = context
        self._has_variant = True
        self.title, self._hint = QLabel(), QLabel()
        self.title.setProperty("role", "title")
        self._hint.setProperty("role", "dim")
        self.wizard = push_button(context, msg("New cluster wizard…"), self.wizard_asked)
        self.inventory = push_button(context, SPECS["file.import"].text, partial(actions.trigger, "file.import"))
        head = (aligned(label, Qt.AlignmentFlag.AlignHCenter) for label in (self.title, self._hint))
        buttons = row(STRETCH, self.wizard, self.inventory, STRETCH, spacing=8)
        self.setLayout(column(*head, buttons, spacing=6))
        self.hide()

    def show_hints(self, *, variant: bool) -> None:
        """Show the hints for an empty variant or, if ``variant`` is False, for a project without variants."""
        if variant:
            title = msg("This variant is empty")
            hint = msg("To start drawing, click the dashed outline, press Insert, or drag an element from the left.")
        else:
            title = msg("This project has no variants")
            hint = msg("Add one, or use Undo to restore a removed variant.")
        self.title.setText(self._context.text(title))
        self._hint.setText(self._context.text(hint))
        self._has_variant = variant
        restyle(self.wizard, "kind", None if variant else "primary")
        self.reposition()

    def showEvent(self, event: QShowEvent) -> None:
        self.reposition()

    def reposition(self) -> None:
        """Centre the widget in its parent, or above the outline of the first site."""
        parent = self.parentWidget()
        if parent is not None:
            self.adjustSize()
            top = _BELOW_VIEW_BUTTONS if self._has_variant else (parent.height() - self.height()) // 2
            self.move((parent.width() - self.width()) // 2, top)
