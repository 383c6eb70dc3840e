"""A Word template or slide master keeps what it prints, and nothing else of an earlier client."""

import base64
import io
import re
import zipfile

import docx
import pptx
import pytest
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml.ns import nsdecls
from PIL import Image, PngImagePlugin
from pptx.chart.data import CategoryChartData
from pptx.enum.chart import XL_CHART_TYPE
from pptx.enum.shapes import PROG_ID

from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.content import Paragraph, Section
from designer.report.office.cleaning.pictures import Crop, clean_picture
from designer.report.office.powerpoint.firm_file import stored_master
from designer.report.office.word.markup import field, picture, run
from designer.report.office.word.stored_styles import stored_styles
from designer.report.office.word.writer import word
from tests.support.content_trees import document_of
from tests.support.office_files import parts_of
from tests.support.slide_masters import POINT, edited, saved
from tests.support.word_files import TemplateBuilder, control, p, section, structure_faults, table, text_box

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

CLIENT = "Tailspin"
RED, BLUE = (255, 0, 0), (0, 0, 255)
BOX = (20 * POINT, 20 * POINT, 200 * POINT, 100 * POINT)


def traces(data):
    """Return the parts that name the client, or are archives such as a workbook."""
    found = []
    for name, content in parts_of(data).items():
        spellings = (CLIENT.encode(), CLIENT.encode("utf-16-le"))
        if CLIENT in name or any(text in content for text in spellings) or zipfile.is_zipfile(io.BytesIO(content)):
            found.append(name)
    return found


def bitmap(kind="PNG"):
    """A picture whose left half is blue and whose right half is red. Its metadata names the client."""
    image = Image.new("RGB", (128, 64), RED)
    image.paste(BLUE, (0, 0, 64, 64))
    notes, exif = PngImagePlugin.PngInfo(), Image.Exif()
    notes.add_text("Title", CLIENT)
    exif[270] = CLIENT
    image.save(file := io.BytesIO(), kind, pnginfo=notes, exif=exif, comment=CLIENT)
    return file.getvalue()


def halves(data):
    image = Image.open(io.BytesIO(data)).convert("RGB")
    return [tuple(round(level / 255) * 255 for level in image.getpixel((x, 30))) for x in (30, 100)]


def pictures_in(data):
    return [content for name, content in parts_of(data).items() if "/media/" in name]


# --- Word


def related(builder, kind, name, content, content_type="application/octet-stream"):
    part = Part(PackURI(f"/word/{name}"), content_type, content, builder.file.part.package)
    return builder.file.part.relate_to(part, kind)


def image(builder):
    return related(builder, RELATIONSHIP_TYPE.IMAGE, f"media/{CLIENT}.png", bitmap(), "image/png")


def logo(builder, old="<a:stretch>", new="<a:stretch>"):
    xml = picture(image(builder), 1001, (120, 60), f"Logo of {CLIENT}")
    assert old in xml
    return xml.replace(old, new)


def embedded_object(builder):
    key = related(builder, RELATIONSHIP_TYPE.PACKAGE, "embeddings/book.xlsx", CLIENT.encode())
    shape = f'<v:shape id="{CLIENT}" alt="{CLIENT}" o:gfxdata="{CLIENT}" style="width:60pt;height:20pt">'
    shape += f'<v:imagedata r:id="{image(builder)}" o:title="{CLIENT}"/></v:shape>'
    return f'<w:r><w:object>{shape}<o:OLEObject Type="Embed" ProgID="{CLIENT}" r:id="{key}"/></w:object></w:r>'


def linked_picture(builder, attribute):
    key = builder.file.part.relate_to(f"file:///C:/{CLIENT}/logo.png", RELATIONSHIP_TYPE.IMAGE, is_external=True)
    return logo(builder, "r:embed=", f'r:link="{key}" {attribute}=')


def formatted(properties, text=CLIENT):
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def marked(*pieces):
    """A field from its marks, instructions (in braces) and results."""
    runs = []
    for piece in pieces:
        if piece in {"begin", "separate", "end"}:
            runs.append(f'<w:r><w:fldChar w:fldCharType="{piece}"/></w:r>')
        else:
            runs.append(f"<w:r><w:instrText>{piece[1:-1]}</w:instrText></w:r>" if piece[0] == "{" else run(piece))
    return "".join(runs)


FORM_LIST = (
    f'<w:r><w:fldChar w:fldCharType="begin"><w:ffData><w:name w:val="{CLIENT}"/><w:ddList><w:result w:val="1"/>'
    f'<w:listEntry w:val="{CLIENT}"/><w:listEntry w:val="Chosen"/></w:ddList></w:ffData></w:fldChar></w:r>'
) + marked("{FORMDROPDOWN}", "end")
CHOICES = f'<w:alias w:val="{CLIENT}"/><w:dropDownList><w:listItem w:value="{CLIENT}"/></w:dropDownList>'
INNER_FIELD = ("begin", "{MERGEFIELD name}", "separate", CLIENT, "end")
WORD_CASES = {
    # The content of a paragraph, the text that it prints, and the number of its pictures.
    "embedded object": (embedded_object, "", 1),
    "alternative text": (logo, "", 1),
    "picture that is stored and linked": (lambda builder: linked_picture(builder, "r:embed"), "", 1),
    "picture that is only linked": (lambda builder: linked_picture(builder, "cstate"), "", 0),
    "hidden picture": (lambda builder: logo(builder, "<wp:docPr ", '<wp:docPr hidden="1" '), "", 0),
    "hidden text box": (lambda _: text_box(p(CLIENT)).replace('name="Box"', 'name="Box" hidden="1"'), "", 0),
    "link": (lambda builder: builder.link("Terms", f"https://example.com/{CLIENT}"), "Terms", 0),
    "link with a query": (lambda builder: builder.link("a.example", f"https://a.example/?{CLIENT}"), "a.example", 0),
    "link in a text box": (lambda builder: text_box(p(builder.link("T", f"https://{CLIENT}.example"))), "TT", 0),
    "link as a field": (lambda _: field(f'HYPERLINK "https://{CLIENT}.example"', "Terms"), "Terms", 0),
    "simple field": (lambda _: f'<w:fldSimple w:instr="INCLUDETEXT {CLIENT}.docx">{run("A")}</w:fldSimple>', "A", 0),
    "condition": (lambda _: marked("begin", "{IF }", *INNER_FIELD, f"{{= {CLIENT}}}", "separate", "B", "end"), "B", 0),
    "index entry": (lambda _: marked("begin", f"{{XE {CLIENT}}}", "end"), "", 0),
    "variable": (lambda _: field(f"SET name {CLIENT}", CLIENT), "", 0),
    "list of a form": (lambda _: FORM_LIST, "", 0),
    "content control": (lambda _: control(run("Chosen"), CHOICES), "Chosen", 0),
    "smart tag": (lambda _: f'<w:smartTag w:element="{CLIENT}">{run("Brno")}</w:smartTag>', "Brno", 0),
    "bookmark": (lambda _: f'<w:bookmarkStart w:id="1" w:name="{CLIENT}"/><w:bookmarkEnd w:id="1"/>', "", 0),
    "white text": (lambda _: formatted('<w:color w:val="FFFFFF"/>'), "", 0),
    "white on blue": (lambda _: formatted('<w:color w:val="FFFFFF"/><w:shd w:fill="0000FF"/>', "Seen"), "Seen", 0),
    "data of another program": (lambda _: f'<x:note xmlns:x="urn:other">{CLIENT}</x:note><!--{CLIENT}-->', "", 0),
}


def outputs(template):
    """Return the stored template, and a document that is written on the original."""
    tree = document_of(Section("First", (Paragraph("text"),)))
    return base64.b64decode(stored_styles(template)), word(tree, ENGLISH, BundledRuler(), template=template)


def with_cover(builder, *blocks, references=""):
    return builder.saved(*blocks, p("Cover"), p("{{content}}"), section(references))


@pytest.mark.parametrize("case", WORD_CASES)
def test_a_word_page_keeps_only_what_it_prints(case):
    content, text, picture_count = WORD_CASES[case]
    builder = TemplateBuilder()

    stored, document = outputs(with_cover(builder, p(content(builder))))

    assert traces(stored) == traces(document) == structure_faults(document) == []
    first = docx.Document(io.BytesIO(document)).paragraphs[0]._p
    assert "".join(first.xpath(".//w:t/text()")) == text
    assert len(first.xpath(".//w:drawing[.//pic:pic] | .//w:pict[.//@r:id]")) == picture_count
    assert [halves(file) for file in pictures_in(stored)] == [[BLUE, RED]] * picture_count


def test_headers_are_cleaned_and_those_that_are_turned_off_are_dropped():
    builder = TemplateBuilder()
    described = table(p(field(f"HYPERLINK {CLIENT}", "Firm"))).replace(
        "<w:tblPr/>", f'<w:tblPr><w:tblCaption w:val="{CLIENT}"/></w:tblPr>'
    )
    margins = builder.margin("header", described + p())
    margins += builder.margin("header", p(CLIENT), "first") + builder.margin("footer", p(CLIENT), "even")

    assert [traces(file) for file in outputs(with_cover(builder, references=margins))] == [[], []]


@pytest.mark.parametrize(
    ("text", "address"),
    [("www.example.com", "https://www.example.com/"), ("Sales@example.com", "mailto:sales@example.com")],
)
def test_a_link_whose_text_is_its_address_stays(text, address):
    builder = TemplateBuilder()
    links = builder.link(text, address).replace(" r:id", f' w:tooltip="{CLIENT}" r:id')

    _, document = outputs(with_cover(builder, p(links, field(f'HYPERLINK "{address}"', text))))

    first = docx.Document(io.BytesIO(document)).paragraphs[0]
    assert ([link.address for link in first.hyperlinks], traces(document)) == ([address], [])
    assert address in "".join(first._p.xpath(".//w:instrText/text()"))


def test_a_condition_on_the_page_number_stays():
    condition = marked("begin", "{IF }", "begin", "{PAGE}", "end", "{= 1 first later}", "separate", "first", "end")
    stored, _ = outputs(with_cover(TemplateBuilder(), p(condition)))
    assert len(docx.Document(io.BytesIO(stored)).element.xpath(".//w:fldChar")) == 5


def test_white_text_stays_where_a_picture_may_be_behind_it():
    builder = TemplateBuilder()
    floating = logo(builder, "wp:inline", "wp:anchor")
    stored, _ = outputs(with_cover(builder, p(floating, formatted('<w:color w:val="FFFFFF"/>', "Offer"))))
    assert b"Offer" in parts_of(stored)["word/document.xml"]


CROPPED = {
    "picture": lambda builder: logo(builder, new='<a:srcRect r="50000"/><a:stretch>'),
    "fill": lambda builder: logo(builder, "<a:fillRect/>", '<a:fillRect r="-100000"/>'),
    "VML": lambda builder: embedded_object(builder).replace("<v:imagedata", '<v:imagedata cropright="32768f"'),
}


@pytest.mark.parametrize("case", CROPPED)
def test_a_picture_loses_what_is_cropped_off_and_is_not_changed_a_second_time(case):
    builder = TemplateBuilder()
    stored, document = outputs(with_cover(builder, p(CROPPED[case](builder))))
    assert [halves(file) for file in pictures_in(document)] == [[BLUE, (255, 255, 255)]]
    assert base64.b64decode(stored_styles(stored)) == stored


@pytest.mark.parametrize("kind", ["PNG", "JPEG", "GIF", "TIFF", "BMP"])
def test_each_kind_of_bitmap_loses_its_metadata_and_keeps_what_any_crop_shows(kind):
    left, right = Crop(right=0.5), Crop(left=0.5)
    whole, both, one = (clean_picture(bitmap(kind), frozenset(crops)) for crops in ([Crop()], [left, right], [left]))

    assert [halves(file) for file in (whole, both, one)] == [[BLUE, RED], [BLUE, RED], [BLUE, (255, 255, 255)]]
    assert CLIENT.encode() not in whole + both + one
    assert clean_picture(one, frozenset([left])) == one


@pytest.mark.parametrize(("content", "is_kept"), [("", True), (f'<text x="-900">{CLIENT}</text>', False)])
def test_an_svg_picture_stays_if_it_has_only_shapes(content, is_kept):
    builder = TemplateBuilder()
    svg = (
        f'<svg xmlns="http://www.w3.org/2000/svg"><title>{CLIENT}</title><path id="{CLIENT}" d="M0 0"/>{content}</svg>'
    )
    key = related(builder, RELATIONSHIP_TYPE.IMAGE, "media/image9.svg", svg.encode(), "image/svg+xml")
    blip = f'<svgBlip xmlns="http://schemas.microsoft.com/office/drawing/2016/SVG/main" r:embed="{key}"/>'
    extension = f'<a:extLst><a:ext uri="a">{blip}</a:ext></a:extLst>'
    xml = re.sub(r"<a:blip ([^>]*?)/?>(</a:blip>)?", rf"<a:blip \1>{extension}</a:blip>", logo(builder))

    stored, _ = outputs(with_cover(builder, p(xml)))

    assert (traces(stored), len(pictures_in(stored))) == ([], 1 + is_kept)


def test_smart_art_keeps_its_parts_and_its_drawing():
    builder = TemplateBuilder()
    office = "http://schemas.microsoft.com/office"
    diagram = f'xmlns="http://schemas.openxmlformats.org/drawingml/2006/diagram" {nsdecls("r")}'
    drawing = related(builder, f"{office}/2007/relationships/diagramDrawing", "drawing1.xml", b"<drawing/>")
    extension = f'<extLst><ext><dataModelExt xmlns="{office}/drawing/2008/diagram" relId="{drawing}"/></ext></extLst>'
    model = f'<dataModel {diagram}><shape r:blip=""/>{extension}</dataModel>'
    data = related(builder, RELATIONSHIP_TYPE.DIAGRAM_DATA, "data1.xml", model.encode())

    stored, _ = outputs(with_cover(builder, p(f'<w:r><w:drawing><relIds {diagram} r:dm="{data}"/></w:drawing></w:r>')))

    assert "word/drawing1.xml" in parts_of(stored)
    assert b"<shape " in parts_of(stored)["word/data1.xml"]


def test_an_inserted_document_is_refused():
    builder = TemplateBuilder()
    key = related(builder, RELATIONSHIP_TYPE.A_F_CHUNK, "chunk.html", CLIENT.encode(), "text/html")
    with pytest.raises(ReportFailed, match="holds another document"):
        stored_styles(with_cover(builder, f'<w:altChunk r:id="{key}"/>'))


# --- PowerPoint


def master_with(add, layout_index=1):
    """Draw on a slide, where python-pptx can, and move the shapes to a layout. That of index 1 is for content."""
    presentation = pptx.Presentation()
    slide = presentation.slides.add_slide(presentation.slide_layouts[6])
    add(slide.shapes)
    layout = presentation.slide_layouts[layout_index]
    for shape in list(slide.shapes):
        shape.name = CLIENT
        for key in shape.element.xpath(".//@r:id | .//@r:embed"):
            if key:
                relation = slide.part.rels[key]
                target = relation.target_ref if relation.is_external else relation.target_part
                key.getparent().set(key.attrname, layout.part.relate_to(target, relation.reltype, relation.is_external))
        layout.shapes.element.insert(2, shape.element)
    return saved(presentation)


def add_chart(shapes):
    data = CategoryChartData()
    data.categories = ["2025", "2026"]
    data.add_series("Projects", (12, 19))
    chart = shapes.add_chart(XL_CHART_TYPE.COLUMN_CLUSTERED, *BOX, data).chart
    for formula in chart.element.xpath(".//c:f"):
        formula.text = formula.text.replace("Sheet1", CLIENT)


def add_object(shapes):
    shapes.add_ole_object(io.BytesIO(CLIENT.encode()), PROG_ID.XLSX, *BOX, icon_file=io.BytesIO(bitmap()))


def add_film(shapes):
    shapes.add_movie(io.BytesIO(CLIENT.encode()), *BOX, io.BytesIO(bitmap()), "video/mp4")


def add_picture(shapes):
    shape = shapes.add_picture(io.BytesIO(bitmap()), *BOX)
    shape.element.xpath(".//p:cNvPr")[0].attrib.update({"descr": CLIENT, "title": CLIENT})
    shape.click_action.hyperlink.address = f"https://{CLIENT}.example"
    return shape


def add_text(shapes, text=CLIENT, address=None, box=BOX):
    shape = shapes.add_textbox(*box)
    shape.text = text
    shape.text_frame.paragraphs[0].runs[0].hyperlink.address = address
    return shape


SLIDE_CASES = {
    # What is drawn, and the elements that are left of it.
    "chart": (add_chart, ["graphicFrame"]),
    "embedded object": (add_object, ["pic"]),
    "film": (add_film, ["pic"]),
    "picture": (add_picture, ["pic"]),
    "link": (lambda shapes: add_text(shapes, "Terms", f"https://{CLIENT}.example"), ["sp"]),
    "hidden shape": (lambda shapes: add_text(shapes).element.xpath(".//p:cNvPr")[0].set("hidden", "1"), []),
    "beside the slide": (lambda shapes: add_text(shapes, box=(-300 * POINT, *BOX[1:])), []),
}


def cleaned(master):
    return base64.b64decode(stored_master(master))


@pytest.mark.parametrize("case", SLIDE_CASES)
def test_a_layout_keeps_only_what_it_prints(case):
    add, left = SLIDE_CASES[case]

    stored = cleaned(master_with(add))

    layout = pptx.Presentation(io.BytesIO(stored)).slide_layouts[1]
    assert traces(stored) == []
    assert [shape.element.tag.rpartition("}")[2] for shape in layout.shapes if not shape.is_placeholder] == left
    assert set(layout.element.xpath(".//@r:*")) <= set(layout.part.rels)
    assert cleaned(stored) == stored


def test_a_chart_keeps_its_values_and_a_link_its_printed_address():
    def add(shapes):
        add_chart(shapes)
        add_text(shapes, "example.com", "https://example.com")

    link, frame, *_ = pptx.Presentation(io.BytesIO(cleaned(master_with(add)))).slide_layouts[1].shapes

    assert frame.chart.series[0].values == (12, 19)
    assert link.text_frame.paragraphs[0].runs[0].hyperlink.address == "https://example.com"


def test_a_picture_on_a_layout_loses_what_is_cropped_off():
    def add(shapes):
        add_picture(shapes).crop_right = 0.5

    assert [halves(file) for file in pictures_in(cleaned(master_with(add)))] == [[BLUE, (255, 255, 255)]]


@pytest.mark.parametrize("add", [add_text, add_picture])
def test_an_unused_layout_with_words_or_pictures_of_its_own_is_dropped(add):
    stored = cleaned(master_with(add, layout_index=8))
    assert (traces(stored), pictures_in(stored)) == ([], [])
    assert len(pptx.Presentation(io.BytesIO(stored)).slide_layouts) == len(pptx.Presentation().slide_layouts) - 1


def test_the_theme_the_prompts_and_the_footers_of_unused_layouts_lose_their_words():
    presentation = pptx.Presentation()
    presentation.slide_layouts[0].placeholders[0].text = f"Offer for {CLIENT}"
    for shape in presentation.slide_layouts[8].placeholders:
        shape.text = CLIENT
    master = edited(saved(presentation), "ppt/theme/theme1.xml", 'name="Office', f'name="{CLIENT}')
    assert traces(cleaned(master)) == []
