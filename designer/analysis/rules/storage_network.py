"""Rules for the networks of iSCSI, pools and Storage Replica. They apply to designs with switches."""

from collections import defaultdict
from collections.abc import Iterator

from designer.analysis.finding import Severity, SharedCause
from designer.analysis.lookups import ids, networks_with
from designer.analysis.rule import Observation, Rule
from designer.analysis.rules.cabling import cluster_ports, only_switch
from designer.base.texts import msg
from designer.base.units import rate_text
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.model.design import Design
from designer.model.link import Network, NetworkRole, Rdma
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.switch import Port
from designer.planning.network.traffic import needs_of
from designer.resilience.evaluation.name_lists import named
from designer.resilience.network.smb_limit import smb_limits_mbit


def storage_on_one_switch(design: Design) -> Iterator[Observation]:
    """NE21: iSCSI, the traffic of a pool and Storage Replica each need ports on two switches.

    NE06 reports a node that has nothing on a second switch, and NE08 a port without a cable.
    """
    for role in (NetworkRole.ISCSI, NetworkRole.STORAGE, NetworkRole.REPLICATION):
        networks = networks_with(design, role)
        by_switch: defaultdict[str, list[str]] = defaultdict(list)
        for node in design.nodes:
            switch = only_switch(_ports_on(node, networks))
            if switch is not None and only_switch(cluster_ports(design, node)) is None:
                by_switch[switch].append(node.id)
        remedy = msg("Cable each server to two switches.")
        on_one_switch = msg(
            "All ports that a server has for {networks} end on one switch. Its failure stops that traffic.",
            networks=named(design, networks),
        )
        for switch, nodes in by_switch.items():
            yield Observation(
                (*nodes, switch),
                msg(
                    "On {nodes}, all ports of {networks} end on {switch}. Its failure stops that traffic.",
                    nodes=named(design, nodes),
                    networks=named(design, networks),
                    switch=design.name_of(switch),
                ),
                remedy,
                cause=SharedCause(on_one_switch, remedy),
            )


def iscsi_not_dedicated(design: Design) -> Iterator[Observation]:
    """NE22: iSCSI needs networks and ports of its own. MPIO makes it redundant, not a team."""
    networks = iscsi_networks(design)
    if mixed := ids(network for network in networks if set(network.roles) != {NetworkRole.ISCSI}):
        yield Observation(
            mixed,
            msg("iSCSI shares its network ({networks}) with other traffic.", networks=named(design, mixed)),
            msg("Use the network for iSCSI alone."),
        )

    def shares_a_port(node: Node) -> bool:
        others = tuple(nic.network for nic in node.nics if nic.network not in ids(networks))
        return not _ports_on(node, ids(networks)).isdisjoint({*node.team, *_ports_on(node, others)})

    if shared := ids(node for node in design.nodes if shares_a_port(node)):
        yield Observation(
            shared,
            msg("On {nodes}, iSCSI shares its ports with other traffic.", nodes=named(design, shared)),
            msg("Give each iSCSI network a port outside the team."),
        )


def stretch_not_routed(design: Design) -> Iterator[Observation]:
    """NE23: Microsoft's guide for a pool at each site demands routing between the sites for all host networks.

    It is written for Azure Stack HCI. The pages of Windows Server state no such rule, so this is a remark.
    """
    if flat := ids(network for network in _between_pools(design) if network.stretched):
        yield Observation(
            flat,
            msg(
                "The subnet of {networks} spans both sites. Azure Stack HCI supports a stretched cluster only with "
                "routed host networks; Windows Server states no rule.",
                networks=named(design, flat),
            ),
            msg("Give each site a subnet of its own."),
        )


def rdma_between_sites(design: Design) -> Iterator[Observation]:
    """NE24: with a pool at each site, RDMA must stay within a site. The guide is written for Azure Stack HCI."""
    if direct := ids(network for network in _between_pools(design) if network.rdma is not Rdma.NONE):
        yield Observation(
            direct,
            msg(
                "RDMA on {networks} crosses between the sites. Microsoft's guide for stretched clusters, written for "
                "Azure Stack HCI, does not support that.",
                networks=named(design, direct),
            ),
            msg("Turn RDMA off on every network between the sites."),
        )


def iscsi_on_one_card(design: Design) -> Iterator[Observation]:
    """NE25: the iSCSI ports of one network card fail together. ST24 reports a single port."""
    networks = ids(iscsi_networks(design))
    cards = {node.id: [port.card for port in _ports_on(node, networks)] for node in design.nodes}
    if nodes := tuple(node_id for node_id, own in cards.items() if len(own) > len(set(own)) == 1):
        yield Observation(
            nodes,
            msg(
                "On {nodes}, all iSCSI ports are on one network card. Its failure cuts every path to the storage.",
                nodes=named(design, nodes),
            ),
            msg("Use a port of each of two cards for iSCSI."),
        )


def low_smb_limit(design: Design) -> Iterator[Observation]:
    """NE31: on converged RDMA ports, live migration over SMB is limited; below 5 Gbit/s compression is advised."""
    least_mbit = limits.SMB_MIGRATION_MBIT.value
    slow = {node_id: mbit for node_id, mbit in smb_limits_mbit(design).items() if mbit < least_mbit}
    if slow:
        yield Observation(
            tuple(slow),
            msg(
                "On {nodes}, live migration over SMB shares the pool's RDMA ports and is limited to {rate}.",
                nodes=named(design, tuple(slow)),
                rate=rate_text(min(slow.values())),
            ),
            msg("Use faster ports, or compression, which Microsoft advises below {rate}.", rate=rate_text(least_mbit)),
        )


def _ports_on(node: Node, networks: tuple[str, ...]) -> set[Port]:
    return {port for nic in node.nics if nic.network in networks for port in node.ports_of(nic)}


def _between_pools(design: Design) -> Iterator[Network]:
    """Yield the host networks that cross between the sites of a design with a pool at each."""
    if design.switches and needs_of(design).is_routed:
        on_nodes = {nic.network for node in design.nodes for nic in node.nics}
        yield from (net for net in design.networks if net.id in on_nodes and (net.stretched or net.is_routed))


_W = Severity.WARNING
RULES: tuple[Rule, ...] = (
    Rule("NE21", _W, msg("Storage traffic depends on one switch"), storage_on_one_switch, (), Standing.JUDGEMENT),
    Rule("NE22", _W, msg("iSCSI shares its ports or network"), iscsi_not_dedicated, ("S143",)),
    Rule("NE23", Severity.INFO, msg("Stretched pools are not routed"), stretch_not_routed, ("S240",)),
    Rule("NE24", _W, msg("RDMA between the sites"), rdma_between_sites, ("S240",)),
    Rule("NE25", _W, msg("iSCSI depends on one network card"), iscsi_on_one_card, (), Standing.JUDGEMENT),
    Rule("NE31", _W, msg("Too little bandwidth for live migration over SMB"), low_smb_limit, ("S240",)),
)
