"""Mend a page that looks unfinished by changing the height of the pages before it.

Suppose that page 7 is half empty, because the figure that ends its chapter needs page 8. If page 6 ends a quarter
earlier, its last lines move on, and each of the two pages is a quarter empty. In the same way, a figure that would be
all that a page has of its chapter gets a few lines for company. A last page with only a few lines may instead
disappear, if the pages before it are slightly taller.

This module only proposes heights. ``passes`` tries them, and keeps those that lower the ``fault_of`` the pages.
"""

from collections.abc import Iterator, Sequence
from math import fsum

from msgspec import Struct

from designer.report.paper import MOST_EMPTY, Sheet

ExtraHeights = dict[int, float]
"""By a page's index: the points by which it is taller than its sheet says. They are negative for a shorter page."""

_LEFTOVER = 0.25
"""The last page of the document is nearly empty if it is filled less than this."""
_LOWER_FOOT, _LEAST_MARGIN = 12.0, 52.0
_MOST_SHARING = 4
"""So many pages before a gap may each take a share of it."""
_COMPANY = 20.0
"""The points by which a page is cut, so that its last paragraph or its last rows move on."""


class PageEnd(Struct, frozen=True):
    """How a page came out. ``filled`` is the share of its sheet's text area that is used.

    A *part* is a run of pages between two forced breaks. A page ``has_stranded_figure`` if it has nothing of a chapter
    but a figure.
    """

    sheet: Sheet
    filled: float
    part: int
    has_stranded_figure: bool = False


def fault_of(pages: Sequence[PageEnd]) -> tuple[float, int, float]:
    """Return what looks unfinished, the worst first: gaps, stranded figures, and a nearly empty last page."""
    *gaps, leftover = (_lacking_share(pages, index) for index in range(len(pages)))
    return fsum(gaps), sum(page.has_stranded_figure for page in pages), leftover


def is_unfinished(pages: Sequence[PageEnd], index: int) -> bool:
    return pages[index].has_stranded_figure or _lacking_share(pages, index) > 0


def remedies(pages: Sequence[PageEnd], index: int) -> Iterator[ExtraHeights]:
    """Yield the heights that may mend the page at this index, the least visible change first."""
    page = pages[index]
    earlier = [place for place in range(index) if pages[place].part == page.part]
    lacking = _lacking_share(pages, index)
    if not earlier or not is_unfinished(pages, index):
        return

    can_be_taller = page.sheet.bottom - _LOWER_FOOT >= _LEAST_MARGIN
    if can_be_taller and page.filled < _LEFTOVER:
        yield dict.fromkeys(earlier, _LOWER_FOOT)

    room = page.sheet.room_height
    if page.has_stranded_figure:
        yield {index - 1: (pages[index - 1].filled - 1) * room - _COMPANY}
    if not lacking:
        return
    for count in range(1, min(len(earlier), _MOST_SHARING) + 1):
        sharing = earlier[-count:]
        # The last page of the document need not be as full as the others, so they give it only what it lacks.
        wanted = page.filled + lacking + _COMPANY / room if index == len(pages) - 1 else None
        content = page.filled + fsum(pages[place].filled for place in sharing)
        even_fill = content / (count + 1) if wanted is None else (content - wanted) / count
        if even_fill > 1 - MOST_EMPTY:
            yield dict.fromkeys(sharing, min(even_fill - 1, 0.0) * room + _COMPANY / 2)


def _lacking_share(pages: Sequence[PageEnd], index: int) -> float:
    least_fill = _LEFTOVER if index == len(pages) - 1 else 1 - MOST_EMPTY
    return max(least_fill - pages[index].filled, 0.0)
