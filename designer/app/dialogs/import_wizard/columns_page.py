"""The import wizard's first step: the sheets, the meaning and unit of each column, and what is not used."""

from collections.abc import Callable, Iterable
from copy import replace
from functools import partial
from itertools import product, starmap

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QTableWidgetItem, QWidget

from designer.app import layouts
from designer.app.dialogs.import_wizard.jobs import ImportSource
from designer.app.dialogs.import_wizard.question_list import QuestionList
from designer.app.dialogs.import_wizard.scope_tree import ScopeTree
from designer.app.dialogs.import_wizard.selection_page import totals_text
from designer.app.dialogs.import_wizard.tier_order_list import TierOrderList
from designer.app.layouts import grows
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.column_grid import ColumnGrid, GridColumn
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, compact_label, plain_label, section_head, show_or_hide
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Face, Role
from designer.importing.column_mapping import (
    NO_CHOICES,
    UNITS,
    ColumnChoices,
    Field,
    MappedColumn,
    SheetMapping,
    TableMapping,
)
from designer.importing.inventory import Inventory, Subject
from designer.importing.parsing.text_encoding import COMMON_ENCODINGS
from designer.importing.questions import Question
from designer.importing.scope.tier_column import names_tiers
from designer.importing.selection import OUT_OF_SCOPE
from designer.model.requirements import MOST_TIERS

_FIELD, _UNIT, _PREVIEW = 0, 1, 2
"""The rows of the grid: two of choices, then the values."""


class ColumnsPage(QWidget):
    """Shows how a file is read. Only a plain list can be corrected; a tool's export has fixed columns."""

    changed = Signal()
    left_out = Signal(object)
    """Carries the names of the VMs that an answer leaves out."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._mapping = TableMapping()
        self._choices = NO_CHOICES
        self._own_choices = NO_CHOICES
        """Those of ``_choices`` that the user has made here. The others are recalled from the last import."""
        self._has_own_encoding = False
        self._open: tuple[Question, ...] = ()
        self._estate: Inventory | None = None
        self._required: tuple[Question, ...] = ()
        self.questions = QuestionList(context)
        self.questions.answered.connect(self._answer)
        self.questions.picked.connect(self._show_place)
        self.totals = plain_label(context, "", face=Face.SEMIBOLD)
        self.sheets = CheckList(context, msg("Sheets"), ((msg("Sheet"), 0), (msg("Rows"), 70)), {1})
        self.sheets.ticked.connect(self._choose_sheet)
        self.sheets.currentItemChanged.connect(self._show_sheet)
        self.grid = ColumnGrid(context)
        self.grid.chosen.connect(self._choose)
        self.unused = FactTable(context, "unusedParts", msg("Not used"))
        self.encoding = ChoiceBox()
        self.encoding.setAccessibleName(context.text(msg("Encoding")))
        self.encoding.activated.connect(self._choose_encoding)
        self.encoding_note = compact_label(context, Role.DIM)
        self._encoding_field = layouts.container(
            layouts.column(section_head(context, msg("Encoding")), self.encoding, self.encoding_note, spacing=4)
        )
        self.scope, self.tiers = ScopeTree(context), ChoiceBox()
        self.scope.chosen.connect(self._add_choices)
        self.tiers.setAccessibleName(context.text(msg("Tiers from column")))
        self.tiers.activated.connect(self._choose_tiers)
        self.tier_order = TierOrderList(context)
        self.tier_order.chosen.connect(self._add_choices)
        self._lay_out()

    def _lay_out(self) -> None:
        self._sheets_head = section_head(self._context, msg("Sheets"))
        sheets = layouts.column(self._sheets_head, self.sheets, self._encoding_field, spacing=4)
        unused = layouts.column(section_head(self._context, msg("Not used")), self.unused, spacing=4)
        self._unused_field = layouts.container(unused)
        tiers = layouts.row(plain_label(self._context, msg("Tiers from column")), grows(self.tiers), spacing=8)
        self._scope_field = layouts.container(
            layouts.column(section_head(self._context, msg("Rows to take")), self.scope, tiers, spacing=4)
        )
        below = layouts.row(
            grows(sheets, 2),
            grows(self._scope_field, 3),
            grows(self.tier_order, 2),
            grows(self._unused_field, 4),
            spacing=2 * PADDING,
        )
        layout = layouts.column(grows(self.grid, 3), self.questions, self.totals, spacing=PADDING)
        self.setLayout(layout)
        layout.insertLayout(1, below, 3)  # afterwards, so that Tab reaches the warnings before the lists

    def choices(self) -> ColumnChoices:
        return self._choices

    def forget_recalled(self) -> None:
        """Keep only what the user has chosen here."""
        self._choices = self._own_choices
        if not self._has_own_encoding:
            self.encoding.clear()

    def show_source(self, source: ImportSource) -> None:
        is_new, mapping = source.mapping is not self._mapping, source.mapping
        self._mapping = mapping
        self._choices = source.choices
        self._estate, self._required = source.estate, ()
        self._show_questions()
        self.tier_order.show_order(() if source.estate is None else source.estate.tiers.names)
        if is_new:  # else the ticks were refused, and stay to be corrected
            self._show_scope()
        if source.encoding is not None and not self.encoding.count():
            detected = msg("{encoding} (detected)", encoding=source.encoding)
            chosen = source.chosen_encoding
            offered = {name: name or detected for name in (chosen, *COMMON_ENCODINGS)}
            set_choices(self.encoding, self._context, offered)
        show_or_hide(self.encoding_note, self._context.text(source.encoding_note or ""))
        self._encoding_field.setVisible(bool(self.encoding.count()))
        rows = [
            FactRow((self._cell(_name(sheet)), self._cell(self._context.translator.number(sheet.rows))), sheet.name)
            for sheet in mapping.sheets
        ]
        self.sheets.show_rows(rows, mapping.unused_sheets, is_fixed=not mapping.is_adjustable or len(rows) == 1)
        first = self.sheets.topLevelItem(next((at for at, sheet in enumerate(mapping.sheets) if not sheet.reason), 0))
        if first is not None and not self.sheets.currentIndex().isValid():
            self.sheets.setCurrentItem(first)
        else:
            self._show_sheet()
        for part in (self.grid, self._sheets_head, self.sheets):
            part.setVisible(bool(rows))
        headings = [self._cell(text) for text in (msg("Type"), msg("Name"), msg("Reason skipped"))]
        self.unused.facts.show(headings, [FactRow(tuple(map(self._cell, texts))) for texts in _unused(source)])
        self.unused.set_widths((80, 140, 0), stretch=2)
        self._unused_field.setVisible(bool(self.unused.facts.rows))

    def _show_scope(self) -> None:
        read = [it.heading for sheet in self._mapping.sheets for it in sheet.columns if it.field is Field.TIER]
        columns = self._mapping.scope
        self.scope.show_columns(columns, {question.column for question in self._open})
        few = (it.heading for it in columns if sum(bool(value) for value, _ in it.counts) <= MOST_TIERS)
        offered = {"": msg("not used")} | {heading: heading for heading in (*few, *read)}
        self.tiers.clear()
        set_choices(self.tiers, self._context, offered, next(iter(read), ""))
        self._scope_field.setVisible(bool(columns or read))

    def _choose_tiers(self) -> None:
        """The former column returns to its own meaning, unless that is tiers."""
        known = (column.heading for sheet in self._mapping.sheets for column in sheet.columns)
        heading = self.tiers.currentData()
        self._change_choices(_without_tiers)
        columns = ((heading, Field.TIER),) if heading else tuple((it, None) for it in known if names_tiers(it))
        self._add_choices(ColumnChoices(columns))

    def show_required(self, questions: tuple[Question, ...]) -> None:
        """List the questions that need an answer, which depend on the VMs that are taken."""
        if questions != self._required:
            self._required = questions
            self._show_questions()
            self._show_sheet()

    def _answer(self, question: Question, choices: ColumnChoices) -> None:
        if choices.excluded:
            self.left_out.emit(choices.excluded)
            if question.is_required:  # such a question follows the VMs that are taken, without a new reading
                return
        self._change_choices(partial(_without_answers, question))
        self._add_choices(choices)

    def _show_questions(self) -> None:
        estate = self._estate
        self._open = () if estate is None else (*self._required, *estate.open_questions)
        others = () if estate is None else (question for question in estate.questions if not question.is_required)
        self.questions.show_questions((*self._required, *others), self._choices)
        machines = () if estate is None else estate.machines
        taken = [vm for vm in machines if not vm.is_powered_off]
        out = sum(it.subject is Subject.VM and it.reason == OUT_OF_SCOPE for it in (estate.skipped if estate else ()))
        self.totals.setText(self._context.text(totals_text(taken, len(machines) + out)))
        self.totals.setVisible(bool(machines))

    def _show_place(self, question: Question) -> None:
        """Scroll to the question's sheet, and to its first row and its column."""
        for position, sheet in enumerate(self._mapping.sheets):
            row = next((_PREVIEW + at for at, number in enumerate(sheet.numbers) if number in question.rows[:1]), None)
            column = next((at for at, own in enumerate(sheet.columns) if own.heading == question.column), None)
            is_here = row is not None if question.rows else column is not None or not question.column
            if question.sheet in {"", sheet.name} and is_here:
                self.sheets.setCurrentIndex(self.sheets.model().index(position, 0))
                self.grid.scrollTo(self.grid.model().index(row or _FIELD, column or 0))
                return

    def _mark_questions(self, sheet: SheetMapping) -> None:
        """Colour the rows and columns with an open question, and put its icon and text on their headers."""
        context, grid = self._context, self.grid
        icon = context.icon("alert-triangle", Role.PENDING)
        row_at = {number: row for row, number in enumerate(sheet.numbers, _PREVIEW)}
        for question in (question for question in self._open if question.sheet in {"", sheet.name}):
            rows = [row_at[number] for number in question.rows if number in row_at]
            columns = [at for at, column in enumerate(sheet.columns) if column.heading == question.column]
            heads = map(grid.verticalHeaderItem, rows) if question.rows else map(grid.horizontalHeaderItem, columns)
            for head in filter(None, heads):
                head.setIcon(icon)
                head.setToolTip(context.text(question.problem))
            if question.rows:
                cells = product(rows, columns or range(len(sheet.columns)))
            else:
                cells = product(row_at.values(), columns)
            for item in filter(None, starmap(grid.item, cells)):
                item.setForeground(context.colour(Role.PENDING))
                item.setToolTip(context.text(question.problem))

    def _cell(self, text: Message | str) -> FactCell:
        shown = self._context.text(text)
        return FactCell(shown, hint=shown)

    def _show_sheet(self) -> None:
        if not self._mapping.sheets:
            return
        sheet, grid, text = (
            self._mapping.sheets[max(0, self.sheets.currentIndex().row())],
            self.grid,
            self._context.text,
        )
        columns = list(enumerate(sheet.columns))
        if not self._mapping.is_adjustable:
            columns.sort(key=lambda entry: not entry[1].is_used)
        shown = []
        for place, column in columns:
            values = [cells[place] if place < len(cells) else "" for cells in sheet.preview]
            shown.append(GridColumn(column.heading, values, column.is_used))
        use = msg("Read as") if self._mapping.is_adjustable else msg_in("a column", "Imported")
        grid.show_columns(shown, (use, msg("Unit")), sheet.numbers)
        grid.setRowHidden(_UNIT, not any(column.field is not None and column.field.is_size for _, column in columns))
        for at, (_, column) in enumerate(columns):
            if self._mapping.is_adjustable:
                self._offer_choices(at, column)
            else:
                grid.setItem(_FIELD, at, QTableWidgetItem(text(msg("yes") if column.is_used else msg("no"))))
                grid.setItem(_UNIT, at, QTableWidgetItem(column.unit))
        self._mark_questions(sheet)

    def _offer_choices(self, at: int, column: MappedColumn) -> None:
        text = self._context.text
        field = self.grid.box_at(_FIELD, at)
        field.setAccessibleName(text(msg("Meaning of the column {heading}", heading=column.heading)))
        meanings = {"": msg("not used")} | {known.value: known.label for known in Field}
        set_choices(field, self._context, meanings, "" if column.field is None else column.field.value)
        if column.field is None or not column.field.is_size:
            self.grid.removeCellWidget(_UNIT, at)
            return
        unit = self.grid.box_at(_UNIT, at)
        unit.clear()
        unit.setAccessibleName(text(msg("Unit of the column {heading}", heading=column.heading)))
        unit.setPlaceholderText(text(msg("choose…")))
        for name in UNITS:
            is_guess = column.is_unit_guessed and name == column.unit
            unit.addItem(text(msg("{unit} (assumed)", unit=name)) if is_guess else name, name)
        unit.setCurrentIndex(unit.findData(column.unit))

    def _choose(self, row: int, at: int, key: str) -> None:
        sheet = self._mapping.sheets[max(0, self.sheets.currentIndex().row())]
        column = sheet.columns[at]
        if row == _FIELD:
            field = Field(key) if key else None
            rivals = (other.heading for other in sheet.columns if field is not None and other.field is field)
            kept = field if field in {Field.DISK, Field.UNIT} else None
            self._add_choices(ColumnChoices((*((rival, kept) for rival in rivals), (column.heading, field))))
        elif column.field is not None:
            self._add_choices(ColumnChoices(units=((column.field, key),)))

    def _choose_encoding(self) -> None:
        self._has_own_encoding = True
        self._change_choices(lambda _choices: NO_CHOICES)  # they name headings, which may now read differently
        self.changed.emit()

    def _choose_sheet(self, name: str, is_read: bool) -> None:
        sheets = self._mapping.sheets
        read = tuple(sheet.name for sheet in sheets if (is_read if sheet.name == name else not sheet.reason))
        self._change_choices(lambda choices: replace(choices, sheets=read))
        self.changed.emit()

    def _add_choices(self, choices: ColumnChoices) -> None:
        self._change_choices(lambda earlier: earlier.updated(choices))
        self.changed.emit()

    def _change_choices(self, change: Callable[[ColumnChoices], ColumnChoices]) -> None:
        self._choices = change(self._choices)
        self._own_choices = change(self._own_choices)


def _without_answers(question: Question, choices: ColumnChoices) -> ColumnChoices:
    """Take back an earlier answer about a size, which another kind of answer would not replace."""
    if not question.entry:
        return choices
    skipped = {row for answer in question.answers for row in answer.choices.rows}
    sizes = tuple(given for given in choices.sizes if replace(given, amount=None) not in question.entry)
    return replace(choices, rows=tuple(row for row in choices.rows if row not in skipped), sizes=sizes)


def _without_tiers(choices: ColumnChoices) -> ColumnChoices:
    columns = tuple((heading, field) for heading, field in choices.columns if field is not Field.TIER)
    return replace(choices, columns=columns, tier_order=())


def _name(sheet: SheetMapping) -> Message | str:
    return sheet.name or msg("The whole file")


def _unused(source: ImportSource) -> Iterable[tuple[Message | str, ...]]:
    """List the rows, sheets and columns that are not used, each with its reason."""
    for entry in () if source.estate is None else source.estate.skipped:
        if entry.reason != OUT_OF_SCOPE:  # which the ticks count
            yield msg("Row"), entry.name, entry.reason
    for sheet in source.mapping.sheets:
        if sheet.reason is not None:
            yield msg("Sheet"), _name(sheet), sheet.reason
    for heading in source.mapping.unused_columns:
        yield msg("Column"), heading, msg("not read as any field")
