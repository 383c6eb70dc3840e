"""The low-level design has what an engineer needs to cable the cluster, address it and zone its SAN."""

from types import SimpleNamespace

import pytest

from designer.analysis.caveats import caveats
from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH, msg
from designer.costs.parts import parts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.design import Design
from designer.model.storage.catalogue import OFFERED
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.switch_ports import number_ranges
from designer.report.content import Section, Table, walk
from designer.report.evidence import analysed
from designer.report.row_grouping import with_numbered_ranges
from designer.report.sections.hld.networks import networks_section
from designer.report.sections.inventory.addresses import addresses_section
from designer.report.sections.inventory.materials import materials_section
from designer.report.sections.lld.cabling import cable_list, cabling_section
from designer.report.sections.lld.hosts import host_networking_section
from designer.report.sections.lld.san import san_sections
from designer.report.sections.lld.volumes import volume_layout
from designer.runbook.assemble import assemble as assemble_runbook
from tests.support.plain_texts import cells_of, plain, prose_of
from tests.support.product_designs import design_on
from tests.support.storage_designs import on_storage
from tests.support.switched import on_iscsi, switched


def cluster(product: str, nodes: int = 2, layout: NetworkLayout = NetworkLayout.CONVERGED) -> Design:
    return on_storage(product, nodes, nodes, WitnessPlace.NONE, vms=6, network=layout)


def rows(caption: str, *blocks: Section | Table) -> list[list[str]]:
    table = next(block for block in walk(blocks) if isinstance(block, Table) and str(block.caption) == caption)
    lines = [row for row in table.rows if isinstance(row, tuple)]
    return [cells_of(row) for row in lines]


@pytest.mark.parametrize(
    ("numbers", "text"),
    [((4,), "4"), ((1, 2, 3, 7), "1–3, 7"), ((1, 3, 5), "1, 3, 5"), (range(2, 33, 2), "2, 4, …, 32")],
)
def test_port_numbers_are_written_as_ranges(numbers, text):
    assert number_ranges(numbers) == text


@pytest.mark.every_case
def test_a_large_cable_schedule_is_a_few_series_in_print_and_complete_in_excel():
    design = cluster("activecluster", 16)
    printed = rows("Cable schedule", cabling_section(design))

    assert printed[0] == ["1, 3, …, 31", "P1 … P16", "NIC1", "Switch P-A", "1–16", "25 Gbit/s", "Team"]
    # Arrays have 2 management, 4 host and 4 replication ports; then 4 peer cables, 2 routes, 4 uplinks and 2 ISLs.
    others = 2 * (2 + 4 + 4) + 4 + 2 + 4 + 2
    assert ["143, 145", "Array P", "C1.P1, C2.P1", "FC P-A", "17, 18", "32 Gbit/s", "Host paths, fabric A"] in printed
    # The nodes are a series on each of 8 switches. The arrays' 16 FC ports and the 4 peer cables are printed in pairs.
    assert len(printed) == 8 + others - (16 + 4) // 2
    assert len(cable_list(design).rows) == 32 * (2 + 2) + others
    assert len(rows("SAN zones", *san_sections(design))) == 2 * 2 + 4  # and one for each replication port of Array P


def test_a_long_run_of_numbered_names_is_a_range_that_ends_at_a_gap():
    names = ", ".join(f"LUN-{number:02d}" for number in (*range(1, 121), 122, 123))

    assert plain(with_numbered_ranges(msg("{names}", names=names))) == "LUN-01 … LUN-120, LUN-122, LUN-123"


@pytest.mark.every_case
def test_a_node_that_is_cabled_differently_leaves_the_series():
    design = cluster("activecluster", 16)
    odd = design.nodes[7].evolve(ports=tuple(port.evolve(rate_mbit=10_000) for port in design.nodes[7].ports))
    design = design.evolve(nodes=(*design.nodes[:7], odd, *design.nodes[8:]))

    assert rows("Cable schedule", cabling_section(design))[0][1:5:3] == ["P1 … P7, P9 … P16", "1–7, 9–16"]


@pytest.mark.every_case
def test_consecutive_proposed_addresses_are_a_range_for_each_site():
    section = addresses_section(SimpleNamespace(design=cluster("activecluster", 16)))

    assert [row[:2] for row in rows("Server addresses (proposed)", section)] == [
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
    assert {row[3]: row[6] for row in ports if row[2] == "Servers"} == {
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
    assert "recommends the policy Round Robin." in prose_of(*san_sections(cluster("activecluster")))
    assert "the vendor's guide decides" in prose_of(*san_sections(cluster("storage-replica")))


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
        "C:\\ClusterStorage\\*",
    ]


@pytest.mark.every_case
def test_the_networks_chapter_says_what_is_designed():
    assert "are not part of this design" in prose_of(networks_section(design_on(OFFERED[0])))
    assert "Every server has a team of ports that spans two switches" in prose_of(
        networks_section(cluster("activecluster"))
    )


def test_a_switch_port_has_the_mtu_that_is_typed_on_the_switch():
    design = cluster("activecluster")
    ports = rows("Switch port configuration", cabling_section(design))

    assert max(network.mtu for network in design.networks) == 9000
    assert {row[5] for row in ports} == {"9216"}
    assert [row[3] for row in ports if row[2] == "Uplink"] == ["10, 100"]


def test_the_fabrics_of_two_sites_are_joined_and_the_arrays_zoned_to_each_other():
    design = cluster("activecluster")
    isls = [row[1:4:2] for row in rows("Cable schedule", cabling_section(design)) if row[-1].startswith("ISL")]

    assert isls == [["FC P-A", "FC S-A"], ["FC P-B", "FC S-B"]]
    assert ["z_Array_P_C1_R1", "A", "Array P: C1.R1", "Array S: C1.R1, C2.R1"] in rows(
        "SAN zones", *san_sections(design)
    )


def test_iscsi_has_portals_and_initiator_names_instead_of_zones():
    design = on_iscsi("storage-replica")
    sections = (*san_sections(design), cabling_section(design))

    assert rows("iSCSI portals (proposed)", *sections)[0] == [
        "Array P",
        "iSCSI A",
        "50",
        "10.0.50.0/24",
        "C1.P1: 10.0.50.201\nC2.P1: 10.0.50.202",
        "P1, P2",
    ]
    assert rows("iSCSI initiators", *sections)[2] == ["S1", "iqn.1991-05.com.microsoft:s1.<domain>", "Array S"]
    assert {row[-1] for row in rows("Paths from each server", *sections)} == {"4"}  # 2 controllers on 2 fabrics
    assert not any(word in prose_of(*sections) for word in ("WWPN", "zone", "HBA", "Fibre Channel"))


def test_every_gateway_has_a_holder_and_every_device_an_address():
    routed = addresses_section(SimpleNamespace(design=cluster("s2d-stretch", layout=NetworkLayout.SEPARATE_STORAGE)))
    holders = {row[0]: row[-1] for row in rows("VLANs and subnets", routed)}
    devices = rows("Addresses of the cluster and other devices", addresses_section(SimpleNamespace(design=switched())))

    assert [holders[name] for name in ("Management", "VMs", "Transit", "Storage A")] == [
        "switches",
        "core routers",
        "core routers",
        "–",
    ]
    assert [row[0] for row in devices] == ["HVCLUSTER", "Array P", "Array S", "File share witness", "Mediator"]
    assert len({row[-1] for row in devices}) == len(devices)


def test_one_table_has_the_prerequisites_of_the_bill_and_then_what_the_client_provides():
    needs = dict(rows("Prerequisites", networks_section(switched())))

    assert list(needs) == [
        "Bandwidth",
        "Circuits of “LAN A”",
        "Circuits of “LAN B”",
        "Circuits of “Replication”",
        "Latency (RTT)",
        "Cable routes",
        "Witness",
        "Mediator",
        "Paths to witness and mediator",
        "Uplinks",
        "Gateways",
        "Active Directory and DNS",
    ]
    assert "Management (VLAN 10) and VMs (VLAN 100)" in needs["Uplinks"]
    assert "9000 bytes" in needs["Circuits of “LAN A”"]


@pytest.mark.every_case
def test_only_the_stretched_pools_cite_the_guide_for_azure_stack_hci():
    assert "written for Azure Stack HCI" in prose_of(networks_section(cluster("s2d-stretch")))
    assert "Azure Stack HCI" not in prose_of(networks_section(cluster("storage-replica")))


def test_the_bill_names_what_can_be_ordered():
    design = on_iscsi("storage-replica", NetworkLayout.SEPARATE_STORAGE)
    bill = prose_of(materials_section(SimpleNamespace(design=design)))

    assert "2 × NIC 25 Gbit/s with 4 ports" in bill  # for six ports in use
    assert "Ethernet switch with 24 ports, 25 Gbit/s, 1 Gbit/s, MLAG" in bill
    assert "MLAG, VRRP" in prose_of(materials_section(SimpleNamespace(design=switched("s2d-stretch"))))
    assert "Datacenter, per two-core pack" in bill


@pytest.mark.slow
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-stretch"])
def test_the_runbook_has_the_tests_of_the_document(product):
    design = switched(product)
    planned = analysed(Assessment(design), ENGLISH, BundledRuler()).planned_tests

    trials = assemble_runbook(design).trials

    assert [(it.id, it.title, it.expected, it.limit) for it in trials] == [
        (it.id, it.step, it.expected, it.limit) for it in planned
    ]
    assert "link:link-lan+link:link-lan-b" in {test.event for test in planned}


def test_a_routed_pool_orders_rdma_and_keeps_the_addresses_of_its_vms():
    design = switched("s2d-stretch")

    assert "the NICs must support RDMA (RoCEv2) and DCB" in str(parts_of(design)[0].title)
    assert "RDMA" not in str(parts_of(switched("activecluster"))[0].title)
    assert "dns-update" not in {caveat.id for caveat in caveats(design)}


def test_the_model_of_a_switch_is_in_the_bill_and_the_cabling():
    design = cluster("storage-replica")
    first, *others = design.switches
    design = design.evolve(switches=(first.evolve(model="S5248F-ON"), *others))

    assert prose_of(materials_section(SimpleNamespace(design=design))).count(" ports, S5248F-ON") == 1
    assert [row[1] for row in rows("Switches", cabling_section(design))[:2]] == ["Ethernet, S5248F-ON", "Ethernet"]
