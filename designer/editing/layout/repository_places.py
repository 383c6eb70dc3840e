"""Give a place to each backup repository that an edit brings into a site, so that nothing else has to move.

A repository stands where the user dropped it, or where the other repository stood in that site. Otherwise it stands at
the site's outer edge, below the nodes. If that place is taken, it takes the nearest free one. Only a site that has no
room grows, by a row at its bottom.
"""

from collections.abc import Mapping

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import with_places
from designer.editing.layout.slots import card_slot, inner_area, nearest_free_place
from designer.model.array import Array
from designer.model.design import Design
from designer.model.layout import Place
from designer.planning.auto_layout import BOX_HEIGHT, BOX_WIDTH, ROW_GAP
from designer.planning.footprints import pool_bands
from designer.planning.repository_boxes import repository_boxes


def repository_sites(design: Design) -> dict[str, str | None]:
    return {box.id: box.site for box in repository_boxes(design)}


def with_repositories_placed(before: Design, after: Design, dropped: Mapping[str, tuple[int, int]]) -> Design:
    """Place the repositories that are new in their sites. The two designs have the same sites and cards.

    ``dropped`` has the corner at which the user put a repository, by the id of its site.
    """
    former_sites = repository_sites(before)
    former_boxes = bounds.boxes(before)
    predecessors = {site_id: former_boxes[key] for key, site_id in former_sites.items()}
    places = []
    for key, site_id in repository_sites(after).items():
        if site_id is None or former_sites.get(key) == site_id:
            continue
        if site_id in dropped:
            wanted = Box(*dropped[site_id], BOX_WIDTH, BOX_HEIGHT)
            box = _free_place(before, site_id, wanted, inner_area(former_boxes[site_id]))
        else:
            box = predecessors.get(site_id) or _usual_place(before, site_id)
        places.append(Place(element=key, x=box.x, y=box.y))
    return with_places(after, places)


def _usual_place(design: Design, site_id: str) -> Box:
    """Return a place below the nodes, on the side that faces away from the other site."""
    boxes = bounds.boxes(design)
    inner = inner_area(boxes[site_id])
    top = max((boxes[node.id].bottom + ROW_GAP for node in design.nodes_in(site_id)), default=inner.y)
    is_right_site = any(boxes[site.id].right <= inner.x for site in design.data_sites)
    left = inner.right - BOX_WIDTH if is_right_site else inner.x
    wanted = Box(left, inner.bottom - BOX_HEIGHT, BOX_WIDTH, BOX_HEIGHT)
    return _free_place(design, site_id, wanted, Box(inner.x, top, inner.width, inner.bottom - top))


def _free_place(design: Design, site_id: str, wanted: Box, area: Box) -> Box:
    """Return the nearest free place in the area, or else one below all that the site holds."""
    boxes = bounds.solid_boxes(design)
    site_ids = {site.id for site in design.sites}
    symbols = [box for key, box in boxes.items() if key not in site_ids]
    obstacles = [box for box in (*symbols, *pool_bands(design, boxes)) if box.meets(boxes[site_id])]
    if not design.arrays_in(site_id) and not design.pools:
        obstacles.append(card_slot(design, site_id, Array))  # for the array that is to come, or a host's own disks
    if (free := nearest_free_place(wanted, area, obstacles)) is not None:
        return free
    left = max(area.x, min(wanted.x, area.right - wanted.width))
    top = max(obstacle.bottom for obstacle in obstacles) + ROW_GAP
    return Box(left, top, wanted.width, wanted.height)
