"""What a written PDF or Office file holds, and a picture to put into one."""

import io

import pypdfium2
from PIL import Image

from tests.support.office_files import parts_of
from tests.support.plain_texts import pdf_pages


def pdf_text(data):
    """Return the text of all pages, with one plain space between words."""
    return " ".join(" ".join(pdf_pages(data)).split())


def pdf_pictures(data, mode="RGB"):
    with pypdfium2.PdfDocument(data) as document:
        return [page.render().to_pil().convert(mode) for page in document]


def markup_of(data):
    """Return all XML parts of an Office file as one text."""
    return " ".join(part.decode() for name, part in parts_of(data).items() if name.endswith(".xml"))


def image_file(kind="PNG", size=(60, 20), mode="RGB", colour="red", **options):
    Image.new(mode, size, colour).save(file := io.BytesIO(), kind, **options)
    return file.getvalue()
