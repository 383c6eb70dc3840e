"""WordprocessingML fragments, and edits of parsed ones. Lengths are given in points, and all text is escaped."""

import re
from collections.abc import Iterable, Iterator
from typing import Any
from xml.sax.saxutils import escape, quoteattr

from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, nsmap, qn
from docx.oxml.xmlchemy import BaseOxmlElement

from designer.drawing.graphics.xml_text import xml_safe

Element = Any
"""An lxml element; lxml has no types."""

_NAMESPACES = (
    nsdecls("w", "r", "wp", "a", "pic")
    + ' xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office"'
)
_EMU_PER_POINT = 12700
_STYLE_ID = qn("w:styleId")
_RIGHT_TO_LEFT = re.compile(
    "([\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]+(?: +[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]+)*)"
)
_TEXT = '<w:t xml:space="preserve">'
_SVG_EXTENSION = (
    '<a:extLst><a:ext uri="{{96DAC541-7B7A-43D3-8B79-37D633B846F1}}">'
    '<asvg:svgBlip xmlns:asvg="http://schemas.microsoft.com/office/drawing/2016/SVG/main" r:embed="{relation}"/>'
    "</a:ext></a:extLst>"
)
TAB = "<w:r><w:tab/></w:r>"
FIELD_END = '<w:r><w:fldChar w:fldCharType="end"/></w:r>'


def elements(fragment: str) -> list[Element]:
    """Parse a sequence of elements."""
    return list(parse_xml(f"<w:body {_NAMESPACES}>{fragment}</w:body>"))


def select(element: Element, path: str) -> list[Element]:
    """Evaluate an XPath. python-docx supplies the prefixes only for the elements that it has a class for."""
    if isinstance(element, BaseOxmlElement):
        return list(element.xpath(path))
    return list(element.xpath(path, namespaces=nsmap))


def paragraphs_in(roots: Iterable[Element]) -> list[Element]:
    """Return all paragraphs, also those in tables and text boxes."""
    return [paragraph for root in roots for paragraph in root.iter(qn("w:p"))]


def texts_in(paragraph: Element) -> list[Element]:
    """Return the paragraph's ``w:t`` elements, without those of the text boxes that are anchored in it."""
    return [text for text in paragraph.iter(qn("w:t")) if next(text.iterancestors(qn("w:p"))) is paragraph]


def with_its_styles(holder: Element, styles: Element) -> Iterator[Element]:
    """Yield a paragraph or style, and then the styles that it inherits from."""
    seen = []
    while holder is not None and holder not in seen:
        seen.append(holder)
        yield holder
        base_ids = select(holder, "./w:pPr/w:pStyle/@w:val | ./w:basedOn/@w:val")
        holder = style_by_id(styles, base_ids[0]) if base_ids else None


def style_by_id(styles: Element, style_id: str) -> Element | None:
    """Find a style by its id. python-docx's own search fails for an id that holds a quotation mark."""
    return next((style for style in styles if style.get(_STYLE_ID) == style_id), None)


def set_text(text: Element, value: str) -> None:
    text.text = value
    text.set(qn("xml:space"), "preserve")


def remove(unwanted: Iterable[Element]) -> None:
    for element in list(unwanted):
        element.getparent().remove(element)


def unwrap(element: Element) -> None:
    """Replace the element with its children."""
    for child in list(element):
        element.addprevious(child)
    remove([element])


def unwrap_control(control: Element) -> None:
    """Replace a content control with its content."""
    control[:] = select(control, "./w:sdtContent/*")
    unwrap(control)


def twips(points: float) -> int:
    return round(points * 20)


def attribute(text: str) -> str:
    """Quote the text as an attribute value."""
    return quoteattr(xml_safe(text))


def run(text: str, style_id: str = "") -> str:
    """Text in a character style, with its line breaks, tabs and right-to-left parts."""
    style = f"<w:rStyle w:val={attribute(style_id)}/>" if style_id else ""
    runs = []
    for number, part in enumerate(_RIGHT_TO_LEFT.split(xml_safe(text).replace("\r", ""))):
        if part:
            properties = style + ("<w:rtl/>" if number % 2 else "")
            body = escape(part).replace("\n", f"</w:t><w:br/>{_TEXT}").replace("\t", f"</w:t><w:tab/>{_TEXT}")
            runs.append(f"<w:r>{f'<w:rPr>{properties}</w:rPr>' if properties else ''}{_TEXT}{body}</w:t></w:r>")
    return "".join(runs)


def paragraph(style_id: str, runs: str = "", properties: str = "") -> str:
    return f"<w:p><w:pPr><w:pStyle w:val={attribute(style_id)}/>{properties}</w:pPr>{runs}</w:p>"


def field_start(instruction: str) -> str:
    """Open a field; its current result and ``FIELD_END`` follow."""
    return (
        '<w:r><w:fldChar w:fldCharType="begin"/></w:r>'
        f'<w:r><w:instrText xml:space="preserve"> {escape(xml_safe(instruction))} </w:instrText></w:r>'
        '<w:r><w:fldChar w:fldCharType="separate"/></w:r>'
    )


def field(instruction: str, result: str) -> str:
    return field_start(instruction) + run(result) + FIELD_END


def list_item(number_id: int, level: int = 0) -> str:
    """The paragraph property that selects a list and its level."""
    return f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{number_id}"/></w:numPr>'


def picture(relation: str, number: int, size: tuple[float, float], alt: str, *, svg_relation: str = "") -> str:
    """An inline picture with alternative text; ``number`` must be unique in the document.

    With ``svg_relation``, the bitmap is the fallback for readers that cannot draw that SVG.
    """
    svg = _SVG_EXTENSION.format(relation=svg_relation) if svg_relation else ""
    width, height = (max(1, round(length * _EMU_PER_POINT)) for length in size)
    extent, name = f'cx="{width}" cy="{height}"', f'id="{number}" name="Picture {number}" descr={attribute(alt)}'
    return (
        f'<w:r><w:drawing><wp:inline distT="0" distB="0" distL="0" distR="0"><wp:extent {extent}/><wp:docPr {name}/>'
        '<wp:cNvGraphicFramePr><a:graphicFrameLocks noChangeAspect="1"/></wp:cNvGraphicFramePr><a:graphic>'
        '<a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/picture"><pic:pic>'
        f"<pic:nvPicPr><pic:cNvPr {name}/><pic:cNvPicPr/></pic:nvPicPr><pic:blipFill>"
        f'<a:blip r:embed="{relation}">{svg}</a:blip>'
        '<a:stretch><a:fillRect/></a:stretch></pic:blipFill><pic:spPr><a:xfrm><a:off x="0" y="0"/>'
        f'<a:ext {extent}/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic>'
        "</a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
    )


def watermark(text: str, number: int, rgb: str) -> str:
    """The shape that Word's Watermark command recognises, and so can remove."""
    width = min(440, 80 * len(text))
    place = (
        f"position:absolute;margin-left:0;margin-top:0;width:{width}pt;height:{round(1.4 * width / len(text))}pt;"
        "rotation:315;z-index:-251658752;mso-position-horizontal:center;mso-position-horizontal-relative:margin;"
        "mso-position-vertical:center;mso-position-vertical-relative:margin"
    )
    return (
        '<w:r><w:pict><v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136" adj="10800" '
        'path="m@7,l@8,m@5,21600l@6,21600e"><v:formulas><v:f eqn="sum #0 0 10800"/><v:f eqn="prod #0 2 1"/>'
        '<v:f eqn="sum 21600 0 @1"/><v:f eqn="sum 0 0 @2"/><v:f eqn="sum 21600 0 @3"/><v:f eqn="if @0 @3 0"/>'
        '<v:f eqn="if @0 21600 @1"/><v:f eqn="if @0 0 @2"/><v:f eqn="if @0 @4 21600"/></v:formulas>'
        '<v:path textpathok="t"/><v:textpath on="t" fitshape="t"/></v:shapetype>'
        f'<v:shape id="PowerPlusWaterMarkObject{number}" type="#_x0000_t136" style="{place}" o:allowincell="f" '
        f'fillcolor="#{rgb}" stroked="f"><v:fill opacity=".5"/>'
        f'<v:textpath style="font-family:&quot;Arial&quot;;font-size:1pt" string={attribute(text)}/>'
        "</v:shape></w:pict></w:r>"
    )
