"""The editor of the document's registers: requirements, constraints, assumptions, risks and decisions."""

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRect, QSize, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QAbstractItemView,
    QHeaderView,
    QStyleOptionViewItem,
    QTabBar,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from designer.app import layouts
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, grows
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.draft_dialog import DraftDialog
from designer.app.widgets.item_views import set_up_for_typing
from designer.app.widgets.parts import hint_label, secondary_button
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.editing.commands.variants import AddRegisterEntry, RemoveRegisterEntry, ReplaceRegisterEntry
from designer.editing.requirements.imported_assumptions import entries_in_use
from designer.model.labels.field_labels import field_error_of, field_label
from designer.model.project_data.register import REQUIREMENT_ANSWER, RegisterEntry, RegisterKind

REGISTER_NAMES: dict[RegisterKind, Message] = {
    RegisterKind.REQUIREMENT: msg("Requirements"),
    RegisterKind.CONSTRAINT: msg("Constraints"),
    RegisterKind.ASSUMPTION: msg("Assumptions"),
    RegisterKind.RISK: msg("Risks"),
    RegisterKind.DECISION: msg("Decisions"),
}
_USED: dict[RegisterKind, tuple[str, ...]] = {
    RegisterKind.REQUIREMENT: ("text", "priority", "owner", "status", "reason", "verified_by"),
    RegisterKind.CONSTRAINT: ("text", "reason", "owner"),
    RegisterKind.ASSUMPTION: ("text", "reason", "owner", "status"),
    RegisterKind.RISK: ("text", "priority", "mitigation", "owner", "status"),
    RegisterKind.DECISION: ("text", "reason", "owner", "date", "status"),
}
_LONG = frozenset({"text", "reason", "mitigation"})
_ID = Qt.ItemDataRole.UserRole
_CELL_PADDING = 8
"""Must match the style sheet."""


class RegistersDialog(DraftDialog):
    """A tab for each register, with a table of its entries."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(controller, context, parent, msg("Requirements and risks"))
        self.setObjectName("registers")
        self.resize(860, 460)
        self._is_filling = False
        self.kinds = QTabBar(expanding=False)
        self.kinds.setAccessibleName(self.windowTitle())
        for _ in RegisterKind:
            self.kinds.addTab("")
        self.table = _Table(self)
        self._set_up_table()
        self.add = secondary_button(context, msg("Add row"), self.add_line)
        self.remove = secondary_button(context, msg("Remove row"), self.remove_line)
        foot = layouts.row(self.add, self.remove, STRETCH, self.buttons)
        hint = msg("Entries appear in the document as shown here.")
        note = hint_label(context, hint, role=Role.FAINT)
        self.setLayout(layouts.column(self.kinds, grows(self.table), note, foot, margins=(16, 12), spacing=8))
        self.kinds.currentChanged.connect(self.refresh)
        self.table.itemChanged.connect(self._on_item_changed)
        self.draft.document_changed.connect(self.refresh)
        self.refresh()

    @property
    def kind(self) -> RegisterKind:
        return list(RegisterKind)[max(0, self.kinds.currentIndex())]

    def refresh(self) -> None:
        in_use = entries_in_use(self.draft.project)
        entries = [entry for entry in in_use if entry.kind is self.kind]
        fields = self._fields(entries)
        kept = self.table.currentRow(), self.table.currentColumn()
        self._is_filling = True
        self.table.setColumnCount(1 + len(fields))
        labels = [self._context.text(msg("ID")), *(self._context.text(self._label(name)) for name in fields)]
        self.table.setHorizontalHeaderLabels(labels)
        self.table.setRowCount(len(entries))
        for row, entry in enumerate(entries):
            self._fill_row(row, entry, fields)
        head = self.table.horizontalHeader()
        for column in range(self.table.columnCount()):
            is_long = column > 0 and fields[column - 1] in _LONG
            mode = QHeaderView.ResizeMode.Stretch if is_long else QHeaderView.ResizeMode.ResizeToContents
            head.setSectionResizeMode(column, mode)
        self.table.setCurrentCell(min(kept[0], len(entries) - 1), max(1, kept[1]))
        self._is_filling = False
        self.remove.setEnabled(bool(entries))
        for place, kind in enumerate(RegisterKind):
            count = sum(entry.kind is kind for entry in in_use)
            number = self._context.translator.number(count)
            self.kinds.setTabText(place, f"{self._context.text(REGISTER_NAMES[kind])} {number}")

    def add_line(self) -> None:
        """Add an entry and start editing it."""
        text = self._context.text(msg_in("register", "New entry"))
        owner = self._context.preferences.author
        if self.draft.run(AddRegisterEntry(self.kind, text, owner=owner)):
            row = self.table.rowCount() - 1
            self.table.setCurrentCell(row, 1)
            self.table.setFocus(Qt.FocusReason.OtherFocusReason)
            self.table.edit(self.table.model().index(row, 1))

    def remove_line(self) -> None:
        """Remove the selected entry."""
        item = self.table.item(self.table.currentRow(), 0)
        if item is not None:
            self.draft.run(RemoveRegisterEntry(str(item.data(_ID))))

    def _fields(self, entries: list[RegisterEntry]) -> tuple[str, ...]:
        """Return the register's usual columns and any other that holds a value."""
        used = _USED[self.kind]
        others = ("reason", "owner", "priority", "status", "mitigation")
        return (
            *used,
            *(name for name in others if name not in used and any(getattr(entry, name) for entry in entries)),
        )

    def _label(self, field: str) -> Message | str:
        is_answer = self.kind is RegisterKind.REQUIREMENT and field == "reason"
        return REQUIREMENT_ANSWER if is_answer else field_label(field)

    def _fill_row(self, row: int, entry: RegisterEntry, fields: tuple[str, ...]) -> None:
        first = QTableWidgetItem(entry.id)
        first.setFlags(Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable)
        first.setData(_ID, entry.id)
        first.setForeground(self._context.colour(Role.DIM))
        self.table.setItem(row, 0, first)
        for column, name in enumerate(fields, start=1):
            item = QTableWidgetItem(getattr(entry, name))
            item.setData(_ID, name)
            item.setToolTip(item.text())
            self.table.setItem(row, column, item)

    def _on_item_changed(self, item: QTableWidgetItem) -> None:
        if self._is_filling:
            return
        first = self.table.item(item.row(), 0)
        entry_id = "" if first is None else str(first.data(_ID))
        entry = next((candidate for candidate in self.draft.project.registers if candidate.id == entry_id), None)
        if entry is None:
            return
        try:
            changed = entry.evolve(**{str(item.data(_ID)): item.text().strip()})
            self.draft.attempt(ReplaceRegisterEntry(changed), self)
        except DesignerError as refusal:
            self._show_error(refusal.message)
        except ValueError as error:
            misfit = field_error_of(error)
            if misfit is None:
                raise
            self._show_error(msg("{field} {problem}.", field=misfit.label, problem=misfit.problem))

    def _show_error(self, reason: Message) -> None:
        self.draft.notify(Notice(reason, NoticeSeverity.ERROR, of_edit=True))
        self.table.typing.refuse()
        self.refresh()

    def _set_up_table(self) -> None:
        self.table.setAccessibleName(self._context.text(msg("Register entries")))
        self.table.setWordWrap(True)
        # A row with a long reason can be taller than the table.
        self.table.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.table.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        set_up_for_typing(self.table)


class _WrappingDelegate(CommittingDelegate):
    """Measures text at its painted width; Qt ignores the style sheet's padding and would clip a line."""

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        narrower = QStyleOptionViewItem(option)
        area: QRect = option.rect
        narrower.rect = area.adjusted(0, 0, -2 * _CELL_PADDING, 0)
        return super().sizeHint(narrower, index)


class _Table(QTableWidget):
    """Removes the current entry on Delete."""

    def __init__(self, dialog: RegistersDialog) -> None:
        super().__init__(0, 2, dialog)
        self._dialog = dialog
        self.setObjectName("register-table")
        self.typing = _WrappingDelegate(self)
        self.setItemDelegate(self.typing)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Delete and self.state() is not QAbstractItemView.State.EditingState:
            self._dialog.remove_line()
            return
        super().keyPressEvent(event)
