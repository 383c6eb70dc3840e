"""Rows of a price list that are stored, but not used until the architect confirms them."""

import pytest

from designer.importing.parsing.contents import Contents
from designer.importing.price_list.list_reading import earlier_corrections, read_tables
from designer.importing.price_list.reading import price_file_of, read_price_file
from designer.importing.price_list.sheet import price_tables
from designer.model.list_corrections import CorrectedCell, CorrectedRow, ListColumn, ListCorrections
from designer.model.prices import PriceList, ProductList
from designer.model.project import Project
from designer.report.issued import content_fingerprint
from tests.support.price_lists import array, list_of

HEADINGS = "Kind;Name;CPUs;Cores;Memory;Capacity;Ports;Speed"


def by_command(*lines, earlier=None):
    return read_price_file(Contents("list.csv", "\n".join(lines).encode()), earlier=earlier)


def in_window(*lines, earlier=None):
    tables = price_tables(Contents("list.csv", "\n".join(lines).encode()))
    return read_tables(tables, earlier_corrections(tables, earlier), takes_proposals=True)


def loaded(reading):
    return price_file_of(reading, reading.confirmed()).product_list


def with_typed(reading, column, text):
    return reading.corrected(reading.corrections.with_rows([reading.rows[0].corrected({column: text})]))


@pytest.mark.parametrize(
    ("row", "reason"),
    [
        ("array;X;;;;32 GB", "“32 GB” under “Capacity” is outside the range that we assume for the kind “Array”, 1"),
        ("repository;X;;;;900 GB", "outside the range"),
        ("drive;X;;;;32 GB", "outside the range"),
        ("drive;X;;;;960 TB", "outside the range"),
        ("drive;X;;;;0.01", "outside the range"),
        ("server;X;2;32;768 MB", "“768 MB” under “Memory” is outside"),
        ("server;X;32;64;768", "“32” under “CPUs” is outside"),
        ("server;X;1;1;768", "“1” under “Cores” is outside"),
        ("server;X;2x Xeon 16C;16;512", "“16” under “Cores” contradicts “2x Xeon 16C” beside it"),
        ("server;X;2 × 16C;16;512", "“16” under “Cores” contradicts “2 × 16C” beside it"),
        ("server;X;2x EPYC 9354 (32 cores);32;512", "“32” under “Cores” contradicts"),
        ("server;X;2x Xeon 16C;2x24;512", "“2x24” under “Cores” contradicts"),
        ("switch;X;;;;;2;25", "“2” under “Ports” is outside"),
        ("switch;X;;;;;24;25 Mbit/s", "“25 Mbit/s” under “Speed” is outside"),
        ("circuit;X;;;;;;1 Mbit/s", "outside the range"),
        ("licence;Windows Server Standard;;2022", "outside the range"),
        ("drive;X;;;;120", "“120” under “Capacity” has no unit, and may be in GB or in TB"),
        ("drive;X;;;;32", "has no unit"),
        ("drive;X;;;;146.8", "has no unit"),
        ("array;X;;;;8000", "has no unit"),
        ("server;X;1;4;6", "has no unit"),
        ("circuit;X;;;;;;100", "may be in Mbit/s or in Gbit/s"),
        ("server;X;1;2x16;768", "“1” under “CPUs” contradicts “2x16” beside it"),
        ("server;R660 2 × 16C;2;16;768", "“16” under “Cores” contradicts its description, which gives 32"),
        ("server;2x Xeon 6526Y 16C;2;16;768", "which gives 32"),
        ("server;2x Xeon 6526Y 16C;1;32;768", "“1” under “CPUs” contradicts its description, which gives 2"),
        ("server;Xeon 16C;2;48;768", "which gives 32"),
        ("server;R660, 512 GB RAM;2;32;768", "which gives 512 GB"),
        ("drive;NVMe 3.84 TB;;;;7.68", "which gives 3.84 TB"),
        ("array;Flash, 100 TB usable;;;;10", "which gives 100 TB"),
        ("switch;48x1G + 4x10G;;;;;48;25", "which gives 1 Gbit/s"),
        ("switch;24-port;;;;;48;25", "which gives 24"),
        ("circuit;Wave 1G;;;;;;10", "which gives 1 Gbit/s"),
        ("licence;Windows Server Datacenter 16-core;;2", "which gives 16"),
        ("switch;Fibre Channel, Ethernet management;;;;;24", "seems to be for Fibre Channel"),
        ("switch;SAN switch;;;;;24", "seems to be for Fibre Channel"),
        ("switch;X;;;;;24;32 Gbit/s", "seems to be for Fibre Channel"),
        ("FC switch;X;;;;;24;25 GbE", "seems to be for Ethernet"),
        ("FC switch;iSCSI switch;;;;;24", "seems to be for Ethernet"),
        ("storage;1.92TB SAS SSD;;;;1.92", "a single drive"),
        ("storage;12TB 7.2K HDD;;;;12", "a single drive"),
        ("storage;Expansion shelf;;;;46", "an accessory or a service"),
        ("drive;64GB RDIMM;;;;64 GB", "an accessory or a service"),
        ("server;Support for R660;2;32;512", "an accessory or a service"),
    ],
)
def test_a_doubtful_row_is_stored_and_named_but_not_used(row, reason):
    price_file = by_command(HEADINGS, row)

    assert (price_file.product_list.all_rows, len(price_file.product_list.held_back)) == ((), 1)
    [text] = map(str, price_file.held_back)
    assert text.startswith(f"Row 2 ({row.split(';')[1]}) is held back: ")
    assert reason in text


@pytest.mark.parametrize(
    "row",
    [
        "server;Entry server of 2010;1;2;4 GB",
        "server;2x Xeon X5650 6C 48GB RAM;2;12;48",
        "server;2x EPYC 9965 192C, up to 6TB RAM;2;384;3 TB",
        "server;Eight sockets;8;480;32 TB",
        "server;2x Xeon 6526Y (32 cores);2;32;32",
        "server;2x Xeon 6526Y, 16 cores;2;32;16384",
        "server;2-socket, up to 64 cores;1;16;256",
        "server;Xeon 16C, 2x Intel X710 adapter;1;16;256",
        "drive;X;;;;50 GB",
        "drive;X;;;;120 GB",
        "drive;SSD 73GB;;;;73",
        "drive;X;;;;30.72",
        "drive;X;;;;122.88",
        "drive;X;;;;245.76 TB",
        "drive;X;;;;25,600 GB",
        "drive;NVMe drive kit;;;;1.92",
        "array;FC, 15x146GB;;;;1.8",
        "array;All-flash NVMe 20 TB;;;;20",
        "array;NL-SAS 24 TB;;;;24",
        "array;SSD array;;;;7.68",
        "array;46TB raw;;;;32",
        "repository;Backup server 128GB RAM;;;;100",
        "switch;Catalyst 3750G;;;;;24;1000",
        "switch;Modular, 4x 100GbE uplinks;;;;;48;10",
        "switch;48x 10/25GbE or 32G FC;;;;;54;10",
        "switch;SAN switch, 10GbE iSCSI;;;;;24;10",
        "FC switch;24-port, 8 active;;;;;8;4",
        "circuit;Metro 100 Mbit/s;;;;;;100",
        "circuit;2 Gbit/s on a 10G port;;;;;;2",
    ],
)
def test_a_real_product_is_used(row):
    price_file = by_command(HEADINGS, row)

    assert (price_file.held_back, len(price_file.product_list.products)) == ((), 1)


def test_a_cells_own_unit_holds_against_its_heading_and_its_column():
    in_heading = by_command("Kind;Capacity (TB)", "drive;120 GB", "drive;960").product_list
    in_column = by_command("Kind;Capacity", "drive;960", "drive;3840", "drive;120 TB").product_list

    assert in_heading.products[0].size.capacity_gib == round(120e9 / 2**30)
    assert in_heading.held_back[0].product.size.capacity_gib == round(960e12 / 2**30)
    assert in_column.products[-1].size.capacity_gib == round(120e12 / 2**30)


@pytest.mark.parametrize(
    ("row", "numbers", "held_back"),
    [
        ("switch;{0};;;;;24;{0}", "100 1000 10000", ["100"]),
        ("switch;{0};;;;;24;{0}", "100 25 1000", []),
        ("array;{0};;;;{0}", "500 24000 48000", ["500"]),
        ("server;{0};1;4;{0}", "2 16 32", ["2"]),
        ("server;{0};1;4;{0}", "1.5 512 768", []),
        ("drive;{0};;;;{0}", "480 960 1.92", []),
    ],
)
def test_a_whole_number_is_not_given_a_larger_unit_than_its_column(row, numbers, held_back):
    product_list = by_command(HEADINGS, *map(row.format, numbers.split())).product_list

    assert [held.product.name for held in product_list.held_back] == held_back


@pytest.mark.parametrize(
    ("description", "reason"),
    [
        ("Dell 32GB DIMM", "out-of-range"),
        ("Dell PowerVault 1.92TB Read Intensive", "seems-drive"),
        ("HPE LTO-9 45TB cartridge", "only-maker"),
        ("DL380 6430 32-core 2P 512GB", "unclear-cores"),
        ("Two Xeon 24 cores, 768GB", "unclear-cores"),
        ("HPE MSA 2062 45TB", None),
        ("HPE array 45TB", None),
        ("Server 32 cores 512 GB", None),
        ("Xeon server, 32 cores, 512 GB", None),
    ],
)
def test_loading_does_not_confirm_a_doubtful_proposal(description, reason):
    lines = "Description;Price", f"{description};450"

    first = loaded(in_window(*lines))
    second = by_command(*lines, earlier=first).product_list

    assert [held.doubt.reason for held in first.held_back] == ([reason] if reason else [])
    assert (second.products, second.held_back) == (first.products, first.held_back)


@pytest.mark.parametrize("description", ["Rack server, 2 Xeon Gold 32C, 512GB RAM", "Xeon Gold 32-core 2P 512GB"])
def test_the_cores_of_a_cpu_wait_for_the_number_of_cpus(description):
    reading = in_window("Description;Price", f"{description};24000")

    [held] = loaded(reading).held_back
    [single] = loaded(with_typed(reading, ListColumn.CPUS, "1")).products

    assert (held.product.size.sockets, held.product.size.cores) == (2, 2 * 32)
    assert (single.size.sockets, single.size.cores) == (1, 32)


def test_a_correction_of_the_cores_of_one_cpu_still_holds():
    cell = CorrectedCell(read_as=ListColumn.CORES, text="128", replaces="32")
    corrections = ListCorrections(headings=("SKU", "Description"), rows=(CorrectedRow(key="S", cells=(cell,)),))

    reading = in_window("SKU;Description", "S;Xeon 32C 512GB", earlier=ProductList(corrections=corrections))

    assert loaded(reading).products[0].size.cores == 128


@pytest.mark.parametrize(
    ("row", "column", "text"),
    [
        ("drive;X;;;;120", ListColumn.CAPACITY, "120 GB"),
        ("server;2 × 16C;2;16;768", ListColumn.CORES, "48"),
        ("switch;FC;;;;;24", ListColumn.KIND, "fibre channel switch"),
        ("array;Module;;;;32 GB", ListColumn.KIND, "other"),
    ],
)
def test_a_correction_releases_the_row(row, column, text):
    product_list = loaded(with_typed(in_window(HEADINGS, row), column, text))

    assert (len(product_list.all_rows), product_list.held_back) == (1, ())


def test_a_confirmation_holds_while_the_row_keeps_its_size():
    headings = "Kind;SKU;Name;Capacity;Price"
    first = by_command(headings, "array;A;Small;600 GB;100", "array;B;Module;32 GB;5").product_list
    confirmed = first.with_confirmed(first.held_back[:1])

    second = by_command(headings, "array;A;Renamed;600 GB;200", "array;B;Module;32 GB;5", earlier=confirmed)
    third = by_command(headings, "array;A;Renamed;600 GB;300", earlier=second.product_list)
    resized = by_command(headings, "array;A;Renamed;60 GB;300", earlier=third.product_list)

    assert [row.part_number for row in second.product_list.products] == ["A"]
    assert third.product_list.products[0].price.once == 300
    assert resized.product_list.products == ()


def test_a_row_that_was_never_in_doubt_is_not_confirmed():
    first = by_command("Kind;SKU;Name;Cores;Memory", "server;S;R660;16;512").product_list

    assert by_command("Kind;SKU;Name;Cores;Memory", "server;S;R660 2x16C;16;512", earlier=first).held_back


def test_the_rows_of_an_older_list_count_as_confirmed_and_reloading_leaves_a_version_issued():
    older = list_of(array(30, 450, name="Module", number="M"))
    lines = "Kind;Name;SKU;Capacity;Price", "array;Module;M;32 GB;450", "drive;New;N;120;25"

    reloaded = by_command(*lines, earlier=older).product_list

    assert (reloaded.products, len(reloaded.held_back)) == (older.products, 1)
    fingerprints = {content_fingerprint(Project(prices=PriceList(product_list=rows))) for rows in (older, reloaded)}
    assert len(fingerprints) == 1


@pytest.mark.parametrize("cpus", ["2x Xeon 16C", "2x Xeon 6526Y", "2x Xeon, 32 cores", "2x Xeon up to 64 cores"])
def test_cores_that_agree_with_the_cell_of_the_cpus_are_used(cpus):
    (product,) = by_command(HEADINGS, f"server;X;{cpus};32;512").product_list.products

    assert (product.size.sockets, product.size.cores) == (2, 32)


def test_a_long_description_is_read_to_its_end_or_not_at_all():
    rows = (f"server;Rack server, {'many options, ' * count}512 GB RAM;2;32;768;;;;9000" for count in (40, 400))

    long, too_long = in_window(f"{HEADINGS};Price", *rows).rows

    assert long.is_held_back
    assert (too_long.product, "2,000 characters" in str(too_long.cause)) == (None, True)
