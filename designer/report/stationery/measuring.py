"""Look at the firm's pages as a reader does: where they leave room.

A page is rendered at two pixels a millimetre. A *mark* is a place where its brightness changes sharply, such as the
edge of a letter, a logo or a band. A tint, a gradient or a pale watermark has no marks, and can be printed over.
"""

from msgspec import Struct
from PIL import Image, ImageChops, ImageFilter

from designer.model.project_data.stationery import MOST_MARGIN_MM, MOST_SIDE_MM
from designer.report.paper import MILLIMETRE
from designer.report.pdfium import opened_pdf, page_image

_PIXELS_PER_MM = 2
_LEAST_STEP = 45
"""The least change of brightness, out of 255, that is a mark."""
_GAP_MM = 2
_USUAL_EDGE_MM, _USUAL_SIDE_MM = 10, 21
_TITLE_BLOCK_MM = 110
_TITLE_PERCENTS = range(25, 76)
_USUAL_TITLE_PERCENT = 48


class FreeMargins(Struct, frozen=True):
    """The margins that a letterhead needs, in millimetres.

    ``is_clear`` is false if the letterhead reaches into the text area even with the widest margins allowed.
    """

    top: int
    bottom: int
    side: int
    is_clear: bool


def free_margins(letterhead: bytes) -> FreeMargins:
    """Return the least margins that keep the text off the marks of the first page."""
    marks = _marks(letterhead)
    width, height = marks.size

    # Beside the middle of the page there is no header or footer, so any mark there is a stripe or a note at the side.
    needed_side = _USUAL_SIDE_MM
    middle = marks.crop((0, MOST_MARGIN_MM, width, height - MOST_MARGIN_MM))
    for turn in (Image.Transpose.ROTATE_90, Image.Transpose.ROTATE_270):
        needed_side = max(needed_side, _margin_from_top(middle.transpose(turn)))
    side = min(needed_side, MOST_SIDE_MM)

    column = marks.crop((needed_side, 0, width - needed_side, height))
    top = max(_USUAL_EDGE_MM, _margin_from_top(column))
    bottom = max(_USUAL_EDGE_MM, _margin_from_top(column.transpose(Image.Transpose.ROTATE_180)))
    is_clear = marks.crop((side, top, width - side, height - bottom)).getbbox() is None
    return FreeMargins(top, bottom, side, is_clear)


def title_percent(cover: bytes) -> int:
    """Return the height, in percent from the top, at which the title block covers the fewest marks."""
    marks = _marks(cover)
    width, height = marks.size

    def covered_marks(percent: int) -> int:
        top = round(height * percent / 100 - _TITLE_BLOCK_MM / 2)
        block = marks.crop((_USUAL_EDGE_MM, top, width - _USUAL_EDGE_MM, top + _TITLE_BLOCK_MM))
        return block.histogram()[-1]

    nearest_first = sorted(_TITLE_PERCENTS, key=lambda percent: abs(percent - _USUAL_TITLE_PERCENT))
    return min(nearest_first, key=covered_marks)


def _marks(file: bytes) -> Image.Image:
    """Return the first page with a pixel for each millimetre, which is white if it holds a mark, and else black."""
    with opened_pdf(file) as document:
        picture = page_image(document, 0, _PIXELS_PER_MM / MILLIMETRE).convert("L")
    # The outermost pixels may be half outside the page.
    picture = picture.crop((1, 1, picture.width - 1, picture.height - 1))
    steps = ImageChops.difference(picture.filter(ImageFilter.MaxFilter(3)), picture)
    marks = steps.point(lambda step: 255 if step >= _LEAST_STEP else 0)
    return marks.reduce(_PIXELS_PER_MM).point(lambda share: 255 if share else 0)


def _margin_from_top(marks: Image.Image) -> int:
    """Return the top margin, in millimetres, that keeps the text below the marks; at most ``MOST_MARGIN_MM``."""
    box = marks.crop((0, 0, marks.width, MOST_MARGIN_MM)).getbbox()
    return 0 if box is None else min(MOST_MARGIN_MM, box[3] + _GAP_MM)
