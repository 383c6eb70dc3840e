"""PresentationML fragments that the master and the slides share. Lengths are given in points."""

from typing import Any
from xml.sax.saxutils import quoteattr

from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls

from designer.base.record import record
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.xml_text import xml_safe

NAMESPACES = nsdecls("a", "p", "r")
RECTANGLE = '<a:prstGeom prst="rect"><a:avLst/></a:prstGeom>'
FIRST_SHAPE_ID = 2
"""Ids are unique on a slide, and its tree of shapes has the id 1."""
_EMU_PER_POINT = 12700


@record
class ShapeLabel:
    """A shape's id, its name in the Selection Pane, and its alternative text."""

    id: int
    name: str
    alt: str = ""

    @property
    def markup(self) -> str:
        description = f" descr={attribute(self.alt)}" if self.alt else ""
        return f'<p:cNvPr id="{self.id}" name={attribute(self.name)}{description}/>'


@record
class PlaceholderKey:
    """A placeholder inherits from its layout's of the same ``index``, and that from the master's of its ``kind``."""

    kind: str
    index: int
    name: str

    @property
    def markup(self) -> str:
        return f'<p:nvPr><p:ph type="{self.kind}" idx="{self.index}"/></p:nvPr>'


def elements(fragment: str) -> list[Any]:
    """Parse a sequence of elements; lxml has no types."""
    return list(parse_xml(f"<p:spTree {NAMESPACES}>{fragment}</p:spTree>"))


def emu(points: float) -> int:
    return round(points * _EMU_PER_POINT)


def hundredths(points: float) -> int:
    """The unit of text sizes and of the space between paragraphs."""
    return round(points * 100)


def attribute(text: str) -> str:
    """Quote the text as an attribute value."""
    return quoteattr(xml_safe(text))


def position(box: Rect, tag: str = "a:xfrm") -> str:
    offset = f'<a:off x="{emu(box.x)}" y="{emu(box.y)}"/>'
    return f'<{tag}>{offset}<a:ext cx="{emu(box.width)}" cy="{emu(box.height)}"/></{tag}>'


def solid_fill(colour: str) -> str:
    return f"<a:solidFill>{colour}</a:solidFill>"


def theme_colour(name: str) -> str:
    return f'<a:schemeClr val="{name}"/>'


def placeholder_shape(label: ShapeLabel, key: PlaceholderKey, properties: str, text_body: str) -> str:
    """Without ``properties``, the placeholder stands where its layout puts it."""
    return (
        f'<p:sp><p:nvSpPr>{label.markup}<p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>{key.markup}</p:nvSpPr>'
        f"<p:spPr>{properties}</p:spPr><p:txBody>{text_body}</p:txBody></p:sp>"
    )


def picture_shape(label: ShapeLabel, relation: str, box: Rect) -> str:
    return (
        f'<p:pic><p:nvPicPr>{label.markup}<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr><p:nvPr/>'
        f'</p:nvPicPr><p:blipFill><a:blip r:embed="{relation}"/><a:stretch><a:fillRect/></a:stretch></p:blipFill>'
        f"<p:spPr>{position(box)}{RECTANGLE}</p:spPr></p:pic>"
    )
