"""Make the other building the primary site (docs/requirements.md).

Ids and roles stay in place: ``site-p`` is still the primary site and ``p1`` its first node. So node counts, sizes, VMs,
volumes and the witness follow the role without being touched. What belongs to a building moves to the other role: its
name, the names and addresses of its devices, its subnets, its boxes and the client's equipment.
"""

import re
from collections.abc import Iterator, Sequence

from designer.editing.requirements.primary_site import both_sites, is_default_name, reversed_designs
from designer.editing.requirements.swapped_addresses import with_swapped_addresses
from designer.editing.support.lookups import with_element
from designer.editing.support.naming import ROLE_LETTERS, next_node_name
from designer.model.array import Array
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site, SiteRole
from designer.model.switch import Switch
from designer.planning.extent import main_sites
from designer.planning.owned_equipment import LotKey, lot_of, owned_equipment, with_owned_equipment

_OTHER_ROLE = {SiteRole.PRIMARY: SiteRole.SECONDARY, SiteRole.SECONDARY: SiteRole.PRIMARY}


def with_swapped_sites(
    design: Design, others: Sequence[Design], wordings: Sequence[DefaultNames] = (ENGLISH_NAMES,)
) -> Design:
    """Return the design with its buildings exchanged; unchanged if it knows of no second building.

    ``others`` have the same primary site, and show what this one lacks. The names of ``wordings`` follow the role.
    """
    sites = both_sites(design, others)
    if sites is None:
        return design
    designs = (design, *others)
    renamed = with_element(
        design,
        *_renamed_sites(design, sites, wordings),
        *_renamed_nodes(designs),
        *_renamed_devices(designs, wordings),
    )
    return _with_swapped_equipment(_with_swapped_boxes(with_swapped_addresses(renamed, others), sites))


def aligned_with(
    design: Design, designs: Sequence[Design], wordings: Sequence[DefaultNames] = (ENGLISH_NAMES,)
) -> list[Design]:
    """Return the designs as they would be with the primary site of this one."""
    differing = reversed_designs(design, designs)
    agreeing = [other for other in designs if other not in differing]
    known = [*differing, *(with_swapped_sites(other, agreeing, wordings) for other in agreeing)] if differing else []
    return [with_swapped_sites(other, known, wordings) if other in differing else other for other in designs]


def _renamed_sites(design: Design, sites: tuple[Site, Site], wordings: Sequence[DefaultNames]) -> Iterator[Site]:
    for site, other in zip(main_sites(design), reversed(sites), strict=False):
        name = other.name
        for words in wordings:
            if is_default_name(other, (words,)):
                name = words.site(site.role) if other.name == words.site(other.role) else words.rack(site.role)
        yield site.evolve(name=name, place=other.place)


def _renamed_nodes(designs: Sequence[Design]) -> Iterator[Node]:
    """Yield the nodes with their names after the swap.

    Each node takes the name of its counterpart in the other building. Where there is none, the series goes on.
    """
    hosts = {role: _known_hosts(designs, role) for role in _OTHER_ROLE}
    taken = [node.name for nodes in hosts.values() for node in nodes]
    for role, other_role in _OTHER_ROLE.items():
        series = list(hosts[other_role])
        for position, node in enumerate(_nodes_at(designs[0], role)):
            name = series[position].name if position < len(series) else next_node_name(series, taken)
            if name is None or _is_default_host_name(name):
                numbered = f"{ROLE_LETTERS[role].upper()}{position + 1}"
                name = node.id.upper() if _is_default_host_name(node.id.upper()) else numbered
            if position == len(series):
                series.append(node.evolve(name=name))
                taken.append(name)
            yield node.evolve(name=name)


def _known_hosts(designs: Sequence[Design], role: SiteRole) -> list[Node]:
    """Return the first design's nodes at a site, and the further ones of larger variants that agree on their names."""
    hosts: list[Node] = []
    for design in designs:
        nodes = _nodes_at(design, role)
        if all(host.name == node.name for host, node in zip(hosts, nodes, strict=False)):
            hosts += nodes[len(hosts) :]
    return hosts


def _nodes_at(design: Design, role: SiteRole) -> tuple[Node, ...]:
    site = design.site_with_role(role)
    return () if site is None else design.nodes_in(site.id)


def _is_default_host_name(name: str) -> bool:
    return re.fullmatch(r"[PS]\d+", name) is not None


def _renamed_devices(designs: Sequence[Design], wordings: Sequence[DefaultNames]) -> Iterator[Array | Switch]:
    """Yield the arrays and switches with their names after the swap.

    An array or switch without a counterpart does as a namesake in another variant, or else keeps its name.
    """
    design, *others = designs
    new_names: dict[tuple[SiteRole, str], str] = {}
    for other in others:
        new_names |= {key: name for key, name in _device_names(other, wordings).items() if name != key[1]}
    new_names |= _device_names(design, wordings)

    for site in main_sites(design):
        devices: list[Array | Switch] = [*design.arrays_in(site.id), *design.switches_in(site.id)]
        for device in devices:
            yield device.evolve(name=new_names.get((site.role, device.name), device.name))


def _device_names(design: Design, wordings: Sequence[DefaultNames]) -> dict[tuple[SiteRole, str], str]:
    """Return the new name of each array and switch that has a counterpart, by its site's role and its present name."""
    sites, names = main_sites(design), {}
    for site, other in zip(sites, reversed(sites), strict=True) if len(sites) == 2 else ():
        arrays = zip(design.arrays_in(site.id), design.arrays_in(other.id), strict=False)
        switches = zip(design.switches_in(site.id), design.switches_in(other.id), strict=False)
        pairs: list[tuple[Array | Switch, Array | Switch]] = [*arrays, *switches]
        for device, counterpart in pairs:
            names[site.role, device.name] = _name_at(site.role, counterpart.name, wordings)
    return names


def _name_at(role: SiteRole, name: str, wordings: Sequence[DefaultNames]) -> str:
    """Return a typed name as it is. A default one, such as "Array S" or "Switch S-A", takes the letter of the role."""
    old, new = (ROLE_LETTERS[each].upper() for each in (_OTHER_ROLE[role], role))
    defaults = {words.array_at(old): words.array_at(new) for words in wordings}
    defaults |= {f"Switch {old}-{side}": f"Switch {new}-{side}" for side in "AB"}
    return defaults.get(name, name)


def _with_swapped_boxes(design: Design, sites: tuple[Site, Site]) -> Design:
    """Move the boxes to the other site.

    A box that changes its site loses its position. The policy places the repositories by role.
    """
    across = {sites[0].id: sites[1].id, sites[1].id: sites[0].id}
    moved = [box.evolve(site=across[box.site]) for box in design.boxes if box.site in across and not box.is_repository]
    if not moved:
        return design
    layout = design.layout.without(frozenset(box.id for box in moved))
    return with_element(design.evolve(layout=layout), *moved)


def _with_swapped_equipment(design: Design) -> Design:
    swapped = {}
    for (kind, role), lot in owned_equipment(design).items():
        if role is not None:
            items = [item.evolve(site=_OTHER_ROLE[role]) for item in lot.items]
            swapped[LotKey(kind, _OTHER_ROLE[role])] = lot_of(items, lot.positions)
    return with_owned_equipment(design, swapped)
