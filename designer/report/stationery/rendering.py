"""Render the pages of a firm's PDF as pictures, so that the client gets what is seen of them and nothing else.

A letterhead is often an earlier offer whose text was covered, cropped or made white. None of that is in a picture.

A page is cut into strips at its wide white gaps, so a letterhead becomes one picture at the top and one at the bottom.
That keeps the file small, and a viewer need not unpack a whole white sheet behind every page.
"""

import io
import re
import zlib
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

import pypdfium2
from msgspec import Struct
from PIL import Image, ImageChops
from pypdfium2 import raw

from designer.base.texts import Message
from designer.model.project_data.authoring import Paper
from designer.report.paper import sheets_of
from designer.report.pdfium import opened_pdf
from designer.report.stationery import refusals
from designer.report.stationery.firm_page import FirmPage, PagePicture

_DPI = 300
_LEAST_PAGE = 72
"""The least width and height of a page, in points."""
_STRIP = re.compile(rb"\x01+(?:\x00{1,150}\x01+)*")
"""Rows with ink (1), between which there is at most half an inch of white rows (0)."""
_MOST_SMOOTHED_CHARACTERS = 1500
"""A longer text is rendered without shades at its edges, as by a laser printer, which takes a third of the room."""
_JPEG_QUALITY = 88
_LOSSLESS, _JPEG = "FlateDecode", "DCTDecode"

SizeCheck = Callable[[float, float], bool]
"""Says whether a page of this width and height can serve."""


class RenderedPage(Struct, frozen=True):
    """A page as pictures, and the words that can be read on it."""

    page: FirmPage
    text: str


@contextmanager
def opened_stationery(data: bytes, name: Message | str) -> Iterator[pypdfium2.PdfDocument]:
    """Open a file of the firm. Raises ``ReportFailed`` if it needs a password, or it or a page cannot be read."""
    try:
        with opened_pdf(data) as document:
            document.init_forms()  # or the values of form fields would be missing
            yield document
    except pypdfium2.PdfiumError as error:
        # For a file without pages, PDFium repeats the code of its previous error.
        if error.err_code in {raw.FPDF_ERR_PASSWORD, raw.FPDF_ERR_SECURITY} and b"/Encrypt" in data:
            raise refusals.encrypted(name) from error
        raise refusals.damaged(name) from error


def render_file(data: bytes, name: Message | str) -> list[RenderedPage]:
    """Render all pages of a file, each cut to its TrimBox. Raises ``ReportFailed`` if it is unusable or too long."""
    with opened_stationery(data, name) as document:
        if len(document) > refusals.MOST_PAGES:
            raise refusals.too_many_pages(name)
        return [render_page(trimmed_page(document, index), name) for index in range(len(document))]


def trimmed_page(
    document: pypdfium2.PdfDocument, index: int, can_serve: SizeCheck = lambda *size: min(size) >= _LEAST_PAGE
) -> pypdfium2.PdfPage:
    """Return a page without a printer's marks, unless ``can_serve`` rejects the size that this leaves."""
    page = document[index]
    trim, visible = page.get_trimbox(fallback_ok=False), page.get_bbox()
    if trim is not None:
        page.set_cropbox(*map(max, trim[:2], visible[:2], strict=True), *map(min, trim[2:], visible[2:], strict=True))
        if not can_serve(*page.get_size()):
            page.set_cropbox(*visible)
    return page


def render_page(page: pypdfium2.PdfPage, name: Message | str) -> RenderedPage:
    """Render a page at 300 dpi of the size in which it is printed. Raises ``ReportFailed`` if it has no usable size."""
    width, height = page.get_size()
    if min(width, height) < _LEAST_PAGE:
        raise refusals.too_small(name)
    sheets = [sheet for paper in Paper for sheet in sheets_of(paper)]
    enlargement = max(min(sheet.width / width, sheet.height / height) for sheet in sheets)
    scale = enlargement * _DPI / 72

    # An annotation that a printer leaves out is left out here too, unless that would uncover something.
    if unprinted := _hide_unprinted_annotations(page):
        bare = _Rendering(page, scale)
        for index in unprinted:
            with _annotation(page, index) as annotation:
                box = raw.FS_RECTF()
                raw.FPDFAnnot_GetRect(annotation, box)
                if bare.has_marks((box.left, box.bottom, box.right, box.top)):
                    raw.FPDFAnnot_SetFlags(annotation, raw.FPDFAnnot_GetFlags(annotation) & ~raw.FPDF_ANNOT_FLAG_HIDDEN)

    rendering = _Rendering(page, scale)
    pictures = tuple(_strips(rendering.image, width, height))
    text = _visible_text(page, rendering)
    page.close()
    return RenderedPage(FirmPage(pictures, width, height), text)


class _Rendering:
    """The picture of a page as a viewer shows it. ``scale`` is pixels per point."""

    def __init__(self, page: pypdfium2.PdfPage, scale: float) -> None:
        if page.formenv:
            raw.FPDF_RemoveFormFieldHighlight(page.formenv)
        # With an alpha channel, PDFium smooths the text of form fields in grey, like any other.
        is_dense = page.get_textpage().count_chars() > _MOST_SMOOTHED_CHARACTERS
        bitmap = page.render(scale=scale, no_smoothtext=is_dense, force_bitmap_format=raw.FPDFBitmap_BGRA)
        with closing(bitmap):
            self.image: Image.Image = bitmap.to_pil().convert("RGB")
            self._to_pixel = bitmap.get_posconv(page).to_bitmap

    def has_marks(self, box: tuple[float, float, float, float]) -> bool:
        """Whether there is more than one colour in a box of the page, given by two opposite corners."""
        (x1, y1), (x2, y2) = self._to_pixel(*box[:2]), self._to_pixel(*box[2:])
        left, right = max(min(x1, x2), 0), min(max(x1, x2), self.image.width)
        top, bottom = max(min(y1, y2), 0), min(max(y1, y2), self.image.height)
        is_on_page = left < right and top < bottom
        return is_on_page and self.image.crop((left, top, right, bottom)).getcolors(maxcolors=1) is None


@contextmanager
def _annotation(page: pypdfium2.PdfPage, index: int) -> Iterator[object]:
    annotation = raw.FPDFPage_GetAnnot(page, index)
    try:
        yield annotation
    finally:
        raw.FPDFPage_CloseAnnot(annotation)


def _hide_unprinted_annotations(page: pypdfium2.PdfPage) -> list[int]:
    """Hide the icons of notes, and the annotations that are only for the screen. Return the indexes of the latter."""
    unprinted = []
    for index in range(raw.FPDFPage_GetAnnotCount(page)):
        with _annotation(page, index) as annotation:
            flags = raw.FPDFAnnot_GetFlags(annotation)
            is_note = raw.FPDFAnnot_GetSubtype(annotation) == raw.FPDF_ANNOT_TEXT
            is_for_screen = not flags & (raw.FPDF_ANNOT_FLAG_PRINT | raw.FPDF_ANNOT_FLAG_HIDDEN)
            if is_note or is_for_screen:
                raw.FPDFAnnot_SetFlags(annotation, flags | raw.FPDF_ANNOT_FLAG_HIDDEN)
            if is_for_screen and not is_note:
                unprinted.append(index)
    return unprinted


def _visible_text(page: pypdfium2.PdfPage, rendering: _Rendering) -> str:
    """Return the page's lines, without the words in whose place the picture is blank."""
    characters = page.get_textpage()
    codes = (raw.FPDFText_GetUnicode(characters, index) for index in range(characters.count_chars()))
    text = "".join(chr(code) if code <= 0x10FFFF else " " for code in codes)

    def word_if_visible(word: re.Match[str]) -> str:
        first, last = characters.get_charbox(word.start()), characters.get_charbox(word.end() - 1)
        box = (*map(min, first[:2], last[:2], strict=True), *map(max, first[2:], last[2:], strict=True))
        return "".join(filter(str.isprintable, word[0])) if rendering.has_marks(box) else ""

    lines = (" ".join(line.split()) for line in re.sub(r"\S+", word_if_visible, text).splitlines())
    return "\n".join(filter(None, lines))


def _strips(image: Image.Image, width: float, height: float) -> Iterator[PagePicture]:
    """Cut out what is not white of the picture of a page, whose size is given in points."""
    ink = ImageChops.invert(image)
    across, down = width / image.width, height / image.height
    for rows in _STRIP.finditer(bytes(ink.getprojection()[1])):
        top, bottom = rows.span()
        left, _, right, _ = ink.crop((0, top, image.width, bottom)).getbbox() or (0, 0, image.width, 0)
        bounds = (left * across, height - bottom * down, right * across, height - top * down)
        yield _compressed(image.crop((left, top, right, bottom)), bounds)


def _compressed(image: Image.Image, bounds: tuple[float, float, float, float]) -> PagePicture:
    """Compress a picture without loss, or as JPEG if that takes less than half the room, as it does for a photo."""
    red, green, blue = image.split()
    is_grey = red.tobytes() == green.tobytes() == blue.tobytes()
    image = red if is_grey else image
    lossless = zlib.compress(image.tobytes())
    image.save(jpeg := io.BytesIO(), "JPEG", quality=_JPEG_QUALITY, subsampling="4:4:4")
    if 2 * jpeg.tell() < len(lossless):
        return PagePicture(bounds, image.size, is_grey, _JPEG, jpeg.getvalue())
    return PagePicture(bounds, image.size, is_grey, _LOSSLESS, lossless)
