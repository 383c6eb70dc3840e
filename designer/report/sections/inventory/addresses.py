"""The address plan chapter: VLANs, subnets, and the IP addresses of nodes, cluster, other devices and VMs."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from math import ceil

from designer.base.texts import as_message, msg, msg_in, sentences
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.labels.network_names import CLIENTS_SUBNET, guest_vlan_text, name_service_texts
from designer.model.link import Network
from designer.model.node import Node
from designer.model.vlans import listed_vlans
from designer.planning.network.addresses import AddressPlan, DeviceAddress, address_plan, device_name
from designer.planning.network.routing import TRANSIT, TRANSITS, Router, planned_networks, router_of
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.row_grouping import name_ranges
from designer.report.sections.lld.hosts import vlan_text

_NETWORKS_ABREAST = 5
_MOST_LISTED = 8
_ROOM_TO_WRITE = 84.0
"""The width of a handwritten address, in points."""
_HOLDERS: dict[Router, Text] = {Router.NONE: "–", Router.CORE: msg("core routers"), Router.SWITCHES: msg("switches")}


def addresses_section(studied: AnalysedDesign, *, by_hand: bool = False) -> Section | None:
    """The entered addresses, and proposals for the others; None without nodes.

    ``by_hand`` leaves blank cells instead of proposals, for the as-built document. Consecutive proposals for
    many nodes are printed as ranges.
    """
    design = studied.design
    if not design.nodes:
        return None
    plan = address_plan(design)
    blocks: list[Block] = []
    has_proposals = any(planned.is_proposed for by_id in (plan.subnets, plan.addresses) for planned in by_id.values())
    if has_proposals and not by_hand:
        intro = sentences(
            msg("What is marked as proposed has not been assigned yet."),
            msg("Have the network's owner confirm or replace it before the build."),
        )
        blocks.append(Paragraph(intro, name="proposals"))
    if services := tuple(name_service_texts(design)):
        blocks.append(Paragraph(sentences(*services), name="name-services"))
    blocks.append(_subnets(design, plan, by_hand=by_hand))
    used = [network for network in design.networks if any(key[0] == network.id for key in plan.addresses)]
    tables = ceil(len(used) / _NETWORKS_ABREAST)
    for part in range(tables):
        networks = used[part * len(used) // tables : (part + 1) * len(used) // tables]
        name = f"node-addresses-from-{networks[0].id}" if part else "node-addresses"
        blocks.append(_node_addresses(design, None if by_hand else plan, networks, name))
    if plan.devices:
        blocks.append(_devices(design, plan, by_hand=by_hand))
    if (points := _access_points(design, plan, by_hand=by_hand)).rows:
        blocks.append(points)
    return Section(msg("Address plan"), tuple(blocks))


def _proposed(value: Text) -> Text:
    return msg("{value} (proposed)", value=value)


def _subnets(design: Design, plan: AddressPlan, *, by_hand: bool) -> Table:
    columns = (
        Column(msg("Network")),
        *((Column("VLAN", Align.RIGHT),) if has_vlans(design) else ()),
        Column(msg("Site")),
        Column(msg("Subnet"), share=2, least=_ROOM_TO_WRITE),
        Column(msg("Gateway") if design.switches else msg("Default gateway"), least=_ROOM_TO_WRITE),
        *((Column(msg("Held by")),) if design.switches else ()),
    )
    networks = planned_networks(design)
    rows = tuple(row for network in networks for row in _subnet_rows(design, plan, network, by_hand=by_hand))
    note: Text = ""
    if design.replica is not None:
        note = msg("The servers of the two sites share no subnet. Only networks with a gateway are routed.")
    elif len(rows) > len({network_id for network_id, _ in plan.subnets}) and any(
        network.is_routed for network in networks
    ):
        note = msg("A subnet for one site needs a route to its counterpart at the other.")
    if has_vlans(design):
        rows += tuple(row for network in networks for row in _vm_vlan_rows(design, network, by_hand=by_hand))
    return Table(msg("VLANs and subnets") if has_vlans(design) else msg("Subnets"), columns, rows, note, name="subnets")


def has_vlans(design: Design) -> bool:
    """Whether VLANs are part of the design: without switches, a network that has none may still be tagged."""
    return bool(design.switches) or any(network.vlan for network in design.networks)


def unplanned_access_points(design: Design, plan: AddressPlan) -> list[tuple[str, str]]:
    """Return the cluster's name and entered address, unless the plan lists them."""
    if design.replica or is_plain_host(design) or any(device.owner is None for device in plan.devices):
        return []
    return [(design.cluster.name, design.cluster.access_point.address)]


def _subnet_rows(design: Design, plan: AddressPlan, network: Network, *, by_hand: bool) -> Iterator[Row]:
    sites = {site: planned for (network_id, site), planned in plan.subnets.items() if network_id == network.id}
    if design.replica and router_of(design, network) is Router.NONE:  # a single host has no cluster networks
        used = {node.site for node in design.nodes if (network.id, node.id) in plan.addresses}
        sites = {site: planned for site, planned in sites.items() if site in used}
    for site, planned in list(sites.items())[: 1 if network.stretched else None]:
        subnet: Text = str(planned.subnet)
        if planned.is_proposed:
            subnet = "" if by_hand else _proposed(subnet)
        router, is_default = router_of(design, network), network.gateway or network.is_for_vms or network.id == TRANSIT
        address = plan.routers.get((network.id, site))
        gateway = str(address) if address in network.gateways else "" if by_hand else _proposed(str(address))
        if not is_default:
            gateway = msg("{base}\n{range}", base=gateway, range=msg("static route only")) if design.switches else "–"
        yield (
            Cell(network.name, strong=True),
            *((vlan_text(network),) if has_vlans(design) else ()),
            msg_in("a network", "stretched") if network.stretched and len(sites) > 1 else design.name_of(site),
            subnet,
            "–" if router is Router.NONE else gateway,
            *((_HOLDERS[router],) if design.switches else ()),
        )


def _vm_vlan_rows(design: Design, network: Network, *, by_hand: bool) -> Iterator[Row]:
    """The VLANs that the VMs bring along reach every site with nodes, and the client has their addresses."""
    sites = tuple(site.name for site in design.sites if design.nodes_in(site.id))
    is_stretched = network.stretched and len(sites) > 1
    where = msg_in("a network", "stretched") if is_stretched else as_message(sites)
    address = "" if by_hand else CLIENTS_SUBNET
    holder = (_HOLDERS[Router.CORE],) if design.switches else ()
    for vlan in listed_vlans(design, network):
        if vlan.is_from_vms:
            yield Cell(vlan.name, strong=True), guest_vlan_text(vlan.number), where, address, address, *holder


def _node_addresses(design: Design, plan: AddressPlan | None, networks: Sequence[Network], name: str) -> Table:
    """One column for each network. If nothing is entered, the caption marks the proposals instead of every cell."""
    least = _ROOM_TO_WRITE if plan is None else 0
    columns = (Column(msg("Server")), *(Column(network.name, least=least) for network in networks))
    ids = [network.id for network in networks]
    if plan is None or any(nic.address for node in design.nodes for nic in node.nics if nic.network in ids):
        rows = tuple(
            (Cell(node.name, strong=True), *(_address(plan, node, network) for network in ids)) for node in design.nodes
        )
        return Table(msg("Server addresses"), columns, rows, name=name)
    runs: list[list[Node]] = []
    for node in design.nodes:
        if len(design.nodes) > _MOST_LISTED and runs and _follows(plan, ids, runs[-1][-1], node):
            runs[-1].append(node)
        else:
            runs.append([node])
    rows = tuple(
        (Cell(name_ranges(design, [node.id for node in run]), strong=True), *(_range(plan, n, run) for n in ids))
        for run in runs
    )
    note = msg("The servers of a row take the addresses in order. The Excel export lists every address.")
    return Table(
        _proposed(msg("Server addresses")), columns, rows, note if len(runs) < len(design.nodes) else "", name=name
    )


def _address(plan: AddressPlan | None, node: Node, network: str) -> Text:
    """A dash means that the node has no adapter on that network."""
    entered = {nic.network: nic.address for nic in node.nics}
    if entered.get(network, "–") or plan is None:
        return entered.get(network, "–")
    return _proposed(_range(plan, network, [node]))


def _follows(plan: AddressPlan, networks: Sequence[str], before: Node, node: Node) -> bool:
    """Whether the node's address is the next one in every network."""
    pairs = ([plan.addresses.get((network, each.id)) for each in (before, node)] for network in networks)
    return before.site == node.site and all(
        a and b and a.address and b.address and int(b.address) - int(a.address) == 1 for a, b in pairs
    )


def _range(plan: AddressPlan, network: str, nodes: Sequence[Node]) -> Text:
    first, last = (plan.addresses.get((network, node.id)) for node in (nodes[0], nodes[-1]))
    if first is None or last is None:
        return "–"
    if first.address is None:
        return msg("subnet is full")
    return str(first.address) if len(nodes) == 1 else f"{first.address} – {last.address}"


def _devices(design: Design, plan: AddressPlan, *, by_hand: bool) -> Table:
    """One row for each device and network. An array's ports on a network take its addresses in order."""
    alike: defaultdict[tuple[str, str, str], list[DeviceAddress]] = defaultdict(list)
    for device in plan.devices:
        network = device.network.name if device.network else str(device.subnet)
        alike[device_name(design, device), device.site, network].append(device)
    rows: list[Row] = []
    for (name, _, network), devices in alike.items():
        has_ports = any(device.port for device in devices)
        ports = ", ".join(device.port or "VIP" for device in devices) if has_ports else "–"
        rows.append((Cell(name, strong=True), ports, network, _device_addresses(design, devices, by_hand=by_hand)))
    for (transit, site), address in plan.next_hops.items():
        switches = Cell(", ".join(switch.name for switch in design.switches_in(site)), strong=True)
        rows.append((switches, "VRRP", TRANSITS[transit], "" if by_hand else _proposed(str(address or "–"))))
    columns = (
        Column(msg("Device")),
        Column(msg("Ports")),
        Column(msg("Network")),
        Column(msg("IP address"), share=2, least=_ROOM_TO_WRITE),
    )
    return Table(msg("Addresses of the cluster and other devices"), columns, tuple(rows), name="devices")


def _device_addresses(design: Design, devices: list[DeviceAddress], *, by_hand: bool) -> Text:
    first = devices[0]
    if not first.planned.is_proposed:
        return str(first.planned.address or (design.cluster.access_point.address if first.owner is None else "–"))
    if by_hand:
        return ""
    if any(device.planned.address is None for device in devices):
        return msg("subnet is full")
    return _proposed(", ".join(str(device.planned.address) for device in devices))


def _access_points(design: Design, plan: AddressPlan, *, by_hand: bool) -> Table:
    """The cluster and the other roles need an address to be built; a VM is listed only if it has one."""
    gap = "" if by_hand else msg("to be assigned")
    named = [(name, msg("Cluster"), address or gap) for name, address in unplanned_access_points(design, plan)]
    named += [(vm.name, msg("VM"), vm.address) for vm in design.vms if vm.is_vm and (vm.address or by_hand)]
    named += [
        (vm.network_name or vm.name, phrase_of_choice(vm.kind), vm.address or gap) for vm in design.vms if not vm.is_vm
    ]
    rows = tuple((Cell(name, strong=True), kind, address) for name, kind, address in named)
    columns = Column(msg("Name")), Column(msg("Type")), Column(msg("IP address"), share=2, least=_ROOM_TO_WRITE)
    return Table(msg("Client access addresses"), columns, rows, name="access-points")
