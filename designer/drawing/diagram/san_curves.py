"""Host paths that fit no bus, drawn one by one as curves."""

from collections import Counter
from collections.abc import Iterable, Sequence

from designer.drawing.diagram.links import BUS_RISE, LinkPainter, san_hint
from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    Rect,
    point_along,
)
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.drawing.routes.routing import (
    LEVEL_SIDES,
    OPPOSITE,
    LinkAnchor,
    Side,
    facing_ports,
    port,
    port_towards,
)
from designer.drawing.routes.san_routes import CROWD, Wanted, sagging_points, san_ways
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, cross, line_marks
from designer.model.link import SanLink

_PORT_MARGIN = 0.22
_NODE_PORT_STEP = 0.08


def san_item(wiring: LinkPainter, link: SanLink, outline: Curve, *, shown: Curve, cut: Point) -> SceneItem:
    """Build a host path, of which ``shown`` is drawn. It is red, with a cross at ``cut``, only if its ends run."""
    is_broken = not wiring.is_down(link.node, link.array)
    health = wiring.condition.health_of(link.id) if is_broken else Health.UP
    marks = (*line_marks(shown, wiring.stroke(LinkKind.SAN, health)), *(cross(cut) if health is Health.DOWN else ()))
    hint = san_hint(link, wiring.design.name_of(link.node), wiring.design.name_of(link.array))
    bounds = bounds_of(marks).united(outline.bounds())
    return SceneItem(link.id, link.id, LINE_Z, marks, outline, bounds, is_line=True, hint=hint)


def wire_curves(wiring: LinkPainter, single: Sequence[SanLink]) -> None:
    ends = _facing_sans(wiring, single)
    hanging = [link for link in single if link.id not in ends]
    places = {link_id: at for order in _san_orders(wiring, hanging).values() for at, link_id in enumerate(order)}
    counts = Counter((link.array, _is_array_below(wiring, link)) for link in hanging)
    by_node: dict[str, list[str]] = {}
    for link in hanging:
        by_node.setdefault(link.node, []).append(link.id)
    for link in hanging:
        count = counts[link.array, _is_array_below(wiring, link)]
        ends[link.id] = _san_ports(wiring, link, by_node[link.node], place=places[link.id], count=count)
    near_first = sorted(single, key=lambda link: (-ends[link.id][0].point.y, ends[link.id][0].point.x))
    wanted = tuple(_san_choices(wiring, link, ends[link.id]) for link in near_first)
    ways = san_ways(tuple(wiring.placing.cards.values()), wiring.router.taken, wanted)
    for link, (curve, flat) in zip(near_first, ways, strict=True):
        if len(near_first) <= CROWD:
            wiring.router.take(flat)
        wiring.items.append(san_item(wiring, link, curve, shown=curve, cut=point_along(flat, 0.5)))


def _facing_sans(wiring: LinkPainter, single: Iterable[SanLink]) -> dict[str, tuple[LinkAnchor, LinkAnchor]]:
    """Return the ports of the SAN links that can run straight, sideways or up to an array."""
    pairs: dict[tuple[str, str], list[str]] = {}
    for link in single:
        pairs.setdefault((link.node, link.array), []).append(link.id)
    facing: dict[str, tuple[LinkAnchor, LinkAnchor]] = {}
    for (node, array), links in pairs.items():
        for number, link_id in enumerate(links, 1):
            share = number / (len(links) + 1)
            ports = facing_ports(wiring.placing.cards[node], wiring.placing.cards[array], share)
            if ports is not None and ports[0].side == "top":
                # The LAN enters the node in the middle of this side.
                ports = facing_ports(wiring.placing.cards[node], wiring.placing.cards[array], 0.5 + share / 2)
            if ports is None or ports[0].side == "bottom":
                break
            if wiring.router.is_free((ports[0].point, ports[1].point)):
                facing[link_id] = ports
    return facing


def _is_array_below(wiring: LinkPainter, link: SanLink) -> bool:
    """Whether the array is below the node."""
    return wiring.placing.cards[link.array].centre.y >= wiring.placing.cards[link.node].centre.y


def _san_choices(wiring: LinkPainter, link: SanLink, ends: tuple[LinkAnchor, LinkAnchor]) -> Wanted:
    """Return a link's candidate port pairs, preferred first, and its waypoints."""
    node, array, waypoints = (
        wiring.placing.cards[link.node],
        wiring.placing.cards[link.array],
        wiring.waypoints(link.id),
    )
    if waypoints:
        return ((port_towards(node, waypoints[0]), port_towards(array, waypoints[-1])),), waypoints
    start, end = ends
    if start.side in LEVEL_SIDES or (start.side == "bottom" and start.point.y < end.point.y):
        return (ends,), ()
    # Neither is clearly above the other: route sideways or around one corner.
    towards: Side = "right" if node.centre.x < array.centre.x else "left"
    # The middle of the array's side is reserved for a node directly beside it.
    beside, back = port(node, towards), port(array, OPPOSITE[towards], 0.25 if _is_array_below(wiring, link) else 0.75)
    round_one = ((beside, end), (start, back), (beside, back))
    return (ends, *round_one, (start, port(array, start.side)), (port(node, end.side), end)), ()


def _san_orders(wiring: LinkPainter, links: Iterable[SanLink]) -> dict[tuple[str, bool], list[str]]:
    """Return the SAN link ids at the top and bottom of each array, in port order."""
    ports: dict[tuple[str, bool], list[tuple[tuple[float, float], str]]] = {}
    for link in links:
        key = _san_order(wiring, link, wiring.placing.cards[link.array])
        ports.setdefault((link.array, _is_array_below(wiring, link)), []).append((key, link.id))
    return {side: [link_id for _, link_id in sorted(on_side)] for side, on_side in ports.items()}


def _san_ports(
    wiring: LinkPainter, link: SanLink, of_node: list[str], *, place: int, count: int
) -> tuple[LinkAnchor, LinkAnchor]:
    """Return the ports of link number ``place`` of ``count`` at its array; ``of_node`` lists its node's links."""
    node, array = wiring.placing.cards[link.node], wiring.placing.cards[link.array]
    shift = (of_node.index(link.id) - (len(of_node) - 1) / 2) * _NODE_PORT_STEP
    share = _PORT_MARGIN + (1 - 2 * _PORT_MARGIN) * (place + 0.5) / count
    below = _is_array_below(wiring, link)
    return port(node, "bottom" if below else "top", 0.5 + shift), port(array, "top" if below else "bottom", share)


def _san_order(wiring: LinkPainter, link: SanLink, array: Rect) -> tuple[float, float]:
    """Sort key, left to right by where the link descends: below its node, or beside it if that is blocked."""
    node = wiring.placing.cards[link.node]
    if len(wiring.design.san_links) > CROWD:
        return node.centre.x, array.y - node.y
    straight = sagging_points(port(node, "bottom"), port(array, "top"))
    if node.bottom < array.y and not wiring.router.is_free(straight):
        beside = node.right + BUS_RISE if node.centre.x <= array.centre.x else node.x - BUS_RISE
        return beside, array.y - node.y
    return node.centre.x, array.y - node.y
