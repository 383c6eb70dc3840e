"""Keep the dashed outlines of missing parts off the picture.

An outline belongs where its symbol will stand. That place may be taken: a witness joins the mediator's box, and texts
grow as the diagram is shown smaller. The outline then stands at the nearest free place. The outline of a site's
member stays inside that site, and becomes smaller if there is little room.
"""

from collections.abc import Mapping, Sequence
from itertools import product
from math import hypot

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.scene import BADGE_Z, FRAME_Z, SITE_Z, Scene
from designer.planning.footprints import Box

_GAP = 12.0
_SMALLER_SIZES = ((152.0, 40.0), (40.0, 32.0))
"""Room for a short label, and for the plus sign alone."""


def outline_places(scene: Scene, wanted: Mapping[str, Box], site_ids: Mapping[str, str]) -> dict[str, Rect]:
    """Return the rectangle of each outline, clear of the scene's symbols and texts and of the other outlines.

    ``site_ids`` has the site of each outline that belongs into one.
    """
    if not wanted:
        return {}
    sites = [item.outline.bounds() for item in scene.items if item.z == SITE_Z]
    taken = _symbols_and_texts(scene)
    places = {}
    for key, box in wanted.items():
        rect = Rect(box.x, box.y, box.width, box.height)
        home = scene.symbol_of(site_ids[key]) if key in site_ids else None
        inside = None if home is None else _free_in_site(rect, home.outline.bounds(), taken)
        other_sites = [site for site in sites if not site.holds(rect.centre)]
        places[key] = inside or _nearest_free(rect, [*taken, *other_sites])
        taken.append(places[key])
    return places


def _symbols_and_texts(scene: Scene) -> list[Rect]:
    taken = []
    for item in scene.items:
        if FRAME_Z < item.z < BADGE_Z and not item.is_line:
            taken.append(item.outline.bounds())
        elif item.z < BADGE_Z:  # badges come and go with the findings
            taken += [transform.apply_to_rect(text_bounds(text)) for text, transform in texts_of(item.marks)]
    return taken


def _free_in_site(rect: Rect, site: Rect, taken: Sequence[Rect]) -> Rect | None:
    """Return the nearest free place in the site, at the largest size that has one; None if the site is full."""
    obstacles = [other for other in taken if other.overlaps(site)]
    for width, height in ((rect.width, rect.height), *_SMALLER_SIZES):
        wanted_x, wanted_y = rect.centre.x - width / 2, rect.centre.y - height / 2
        lefts = [wanted_x, site.x + _GAP, site.right - _GAP - width]
        tops = [wanted_y, site.y + _GAP, site.bottom - _GAP - height]
        for other in obstacles:
            lefts += [other.right + _GAP, other.x - _GAP - width]
            tops += [other.bottom + _GAP, other.y - _GAP - height]
        corners = sorted(product(set(lefts), set(tops)), key=lambda at: (hypot(at[0] - wanted_x, at[1] - wanted_y), at))
        for left, top in corners:
            place = Rect(left, top, width, height)
            room = place.grown(_GAP / 2)
            if site.contains(room) and not any(map(room.overlaps, obstacles)):
                return place
    return None


def _nearest_free(rect: Rect, taken: Sequence[Rect]) -> Rect:
    """Move the rectangle along its row or its column. Beyond the outermost obstacle there is always room."""
    if not any(map(rect.grown(_GAP / 2).overlaps, taken)):
        return rect
    offsets = []
    for other in taken:
        offsets += [(other.right + _GAP - rect.x, 0.0), (other.x - _GAP - rect.right, 0.0)]
        offsets += [(0.0, other.bottom + _GAP - rect.y), (0.0, other.y - _GAP - rect.bottom)]
    places = (rect.moved(*offset) for offset in sorted(offsets, key=lambda offset: hypot(*offset)))
    return next(place for place in places if not any(map(place.grown(_GAP / 2).overlaps, taken)))
