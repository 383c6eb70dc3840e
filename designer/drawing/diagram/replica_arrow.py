"""The arrow between two clusters. It stands for the link that carries the replication."""

from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from designer.analysis.figures.replication_link import estimated_rate_text
from designer.base.texts import Message, msg, msg_in, msg_n, with_dot
from designer.base.units import exact_duration_text, microseconds, rate_text
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.links import LinkPainter, distance_text, link_hint
from designer.drawing.graphics.geometry import Point, Rect, around, distance, point_along, rectangle, rounded_polyline
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.drawing.routes.routing import LinkAnchor, facing_ports, facing_side, port, port_towards, through
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState, ReplicaArrow
from designer.drawing.symbols.link import CORNER, LinkKind, cross, directed, quality_text
from designer.drawing.symbols.pill import label, label_height, label_style
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import replica_load, vms_by_interval
from designer.model.defaults.typed_names import is_typed
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.site import SiteRole
from designer.planning.sizing.links import wan_need_mbit
from designer.resilience.network.link_quality import Quality

_LEADING, _CLEARANCE, _NARROWEST = 1.3, 12.0, 160.0
_LEAST_NAME_EMS = 5
"""A word this short is never broken, however large the text."""


def interval_texts(design: Design) -> tuple[Message, Message]:
    """``every 5 min`` and ``5 min``, or ``30 s to 15 min`` if the VMs differ."""
    first, *others = (exact_duration_text(microseconds(interval_s)) for interval_s in vms_by_interval(design))
    time = msg("{shortest} to {longest}", shortest=first, longest=others[-1]) if others else first
    return msg("every {time}", time=time), time


def name_lines(design: Design, style: Style, room: float, lettering: Lettering) -> list[str]:
    """Break the product's name into lines."""
    return list(lettering.rows(clusters_of(design).settings.title, style, room))


def arrow_items(wiring: LinkPainter, condition: DisplayState) -> Iterator[SceneItem]:
    """Yield the line and its label: the product above, the interval or state on it, and the link below.

    In a simulation the state is below the line, which stays free for the changes that travel along it.
    """
    design, lettering, state = wiring.design, wiring.lettering, condition.replica
    if (link := architecture_look(design).arrow_link()) is None:
        return
    points = _route(wiring, link)[:: 1 if design.site(link.a).role is SiteRole.PRIMARY else -1]
    is_cut = wiring.is_down(link.id) and not wiring.is_down(link.a, link.b)
    is_up, hint = not wiring.is_down(link.id, link.a, link.b), link_hint(link.name, link.rate_mbit, link.rtt_us)

    def line(key: str, path: Sequence[Point], arrow: ReplicaArrow) -> tuple[SceneItem, Role]:
        path, flows = path[:: -1 if arrow.is_reversed else 1], arrow.is_flowing and is_up
        stroke = wiring.stroke(LinkKind.REPLICATION, condition.health_of(link.id), replicating=flows)
        marks, curve = directed(path, stroke, forward=flows, backward=False), rounded_polyline(path, CORNER)
        return SceneItem(key, link.id, LINE_Z, marks, curve, bounds_of(marks), is_line=True, hint=hint), stroke.role

    item, colour = line(link.id, points, state)
    yield item
    halt = msg_in("state of a line", "cut") if is_cut else msg_in("state of an element", "stopped")
    piece = max(pairwise(points), key=lambda piece: distance(*piece))
    room = max(distance(*piece) - _CLEARANCE, _NARROWEST)
    interval = lettering.fitting(_pill_texts(design), label_style(colour), room - label_height(lettering))
    middle, height = point_along(piece, 0.5), label_height(lettering)
    is_level = piece[0].y == piece[1].y
    at = middle if condition is AS_DESIGNED or not is_level else Point(middle.x, middle.y + 0.9 * height)
    pill = label(lettering, state.note or (interval if state.is_flowing and is_up else halt), at, role=colour)
    vms = msg_n("{n} VM", "{n} VMs", state.vms or len(clusters_of(design).replicated))
    title = Style(12, Face.SEMIBOLD, colour)
    name = name_lines(design, title, max(room, _LEAST_NAME_EMS * lettering.size(title)), lettering)
    above = tuple(_lines((*name, vms), title, pill.rect.moved(0, middle.y - at.y), -room, lettering=lettering))
    below = _link_lines(design, link, pill.rect, room, lettering=lettering, quality=condition.qualities.get(link.id))
    marks = _fitting_parts(wiring, (pill.marks, above, below))
    if is_cut:
        marks += cross(Point(pill.rect.x - _CLEARANCE, at.y) if at == middle else middle)
    if not marks:
        return
    if (back := condition.replica_back) is not None:
        box = bounds_of(marks)
        dx, dy = (0, box.bottom - middle.y + 0.6 * height) if is_level else (box.width / 2 + _CLEARANCE, 0)
        item, colour = line(f"{link.id}:back", [Point(x + dx, y + dy) for x, y in points], back)
        yield item
        at = Point(middle.x, middle.y + dy + height) if is_level else Point(middle.x + dx + _CLEARANCE, middle.y)
        vms, title = msg_n("{n} VM reversed", "{n} VMs reversed", back.vms or 0), Style(12, Face.SEMIBOLD, colour)
        marks += (lettering.line(vms, at, title, anchor="middle" if is_level else "start"),)
    box = bounds_of(marks)
    yield SceneItem(f"{link.id}:label", link.id, LABEL_Z, marks, rectangle(box), box, hint=hint)


def sending_arrows(design: Design, condition: DisplayState, items: Sequence[SceneItem]) -> tuple[SceneItem, ...]:
    """Return the arrows among the items that have changes to carry, and whose link works."""
    link = architecture_look(design).arrow_link()
    if link is None or any(condition.health_of(key).is_down for key in (link.id, link.a, link.b)):
        return ()
    arrows = {link.id: condition.replica, f"{link.id}:back": condition.replica_back}
    return tuple(item for item in items if (arrow := arrows.get(item.key)) and arrow.is_sending and arrow.is_flowing)


def _pill_texts(design: Design) -> tuple[Message, ...]:
    """``every 5 min · 60 km`` and its shorter forms; without the distance unless it is stated."""
    intervals = interval_texts(design)
    if (kilometres := distance_text(design)) is None:
        return intervals
    return (*(with_dot(interval, kilometres) for interval in intervals), *intervals)


def _fitting_parts(wiring: LinkPainter, parts: Sequence[tuple[Mark, ...]]) -> tuple[Mark, ...]:
    """Join those parts of the label that have room; the first matters most."""
    marks: tuple[Mark, ...] = ()
    for part in parts:
        if wiring.has_room_for(bounds_of((*marks, *part))):
            marks += part
    return marks


def _link_lines(
    design: Design, link: NetworkLink, pill: Rect, room: float, *, lettering: Lettering, quality: Quality | None
) -> tuple[Mark, ...]:
    """Write below the pill as many of the link's facts as fit between the sites, and a typed name."""
    facts, role = _link_facts(design, link) if quality is None else ((quality_text(quality),), Role.PENDING)
    style = Style(11, role=role)
    fitting = tuple(takewhile(lambda fact: lettering.width(fact, style) <= room, facts))
    lines = tuple(_lines(fitting, style, pill, room, lettering=lettering))
    if not is_typed(link.name):
        return lines
    name_style, size = label_style(Role.REPLICATION), lettering.size(style)
    top = bounds_of(lines).bottom if lines else pill.bottom + 4
    at = Point(pill.centre.x, baseline(top + _LEADING * size / 2, size))
    return *lines, lettering.line(link.name, at, name_style, anchor="middle", room=room)


def _link_facts(design: Design, link: NetworkLink) -> tuple[tuple[Message, ...], Role]:
    """Return ``WAN 1 Gbit/s`` and ``needs 290 Mbit/s``, with the colour that says whether the link is enough."""
    load = replica_load(design)
    needed_mbit = wan_need_mbit(design)
    if needed_mbit <= link.rate_mbit:
        role = Role.DIM
    elif load.keeps_up:
        role = Role.PENDING
    else:
        role = Role.FAILED
    needed = msg("needs {rate}", rate=estimated_rate_text(needed_mbit))
    return (msg("WAN {rate}", rate=rate_text(link.rate_mbit)), needed), role


def _lines(
    parts: Sequence[Message | str], style: Style, pill: Rect, room: float, *, lettering: Lettering
) -> Iterator[Mark]:
    """Write two parts in one line if they fit, else a line each: below the pill; above it if ``room`` is negative."""
    texts = parts
    if len(parts) == 2:
        joined = with_dot(parts[0], parts[1])
        if lettering.width(joined, style) <= abs(room):
            texts = (joined,)
    size = lettering.size(style)
    top = pill.bottom + 4 if room > 0 else pill.y - 4 - len(texts) * _LEADING * size
    for row, text in enumerate(texts):
        at = Point(pill.centre.x, baseline(top + (row + 0.5) * _LEADING * size, size))
        yield lettering.line(text, at, style, anchor="middle")


def _route(wiring: LinkPainter, link: NetworkLink) -> tuple[Point, ...]:
    """Join the two sites; side by side, at the level of the nodes or arrays that replicate."""
    first, second, cards = wiring.placing.sites[link.a], wiring.placing.sites[link.b], wiring.placing.cards
    if waypoints := wiring.waypoints(link.id):
        return through(port_towards(first, waypoints[0]), waypoints, port_towards(second, waypoints[-1]))
    ends = facing_ports(first, second) or (
        port(first, facing_side(first, second.centre)),
        port(second, facing_side(second, first.centre)),
    )
    senders = wiring.design.arrays if clusters_of(wiring.design).copies_volumes else wiring.design.nodes
    y = around([cards[sender.id] for sender in senders if sender.id in cards] or [first]).centre.y
    if ends[0].point.y == ends[1].point.y and all(site.y < y < site.bottom for site in (first, second)):
        ends = LinkAnchor(Point(ends[0].point.x, y), ends[0].side), LinkAnchor(Point(ends[1].point.x, y), ends[1].side)
    return wiring.router.cheapest([ends])
