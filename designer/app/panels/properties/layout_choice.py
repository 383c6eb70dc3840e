"""The network layout among the cluster's settings."""

from PySide6.QtWidgets import QLabel, QVBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.parts import plain_label
from designer.drawing.graphics.ink import Role
from designer.editing.commands.network import SetNetworkLayout
from designer.help.field_labels import field_label
from designer.help.network_help import LAYOUT_MEANINGS, layout_name
from designer.model.design import Design

_LAYOUTS = tuple(LAYOUT_MEANINGS)


class LayoutChoice(QWidget):
    """A combo box above a line that explains the chosen layout."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        label = QLabel(context.text(field_label("network_layout")))
        label.setProperty("role", "field")
        self.box = ChoiceBox()
        self.box.setAccessibleName(label.text())
        self.box.addItems([context.text(layout_name(layout)) for layout in _LAYOUTS])
        self.box.activated.connect(self._choose)
        label.setBuddy(self.box)
        self.meaning = plain_label(context, "", points=9.0, role=Role.DIM, wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 6)
        column.setSpacing(2)
        for part in (label, self.box, self.meaning):
            column.addWidget(part)

    def show_design(self, design: Design) -> None:
        self.box.setCurrentIndex(_LAYOUTS.index(design.network_layout))
        self.meaning.setText(self._context.text(LAYOUT_MEANINGS[design.network_layout]))
        self.box.setAccessibleDescription(self.meaning.text())

    def _choose(self, index: int) -> None:
        """Ignore a choice of the current layout, which would undo the adjusted ports."""
        design = self._controller.design
        if design is None or _LAYOUTS[index] is design.network_layout:
            return
        if not self._controller.run(SetNetworkLayout(design.id, _LAYOUTS[index])):
            self.show_design(design)
