"""The watermark is seen on every page, but is not in the page's text."""

import io

import pytest
from PIL import ImageChops
from pypdf import PdfReader
from reportlab.pdfgen.canvas import FILL_NON_ZERO, Canvas

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, msg
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.content import Section
from designer.report.fonts.outlines import word_outline
from tests.support.bare_documents import bare_document
from tests.support.documents import pdf
from tests.support.plain_texts import pdf_pages
from tests.support.written_files import pdf_pictures


def written(watermark: str) -> bytes:
    return pdf(bare_document(Section("s", ()), watermark=watermark), ENGLISH, BundledRuler(), reproducible=True)


def texts(data: bytes) -> list[str]:
    """Return the pages' text as two readers extract it."""
    return [*pdf_pages(data), *(page.extract_text() for page in PdfReader(io.BytesIO(data)).pages)]


@pytest.mark.every_case
def test_a_draft_looks_different_on_every_page_and_has_the_same_text() -> None:
    draft, final = written("DRAFT"), written("")

    assert texts(draft) == texts(final)
    assert all(
        ImageChops.difference(*pair).getbbox()
        for pair in zip(pdf_pictures(draft, "L"), pdf_pictures(final, "L"), strict=True)
    )


@pytest.mark.parametrize("language", ["en", "cs"])
def test_the_outlines_cover_what_the_font_itself_draws(language: str) -> None:
    written("")  # registers the fonts
    marks = (translator(language).render(mark) for mark in (msg("DRAFT"), msg("FOR REVIEW")))
    word, file = " ".join((*marks, "ŘÁ")), io.BytesIO()
    canvas = Canvas(file, pagesize=(1500, 150))
    canvas.setFont(Face.BOLD.value, 100)
    canvas.drawString(0, 20, word)
    canvas.showPage()
    canvas.translate(0, 20)
    canvas.drawPath(word_outline(Face.BOLD, word, 100), stroke=0, fill=1, fillMode=FILL_NON_ZERO)
    canvas.save()

    as_text, as_shape = pdf_pictures(file.getvalue(), "L")
    differences = ImageChops.difference(as_text, as_shape).histogram()
    black = as_text.histogram()[0]
    assert sum(differences[200:]) < black / 100  # only the smoothing of the edges differs
