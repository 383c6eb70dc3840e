"""Compute the rectangle of every symbol from its stored position, falling back to the automatic layout."""

from collections.abc import Iterator
from dataclasses import dataclass

from designer.drawing.graphics.geometry import Rect, around
from designer.drawing.symbols.display_state import standby_key
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import Array
from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.pool import StoragePool
from designer.model.site import Site, SiteRole
from designer.model.view import View
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    ARRAY_WIDTH,
    EMPTY_HEIGHT,
    EMPTY_WIDTH,
    MEDIATOR_HEIGHT,
    MEDIATOR_WIDTH,
    NODE_HEIGHT,
    NODE_WIDTH,
    NOTE_HEIGHT,
    NOTE_WIDTH,
    POOL_GAP,
    POOL_HEIGHT,
    SITE_HEAD,
    SITE_PADDING,
    WITNESS_HEIGHT,
    WITNESS_WIDTH,
    arrange,
    site_members,
    witness_site,
)
from designer.planning.box_places import box_places
from designer.planning.footprints import box_size, footprint

_EMPTY = Rect(0, 0, EMPTY_WIDTH, EMPTY_HEIGHT)
_STEP = 16
_TRIES = 400
_SHORT_NAME, _CHARACTER_WIDTH = 18, 8
"""An array's usual card holds so many characters, and grows by this width for each further one."""


@dataclass(frozen=True)
class Placing:
    """The rectangle of each site and each card (node, array, witness, mediator, note, box, pool), by id, in order.

    ``frames`` are those that the architect has drawn.
    """

    sites: dict[str, Rect]
    cards: dict[str, Rect]
    frames: tuple[Rect, ...]

    def rect(self, element_id: str) -> Rect | None:
        """Return the rectangle of a site or card; None for an element without its own position."""
        return self.cards.get(element_id) or self.sites.get(element_id)


def places_of(design: Design) -> Placing:
    """Place every site and card of the design. A pure function; a site always encloses its members.

    The second witness of two clusters has no position of its own: it stands in its site, level with the first.
    """
    wanted = {place.element: place for place in (*design.layout.places, *box_places(design))}
    needed = {element_id for element_id, _, _ in _cards(design)} | {site.id for site in design.sites}
    automatic = Layout() if needed <= wanted.keys() else arrange(design)
    spares = {place.element: place for place in automatic.places}
    cards: dict[str, Rect] = {}
    unplaced: list[tuple[str, Rect]] = []
    for element_id, width, height in _cards(design):
        place = wanted.get(element_id)
        if place is not None:
            cards[element_id] = _rect(place, width, height)
        elif (spare := spares.get(element_id)) is not None:
            unplaced.append((element_id, _rect(spare, width, height)))
    for element_id, rect in unplaced:
        cards[element_id] = _free(rect, tuple(cards.values()))
    order = [element_id for element_id, _, _ in _cards(design)]
    cards = {element_id: cards[element_id] for element_id in order if element_id in cards}
    sites = _sites(design, wanted, automatic, cards)
    for cluster in each_cluster(design):
        if (home := witness_site(cluster)) not in {None, witness_site(design)} and design.witness and home:
            key, own, site = standby_key(design.witness.id), cards[design.witness.id], sites[home]
            top = min(max(own.y, site.y + SITE_HEAD), site.bottom)
            framed = (around(cards[node.id] for node in cluster.nodes),) if cluster.nodes else ()
            cards[key] = _free(
                Rect(site.centre.x - own.width / 2, top, own.width, own.height), (*cards.values(), *framed)
            )
            sites[home] = site.united(cards[key].grown(SITE_PADDING))
    for pool in design.pools:
        cards[pool.id] = _free(_pool_band(design, pool, sites, cards), tuple(cards.values()))
        if pool.site and cards[pool.id].bottom > sites[pool.site].bottom:
            sites[pool.site] = sites[pool.site].united(cards[pool.id].grown(SITE_PADDING))
    for array in design.arrays:
        cards[array.id] = _widened(array, sites[array.site], cards)
    return Placing(sites, cards, tuple(floating_rects(design, View.OVERVIEW).values()))


def _widened(array: Array, site: Rect, cards: dict[str, Rect]) -> Rect:
    """Let an array's card grow to both sides for a long name, as far as its site and its neighbours allow."""
    card = cards[array.id]
    wanted = _CHARACTER_WIDTH * (len(array.name) - _SHORT_NAME) / 2
    if wanted <= 0:
        return card
    gaps = [card.x - site.x, site.right - card.right]
    for key, other in cards.items():
        if key != array.id and other.y < card.bottom and card.y < other.bottom:
            gaps.append(max(other.x - card.right, card.x - other.right) / 2)
    growth = max(min(wanted, min(gaps) - SITE_PADDING), 0)
    return Rect(card.x - growth, card.y, card.width + 2 * growth, card.height)


def floating_rects(design: Design, view: View) -> dict[str, Rect]:
    """Return the stored rectangles of the view's frames, and outside the overview those of its boxes and notes too."""
    rects = {}
    shown = {box.id for box in design.shown_boxes} | {note.id for note in design.notes}
    for key in sorted(design.floating_ids & shown):
        if design.view_of(key) is view:
            box = footprint(design.by_id[key], design.layout.place_of(key) or Place(element=key, x=0, y=0))
            rects[key] = Rect(float(box.x), float(box.y), float(box.width), float(box.height))
    return rects


def members_of(design: Design, site_id: str) -> list[str]:
    """Return the ids of the cards that a site encloses."""
    return list(site_members(design, site_id))


def sites_of_pool(design: Design, pool: StoragePool) -> list[Site]:
    """Return the sites whose nodes hold the pool's drives: its own, or both racks."""
    return [site for site in design.sites if site.role is not SiteRole.THIRD and pool.site in {None, site.id}]


def _pool_band(design: Design, pool: StoragePool, sites: dict[str, Rect], cards: dict[str, Rect]) -> Rect:
    """Return the pool's rectangle: across its sites, below their nodes and those of a site beside them."""
    racks = around([sites[site.id] for site in sites_of_pool(design, pool)] or [_EMPTY])
    level = (node for node in design.nodes if sites[node.site].y < racks.bottom)
    top = max((cards[node.id].bottom for node in level), default=racks.y + SITE_HEAD) + POOL_GAP
    width = max(racks.width - 2 * SITE_PADDING, NODE_WIDTH * (1 if pool.site else 2))
    return Rect(racks.x + SITE_PADDING, top, width, POOL_HEIGHT)


def _cards(design: Design) -> Iterator[tuple[str, int, int]]:
    for node in design.nodes:
        yield node.id, NODE_WIDTH, NODE_HEIGHT
    for array in design.arrays:
        yield array.id, ARRAY_WIDTH, ARRAY_HEIGHT
    if design.witness is not None:
        yield design.witness.id, WITNESS_WIDTH, WITNESS_HEIGHT
    for mediator in design.mediators:
        yield mediator.id, MEDIATOR_WIDTH, MEDIATOR_HEIGHT
    for note in design.laid_out_notes:
        yield note.id, NOTE_WIDTH, NOTE_HEIGHT
    for box in design.laid_out_boxes:
        yield box.id, *box_size(box)


def _rect(place: Place, width: float, height: float) -> Rect:
    return Rect(float(place.x), float(place.y), float(place.width or width), float(place.height or height))


def _free(rect: Rect, taken: tuple[Rect, ...]) -> Rect:
    """Move the rectangle down until it overlaps nothing."""
    for _ in range(_TRIES):
        hit = next((other for other in taken if rect.overlaps(other, _STEP / 2)), None)
        if hit is None:
            return rect
        rect = Rect(rect.x, hit.bottom + _STEP, rect.width, rect.height)
    return rect


def _sites(design: Design, wanted: dict[str, Place], automatic: Layout, cards: dict[str, Rect]) -> dict[str, Rect]:
    sites = {}
    for site in design.sites:
        place = wanted.get(site.id)
        needed = _container([cards[member] for member in members_of(design, site.id)])
        if place is not None:
            rect = _rect(place, _EMPTY.width, _EMPTY.height)
        else:
            spare = automatic.place_of(site.id)
            rect = needed or (_rect(spare, _EMPTY.width, _EMPTY.height) if spare is not None else _EMPTY)
        sites[site.id] = rect.united(needed) if needed is not None else rect
    return sites


def _container(cards: list[Rect]) -> Rect | None:
    if not cards:
        return None
    box = around(cards)
    return Rect(
        box.x - SITE_PADDING,
        box.y - SITE_HEAD,
        box.width + 2 * SITE_PADDING,
        box.height + SITE_HEAD + SITE_PADDING,
    )
