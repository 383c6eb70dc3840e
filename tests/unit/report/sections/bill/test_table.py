"""The bill reads like a quotation: lines that can be ordered, and figures that add up as they are printed."""

import pytest

from designer.costs.circuits import short_circuit_texts
from designer.costs.price_rows import price_rows
from designer.costs.short_names import short_names
from designer.model.array import DriveKind
from designer.model.prices import NamedCost, Price, PriceList
from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.report.content import GroupRow
from designer.report.sections.bill.table import bill_table
from tests.support.designs import changed_all
from tests.support.estates import estate
from tests.support.plain_texts import plain
from tests.support.price_lists import array, drive, product, server, with_list
from tests.support.prices import enter
from tests.support.runbook_designs import on_s2d

pytestmark = pytest.mark.every_case


def printed(project, *, in_detail=False):
    """The headings of the columns, and then the rows."""
    table = bill_table(project.designs[0], project.prices, None, "", in_detail=in_detail)
    rows = [[plain(row)] if isinstance(row, GroupRow) else list(map(plain, row)) for row in table.rows]
    return [[plain(column.title) for column in table.columns], *rows]


def pool(*rows):
    """Four servers with four drives each."""
    listed = server(24, 384, 18_000, 1500, name="Model", number="SRV"), drive(7153, 2000.5, name="SSD")
    return with_list(Project(designs=(estate("s2d-stretch", (2, 2), 8),)), *listed, *rows)


def test_a_server_and_its_drives_are_lines_of_their_own_and_the_sums_keep_the_year_apart():
    head, heading, servers, drives, *_, sums, total = printed(pool())

    assert head == ["Item", "Part number", "Quantity", "Unit price", "Purchase", "Each year"]
    assert heading == ["Servers"]
    assert servers[0].startswith("Model\nServer with")
    assert "SSD" not in servers[0]
    assert servers[1:] == ["SRV", "4", "18,000", "72,000", "6,000"]
    assert drives == ["SSD\n4 in each server", "NV-7153", "16", "2,000.50", "32,008", "–"]
    assert sums == ["Total of the priced items", "", "", "", "104,008 EUR", "6,000 EUR"]
    assert total == ["Total of the priced items over 5 years: 134,008 EUR"]


def test_drives_that_only_some_servers_have_name_them():
    design = on_s2d(3, 2)
    nodes = [node.evolve(drives=6 if node.name.startswith("P") else 4) for node in design.nodes]

    lines = [row[0] for row in printed(Project(designs=(design.evolve(nodes=tuple(nodes)),)))]

    remarks = [line.split("\n")[-1] for line in lines if "in each" in line]
    assert remarks == ["6 in each of P1, P2, and P3", "4 in each of S1 and S2"]


def test_a_typed_price_of_the_server_includes_its_drives():
    _, _, servers, drives, *_, sums, _ = printed(enter(pool(), "server", 25_000))

    assert servers[-2:] == ["100,000", "6,000"]
    assert drives[-4:] == ["16", "–", "included", "–"]
    assert sums[-2:] == ["100,000 EUR", "6,000 EUR"]


def test_a_rented_item_has_a_unit_price_and_a_larger_product_is_not_stated_as_the_need():
    design = estate("storage-replica", (2, 2), 8, distance_km=30)
    circuit = product(
        ProductKind.CIRCUIT, 0, 11_400, name="Wave", number="WAN", rate_mbit=design.network_links[0].rate_mbit
    )
    project = Project(designs=(design,))

    rows = {row[1]: row for row in printed(with_list(project, circuit, array(90_000, 42_000))) if len(row) > 1}

    assert rows["WAN"][2:] == ["2", "11,400 a year", "0", "22,800"]
    assert "processors, 90,000 GiB usable" in rows["AR-90000"][0]


def test_beside_the_architects_items_the_bill_neither_repeats_cables_nor_denies_transceivers():
    design = estate("storage-replica", (2, 2), 8, network=NetworkLayout.CONVERGED)
    own = PriceList(named_costs=(NamedCost(name="DAC and SFP", count=40, price=Price(once=55)),))

    [*_, (medium, _, count)] = (
        row for row in printed(Project(designs=(design,)), in_detail=True) if row[0].startswith("Cable: ")
    )
    note = plain(bill_table(design, own, None, "", in_detail=True).note)

    assert not any("Cable" in row[0] for row in printed(Project(designs=(design,), prices=own), in_detail=True))
    assert f"{count} × {medium.removeprefix('Cable: ')}" in note
    assert "out-of-band management cost extra unless the bill of materials lists them" in note


def test_without_a_list_or_prices_the_bill_has_only_quantities():
    assert printed(Project(designs=(estate("s2d-stretch", (2, 2), 8),)))[0] == ["Item", "Quantity"]


def test_licences_are_counted_in_the_packs_of_the_list():
    pack = product(ProductKind.LICENCE, 5000, name="Windows Server Datacenter 16-core", number="DC16", cores=16)

    # 4 × 24 cores are 6 packs.
    assert ["Windows Server Datacenter 16-core", "DC16", "6", "5,000", "30,000", "–"] in printed(pool(pack))


@pytest.mark.parametrize("in_detail", [False, True])
@pytest.mark.parametrize("storage", ["active-active", "hyper-v-replica"])
def test_the_printed_columns_add_up(storage, in_detail):
    project = Project(designs=(estate(storage, (2, 1), 8),))
    for number, row in enumerate(price_rows(project), start=1):
        project = enter(project, row.kind, 1000 * number + 0.25, 10 * number)

    *lines, sums = [row for row in printed(project, in_detail=in_detail)[1:] if len(row) > 1]

    for column in (-2, -1):
        amounts = [float(line[column].replace(",", "")) for line in lines if line[column] not in {"–", "included"}]
        assert sum(amounts) == float(sums[column].removesuffix(" EUR").replace(",", ""))


def test_the_table_of_prices_counts_the_circuits_as_the_overview_does():
    project = Project(designs=(estate("active-active", (2, 2), 8),))
    [ordered] = [text for text in map(plain, short_circuit_texts(project.designs[0])) if text.endswith(" FC")]

    names = map(plain, short_names(price_rows(project), ["2+2"]))

    assert ordered.startswith("2 × ")
    assert any(name.startswith(f"Replication link, {ordered.removesuffix(' FC')}") for name in names)


def test_the_high_level_bill_leaves_the_cables_to_the_low_level_one():
    design = estate("storage-replica", (2, 2), 8, network=NetworkLayout.CONVERGED)
    project = Project(designs=(design,))

    assert ["Cables"] in printed(project, in_detail=True)
    assert ["Cables"] not in printed(project)
    assert "low-level design" in plain(bill_table(design, project.prices, None, "", in_detail=False).note)


@pytest.mark.parametrize("in_detail", [False, True])
@pytest.mark.parametrize(
    ("product", "fields", "drives"),
    [
        ("storage-replica", {}, ["all-flash (SSD)"]),
        ("storage-replica", {"drive_kind": DriveKind.HARD_DISKS}, ["hard disks", "with flash for the logs"]),
        ("activecluster", {"drive_kind": DriveKind.HARD_DISKS}, ["hard disks"]),
        ("storage-replica", {"owned": True}, []),
    ],
)
def test_an_array_has_flash_unless_the_architect_chooses_or_the_client_owns_it(product, fields, drives, in_detail):
    design = changed_all(estate(product, (2, 2), 2), "arrays", **fields)

    (title,) = (row[0] for row in printed(Project(designs=(design,)), in_detail=in_detail) if "processors" in row[0])

    assert [words for words in ("all-flash (SSD)", "hard disks", "with flash for the logs") if words in title] == drives
