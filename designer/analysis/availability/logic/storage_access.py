"""Storage that depends on the nodes, as BDDs: access to a pool, and replication by the nodes."""

from designer.analysis.availability.logic.bdd import FALSE, TRUE
from designer.analysis.availability.logic.connectivity import Connectivity
from designer.analysis.availability.logic.losses import ArrayPair
from designer.model.node import Node
from designer.storage.capacity.pool_capacity import racks_of
from designer.storage.pool_quorum import copies_per_rack, has_four_copies, serves_pool
from designer.topology.down import Down


class StorageAccess:
    """BDDs for which node reaches which array or pool, and for whether the nodes can replicate."""

    def __init__(self, net: Connectivity) -> None:
        self.net = net
        self.design = net.design
        self.diagram = net.diagram
        self._serves: dict[int, int] = {}
        self._replicates: dict[ArrayPair, int] = {}

    def stores_of(self, node: Node) -> frozenset[str]:
        """Return the ids of the arrays that the node is wired to, and of the pool."""
        return frozenset({link.array for link in self.design.san_links_of(node.id)} | {p.id for p in self.design.pools})

    def reaches(self, node: Node, store: str) -> int:
        """Return the BDD for "the node is up and can use the array or pool". Mirrors ``reachable_arrays``."""
        net, diagram, pool = self.net, self.diagram, self.design.pool
        if pool is None or store != pool.id:
            return net.lost.reaches(node, store)
        together = diagram.both(net.present[node.id], self._serves_pool(net.company_of[node.id]))
        return (
            diagram.either(together, net.alone[node.id]) if serves_pool(self.design, Down(), (node.id,)) else together
        )

    def nodes_replicate(self, pair: ArrayPair) -> int:
        """Return the BDD for "nodes can replicate between the two arrays". Mirrors ``nodes_replicate``."""
        if pair not in self._replicates:
            net, diagram = self.net, self.diagram
            first, second = arrays = [self.design.array(array_id) for array_id in sorted(pair)]
            served = (
                diagram.some(
                    diagram.both(net.present[node.id], net.lost.reaches(node, array.id))
                    for node in reversed(self.design.nodes_in(array.site))
                )
                for array in arrays
            )
            self._replicates[pair] = diagram.every((*served, net.sites.connected(first.site, second.site)))
        return self._replicates[pair]

    def _serves_pool(self, company: int) -> int:
        """Return the BDD for "this class's partition has pool quorum and a complete copy". Mirrors ``serves_pool``."""
        if company not in self._serves:
            racks, copies = racks_of(self.design), copies_per_rack(self.design)
            drives = [(node, node.drives) for node in self.design.nodes if node.drives]
            total = sum(count for _, count in drives)
            complete = self.diagram.some(
                self._holds(company, [(node, 1) for node in nodes], len(nodes) - copies[site] + 1)
                for site, nodes in racks.items()
            )
            # With four copies a complete rack lacks at most one node, and so has pool quorum.
            quorum = TRUE if has_four_copies(self.design) else self._holds(company, drives, -(-total // 2))
            self._serves[company] = self.diagram.both(quorum, complete)
        return self._serves[company]

    def _holds(self, company: int, weights: list[tuple[Node, int]], at_least: int) -> int:
        """Return the BDD for "the weights of the nodes in this class's partition add up to ``at_least``"."""
        net, diagram = self.net, self.diagram
        counted = [TRUE, *[FALSE] * at_least]
        for node, weight in reversed(weights):
            here = diagram.both(net.hears[company, net.company_of[node.id]], net.present[node.id])
            counted = [diagram.choose(here, counted[max(n - weight, 0)], rest) for n, rest in enumerate(counted)]
        return counted[at_least]
