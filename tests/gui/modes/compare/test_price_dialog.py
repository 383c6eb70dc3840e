"""Prices typed or pasted into one table: for all variants, with running totals, and undoable."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLineEdit

from designer.app.formatting.typed_price import parse_amount
from designer.app.modes.compare.prices.price_dialog import PriceDialog
from designer.app.modes.compare.prices.price_table import FIRST_PRICE, FIRST_VARIANT
from designer.app.modes.compare.prices.rate_dialog import AMOUNT, RateDialog
from designer.base.errors import EditRefused
from designer.costs.price_rows import price_rows
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.properties import SetProperty
from designer.model.prices import EditedRate, ListedPrice, Price, PriceList, Rate
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.keys import type_ahead
from tests.support.surroundings import USERS


@pytest.fixture
def dialog(qtbot, context, controller) -> PriceDialog:
    """Variants with 2, 4 and 3 equal servers. All rates are zero, so the totals are those of the typed prices."""
    shapes = ((1, 1), (2, 2), (2, 1))
    prices = PriceList(rates=tuple(EditedRate(rate=rate, amount=0) for rate in Rate))
    controller.adopt(Project(designs=tuple(built(Blueprint(*shape)) for shape in shapes), prices=prices), None)
    dialog = PriceDialog(controller, context)
    qtbot.addWidget(dialog)
    with qtbot.waitExposed(dialog):
        dialog.show()
    dialog.refresh()
    return dialog


def totals(dialog: PriceDialog) -> list[str]:
    table = dialog.table
    cells = (table.item(table.rowCount() - 1, column) for column in range(FIRST_VARIANT, table.columnCount()))
    return [cell.text().splitlines()[0] for cell in cells]


def start_typing(qtbot, dialog: PriceDialog, text: str) -> QLineEdit:
    qtbot.keyClick(dialog.table, text[0])
    editor = dialog.table.findChild(QLineEdit)
    qtbot.keyClicks(editor, text[1:])
    return editor


@pytest.mark.parametrize(
    ("text", "amount"),
    [
        ("1 234,50", 1234.5),
        ("1,234.50", 1234.5),
        ("1.234,50 €", 1234.5),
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


def test_totals_follow_the_typing_and_escape_takes_them_back(qtbot, dialog, controller):
    editor = start_typing(qtbot, dialog, "1000")
    assert totals(dialog) == ["2,000\u00a0EUR", "4,000\u00a0EUR", "3,000\u00a0EUR"]

    qtbot.keyClick(editor, Qt.Key.Key_Escape)

    assert totals(dialog) == ["0\u00a0EUR"] * 3
    assert not controller.project.prices.items


def test_the_start_of_a_text_that_is_no_price_is_not_counted(qtbot, dialog):
    editor = start_typing(qtbot, dialog, "80")
    assert totals(dialog) == ["160\u00a0EUR", "320\u00a0EUR", "240\u00a0EUR"]

    qtbot.keyClicks(editor, "k")
    assert totals(dialog) == ["0\u00a0EUR"] * 3

    qtbot.keyClick(editor, Qt.Key.Key_Return)
    qtbot.waitUntil(dialog.error_label.isVisible)
    assert totals(dialog) == ["0\u00a0EUR"] * 3


@pytest.mark.slow
def test_enter_sets_the_price_moves_down_and_can_be_undone(qtbot, dialog, controller):
    qtbot.keyClick(start_typing(qtbot, dialog, "1 000,50"), Qt.Key.Key_Return)
    qtbot.waitUntil(lambda: dialog.table.currentRow() == 1)

    assert [item.price.once for item in controller.project.prices.items] == [1000.5]
    assert "partly estimated" in dialog.table.item(dialog.table.rowCount() - 1, FIRST_VARIANT).text()

    dialog.undo_button.click()

    assert totals(dialog) == ["0\u00a0EUR"] * 3


@pytest.mark.slow
def test_undo_leaves_an_edit_made_behind_the_dialog(qtbot, dialog, controller):
    dialog.table.enter(0, FIRST_PRICE, [["100"]])
    controller.run(RenameElement(controller.design_id, "p1", "Alpha"))
    renamed = controller.project

    qtbot.keyClick(dialog.table, Qt.Key.Key_Z, Qt.KeyboardModifier.ControlModifier)

    assert controller.project is renamed
    assert not dialog.undo_button.isEnabled()


@pytest.mark.slow
def test_a_pasted_block_is_one_undo_step(qtbot, dialog, controller):
    """Servers at 1,000 and 100 a year for 5 years, and two arrays at 20,000."""
    QApplication.clipboard().setText("1,000\t100\r\n20 000\t\r\n")
    qtbot.keyClick(dialog.table, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    assert totals(dialog) == ["43,000\u00a0EUR", "46,000\u00a0EUR", "44,500\u00a0EUR"]

    controller.undo()

    assert not controller.project.prices.items


@pytest.mark.slow
def test_currency_and_period_apply_to_all_totals(qtbot, dialog):
    dialog.table.enter(0, FIRST_PRICE + 1, [["100"]])
    qtbot.keyClicks(dialog.currency, "EUR")
    dialog.years.setValue(3)

    assert totals(dialog) == ["600\u00a0EUR", "1,200\u00a0EUR", "900\u00a0EUR"]


def test_a_block_with_a_bad_cell_changes_nothing_and_names_it(dialog, controller):
    dialog.table.enter(0, FIRST_PRICE, [["1000"], ["on request"]])

    assert "“on request” is not a price" in dialog.error_label.text()
    assert not controller.project.prices.items


@pytest.mark.slow
@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)  # the offscreen platform
def test_the_window_has_one_dialog(workspace, project):
    window = workspace.window
    workspace.controller.adopt(project, None)
    for _ in range(2):
        window.actions_set.action("variant.enter_prices").trigger()

    (dialog,) = window.findChildren(PriceDialog)
    assert dialog.isVisible()
    dialog.close()


@pytest.mark.slow
def test_prices_typed_ahead_each_reach_their_own_row(dialog):
    dialog.table.setFocus()

    type_ahead(dialog, "11\n22\n33\n")

    assert [dialog.table.item(row, FIRST_PRICE).text() for row in range(3)] == ["11", "22", "33"]


@pytest.mark.slow
def test_a_refused_price_stays_with_its_reason_and_is_not_joined_to_the_next(qtbot, dialog, controller):
    dialog.table.setFocus()

    type_ahead(dialog, "10k\n22\n")

    assert dialog.focusWidget().text() == "10k"
    assert "“10k” is not a price" in dialog.error_label.text()
    assert not controller.project.prices.items
    qtbot.keyClick(dialog.focusWidget(), Qt.Key.Key_Backspace)
    type_ahead(dialog, "10\n")
    assert (dialog.table.item(0, FIRST_PRICE).text(), dialog.error_label.isVisible()) == ("10", False)


@pytest.mark.slow
def test_the_mark_of_example_prices_shows_at_the_totals_and_can_be_cleared(dialog, controller):
    def title() -> str:
        return dialog.table.item(dialog.table.rowCount() - 1, 0).text()

    dialog.example.click()
    assert controller.project.prices.is_example
    assert title() == "Total over 5 years (example prices)"

    dialog.example.click()
    assert title() == "Total over 5 years"


def reopen(dialog: PriceDialog, controller, project: Project) -> None:
    controller.adopt(project, None)
    dialog.show()
    dialog.refresh()


def server_cells(dialog: PriceDialog) -> list[str]:
    return [dialog.table.item(0, column).text().replace("\u00a0", " ") for column in (FIRST_PRICE, FIRST_PRICE + 1)]


def two_servers(**terms: object) -> Project:
    """Each is estimated at 6,000 + 32 × 150 + 512 × 20 = 21,040, and 2,104 + 1,200 a year."""
    design = changed_all(built(Blueprint(1, 1, vms=2)), "nodes", sockets=2, cores_per_socket=16, memory_mib=512 * 1024)
    return Project(designs=(design,), prices=PriceList(**terms))


def test_the_marks_of_an_older_file_are_confirmed_one_or_all(dialog, controller):
    assert not dialog.confirm_all.isVisible()
    rows = price_rows(controller.project)[:2]
    marked = tuple(ListedPrice(kind=row.kind, price=Price(once=100), carried_from="other") for row in rows)
    reopen(dialog, controller, controller.project.evolve(prices=controller.project.prices.evolve(items=marked)))

    assert "To be checked" in dialog.table.item(0, 0).text()
    dialog.confirm.click()
    assert len(dialog.table.kinds_to_check()) == 1
    dialog.confirm_all.click()
    assert (dialog.table.kinds_to_check(), totals(dialog)) == ((), ["400\u00a0EUR", "600\u00a0EUR", "500\u00a0EUR"])


def test_a_typed_price_replaces_the_marked_estimate_until_it_is_cleared(dialog, controller):
    reopen(dialog, controller, two_servers())
    assert server_cells(dialog) == ["≈ 21,040", "≈ 3,304"]
    assert totals(dialog)[0].startswith("≈")

    dialog.table.enter(0, FIRST_PRICE, [["20000"]])
    assert server_cells(dialog) == ["20,000", "≈ 3,200"]

    dialog.table.enter(0, FIRST_PRICE, [[""]])
    assert server_cells(dialog) == ["≈ 21,040", "≈ 3,304"]


def test_a_usual_currency_shows_its_assumed_rate(dialog, controller):
    reopen(dialog, controller, two_servers(currency="Kč"))

    assert (server_cells(dialog)[0], dialog.exchange_rate.placeholderText()) == ("≈ 526,000", "25 (assumed)")
    assert not dialog.rate_request.isVisible()


@pytest.mark.parametrize("typed", ["24.125", "24,125"])
def test_estimates_stay_in_euros_until_the_exchange_rate_is_entered(qtbot, dialog, controller, typed):
    assert not dialog.exchange_rate.isVisible()
    reopen(dialog, controller, two_servers(currency="KES"))
    assert (server_cells(dialog)[0], totals(dialog)[0][-3:]) == ("≈ 21,040 EUR", "EUR")
    assert dialog.rate_request.isVisible()

    qtbot.keyClicks(dialog.exchange_rate, typed)
    qtbot.keyClick(dialog.exchange_rate, Qt.Key.Key_Return)

    assert (server_cells(dialog)[0], totals(dialog)[0][-3:]) == ("≈ 507,590", "KES")
    assert dialog.isVisible()
    assert not dialog.rate_request.isVisible()


@pytest.mark.parametrize("typed", ["0", "-3", "nan", "today's"])
def test_an_impossible_exchange_rate_is_refused(qtbot, dialog, controller, typed):
    reopen(dialog, controller, two_servers(currency="KES"))

    qtbot.keyClicks(dialog.exchange_rate, typed)
    qtbot.keyClick(dialog.exchange_rate, Qt.Key.Key_Return)

    assert "is not an exchange rate" in dialog.error_label.text()
    assert controller.project.prices.exchange_rate is None


@pytest.mark.parametrize(("typed", "is_queried"), [(0, False), (4207, True), (4208, False), (105_201, True)])
def test_a_price_far_from_the_rates_is_queried(dialog, controller, typed, is_queried):
    reopen(dialog, controller, two_servers())
    dialog.table.enter(0, FIRST_PRICE, [[str(typed)]])

    assert ("Is this price right?" in dialog.table.item(0, 0).text()) is is_queried


def test_a_resized_part_follows_the_old_quotation_until_that_is_deleted(dialog, controller):
    reopen(dialog, controller, two_servers())
    dialog.table.enter(0, FIRST_PRICE, [["15780"]])
    for node in ("p1", "s1"):
        controller.run(SetProperty(controller.design_id, node, "memory_mib", 768 * 1024))

    assert dialog.table.item(0, 1).toolTip().startswith("Estimated from your prices for similar parts.")
    assert server_cells(dialog) == ["≈ 20,900", "≈ 3,290"]  # 15,780 + 256 × 20

    (unused,) = dialog.table.findItems("No variant has this part now", Qt.MatchFlag.MatchContains)
    dialog.table.enter(unused.row(), FIRST_PRICE, [[""]])

    assert server_cells(dialog) == ["≈ 26,160", "≈ 3,816"]


@pytest.fixture
def rates(dialog, controller) -> RateDialog:
    reopen(dialog, controller, two_servers())
    dialog.rates.click()
    return dialog.findChild(RateDialog)


@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)
def test_a_rate_changes_the_estimates_and_can_be_reset_and_undone(dialog, rates, controller):
    type_ahead(rates, "7000\n")
    assert server_cells(dialog)[0] == "≈ 22,040"

    rates.table.setCurrentCell(0, AMOUNT)
    rates.reset.click()
    assert not controller.project.prices.rates

    rates.undo_button.click()
    assert rates.table.item(0, AMOUNT).text() == "7,000"
    dialog.reject()
    assert not rates.isVisible()


@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)
@pytest.mark.parametrize(
    ("rate", "text", "reason"),
    [(Rate.SUPPORT_PERCENT, "150 %", "between 0 and 100"), (Rate.SERVER, "90/month", "not an amount for a year")],
)
def test_an_impossible_rate_is_refused(rates, controller, rate, text, reason):
    rates.table.item(list(Rate).index(rate), AMOUNT).setText(text)

    assert reason in rates.error_label.text()
    assert not controller.project.prices.rates


def test_only_a_box_with_a_price_is_listed_and_one_entry_changes_it_in_all_variants(dialog, controller):
    boxes = USERS.evolve(price=Price(once=500)), USERS.evolve(id="unpriced")
    designs = tuple(design.evolve(boxes=boxes) for design in controller.project.designs)
    before = controller.project.evolve(designs=designs)
    controller.adopt(before, None)
    dialog.show()
    dialog.refresh()
    (title,) = dialog.table.findItems("Users, 12 branches", Qt.MatchFlag.MatchExactly)

    dialog.table.enter(title.row(), FIRST_PRICE, [["700"]])

    assert totals(dialog) == ["700\u00a0EUR"] * 3
    dialog.undo_button.click()
    assert controller.project == before


@pytest.mark.sweep
@pytest.mark.parametrize(("column", "cells"), [(0, ["900/month"]), (1, ["900/month"]), (0, ["900/month", ""])])
def test_a_monthly_price_counts_twelve_times_a_year_in_either_column(dialog, column, cells):
    dialog.table.enter(0, FIRST_PRICE + column, [cells])

    assert totals(dialog)[0] == "108,000\u00a0EUR"
    assert dialog.reading.isVisible()
    assert dialog.reading.text() == "“900/month” counts as 10,800 a year."


@pytest.mark.slow
def test_a_cost_of_one_variant_is_added_named_priced_deleted_and_restored(dialog):
    dialog.add_cost.menu().aboutToShow.emit()
    dialog.add_cost.menu().actions()[2].trigger()
    type_ahead(dialog, "rack\n50\n")
    assert dialog.table.item(dialog.table.currentRow(), 0).text() == "rack"

    dialog.delete_cost.click()
    assert totals(dialog) == ["0\u00a0EUR"] * 3

    dialog.undo_button.click()
    assert totals(dialog) == ["0\u00a0EUR", "50\u00a0EUR", "0\u00a0EUR"]
