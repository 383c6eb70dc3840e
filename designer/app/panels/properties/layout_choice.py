"""The network layout and the SAN among the cluster's settings."""

from collections.abc import Iterable

from PySide6.QtWidgets import QLabel, QWidget

from designer.app.cluster_setup.own_disks import has_only_own_disks
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.parts import hint_label, label_for, styled_label
from designer.base.texts import Message
from designer.editing.commands.network import SetNetworkLayout, SetSan
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.labels.network_help import LAYOUT_MEANINGS, layout_meaning, layout_name
from designer.model.link import SanProtocol
from designer.planning.network.san import iscsi_misfit
from designer.planning.platforms import platform_of

_LAYOUTS, _SANS = tuple(LAYOUT_MEANINGS), tuple(SanProtocol)


class LayoutChoice(QWidget):
    """A combo box above a line that explains the chosen layout, and one for the SAN if the product has iSCSI."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        label, self.box = self._field("network_layout", map(layout_name, _LAYOUTS))
        self.box.activated.connect(self._choose)
        self._san_label, self.san = self._field("san", map(name_of_choice, _SANS))
        self._san_label.setContentsMargins(0, 6, 0, 0)
        self.san.activated.connect(self._choose_san)
        self.meaning = hint_label(context)
        self.setLayout(
            column(label, self.box, self.meaning, self._san_label, self.san, margins=(0, 0, 0, 6), spacing=2)
        )

    def show_design(self, design: Design) -> None:
        self.box.setCurrentIndex(_LAYOUTS.index(design.network_layout))
        has_san = not has_only_own_disks(design)
        meaning = layout_meaning(design.network_layout, on_iscsi=has_san and design.uses_iscsi)
        self.meaning.setText(self._context.text(meaning))
        self.box.setAccessibleDescription(self.meaning.text())
        self.san.setCurrentIndex(_SANS.index(design.san))
        for part in (self._san_label, self.san):
            part.setVisible(has_san and iscsi_misfit(platform_of(design).product) is None)

    def _field(self, name: str, entries: Iterable[Message | str]) -> tuple[QLabel, ChoiceBox]:
        box = ChoiceBox()
        label = label_for(box, styled_label(self._context.text(field_label(name)), role="field"))
        box.addItems([self._context.text(entry) for entry in entries])
        return label, box

    def _choose_san(self, index: int) -> None:
        design = self._controller.design
        if design is not None and not self._controller.run(SetSan(design.id, _SANS[index])):
            self.show_design(design)

    def _choose(self, index: int) -> None:
        """Ignore a choice of the current layout, which would undo the adjusted ports."""
        design = self._controller.design
        if design is None or _LAYOUTS[index] is design.network_layout:
            return
        if not self._controller.run(SetNetworkLayout(design.id, _LAYOUTS[index])):
            self.show_design(design)
