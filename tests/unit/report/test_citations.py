"""Documents cite vendors' documents only, numbered from 1 and linked; a template can omit the program's name."""

import io
import re

import pytest
from pypdf import PdfReader

from designer.analysis.sources import SOURCES, vendor_documents
from designer.base.texts import ENGLISH, msg
from designer.model.project import Project
from designer.model.reference.limits import Standing
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, build
from designer.report.citations import citations, with_sources
from designer.report.content import Cell, Facts, Paragraph, Section, texts_in
from designer.report.document import report
from designer.report.profile import Profile
from tests.support.written_files import markup_of


def cite(*references: str):
    return msg("{sources}", sources=citations(references))


def test_blogs_forums_copies_and_bare_domains_are_not_vendor_documents():
    assert vendor_documents(("S81", "S37", "S62", "S28", "S32", "S65", "S80", "S56", "S80")) == ("S80", "S56")


def test_citations_are_numbered_in_reading_order_and_only_those_are_listed():
    chapter = Section("One", (Paragraph(cite("S87", "S81")), Facts((("S56", Cell(cite("S56", "S87"))),))))
    texts = [ENGLISH.render(text) for text in texts_in(with_sources((chapter,), ENGLISH)) if text]
    assert texts[:5] == ["One", "[1]", "S56", "[2] and [1]", "Sources"]
    assert texts[7::2] == ["[1]", "[2]"]
    assert [text.split("\n")[0] for text in texts[8::2]] == [SOURCES["S87"].title, SOURCES["S56"].title]


def test_a_document_that_cites_nothing_has_no_list():
    blocks = (Paragraph("text"),)
    assert with_sources(blocks, ENGLISH) == blocks


@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_a_published_limit_of_a_product_has_a_vendor_document(product):
    rules = product.arbitration
    own = (rules.io_pause_s, rules.max_mediator_rtt_us) if rules else ()
    for limit in (product.max_rtt_us, product.max_async_rtt_us, *own):
        assert limit is None or limit.standing is not Standing.PUBLISHED or vendor_documents(limit.references)


@pytest.mark.slow
def test_pdf_and_word_link_the_same_addresses_and_a_template_omits_the_program():
    project = Project(designs=(build(Blueprint(1, 1)),))
    template = project.document.template.evolve(names_program=False)
    project = project.evolve(document=project.document.evolve(template=template))
    pdf, word = (report(project, profile=Profile.LLD, translator=ENGLISH, kind=kind) for kind in ("pdf", "docx"))
    pages = PdfReader(io.BytesIO(pdf)).pages
    notes = [note.get_object() for page in pages for note in page.get("/Annots", ())]
    linked = {note["/A"]["/URI"] for note in notes if "/URI" in note.get("/A", {})}
    xml = markup_of(word)
    assert "https://github.com/MicrosoftDocs/windows-powershell-docs" in linked
    assert linked == set(re.findall(r'HYPERLINK "(http[^"]+)"', xml))
    for text in (xml, pages[1].extract_text()):
        assert "Geocluster Designer" not in text
        assert "the fingerprint" not in text


def test_no_address_of_a_source_has_a_space():
    assert [address for source in SOURCES.values() for address in source.vendor_addresses if " " in address] == []
