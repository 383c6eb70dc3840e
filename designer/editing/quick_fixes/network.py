"""Quick fixes for switches, cables, teams and VLANs."""

from collections import Counter

from designer.base.texts import Message, msg
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.network import SetNetworkLayout
from designer.editing.quick_fixes.builder import FixBuilder, MakeFix, first_of, set_all, subjects_of_type
from designer.model.design import Design
from designer.model.link import Network, NetworkLink, NetworkRole
from designer.model.node import Node
from designer.model.switch import Switch
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.network.cables import networks_by_switch, ports_used
from designer.planning.network.host_ports import usual_teaming
from designer.planning.network.layouts import suitable_layout
from designer.planning.network.routing import planned_networks
from designer.planning.network.vm_networks import guest_vlans
from designer.planning.sizing.distance import links_shorter_than_sites

_PORT_COUNTS = (24, 48, 64, 96, 128)
_VLANS = range(2, 4095)


def _add_layout(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    steps.do(SetNetworkLayout(steps.design_id, suitable_layout(steps.design)))
    return msg("Add switches, ports and VLANs")


def _cable_alternately(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Cable the ports in use to the site's switches in turn, the team first, as a layout does."""
    design, nodes = steps.design, subjects_of_type(steps, subjects, Node)
    for node in nodes:
        switches = _switches_at(design, node.site)
        if len(switches) <= 1 or len(node.team) <= 1:
            return None
        used = sorted(filter(node.uses, node.ports), key=lambda port: not port.teamed)
        cabled = {port.name: port.evolve(switch=switches[at % len(switches)]) for at, port in enumerate(used)}
        steps.set(node.id, "ports", tuple(cabled.get(port.name, port) for port in node.ports))
    return msg("Cable {what} to both switches", what=steps.named(node.id for node in nodes))


def _leave_single_switch(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """A finding without a switch is about a card, which must be bought."""
    return _cable_alternately(steps, subjects) if subjects_of_type(steps, subjects, Switch) else None


def _cable_like_the_others(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    design = steps.design
    for node in subjects_of_type(steps, subjects, Node):
        others = (other for other in design.nodes_in(node.site) if other.id not in subjects)
        cables = Counter((port.name, port.switch) for other in others for port in other.ports if port.switch)
        usual = {name: switch for (name, switch), _ in reversed(cables.most_common())}
        steps.set(node.id, "ports", tuple(port.evolve(switch=usual.get(port.name, port.switch)) for port in node.ports))
    return msg("Cable {what} like the other servers", what=steps.named(subjects))


def _larger_switch(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    used = ports_used(steps.design)
    for switch in subjects_of_type(steps, subjects, Switch):
        needed = max(used[switch.id], switch.ports)
        steps.set(switch.id, "ports", next((count for count in _PORT_COUNTS if count >= needed), needed))
    return msg("Give {what} enough ports", what=steps.named(subjects))


def _spread_routes(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    design = steps.design
    for at, link in enumerate(subjects_of_type(steps, subjects, NetworkLink)):
        ends = [_switches_at(design, site) for site in (link.a, link.b)]
        if min(map(len, ends)) <= 1:
            return None
        steps.set(link.id, "switches", tuple(switches[at % len(switches)] for switches in ends))
    return msg("End the routes on different switches")


def _change_teaming(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    for node in subjects_of_type(steps, subjects, Node):
        steps.set(node.id, "teaming", usual_teaming(node.os))
    return msg("Use the teaming method of the Windows version on {what}", what=steps.named(subjects))


_enable_pfc = set_all(Switch, "pfc", True, lambda what: msg("Enable PFC and ETS on {what}", what=what))


def _tag_networks(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    for network in subjects_of_type(steps, subjects, Network):
        _give_free_vlan(steps, network)
    return msg("Give {what} a free VLAN", what=steps.named(subjects))


def _separate_vlans(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Move the second network; overlapping subnets are for the architect to choose."""
    networks = subjects_of_type(steps, subjects, Network)
    return _tag_networks(steps, subjects[1:]) if len({network.vlan for network in networks}) == 1 else None


def _raise_mtu(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    design = steps.design
    carried = networks_by_switch(design)
    for switch in subjects_of_type(steps, subjects, Switch):
        needed = (network.switch_mtu for network in planned_networks(design) if network.id in carried[switch.id])
        steps.set(switch.id, "mtu", max(switch.mtu, Switch.model_fields["mtu"].default, *needed))
    return msg("Raise the MTU of {what}", what=steps.named(subjects))


def _one_gateway(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    networks = subjects_of_type(steps, subjects, Network)
    kept = next((network for network in networks if NetworkRole.MANAGEMENT in network.roles), None)
    if kept is None:
        return None
    for network in networks:
        steps.set(network.id, "gateway", network is kept)
    return msg("Keep only the gateway of {what}", what=kept.name)


def _carry_networks(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    missing = tuple(network.id for network in subjects_of_type(steps, subjects, Network))
    for link in subjects_of_type(steps, subjects, NetworkLink):
        steps.set(link.id, "networks", tuple(dict.fromkeys((*link.networks, *missing))))
    return msg("Carry {what} between the sites", what=steps.named(missing))


def _give_free_vlan(steps: FixBuilder, network: Network) -> None:
    """Take the first free VLAN after the network's own."""
    taken = {other.vlan for other in steps.design.networks} | guest_vlans(steps.design)
    free = (vlan for vlan in _VLANS if vlan not in taken)
    steps.set(network.id, "vlan", min(free, key=lambda vlan: vlan < (network.vlan or 0)))


def _switches_at(design: Design, site: str) -> list[str]:
    return [switch.id for switch in design.switches if switch.site == site]


def _automatic_latency(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """A link that is shorter than the distance between its sites gets that distance too."""
    links = [link for link in inter_site_links(steps.design) if link.id in subjects]
    if not links:
        return None
    too_short = links_shorter_than_sites(steps.design)
    values = [(link.id, ValueKind.LATENCY) for link in links]
    values += [(link.id, ValueKind.DISTANCE) for link in links if link in too_short]
    steps.do(MakeAutomatic(steps.design_id, tuple(values)))
    return msg("Use automatic values for {what}", what=steps.named(link.id for link in links))


NETWORK_FIXES: dict[str, MakeFix] = {
    "ST51": _automatic_latency,
    "NE05": _add_layout,
    "NE06": _leave_single_switch,
    "NE07": _cable_alternately,
    "NE08": first_of(_cable_like_the_others, _cable_alternately),
    "NE09": _larger_switch,
    "NE10": _spread_routes,
    "NE11": _cable_like_the_others,
    "NE13": _change_teaming,
    "NE14": first_of(_enable_pfc, _tag_networks),
    "NE16": _raise_mtu,
    "NE17": _one_gateway,
    "NE18": _separate_vlans,
    "NE30": lambda steps, subjects: _tag_networks(steps, subjects) if subjects else None,
    "NE19": _carry_networks,
    "NE21": _cable_alternately,
    "NE24": set_all(Network, "rdma", "none", lambda what: msg("Turn RDMA off on {what}", what=what)),
}
