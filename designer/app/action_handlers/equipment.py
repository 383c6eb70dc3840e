"""Adds the palette's Switch and Backup, and tells the user what came of it."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QCursor
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.placer import Placeable, PlannedEntry
from designer.app.canvas.tools.host import Creating
from designer.app.document.document_controller import DocumentController
from designer.app.document.window_part import WindowPart
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice
from designer.base.texts import Message, msg, sentences, with_label
from designer.editing.commands.network import SetNetworkLayout
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.labels.network_help import LAYOUT_MEANINGS, layout_name
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.network.layouts import suitable_layout
lazy from designer.app.modes.requirements.backup_dialog import BackupDialog


class EquipmentHandlers(WindowPart):
    """The first switches come with a network layout, and the backup's repositories with a backup policy."""

    def __init__(
        self, controller: DocumentController, context: AppContext, canvas: DesignCanvas, window: QWidget
    ) -> None:
        super().__init__(controller, context, window)
        self._canvas = canvas
        canvas.host.equipment_placed.connect(self._add)

    def _add(self, placeable: Placeable, command: Creating) -> None:
        design = self._controller.design
        if design is None:
            return
        if placeable.kind is PlannedEntry.BACKUP:
            self._add_backup(design, command)
        elif design.network_layout is None:
            self._offer_layouts(design)
        elif self._canvas.commit_new(command):
            after = self._controller.project.design(design.id)
            self._show_switches(msg("Added {what}.", what=after.name_of(self._controller.selection[0])))

    def _offer_layouts(self, design: Design) -> None:
        """Pop up the network layouts, with the one that suits the design as the default."""
        text, menu = self._context.text, QMenu(self._window)
        menu.setObjectName("network-layouts")
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(text(msg("Choose a network layout. Each site gets two switches."))).setEnabled(False)
        menu.addSeparator()
        for layout in NetworkLayout:
            action = menu.addAction(text(with_label(layout_name(layout), LAYOUT_MEANINGS[layout])))
            action.triggered.connect(partial(self._set_layout, design, layout))
            if layout is suitable_layout(design):
                menu.setDefaultAction(action)
        menu.popup(QCursor.pos())
        menu.setActiveAction(menu.defaultAction())

    def _set_layout(self, design: Design, layout: NetworkLayout) -> None:
        if self._canvas.commit(SetNetworkLayout(design.id, layout)):
            self._show_switches(msg("The servers are now cabled to switches."))

    def _show_switches(self, message: Message) -> None:
        """Announce new switches. The overview draws none, so the network view is opened, and the notice says so."""
        if self._canvas.shown_view is not View.NETWORK:
            self._canvas.show_view(View.NETWORK)
            message = sentences(message, msg("Opened the Network view, where switches are drawn."))
        self._controller.confirm_edit(Notice(message))

    def _add_backup(self, design: Design, command: Creating) -> None:
        """State the usual backup policy, or open the one that the design has."""
        if (policy := design.cluster.requirements.backup) is not None:
            BackupDialog(self._controller, self._context, design.id, policy, parent=self._window).open_once()
        elif self._canvas.commit_new(command):
            after = self._controller.project.design(design.id)
            hint = msg("To edit the policy, click Backup again.")
            self._controller.confirm_edit(Notice(sentences(*_repository_places(after), hint)))


def _repository_places(design: Design) -> Iterator[Message]:
    """Say where the repository is, and where its copy has come."""
    plan = backup_plan(design)
    if plan is None:
        return
    yield msg("The VMs now have a backup in {site}.", site=design.name_of(plan.repository.site or ""))
    if plan.copy is not None and plan.copy.site is not None:
        yield msg("Its copy is in {site}.", site=design.name_of(plan.copy.site))
    elif plan.copy is not None:
        yield msg("Its copy is outside the sites.")
