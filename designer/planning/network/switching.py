"""The switches of each site, and the routes that join them."""

from collections import Counter
from collections.abc import Collection
from string import ascii_lowercase

from designer.base.ids import next_id
from designer.infrastructure.topology.carriers import joins_arrays_by_ethernet
from designer.infrastructure.topology.site_networks import is_needed_at
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.model.link import NetworkLink, Rdma
from designer.model.site import Site, SiteRole
from designer.model.switch import Switch
from designer.planning.network.cables import ports_used
from designer.planning.network.host_ports import node_port_mbit
from designer.planning.network.names import SITE_LETTERS

_SIZES = (12, 24, 48, 64, 96, 128, 256, 512, 1024)
"""Port counts of switches; the larger ones are stacks or chassis."""
_SPARE_PORTS = 2
"""Enough for one more node."""


def uses_roce(design: Design, site_id: str) -> bool:
    return any(network.rdma is Rdma.ROCE and is_needed_at(design, network, site_id) for network in design.networks)


def with_switches(design: Design, site_ids: Collection[str]) -> Design:
    """Complete the pair of switches at these sites. A third site needs them only for nodes."""
    for site in design.sites:
        needs_them = site.role is not SiteRole.THIRD or design.nodes_in(site.id)
        if site.id in site_ids and needs_them and len(design.switches_in(site.id)) < 2:
            design = _with_pair(design, site)
    return design


def further_switch(design: Design, site: Site) -> Switch:
    """Create a switch like the site's last one, without cables, and with the next free letter: "Switch P-C"."""
    letter, names = SITE_LETTERS[site.role].lower(), {switch.name for switch in design.switches}
    side = next((side for side in ascii_lowercase if f"switch-{letter}-{side}" not in design.by_id), "z")
    (name,) = unique_names([f"Switch {letter.upper()}-{side.upper()}"], names)
    new_id = _free_id(design, f"switch-{letter}-{side}")
    if known := design.switches_in(site.id):
        return known[-1].evolve(id=new_id, name=name, peer=None, owned=False)
    return Switch(id=new_id, name=name, site=site.id, pfc=uses_roce(design, site.id), automatic_ports=True)


def switch_row(design: Design, site_id: str) -> tuple[Switch, ...]:
    """Return the site's switches as they are drawn, from left to right. The cabling does not depend on this order."""
    ranks = {key: rank for rank, key in enumerate(design.layout.switch_order)}
    return tuple(sorted(design.switches_in(site_id), key=lambda switch: ranks.get(switch.id, len(ranks))))


def fitting_port_count(design: Design, used: int) -> int:
    """Return the size of a switch with this many ports in use: from the price list, or else the smallest usual one."""
    needed = used + _SPARE_PORTS
    usual = next((size for size in _SIZES if size >= needed), _SIZES[-1])
    if not design.listed_sizes.switches:
        return usual
    return design.listed_sizes.switch_ports(needed, usual, node_port_mbit(design), is_fibre_channel=False)


def with_fitting_switches(design: Design) -> Design:
    """Size the automatic switches. Those of a site are alike, because they are bought as a pair."""
    used = ports_used(design)

    def fitted(switch: Switch) -> Switch:
        if switch.owned or not switch.automatic_ports:
            return switch
        most_used = max(used[member.id] for member in design.switches_in(switch.site))
        return switch.evolve(ports=fitting_port_count(design, most_used))

    switches = tuple(map(fitted, design.switches))
    return design if switches == design.switches else design.evolve(switches=switches)


def with_fitting_pfc(before: Design, design: Design) -> Design:
    """Turn PFC on or off where RoCE came or went since ``before``."""
    changed = {site.id for site in design.sites if uses_roce(before, site.id) != uses_roce(design, site.id)}
    switches = (it.evolve(pfc=uses_roce(design, it.site)) if it.site in changed else it for it in design.switches)
    return design.evolve(switches=tuple(switches))


def with_second_route(design: Design) -> Design:
    """Double a single link between the main sites. Either route has the bandwidth for all traffic."""
    ends = {site.id for site in design.data_sites}
    between = [link for link in design.network_links if {link.a, link.b} == ends]
    if len(between) != 1:
        return design
    only = between[0]
    stem = only.name.removesuffix(" A").removesuffix(" B")
    side, other = "BA" if only.name.endswith(" B") else "AB"
    if only.name == stem != "LAN":
        # A typed name stays as it is, and says nothing about the second route.
        first_name, second_name = only.name, f"LAN {other}"
    else:
        first_name, second_name = f"{stem} {side}", f"{stem} {other}"
    first = only.evolve(name=first_name, route=only.route or side)
    second = only.evolve(
        id=_free_id(design, only.id.removesuffix("-b") if side == "B" else f"{only.id[:56]}-b"),
        owned=False,
        set_values=() if only.owned else only.set_values,
        name=second_name,
        route=side if first.route == other else other,
        switches=(),
    )
    return design.evolve(network_links=(*(first if link is only else link for link in design.network_links), second))


def with_replication_on_routes(before: Design, design: Design) -> Design:
    """Put arrays on the routes when they begin to replicate over Ethernet. Circuits that were chosen or owned stay."""
    settled_ids = {link.id for link in before.replication_links if joins_arrays_by_ethernet(before, link)}
    links = []
    for link in design.replication_links:
        is_wanted = link.shares_routes if link.id in settled_ids else not link.owned
        links.append(link.evolve(shares_routes=is_wanted and joins_arrays_by_ethernet(design, link)))
    return design if tuple(links) == design.replication_links else design.evolve(replication_links=tuple(links))


def ends_at_its_sites(design: Design, link: NetworkLink) -> bool:
    return tuple(design.switch(key).site for key in link.switches) == (link.a, link.b)


def with_route_ends(design: Design, loose: Collection[str]) -> Design:
    """End each of these links on the switch of either site that has the fewest routes."""
    load = Counter(switch for link in design.network_links if link.id not in loose for switch in link.switches)

    def ended(link: NetworkLink) -> NetworkLink:
        choices = [[switch.id for switch in design.switches_in(site_id)] for site_id in (link.a, link.b)]
        ends = tuple(min(ids, key=load.__getitem__) for ids in choices) if all(choices) else ()
        load.update(ends)
        return link.evolve(switches=ends)

    return design.evolve(network_links=tuple(ended(ln) if ln.id in loose else ln for ln in design.network_links))


def without_route_ends(design: Design, loose: Collection[str]) -> Design:
    links = (link.evolve(switches=()) if link.id in loose else link for link in design.network_links)
    return design.evolve(network_links=tuple(links))


def _with_pair(design: Design, site: Site) -> Design:
    letter, known = SITE_LETTERS[site.role].lower(), design.switches_in(site.id)
    names = {switch.name for switch in design.switches}
    sides = "a" if known and known[0].id.endswith("-b") else "ab"[len(known) :]
    pair = list(known)
    for side in sides:
        (name,) = unique_names([f"Switch {letter.upper()}-{side.upper()}"], names)
        new_id = _free_id(design, f"switch-{letter}-{side}")
        pair.append(Switch(id=new_id, name=name, site=site.id, pfc=uses_roce(design, site.id), automatic_ports=True))
    first, second = reversed(pair) if sides == "a" else pair
    others = (switch for switch in design.switches if switch.site != site.id)
    switches = (*others, first.evolve(peer=second.id), second.evolve(peer=first.id))
    order = [other.id for other in design.sites]
    return design.evolve(switches=tuple(sorted(switches, key=lambda switch: order.index(switch.site))))


def _free_id(design: Design, wanted: str) -> str:
    return next_id(f"{wanted}-", design.by_id) if wanted in design.by_id else wanted
