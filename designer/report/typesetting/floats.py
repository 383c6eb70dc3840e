"""Fill the page before a figure or a whole table that does not fit: reduce a figure, or let what follows go first."""

from reportlab.platypus import CondPageBreak, Flowable, NextPageTemplate, PageBreak

from designer.report.typesetting.flowables import Anchored, Kept, Picture, stacked_height
from designer.report.typesetting.frames import TextFrame

_SMALL_GAP, _LARGE_GAP = 0.2, 0.45
"""Shares of a page. A small gap is left empty, and only a large one is filled from the next chapter."""


class Floating(Kept):
    """A figure with its caption, which may wait for the next page."""


class FloatingTable(Floating):
    """A table that is not split. While it waits, figures may pass it too, since they are numbered apart."""


class Floats:
    """Reorders the story during one layout pass."""

    def __init__(self) -> None:
        self._waiting: Flowable | None = None
        self._page = 0

    def arrange(self, story: list[Flowable], area: TextFrame, page: int) -> None:
        """Put first in ``story`` what comes next on this page."""
        if self._waiting is not None and (page != self._page or _stops(self._waiting, story, area)):
            story.insert(0, self._waiting)
            self._waiting = None
        first = story[0]
        if not isinstance(first, Kept) or _fit(first, area) or not isinstance(first, Floating):
            return
        if self._waiting is not None or stacked_height(first.parts, area.sheet) <= area.room_left:
            return
        if area.room_left > _SMALL_GAP * area.sheet.room_height and not _stops(first, story[1:], area):
            self._waiting, self._page = story.pop(0), page
            self.arrange(story, area, page)


def _fit(kept: Kept, area: TextFrame) -> bool:
    """Reduce the group's picture, if it has one, to the rest of the page; return whether that succeeds."""
    picture = next((part for part in kept.parts if isinstance(part, Picture)), None)
    if picture is None:
        return False
    picture.reduce_by(0.0)
    return picture.reduce_by(stacked_height(kept.parts, area.sheet) - area.room_left)


def _stops(waiting: Flowable, story: list[Flowable], area: TextFrame) -> bool:
    return _stops_table(story) if isinstance(waiting, FloatingTable) else _stops_figure(story, area)


def _stops_table(story: list[Flowable]) -> bool:
    """A table stays in its section, and before the next table."""
    if len(story) < 2 or isinstance(story[0], PageBreak | CondPageBreak | NextPageTemplate):
        return True
    parts = story[0].parts if isinstance(story[0], Kept) else (story[0],)
    return any(isinstance(part, Anchored) and not part.key.startswith("figure") for part in parts)


def _stops_figure(story: list[Flowable], area: TextFrame) -> bool:
    """Whether a waiting figure must be placed before the rest of the story."""
    if len(story) < 2 or isinstance(story[0], PageBreak | NextPageTemplate | Floating):
        return True
    first = story[isinstance(story[0], CondPageBreak)]
    parts = first.parts if isinstance(first, Kept) else (first,)
    if any(isinstance(part, Anchored) and part.key.startswith("figure") for part in parts):
        return True  # the figures stay in the order of their numbers
    begins_chapter = isinstance(parts[0], Anchored) and bool(parts[0].bookmark) and parts[0].level == 0
    return begins_chapter and area.room_left < _LARGE_GAP * area.sheet.room_height
