"""Automatic SAN cabling: connect a node or array that is new to a site like its neighbours.

Drag, copy, paste, the palette and the inspector all use this module, so they behave alike.
"""

from collections import Counter
from collections.abc import Collection, Sequence

from designer.editing.support.lookups import with_new
from designer.editing.support.naming import free_id
from designer.model.array import Array
from designer.model.design import Design
from designer.model.link import SanLink
from designer.model.node import Node


def cabled(design: Design, newcomers: Collection[str]) -> Design:
    """Add SAN links for those of the new nodes and arrays that have none.

    A node gets the most common cabling at its site (same arrays and path counts; the first listed wins a tie). If no
    neighbour is cabled, it is connected only if the site has exactly one array. An array is connected to every cabled
    node at its site, or to all its nodes if none is cabled.
    """
    return _cable_arrays(_cable_nodes(design, newcomers), newcomers)


def cabled_like(design: Design, node: Node, original: Node) -> Design:
    """Give a copy the SAN links of its original if that stands in the same site, else those of its neighbours."""
    is_neighbour = any(other.id == original.id for other in design.nodes_in(node.site))
    if is_neighbour:
        return _with_links(design, _copy_links(design.san_links_of(original.id), node))
    return cabled(design, (node.id,))


def _cable_nodes(design: Design, newcomers: Collection[str]) -> Design:
    bare = [node for node in design.nodes if node.id in newcomers and not design.san_links_of(node.id)]
    usual = {site_id: _most_common_links(design, site_id, newcomers) for site_id in {node.site for node in bare}}
    return _with_links(
        design, [link for node in bare for link in _copy_links(usual[node.site], node) or _to_only_array(design, node)]
    )


def _cable_arrays(design: Design, newcomers: Collection[str]) -> Design:
    reached = {link.array for link in design.san_links}
    bare = [array for array in design.arrays if array.id in newcomers and array.id not in reached]
    return _with_links(design, [link for array in bare for link in _from_hosts(design, array)])


def _with_links(design: Design, links: Sequence[SanLink]) -> Design:
    """Add the links under unique ids."""
    added: dict[str, SanLink] = {}
    for link in links:
        new_id = free_id(f"san-{link.node}"[:64], design.by_id.keys() | added.keys())
        added[new_id] = link.evolve(id=new_id)
    return with_new(design, added.values()) if added else design


def _most_common_links(design: Design, site_id: str, newcomers: Collection[str]) -> Sequence[SanLink]:
    """Return the links of a node with the site's most common cabling."""
    neighbours = (design.san_links_of(node.id) for node in design.nodes_in(site_id) if node.id not in newcomers)
    joined = [links for links in neighbours if links]
    alike = Counter(map(_wiring, joined))
    return max(joined, key=lambda links: alike[_wiring(links)], default=())


def _wiring(links: Sequence[SanLink]) -> tuple[tuple[str, int, int], ...]:
    return tuple(sorted((link.array, link.paths, link.rate_mbit) for link in links))


def _copy_links(links: Sequence[SanLink], node: Node) -> list[SanLink]:
    """Copy the links to the node, capped at its HBA speed."""
    return [link.evolve(node=node.id, rate_mbit=min(link.rate_mbit, node.hba_rate_mbit)) for link in links]


def _to_only_array(design: Design, node: Node) -> list[SanLink]:
    arrays = design.arrays_in(node.site)
    return [_san_link(node, arrays[0].id)] if len(arrays) == 1 else []


def _from_hosts(design: Design, array: Array) -> list[SanLink]:
    """Link each cabled node of the site to the array, with the same paths as to its first array.

    Where hosts also reach the other site's array, the nodes there get their path to this one.
    """
    nodes = design.nodes_in(array.site)
    models = [links[0] for node in nodes if (links := design.san_links_of(node.id))]
    local = [link.evolve(array=array.id, carried_by=None) for link in models]
    return (local or [_san_link(node, array.id) for node in nodes]) + _from_other_site(design, array)


def _from_other_site(design: Design, array: Array) -> list[SanLink]:
    carriers = {path.carried_by for path in design.san_links}
    remote = []
    for link in design.replication_links:
        if link.id not in carriers or array.id not in {link.a, link.b}:
            continue
        for path in design.san_links:
            is_to_partner = path.array in {link.a, link.b} and path.carried_by is None
            if is_to_partner and design.node(path.node).site != array.site:
                remote.append(path.evolve(array=array.id, carried_by=link.id))
    return remote


def _san_link(node: Node, array_id: str) -> SanLink:
    return SanLink(id="san", node=node.id, array=array_id, rate_mbit=node.hba_rate_mbit)
