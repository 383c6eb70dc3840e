"""Where a design with switches meets the client's network: gateways, loop prevention, and the prerequisites.

A prerequisite is either what an item of the bill must meet, such as a circuit's latency, or something that the client
provides. The table keeps these apart, so that nothing seems to be both bought and provided.
"""

from collections import Counter
from collections.abc import Iterable, Iterator

from msgspec import Struct

from designer.analysis.lookups import ids
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences, with_full_stop, with_label
from designer.base.units import rate_text
from designer.costs.backup import LINE_TITLE
from designer.costs.materials import assumed_switches, mediator_host
from designer.costs.parts import MEDIATOR, adapters_text, parts_of
from designer.infrastructure.backup.connection import connection_text
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.two_clusters.clusters import clusters_of, used_witness_paths
from designer.model.design import Design
from designer.model.labels.network_names import networks_text
from designer.planning.network.cables import CableUse, cables_of
from designer.planning.network.routing import Router, has_ring, planned_networks, routed_by
from designer.planning.sizing.distance import is_own_fibre
from designer.report.content import Block, Column, Facts, GroupRow, Row, Table, Text
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.circuits import backup_line_text, circuit_orders, diversity_text, order_sentences
from designer.report.sections.hld.route_traffic import bandwidth_need_text
from designer.resilience.evaluation.name_lists import named

_Row = tuple[Text, Message]


class Prerequisites(Struct, frozen=True):
    """What the bill's items must meet, and what the client provides."""

    billed: tuple[_Row, ...]
    provided: tuple[_Row, ...]

    def __iter__(self) -> Iterator[_Row]:
        return iter((*self.billed, *self.provided))


def prerequisites_table(needs: Prerequisites, *, may_be_billed: bool) -> Table:
    """Set ``may_be_billed`` unless the bill is known to have none of the architect's own items."""
    provided_title = (
        msg("You provide these, unless the bill of materials lists them") if may_be_billed else msg("You provide")
    )
    rows: list[Row] = []
    for title, topics in ((msg("Requirements for suppliers"), needs.billed), (provided_title, needs.provided)):
        if topics:
            rows.append(GroupRow(title))
            rows += topics
    columns = (Column(msg("Topic"), least=105), Column(msg("Requirement"), share=6))
    return Table(msg("Prerequisites"), columns, tuple(rows), name="client-provides")


def core_network_blocks(design: Design) -> tuple[Block, ...]:
    """Return the decisions and the table of the client's part; nothing without switches."""
    if not design.switches:
        return ()
    needs = _prerequisites(design, _circuits(design), (*_uplinks(design), *_routing(design)))
    decisions = (*_gateways(design), (msg("Loop prevention"), sentences(*_loop_prevention(design))))
    return Facts(decisions, name="core-network"), prerequisites_table(needs, may_be_billed=True)


def client_topics(design: Design) -> Prerequisites:
    """Return the prerequisites in short, with one row for each party or place."""
    return _prerequisites(design, _circuits_in_short(design), (_network_in_short(design),))


def _prerequisites(design: Design, circuits: Iterable[_Row], network: Iterable[_Row]) -> Prerequisites:
    """Circuits and a backup line are in the bill, unless the client has them already."""
    billed: list[_Row] = []
    provided: list[_Row] = []
    if all(order.owned for order in circuit_orders(design)):
        provided += circuits
    else:
        billed += circuits
    provided += network
    provided += _owned_servers(design)

    plan = backup_plan(design)
    if ports := connection_text(design):
        provided.append((msg("Network for the backup"), ports))
    if plan and (line := backup_line_text(design)):
        supplier = provided if plan.policy.owned else billed
        supplier.append((LINE_TITLE, line))

    billed += _witness_and_mediator(design)
    provided += writer_of(design).services(design)
    return Prerequisites(tuple(billed), tuple(provided))


def _owned_servers(design: Design) -> Iterator[_Row]:
    """Nobody is asked for the adapters of a server that the client owns, so they are the design's assumption."""
    owned = (node for node in design.nodes if node.owned)
    assumptions = [
        msg("The design assumes these adapters in {nodes}: {adapters}.", nodes=named(design, ids(nodes)), adapters=text)
        for text, nodes in group_by(owned, lambda node: adapters_text(design, node)).items()
    ]
    if assumptions:
        yield msg("Existing servers"), sentences(*assumptions, msg("Check them, and order any that are missing."))


def _circuits_in_short(design: Design) -> Iterator[_Row]:
    if orders := circuit_orders(design):
        text = sentences(
            *order_sentences(design, orders),
            diversity_text(design, orders),
            bandwidth_need_text(design),
            writer_of(design).wan(design),
        )
        source = msg("Between the sites") if is_own_fibre(design) else msg("From the carrier")
        yield SiteText(source, msg("Between the racks")).in_document(design), text
    yield from _latency(design)


def _network_in_short(design: Design) -> _Row:
    if design.switches:
        uplinks = Counter(cable.rate_mbit for cable in cables_of(design) if cable.use is CableUse.UPLINK)
        ports = tuple(msg("{n} × {rate}", n=count, rate=rate_text(rate)) for rate, count in uplinks.items())
        routing = (text for _, text in _routing(design))
        text = sentences(msg("Ports for the uplinks: {ports}.", ports=ports), *routing, _no_bridging(design))
        return msg("Core network"), text
    if assumed_switches(design):
        return msg("Core network"), msg("Ports for the uplinks, and cabling for the servers.")
    return msg("Network"), msg("Redundant switches and cabling for the servers.")


def _latency(design: Design) -> Iterator[_Row]:
    if parts := tuple(writer_of(design).latency(design)):
        yield msg("Latency (RTT)"), sentences(*parts)


def _gateways(design: Design) -> Iterator[_Row]:
    moved = [network for network in design.networks if network.is_for_vms and clusters_of(design).moves_subnet]
    by_core = [network for network in routed_by(design, Router.CORE) if network not in moved]
    gateways = []
    for networks, holder in (
        (moved, msg("the core router of the site that runs the VMs; the other's interface is shut down")),
        (
            [network for network in by_core if network.stretched],
            msg("a core router at each site, with a shared address (VRRP), which the surviving site takes over"),
        ),
        ([network for network in by_core if not network.stretched], msg("each site's core router, for its own subnet")),
        (
            routed_by(design, Router.SWITCHES),
            msg(
                "each site's switches (VRRP), for their own subnet. They route to the other site and the core over "
                "the transit VLAN, and need nothing of a lost site"
            ),
        ),
    ):
        if networks:
            held_by = msg("the core routers") if design.is_single_site else holder
            gateways.append(with_full_stop(with_label(networks_text(design, networks), held_by)))
    if gateways:
        yield msg("Gateway"), sentences(*gateways)


def _loop_prevention(design: Design) -> Iterator[Message]:
    if not _all_paired(design):
        yield msg("Rapid spanning tree blocks the redundant links, since not every switch has a peer.")
    else:
        yield msg("Peer switches form an MLAG pair. Its peer link is one LACP bundle, and so are its uplinks.")
        if has_ring(design):
            yield msg("The inter-site IP links are one bundle between the pairs.")
        if sum(cable.use is CableUse.REPLICATION for cable in cables_of(design)) > 1:
            yield msg("The replication circuits are a bundle of their own.")
        yield msg("Spanning tree stays on as a guard.")


def _all_paired(design: Design) -> bool:
    return {switch.id for switch in design.switches} <= {switch for peers in design.peer_links for switch in peers}


def _uplinks(design: Design) -> Iterator[_Row]:
    uplinks = [cable for cable in cables_of(design) if cable.use is CableUse.UPLINK]
    networks = [network for network in planned_networks(design) if network.id in uplinks[0].networks]
    text = sentences(
        msg(
            "A {rate} port of the core network for each of {switches}, with {networks}.",
            rate=rate_text(uplinks[0].rate_mbit),
            switches=tuple(design.name_of(cable.a.element) for cable in uplinks),
            networks=networks_text(design, networks),
        ),
        msg("The ports of a switch pair are one LACP bundle.") if _all_paired(design) else None,
        _no_bridging(design),
    )
    yield msg("Uplinks"), text


def _no_bridging(design: Design) -> Message | None:
    is_bridged = any(link.switches for link in design.network_links)
    return msg("The core network must not bridge these VLANs between the sites.") if is_bridged else None


def _routing(design: Design) -> Iterator[_Row]:
    if networks := routed_by(design, Router.CORE):
        names = networks_text(design, networks)
        at_each = msg("Each site needs a router for {networks}.", networks=names)
        yield msg("Gateways"), msg("A router for {networks}.", networks=names) if design.is_single_site else at_each
    if behind := [network for network in routed_by(design, Router.SWITCHES) if network.gateway]:
        text = msg(
            "A route to each site's subnet of {networks}, through that site's switches on the transit VLAN.",
            networks=networks_text(design, behind),
        )
        yield msg("IP routes"), text


def _circuits(design: Design) -> Iterator[_Row]:
    if design.network_links and (wan := writer_of(design).wan(design)):
        yield "WAN", wan
    if need := bandwidth_need_text(design):
        yield msg("Bandwidth"), need
    for link, orders in group_by(circuit_orders(design), lambda order: order.link).items():
        has_several = sum(order.count for order in orders) > 1
        text = sentences(
            *order_sentences(design, orders),
            msg("Cable route: {route}.", route=link.route) if link.route else None,
            msg("No two share a duct.") if has_several and not link.route else None,
        )
        yield msg("Circuits of “{name}”", name=link.name), text
    yield from _latency(design)
    if len(routes := {link.route for link in design.network_links + design.replication_links} - {""}) > 1:
        yield (
            msg("Cable routes"),
            msg("{routes} share no duct, carrier equipment or power.", routes=tuple(sorted(routes))),
        )


def _witness_and_mediator(design: Design) -> Iterator[_Row]:
    yield from writer_of(design).witnesses(design)
    mediator = mediator_host(design)
    if mediator is not None and any(part.kind == MEDIATOR for part in parts_of(design)):
        yield msg("Mediator"), msg("A host that both arrays' management ports reach: {host}.", host=mediator)
    if sites := tuple(dict.fromkeys(design.name_of(path.site) for path in used_witness_paths(design))):
        yield (
            msg("Paths to the witness") if mediator is None else msg("Paths to witness and mediator"),
            msg("Through the uplinks.")
            if design.is_single_site
            else msg(
                "The paths from {sites} must use each site's own uplinks, so that they still work when all inter-site "
                "links are cut.",
                sites=sites,
            ),
        )
