"""The networks chapter, in its short and its detailed form."""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.products import products_of
from designer.report.by_kind import texts_for
from designer.report.content import Block, Paragraph, Section
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.core_network import core_network_blocks
from designer.report.sections.hld.route_traffic import route_traffic_table
from designer.report.sections.inventory.infrastructure import network_tables
from designer.report.sections.lld.hosts import host_networking_section
from designer.resilience.evaluation.name_lists import named


def networks_section(design: Design, view: tuple[Block, ...] = ()) -> Section | None:
    """Switches, networks, inter-site links and firewall ports; None if the design has none of them.

    The subnets are left to the address plan.
    """
    tables = network_tables(design, with_subnets=False)
    if not tables and not design.switches:
        return None
    paragraphs = [Paragraph(sentences(*_switching(design)), name="switching")]
    if routing := tuple(writer_of(design).network_sentences(design)):
        paragraphs.append(Paragraph(sentences(*routing), name="routing"))
    hosts = host_networking_section(design)
    return Section(
        msg("Networks"), (*paragraphs, *view, *tables, *core_network_blocks(design), *filter(None, (hosts,)))
    )


def short_networks_section(assessment: Assessment, view: tuple[Block, ...] = ()) -> Section | None:
    """Return None if the design has no network. VLANs and routing are left to the low-level design."""
    design = assessment.design
    if not design.networks and not design.network_links and not design.switches:
        return None
    opening = msg("The Ethernet switches and their cabling are not part of this design.")
    if design.switches:
        opening = msg_n(
            "The servers connect to {n} Ethernet switch, which has an uplink to your core network.",
            "The servers connect to {n} Ethernet switches, which have uplinks to your core network.",
            len(design.switches),
        )
    addresses = writer_of(design).addresses(design)
    blocks = (
        Paragraph(sentences(opening, _crossing_traffic(design)), name="conclusion"),
        Paragraph(addresses, name="addresses") if addresses else None,
        *view,
        route_traffic_table(assessment),
    )
    return Section(msg("Networks"), tuple(block for block in blocks if block is not None))


def _crossing_traffic(design: Design) -> Message | None:
    """Say what the links between the sites are for."""
    if design.is_single_site or not design.network_links:
        return None
    if design.replica is not None:
        return msg(
            "Replication crosses the WAN, but no heartbeats do. If the WAN is cut, the VMs therefore keep running, and "
            "only their replicas fall behind."
        )
    crossing = SiteText(
        msg("The links between the sites carry the servers' heartbeats, and the memory of VMs that move."),
        msg("The links between the racks carry the servers' heartbeats, and the memory of VMs that move."),
    )
    return crossing.in_document(design)


def _switching(design: Design) -> Iterator[Message]:
    if not design.switches:
        yield msg(
            "Switches, the servers' ports and teams, and the Ethernet cabling are not part of this design. The "
            "failure analysis assumes that the network within a site does not fail."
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
        yield msg("These servers have no team that spans two switches: {nodes}.", nodes=named(design, single))
    else:
        yield msg("Every server has a team of ports that spans two switches and carries the traffic of the VMs.")
    own = {nic.network for node in design.nodes for nic in node.nics if node.ports_of(nic) != node.team}
    if separate := [network.id for network in design.networks if network.id in own]:
        yield msg("These networks have ports of their own: {networks}.", networks=named(design, separate))
    else:
        yield msg("All other networks share the team (converged networking).")
