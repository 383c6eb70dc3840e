"""Typeset tables: hairline rules, content-based column widths and repeated header rows."""

from collections.abc import Sequence
from dataclasses import replace
from math import fsum

from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import CondPageBreak, Flowable
from reportlab.platypus import Table as PdfTable

from designer.base.record import record
from designer.drawing.graphics.ink import Face, Role
from designer.report.content import Align, Cell, Column, Facts, FigureOrigin, GroupRow, KeyFigures, Table, Text
from designer.report.origins import ASSUMED
from designer.report.paper import PORTRAIT
from designer.report.typesetting.floats import FloatingTable
from designer.report.typesetting.flowables import Kept, styled
from designer.report.typesetting.grid import (
    HAIRLINE,
    ROW_PADDING,
    SIDES,
    Grid,
    GridCell,
    GridRow,
    header_row,
)
from designer.report.typesetting.kept_rows import kept_for_items, rows_kept_with_next
from designer.report.typesetting.styles import (
    CELL_PADDING,
    FACT_NAME,
    FACT_VALUE,
    GROUP_ROW,
    KEY_LABEL,
    TABLE_NOTE,
    TABLE_SIZE,
    cell_style,
    colour,
    head_style,
    key_value,
)
from designer.report.typesetting.text import Typesetter

SHORT_TABLE = 170.0
ROOM_FOR_START = 110.0
_CAPTION_ROOM = 36.0
_WIDE_WORD = 120.0
_MOST_OF_ROOM = 0.6
_SHORT_TEXT, _MOST_FOR_SHORT_TEXTS = 76.0, 0.8
HEAD_IN_TWO_LINES = 0.62
_MARK_BESIDE_FIGURE = 12
_AFTER_FIGURES = 7.0
_BEFORE_TABLE, _AFTER_TABLE = 6.0, 16.0
FACT_NAME_WIDTH = 130.0
_ABOVE_GROUP = 6.0


def table_flowables(
    table: Table, caption: Flowable | None, setter: Typesetter, width: float, *, height: float = PORTRAIT.room_height
) -> list[Flowable]:
    """Return the caption, if any, and the table with its notes; ``width`` and ``height`` are a page's text area."""
    made = _table(table, setter, width)
    if caption is None:
        made.spaceBefore = _BEFORE_TABLE
    above = [] if caption is None else [caption]
    if table.whole and made.height + _CAPTION_ROOM <= height:
        return [FloatingTable([*above, made])]
    return placed_whole_if_short(made, *above)


def placed_whole_if_short(grid: Grid, *above: Flowable) -> list[Flowable]:
    """Keep a short table on one page, and begin a long one only where a few rows fit."""
    if grid.height <= SHORT_TABLE:
        return [Kept([*above, grid])]
    room = max(ROOM_FOR_START, grid.start_height + _CAPTION_ROOM * len(above))
    return [CondPageBreak(room), *above, grid]


def facts_flowable(facts: Facts, setter: Typesetter, width: float) -> Grid:
    """Names and values in two columns with hairlines between."""
    names = [setter.width(setter.plain(name), FACT_NAME.fontSize, Face.REGULAR) for name, _ in facts.items]
    first = min(max([FACT_NAME_WIDTH, *(name + 2 * CELL_PADDING + 8 for name in names)]), width * 0.45)
    kept = kept_for_items([True] * len(facts.items))
    rows = [
        GridRow(
            [
                GridCell(setter.paragraph(name, FACT_NAME), first, (0.0, CELL_PADDING)),
                GridCell(_fact_value(value, setter), width - first),
            ],
            stays_with_next=stays,
            has_assumed=_is_assumed(value),
        )
        for (name, value), stays in zip(facts.items, kept, strict=True)
    ]
    return Grid(rows, space=(2.0, 10.0))


def key_figures_flowable(figures: KeyFigures, setter: Typesetter, width: float) -> Flowable:
    """Typeset key figures side by side, separated by hairlines."""
    values, labels = [], []
    for item in figures.items:
        mark = f'<font size="{_MARK_BESIDE_FIGURE}">{ASSUMED}</font>' if item.origin is FigureOrigin.ASSUMED else ""
        values.append(setter.paragraph(item.value, key_value(item.tone, is_crowded=len(figures.items) > 3), mark=mark))
        labels.append(setter.paragraph(item.label, KEY_LABEL))
    share = width / len(figures.items)
    made = PdfTable([values, labels], colWidths=[share] * len(values), hAlign="LEFT", spaceBefore=9, spaceAfter=12)
    rules = [("LINEBEFORE", (column, 0), (column, -1), 0.6, colour(Role.LINE)) for column in range(1, len(values))]
    return styled(
        made,
        ("RIGHTPADDING", (0, 0), (-1, -1), CELL_PADDING),
        ("VALIGN", (0, 0), (-1, 0), "BOTTOM"),
        ("VALIGN", (0, 1), (-1, 1), "TOP"),
        ("LEFTPADDING", (0, 0), (-1, -1), 12),
        ("LEFTPADDING", (0, 0), (0, -1), 0),
        ("TOPPADDING", (0, 0), (-1, -1), 1),
        ("BOTTOMPADDING", (0, 0), (-1, -1), 2),
        *rules,
    )


def column_widths(
    columns: Sequence[Column], cells: Sequence[Sequence[tuple[float, float]]], room: float
) -> list[float]:
    """Compute column widths that fill ``room``.

    ``cells`` holds, for each column, the widths of every cell's widest word and of its text on one line. Every column
    gets its widest word, and its short texts if there is room. The remainder goes to
    the columns whose texts would still wrap, and then by the shares.
    """
    needs = [_column_need(column, extents) for column, extents in zip(columns, cells, strict=True)]

    least_widths = [need.least_width for need in needs]
    if fsum(least_widths) >= room:  # even words must break
        return _scaled(least_widths, room)

    unwrapped_widths = [need.unwrapped_width for need in needs]
    if fsum(unwrapped_widths) <= room:  # no text wraps
        return _widened(unwrapped_widths, [need.share for need in needs], room)

    with_short_texts = [_with_short_texts(need, extents) for need, extents in zip(needs, cells, strict=True)]
    if fsum(need.least_width for need in with_short_texts) <= _MOST_FOR_SHORT_TEXTS * room:
        needs = with_short_texts
    return _wrapping_widths(needs, room)


@record
class _ColumnNeed:
    """A column breaks no word at its ``least_width``, and no line at its ``unwrapped_width``."""

    least_width: float
    unwrapped_width: float
    share: float

    def claim(self, room: float) -> float:
        """Weigh what the column lacks at its least width. One very long text must not claim the whole table."""
        wanted_width = min(self.unwrapped_width, room * _MOST_OF_ROOM)
        return max((wanted_width - self.least_width) * self.share, 0.0)


def _column_need(column: Column, extents: Sequence[tuple[float, float]]) -> _ColumnNeed:
    widest_word = max((word for word, _ in extents), default=0.0)
    widest_line = max((line for _, line in extents), default=0.0)
    least_width = max(column.least, min(widest_word, _WIDE_WORD))
    return _ColumnNeed(least_width, max(least_width, widest_line), column.share)


def _with_short_texts(need: _ColumnNeed, extents: Sequence[tuple[float, float]]) -> _ColumnNeed:
    """Widen the column so that no short value below its header wraps, such as "at least 10 %"."""
    short_lines = [line for _, line in extents[1:] if line <= _SHORT_TEXT]
    return replace(need, least_width=max([need.least_width, *short_lines]))


def _wrapping_widths(needs: list[_ColumnNeed], room: float) -> list[float]:
    """Divide the room of a table in which all words fit, but not all lines."""
    offers = _widened([need.least_width for need in needs], [need.claim(room) for need in needs], room)

    # A column that is offered more than it can use leaves the surplus to those that still wrap.
    widths = []
    surplus_shares = []
    for need, offer in zip(needs, offers, strict=True):
        still_wraps = offer < need.unwrapped_width
        widths.append(offer if still_wraps else need.unwrapped_width)
        surplus_shares.append(need.share if still_wraps else 0.0)
    return _widened(widths, surplus_shares, room)


def _widened(widths: list[float], weights: list[float], room: float) -> list[float]:
    """Add the unused room to the widths, in proportion to the weights."""
    total_weight = fsum(weights)
    if total_weight == 0:
        return _scaled(widths, room)
    unused_room = room - fsum(widths)
    return [width + unused_room * weight / total_weight for width, weight in zip(widths, weights, strict=True)]


def _scaled(widths: list[float], room: float) -> list[float]:
    return [width * room / fsum(widths) for width in widths]


def _table(table: Table, setter: Typesetter, width: float) -> Grid:
    widths = column_widths(table.columns, _measured(table, setter), width)
    close = _after_figures(table)
    columns = [
        (
            column,
            widths[at],
            (CELL_PADDING + _AFTER_FIGURES, CELL_PADDING) if at in close else SIDES,
            _has_mark(table, at),
        )
        for at, column in enumerate(table.columns)
    ]
    head = header_row(
        [GridCell(_head(column, setter, hang=hang), room, sides) for column, room, sides, hang in columns]
    )
    tint = setter.fill(Role.PRIMARY_TINT)
    rows = []
    for row, stays in zip(table.rows, rows_kept_with_next(table), strict=True):
        if isinstance(row, GroupRow) and row.is_total:
            total = setter.paragraph(row.text, _style_of(Cell(row.text, strong=True), Align.RIGHT))
            rows.append(GridRow([GridCell(total, width, SIDES, tint)], stays_with_next=stays))
        elif isinstance(row, GroupRow):
            cells = [GridCell(setter.paragraph(row.text, GROUP_ROW), width)]
            rows.append(GridRow(cells, HAIRLINE, (_ABOVE_GROUP, ROW_PADDING[1]), stays_with_next=True))
        else:
            cells = [
                GridCell(_cell(cell, column, setter, hang=hang), room, sides, tint if cell.highlighted else None)
                for cell, (column, room, sides, hang) in zip(map(_as_cell, row), columns, strict=True)
            ]
            rows.append(GridRow(cells, stays_with_next=stays, has_assumed=any(map(_is_assumed, row))))
    notes = _notes(table, setter, width)
    return Grid([*rows, *notes], repeated=[head], space=(0.0, 0.0 if notes else _AFTER_TABLE))


def _notes(table: Table, setter: Typesetter, width: float) -> list[GridRow]:
    """Return the note, which forms the table's last row so that it never lands on a page alone."""
    if not table.note:
        return []
    cell = GridCell(setter.paragraph(table.note, TABLE_NOTE), width, (0.0, 0.0))
    return [GridRow([cell], None, (TABLE_NOTE.spaceBefore, TABLE_NOTE.spaceAfter), is_note=True)]


def _after_figures(table: Table) -> list[int]:
    """Return the left-aligned columns that follow a right-aligned one and need extra padding."""
    aligned = [column.align for column in table.columns]
    return [at for at in range(1, len(aligned)) if aligned[at - 1] is Align.RIGHT and aligned[at] is Align.LEFT]


def _has_mark(table: Table, at: int) -> bool:
    """Whether a value in this right-aligned column has the assumption mark, so the others must leave space."""
    if table.columns[at].align is not Align.RIGHT:
        return False
    return any(_is_assumed(row[at]) for row in table.rows if isinstance(row, tuple))


def _cell(cell: Cell, column: Column, setter: Typesetter, *, hang: bool) -> Flowable:
    """With ``hang``, an unmarked value leaves space for the mark, so that digits line up."""
    style = _style_of(cell, column.align)
    mark = ASSUMED if cell.origin is FigureOrigin.ASSUMED else ""
    if hang and not mark:
        style = _hanging(style, setter)
    return setter.paragraph(cell.text, style, mark=mark, capital=cell.capital)


def _head(column: Column, setter: Typesetter, *, hang: bool) -> Flowable:
    """With ``hang``, the header is aligned with the digits below it."""
    style = head_style(column.align)
    return setter.paragraph(column.title, _hanging(style, setter) if hang else style)


def _hanging(style: ParagraphStyle, setter: Typesetter) -> ParagraphStyle:
    """Indent the style on the right by the width of the assumption mark."""
    return style.clone(f"{style.name}-hanging", rightIndent=setter.width(ASSUMED, TABLE_SIZE, Face.REGULAR))


def _is_assumed(cell: Cell | Text) -> bool:
    return _as_cell(cell).origin is FigureOrigin.ASSUMED


def _as_cell(cell: Cell | Text) -> Cell:
    return cell if isinstance(cell, Cell) else Cell(cell)


def _style_of(cell: Cell, align: Align) -> ParagraphStyle:
    return cell_style(align, cell.tone, strong=cell.strong, mono=cell.mono)


def _fact_value(value: Cell | Text, setter: Typesetter) -> Flowable:
    return setter.paragraph(_as_cell(value).text, FACT_VALUE, mark=ASSUMED if _is_assumed(value) else "")


def _measured(table: Table, setter: Typesetter) -> list[list[tuple[float, float]]]:
    widths: list[list[tuple[float, float]]] = []
    close = _after_figures(table)
    for at, column in enumerate(table.columns):
        hangs = _has_mark(table, at)
        word, whole = _extent(column.title, head_style(column.align), setter, ASSUMED if hangs else "")
        texts = [(max(word, whole * HEAD_IN_TWO_LINES), whole)]
        for row in table.rows:
            if isinstance(row, tuple):
                cell = _as_cell(row[at])
                mark = ASSUMED if hangs or cell.origin is FigureOrigin.ASSUMED else ""
                texts.append(_extent(cell.text, _style_of(cell, column.align), setter, mark))
        more = _AFTER_FIGURES if at in close else 0.0
        widths.append([(word + more, line + more) for word, line in texts])
    return widths


def _extent(text: Text, style: ParagraphStyle, setter: Typesetter, mark: str = "") -> tuple[float, float]:
    """Return the widths of the widest word and the widest line, including cell padding."""
    face = Face(style.fontName)
    plain = setter.plain(text, face) + mark
    words = plain.replace("\n", " ").split(" ")
    room = 2 * CELL_PADDING + 1
    word = max(setter.width(token, style.fontSize, face) for token in words)
    whole = max(setter.width(line, style.fontSize, face) for line in plain.split("\n"))
    return word + room, whole + room
