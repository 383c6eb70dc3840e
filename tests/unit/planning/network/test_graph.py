"""The physical topology in networkx, whose cuts are the network's single points of failure."""

from collections import Counter

import networkx as nx
import pytest

from designer.model.era import Era
from designer.model.products import product_named
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.network.graph import physical_graph
from designer.planning.storage_choice import StorageChoice
from designer.resilience.evaluation.matrix import row
from tests.support.blueprints import built


def two_plus_two(layout, product="activecluster"):
    storage = StorageChoice(product_named(product))
    return built(
        Blueprint(2, 2, WitnessPlace.THIRD, vms=8, era=Era.W2025, storage=storage, spread=True, network=layout)
    )


def unchanged(design):
    return design


def with_one_route(design):
    return design.evolve(network_links=design.network_links[:1])


def with_both_routes_on_one_switch(design):
    first, second = design.network_links
    return design.evolve(network_links=(first, second.evolve(switches=(first.switches[0], second.switches[1]))))


def with_a_node_on_one_switch(design):
    node, *others = design.nodes
    ports = tuple(port.evolve(switch=node.ports[0].switch) for port in node.ports)
    return design.evolve(nodes=(node.evolve(ports=ports), *others))


def cuts_between_nodes(design):
    """Return the switches and routes without which some nodes have no Ethernet path to the others."""
    graph = physical_graph(design)
    cables = [edge for *edge, use in graph.edges(keys=True, data="use") if use in {"host", "peer", "route"}]
    ethernet = graph.edge_subgraph(map(tuple, cables))
    switches = {device for device in nx.articulation_points(ethernet) if graph.nodes[device]["kind"] == "switch"}
    routes = {cable["link"] for ends in nx.bridges(ethernet) for cable in ethernet.get_edge_data(*ends).values()}
    return switches | (routes - {None})


@pytest.mark.parametrize("layout", NetworkLayout)
@pytest.mark.parametrize(
    ("rewired", "count"),
    [(unchanged, 0), (with_one_route, 3), (with_both_routes_on_one_switch, 1), (with_a_node_on_one_switch, 1)],
)
def test_the_switches_and_routes_that_stop_vms_are_the_cuts_of_the_graph(layout, rewired, count):
    design = rewired(two_plus_two(layout))
    events = {switch.id: f"switch:{switch.id}" for switch in design.switches}
    events |= {link.id: f"link:{link.id}" for link in design.network_links}

    stopping_vms = {element for element, event in events.items() if row(design, event).verdict.rto_us}

    assert stopping_vms == cuts_between_nodes(design)
    assert len(stopping_vms) == count


def test_a_converged_design_has_the_devices_and_cables_of_its_layout():
    graph = physical_graph(two_plus_two(NetworkLayout.CONVERGED))

    kinds = Counter(kind for _, kind in graph.nodes(data="kind"))
    uses = Counter(use for *_, use in graph.edges(data="use"))

    assert kinds == {"node": 4, "array": 2, "switch": 4, "fabric": 4, "core": 2}
    assert (uses["host"], uses["peer"], uses["route"], uses["uplink"]) == (4 * 2, 2 * 2, 2, 4)


@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-stretch", "hyper-v-replica"])
def test_a_design_without_switches_is_joined_through_its_core_networks(product):
    design = two_plus_two(None, product)
    first, last = design.nodes[0], design.nodes[-1]

    graph = physical_graph(design)

    assert nx.is_connected(graph)
    assert nx.shortest_path(graph, first.id, last.id) == [first.id, "(core site-p)", "(core site-s)", last.id]
    assert all("kind" in attributes for attributes in graph.nodes.values())
