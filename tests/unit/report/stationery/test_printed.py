"""A document on the firm's stationery keeps all that it has without, and prints nothing over the letterhead."""

import base64
import io
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pypdfium2
import pytest
from PIL import ImageChops
from pypdf import PdfReader
from reportlab.lib.pagesizes import A4, LETTER, landscape

from designer.base.errors import DesignerError
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.authoring import Paper, Template
from designer.model.project_data.stationery import FirmPdf, Stationery, StationeryPart
from designer.report.content import (
    Cover,
    Document,
    Landscape,
    PageMarks,
    Paragraph,
    Section,
    TableOfContents,
    numbered,
)
from designer.report.stationery.choosing import choose_pdf
from designer.report.stationery.printed import size_warnings
from designer.report.typesetting.pdf import typeset
from tests.support.pdf_files import line, one_page
from tests.support.plain_texts import pdf_pages
from tests.support.stationery import assert_alike, cover, letterhead, pages, stationery_of
from tests.support.written_files import pdf_pictures

pytestmark = pytest.mark.every_case
WHITE = (255, 255, 255)
LONG_TITLE = "A title that is long enough to take a second line of the running header " * 2
BLOCKS = (
    Section("First", (Paragraph("word " * 1500), Paragraph("Needle", name="needle"))),
    Landscape((Section("Wide", (Paragraph("Across"),)),)),
    Section("Last", (Paragraph("End"),)),
)


def printed(template, watermark=""):
    document = Document(
        cover=Cover("Kind", "Our title", "Customer", None, "", (("Status", "Draft"),)),
        blocks=(TableOfContents(), *numbered(BLOCKS)),
        marks=PageMarks(LONG_TITLE, "Confidential", "D-1", "version 1", "0" * 12, "Program", watermark),
        subject="",
        template=template,
    )
    return typeset(document, ENGLISH, BundledRuler(), reproducible=True, progress=None)


def red_area(picture):
    red, green, _ = picture.split()
    return ImageChops.subtract(red, green).histogram()[255]


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    files = {"cover": cover(), "letterhead": letterhead(), "closing_pages": pages("Not a binding offer", "Terms")}
    return Template(stationery=stationery_of(tmp_path_factory.mktemp("firm"), **files))


def test_the_pages_are_in_order_and_the_closing_ones_are_counted(template):
    first, *body, legal, terms = pdf_pages(printed(template).data)
    assert "Our title" in first.splitlines()
    assert ("Northwind" in first, legal, terms) == (False, "", "")
    assert_alike(printed(template).data, pages("Terms"))
    for number, page in enumerate(body, start=2):
        assert f"page {number} of {len(body) + 3}" in page


def test_bookmarks_links_and_the_contents_lead_to_the_headings(template):
    data = printed(template).data
    reader, words = PdfReader(io.BytesIO(data)), pdf_pages(data)
    bookmarked = [reader.get_destination_page_number(mark) for mark in reader.outline[1:]]
    linked = [reader.get_page_number(link.get_object()["/Dest"][0].get_object()) for link in reader.pages[1]["/Annots"]]

    assert linked == bookmarked
    for page, title in zip(bookmarked, ("First", "Wide", "Last"), strict=True):
        assert title in words[page]
        assert f"{title} {page + 1}" in " ".join(words[1].split())


def test_a_passage_is_where_its_region_says(template):
    document = printed(template)
    (region,) = document.regions
    with pypdfium2.PdfDocument(document.data) as file:
        page, box = file[region.page], region.rectangle
        height = page.get_height()
        assert page.get_textpage().get_text_bounded(box.x, height - box.bottom, box.right, height - box.y) == "Needle"


def test_the_bytes_never_vary_and_hold_the_letterhead_once(template):
    data = printed(template).data
    assert printed(template).data == data
    upright = [page for page in PdfReader(io.BytesIO(data)).pages[1:-2] if page.mediabox.width < page.mediabox.height]
    bands = {form.idnum for page in upright for form in page["/Resources"]["/XObject"].values()}
    assert len(upright) > len(bands) == 2


def test_a_file_of_an_older_project_prints_the_same_picture_without_its_hidden_text(tmp_path):
    file = one_page(f"1 g {line('OtherBank')}")
    older = printed(Template(stationery=Stationery(closing_pages=FirmPdf(pdf=base64.b64encode(file).decode())))).data
    chosen = printed(Template(stationery=stationery_of(tmp_path, closing_pages=file))).data

    assert pdf_pages(older)[-1] == ""
    assert_alike(older, chosen)
    assert_alike(older, one_page())


def test_threads_can_render_at_the_same_time(tmp_path):
    (tmp_path / "firm.pdf").write_bytes(pages("Terms"))
    with ThreadPoolExecutor(4) as pool:
        chosen = set(pool.map(choose_pdf, [StationeryPart.COVER] * 8, [tmp_path / "firm.pdf"] * 8))
    assert len(chosen) == 1


@pytest.mark.skipif(not shutil.which("qpdf"), reason="needs qpdf")
def test_qpdf_finds_nothing(template, tmp_path):
    (tmp_path / "document.pdf").write_bytes(printed(template, "DRAFT").data)
    assert (
        subprocess.run(["qpdf", "--check", tmp_path / "document.pdf"], capture_output=True, check=False).returncode == 0
    )


@pytest.mark.parametrize(("size", "paper"), [(A4, Paper.A4), (A4, Paper.LETTER), (LETTER, Paper.A4)])
def test_nothing_is_printed_over_the_letterhead_and_a_landscape_page_has_none(tmp_path, size, paper):
    stationery = stationery_of(tmp_path, letterhead=letterhead(size, stripe_mm=24))
    template = Template(stationery=stationery, paper=paper, footer="A footer of two lines. " * 8)
    alone = template.evolve(
        stationery=Stationery(closing_pages=FirmPdf(pdf=stationery.letterhead.pdf, is_rendered=True))
    )

    blank_letterhead = pdf_pictures(printed(alone).data)[-1]

    assert red_area(blank_letterhead) > 0
    for page in pdf_pictures(printed(template).data):
        assert red_area(page) == (red_area(blank_letterhead) if page.height > page.width else 0)


def test_a_file_for_another_paper_is_said_to_be_scaled(template):
    assert size_warnings(template) == []
    assert "another size than Letter" in str(size_warnings(template.evolve(paper=Paper.LETTER))[0])


def test_a_landscape_closing_page_turns_the_paper(tmp_path):
    template = Template(stationery=stationery_of(tmp_path, closing_pages=pages("Rates", size=landscape(A4))))
    assert pdf_pictures(printed(template).data)[-1].size == (842, 596)
    assert size_warnings(template) == []


def test_the_title_on_a_dark_cover_stands_on_white(template):
    data = printed(template).data
    with pypdfium2.PdfDocument(data) as document:
        text = document[0].get_textpage()
        left, bottom, _, _ = text.get_charbox(text.get_text_range().index("Our title"))
    page = pdf_pictures(data)[0]
    assert page.getpixel((left - 6, page.height - bottom)) == WHITE
    assert page.getpixel((5, 5)) == (0, 0, 0)


def test_a_draft_is_marked_on_every_page_without_glaring(template):
    for draft, final in zip(
        pdf_pictures(printed(template, "DRAFT").data), pdf_pictures(printed(template).data), strict=True
    ):
        _, strongest = ImageChops.difference(draft, final).convert("L").getextrema()
        assert 8 <= strongest <= 25


def test_a_file_that_was_damaged_in_the_project_is_named():
    broken = Stationery(closing_pages=FirmPdf(pdf=base64.b64encode(b"%PDF-1.4 cut").decode()))
    with pytest.raises(DesignerError, match="PDF closing pages"):
        printed(Template(stationery=broken))
