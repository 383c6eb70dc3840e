"""The networks chapter, in its short and its detailed form."""

from collections.abc import Iterator
from itertools import compress

from designer.analysis.lookups import is_stretched
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_MS, exact_duration_text
from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.products import products_of
from designer.planning.network.routing import carried_roles
from designer.report.by_kind import texts_for
from designer.report.content import Block, Cell, Column, Paragraph, Section, Table
from designer.report.sections.hld.core_network import core_network_blocks, core_network_topics
from designer.report.sections.inventory.infrastructure import network_tables
from designer.report.sections.lld.hosts import host_networking_section, vlan_text
from designer.report.sections.replica.replication import addresses_text
from designer.report.sections.topics import Topic, topics_table
from designer.report.terms import NETWORK_ROLE
from designer.resilience.evaluation.name_lists import named
from designer.storage.racks import SiteText, heartbeat_between_sites
from designer.topology.carriers import carriers_of

_WAN = msg(
    "The hosts of each site have their own subnets. Replication uses the management network, which is routed over the "
    "WAN. No cluster traffic crosses the WAN. If it is cut, the VMs keep running and their replicas fall behind."
)


def networks_section(design: Design, view: tuple[Block, ...] = ()) -> Section | None:
    """Switches, networks, inter-site links and firewall ports; None if the design has none of them.

    The subnets are left to the address plan.
    """
    tables = network_tables(design, with_subnets=False)
    if not tables and not design.switches:
        return None
    texts = (
        sentences(*_switching(design)),
        *((sentences(*said),) if (said := (*_subnets(design), *_paths(design))) else ()),
    )
    hosts = host_networking_section(design)
    return Section(
        msg("Networks"), (*map(Paragraph, texts), *view, *tables, *core_network_blocks(design), *filter(None, (hosts,)))
    )


def short_networks_section(design: Design, view: tuple[Block, ...] = ()) -> Section | None:
    """Return None if the design has no network. With switches, the ``view`` lists the VLANs."""
    if not design.networks and not design.network_links and not design.switches:
        return None
    opening = () if design.switches else (Paragraph(sentences(*_switching(design))), _traffic_table(design))
    topics = [*_teams(design), *_routes(design), *core_network_topics(design)]
    if design.replica is None and (addresses := tuple(_subnets(design))):
        topics.append((msg("VM addresses"), sentences(*addresses)))
    guides = [text for product in products_of(design) if design.switches for text in texts_for(product).network()]
    table = topics_table(msg("Part"), msg("Design"), topics, sentences(*guides) if guides else "")
    return Section(msg("Networks"), (*opening, table, *view))


def _traffic_table(design: Design) -> Table:
    rows = tuple(
        (
            Cell(network.name, strong=True),
            msg("{roles}", roles=tuple(NETWORK_ROLE[role] for role in carried_roles(design, network)) or "–"),
            vlan_text(network),
            msg("yes") if network.stretched else msg("no"),
        )
        for network in design.networks
    )
    columns = (
        Column(msg("Network"), least=105),
        Column(msg("Traffic"), share=3),
        Column("VLAN"),
        Column(msg("Stretched subnet")),
    )
    shown = (True, True, any(network.vlan for network in design.networks), design.is_stretched)
    return Table("", tuple(compress(columns, shown)), tuple(tuple(compress(row, shown)) for row in rows))


def _teams(design: Design) -> Iterator[Topic]:
    if design.switches:
        yield msg("Nodes"), sentences(*_teaming(design))


def _routes(design: Design) -> Iterator[Topic]:
    links = design.network_links
    if not links:
        return
    if design.replica is not None:
        yield msg("Between the sites"), _WAN
        return
    count = len({link.route or link.id for link in links})
    routes = (
        msg("One route; cutting it partitions the cluster.")
        if count == 1
        else msg_n("{n} separate route.", "{n} separate routes.", count)
    )
    delay_ms, threshold = heartbeat_between_sites(design)
    time = exact_duration_text(delay_ms * threshold * US_PER_MS)
    yield (
        msg("Routes"),
        sentences(routes, msg("Rerouting must take less than the heartbeat timeout of {time}.", time=time)),
    )


def _client_networks(design: Design) -> list[Network]:
    if not is_stretched(design):
        return []
    return [network for network in design.networks if NetworkRole.CLIENT in network.roles]


def _switching(design: Design) -> Iterator[Message]:
    if not design.switches:
        yield msg(
            "Switches, the nodes' ports and teams, and the Ethernet cabling are not part of this design. The failure "
            "analysis assumes that the network within a site does not fail."
        )
        return
    for site in design.sites:
        if switches := [switch.id for switch in design.switches if switch.site == site.id]:
            yield msg("Switches ({site}): {switches}.", site=site.name, switches=named(design, switches))
    yield from _teaming(design)
    for product in products_of(design):
        yield from texts_for(product).network()


def _teaming(design: Design) -> Iterator[Message]:
    single = [node.id for node in design.nodes if len({port.switch for port in node.team} - {None}) < 2]
    if single:
        yield msg("These nodes have no team that spans two switches: {nodes}.", nodes=named(design, single))
    else:
        yield msg("Every node has a team of ports that spans two switches; it carries the traffic of the VMs.")
    own = {nic.network for node in design.nodes for nic in node.nics if node.ports_of(nic) != node.team}
    if separate := [network.id for network in design.networks if network.id in own]:
        yield msg("These networks have ports of their own: {networks}.", networks=named(design, separate))
    else:
        yield msg("All other networks share the team (converged networking).")


def _subnets(design: Design) -> Iterator[Message]:
    if design.replica is not None:
        yield addresses_text(design)
        return
    clients = _client_networks(design)
    if clients and design.switches:
        clients = [network for network in design.networks if network.is_for_vms] or clients
    if any(not network.stretched for network in clients):
        yield msg(
            "Clients use a different subnet at each site, so a VM that moves to the other site needs a new IP address."
        )
    elif clients and design.switches:
        yield msg("The VMs' subnet is stretched, so a VM keeps its IP address when it moves.")
    elif clients:
        yield SiteText(
            msg(
                "The client subnet spans both sites, so a VM keeps its IP address when it moves. Its default gateway "
                "must stay reachable when either site is lost."
            ),
            msg(
                "The client subnet spans both racks, so a VM keeps its IP address when it moves. Its default gateway "
                "must stay reachable when either rack is lost."
            ),
        ).in_document(design)


def _paths(design: Design) -> Iterator[Message]:
    if not design.network_links:
        return
    if design.replica is not None:
        yield _WAN
        return
    delay_ms, threshold = heartbeat_between_sites(design)
    time = exact_duration_text(delay_ms * threshold * US_PER_MS)
    yield SiteText(
        msg(
            "A node at the other site is declared down after {time} without a heartbeat, so any rerouting between the "
            "sites must be faster than that.",
            time=time,
        ),
        msg(
            "A node in the other rack is declared down after {time} without a heartbeat, so any rerouting between the "
            "racks must be faster than that.",
            time=time,
        ),
    ).in_document(design)
    if len({link.route or link.id for link in design.network_links}) == 1:
        yield SiteText(
            msg("All cluster traffic between the sites takes one route; cutting it partitions the cluster."),
            msg("All cluster traffic between the racks takes one route; cutting it partitions the cluster."),
        ).in_document(design)
    else:
        yield msg(
            "The links take separate routes. The results hold only if these share no duct, carrier equipment or power."
        )
    if any(carriers_of(design, link) for link in design.replication_links):
        yield msg("Replication shares bandwidth and failures with the cluster traffic.")
