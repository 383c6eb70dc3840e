"""What the working links connect: sites with each other, arrays with each other, and nodes with arrays."""

from collections.abc import Hashable
from typing import Generic, Protocol, TypeVar

from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.node import Node
from designer.topology.algebra import BOOLEANS, Algebra, Truth, reachable_from
from designer.topology.down import Down, Failure

_Truth_co = TypeVar("_Truth_co", covariant=True)


class IsUp(Protocol[_Truth_co]):
    """Whether a component is up; see :meth:`Down.is_up`."""

    def __call__(self, failure: Failure, element: Hashable = None, /) -> _Truth_co: ...


class Links(Generic[Truth]):
    """The links of a design, in the algebra ``logic``, given which components are ``up``."""

    def __init__(self, design: Design, logic: Algebra[Truth], up: IsUp[Truth]) -> None:
        self.design = design
        self.logic = logic
        self.up = up

    def ip_link_works(self, link: NetworkLink) -> Truth:
        return self.logic.every((self.up("links", link.id), self.up("sites", link.a), self.up("sites", link.b)))

    def sites_connected(self, first: str, second: str) -> Truth:
        """Whether working IP links connect two working sites, directly or through other sites."""
        if first == second:
            return self.up("sites", first)
        edges: dict[str, list[tuple[str, Truth]]] = {}
        for link in self.design.network_links:
            works = self.ip_link_works(link)
            if works == self.logic.true and {link.a, link.b} == {first, second}:
                return works
            edges.setdefault(link.a, []).append((link.b, works))
            edges.setdefault(link.b, []).append((link.a, works))
        return reachable_from(self.logic, first, edges).get(second, self.logic.false)

    def has_witness_path(self, site_id: str) -> Truth:
        """Whether the site has a working path of its own to the third site and the cloud."""
        return self.logic.some(self.up("links", path.id) for path in self.design.witness_paths if path.site == site_id)

    def arrays_connected(self, pair: LunPair) -> Truth:
        """Whether both arrays of the pair are up and a replication link between them works."""
        logic, up = self.logic, self.up
        if pair.r2 is None:
            return logic.false
        links = (up("links", link.id) for link in self.design.replication_links if {link.a, link.b} == pair.arrays)
        return logic.every((up("arrays", pair.r1.array), up("arrays", pair.r2.array), logic.some(links)))

    def host_paths(self, node: Node) -> dict[str, Truth]:
        """Return, for each array that the node is wired to, whether it and a path to it work. The node may be down."""
        logic, up, found = self.logic, self.up, dict[str, Truth]()
        for link in self.design.san_links_of(node.id):
            needs = [up("fabrics", node.site), up("arrays", link.array), up("links", link.id)]
            if link.carried_by is not None:
                needs.append(up("links", link.carried_by))
            # If one fabric or storage processor of the site has failed, assume that a single path depended on it.
            if link.paths < 2 or node.hbas < 2:
                needs.append(up("paths", node.site))
            found[link.array] = logic.either(logic.every(needs), found.get(link.array, logic.false))
        return found


def arrays_connected(design: Design, down: Down, pair: LunPair) -> bool:
    """:meth:`Links.arrays_connected` for one set of failures."""
    return Links(design, BOOLEANS, down.is_up).arrays_connected(pair)


def connected_sites(design: Design, down: Down, first: str, second: str) -> bool:
    """:meth:`Links.sites_connected` for one set of failures."""
    return Links(design, BOOLEANS, down.is_up).sites_connected(first, second)
