"""Translate symbols by offsets, together with the members of sites and the waypoints of links."""

from collections.abc import Mapping

from designer.editing.layout import bounds
from designer.model.design import Design
from designer.model.layout import Place, Route, Waypoint
from designer.model.link import NetworkLink, ReplicationLink, SanLink
from designer.model.site import Site
from designer.model.surroundings import Arrow
from designer.model.view import View
from designer.planning.box_places import box_places


def shifted(design: Design, offsets: Mapping[str, tuple[int, int]]) -> Design:
    """Move each symbol by its own offset, including members of sites and waypoints."""
    known = bounds.places(design)
    shifts = {key: offset for key, offset in offsets.items() if offset != (0, 0)}
    for site_id in [key for key in shifts if isinstance(design.by_id[key], Site)]:
        for member in bounds.members_of(design, site_id):
            if member not in offsets and not known[member].locked:
                shifts[member] = shifts[site_id]
    if not shifts:
        return design
    places = [
        place.evolve(x=place.x + shifts[key][0], y=place.y + shifts[key][1])
        for key, place in known.items()
        if key in shifts
    ]
    moves_only_floating = design.floating_ids.issuperset(shifts)
    after = with_places(design if moves_only_floating else with_boxes_pinned(design), places)
    routes = tuple(_shifted_route(design, route, shifts) for route in after.layout.routes)
    return after if routes == after.layout.routes else after.evolve(layout=after.layout.evolve(routes=routes))


def with_places(design: Design, places: list[Place]) -> Design:
    """Set these positions; return the same object if there are none."""
    return design.evolve(layout=design.layout.with_places(*places)) if places else design


def with_boxes_pinned(design: Design) -> Design:
    """Store the default places of the boxes, so that they stay when something else is moved."""
    return with_places(design, box_places(design))


def pinned(before: Design, after: Design) -> Design:
    """Pin automatically placed symbols to their previous positions once any symbol has a stored position.

    The automatic layout depends on all symbols, so adding one would otherwise move the others. Boxes keep
    following their cluster until a box or note is put at a chosen place.
    """
    if after.layout == before.layout and after.by_id.keys() <= before.by_id.keys():
        return after
    drawn = after.laid_out_boxes + after.laid_out_notes
    if any(it.id not in before.by_id and after.layout.place_of(it.id) for it in drawn):
        kept = (it for it in box_places(before) if it.element in after.by_id)
        after = with_places(
            after, [it for it in kept if after.layout.place_of(it.element) == before.layout.place_of(it.element)]
        )
    placed = {place.element for place in after.layout.places}
    if all(after.view_of(key) in {View.NETWORK, View.STORAGE} for key in placed):
        return after
    boxes = {box.id for box in before.boxes}
    loose = [key for key in bounds.positioned_ids(before) if key not in placed and key not in boxes]
    if not any(key in after.by_id for key in loose):
        return after
    known = bounds.places(before)
    return with_places(after, [known[key] for key in loose if key in after.by_id])


def _shifted_route(design: Design, route: Route, shifts: Mapping[str, tuple[int, int]]) -> Route:
    """Shift the route if both ends of its link move by the same offset."""
    first, second = ends_of(design, route.link)
    shift = shifts.get(first)
    if shift is None or shifts.get(second) != shift:
        return route
    dx, dy = shift
    return route.evolve(waypoints=tuple(Waypoint(x=point.x + dx, y=point.y + dy) for point in route.waypoints))


def ends_of(design: Design, link_id: str) -> tuple[str, str]:
    """Return the ids of the two elements that a link connects."""
    link = design.by_id[link_id]
    match link:
        case ReplicationLink() | NetworkLink():
            return link.a, link.b
        case Arrow():
            return link.a, link.b or link.a  # a free end moves with the start
        case SanLink():
            return link.node, link.array
        case _:
            return getattr(link, "site", ""), "" if design.witness is None else design.witness.id
