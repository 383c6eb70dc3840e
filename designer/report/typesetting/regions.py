"""Where the named passages are on the pages, so that the preview can mark them. The PDF holds nothing of this.

``blocks`` gives each flowable the name of its block, and a flowable that is split passes the name on to its parts.
While the last pass draws, the page's ``TextFrame`` notes a region for each. So a paragraph that runs over two pages has
two regions, and a table shares one with its caption.
"""

from msgspec import Struct

from designer.drawing.graphics.geometry import Rect


class PassageRegion(Struct, frozen=True):
    """A part of a passage. ``page`` is zero-based, and the ``rectangle`` is in points from the page's top left."""

    name: str
    page: int
    rectangle: Rect


def add_region(regions: list[PassageRegion], region: PassageRegion) -> None:
    """Append the region, or extend the last one if it is of the same passage and page."""
    if regions and (regions[-1].name, regions[-1].page) == (region.name, region.page):
        regions[-1] = PassageRegion(region.name, region.page, regions[-1].rectangle.united(region.rectangle))
    else:
        regions.append(region)
