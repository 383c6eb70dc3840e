"""The menu of an issued version or a stored baseline: restore a variant from it, or remove it."""

from msgspec import Struct
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.editing.commands.comparison import RemoveBaseline, RestoreDesign
from designer.model.design import Design


class DiffSide(Struct, frozen=True):
    """One side of a diff. ``baseline`` is the id of the baseline it comes from, empty for a current variant."""

    key: str
    label: str
    design: Design
    baseline: str = ""


class BaselineMenu(QToolButton):
    """A menu button whose actions apply to the baseline selected beside it."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self._controller = controller
        self._side: DiffSide | None = None
        self.setObjectName("baselineMenu")
        self.setIcon(context.icon("flag"))
        self.setText(context.text(msg("Version")))
        self.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextBesideIcon)
        self.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.setToolTip(context.text(msg("Issue a version under Export, to compare with it later")))
        menu = QMenu(self)
        self.restore = menu.addAction(context.icon("history"), context.text(msg("Restore this variant")), self._restore)
        self.remove = menu.addAction(context.icon("trash"), context.text(msg("Remove this version")), self._remove)
        self.setMenu(menu)
        self.show_side(None)

    def show_side(self, side: DiffSide | None) -> None:
        """Set the side that Restore and Remove apply to; None if no baseline is selected."""
        self._side = side
        for action in (self.restore, self.remove):
            action.setEnabled(side is not None)

    def _restore(self) -> None:
        if self._side is not None:
            self._controller.run(RestoreDesign(self._side.baseline, self._side.design.id))

    def _remove(self) -> None:
        if self._side is not None:
            self._controller.run(RemoveBaseline(self._side.baseline))
