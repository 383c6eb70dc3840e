"""A table with fixed column widths, whose rows are measured once.

ReportLab's own table measures and indexes all remaining rows again for every page and every pass.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import accumulate
from math import fsum

from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable

from designer.base.lazy import cached_property
from designer.drawing.graphics.ink import Role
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


@dataclass(frozen=True, slots=True)
class GridCell:
    """A paragraph in a column of this ``width``, or in several columns together."""

    text: Flowable | None
    width: float
    sides: Padding = SIDES
    ground: Role | None = None

    @property
    def room(self) -> float:
        return self.width - self.sides[0] - self.sides[1]

    def text_height(self) -> float:
        return 0.0 if self.text is None else float(self.text.wrap(self.room, _ENDLESS)[1])

    def split(self, height: float) -> "tuple[GridCell, GridCell] | None":
        """Return the lines that fit into ``height`` and the rest, or None if the text cannot be broken there."""
        if self.text is None or self.text_height() <= height:
            return self, replace(self, text=None)
        parts = self.text.split(self.room, height)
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

    @cached_property
    def height(self) -> float:
        return max(cell.text_height() for cell in self.cells) + fsum(self.padding)

    def split(self, height: float) -> "tuple[GridRow, GridRow] | None":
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
                canvas.setFillColor(colour(cell.ground))
                canvas.rect(left, bottom, cell.width, self.height, stroke=0, fill=1)
            if cell.text is not None:
                height = cell.text_height()
                base = bottom + self.padding[1] if self.is_header else top - self.padding[0] - height
                cell.text.drawOn(canvas, left + cell.sides[0], base)
            left += cell.width


def header_row(cells: Sequence[GridCell]) -> GridRow:
    return GridRow(cells, _HEAD_RULE, is_header=True)


class Grid(Flowable):  # type: ignore[misc]  # reportlab has no types
    """Rows below the ``repeated`` ones, which begin every page. It breaks between rows; only tall rows are split."""

    def __init__(
        self, rows: Sequence[GridRow], *, repeated: Sequence[GridRow] = (), space: Padding = (0.0, 0.0)
    ) -> None:
        super().__init__()
        self._rows, self._repeated = rows, repeated
        self.spaceBefore, self.spaceAfter = space
        self.width = fsum(cell.width for cell in (repeated or rows)[0].cells)
        self.height = fsum(row.height for row in (*repeated, *rows))

    @property
    def has_assumed(self) -> bool:
        return any(row.has_assumed for row in self._rows)

    @property
    def start_height(self) -> float:
        """The least that can stand at the foot of a page: the header, and the rows that stay with the first."""
        height = fsum(row.height for row in self._repeated)
        for row in self._rows:
            height += min(row.height, _HIGH_ROW)  # a higher row is split
            if not row.stays_with_next:
                break
        return height

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return self.width, self.height

    def split(self, _available_width: float, available_height: float) -> list[Flowable]:
        """Return the part that fits and the rest; nothing if the table has to begin on the next page."""
        rows = self._rows
        room = available_height - fsum(row.height for row in self._repeated)
        fitting = 0
        while fitting < len(rows) and rows[fitting].height <= room:
            room -= rows[fitting].height
            fitting += 1
        if fitting == len(rows):
            return [self] if room >= 0 else []
        for end in range(fitting, 0, -1):
            if not rows[end - 1].stays_with_next:
                return self._parts(rows[:end], rows[end:])
        if all(row.height <= _HIGH_ROW for row in rows):
            return []
        if halves := rows[fitting].split(room):
            return self._parts([*rows[:fitting], halves[0]], [halves[1], *rows[fitting + 1 :]])
        is_any_tall = any(row.height > _HIGH_ROW for row in rows[:fitting])  # then they may fit no page together
        return self._parts(rows[:fitting], rows[fitting:]) if is_any_tall else []

    def draw(self) -> None:
        rows = (*self._repeated, *self._rows)
        edges = list(accumulate((-row.height for row in rows), initial=self.height))
        for row, top in zip(rows, edges, strict=False):
            row.draw_cells(self.canv, top)
        self.canv.setLineCap(_ROUND_CAP)
        for row, bottom in zip(rows, edges[1:], strict=True):
            if row.rule is not None:
                self._draw_rule(row.rule, bottom)

    def _parts(self, upper: Sequence[GridRow], lower: Sequence[GridRow]) -> list[Flowable]:
        return [
            Grid(upper, repeated=self._repeated, space=(self.spaceBefore, 0.0)),
            Grid(lower, repeated=self._repeated, space=(0.0, self.spaceAfter)),
        ]

    def _draw_rule(self, rule: Rule, y: float) -> None:
        self.canv.setLineWidth(rule[0])
        self.canv.setStrokeColor(colour(rule[1]))
        self.canv.line(0, y, self.width, y)
