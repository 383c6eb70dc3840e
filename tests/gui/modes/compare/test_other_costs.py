"""The price list's services are offered while an other cost is named."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication

from designer.app.modes.compare.prices.price_columns import FIRST_VARIANT, NAME
from designer.app.modes.compare.tabs.cost_panel import CostPanel
from designer.model.prices import EditedRate, NamedCost, PriceList, Rate
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.keys import type_ahead
from tests.support.price_lists import list_of, service
from tests.support.widgets import exposed

pytestmark = [
    pytest.mark.slow,
    pytest.mark.qt_log_ignore("This plugin does not support (raise|grabbing)", extend=True),  # offscreen
]
RACK = service(yearly=600, name="Rack unit", number="RACK-1")


@pytest.fixture
def panel(qtbot, context, controller) -> CostPanel:
    """A new cost is being named. All rates are zero, and the mark-up is 25 %."""
    product_list = list_of(other_products=(RACK, service(800)), markup_percent=25)
    prices = PriceList(rates=tuple(EditedRate(rate=rate, amount=0) for rate in Rate), product_list=product_list)
    controller.adopt(Project(designs=(built(Blueprint(1, 1)),), prices=prices), None)
    panel = exposed(qtbot, CostPanel(controller, context), 1000, 640)
    panel.add_cost.click()
    return panel


def offered() -> list[str]:
    model = QApplication.activePopupWidget().model()
    return [model.index(at, 0).data().replace("\u00a0", " ") for at in range(model.rowCount())]


def test_a_row_is_found_chosen_counted_and_undone_by_keyboard(qtbot, panel, controller):
    assert offered() == ["Rack unit · RACK-1 · 750 EUR a year", "Consultant day · SVC-DAY · 1,000 EUR"]
    offers = QApplication.activePopupWidget()

    qtbot.keyClicks(offers, "svc")
    assert offered() == ["Consultant day · SVC-DAY · 1,000 EUR"]
    qtbot.keyClick(offers, Qt.Key.Key_Down)
    qtbot.keyClick(offers, Qt.Key.Key_Return)
    type_ahead(panel, "10\n")

    days = NamedCost(name="Consultant day", count=10, list_row=service().reference)
    assert (controller.project.prices.named_costs, panel.totals.texts()) == ((days,), ["10,000"])
    controller.undo()
    assert panel.totals.texts() == ["1,000"]


def test_a_clicked_row_stays_the_cost_s_row_under_another_name(qtbot, panel, controller):
    offers = QApplication.activePopupWidget()
    first = offers.visualRect(offers.model().index(0, 0))
    qtbot.mouseClick(offers.viewport(), Qt.MouseButton.LeftButton, pos=first.center())
    assert panel.table.currentColumn() == FIRST_VARIANT

    panel.table.setCurrentCell(panel.table.currentRow(), NAME)
    type_ahead(panel, "housing\n")

    assert controller.project.prices.named_costs == (NamedCost(name="housing", list_row=RACK.reference),)
    assert panel.totals.texts() == ["3,750"]


def test_an_own_name_takes_no_row_that_happens_to_contain_it(qtbot, panel, controller):
    offers = QApplication.activePopupWidget()
    qtbot.keyClicks(offers, "Rack")
    qtbot.keyClick(offers, Qt.Key.Key_Return)
    type_ahead(panel, "50\n")

    [cost] = controller.project.prices.named_costs
    assert (cost.name, cost.price.once, cost.list_row) == ("Rack", 50, None)


def test_half_a_unit_is_refused(qtbot, panel):
    qtbot.keyClick(QApplication.activePopupWidget(), Qt.Key.Key_Return)
    panel.table.setCurrentCell(panel.table.currentRow(), FIRST_VARIANT)

    type_ahead(panel, "0.5\n")

    assert panel.message.text() == "“0.5” is not a quantity. Enter a whole number from 1 to 100,000."
