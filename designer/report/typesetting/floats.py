"""Fill the rest of a page where a figure does not fit.

A figure is first reduced, as far as its text stays legible. If that is not enough, it *floats*: it is taken out of
ReportLab's queue, the text after it fills the page, and it returns at the top of the next page. It returns earlier if
something comes that must not overtake it, such as the next figure. Only one figure waits at a time.
"""

from reportlab.platypus import CondPageBreak, Flowable, FrameBreak, NextPageTemplate, PageBreak

from designer.report.paper import MOST_EMPTY
from designer.report.typesetting.flowables import (
    Anchored,
    Kept,
    Picture,
    is_chapter_heading,
    is_figure_caption,
    parts_in,
    stacked_height,
)
from designer.report.typesetting.frames import TextFrame

_SMALL_GAP = 0.12
"""The share of a page that is left empty rather than filled."""
_FIGURE_PARTS = 3
"""A figure is a gap, a picture and a caption."""


class Floating(Kept):
    """A figure with its caption, which may wait for the next page."""


class Floats:
    """Reorders ReportLab's queue during one layout pass."""

    def __init__(self) -> None:
        self._waiting: Floating | None = None
        self._waiting_since_page = 0
        self._last_offered: Flowable | None = None
        self._put_off: Flowable | None = None
        """The flowable that did not fit the end of the page while a figure waited."""

    def arrange(self, queue: list[Flowable], area: TextFrame, page: int) -> None:
        """Put first in the queue what comes next on this page, at the size at which it is to be placed.

        ReportLab calls for this before it takes each flowable, and sees only changes to the list itself.
        """
        self._bring_back_waiting(queue, page)
        self._avoid_putting_off_twice(queue, area)
        if area.filled == 0 and area.is_shortened and not _can_begin(queue[0], area):
            area.restore_height()
        _resize_picture(queue[0], area)
        if self._waiting is None:
            self._let_first_wait(queue, area, page)

        # ReportLab would dissolve the group and move its parts to the next page, trusting that page to be empty.
        # But the one that waits takes the top of it, so the group must get there whole and be measured again.
        # So must the request for room before a heading or a caption.
        if self._waiting is not None and _is_for_next_page(queue[0], area):
            queue.insert(0, FrameBreak())
        self._last_offered = queue[0]

    def _bring_back_waiting(self, queue: list[Flowable], page: int) -> None:
        """Return the one that waits to the queue: on a new page, or before something that must not overtake it."""
        if self._waiting is None:
            return
        is_new_page = page != self._waiting_since_page
        if is_new_page and queue[0] is self._last_offered:
            self._put_off = queue[0]
        if is_new_page or not _may_overtake(queue):
            queue.insert(0, self._waiting)
            self._waiting = None

    def _avoid_putting_off_twice(self, queue: list[Flowable], area: TextFrame) -> None:
        """Begin a new page for a flowable that fitted neither the last page nor, below the returned figure, this one.

        ReportLab takes a flowable that it must put off twice to be larger than a page, and gives up.
        """
        if queue[0] is not self._put_off:
            return
        self._put_off = None
        if not _can_begin(queue[0], area):
            queue.insert(0, FrameBreak())

    def _let_first_wait(self, queue: list[Flowable], area: TextFrame, page: int) -> None:
        """Take a figure that does not fit out of the queue, if what follows can fill the page."""
        _release_opening_figure(queue, area)
        if _should_first_wait(queue, area):
            self._waiting = queue.pop(0)
            self._waiting_since_page = page
            _resize_picture(queue[0], area)


def _can_begin(flowable: Flowable, area: TextFrame) -> bool:
    """Whether the flowable, or a first part of it, fits the rest of the page."""
    if stacked_height([flowable], area.sheet) <= area.room_left:
        return True
    if isinstance(flowable, Kept):
        return False
    return bool(flowable.splitOn(None, area.sheet.room_width, area.room_left - flowable.getSpaceBefore()))


def _is_for_next_page(flowable: Flowable, area: TextFrame) -> bool:
    """Whether it is a group, or a request for room, that does not fit the rest of a page that has been begun."""
    if area.filled == 0:
        return False
    if isinstance(flowable, CondPageBreak):
        return bool(flowable.height > area.room_left)
    return isinstance(flowable, Kept) and stacked_height(flowable.parts, area.sheet) > area.room_left


def _resize_picture(flowable: Flowable, area: TextFrame) -> None:
    """Reduce a group's picture so that the group fits the rest of the page; if it cannot, give it its full size."""
    if not isinstance(flowable, Kept):
        return
    picture = next((part for part in flowable.parts if isinstance(part, Picture)), None)
    if picture is None:
        return
    picture.reduce_by(0.0)  # an earlier pass may have reduced it
    excess_height = stacked_height(flowable.parts, area.sheet) - area.room_left
    picture.reduce_by(excess_height)


def _release_opening_figure(queue: list[Flowable], area: TextFrame) -> None:
    """Part a figure from the heading and the text before it, if together they would leave a large gap.

    A figure that ends its chapter keeps the last paragraph, so that it does not stand alone.
    """
    group = queue[0]
    if not isinstance(group, Kept) or area.room_left < MOST_EMPTY * area.sheet.room_height:
        return
    opening, figure = group.parts[:-_FIGURE_PARTS], Floating(group.parts[-_FIGURE_PARTS:])
    if not opening or not isinstance(figure.parts[1], Picture) or not is_figure_caption(figure.parts[-1]):
        return
    is_too_tall = stacked_height(group.parts, area.sheet) > area.room_left
    if not is_too_tall or stacked_height(opening, area.sheet) >= area.room_left:
        return
    if _does_chapter_go_on(queue[1:]):
        queue[:1] = [Kept(opening), figure]
    elif len(opening) > 1 and not isinstance(opening[-2], Anchored):
        queue[:1] = [Kept(opening[:-1]), Kept([opening[-1], *figure.parts])]


def _should_first_wait(queue: list[Flowable], area: TextFrame) -> bool:
    first = queue[0]
    if not isinstance(first, Floating):
        return False
    if stacked_height(first.parts, area.sheet) <= area.room_left:
        return False
    is_gap_worth_filling = area.room_left > _SMALL_GAP * area.sheet.room_height
    return is_gap_worth_filling and _may_overtake(queue[1:])


def _may_overtake(queue: list[Flowable]) -> bool:
    """Whether the queue's first flowable may be placed before a figure that waits for the next page.

    A figure stays in its chapter, and before the next figure.
    """
    return _does_chapter_go_on(queue) and not any(map(is_figure_caption, _next_parts(queue)))


def _does_chapter_go_on(queue: list[Flowable]) -> bool:
    # ReportLab stops at an empty queue, so a waiting figure must be back before the last flowable is taken.
    if len(queue) < 2 or isinstance(queue[0], PageBreak | NextPageTemplate):
        return False
    return not is_chapter_heading(_next_parts(queue)[0])


def _next_parts(queue: list[Flowable]) -> tuple[Flowable, ...]:
    return parts_in(queue[1] if isinstance(queue[0], CondPageBreak) else queue[0])
