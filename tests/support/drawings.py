"""Drawings as draw.io and Visio write them, small and in parts."""

import base64
import io
import zipfile
import zlib
from html import escape
from urllib.parse import quote

from designer.importing.parsing.contents import Contents

_CONTENT = "http://schemas.microsoft.com/office/visio/2012/main"
_LINKS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


def vertex(cell_id, label="", box=(0, 0, 80, 40), *, parent="1", style="rounded=0;whiteSpace=wrap;html=1;", **more):
    """A shape of draw.io; ``label`` is HTML."""
    x, y, width, height = box
    extra = "".join(f' {name}="{value}"' for name, value in more.items())
    return (
        f'<mxCell id="{cell_id}" value="{escape(label)}" style="{style}" parent="{parent}" vertex="1"{extra}>'
        f'<mxGeometry x="{x}" y="{y}" width="{width}" height="{height}" as="geometry" /></mxCell>'
    )


def edge(cell_id, source=None, target=None, label="", *, start=None, end=None):
    """A line of draw.io; ``start`` and ``end`` are where loose ends lie."""
    ends = "".join(
        f' {name}="{value}"' for name, value in (("source", source), ("target", target)) if value is not None
    )
    points = "".join(
        f'<mxPoint x="{point[0]}" y="{point[1]}" as="{name}" />'
        for name, point in (("sourcePoint", start), ("targetPoint", end))
        if point is not None
    )
    return (
        f'<mxCell id="{cell_id}" value="{escape(label)}" style="endArrow=none;html=1;" parent="1" edge="1"{ends}>'
        f'<mxGeometry relative="1" as="geometry">{points}</mxGeometry></mxCell>'
    )


def model(*cells):
    """A page's model with its two first cells."""
    return f'<mxGraphModel><root><mxCell id="0" /><mxCell id="1" parent="0" />{"".join(cells)}</root></mxGraphModel>'


def packed(text):
    """A page as draw.io packs it: percent signs, deflated, in Base64."""
    packer = zlib.compressobj(9, zlib.DEFLATED, -15)
    return base64.b64encode(packer.compress(quote(text, safe="~()*!.'").encode()) + packer.flush()).decode()


def drawio(*pages):
    """A draw.io file; a page is a name with its content."""
    inner = "".join(f'<diagram name="{name}" id="{name}">{content}</diagram>' for name, content in pages)
    return Contents("plan.drawio", f'<mxfile host="app.diagrams.net">{inner}</mxfile>'.encode())


def visio(shapes, connects="", masters=()):
    """A Visio file with one page, 11 inches high; a master is its name with its shape."""
    parts = {"[Content_Types].xml": "<Types/>", "visio/document.xml": f'<VisioDocument xmlns="{_CONTENT}"/>'}
    parts |= _listed("pages", "Page", [("Plan", f"<Shapes>{shapes}</Shapes><Connects>{connects}</Connects>")])
    parts |= _listed("masters", "Master", [(name, f"<Shapes>{shape}</Shapes>") for name, shape in masters])
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for path, text in parts.items():
            archive.writestr(path, text)
    return Contents("plan.vsdx", target.getvalue())


def _listed(what, tag, entries):
    links = "".join(f'<Relationship Id="rId{n}" Target="{tag.lower()}{n}.xml"/>' for n, _ in enumerate(entries, 1))
    index = "".join(
        f'<{tag} ID="{n}" NameU="{name}"><PageSheet><Cell N="PageHeight" V="11"/></PageSheet>'
        f'<Rel r:id="rId{n}"/></{tag}>'
        for n, (name, _) in enumerate(entries, 1)
    )
    contents = {
        f"visio/{what}/{tag.lower()}{n}.xml": f'<{tag}Contents xmlns="{_CONTENT}">{content}</{tag}Contents>'
        for n, (_, content) in enumerate(entries, 1)
    }
    return contents | {
        f"visio/{what}/{what}.xml": f'<{tag}s xmlns="{_CONTENT}" xmlns:r="{_LINKS}">{index}</{tag}s>',
        f"visio/{what}/_rels/{what}.xml.rels": f"<Relationships>{links}</Relationships>",
    }
