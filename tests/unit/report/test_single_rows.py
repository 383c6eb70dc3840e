"""A table with one row is printed as a sentence, under the same name and with all its values."""

from designer.base.texts import msg
from designer.report.content import Cell, Column, FigureOrigin, GroupRow, Table
from designer.report.single_rows import table_or_sentence
from tests.support.plain_texts import plain

COLUMNS = tuple(map(Column, ("Wave", "Data", "Batches", "Remark")))
ROW = (Cell("Pilot"), Cell("48 GiB", origin=FigureOrigin.ASSUMED), "–", msg("It is small."))


def test_one_row_becomes_a_sentence_that_keeps_the_mark_of_an_assumption():
    paragraph = table_or_sentence(Table("The move", COLUMNS, (GroupRow("First"), ROW), name="waves"))

    assert (paragraph.name, plain(paragraph.label)) == ("waves", "The move.")
    assert plain(paragraph.text) == "Pilot. Data: 48 GiB (assumed). Remark: It is small."


def test_two_rows_stay_a_table():
    table = Table("The move", COLUMNS, (ROW, ROW))

    assert table_or_sentence(table) is table
