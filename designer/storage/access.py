"""What nodes reach given what is down: arrays, pools, the witness, and whether replication runs."""

from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node
from designer.model.products import switching_of
from designer.model.storage.product import Switching
from designer.model.witness import Witness, WitnessKind
from designer.storage.arbitration import is_remote, mediator_site, witness_arrays
from designer.storage.pool_quorum import serves_pool
from designer.topology.down import Down
from designer.topology.graph import networks_of
from designer.topology.links import arrays_connected, connected_sites, has_witness_path
from designer.topology.reach import partitions


def reachable_arrays(design: Design, down: Down, node: Node) -> tuple[str, ...]:
    """Return the ids of working arrays that the node has a working host path to; none if the node is down."""
    return () if node.id in down.nodes else arrays_at_paths(design, down, node)


def arrays_at_paths(design: Design, down: Down, node: Node) -> tuple[str, ...]:
    """Return the ids of working arrays on the node's working host paths, even if the node is down.

    The storage pool counts as one of them while the node's partition can keep it online.
    """
    arrays = _arrays_on_fabrics(design, down, node)
    return (*arrays, design.pools[0].id) if design.pools and node.id in nodes_with_pool(design, down) else arrays


def nodes_with_pool(design: Design, down: Down) -> frozenset[str]:
    """Return the nodes whose partition has pool quorum and a complete copy. Cluster quorum is not checked."""
    if down.pool:
        return frozenset()
    key = (id(design), down)
    known = _POOL_CACHE.get(key)
    if known is None:
        if len(_POOL_CACHE) >= _POOL_CACHE_SIZE:
            _POOL_CACHE.clear()
        serving = (group for group in partitions(design, down) if serves_pool(design, down, group))
        known = _POOL_CACHE[key] = (design, frozenset[str]().union(*serving))
    return known[1]


_POOL_CACHE: dict[tuple[int, Down], tuple[Design, frozenset[str]]] = {}
"""Entries hold the design so that its ``id()`` cannot be reused."""

_POOL_CACHE_SIZE = 256


def _arrays_on_fabrics(design: Design, down: Down, node: Node) -> tuple[str, ...]:
    if node.site in down.fabrics:
        return ()
    found = []
    for link in design.san_links_of(node.id):
        if link.id in down.links or link.carried_by in down.links or link.array in down.arrays:
            continue
        # One fabric or storage processor of the site has failed: assume that a single path depended on it.
        if node.site in down.paths and (link.paths < 2 or node.hbas < 2):
            continue
        found.append(link.array)
    return tuple(array.id for array in design.arrays if array.id in found)


def reaches_witness(design: Design, down: Down, node: Node) -> bool:
    """Whether a running node can reach the file share, disk or cloud witness."""
    witness = design.witness
    if witness is None or down.witness or node.id in down.nodes or node.site in down.sites:
        return False
    if witness.kind is WitnessKind.DISK:
        return not set(witness_arrays(design, down)).isdisjoint(reachable_arrays(design, down, node))
    if not networks_of(node, down) or (witness.site is not None and witness.site in down.sites):
        return False
    return (
        witness.site == node.site
        or _has_own_path(design, down, node, witness)
        or _has_routed_path(design, down, node, witness)
    )


def _has_own_path(design: Design, down: Down, node: Node, witness: Witness) -> bool:
    """Whether a witness path leads to the witness. Paths to a remote mediator do not lead to a share at a data site."""
    mediator = design.mediator
    if mediator and is_remote(design, mediator_site(design, mediator)) and not is_remote(design, witness.site):
        return False
    return has_witness_path(design, down, node.site)


def _has_routed_path(design: Design, down: Down, node: Node, witness: Witness) -> bool:
    """Whether inter-site IP links connect the node's site to the file share's site."""
    return witness.site is not None and connected_sites(design, down, node.site, witness.site)


def replication_up(design: Design, down: Down, pair: LunPair) -> bool:
    """Whether both arrays of the pair are up and a replication link between them works.

    Where the nodes replicate, as in Storage Replica, they must also be able to (:func:`nodes_replicate`).
    """
    if pair.r2 is None or not arrays_connected(design, down, pair):
        return False
    return switching_of(pair) is not Switching.CLUSTER or nodes_replicate(design, down, pair.r1.array, pair.r2.array)


def nodes_replicate(design: Design, down: Down, first: str, second: str) -> bool:
    """Whether nodes of one cluster can replicate between two arrays (S56).

    Each array needs a running node at its own site, with a host path to it and a working network adapter. IP links must
    connect the sites: otherwise one site's nodes leave the cluster and lose their disks.
    """
    sites = []
    for array in map(design.array, (first, second)):
        nodes = (node for node in design.nodes_in(array.site) if networks_of(node, down))
        if not any(array.id in reachable_arrays(design, down, node) for node in nodes):
            return False
        sites.append(array.site)
    is_direct = any({link.a, link.b} == {*sites} and link.id not in down.links for link in design.network_links)
    return is_direct or connected_sites(design, down, *sites)
