"""Three unlike slide masters, made from the file that python-pptx starts with."""

import io
import re
import zipfile
from functools import cache

import pptx
from PIL import Image, ImageDraw
from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls

from tests.support.office_files import with_part

POINT = 12700
SAMPLE_TEXT = "Offer for Northwind"
_NAMESPACES = nsdecls("a", "p", "r")
_THEME = "ppt/theme/theme1.xml"


def saved(presentation) -> bytes:
    target = io.BytesIO()
    presentation.save(target)
    return target.getvalue()


def edited(data: bytes, part: str, pattern: str, replacement: str) -> bytes:
    text = zipfile.Path(io.BytesIO(data), part).read_text("utf-8")
    changed, count = re.subn(pattern, replacement, text)
    assert count, pattern
    return with_part(data, part, changed.encode())


@cache
def classic() -> bytes:
    """4:3 and light, in Calibri. It is an earlier offer, with a slide that a button of the master leads to."""
    presentation = pptx.Presentation()
    presentation.core_properties.title = SAMPLE_TEXT
    slide = presentation.slides.add_slide(presentation.slide_layouts[1])
    slide.shapes.title.text = slide.notes_slide.notes_text_frame.text = SAMPLE_TEXT
    master = presentation.slide_master
    button = _add_artwork(master, (4, 520, 16, 16), "accent1")
    link = master.part.relate_to(slide.part, pptx.opc.constants.RELATIONSHIP_TYPE.SLIDE)
    button.xpath(".//p:cNvPr")[0].append(parse_xml(f'<a:hlinkClick {_NAMESPACES} r:id="{link}"/>'))
    sections = (
        f'<p:extLst {_NAMESPACES}><p:ext uri="{{521415D9-36F7-43E2-AB2F-B90AF26B5E84}}">'
        '<sectionLst xmlns="http://schemas.microsoft.com/office/powerpoint/2010/main">'
        f'<section name="{SAMPLE_TEXT}"><sldIdLst><sldId id="{slide.slide_id}"/></sldIdLst></section>'
        "</sectionLst></p:ext></p:extLst>"
    )
    presentation.element.append(parse_xml(sections))
    return saved(presentation)


@cache
def dark() -> bytes:
    """A 16:9 .potx file in Verdana, with white text on navy, titles in capitals, a side bar and a footer."""
    presentation = pptx.Presentation()
    presentation.slide_width = 960 * POINT
    master = presentation.slide_master
    master.element.xpath("./p:clrMap")[0].attrib.update({"bg1": "dk2", "tx1": "lt1", "bg2": "dk1", "tx2": "lt2"})
    (title_style,) = master.element.xpath("./p:txStyles/p:titleStyle/a:lvl1pPr")
    title_style.set("algn", "l")
    master.element.xpath("./p:txStyles/p:titleStyle//a:defRPr")[0].attrib.update({"sz": "3200", "b": "1", "cap": "all"})
    boxes = ((110, 20, 820, 80), (110, 108, 820, 380), (700, 500, 120, 28), (110, 500, 560, 28), (850, 500, 80, 28))
    for shape, box in zip(master.placeholders, boxes, strict=True):
        _move(shape, box)
    for layout in presentation.slide_layouts:
        for shape in layout.placeholders:
            if shape.element.xpath("./p:spPr/a:xfrm"):
                shape.left, shape.top, shape.width, shape.height = (
                    shape.left + 120 * POINT,
                    shape.top,
                    shape.width,
                    shape.height,
                )
            if shape.element.xpath(".//p:ph[@type='ftr']"):
                shape.text = "© Example Systems"
    _add_artwork(master, (0, 0, 80, 540), "accent1")
    data = edited(saved(presentation), _THEME, r'<a:latin typeface="Calibri"/>', '<a:latin typeface="Verdana"/>')
    data = edited(data, _THEME, "1F497D", "0B1F3A")
    data = edited(data, _THEME, "4F81BD", "FFB000")
    return edited(data, "[Content_Types].xml", r"presentationml\.presentation\.main", "presentationml.template.main")


@cache
def custom() -> bytes:
    """A small 16:9 slide with two layouts of the firm's own: a dark cover, and a cream page without a footer."""
    presentation = pptx.Presentation()
    presentation.slide_width, presentation.slide_height = 720 * POINT, 405 * POINT
    cover, page, *others = presentation.slide_layouts
    for layout in others:
        presentation.slide_layouts.remove(layout)
    for layout, name in ((cover, "Titulka"), (page, "Obsah")):
        layout.name = name
        del layout.element.attrib["type"]
        for shape in list(layout.placeholders)[2:]:
            shape.element.getparent().remove(shape.element)
    for layout, title_box, text_box in (
        (cover, (40, 120, 460, 110), (40, 240, 460, 30)),
        (page, (30, 14, 600, 56), (30, 80, 660, 310)),
    ):
        title, text = layout.placeholders
        _move(title, title_box)
        _move(text, text_box)
        title.element.xpath(".//p:ph")[0].set("type", "title")
        text.element.xpath(".//p:ph")[0].attrib.update({"type": "body", "idx": "13"})
    mapping = presentation.slide_master.element.xpath("./p:clrMap")[0].attrib
    override = parse_xml(f"<a:overrideClrMapping {_NAMESPACES}/>")
    override.attrib.update({**mapping, "bg1": "dk2", "tx1": "lt1"})
    cover.element.xpath("./p:clrMapOvr")[0][:] = [override]
    cream = '<p:bgPr><a:solidFill><a:srgbClr val="FBF6EA"/></a:solidFill><a:effectLst/></p:bgPr>'
    page.element.cSld.insert(0, parse_xml(f"<p:bg {_NAMESPACES}>{cream}</p:bg>"))
    _add_artwork(cover, (540, 0, 180, 405), "accent2")
    _add_artwork(page, (650, 22, 40, 40), "accent2")
    return edited(saved(presentation), _THEME, r'<a:latin typeface="Calibri"/>', '<a:latin typeface="Georgia"/>')


MASTERS = {"classic": classic, "dark": dark, "custom": custom}


def flat(rgb: str) -> str:
    return f'<a:solidFill><a:srgbClr val="{rgb}"/></a:solidFill>'


def gradient(left: str, right: str) -> str:
    stops = f'<a:gs pos="0"><a:srgbClr val="{left}"/></a:gs><a:gs pos="100000"><a:srgbClr val="{right}"/></a:gs>'
    return f'<a:gradFill><a:gsLst>{stops}</a:gsLst><a:lin ang="0"/></a:gradFill>'


def stripes(first: str, second: str) -> bytes:
    image = Image.new("RGB", (320, 180), f"#{first}")
    for left in range(0, 320, 40):
        ImageDraw.Draw(image).rectangle((left, 0, left + 19, 180), f"#{second}")
    image.save(target := io.BytesIO(), "PNG")
    return target.getvalue()


@cache
def painted(background: str | bytes, *, has_white_text: bool = False, body=(48, 110, 864, 380), artwork=None) -> bytes:
    """A 16:9 master on a fill, a picture or a ``p:bgRef``. ``artwork`` is the box of a navy rectangle."""
    presentation = pptx.Presentation()
    presentation.slide_width = 960 * POINT
    master = presentation.slide_master
    boxes = ((48, 20, 864, 80), body, (700, 500, 120, 28), (48, 500, 600, 28), (832, 500, 80, 28))
    for shape, box in zip(master.placeholders, boxes, strict=True):
        _move(shape, box)
    if isinstance(background, bytes):
        _image, key = master.part.get_or_add_image_part(io.BytesIO(background))
        background = f'<a:blipFill><a:blip r:embed="{key}"/><a:stretch><a:fillRect/></a:stretch></a:blipFill>'
    if not background.startswith("<p:bgRef"):
        background = f"<p:bgPr>{background}<a:effectLst/></p:bgPr>"
    master.element.cSld[0][:] = parse_xml(f"<p:bg {_NAMESPACES}>{background}</p:bg>")[:]
    if has_white_text:
        master.element.xpath("./p:clrMap")[0].attrib.update({"bg1": "dk1", "tx1": "lt1"})
    if artwork is not None:
        _add_artwork(master, artwork, "tx2")
    return saved(presentation)


def _move(shape, box) -> None:
    shape.left, shape.top, shape.width, shape.height = (length * POINT for length in box)


def _add_artwork(page, box, slot: str):
    x, y, width, height = (length * POINT for length in box)
    shape = parse_xml(
        f'<p:sp {_NAMESPACES}><p:nvSpPr><p:cNvPr id="99" name="Artwork"/><p:cNvSpPr/><p:nvPr userDrawn="1"/></p:nvSpPr>'
        f'<p:spPr><a:xfrm><a:off x="{x}" y="{y}"/><a:ext cx="{width}" cy="{height}"/></a:xfrm>'
        f'<a:prstGeom prst="rect"><a:avLst/></a:prstGeom><a:solidFill><a:schemeClr val="{slot}"/></a:solidFill>'
        "</p:spPr></p:sp>"
    )
    page.shapes.element.insert(2, shape)
    return shape
