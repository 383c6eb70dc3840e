"""Checklists for the Ethernet switches and the SAN zones: what each port needs, in no vendor's syntax."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import percent_text, rate_text
from designer.model.design import Design
from designer.model.switch import Switch
from designer.planning.network.cables import CableUse
from designer.planning.network.fabrics import SanPort, zones_of
from designer.planning.network.qos import QOS_SOURCE, traffic_classes
from designer.planning.network.switch_ports import SwitchPorts, switch_ports
from designer.runbook.provisioning.checklists import merged
from designer.runbook.steps import Role, Step

_USES = {
    CableUse.HOST: msg("to the nodes"),
    CableUse.PEER: msg("to the peer switch"),
    CableUse.ROUTE: msg("to the other site"),
}


def switch_steps(design: Design) -> Iterator[Step]:
    if not design.switches:
        return
    classes = tuple(_traffic_classes(design))
    yield Step(
        msg("Configure the switch ports"),
        points=(
            *merged((switch.name, _switch(design, switch)) for switch in design.switches),
            *merged((design.name_of(ports.switch), _ports(design, ports)) for ports in switch_ports(design)),
            *classes,
        ),
        notes=(msg("Do not bundle the ports to the nodes with LACP: their teams are switch-independent."),),
        references=(QOS_SOURCE,),
        owner=Role.NETWORK,
        runs_on=msg("the switches, routers and firewalls"),
    )
    zones = (
        (_san_port(design, zone.initiator), msg("{names}", names=tuple(_san_port(design, it) for it in zone.targets)))
        for zone in zones_of(design)
    )
    if points := tuple(merged(zones)):
        yield Step(
            msg("Zone the SAN fabrics"),
            points=points,
            notes=(msg("Create one zone for each host adapter, with the array ports listed after it."),),
            owner=Role.STORAGE,
            runs_on=msg("the SAN switches"),
        )


def _switch(design: Design, switch: Switch) -> Message:
    return sentences(
        msg("at {site}, with an MTU of {mtu}.", site=design.name_of(switch.site), mtu=str(switch.mtu)),
        msg("PFC and ETS are on.") if switch.pfc else None,
        msg("Its peer is {switch}.", switch=design.name_of(switch.peer)) if switch.peer else None,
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
        msg("Untagged: {networks}.", networks=tuple(map(design.name_of, needs.untagged))) if needs.untagged else None,
        msg("MTU: {mtu}.", mtu=str(needs.mtu)),
        msg("PFC and ETS are required.") if needs.pfc else None,
    )


def _traffic_classes(design: Design) -> Iterator[Message]:
    for kind in traffic_classes(design):
        yield sentences(
            msg("ETS reserves {share} for priority {n}.", share=percent_text(kind.percent), n=kind.priority),
            msg("PFC is on for this priority only.") if kind.pfc else None,
        )


def _san_port(design: Design, port: SanPort) -> str:
    name = f"{design.name_of(port.element)} {port.name}"
    return f"{name} ({port.wwpn})" if port.wwpn else name
