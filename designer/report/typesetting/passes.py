"""The passes in which a document is laid out: trials until the page heights are settled, and then one that draws.

``layout_passes`` alone decides which pass comes next. A ``LayoutPass`` collects what one pass finds.
"""

from collections.abc import Iterator

from designer.report.typesetting.flowables import Places
from designer.report.typesetting.frames import TextFrame
from designer.report.typesetting.page_balance import ExtraHeights, PageEnd, fault_of, is_unfinished, remedies

MOST_TRIALS = 12


class LayoutPass:
    """One layout of all pages. It prints the ``earlier_places`` of a trial, and records its own ``places``."""

    def __init__(
        self, heights: ExtraHeights, earlier_places: Places, *, is_trial: bool, is_first: bool = False
    ) -> None:
        self.heights = heights
        self.is_trial = is_trial
        self.is_first = is_first
        self.earlier_places = earlier_places
        self.places = Places()
        self.pages: list[PageEnd] = []
        self._part = 0

    @property
    def extra_height(self) -> float:
        """The points by which the page that begins is taller than its sheet says; may be negative."""
        return self.heights.get(len(self.pages), 0.0)

    def end_page(self, area: TextFrame) -> None:
        self.pages.append(PageEnd(area.sheet, area.inked, self._part, area.has_stranded_figure))

    def end_part(self) -> None:
        """Note a forced page break, across which no page can hand anything on."""
        self._part += 1


def layout_passes() -> Iterator[LayoutPass]:
    """Yield the passes of one document. The caller lays out each before it takes the next."""
    best = LayoutPass({}, Places(), is_trial=True, is_first=True)
    yield best
    trial_count, index = 1, 0
    while index < len(best.pages):
        for heights in remedies(best.pages, index):
            if trial_count == MOST_TRIALS:
                break
            trial = LayoutPass(best.heights | heights, Places(), is_trial=True)
            trial_count += 1
            yield trial
            if fault_of(trial.pages) < fault_of(best.pages):
                best = trial
                if index >= len(best.pages) or not is_unfinished(best.pages, index):
                    break
        index += 1
    yield LayoutPass(best.heights, best.places, is_trial=False)
