"""The further cases of the rules on switches, and how the older rules read a design with them."""

from copy import replace

import pytest

from designer.analysis.run import analyse
from designer.editing.fixes import fix_for
from designer.infrastructure.storage.racks import rack_links
from designer.model.era import Era
from designer.model.link import NetworkRole, Rdma, SanProtocol
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.switch import NetworkLayout, Port, Teaming
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.network.san import iscsi_misfit
from designer.planning.storage_choice import StorageChoice
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.network_designs import (
    NETWORK_CASES,
    cabled,
    network,
    racks,
    routes,
    separate,
    stretch,
    switch,
    teamed,
    with_port,
)
from tests.support.switched import on_iscsi, switched


def fix(design, rule):
    (finding,) = found(design, rule)
    return fix_for(Project(designs=(design,)), design.id, rule, finding.subjects)


def untagged_roce():
    return network(changed_all(cabled(), "switches", pfc=True), rdma=Rdma.ROCE, vlan=None)


def nine_teamed_ports():
    return changed(cabled(), "nodes", "p2", ports=tuple(Port(name=f"NIC{at}") for at in range(9)))


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("era", Era)
@pytest.mark.parametrize("layout", NetworkLayout)
def test_a_generated_layout_breaks_no_network_rule(layout, era):
    assert not {finding.rule for finding in analyse(cabled(layout, era))} & {*NETWORK_CASES, "QU14", "MG03", "MG04"}


def test_a_design_without_switches_gets_only_the_offer():
    design = changed_all(cabled(None), "networks", gateway=True, vlan=5, subnet="10.0.0.0/24", rdma=Rdma.ROCE)

    assert {finding.rule for finding in analyse(design)} & set(NETWORK_CASES) == {"NE05"}


@pytest.mark.parametrize(
    ("rule", "design", "severity", "is_fixable"),
    [
        ("NE06", lambda: with_port(cabled(), 1, card=1), "warning", False),
        ("NE07", lambda: with_port(separate(), 1, teamed=False), "warning", False),
        ("NE07", lambda: with_port(separate(), 1, switch=None), "warning", True),
        ("NE08", lambda: with_port(with_port(cabled(), 1, switch=None), 1, "p1", switch=None), "warning", True),
        ("NE12", nine_teamed_ports, "error", False),
        ("NE13", lambda: teamed(Teaming.SET, Era.W2012R2), "error", True),
        ("NE14", untagged_roce, "warning", True),
        ("NE15", lambda: network(network(rdma=Rdma.ROCE), "net-heartbeat", rdma=Rdma.IWARP), "warning", False),
        ("NE18", lambda: network(network(vlan=None), "net-client", vlan=None), "warning", True),
        ("NE18", lambda: network(network(subnet="10.0.0.0/16"), "net-client", subnet="10.0.9.0/24"), "warning", False),
    ],
)
def test_further_faults_and_their_fixes(rule, design, severity, is_fixable):
    broken = design()

    command = fix(broken, rule)

    assert [finding.severity for finding in found(broken, rule)] == [severity]
    assert (command is not None) is is_fixable
    assert command is None or not found(command.apply(Project(designs=(broken,))).designs[0], rule)


def test_untagged_networks_on_different_ports_do_not_conflict():
    assert not found(network(network(separate(), vlan=None), "net-client", vlan=None), "NE18")


def test_vms_keep_their_addresses_by_their_own_network():
    assert found(network(network_id="net-vms", stretched=False), "MG07")[0].subjects == ("net-vms",)
    assert not found(network(network_id="net-client", stretched=False), "MG07")


def test_live_migration_must_not_share_the_network_of_the_vms():
    assert found(network(roles=(NetworkRole.LIVE_MIGRATION, NetworkRole.VM)), "MG04")


def test_a_route_with_only_vm_traffic_is_no_second_heartbeat_path():
    design = cabled()

    assert found(changed(design, "network_links", design.network_links[1].id, networks=("net-vms",)), "QU14")


def test_one_team_over_two_routes_is_no_single_heartbeat_path():
    assert not found(routes(networks=("net-client",)), "QU14")


def test_replication_beside_one_of_two_routes_is_not_cut_with_the_lan():
    design = changed_all(cabled(era=Era.W2008R2SP1), "replication_links", route="A")

    assert not found(design, "CL20")
    assert found(changed_all(design, "network_links", route="A"), "CL20")


def test_only_routes_with_a_storage_network_count_as_bandwidth_between_the_racks():
    design = racks(50_000)
    first, second = design.network_links[:2]

    links = rack_links(changed(design, "network_links", second.id, networks=("net-client",)))

    assert [link.id for link in links] == [first.id]


@pytest.mark.parametrize("node", ["p1", "p2"])
@pytest.mark.parametrize("make", [cabled, separate], ids=["a single switch", "a lopsided team"])
def test_of_two_nodes_the_one_with_less_redundancy_is_cabled_differently(make, node):
    (finding,) = found(with_port(make(), 1, node, switch="switch-p-a"), "NE11")
    assert finding.subjects == (node,)


@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch"])
def test_replication_or_storage_ports_on_one_switch_are_a_warning(product):
    design = switched(product, NetworkLayout.SEPARATE_STORAGE)
    for node in design.nodes:
        design = with_port(design, 3, node.id, switch=node.ports[0].switch)

    assert [finding.subjects for finding in found(design, "NE21")] == [
        ("p1", "p2", "switch-p-a"),
        ("s1", "s2", "switch-s-a"),
    ]


def test_a_storage_port_without_a_cable_does_not_end_on_a_switch():
    design = with_port(switched("storage-replica", NetworkLayout.SEPARATE_STORAGE), 3, "p1", switch=None)

    assert [finding.rule for rule in ("NE08", "NE21") for finding in found(design, rule)] == ["NE08"]


@pytest.mark.parametrize(
    ("mtu", "severities"), [(8999, ["error"]), (9000, ["warning"]), (9021, ["warning"]), (9022, [])]
)
def test_a_switch_needs_22_bytes_above_a_jumbo_mtu(mtu, severities):
    """14 bytes of header, 4 of VLAN tag and 4 of checksum."""
    assert [finding.severity for finding in found(switch(mtu=mtu), "NE16")] == severities


def test_standard_frames_need_no_headroom():
    assert not found(changed_all(changed_all(cabled(), "switches", mtu=1500), "networks", mtu=1500), "NE16")


def test_a_single_gateway_belongs_on_the_management_network():
    design = network(network(gateway=True), "net-client", gateway=False)

    assert [finding.subjects for finding in found(design, "NE17")] == [("net-migration", "net-client")]
    assert fix(design, "NE17") is not None


def test_a_routed_network_needs_a_link_or_a_gateway():
    kept = tuple(key for key in stretch().network_links[0].networks if key not in {"net-client", "net-migration"})

    (finding,) = found(changed_all(stretch(), "network_links", networks=kept), "NE19")

    assert finding.subjects == ("net-migration", "link-lan", "link-lan-b")


def test_an_address_must_be_in_the_subnet_of_its_own_site():
    design = network(stretch(), subnet="10.0.30.0/24", secondary_subnet="10.1.30.0/24")

    def addressed(address):
        nics = (
            nic.evolve(address=address) if nic.network == "net-migration" else nic for nic in design.node("s1").nics
        )
        return changed(design, "nodes", "s1", nics=tuple(nics))

    assert found(addressed("10.0.30.11"), "NE04")
    assert not found(addressed("10.1.30.11"), "NE04")


def test_replication_is_judged_on_the_routes_that_carry_it():
    """Four volumes of 200 MiB/s write 6.7 Gbit/s, and the routes have 2."""
    design = changed_all(stretch(), "luns", write_mib_s=800 / len(stretch().luns), peak_write_mib_s=800)

    assert not found(changed_all(stretch(), "network_links", rtt_us=5000), "ST13")
    assert found(changed_all(stretch(), "network_links", rtt_us=20_000), "ST13")
    assert [finding.severity for finding in found(changed_all(design, "network_links", rate_mbit=1000), "ST16")] == [
        "error"
    ]


def test_a_latency_that_the_routes_overrule_is_reported():
    (finding,) = found(changed_all(stretch(), "replication_links", rtt_us=20_000), "ST50")
    assert finding.subjects == ("link-replication",)


@pytest.mark.slow
@pytest.mark.parametrize("san", SanProtocol)
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_a_layout_brings_no_warning_of_its_own(product, san):
    plain = Blueprint(2, 2, WitnessPlace.THIRD, vms=2, era=Era.W2025, storage=StorageChoice(product))
    san = SanProtocol.FC if iscsi_misfit(product) else san

    def warnings(blueprint):
        return {finding.rule for finding in analyse(build(blueprint)) if finding.severity != "info"}

    without_layout = warnings(plain)
    for layout in NetworkLayout:
        assert warnings(replace(plain, network=layout, san=san)) <= without_layout


def test_host_paths_to_the_far_array_need_bandwidth_too():
    """100 MiB/s of writes need 1.3 Gbit/s. With 70 % reads, the hosts of a site without its array need 4.2."""
    design = on_iscsi()
    design = changed_all(design, "luns", write_mib_s=100 / len(design.luns), peak_write_mib_s=100 / len(design.luns))

    assert not found(changed_all(design, "network_links", rate_mbit=2500), "ST16")
    (finding,) = found(changed_all(design, "network_links", rate_mbit=2000), "ST16")
    assert "array failure" in str(finding.message)
