"""A schematic of a design that stays legible at thumbnail size: sites, nodes, storage, replication and witness."""

from collections.abc import Iterator, Sequence

from designer.drawing.by_architecture import architecture_look
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area, card, dot, line
from designer.drawing.symbols.site import ROLE_OF
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import SiteRole

HEIGHT = 72.0
_SITE_GAP, _INSET = 18.0, 6.0
_NAME_Y, _NODES_Y, _STORAGE_Y = 11.0, 33.0, 58.0
"""The middle of each row, from the top."""
_LARGEST_PITCH, _SMALLEST_PITCH, _NODE_GAP = 23.0, 11.0, 3.0
_STORAGE_HEIGHT = 11.0


def thumbnail(design: Design, lettering: Lettering, width: float) -> tuple[Mark, ...]:
    """Draw the primary and the secondary site side by side, ``HEIGHT`` high. A node without a vote is dashed.

    A dotted line joins two clusters.
    """
    wide = (width - _SITE_GAP) / 2
    marks: list[Mark] = []
    boxes: dict[str, Rect] = {}
    for site_role, left in ((SiteRole.PRIMARY, 0.0), (SiteRole.SECONDARY, wide + _SITE_GAP)):
        if (site := design.site_with_role(site_role)) is None:
            continue
        frame, role = Rect(left, 0, wide, HEIGHT), ROLE_OF[site_role]
        marks.append(card(frame, 6, Role.PANEL, Stroke(role, 1.0)))
        style = Style(10.0, Face.MEDIUM, role)
        marks.append(
            lettering.line(
                site.name, Point(left + _INSET, baseline(_NAME_Y, style.size)), style, room=wide - 2 * _INSET
            )
        )
        marks += _nodes(design.nodes_in(site.id), lettering, frame, role)
        if store := store_at(design, site.id):
            box = Rect(left + wide / 4, _STORAGE_Y - _STORAGE_HEIGHT / 2, wide / 2, _STORAGE_HEIGHT)
            boxes[store] = boxes[store].united(box) if store in boxes else box
    storage = list(boxes.values())
    if len(storage) > 1 and design.replication_links:
        marks.append(line(polyline([box.centre for box in storage]), Role.REPLICATION, 2.0))
    marks += (area(rounded_rectangle(box, 3), Role.REPLICATION) for box in storage)
    if design.replica is not None:
        ends = Point(wide - _INSET, _NODES_Y), Point(wide + _SITE_GAP + _INSET, _NODES_Y)
        marks.append(
            line(polyline([box.centre for box in storage] if storage[1:] else ends), Role.REPLICATION, 2.0, (3.0, 3.0))
        )
    if design.witness is not None and design.is_stretched:
        marks.append(dot(Point(width / 2, _NODES_Y), 4.5, Role.THIRD))
    return tuple(marks)


def store_at(design: Design, site_id: str) -> str | None:
    """Return the id of the pool, host or array that stands for the site's storage."""
    pools = [pool.id for pool in design.pools if pool.site in {None, site_id}]
    hosts = [it.id for it in architecture_look(design).hosts_on_own_disks() if it.site == site_id and it.drives]
    return next(iter((*pools, *hosts, *(array.id for array in design.arrays_in(site_id)))), None)


def _nodes(nodes: Sequence[Node], lettering: Lettering, frame: Rect, role: Role) -> Iterator[Mark]:
    """Draw a square for each node, or their number where the squares would be too small to count."""
    pitch = min(_LARGEST_PITCH, (frame.width - _INSET) / max(1, len(nodes)))
    if pitch < _SMALLEST_PITCH:
        middle, side = Point(frame.centre.x, _NODES_Y), _LARGEST_PITCH - _NODE_GAP
        yield card(Rect(middle.x - side, middle.y - side / 2, 2 * side, side), 3, TINT_OF[role], Stroke(role, 1.0))
        style = Style(11.0, Face.SEMIBOLD, role)
        origin = Point(middle.x, baseline(middle.y, style.size))
        yield lettering.line(f"{len(nodes)}\u00a0×", origin, style, anchor="middle")
        return
    side, left = pitch - _NODE_GAP, frame.centre.x - (len(nodes) * pitch - _NODE_GAP) / 2
    for place, node in enumerate(nodes):
        box = Rect(left + place * pitch, _NODES_Y - side / 2, side, side)
        yield card(box, 3, TINT_OF[role], Stroke(role, 1.0, () if node.votes else (2.0, 2.0)))
