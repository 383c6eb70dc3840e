"""Editable tables of nodes, VMs, LUNs, networks, adapters and ports, with copy and paste to and from spreadsheets."""

from collections.abc import Iterable
from copy import replace
from functools import partial

from PySide6.QtCore import (
    QItemSelection,
    QItemSelectionModel,
    QModelIndex,
    QPersistentModelIndex,
    QPoint,
    Qt,
    Signal,
)
from PySide6.QtGui import QGuiApplication, QKeySequence
from PySide6.QtWidgets import QHeaderView, QMenu, QSizePolicy, QTabBar, QWidget

from designer.app import layouts
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.commands.removal_keys import holds_elements
from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.formatting.by_architecture import terms_of
from designer.app.layouts import grows
from designer.app.panels.fields.product_fields import storage_labels
from designer.app.panels.tables.cell_errors import CellErrorsDialog
from designer.app.panels.tables.cell_grid import CellGrid
from designer.app.panels.tables.cell_model import CellModel
from designer.app.panels.tables.column_choice import ColumnChoice
from designer.app.panels.tables.port_buttons import PortButtons
from designer.app.panels.tables.sheet_paste import (
    Area,
    PastedCells,
    PastePlan,
    may_be_empty,
    plan_clear,
    plan_paste,
    plan_sheet,
    read_cells,
)
from designer.app.panels.tables.table_cells import Rows, clipboard_text, heading, narrowed, used_columns
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import named, push_button
from designer.base.texts import Message, msg, msg_n, sentences
from designer.editing.commands.elements import AddElement
from designer.editing.commands.second_copy import delete_command
from designer.editing.copying import clipboard
from designer.editing.copying.clipboard import Paste
from designer.editing.copying.cut_restore import Cutting
from designer.editing.undo.undo_selection import main_elements
from designer.model.design import Design

_ROW, _NARROWEST, _WIDEST = 24, 56, 320
_MAX_MEASURED_ROWS = 50
"""The maximum number of rows measured for column widths."""
_ADD_TO_SELECTION = QItemSelectionModel.SelectionFlag.Select
_TITLES: dict[Rows, Message] = {
    Rows.NODES: msg("Servers"),
    Rows.VMS: msg("Virtual machines"),
    Rows.LUNS: msg("LUN pairs"),
    Rows.NETWORKS: msg("Networks"),
    Rows.ADAPTERS: msg("Server adapters"),
    Rows.PORTS: msg("Server ports"),
}
_PANEL_KINDS = (Rows.NODES, Rows.LUNS, Rows.NETWORKS, Rows.ADAPTERS, Rows.PORTS)
PASTE_HINT = msg("Paste from Excel; a header row maps the columns")


class TableEditor(QWidget):
    """Shows one table at a time and shares its selection with the other views. The last row creates an element.

    With a single kind of rows it is the bare table, and its page supplies the buttons.
    """

    refreshed = Signal()
    """The rows or their values have changed."""

    def __init__(
        self, controller: DocumentController, context: AppContext, *, kinds: tuple[Rows, ...] = _PANEL_KINDS
    ) -> None:
        super().__init__()
        self._kinds = kinds
        self._filter = ""
        self._controller = controller
        self._context = context
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self._is_filling = self._is_fitting = False
        self.model = CellModel(controller, context)
        self.kinds = named(QTabBar(), "table-kinds", context.text(msg("Element type")))
        self.kinds.setDrawBase(False)
        for rows in kinds:
            self.kinds.addTab(context.text(_TITLES[rows]))
        if len(kinds) > 1:
            context.settings.keep_tab("table", self.kinds)
        self.model.rows = kinds[self.kinds.currentIndex()]
        self.table = CellGrid(self.model)
        holds_elements(self.table)
        self.table.setObjectName("element-table")
        self._set_up_table()
        hint = ElidedLabel(context.text(PASTE_HINT), role="faint")
        self.ports = PortButtons(controller, context)
        self.add = push_button(context, msg("Add row"), self.add_row)
        head = layouts.container(
            layouts.row(self.kinds, grows(hint), self.ports, self.add, margins=(6, 2, 8, 2), spacing=10)
        )
        self.setLayout(layouts.column(head, grows(self.table), spacing=0))
        head.setVisible(len(kinds) > 1)
        self._connect()
        self._fill()

    def _connect(self) -> None:
        controller = self._controller
        self.kinds.currentChanged.connect(self._choose_kind)
        self.ports.added.connect(self.show_field)
        self.table.copy_asked.connect(self.copy)
        self.table.cut_asked.connect(self.cut)
        self.table.paste_asked.connect(self.paste)
        self.table.clear_asked.connect(self.clear)
        self.table.menu_asked.connect(self._show_menu)
        self.table.selectionModel().selectionChanged.connect(self._publish_selection)
        head = self.table.horizontalHeader()
        head.sectionResized.connect(self._save_width)
        head.sectionHandleDoubleClicked.connect(self._reset_width)
        controller.document_changed.connect(self._on_document_changed)
        controller.open_field.wanted.connect(self.table.commit_pending)
        controller.document_opened.connect(self._fill)
        controller.design_shown.connect(self._fill)
        controller.selection_changed.connect(self._show_selection)

    def show_rows(self, rows: Rows) -> None:
        self.kinds.setCurrentIndex(self._kinds.index(rows))

    def show_field(self, node_id: str, path: str) -> None:
        """Go to the cell of a node's port or adapter, if it still has one."""
        self.show_rows(Rows.PORTS if path.startswith("ports.") else Rows.ADAPTERS)
        for row, node in enumerate(self.model.elements):
            paths = [narrowed(node, spec).path for spec in self.model.columns] if node.id == node_id else []
            if path in paths:
                self.table.choose(row, paths.index(path))
                self.table.scrollTo(self.table.currentIndex())

    def filter_rows(self, text: str) -> None:
        """Show only the rows that contain every word of the text."""
        self._filter = text
        self._fill(fits_columns=False)

    def copy(self) -> None:
        """Copy the selected cells as tab-separated text; whole columns include their headings."""
        indexes = self.table.selectedIndexes()
        if not indexes:
            return
        rows, columns = sorted({index.row() for index in indexes}), sorted({index.column() for index in indexes})
        lines = [
            [self.model.text_at(row, column) for column in columns] for row in rows if row < len(self.model.elements)
        ]
        if len(rows) > len(self.model.elements):
            lines.insert(0, [self.model.title(column) for column in columns])
        self._controller.last_cut.forget()
        QGuiApplication.clipboard().setText(clipboard_text(lines))

    def cut(self) -> None:
        """Copy the selected cells and clear them as the Delete key does.

        Elements deleted with their rows are kept in full for pasting within this program.
        """
        before, chosen = self._controller.design, self.selected_ids()
        self.copy()
        self.clear()
        after = self._controller.design
        if before is not None and after is not None and chosen and chosen[0] not in after.by_id:
            self._controller.last_cut.store_cut(
                clipboard.copy(before, chosen), Cutting(before, after, chosen), cells=QGuiApplication.clipboard().text()
            )

    def paste(self) -> None:
        """Paste as one undo step, ask for a column mapping, or list the invalid cells."""
        text = QGuiApplication.clipboard().text()
        if not self._controller.design_id or not text.strip():
            return
        project, language = self._controller.project, self._context.translator.language
        area = self._area()
        if (whole := self._controller.last_cut.paste_into(self._controller.design_id)) is not None:
            self._paste_elements(whole)
            return
        plan = plan_paste(project, self._controller.design_id, self.model.rows, text, onto=area, language=language)
        if plan.is_unclear:
            question = ColumnChoice(self._context, self.model.rows, read_cells(text), self)
            question.chosen.connect(lambda sheet: self._paste_sheet(replace(sheet, first=area.row)))
            question.open_once()
        else:
            self._apply_plan(plan)

    def _paste_elements(self, paste: Paste) -> None:
        """Add whole elements regardless of the current cell; nothing is overwritten."""
        before = self._controller.design
        paste = replace(paste, wording=self._context.wording)
        if before is not None and self._controller.run(paste) and (after := self._controller.design) is not None:
            fresh = main_elements(after, (element_id for element_id in after.by_id if element_id not in before.by_id))
            self._controller.select(fresh)
            message = msg_n("{n} element was pasted.", "{n} elements were pasted.", len(fresh))
            self._controller.confirm_edit(Notice(message, NoticeSeverity.DONE))

    def paste_new(self, rows: Rows) -> None:
        """Paste the clipboard's sheet as elements of this type."""
        self.show_rows(rows)
        self.table.choose(len(self.model.elements))
        self.table.setFocus(Qt.FocusReason.OtherFocusReason)
        self.paste()

    def _paste_sheet(self, sheet: PastedCells) -> None:
        project, language = self._controller.project, self._context.translator.language
        self._apply_plan(
            plan_sheet(
                project, self._controller.design_id, self.model.rows, sheet, language=language, hidden=self.model.hidden
            )
        )

    def _apply_plan(self, plan: PastePlan) -> None:
        if plan.errors:
            dialog = CellErrorsDialog(self._context, plan.errors, self, has_rest=plan.rest is not None)
            dialog.accepted.connect(partial(self._apply_plan, replace(plan, command=plan.rest, errors=())))
            dialog.open_once()
            return
        if plan.command is None or self._controller.run(plan.command):
            self._fit_columns(only_wider=True)
            self._select_pasted(plan)
            show_notice = self._controller.notify if plan.command is None else self._controller.confirm_edit
            show_notice(_paste_notice(plan))

    def _select_pasted(self, plan: PastePlan) -> None:
        """Select the pasted cells, and their elements in the other views.

        Whole rows are not selected, because Delete would then remove their elements.
        """
        rows = [place for place, element in enumerate(self.model.elements) if element.id in plan.element_ids]
        columns = [place for place, spec in enumerate(self.model.columns) if spec.path in plan.paths]
        if not rows or not columns:
            return
        self._controller.select(plan.element_ids)
        self._is_filling = True
        self.table.choose(rows[0], columns[0])
        for row in rows:
            for column in columns:
                self.table.selectionModel().select(self.model.index(row, column), _ADD_TO_SELECTION)
        self._is_filling = False

    def clear(self) -> None:
        """Clear the selected cells that may be empty; delete the elements of fully selected rows."""
        indexes = self.table.selectedIndexes()
        rows = sorted({index.row() for index in indexes if index.row() < len(self.model.elements)})
        if not rows:
            return
        chosen = self.table.selectionModel()
        if all(chosen.isRowSelected(row, QModelIndex()) for row in rows):
            self.delete_rows()
            return
        cells = sorted((index.row(), index.column()) for index in indexes)
        plan = plan_clear(
            self._controller.project, self._controller.design_id, self.model.rows, cells, hidden=self.model.hidden
        )
        if plan.command is not None:
            self._controller.run(plan.command)
        elif plan.errors:
            CellErrorsDialog(self._context, plan.errors, self).open_once()
        elif fields := self._required_fields({column for _, column in cells}):
            hint = msg("To delete an element, select its row by the row number.")
            self._controller.notify(Notice(msg("A value is required: {fields}.", fields=fields), hint=hint))

    def _show_menu(self, place: QPoint) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for text, icon, keys, act in (
            (msg("Cut"), "cut", QKeySequence.StandardKey.Cut, self.cut),
            (msg("Copy"), "copy", QKeySequence.StandardKey.Copy, self.copy),
            (msg("Paste"), "clipboard", QKeySequence.StandardKey.Paste, self.paste),
            (msg("Clear cells"), None, QKeySequence.StandardKey.Delete, self.clear),
            (msg("Delete rows and their elements"), "trash", None, self.delete_rows),
        ):
            action = menu.addAction(self._context.text(text))
            action.triggered.connect(act)
            if icon is not None:
                action.setIcon(self._context.icon(icon))
            if keys is not None:
                action.setShortcut(keys)
        menu.popup(place)

    def delete_rows(self) -> None:
        """Remove the elements of all rows in which a cell is selected."""
        if ids := self.selected_ids():
            self._controller.run(delete_command(self._controller.project.design(self._controller.design_id), ids))

    def selected_ids(self) -> tuple[str, ...]:
        rows: set[int] = set()
        selection = self.table.selectionModel().selection()
        for block in map(selection.at, range(selection.count())):
            rows.update(range(block.top(), block.bottom() + 1))
        return tuple(self.model.elements[row].id for row in sorted(rows) if row < len(self.model.elements))

    def _required_fields(self, columns: Iterable[int]) -> tuple[Message | str, ...]:
        specs = (self.model.columns[column] for column in sorted(columns))
        return tuple(heading(spec) for spec in specs if not may_be_empty(spec))

    def add_row(self) -> None:
        """Add an element and focus its name cell."""
        if self._controller.design_id and self._controller.run(
            AddElement(self._controller.design_id, self.model.rows.kind, wired=True)
        ):
            self._controller.select((self.model.elements[-1].id,))
            self.table.choose(len(self.model.elements) - 1)
            self.table.setFocus(Qt.FocusReason.OtherFocusReason)

    def _set_up_table(self) -> None:
        self.table.setFont(interface_font(9.0))
        self.table.setShowGrid(True)
        self.table.verticalHeader().setDefaultSectionSize(_ROW)
        self.table.verticalHeader().setMinimumWidth(28)
        self.table.horizontalHeader().setHighlightSections(False)
        self.table.horizontalHeader().setResizeContentsPrecision(_MAX_MEASURED_ROWS)
        self.table.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Interactive)

    def _area(self) -> Area:
        """Return the selection if it is rectangular, otherwise the current cell."""
        current = self.table.currentIndex()
        cells = {(index.row(), index.column()) for index in self.table.selectedIndexes()}
        rows, columns = {row for row, _ in cells}, {column for _, column in cells}
        if not cells or len(cells) != (max(rows) - min(rows) + 1) * (max(columns) - min(columns) + 1):
            row, column = (current.row(), current.column()) if current.isValid() else (len(self.model.elements), 0)
            return Area(row, column, hidden=self.model.hidden)
        top = min(rows)
        high = max(1, min(max(rows) + 1, len(self.model.elements)) - top)  # never fill the placeholder row
        return Area(top, min(columns), high, len(columns), self.model.hidden)

    def _fit_columns(self, *, only_wider: bool = False) -> None:
        """Fit columns to their contents, except those the user has resized."""
        self._is_fitting = True
        own = self._context.preferences.column_widths
        before = [self.table.columnWidth(column) for column in range(self.model.columnCount())]
        self.table.resizeColumnsToContents()
        for column, width in enumerate(before):
            measured = max(self.table.columnWidth(column), 0 if column else self._longest_name_width())
            needed = min(_WIDEST, max(_NARROWEST, measured + 10))
            fitting = max(width, needed) if only_wider else needed
            self.table.setColumnWidth(column, own.get(self._key(column), fitting))
        self._is_fitting = False

    def _longest_name_width(self) -> int:
        """Names are told apart by their ends, so the longest counts even beyond the measured rows."""
        rows = range(len(self.model.elements))
        longest = max(rows, key=lambda row: len(self.model.text_at(row, 0)), default=0)
        return self.table.sizeHintForIndex(self.model.index(longest, 0)).width()

    def _save_width(self, column: int, _before: int, width: int) -> None:
        if not self._is_fitting:
            self._context.preferences.set_column_width(self._key(column), width)

    def _reset_width(self, column: int) -> None:
        """Return the column to automatic width after a double click on its header's edge."""
        self._context.preferences.set_column_width(self._key(column), None)
        self._fit_columns(only_wider=True)

    def _key(self, column: int) -> str:
        return f"{self.model.rows.name.lower()}.{self.model.columns[column].path}"

    def _choose_kind(self, place: int) -> None:
        self.model.rows = self._kinds[place]
        self._fill()

    def _fit_tabs(self) -> None:
        if len(self._kinds) == 1:
            return
        design = self._controller.design
        has_ports = design is not None and any(node.ports for node in design.nodes)
        if not has_ports and self.model.rows is Rows.PORTS:
            self.show_rows(Rows.NODES)
        self.kinds.setTabVisible(self._kinds.index(Rows.PORTS), has_ports)
        self.ports.setVisible(self.model.rows is Rows.PORTS)
        self.add.setVisible(self.model.rows not in {Rows.ADAPTERS, Rows.PORTS})
        title = _TITLES[Rows.LUNS] if design is None else storage_labels(design).get("luns", terms_of(design).luns)
        self.kinds.setTabText(self._kinds.index(Rows.LUNS), self._context.text(title))

    def _fill(self, *, fits_columns: bool = True) -> None:
        self._fit_tabs()
        self._is_filling = True
        self.model.take(self._controller.design, self._filter)
        title = self._context.text(_TITLES[self.model.rows])
        self.table.setAccessibleName(title)
        self.add.setEnabled(self._controller.design is not None)
        if fits_columns:
            self._fit_columns()
        self._is_filling = False
        self._show_selection(self._controller.selection)
        self.refreshed.emit()

    def _on_document_changed(self, change: DocumentChange) -> None:
        if not change.alters(self._controller.design_id):
            return
        self._fit_tabs()
        design = self._controller.design
        if design is not None and used_columns(design, self.model.rows) != self.model.columns:
            self._change_columns()
            return
        known = [element.id for element in self.model.elements]
        wanted = [element.id for element in self.model.listed(design)]
        if design is not None and known == wanted:
            self.model.change(design)
        elif design is not None and known == wanted[: len(known)]:
            self.model.grow(design)
        elif design is not None and wanted == [element_id for element_id in known if element_id in design.by_id]:
            self._shrink(design)
        else:
            self._fill()
            return
        self._widen(change)
        self.refreshed.emit()

    def _change_columns(self) -> None:
        """Stay in the current cell, as when choosing Dynamic Memory in it brings further columns."""
        current = self.table.currentIndex()
        spec = self.model.columns[current.column()] if current.isValid() else None
        self._fill()
        if spec in self.model.columns and current.row() < len(self.model.elements):
            cell = self.model.index(current.row(), self.model.columns.index(spec))
            self.table.selectionModel().setCurrentIndex(cell, QItemSelectionModel.SelectionFlag.NoUpdate)

    def _shrink(self, design: Design) -> None:
        """Clear the current cell if its row is removed; Qt would pick the one above, and a paste would overwrite it."""
        present = QPersistentModelIndex(self.table.currentIndex())
        had_keyboard = self.table.isAncestorOf(self.window().focusWidget())
        self._is_filling = True
        self.model.shrink(design)
        if not present.isValid():
            if had_keyboard:
                self.table.setFocus(Qt.FocusReason.OtherFocusReason)
            self.table.selectionModel().clear()
        self._is_filling = False

    def _widen(self, change: DocumentChange) -> None:
        """Widen columns to fit edited cells, except those the user has resized."""
        here = change.change_set.of(self._controller.design_id)
        touched = frozenset() if here is None else {*here.added, *here.altered}
        rows = [place for place, element in enumerate(self.model.elements) if element.id in touched][
            :_MAX_MEASURED_ROWS
        ]
        own, self._is_fitting = self._context.preferences.column_widths, True
        for column in range(self.model.columnCount()) if rows else ():
            cells = (self.model.index(row, column) for row in rows)
            needed = min(_WIDEST, max(self.table.sizeHintForIndex(cell).width() for cell in cells) + 10)
            if needed > self.table.columnWidth(column) and self._key(column) not in own:
                self.table.setColumnWidth(column, needed)
        self._is_fitting = False

    def _show_selection(self, chosen: tuple[str, ...]) -> None:
        """Select the rows, or with focus (as after an undo) one cell of each, so that Delete removes no element."""
        is_typed_in = self.table.hasFocus()
        chosen_ids = set(chosen)
        rows = [place for place, element in enumerate(self.model.elements) if element.id in chosen_ids]
        if is_typed_in and {self.model.elements[row].id for row in rows} == set(self.selected_ids()):
            return
        present = self.table.currentIndex()
        column = max(0, present.column())
        flags = _ADD_TO_SELECTION if is_typed_in else _ADD_TO_SELECTION | QItemSelectionModel.SelectionFlag.Rows
        self._is_filling = True
        self.table.clearSelection()
        if present.row() not in rows:  # typing must go to the selected row
            first = self.model.index(rows[0], column) if rows else QModelIndex()
            self.table.selectionModel().setCurrentIndex(first, QItemSelectionModel.SelectionFlag.NoUpdate)
        cells = QItemSelection()
        for row in rows:
            cells.select(self.model.index(row, column), self.model.index(row, column))
        self.table.selectionModel().select(cells, flags)
        if rows:
            self.table.scrollTo(self.model.index(rows[0], column))
        self._is_filling = False

    def _publish_selection(self) -> None:
        if self._is_filling or not self.table.hasFocus():
            return
        self._controller.select(self.selected_ids())


def _paste_notice(plan: PastePlan) -> Notice:
    """Return the notice for a completed paste, including skipped columns."""
    done = msg_n("{n} cell was pasted.", "{n} cells were pasted.", plan.cells)
    left = []
    if names := plan.left_out:
        left.append(
            msg_n("Skipped unknown column: {names}.", "Skipped unknown columns: {names}.", len(names), names=names)
        )
    if plan.totals:
        left.append(msg_n("Skipped {n} total row.", "Skipped {n} total rows.", plan.totals))
    return Notice(done, NoticeSeverity.DONE, sentences(*left)) if left else Notice(done, NoticeSeverity.DONE)
