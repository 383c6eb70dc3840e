"""A page of the firm's as plain PDF values, which belong to no file, and its place on a sheet."""

from dataclasses import dataclass

from designer.base.record import record


@dataclass(frozen=True, eq=False)
class PdfObject:
    """A value that a file holds once, however many others refer to it. With ``data`` it is a stream."""

    value: "PdfValue"
    data: bytes | None = None


PdfValue = bytes | list["PdfValue"] | dict[bytes, "PdfValue"] | PdfObject
"""Names, numbers and strings are ``bytes``, spelled as in a file."""


@record
class PageFit:
    """Where a page is on a sheet. It is centred, so it leaves ``side`` and ``edge`` points free on opposite sides."""

    scale: float
    side: float
    edge: float


@record
class FirmPage:
    """``form`` draws the page upright, with its lower left corner at the origin. The size is in points."""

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
