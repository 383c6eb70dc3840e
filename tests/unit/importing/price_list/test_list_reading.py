"""A reseller's price list: which column is the price, what descriptions suggest, and what corrections do."""

import pytest

from designer.base.errors import DesignerError
from designer.importing.parsing.contents import Contents
from designer.importing.price_list.list_reading import earlier_corrections, read_tables
from designer.importing.price_list.reading import price_file_of, read_price_file
from designer.importing.price_list.sheet import price_tables
from designer.model.list_corrections import NO_CORRECTIONS, ListColumn
from designer.model.prices import OtherProduct, Price

GIB = 1024


def data(*lines):
    return "\n".join(lines).encode()


def by_command(*lines, columns=(), earlier=None):
    return read_price_file(Contents("list.csv", data(*lines)), columns, earlier)


def in_window(*lines, corrections=NO_CORRECTIONS):
    return read_tables(price_tables(Contents("list.csv", data(*lines))), corrections, takes_proposals=True)


def loaded(reading):
    return price_file_of(reading, reading.confirmed()).product_list


def drive_with(headings, **options):
    """The prices are 100, 200 and so on, from the left."""
    cells = ";".join(str(100 * place) for place in range(1, headings.count(";") + 2))
    return by_command(f"Kind;Capacity;{headings}", f"drive;3.84 TB;{cells}", **options)


@pytest.mark.parametrize(
    ("headings", "once"),
    [
        ("Cost;Sell price", 200),
        ("Cost;Customer price", 200),
        ("BUY;RRP", 200),
        ("Cost;Price ex VAT", 200),
        ("Purchase price;List price", 200),
        ("Net price;Sales price", 200),
        ("List price;Reseller price;Sell", 300),
        ("Nákup;Prodej bez DPH;Prodej s DPH", 200),
        ("Price;Price incl. VAT", 100),
        ("Price EUR;Price CZK", 100),
        ("Cost", 100),
    ],
)
def test_the_sole_best_column_is_the_price(headings, once):
    assert drive_with(headings).product_list.products[0].price == Price(once=once)


@pytest.mark.parametrize(
    "headings",
    ["Price;Sell price", "Net price;List price", "Cost;Gold tier price", "Price;Price", "Cost;Sell;Cost per year"],
)
def test_an_unclear_price_is_refused_with_its_heading(headings):
    with pytest.raises(DesignerError, match=f"not clear which column .*“{headings.split(';')[-1]}”.*--price-column"):
        drive_with(headings)


def test_a_yearly_price_is_chosen_by_the_same_rule():
    [drive] = drive_with("Cost;Price;Support cost per year;Support price per year").product_list.products
    assert drive.price == Price(once=200, yearly=400)


def test_the_cost_never_stands_in_for_the_selling_price():
    empty = by_command("Kind;Capacity;Cost;Sell price", "drive;3.84 TB;100;")
    moved = drive_with("Cost;Sell price", columns=[("sell price", ListColumn.PER_MONTH)])

    assert not empty.product_list.products[0].is_priced
    assert moved.product_list.products[0].price == Price(yearly=2400)


def test_a_command_says_which_columns_it_read():
    price_file = drive_with("Price;Sell price;Margin", columns=[("Sell price", ListColumn.PRICE)])

    assert list(map(str, price_file.columns_read)) == [
        "Columns read: “Kind”, “Capacity”, “Sell price” as Price. Not read: “Price”, “Margin”."
    ]


def test_a_heading_that_the_file_lacks_is_refused():
    with pytest.raises(DesignerError, match=r"has no column “Sell”\. It has “Kind”, “Capacity”, and “Price”"):
        drive_with("Price", columns=[("Sell", ListColumn.PRICE)])


def test_headings_may_take_two_rows():
    [drive] = by_command(
        "Kind;Capacity;Purchase;;Sales;", ";;Price;Per year;Price;Per year", "drive;3.84 TB;100;10;150;15"
    ).product_list.products

    assert drive.price == Price(once=150, yearly=15)


@pytest.mark.parametrize("heading", ["Unit", "Charged"])
@pytest.mark.parametrize(
    ("cells", "price"),
    [
        ("600;;per month", Price(yearly=7200)),
        ("600;;each", Price(once=600)),
        ("600;;3 year", Price(once=600)),
        ("600;9000;monthly", Price(once=600, yearly=9000)),
    ],
)
def test_a_column_may_give_the_period(heading, cells, price):
    price_file = by_command(f"Kind;Speed;Price;Per year;{heading}", f"circuit;1 Gbit/s;{cells}")
    assert price_file.product_list.products[0].price == price


@pytest.mark.parametrize(
    ("description", "key"),
    [
        ("R660, 2x Xeon 6526Y 16C, 512GB RAM, 4x25GbE", ("server", 2, 32, 512 * GIB)),
        ("DL380/2x Gold 6526Y 16C/16x32GB/2x 480GB M.2", ("server", 2, 32, 512 * GIB)),
        ("Dual Xeon 6542Y, 48 cores, 2x 960 GB SSD, 1 TB", ("server", 2, 48, 1024 * GIB)),
        ("1× EPYC 9124 (16 jader), 192 GB", ("server", 1, 16, 192 * GIB)),
        ("NVMe SSD 7,68TB", ("drive", 7153)),
        ("Array 500T, 10x 7.68TB NVMe, 220 TiB effective, 55 TiB usable", ("array", 55 * 1024)),
        ("Metro array, raw 46 TiB, net 30 TiB", ("active-active array", 30 * 1024)),
        ("Array with active-active controllers, 20 TiB", ("array", 20 * 1024)),
        ("S5248F, 48x 10/25GbE SFP28, 4x 100GbE", ("switch", 48)),
        ("G610 FC switch, 24 ports 32Gb", ("fibre channel switch", 24)),
        ("10 Gbit/s wavelength", ("circuit", 10_000)),
        ("Windows Server 2025 Datacenter 16-core, with Software Assurance", ("licence", 16)),
        ("Backup server, 2x Xeon 12C, 128 GB RAM, 100 TiB usable", ("repository", 100 * 1024)),
    ],
)
def test_a_description_proposes_kind_and_sizes(description, key):
    [row] = in_window("Description\tPrice", f"{description}\t1000").rows

    assert row.product.size.key == key
    assert ListColumn.KIND in row.proposed_columns


@pytest.mark.parametrize(
    "description",
    ["Expansion shelf, 24x 3.84TB NVMe", "25GbE DAC cable", "64GB DDR5 RDIMM", "1 Gbit/s Internet line", "Day rate"],
)
def test_other_rows_are_kept(description):
    [row] = in_window("Description\tSKU\tPrice", f"{description}\tX-1\t900").rows
    assert row.product == OtherProduct(name=description, part_number="X-1", price=Price(once=900))


def test_a_raw_capacity_is_not_proposed():
    [row] = in_window("Kind\tName\tPrice", "array\tME5024, 46 TB raw\t1").rows
    assert str(row.cause) == "its capacity is missing"


@pytest.mark.parametrize(
    ("row", "cause"),
    [
        ("HDD;Big one;4 TB", "hard disk"),
        ("drive;NL-SAS 7.2k;8 TB", "hard disk"),
        ("licence;Windows Server Datacenter Software Assurance 2-core;", "“Software Assurance” adds to a licence"),
        ("licence;SQL Server Standard;", "only licences named Windows Server"),
    ],
)
def test_what_no_design_can_use_is_kept_from_sizing(row, cause):
    price_file = by_command("Kind;Name;Capacity;Price", f"{row};160")

    assert (price_file.product_list.products, len(price_file.product_list.other_products)) == ((), 1)
    assert cause in str(price_file.problems[0])


def test_a_switch_keeps_the_speed_of_its_ports():
    price_file = by_command(
        "Kind;Name;Ports;Speed",
        "switch;A;24x 1GbE;",
        "switch;B;48x 25GbE + 8x 100GbE;",
        "switch;C, 25GbE;24;",
        "switch;D, 1GbE;24;",
        "switch;E;24x 1GbE;25",
    )

    speeds = {product.name: product.size.rate_mbit for product in price_file.product_list.products}
    assert speeds == {"A": 1000, "B": 25_000, "C, 25GbE": 0}
    assert "suggests “Speed: 1 Gbit/s" in str(price_file.problems[-1])
    assert "contradicts “24x 1GbE”" in str(price_file.held_back[0])


HEADINGS = "Category;SKU;Description;Cost;VK"
SERVER = "Servers;S-1;R660, 2x Xeon 16C, {memory} RAM;100;{price}"
SERVICE = "Services;I-1;Installation;10;20"


def corrected_list():
    lines = HEADINGS, SERVER.format(memory="512GB", price=150), SERVICE
    reading = in_window(*lines, corrections=in_window(*lines).with_column("VK", ListColumn.PRICE))
    server, service = reading.rows
    rows = server.corrected({ListColumn.CORES: "48"}), service.correction.evolve(is_unticked=True)
    return loaded(reading.corrected(reading.corrections.with_rows(rows)))


def test_a_command_uses_a_proposal_only_once_it_is_confirmed():
    lines = HEADINGS, SERVICE, SERVER.format(memory="512GB", price=170)

    unconfirmed = by_command(*lines)
    confirmed = by_command(*lines, earlier=corrected_list())

    assert unconfirmed.product_list.products == ()
    assert "suggests “Cores: 32, Memory: 512GB" in str(unconfirmed.problems[-1])
    [server] = confirmed.product_list.products
    assert (server.size.key, server.price.once) == (("server", 2, 48, 512 * GIB), 170)
    assert (confirmed.problems, confirmed.product_list.other_products) == ((), ())


def test_a_confirmed_size_ends_when_the_description_changes():
    price_file = by_command(
        HEADINGS, SERVER.format(memory="768GB", price=170), "Services;I-2;Training;1;2", earlier=corrected_list()
    )

    assert "suggests “Memory: 768GB" in str(price_file.problems[-1])


def test_the_cost_stays_unread_when_the_chosen_column_is_renamed():
    price_file = by_command(HEADINGS + " 2027", SERVER.format(memory="512GB", price=170), earlier=corrected_list())
    assert not price_file.product_list.products[0].is_priced


def test_corrections_do_not_reach_another_list():
    tables = price_tables(Contents("other.csv", data("Kind;Name;Cost", "service;Installation;5")))
    assert earlier_corrections(tables, corrected_list()) == NO_CORRECTIONS


@pytest.mark.parametrize(
    ("headings", "cells", "currency"),
    [
        ("Price;Currency Code", "100;USD", "USD"),
        ("Cost;Price;CCY", "80;100;usd", "USD"),
        ("Cena;Kód měny", "100;Kč", "CZK"),
        ("Price;Währung", "100;USD", "USD"),
        ("Price;Price currency", "100;$", "USD"),
        ("Buy price;Buy currency;Sell price;Sell currency", "80;USD;100;GBP", "GBP"),
    ],
)
def test_a_column_of_currencies_is_read_under_any_heading(headings, cells, currency):
    price_file = by_command(f"Kind;Capacity;{headings}", f"drive;3.84 TB;{cells}")

    assert (price_file.product_list.products[0].currency, price_file.problems) == (currency, ())


@pytest.mark.parametrize(
    ("headings", "cells", "currency"),
    [("Cost;Sell price;Vendor currency", "80;100;USD", ""), ("Price CZK;Vendor currency", "100;USD", "CZK")],
)
def test_a_column_of_currencies_that_may_be_another_prices_is_named(headings, cells, currency):
    price_file = by_command(f"Kind;Capacity;{headings}", f"drive;3.84 TB;{cells}")

    assert price_file.product_list.products[0].currency == currency
    assert "“Vendor currency” holds currencies, but is not read" in str(price_file.problems[0])
