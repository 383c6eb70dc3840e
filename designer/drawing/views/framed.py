"""What a frame holds in the network and storage views, whose cluster has its places only once it is drawn."""

from collections.abc import Iterable, Mapping

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.scene import SITE_Z, SYMBOL_Z, Scene
from designer.model.design import Design
from designer.planning import frames
from designer.planning.footprints import Box


def cluster_symbols(design: Design, scene: Scene) -> dict[str, Box]:
    """Return the rectangle of each part of the cluster that has a site's frame or a card in the scene."""
    symbols = {}
    for item in scene.items:
        if item.z in {SITE_Z, SYMBOL_Z} and not item.is_line and not item.part_of:
            for key in (item.element_id, *item.members):
                if key in design.by_id and design.view_of(key) is None:
                    symbols[key] = as_box(item.outline.bounds())
    return symbols


def enclosed_cluster_ids(design: Design, frame: Box, symbols: Mapping[str, Box]) -> tuple[str, ...]:
    """Return the ``symbols`` that the frame encloses, as in the overview. A site stands for all that is drawn in it."""
    inside = frames.enclosed_ids(design, frame, symbols)
    sites = [site.id for site in design.sites if site.id in inside]
    return tuple(key for key in inside if key in sites or not any(symbols[it].contains(symbols[key]) for it in sites))


def round_members(design: Design, frame_id: str, rect: Rect, cluster: Scene, *, cards: Mapping[str, Rect]) -> Rect:
    """Return the frame's rectangle, fitted round its members anew if the cluster's layout has changed.

    ``cards`` are the view's boxes and notes.
    """
    place = design.layout.place_of(frame_id)
    members = (place.members or ()) if place else ()
    symbols = cluster_symbols(design, cluster)
    parts = [key for key in members if key in symbols]
    enclosed = enclosed_cluster_ids(design, as_box(rect), symbols)
    if not parts or _rects(enclosed, symbols) == _rects(parts, symbols):
        return rect
    symbols |= {key: as_box(card) for key, card in cards.items()}
    present = [key for key in members if key in symbols]
    fitted = frames.followed(as_box(rect), (), (symbols[key] for key in present))
    return as_rect(frames.kept_clear(design, fitted, present, symbols, tolerated=()))


def as_box(rect: Rect) -> Box:
    return Box(round(rect.x), round(rect.y), round(rect.width), round(rect.height))


def as_rect(box: Box) -> Rect:
    return Rect(float(box.x), float(box.y), float(box.width), float(box.height))


def _rects(keys: Iterable[str], symbols: Mapping[str, Box]) -> set[Box]:
    """Return the set of the elements' cards. Members are compared by these, because nodes cabled alike share one."""
    return {symbols[key] for key in keys}
