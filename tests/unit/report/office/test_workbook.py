"""Excel files, read back with openpyxl."""

import io
from datetime import date

import pytest
from openpyxl import load_workbook

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, LANGUAGES, msg
from designer.base.units import duration_text, memory_text, percent_text, rate_text
from designer.report.content import Align, Cell, Column, Facts, Landscape, Origin, Section, Table
from designer.report.office.workbook import workbook
from tests.support.content_trees import document_of


def read(*blocks, language=ENGLISH):
    return load_workbook(io.BytesIO(workbook(document_of(*blocks), language)))


def column(*values, align=Align.LEFT, language=ENGLISH):
    table = Table("Values", (Column("Value", align),), tuple((value,) for value in values))
    return list(read(table, language=language).worksheets[1]["A"][1 : len(values) + 1])


@pytest.mark.parametrize("language", LANGUAGES)
def test_numbers_are_numbers_with_their_unit_in_the_format(language):
    values = (memory_text(1536), percent_text(99.987, 2), Cell(rate_text(10_000), origin=Origin.ASSUMED), "1200")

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
    names = ("=1+1", "007", "1E5", "1-2", "+1", "@A1", "#N/A", "TRUE", "4 GiB", "東京")

    assert [(cell.value, cell.data_type) for cell in column(*names, align=align)] == [(name, "s") for name in names]


def test_a_number_that_is_a_name_or_part_of_a_sentence_stays_text():
    cells = column("42", msg("Table {number}", number=3), "a\x00b\x1b")

    assert [cell.value for cell in cells] == ["42", "Table 3", "ab"]


def test_each_table_has_a_valid_sheet_that_the_index_links_to():
    table = Table("Links: a/b [x]? " + "long " * 9, (Column("Name"),), (("a",),))
    facts = Facts((("a", "b"),))

    book = read(Section("contents", (facts, facts, table)), Section("History", (Landscape((table,)), facts)))

    assert book.sheetnames == [
        "Contents",
        "contents (2)",
        "contents (3)",
        "1 Links",
        "2 Links",
        "History (2)",
    ]
    assert [cell.hyperlink.location for cell in book["Contents"]["A"][1:6]] == [
        f"'{n}'!A1" for n in book.sheetnames[1:]
    ]
    assert all(sheet.freeze_panes == "A2" and sheet["A1"].font.bold for sheet in book)


def test_a_reproducible_file_has_only_the_document_s_date():
    document = document_of(Facts((("a", "b"),)))

    data = workbook(document, ENGLISH, reproducible=True)

    assert data == workbook(document, ENGLISH, reproducible=True)
    assert load_workbook(io.BytesIO(data)).properties.modified.date() == date(2024, 3, 5)


def test_a_long_caption_gives_way_to_the_heading_and_is_never_cut():
    table = Table("long " * 9, (Column("Name"),), (("a",),))

    book = read(Section("Bill of materials", (table,)), Section("longer " * 9, (table, Facts((("a", "b"),)))))

    assert book.sheetnames[1:] == ["1 Bill of materials", "2 Table", "Table"]


def test_a_total_is_a_formula_with_its_result():
    table = Table("Costs", (Column("Cost", Align.RIGHT),), (("30",), ("–",), ("12",), (Cell("42", total=True),)))
    data = workbook(document_of(table), ENGLISH)

    values = [load_workbook(io.BytesIO(data), data_only=only).worksheets[1]["A5"].value for only in (False, True)]

    assert values == ["=SUM(A2:A4)", 42]


def test_a_total_that_the_rounded_figures_miss_stays_the_document_s_number():
    assert column("1", "1", Cell("3", total=True), align=Align.RIGHT)[-1].value == 3


def test_room_to_write_is_an_empty_cell():
    assert [cell.value for cell in column("\u00a0", "\u00a0\n\u00a0", "a")] == [None, None, "a"]


@pytest.mark.parametrize("align", [Align.LEFT, Align.RIGHT])
def test_cells_keep_a_distance_from_the_next_column(align):
    assert column("1", align=align)[0].alignment.indent == 1
