"""Where a table breaks. Lines are 10 points high and rows have no padding, so the heights are simple sums."""

import io
from copy import replace

from pypdf import PdfReader
from reportlab.lib.styles import ParagraphStyle
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Paragraph

from designer.report.typesetting.grid import Grid, GridCell, GridRow

STYLE = ParagraphStyle("cell", fontSize=8, leading=10)


def row(lines: int = 1, *, stays: bool = False) -> GridRow:
    text = Paragraph(" ".join(["w" * 12] * lines), STYLE)  # two such words exceed the column
    cells = [GridCell(text, 100), GridCell(Paragraph("short", STYLE), 100)]
    return GridRow(cells, padding=(0, 0), stays_with_next=stays)


def heights(rows: list[GridRow], room: float) -> list[float]:
    return [part.height for part in Grid(rows, repeated=[row()]).split(200, room)]


def test_the_header_begins_both_parts() -> None:
    assert heights([row() for _ in range(5)], 45) == [10 + 30, 10 + 20]


def test_a_row_that_stays_with_the_next_moves_with_it() -> None:
    assert heights([row(), row(), row(stays=True), row(), row()], 45) == [10 + 20, 10 + 30]


def test_a_table_whose_first_row_does_not_fit_begins_on_the_next_page() -> None:
    assert heights([row(6), row()], 45) == []


def test_a_tall_row_is_split_between_its_lines() -> None:
    assert heights([row(20), row()], 65) == [10 + 50, 10 + 150 + 10]


def test_a_tall_row_is_not_split_while_the_table_can_break_before_it() -> None:
    assert heights([row(), row(20)], 65) == [10 + 10, 10 + 200]


def test_a_tall_row_is_split_below_the_row_that_stays_with_it() -> None:
    assert heights([row(stays=True), row(20)], 65) == [10 + 10 + 40, 10 + 160]


def test_a_row_that_could_not_be_split_is_drawn_whole_on_the_next_page() -> None:
    grid, canvas = Grid([row(20)]), Canvas(io.BytesIO())
    assert grid.split(200, 15) == []  # a single line may not stand alone

    grid.drawOn(canvas, 0, 0)

    assert PdfReader(io.BytesIO(canvas.getpdfdata())).pages[0].extract_text().count("w" * 12) == 20


def test_rows_that_are_passages_keep_their_names_below_the_repeated_header() -> None:
    rows = [replace(row(2), passage=name) for name in "abc"]

    upper, lower = Grid(rows, repeated=[row()]).split(200, 55)

    assert list(upper.passage_rows()) == [("a", 10, 20), ("b", 30, 20)]
    assert list(lower.passage_rows()) == [("c", 10, 20)]
