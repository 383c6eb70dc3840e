"""Adjust page heights to avoid nearly empty last pages.

A part is the content between two forced page breaks. If its last page would hold only a few lines, its pages are made
slightly taller to absorb them, or shorter to fill the last page.
"""

from msgspec import Struct

from designer.report.paper import Sheet

_LEFTOVER = 0.25
"""A last page filled less than this counts as nearly empty."""
_LOWER_FOOT, _HIGHER_FEET = 12.0, (-24.0, -52.0)
"""Height adjustments in the order tried: taller if the margin allows, then shorter."""
_LEAST_MARGIN = 52.0


class PartEnd(Struct, frozen=True):
    """The layout result of a part: its page count and the fill of its last page, from 0 to 1.

    ``is_measured`` means that its figures are sized to fill the pages, so the pages must not be shortened.
    """

    pages: int
    filled: float
    is_measured: bool = False

    @property
    def is_leftover(self) -> bool:
        """Whether the last page is nearly empty."""
        return self.pages > 1 and self.filled < _LEFTOVER


class PartHeights:
    """The height adjustments tried for each part, and the next one to use. The first pass uses none."""

    def __init__(self) -> None:
        self._tried: list[dict[float, PartEnd]] = []
        self._more: list[float] = []

    def more(self, part: int) -> float:
        """Return the extra page height of this part in points; may be negative."""
        return self._more[part] if part < len(self._more) else 0.0

    def learn(self, part: int, sheet: Sheet, end: PartEnd) -> None:
        """Record the part's layout result and choose its adjustment for the next pass."""
        while len(self._more) <= part:
            self._more.append(0.0)
            self._tried.append({})
        tried = self._tried[part]
        tried[self._more[part]] = end
        has_gained_pages = end.pages > tried[0.0].pages
        if not has_gained_pages and not end.is_leftover:
            return
        candidates: list[float] = []
        if sheet.bottom - _LOWER_FOOT >= _LEAST_MARGIN:
            candidates.append(_LOWER_FOOT)
        if not end.is_measured:
            candidates += _HIGHER_FEET
        untried = [more for more in candidates if more not in tried]
        self._more[part] = untried[0] if untried else _best(tried)


def _best(tried: dict[float, PartEnd]) -> float:
    """Choose the fewest pages, then the fullest last page, then the smallest adjustment."""
    return min(tried, key=lambda more: (tried[more].pages, -tried[more].filled, abs(more)))
