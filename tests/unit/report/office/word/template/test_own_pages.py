"""A Word template's own pages, and the fields on them."""

import base64
import io
from copy import replace

import docx
import pytest
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml.ns import nsdecls

from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH, msg
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.authoring import Paper
from designer.report import content as c
from designer.report.handover.checklist import checklist
from designer.report.office.word.markup import field, list_item, run
from designer.report.office.word.package import dropped_pages_notice, unknown_fields_notice
from designer.report.office.word.stored_styles import kept_pages_text, stored_styles, word_texts
from designer.report.office.word.writer import word
from designer.report.profile import Profile
from designer.report.sections.control import contents_section
from tests.support.content_trees import box_scene, document_of
from tests.support.evidence import subject_of
from tests.support.issued_projects import with_details
from tests.support.office_files import parts_of
from tests.support.shipped import sample_project
from tests.support.word_files import (
    PAGE_BREAK,
    TemplateBuilder,
    control,
    gallery,
    p,
    section,
    structure_faults,
    table,
    text_box,
)

CONTENT = p("{{content}}")
HEADING = '<w:pStyle w:val="Heading1"/>'
FACTS = ((msg("Version"), "1.0"), (msg("Status"), "Draft"), (msg("Date"), "5 March 2024"))
DOCUMENT = document_of(
    c.Section("Control", (c.TableOfContents(), c.PageBreak()), plain=True),
    c.Section(
        "First",
        (c.Bullets(("one",), numbered=True), c.Figure(box_scene(), "Sites", ""), c.Landscape((c.Paragraph("wide"),))),
    ),
)
DOCUMENT = replace(DOCUMENT, cover=replace(DOCUMENT.cover, facts=FACTS))


def simple(*blocks):
    return TemplateBuilder().saved(*blocks, section())


def bookmark(number, name, text):
    return f'<w:bookmarkStart w:id="{number}" w:name="{name}"/>{run(text)}<w:bookmarkEnd w:id="{number}"/>'


def firm():
    """Word's own kind of cover, which shares its section with the content, and a legal page in another section."""
    builder = TemplateBuilder()
    margins = builder.margin("header", p("Fabrikam for {{cus", "tomer}}", bookmark(1, "Top", "")))
    margins += builder.margin("footer", p(text_box(p("v{{version}}"))))
    cover = p(builder.picture("red"), text_box(p("{{", "ti", "tle}}"))) + table(p("{{ Author }}, {{date}}"))
    return builder.saved(
        control(cover + p(PAGE_BREAK), gallery("Cover Pages")),
        p("{{con", "tent}}", properties=section(margins, after='<w:pgNumType w:start="0"/><w:titlePg/>')),
        p(bookmark(1001, "Legal", "Legal notice"), bookmark(1002, "_Toc100001", ""), properties=HEADING),
        p(builder.link("Terms", "https://fabrikam.example/terms"), properties=list_item(1)),
        section(before='<w:type w:val="continuous"/>'),
    )


def written(template, document=DOCUMENT, **options):
    """Return the file, which must be sound, and the warnings."""
    warnings = []
    data = word(document, ENGLISH, BundledRuler(), template=template, warn=warnings.append, **options)
    assert structure_faults(data) == []
    return docx.Document(io.BytesIO(data)), [str(warning) for warning in warnings]


def text_of(element):
    return "".join(element.xpath(".//w:t/text()"))


def section_texts(file):
    """Return the text of each section, with a form feed for each page break."""
    texts = [""]
    for paragraph in file.element.body.xpath(".//w:p[not(ancestor::w:txbxContent)]"):
        pieces = paragraph.xpath(".//w:t | .//w:br[@w:type='page']")
        texts[-1] += "".join("\f" if piece.tag.endswith("br") else piece.text or "" for piece in pieces)
        if paragraph.xpath("./w:pPr/w:sectPr"):
            texts.append("")
    return texts


@pytest.mark.every_case
@pytest.mark.parametrize("is_stored", [False, True])
def test_the_firm_s_pages_surround_the_text_and_their_fields_are_filled(is_stored):
    file, warnings = written(base64.b64decode(stored_styles(firm())) if is_stored else firm())

    cover, _, wide, legal = section_texts(file)
    assert (cover, wide, legal) == ("Two sitesTwo sitesA. Novak, 5 March 2024", "wide", "Legal noticeTerms")
    assert warnings == []
    assert file.element.body.xpath("./w:sdt//a:blip/@r:embed")
    assert file.element.body.xpath(".//w:pStyle[@w:val='Title']") == []
    assert file.paragraphs[-1].hyperlinks == []  # its text is not its address


@pytest.mark.every_case
def test_the_legal_page_starts_upright_with_the_firm_s_header_after_a_landscape_page():
    _, portrait, landscape, legal = written(firm())[0].sections

    assert (legal.start_type.name, legal.orientation.name) == ("NEW_PAGE", "PORTRAIT")
    assert legal.header.part is portrait.header.part is not landscape.header.part
    assert legal.header.paragraphs[0].text == "Fabrikam for Contoso"
    assert text_of(legal.footer.part.element).startswith("v1.0v1.0")


@pytest.mark.slow
def test_without_document_control_the_cover_s_details_stand_before_the_contents():
    document = replace(DOCUMENT, blocks=(contents_section(Profile.HLD),))

    text = text_of(written(firm(), document)[0].element)

    assert text.index("StatusDraft") < text.index("Contents")


@pytest.mark.every_case
def test_what_only_our_cover_said_is_still_in_the_document():
    file, _ = written(firm())

    assert section_texts(file)[1].startswith("ControlTitleTwo sitesDocument typeHigh-level designVersion1.0StatusDraft")
    assert file.sections[0].first_page_header.part.element.xpath(".//@string") == ["DRAFT"]


@pytest.mark.every_case
@pytest.mark.parametrize(
    "blocks",
    [
        (p("Cover"), CONTENT, p("Legal")),
        (p("Cover", PAGE_BREAK), p(), CONTENT, p(), p(PAGE_BREAK, "Legal")),
        (p("Cover"), p(PAGE_BREAK), p(PAGE_BREAK, "{{content}}", PAGE_BREAK), p("Legal")),
        (p("Cover", properties=section()), CONTENT, p(properties=section()), p("Legal")),
        (table(p("Cover")), p(PAGE_BREAK, properties=section()), CONTENT, p(PAGE_BREAK), table(p("Legal")), p()),
        (control(p("Cover") + p(PAGE_BREAK, properties=section())), control(CONTENT), control(p(PAGE_BREAK, "Legal"))),
        (p("Cover", PAGE_BREAK), control(p("Stale", PAGE_BREAK), gallery("Table of Contents")), CONTENT, p("Legal")),
        (p('<w:bookmarkStart w:id="0" w:name="All"/>', "Cover"), p('<w:bookmarkEnd w:id="0"/>'), CONTENT, p("Legal")),
    ],
)
def test_however_the_pages_are_separated_none_is_blank(blocks):
    cover, _, wide, legal = section_texts(written(simple(*blocks))[0])

    assert (cover, wide, legal) == ("Cover", "wide", "Legal")


@pytest.mark.every_case
def test_empty_paragraphs_that_position_the_last_page_stay():
    file, _ = written(simple(CONTENT, p(), p(PAGE_BREAK), p(), p(), p("Address")))

    assert [paragraph.text for paragraph in file.paragraphs[-4:]] == ["wide", "", "", "Address"]


@pytest.mark.every_case
def test_without_pages_before_the_content_our_cover_stays():
    cover, _, wide = section_texts(written(simple(p(), CONTENT, p(PAGE_BREAK)))[0])

    assert cover.startswith("High-level designTwo sitesContoso")
    assert wide == "wide"


@pytest.mark.every_case
def test_the_contents_count_the_firm_s_pages_and_its_headings_take_no_chapter_number():
    file, _ = written(simple(p("Cover", PAGE_BREAK), p("About us", properties=HEADING), CONTENT))

    assert [line.text for line in file.paragraphs if line.style.name == "toc 1"] == ["1\tFirst\t4"]
    assert file.paragraphs[1]._p.pPr.numPr.numId.val == 0


@pytest.mark.every_case
def test_the_content_s_section_sets_the_page_and_paper_overrides_every_section():
    a5 = section(size='<w:pgSz w:w="8391" w:h="11906"/>')
    template = simple(p("Cover", properties=section()), p("{{content}}", properties=a5), p("Legal"))

    own, letter = (written(template, paper=paper)[0].sections for paper in (None, Paper.LETTER))

    assert [round(page.page_width.mm) for page in own] == [210, 148, 210, 210]
    assert [page.page_width.inches for page in letter] == [8.5, 8.5, 11, 8.5]


@pytest.mark.every_case
@pytest.mark.parametrize("customer", ["", "<w:p> & \\1 {{title}} {{content}}"])
def test_a_value_is_only_text(customer):
    document = replace(DOCUMENT, cover=replace(DOCUMENT.cover, customer=customer))

    file, warnings = written(simple(p("[{{customer}", "}|{{customer}}]"), CONTENT), document)

    assert (section_texts(file)[0], warnings) == (f"[{customer}|{customer}]", [])


@pytest.mark.every_case
def test_an_unknown_field_stays_and_is_reported_once():
    file, (warning,) = written(simple(p(text_box(p("{{foo}}"))), CONTENT))

    assert "unknown field {{foo}}" in warning
    assert "{{foo}}" in section_texts(file)[0]


@pytest.mark.every_case
@pytest.mark.parametrize("body", [table(CONTENT), p(text_box(CONTENT)), p("See {{content}}"), CONTENT * 2])
def test_a_content_that_cannot_serve_is_refused(body):
    for use in (written, stored_styles):
        with pytest.raises(ReportFailed, match=r"\{\{content\}\}") as refusal:
            use(simple(body))
        assert refusal.value.code == "template-content"


@pytest.mark.every_case
def test_a_content_in_the_header_is_reported():
    builder = TemplateBuilder()

    _, (warning,) = written(builder.saved(section(builder.margin("header", CONTENT))))

    assert "must be alone in its paragraph" in warning


def bound(name, text):
    address = f'<w:dataBinding w:xpath="/ns1:properties[1]/ns0:{name}[1]" w:storeItemID="{{1}}"/>'
    return control(run(text), f'<w:placeholder><w:docPart w:val="A"/></w:placeholder>{address}')


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("stale", "shown", "is_reported"),
    [
        (bound("title", "Old"), "Two sites", False),
        (bound("creator", "Old"), "A. Novak", False),
        (bound("PublishDate", "Old"), "5 March 2024", False),
        (bound("Company", "{{customer}}"), "Contoso", False),
        (bound("Abstract", "Old"), "Old", True),
        (field('DOCPROPERTY "Client Name"', "Old"), "Contoso", False),
        (field("DOCPROPERTY Office", "Old"), "Old", True),
        (field(r"TITLE \* MERGEFORMAT", "Old"), "Two sites", False),
        (field(r'TOC \o "1-3"', "Old"), "Old", True),
        (bookmark(1, "Office", "Brno") + field("REF Office", "Brno"), "BrnoBrno", False),
    ],
)
def test_word_s_own_properties_are_filled_or_reported(stale, shown, is_reported):
    file, warnings = written(base64.b64decode(stored_styles(simple(p(stale), CONTENT))))

    assert (section_texts(file)[0], len(warnings)) == (shown, is_reported)
    assert file.element.xpath(".//w:dataBinding | .//w:placeholder") == []


@pytest.mark.every_case
def test_a_template_without_a_content_loses_its_pages_and_a_warning_says_how_to_keep_them():
    template = simple(p("Cover of {{title}}"))

    file, warnings = written(template)

    assert "Cover of" not in text_of(file.element)
    assert warnings == [str(dropped_pages_notice(template))]
    assert "type {{content}}" in warnings[0]
    assert kept_pages_text(template) == ""


@pytest.mark.every_case
def test_an_unknown_field_is_named_before_any_document_is_written():
    assert "{{client}}" in str(unknown_fields_notice(simple(p("For {{client}}"), p("{{content}}"))))
    assert unknown_fields_notice(simple(p("For {{customer}}"), p("{{content}}"))) is None


@pytest.mark.slow
def test_an_unknown_field_is_on_the_checklist_before_a_version_is_issued():
    project = sample_project("article")
    styles = stored_styles(simple(p("For {{client}}"), CONTENT))
    project = with_details(project, template=project.document.template.evolve(word_styles=styles))

    assert any("{{client}}" in str(item.text) for item in checklist(subject_of(project)))


@pytest.mark.every_case
def test_nothing_is_said_of_a_template_that_loses_no_pages():
    stored = base64.b64decode(stored_styles(simple(p("Cover"))))

    assert [dropped_pages_notice(template) for template in (stored, simple(p()), firm())] == [None] * 3


def notes_part(builder, kind, content):
    xml = f"<w:{kind} {nsdecls('w')}>{content}</w:{kind}>".encode()
    content_type = getattr(CONTENT_TYPE, f"WML_{kind.upper()}")
    part = Part(PackURI(f"/word/{kind}.xml"), content_type, xml, builder.file.part.package)
    builder.file.part.relate_to(part, getattr(RELATIONSHIP_TYPE, kind.upper()))


@pytest.mark.every_case
def test_the_stored_file_has_nothing_of_an_earlier_client_that_is_not_on_its_pages():
    builder = TemplateBuilder()
    builder.file.core_properties.title = "Tailspin"
    builder.margin("header", p("Tailspin"))
    notes_part(builder, "comments", f'<w:comment w:id="0">{p("Tailspin")}</w:comment>')
    notes = f'<w:footnote w:id="1">{p("A note")}</w:footnote><w:footnote w:id="2">{p("Tailspin")}</w:footnote>'
    notes_part(builder, "footnotes", notes)
    by = 'w:id="9" w:author="Tailspin"'
    deleted = builder.picture("red") + builder.link("a", "https://Tailspin.example") + run("Tailspin")
    changed = f"<w:del {by}>{deleted}</w:del><w:ins {by}>{run('Cover')}</w:ins>"
    comment = '<w:commentRangeStart w:id="0"/><w:commentRangeEnd w:id="0"/><w:r><w:commentReference w:id="0"/></w:r>'
    template = builder.saved(
        p(changed, comment, '<w:r><w:footnoteReference w:id="1"/></w:r>', properties=f"<w:pPrChange {by}/>"),
        table(p("Tailspin")).replace("<w:tr>", f"<w:tr><w:trPr><w:del {by}/></w:trPr>"),
        CONTENT,
        section(builder.margin("footer", p(f"<w:moveFrom {by}>{run('Tailspin')}</w:moveFrom>"))),
    )

    stored = base64.b64decode(stored_styles(template))

    assert [name for name, xml in parts_of(stored).items() if b"Tailspin" in xml or "media" in name] == []
    assert b"comment" not in parts_of(stored)["word/document.xml"]
    assert kept_pages_text(stored).split() == ["Cover", "A", "note"]
    assert section_texts(written(stored)[0])[0] == "Cover"


@pytest.mark.every_case
def test_the_guard_reads_all_text_of_the_pages():
    builder = TemplateBuilder()
    cover = p("Tail", "spin", text_box(p("Boxed")), builder.picture("red", "Described"))
    template = builder.saved(cover, CONTENT, p(builder.link("Terms", "https://target.example")), section())

    words = set(kept_pages_text(template).split())

    assert words == {"Tailspin", "Boxed", "Terms"}
    assert kept_pages_text(simple(CONTENT)) == ""


@pytest.mark.every_case
def test_pages_and_headers_are_stored_independently():
    no_pages = base64.b64decode(stored_styles(firm(), with_pages=False))
    no_headers = base64.b64decode(stored_styles(firm(), with_headers=False))

    assert (kept_pages_text(no_pages), word_texts(no_headers)[1]) == ("", "")
    assert "Fabrikam" in word_texts(no_pages)[1]
    assert [name for name in parts_of(no_pages) if "media" in name] == []
    legal = written(no_headers)[0].sections[-1]
    assert legal.header.paragraphs[0].text.startswith("Two sites")


@pytest.mark.every_case
def test_a_reproducible_file_with_own_pages_is_the_same_each_time():
    first, second = (word(DOCUMENT, ENGLISH, BundledRuler(), template=firm(), reproducible=True) for _ in range(2))

    assert first == second


@pytest.mark.every_case
@pytest.mark.parametrize("own_footer", [run("Fabrikam"), field("PAGE \\* MERGEFORMAT", "1")])
def test_a_footer_has_one_page_number(own_footer):
    builder = TemplateBuilder()
    template = builder.saved(CONTENT, section(builder.margin("footer", f"<w:p>{own_footer}</w:p>")))
    data = word(DOCUMENT, ENGLISH, BundledRuler(), template=template)
    footer = docx.Document(io.BytesIO(data)).sections[1].footer.part.element
    assert " ".join(footer.xpath(".//w:instrText/text() | .//@w:instr")).split().count("PAGE") == 1


@pytest.mark.every_case
@pytest.mark.parametrize("own_footer", ["Fabrikam Ltd", "Fabrikam Ltd, Valid for 30 days"])
def test_the_typed_footer_is_printed_once_beside_the_firm_s(own_footer):
    builder = TemplateBuilder()
    template = builder.saved(CONTENT, section(builder.margin("footer", p(own_footer))))
    document = replace(DOCUMENT, template=DOCUMENT.template.evolve(footer="Valid for 30 days"))

    _, portrait, landscape = written(template, document)[0].sections

    for pages in (portrait, landscape):
        printed = text_of(pages.footer.part.element)
        assert (printed.count("Fabrikam Ltd"), printed.count("Valid for 30 days")) == (1, 1)
