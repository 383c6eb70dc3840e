"""Booleans and BDDs give the same answers to the rules of reachability, and networkx confirms the partitions."""

from itertools import product
from random import Random

import networkx as nx
import pytest

from designer.analysis.availability.logic.bdd import Bdd
from designer.infrastructure.storage.access import StorageAccess, access_in
from designer.infrastructure.storage.arbitration import Mediation
from designer.infrastructure.topology.algebra import BOOLEANS, first_match, reachable_from
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import Reach, partitions
from designer.model.products import product_named
from tests.support.product_designs import design_on


@pytest.mark.parametrize("need", range(9))
def test_a_bdd_adds_weights_like_arithmetic(need):
    diagram, weights = Bdd(), [(0, 3), (1, 1), (1, 1), (2, 0), (3, 2)]
    function = diagram.at_least(need, [(diagram.down(variable), weight) for variable, weight in weights])

    for state in product((False, True), repeat=4):
        expected = sum(weight for variable, weight in weights if state[variable]) >= need
        assert diagram.value(function, state.__getitem__) == expected
        assert BOOLEANS.at_least(need, [(state[variable], weight) for variable, weight in weights]) == expected


def test_the_first_rule_that_holds_decides():
    diagram = Bdd()
    x, y = diagram.down(0), diagram.down(1)

    found = first_match(diagram, [("a", x), ("never", x), ("b", y), ("a", diagram.true)])

    assert found == {"a": diagram.either(x, diagram.negation(y)), "b": diagram.both(y, diagram.negation(x))}


def test_a_bridge_network_works_in_16_of_its_32_states():
    """The textbook's bridge has the reliability 2p² + 2p³ - 5p⁴ + 2p⁵, which is 1/2 at p = 1/2."""
    diagram, edges = Bdd(), {}
    for variable, (one, other) in enumerate(("sa", "sb", "ab", "at", "bt")):
        edges.setdefault(one, []).append((other, diagram.down(variable)))
        edges.setdefault(other, []).append((one, diagram.down(variable)))

    works = reachable_from(diagram, "s", edges)["t"]

    assert sum(diagram.value(works, state.__getitem__) for state in product((False, True), repeat=5)) == 16


@pytest.mark.every_case
def test_partitions_are_the_connected_components_of_nodes_and_segments():
    design, random = design_on(product_named("storage-replica"), nodes=3), Random(1)
    adapters = [(node.id, nic.network) for node in design.nodes for nic in node.nics]
    for _ in range(200):
        down = Down(
            nodes=frozenset(node.id for node in design.nodes if random.random() < 0.3),
            links=frozenset(link.id for link in design.network_links if random.random() < 0.3),
            nics=frozenset(adapter for adapter in adapters if random.random() < 0.6),
        )
        running, graph = design.node_ids - down.nodes, nx.Graph()
        graph.add_nodes_from(running)
        for node_id, network in set(adapters) - down.nics:
            if node_id in running:
                graph.add_edge(node_id, (network, design.node(node_id).site))
        for link in design.network_links:
            if link.id not in down.links:
                carried = link.networks or [network.id for network in design.networks]
                graph.add_edges_from(((network, link.a), (network, link.b)) for network in carried)

        expected = {running & component for component in nx.connected_components(graph)} - {frozenset()}
        assert set(map(frozenset, partitions(design, down))) == expected


def answers(access):
    design = access.reach.design
    return [
        access.replication_up(design.luns[0]),
        *(access.reaches_witness(node) for node in design.nodes),
        *(access.reaches(node, store.id) for node in design.nodes for store in (*design.arrays, *design.pools)),
        *(access.mediation.reaches_mediator(array.id) for array in design.arrays),
    ]


@pytest.mark.parametrize("storage", ["storage-replica", "activecluster", "s2d-campus"])
def test_a_bdd_holds_the_answer_for_every_set_of_failures(storage):
    design, diagram, random = design_on(product_named(storage)), Bdd(), Random(2)
    elements = {"sites": design.sites, "links": design.links(), "arrays": design.arrays, "nodes": design.nodes}
    elements |= {"paths": design.sites, "drives": design.nodes, "stale": design.nodes}
    failures = [(kind, element.id) for kind, members in elements.items() for element in members]

    def up(kind, element=None):
        can_fail = (kind, element) in failures
        return diagram.negation(diagram.down(failures.index((kind, element)))) if can_fail else diagram.true

    reach = Reach(design, diagram, up)
    functions = answers(StorageAccess(reach, Mediation(reach, {})))

    for _ in range(100):
        state = [random.random() < 0.15 for _ in failures]
        failed = [failure for failure, has_failed in zip(failures, state, strict=True) if has_failed]
        down = Down(**{kind: frozenset(one for other, one in failed if other == kind) for kind in elements})
        assert [diagram.value(one, state.__getitem__) for one in functions] == answers(access_in(design, down))
