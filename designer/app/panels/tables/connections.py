"""The Connections panel: a keyboard-accessible table of links, VM placements and LUN attachments."""

from collections.abc import Iterator

from PySide6.QtCore import QEvent, QSignalBlocker, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QComboBox, QHeaderView, QLabel, QSizePolicy, QTableView, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.layouts import STRETCH, column, extend, grows, row
from designer.app.panels.tables.connection_rows import ConnectionModel
from designer.app.panels.tables.end_choice import EndChoice
from designer.app.services.context import AppContext
from designer.app.widgets.item_views import set_up_for_reading
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import label_for, push_button
from designer.base.texts import Message, msg, msg_in
from designer.editing.commands.connections import AttachLun, Connect, DetachLun, Disconnect
from designer.editing.commands.properties import MoveVms
from designer.editing.support.allowed_connections import link_kind
from designer.editing.support.allowed_connections import refusal as joining_refusal
from designer.editing.undo.command import Command
from designer.model.array import LunPair
from designer.model.design import Design, Element
from designer.model.workload import VirtualMachine

_DISCONNECT_KEYS = (Qt.Key.Key_Delete, Qt.Key.Key_Backspace)
_WIDEST_CHOICE = 280


class ConnectionsPanel(QWidget):
    """Lists the connections of the selection, or all if nothing is selected."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._offered: Design | None = None
        """The design from which the “From” list was filled."""
        self._selected: str | None = None
        """The element selected since the last refresh; it becomes the “From” end."""
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self._is_filling = False
        self.joints = ConnectionModel(context, self)
        self.table = _Table(self)
        self._set_up_table()
        self.first, self.second = EndChoice(context), EndChoice(context)
        self.join = push_button(context, msg_in("action", "Connect"), self.connect_pair)
        self.part = push_button(context, msg_in("action", "Disconnect"), self.disconnect_chosen)
        line = row(margins=(8, 4), spacing=8)
        for label, box in ((msg("From"), self.first), (msg_in("connection", "To"), self.second)):
            box.setMaximumWidth(_WIDEST_CHOICE)
            extend(line, label_for(box, QLabel(context.text(label))), grows(box, 3))
        extend(line, self.join, STRETCH, self.part)
        self.setLayout(column(line, grows(self.table), spacing=0))
        self.first.currentIndexChanged.connect(self._fill_second)
        self.second.currentIndexChanged.connect(self._update_connect_button)
        self._when_seen = LazyRefresh(self)
        self._connect_signals()
        self._on_selection_changed(controller.selection)

    def refresh(self) -> None:
        design = self._controller.design
        self._is_filling = True
        self.joints.show(design, self._controller.selection)
        self._is_filling = False
        self._fill_first(design)
        self._update_disconnect_button()

    def connect_pair(self) -> None:
        command = self._command()
        if command is not None:
            self._controller.run(command)

    def disconnect_chosen(self) -> None:
        command = self._disconnect_command()
        if command is not None:
            self._controller.run(command)

    # Internals

    def _connect_signals(self) -> None:
        controller = self._controller
        self.table.selectionModel().selectionChanged.connect(self._publish_selection)
        self.table.selectionModel().selectionChanged.connect(self._update_disconnect_button)
        self._when_seen.due.connect(self.refresh)
        controller.document_changed.connect(self._on_document_changed)
        for signal in (controller.document_opened, controller.design_shown):
            signal.connect(self._when_seen.ask)
        controller.selection_changed.connect(self._on_selection_changed)

    def _disconnect_command(self) -> Command | None:
        """Return the command that disconnects the current row; None without a row, or for a VM's node."""
        design, ids = self._controller.design, self._chosen_ids
        if design is None or not ids:
            return None
        if len(ids) == 1:
            return Disconnect(design.id, ids)
        return DetachLun(design.id, *ids) if isinstance(design.find(ids[1]), LunPair) else None

    @property
    def _chosen_ids(self) -> tuple[str, ...]:
        return self.joints.ids_at(self.table.currentIndex().row())

    def _update_disconnect_button(self) -> None:
        self.part.setEnabled(self._disconnect_command() is not None)

    def _fill_first(self, design: Design | None) -> None:
        kept = self.first.currentData()
        with QSignalBlocker(self.first):
            if design is not self._offered:
                self._offered = design
                self.first.offer(design, () if design is None else ((end, None) for end in _first_ends(design)))
            places = (self.first.findData(end_id) for end_id in (self._selected, kept) if end_id is not None)
            self.first.setCurrentIndex(next((place for place in places if place >= 0), 0))
        self._selected = None
        self._fill_second()

    def _fill_second(self) -> None:
        """Fill the “To” list; ends that cannot be connected are disabled, with the reason as tooltip."""
        design = self._controller.design
        kept, first = self.second.currentData(), self._end(self.first)
        with QSignalBlocker(self.second):
            self.second.offer(design, () if design is None or first is None else _second_ends(design, first))
            places = (self.second.findData(kept), *range(self.second.count()))
            self.second.setCurrentIndex(next(filter(self.second.is_free, places), -1))
        self._update_connect_button()

    def _update_connect_button(self) -> None:
        self.join.setEnabled(self._command() is not None)

    def _command(self) -> Command | None:
        design, first, second = self._controller.design, self._end(self.first), self._end(self.second)
        if design is None or first is None or second is None or not self.second.is_free(self.second.currentIndex()):
            return None
        if isinstance(first, VirtualMachine):
            if isinstance(second, LunPair):
                return AttachLun(design.id, first.id, second.id)
            return MoveVms(design.id, (first.id,), second.id)
        return Connect(design.id, first.id, second.id)

    def _end(self, box: QComboBox) -> Element | None:
        design = self._controller.design
        return None if design is None else design.find(str(box.currentData() or ""))

    def _on_document_changed(self, change: DocumentChange) -> None:
        if change.alters(self._controller.design_id):
            self._when_seen.ask()

    def _on_selection_changed(self, chosen: tuple[str, ...]) -> None:
        if self.table.hasFocus():
            return
        self._selected = chosen[-1] if chosen else None
        self._when_seen.ask()

    def _publish_selection(self) -> None:
        if not self._is_filling and self.table.hasFocus() and self._chosen_ids:
            self._controller.select(self._chosen_ids)

    def _set_up_table(self) -> None:
        self.table.setModel(self.joints)
        self.table.setAccessibleName(self._context.text(msg("Connections")))
        self.table.setFont(interface_font(9.0))
        self.table.setShowGrid(False)
        self.table.verticalHeader().setDefaultSectionSize(24)
        set_up_for_reading(self.table)
        self.table.setTabKeyNavigation(False)
        self.table.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Stretch)


class _Table(QTableView):
    """Disconnects the current row on Delete."""

    def __init__(self, panel: ConnectionsPanel) -> None:
        super().__init__(panel)
        self._panel = panel
        self.setObjectName("connections-table")

    def event(self, event: QEvent) -> bool:
        """Override the window's Delete shortcut, which would delete both selected ends."""
        if (
            event.type() is QEvent.Type.ShortcutOverride
            and isinstance(event, QKeyEvent)
            and event.key() in _DISCONNECT_KEYS
        ):
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in _DISCONNECT_KEYS:
            self._panel.disconnect_chosen()
            return
        super().keyPressEvent(event)


def _first_ends(design: Design) -> tuple[Element, ...]:
    witness = () if design.witness is None else (design.witness,)
    return (*design.sites, *design.nodes, *design.arrays, *design.vms, *witness)


def _second_ends(design: Design, first: Element) -> Iterator[tuple[Element, Message | None]]:
    """Yield the elements of a type that can connect to ``first``, each with the reason if it cannot."""
    if isinstance(first, VirtualMachine):
        joined = dict.fromkeys((first.node, *first.luns), msg("Already connected."))
        ends: tuple[Element, ...] = (*design.nodes, *design.luns)
        return ((end, joined.get(end.id)) for end in ends)
    others = (end for end in (*_first_ends(design), *design.notes) if end is not first)
    return ((end, joining_refusal(design, first.id, end.id)) for end in others if link_kind(first, end) is not None)
