"""A table with one row is printed as a sentence, under the same name and with all its values."""

import pytest

from designer.base.texts import msg
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.report.content import Cell, Column, FigureOrigin, GroupRow, Table
from designer.report.single_rows import table_or_sentence
from tests.support.own_wording import printed, reworded
from tests.support.plain_texts import plain
from tests.support.unstretched import single_site

COLUMNS = tuple(map(Column, ("Wave", "Data", "Batches", "Remark")))
ROW = (Cell("Pilot"), Cell("48 GiB", origin=FigureOrigin.ASSUMED), "–", msg("It is small."))


def test_one_row_becomes_a_sentence_that_keeps_the_mark_of_an_assumption():
    paragraph = table_or_sentence(Table("The move", COLUMNS, (GroupRow("First"), ROW), name="waves"))

    assert (paragraph.name, plain(paragraph.label)) == ("waves", "The move.")
    assert plain(paragraph.text) == "Pilot. Data: 48 GiB (assumed). Remark: It is small."


def test_two_rows_stay_a_table():
    table = Table("The move", COLUMNS, (ROW, ROW))

    assert table_or_sentence(table) is table


@pytest.mark.slow
def test_an_estimated_budget_is_a_sentence_unless_the_architect_has_reworded_its_table():
    project = Project(designs=(single_site(1, vms=1),), document=DocumentDetails(indicative_budget=True))
    with_own_note = printed(reworded(project, {"materials/budget/note": "Prices of May."}))

    assert "The budget allows" in printed(project)
    assert "Each year" not in printed(project)
    assert "Prices of May." in with_own_note
    assert "The budget allows" not in with_own_note
