"""The text area of a page, for drawing or for a trial layout."""

from collections.abc import Callable

from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable, Frame, Spacer

from designer.drawing.graphics.geometry import Rect
from designer.report.paper import Sheet
from designer.report.typesetting.cards import CardsFlowable
from designer.report.typesetting.flowables import (
    BitmapPicture,
    Picture,
    is_chapter_heading,
    is_figure_caption,
    name_passage,
    passage_of,
)
from designer.report.typesetting.grid import Grid
from designer.report.typesetting.regions import PassageRegion, add_region
from designer.report.wording.names import note_name


class TextFrame(Frame):  # type: ignore[misc]  # reportlab has no types
    """The frame inside a sheet's margins. In a trial it places flowables without drawing them.

    It adds the named passages that it draws to ``regions``.
    """

    def __init__(self, sheet: Sheet, regions: list[PassageRegion]) -> None:
        box = sheet.side, sheet.bottom, sheet.room_width, sheet.room_height
        super().__init__(*box, leftPadding=0, rightPadding=0, topPadding=0, bottomPadding=0)
        self.sheet = sheet
        # ReportLab deep-copies the frame whenever it measures a group. It copies a list, but not a function.
        self._add_region: Callable[[PassageRegion], None] = lambda region: add_region(regions, region)
        self.is_trial = True
        self.filled = 0.0
        """The share of the page that is used."""
        self.inked = 0.0
        """The same without the space below the last flowable."""
        self.has_stranded_figure = False
        """Whether a figure is all that stands above the page's first chapter heading, or on the whole page."""
        self._has_text = False

    @property
    def room_left(self) -> float:
        return float(self.height) - self.filled * self.sheet.room_height

    def begin_page(self, more: float, *, is_trial: bool) -> None:
        """Begin an empty page whose foot is lower by ``more`` points."""
        self.y1, self.height = self.sheet.bottom - more, self.sheet.room_height + more
        self.is_trial, self.filled, self.inked = is_trial, 0.0, 0.0
        self.has_stranded_figure = self._has_text = False

    @property
    def is_shortened(self) -> bool:
        return bool(self.height < self.sheet.room_height)

    def restore_height(self) -> None:
        self.y1, self.height = self.sheet.bottom, self.sheet.room_height

    def add(self, flowable: Flowable, canvas: Canvas, trySplit: int = 0) -> int:  # noqa: N803 - reportlab's name
        """Return 1 if the flowable fits."""
        draw = flowable.drawOn

        def place(target: Canvas, x: float, y: float, *spare: float, **options: float) -> None:
            reached = (self.sheet.height - self.sheet.top - y) / self.sheet.room_height
            self.filled = reached + flowable.getSpaceAfter() / self.sheet.room_height
            if not isinstance(flowable, Spacer):  # a request for room is one too
                self.inked = reached
            self._note_company(flowable)
            if not self.is_trial:
                draw(target, x, y, *spare, **options)
                self._note_region(flowable, target, y)

        vars(flowable)["drawOn"] = place  # the items of a list pass an assignment on to their paragraph
        try:
            return int(super().add(flowable, canvas, trySplit))
        finally:
            del vars(flowable)["drawOn"]

    def split(self, flowable: Flowable, canvas: Canvas) -> list[Flowable]:
        """Return the part that fits and the rest, which belong to the same passage."""
        parts: list[Flowable] = super().split(flowable, canvas)
        if name := passage_of(flowable):
            name_passage(parts, name)
        return parts

    def _note_company(self, flowable: Flowable) -> None:
        """A figure that opens the page is stranded until some text of its own chapter follows."""
        if self._has_text or isinstance(flowable, Spacer) or is_figure_caption(flowable):
            return
        if isinstance(flowable, Picture | BitmapPicture):
            self.has_stranded_figure = True
            return
        self._has_text = True
        self.has_stranded_figure = self.has_stranded_figure and is_chapter_heading(flowable)

    def _note_cards(self, cards: CardsFlowable, canvas: Canvas, y: float) -> None:
        _, height = cards.wrapOn(canvas, self.sheet.room_width, self.height)
        for name, left, width in cards.places:
            rectangle = Rect(self.sheet.side + left, self.sheet.height - y - height, width, height)
            self._add_region(PassageRegion(name, canvas.getPageNumber() - 1, rectangle))

    def _note_rows(self, grid: Grid, canvas: Canvas, y: float) -> None:
        top = self.sheet.height - y - grid.height
        for name, offset, height in grid.passage_rows():
            rectangle = Rect(self.sheet.side, top + offset, self.sheet.room_width, height)
            self._add_region(PassageRegion(name, canvas.getPageNumber() - 1, rectangle))

    def _note_region(self, flowable: Flowable, canvas: Canvas, y: float) -> None:
        """Record where the flowable's passage is on the page. ``y`` is its lower edge, from the foot of the page."""
        if isinstance(flowable, CardsFlowable):
            self._note_cards(flowable, canvas, y)
            return
        if isinstance(flowable, Grid):
            self._note_rows(flowable, canvas, y)
        name, sheet = passage_of(flowable), self.sheet
        if not name:
            return
        _, height = flowable.wrapOn(canvas, sheet.room_width, self.height)
        top = sheet.height - y - height
        note = flowable.note_row if isinstance(flowable, Grid) else None
        if note is None:
            parts = [(name, top, height)]
        else:
            above_note = height - note.height
            note_top = top + above_note + note.padding[0]
            parts = [(name, top, above_note), (note_name(name), note_top, note.height - sum(note.padding))]
        for part_name, part_top, part_height in parts:
            if part_height > 0:
                rectangle = Rect(sheet.side, part_top, sheet.room_width, part_height)
                self._add_region(PassageRegion(part_name, canvas.getPageNumber() - 1, rectangle))
