"""The page that lists the detected services and selects those to configure."""

from collections.abc import Collection
from copy import replace

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtWidgets import QTreeWidget, QTreeWidgetItem

from designer.app.dialogs.enabler_wizard.page import ColumnShares, EnablerPage, names
from designer.app.layouts import STRETCH, extend, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import plain_label
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.cluster_enabler.draft import EnablerDraft
from designer.editing.cluster_enabler.services import Service, detect_services
from designer.model.labels.choice_labels import name_of_choice

_ID = Qt.ItemDataRole.UserRole


class ServicesPage(EnablerPage):
    def __init__(self, context: AppContext, draft: EnablerDraft) -> None:
        intro = msg(
            "Select the VMs and other clustered roles that must be able to run at both sites. The wizard changes only "
            "those."
        )
        super().__init__(context, draft, intro)
        self.services = QTreeWidget()
        self.services.setAccessibleName(context.text(msg("Detected services")))
        self.services.setRootIsDecorated(False)
        self.services.setUniformRowHeights(True)
        headings = (msg("Service"), msg("Type"), msg("Server"), msg("LUNs"), msg("State"))
        self.services.setHeaderLabels([context.text(heading) for heading in headings])
        head = self.services.header()
        head.setStyleSheet("QHeaderView::section { padding-left: 6px; }")
        ColumnShares(self.services, head, (5, 5, 3, 5, 6))
        self.select_all, self.select_none = self._button(msg("Select all")), self._button(msg("Select none"))
        self.count = plain_label(context, "", role=Role.DIM)
        extend(self.column, grows(self.services), row(self.select_all, self.select_none, STRETCH, self.count))
        self.services.itemChanged.connect(self._toggle)
        self.select_all.clicked.connect(self._select_all)
        self.select_none.clicked.connect(self._select_none)
        self.first_control = self.services

    def _refresh(self) -> None:
        design, services = self._draft.design, detect_services(self._draft.design)
        selected = {choice.vm for choice in self._draft.selected}
        with QSignalBlocker(self.services):
            if self.services.topLevelItemCount() != len(services):
                self.services.clear()
            for place, service in enumerate(services):
                item = self.services.topLevelItem(place) or QTreeWidgetItem(self.services)
                state, role = _state(service, is_selected=service.vm in selected)
                kind = name_of_choice(design.vm(service.vm).kind)
                texts = (service.name, kind, design.name_of(service.node), names(design, service.luns), state)
                for column, text in enumerate(map(self._context.text, texts)):
                    item.setText(column, text)
                    item.setToolTip(column, text)
                item.setForeground(len(texts) - 1, self._context.colour(role))
                item.setData(0, _ID, service.vm)
                item.setCheckState(0, Qt.CheckState.Checked if service.vm in selected else Qt.CheckState.Unchecked)
        count = msg("Selected: {selected} of {total}", selected=len(selected), total=len(services))
        self.count.setText(self._context.text(count if services else msg("The cluster has no services yet.")))

    def _toggle(self, item: QTreeWidgetItem) -> None:
        self._select({item.data(0, _ID)}, selected=item.checkState(0) is Qt.CheckState.Checked)

    def _select_all(self) -> None:
        self._select({vm.id for vm in self._draft.design.vms}, selected=True)

    def _select_none(self) -> None:
        self._select({vm.id for vm in self._draft.design.vms}, selected=False)

    def _select(self, vm_ids: Collection[str], *, selected: bool) -> None:
        self.changed.emit(self._draft.with_groups(vm_ids, lambda old: replace(old, selected=selected)))


def _state(service: Service, *, is_selected: bool) -> tuple[Message, Role]:
    if service.configured:
        return msg("Already configured"), Role.ONLINE
    if is_selected:
        return msg("Will be configured") if service.clustered else msg("Will get a new group"), Role.PRIMARY
    return msg("Not configured") if service.clustered else msg("Not clustered"), Role.DIM
