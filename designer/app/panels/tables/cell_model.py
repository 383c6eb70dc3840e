"""The table model of the shown variant's nodes, VMs, LUNs, networks or ports."""

from contextlib import suppress
from itertools import groupby
from textwrap import fill

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QPersistentModelIndex, Qt

from designer.app.document.document_controller import DocumentController
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.properties.field_help import meaning_of
from designer.app.panels.tables.table_cells import (
    Rows,
    edit,
    elements_of,
    heading,
    is_missing,
    narrowed,
    shown,
    state_names,
    used_columns,
    value_in,
)
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, with_label
from designer.drawing.graphics.ink import Role
from designer.editing.commands.elements import AddElement
from designer.editing.undo.command import Command
from designer.model.array import PairState
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import name_of_choice
from designer.model.set_values import kind_at

Index = QModelIndex | QPersistentModelIndex
_ROLE = Qt.ItemDataRole
_SERVED_ROLES = {
    _ROLE.DisplayRole,
    _ROLE.EditRole,
    _ROLE.ForegroundRole,
    _ROLE.TextAlignmentRole,
    _ROLE.AccessibleTextRole,
}
"""The roles served; Qt queries four more for every painted cell."""
_FILTERED_PATHS = frozenset({"name", "tier", "node", "guest_os"})


class CellModel(QAbstractTableModel):
    """Turns cell edits into commands."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._design: Design | None = None
        self.rows = Rows.NODES
        self.elements: tuple[Element, ...] = ()
        self.columns: tuple[FieldSpec, ...] = ()
        self.hidden: frozenset[str] = frozenset()
        """The ids that the filter leaves out. As in a spreadsheet, an edit hides no row until the next filtering."""
        self._has_row_names = False

    def listed(self, design: Design | None) -> tuple[Element, ...]:
        """Return the design's elements that get a row."""
        if design is None:
            return ()
        return tuple(element for element in elements_of(design, self.rows) if element.id not in self.hidden)

    def name_rows(self, scrolled: int) -> None:
        """Head the rows with their names while the first column is scrolled out of view."""
        if self._has_row_names != bool(scrolled):
            self._has_row_names = bool(scrolled)
            self.headerDataChanged.emit(Qt.Orientation.Vertical, 0, self.rowCount() - 1)

    def take(self, design: Design | None, wanted: str = "") -> None:
        """Reset the model to this design, and to the rows that contain every word of ``wanted``."""
        self.beginResetModel()
        self._design = design
        self.columns = () if design is None else used_columns(design, self.rows)
        self.hidden = frozenset() if design is None else self._not_matching(design, folded(wanted).split())
        self.elements = self.listed(design)
        self.endResetModel()

    def _not_matching(self, design: Design, words: list[str]) -> frozenset[str]:
        if not words:
            return frozenset()
        searched = [spec for spec in self.columns if spec.path in _FILTERED_PATHS]
        ids = set()
        for element in elements_of(design, self.rows):
            text = folded(" ".join(shown(design, element, spec, self._context.translator) for spec in searched))
            if not all(word in text for word in words):
                ids.add(element.id)
        return frozenset(ids)

    def change(self, design: Design) -> None:
        """Update the values of the same elements, keeping the selection."""
        self._design, self.elements = design, self.listed(design)
        last = self.index(len(self.elements), max(0, len(self.columns) - 1))
        self.dataChanged.emit(self.index(0, 0), last)
        if self.rows is Rows.LUNS and self.columns:  # the headings follow the storage product
            self.headerDataChanged.emit(Qt.Orientation.Horizontal, 0, len(self.columns) - 1)

    def grow(self, design: Design) -> None:
        """Append rows for new elements, keeping an open editor."""
        fresh = self.listed(design)
        self.beginInsertRows(QModelIndex(), len(self.elements), len(fresh) - 1)
        self._design, self.elements = design, fresh
        self.endInsertRows()

    def shrink(self, design: Design) -> None:
        """Remove the rows of deleted elements, keeping column widths, scroll position and current cell."""
        runs = groupby(enumerate(self.elements), key=lambda entry: entry[1].id in design.by_id)
        for rows in reversed([[row for row, _ in run] for stays, run in runs if not stays]):
            self.beginRemoveRows(QModelIndex(), rows[0], rows[-1])
            self.elements = (*self.elements[: rows[0]], *self.elements[rows[-1] + 1 :])
            self.endRemoveRows()
        self.change(design)

    def title(self, column: int) -> str:
        return self._context.text(heading(self.columns[column], self._design))

    def text_at(self, row: int, column: int) -> str:
        """Return a cell's text; empty in the placeholder row for a new element."""
        if self._design is None or row >= len(self.elements):
            return ""
        return shown(self._design, self.elements[row], self.columns[column], self._context.translator)

    def choices(self, column: int, row: int = 0) -> tuple[str, ...]:
        """Return the values that a cell offers; empty for free text."""
        spec = narrowed(self.elements[row], self.columns[column])
        if spec.choices is PairState and self._design is not None and (names := state_names(self._design)):
            return names
        if spec.look is EditorKind.CHOICE and spec.choices is not None:
            return tuple(self._context.text(name_of_choice(choice)) for choice in spec.choices)
        if spec.path == "tier" and self._design is not None:
            return ("", *self._design.cluster.requirements.tier_by_name)
        if spec.entries:
            names = tuple(self._context.text(name) for _, name in spec.entries)
            return (self._context.text(spec.unset or ""), *names) if spec.is_optional else names
        if spec.look is EditorKind.YES_NO:
            return (self._context.text(msg("yes")), self._context.text(msg("no")))
        if spec.look is EditorKind.REFERENCE and spec.options is not None and self._design is not None:
            return tuple(name for _, name in spec.options(self._design))
        return ()

    def rowCount(self, parent: Index | None = None) -> int:
        """One row per element, plus the placeholder row for a new one."""
        return 0 if self._design is None else len(self.elements) + 1

    def columnCount(self, parent: Index | None = None) -> int:
        return len(self.columns)

    def flags(self, index: Index) -> Qt.ItemFlag:
        """All cells are editable, but in the placeholder row only the name."""
        flags = Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable
        if index.row() < len(self.elements) or index.column() == 0:
            flags |= Qt.ItemFlag.ItemIsEditable
        return flags

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> object:
        if orientation is Qt.Orientation.Vertical:
            if role == Qt.ItemDataRole.DisplayRole:
                if self._has_row_names and section < len(self.elements):
                    return self.text_at(section, 0)
                return str(section + 1) if section < len(self.elements) else "+"
            return None
        if role == Qt.ItemDataRole.TextAlignmentRole and section < len(self.columns):
            return self._alignment(section)
        if section >= len(self.columns) or role not in {Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole}:
            return None
        spec = self.columns[section]
        if role == Qt.ItemDataRole.ToolTipRole:
            return self._explained_title(section)
        return self._context.text(spec.short) if heading(spec) == spec.text else self.title(section)

    def _explained_title(self, column: int) -> str:
        """Add the field's meaning, as the first element that has a value in this column gives it."""
        for element in self.elements:
            path = narrowed(element, self.columns[column]).path
            if value_in(element, path) is not None and (meaning := meaning_of(element, path)):
                return f"{self.title(column)}\n{fill(self._context.text(meaning.text))}"
        return self.title(column)

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> object:
        if role not in _SERVED_ROLES:
            return None
        row, column = index.row(), index.column()
        if role in {Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.EditRole}:
            text = self.text_at(row, column)
            return text if text or role == Qt.ItemDataRole.EditRole else self._placeholder(row, column)
        if role == Qt.ItemDataRole.ForegroundRole and self._placeholder(row, column):
            return self._context.colour(Role.FAINT)
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return self._alignment(column)
        if role == Qt.ItemDataRole.AccessibleTextRole:
            name = self.text_at(row, 0)
            description = msg(
                "{field} of {name}: {value}", field=self.title(column), name=name, value=self.text_at(row, column)
            )
            return self._context.text(description)
        return None

    def setData(self, index: Index, value: object, role: int = Qt.ItemDataRole.EditRole) -> bool:
        return role == Qt.ItemDataRole.EditRole and self.enter(index, str(value), is_typed=False)

    def enter(self, index: Index, text: str, *, is_typed: bool) -> bool:
        """Apply the edit; if it is rejected, show a notice and return False.

        The present text changes nothing, unless it ``is_typed`` over a value that can be automatic: that sets it.
        """
        if self._design is None:
            return False
        if text == self.text_at(index.row(), index.column()) and not (is_typed and self._can_be_automatic(index)):
            return True
        try:
            self._controller.attempt(self._command(index.row(), index.column(), text))
        except ValueError as error:
            self._report_error(self.title(index.column()), error.args[0])
            return False
        except DesignerError as refusal:
            self._report_error(self.title(index.column()), refusal.message)
            return False
        self._controller.break_merging()
        return True

    def hold(self, index: Index, text: str | None) -> None:
        """Pass the open editor's text to the recovery journal; None when the editor closes."""
        draft = None
        if text is not None and index.isValid() and text != self.text_at(index.row(), index.column()):
            with suppress(ValueError, DesignerError):
                draft = self._command(index.row(), index.column(), text)
        self._controller.open_field.hold(draft)

    def _can_be_automatic(self, index: Index) -> bool:
        has_element = index.row() < len(self.elements)
        return has_element and kind_at(self.elements[index.row()], self.columns[index.column()].path) is not None

    def _placeholder(self, row: int, column: int) -> str:
        """Return the faint text of an empty cell: the invitation to add a row, or the proposed value."""
        if row >= len(self.elements):
            return "" if column else self._context.text(msg_in("table", "new…"))
        propose = self.columns[column].proposal
        if propose is None or self._design is None or self.text_at(row, column):
            return ""
        if is_missing(self.elements[row], self.columns[column]):
            return ""
        proposal = propose(self._design_at(row, column), self.elements[row])
        return proposal and self._context.text(msg("proposed: {value}", value=proposal))

    def _design_at(self, row: int, column: int) -> Design:
        assert self._design is not None
        return self._design

    def _alignment(self, column: int) -> int:
        """Right-align numeric columns and their headings."""
        is_figure = self.columns[column].look is EditorKind.QUANTITY
        side = Qt.AlignmentFlag.AlignRight if is_figure else Qt.AlignmentFlag.AlignLeft
        return int(side | Qt.AlignmentFlag.AlignVCenter)

    def _command(self, row: int, column: int, text: str) -> Command:
        assert self._design is not None
        if row >= len(self.elements):
            return AddElement(self._design.id, self.rows.kind, name=text.strip(), wired=True)
        language = self._context.translator.language
        present = self.text_at(row, column)
        return edit(self._design, self.elements[row], self.columns[column], text, language=language, over=present)

    def _report_error(self, field: str, reason: Message | str) -> None:
        message = with_label(field, reason)
        self._controller.notify(Notice(message, NoticeSeverity.ERROR, of_edit=True))
