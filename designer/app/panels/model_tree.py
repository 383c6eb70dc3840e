"""The model tree: all elements, including those without a canvas symbol, with two-way selection."""

from collections import Counter
from collections.abc import Callable, Iterable
from html import escape

from PySide6.QtCore import QEvent, QItemSelectionModel, QMimeData, QPoint, QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QDragMoveEvent, QDropEvent, QHelpEvent, QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QTreeWidget, QTreeWidgetItem, QWidget

from designer.app.commands.removal_keys import holds_elements
from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.formatting.descriptions import SITE_ROLES, icon_of, spoken, tip_of, title_of
from designer.app.layouts import column
from designer.app.panels.tree_drop import drop_of
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.editing.support.lookups import shown_elements
from designer.editing.undo.command import Command
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.site import Site
from designer.model.workload import ResourceGroup

_ID = Qt.ItemDataRole.UserRole
_ROOT = ""
_SECTIONS = {
    "section:storage": msg("Storage"),
    "section:witness": msg("Witness"),
    "section:lines": msg("Links"),
    "section:networks": msg("Networks"),
    "section:switches": msg("Switches"),
    "section:groups": msg("Resource groups"),
    "section:sets": msg("Consistency groups"),
    "section:surroundings": msg("Boxes and arrows"),
    "section:notes": msg("Notes"),
}
_Branches = dict[str, list[str]]
"""The ordered child keys of each parent; parents come before their children."""


class ModelTree(QWidget):
    """Sites with their nodes, VMs, arrays and LUNs; then the witness, links, networks, switches, groups and notes."""

    rename_asked = Signal(str)
    revealed = Signal(object)
    properties_asked = Signal()
    menu_asked = Signal(object)
    insert_asked = Signal()
    """Request to insert an element at the selection."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._items: dict[str, QTreeWidgetItem] = {}
        self._branches: _Branches = {}
        self._expanded = context.settings.expanded["model tree"]
        self._listed: Design | None = None
        """The design that the rows show."""
        self._finding_counts: dict[str, int] = {}
        """The finding count in each row's accessible text; outdated rows are absent."""
        self._is_filling = False
        self._is_selecting = False
        """Whether the selection is being changed in this tree; the current row is then left alone."""
        self.tree = _Tree(self._drop, self._tip)
        holds_elements(self.tree)
        self.tree.setObjectName("model-tree")
        self.tree.setAccessibleName(context.text(msg("Model")))
        self.setLayout(column(self.tree, margins=(4, 4, 4, 0)))
        self.tree.ensurePolished()  # before the first row, which sets the uniform row height
        self.tree.itemSelectionChanged.connect(self._publish_selection)
        self.tree.itemDoubleClicked.connect(self._ask_rename)
        self.tree.itemExpanded.connect(self._remember_expanded)
        self.tree.itemCollapsed.connect(self._remember_expanded)
        self.tree.customContextMenuRequested.connect(self._ask_menu)
        self.tree.entered_key.connect(self._enter)
        self.tree.dropped.connect(self._apply_drop)
        self.tree.insert_key.connect(self.insert_asked)
        self._when_seen = LazyRefresh(self)
        self._when_seen.due.connect(self._sync)
        controller.document_changed.connect(self._on_document_changed)
        for signal in (controller.document_opened, controller.design_shown):
            signal.connect(self._when_seen.ask)
        controller.findings_changed.connect(self._when_seen.ask)
        controller.selection_changed.connect(self._show_selection)
        self._sync()

    def _on_document_changed(self, change: DocumentChange) -> None:
        if change.alters(self._controller.design_id):
            self._when_seen.ask()

    def _sync(self) -> None:
        """Update the rows incrementally, keeping unmoved rows and the scroll position."""
        before, design = self._listed, self._controller.design
        if before is not design:
            self._listed = design
            self._rearrange({} if design is None else _branches(design))
            for element in () if before is None or design is None else _elements_to_relabel(before, design):
                self._set_label(self._items[element.id], element.id)
        self._update_accessible_texts()

    def _rearrange(self, wanted: _Branches) -> None:
        if wanted == self._branches:
            return
        near = _neighbour_ids(self.tree.currentItem())
        self._is_filling = True
        self.tree.selectionModel().clear()
        self._prune(_ROOT, wanted)
        self._branches = wanted
        for head, keys in wanted.items():
            for place, key in enumerate(keys):
                if key not in self._items:
                    self._add(key, self._row(head), place)
        self._is_filling = False
        self._show_selection(self._controller.selection)
        if self.tree.currentItem() is None:
            self._restore_current(near)

    def _prune(self, head: str, wanted: _Branches) -> None:
        """Remove a parent's obsolete children, or all of them if their order has changed."""
        keys, others = self._branches.get(head, ()), wanted.get(head, ())
        staying = set(keys).intersection(others)
        if [key for key in keys if key in staying] != [key for key in others if key in staying]:
            staying.clear()
        for place, key in reversed(list(enumerate(keys))):
            if key in self._branches:
                self._prune(key, wanted if key in staying else {})
            if key not in staying:
                self._row(head).takeChild(place)
                del self._items[key]

    def _row(self, key: str) -> QTreeWidgetItem:
        return self.tree.invisibleRootItem() if key == _ROOT else self._items[key]

    def _restore_current(self, near: tuple[str, ...]) -> None:
        """Make the first surviving row of ``near`` current, without selecting it."""
        item = next((self._items[key] for key in near if key in self._items), None)
        if item is not None:
            self.tree.setCurrentItem(item, 0, QItemSelectionModel.SelectionFlag.NoUpdate)

    def _add(self, key: str, head: QTreeWidgetItem, place: int) -> None:
        assert self._listed is not None
        item = self._items[key] = QTreeWidgetItem()
        item.setData(0, _ID, key)
        if key in _SECTIONS:
            item.setText(0, self._context.text(_SECTIONS[key]))
            item.setFlags(Qt.ItemFlag.ItemIsEnabled)
            item.setForeground(0, self._context.colour(Role.FAINT))
        else:
            self._set_label(item, key)
        head.insertChild(place, item)
        if key in self._branches:
            is_long = key == "section:groups" or isinstance(self._listed.find(key), Array)
            item.setExpanded(self._expanded.get(key, not is_long))

    def _set_label(self, item: QTreeWidgetItem, element_id: str) -> None:
        design = self._listed
        assert design is not None
        element = design.by_id[element_id]
        text = self._context.text(title_of(design, element.id))
        item.setText(0, text)
        role = SITE_ROLES[element.role] if isinstance(element, Site) else Role.DIM
        item.setIcon(0, self._context.icons.icon(icon_of(element), role, role))
        self._finding_counts.pop(element.id, None)

    def _update_accessible_texts(self) -> None:
        design, judgement = self._listed, self._controller.judgement
        if design is None or judgement.is_stale:
            return
        counts = Counter(
            subject for finding in judgement.findings if not finding.waived for subject in set(finding.subjects)
        )
        for element_id, element in design.by_id.items():
            if self._finding_counts.get(element_id) != counts.get(element_id, 0):
                self._finding_counts[element_id] = counts[element_id]
                sentence = spoken(self._context, design, element, judgement)
                self._items[element_id].setData(0, Qt.ItemDataRole.AccessibleTextRole, sentence)

    def _show_selection(self, chosen: tuple[str, ...]) -> None:
        if self._is_filling:
            return
        with QSignalBlocker(self.tree):
            self.tree.clearSelection()
            for element_id in chosen:
                item = self._items.get(element_id)
                if item is not None:
                    item.setSelected(True)
            last = self._items.get(chosen[-1]) if chosen else None
            if last is not None and not self._is_selecting:
                self.tree.setCurrentItem(last)
                for element_id in chosen:
                    if element_id in self._items:
                        self._items[element_id].setSelected(True)
                self.tree.scrollToItem(last)

    def _publish_selection(self) -> None:
        if not self._is_filling:
            ids = [str(item.data(0, _ID)) for item in self.tree.selectedItems()]
            self._is_selecting = True
            self._controller.select(key for key in ids if key not in _SECTIONS)
            self._is_selecting = False

    def _ask_rename(self, item: QTreeWidgetItem) -> None:
        element_id = str(item.data(0, _ID))
        if element_id not in _SECTIONS:
            self.rename_asked.emit(element_id)

    def _drop(self, target_id: str) -> Command | None:
        """Return the command for dropping the selection on the target."""
        design = self._controller.design
        return None if design is None else drop_of(design, self._controller.selection, target_id)

    def _apply_drop(self, target_id: str) -> None:
        command = self._drop(target_id)
        if command is not None:
            self._controller.run(command)

    def _tip(self, key: str) -> str:
        design = self._listed
        element = None if design is None else design.find(key)
        if design is None or element is None:
            return ""
        return tip_of(self._context, design, element, self._controller.judgement)

    def _enter(self) -> None:
        """Toggle a section heading, or reveal an element and focus its properties."""
        item = self.tree.currentItem()
        if item is None:
            return
        key = str(item.data(0, _ID))
        if key in _SECTIONS:
            item.setExpanded(not item.isExpanded())
            return
        self._controller.select(self._controller.selection or (key,))
        self.revealed.emit(self._controller.selection)
        self.properties_asked.emit()

    def _ask_menu(self, position: QPoint) -> None:
        if self.tree.itemAt(position) is not None:
            self.menu_asked.emit(self.tree.viewport().mapToGlobal(position))

    def _remember_expanded(self, item: QTreeWidgetItem) -> None:
        if not self._is_filling:
            self._expanded[str(item.data(0, _ID))] = item.isExpanded()


def _branches(design: Design) -> _Branches:
    """Return the tree's structure. A LUN is listed under the array or pool of its first copy."""
    witness = () if design.witness is None else (design.witness,)
    storage: tuple[Element, ...] = (*design.pools, *design.mediators)
    members = (
        storage,
        witness,
        design.links(),
        design.networks,
        design.switches,
        design.groups,
        design.consistency_groups,
        design.shown_boxes + design.shown_arrows,
        design.notes,
    )
    sections = {key: _ids(listed) for key, listed in zip(_SECTIONS, members, strict=True) if listed}
    branches: _Branches = {_ROOT: [*_ids(design.sites), *sections]}
    for site in design.sites:
        branches[site.id] = _ids((*design.nodes_in(site.id), *design.arrays_in(site.id)))
    for node in design.nodes:
        branches[node.id] = _ids(design.vms_on(node.id))
    branches.update(sections)
    for store in _ids((*design.arrays, *design.pools)):
        branches[store] = _ids(lun for lun in design.luns_on(store) if lun.r1.array == store)
    return branches


def _ids(elements: Iterable[Element]) -> list[str]:
    return [element.id for element in elements]


def _elements_to_relabel(before: Design, after: Design) -> Iterable[Element]:
    """Return the elements whose labels may have changed: edited ones and those that show counts.

    Returns all elements if a site, node or array was renamed, since other labels use those names.
    """
    altered = [element for element in shown_elements(after) if element is not before.by_id.get(element.id, element)]
    renamed = {element.id for element in altered if before.name_of(element.id) != after.name_of(element.id)}
    if any(isinstance(after.by_id[element_id], Site | Node | Array) for element_id in renamed):
        return shown_elements(after)
    # A group's row shows only its name, and adding or removing a node alters every group.
    changed = (element for element in altered if element.id in renamed or not isinstance(element, ResourceGroup))
    hosts = (node for node in after.nodes if len(before.vms_on(node.id)) != len(after.vms_on(node.id)))
    return [*changed, *after.sites, *hosts, *after.arrays, *after.pools, *after.shown_arrows]


def _neighbour_ids(item: QTreeWidgetItem | None) -> tuple[str, ...]:
    """Return the ids of the row, its following siblings, its preceding siblings and its parent, in that order."""
    if item is None:
        return ()
    head = item.parent()
    rows = [item] if head is None else [head.child(place) for place in range(head.childCount())]
    at = rows.index(item)
    neighbours = (*rows[at:], *reversed(rows[:at]), *(() if head is None else (head,)))
    return tuple(str(row.data(0, _ID)) for row in neighbours if row is not None)


class _Tree(QTreeWidget):
    entered_key = Signal()
    dropped = Signal(str)
    """The selection was dropped on the element with this id."""
    insert_key = Signal()

    def __init__(self, drop_command: Callable[[str], Command | None], tip: Callable[[str], str]) -> None:
        """``drop_command`` returns the command for a drop on an element, or None; ``tip`` a row's tooltip."""
        super().__init__()
        self._tip = tip
        self._drop_command = drop_command
        self.setHeaderHidden(True)
        self.setIndentation(14)
        self.setUniformRowHeights(True)
        self.setTextElideMode(Qt.TextElideMode.ElideRight)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        self.setDragDropMode(QAbstractItemView.DragDropMode.DragDrop)
        self.setDefaultDropAction(Qt.DropAction.MoveAction)

    def viewportEvent(self, event: QEvent) -> bool:
        """Build a row's tooltip on demand."""
        if isinstance(event, QHelpEvent) and (item := self.itemAt(event.pos())) is not None:
            text = self._tip(str(item.data(0, _ID)))
            item.setToolTip(0, text and f"<p style='white-space:pre'>{escape(text)}</p>")
        return super().viewportEvent(event)

    def supportedDropActions(self) -> Qt.DropAction:
        """Allow copying too, because ``dropEvent`` reports drops as copies."""
        return Qt.DropAction.MoveAction | Qt.DropAction.CopyAction

    def dragMoveEvent(self, event: QDragMoveEvent) -> None:
        """Accept only valid drop targets."""
        super().dragMoveEvent(event)
        under = self.itemAt(event.position().toPoint())
        if event.source() is not self or under is None or self._drop_command(str(under.data(0, _ID))) is None:
            event.ignore()

    def dropEvent(self, event: QDropEvent) -> None:
        """Report the drop as a copy so that it reaches ``dropMimeData``; on a move Qt would rearrange the rows."""
        event.setDropAction(Qt.DropAction.CopyAction)
        super().dropEvent(event)

    def dropMimeData(self, parent: QTreeWidgetItem | None, place: int, data: QMimeData, action: Qt.DropAction) -> bool:
        """Emit the target only; the rows are updated from the document."""
        if parent is not None:
            self.dropped.emit(str(parent.data(0, _ID)))
        return False

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Enter opens the element's properties; Insert offers elements to add."""
        if event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}:
            self.entered_key.emit()
            return
        if event.key() == Qt.Key.Key_Insert:
            self.insert_key.emit()
            return
        super().keyPressEvent(event)
