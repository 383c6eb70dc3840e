"""The text area of a page, for drawing or for a trial layout."""

from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable, Frame

from designer.report.paper import Sheet


class TextFrame(Frame):  # type: ignore[misc]  # reportlab has no types
    """The frame inside a sheet's margins. In a trial it places flowables without drawing them."""

    def __init__(self, sheet: Sheet) -> None:
        box = sheet.side, sheet.bottom, sheet.room_width, sheet.room_height
        super().__init__(*box, leftPadding=0, rightPadding=0, topPadding=0, bottomPadding=0)
        self.sheet = sheet
        self.is_trial = True
        self.filled = 0.0
        """The share of the page that is used."""

    @property
    def room_left(self) -> float:
        return float(self.height) - self.filled * self.sheet.room_height

    def begin_page(self, more: float, *, is_trial: bool) -> None:
        """Begin an empty page whose foot is lower by ``more`` points."""
        self.y1, self.height = self.sheet.bottom - more, self.sheet.room_height + more
        self.is_trial, self.filled = is_trial, 0.0

    def add(self, flowable: Flowable, canvas: Canvas, trySplit: int = 0) -> int:  # noqa: N803 - reportlab's name
        """Return 1 if the flowable fits."""
        draw = flowable.drawOn

        def place(target: Canvas, x: float, y: float, *spare: float, **options: float) -> None:
            self.filled = (self.sheet.height - self.sheet.top - y + flowable.getSpaceAfter()) / self.sheet.room_height
            if not self.is_trial:
                draw(target, x, y, *spare, **options)

        vars(flowable)["drawOn"] = place  # the items of a list pass an assignment on to their paragraph
        try:
            return int(super().add(flowable, canvas, trySplit))
        finally:
            del vars(flowable)["drawOn"]
