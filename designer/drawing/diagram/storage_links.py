"""The lines to the witness and the mediator, and from the nodes to their pool."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_n, with_dot
from designer.base.units import milliseconds_text
from designer.drawing.diagram.arbiter_box import arbiter_box
from designer.drawing.diagram.links import LinkPainter, down_texts
from designer.drawing.graphics.geometry import Point, Rect, point_along, rounded_polyline
from designer.drawing.graphics.marks import Mark, bounds_of, dot
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.drawing.routes.routing import LinkAnchor, Side, facing_ports, port, port_towards, through
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.legend import kind_name
from designer.drawing.symbols.link import CORNER, LinkKind, cross, degraded_texts, line_marks
from designer.infrastructure.topology.witness_paths import is_remote
from designer.infrastructure.two_clusters.clusters import used_witness_paths
from designer.model.link import WitnessPath
from designer.model.pool import StoragePool
from designer.planning.auto_layout import witness_site

_OUTSIDE = 20.0
_CLEARANCE = 8.0


def wire_storage(wiring: LinkPainter) -> None:
    """Add these lines to a wiring whose links are routed."""
    for path in used_witness_paths(wiring.design):
        _wire_witness(wiring, path)
    _wire_mediator(wiring)
    _wire_mirrored_witness(wiring)
    for pool in wiring.design.pools:
        _wire_drives(wiring, pool)


def path_key(owner_id: str, end_id: str) -> str:
    """Return the key, in a scene and in a condition's health, of an element's own line to another card."""
    return f"{owner_id}:{end_id}"


def _wire_witness(wiring: LinkPainter, path: WitnessPath) -> None:
    design, witness = wiring.design, wiring.design.witness
    if witness is None:
        return
    end_id = witness.id
    if design.mediator and is_remote(design, design.mediator.site) and design.nodes_in(witness_site(design) or ""):
        if path.id not in wiring.revealed:
            return  # the path leads only to the mediator, whose own lines stand for it
        end_id = design.mediator.id
    elif path.site == witness_site(design):
        return
    site, card = wiring.placing.sites[path.site], wiring.placing.cards[end_id]
    if waypoints := wiring.waypoints(path.id):
        points = through(port_towards(site, waypoints[0]), waypoints, port_towards(card, waypoints[-1]))
        wiring.router.take(points)
    else:
        points = _witness_route(wiring, site, card)
    wiring.whole_paths[path.id] = points
    points = wiring.outside_arbiters(points)
    stroke = wiring.stroke(LinkKind.WITNESS, wiring.condition.health_of(path.id))
    delay = milliseconds_text(path.rtt_us)
    facts = with_dot(path.name, delay)
    wiring.add_line(path.id, line_marks(rounded_polyline(points, CORNER), stroke), points, facts)
    if wiring.is_down(path.id) and not wiring.is_down(path.site, witness.id, witness.site or ""):
        wiring.add_label(path.id, down_texts(path.name), points, role=stroke.role, cut=True)
    elif quality := wiring.condition.qualities.get(path.id):
        wiring.add_label(path.id, degraded_texts(path.name, quality), points, role=stroke.role)
    elif path.id in wiring.revealed:
        wiring.add_label(path.id, (facts, delay), points, role=stroke.role)


def _witness_route(wiring: LinkPainter, site: Rect, card: Rect) -> tuple[Point, ...]:
    """Route from the middle of the site's edge, or from beside it if a box or a frame is in the way.

    A line through a frame or along a box would seem to belong to it.
    """
    points = wiring.router.cheapest(_witness_ports(site, card, 0.5))
    boxes = (wiring.placing.cards[box.id] for box in wiring.design.laid_out_boxes)
    others = (rect.grown(_CLEARANCE) for rect in (*wiring.placing.frames, *boxes))
    if foreign := [rect for rect in others if not rect.overlaps(site) and not rect.overlaps(card)]:
        router = wiring.router.avoiding(foreign)
        if not router.is_free(points):
            routes = (router.cheapest(_witness_ports(site, card, share)) for share in (0.5, 0.25, 0.75))
            points = min(routes, key=router.cost_of)
    wiring.router.take(points)
    return points


def _witness_ports(site: Rect, card: Rect, share: float) -> list[tuple[LinkAnchor, LinkAnchor]]:
    if site.y > card.bottom:
        outer: Side = "left" if site.centre.x < card.centre.x else "right"
        return [(port(site, "top", share), port(card, outer)), (port(site, "top", share), port(card, "bottom"))]
    if site.bottom < card.y:
        outer = "left" if site.centre.x < card.centre.x else "right"
        return [(port(site, "bottom", share), port(card, outer)), (port(site, "bottom", share), port(card, "top"))]
    if site.right < card.x:
        return [(port(site, "right", share), port(card, "left"))]
    return [(port(site, "left", share), port(card, "right"))]


def _wire_mediator(wiring: LinkPainter) -> None:
    mediator = wiring.design.mediator
    if mediator is None:
        return
    card, box = wiring.placing.cards[mediator.id], arbiter_box(wiring.design)
    is_implied = box is not None and box.is_shared and mediator.id not in wiring.revealed
    for array in wiring.design.arrays:
        ends = (mediator.id, array.id)
        if is_implied and not _is_cut_alone(wiring, ends):
            continue
        target, site = wiring.placing.cards[array.id], wiring.placing.sites[array.site]
        inner = 0.9 if target.centre.x < card.centre.x else 0.1
        points = _around(wiring, card, target, site) or _route(wiring, card, target, inner)
        _add(wiring, LinkKind.MEDIATOR, ends, points, hint=kind_name(LinkKind.MEDIATOR))


def _is_cut_alone(wiring: LinkPainter, ends: tuple[str, str]) -> bool:
    """Whether an array has lost the mediator, and no failure that the picture shows anyway says why."""
    site = wiring.design.site_of(ends[1])
    paths = (path.id for path in wiring.design.witness_paths if path.site == site)
    return wiring.is_down(path_key(*ends)) and not wiring.is_down(*ends, *paths)


def _around(wiring: LinkPainter, card: Rect, array: Rect, site: Rect) -> tuple[Point, ...]:
    """Route from a card above the site around its outer edge, clear of the inter-site links; empty if blocked."""
    if card.bottom > site.y:
        return ()
    side: Side = "left" if array.centre.x < card.centre.x else "right"
    start, end = port(card, side).point, port(array, side).point
    x = min(site.x, card.x) - _OUTSIDE if side == "left" else max(site.right, card.right) + _OUTSIDE
    direct = (start, Point(x, start.y), Point(x, end.y), end)
    # If a box or a note stands in the way above the site, the line passes below it.
    turn, level = start.x + (-_OUTSIDE if side == "left" else _OUTSIDE), site.y - _OUTSIDE
    lowered = (start, Point(turn, start.y), Point(turn, level), Point(x, level), Point(x, end.y), end)
    # If a card stands beside the array, the line passes below that.
    foot = port(array, "bottom").point
    floor = foot.y + _OUTSIDE / 2
    from_below = (start, Point(x, start.y), Point(x, floor), Point(foot.x, floor), foot)
    points = next(filter(wiring.router.is_free, (direct, lowered, from_below)), ())
    wiring.router.take(points)
    return points


def _wire_mirrored_witness(wiring: LinkPainter) -> None:
    witness, design = wiring.design.witness, wiring.design
    if witness is None or not witness.mirrored or witness.array is None:
        return
    links = (link for link in design.replication_links if witness.array in {link.a, link.b})
    for array_id in dict.fromkeys(end for link in links for end in (link.a, link.b)):
        points = _route(wiring, wiring.placing.cards[witness.id], wiring.placing.cards[array_id], 0.5)
        _add(wiring, LinkKind.WITNESS, (witness.id, array_id), points, hint=msg("Copy of the witness disk"))


def _wire_drives(wiring: LinkPainter, pool: StoragePool) -> None:
    band = wiring.placing.cards[pool.id]
    members = (node for node in wiring.design.nodes if node.drives and pool.site in {None, node.site})
    for node in (node for node in members if node.id in wiring.placing.cards):
        card = wiring.placing.cards[node.id]
        x = card.centre.x
        start = port(card, "bottom")
        if not wiring.router.is_free((start.point, Point(x, band.y))):
            x = card.right + CORNER if card.right < band.right else card.x - CORNER
        end = LinkAnchor(Point(min(max(x, band.x + CORNER), band.right - CORNER), band.y), "top")
        points = wiring.router.cheapest([(start, end)])
        _add(
            wiring,
            LinkKind.DRIVES,
            (pool.id, node.id),
            points[::-1],
            hint=msg_n("{n} drive", "{n} drives", node.drives),
        )


def _route(wiring: LinkPainter, card: Rect, array: Rect, share: float) -> tuple[Point, ...]:
    """Route from a small card to an array, whose top and inner side are taken by host paths and replication."""
    facing = facing_ports(card, array, share)
    if facing is not None and facing[1].side == "bottom" and wiring.router.is_free([end.point for end in facing]):
        return wiring.router.route([facing])
    side: Side = "left" if array.centre.x < card.centre.x else "right"
    return wiring.router.route([(port(card, side), port(array, "bottom", share))])


def _add(wiring: LinkPainter, kind: LinkKind, ends: tuple[str, str], points: Sequence[Point], *, hint: Message) -> None:
    """Add a line that belongs to the first of its ends; it is down with either, and has a cross if only it is."""
    key = path_key(*ends)
    if kind is not LinkKind.DRIVES:
        wiring.whole_paths[key] = tuple(points)
        points = wiring.outside_arbiters(points)
    is_cut = wiring.condition.health_of(key).is_down
    is_orphaned = any(wiring.condition.health_of(end).is_down for end in ends)
    is_broken = (is_cut or is_orphaned) and not (is_orphaned and kind is LinkKind.DRIVES)
    stroke = wiring.stroke(kind, wiring.down_health(key, *ends) if is_broken else Health.UP)
    curve = rounded_polyline(points, CORNER)
    marks: tuple[Mark, ...] = (*line_marks(curve, stroke), dot(points[-1], 3.0, stroke.role))
    if wiring.condition.health_of(key) is Health.DOWN and not is_orphaned:
        marks += cross(point_along(points, 0.5))
    wiring.items.append(
        SceneItem(key, ends[0], LINE_Z, marks, curve, bounds_of(marks), is_line=True, hint=hint, ends=ends)
    )
