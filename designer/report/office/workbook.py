"""Write tables as an Excel workbook, a sheet for each."""

import io
import math
from collections.abc import Callable, Sequence
from typing import Any

from xlsxwriter import Workbook
from xlsxwriter.utility import xl_col_to_name

from designer.base.texts import Translator, msg
from designer.drawing.graphics.ink import PRINT, Palette, Role
from designer.drawing.graphics.xml_text import xml_safe
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.authoring import Paper
from designer.report.branding import firm_palette
from designer.report.content import Align, Cell, FigureOrigin, Table, Text, Tone
from designer.report.office.archive import repacked, time_stamp
from designer.report.office.form import FIRST_ROW, FormSheet
from designer.report.office.quantities import FormattedNumber, in_one_unit, quantity
from designer.report.origins import ASSUMED, assumed_note
from designer.report.sections.control import title_of, watermark

type _Style = dict[str, Any]
"""A cell's format, in XlsxWriter's property names."""

_LONGEST_FOOTER = 120
"""Excel allows 255 characters, and an ampersand takes two."""
_NARROWEST, _WIDEST = 9, 60
_FEWEST_FILTERED = 10
_ALIGNED = {Align.LEFT: "left", Align.RIGHT: "right", Align.CENTRE: "center"}
_GROUNDS = {Tone.CAUTION: Role.REPLICATION_TINT, Tone.BAD: Role.FAILED_TINT}
_PAPER_CODES = {Paper.A4: 9, Paper.LETTER: 1}
_HAIRLINE = 7
_AMOUNT_FORMAT = "#,##0.00"
_LINE_HEIGHT_PT = 15


def workbook(
    tables: Sequence[Table],
    project: Project,
    translator: Translator,
    *,
    design: Design | None = None,
    reproducible: bool = False,
    progress: Callable[[float], None] | None = None,
) -> bytes:
    """Return the .xlsx file, with a sheet named by each table's caption; a single empty sheet without tables."""
    report_progress = progress or (lambda _share: None)
    details = project.document
    title = translator.render(title_of(project, design))
    if design is not None and len(project.designs) > 1:
        title = f"{translator.render(design.label)} · {title}"
    created = time_stamp(details.date, reproducible=reproducible)
    version = msg("version {version}", version=details.version) if details.version else ""
    marks: tuple[Text, ...] = (details.classification, watermark(details), version, title)
    footer = xml_safe(" · ".join(filter(None, map(translator.render, marks))))

    target = io.BytesIO()
    book = Workbook(target, {"in_memory": True})
    book.set_properties({"title": xml_safe(title), "author": xml_safe(details.author), "created": created})
    for done, table in enumerate(tables):
        report_progress(done / len(tables))
        sheet = _Sheet(book, translator.render(table.caption))
        _fill(sheet, table, translator, firm_palette(details.template))
        sheet.page.set_paper(_PAPER_CODES[details.template.paper])
        sheet.page.repeat_rows(0)
        sheet.page.set_footer("&L" + footer[:_LONGEST_FOOTER].replace("&", "&&"))
    book.close()
    report_progress(1.0)
    return repacked(target.getvalue())


def form_workbook(form: FormSheet, palette: Palette) -> bytes:
    """Return the .xlsx file. Its properties name neither the project nor an author."""
    target = io.BytesIO()
    book = Workbook(target, {"in_memory": True})
    book.set_properties({"title": xml_safe(form.title)})
    sheet = _Sheet(book, form.title)
    sheet.page.merge_range(0, 0, 0, len(form.columns) // 2 - 1, "")
    sheet.put_text(0, 0, form.note, _aligned(Align.LEFT))
    sheet.page.set_row(0, 3 * _LINE_HEIGHT_PT)
    first_row = FIRST_ROW - 1
    _fill_form(sheet, form, first_row, palette)
    total_style = {**_aligned(Align.RIGHT), "bold": True}
    for row, total in enumerate(form.totals, start=first_row + len(form.rows)):
        sheet.put_text(row, min(total.formulas) - 1, total.label, total_style)
        for column, formula in total.formulas.items():
            sheet.page.write_formula(row, column, formula, sheet.format({**total_style, "num_format": _AMOUNT_FORMAT}))
    sheet.page.freeze_panes(first_row, 1)
    book.close()
    return repacked(target.getvalue())


def column_letter(index: int) -> str:
    """Return the letters of the spreadsheet column with this index: ``A`` for 0."""
    return str(xl_col_to_name(index))


class _Sheet:
    """A new worksheet that prints one page wide, in landscape. Rows and columns count from 0."""

    def __init__(self, book: Workbook, name: str) -> None:
        self._book = book
        self._formats: dict[frozenset[tuple[str, Any]], object] = {}
        self.page = book.add_worksheet(name)
        self.page.set_landscape()
        self.page.fit_to_pages(1, 0)

    def format(self, style: _Style) -> object:
        """Return XlsxWriter's format for the style."""
        key = frozenset(style.items())
        if key not in self._formats:
            self._formats[key] = self._book.add_format(style)
        return self._formats[key]

    def put_text(self, row: int, column: int, text: str, style: _Style) -> None:
        """Write text that Excel takes for neither a formula, a number nor a date, even after the cell is edited."""
        if text.strip():
            quoted = {**style, "quote_prefix": not text[0].isalpha()}
            self.page.write_string(row, column, xml_safe(text), self.format(quoted))
        else:
            self.page.write_blank(row, column, None, self.format(style))


def _fill_form(sheet: _Sheet, form: FormSheet, first_row: int, palette: Palette) -> None:
    # Not every spreadsheet fits a row to its wrapped text when it opens the file.
    titles = [column.title for column in form.columns]
    for row, cells in enumerate((titles, *form.rows), start=first_row - 1):
        sheet.page.set_row(row, form.line_count(cells) * _LINE_HEIGHT_PT + 3)
    for index, column in enumerate(form.columns):
        align = Align.RIGHT if column.is_right_aligned else Align.LEFT
        sheet.put_text(first_row - 1, index, column.title, _heading(align, palette))
        sheet.page.set_column(index, index, column.width)
        style = {**_aligned(align), "bottom": _HAIRLINE}
        if column.is_to_fill:
            style |= {"bg_color": _colour(Role.REPLICATION_TINT), "num_format": _AMOUNT_FORMAT}
        for row, values in enumerate(form.rows, start=first_row):
            value = values[index]
            if isinstance(value, int):
                sheet.page.write_number(row, index, value, sheet.format(style))
            else:
                sheet.put_text(row, index, value or "", style)


def _fill(sheet: _Sheet, table: Table, translator: Translator, palette: Palette) -> None:
    rows = [row for row in table.rows if isinstance(row, tuple)]
    has_formulas = False
    for index, column in enumerate(table.columns):
        title = translator.render(column.title)
        sheet.put_text(0, index, title, _heading(column.align, palette))
        values = (row[index] for row in rows)
        cells = [value if isinstance(value, Cell) else Cell(value) for value in values]
        has_formulas = has_formulas or any(cell.formula for cell in cells)
        is_numeric = column.align is Align.RIGHT
        figures = in_one_unit([quantity(cell.text, translator, is_numeric_column=is_numeric) for cell in cells])
        width = min(len(title), _WIDEST // 2)
        for row, (cell, figure) in enumerate(zip(cells, figures, strict=True), start=1):
            shown = _put(sheet, (row, index), cell, figure, align=column.align, translator=translator)
            width = max(width, *map(len, shown.split("\n")))
        sheet.page.set_column(index, index, min(max(width * 1.1 + 4, _NARROWEST), _WIDEST))
    if len(rows) >= _FEWEST_FILTERED and not has_formulas:
        sheet.page.autofilter(0, 0, len(rows), len(table.columns) - 1)
    notes: list[Text] = [table.note] if table.note else []
    if table.has_assumed():
        notes.append(assumed_note())
    for row, note in enumerate(notes, start=len(rows) + 2):
        sheet.put_text(row, 0, translator.render(note), {})
    sheet.page.freeze_panes(1, 0)


def _put(
    sheet: _Sheet,
    place: tuple[int, int],
    cell: Cell,
    number: FormattedNumber | None,
    *,
    align: Align,
    translator: Translator,
) -> str:
    """Write the cell as its formula, as that number or as text, and return what it shows."""
    row, column = place
    style = {**_aligned(align), "bold": cell.strong}
    if cell.tone in _GROUNDS:
        style["bg_color"] = _colour(_GROUNDS[cell.tone])
    mark = ASSUMED if cell.origin is FigureOrigin.ASSUMED else ""
    if number is None or not math.isfinite(number.value):
        text = translator.render(cell.printed_text) + mark
        sheet.put_text(row, column, text, style)
        return text
    if cell.formula is None:
        style["num_format"] = number.number_format(mark)
        sheet.page.write_number(row, column, number.value, sheet.format(style))
    else:
        # A preview shows the stored result, and zero is a dash.
        formula = cell.formula.value.format(row=row + 1, above=row, column=column_letter(column))
        plain = number.number_format()
        style["num_format"] = f'{plain};-{plain};"–"'
        sheet.page.write_formula(row, column, formula, sheet.format(style), number.value)
    return f"{number.before}{number.value:,.{number.digits}f}{number.after}{mark}"


def _heading(align: Align, palette: Palette) -> _Style:
    return {**_aligned(align), "bold": True, "bg_color": _colour(Role.PRIMARY_TINT, palette)}


def _aligned(align: Align) -> _Style:
    indent = 0 if align is Align.CENTRE else 1  # keeps a number apart from the text in the next column
    return {"align": _ALIGNED[align], "valign": "top", "text_wrap": True, "indent": indent}


def _colour(role: Role, palette: Palette = PRINT) -> str:
    return f"#{palette[role]}"
