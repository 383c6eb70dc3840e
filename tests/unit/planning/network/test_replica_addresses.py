"""The address plan of two clusters."""

from designer.model.switch import NetworkLayout
from designer.planning.network.addresses import address_plan, addressed_clusters, device_name
from designer.planning.network.routing import Router, planned_networks, router_of
from tests.support.networked import Form, fresh
from tests.support.unstretched import replicated


def _named(design):
    return {device_name(design, it): str(it.planned.address) for it in address_plan(design).devices if not it.owner}


def test_each_cluster_and_each_broker_has_an_address_in_its_own_subnet():
    assert _named(replicated(3, 2)) == {
        "HVCLUSTER": "10.0.0.10",
        "HVCLUSTER-BRK": "10.0.0.200",
        "HVSTANDBY": "10.1.0.10",
        "HVSTANDBY-BRK": "10.1.0.200",
    }


def test_a_single_host_needs_neither():
    assert set(_named(replicated(3, 1))) == {"HVCLUSTER", "HVCLUSTER-BRK"}
    assert not _named(replicated(1, 1))


def test_only_the_management_network_is_routed():
    design = replicated(3, 2)
    assert [network.name for network in design.networks if router_of(design, network) is not Router.NONE] == ["Client"]


def test_the_core_network_routes_the_wan_so_no_vlan_spans_the_sites():
    design = replicated(3, 2, network=NetworkLayout.CONVERGED)
    assert not design.network_links[0].switches
    assert not any(network.stretched for network in planned_networks(design))


def test_a_cluster_alone_proposes_the_addresses_of_the_whole_design():
    design = replicated(3, 2, network=NetworkLayout.CONVERGED)
    alone = {key: it for own in addressed_clusters(design) for key, it in address_plan(own).addresses.items()}
    assert alone == address_plan(design).addresses


def test_another_product_has_cluster_names_but_no_brokers():
    devices = address_plan(fresh(Form("other-replication", 2, 2))).devices

    assert [(it.site, it.is_broker) for it in devices if it.owner is None] == [("site-p", False), ("site-s", False)]
