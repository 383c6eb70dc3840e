"""The capacity of the nodes as a table that says what its columns hold."""

import pytest
from PySide6.QtCore import Qt

from designer.app.document.document_controller import DocumentController
from designer.app.panels.capacity import CapacityTable
from designer.app.services.context import build_context
from designer.editing.commands.elements import RenameElement
from tests.support.shipped import sample_project
from tests.support.widgets import exposed


@pytest.mark.parametrize("width", [700, 870, 960])
def test_no_heading_of_the_capacity_is_cut_in_czech(controller, preferences, tasks, qtbot, width: int) -> None:
    preferences.language = "cs"
    capacity = exposed(qtbot, CapacityTable(controller, build_context(preferences, tasks)), width, 300)

    table, head = capacity.table, capacity.table.horizontalHeader()
    shown = [column for column in range(7) if not table.isColumnHidden(column)]
    assert (3 in shown) is (width > 860)
    for column in shown:
        text = table.model().headerData(column, Qt.Orientation.Horizontal)
        assert "…" not in text
        needed = head.fontMetrics().size(0, text)
        assert needed.width() < table.columnWidth(column)
        assert needed.height() <= head.height()


@pytest.mark.parametrize(
    ("variant", "words"), [("two-plus-one", "no free memory"), ("two-plus-two", "no memory pressure")]
)
def test_a_survivor_that_cuts_the_buffers_has_no_free_memory(context, qtbot, variant: str, words: str) -> None:
    """The VMs want 64.6 GiB; S1 has 64 GiB in 2+1, and 96 GiB in 2+2."""
    controller = DocumentController(sample_project("article"))
    controller.show_design(variant)
    capacity = exposed(qtbot, CapacityTable(controller, context))

    assert next(row for row in capacity.table.facts.rows if row.key == "s1").cells[-1].text.endswith(words)


@pytest.mark.parametrize("width", [700, 1020])
def test_the_columns_hold_names_of_fifteen_characters(context, qtbot, width: int) -> None:
    project = RenameElement("one-plus-one", "p1", "LDS-HYPERV-P101").apply(sample_project("article"))
    controller = DocumentController(project)
    controller.show_design("one-plus-one")
    capacity = exposed(qtbot, CapacityTable(controller, context), width, 300)

    table = capacity.table
    assert table.painter.lines_in(table.facts.rows[0].cells[0], table.columnWidth(0)) == ("LDS-HYPERV-P101",)
    assert not table.horizontalScrollBar().maximum()
