"""Every address of the design in one table, one to a row."""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.labels.network_names import CLIENTS_SUBNET
from designer.model.link import Network
from designer.model.vlans import listed_vlans
from designer.planning.network.addresses import AddressPlan, address_plan, device_name
from designer.planning.network.routing import TRANSITS, planned_networks
from designer.report.content import Align, Column, Row, Table, Text
from designer.report.sections.inventory.addresses import unplanned_access_points

_PROPOSED = msg("proposed")


def address_list(design: Design) -> Table:
    columns = (
        Column(msg("Device")),
        Column(msg("Port")),
        Column(msg("IP address")),
        Column(msg("Status")),
        Column(msg("Network")),
        Column("VLAN", Align.RIGHT),
        Column(msg("Subnet")),
        Column(msg("Site")),
    )
    if not design.nodes:
        return Table("", columns, ())
    plan = address_plan(design)
    rows = (*_nodes(design, plan), *_devices(design, plan), *_routers(design, plan), *_access_points(design, plan))
    return Table("", columns, rows)


def _place(design: Design, plan: AddressPlan, network: Network, site: str) -> tuple[Text, ...]:
    planned = plan.subnets.get((network.id, site))
    return network.name, str(network.vlan or ""), str(planned.subnet) if planned else "", design.name_of(site)


def _nodes(design: Design, plan: AddressPlan) -> Iterator[Row]:
    for node in design.nodes:
        entered = {nic.network: nic.address for nic in node.nics}
        for network in design.networks:
            if (planned := plan.addresses.get((network.id, node.id))) is not None:
                address: Text = entered.get(network.id) or str(planned.address or "") or msg("subnet is full")
                status = _PROPOSED if planned.is_proposed else ""
                yield node.name, "", address, status, *_place(design, plan, network, node.site)


def _devices(design: Design, plan: AddressPlan) -> Iterator[Row]:
    for device in plan.devices:
        planned, network = device.planned, device.network
        entered = design.cluster.access_point.address if device.owner is None else ""
        yield (
            device_name(design, device),
            device.port,
            str(planned.address or "") or (msg("subnet is full") if planned.is_proposed else entered),
            _PROPOSED if planned.is_proposed else "",
            network.name if network else "",
            str(network.vlan or "") if network else "",
            str(device.subnet),
            design.name_of(device.site),
        )


def _routers(design: Design, plan: AddressPlan) -> Iterator[Row]:
    """A stretched network has one gateway for both sites."""
    for network in planned_networks(design):
        routers = [(site, address) for (key, site), address in plan.routers.items() if key == network.id]
        for site, address in routers[: 1 if network.stretched else None]:
            *place, name = _place(design, plan, network, site)
            status = "" if address in network.gateways else _PROPOSED
            yield msg("Gateway"), "", str(address), status, *place, "" if network.stretched else name
        for vlan in listed_vlans(design, network):
            if vlan.is_from_vms:
                yield msg("Gateway"), "", "", CLIENTS_SUBNET, vlan.name, str(vlan.number or ""), "", ""
    for (transit, site), hop in plan.next_hops.items():
        switches = ", ".join(switch.name for switch in design.switches_in(site))
        yield switches, "VRRP", str(hop or ""), _PROPOSED, TRANSITS[transit], "", "", design.name_of(site)


def _access_points(design: Design, plan: AddressPlan) -> Iterator[Row]:
    """The cluster and the other roles need an address to be built; a VM is listed only if it has one."""
    points = unplanned_access_points(design, plan)
    points += [(vm.network_name or vm.name, vm.address) for vm in design.vms if vm.address or not vm.is_vm]
    points += [("DNS", address) for address in design.cluster.requirements.dns_addresses]
    for name, addresses in points:
        for address in addresses.split(", "):
            yield name, "", address, "" if address else msg("to be assigned"), "", "", "", ""
