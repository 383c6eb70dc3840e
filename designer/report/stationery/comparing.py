"""Find how our copy of a firm's page differs from what a PDF viewer shows of the original.

Content that cannot be seen but could be copied out of the document, such as text under a stamp, counts as a difference
too. The known causes are checked first. If there is none, PDFium renders the original and the copy, and their pixels
are compared.
"""

from collections.abc import Iterator, Sequence

import pypdfium2
from PIL import Image, ImageChops, ImageFilter, ImageStat

from designer.model.project_data.stationery import DifferenceKind, PrintDifference
from designer.report.stationery.copying import LayerUse
from designer.report.stationery.embedding import redrawn
from designer.report.stationery.firm_page import FirmPage, PageBox, new_form, stacked
from designer.report.stationery.placed import placed_characters, placed_objects
from designer.report.stationery.reading import SourcePage

_LONGER_SIDE_PIXELS = 1200
_SAME_COLOUR = 24
"""Two renderings of one colour differ by at most this much, out of 255."""
_MOST_STRAY_PIXELS = 4
_LEAST_COVERED_SHARE = 0.8


def differences(
    sources: Sequence[SourcePage], printed: Sequence[FirmPage], original: bytes | None
) -> tuple[PrintDifference, ...]:
    """Return each kind of difference, with the first page that has it.

    ``original`` is the file of the ``sources``. It is None if they were read from a stored copy.
    """
    first_pages: dict[DifferenceKind, int] = {}
    for index, (source, page) in enumerate(zip(sources, printed, strict=True)):
        kinds = list(_known_differences(source, page))
        if not kinds and original is not None and not _looks_like_original(original, index, source, page):
            kinds.append(DifferenceKind.OTHER)
        for kind in kinds:
            first_pages.setdefault(kind, index + 1)
    return tuple(PrintDifference(kind=kind, page=page) for kind, page in first_pages.items())


def _known_differences(source: SourcePage, page: FirmPage) -> Iterator[DifferenceKind]:
    if LayerUse.HIDDEN in source.layers:
        yield DifferenceKind.HIDDEN_LAYER
    if _has_cropped_content(page):
        yield DifferenceKind.CROPPED_CONTENT
    if _has_covered_content(source):
        yield DifferenceKind.COVERED_CONTENT
    if not source.has_all_annotations or _has_outdated_field(source):
        yield DifferenceKind.MISSING_ANNOTATION


def _content_boxes(page: FirmPage) -> list[PageBox]:
    """Return the places of the letters, digits and pictures. Dots and underscores reveal nothing, and are left out."""
    pictures = [placed.box for placed in placed_objects(page) if placed.is_picture]
    return pictures + [box for _, box in placed_characters(page)]


def _has_cropped_content(page: FirmPage) -> bool:
    paper = PageBox(0, 0, page.width, page.height)
    return not all(box.touches(paper) for box in _content_boxes(page))


def _has_covered_content(source: SourcePage) -> bool:
    """Whether annotations hide a letter or picture of the page, or of an annotation below them."""
    parts = source.parts()
    boxes = [source.frame.box, *(annotation.box for annotation in source.annotations)]
    for index, part in enumerate(parts):
        above = [parts[later] for later in range(index + 1, len(parts)) if boxes[later].touches(boxes[index])]
        if above and (content := _content_boxes(part)):
            opaque = _opaque_area(above)
            if any(_share_in(opaque, box, part) >= _LEAST_COVERED_SHARE for box in content):
                return True
    return False


def _opaque_area(parts: Sequence[FirmPage]) -> Image.Image:
    """Return a mask that is white where the ``parts`` hide what is under them.

    That is where they look the same on white and on black paper, which a highlight does not.
    """
    width, height = parts[0].width, parts[0].height
    black = new_form(b"0 0 %f %f re f" % (width, height), {}, PageBox(0, 0, width, height))
    on_black = _rendered(stacked([FirmPage(black, width, height), *parts]))
    on_white = _rendered(stacked(parts))
    return ImageChops.invert(_above_tolerance(ImageChops.difference(on_black, on_white)))


def _share_in(area: Image.Image, box: PageBox, page: FirmPage) -> float:
    """Return the share of a box that is white in a picture of the page."""
    if not box.touches(PageBox(0, 0, page.width, page.height)):
        return 0
    left, top, right, bottom = _pixels_of(box, page)
    if left == right or top == bottom:
        return 0
    return ImageStat.Stat(area.crop((left, top, right, bottom))).mean[0] / 255


def _pixels_of(box: PageBox, page: FirmPage) -> tuple[int, int, int, int]:
    """Return the left, top, right and bottom, in a picture of the page, of a box that touches it."""
    scale = _scale_of(page)
    visible = box.within(PageBox(0, 0, page.width, page.height))
    left, top, right, bottom = visible.transformed((scale, 0, 0, -scale, 0, scale * page.height)).sides
    return round(left), round(top), round(right), round(bottom)


def _has_outdated_field(source: SourcePage) -> bool:
    """Whether a field's appearance lacks the value that a viewer would draw in its place."""
    for annotation, part in zip(source.annotations, source.parts()[1:], strict=True):
        expected = "".join(filter(str.isalnum, annotation.expected_text))
        if expected and expected not in "".join(character for character, _ in placed_characters(part)):
            return True
    return False


def _looks_like_original(original: bytes, index: int, source: SourcePage, page: FirmPage) -> bool:
    """Whether our copy, ``page``, renders like the page at ``index`` of the ``original`` file."""
    try:
        with pypdfium2.PdfDocument(original) as document:
            viewed = document[index]
            viewed.set_cropbox(*source.frame.box.sides)
            shown = _picture(viewed, _scale_of(page))
    except pypdfium2.PdfiumError:  # a viewer cannot show the page at all
        return False
    copy = _rendered(page)
    if max(abs(shown.width - copy.width), abs(shown.height - copy.height)) > 1:
        return False
    # PDFium leaves form fields to its editor, which draws them in its own way.
    for annotation in source.annotations:
        if annotation.is_field:
            left, top, right, bottom = _pixels_of(annotation.box.transformed(source.frame.matrix), page)
            for picture in (shown, copy):
                picture.paste("white", (left - 2, top - 2, right + 2, bottom + 2))
    # The outermost pixels may be half outside the page.
    inner = (1, 1, min(shown.width, copy.width) - 1, min(shown.height, copy.height) - 1)
    shown, copy = shown.crop(inner), copy.crop(inner)
    if _above_tolerance(ImageChops.difference(shown, copy)).getbbox() is None:
        return True
    return _stray_pixels(shown, copy) + _stray_pixels(copy, shown) <= _MOST_STRAY_PIXELS


def _stray_pixels(picture: Image.Image, other: Image.Image) -> int:
    """Count the pixels of ``picture`` that are darker or lighter than all the nearby pixels of ``other``.

    Neighbours are compared because rounding may move an edge by a pixel.
    """
    darker = ImageChops.subtract(other.filter(ImageFilter.MinFilter(3)), picture)
    lighter = ImageChops.subtract(picture, other.filter(ImageFilter.MaxFilter(3)))
    return _above_tolerance(ImageChops.lighter(darker, lighter)).histogram()[255]


def _above_tolerance(difference: Image.Image) -> Image.Image:
    """Return a picture that is white where the difference in any colour exceeds ``_SAME_COLOUR``."""
    red, green, blue = difference.split()
    greatest = ImageChops.lighter(ImageChops.lighter(red, green), blue)
    return greatest.point(lambda step: 255 if step > _SAME_COLOUR else 0)


def _scale_of(page: FirmPage) -> float:
    """Return the pixels per point at which the page is rendered."""
    return _LONGER_SIDE_PIXELS / max(page.width, page.height)


def _rendered(page: FirmPage) -> Image.Image:
    with pypdfium2.PdfDocument(redrawn([page])) as document:
        return _picture(document[0], _scale_of(page))


def _picture(page: pypdfium2.PdfPage, scale: float) -> Image.Image:
    picture: Image.Image = page.render(scale=scale).to_pil().convert("RGB")
    return picture
