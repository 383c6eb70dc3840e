"""The heat map says what each outcome means, also where four variants share a small screen."""

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.compare.tabs.failure_panel import FailurePanel
from designer.app.services.context import build_context
from designer.app.widgets.fact_table import CELL_ROLE
from designer.comparison.overview import overview_of
from tests.support.shipped import compared
from tests.support.widgets import exposed

pytestmark = pytest.mark.slow

WIDTH_AT_1280 = 880


@pytest.fixture(params=["en", "cs"])
def panel(request, qtbot, preferences, tasks) -> FailurePanel:
    preferences.language = request.param
    panel = exposed(qtbot, FailurePanel(build_context(preferences, tasks)), WIDTH_AT_1280, 480)
    panel.show_comparison(compared("quorum"), overview_of(compared("quorum")).failures)
    yield panel
    panel.hide()


def test_no_outcome_is_cut_with_four_variants(panel):
    table = panel.table
    for row in table.facts.rows:
        for column, cell in enumerate(row.cells[1:], start=1):
            assert " ".join(table.painter.lines_in(cell, table.columnWidth(column))) == cell.text


def test_pointing_at_a_cell_shows_the_outcome_first(panel):
    index = panel.table.facts.index(0, 1)

    assert index.data(Qt.ItemDataRole.ToolTipRole).startswith(index.data(CELL_ROLE).text)
