"""Messages, tables, chapters, pictures and PDF pages as English text, with plain spaces for the no-break ones."""

import pypdfium2

from designer.base.texts import ENGLISH
from designer.drawing.graphics.marks import texts_of
from designer.report.content import Cell, GroupRow, texts_in


def plain(text):
    """Render a message, or the text of a table's cell or group row."""
    return ENGLISH.render(text.text if isinstance(text, Cell | GroupRow) else text).replace("\u00a0", " ")


def cells_of(row):
    return [plain(cell) for cell in row]


def text_of(*blocks):
    """Return the blocks' texts, each on its own line."""
    return "\n".join(map(plain, texts_in(blocks)))


def prose_of(*blocks):
    """Return the blocks' texts on one line, with one space between words."""
    return " ".join(text_of(*blocks).split())


def words(picture, *keys):
    """Return the texts of a scene or an item in drawing order, or only those of the scene's items with these keys."""
    parts = [picture.by_key[key] for key in keys] or [picture]
    return [plain(text.text) for part in parts for text, _ in texts_of(part.marks)]


def pdf_pages(data):
    """Return the text of each page as PDFium reads it, unchanged."""
    with pypdfium2.PdfDocument(data) as document:
        return [page.get_textpage().get_text_range() for page in document]
