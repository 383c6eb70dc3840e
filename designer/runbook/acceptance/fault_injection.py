"""How a tester causes a failure. A design with switches names the ports and cables of its cable schedule."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping

from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.topology.carriers import carriers_of, is_on_routes, sites_of
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.model.design import Design
from designer.model.labels.network_names import networks_text
from designer.model.link import NetworkRole, ReplicationLink
from designer.model.site import SiteRole
from designer.model.witness import WitnessKind
from designer.planning.network.cables import BETWEEN_SITES, Cable, CableUse, cables_of, device_names
from designer.planning.network.fabrics import FABRICS, PortKind, san_ports
from designer.planning.network.routing import Router, planned_networks, router_of
from designer.planning.network.switch_ports import number_ranges
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, down_by

_CUT = msg("Disable the switch ports of all its paths at one end, at once.")
_METHODS: Mapping[LossKind, Message] = {
    LossKind.NODE: msg("Power the server off through its management controller, without a shutdown."),
    LossKind.NODES: msg("Power these servers off at once through their management controllers."),
    LossKind.ARRAY: msg("Disable all host, replication and management ports of the array at once, on the switches."),
    LossKind.PATH: msg("Disable the host ports of one fabric at this site."),
    LossKind.FABRIC: msg("Disable the host ports of all fabrics at this site; leave replication connected."),
    LossKind.SITE: msg("Cut the power to all of its equipment at once."),
    LossKind.LINK: _CUT,
    LossKind.ROUTE: _CUT,
    LossKind.SWITCH: msg("Cut the power to the switch."),
    LossKind.MEDIATOR: msg("Block the traffic from both arrays to the mediator at the firewall."),
    LossKind.DRIVE: msg("Pull one capacity drive from the running server."),
}
_LOCAL_METHODS: Mapping[LossKind, Message] = {
    LossKind.ARRAY: msg("Disable all host ports of the array at once, on the switches."),
    LossKind.FABRIC: msg("Disable the host ports of all fabrics at this site."),
}
"""For arrays that do not replicate."""
_WITNESS_METHODS: Mapping[WitnessKind, Message] = {
    WitnessKind.DISK: msg("Unmap the witness disk from all servers."),
    WitnessKind.CLOUD: msg("Block HTTPS from all servers to the storage account at the firewall."),
}


def fault_method(design: Design, losses: Instant) -> Message:
    """Say how to cause one failure, or that of several links."""
    kind = losses[0].kind
    if kind is LossKind.WITNESS and design.witness is not None:
        return _WITNESS_METHODS.get(design.witness.kind, msg("Stop sharing the witness folder."))
    if kind is LossKind.SITE and design.site(losses[0].id).role is SiteRole.THIRD:
        return msg("Block the traffic from this design's equipment to that site at the firewalls.")
    steps = tuple(_on_switches(design, losses)) if design.switches else ()
    if steps:
        return sentences(*steps)
    return _METHODS[kind] if design.replication_links else _LOCAL_METHODS.get(kind, _METHODS[kind])


def _on_switches(design: Design, losses: Instant) -> Iterator[Message]:
    loss, links = losses[0], down_by(design, losses).links
    if loss.kind is LossKind.ARRAY:
        yield from _disable(design, lambda cable: cable.a.element == loss.id)
    elif loss.kind in {LossKind.PATH, LossKind.FABRIC}:
        yield from _disable(design, _host_paths(design, loss))
    elif loss.kind in {LossKind.LINK, LossKind.ROUTE}:
        yield from _disable(design, lambda cable: cable.use in BETWEEN_SITES and cable.link in links)
        for link in design.replication_links:
            is_cut = all(route.id in links for route in carriers_of(design, link))
            if link.id in links and is_on_routes(design, link) and not is_cut:
                yield _stop_replication(design, link)


def _host_paths(design: Design, loss: Loss) -> Callable[[Cable], bool]:
    """Select the host ports of a site's nodes and arrays on its first fabric, or those of its nodes on all.

    When the nodes lose all paths, their array stays connected: the other site's nodes may carry their I/O to it.
    """
    is_one = loss.kind is LossKind.PATH
    networks = {network.id for network in iscsi_networks(design)[: 1 if is_one else None]}
    ports = {
        (port.element, port.name)
        for port in san_ports(design)
        if port.kind is not PortKind.REPLICATION and (port.fabric == FABRICS[0] or not is_one)
    }
    devices = {node.id for node in design.nodes_in(loss.id)}
    if is_one:
        devices |= {array.id for array in design.arrays_in(loss.id)}
    return lambda cable: (
        cable.a.element in devices
        and ((cable.a.element, cable.a.port) in ports or not networks.isdisjoint(cable.networks))
    )


def _disable(design: Design, is_chosen: Callable[[Cable], bool]) -> Iterator[Message]:
    cables = {number: cable for number, cable in enumerate(cables_of(design), start=1) if is_chosen(cable)}
    if cables:
        yield msg_n(
            "Disable {ports} (cable {numbers}).",
            "Disable at once: {ports} (cables {numbers}).",
            len(cables),
            ports=_switch_ports(design, list(cables.values())),
            numbers=number_ranges(tuple(cables)),
        )


def _stop_replication(design: Design, link: ReplicationLink) -> Message:
    """Stop the replication traffic alone, on routes that stay up."""
    networks = [network for network in planned_networks(design) if NetworkRole.REPLICATION in network.roles]
    if not networks or any(len(network.roles) > 1 for network in networks):
        return msg("Suspend the replication; it has no VLAN of its own to remove.")
    if all(router_of(design, network) is Router.SWITCHES for network in networks):
        return msg(
            "Remove {networks} from the routing of {switches}: shut down these VLAN interfaces.",
            networks=networks_text(design, networks),
            switches=tuple(switch.name for switch in design.switches_in(sites_of(design, link)[0])),
        )
    routes = {route.id for route in carriers_of(design, link)}
    cables = [cable for cable in cables_of(design) if cable.use is CableUse.ROUTE and cable.link in routes]
    return msg(
        "Remove {networks} from {ports}.", networks=networks_text(design, networks), ports=_switch_ports(design, cables)
    )


def _switch_ports(design: Design, cables: list[Cable]) -> tuple[Message | str, ...]:
    """Name the ports switch by switch: the near end of a circuit, and the far end of a node's or array's cable."""
    names = device_names(design)
    ports: defaultdict[str, list[int]] = defaultdict(list)
    for cable in cables:
        end = cable.a if cable.use in BETWEEN_SITES else cable.b
        ports[end.element] += [int(end.port)] if end.port else []
    texts = []
    for switch, numbers in ports.items():
        name = names[switch]
        if numbers:
            ranges = number_ranges(sorted(numbers))
            text = msg_n("{switch} port {ports}", "{switch} ports {ports}", len(numbers), switch=name, ports=ranges)
        else:
            text = msg("the circuit's port at {switch}", switch=name)
        texts.append(text)
    return tuple(texts)
