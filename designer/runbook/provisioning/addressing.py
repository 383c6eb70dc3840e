"""Checklists from the address plan: proposals to confirm, router interfaces, routes and the addresses of devices."""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, msg, sentences, with_label
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.links import site_links
from designer.model.addresses import Address, Subnet
from designer.model.design import Design
from designer.model.link import Network
from designer.model.vlans import is_replaced
from designer.planning.network.addresses import AddressPlan, DeviceAddress, address_plan
from designer.planning.network.hosts import host_networks
from designer.planning.network.routing import TRANSIT, Router, planned_networks, routed_by, transits_of
from designer.planning.network.vm_networks import guest_vlans
from designer.runbook.arbiters import reachable_text
from designer.runbook.provisioning.checklists import merged
from designer.runbook.steps import NETWORK_DEVICES, DesignSchedule, RunbookStep, StaffRole


def proposal_step(design: Design, whole: Design | None = None) -> Iterator[RunbookStep]:
    """Yield the step that confirms the proposed addresses, before any device is configured with them."""
    if points := tuple(merged(_proposals(design, whole))):
        yield RunbookStep(
            msg("Confirm the proposed addresses"),
            seen=msg("The network administrator has confirmed every proposed subnet, address and router."),
            points=points,
            notes=(
                msg(
                    "These values are proposals. To use other subnets, gateways or addresses, enter them in the "
                    "design and generate the runbook again."
                ),
            ),
            owner=StaffRole.NETWORK,
            is_condition=True,
            runs_on=NETWORK_DEVICES,
            schedule=DesignSchedule.ADDRESSES,
            scheduled=points,
        )


def routing_step(design: Design, whole: Design | None = None) -> Iterator[RunbookStep]:
    """Yield the steps that give the switches and the core routers their interfaces and routes.

    If the design is the standby of ``whole``, the gateway of a subnet that moves at failover stays down.
    """
    whole = whole or design
    clusters = clusters_of(whole)
    waits = clusters.moves_subnet and design.node_ids <= clusters.standby.node_ids
    idle = [network for network in design.networks if waits and network.is_for_vms]
    yield from _live_routing_step(design, whole, idle)
    if waits:
        gateways: list[Message] = []
        if idle and design.switches:
            plan = address_plan(design, whole)
            gateways += (text for network in idle for text in _core_gateways(plan, network))
            if vlans := _unplanned_vlans(whole):
                gateways.append(msg("this site's interfaces for the VMs' own VLANs ({vlans}).", vlans=vlans))
        yield RunbookStep(
            msg("Prepare the VMs' gateway, and leave it shut down"),
            seen=msg("The interface is down at this site, and the subnet is routed only to the primary site."),
            points=tuple(msg("Keep shut down until a failover: {interface}", interface=text) for text in gateways),
            notes=() if idle else (msg("The VMs need a subnet without hosts, because it moves with them."),),
            references=("S440",),
            owner=StaffRole.NETWORK,
            runs_on=NETWORK_DEVICES,
        )


def _live_routing_step(design: Design, whole: Design, idle: list[Network]) -> Iterator[RunbookStep]:
    if not design.switches:
        return
    plan = address_plan(design, whole)
    items: tuple[tuple[str | Message, Message], ...] = (
        *_switch_routing(design, plan),
        *_core_routing(design, plan, idle),
    )
    if points := tuple(with_label(name, text) for name, text in items):
        yield RunbookStep(
            msg("Configure the gateways and routes"),
            seen=msg("Every gateway answers, also with any one switch or router turned off.")
            if not site_links(design)
            else msg("Every gateway answers from the other site, and with any one switch or router turned off."),
            points=(*points, *_arbiter_access(design), *(() if idle else _guest_gateways(whole))),
            notes=(
                msg("Two devices share each address by VRRP or a similar protocol."),
                msg(
                    "Each also needs an address of its own in that subnet; take one that the address plan leaves free."
                ),
            ),
            owner=StaffRole.NETWORK,
            runs_on=NETWORK_DEVICES,
        )


def _arbiter_access(design: Design) -> Iterator[Message]:
    if reachable := reachable_text(design):
        provider = msg(
            "The client's core network provides this, with a gateway and WAN or internet access on each side."
        )
        yield sentences(reachable, provider)


def _guest_gateways(design: Design) -> Iterator[Message]:
    if vlans := _unplanned_vlans(design):
        yield msg(
            "Core routers: the present gateways of the VMs' own VLANs ({vlans}), wherever this cluster has servers.",
            vlans=vlans,
        )


def _unplanned_vlans(design: Design) -> str:
    """List the VLANs that the VMs bring along, and that have no subnet in the address plan."""
    planned = {network.vlan for network in design.networks if not is_replaced(design, network.id)}
    return ", ".join(map(str, sorted(guest_vlans(design) - planned)))


def address_points(design: Design, owner: str) -> Iterator[Message]:
    """Yield the addresses of an array, the witness or the mediator."""
    plan = address_plan(design) if design.switches else None
    if plan is not None:
        own = [device for device in plan.devices if device.owner == owner]
        yield from merged((_name(design, device), _device(plan, device)) for device in own)
        if owner not in {array.id for array in design.arrays}:
            yield from _uncabled_points(design, own)


def _uncabled_points(design: Design, devices: Iterable[DeviceAddress]) -> Iterator[Message]:
    """The server of a witness or mediator at one of the sites is the client's, so the design has no cable for it."""
    for device in devices:
        switches = design.switches_in(device.site) if device.site else ()
        if switches and device.network and device.network.vlan:
            yield msg(
                "If its server is not on VLAN {vlan} yet, cable it to a free access port of that VLAN on {switch}. "
                "The cable schedule and the bill do not include this.",
                vlan=str(device.network.vlan),
                switch=switches[0].name,
            )


def _name(design: Design, device: DeviceAddress) -> Message | str:
    owner = design.cluster.name if device.owner is None else design.name_of(device.owner)
    return msg("{owner} {port}", owner=owner, port=device.port) if device.port else owner


def _device(plan: AddressPlan, device: DeviceAddress) -> Message:
    network, address = device.network, device.planned.address
    router = plan.routers.get((network.id, device.site)) if network else None
    return sentences(
        msg("address {address}.", address=_interface(address, device.subnet)),
        msg("VLAN: {vlans}.", vlans=str(network.vlan)) if network and network.vlan else None,
        msg("MTU: {mtu}.", mtu=str(network.mtu)) if network and device.port else None,
        msg("Gateway: {address}.", address=str(router)) if router else None,
    )


def _interface(address: Address | None, subnet: Subnet) -> str:
    return "DHCP" if address is None else f"{address}/{subnet.prefixlen}"


def _proposals(design: Design, whole: Design | None) -> Iterator[tuple[str, Message]]:
    adapters = [adapter for host in host_networks(design) for adapter in host.adapters]
    if not adapters:
        return
    ranges: dict[tuple[str, Subnet], list[Address]] = {}
    for adapter in adapters:
        if adapter.is_proposed and adapter.address:
            ranges.setdefault((adapter.network.name, adapter.subnet), []).append(adapter.address)
    for (name, subnet), own in ranges.items():
        text = msg(
            "proposed addresses {first} to {last} in {subnet}.",
            first=str(own[0]),
            last=str(own[-1]),
            subnet=str(subnet),
        )
        yield name, text
    plan, by_id = address_plan(design, whole), {network.id: network for network in planned_networks(design)}
    others = [(by_id[key].name, at) for (key, _), at in plan.routers.items() if at not in by_id[key].gateways]
    for name, addresses in _by_name(others).items():
        yield name, msg("proposed router {address}.", address=addresses)
    devices = [
        (design.cluster.name if it.owner is None else design.name_of(it.owner), it.planned.address)
        for it in plan.devices
        if it.planned.is_proposed and it.planned.address
    ]
    for name, addresses in _by_name(devices).items():
        yield name, msg("proposed: {addresses}.", addresses=addresses)


def _by_name(addresses: list[tuple[str, Address]]) -> dict[str, tuple[str, ...]]:
    return {name: tuple(dict.fromkeys(str(it) for own, it in addresses if own == name)) for name, _ in addresses}


def _gateway(network: Network, address: Address | None, subnet: Subnet) -> Message:
    return sentences(
        msg("interface {address} for {network}.", address=_interface(address, subnet), network=network.name),
        msg("VLAN: {vlans}.", vlans=str(network.vlan)) if network.vlan else None,
        msg("IP MTU: {mtu}.", mtu=str(network.mtu)),
    )


def _route(subnets: list[Subnet], router: Address | None) -> Message:
    return msg("route {subnet} through {router}.", subnet=tuple(map(str, subnets)), router=str(router))


def _switch_routing(design: Design, plan: AddressPlan) -> Iterator[tuple[str, Message]]:
    routed = routed_by(design, Router.SWITCHES)
    for site in dict.fromkeys(site for _, site in plan.next_hops):
        pair = " + ".join(switch.name for switch in design.switches_in(site)) or design.name_of(site)
        for network in routed:
            yield pair, _gateway(network, plan.routers[network.id, site], plan.subnets[network.id, site].subnet)
        for transit in planned_networks(design):
            if (key := (transit.id, site)) in plan.next_hops:
                yield pair, _gateway(transit, plan.next_hops[key], plan.subnets[key].subnet)
        for (via, other), hop in plan.next_hops.items():
            behind = [plan.subnets[net.id, other].subnet for net in routed if transits_of(design, net)[0] == via]
            if other != site and behind:
                yield pair, _route(behind, hop)
        if (TRANSIT, site) in plan.routers:
            yield pair, msg("default route through {router}.", router=str(plan.routers[TRANSIT, site]))


def _core_gateways(plan: AddressPlan, network: Network) -> Iterator[Message]:
    own = {plan.subnets[key].subnet: router for key, router in plan.routers.items() if key[0] == network.id}
    return (_gateway(network, router, subnet) for subnet, router in own.items())


def _core_routing(design: Design, plan: AddressPlan, idle: list[Network]) -> Iterator[tuple[Message, Message]]:
    core = msg("Core routers")
    for network in (network for network in routed_by(design, Router.CORE) if network not in idle):
        shared = msg("A router at each site holds it.") if network.stretched and site_links(design) else None
        yield from ((core, sentences(text, shared)) for text in _core_gateways(plan, network))
    if reached := [network for network in routed_by(design, Router.SWITCHES) if network.gateway]:
        for (via, site), hop in plan.next_hops.items():
            if via == TRANSIT:
                yield core, _route([plan.subnets[network.id, site].subnet for network in reached], hop)
