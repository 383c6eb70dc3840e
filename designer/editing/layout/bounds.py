"""Bounding boxes of the symbols on the canvas, for commands that move, align and measure them.

Symbols without a stored position use that of the automatic layout. Units are points; y grows downwards.
"""

from collections.abc import Mapping
from operator import is_

from designer.base.memoize import memoize
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.layout import Place
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.site import Site
from designer.model.surroundings import ExternalBox
from designer.model.witness import Witness
from designer.planning import footprints
from designer.planning.auto_layout import (
    SITE_HEAD,
    SITE_PADDING,
    arrange,
    site_members,
    witness_site,
)
from designer.planning.box_places import box_places
from designer.planning.footprints import footprint

_POSITIONED_TYPES = (Site, Node, Array, Witness, Mediator, Note, ExternalBox)
SMALLEST_SITE = (2 * SITE_PADDING + 48, SITE_HEAD + SITE_PADDING)
SMALLEST_NOTE = (48, 32)

Box = footprints.Box
bounding_box, padded, members_of = footprints.bounding_box, footprints.padded, site_members


def has_place(element: Element) -> bool:
    """Whether elements of this type have their own position on the canvas."""
    return type(element) in _POSITIONED_TYPES  # isinstance is ten times slower through pydantic's metaclass


def positioned_ids(design: Design) -> list[str]:
    """Return the ids of the elements that have a position, in listing order."""
    witness = () if design.witness is None else (design.witness,)
    standing: tuple[Element, ...] = (
        *design.sites,
        *design.nodes,
        *design.arrays,
        *design.notes,
        *witness,
        *design.mediators,
        *design.shown_boxes,
    )
    return [element.id for element in standing]


def is_sizable(element: Element) -> bool:
    if isinstance(element, ExternalBox):
        return not element.is_repository
    return isinstance(element, Site | Note)


def places(design: Design) -> dict[str, Place]:
    """Return the position of every symbol by id, in listing order."""
    return dict(_places(design))


@memoize(same=is_)  # every step of an edit asks for them
def _places(design: Design) -> dict[str, Place]:
    known = {place.element: place for place in (*design.layout.places, *box_places(design))}
    standing = positioned_ids(design)
    if any(key not in known and key not in design.floating_ids for key in standing):
        known = {place.element: place for place in arrange(design).places} | known
    return {key: known[key] if key in known else Place(element=key, x=0, y=0) for key in standing}


def is_locked(design: Design, element_id: str) -> bool:
    """Whether the element's position and size are locked."""
    place = design.layout.place_of(element_id)
    return place is not None and place.locked


def is_fully_locked(design: Design) -> bool:
    """Whether every symbol on the canvas is locked."""
    locked = {place.element for place in design.layout.places if place.locked}
    # A frame that is left out of this variant has a place, but cannot be locked.
    if not locked or len(locked) < len(design.layout.places) - len(design.floating_ids):
        return False
    return locked.issuperset(positioned_ids(design))


def boxes(design: Design) -> dict[str, Box]:
    """Return the bounding box of every symbol. A site always encloses its members."""
    return dict(_boxes(design))


@memoize(same=is_)
def _boxes(design: Design) -> dict[str, Box]:
    by_id = {key: footprint(design.by_id[key], place) for key, place in places(design).items()}
    for site in design.sites:
        inner = contents(design, site.id, by_id)
        if inner is not None:
            by_id[site.id] = by_id[site.id].around(inner)
    return by_id


def solid_boxes(design: Design) -> dict[str, Box]:
    """Return the bounding boxes of the symbols that take up room in the overview."""
    found = boxes(design)
    for key in design.floating_ids:
        found.pop(key, None)
    return found


def frame_without(design: Design, site_id: str, gone: tuple[str, ...]) -> Box:
    """Return the frame that a site would have without the members in ``gone``."""
    known = places(design)
    frame = footprint(design.by_id[site_id], known[site_id])
    for member in members_of(design, site_id):
        if member not in gone:
            frame = frame.around(padded(footprint(design.by_id[member], known[member])))
    return frame


def contents(design: Design, site_id: str, found: Mapping[str, Box]) -> Box | None:
    """Return the frame that a site needs for its members, with header and padding; None for an empty site."""
    inside = [found[member] for member in members_of(design, site_id)]
    return padded(bounding_box(inside)) if inside else None


def with_disk(design: Design, element_ids: tuple[str, ...], site_id: str) -> tuple[str, ...]:
    """Return the elements moving to a site, plus the disk witness if its array is among them and changes site."""
    witness = design.witness
    if witness is None or witness.array not in element_ids or witness.id in element_ids:
        return element_ids
    return element_ids if witness_site(design) in {None, site_id} else (*element_ids, witness.id)


def site_at(design: Design, x: int, y: int) -> Site | None:
    """Return the topmost site under a point."""
    frames = boxes(design)
    return next((site for site in reversed(design.sites) if frames[site.id].holds(x, y)), None)
