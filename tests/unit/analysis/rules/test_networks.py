"""The further cases of the rules on switches, and how the older rules read a design with them."""

import pytest

from designer.analysis.figures.replication_link import rack_links
from designer.analysis.run import analyse
from designer.editing.fixes import fix_for
from designer.model.era import Era
from designer.model.link import NetworkRole, Rdma
from designer.model.project import Project
from designer.model.switch import NetworkLayout, Port, Teaming
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.network_designs import NETWORK_CASES, cabled, network, racks, routes, separate, teamed, with_port


def fix(design, rule):
    (finding,) = found(design, rule)
    return fix_for(Project(designs=(design,)), design.id, rule, finding.subjects)


def untagged_roce():
    return network(changed_all(cabled(), "switches", pfc=True), rdma=Rdma.ROCE, vlan=None)


def nine_teamed_ports():
    return changed(cabled(), "nodes", "p2", ports=tuple(Port(name=f"NIC{at}") for at in range(9)))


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
def test_of_two_nodes_the_one_on_a_single_switch_is_cabled_differently(node):
    (finding,) = found(with_port(cabled(), 1, node, switch="switch-p-a"), "NE11")
    assert finding.subjects == (node,)
