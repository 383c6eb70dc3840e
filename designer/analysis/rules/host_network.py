"""Rules for teams, RDMA, jumbo frames, VLANs and gateways. They apply to designs with switches."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import combinations

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule, eras_before
from designer.base.texts import msg
from designer.infrastructure.topology.carriers import management_network
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.link import Rdma
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.switch import Teaming
from designer.planning.network.cables import CableUse, ethernet_cables, networks_by_switch
from designer.planning.network.routing import planned_networks
from designer.resilience.evaluation.name_lists import named


def unsupported_set(design: Design) -> Iterator[Observation]:
    """NE12: Switch Embedded Teaming takes up to eight adapters of the same make, model and speed."""
    nodes = [node for node in _teamed(design) if node.teaming is Teaming.SET]
    if unequal := ids(node for node in nodes if len({port.rate_mbit for port in node.team}) > 1):
        yield Observation(
            unequal,
            msg("The teamed ports of {nodes} differ in speed; SET needs equal adapters.", nodes=named(design, unequal)),
            msg("Team only ports of the same make, model and speed."),
        )
    most = limits.SET_ADAPTERS.value
    if large := ids(node for node in nodes if len(node.team) > most):
        yield Observation(
            large,
            msg("The team of {nodes} has more ports than the {most} of SET.", nodes=named(design, large), most=most),
            msg("Take ports out of the team."),
        )


def teaming_not_available(design: Design) -> Iterator[Observation]:
    """NE13: SET exists from Windows Server 2016. From 2022 a virtual switch cannot be bound to an LBFO team."""
    wrong: defaultdict[tuple[Era, Teaming], list[str]] = defaultdict(list)
    for node in _teamed(design):
        is_too_early = node.teaming is Teaming.SET and node.os in eras_before(Era.W2016)
        if is_too_early or (node.teaming is Teaming.LBFO and node.os not in eras_before(Era.W2022)):
            wrong[node.os, node.teaming].append(node.id)
    for (era, teaming), nodes in wrong.items():
        yield Observation(
            tuple(nodes),
            msg(
                "{os} cannot put a virtual switch on the {teaming} team of {nodes}.",
                os=facts(era).label,
                teaming=teaming.name,
                nodes=named(design, nodes),
            ),
            msg("Use SET from Windows Server 2016, LBFO on 2012 and 2012 R2, and the adapter's own teaming before."),
        )


def lossy_roce(design: Design) -> Iterator[Observation]:
    """NE14: RoCE needs priority flow control (PFC) and ETS on every switch; iWARP does not.

    A missing VLAN is a warning: the priority normally travels in the VLAN tag.
    """
    roce = {network.id: network for network in design.networks if network.rdma is Rdma.ROCE}
    carried = networks_by_switch(design)
    if lossy := ids(switch for switch in design.switches if not switch.pfc and carried[switch.id] & roce.keys()):
        yield Observation(
            lossy,
            msg(
                "RoCE traffic crosses {switches} without priority flow control. Under load, packets are dropped and "
                "SMB traffic stalls.",
                switches=named(design, lossy),
            ),
            msg("Enable PFC and ETS on the switches, or use iWARP adapters."),
        )
    if design.switches and (untagged := ids(network for network in roce.values() if network.vlan is None)):
        yield Observation(
            untagged,
            msg("RoCE on {networks} has no VLAN tag to carry its priority.", networks=named(design, untagged)),
            msg("Give the network a VLAN."),
            severity=Severity.WARNING,
        )


def rdma_on_unsuitable_ports(design: Design) -> Iterator[Observation]:
    """NE15: only SET teams RDMA adapters. RoCE and iWARP on one port is a warning: most adapters run only one."""
    teamed, mixed = [], []
    for node in design.nodes:
        uses = {(port, design.network(nic.network).rdma) for nic in node.nics for port in node.ports_of(nic)}
        ports = [port for port, rdma in uses if rdma is not Rdma.NONE]
        if len(node.team) > 1 and node.teaming is not Teaming.SET and any(port.teamed for port in ports):
            teamed.append(node.id)
        if len(set(ports)) < len(ports):
            mixed.append(node.id)
    if teamed:
        yield Observation(
            tuple(teamed),
            msg("An RDMA network of {nodes} runs over a team that is not SET.", nodes=named(design, teamed)),
            msg("Use SET, or give the network ports of its own."),
        )
    if mixed:
        yield Observation(
            tuple(mixed),
            msg("RoCE and iWARP share a port of {nodes}.", nodes=named(design, mixed)),
            msg("Use one RDMA protocol."),
            severity=Severity.WARNING,
        )


def mtu_above_switch(design: Design) -> Iterator[Observation]:
    """NE16: a switch drops frames above its MTU. Small packets pass, so the network seems to work.

    Many switches count the 22 bytes of header, tag and checksum, so a jumbo MTU without that headroom is a warning.
    """
    carried, networks = networks_by_switch(design), planned_networks(design)
    for switch in design.switches:
        if large := [n for n in networks if n.id in carried[switch.id] and n.switch_mtu > switch.mtu]:
            yield Observation(
                (switch.id,),
                msg(
                    "{switch} has an MTU of {mtu} and drops the frames of up to {needed} bytes on {networks}.",
                    switch=switch.name,
                    mtu=str(switch.mtu),
                    needed=str(max(network.switch_mtu for network in large)),
                    networks=tuple(network.name for network in large),
                ),
                msg("Raise the MTU of the switch, or lower that of the networks."),
                severity=None if any(network.mtu > switch.mtu for network in large) else Severity.WARNING,
            )


def several_gateways(design: Design) -> Iterator[Observation]:
    """NE17: a node should have one default gateway, on its management network."""
    on_nodes = {nic.network for node in design.nodes for nic in node.nics}
    routed = ids(network for network in design.networks if network.gateway and network.id in on_nodes)
    remedy = msg("Keep the gateway of the management network, and use static routes on the others.")
    if design.switches and len(routed) > 1:
        text = msg(
            "The servers have a default gateway on each of {networks}. Traffic can leave by the wrong adapter.",
            networks=named(design, routed),
        )
        yield Observation(routed, text, remedy)
    elif design.switches and routed and (management := management_network(design)) and routed != (management.id,):
        text = msg(
            "The default gateway of the servers is on {network}, not on {management}.",
            network=design.name_of(routed[0]),
            management=management.name,
        )
        yield Observation((*routed, management.id), text, remedy)


def networks_not_separated(design: Design) -> Iterator[Observation]:
    """NE18: each network needs a VLAN and a subnet of its own. Untagged networks conflict only on a common port."""
    if not design.switches:
        return
    on_ports = {cable.networks for cable in ethernet_cables(design) if cable.use is CableUse.HOST}
    for first, second in combinations(design.networks, 2):
        both = (first.id, second.id)
        if first.vlan == second.vlan and (first.vlan or any(set(both) <= set(carried) for carried in on_ports)):
            yield Observation(
                both,
                msg("{networks} share VLAN {vlan}.", networks=named(design, both), vlan=str(first.vlan))
                if first.vlan
                else msg("{networks} are both untagged on the same port.", networks=named(design, both)),
                msg("Give each network a VLAN of its own."),
            )
        elif any(own.overlaps(other) for own in first.subnets for other in second.subnets):
            yield Observation(
                both,
                msg("The subnets of {networks} overlap.", networks=named(design, both)),
                msg("Give each network a subnet of its own."),
            )


def _teamed(design: Design) -> Iterator[Node]:
    return (node for node in design.nodes if len(node.team) > 1)


_E, _W = Severity.ERROR, Severity.WARNING
RULES: tuple[Rule, ...] = (
    Rule("NE12", _E, msg("Unsupported SET team"), unsupported_set, ("S240",)),
    Rule("NE13", _E, msg("Teaming method not available"), teaming_not_available, ("S240", "S261")),
    Rule("NE14", _E, msg("RoCE without priority flow control"), lossy_roce, ("S240",)),
    Rule("NE15", _E, msg("RDMA on unsuitable ports"), rdma_on_unsuitable_ports, ("S240",)),
    Rule("NE16", _E, msg("MTU above that of a switch"), mtu_above_switch, ("S262",)),
    Rule("NE17", _W, msg("Misplaced default gateway"), several_gateways, ("S262",)),
    Rule("NE18", _W, msg("Networks share a VLAN or subnet"), networks_not_separated, (), Standing.JUDGEMENT),
)
