"""Word files, read back with python-docx."""

import base64
import io
import zipfile
from copy import replace
from typing import get_args

import docx
import pytest
from docx.enum.section import WD_ORIENT
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.shared import Mm, Pt

from designer.assets.translations import translator
from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.authoring import Paper, Template
from designer.report import content as c
from designer.report.images import Bitmap
from designer.report.office.word.writer import word
from tests.support.content_trees import box_scene, document_of
from tests.support.documents import texts_of
from tests.support.office_files import parts_of, with_part
from tests.support.slide_masters import saved
from tests.support.word_files import structure_faults
from tests.support.written_files import image_file

TABLE = c.Table(
    "Nodes",
    (c.Column("Name"), c.Column("Remark"), c.Column("Cores", c.Align.RIGHT)),
    (c.GroupRow("Primary"), ("P1", "A long remark on this node. " * 5, c.Cell("24", origin=c.FigureOrigin.ASSUMED))),
)
BOLD = (c.Span("bold", bold=True), c.Span("link", link="https://example.com/a"))
EVERY_BLOCK = document_of(
    c.Section("Contents", (c.TableOfContents(), c.PageBreak()), plain=True),
    c.Section(
        "First",
        (
            c.Paragraph("body", label="Label"),
            c.Bullets(("one", "two"), numbered=True),
            c.Bullets(("again",), numbered=True),
            c.Checklist(("check",)),
            c.Commands("Get-Cluster |\n  Format-List"),
            c.Callout("Mind", "this", c.Tone.BAD),
            c.KeyFigures((c.KeyFigure("75 s", "RTO"),)),
            c.Facts((("name", "value"),)),
            c.Prose(BOLD),
            c.NestedList((c.ListEntry(BOLD), c.ListEntry((c.Span("inner"),), 1, 3))),
            c.Code("a < b"),
            c.PlainTable((BOLD,), ((BOLD,),), (c.Align.CENTRE,)),
            c.Section(
                "Inner",
                (
                    TABLE,
                    c.Figure(box_scene(), "Sites", "Two sites with a link"),
                    c.Illustration(Bitmap(image_file(size=(2000, 500)), 2000, 500), "Rack", "A rack"),
                ),
            ),
            c.Landscape(
                (c.Storyboard("Move", "Frames", (c.StoryFrame(1, box_scene(), "Copy", "0 s", ("a",), "why"),)),)
            ),
            c.Landscape((c.Paragraph("still turned"),)),
        ),
    ),
    c.Section("Lists", (c.Paragraph("end"),), number="A", plain=True),
)


def written(document=EVERY_BLOCK, language=ENGLISH, **options):
    return word(document, language, BundledRuler(), **options)


def read(document=EVERY_BLOCK, **options):
    return docx.Document(io.BytesIO(written(document, **options)))


def styles_by_text(file) -> dict[str, str]:
    return {paragraph.text: paragraph.style.name for paragraph in file.paragraphs}


def company() -> bytes:
    file = docx.Document()
    file.styles["Heading 1"].font.size = Pt(31)
    file.styles["Heading 1"].element.styleId = "Nadpis1"
    file.styles["Heading 2"].name = "Nadpis 2"
    section = file.sections[0]
    section.page_width, section.page_height, section.left_margin = Mm(176), Mm(250), Mm(40)
    section.header.paragraphs[0].text = "Fabrikam header"
    file.add_paragraph("An earlier client's text")
    file.add_picture(io.BytesIO(image_file()))
    file.add_section()
    return saved(file)


@pytest.fixture(scope="module")
def file():
    return read()


def test_the_example_has_every_kind_of_block():
    assert {type(block) for block in c.walk(EVERY_BLOCK.blocks)} == set(get_args(c.Block))


@pytest.mark.every_case
def test_every_text_is_in_the_file(file):
    body = file.element.body
    shown = "".join(body.xpath(".//w:t/text() | .//@descr"))

    assert [text for text in texts_of(EVERY_BLOCK) if text.replace("\n", "") not in shown.replace("\u00a0", " ")] == []


@pytest.mark.every_case
def test_formatting_comes_from_styles_that_exist(file):
    body = file.element.body

    assert set(body.xpath("(.//w:pStyle | .//w:rStyle | .//w:tblStyle)/@w:val")) <= {s.style_id for s in file.styles}
    assert body.xpath(".//w:rPr/*[not(self::w:rStyle)] | .//w:p[not(w:pPr/w:pStyle)] | .//w:shd") == []


def test_headings_are_numbered_by_their_styles(file):
    styles = styles_by_text(file)

    assert (styles["First"], styles["Inner"], styles["A\tLists"]) == ("Heading 1", "Heading 2", "Appendix Heading 1")
    assert [file.styles[f"Heading {n}"].element.pPr.numPr.ilvl.val for n in (1, 2)] == [0, 1]


def test_the_contents_are_a_field_with_entries_that_link_to_the_headings(file):
    body = file.element.body

    assert [p.text for p in file.paragraphs if p.style.name.startswith("toc")][:2] == ["1\tFirst\t3", "1.1\tInner\t3"]
    assert ' TOC \\o "1-2" \\h \\z \\u ' in body.xpath(".//w:instrText/text()")
    assert set(body.xpath(".//w:hyperlink/@w:anchor")) <= set(body.xpath(".//w:bookmarkStart/@w:name"))
    assert len(body.xpath(".//*[@w:fldCharType='begin']")) == len(body.xpath(".//*[@w:fldCharType='end']"))


@pytest.mark.every_case
def test_captions_count_in_the_language_of_the_document():
    blocks = (replace(TABLE, number=1), c.Figure(box_scene(), "Sites", "", number=1), c.Figure(box_scene(), "No", ""))

    file = read(document_of(*blocks), language=translator("cs"))

    fields = [text.split()[1] for text in file.element.body.xpath(".//w:instrText/text()") if "SEQ" in text]
    assert fields == ["Tabulka", "Obrázek"]
    assert set(file.styles.element.xpath(".//w:lang/@w:val")) == {"cs-CZ"}


def test_each_numbered_list_starts_again(file):
    lists = {p.text: p._p.pPr.numPr.numId.val for p in file.paragraphs if p.style.name == "List Number"}

    assert lists["one"] == lists["two"] != lists["again"]


def test_a_table_repeats_its_head_and_gives_long_text_the_room(file):
    table = next(table for table in file.tables if table.cell(0, 0).text == "Name")
    name, remark, cores = (column.width.pt for column in table.columns)

    assert [bool(row._tr.xpath(".//w:tblHeader")) for row in table.rows] == [True, False, False]
    assert remark > 3 * max(name, cores)
    assert name + remark + cores == pytest.approx(595.3 - 120, abs=0.5)
    assert table.cell(2, 2).text == "24†"


def test_adjacent_landscape_parts_share_a_section(file):
    upright, turned = WD_ORIENT.PORTRAIT, WD_ORIENT.LANDSCAPE

    assert [section.orientation for section in file.sections] == [upright, upright, turned, upright]
    assert not next(p for p in file.paragraphs if p.text == "still turned").paragraph_format.page_break_before
    for section in file.sections[1:]:
        assert section.footer._element.xpath(".//w:instrText/text()") == [" PAGE ", " NUMPAGES "]
        assert section.header._element.xpath(".//@string") == ["DRAFT"]


def test_figures_are_sharp_and_described(file):
    shape = file.inline_shapes[0]
    image = file.part.related_parts[shape._inline.graphic.graphicData.pic.blipFill.blip.embed].image

    assert image.px_width / shape.width.inches >= 250
    assert shape._inline.docPr.get("descr") == "Two sites with a link"


def test_a_diagram_is_an_svg_with_a_bitmap_as_fallback_and_a_photo_is_only_a_bitmap(file):
    diagram, photo, _frame = file.element.body.xpath(".//a:blip")
    (key,) = file.element.body.xpath(
        "(.//a:blip)[1]/a:extLst/a:ext[@uri='{96DAC541-7B7A-43D3-8B79-37D633B846F1}']/*[name()='asvg:svgBlip']/@r:embed"
    )
    svg, bitmap = file.part.related_parts[key], file.part.related_parts[diagram.embed]

    assert (svg.content_type, bitmap.content_type, len(photo)) == ("image/svg+xml", "image/png", 0)
    assert b'viewBox="-0.5 -0.5 201 101"' in svg.blob


@pytest.mark.every_case
def test_the_structure_is_sound_with_and_without_a_template():
    assert structure_faults(written()) + structure_faults(written(template=company())) == []


def test_any_text_stays_text_and_only_control_characters_go():
    file = read(replace(document_of(c.Paragraph("<w:p>&\x00\x0b東京 שלום")), author="\x01" + "x" * 300))

    assert file.paragraphs[-1].text == "<w:p>&東京 שלום"
    assert [run.font.rtl for run in file.paragraphs[-1].runs] == [None, True]


@pytest.mark.every_case
def test_the_project_s_template_brands_the_file():
    logo = base64.b64encode(image_file()).decode()
    template = Template(company="Fabrikam", footer="Secret", logo=logo, heading_colour="#800000", paper=Paper.LETTER)

    file = read(replace(EVERY_BLOCK, template=template))

    section = file.sections[1]
    assert (section.page_width.inches, section.page_height.inches) == (8.5, 11)
    assert section.footer.paragraphs[0].text.startswith("Fabrikam · Secret")
    assert section.header._element.xpath(".//wp:docPr/@descr") == ["Fabrikam"]
    assert str(file.styles["Heading 1"].font.color.rgb) == "800000"


@pytest.mark.every_case
@pytest.mark.parametrize("kind", [b"document.main", b"template.main"])
def test_a_company_file_gives_styles_page_and_header_but_no_body(kind):
    types = parts_of(company())["[Content_Types].xml"].replace(b"document.main", kind)

    data = written(template=with_part(company(), "[Content_Types].xml", types))

    file = docx.Document(io.BytesIO(data))
    heading = next(paragraph for paragraph in file.paragraphs if paragraph.text == "First")
    assert (heading.style.style_id, heading.style.font.size.pt, styles_by_text(file)["Inner"]) == (
        "Nadpis1",
        31,
        "Nadpis 2",
    )
    assert [round(section.page_width.mm) for section in file.sections] == [176, 176, 250, 176]
    assert {(round(s.left_margin.mm), s.header.paragraphs[0].text) for s in file.sections} == {(40, "Fabrikam header")}
    assert b"earlier client" not in parts_of(data)["word/document.xml"]
    assert image_file() not in data
    assert b"template.main" not in parts_of(data)["[Content_Types].xml"]


@pytest.mark.every_case
def test_a_company_footer_gains_the_identity_and_its_tab_stops_follow_a_landscape_page():
    template = docx.Document(io.BytesIO(company()))
    template.sections[0].footer.paragraphs[0].text = "Fabrikam\tcentre\tright"
    inherited = [stop.position for stop in template.styles["Footer"].paragraph_format.tab_stops]

    _, portrait, landscape, _ = docx.Document(io.BytesIO(written(template=saved(template)))).sections

    marks = EVERY_BLOCK.marks
    for section in (portrait, landscape):
        own, identity = section.footer.paragraphs
        assert own.text == "Fabrikam\tcentre\tright"
        assert all(str(mark) in identity.text for mark in (marks.document_id, marks.version, marks.classification))
    narrow, wide = (page.page_width - page.left_margin - page.right_margin for page in (portrait, landscape))
    stops = landscape.footer.paragraphs[0].paragraph_format.tab_stops
    moved = [stop.position for stop in stops if stop.alignment.name != "CLEAR"]
    assert moved == pytest.approx([position * wide / narrow for position in inherited], rel=0.001)
    assert not portrait.footer.paragraphs[0].paragraph_format.tab_stops


@pytest.mark.every_case
def test_paper_overrides_a_company_file_that_has_no_lists():
    bare = docx.Document(io.BytesIO(company()))
    (key,) = (key for key, link in bare.part.rels.items() if link.reltype == RELATIONSHIP_TYPE.NUMBERING)
    del bare.part.rels[key]

    file = read(template=saved(bare), paper=Paper.A4)

    assert round(file.sections[0].page_width.mm) == 210
    lists = file.part.numbering_part.element.xpath("./w:num/@w:numId")
    assert str(file.styles["Heading 1"].element.pPr.numPr.numId.val) in lists


@pytest.mark.parametrize(
    ("name", "content", "code"),
    [
        ("word/styles.xml", b"<w:styles", "template-unreadable"),
        ("word/document.xml", b"<other/>", "template-unreadable"),
        ("[Content_Types].xml", b"application/vnd.ms-word.document.macroEnabled.main+xml", "template-macros"),
        (None, b"not an archive", "template-unreadable"),
    ],
)
def test_a_bad_company_file_is_refused(name, content, code):
    with pytest.raises(ReportFailed) as refusal:
        written(template=with_part(company(), name, content) if name else content)

    assert refusal.value.code == code


@pytest.mark.every_case
def test_a_reproducible_file_has_only_the_document_s_date():
    shares = []

    data = written(reproducible=True, progress=shares.append)

    assert data == written(reproducible=True)
    assert docx.Document(io.BytesIO(data)).core_properties.modified.date().isoformat() == "2024-03-05"
    assert {entry.date_time[0] for entry in zipfile.ZipFile(io.BytesIO(data)).infolist()} == {1980}
    assert (shares, shares[-1]) == (sorted(shares), 1.0)


def test_a_table_without_a_caption_has_no_line_for_it_and_a_marked_row_is_tinted():
    table = c.Table("", (c.Column("Item"), c.Column("Price")), (("Server", "1"), c.highlighted("Total", "1")))

    file = read(document_of(c.Section("Bill", (table, TABLE))))

    assert [text for text, style in styles_by_text(file).items() if style == "Table Caption"] == ["Nodes"]
    (bill,) = (found for found in file.tables if found.cell(0, 0).text == "Item")
    assert len(bill._element.xpath("./w:tr[3]/w:tc/w:tcPr/w:shd")) == len(bill._element.xpath(".//w:shd")) == 2


@pytest.mark.every_case
def test_a_price_fits_its_column_in_a_wide_company_font():
    price = c.Cell("1,129,200\u00a0EUR", strong=True)
    table = c.Table("Bill", (c.Column("Part"), c.Column("Price")), (("A long description. " * 20, price),))
    ems_in_dejavu_sans_bold, size, padding = 8.24, 8.5, 8

    data = word(document_of(table), ENGLISH, BundledRuler(), template=saved(docx.Document()))

    cell = docx.Document(io.BytesIO(data)).tables[-1].cell(1, 1)
    assert cell.width.pt >= ems_in_dejavu_sans_bold * size + padding


def test_all_that_opens_a_chapter_stays_with_its_diagram():
    blocks = (c.Paragraph("one"), c.Paragraph("two"), c.Callout("Mind", "this"), c.Figure(box_scene(), "Sites", ""))

    file = read(document_of(c.Section("Architecture", (*blocks, c.Paragraph("end")))))

    kept = [paragraph.text for paragraph in file.paragraphs if paragraph.paragraph_format.keep_with_next]
    assert kept == ["one", "two", "Mind\nthis"]


def test_the_pictures_of_a_table_are_not_in_the_head_that_word_repeats():
    table = c.Table("Compared", (c.Column(""), c.Column("A")), (("row", "a"),) * 2, pictures=(box_scene(),))

    body = read(document_of(table)).element.body

    assert body.xpath(".//w:tr[not(w:trPr/w:tblHeader)]//w:drawing")
    assert not body.xpath(".//w:tr[w:trPr/w:tblHeader]//w:drawing")


def test_a_cell_has_its_note_in_a_second_paragraph_and_can_span_the_last_columns():
    shared = ("A site is lost", c.Cell("VMs fail over", note="in 3 min"))
    table = c.Table("Options", (c.Column(""), c.Column("1+1"), c.Column("2+2")), (("Servers", "2", "4"), shared))

    (printed,) = (it for it in read(document_of(table)).tables if it.cell(0, 1).text == "1+1")

    cell = printed.cell(2, 1)
    assert [paragraph.text.split() for paragraph in cell.paragraphs] == [["VMs", "fail", "over"], ["in", "3", "min"]]
    assert cell.grid_span == 2
