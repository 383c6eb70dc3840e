"""The Cost tab: shares where costs are estimated, and amounts and a chart where they are typed."""

import re

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.compare.tabs.cost_panel import CostPanel
from designer.comparison.compare import compare
from designer.costs.parts import PartGroup, parts_of
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

DESIGNS = tuple(build(Blueprint(*nodes, vms=2)) for nodes in ((1, 1), (2, 2), (2, 1)))
UNIT_PRICES = dict.fromkeys(PartGroup, 0) | {PartGroup.SERVERS: 100, PartGroup.ARRAYS: 50}


@pytest.fixture
def priced(qtbot, context):
    """Shows the designs with a price for each part of these groups."""

    def shown(*groups: PartGroup) -> CostPanel:
        prices = PriceList(currency="EUR", years=5)
        for part in (part for design in DESIGNS for part in parts_of(design) if part.group in groups):
            prices = prices.with_price(part.kind, Price(once=UNIT_PRICES[part.group]))
        panel = CostPanel(context)
        qtbot.addWidget(panel)
        panel.show_comparison(compare(Project(designs=DESIGNS, prices=prices), [design.id for design in DESIGNS]))
        panel.show()
        return panel

    return shown


def rows(panel: CostPanel) -> dict[str, list[str]]:
    texts = ([cell.text.replace("\u00a0", " ") for cell in row.cells] for row in panel.table.facts.rows)
    return {title: values for title, *values in texts}


@pytest.mark.slow
def test_without_prices_it_shows_the_hardware_and_asks_for_them(qtbot, priced):
    panel = priced()

    assert [text.split(" × ")[0] for text in rows(panel)["Hardware"]] == ["2 nodes", "4 nodes", "3 nodes"]
    shares = rows(panel)["Cost over 5 years"]
    assert shares.count("the reference (estimated)") == 1
    assert sum(bool(re.fullmatch(r"about \d+ % (more|less) \(estimated\)", share)) for share in shares) == 2
    assert "EUR" not in str(rows(panel))
    assert not panel.chart.isVisible()
    with qtbot.waitSignal(panel.prices_asked):
        qtbot.mouseClick(panel.enter, Qt.MouseButton.LeftButton)


def test_an_incomplete_total_says_so_and_is_not_charted(priced):
    panel = priced(PartGroup.SERVERS)

    assert rows(panel)["Cost over 5 years"][0].endswith("(200 EUR priced, the rest estimated)")
    assert (rows(panel)["Servers"][0], rows(panel)["Arrays"][0]) == ("200 EUR", "estimated")
    assert panel.empty.title.text() == "Some prices are missing"
    assert not panel.chart.isVisible()


def test_complete_prices_are_broken_down_and_charted(priced):
    panel = priced(*UNIT_PRICES)

    assert rows(panel)["Servers"] == ["200 EUR", "400 EUR", "300 EUR"]
    assert rows(panel)["Arrays"] == ["100 EUR"] * 3
    assert rows(panel)["Cost over 5 years"] == ["300 EUR", "500 EUR", "400 EUR"]
    assert (rows(panel)["Purchase"][0], rows(panel)["Each year"][0]) == ("300 EUR", "0 EUR")
    assert not panel.empty.isVisible()
    assert panel.dominance.text().startswith("2+1 costs no more than 2+2")
    assert {f"dot:{design.id}" for design in DESIGNS} <= panel.chart.value.by_key.keys()
