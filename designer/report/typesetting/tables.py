"""Typeset tables: hairline rules, content-based column widths and repeated header rows."""

from collections.abc import Sequence
from copy import replace
from functools import cache
from itertools import pairwise
from math import fsum

from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import CondPageBreak, Flowable
from reportlab.platypus import Table as PdfTable

from designer.drawing.graphics.ink import Face, Role
from designer.report.content import (
    Align,
    Cell,
    Column,
    Facts,
    FigureOrigin,
    GroupRow,
    KeyFigures,
    Paragraph,
    Prose,
    Table,
    Text,
    Tone,
)
from designer.report.origins import ASSUMED
from designer.report.paper import PORTRAIT
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.columns import column_widths, least_width, picture_scale, pictured_widths
from designer.report.typesetting.flowables import Kept, Picture, styled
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
from designer.report.typesetting.prose import ProseSetter
from designer.report.typesetting.status_marks import MARK_ROOM, MARKED_TONES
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
_ROOM_FOR_WHOLE = 0.24
"""A table that is best read whole begins only where this share of the page is left."""
_CAPTION_ROOM = 36.0
HEAD_IN_TWO_LINES = 0.62
_MARK_BESIDE_FIGURE = 12
_AFTER_FIGURES, _AFTER_TEXT = 7.0, 4.0
_BEFORE_TABLE, _AFTER_TABLE = 6.0, 16.0
FACT_NAME_WIDTH = 130.0
_ABOVE_GROUP = 6.0


def table_flowables(
    table: Table, caption: Flowable | None, setter: Typesetter, width: float, *, height: float = PORTRAIT.room_height
) -> list[Flowable]:
    """Return the caption, if any, and the table with its notes; ``width`` and ``height`` are a page's text area."""
    extents = _measured(table, setter)
    gutters = _gutters(table, width - least_width(table.columns, extents))
    padded = [
        [(word + gutter, line + gutter) for word, line in texts] for texts, gutter in zip(extents, gutters, strict=True)
    ]
    widths = pictured_widths(table, column_widths(table.columns, padded, width))
    head, rows = _rows(table, setter, widths, gutters)
    if table.row_names:
        rows = [replace(row, passage=name) for row, name in zip(rows, table.row_names, strict=True)]
    notes = _notes(table, setter, width)
    made = Grid(
        [*rows, *notes],
        repeated=head,
        opening=_picture_rows(table, widths),
        space=(0.0, 0.0 if notes else _AFTER_TABLE),
    )
    if table.row_names:  # its rows are paragraphs, and it stands as close to the others as they do
        made.spaceAfter = _BEFORE_TABLE
    elif caption is None:
        made.spaceBefore = _BEFORE_TABLE
    above = [] if caption is None else [caption]
    return placed_whole_if_short(made, *above, least_room=_ROOM_FOR_WHOLE * height if table.whole else ROOM_FOR_START)


def placed_whole_if_short(grid: Grid, *above: Flowable, least_room: float = ROOM_FOR_START) -> list[Flowable]:
    """Keep a short table on one page, and begin a long one only where a few rows fit."""
    if grid.height <= SHORT_TABLE:
        return [Kept([*above, grid])]
    room = max(least_room, grid.start_height + _CAPTION_ROOM * len(above))
    return [CondPageBreak(room), *above, grid]


def facts_flowable(facts: Facts, setter: Typesetter, width: float) -> Grid:
    """Names and values in two columns with hairlines between."""
    names = [setter.width(setter.plain(name), FACT_NAME.fontSize, Face.REGULAR) for name, _ in facts.items]
    first = min(max([FACT_NAME_WIDTH, *(name + 2 * CELL_PADDING + 8 for name in names)]), width * 0.45)
    kept = kept_for_items([True] * len(facts.items))
    rows = []
    for (name, value), stays in zip(facts.items, kept, strict=True):
        name_cell = GridCell(setter.paragraph(name, FACT_NAME), first, (0.0, CELL_PADDING))
        text = setter.paragraph(_as_cell(value).text, FACT_VALUE, mark=ASSUMED if _is_assumed(value) else "")
        cells = [name_cell, GridCell(text, width - first)]
        rows.append(GridRow(cells, stays_with_next=stays, has_assumed=_is_assumed(value)))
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


def _rows(
    table: Table, setter: Typesetter, widths: Sequence[float], gutters: Sequence[float]
) -> tuple[list[GridRow], list[GridRow]]:
    """Return the rows of the header and those below it."""
    width = fsum(widths)
    close = _after_figures(table)
    columns = []
    for at, column in enumerate(table.columns):
        padding = (CELL_PADDING + _AFTER_FIGURES * (at in close), CELL_PADDING + gutters[at])
        columns.append((column, widths[at], padding, _has_mark(table, at)))
    head = [
        header_row([GridCell(_head(column, setter, hang=hang), room, sides) for column, room, sides, hang in columns]),
    ]
    tint = setter.fill(Role.PRIMARY_TINT)

    @cache  # a long table repeats most of its values, and each is typeset once
    def grid_cell(cell: Cell, at: int, *, is_last: bool) -> GridCell:
        column, room, sides, hang = columns[at]
        if is_last:
            room = fsum(widths[at:])
        mark = cell.tone if _is_marked(table, cell) else None
        text = _cell(replace(cell, tone=Tone.PLAIN) if mark else cell, column, setter, hang=hang)
        padding = (sides[0] + MARK_ROOM, sides[1]) if mark else sides
        return GridCell(text, room, padding, tint if cell.highlighted else None, mark)

    rows = []
    for row, stays in zip(table.rows, rows_kept_with_next(table), strict=True):
        if isinstance(row, GroupRow) and row.own_text:
            rows.append(GridRow([GridCell(_own_text(row.own_text, setter), width)]))
        elif isinstance(row, GroupRow) and row.is_total:
            total = setter.paragraph(row.text, _style_of(Cell(row.text, strong=True), Align.RIGHT))
            rows.append(GridRow([GridCell(total, width, SIDES, tint)], stays_with_next=stays))
        elif isinstance(row, GroupRow):
            cells = [GridCell(setter.paragraph(row.text, GROUP_ROW), width)]
            rows.append(GridRow(cells, HAIRLINE, (_ABOVE_GROUP, ROW_PADDING[1]), stays_with_next=True))
        else:
            cells = [grid_cell(_as_cell(cell), at, is_last=at == len(row) - 1) for at, cell in enumerate(row)]
            rows.append(GridRow(cells, stays_with_next=stays, has_assumed=any(map(_is_assumed, row))))
    return head, rows


def _picture_rows(table: Table, widths: Sequence[float]) -> list[GridRow]:
    if not table.pictures:
        return []
    scale, blank_count = picture_scale(table, widths), len(widths) - len(table.pictures)
    pictures = [None] * blank_count + [Picture(scene, scale, scene.bounds.width * scale) for scene in table.pictures]
    cells = [GridCell(picture, width) for picture, width in zip(pictures, widths, strict=True)]
    return [GridRow(cells, None, is_header=True)]


def _own_text(block: Paragraph | Prose, setter: Typesetter) -> Flowable:
    style = _style_of(Cell(""), Align.LEFT)
    if isinstance(block, Prose):
        return ProseSetter(setter, Brand(setter.template).link).paragraph(block.spans, style)
    return setter.paragraph(block.text, style, label=block.label)


def _is_marked(table: Table, cell: Cell) -> bool:
    return table.has_marks and cell.tone in MARKED_TONES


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


def _gutters(table: Table, spare_width: float) -> list[float]:
    """Return the extra padding after each column, so that a full line of text does not read on into the next cell.

    It takes only of the width that the table's words leave.
    """
    gutter = min(_AFTER_TEXT, max(spare_width - 1, 0.0) / len(table.columns))
    aligns = [column.align for column in table.columns]
    return [*(gutter if pair == (Align.LEFT, Align.LEFT) else 0.0 for pair in pairwise(aligns)), 0.0]


def _has_mark(table: Table, at: int) -> bool:
    """Whether a value in this right-aligned column has the assumption mark, so the others must leave space."""
    if table.columns[at].align is not Align.RIGHT:
        return False
    return any(map(_is_assumed, _cells_of_column(table, at)))


def _cells_of_column(table: Table, at: int) -> list[Cell]:
    """Return the column's cells, without those of rows in which a cell spans several columns."""
    return [_as_cell(row[at]) for row in table.rows if isinstance(row, tuple) and len(row) == len(table.columns)]


def _cell(cell: Cell, column: Column, setter: Typesetter, *, hang: bool) -> Flowable:
    """Build a table's cell. With ``hang``, an unmarked value leaves space for the mark, so that digits line up."""
    style = _style_of(cell, column.align)
    mark = ASSUMED if cell.origin is FigureOrigin.ASSUMED else ""
    if hang and not mark:
        style = _hanging(style, setter)
    return setter.paragraph(cell.printed_text, style, mark=mark, note=cell.note)


def _head(column: Column, setter: Typesetter, *, hang: bool) -> Flowable:
    """Build a column's header. With ``hang``, it is aligned with the digits below it."""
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


def _measured(table: Table, setter: Typesetter) -> list[list[tuple[float, float]]]:
    widths: list[list[tuple[float, float]]] = []
    close = _after_figures(table)
    for at, column in enumerate(table.columns):
        hangs = _has_mark(table, at)
        word, whole = _extent(column.title, head_style(column.align), setter, ASSUMED if hangs else "")
        texts = [(max(word, whole * HEAD_IN_TWO_LINES), whole)]
        for cell in dict.fromkeys(_cells_of_column(table, at)):
            mark = ASSUMED if hangs or cell.origin is FigureOrigin.ASSUMED else ""
            word, line = _extent(cell.text, _style_of(cell, column.align), setter, mark)
            if cell.note:
                note_word, note_line = _extent(cell.note, TABLE_NOTE, setter)
                word, line = max(word, note_word), max(line, note_line)
            texts.append((word + MARK_ROOM, line + MARK_ROOM) if _is_marked(table, cell) else (word, line))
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
