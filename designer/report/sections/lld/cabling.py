"""The cabling chapter: the switches, the cable schedule, and what each switch port needs."""

from collections import defaultdict
from collections.abc import Iterator

from designer.base.texts import Message, msg, sentences, with_label, yes_or_no
from designer.base.units import rate_text
from designer.infrastructure.backup.connection import connection_text
from designer.model.design import Design
from designer.model.link import LinkProtocol
from designer.model.switch import Switch
from designer.planning.network.cables import Cable, CableUse, cables_of, device_names, ports_used
from designer.planning.network.fabrics import (
    FabricSwitch,
    PortKind,
    SanPort,
    fabric_switches,
    inter_switch_links,
    san_ports,
)
from designer.planning.network.routing import planned_networks
from designer.planning.network.switch_ports import PortNeeds, number_ranges, switch_ports
from designer.report.appendices import LONG_ROWS
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.row_grouping import name_ranges

_SERIES = msg(
    "A row with several servers or ports is a series: the first takes the first number, the next the second, and so "
    "on. The Excel export lists every cable."
)
_PEERS = {
    CableUse.HOST: msg("Servers"),
    CableUse.ARRAY: msg("Arrays"),
    CableUse.PEER: msg("Peer link"),
    CableUse.ROUTE: msg("Inter-site link"),
    CableUse.REPLICATION: msg("Replication link"),
    CableUse.UPLINK: msg("Uplink"),
    CableUse.GATEWAY: msg("FCIP gateway"),
}


def cabling_section(design: Design) -> Section | None:
    """A long schedule is printed as series. None if the design has neither switches nor a SAN."""
    if not cables_of(design):
        return None
    intro = msg(
        "Port numbers are proposals. The site survey decides mounting places, cable types and lengths. Out-of-band "
        "management is not listed."
    )
    blocks: tuple[Block, ...] = (_schedule(design, compact=True),)
    if design.switches:
        blocks = (_switches(design), *blocks, _switch_ports(design))
    return Section(msg("Cabling and switch ports"), (Paragraph(intro, name="introduction"), *blocks))


def cable_list(design: Design) -> Table:
    """The schedule with one cable to a row, and the numbers of cables and ports in columns of numbers."""
    return _schedule(design, compact=False, number_align=Align.RIGHT)


def _switches(design: Design) -> Table:
    used = ports_used(design)
    switches: list[tuple[Switch | FabricSwitch, Text, int, str]] = []
    for switch in design.switches:
        model = f"Ethernet, {switch.model}" if switch.model else "Ethernet"
        switches.append((switch, model, used[switch.id], design.name_of(switch.peer) if switch.peer else "–"))
    for fc_switch in fabric_switches(design):
        fabric = msg("Fibre Channel, fabric {fabric}", fabric=fc_switch.fabric)
        switches.append((fc_switch, fabric, fc_switch.used, "–"))
    rows = tuple(
        (Cell(switch.name, strong=True), kind, design.name_of(switch.site), f"{ports}\u2009/\u2009{switch.ports}", peer)
        for switch, kind, ports, peer in switches
    )
    columns = (
        Column(msg("Switch")),
        Column(msg("Type")),
        Column(msg("Site")),
        Column(msg("Ports in use"), Align.RIGHT),
        Column(msg("Peer link to")),
    )
    return Table(msg("Switches"), columns, rows, name="switches")


def _schedule(design: Design, *, compact: bool, number_align: Align = Align.LEFT) -> Table:
    """A cable's number is its place in :func:`cables_of`. An entered WWPN is part of the purpose, and never folded."""
    cables, names, nodes = cables_of(design), device_names(design), {node.id for node in design.nodes}
    on_fabrics = {(port.element, port.name): port for port in san_ports(design)}
    series: defaultdict[tuple[object, Text], dict[int, Cable]] = defaultdict(dict)
    for number, cable in enumerate(cables, start=1):
        is_fabric = cable.use is CableUse.FABRIC
        purpose = _fabric_purpose(on_fabrics[cable.a.element, cable.a.port]) if is_fabric else _purpose(design, cable)
        shared = cable.a.port if cable.a.element in nodes else cable.a.element
        key = shared, cable.b.element, cable.rate_mbit, cable.networks
        series[key if compact and len(cables) > LONG_ROWS else number, purpose][number] = cable
    rows = []
    for (_, purpose), alike in series.items():
        first, devices = next(iter(alike.values())), list(dict.fromkeys(cable.a.element for cable in alike.values()))
        far = [cable.b.port or "–" for cable in alike.values()]
        on_ports = msg("{purpose}; on {rate} ports", purpose=purpose, rate=rate_text(first.port_mbit))
        rows.append(
            (
                Cell(number_ranges(tuple(alike)), strong=True),
                name_ranges(design, devices) if len(devices) > 1 else names[first.a.element],
                ", ".join(dict.fromkeys(cable.a.port or "–" for cable in alike.values())),
                names[first.b.element],
                number_ranges(list(map(int, far))) if len(devices) > 1 else ", ".join(far),
                rate_text(first.rate_mbit),
                purpose if first.port_mbit == first.rate_mbit else on_ports,
            )
        )
    columns = (
        Column(msg("Cable"), number_align),
        Column(msg("Device")),
        Column(msg("Port"), number_align),
        Column(msg("Cabled to")),
        Column(msg("Switch port"), number_align),
        Column(msg("Speed"), Align.RIGHT),
        Column(msg("Purpose"), share=2),
    )
    notes = (*_array_notes(design), _SERIES if len(rows) < len(cables) else None, connection_text(design))
    return Table(msg("Cable schedule"), columns, tuple(rows), sentences(*notes) if any(notes) else "", name="cables")


def _array_notes(design: Design) -> Iterator[Message]:
    if design.arrays:
        yield msg("C1.P2 is the second host port of an array's first controller.")
    arrays_replicate = any(link.protocol is not LinkProtocol.SMB for link in design.replication_links)
    if design.arrays and design.switches:
        yield (
            msg("M marks a management port, and R a replication port.")
            if arrays_replicate
            else msg("M marks a management port.")
        )
    if not design.switches and arrays_replicate:
        yield msg("Replication ports are cabled as the array vendor's guide describes.")


def _fabric_purpose(port: SanPort) -> Text:
    if port.kind is PortKind.REPLICATION:
        return msg("Replication, fabric {fabric}", fabric=port.fabric)
    purpose = msg("Host paths, fabric {fabric}", fabric=port.fabric)
    return msg("{base}\n{range}", base=purpose, range=f"WWPN {port.wwpn}") if port.wwpn else purpose


def _purpose(design: Design, cable: Cable) -> Text:
    if cable.use is CableUse.UPLINK and cable.link is not None:
        return msg("Uplink, path to the witness")
    if cable.link is not None:
        return _circuit_purpose(design, cable)
    if cable.use in {CableUse.PEER, CableUse.UPLINK, CableUse.GATEWAY}:
        return _PEERS[cable.use]
    if cable.use is CableUse.HOST and any(port.name == cable.a.port for port in design.node(cable.a.element).team):
        return msg("Team")
    return ", ".join(network.name for network in planned_networks(design) if network.id in cable.networks) or "–"


def _circuit_purpose(design: Design, cable: Cable) -> Text:
    link = next(link for link in design.network_links + design.replication_links if link.id == cable.link)
    name: Text = link.name
    if cable.use is CableUse.ISL:
        replicates = any(circuit.replicates for circuit in inter_switch_links(design) if circuit.link == link.id)
        name = with_label("ISL", link.name if replicates else msg("Host paths"))
    return msg("{link}, route {route}", link=name, route=link.route) if link.route else name


def _switch_ports(design: Design) -> Table:
    """Switches whose ports are configured alike share a row. The MTU is the switch's, which allows for headers."""
    switches = {switch.id: switch for switch in design.switches}
    networks = {network.id: network.name for network in planned_networks(design)}
    alike: defaultdict[tuple[PortNeeds, str, int], list[str]] = defaultdict(list)
    for ports in switch_ports(design):
        alike[ports.needs, ports.ranges, switches[ports.switch].mtu].append(switches[ports.switch].name)
    rows: list[Row] = []
    for (needs, ranges, mtu), names in sorted(alike.items(), key=lambda item: list(_PEERS).index(item[0][0].use)):
        title = msg("all Ethernet switches") if len(names) == len(switches) else ", ".join(names)
        tagged = ", ".join(map(str, needs.vlans)) or "–"
        untagged = ", ".join(networks[network] for network in needs.untagged) or "–"
        cells = ranges, _PEERS[needs.use], tagged, untagged, str(mtu), yes_or_no(needs.pfc)
        rows.append((Cell(title, strong=True, capital=True), *cells))
    columns = (
        Column(msg("Switches"), share=2),
        Column(msg("Ports")),
        Column(msg("Cabled to")),
        Column(msg("Tagged VLANs"), share=2),
        Column(msg("Untagged")),
        Column("MTU", Align.RIGHT),
        Column("PFC"),
    )
    note = sentences(
        msg("The servers' teams are switch-independent: do not put their ports into a port channel (LACP)."),
        msg("Where an array does not tag, use an access port of its VLAN.") if design.arrays else None,
    )
    return Table(msg("Switch port configuration"), columns, tuple(rows), note, name="switch-ports")
