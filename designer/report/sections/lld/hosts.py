"""Host networking: each node's ports, team and adapters, and the traffic classes of RoCE."""

from collections import defaultdict
from collections.abc import Iterator

from designer.assessment.site_link import route_priority_text
from designer.base.grouping import multimap
from designer.base.texts import Message, as_message, msg, sentences, with_aside, with_full_stop, yes_or_no
from designer.base.units import percent_text, rate_text
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.labels.network_names import vm_network_texts
from designer.model.link import Network, Rdma
from designer.model.switch import Teaming
from designer.planning.network.hosts import HostAdapter, HostNetwork, cluster_role, host_networks
from designer.planning.network.qos import QOS_SOURCE, Traffic, traffic_classes
from designer.report.citations import citations
from designer.report.clusters import real_clusters
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Cell, Column, Facts, Paragraph, Row, Section, Table, Text
from designer.report.row_grouping import name_ranges
from designer.report.terms import rdma_text

_FAST_MBIT = 10_000
_TRAFFIC: dict[Traffic, Text] = {
    Traffic.CLUSTER: msg("Cluster heartbeat"),
    Traffic.SMB_DIRECT: "SMB Direct",
    Traffic.DEFAULT: msg("All other traffic"),
}
_CLUSTER_USE = {0: "None", 1: "Cluster", 3: "ClusterAndClient"}
"""Windows' names for the values of a cluster network's ``Role``."""
_Facts = tuple[tuple[Text, Text], ...]


def host_networking_section(design: Design) -> Section | None:
    """One description for all nodes that are configured alike; None if no node has ports."""
    alike: defaultdict[tuple[_Facts, tuple[Row, ...]], list[str]] = defaultdict(list)
    for host in host_networks(design):
        is_member = any(host.node.id in cluster.node_ids for cluster in real_clusters(design))
        rows = tuple(_adapter(adapter, is_member=is_member) for adapter in host.adapters)
        alike[tuple(_team(host)), rows].append(host.node.id)
    columns = (
        Column(msg("Adapter"), share=2),
        Column(msg("Type"), share=2),
        Column("VLAN", Align.RIGHT),
        Column("MTU", Align.RIGHT),
        Column("RDMA"),
        Column(msg("Cluster use")),
    )
    blocks: list[Block] = []
    for (team, adapters), nodes in alike.items():
        names = name_ranges(design, nodes)
        blocks.append(Facts(((msg("Servers"), names), *team), name=f"team-{nodes[0]}"))
        caption = msg("Host adapters of {nodes}", nodes=names)
        blocks.append(Table(caption, columns, adapters, _guests(design), name=f"adapters-{nodes[0]}"))
    return Section(msg("Host networking"), (*blocks, _qos(design)), name="hosts") if blocks else None


def _team(host: HostNetwork) -> Iterator[tuple[Text, Text]]:
    node = host.node
    cards = multimap(((port.card, port.rate_mbit), port.name) for port in node.ports)
    ports = tuple(
        msg("{ports} (card {card}, {rate})", ports=", ".join(names), card=card, rate=rate_text(rate))
        for (card, rate), names in cards.items()
    )
    yield msg("Physical ports"), as_message(ports)
    if not node.team:
        return
    members = ", ".join(port.name for port in node.team)
    yield (
        msg("Team"),
        msg("{ports}: {method}, switch-independent", ports=members, method=phrase_of_choice(host.teaming)),
    )
    if host.teaming is Teaming.SET and min(port.rate_mbit for port in node.team) >= _FAST_MBIT:
        yield msg("Load balancing"), sentences(as_message("Hyper-V Port"), *citations((QOS_SOURCE,)))
    yield msg("Virtual switch"), node.virtual_switch or "–"


def _adapter(adapter: HostAdapter, *, is_member: bool) -> Row:
    network = adapter.network
    if not adapter.is_virtual:
        kind = with_aside(msg("physical port {port}", port=adapter.port), network.name)
    elif adapter.port:
        kind = msg("virtual, on the team, mapped to {port}", port=adapter.port)
    else:
        kind = msg("virtual, on the team")
    rdma, use = rdma_text(network.rdma if adapter.has_rdma else Rdma.NONE), _CLUSTER_USE[cluster_role(network)]
    return Cell(adapter.alias, strong=True), kind, vlan_text(network), str(network.mtu), rdma, use if is_member else "–"


def vlan_text(network: Network) -> Text:
    return msg("untagged") if network.vlan is None else str(network.vlan)


def _guests(design: Design) -> Text:
    """Say how the VMs connect, since the host has no adapter on their networks."""
    vlans = tuple(with_aside(vlan_text(network), network.name) for network in design.networks if network.is_for_vms)
    if design.vm_networks:
        others = msg("A VM without a network of its own uses VLAN {vlans}.", vlans=vlans)
        has_others = any(vm.is_vm and not vm.networks for vm in design.vms)
        return sentences(*vm_network_texts(design), others if vlans and has_others else None)
    return msg("The VMs' adapters connect to the virtual switch, with VLAN {vlans}.", vlans=vlans) if vlans else ""


def _qos(design: Design) -> Block:
    classes = traffic_classes(design)
    if not classes:
        return Paragraph(
            sentences(_without_roce(design), route_priority_text(design)),
            label=with_full_stop("QoS"),
            name="qos",
        )
    table = TableBuilder(classes)
    table.add(msg("Traffic"), lambda kind: Cell(_TRAFFIC[kind.traffic], strong=True), share=2)
    table.add(msg("Priority (802.1p)"), lambda kind: str(kind.priority), Align.RIGHT)
    table.add(msg("Reserved bandwidth (ETS)"), lambda kind: percent_text(kind.percent), Align.RIGHT)
    table.add("PFC", lambda kind: yes_or_no(kind.pfc))
    note = sentences(
        msg(
            "RoCE needs these classes on the servers and on every switch port that carries it. The values are "
            "Microsoft's guidance for Azure Local."
        ),
        *citations((QOS_SOURCE,)),
        route_priority_text(design),
    )
    return table.build(msg("Traffic classes (QoS)"), note, name="traffic-classes")


def _without_roce(design: Design) -> Message:
    if any(network.rdma is Rdma.IWARP for network in design.networks):
        text = msg("Priority flow control and ETS are optional for iWARP, and this design does not use them.")
        return sentences(text, *citations((QOS_SOURCE,)))
    return msg("No network uses RDMA, so the ports to the servers need no priority flow control or ETS.")
