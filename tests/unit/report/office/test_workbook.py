"""Excel files, read back with openpyxl."""

import io
from datetime import date

import pytest
from openpyxl import load_workbook

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, LANGUAGES, msg
from designer.base.units import duration_text, memory_text, percent_text, rate_text
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.report.content import Align, Cell, Column, FigureOrigin, Formula, Table
from designer.report.office.workbook import workbook

PROJECT = Project(document=DocumentDetails(date="2024-03-05", classification="R&D only"))
COSTS = Table(
    "Bill",
    tuple(Column(title, Align.RIGHT) for title in (*"ABC", "Quantity", "Unit cost", "Cost")),
    (
        (*"abc", "3", "10", Cell("30", formula=Formula.PURCHASE)),
        (*"abc", "2", "", Cell("0", formula=Formula.PURCHASE)),
        (*"abc", "", "", Cell("30", formula=Formula.SUM)),
    ),
)


def read(*tables, language=ENGLISH):
    return load_workbook(io.BytesIO(workbook(tables, PROJECT, language)))


def column(*values, align=Align.LEFT, language=ENGLISH):
    table = Table("Values", (Column("Value", align),), tuple((value,) for value in values))
    return list(read(table, language=language).active["A"][1 : len(values) + 1])


@pytest.mark.parametrize("language", LANGUAGES)
def test_numbers_are_numbers_with_their_unit_in_the_format(language):
    values = (memory_text(1536), percent_text(99.987, 2), Cell(rate_text(10_000), origin=FigureOrigin.ASSUMED), "1200")

    cells = column(*values, align=Align.RIGHT, language=translator(language))

    assert [cell.value for cell in cells] == [1.5, 99.987, 10, 1200]
    assert [cell.number_format.replace("\u00a0", " ") for cell in cells] == [
        '#,##0.0" GiB"',
        '#,##0.00" %"',
        '#,##0" Gbit/s†"',
        "0",
    ]


def test_a_column_of_times_has_one_unit():
    cells = column(duration_text(45_000_000), duration_text(3_600_000_000))

    assert [(cell.value, cell.number_format) for cell in cells] == [(45, '#,##0"\u00a0s"'), (3600, '#,##0"\u00a0s"')]


@pytest.mark.parametrize("align", [Align.LEFT, Align.RIGHT])
def test_names_stay_text(align):
    names = ("=1+1", "007", "1E5", "1-2", "+1", "@A1", "#N/A", "TRUE", "<r>a</r>", "4 GiB", "東京")

    assert [(cell.value, cell.data_type) for cell in column(*names, align=align)] == [(name, "s") for name in names]


def test_a_number_that_is_a_name_or_part_of_a_sentence_stays_text():
    cells = column("42", msg("Table {number}", number=3), "a\x00b\x1b")

    assert [cell.value for cell in cells] == ["42", "Table 3", "ab"]


def test_each_table_is_a_sheet_of_its_name_with_a_frozen_header():
    book = read(Table("VMs", (Column("Name"),), (("a",),)), Table("Cables", (Column("Name"),), (("b",),)))

    assert book.sheetnames == ["VMs", "Cables"]
    assert all(sheet.freeze_panes == "A2" and sheet["A1"].font.bold for sheet in book)


def test_a_reproducible_file_has_only_the_document_s_date():
    data = workbook((COSTS,), PROJECT, ENGLISH, reproducible=True)

    assert data == workbook((COSTS,), PROJECT, ENGLISH, reproducible=True)
    assert load_workbook(io.BytesIO(data)).properties.modified.date() == date(2024, 3, 5)


def test_the_classification_is_printed_as_typed():
    assert read(COSTS).active.oddFooter.left.text.startswith("R&&D only")


def test_amounts_and_totals_are_formulas_with_their_results():
    data = workbook((COSTS,), PROJECT, ENGLISH)

    sheets = (load_workbook(io.BytesIO(data), data_only=only).active for only in (False, True))

    assert [[cell.value for cell in sheet["F"][1:]] for sheet in sheets] == [
        ["=D2*E2", "=D3*E3", "=SUM(F2:F3)"],
        [30, 0, 30],
    ]


def test_room_to_write_is_an_empty_cell():
    assert [cell.value for cell in column("\u00a0", "\u00a0\n\u00a0", "a")] == [None, None, "a"]


@pytest.mark.parametrize("align", [Align.LEFT, Align.RIGHT])
def test_cells_keep_a_distance_from_the_next_column(align):
    assert column("1", align=align)[0].alignment.indent == 1
