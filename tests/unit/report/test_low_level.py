"""The low-level design has what an engineer needs to cable the cluster, address it and zone its SAN."""

from types import SimpleNamespace

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, build
from designer.planning.network.switch_ports import number_ranges
from designer.planning.storage_choice import StorageChoice
from designer.report.content import Cell, Section, Table, texts_in, walk
from designer.report.sections.hld.networks import networks_section
from designer.report.sections.inventory.addresses import addresses_section
from designer.report.sections.lld.cabling import cabling_section
from designer.report.sections.lld.hosts import host_networking_section
from designer.report.sections.lld.san import san_sections
from designer.report.sections.lld.volumes import volume_layout
from tests.support.product_designs import design_on


def cluster(product: str, nodes: int = 2, layout: NetworkLayout = NetworkLayout.CONVERGED) -> Design:
    storage = StorageChoice(next(offered for offered in OFFERED if offered.id == product))
    return build(Blueprint(nodes, nodes, era=Era.W2025, storage=storage, network=layout))


def rows(caption: str, *blocks: Section | Table) -> list[list[str]]:
    table = next(block for block in walk(blocks) if isinstance(block, Table) and str(block.caption) == caption)
    return [[said(cell.text if isinstance(cell, Cell) else cell) for cell in row] for row in table.rows]


def said(text) -> str:
    return ENGLISH.render(text).replace("\u00a0", " ")


def prose(*sections: Section) -> str:
    return " ".join(map(said, texts_in(sections)))


@pytest.mark.parametrize(
    ("numbers", "text"),
    [((4,), "4"), ((1, 2, 3, 7), "1–3, 7"), ((1, 3, 5), "1, 3, 5"), (range(2, 33, 2), "2, 4, …, 32")],
)
def test_port_numbers_are_written_as_ranges(numbers, text):
    assert number_ranges(numbers) == text


def test_a_large_cable_schedule_is_a_few_series_in_print_and_complete_in_excel():
    design = cluster("activecluster", 16)
    printed = rows("Ethernet cable schedule", cabling_section(design))

    assert printed[0] == ["1, 3, …, 31", "P1 … P16", "NIC1", "Switch P-A", "1–16", "25 Gbit/s", "Team"]
    assert len(printed) == 4 + 4 + 2  # series, peer cables and routes
    assert len(rows("Ethernet cable schedule", cabling_section(design, compact=False))) == 32 * 2 + 4 + 2
    assert len(rows("SAN cable schedule", cabling_section(design, compact=False))) == 32 * 2 + 2 * 4
    assert len(rows("SAN zones", *san_sections(design))) == 2 * 2
    assert len(rows("SAN zones", *san_sections(design, compact=False))) == 32 * 2


def test_a_node_that_is_cabled_differently_leaves_the_series():
    design = cluster("activecluster", 16)
    odd = design.nodes[7].evolve(ports=tuple(port.evolve(rate_mbit=10_000) for port in design.nodes[7].ports))
    design = design.evolve(nodes=(*design.nodes[:7], odd, *design.nodes[8:]))

    assert rows("Ethernet cable schedule", cabling_section(design))[0][1:5:3] == ["P1 … P7, P9 … P16", "1–7, 9–16"]


def test_consecutive_proposed_addresses_are_a_range_for_each_site():
    section = addresses_section(SimpleNamespace(design=cluster("activecluster", 16)))

    assert [row[:2] for row in rows("Node addresses (proposed)", section)] == [
        ["P1 … P16", "10.0.10.11 – 10.0.10.26"],
        ["S1 … S16", "10.0.10.27 – 10.0.10.42"],
    ]


def test_roce_gets_microsofts_traffic_classes_and_pfc_on_the_storage_ports_only():
    design = cluster("s2d-campus", layout=NetworkLayout.SEPARATE_STORAGE)
    ports = rows("Switch port configuration", cabling_section(design))

    assert [row[1:] for row in rows("Traffic classes (QoS)", host_networking_section(design))] == [
        ["7", "1 %", "no"],
        ["3", "50 %", "yes"],
        ["0", "49 %", "no"],
    ]
    assert {row[3]: row[6] for row in ports if row[2] == "Nodes"} == {
        "10, 20, 30, 100": "no",
        "711": "yes",
        "712": "yes",
    }


def test_a_zone_has_one_initiator_and_only_the_local_array_with_storage_replica():
    assert rows("SAN zones", *san_sections(cluster("storage-replica")))[0] == [
        "z_P1_HBA1",
        "A",
        "P1: HBA1",
        "Array P: C1.P1, C2.P1",
    ]


def test_an_mpio_policy_is_named_only_where_the_vendor_publishes_one():
    assert "recommends the policy Round Robin." in prose(*san_sections(cluster("activecluster")))
    assert "the vendor's guide decides" in prose(*san_sections(cluster("storage-replica")))


def test_each_replicated_volume_has_a_log_of_its_own_at_each_site():
    layout = rows("Volume layout", volume_layout(cluster("storage-replica")))
    logs = [row[-1].split(", ") for row in layout if row[-1] != "–"]

    assert {len(pair) for pair in logs} == {2}
    assert sorted(log for pair in logs for log in pair) == sorted(row[0] for row in layout if row[-1] == "–")


@pytest.mark.parametrize(("gib", "unit"), [(6000, "4 KiB"), (20_000, "8 KiB"), (40_000, "16 KiB")])
def test_the_ntfs_allocation_unit_grows_with_the_volume(gib, unit):
    design = cluster("activecluster")
    lun = design.luns[0].evolve(r1=design.luns[0].r1.evolve(size_gib=gib))

    assert rows("Volume layout", volume_layout(design.evolve(luns=(lun, *design.luns[1:]))))[0][2:5] == [
        "NTFS",
        unit,
        f"C:\\ClusterStorage\\{lun.name}",
    ]


def test_the_networks_chapter_says_what_is_designed():
    assert "are not part of this design" in prose(networks_section(design_on(OFFERED[0])))
    assert "Every node has a team of ports that spans two switches" in prose(networks_section(cluster("activecluster")))
