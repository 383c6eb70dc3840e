"""Carry a layout over to a changed design: the user's positions stay, and new symbols go where there is room."""

from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.note import remaining_waivers
from designer.model.site import SiteRole
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    COLUMN_GAP,
    MARGIN,
    NODE_HEIGHT,
    NODE_WIDTH,
    SITE_HEAD,
    SITE_PADDING,
    STORAGE_GAP,
    arrange,
)


def updated_layout(before: Design, after: Design) -> Layout:
    """Return the layout for ``after``. A layout that the user never touched is arranged anew."""
    gone = frozenset(before.by_id.keys() - after.by_id.keys())
    kept, automatic = before.layout.without(gone), arrange(after)
    if not before.layout.places or before.layout.places == arrange(before).places:
        return kept.evolve(places=automatic.places)
    moved = frozenset(key for key in after.by_id if _site_of(before, key) != _site_of(after, key))
    kept = kept.evolve(places=kept.without(moved).places)
    for place in automatic.places:
        if kept.place_of(place.element) is None and (place.element in moved or place.element not in before.by_id):
            kept = kept.with_places(_with_room(after, kept, place))
    return kept


def _site_of(design: Design, element_id: str) -> str | None:
    element = design.find(element_id)
    holder = design.find(getattr(element, "array", None) or "")
    return getattr(element, "site", None) or getattr(holder, "site", None)


def _with_room(design: Design, layout: Layout, place: Place) -> Place:
    """Put a symbol below the members of its site, or beside them at a third site; any other goes above everything."""
    site_id = _site_of(design, place.element)
    frame = None if site_id is None else layout.place_of(site_id)
    if site_id is None or frame is None:
        top = min((other.y for other in layout.places), default=MARGIN)
        return place.evolve(y=top - MARGIN - (place.height or ARRAY_HEIGHT))
    members = [other for other in layout.places if _site_of(design, other.element) == site_id]
    if not members:
        return place.evolve(x=frame.x + SITE_PADDING, y=frame.y + SITE_HEAD)
    if design.site(site_id).role is SiteRole.THIRD:
        last = max(members, key=lambda other: other.x)
        return place.evolve(x=last.x + NODE_WIDTH + COLUMN_GAP, y=last.y)
    bottom = max(other.y + (NODE_HEIGHT if other.element in design.node_ids else ARRAY_HEIGHT) for other in members)
    return place.evolve(x=min(other.x for other in members), y=bottom + STORAGE_GAP)


def with_parts(design: Design, **parts: object) -> Design:
    """Replace these parts; notes, waivers and the layout forget the elements that go."""
    changed = design.evolve(**parts, notes=(), layout=Layout())
    notes = tuple(note if note.about in changed.by_id else note.evolve(about=None) for note in design.notes)
    present = changed.by_id.keys() | {note.id for note in notes}
    layout = design.layout.without(frozenset(design.by_id.keys() - present))
    return changed.evolve(notes=notes, waivers=remaining_waivers(design.waivers, present), layout=layout)
