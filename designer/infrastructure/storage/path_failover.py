"""The I/O pause while MPIO leaves a failed iSCSI path (docs/networks.md#iscsi)."""

from collections.abc import Callable
from functools import cache
from operator import is_

from designer.base.memoize import memoize
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, US_PER_S, duration_text
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import Links
from designer.infrastructure.topology.reach import reach_in
from designer.model.design import Design
from designer.model.node import Node
from designer.model.reference import limits


def path_pause_us(design: Design) -> int:
    """Return the length of the pause. A request that times out is retried on another path, so it is never downtime."""
    return min(limits.PATH_FAILOVER_S.value * US_PER_S, design.cluster.timings.disk_io_timeout_ms * US_PER_MS)


def path_pause_text(pause_us: int) -> Message | None:
    if not pause_us:
        return None
    return msg(
        "I/O pauses for {time} (assumed) until it takes another path to the storage.", time=duration_text(pause_us)
    )


def path_changes(design: Design, before: Down, after: Down) -> Callable[[str, str], bool]:
    """Return a predicate of a VM and its node: whether one of its volumes loses a path in use, and keeps another.

    Redirection through another node counts as a path of a Cluster Shared Volume.
    A node uses its own site's array while it reaches that. The pause after an array's failure is the product's.
    """
    paths_before = _kept_paths(design, before)
    new = reach_in(design, after)

    @cache
    def changes(arrays: frozenset[str], node_id: str, *, is_shared: bool) -> bool:
        node = design.node(node_id)
        had, has = paths_before(node_id, arrays - after.arrays), _paths(new, node, arrays)
        near = {path for path in had if design.site_of(path[0]) == node.site}
        peers = (peer for peer in design.nodes_in(node.site) if is_shared and peer.id not in after.nodes)
        keeps_access = bool(has) or any(_paths(new, peer, arrays) for peer in peers)
        return node_id not in after.nodes and keeps_access and not has.issuperset(near or had)

    def changes_for(vm_id: str, node_id: str) -> bool:
        return any(changes(lun.arrays, node_id, is_shared=lun.csv) for lun in map(design.lun, design.vm(vm_id).luns))

    return changes_for


@memoize(same=is_)
def _kept_paths(design: Design, down: Down) -> Callable[[str, frozenset[str]], set[tuple[str, int, bool]]]:
    """Return a cached :func:`_paths` by node id, since many failures begin in the same condition."""
    links = reach_in(design, down)
    return cache(lambda node_id, arrays: _paths(links, design.node(node_id), arrays))


def _paths(links: Links[bool], node: Node, arrays: frozenset[str]) -> set[tuple[str, int, bool]]:
    """Return the working paths as (array, fabric, whether none of the site's host paths has failed)."""
    reached = links.host_paths(node)
    return {
        (link.array, fabric, links.up("paths", node.site))
        for link in links.design.san_links_of(node.id)
        if link.array in arrays and reached[link.array]
        for fabric, works in enumerate(links.iscsi_paths(node, link))
        if works
    }
