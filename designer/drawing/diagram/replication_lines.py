"""The line of each replication link, with its direction and state."""

from designer.base.texts import msg, msg_in
from designer.drawing.diagram.links import LinkPainter, down_texts, link_hint
from designer.drawing.diagram.replication_look import ReplicationLook
from designer.drawing.graphics.geometry import (
    Rect,
)
from designer.drawing.routes.routing import (
    LinkAnchor,
    facing_ports,
    port,
    port_towards,
    through,
)
from designer.drawing.symbols.link import ARROW_ROOM, LinkKind, degraded_texts, directed, quality_text
from designer.infrastructure.topology.carriers import carried_links, is_on_routes, sites_of
from designer.model.link import ReplicationLink


def wire_replication(wiring: LinkPainter) -> None:
    for link in carried_links(wiring.design):
        _wire_link(wiring, link)


def _wire_link(wiring: LinkPainter, link: ReplicationLink) -> None:
    look = ReplicationLook(wiring.design, wiring.condition, link)
    first, second = wiring.placing.cards[link.a], wiring.placing.cards[link.b]
    twins = [other.id for other in wiring.design.replication_links if {other.a, other.b} == {link.a, link.b}]
    share = 0.5 + (twins.index(link.id) - (len(twins) - 1) / 2) * 0.4
    if waypoints := wiring.waypoints(link.id):
        start, end = port_towards(first, waypoints[0], share), port_towards(second, waypoints[-1], share)
        points = through(start, waypoints, end)
        wiring.router.take(points)
    else:
        points = wiring.router.route(_port_pairs(first, second, share), room=ARROW_ROOM)
    forward, backward, replicating = look.directions()
    stroke = wiring.stroke(LinkKind.REPLICATION, wiring.condition.health_of(link.id), replicating=replicating)
    is_down = wiring.is_down(link.id)
    flows = replicating and not is_down
    marks = directed(points, stroke, forward=forward and flows, backward=backward and flows)
    name = msg("{name} over the LAN", name=look.name) if is_on_routes(wiring.design, link) else link.name
    wiring.add_line(link.id, marks, points, link_hint(name, link.rate_mbit, link.rtt_us))
    is_cut = is_down and not wiring.is_down(link.a, link.b, *sites_of(wiring.design, link))
    texts = look.state_texts() or look.usual_texts()
    captions = look.captions()
    if quality := wiring.condition.qualities.get(link.id):
        if look.state_texts():
            captions.append(quality_text(quality))
        else:
            texts = degraded_texts(look.short_name, quality)
    if is_down:
        texts = down_texts(look.name) if is_cut else (msg("mirror stopped"), msg_in("state of an element", "stopped"))
    wiring.add_label(link.id, texts, points, role=stroke.role, cut=is_cut, captions=captions)


def _port_pairs(first: Rect, second: Rect, share: float) -> list[tuple[LinkAnchor, LinkAnchor]]:
    """Return the candidate port pairs between two symbols, facing sides first."""
    facing = facing_ports(first, second, share)
    pairs = [] if facing is None else [facing]
    if first.right < second.x:
        pairs.append((port(first, "right", share), port(second, "left", share)))
    elif second.right < first.x:
        pairs.append((port(first, "left", share), port(second, "right", share)))
    if first.bottom < second.y:
        pairs.append((port(first, "bottom", share), port(second, "top", share)))
    elif second.bottom < first.y:
        pairs.append((port(first, "top", share), port(second, "bottom", share)))
    pairs.append((port(first, "bottom", share), port(second, "bottom", share)))
    pairs.append((port(first, "top", share), port(second, "top", share)))
    return pairs
