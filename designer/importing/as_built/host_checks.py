"""Compare each node's ports, team, adapters and QoS with those collected."""

from collections.abc import Iterable, Iterator

from designer.base.texts import msg
from designer.base.units import percent_text, rate_text
from designer.importing.as_built.checks import Check, CheckTopic, ElementChecker, Text
from designer.importing.collector_file import CollectedCluster, CollectedProperties
from designer.importing.names import short_name
from designer.model.design import Design
from designer.model.node import Node
from designer.model.switch import Teaming
from designer.planning.network.hosts import STANDARD_MTU, HostAdapter, HostNetwork, host_networks
from designer.planning.network.qos import Traffic, roce_ports, traffic_classes


def host_checks(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    """Yield the checks of nodes that have ports. Without the node's adapters in the file, that is one open check."""
    for host in host_networks(design):
        node = host.node
        of, adapters = ElementChecker(CheckTopic.NETWORKS, node.name), _on(node, collected.adapters)
        if not adapters:
            yield of.names(msg("Ports"), (port.name for port in node.ports), None)
            continue
        by_name = {adapter.name.casefold(): adapter for adapter in adapters}
        yield from _ports(design, host, by_name)
        if node.team and host.teaming is not Teaming.VENDOR:
            yield from _team(host, of, _on(node, collected.teams))
        for adapter in host.adapters:
            yield from _adapter(node, adapter, by_name.get(adapter.alias.casefold()))
        designed = {adapter.alias.casefold() for adapter in host.adapters}
        for extra in (seen for name, seen in by_name.items() if seen.flag("IsVirtual") and name not in designed):
            yield ElementChecker(CheckTopic.NETWORKS, f"{node.name}: {extra.name}").exists(designed=False, built=True)
        if roce_ports(design, node):
            yield from _qos(design, of, _on(node, collected.priorities))


def show_vlan(vlan: int) -> Text:
    return str(vlan) if vlan else msg("none")


def _on(node: Node, items: Iterable[CollectedProperties] | None) -> list[CollectedProperties]:
    return [item for item in items or () if item.computer == short_name(node.name)]


def _ports(design: Design, host: HostNetwork, adapters: dict[str, CollectedProperties]) -> Iterator[Check]:
    lossless = roce_ports(design, host.node)
    for port in host.node.ports:
        of, seen = (
            ElementChecker(CheckTopic.NETWORKS, f"{host.node.name}: {port.name}"),
            adapters.get(port.name.casefold()),
        )
        if seen is None:
            yield of.exists(built=False)
            continue
        if port.switch is not None:
            yield of.value(msg("Link speed"), port.rate_mbit, seen.number("Mbit"), rate_text)
        if port.teamed and (mtu := host.port_mtus[port.name]) > STANDARD_MTU:
            # Drivers differ in whether they count the headers.
            size = seen.number("JumboPacket")
            yield of.judged("MTU", str(mtu), None if size is None else str(size), is_equal=(size or 0) >= mtu)
        if port in lossless:
            yield of.flag("QoS", designed=True, built=seen.flag("Qos"))


def _team(host: HostNetwork, of: ElementChecker, teams: list[CollectedProperties]) -> Iterator[Check]:
    members = [port.name for port in host.node.team]
    wanted = {name.casefold() for name in members}
    team = next((it for it in teams if wanted & {name.casefold() for name in it.names("Members") or ()}), None)
    yield of.names(msg("Team"), members, () if team is None else team.names("Members"))
    if team is not None:
        yield of.word(msg("Teaming"), host.teaming.name, team.text("Kind"))


def _adapter(node: Node, adapter: HostAdapter, seen: CollectedProperties | None) -> Iterator[Check]:
    of, network = ElementChecker(CheckTopic.NETWORKS, f"{node.name}: {adapter.network.name}"), adapter.network
    if seen is None:
        yield of.exists(built=False)
        return
    yield of.value("VLAN", network.vlan or 0, seen.number("VlanId"), show_vlan)
    yield of.value("MTU", network.mtu, seen.number("Mtu"))
    if adapter.interface:
        # The node that owns the cluster's name, or a role's, has that address too.
        addresses = seen.names("Addresses")
        own = [address for address in addresses or () if address == adapter.interface]
        yield of.names(msg("IP address"), (adapter.interface,), own or addresses)
        yield of.names(msg("Routes"), map(str, adapter.routes), seen.names("Routes"))
    yield of.flag(msg("DNS registration"), designed=adapter.registers_in_dns, built=seen.flag("RegistersInDns"))
    # Windows enables RDMA by default on a port that supports it, so only its absence is a difference.
    if adapter.has_rdma:
        yield of.flag("RDMA", designed=True, built=seen.flag("Rdma"))
    if adapter.is_virtual and adapter.port:
        yield of.word(msg("Team mapping"), adapter.port, seen.text("MappedTo"))


def _qos(design: Design, of: ElementChecker, priorities: list[CollectedProperties]) -> Iterator[Check]:
    for kind in traffic_classes(design):
        seen = next((it for it in priorities if it.number("Priority") == kind.priority), CollectedProperties())
        yield of.flag(msg("PFC for priority {n}", n=kind.priority), designed=kind.pfc, built=seen.flag("FlowControl"))
        if kind.traffic is not Traffic.DEFAULT:
            share = seen.number("BandwidthPercentage")
            yield of.value(msg("Bandwidth for priority {n}", n=kind.priority), kind.percent, share, percent_text)
            yield of.flag(
                msg("QoS policy for priority {n}", n=kind.priority), designed=True, built=seen.flag("HasPolicy")
            )
