"""The standard events of the failure matrix, as fault expressions."""

from collections.abc import Iterator
from itertools import product

from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.topology.carriers import is_cut_with_routes
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.health import down_nodes
from designer.model.node import Node
from designer.model.products import mediator_of
from designer.model.site import SiteRole


def node_pairs(design: Design) -> dict[str, tuple[Node, Node]]:
    """Return the events in which one cluster loses a node at each of its two sites, with their nodes."""
    cluster = each_cluster(design)[0]
    primary, secondary = cluster.site_with_role(SiteRole.PRIMARY), cluster.site_with_role(SiteRole.SECONDARY)
    if primary is None or secondary is None:
        return {}
    pairs = product(cluster.nodes_in(primary.id), cluster.nodes_in(secondary.id))
    down = down_nodes(design)
    running = ((first, second) for first, second in pairs if down.isdisjoint((first.id, second.id)))
    return {f"node:{first.id}+node:{second.id}": (first, second) for first, second in running}


def stretched_events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    ours, theirs = design.nodes_in(primary), design.nodes_in(secondary)
    yield from (f"node:{node.id}" for node in design.nodes)
    yield from node_pairs(design)
    yield from (f"nodes:{site}" for site, nodes in ((primary, ours), (secondary, theirs)) if nodes)
    if design.arrays or not design.pool_nodes:
        yield from _storage_events(design, primary, secondary)
    yield f"site:{primary}"
    yield f"site:{secondary}"
    if design.witness is not None:
        yield "witness"
    yield from _link_events(design)
    if design.witness is not None:
        yield from (f"witness>node:{nodes[0].id}" for nodes in (ours, theirs) if nodes)
        yield f"witness>site:{primary}"
    replication = _together(link.id for link in design.replication_links)
    if replication:
        yield f"{replication}>site:{primary}"
    yield from _mediator_events(design, replication)
    yield from _pool_events(design, primary, secondary)
    yield from _third_site_events(design, primary)


def local_events(design: Design, primary: str) -> Iterator[str]:
    """Yield the events of clusters that each lie at one site. The primary site must have a node."""
    ours = design.nodes_in(primary)
    yield from (f"node:{node.id}" for node in design.nodes)
    if len(ours) > 2:
        yield from (f"node:{ours[0].id}{joint}node:{ours[1].id}" for joint in "+>")
    yield from (f"drive:{node.id}" for node in design.pool_nodes)
    if len(pooled := [node.id for node in design.pool_nodes if node.site == primary]) > 1:
        yield f"node:{pooled[0]}+drive:{pooled[1]}"
    if len(pooled) > 3:
        yield "+".join(f"node:{node_id}" for node_id in pooled[:3])
    yield from (f"array:{array.id}" for array in design.arrays)
    for site in design.sites:
        if design.arrays_in(site.id):
            yield from (f"path:{site.id}", f"fabric:{site.id}")
    yield from (f"site:{site.id}" for site in design.sites)
    if any(cluster.witness is not None for cluster in each_cluster(design)):
        yield from ("witness", f"witness>node:{ours[0].id}")
    if lan := _together(link.id for link in design.network_links):
        yield lan


def stale_replica_events(design: Design, primary: str) -> Iterator[str]:
    """Yield the loss of the primary site after a failure that may have interrupted replication."""
    ours, lan = design.nodes_in(primary), _together(link.id for link in design.network_links)
    yield from (f"{earlier}>site:{primary}" for earlier in (lan, len(ours) > 1 and f"node:{ours[0].id}") if earlier)


def switch_events(design: Design) -> Iterator[str]:
    """Yield the loss of each switch, of each of several routes, and of all switches of a site."""
    yield from (f"switch:{switch.id}" for switch in design.switches)
    yield from (f"link:{link.id}" for link in design.routes)
    for site in design.sites:
        if len(own := [f"switch:{switch.id}" for switch in design.switches if switch.site == site.id]) > 1:
            yield "+".join(own)


def _mediator_events(design: Design, replication: str) -> Iterator[str]:
    preferred = next((lun.writable_array for lun in design.luns if kind_of(design, lun).has_mediator), None)
    if preferred is None or mediator_of(design) is None:
        return
    yield "mediator"
    if replication:
        yield f"mediator>{replication}"
        yield f"{replication}+mediator"
    yield f"mediator>array:{preferred}"
    yield f"mediator>site:{design.store(preferred).site}"


def _storage_events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    arrays = [array.id for site in (primary, secondary) for array in design.arrays_in(site)]
    for array_id in arrays:
        yield f"array:{array_id}"
    if len(arrays) > 1:
        yield "+".join(f"array:{array_id}" for array_id in arrays)
    yield f"path:{primary}"
    yield f"fabric:{primary}"
    if not design.uses_iscsi:
        yield f"fabric-shared:{primary}"
    yield f"fabric:{secondary}"


def _pool_events(design: Design, primary: str, secondary: str) -> Iterator[str]:
    """Yield the loss of a drive in each node, and of the primary rack with one more node, at once and in turn."""
    yield from (f"drive:{node.id}" for node in design.pool_nodes)
    theirs = design.nodes_in(secondary)
    if design.pool_nodes and len(theirs) > 1:
        yield from (f"site:{primary}{joint}node:{theirs[0].id}" for joint in "+>")


def _third_site_events(design: Design, primary: str) -> Iterator[str]:
    """Yield the loss of the third site, which takes witness and mediator at once, alone and before the primary site."""
    third = design.site_with_role(SiteRole.THIRD)
    if third is not None:
        yield f"site:{third.id}"
        yield f"site:{third.id}>site:{primary}"


def _link_events(design: Design) -> Iterator[str]:
    replication = _together(link.id for link in design.replication_links)
    lan = _together(link.id for link in design.network_links)
    is_apart = not all(is_cut_with_routes(design, link) for link in design.replication_links)
    witness = "witness" if design.witness is not None else ""
    if replication:
        yield replication
    if lan:
        yield lan
    if is_apart and lan:
        yield f"{replication}+{lan}"
    if lan and witness:
        yield f"{lan}+{witness}"
    if is_apart and lan and witness:
        yield f"{replication}+{lan}+{witness}"


def _together(link_ids: Iterator[str]) -> str:
    return "+".join(f"link:{link_id}" for link_id in link_ids)
