"""Reduce a Word file to what a template needs of it, and read the text that is left."""

import base64
import io

from docx.oxml.ns import qn

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.model.project_data.authoring import MAX_WORD_BYTES
from designer.report.office.archive import repacked
from designer.report.office.word.markup import Element
from designer.report.office.word.package import from_template

_MARGINS = ("/header", "/footer")
_UNSEEN = ".//w:instrText/text() | .//w:delText/text() | .//@w:instr | .//@w:author | .//@descr | .//@title | .//@alt"


def stored_styles(data: bytes, *, with_headers: bool = True) -> str:
    """Return the file in Base64, without its body, properties, variables and other sections' headers."""
    file: Element = from_template(data)
    section = file.element.body.sectPr
    unwanted = [] if with_headers else section.xpath("./w:headerReference | ./w:footerReference")
    for element in (*unwanted, *file.settings.element.findall(qn("w:docVars"))):
        element.getparent().remove(element)
    for key, relation in list(file.part.rels.items()):
        if relation.reltype.endswith(("/customXml", *_MARGINS)) and key not in section.xpath("./*/@r:id"):
            del file.part.rels[key]
    for key, relation in list(file.part.package.rels.items()):
        if not relation.reltype.endswith("/officeDocument"):
            del file.part.package.rels[key]
    file.save(target := io.BytesIO())
    if len(packed := repacked(target.getvalue())) > MAX_WORD_BYTES:
        most = MAX_WORD_BYTES >> 20
        text = msg("The Word file's header pictures and embedded fonts exceed {most}\u00a0MiB.", most=most)
        raise ReportFailed("template-unreadable", text)
    return base64.b64encode(packed).decode()


def word_texts(data: bytes) -> tuple[str, str]:
    """Return the names of the company's own styles, and the text of the headers and footers, hidden text last."""
    file: Element = from_template(base64.b64decode(stored_styles(data)))
    parts = [relation.target_part for relation in file.part.rels.values() if relation.reltype.endswith(_MARGINS)]
    lines = [
        "".join(piece.text or " " for piece in paragraph.xpath(".//w:t | .//w:r/w:tab | .//w:br"))
        for part in parts
        for paragraph in part.element.xpath(".//w:p")
    ]
    for part in parts:
        lines += part.element.xpath(f"{_UNSEEN} | .//@string | .//@name")
        lines += (link.target_ref for link in part.rels.values() if link.is_external)
    styles = file.styles.element.xpath("./w:style[@w:customStyle]/w:name/@w:val")
    return ", ".join(styles), "\n".join(dict.fromkeys(filter(str.strip, lines)))
