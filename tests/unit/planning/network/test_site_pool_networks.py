"""Each of two clusters gets the networks of its own storage (docs/networks.md)."""

import pytest

from designer.analysis.run import analyse
from designer.editing.support.lookups import with_element
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.link import SanProtocol
from designer.model.switch import NetworkLayout
from designer.planning.network.addresses import address_plan
from designer.planning.network.layouts import with_following_network, with_network, with_san, without_network
from designer.planning.network.qos import traffic_classes
from designer.planning.network.switch_ports import switch_ports
from tests.support.networked import Form, fresh

CONVERGED, STORAGE, ALL = NetworkLayout.CONVERGED, NetworkLayout.SEPARATE_STORAGE, NetworkLayout.SEPARATE_ALL
FC, ISCSI = SanProtocol.FC, SanProtocol.ISCSI
BESIDE_ARRAY = Form("hyper-v-replica-s2d-primary", 3, 2)


@pytest.mark.every_case
@pytest.mark.parametrize(("layout", "pool_ports", "fc_ports"), [(CONVERGED, 2, 2), (STORAGE, 4, 2), (ALL, 6, 4)])
@pytest.mark.parametrize(("san", "iscsi_ports", "hbas"), [(FC, 0, 2), (ISCSI, 2, 0)])
def test_each_node_has_the_ports_of_its_sites_storage(*, layout, pool_ports, fc_ports, san, iscsi_ports, hbas):
    design = fresh(BESIDE_ARRAY, layout, san)

    expected = [(pool_ports, 0)] * 3 + [(fc_ports + iscsi_ports, hbas)] * 2
    assert [(len(node.ports), node.hbas) for node in design.nodes] == expected
    assert (
        with_network(with_san(fresh(BESIDE_ARRAY, STORAGE, ISCSI if hbas else FC), san), layout).nodes == design.nodes
    )


@pytest.mark.parametrize(
    ("form", "standby"),
    [
        (BESIDE_ARRAY, {50, 51}),
        (Form("hyper-v-replica-s2d", 3, 1), set()),
        (Form("hyper-v-replica-s2d", 3, 2), {711, 712}),
    ],
)
def test_storage_vlans_subnets_and_pfc_stay_at_their_site(form, standby):
    design, storage = fresh(form, STORAGE, ISCSI), {50, 51, 711, 712}

    assert [link.networks for link in design.network_links] == [("net-client",)]
    for cluster, vlans in zip(each_cluster(design), ({711, 712}, standby), strict=True):
        tagged = {vlan for it in switch_ports(design) if it.switch in cluster.by_id for vlan in it.needs.vlans}
        planned = {design.network(key).vlan for key, site in address_plan(design).subnets if site in cluster.by_id}
        assert tagged & storage == planned & storage == {net.vlan for net in cluster.networks} & storage == vlans
        assert {switch.pfc for switch in cluster.switches} == {bool(traffic_classes(cluster))} == {711 in vlans}


def test_a_standby_host_on_its_own_disks_gets_no_iscsi_subnet():
    design = fresh(Form("hyper-v-replica", 3, 1), CONVERGED, ISCSI)

    iscsi_sites = {site for key, site in address_plan(design).subnets if key.startswith("net-iscsi")}

    assert iscsi_sites == {"site-p"}


def test_a_node_that_changes_sites_is_cabled_like_its_new_peers():
    design = fresh(BESIDE_ARRAY, CONVERGED, ISCSI)

    moved = with_following_network(design, with_element(design, design.node("p3").evolve(site="site-s"))).node("p3")

    assert (moved.ports, moved.nics) == (design.node("s1").ports, design.node("s1").nics)


def test_without_switches_only_the_arrays_nodes_get_host_adapters():
    assert [node.hbas for node in without_network(fresh(BESIDE_ARRAY, STORAGE, ISCSI)).nodes] == [0, 0, 0, 2, 2]


def test_a_subnet_of_two_addresses_is_too_small_for_the_pools_three_nodes():
    design = fresh(BESIDE_ARRAY, STORAGE, ISCSI)
    design = with_element(design, design.network("net-storage-a").evolve(subnet="10.9.0.0/30"))

    assert [finding.rule for finding in analyse(design)].count("NE27") == 1
