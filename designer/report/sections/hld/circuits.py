"""The circuits between the sites, in the terms in which they are ordered from a carrier.

They are the links of the bill. A design with switches has a cable for each circuit; in one without, a network link is
one circuit, and a replication link has one for each path.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.analysis.figures.replication_link import independent_paths
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_in
from designer.base.units import rate_text
from designer.costs.circuits import CircuitLot, circuit_lots
from designer.costs.materials import circuits_of
from designer.costs.parts import marked_existing, parts_of
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.planning.extent import inter_site_links
from designer.planning.network.cables import Cable, CableUse
from designer.planning.network.gateways import fcip_gateways
from designer.planning.network.routing import planned_networks
from designer.report.sections.by_architecture.lookup import writer_of

_FIBRE_CHANNEL = msg_in("circuit", "Fibre Channel")
_LAYER_2 = msg_in("circuit", "Ethernet layer 2")
_ROUTED = msg_in("circuit", "routed IP circuit")
_ANY_ETHERNET = msg_in("circuit", "Ethernet (layer 2 or routed)")
_FCIP = msg("Fibre Channel crosses between the sites over IP, through the FCIP gateways in the bill of materials.")


class CircuitOrder(Struct, frozen=True):
    """Equal circuits of one link. ``mtu`` is that of the VLANs on them, or 0 if the design has none."""

    link: NetworkLink | ReplicationLink
    count: int
    kind: Message
    rate_mbit: int
    purpose: Message
    mtu: int = 0
    owned: bool = False


def circuit_orders(design: Design) -> list[CircuitOrder]:
    orders = [
        _network_order(design, lot.link, lot) if isinstance(lot.link, NetworkLink) else _storage_order(design, lot)
        for lot in circuit_lots(design)
    ]
    if not design.changes_today:
        return orders
    bought = {key for part in parts_of(design) for key in part.subjects}  # such as an existing link, made faster
    return [replace(order, owned=False) if order.link.id in bought else order for order in orders]


def circuits_text(orders: Sequence[CircuitOrder]) -> Message:
    """Count equal circuits: "2 × Fibre Channel at 8 Gbit/s"."""
    count, first = sum(order.count for order in orders), orders[0]
    return msg("{count} × {kind} at {rate}", count=count, kind=first.kind, rate=rate_text(first.rate_mbit))


def backup_line_text(design: Design) -> Message | None:
    """Order the line to a backup copy outside the sites. It comes from a carrier even in one location."""
    plan = backup_plan(design)
    if plan is None or not plan.has_outside_copy:
        return None
    rate = rate_text(plan.link_mbit)
    if plan.policy.owned:
        return msg("The existing line to the off-site backup copy must have {rate}.", rate=rate)
    return msg("The off-site backup copy needs a line of {rate} from the carrier.", rate=rate)


def order_sentences(design: Design, orders: Sequence[CircuitOrder]) -> Iterator[Message]:
    """Yield what to order, with equal circuits of several links in one sentence."""
    for alike in group_by(orders, lambda order: (order.kind, order.rate_mbit, order.purpose, order.owned)).values():
        text = msg("{circuits} {purpose}.", circuits=circuits_text(alike), purpose=alike[0].purpose)
        if alike[0].owned:
            yield marked_existing(text)
        else:
            yield msg("New: {item}", item=text) if any(order.owned for order in orders) else text
    if mtu := max((order.mtu for order in orders), default=0):
        yield msg(
            "The layer 2 circuits must pass VLAN tags, LACP and spanning tree, and allow an IP MTU of {mtu} bytes.",
            mtu=str(mtu),
        )
    if fcip_gateways(design) and any(order.kind == _ANY_ETHERNET for order in orders):
        yield _FCIP


def diversity_text(design: Design, orders: Sequence[CircuitOrder]) -> Message | None:
    """Demand separate routes where the failure analysis counts on them."""
    between = inter_site_links(design)
    routes = {link.route or link.id for link in between if isinstance(link, NetworkLink)}
    has_own_paths = any(
        isinstance(order.link, ReplicationLink) and independent_paths((order.link,)) > 1 for order in orders
    )
    has_more_than_routes = sum(order.count for order in orders if order.link in between) > len(routes)
    if len(routes) > 1 and has_more_than_routes:
        return msg(
            "Circuits that serve the same purpose must be spread over diverse paths, with no shared duct, carrier "
            "equipment or power."
        )
    if len(routes) > 1 or has_own_paths:
        return msg("Redundant circuits must take diverse paths, with no shared duct, carrier equipment or power.")
    return None


def _network_order(design: Design, link: NetworkLink, lot: CircuitLot) -> CircuitOrder:
    if link not in inter_site_links(design):
        return CircuitOrder(link, lot.count, _ROUTED, lot.rate_mbit, msg("to the third site"), owned=link.owned)
    is_layer_2 = bool(link.switches) or _stretches_a_subnet(design, link)
    if any(link in carriers_of(design, mirror) for mirror in design.replication_links):
        purpose = msg("for the LAN and replication")
    else:
        purpose = writer_of(design).link_purpose
    mtu = _largest_mtu(design, circuits_of(design, link)) if is_layer_2 else 0
    return CircuitOrder(link, lot.count, _LAYER_2 if is_layer_2 else _ROUTED, lot.rate_mbit, purpose, mtu, link.owned)


def _stretches_a_subnet(design: Design, link: NetworkLink) -> bool:
    spanning = writer_of(design).spanning_networks(design)
    return any(not link.networks or network.id in link.networks for network in spanning)


def _storage_order(design: Design, lot: CircuitLot) -> CircuitOrder:
    kind = _FIBRE_CHANNEL if lot.is_fibre_channel else _ANY_ETHERNET
    if lot.for_hosts:
        return CircuitOrder(lot.link, lot.count, kind, lot.rate_mbit, msg("for the hosts' storage paths"))
    cables = circuits_of(design, lot.link)
    if cables and cables[0].use is CableUse.REPLICATION:
        kind = _LAYER_2
    mtu = _largest_mtu(design, cables)
    return CircuitOrder(lot.link, lot.count, kind, lot.rate_mbit, msg("for replication"), mtu, lot.link.owned)


def _largest_mtu(design: Design, cables: Sequence[Cable]) -> int:
    carried = {network for cable in cables for network in cable.networks}
    return max((network.mtu for network in planned_networks(design) if network.id in carried), default=0)
