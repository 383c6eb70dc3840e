"""Empty state of the canvas: buttons to get started in an empty variant or a project without variants."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QLabel, QWidget

from designer.app.commands.actions import SPECS, ActionSet
from designer.app.dialogs.variants.platform_button import PlatformButton
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import FROM_STYLE, STRETCH, aligned, column, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import push_button, restyle
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role


class EmptyCanvas(QWidget):
    """Placeholder centred on the canvas while there is nothing to draw."""

    wizard_asked = Signal()

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, parent: QWidget
    ) -> None:
        super().__init__(parent)
        self._context = context
        self._actions = actions
        picture = QLabel()
        picture.setPixmap(context.icons.pixmap("sitemap", Role.FAINT, 40))
        self.title, self._hint = QLabel(), QLabel()
        self.title.setProperty("role", "title")
        self._hint.setProperty("role", "dim")
        self.site = push_button(context, msg("Insert a site"), partial(self._trigger, "insert.site"), accent=True)
        self.wizard = push_button(context, msg("New cluster wizard…"), self.wizard_asked)
        self.inventory = push_button(context, SPECS["file.import"].text, partial(self._trigger, "file.import"))
        self.platform = PlatformButton(controller, context)
        head = (
            aligned(widget, Qt.AlignmentFlag.AlignHCenter)
            for widget in (picture, self.title, self.platform, self._hint)
        )
        buttons = row(STRETCH, self.site, self.wizard, self.inventory, STRETCH, spacing=8)
        self.setLayout(column(*head, buttons, margins=FROM_STYLE, spacing=10))
        self.hide()

    def show_hints(self, *, variant: bool) -> None:
        """Show the hints for an empty variant or, if ``variant`` is False, for a project without variants."""
        if variant:
            title = msg("This variant is empty")
            hint = msg("Drag an element from the palette, press Insert, or start with one of these options.")
        else:
            title = msg("This project has no variants")
            hint = msg("Add one, or use Undo to restore a removed variant.")
        self.title.setText(self._context.text(title))
        self._hint.setText(self._context.text(hint))
        self.site.setVisible(variant)
        self.platform.setVisible(variant)
        restyle(self.wizard, "kind", None if variant else "primary")
        self.reposition()

    def showEvent(self, event: QShowEvent) -> None:
        self.reposition()

    def reposition(self) -> None:
        """Centre the widget in its parent."""
        parent = self.parentWidget()
        if parent is not None:
            self.adjustSize()
            self.move((parent.width() - self.width()) // 2, (parent.height() - self.height()) // 2)

    def _trigger(self, action_id: str) -> None:
        self._actions.trigger(action_id)
