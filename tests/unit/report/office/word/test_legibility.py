"""Our text in a firm's Word template can be read, and its contents keep their columns."""

import io

import docx
import pytest
from docx.enum.style import WD_STYLE_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.shared import Pt

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.report import content as c
from designer.report.contrast import contrast
from designer.report.office.word.writer import word
from tests.support.content_trees import box_scene, document_of
from tests.support.office_files import parts_of
from tests.support.slide_masters import saved
from tests.support.word_files import structure_faults

pytestmark = pytest.mark.slow

W = nsdecls("w")
WHITE_TEXT = '<w:rPr><w:color w:val="FFFFFF"/></w:rPr>'
NAVY = '<w:shd w:val="clear" w:color="auto" w:fill="102040"/>'
ROWS = ((c.Cell("missed", c.Tone.BAD),), (c.Cell("chosen", highlighted=True),), ("plain",))
CHAPTER = (c.Paragraph("body"), c.Table("Nodes", (c.Column("Head"),), ROWS), c.Figure(box_scene(), "Sites", "Sites"))
DOCUMENT = document_of(c.Section("Contents", (c.TableOfContents(),), plain=True), c.Section("First", CHAPTER))


def template(styles: dict[str, str], *, page: str = "", kind=WD_STYLE_TYPE.PARAGRAPH):
    file = docx.Document()
    for name, markup in styles.items():
        file.styles.add_style(name, kind).element.extend(parse_xml(f"<w:style {W}>{markup}</w:style>"))
    if page:
        file.element.insert(0, parse_xml(f'<w:background {W} w:color="{page}"/>'))
        file.settings.element.insert(1, parse_xml(f"<w:displayBackgroundShape {W}/>"))
    return file


def written(file) -> bytes:
    data = word(DOCUMENT, ENGLISH, BundledRuler(), template=saved(file))
    assert structure_faults(data) == []
    return data


def read(file):
    return docx.Document(io.BytesIO(written(file)))


def stated(file, text: str, path: str) -> str | None:
    """Return the first value at the path in the run with this text, in its styles, or in those of its paragraph."""
    run = file.element.xpath(f".//w:r[w:t='{text}']")[-1]
    holders = [run]
    for own_style in (run.style, run.getparent().style):
        style_id = own_style
        while style_id:
            holders.append(file.styles.element.get_by_id(style_id))
            style_id = holders[-1].basedOn_val
    return next((value for holder in holders for value in holder.xpath(path)), None)


def colour_of(file, text: str) -> str | None:
    return stated(file, text, "./w:rPr/w:color/@w:val")


@pytest.mark.parametrize(
    "styles",
    [
        {"Table Head": WHITE_TEXT},
        {"Reversed": WHITE_TEXT, "Table Head": '<w:basedOn w:val="Reversed"/>'},
        {"Table Head": '<w:rPr><w:color w:val="000000" w:themeColor="background1"/></w:rPr>'},
        {"Table Head": '<w:rPr><w:color w:val="111111" w:themeColor="text1" w:themeTint="10"/></w:rPr>'},
    ],
)
def test_a_white_head_on_white_paper_becomes_black(styles):
    assert colour_of(read(template(styles)), "Head") == "000000"


@pytest.mark.parametrize("ground", [f"<w:pPr>{NAVY}</w:pPr>", '<w:pPr><w:shd w:val="solid" w:color="102040"/></w:pPr>'])
def test_a_white_head_with_its_own_shading_stays_white(ground):
    assert colour_of(read(template({"Table Head": ground + WHITE_TEXT})), "Head") == "FFFFFF"


def test_our_grey_head_is_lightened_on_the_dark_row_of_the_firms_table_style():
    dark_row = f'<w:tblStylePr w:type="firstRow"><w:tcPr>{NAVY}</w:tcPr></w:tblStylePr>'
    file = read(template({"Design Table": dark_row}, kind=WD_STYLE_TYPE.TABLE))
    assert contrast(colour_of(file, "Head"), "102040") >= 4.5


def test_a_legible_colour_stays_and_a_pale_one_keeps_its_hue():
    maroon, orange = (f'<w:rPr><w:color w:val="{rgb}"/></w:rPr>' for rgb in ("7A1F3D", "FFA500"))
    file = read(template({"Table Head": maroon, "Table Text": orange}))
    red, green, blue = bytes.fromhex(colour_of(file, "plain"))
    assert colour_of(file, "Head") == "7A1F3D"
    assert red > green > blue
    assert 4.5 <= contrast(colour_of(file, "plain"), "FFFFFF") < 5.5


@pytest.mark.parametrize("page", ["1B2A41", "808080"])
def test_on_a_coloured_page_each_text_suits_its_own_ground(page):
    file = read(template({"Table Text": '<w:rPr><w:color w:val="222222"/></w:rPr>'}, page=page))
    for text in ("First", "Head", "missed", "plain"):
        assert contrast(colour_of(file, text), page) >= 4.5
    assert contrast(colour_of(file, "chosen"), "EAF1FD") >= 4.5
    assert contrast(str(file.styles["Footer Portrait"].font.color.rgb), page) >= 4.5


def test_a_diagram_brings_white_paper_to_a_coloured_page():
    def white_areas(page):
        (svg,) = (data for name, data in parts_of(written(template({}, page=page))).items() if name.endswith(".svg"))
        return svg.upper().count(b'FILL="#FFFFFF"')

    assert white_areas("1B2A41") == white_areas("") + 1


def test_the_firms_own_pages_keep_their_colour():
    firm = template({"Table Head": WHITE_TEXT})
    firm.add_paragraph("On the firm's dark cover", "Table Head")
    firm.add_paragraph("{{content}}")
    file = read(firm)
    assert str(file.styles["Table Head"].font.color.rgb) == "FFFFFF"
    assert colour_of(file, "Head") == "000000"


def test_a_large_table_style_lends_its_font_but_not_its_size():
    file = read(template({"Table Head": '<w:rPr><w:rFonts w:ascii="Georgia"/><w:sz w:val="28"/></w:rPr>'}))
    assert stated(file, "Head", "./w:rPr/w:rFonts/@w:ascii") == "Georgia"
    assert int(stated(file, "Head", "./w:rPr/w:sz/@w:val")) <= 20


def test_the_contents_have_a_stop_for_the_title_and_one_for_the_page():
    """The template's Header has stops at 234 and 468 pt, and its text is 432 pt wide."""
    one_stop = '<w:tabs><w:tab w:val="right" w:pos="9298"/></w:tabs><w:ind w:left="900" w:hanging="600"/>'
    toc = f'<w:basedOn w:val="Header"/><w:pPr>{one_stop}</w:pPr><w:rPr><w:sz w:val="32"/></w:rPr>'
    layout = read(template({"toc 1": toc})).styles["toc 1"].paragraph_format
    stops = [(stop.alignment.name, stop.position.pt) for stop in layout.tab_stops]
    assert [stop for stop in stops if stop[0] != "CLEAR"] == [("LEFT", 40), ("RIGHT", 432)]
    assert ("CLEAR", 234) in stops
    assert layout.left_indent == layout.first_line_indent == Pt(0)
