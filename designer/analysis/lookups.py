"""Lookups of sites, owners, LUN pairs and links shared by several rule families."""

from collections.abc import Iterable, Iterator
from itertools import combinations

from designer.analysis.design_cache import is_same_to_rules
from designer.base.memoize import memoize
from designer.infrastructure.storage.lookup import kind_of, kinds_of
from designer.infrastructure.topology.carriers import as_carried, carriers_of, sites_of
from designer.model.array import Array, LunPair
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, NetworkRole, ReplicationLink
from designer.model.node import Node
from designer.model.set_values import is_fixed
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.sizing.array_need import ordered_gib


def cluster_sites(design: Design) -> tuple[Site, ...]:
    """The sites that hold nodes, primary first, then in the design's order."""
    held = {node.site for node in design.nodes}
    sites = [site for site in design.sites if site.id in held]
    return tuple(sorted(sites, key=lambda site: site.role is not SiteRole.PRIMARY))


def main_sites(design: Design) -> tuple[Site, Site] | None:
    """Return the primary and secondary site if the cluster spans exactly two sites, else None."""
    sites = cluster_sites(design)
    return (sites[0], sites[1]) if len(sites) == 2 else None


def is_stretched(design: Design) -> bool:
    return len({node.site for node in design.nodes}) > 1


def owners(design: Design, group: ResourceGroup) -> tuple[Node, ...]:
    """Return the nodes that are possible owners of all the group's resources."""
    return _hosts(design, group)[0]


def owner_sites(design: Design, group: ResourceGroup) -> tuple[str, ...]:
    """The ids of the sites at which a group may run."""
    return _hosts(design, group)[1]


def _hosts(design: Design, group: ResourceGroup) -> tuple[tuple[Node, ...], tuple[str, ...]]:
    able, known = group.hosts, _known_hosts(design)
    if able not in known:
        nodes = design.nodes if able is None else tuple(node for node in design.nodes if node.id in able)
        known[able] = nodes, tuple(dict.fromkeys(node.site for node in nodes))
    return known[able]


@memoize(same=is_same_to_rules)
def _known_hosts(_design: Design) -> dict[frozenset[str] | None, tuple[tuple[Node, ...], tuple[str, ...]]]:
    """Return the cache for :func:`_hosts`; hundreds of groups have the same possible owners."""
    return {}


@memoize(same=is_same_to_rules)
def groups_with_vm(design: Design) -> tuple[tuple[ResourceGroup, VirtualMachine], ...]:
    return tuple((group, design.vm(group.vm)) for group in design.groups)


@memoize(same=is_same_to_rules)
def pairs(design: Design) -> tuple[LunPair, ...]:
    """The LUNs that have a replica."""
    return tuple(lun for lun in design.luns if lun.r2 is not None)


def copy_arrays(design: Design, lun: LunPair) -> tuple[Array, ...]:
    """The arrays that hold a copy of the LUN, R1 first; none for a volume of the pool."""
    return tuple(design.array(copy.array) for copy in lun.copies) if kind_of(design, lun).has_arrays else ()


def swaps_roles(design: Design) -> bool:
    """Whether the design's storage has R1/R2 roles to swap. One without replication yet is taken to have them."""
    kinds = kinds_of(design)
    return not kinds or any(kind.has_r1_and_r2 for kind in kinds)


@memoize(same=is_same_to_rules)
def pairs_by_arrays(design: Design) -> dict[tuple[str, str], list[LunPair]]:
    """The replicated LUNs by the two arrays that hold them, whichever is R1; in the order of first use."""
    by_arrays: dict[tuple[str, str], list[LunPair]] = {}
    for lun in pairs(design):
        first, second = sorted(lun.arrays)
        by_arrays.setdefault((first, second), []).append(lun)
    return by_arrays


def links_between(design: Design, arrays: tuple[str, str]) -> tuple[ReplicationLink, ...]:
    """Return the replication links between the arrays, with the bandwidth and latency of what carries them."""
    return tuple(as_carried(design, link) for link in design.replication_links if {link.a, link.b} == set(arrays))


def ip_between(design: Design, first: str, second: str) -> tuple[NetworkLink, ...]:
    return tuple(link for link in design.network_links if {link.a, link.b} == {first, second})


def site_pairs(design: Design) -> Iterator[tuple[Site, Site]]:
    """Yield each pair of sites that contain nodes."""
    yield from combinations(cluster_sites(design), 2)


def networks_with(design: Design, role: NetworkRole) -> tuple[str, ...]:
    return tuple(network.id for network in design.networks if role in network.roles)


def ids(elements: Iterable[Element]) -> tuple[str, ...]:
    return tuple(element.id for element in elements)


def sized_gib(design: Design, array: Array) -> int:
    """Return the capacity as of the last sizing, against which a change of it is reported.

    A standby's volumes grow with an edit at once, so until its array is sized again, ``ordered_gib`` is neither the old
    capacity nor the new one.
    """
    is_automatic = array.usable_gib is None and not is_fixed(array, ValueKind.VOLUME_SIZE)
    return array.planned_gib if is_automatic and array.planned_gib else ordered_gib(design, array)


def lone_carrier(design: Design, mirror: ReplicationLink) -> NetworkLink | None:
    """Return the only link between the mirror's sites, if it carries the heartbeats and all replication."""
    links = ip_between(design, *sites_of(design, mirror))
    if len(links) != 1 or not all(carriers_of(design, other) for other in design.replication_links):
        return None
    networks = map(design.network, links[0].networks) if links[0].networks else design.networks
    return links[0] if any(network.is_clustered for network in networks) else None
