"""A page of the firm's stationery as plain PDF values, which belong to no file, and its place on a sheet."""

import zlib
from collections.abc import Sequence
from dataclasses import dataclass

from designer.base.record import record


@dataclass(frozen=True, eq=False)
class PdfObject:
    """A value that a file holds once, however many others refer to it. With ``data`` it is a stream."""

    value: "PdfValue"
    data: bytes | None = None
    instructions: bytes | None = None
    """The unpacked data of a form."""


PdfValue = bytes | list["PdfValue"] | dict[bytes, "PdfValue"] | PdfObject
"""Names, numbers and strings are ``bytes``, spelled as in a file."""
Matrix = tuple[float, float, float, float, float, float]
IDENTITY: Matrix = (1, 0, 0, 1, 0, 0)


@record
class PageBox:
    """A rectangle with upright sides, in a page's coordinates."""

    left: float
    bottom: float
    right: float
    top: float

    @classmethod
    def between(cls, corners: Sequence[float]) -> "PageBox":
        """Return the least box around points whose x and y alternate, as in a PDF's rectangle."""
        across, upward = corners[::2], corners[1::2]
        return cls(min(across), min(upward), max(across), max(upward))

    @property
    def sides(self) -> tuple[float, float, float, float]:
        return self.left, self.bottom, self.right, self.top

    @property
    def width(self) -> float:
        return self.right - self.left

    @property
    def height(self) -> float:
        return self.top - self.bottom

    def within(self, other: "PageBox") -> "PageBox":
        """Return the common part. If there is none, its width or height is negative."""
        left, bottom = max(self.left, other.left), max(self.bottom, other.bottom)
        return PageBox(left, bottom, min(self.right, other.right), min(self.top, other.top))

    def touches(self, other: "PageBox") -> bool:
        common = self.within(other)
        return common.width >= 0 and common.height >= 0

    def transformed(self, matrix: Matrix) -> "PageBox":
        """Return the least box around the transformed corners."""
        a, b, c, d, e, f = matrix
        corners: list[float] = []
        for x in (self.left, self.right):
            for y in (self.bottom, self.top):
                corners += (a * x + c * y + e, b * x + d * y + f)
        return PageBox.between(corners)


@record
class PageFit:
    """The scale and place of a page that is centred on a sheet.

    It leaves ``side`` points free at the left and the right, and ``edge`` points at the top and the bottom.
    """

    scale: float
    side: float
    edge: float


@record
class FirmPage:
    """One page of the firm's stationery, ready to be drawn into any PDF.

    ``form`` draws the page upright, with its lower left corner at the origin. The size is in points.
    """

    form: PdfObject
    width: float
    height: float

    @property
    def is_landscape(self) -> bool:
        return self.width > self.height

    def placed_on(self, width: float, height: float) -> PageFit:
        """Fit the whole page to a sheet of this size, without distorting it."""
        scale = min(width / self.width, height / self.height)
        return PageFit(scale, side=(width - scale * self.width) / 2, edge=(height - scale * self.height) / 2)


def new_form(instructions: bytes, resources: PdfValue, box: PageBox, matrix: Matrix = IDENTITY) -> PdfObject:
    """Return a form XObject, which draws what is inside ``box``."""
    entries: dict[bytes, PdfValue] = {
        b"/Type": b"/XObject",
        b"/Subtype": b"/Form",
        b"/BBox": [b"%.4f" % number for number in box.sides],
        b"/Matrix": [b"%.4f" % number for number in matrix],
        b"/Resources": resources,
        b"/Filter": b"/FlateDecode",
    }
    return PdfObject(entries, zlib.compress(instructions), instructions)


def stacked(pages: Sequence[FirmPage]) -> FirmPage:
    """Return one page that draws the ``pages`` over each other, the first at the bottom.

    They must have the same size.
    """
    first = pages[0]
    if len(pages) == 1:
        return first
    forms: dict[bytes, PdfValue] = {b"/Page%d" % number: page.form for number, page in enumerate(pages)}
    instructions = b"\n".join(b"%b Do" % name for name in forms)
    form = new_form(instructions, {b"/XObject": forms}, PageBox(0, 0, first.width, first.height))
    return FirmPage(form, first.width, first.height)
