"""The LAN: one line for all routes between two sites, and a bus to the nodes of each site.

The line crosses the gap between the sites and enters each at a gate on its edge. From the gate a bus runs above each
row of nodes, with a drop to every node. Two routes are one line labelled "LAN 2 × 25 Gbit/s". If one of them is cut,
each gets a lane of its own: lane 0 has the buses, and the others only join them.
"""

from collections.abc import Iterable, Sequence
from copy import replace
from itertools import chain

from designer.base.texts import Message, as_message, msg, msg_n, with_commas, with_dot
from designer.base.units import rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.links import BUS_RISE, LinkPainter, distance_text, down_texts, link_hint
from designer.drawing.graphics.geometry import (
    Point,
    Rect,
    rounded_polyline,
)
from designer.drawing.graphics.ink import Stroke
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.drawing.routes.routing import (
    LEVEL_SIDES,
    OPPOSITE,
    LinkAnchor,
    Side,
    port,
    through,
)
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.legend import kind_name
from designer.drawing.symbols.link import CORNER, LinkKind, degraded_texts, line_marks
from designer.infrastructure.topology.carriers import carried_links
from designer.model.defaults.typed_names import is_typed
from designer.model.design import Design
from designer.model.link import NetworkLink, NetworkRole
from designer.model.unknowns import Unknown, unknowns_of
from designer.planning.auto_layout import NODE_WIDTH, SITE_HEAD

_RISER_INSET = 8.0
_ROW_TOLERANCE = 24.0
_LINK_STEP = 34.0
_LAN_PORT_SHARES: dict[Side, float] = {"top": 0.5, "left": 0.25, "right": 0.25, "bottom": 0.25}
"""Position of the LAN port on each side of a node, clear of the SAN port at the bottom centre."""


def wire_lan(wiring: LinkPainter) -> None:
    """Draw the routes between two sites as one line, unless they differ in what the picture has to show."""
    between: dict[frozenset[str], list[NetworkLink]] = {}
    for link in wiring.design.network_links:
        if link is not architecture_look(wiring.design).arrow_link():
            between.setdefault(frozenset((link.a, link.b)), []).append(link)
    for links in between.values():
        looks = set()
        for link in links:
            state = wiring.is_down(link.id), wiring.condition.qualities.get(link.id)
            looks.add((link.id in wiring.revealed, state, wiring.waypoints(link.id)))
        if len(looks) == 1:
            _wire_line(wiring, links, lane=0)
        else:
            for lane, link in enumerate(links):
                _wire_line(wiring, [link], lane)


def _wire_line(wiring: LinkPainter, links: Sequence[NetworkLink], lane: int) -> None:
    """Draw these routes as one line, which takes its id, health and waypoints from the first."""
    link = links[0]

    # Route the line between the sites, and on to the nodes.
    start, end = _network_ports(wiring, link, lane)
    if waypoints := wiring.waypoints(link.id):
        crossing = through(start, waypoints, end)
        wiring.router.take(crossing)
    else:
        crossing = wiring.router.route([(start, end)])
    inner_paths = _inner_paths(wiring, link, (start, end), lane)
    for path in inner_paths:
        wiring.router.take(path)

    # Draw it. Inside the sites the LAN works even while the route is cut.
    kind = _line_kind(wiring.design, links)
    stroke = wiring.stroke(kind, wiring.condition.health_of(link.id))
    outline = rounded_polyline(crossing, CORNER)
    to_nodes = tuple(mark for path in inner_paths for mark in _inner_marks(path, wiring.stroke(kind, Health.UP)))
    marks = (*line_marks(outline, stroke), *to_nodes)
    hint = as_message(tuple(link_hint(route.name, route.rate_mbit, route.rtt_us) for route in links))
    members = tuple(route.id for route in links) if len(links) > 1 else ()
    item = SceneItem(link.id, link.id, LINE_Z, marks, outline, bounds_of(marks), is_line=True, hint=hint)
    wiring.items.append(replace(item, to_nodes=to_nodes, members=members))

    # Label it.
    is_cut = wiring.is_down(link.id) and not wiring.is_down(link.a, link.b)
    texts = _label_texts(links)
    if is_cut:
        texts = down_texts(texts[-1])
    elif quality := wiring.condition.qualities.get(link.id):
        texts = degraded_texts(texts[-1], quality)
    elif link.id in unknowns_of(wiring.design).get(Unknown.LINK_BANDWIDTH, ()):
        texts = texts[-1:]  # only the name
    elif len({route.rate_mbit for route in links}) == 1:
        texts += (rate_text(sum(route.rate_mbit for route in links)),)  # for a name that is wider than the gap
    captions = _captions(wiring.design, links, lane)
    wiring.add_label(link.id, texts, crossing, role=stroke.role, cut=is_cut, captions=captions)


def _inner_paths(
    wiring: LinkPainter, link: NetworkLink, gates: tuple[LinkAnchor, LinkAnchor], lane: int
) -> list[tuple[Point, ...]]:
    """Return the paths by which the line goes on inside the sites."""
    start, end = gates
    joins_bus = bool(link.switches) and start.side in LEVEL_SIDES
    paths: list[tuple[Point, ...]] = []
    for site_id in architecture_look(wiring.design).wired_sites(link):
        gate = start if site_id == link.a else end
        if lane == 0:
            paths += _bus(wiring, site_id, gate)
        elif joins_bus and wiring.design.nodes_in(site_id):
            paths.append(_to_bus(wiring, link, site_id, gate))
    return paths


def _line_kind(design: Design, links: Sequence[NetworkLink]) -> LinkKind:
    roles: set[NetworkRole] = set()
    for link in links:
        for network_id in link.networks:
            roles.update(design.network(network_id).roles)
    return LinkKind.HEARTBEAT if roles == {NetworkRole.HEARTBEAT} else LinkKind.LAN


def _captions(design: Design, links: Sequence[NetworkLink], lane: int) -> list[Message | str]:
    """Return the typed names of the routes, and the distance unless the label of replication gives it."""
    captions: list[Message | str] = [route.name for route in links if is_typed(route.name)]
    has_replication_label = carried_links(design) or architecture_look(design).arrow_link()
    if lane == 0 and not has_replication_label and (distance := distance_text(design)):
        captions.append(distance)
    return captions


def _label_texts(links: Sequence[NetworkLink]) -> tuple[Message | str, ...]:
    """``LAN 2 × 25 Gbit/s``, or each of unequal routes; then shorter forms, down to the name."""
    is_single = len(links) == 1
    name = links[0].name if is_single else kind_name(LinkKind.LAN)
    rates = [link.rate_mbit for link in links]
    if len(set(rates)) > 1:
        each = with_commas(*map(rate_text, rates))
        return with_dot(name, each), msg_n("{n} route", "{n} routes", len(links)), name
    if is_single:
        return with_dot(name, rate_text(sum(rates))), name
    routes = msg("{n}\u00a0× {facts}", n=len(links), facts=rate_text(rates[0]))
    return msg("LAN {routes}", routes=routes), routes, name


def _network_ports(wiring: LinkPainter, link: NetworkLink, lane: int) -> tuple[LinkAnchor, LinkAnchor]:
    first, second = wiring.placing.sites[link.a], wiring.placing.sites[link.b]
    if first.right < second.x or second.right < first.x:
        to_right = first.right < second.x
        y_first, y_second = (_gate_level(wiring, link, site_id) + lane * _LINK_STEP for site_id in (link.a, link.b))
        sides: tuple[Side, Side] = ("right", "left") if to_right else ("left", "right")
        xs = (first.right, second.x) if to_right else (first.x, second.right)
        return LinkAnchor(Point(xs[0], y_first), sides[0]), LinkAnchor(Point(xs[1], y_second), sides[1])
    shift = 0.5 + 0.15 * lane
    down = first.centre.y < second.centre.y
    return port(first, "bottom" if down else "top", shift), port(second, "top" if down else "bottom", shift)


def _gate_level(wiring: LinkPainter, link: NetworkLink, site_id: str) -> float:
    """Return the height at which the LAN enters a site. Level sites share the higher bus, so the line is straight."""
    sites = wiring.placing.sites
    with_nodes = [key for key in (link.a, link.b) if _rows(wiring, key)]
    if with_nodes and sites[link.a].y == sites[link.b].y:
        return min(*(_bus_level(wiring, key) for key in with_nodes), sites[site_id].bottom - 12)
    return _bus_level(wiring, site_id)


def _bus_level(wiring: LinkPainter, site_id: str) -> float:
    site, rows = wiring.placing.sites[site_id], _rows(wiring, site_id)
    level = rows[0][0] - bus_rise(site, rows[0][1][0]) if rows else site.y + 40.0
    return min(max(level, site.y + 12), site.bottom - 12)


def _to_bus(wiring: LinkPainter, link: NetworkLink, site_id: str, gate: LinkAnchor) -> tuple[Point, ...]:
    """Return the path that joins a further route to the LAN inside the site."""
    level = _gate_level(wiring, link, site_id)
    riser = gate.point.x + (-_RISER_INSET if gate.side == "right" else _RISER_INSET)
    return gate.point, Point(riser, gate.point.y), Point(riser, level)


def bus_rise(site: Rect, card: Rect) -> float:
    """Return how far above its first card the LAN runs; higher where there is room."""
    room = max(card.y - site.y - SITE_HEAD, 0.0) / 2
    return BUS_RISE + min(room, BUS_RISE) if card.width == NODE_WIDTH else max(BUS_RISE, room)


def _rows(wiring: LinkPainter, site_id: str) -> list[tuple[float, list[Rect]]]:
    """Group the site's nodes into rows, top first: each row's upper edge and its cards from left to right."""
    rows: list[tuple[float, list[Rect]]] = []
    cards = [
        wiring.placing.cards[node.id] for node in wiring.design.nodes_in(site_id) if node.id in wiring.placing.cards
    ]
    for rect in sorted(cards, key=lambda card: (card.y, card.x)):
        if rows and rect.y - rows[-1][0] <= _ROW_TOLERANCE:
            rows[-1][1].append(rect)
        else:
            rows.append((rect.y, [rect]))
    return [(top, sorted(row, key=lambda card: card.x)) for top, row in rows]


def _bus(wiring: LinkPainter, site_id: str, gate: LinkAnchor) -> tuple[tuple[Point, ...], ...]:
    """Route the LAN inside a site: a riser from the gate, a bus above each row and a drop to each node.

    A blocked node is reached from another row's bus or by its own route, so every node is connected.
    """
    rows = _rows(wiring, site_id)
    if gate.side not in LEVEL_SIDES:
        return tuple(_route_around(wiring, gate, card) for _, cards in rows for card in cards)
    levels = [gate.point.y if number == 0 else top - BUS_RISE for number, (top, _) in enumerate(rows)]
    pieces: list[tuple[Point, ...]] = []
    for level, (_, cards) in zip(levels, rows, strict=True):
        if pieces and (drops := _drops_between(wiring, pieces[0], cards)):
            pieces += drops
            continue
        middles = [card.centre.x for card in cards]
        far = min(middles) if gate.side == "right" else max(middles)
        far_top = min(card.y for card in cards if card.centre.x == far)
        bus = _from_gate(gate, level, far, far_top)
        is_free = wiring.router.is_free(bus)
        if is_free:
            pieces.append(bus)
        for card in cards:
            x, top = card.centre.x, card.y
            if is_free and x == far and top == bus[-1].y:
                continue
            drop = (Point(x, level), Point(x, top))
            if is_free and wiring.router.is_free(drop):
                pieces.append(drop)
            else:
                pieces.append(_detour(wiring, gate, card, levels))
    return tuple(pieces)


def _drops_between(wiring: LinkPainter, bus: Sequence[Point], cards: Sequence[Rect]) -> list[tuple[Point, ...]]:
    """Return straight drops from the top bus to a lower row, if all of them pass between the cards above it."""
    start, end = bus[0], bus[1]
    left, right = sorted((start.x, end.x))
    drops: list[tuple[Point, ...]] = []
    for card in cards:
        drop = (Point(card.centre.x, start.y), Point(card.centre.x, card.y))
        if start.y != end.y or not left <= card.centre.x <= right or not wiring.router.is_free(drop):
            return []
        drops.append(drop)
    return drops


def _detour(wiring: LinkPainter, gate: LinkAnchor, card: Rect, levels: Iterable[float]) -> tuple[Point, ...]:
    """Route from the gate along the first bus that reaches the node, else around the symbols."""
    for level in (*levels, card.y - BUS_RISE):
        way = _from_gate(gate, level, card.centre.x, card.y)
        if level < card.y and wiring.router.is_free(way):
            return way
    return _route_around(wiring, gate, card)


def _route_around(wiring: LinkPainter, gate: LinkAnchor, card: Rect) -> tuple[Point, ...]:
    """Route from the gate to the first reachable side of the node, else to its top through the obstacles."""
    start = LinkAnchor(gate.point, OPPOSITE[gate.side])
    sides: tuple[Side, ...] = ("top", gate.side, start.side, "bottom")
    # Branches of one LAN may overlap, so none is reserved until all are routed.
    ways = (wiring.router.cheapest([(start, port(card, side, _LAN_PORT_SHARES[side]))]) for side in sides)
    first = next(ways)
    return next((way for way in chain((first,), ways) if wiring.router.is_free(way)), first)


def _inner_marks(points: tuple[Point, ...], stroke: Stroke) -> tuple[Mark, ...]:
    """Build the marks of a LAN segment inside a site."""
    return line_marks(rounded_polyline(points, CORNER / 2), stroke)


def _from_gate(gate: LinkAnchor, level: float, x: float, top: float) -> tuple[Point, ...]:
    """Return the path from a site's gate to a bus, along it and down to a node."""
    if level == gate.point.y:
        return gate.point, Point(x, level), Point(x, top)
    inward = -1.0 if gate.side == "right" else 1.0
    riser = gate.point.x + inward * _RISER_INSET
    return gate.point, Point(riser, gate.point.y), Point(riser, level), Point(x, level), Point(x, top)
