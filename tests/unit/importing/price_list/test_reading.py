"""Reading a price list: what is understood, and what is named instead of being guessed."""

import io

import openpyxl
import pytest
from babel.numbers import get_territory_currencies, list_currencies
from openpyxl.styles import Font

from designer.assets.estimates import shipped_exchange_rates
from designer.base.errors import DesignerError
from designer.importing.parsing.contents import Contents
from designer.importing.price_list.reading import read_price_file
from designer.model.prices import Price
from designer.model.product_size import ProductKind
from designer.model.project_data.currency import ISO_CODES, USUAL_CURRENCIES

GIB = 1024


def read(*lines, encoding="utf-8"):
    return read_price_file(Contents("list.csv", "\r\n".join(lines).encode(encoding)))


def only(*lines):
    price_file = read(*lines)
    assert price_file.problems == ()
    [product] = price_file.product_list.products
    return product


def cause(*lines):
    """Return the error for a list whose only row cannot be read."""
    with pytest.raises(DesignerError, match="no row that can be used") as refused:
        read(*lines)
    return str(refused.value)


def workbook(rows, formats=None, *, struck=(), **other_sheets):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)
    for cell, number_format in (formats or {}).items():
        book.active[cell].number_format = number_format
    for cell in struck:
        book.active[cell].font = Font(strike=True)
    for name, other_rows in other_sheets.items():
        sheet = book.create_sheet(name)
        for row in other_rows:
            sheet.append(row)
    target = io.BytesIO()
    book.save(target)
    return read_price_file(Contents("list.xlsx", target.getvalue()))


@pytest.mark.every_case
def test_a_czech_list_with_a_title_sections_and_extra_columns():
    price_file = read(
        "Ceník 2027;;;",
        "",
        "Poznámka;Druh;Název;Katalogové číslo;Počet CPU;Jádra;Paměť (GB);Kapacita (TB);Rychlost;Cena Kč bez DPH;Ročně",
        "Servery",
        "skladem;server;Střední;00123;2;32;768;;;450 000,50;45 000",
        ";;;",
        ";disk;NVMe;1E5;;;;7,68;;65.000,-;",
        ";linka;=A1;;;;;;10 Gbit/s;;20 000/měsíc",
        ";Celkem;;;;;;;;515 000,50;",
        encoding="cp1250",
    )
    server, drive, circuit = price_file.product_list.products
    assert price_file.problems == ()
    assert price_file.quotation is None
    assert (server.name, server.part_number, server.size.key) == ("Střední", "00123", ("server", 2, 32, 768 * GIB))
    assert (server.price, server.currency) == (Price(once=450_000.5, yearly=45_000.0), "CZK")
    assert (drive.part_number, drive.size.capacity_gib, drive.price.once) == ("1E5", 7153, 65_000)
    assert (circuit.name, circuit.size.rate_mbit, circuit.price) == ("=A1", 10_000, Price(yearly=240_000.0))


@pytest.mark.parametrize(
    ("word", "kind"),
    [
        ("SSD", ProductKind.DRIVE),
        ("NVMe drives", ProductKind.DRIVE),
        ("Diskové pole", ProductKind.ARRAY),
        ("Active-Active Arrays", ProductKind.ACTIVE_ACTIVE_ARRAY),
        ("pole active-active", ProductKind.ACTIVE_ACTIVE_ARRAY),
        ("přepínač", ProductKind.SWITCH),
        ("FC switch", ProductKind.FC_SWITCH),
        ("okruh", ProductKind.CIRCUIT),
        ("backup repository", ProductKind.REPOSITORY),
    ],
)
def test_words_for_a_kind(word, kind):
    speed = "32 Gbit/s" if kind is ProductKind.FC_SWITCH else "25 GbE"
    assert only("Kind;Capacity;Ports;Speed", f"{word};8 TB;24;{speed}").size.kind is kind


@pytest.mark.parametrize(
    ("kind", "heading", "cell", "gib"),
    [
        ("drive", "Capacity", "1.92 TB", 1788),
        ("drive", "Capacity", "3,84TB NVMe", 3576),
        ("drive", "Capacity (TB)", "15.36", 14_305),
        ("drive", "Capacity [GB]", "30 720", 28_610),
        ("drive", "Capacity (GB)", "7,680", 7153),
        ("drive", "Capacity (TB)", "7,680", 7153),
        ("drive", "Capacity (TB)", "1.920", 1788),
        ("drive", "Capacity (TB)", "960 GB", 894),
        ("drive", "Capacity", "960", 894),
        ("drive", "Capacity", "1.920", 1788),
        ("array", "Capacity", "40", 37_253),
        ("array", "Usable capacity TiB", "40", 40 * 1024),
    ],
)
def test_capacity_is_decimal_unless_its_unit_is_binary(kind, heading, cell, gib):
    assert only(f"Kind;{heading}", f"{kind};{cell}").size.capacity_gib == gib


@pytest.mark.parametrize(
    ("cells", "sockets", "cores", "gib"),
    [
        (";32;768", 2, 32, 768),
        (";15;1.5 TB", 1, 15, 1536),
        (";2x16;1,536", 2, 32, 1536),
        ("4;4 × 16;786432", 4, 64, 768),
        ("1 x Xeon 6526Y;16 cores;12 x 64 GB", 1, 16, 768),
        ("2.0;32;1.024 GB", 2, 32, 1024),
    ],
)
def test_sizes_of_a_server(cells, sockets, cores, gib):
    (server,) = read("Kind;CPUs;Cores;Memory", f"server;{cells}").product_list.products

    assert server.size.key == ("server", sockets, cores, gib * GIB)


@pytest.mark.parametrize(
    ("title", "currency"),
    [("Buy prices Q1 (NZD, excl. GST)", "NZD"), ("Prices in SEK", "SEK"), ("HPE list, USD", "USD"), ("HPE list", "")],
)
def test_the_currency_may_stand_anywhere_in_the_title(title, currency):
    price_file = read(title, "Kind;CPUs;Cores;Memory;Price", "server;2;32;512;18000")

    assert price_file.product_list.products[0].currency == currency


@pytest.mark.parametrize(
    ("name", "sockets", "is_assumed"),
    [
        ("R660, 1x16 cores, 256 GB", 1, False),
        ("DL325 1 × AMD EPYC 9124", 1, False),
        ("SR860 4-socket", 4, False),
        ("R760, 8 x 32 GB, 4x 25GbE", 2, True),
    ],
)
def test_the_cpus_come_from_the_name_or_are_said_to_be_assumed(name, sockets, is_assumed):
    price_file = read("Kind;Name;Cores;Memory", f"server;{name};16;256")

    assert price_file.product_list.products[0].size.sockets == sockets
    assert ["two are assumed" in str(problem) for problem in price_file.problems] == [True] * is_assumed


@pytest.mark.parametrize(
    ("row", "mbit"),
    [("switch;48;100", 100_000), ("switch;48;", 0), ("switch;48;10/25 GbE", 25_000), ("circuit;;500 Mbps", 500)],
)
def test_speeds(row, mbit):
    assert only("Kind;Ports;Speed", row).size.rate_mbit == mbit


@pytest.mark.parametrize(
    ("cells", "once", "yearly", "currency"),
    [
        ("18 000 Kč;;", 18_000, None, "CZK"),
        ("€18,000;;", 18_000, None, "EUR"),
        ("1.234,50;0;eur", 1234.5, 0, "EUR"),
        ("98.000 kr.;kr. 900;DKK", 98_000, 900, "DKK"),
        ("$900;;CAD", 900, None, "CAD"),
        ("900/month;;", None, 10_800, ""),
        ("500;900 PER MONTH;", 500, 10_800, ""),
        ("on request;-;", None, None, ""),
        ("POA;included;", None, 0, ""),
    ],
)
def test_prices(cells, once, yearly, currency):
    product = only("Kind;Capacity;Price;Per year;Currency", f"drive;1.92 TB;{cells}")
    assert (product.price.once, product.price.yearly, product.currency) == (once, yearly, currency)


@pytest.mark.parametrize(
    "lines",
    [
        ("Kind;Capacity;Price (CZK);PER YEAR", "drive;1.92;900;120"),
        ("Prices in CZK", "Kind;Capacity;Price;Per month", "drive;1.92;900;10"),
        ("Kind;Capacity;Price;Support per year", ";TB;Kč;Kč", "drive;1.92;900;120"),
    ],
)
def test_the_currency_may_stand_above_the_prices(lines):
    product = only(*lines)
    assert (product.price, product.currency) == (Price(once=900.0, yearly=120.0), "CZK")


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("cable;X;;;;2;;1", "“cable” is not a kind"),
        (";X;;32;;;;1", "its kind is missing"),
        (";X;;32;768;;;1", "only its description suggests “Kind: server"),
        ("server;X;;32;;;;1", "its memory is missing"),
        ("server;X;4;30;768;;;1", "cannot be divided equally"),
        ("server;X;2;2000;768;;;1", "beyond what a design can have"),
        ("array;X;;;;1,500 TB;;1", "“1,500 TB” under “Capacity” can be read in two ways"),
        ("array;X;;;;12 x 7.68 TB;;1", "is not a value such as 40 TB"),
        ("drive;X;;;;1.92;;-5", "“-5” under “Price”"),
        ("drive;X;;;;1.92;;18k", "“18k” under “Price”"),
        ("drive;X;;;;1.92;;900 12", "“900 12” under “Price”"),
        ("drive;X;;;;1.92;;#REF!", "“#REF!” under “Price”"),
        ("drive;X;;;;1.92;;€5 USD", "several currencies: EUR and USD"),
        ("drive;X;;;;1.92;;18;000", "more cells than there are headings"),
        ("licence;Windows Server Datacenter 3-core;;;;;;1", "an even number of cores"),
        ("circuit;Wave, per month;;;;;10 Gbit/s;900", "only its description suggests “Period: per month"),
    ],
)
def test_an_unreadable_row_is_named_and_the_rest_loads(row, expected):
    price_file = read("Title", "Kind;Name;CPUs;Cores;Memory;Capacity;Speed;Price", "", row, "licence;WS Standard")
    problem = price_file.problems[-1]
    assert str(problem).startswith(f"Row 4 ({row.split(';')[1]}) is left out: ")
    assert expected in str(problem)
    assert [product.size.key for product in price_file.product_list.products] == [("licence", 2)]


def test_three_digits_after_the_files_decimal_mark_are_not_taken_for_thousands():
    price_file = read("Kind,Capacity,Price", "drive,1.92,790.50", "drive,3.84,112.125")
    assert "can be read in two ways" in str(price_file.problems[0])


@pytest.mark.parametrize("row", ['"drive,B,,3.84,2', 'drive,"B,,3.84,2'])
def test_rows_that_a_stray_quotation_mark_swallows_are_not_lost_silently(row):
    price_file = read("Kind,Name,Part number,Capacity,Price", "drive,A,,1.92,1", row, "drive,C,,7.68,3")
    assert "stray quotation mark" in str(price_file.problems[0])


def test_a_price_column_that_is_not_understood_is_named():
    price_file = read("Kind;Capacity;Cena (tis. Kč)", "drive;1.92;18")
    assert "“Cena (tis. Kč)” is left out" in str(price_file.problems[0])
    assert not price_file.product_list.products[0].is_priced


def test_a_workbooks_numbers_formats_and_sheets():
    headings = ("Kind", "Part number", "Capacity", "Price")
    price_file = workbook(
        [headings, ("drive", 12345.0, 1.92, 112.125), ("drive", 123, 3.84, 9000), ("drive", "old", 7.68, 1)],
        {"B3": "00000", "D2": "_-* #,##0\\ _K_č_-", "D3": "#,##0\\ [$Kč-405]"},
        struck=["A4"],
        Notes=[("Valid until March",)],
        Arrays=[headings, ("array", "A", 40, 1)],
    )
    facts = [(row.part_number, row.price.once, row.currency) for row in price_file.product_list.products]
    assert facts == [("12345", 112.125, ""), ("00123", 9000, "CZK")]
    assert list(map(str, price_file.problems)) == [
        "The sheet “Arrays” is left out. The window can load several.",
        "Row 4 (old) is left out: it is struck through.",
    ]


@pytest.mark.every_case
def test_5000_rows_load_and_more_are_refused():
    assert len(read("Kind;Ports", *["switch;24"] * 5000).product_list.products) == 5000
    with pytest.raises(DesignerError, match="5,000 rows"):
        read("Kind;Ports", *["switch;24"] * 5001)
    with pytest.raises(DesignerError, match="5,000 rows"):
        workbook([("Kind", "Ports"), *[("switch", 24)] * 5100])


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        (b"", "no column “Kind”"),
        (b"Name,Price\nX,1", "no column “Kind”"),
        (b"\x89PNG\x00\x01\x02", "no column “Kind”"),
        (b"PK\x03\x04 cut off", "damaged"),
        (b"Kind,Price\n", "no row that can be used"),
    ],
)
def test_an_unusable_file_is_refused_with_its_cause(data, expected):
    with pytest.raises(DesignerError, match=expected):
        read_price_file(Contents("list.csv", data))


def test_a_list_without_a_readable_row_gives_the_first_cause():
    assert "Row 2 (server) is left out: its number of cores is missing." in cause("Kind;Price", "server;1")


def test_an_answer_is_known_by_its_keys():
    price_file = read(
        "Kind;Price;Per year;Currency;Quantity;Quotation key",
        "witness;0;120;EUR;1;witness/cloud",
        "switch;;;EUR;4;switch/24/",
        "witness;5;120;EUR;1;witness/cloud",
        "Delivery;300;;EUR;1;",
        "Purchase;;;;4000;",
    )
    [part] = price_file.quotation.parts
    assert price_file.product_list is None
    assert (part.key, part.price, part.currency) == ("witness/cloud", Price(once=0.0, yearly=120.0), "EUR")
    assert [str(problem).partition(": ")[2] for problem in price_file.problems] == [
        "an earlier row has another price for the same part.",
        "it has no quotation key; enter it under other costs.",
    ]


def test_a_title_can_name_every_currency_that_has_an_assumed_exchange_rate():
    assert {"EUR", *shipped_exchange_rates()} == USUAL_CURRENCIES


@pytest.mark.parametrize("heading", ["NBD support per year", "SLA per year"])
def test_an_abbreviation_in_a_heading_is_no_currency(heading):
    product = only(f"Kind,Cores,CPUs,Memory,Price,{heading}", "server,32,2,512 GB,18000,1800")

    assert (product.currency, product.price) == ("", Price(once=18_000.0, yearly=1800.0))


def test_an_unusual_currency_is_read_from_a_heading():
    assert only("Kind,Capacity,Price (ISK)", "drive,3.84 TB,200000").currency == "ISK"


def test_babel_knows_every_currency():
    assert USUAL_CURRENCIES <= ISO_CODES <= list_currencies()
    assert set(get_territory_currencies("IS")) | set(get_territory_currencies("TR")) <= ISO_CODES
