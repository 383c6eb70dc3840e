"""Prices typed or pasted into the Cost tab: for all variants, with running totals, and undoable."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLineEdit

from designer.app.formatting.typed_price import parse_amount
from designer.app.modes.compare.prices.price_cells import SECOND_LINE
from designer.app.modes.compare.prices.price_columns import FIRST_PRICE, FIRST_VARIANT
from designer.app.modes.compare.prices.rate_dialog import AMOUNT, RateDialog
from designer.app.modes.compare.tabs.cost_panel import CostPanel
from designer.base.errors import EditRefused
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import AddEmptyDesign
from designer.model.prices import EditedRate, Price, PriceList, Rate
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.keys import type_ahead
from tests.support.price_lists import server, with_list
from tests.support.surroundings import USERS
from tests.support.widgets import enter_text, exposed

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support (raise|grabbing)", extend=True)  # offscreen


@pytest.fixture
def panel(qtbot, context, controller) -> CostPanel:
    """Variants with 2, 4 and 3 equal servers. All rates are zero, so the totals are those of the typed prices."""
    shapes = ((1, 1), (2, 2), (2, 1))
    prices = PriceList(rates=tuple(EditedRate(rate=rate, amount=0) for rate in Rate))
    controller.adopt(Project(designs=tuple(built(Blueprint(*shape)) for shape in shapes), prices=prices), None)
    return exposed(qtbot, CostPanel(controller, context), 1000, 640)


def second_line(panel: CostPanel, row: int = 0) -> str:
    return panel.table.item(row, 0).data(SECOND_LINE).replace("\u00a0", " ")


def set_term(qtbot, panel: CostPanel, field: QLineEdit, text: str) -> None:
    panel.terms_button.click()
    enter_text(field, text)


def start_typing(qtbot, panel: CostPanel, text: str) -> QLineEdit:
    qtbot.keyClick(panel.table, text[0])
    editor = panel.table.findChild(QLineEdit)
    qtbot.keyClicks(editor, text[1:])
    return editor


@pytest.mark.parametrize(
    ("text", "amount"),
    [
        ("1 234,50", 1234.5),
        ("1,234.50", 1234.5),
        ("1.234,50 €", 1234.5),
        ("289.000 kr.", 289_000),
        ("$30,000", 30_000),
        ("30.000", 30_000),
        ("1\u00a0250\u00a0000,- Kč", 1_250_000),
        ("CHF 12'500", 12_500),
        ("0", 0),
        *((text, 10_800) for text in ("900/month", "900 měsíčně", "900,- Kč/měs.", "€900 per month", "900 za mesic")),
        *((text, 10_800) for text in ("900 EUR / Month", "900/m", "2 700 quarterly", "10,800 p.a.", "10800/ROK")),
        (" ", None),
    ],
)
def test_amounts_are_read_as_quotations_write_them(text, amount):
    assert parse_amount(text) == amount


@pytest.mark.parametrize(
    "text",
    [
        "30k",
        "9m",
        "900/week",
        "/month",
        "900/3 month",
        "900 monthly 12",
        "1.5 mil",
        "-5",
        "1,2,3",
        "nan",
        "EUR",
        "9" * 14,
    ],
)
def test_other_text_is_not_guessed_at(text):
    with pytest.raises(EditRefused):
        parse_amount(text)


@pytest.mark.every_case
def test_totals_follow_the_typing_and_escape_takes_them_back(qtbot, panel, controller):
    editor = start_typing(qtbot, panel, "1000")
    assert panel.totals.texts() == ["2,000", "4,000", "3,000"]

    qtbot.keyClick(editor, Qt.Key.Key_Escape)

    assert panel.totals.texts() == ["0"] * 3
    assert not controller.project.prices.items


@pytest.mark.every_case
def test_the_start_of_a_text_that_is_no_price_is_not_counted(qtbot, panel):
    editor = start_typing(qtbot, panel, "80")
    assert panel.totals.texts() == ["160", "320", "240"]

    qtbot.keyClicks(editor, "k")
    assert panel.totals.texts() == ["0"] * 3

    qtbot.keyClick(editor, Qt.Key.Key_Return)
    assert "“80k” is not a price" in panel.message.text()
    assert panel.totals.texts() == ["0"] * 3


@pytest.mark.slow
def test_enter_sets_the_price_moves_down_and_can_be_undone(qtbot, panel, controller):
    qtbot.keyClick(start_typing(qtbot, panel, "1 000,50"), Qt.Key.Key_Return)
    qtbot.waitUntil(lambda: panel.table.currentRow() == 1)

    assert [item.price.once for item in controller.project.prices.items] == [1000.5]
    assert second_line(panel) == "typed"

    controller.undo()

    assert panel.totals.texts() == ["0"] * 3


@pytest.mark.slow
def test_a_pasted_block_is_one_undo_step(qtbot, panel, controller):
    """Servers at 1,000 and 100 a year for 5 years, and two arrays at 20,000."""
    QApplication.clipboard().setText("1,000\t100\r\n20 000\t\r\n")
    qtbot.keyClick(panel.table, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    assert panel.totals.texts() == ["43,000", "46,000", "44,500"]

    controller.undo()

    assert not controller.project.prices.items


@pytest.mark.slow
def test_currency_and_period_apply_to_all_totals(qtbot, panel):
    panel.table.enter(0, FIRST_PRICE + 1, [["100"]])
    set_term(qtbot, panel, panel.terms.currency, "USD")
    panel.terms.years.setValue(3)
    panel.terms.close()

    assert panel.totals.texts() == ["600", "1,200", "900"]
    assert panel.terms_button.text() == "USD · 3 years"


@pytest.mark.every_case
def test_a_block_with_a_bad_cell_changes_nothing_and_names_it(panel, controller):
    panel.table.enter(0, FIRST_PRICE, [["1000"], ["on request"]])

    assert "“on request” is not a price" in panel.message.text()
    assert not controller.project.prices.items


@pytest.mark.slow
def test_prices_typed_ahead_each_reach_their_own_row(panel):
    panel.table.setFocus()

    type_ahead(panel, "11\n22\n33\n")

    assert [panel.table.item(row, FIRST_PRICE).text() for row in range(3)] == ["11", "22", "33"]


@pytest.mark.slow
def test_a_refused_price_stays_with_its_reason_and_is_not_joined_to_the_next(qtbot, panel, controller):
    panel.table.setFocus()

    type_ahead(panel, "10k\n22\n")

    assert panel.focusWidget().text() == "10k"
    assert "“10k” is not a price" in panel.message.text()
    assert not controller.project.prices.items
    qtbot.keyClick(panel.focusWidget(), Qt.Key.Key_Backspace)
    type_ahead(panel, "10\n")
    assert panel.table.item(0, FIRST_PRICE).text() == "10"
    assert "is not a price" not in panel.message.text()


@pytest.mark.slow
def test_the_mark_of_example_prices_shows_at_the_totals_and_can_be_cleared(panel, controller):
    def title() -> str:
        return panel.totals.item(0, 0).text()

    panel.terms.example.click()
    assert controller.project.prices.is_example
    assert title() == "Total over 5 years (example prices)"

    panel.terms.example.click()
    assert title() == "Total over 5 years"


def server_cells(panel: CostPanel) -> list[str]:
    return [panel.table.item(0, column).text().replace("\u00a0", " ") for column in (FIRST_PRICE, FIRST_PRICE + 1)]


def two_servers(**terms: object) -> Project:
    """Each is estimated at 6,000 + 32 × 150 + 512 × 20 = 21,040, and 2,104 + 1,200 a year."""
    design = changed_all(built(Blueprint(1, 1, vms=2)), "nodes", sockets=2, cores_per_socket=16, memory_mib=512 * 1024)
    return Project(designs=(design,), prices=PriceList(**terms))


@pytest.mark.every_case
def test_a_typed_price_replaces_the_marked_estimate_until_it_is_cleared(panel, controller):
    controller.adopt(two_servers(), None)
    assert server_cells(panel) == ["≈ 21,040", "≈ 3,304"]
    assert panel.totals.texts()[0].startswith("≈")

    panel.table.enter(0, FIRST_PRICE, [["20000"]])
    assert server_cells(panel) == ["20,000", "≈ 3,200"]

    panel.table.enter(0, FIRST_PRICE, [[""]])
    assert server_cells(panel) == ["≈ 21,040", "≈ 3,304"]


@pytest.mark.every_case
def test_a_usual_currency_shows_its_assumed_rate(panel, controller):
    controller.adopt(two_servers(currency="Kč"), None)
    panel.terms_button.click()
    panel.terms.close()

    assert (server_cells(panel)[0], panel.terms.exchange_rate.placeholderText()) == ("≈ 526,000", "25 (assumed)")
    assert not panel.ask_rate.isVisible()


@pytest.mark.every_case
@pytest.mark.parametrize("typed", ["24.125", "24,125"])
def test_estimates_stay_in_euros_until_the_exchange_rate_is_entered(qtbot, panel, controller, typed):
    controller.adopt(two_servers(currency="KES"), None)
    assert (server_cells(panel)[0], panel.totals.texts()[0][-3:]) == ("≈ 21,040 EUR", "EUR")
    assert panel.ask_rate.isVisible()

    set_term(qtbot, panel, panel.terms.exchange_rate, typed)

    assert (server_cells(panel)[0], panel.totals.texts()[0][-3:].isdigit()) == ("≈ 507,590", True)
    assert panel.terms.isVisible()
    panel.terms.close()
    assert not panel.ask_rate.isVisible()


@pytest.mark.every_case
@pytest.mark.parametrize("typed", ["0", "-3", "nan", "today's"])
def test_an_impossible_exchange_rate_is_refused(qtbot, panel, controller, typed):
    controller.adopt(two_servers(currency="KES"), None)

    set_term(qtbot, panel, panel.terms.exchange_rate, typed)

    assert "is not an exchange rate" in panel.terms.error_label.text()
    qtbot.keyClick(panel.terms, Qt.Key.Key_Escape)
    assert controller.project.prices.exchange_rate is None


@pytest.mark.every_case
@pytest.mark.parametrize(("typed", "is_queried"), [(0, False), (4207, True), (4208, False), (105_201, True)])
def test_a_price_far_from_the_rates_is_queried(panel, controller, typed, is_queried):
    controller.adopt(two_servers(), None)
    panel.table.enter(0, FIRST_PRICE, [[str(typed)]])

    assert ("Is this price right?" in second_line(panel)) is is_queried


@pytest.mark.every_case
def test_a_resized_part_follows_the_old_quotation_until_that_is_deleted(panel, controller):
    controller.adopt(two_servers(), None)
    panel.table.enter(0, FIRST_PRICE, [["15780"]])
    for node in ("p1", "s1"):
        controller.run(SetProperty(controller.design_id, node, "memory_mib", 768 * 1024))

    assert second_line(panel) == "from your price for 32 cores, 512 GiB"
    assert server_cells(panel) == ["≈ 20,900", "≈ 3,290"]  # 15,780 + 256 × 20

    unused = panel.table.rowCount() - 1
    assert second_line(panel, unused).startswith("No variant has this part now")
    panel.table.setCurrentCell(unused, FIRST_PRICE)
    panel.table.setFocus()
    type_ahead(panel, "-\n")  # the row goes, and with it the editor

    assert server_cells(panel) == ["≈ 26,160", "≈ 3,816"]


@pytest.fixture
def rates(panel, controller) -> RateDialog:
    controller.adopt(two_servers(), None)
    panel.terms.rates.click()
    return panel.findChild(RateDialog)


@pytest.mark.every_case
def test_a_rate_changes_the_estimates_and_can_be_reset_and_undone(panel, rates):
    type_ahead(rates, "7000\n")

    rates.table.setCurrentCell(0, AMOUNT)
    rates.reset.click()
    assert not rates.draft.project.prices.rates

    rates.undo_button.click()
    assert rates.table.item(0, AMOUNT).text() == "7,000"
    rates.buttons.main.click()
    assert server_cells(panel)[0] == "≈ 22,040"


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("rate", "text", "reason"),
    [(Rate.SUPPORT_PERCENT, "150 %", "between 0 and 100"), (Rate.SERVER, "90/month", "not an amount for a year")],
)
def test_an_impossible_rate_is_refused(rates, rate, text, reason):
    rates.table.item(list(Rate).index(rate), AMOUNT).setText(text)

    assert reason in rates.error_label.text()
    assert not rates.draft.project.prices.rates


@pytest.mark.every_case
def test_only_a_box_with_a_price_is_listed_and_one_entry_changes_it_in_all_variants(panel, controller):
    boxes = USERS.evolve(price=Price(once=500)), USERS.evolve(id="unpriced")
    designs = tuple(design.evolve(boxes=boxes) for design in controller.project.designs)
    before = controller.project.evolve(designs=designs)
    controller.adopt(before, None)
    (title,) = panel.table.findItems("Users, 12 branches", Qt.MatchFlag.MatchExactly)

    panel.table.enter(title.row(), FIRST_PRICE, [["700"]])

    assert panel.totals.texts() == ["700"] * 3
    controller.undo()
    assert controller.project == before


@pytest.mark.slow
@pytest.mark.parametrize(("column", "cells"), [(0, ["900/month"]), (1, ["900/month"]), (0, ["900/month", ""])])
def test_a_monthly_price_counts_twelve_times_a_year_in_either_column(panel, column, cells):
    panel.table.enter(0, FIRST_PRICE + column, [cells])

    assert panel.totals.texts()[0] == "108,000"
    assert panel.message.text() == "“900/month” counts as 10,800 a year."


@pytest.mark.slow
def test_a_cost_of_one_variant_is_added_named_priced_deleted_and_restored(panel, controller):
    panel.add_cost.click()
    panel.owners.close()
    panel.owners.actions()[2].trigger()
    type_ahead(panel, "rack\n50\n")
    assert panel.table.item(panel.table.currentRow(), 0).text() == "rack"

    panel.delete_cost.click()
    assert panel.totals.texts() == ["0"] * 3

    controller.undo()
    assert panel.totals.texts() == ["0", "50", "0"]


@pytest.mark.every_case
def test_a_typed_cell_replaces_only_that_cell_of_the_list_until_it_is_deleted(qtbot, panel, controller):
    controller.adopt(with_list(two_servers(), server(32, 512, 18_000, 1800), follows=False), None)
    assert (server_cells(panel), second_line(panel)) == (["18,000", "1,800"], "price list · SRV-32-512")
    panel.table.setFocus()

    type_ahead(panel, "17000")
    qtbot.keyClick(panel.focusWidget(), Qt.Key.Key_Tab)
    type_ahead(panel, "\n")

    assert [item.price for item in controller.project.prices.items] == [Price(once=17_000)]
    assert second_line(panel) == "typed; per year: price list · SRV-32-512"
    panel.table.setCurrentCell(0, FIRST_PRICE)
    qtbot.keyClick(panel.table, Qt.Key.Key_Delete)
    assert server_cells(panel) == ["18,000", "1,800"]


@pytest.mark.every_case
def test_no_cell_moves_for_a_queried_or_refused_price(qtbot, panel, controller):
    controller.adopt(two_servers(), None)

    def place() -> object:
        QApplication.processEvents()
        cell = panel.table.visualItemRect(panel.table.item(3, FIRST_VARIANT))
        return cell.translated(panel.table.mapTo(panel, panel.table.pos()))

    before = place()
    for text in ("1", "on request", "900/month"):
        panel.table.enter(0, FIRST_PRICE, [[text]])
        assert place() == before


@pytest.mark.every_case
def test_the_totals_stay_below_their_columns_when_eight_variants_scroll(qtbot, panel, controller):
    design = controller.project.designs[0]
    controller.adopt(Project(designs=tuple(design.evolve(id=f"v{n}", label=f"V{n}") for n in range(8))), None)
    panel.resize(700, 420)
    QApplication.processEvents()
    last = FIRST_VARIANT + 7

    panel.table.setCurrentCell(panel.table.rowCount() - 1, last)

    assert panel.table.horizontalScrollBar().value() > 0
    assert panel.totals.columnViewportPosition(last) == panel.table.columnViewportPosition(last)
    assert panel.rect().contains(panel.totals.geometry())


@pytest.mark.every_case
def test_the_bars_are_in_proportion_to_the_amounts(panel):
    """Four servers at 100, and two arrays at 50."""
    panel.table.enter(0, FIRST_PRICE, [["100"], ["50"]])

    servers, storage = (panel.bars.value.by_key[f"part:two-plus-two:{place}"].bounds.width for place in (0, 2))
    assert servers / storage == pytest.approx(400 / 100, rel=0.05)


@pytest.mark.every_case
def test_saving_takes_the_price_that_is_being_typed(qtbot, panel, controller):
    start_typing(qtbot, panel, "1000")

    controller.open_field.take()

    assert [item.price.once for item in controller.project.prices.items] == [1000]


def test_an_empty_variant_has_nothing_to_price(panel, controller):
    controller.adopt(Project(), None)
    controller.run(AddEmptyDesign("Empty"))

    assert (panel.empty.isVisible(), panel.totals.isVisible()) == (True, False)
