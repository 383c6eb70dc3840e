"""Draw the firm's pages with ReportLab, which writes them into its file together with its own objects."""

import io
from collections.abc import Sequence

from reportlab.pdfbase.pdfdoc import PDFDocument, PDFObject
from reportlab.pdfgen.canvas import Canvas

from designer.drawing.graphics.ink import Face
from designer.report.fonts.embedding import register_fonts
from designer.report.stationery.firm_page import FirmPage, PdfObject, PdfValue

PDF_VERSION = (1, 7)
"""The PDF version of a document with the firm's pages, which may use any feature of that version."""


class StationeryCanvas(Canvas):  # type: ignore[misc]  # reportlab has no types
    """A canvas that can draw a ``FirmPage``. The file holds each page once, however often it is drawn."""

    def __init__(self, *arguments: object, **options: object) -> None:
        super().__init__(*arguments, **options)
        self._form_names: dict[PdfObject, str] = {}
        self._embedded: dict[PdfObject, _Embedded] = {}

    def draw_firm_page(self, page: FirmPage, width: float, height: float) -> None:
        """Fit the page to a sheet of this size."""
        placement = page.placed_on(width, height)
        self.saveState()
        if page.form not in self._form_names:
            self._define_form(page)
        self.transform(placement.scale, 0, 0, placement.scale, placement.side, placement.edge)
        self.doForm(self._form_names[page.form])
        self.restoreState()

    def _define_form(self, page: FirmPage) -> None:
        """Wrap the firm's page in a form of this canvas, because a canvas can draw only its own forms."""
        name = self._form_names[page.form] = f"firm-{len(self._form_names) + 1}"
        resources = PdfObject({b"/XObject": {b"/Page": page.form}})
        self.beginForm(name, 0, 0, page.width, page.height)
        self.addLiteral("/Page Do")
        self.endForm(Resources=_Embedded(resources, self._embedded))


def redrawn(pages: Sequence[FirmPage]) -> bytes:
    """Return a PDF with nothing but these pages. Equal pages give equal bytes."""
    register_fonts()
    target = io.BytesIO()
    # With a font that can be embedded, ReportLab names none in a page without text of its own.
    canvas = StationeryCanvas(target, invariant=True, pdfVersion=PDF_VERSION, initialFontName=Face.REGULAR.value)
    for page in pages:
        canvas.setPageSize((page.width, page.height))
        canvas.draw_firm_page(page, page.width, page.height)
        canvas.showPage()
    canvas.save()
    return target.getvalue()


class _Embedded(PDFObject):  # type: ignore[misc]  # reportlab has no types
    """A copied ``PdfObject`` in the form in which ReportLab writes it into a file.

    ``known`` is shared by all such objects of one file, so that each is written once.
    """

    def __init__(self, source: PdfObject, known: dict[PdfObject, "_Embedded"]) -> None:
        self._source = source
        self._known = known

    def format(self, document: PDFDocument) -> bytes:
        """Return the object's text; ReportLab calls this when it saves."""
        value, data = self._source.value, self._source.data
        if data is None:
            return self._text(value, document)
        assert isinstance(value, dict)
        entries = self._text(value | {b"/Length": b"%d" % len(data)}, document)
        return b"%b\nstream\n%b\nendstream" % (entries, data)

    def _text(self, value: PdfValue, document: PDFDocument) -> bytes:
        if isinstance(value, PdfObject):
            embedded = self._known.setdefault(value, _Embedded(value, self._known))
            return bytes(document.Reference(embedded).format(document))
        if isinstance(value, dict):
            entries = [b"%b %b" % (key, self._text(entry, document)) for key, entry in value.items()]
            return b"<< %b >>" % b"\n".join(entries)
        if isinstance(value, list):
            return b"[ %b ]" % b" ".join(self._text(item, document) for item in value)
        return value
