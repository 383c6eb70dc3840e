"""Checklists for the Ethernet and Fibre Channel switches: what each port needs, in no vendor's syntax."""

from collections.abc import Iterator

from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_aside
from designer.base.units import percent_text, rate_text
from designer.model.design import Design
from designer.model.labels.network_names import vm_network_texts
from designer.model.switch import Switch
from designer.planning.network.cables import CableUse, cables_of, device_names, ethernet_cables
from designer.planning.network.fabrics import (
    FabricSwitch,
    SanPort,
    fabric_switches,
    needs_long_distance_mode,
    san_ports,
    zones_of,
)
from designer.planning.network.qos import QOS_SOURCE, traffic_classes
from designer.planning.network.routing import has_ring
from designer.planning.network.switch_ports import SwitchPorts, switch_ports
from designer.runbook.provisioning.checklists import merged
from designer.runbook.steps import NETWORK_DEVICES, DesignSchedule, RunbookStep, StaffRole

_USES = {
    CableUse.HOST: msg("to the servers"),
    CableUse.ARRAY: msg("to the array"),
    CableUse.PEER: msg("to the peer switch, as one bundle"),
    CableUse.ROUTE: msg("to the other site"),
    CableUse.REPLICATION: msg("to the other site, for replication only"),
    CableUse.UPLINK: msg("to the core network, in one LACP bundle with the uplink of its peer, if it has one"),
}


def switch_steps(cluster: Design, whole: Design | None = None) -> Iterator[RunbookStep]:
    """The ports of one of two clusters are those of the ``whole`` design, which alone knows the WAN."""
    if not cluster.switches:
        return
    design = whole or cluster
    own = (ports for ports in switch_ports(design) if ports.switch in cluster.by_id)
    yield RunbookStep(
        msg("Configure the switch ports"),
        points=(
            *merged((switch.name, _switch(design, switch)) for switch in cluster.switches),
            *_loop_prevention(design, cluster),
            *merged((design.name_of(ports.switch), _ports(design, ports)) for ports in own),
            *vm_network_texts(design),
            *_traffic_classes(cluster),
            *_shaping(design, cluster),
        ),
        notes=(
            msg("Lay the cables as the cable schedule of the low-level design lists them."),
            msg("Do not bundle the ports to the servers with LACP: their teams are switch-independent."),
        ),
        references=(QOS_SOURCE,),
        owner=StaffRole.NETWORK,
        runs_on=NETWORK_DEVICES,
    )


def fabric_steps(design: Design, whole: Design | None = None) -> Iterator[RunbookStep]:
    """Only the ``whole`` design knows by which site's letter a switch is named."""
    own = {switch.id for switch in fabric_switches(design)} if design.switches else ()
    if not (switches := [switch for switch in fabric_switches(whole or design) if switch.id in own]):
        return
    place = msg("the SAN switches")
    ports = tuple(merged((it.name, _fabric_switch(design, it)) for it in switches))
    yield RunbookStep(
        msg("Cable the SAN fabrics"),
        points=(*ports, *_inter_switch_links(design)),
        schedule=DesignSchedule.CABLES,
        scheduled=ports,
        notes=(msg("Give each switch of a fabric its own domain ID, and never join two fabrics."),),
        owner=StaffRole.STORAGE,
        runs_on=place,
    )
    zones = (
        (_san_port(design, zone.initiator), as_message(tuple(_san_port(design, it) for it in zone.targets)))
        for zone in zones_of(design)
    )
    if points := tuple(merged(zones)):
        legend = msg("Create one zone for each port before a colon, with the array ports listed after it.")
        yield RunbookStep(
            msg("Zone the SAN fabrics"),
            points=(legend, *points),
            schedule=DesignSchedule.ZONES,
            scheduled=(legend, *points),
            owner=StaffRole.STORAGE,
            runs_on=place,
        )


def _switch(design: Design, switch: Switch) -> Message:
    return sentences(
        msg("at {site}, with an MTU of {mtu} on every port.", site=design.name_of(switch.site), mtu=str(switch.mtu)),
        msg("Model: {model}.", model=switch.model) if switch.model else None,
        msg("PFC and ETS are on.") if switch.pfc else None,
        msg("Its peer is {switch}.", switch=design.name_of(switch.peer)) if switch.peer else None,
    )


def _loop_prevention(design: Design, cluster: Design) -> Iterator[Message]:
    if has_ring(design):
        yield msg(
            "Before you connect {routes}, make each site's switches an MLAG pair, and these links one LACP bundle "
            "between the pairs. Otherwise they form a layer 2 loop.",
            routes=tuple(link.name for link in design.routes),
        )
    elif cluster.peer_links:
        yield msg("Before you connect the uplinks, make each switch and its peer an MLAG pair.")
    if not cluster.arrays:
        yield msg(
            "Keep spanning tree on as a safeguard, also towards the core network. Make the ports to servers edge ports."
        )
        return
    yield msg(
        "Keep spanning tree on as a safeguard, also towards the core network. Make the ports to servers and arrays "
        "edge ports."
    )


def _ports(design: Design, ports: SwitchPorts) -> Message:
    needs = ports.needs
    return sentences(
        msg_n(
            "port {ports} {use}, {rate}.",
            "ports {ports} {use}, {rate}.",
            len(ports.numbers),
            ports=ports.ranges,
            use=_USES[needs.use],
            rate=rate_text(needs.rate_mbit),
        ),
        msg("Tagged VLANs: {vlans}.", vlans=", ".join(map(str, needs.vlans))) if needs.vlans else None,
        msg("For an array port that cannot tag, make its VLAN native.") if needs.use is CableUse.ARRAY else None,
        msg("Untagged: {networks}.", networks=tuple(map(design.name_of, needs.untagged))) if needs.untagged else None,
        msg("PFC and ETS are required.") if needs.pfc else None,
    )


def _shaping(design: Design, cluster: Design) -> Iterator[Message]:
    """A port that is faster than its circuit never queues, so its priorities have no effect."""
    rates: dict[str, Message] = {}
    for cable in ethernet_cables(design):
        is_own = cable.a.element in cluster.by_id or cable.b.element in cluster.by_id
        if is_own and cable.link and cable.rate_mbit < cable.port_mbit:
            name = design.name_of(cable.link)
            rates[cable.link] = with_aside(rate_text(cable.rate_mbit), name)
    if rates:
        yield msg(
            "Shape the outgoing traffic of each port to the other site to the rate of its circuit: {rates}. Otherwise "
            "the carrier drops the excess, whatever its QoS priority.",
            rates=tuple(rates.values()),
        )


def _traffic_classes(design: Design) -> Iterator[Message]:
    for kind in traffic_classes(design):
        yield sentences(
            msg("ETS reserves {share} for priority {n}.", share=percent_text(kind.percent), n=kind.priority),
            msg("PFC is on for this priority only.") if kind.pfc else None,
        )


def _fabric_switch(design: Design, switch: FabricSwitch) -> Message:
    own = (port for port in san_ports(design) if (port.site, port.fabric) == (switch.site, switch.fabric))
    return msg(
        "fabric {fabric} at {site}. Ports: {ports}.",
        fabric=switch.fabric,
        site=design.name_of(switch.site),
        ports=", ".join(f"{port.switch_port} = {design.name_of(port.element)} {port.name}" for port in own) or "–",
    )


def _inter_switch_links(design: Design) -> Iterator[Message]:
    names = device_names(design)
    cables = [cable for cable in cables_of(design) if cable.use is CableUse.ISL]
    for cable in cables:
        yield msg(
            "Inter-switch link of {rate}: from {a}, port {a_port}, to {b}, port {b_port}.",
            rate=rate_text(cable.rate_mbit),
            a=names[cable.a.element],
            a_port=cable.a.port,
            b=names[cable.b.element],
            b_port=cable.b.port,
        )
    for cable in cables_of(design):
        if cable.use is CableUse.GATEWAY:
            yield msg(
                "Connect {a}, port {a_port}, to {b}, port {b_port}, and limit its FCIP tunnel to the circuit's rate.",
                a=names[cable.a.element],
                a_port=cable.a.port,
                b=names[cable.b.element],
                b_port=cable.b.port,
            )
    if needs_long_distance_mode(design):
        yield msg(
            "Put both ends of each inter-switch link in long-distance mode, with the buffer credits that its length "
            "and speed need. Measure that it reaches its speed: with the default credits a long link does not."
        )


def _san_port(design: Design, port: SanPort) -> Message:
    name = msg("{owner} {port}", owner=design.name_of(port.element), port=port.name)
    return with_aside(name, port.wwpn) if port.wwpn else name
