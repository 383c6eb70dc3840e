"""Text that is covered, or has the colour of its background, is removed from a template. Legible text stays."""

import base64
import io
import json

import docx
import pptx
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from PIL import Image
from pptx.oxml import parse_xml as parse_slide_xml
from pptx.oxml.ns import nsdecls as slide_nsdecls

from designer.assets.translations import translator
from designer.model.project import Project
from designer.model.project_data.authoring import Template
from designer.model.project_data.register import DocumentDetails
from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter
from designer.report.document import report
from designer.report.office.powerpoint.firm_file import stored_master
from designer.report.office.word.markup import elements, field
from designer.report.office.word.stored_styles import stored_styles
from designer.report.templates.contents import template_of
from designer.report.templates.loading import load_clean_template
from tests.support.blueprints import built
from tests.support.office_files import parts_of
from tests.support.slide_masters import POINT, flat, gradient, saved
from tests.support.word_files import PAGE_BREAK, TemplateBuilder, p, section, structure_faults

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

CLIENT = "Tailspin"
WHITE, BLACK, NAVY = "FFFFFF", "000000", "102050"
NO_FILL = "<a:noFill/>"
GLASS = '<a:solidFill><a:srgbClr val="FFFFFF"><a:alpha val="40000"/></a:srgbClr></a:solidFill>'


def holds(data, text=CLIENT):
    data = base64.b64decode(data) if isinstance(data, str) else data
    return any(text.encode() in content for content in parts_of(data).values())


def png(colour):
    Image.new("RGBA", (8, 8), colour).save(file := io.BytesIO(), "PNG")
    return file


def xfrm(box, members=None, turn=0):
    x, y, width, height = (length * POINT for length in box)
    inner = "" if members is None else f'<a:chOff x="0" y="0"/><a:chExt cx="{members * POINT}" cy="{members * POINT}"/>'
    return f'<a:xfrm rot="{turn * 60_000}"><a:off x="{x}" y="{y}"/><a:ext cx="{width}" cy="{height}"/>{inner}</a:xfrm>'


# --- Word. The page is A4, its text starts at (71, 72), and its header at (71, 36).

TOP, ELSEWHERE = (0, 0, 595, 200), (0, 500, 595, 100)


def text(properties="", words=CLIENT):
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{words}</w:t></w:r>'


def ink(rgb, words=CLIENT):
    return text(f'<w:color w:val="{rgb}"/>', words)


def shaded(rgb):
    return f'<w:shd w:val="clear" w:fill="{rgb}"/>'


def cell(content, properties="", of_table=""):
    grid = '<w:tblGrid><w:gridCol w:w="9000"/></w:tblGrid>'
    row = f"<w:tr><w:tc><w:tcPr>{properties}</w:tcPr>{content}</w:tc></w:tr>"
    return f"<w:tbl><w:tblPr>{of_table}</w:tblPr>{grid}{row}</w:tbl>"


def word_shape(fill, content="", place=""):
    box = f"<wps:txbx><w:txbxContent>{content}</w:txbxContent></wps:txbx>" if content else ""
    return f'<wps:wsp><wps:spPr>{place}<a:prstGeom prst="rect"/>{fill}</wps:spPr>{box}<wps:bodyPr/></wps:wsp>'


def floating(box, shape, *, behind=0, base="page", wrap="<wp:wrapNone/>", order=1, older=""):
    x, y, width, height = (length * POINT for length in box)
    return (
        '<w:r><mc:AlternateContent xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006" '
        'xmlns:wps="http://schemas.microsoft.com/office/word/2010/wordprocessingShape" '
        'xmlns:wpg="http://schemas.microsoft.com/office/word/2010/wordprocessingGroup"><mc:Choice Requires="wps">'
        f'<w:drawing><wp:anchor behindDoc="{behind}" relativeHeight="{order}">'
        f'<wp:positionH relativeFrom="page"><wp:posOffset>{x}</wp:posOffset></wp:positionH>'
        f'<wp:positionV relativeFrom="{base}"><wp:posOffset>{y}</wp:posOffset></wp:positionV>'
        f'<wp:extent cx="{width}" cy="{height}"/>{wrap}<wp:docPr id="{order}" name=""/>'
        f"<a:graphic><a:graphicData>{shape}</a:graphicData></a:graphic></wp:anchor></w:drawing></mc:Choice>"
        f"<mc:Fallback>{older}</mc:Fallback></mc:AlternateContent></w:r>"
    )


def band(box, rgb, **options):
    return floating(box, word_shape(flat(rgb)), **options)


def vml(tag, attributes, content="", order=1):
    place = "position:absolute;margin-left:0;margin-top:0;width:595pt;height:200pt"
    base = "mso-position-horizontal-relative:page;mso-position-vertical-relative:page"
    return (
        f'<w:r><w:pict><v:{tag} style="{place};{base};z-index:{order}" {attributes}>{content}</v:{tag}></w:pict></w:r>'
    )


def grouped(*members):
    return f"<wpg:wgp><wpg:grpSpPr>{xfrm(TOP, 100)}</wpg:grpSpPr>{''.join(members)}</wpg:wgp>"


WORD_STYLES = (
    f'<w:style w:type="paragraph" w:styleId="Band"><w:pPr>{shaded(NAVY)}</w:pPr></w:style>'
    '<w:style w:type="paragraph" w:styleId="Derived"><w:basedOn w:val="Band"/></w:style>'
    '<w:style w:type="character" w:styleId="Pale"><w:rPr><w:color w:val="FFFFFF"/></w:rPr></w:style>'
    '<w:style w:type="table" w:styleId="Headed"><w:tblStylePr w:type="firstRow">'
    f'<w:rPr><w:color w:val="FFFFFF"/></w:rPr><w:tcPr>{shaded(NAVY)}</w:tcPr></w:tblStylePr></w:style>'
)
HEADED = '<w:tblStyle w:val="Headed"/>'
BLANK_LINES = p() * 12
IN_BOX = word_shape(NO_FILL, p(text()), xfrm((0, 0, 100, 50)))
UNSEEN_IN_WORD = {
    "highlight": p(text('<w:color w:val="000000"/><w:highlight w:val="black"/>')),
    "automatic colour on a highlight": p(text('<w:highlight w:val="black"/>')),
    "nearly white": p(ink("F8F8F6")),
    "run shading": p(text(f'<w:color w:val="{NAVY}"/>{shaded("112255")}')),
    "solid pattern": p(text('<w:color w:val="FF0000"/><w:shd w:val="solid" w:color="FF0000" w:fill="auto"/>')),
    "paragraph shading": p(ink(NAVY), properties=shaded(NAVY)),
    "inherited paragraph shading": p(ink(NAVY), properties='<w:pStyle w:val="Derived"/>'),
    "character style": p(text('<w:rStyle w:val="Pale"/>')),
    "theme text": p(text('<w:color w:val="123456" w:themeColor="background1"/>')),
    "theme shading": p(ink(BLACK), properties='<w:shd w:val="clear" w:fill="ABCDEF" w:themeFill="text1"/>'),
    "cell": cell(p(ink(NAVY)), shaded(NAVY)),
    "outer cell": cell(cell(p(ink(NAVY))) + p(), shaded(NAVY)),
    "table": cell(p(ink(NAVY)), of_table=shaded(NAVY)),
    "table style": cell(p(ink(NAVY)), of_table=HEADED),
    "text of a table style": cell(p(text()), shaded(WHITE), HEADED),
    "white beside a band": p(ink(WHITE), band(ELSEWHERE, NAVY, behind=1)),
    "band of its colour": p(ink(NAVY), band(TOP, NAVY, behind=1)),
    "covered": p(text(), band(TOP, WHITE)),
    "covered from its paragraph": BLANK_LINES + p(text(), band((65, -2, 70, 20), BLACK, base="paragraph")),
    "covered by a theme colour": p(
        text(), floating(TOP, word_shape('<a:solidFill><a:schemeClr val="bg1"/></a:solidFill>'))
    ),
    "covered in VML": p(text(), vml("rect", 'fillcolor="white [3212]"')),
    "fill of its box": p(floating(TOP, word_shape(flat(NAVY), p(ink(NAVY))), older=f"<w:pict>{p(text())}</w:pict>")),
    "fill of its VML box": p(
        vml("rect", 'fillcolor="#102050"', f"<v:textbox><w:txbxContent>{p(ink(NAVY))}</w:txbxContent></v:textbox>")
    ),
    "covered box": p(band(TOP, WHITE, order=2), floating(TOP, word_shape(NO_FILL, p(text())))),
    "covered in a group": p(floating(TOP, grouped(IN_BOX, word_shape(flat(WHITE), place=xfrm((0, 0, 50, 50)))))),
    "white WordArt": p(vml("shape", 'fillcolor="white" stroked="f"', f'<v:textpath string="{CLIENT}"/>')),
    "blacked-out link": p(
        field(f'HYPERLINK "https://{CLIENT}.example"', f"https://{CLIENT}.example"), properties=shaded(BLACK)
    ).replace("<w:r><w:t", '<w:r><w:rPr><w:color w:val="000000"/></w:rPr><w:t'),
}
SEEN_IN_WORD = {
    "grey": p(ink("BFBFBF")),
    "yellow highlight": p(text('<w:highlight w:val="yellow"/>')),
    "automatic colour on dark shading": p(text(), properties=shaded(BLACK)),
    "white on a style's shading": p(ink(WHITE), properties='<w:pStyle w:val="Derived"/>'),
    "white on a highlight": p(text('<w:color w:val="FFFFFF"/><w:highlight w:val="darkBlue"/>')),
    "white with an outline": p(text('<w:outline/><w:color w:val="FFFFFF"/>')),
    "head of a table": cell(p(text()), of_table=HEADED),
    "head that is turned off": cell(p(ink(NAVY)), of_table=f'{HEADED}<w:tblLook w:val="0000"/>'),
    "white on a band": p(ink(WHITE), band(TOP, NAVY, behind=1)),
    "white on a VML band": p(ink(WHITE), vml("rect", 'fillcolor="navy"', order=-5)),
    "white that may be on a band": BLANK_LINES + p(ink(WHITE), band((0, 255, 595, 40), NAVY, behind=1)),
    "white in a frame": p(ink(WHITE), band(ELSEWHERE, NAVY, behind=1), properties='<w:framePr w:y="10500"/>'),
    "beside a shaded frame": p(text(), properties='<w:framePr w:y="100"/>')
    + p("Terms", properties=f'<w:framePr w:y="9000"/>{shaded(NAVY)}'),
    "white in a dark box": p(floating(TOP, word_shape(flat(NAVY), p(ink(WHITE))))),
    "white box on a dark cell": cell(
        p(floating((80, -4, 200, 30), word_shape(NO_FILL, p(ink(WHITE))), base="paragraph")), shaded(NAVY)
    ),
    "under an unfilled shape": p(text(), floating(TOP, word_shape(NO_FILL))),
    "under an unfilled VML shape": p(text(), vml("rect", 'filled="f"')),
    "under a translucent shape": p(text(), floating(TOP, word_shape(GLASS))),
    "under a hidden shape": p(text(), band(TOP, WHITE).replace('name=""', 'name="" hidden="1"')),
    "above a white shape": p(text(), band(TOP, WHITE, behind=1)),
    "beside a shape": p(text(), band(ELSEWHERE, WHITE)),
    "flowing around a shape": p(text(), band(TOP, WHITE, wrap="<wp:wrapTopAndBottom/>")),
    "box above a shape": p(floating(TOP, word_shape(NO_FILL, p(text())), order=2), band(TOP, WHITE)),
    "beside a member of its group": p(
        floating(TOP, grouped(IN_BOX, word_shape(flat(WHITE), place=xfrm((50, 0, 50, 50)))))
    ),
    "watermark": p(
        vml("shape", 'fillcolor="#e6e6e6" stroked="f"', f'<v:fill opacity=".5"/><v:textpath string="{CLIENT}"/>')
    ),
}


def word_template(cover="", header="", builder=None, **setup):
    builder = builder or TemplateBuilder()
    builder.file.styles.element[:] = elements(WORD_STYLES)
    references = builder.margin("header", header) if header else ""
    return builder.saved(cover, p("{{content}}"), section(references, **setup))


@pytest.mark.parametrize("case", UNSEEN_IN_WORD)
def test_unseen_text_is_removed_from_a_word_template(case):
    assert not holds(stored_styles(word_template(UNSEEN_IN_WORD[case])))


@pytest.mark.parametrize("case", SEEN_IN_WORD)
def test_legible_text_stays_in_a_word_template(case):
    assert holds(stored_styles(word_template(SEEN_IN_WORD[case])))


@pytest.mark.parametrize(("colour", "is_kept"), [("white", False), ((0, 0, 0, 0), True)])
def test_a_picture_covers_word_text_unless_it_is_transparent(colour, is_kept):
    builder = TemplateBuilder()
    key, _ = builder.file.part.get_or_add_image(png(colour))
    picture = f'<pic:pic><pic:blipFill><a:blip r:embed="{key}"/></pic:blipFill><pic:spPr/></pic:pic>'

    assert holds(stored_styles(word_template(p(text(), floating(TOP, picture)), builder=builder))) == is_kept


@pytest.mark.parametrize(("rgb", "is_kept"), [(NAVY, False), (WHITE, True)])
def test_the_page_colour_is_a_background(rgb, is_kept):
    builder = TemplateBuilder()
    builder.file.element.insert(0, parse_xml(f'<w:background {nsdecls("w")} w:color="{NAVY}"/>'))
    builder.file.settings.element.extend(elements("<w:displayBackgroundShape/>"))

    assert holds(stored_styles(word_template(p(ink(rgb)), builder=builder))) == is_kept


def test_a_shape_counts_on_its_own_page_only():
    assert holds(stored_styles(word_template(p(band(TOP, WHITE), PAGE_BREAK) + p(text()))))
    assert not holds(stored_styles(word_template(p(band(TOP, NAVY, behind=1), PAGE_BREAK) + p(ink(WHITE)))))


@pytest.mark.parametrize("kind", ["header", "footer"])
def test_text_is_covered_in_a_header_or_footer(kind):
    builder = TemplateBuilder()
    other = "footer" if kind == "header" else "header"
    covering = band((0, 0 if kind == "header" else 780, 595, 60), WHITE)
    references = builder.margin(kind, p(text(), covering)) + builder.margin(other, p("Contoso"))

    stored = stored_styles(builder.saved(section(references)))

    assert (holds(stored), holds(stored, "Contoso")) == (False, True)


def test_white_text_on_a_later_page_is_on_no_logo_of_the_header_and_no_distant_cell():
    cover = cell(p("Terms"), shaded(NAVY)) + p() * 90 + p(ink(WHITE))

    assert not holds(stored_styles(word_template(cover, header=p(band((400, 10, 100, 40), NAVY)))))


def test_a_band_of_the_header_is_behind_the_body():
    assert holds(stored_styles(word_template(p(ink(WHITE)), header=p(band(TOP, NAVY)))))


@pytest.mark.parametrize(("pages", "is_kept"), [("default", True), ("first", False)])
def test_a_header_that_the_cover_hides_stays_if_other_pages_show_it(pages, is_kept):
    builder = TemplateBuilder()
    setup = section(builder.margin("header", p(text()), pages), after="<w:titlePg/>" * (pages == "first"))

    assert holds(stored_styles(builder.saved(p(band(TOP, NAVY)), p("{{content}}"), setup))) == is_kept


def test_only_the_covered_words_go_and_a_second_cleaning_takes_no_more():
    # In Courier at 10 points, a character is 6 points wide. So the name stands from x = 131 to 179.
    line = text('<w:rFonts w:ascii="Courier New"/><w:sz w:val="20"/>', f"Offer for {CLIENT} by Contoso")

    stored = stored_styles(word_template(p(line, band((128, 66, 54, 24), BLACK))))

    data = base64.b64decode(stored)
    assert docx.Document(io.BytesIO(data)).paragraphs[0].text.split() == ["Offer", "for", "by", "Contoso"]
    assert structure_faults(data) == []
    assert stored_styles(data) == stored


# --- PowerPoint. The slide measures 720 × 540, and its first two layouts are the printed ones.

CORNER, AROUND, OPPOSITE = (400, 490, 300, 30), (390, 480, 320, 50), (0, 0, 200, 50)


def shape(fill=NO_FILL, box=AROUND, *, words="", letters="", outline="rect", attributes=""):
    body = f"<p:txBody><a:bodyPr/><a:p><a:r><a:rPr>{letters}</a:rPr><a:t>{words}</a:t></a:r></a:p></p:txBody>"
    return (
        f'<p:sp {attributes}><p:nvSpPr><p:cNvPr id="90" name=""/><p:cNvSpPr/><p:nvPr/></p:nvSpPr>'
        f'<p:spPr>{xfrm(box)}<a:prstGeom prst="{outline}"/>{fill}</p:spPr>{body if words else ""}</p:sp>'
    )


def label(letters="", fill=NO_FILL, box=CORNER):
    return shape(fill, box, words=CLIENT, letters=letters)


def group(*members, fill=""):
    properties = f"<p:grpSpPr>{xfrm(AROUND, 100)}{fill}</p:grpSpPr>"
    return f'<p:grpSp><p:nvGrpSpPr><p:cNvPr id="91" name=""/></p:nvGrpSpPr>{properties}{"".join(members)}</p:grpSp>'


def slide_table(letters, fill):
    body = f"<a:txBody><a:bodyPr/><a:p><a:r><a:rPr>{letters}</a:rPr><a:t>{CLIENT}</a:t></a:r></a:p></a:txBody>"
    rows = f'<a:tblGrid><a:gridCol w="9"/></a:tblGrid><a:tr h="9"><a:tc>{body}<a:tcPr>{fill}</a:tcPr></a:tc></a:tr>'
    return (
        '<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="92" name=""/></p:nvGraphicFramePr>'
        f"{xfrm(CORNER).replace('a:xfrm', 'p:xfrm')}<a:graphic><a:graphicData><a:tbl>{rows}</a:tbl></a:graphicData>"
        "</a:graphic></p:graphicFrame>"
    )


def slot(name):
    return f'<a:solidFill><a:schemeClr val="{name}"/></a:solidFill>'


def slide_xml(markup):
    return list(parse_slide_xml(f"<p:spTree {slide_nsdecls('a', 'p', 'r')}>{markup}</p:spTree>"))


def master(shapes="", *, cover="", content="", background="", presentation=None):
    """The ``background`` is that of both printed layouts."""
    presentation = presentation or pptx.Presentation()
    for unused in list(presentation.slide_layouts)[3:]:
        presentation.slide_layouts.remove(unused)
    layouts = list(presentation.slide_layouts)[:2]
    for page, markup in zip((presentation.slide_master, *layouts), (shapes, cover, content), strict=True):
        page.shapes.element.extend(slide_xml(markup))
    for layout in layouts if background else ():
        layout.element.cSld.insert(0, slide_xml(f"<p:bg><p:bgPr>{background}</p:bgPr></p:bg>")[0])
    return saved(presentation)


WHOLE_GROUP = (0, 0, 100, 100)
UNSEEN_ON_SLIDES = {
    "covered": {"shapes": label() + shape(flat(WHITE))},
    "only its word covered": {"shapes": label() + shape(flat(BLACK), (400, 490, 80, 30))},
    "covered by the background": {"shapes": label() + shape("", attributes='useBgFill="1"')},
    "covered by a gradient": {"shapes": label() + shape(gradient(NAVY, WHITE))},
    "covered by both layouts": {"shapes": label(), "cover": shape(flat(NAVY)), "content": shape(flat(NAVY))},
    "covered in a layout": {"content": label() + shape(flat(WHITE))},
    "covered by a group": {"shapes": label() + group(shape("<a:grpFill/>", WHOLE_GROUP), fill=flat(WHITE))},
    "covered in a group": {"shapes": group(label(box=WHOLE_GROUP)) + shape(flat(WHITE))},
    "white": {"shapes": label(flat("FDFDFD"))},
    "theme colour": {"shapes": label(slot("bg1"))},
    "no fill": {"shapes": label(NO_FILL)},
    "highlight": {"shapes": label(f'<a:highlight><a:srgbClr val="{BLACK}"/></a:highlight>')},
    "own fill": {"shapes": label(slot("accent1"), slot("accent1"))},
    "band of its colour": {"shapes": shape(flat(NAVY)), "content": label(flat(NAVY))},
    "white beside a band": {"shapes": shape(flat(NAVY), OPPOSITE) + label(flat(WHITE))},
    "background of the layouts": {"shapes": label(flat(NAVY)), "background": flat(NAVY)},
    "cell": {"shapes": slide_table(flat(NAVY), flat(NAVY))},
}
SEEN_ON_SLIDES = {
    "plain": {"shapes": label()},
    "white on a band": {"shapes": shape(flat(NAVY)) + label(flat(WHITE))},
    "white on its own fill": {"shapes": label(flat(WHITE), flat(NAVY))},
    "white on the background": {"shapes": label(flat(WHITE)), "background": flat(NAVY)},
    "white on the master's band": {"shapes": shape(flat(NAVY)), "content": label(flat(WHITE))},
    "white with an outline": {"shapes": label(f"<a:ln>{flat(BLACK)}</a:ln>{flat(WHITE)}")},
    "white in a dark cell": {"shapes": slide_table(flat(WHITE), flat(NAVY))},
    "under an unfilled shape": {"shapes": label() + shape()},
    "under a translucent shape": {"shapes": label() + shape(GLASS)},
    "in a ring": {"shapes": label() + shape(flat(NAVY), (290, 355, 300, 300), outline="donut")},
    "the empty part of its box covered": {"shapes": label() + shape(flat(WHITE), (500, 480, 210, 50))},
    "covered on the cover only": {"shapes": label(), "cover": shape(flat(NAVY))},
    "above the master's shape": {"shapes": shape(flat(WHITE)), "content": label()},
}


@pytest.mark.parametrize("case", UNSEEN_ON_SLIDES)
def test_unseen_text_is_removed_from_a_slide_master(case):
    assert not holds(stored_master(master(**UNSEEN_ON_SLIDES[case])))


@pytest.mark.parametrize("case", SEEN_ON_SLIDES)
def test_legible_text_stays_on_a_slide_master(case):
    assert holds(stored_master(master(**SEEN_ON_SLIDES[case])))


@pytest.mark.parametrize(("colour", "is_kept"), [("white", False), ((0, 0, 0, 0), True)])
def test_a_picture_covers_a_masters_text_unless_it_is_transparent(colour, is_kept):
    presentation = pptx.Presentation()
    _, key = presentation.slide_master.part.get_or_add_image_part(png(colour))
    picture = (
        f'<p:pic><p:nvPicPr><p:cNvPr id="93" name=""/></p:nvPicPr><p:blipFill><a:blip r:embed="{key}"/></p:blipFill>'
        f"<p:spPr>{xfrm(AROUND)}</p:spPr></p:pic>"
    )

    assert holds(stored_master(master(label() + picture, presentation=presentation))) == is_kept


@pytest.mark.parametrize(("rgb", "is_kept"), [(WHITE, False), (NAVY, True)])
def test_a_footer_has_the_colour_that_it_inherits(rgb, is_kept):
    presentation = pptx.Presentation()
    for page in (presentation.slide_master, *presentation.slide_layouts):
        (footer,) = (found for found in page.placeholders if found.element.xpath(".//p:ph[@type='ftr']"))
        footer.text = CLIENT
        for style in footer.element.xpath(".//a:defRPr"):
            style[:] = slide_xml(flat(rgb))

    assert holds(stored_master(saved(presentation))) == is_kept


# --- Files that an earlier release stored


def stored_uncleaned():
    word, slides = word_template(header=UNSEEN_IN_WORD["highlight"]), master(**UNSEEN_ON_SLIDES["covered"])
    return {"word_styles": base64.b64encode(word).decode(), "slide_master": base64.b64encode(slides).decode()}


def older_project():
    details = DocumentDetails(template=Template(**stored_uncleaned()))
    return Project(designs=(built(Blueprint(1, 1, vms=1)),), document=details)


@pytest.mark.parametrize("kind", ["docx", "pptx"])
def test_a_projects_stored_template_passes_nothing_to_a_document(kind):
    assert not holds(report(older_project(), translator=translator("en"), kind=kind, without=frozenset(Chapter)))


def test_a_projects_stored_template_passes_nothing_to_a_company_template():
    template = template_of(older_project(), {"word_styles", "word_headers", "word_pages", "slide_master"})

    assert (holds(template.word_styles), holds(template.slide_master)) == (False, False)


def test_an_older_company_template_passes_nothing_to_a_project(tmp_path):
    file = tmp_path / "firm.json"
    file.write_text(json.dumps({"format": "geocluster/template", "schema": 16, **stored_uncleaned()}), "utf-8")

    template = load_clean_template(file)

    assert (holds(template.word_styles), holds(template.slide_master)) == (False, False)
