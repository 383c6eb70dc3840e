"""A page of the firm's stationery as pictures, and its place on a sheet."""

from msgspec import Struct


class PagePicture(Struct, frozen=True):
    """A compressed picture, as a PDF holds it.

    ``bounds`` are its left, bottom, right and top on the page, in points. ``pixels`` are its width and height.
    ``compression`` is the name of a PDF filter.
    """

    bounds: tuple[float, float, float, float]
    pixels: tuple[int, int]
    is_grey: bool
    compression: str
    data: bytes


class PageFit(Struct, frozen=True):
    """The scale and place of a page that is centred on a sheet.

    It leaves ``side`` points free at the left and the right, and ``edge`` points at the top and the bottom.
    """

    scale: float
    side: float
    edge: float


class FirmPage(Struct, frozen=True):
    """One page of the firm's stationery, which is white between its pictures. The size is in points."""

    pictures: tuple[PagePicture, ...]
    width: float
    height: float

    @property
    def is_landscape(self) -> bool:
        return self.width > self.height

    def placed_on(self, width: float, height: float) -> PageFit:
        """Fit the whole page to a sheet of this size, without distorting it."""
        scale = min(width / self.width, height / self.height)
        return PageFit(scale, side=(width - scale * self.width) / 2, edge=(height - scale * self.height) / 2)
