"""A table with fixed column widths, whose rows are measured once.

ReportLab's own table measures and indexes all remaining rows again for every page and every pass.
"""

from collections.abc import Iterator, Sequence
from copy import copy, replace
from dataclasses import dataclass
from itertools import accumulate
from math import fsum

from reportlab.lib.colors import Color
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable

from designer.base.lazy import cached_property
from designer.drawing.graphics.ink import Role
from designer.report.content import Tone
from designer.report.typesetting.status_marks import MARK_ROOM, draw_status_mark
from designer.report.typesetting.styles import CELL_PADDING, colour

Rule = tuple[float, Role]
"""The thickness and colour of a horizontal line."""
Padding = tuple[float, float]
"""The space before and after: left and right, or above and below."""

HAIRLINE: Rule = (0.4, Role.LINE)
SIDES: Padding = (CELL_PADDING, CELL_PADDING)
ROW_PADDING: Padding = (2.8, 3.4)
_HEAD_RULE: Rule = (0.8, Role.LINE)
_HIGH_ROW = 130.0
"""Three rows of this height that are kept together still fit a landscape page."""
_ENDLESS = 1e6
_ROUND_CAP = 1


@dataclass(frozen=True)
class GridCell:
    """A paragraph in a column of this ``width``, or in several columns together. Rows may share a cell."""

    text: Flowable | None
    width: float
    sides: Padding = SIDES
    ground: Color | None = None
    mark: Tone | None = None
    """Its mark stands at the end of the left padding."""

    @property
    def room(self) -> float:
        return self.width - self.sides[0] - self.sides[1]

    @cached_property
    def text_height(self) -> float:
        """Break the text into lines, which the paragraph keeps for drawing, and return their height."""
        return 0.0 if self.text is None else float(self.text.wrap(self.room, _ENDLESS)[1])

    def split(self, height: float) -> tuple[GridCell, GridCell] | None:
        """Return the lines that fit into ``height`` and the rest, or None if the text cannot be broken there."""
        if self.text is None or self.text_height <= height:
            return self, replace(self, text=None)
        parts = copy(self.text).split(self.room, height)  # a paragraph that cannot be split forgets its lines
        return (replace(self, text=parts[0]), replace(self, text=parts[1])) if len(parts) == 2 else None


@dataclass(frozen=True)
class GridRow:
    """Cells from left to right, with a ``rule`` below. The texts of a header stand on that rule."""

    cells: Sequence[GridCell]
    rule: Rule | None = HAIRLINE
    padding: Padding = ROW_PADDING
    stays_with_next: bool = False
    is_header: bool = False
    has_assumed: bool = False
    is_note: bool = False
    passage: str = ""
    """Its name, if the row is a passage of its own."""

    @cached_property
    def height(self) -> float:
        return max(cell.text_height for cell in self.cells) + fsum(self.padding)

    @property
    def is_tall(self) -> bool:
        return self.height > _HIGH_ROW

    def split(self, height: float) -> tuple[GridRow, GridRow] | None:
        """Return the part that fits into ``height`` and the rest, or None if a cell cannot be broken there."""
        halves = [parts for cell in self.cells if (parts := cell.split(height - fsum(self.padding)))]
        if len(halves) < len(self.cells):
            return None
        upper, lower = zip(*halves, strict=True)
        return replace(self, cells=upper), replace(self, cells=lower)

    def draw_cells(self, canvas: Canvas, top: float) -> None:
        left, bottom = 0.0, top - self.height
        for cell in self.cells:
            if cell.ground is not None:
                canvas.setFillColor(cell.ground)
                canvas.rect(left, bottom, cell.width, self.height, stroke=0, fill=1)
            if cell.text is not None:
                height = cell.text_height
                base = bottom + self.padding[1] if self.is_header else top - self.padding[0] - height
                cell.text.drawOn(canvas, left + cell.sides[0], base)
                if cell.mark is not None:
                    draw_status_mark(canvas, cell.mark, left + cell.sides[0] - MARK_ROOM, base + height)
            left += cell.width


def header_row(cells: Sequence[GridCell]) -> GridRow:
    return GridRow(cells, _HEAD_RULE, is_header=True)


class Grid(Flowable):  # type: ignore[misc]  # reportlab has no types
    """Rows below the ``repeated`` ones, which begin every page, and the ``opening`` ones above those on the first.

    It breaks inside a row only if it has tall rows.
    """

    def __init__(
        self,
        rows: Sequence[GridRow],
        *,
        repeated: Sequence[GridRow] = (),
        opening: Sequence[GridRow] = (),
        space: Padding = (0.0, 0.0),
        is_continued: bool = False,
    ) -> None:
        super().__init__()
        self._rows, self._repeated = rows, repeated
        self._head = (*opening, *repeated)
        self._is_continued = is_continued
        self.spaceBefore, self.spaceAfter = space
        self.width = fsum(cell.width for cell in (repeated or rows)[0].cells)
        self.height = fsum(row.height for row in (*self._head, *rows))

    @property
    def has_assumed(self) -> bool:
        return any(row.has_assumed for row in self._rows)

    @property
    def note_row(self) -> GridRow | None:
        return self._rows[-1] if self._rows and self._rows[-1].is_note else None

    def passage_rows(self) -> Iterator[tuple[str, float, float]]:
        """Yield the name of each row that is a passage, its distance from the top of the grid, and its height."""
        top = fsum(row.height for row in self._head)
        for row in self._rows:
            if row.passage:
                yield row.passage, top, row.height
            top += row.height

    @property
    def start_height(self) -> float:
        """The least that can stand at the foot of a page: the header, and the rows that stay with the first."""
        heights = (min(row.height, _HIGH_ROW) for row in self._first_rows())  # a higher row is split
        return fsum(row.height for row in self._head) + fsum(heights)

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return self.width, self.height

    def split(self, _available_width: float, available_height: float) -> list[Flowable]:
        """Return the part that fits and the rest. An empty list tells ReportLab to try again on the next page."""
        room = available_height - fsum(row.height for row in self._head)
        fitting_count = 0
        for row in self._rows:
            if row.height > room:
                break
            room -= row.height
            fitting_count += 1
        if fitting_count == len(self._rows):
            does_header_fit = room >= 0  # in doubt only if the table has no rows
            return [self] if does_header_fit else []

        parts = self._split_between_rows(fitting_count)
        if parts is None and self._may_fit_no_page():
            # The next page may be too low for these rows as well, and ReportLab fails if nothing fits there.
            parts = self._split_despite_tall_rows(fitting_count, room)
        return [] if parts is None else parts

    def draw(self) -> None:
        rows = (*self._head, *self._rows)
        edges = list(accumulate((-row.height for row in rows), initial=self.height))
        for row, top in zip(rows, edges, strict=False):
            row.draw_cells(self.canv, top)
        self.canv.setLineCap(_ROUND_CAP)
        for row, bottom in zip(rows, edges[1:], strict=True):
            if row.rule is not None:
                self.canv.setLineWidth(row.rule[0])
                self.canv.setStrokeColor(colour(row.rule[1]))
                self.canv.line(0, bottom, self.width, bottom)

    def _may_fit_no_page(self) -> bool:
        """Whether the first rows, which stay together, have a tall one and are too high to be put off as they are."""
        first_rows = self._first_rows()
        if not any(row.is_tall for row in first_rows):
            return False
        return not self._is_continued or fsum(row.height for row in first_rows) > 3 * _HIGH_ROW

    def _first_rows(self) -> Sequence[GridRow]:
        for count, row in enumerate(self._rows, start=1):
            if not row.stays_with_next:
                return self._rows[:count]
        return self._rows

    def _split_between_rows(self, fitting_count: int) -> list[Flowable] | None:
        """Break after the last fitting row that need not stay with the next; None if there is no such row."""
        for upper_count in range(fitting_count, 0, -1):
            if not self._rows[upper_count - 1].stays_with_next:
                return self._parts(self._rows[:upper_count], self._rows[upper_count:])
        return None

    def _split_despite_tall_rows(self, fitting_count: int, room: float) -> list[Flowable] | None:
        """Break inside the first row that does not fit, for which ``room`` is left, or else just above it."""
        fitting_rows = self._rows[:fitting_count]
        overflowing_row, *later_rows = self._rows[fitting_count:]
        halves = overflowing_row.split(room)
        if halves is not None:
            upper_half, lower_half = halves
            return self._parts([*fitting_rows, upper_half], [lower_half, *later_rows])
        # Rows that should stay together are parted only if a tall one among them may let them fit no page.
        if any(row.is_tall for row in fitting_rows):
            return self._parts(fitting_rows, [overflowing_row, *later_rows])
        return None

    def _parts(self, upper: Sequence[GridRow], lower: Sequence[GridRow]) -> list[Flowable]:
        return [
            Grid(upper, repeated=self._head, space=(self.spaceBefore, 0.0)),
            Grid(lower, repeated=self._repeated, space=(0.0, self.spaceAfter), is_continued=True),
        ]
