"""The passes in which a document is laid out: trials until the page heights are settled, and then one that draws.

``layout_passes`` alone decides which pass comes next. A ``LayoutPass`` collects what one pass finds.
"""

from collections.abc import Iterator

from designer.report.typesetting.flowables import Places
from designer.report.typesetting.frames import TextFrame
from designer.report.typesetting.page_balance import PartEnd, PartHeights

MOST_TRIALS = 8


class LayoutPass:
    """One layout of all pages. It prints the ``earlier_places`` of the pass before, and records its own ``places``.

    It also follows the *parts*, which are the runs of pages between two forced page breaks.
    """

    def __init__(self, heights: PartHeights, earlier_places: Places, *, is_trial: bool, is_first: bool = False) -> None:
        self.is_trial = is_trial
        self.is_first = is_first
        self.earlier_places = earlier_places
        self.places = Places()
        self.has_changed_heights = False
        self._heights = heights
        self._part = 0
        self._part_first_page = 1
        self._part_needs_full_height = False

    @property
    def extra_height(self) -> float:
        """The points by which the pages of the current part are taller than the sheet says; may be negative."""
        return self._heights.more(self._part)

    def keep_full_height(self) -> None:
        """Forbid shorter pages in the current part."""
        self._part_needs_full_height = True

    def end_part(self, last_page: int, area: TextFrame) -> None:
        """Go on to the next part. A trial first chooses the page height that this part gets in the next pass."""
        page_count = last_page - self._part_first_page + 1
        if page_count < 1:
            return  # nothing follows a break at the end of the document
        if self.is_trial:
            tried_height = self.extra_height
            self._heights.learn(self._part, area.sheet, PartEnd(page_count, area.filled, self._part_needs_full_height))
            if self.extra_height != tried_height:
                self.has_changed_heights = True
        self._part += 1
        self._part_first_page = last_page + 1
        self._part_needs_full_height = False


def layout_passes() -> Iterator[LayoutPass]:
    """Yield the passes of one document. The caller lays out each before it takes the next."""
    heights = PartHeights()
    places = Places()
    for trial_index in range(MOST_TRIALS):
        trial = LayoutPass(heights, places, is_trial=True, is_first=trial_index == 0)
        yield trial
        places = trial.places
        if not trial.has_changed_heights:
            break
    yield LayoutPass(heights, places, is_trial=False)
