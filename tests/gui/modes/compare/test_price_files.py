"""A price list or a quotation loaded in the window, and the parts saved for a quotation."""

import csv

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFileDialog, QLineEdit

from designer.app.modes.compare.prices.held_back_dialog import HeldBackDialog
from designer.app.modes.compare.prices.list_row_model import FIELDS, RowField
from designer.app.modes.compare.prices.price_file_dialog import PriceFileDialog
from designer.app.services.notices import NoticeSeverity
from designer.costs.price_rows import price_rows
from designer.model.list_corrections import ListColumn
from designer.model.prices import ListExchangeRate, PriceColumn, PriceList
from designer.model.project import Project
from tests.support.shipped import sample_project
from tests.support.widgets import choose_data

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support (raise|grabbing)", extend=True)  # offscreen
LIST = """Kind,Name,Part number,Cores,Memory,Price,Per year,Currency
server,Model 40,SRV-40,40,640 GB,10000,1000,{currency}
toaster,Crumb,T-1,,,20,,{currency}
"""


@pytest.fixture
def window(open_window):
    designs = sample_project("three-variants").designs[:1]
    return open_window(Project(title="Acme", designs=designs, prices=PriceList(currency="CZK")))


@pytest.fixture
def ask(window, tmp_path):
    """Opens a file with this text, and returns the dialog."""

    def asked(text: str) -> PriceFileDialog | None:
        path = tmp_path / "prices.csv"
        path.write_text(text, encoding="utf-8")
        window.price_files.show_file(str(path))
        return window.findChild(PriceFileDialog)

    return asked


def cell(dialog, row, field):
    return dialog.table.rows.index(row, FIELDS.index(field))


def read_as(dialog, position, meaning):
    choose_data(dialog.columns.grid.cellWidget(0, position), meaning)


def server_row(workspace):
    return price_rows(workspace.controller.project)[0]


@pytest.mark.every_case
def test_a_list_is_loaded_with_a_markup_as_one_edit(window, ask, workspace):
    before = workspace.controller.project
    dialog = ask(LIST.format(currency="CZK"))
    assert "1 product from this list. 1 more row is offered under Other cost." in dialog.contents.text()
    assert (dialog.fields.rates, workspace.controller.project) == ({}, before)

    dialog.fields.markup.setText("12,5 %")
    assert cell(dialog, 0, PriceColumn.ONCE).data() == "11,250 CZK"
    dialog.buttons.main.click()

    assert server_row(workspace).listed_price.once == 11_250
    assert window.pages.compare.cost.table.item(0, 0).text().startswith("Model 40")
    assert "1 product was loaded" in str(window.strip.notice.message)
    assert str(window.strip.notice.action_text) == "Keep previous sizes"
    workspace.controller.undo()
    assert workspace.controller.project == before


@pytest.mark.every_case
def test_purchase_prices_load_only_with_a_markup_and_0_is_one(ask, workspace):
    before = workspace.controller.project
    dialog = ask(LIST.format(currency="CZK").replace("Price", "Purchase price"))
    assert not dialog.buttons.main.isEnabled()
    assert "“Purchase price”" in dialog.advice.text()
    assert workspace.controller.project == before

    dialog.fields.markup.setText("0")
    dialog.buttons.main.click()

    assert server_row(workspace).listed_price.once == 10_000


RESELLER = """Group,SKU,Description,Cost,Net price,List price
Compute,S-1,"R660, 2x Xeon 6526Y 16C, 512GB RAM",13600,{price},21000
Compute,S-2,R760 with plenty of everything,20000,25000,30000
Lines,L-1,10 Gbit/s wavelength,960,1200,1500
"""


@pytest.mark.slow
def test_nothing_loads_until_the_price_is_chosen(ask, workspace):
    dialog = ask(RESELLER.format(price=17000))
    assert "which column of prices.csv is the client's price: “Net price”, “List price”" in dialog.advice.text()
    assert not dialog.buttons.main.isEnabled()

    read_as(dialog, 4, "price")
    assert "under “Net price”" in dialog.advice.text()
    dialog.buttons.main.click()

    assert workspace.controller.project.prices.product_list.products[0].price.once == 17_000


@pytest.mark.slow
def test_corrections_by_keyboard_hold_for_the_next_edition(qtbot, window, ask, workspace):
    dialog = ask(RESELLER.format(price=17000))
    read_as(dialog, 4, "price")
    table = dialog.table
    assert cell(dialog, 0, ListColumn.CORES).data(Qt.ItemDataRole.FontRole) is not None  # marked as proposed
    table.setCurrentIndex(cell(dialog, 0, ListColumn.MEMORY))
    qtbot.keyClick(table, Qt.Key.Key_F2)
    editor = table.findChild(QLineEdit)
    editor.setText("768 GB")
    table.commitData(editor)
    table.setCurrentIndex(cell(dialog, 1, RowField.PRODUCT))
    qtbot.keyClick(table, Qt.Key.Key_Space)
    table.rows.setData(cell(dialog, 2, ListColumn.PERIOD), "per month")
    choose_data(dialog.currency, "CZK")
    assert cell(dialog, 0, ListColumn.MEMORY).data(Qt.ItemDataRole.FontRole) is None
    dialog.buttons.main.click()
    qtbot.waitUntil(lambda: window.findChild(PriceFileDialog) is None)

    ask(RESELLER.format(price=18000)).buttons.main.click()

    product_list = workspace.controller.project.prices.product_list
    server, line = product_list.products
    assert (server.size.key, server.price.once, server.currency) == (("server", 2, 32, 768 * 1024), 18_000, "CZK")
    assert (line.price.once, line.price.yearly, product_list.other_products) == (None, 14_400, ())


ACCESSORIES = """Part number,Description,Price,Currency
I-1,Installation,900,CZK
M-32,Dell 32GB DIMM,{price},CZK
"""


def amounts(workspace):
    return [(row.kind, row.estimate) for row in price_rows(workspace.controller.project)]


@pytest.mark.every_case
def test_a_held_back_row_says_so_and_changes_no_estimate(window, ask, workspace):
    before = amounts(workspace)
    dialog = ask(ACCESSORIES.format(price=450))

    assert [cell(dialog, row, RowField.NOTE).data() for row in (0, 1)] == ["", "Held back"]
    assert "Held back: “32GB” under “Capacity” is outside the range" in dialog.current_row.text()
    dialog.buttons.main.click()

    assert amounts(workspace) == before
    assert "1 row is held back" in str(window.strip.notice.message)


@pytest.mark.slow
def test_a_row_is_confirmed_by_keyboard_also_for_the_next_edition(qtbot, window, ask, workspace):
    dialog = ask(ACCESSORIES.format(price=450))
    statuses = []
    for _ in range(3):
        qtbot.keyClick(dialog.confirm, Qt.Key.Key_Space)
        statuses.append(cell(dialog, 1, RowField.NOTE).data())
    dialog.buttons.main.click()
    qtbot.waitUntil(lambda: window.findChild(PriceFileDialog) is None)

    ask(ACCESSORIES.format(price=500)).buttons.main.click()

    assert statuses == ["Confirmed", "Held back", "Confirmed"]
    assert [row.price.once for row in workspace.controller.project.prices.product_list.products] == [500]


@pytest.mark.slow
def test_a_loaded_row_is_confirmed_on_the_cost_tab_as_one_edit(qtbot, window, ask, workspace):
    ask(ACCESSORIES.format(price=450)).buttons.main.click()
    loaded = workspace.controller.project
    link = window.pages.compare.cost.held_back
    qtbot.waitUntil(lambda: link.text() == "1 held-back row…")
    link.click()
    dialog = window.findChild(HeldBackDialog)
    assert not dialog.buttons.main.isEnabled()

    qtbot.keyClick(dialog.rows, Qt.Key.Key_Space)
    dialog.buttons.main.click()

    product_list = workspace.controller.project.prices.product_list
    assert ([row.part_number for row in product_list.products], product_list.held_back) == (["M-32"], ())
    qtbot.waitUntil(link.isHidden)
    workspace.controller.undo()
    assert workspace.controller.project == loaded


@pytest.mark.slow
def test_a_foreign_list_is_converted_at_both_entered_rates(ask, workspace):
    dialog = ask(LIST.format(currency="USD"))
    dialog.fields.rates["USD"].setText("1.25")
    dialog.fields.rates["CZK"].setText("24")

    dialog.buttons.main.click()

    assert server_row(workspace).listed_price.once == 10_000 / 1.25 * 24


@pytest.mark.slow
@pytest.mark.parametrize("markup", ["-5", "a tenth", "1001", "nan"])
def test_an_impossible_markup_keeps_the_dialog_open(ask, workspace, markup):
    dialog = ask(LIST.format(currency=""))
    dialog.fields.markup.setText(markup)

    dialog.buttons.main.click()

    assert "is not a mark-up" in dialog.error_label.text()
    assert workspace.controller.project.prices.product_list is None
    dialog.reject()


@pytest.mark.slow
def test_a_file_without_prices_is_refused_by_name(window, ask):
    assert ask("Dear colleague,\nhere is nothing.\n") is None

    assert window.strip.notice.severity is NoticeSeverity.ERROR
    assert "prices.csv" in str(window.strip.notice.message)


@pytest.mark.slow
def test_the_popup_changes_the_terms_of_the_list_and_removes_it(qtbot, window, ask, workspace):
    ask(LIST.format(currency="USD")).buttons.main.click()
    panel = window.pages.compare.cost
    panel.terms_button.click()
    fields = panel.terms.list_fields
    assert panel.terms.list_name.text() == "Price list prices.csv, 2 products"

    qtbot.keyClicks(fields.markup, "10")
    qtbot.keyClick(fields.markup, Qt.Key.Key_Return)
    qtbot.keyClicks(fields.rates["USD"], "1.25")
    panel.terms.close()

    product_list = workspace.controller.project.prices.product_list
    assert product_list.markup_percent == 10
    assert product_list.exchange_rates == (ListExchangeRate(currency="USD", per_euro=1.25),)
    panel.terms_button.click()
    panel.terms.remove_list.click()
    assert workspace.controller.project.prices.product_list is None


@pytest.mark.slow
def test_the_suggested_name_of_a_request_is_not_the_clients(window):
    window.actions_set.trigger("file.quotation")

    dialog = window.findChild(QFileDialog)
    assert dialog.selectedFiles()[0].endswith("request-for-quotation.xlsx")
    dialog.reject()


@pytest.mark.slow
@pytest.mark.parametrize("name", ["request.pdf", "missing/request.csv"])
def test_a_request_that_cannot_be_saved_says_so(window, tmp_path, name):
    window.price_files.save_quotation(str(tmp_path / name))

    assert window.strip.notice.severity is NoticeSeverity.ERROR
    assert not (tmp_path / name).exists()


@pytest.mark.slow
def test_an_answer_in_euros_needs_the_rate_and_then_fills_the_typed_cells(window, ask, workspace, tmp_path):
    request = tmp_path / "request.csv"
    window.price_files.save_quotation(str(request))
    assert ask(request.read_text(encoding="utf-8-sig")) is None
    assert "without any price yet" in str(window.strip.notice.message)
    rows = list(csv.reader(request.read_text(encoding="utf-8-sig").splitlines()))
    heading = next(at for at, row in enumerate(rows) if "Quotation key" in row)
    key = rows[heading + 1][rows[heading].index("Quotation key")]

    dialog = ask(f"Quotation key,Price,Per year,Currency\n{key},1000,100,EUR\n")
    dialog.buttons.main.click()
    assert "Enter the exchange rate" in dialog.error_label.text()
    dialog.fields.rates["CZK"].setText("24")
    dialog.fields.markup.setText("10")
    dialog.buttons.main.click()

    assert (server_row(workspace).price.once, server_row(workspace).price.yearly) == (26_400, 2640)
    assert "1 part was priced" in str(window.strip.notice.message)


def test_a_guessed_code_page_is_shown_with_a_name(window, tmp_path):
    path = tmp_path / "prices.csv"
    path.write_text(LIST.format(currency="CZK").replace("Model", "Büroserver"), encoding="cp1252")
    window.price_files.show_file(str(path))
    dialog = window.findChild(PriceFileDialog)

    assert "“Büroserver”" in dialog.contents.text()
    dialog.reject()
