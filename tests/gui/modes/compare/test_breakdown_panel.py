"""The cost breakdown: amounts with or without prices, marked where they are estimated."""

import re

import pytest

from designer.app.modes.compare.tabs.breakdown_panel import BreakdownPanel
from designer.assessment.assess import Assessment
from designer.comparison.compare import compare
from designer.costs.bom_item import PartGroup
from designer.costs.parts import parts_of
from designer.drawing.charts.cost_bars import percent_bars
from designer.drawing.graphics.marks import Text
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed

pytestmark = pytest.mark.every_case

DESIGNS = tuple(build(Blueprint(*nodes, vms=2)) for nodes in ((1, 1), (2, 2), (2, 1)))
UNIT_PRICES = dict.fromkeys(PartGroup, 0) | {PartGroup.SERVERS: 100, PartGroup.ARRAYS: 50}


@pytest.fixture
def priced(qtbot, context):
    """Shows the designs with a price for each part of these groups."""

    def shown(*groups: PartGroup, currency: str = "EUR") -> BreakdownPanel:
        prices = PriceList(currency=currency, years=5)
        for part in (part for design in DESIGNS for part in parts_of(design) if part.group in groups):
            prices = prices.with_price(part.kind, Price(once=UNIT_PRICES[part.group], yearly=0))
        panel = BreakdownPanel(context)
        panel.show_comparison(compare(Project(designs=DESIGNS, prices=prices), [design.id for design in DESIGNS]))
        return exposed(qtbot, panel)

    return shown


def rows(panel: BreakdownPanel) -> dict[str, list[str]]:
    texts = ([cell.text.replace("\u00a0", " ") for cell in row.cells] for row in panel.table.facts.rows)
    return {title: values for title, *values in texts}


def test_without_prices_it_shows_the_hardware(priced):
    panel = priced()

    assert [text.split(" × ")[0] for text in rows(panel)["Hardware"]] == ["2 servers", "4 servers", "3 servers"]
    assert all(re.fullmatch(r"≈ [\d,]+ EUR", amount) for amount in rows(panel)["Cost over 5 years"])
    assert rows(panel)["Difference"].count("the base") == 1
    assert not panel.chart.isVisible()


def test_an_incomplete_total_says_so_and_is_not_charted(priced):
    panel = priced(PartGroup.SERVERS)

    assert rows(panel)["Servers"][0] == "200 EUR"
    assert [rows(panel)[title][0][0] for title in ("Storage", "Cost over 5 years")] == ["≈", "≈"]
    assert not panel.chart.isVisible()


def test_complete_prices_are_broken_down_and_charted(priced):
    panel = priced(*UNIT_PRICES)

    assert rows(panel)["Servers"] == ["200 EUR", "400 EUR", "300 EUR"]
    assert rows(panel)["Storage"] == ["100 EUR"] * 3
    assert rows(panel)["Cost over 5 years"] == ["300 EUR", "500 EUR", "400 EUR"]
    assert (rows(panel)["Purchase"][0], rows(panel)["Each year"][0]) == ("300 EUR", "0 EUR")
    assert panel.dominance.text().startswith("2+1 costs no more than 2+2")
    assert {f"dot:{design.id}" for design in DESIGNS} <= panel.chart.value.by_key.keys()


def test_without_an_exchange_rate_it_says_that_the_amounts_are_estimates_in_euros(priced):
    panel = priced(PartGroup.SERVERS, currency="KES")

    assert "estimates alone, in euros" in panel.basis.text()
    assert "KES" not in str(rows(panel))


def test_the_bars_for_a_client_hold_no_amount(context):
    variants = [Assessment(design) for design in DESIGNS]

    scene = percent_bars(context.lettering, variants, variants[0], 600)

    texts = [mark.text for mark in scene.marks if isinstance(mark, Text)]
    assert "100\u00a0%" in texts
    assert not re.search(r"EUR|\d,\d{3}", " ".join([*texts, *(str(item.hint) for item in scene.items)]))
