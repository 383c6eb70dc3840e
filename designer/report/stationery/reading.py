"""Read what a viewer shows of a PDF's pages, and nothing else.

Merging pages would bring along their closed notes, scripts and attached files. So each page becomes a *form XObject*:
its drawing instructions, with the fonts and pictures that these name. Its visible annotations are drawn over that.
"""

from collections.abc import Callable
from contextlib import suppress

from designer.base.record import record
from designer.base.texts import Message
from designer.report.stationery import refusals
from designer.report.stationery.annotations import Annotation, copy_annotations
from designer.report.stationery.copying import Copier, Drawing, LayerUse, TooComplex
from designer.report.stationery.firm_page import FirmPage, Matrix, PageBox, PdfValue, new_form, stacked
from designer.report.stationery.layers import has_layers_turned_off
from designer.report.stationery.objects import Dictionary, Encrypted, Malformed, PdfFile

SizeCheck = Callable[[float, float], bool]
"""Says whether a page of this width and height can serve."""
_LEAST_PAGE, _MOST_PAGE = 72, 14_400
"""The range of a page's width and height, in points."""


@record
class PrintedArea:
    """The part of a page that is printed, and the degrees by which a viewer turns it clockwise."""

    box: PageBox
    rotation: float

    @property
    def size(self) -> tuple[float, float]:
        if self.rotation in {90, 270}:
            return self.box.height, self.box.width
        return self.box.width, self.box.height

    @property
    def matrix(self) -> Matrix:
        """The transform that turns the page as a viewer does, and moves its lower left corner to the origin."""
        left, bottom, right, top = self.box.sides
        matrices: dict[float, Matrix] = {
            0: (1, 0, 0, 1, -left, -bottom),
            90: (0, -1, 1, 0, -bottom, right),
            180: (-1, 0, 0, -1, right, top),
            270: (0, 1, -1, 0, top, -left),
        }
        return matrices[self.rotation]

    def upright(self, instructions: bytes, resources: PdfValue) -> FirmPage:
        """Return a page that shows this area of the drawing, turned as in a viewer."""
        return FirmPage(new_form(instructions, resources, self.box, self.matrix), *self.size)


@record
class SourcePage:
    """A page of a file, in the parts that a viewer draws over each other."""

    frame: PrintedArea
    drawing: Drawing
    annotations: tuple[Annotation, ...]
    has_all_annotations: bool

    @property
    def layers(self) -> LayerUse:
        layers = self.drawing.layers
        for annotation in self.annotations:
            layers |= annotation.layers
        return layers

    def parts(self) -> list[FirmPage]:
        """Return the page's own drawing and then each annotation, all as whole pages."""
        own = self.frame.upright(self.drawing.instructions, self.drawing.resources)
        forms = [annotation.form for annotation in self.annotations]
        return [own, *(self.frame.upright(b"/Form Do", {b"/XObject": {b"/Form": form}}) for form in forms)]

    def whole(self) -> FirmPage:
        return stacked(self.parts())


def read_pages(
    data: bytes, name: Message | str, *, checks_streams: bool = False, can_serve: SizeCheck | None = None
) -> tuple[SourcePage, ...]:
    """Return the pages of a file. Raises ``ReportFailed``.

    ``checks_streams`` also unpacks the fonts and pictures, to see that they are whole. A page is not trimmed to a size
    that ``can_serve`` rejects.
    """
    try:
        pages = _checked_pages(PdfFile(data), name)
        frames = [_printed_area(page, can_serve) for page in pages]
        copier = Copier(checks_streams=checks_streams)
        drawings = [copier.drawing(page.one_or_many("/Contents"), page.dictionary("/Resources")) for page in pages]
    except Encrypted as error:
        raise refusals.encrypted(name) from error
    except Malformed as error:
        raise refusals.damaged(name) from error
    except TooComplex as error:
        raise refusals.too_complex(name) from error

    # The annotations come last, since only they can be left out when the copier reaches its limits.
    sources = []
    for page, frame, drawing in zip(pages, frames, drawings, strict=True):
        annotations, is_complete = copy_annotations(page, frame.box, copier)
        sources.append(SourcePage(frame, drawing, tuple(annotations), is_complete))
    return tuple(sources)


def _checked_pages(file: PdfFile, name: Message | str) -> list[Dictionary]:
    catalogue = file.catalogue()
    if catalogue.dictionary("/Pages").number("/Count") > refusals.MOST_PAGES:
        raise refusals.too_many_pages(name)
    pages = file.pages()
    if len(pages) > refusals.MOST_PAGES:
        raise refusals.too_many_pages(name)
    if not pages:
        raise Malformed("no pages")
    if has_layers_turned_off(catalogue):
        raise refusals.hidden_layers(name)
    return pages


def _printed_area(page: Dictionary, can_serve: SizeCheck | None) -> PrintedArea:
    """Return the finished page: what is left of the paper when it is cropped, and trimmed of a printer's marks."""
    rotation = page.number("/Rotate", 0) % 360
    if rotation not in {0, 90, 180, 270}:
        raise Malformed("a page is turned by no right angle")
    paper = PageBox.between(page.numbers("/MediaBox", 4))
    cropped = PrintedArea(_cut(paper, page, "/CropBox"), rotation)
    if not _is_page_size(cropped.box):
        raise Malformed("a page is too small or too large")
    trimmed = PrintedArea(_cut(cropped.box, page, "/TrimBox"), rotation)
    if _is_page_size(trimmed.box) and (can_serve is None or can_serve(*trimmed.size)):
        return trimmed
    return cropped


def _cut(box: PageBox, page: Dictionary, key: str) -> PageBox:
    """Intersect ``box`` with the page's box ``key``, such as ``/CropBox``. Like a viewer, ignore a broken one."""
    with suppress(Malformed):
        return box.within(PageBox.between(page.numbers(key, 4)))
    return box


def _is_page_size(box: PageBox) -> bool:
    return _LEAST_PAGE <= min(box.width, box.height) <= max(box.width, box.height) <= _MOST_PAGE
