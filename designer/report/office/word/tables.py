"""Word tables: fixed column widths from their content, repeating heads, and rows that stay on one page."""

from collections.abc import Callable, Sequence
from copy import replace
from itertools import pairwise
from math import fsum

from msgspec import Struct

from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
from designer.report.cards import CARD_PADDING, CardRow, has_long_figure
from designer.report.content import (
    Align,
    Cell,
    Column,
    Facts,
    FigureOrigin,
    GroupRow,
    KeyFigures,
    PlainTable,
    Prose,
    Table,
    Text,
    Tone,
    plain_text,
)
from designer.report.office.word.flow import KEEP_WITH_NEXT, BodyWriter
from designer.report.office.word.markup import attribute, paragraph, run, twips
from designer.report.office.word.styles import INSET, shading
from designer.report.origins import ASSUMED, assumed_note
from designer.report.paper import MOST_EMPTY
from designer.report.terms import STATUS_SIGNS
from designer.report.typesetting.columns import column_widths, picture_scale, pictured_widths
from designer.report.typesetting.kept_rows import kept_for_items, rows_kept_with_next
from designer.report.typesetting.styles import CODE_SIZE, TABLE_SIZE
from designer.report.typesetting.tables import (
    FACT_NAME_WIDTH,
    HEAD_IN_TWO_LINES,
    SHORT_TABLE,
)

_ALIGNED = {Align.LEFT: "", Align.RIGHT: " Right", Align.CENTRE: " Centre"}
_STATUS = {Tone.FAINT: "Status Faint", Tone.GOOD: "Status Good", Tone.CAUTION: "Status Caution", Tone.BAD: "Status Bad"}
_PADDING, _ROW_PADDING = 8.0, 4.5
_USUAL_FONT, _WIDEST_FONT = 1.06, 1.26
"""How much wider Word's font may be than the measured one. A company's template may name one as wide as Verdana."""
_HIGH_ROW = 200.0


class CellLine(Struct, frozen=True):
    """A paragraph in a cell: its style, runs and plain text, or a picture of that ``height``."""

    style: str
    runs: str
    text: str = ""
    face: Face = Face.REGULAR
    height: float = 0.0
    is_highlighted: bool = False


Row = Sequence[Sequence[CellLine]]
"""The cells of a row. If they are fewer than the columns, the last spans the rest."""


def add_table(flow: BodyWriter, table: Table, draw: Callable[[Scene, float, Text], str]) -> None:
    """Add the table and its notes. ``draw`` gives the run of a picture at a scale, with its alternative text."""
    head, rows = _head_and_rows(flow, table)
    is_explained = table.has_assumed() and flow.footnote_page != flow.page
    notes = (table.note, assumed_note() if is_explained else "")
    widths = pictured_widths(table, _widths(flow, table.columns, head, rows))
    if table.pictures:
        scale, first = picture_scale(table, widths), len(widths) - len(table.pictures)
        pictures = (
            [CellLine("Frame Picture", draw(scene, scale, column.title), height=scene.bounds.height * scale)]
            for scene, column in zip(table.pictures, table.columns[first:], strict=True)
        )
        # In the head, Word would repeat the pictures on every page. The gap keeps it from joining the two tables.
        add_grid(flow, "Design Facts", widths, [[*[[CellLine("Table Text", "")]] * first, *pictures]], is_figure=True)
        flow.add("Table Gap", "", properties=KEEP_WITH_NEXT + '<w:spacing w:after="0"/>')
    note = " ".join(filter(None, map(flow.text, notes)))
    texts, height = (flow.text(table.caption), note), MOST_EMPTY * flow.room[1] if table.whole else SHORT_TABLE
    add_grid(
        flow, "Design Table", widths, rows, head=head, texts=texts, whole_up_to=height, kept=rows_kept_with_next(table)
    )
    if is_explained:
        flow.footnote_page = flow.page


def add_plain_table(flow: BodyWriter, table: PlainTable) -> None:
    head, *rows = (
        [
            [CellLine(f"Table {'Text' if number else 'Head'}{_ALIGNED[align]}", flow.spans(cell), plain_text(cell))]
            for cell, align in zip(row, table.aligns, strict=False)
        ]
        for number, row in enumerate((table.head, *table.rows))
    )
    widths = _widths(flow, [Column("", align) for align in table.aligns], head, rows)
    add_grid(flow, "Design Table", widths, rows, head=head)


def add_facts(flow: BodyWriter, facts: Facts) -> None:
    rows = [[[_line(flow, name, "Fact Name")], [_line(flow, value, "Fact Value")]] for name, value in facts.items]
    names = (flow.ruler.width(row[0][0].text, TABLE_SIZE) * _font_allowance(flow) + 2 * _PADDING for row in rows)
    first = min(max([FACT_NAME_WIDTH, *names]), flow.room[0] * 0.45)
    has_assumed = any(isinstance(value, Cell) and value.origin is FigureOrigin.ASSUMED for _, value in facts.items)
    note = flow.text(assumed_note()) if has_assumed and flow.footnote_page != flow.page else ""
    add_grid(flow, "Design Facts", [first, flow.room[0] - first], rows, texts=(flow.text(facts.caption), note))
    if note:
        flow.footnote_page = flow.page


def add_key_figures(flow: BodyWriter, figures: KeyFigures) -> None:
    values, labels = [], []
    for item in figures.items:
        mark = flow.run(ASSUMED, "Key Figure Mark") if item.origin is FigureOrigin.ASSUMED else ""
        values.append(
            [CellLine("Key Figure", flow.run(item.value, _STATUS.get(item.tone, "")) + mark, flow.text(item.value))]
        )
        labels.append([_line(flow, item.label, "Key Figure Label")])
    if values:
        add_grid(flow, "Design Key Figures", [flow.room[0] / len(values)] * len(values), [values, labels])


def add_cards(flow: BodyWriter, row: CardRow) -> None:
    width = flow.room[0] / len(row.cards)
    figures = [flow.text(card.figure) for card in row.cards]
    room = (width - 2 * CARD_PADDING) / _font_allowance(flow)
    figure_style = "Card Long Figure" if has_long_figure(figures, room, flow.ruler) else "Card Figure"
    cells = []
    for card, figure in zip(row.cards, figures, strict=True):
        figure_line = CellLine(figure_style, run(figure), figure, is_highlighted=True)
        cells.append([figure_line, CellLine("Card Text", flow.run(card.meaning), flow.text(card.meaning))])
    add_grid(flow, "Design Cards", [width] * len(cells), [cells], is_figure=True)


def add_grid(  # noqa: PLR0913 - the table and its options
    flow: BodyWriter,
    style: str,
    widths: Sequence[float],
    rows: Sequence[Row],
    *,
    head: Row = (),
    texts: tuple[str, str] = ("", ""),
    is_figure: bool = False,
    whole_up_to: float = SHORT_TABLE,
    kept: Sequence[bool] = (),
) -> None:
    """Add a table in a table style. ``texts`` are its title for screen readers and the note below it.

    A table that ``is_figure`` stays on one page with what follows it. ``kept`` says which rows stay with
    the next; without it, all rows count as items.
    """
    title, note = texts
    every = [head, *rows] if head else rows
    if not every:
        return
    flow.begin_table()
    heights = [_height(flow, row, widths) for row in every]
    is_short = fsum(heights) <= whole_up_to
    grid = "".join(f'<w:gridCol w:w="{twips(width)}"/>' for width in widths)
    caption = f"<w:tblCaption w:val={attribute(title[:250])}/>" if title else ""
    xml = [
        (
            f"<w:tbl><w:tblPr><w:tblStyle w:val={attribute(flow.styles[style])}/>"
            f'<w:tblW w:w="{sum(map(twips, widths))}" w:type="dxa"/><w:tblLayout w:type="fixed"/>'
            f'<w:tblLook w:val="{"0620" if head else "0600"}" w:firstRow="{int(bool(head))}" '
            f'w:noHBand="1" w:noVBand="1"/>{caption}</w:tblPr>'
            f"<w:tblGrid>{grid}</w:tblGrid>"
        )
    ]
    stays_with_next = [False] * bool(head) + list(kept or kept_for_items([True] * len(rows)))
    for number, (row, height, stays) in enumerate(zip(every, heights, stays_with_next, strict=True), start=1):
        is_head = row is head
        if number == len(every):
            keep = is_figure or bool(note)
        else:
            keep = is_figure or ((is_short or stays) and height < _HIGH_ROW)
        whole = "<w:cantSplit/>" if height < flow.room[1] * 0.6 else ""
        cells = _cells(flow, row, widths, KEEP_WITH_NEXT if keep else "")
        xml.append(f"<w:tr><w:trPr>{whole}{'<w:tblHeader/>' if is_head else ''}</w:trPr>{cells}</w:tr>")
        flow.advance(height, keep=keep or is_head or len(row) == 1 < len(widths), repeated=heights[0] if head else 0.0)
    flow.parts.append("".join(xml) + "</w:tbl>")
    if not is_figure:
        flow.add("Table Note" if note else "Table Gap", run(note), note)


def _head_and_rows(flow: BodyWriter, table: Table) -> tuple[Row, list[Row]]:
    looks = _looks(table.columns)
    head = [[_line(flow, column.title, f"Table Head{look}")] for column, look in zip(table.columns, looks, strict=True)]
    line_of = _marked_line if table.has_marks else _line
    rows: list[Row] = []
    for row in table.rows:
        if isinstance(row, GroupRow):
            rows.append([[_spanning_line(flow, row)]])
            continue
        cells = []
        for cell, look in zip(row, looks[: len(row)], strict=True):
            lines = [line_of(flow, cell, f"Table Text{look}")]
            if isinstance(cell, Cell) and cell.note:
                lines.append(_line(flow, Cell(cell.note, Tone.FAINT), f"Table Text{look}"))
            cells.append(lines)
        rows.append(cells)
    return head, rows


def _spanning_line(flow: BodyWriter, row: GroupRow) -> CellLine:
    if isinstance(row.own_text, Prose):
        return CellLine("Table Text", flow.spans(row.own_text.spans), flow.text(row.text))
    if row.own_text is not None:
        label, text = flow.text(row.own_text.label), flow.text(row.text)
        return CellLine("Table Text", flow.run(label, "Strong") + run(f" {text}"), f"{label} {text}")
    if row.is_total:
        return _line(flow, Cell(row.text, strong=True, highlighted=True), "Table Text Right")
    return _line(flow, row.text, "Table Group")


def _looks(columns: Sequence[Column]) -> list[str]:
    """Return the ending of each column's style name."""
    aligns = [column.align for column in columns]
    return [
        " Inset" if pair == (Align.RIGHT, Align.LEFT) else _ALIGNED[pair[1]] for pair in pairwise([Align.LEFT, *aligns])
    ]


def _cells(flow: BodyWriter, row: Row, widths: Sequence[float], properties: str) -> str:
    spans = [""] * len(row)
    if covered_count := len(widths) - len(row):
        spans[-1] = f'<w:gridSpan w:val="{covered_count + 1}"/>'
    return "".join(
        f'<w:tc><w:tcPr><w:tcW w:w="{twips(width)}" w:type="dxa"/>{span}{_tint(flow, lines)}</w:tcPr>'
        f"{''.join(paragraph(flow.styles[line.style], line.runs, properties) for line in lines)}</w:tc>"
        for lines, width, span in zip(row, _cell_widths(row, widths), spans, strict=True)
    )


def _cell_widths(row: Row, widths: Sequence[float]) -> list[float]:
    last = len(row) - 1
    return [*widths[:last], fsum(widths[last:])]


def _tint(flow: BodyWriter, lines: Sequence[CellLine]) -> str:
    return shading(flow.styles.palette[Role.PRIMARY_TINT]) if any(line.is_highlighted for line in lines) else ""


def _height(flow: BodyWriter, row: Row, widths: Sequence[float]) -> float:
    return _ROW_PADDING + max(
        fsum(line.height or flow.height(line.style, line.text, room - _PADDING) for line in lines)
        for lines, room in zip(row, _cell_widths(row, widths), strict=True)
    )


def _line(flow: BodyWriter, value: Cell | Text, style: str) -> CellLine:
    cell = value if isinstance(value, Cell) else Cell(value)
    text = flow.text(cell.printed_text) + (ASSUMED if cell.origin is FigureOrigin.ASSUMED else "")
    letters = "Table Code" if cell.mono else (_STATUS.get(cell.tone, "") + " Strong" * cell.strong).strip()
    is_bold = letters.endswith("Strong") or style.startswith("Table Head")
    face = Face.MONO if cell.mono else Face.BOLD if is_bold else Face.REGULAR
    return CellLine(
        style, run(text, flow.styles[letters] if letters else ""), text, face, is_highlighted=cell.highlighted
    )


def _marked_line(flow: BodyWriter, value: Cell | Text, style: str) -> CellLine:
    """Show a cell's tone as a coloured sign before its black text."""
    if not isinstance(value, Cell) or value.tone not in STATUS_SIGNS:
        return _line(flow, value, style)
    line, mark = _line(flow, replace(value, tone=Tone.PLAIN), style), f"{STATUS_SIGNS[value.tone]}\u00a0"
    return replace(line, runs=flow.run(mark, f"{_STATUS[value.tone]} Strong") + line.runs, text=mark + line.text)


def _widths(flow: BodyWriter, columns: Sequence[Column], head: Row, rows: Sequence[Row]) -> list[float]:
    measured = []
    for at in range(len(columns)):
        word, whole = _extent(flow, head[at][0])
        lines = dict.fromkeys(line for row in rows if len(row) == len(columns) for line in row[at])
        # In a wide font, a head takes a third line before a word below it breaks.
        least = word if flow.has_own_font else max(word, whole * HEAD_IN_TWO_LINES)
        measured.append([(least, whole), *(_extent(flow, line) for line in lines)])
    return column_widths(columns, measured, flow.room[0])


def _font_allowance(flow: BodyWriter) -> float:
    return _WIDEST_FONT if flow.has_own_font else _USUAL_FONT


def _extent(flow: BodyWriter, line: CellLine) -> tuple[float, float]:
    """Return the widths of the widest word and the widest line, with padding."""
    size = (CODE_SIZE if line.face is Face.MONO else TABLE_SIZE) * _font_allowance(flow)
    word, whole = (
        max(flow.ruler.width(part, size, line.face) for part in parts)
        + _PADDING
        + 1
        + INSET * line.style.endswith("Inset")
        for parts in (line.text.replace("\n", " ").split(" "), line.text.split("\n"))
    )
    return word, whole
