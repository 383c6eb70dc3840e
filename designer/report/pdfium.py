"""Share PDFium between threads. It is not thread-safe, even if each thread has a document of its own."""

import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager

lazy import pypdfium2
lazy from PIL.Image import Image
lazy from pypdfium2 import PdfDocument

PDFIUM_LOCK = threading.RLock()
"""Hold it during every call of PDFium, including those that close a page, a bitmap or a document.

An object that is left open is closed by the garbage collector, which does not hold the lock.
"""


@contextmanager
def opened_pdf(data: bytes) -> Iterator[PdfDocument]:
    """Open a PDF, and keep other threads out of PDFium until it is closed. Raises ``PdfiumError``."""
    with PDFIUM_LOCK, pypdfium2.PdfDocument(data) as document:
        yield document


def page_image(document: PdfDocument, index: int, scale: float) -> Image:
    """Render a page at ``scale`` pixels per point, and close all that PDFium made for it."""
    with PDFIUM_LOCK, closing(document[index]) as page, closing(page.render(scale=scale)) as bitmap:
        image: Image = bitmap.to_pil()
    return image


def page_text(document: PdfDocument, index: int) -> str:
    """Return a page's text, and close all that PDFium made for it."""
    with PDFIUM_LOCK, closing(document[index]) as page, closing(page.get_textpage()) as characters:
        return str(characters.get_text_bounded())
