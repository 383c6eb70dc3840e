"""Replace with text the fields in a template's headers and footers that refer to what was dropped with its body."""

import re
from collections.abc import Iterator, Mapping

from docx.oxml.ns import qn

from designer.base.texts import Message, msg
from designer.report.office.word.markup import Element, elements

_REFERENCE = re.compile(
    r'(?:^|\{)\s*((?:PAGE|NOTE|STYLE)?REF|DOCPROPERTY|DOCVARIABLE)\s+("[^"]*"|[^\s\\{]+)', re.IGNORECASE
)
_HEADING = re.compile(r"^(?:nadpis |überschrift )?(?=\d$)")
_AFFIXES = re.compile(r"^(?:cover|document|doc)|name$|[\W_]")
_ERROR = re.compile(r"\s*(?:Error|Chyba|Fehler)[!:]")


def settle_fields(file: Element, values: Mapping[str, str]) -> Iterator[Message]:
    """Fill a field that is named after one of the ``values``, freeze the others, and yield a warning for each."""
    keys = file.element.xpath(".//w:headerReference/@r:id | .//w:footerReference/@r:id")
    margins = [part.element for key, part in file.part.related_parts.items() if key in keys]
    used = set(file.element.xpath(".//w:pStyle/@w:val | .//w:rStyle/@w:val"))
    styles = {_HEADING.sub("heading ", (it.name or "").casefold()) for it in file.styles if it.style_id in used}
    bookmarks = {name.casefold() for margin in margins for name in margin.xpath(".//w:bookmarkStart/@w:name")}

    def is_broken(kind: str, name: str) -> bool:
        if kind == "styleref":
            return _HEADING.sub("heading ", name) not in styles
        return kind.startswith("doc") or name not in bookmarks

    for pieces in [pieces for margin in margins for pieces in _fields(margin)]:
        code = "".join(map(_code, pieces))
        for found in _REFERENCE.finditer(code):
            kind, name = found[1].casefold(), found[2].strip('"').casefold()
            if is_broken(kind, name):
                is_text = found.start() == 0 and kind not in {"pageref", "noteref"}
                text = _replace(pieces, values.get(_AFFIXES.sub("", name)) if is_text else None)
                yield msg(
                    "The field {field} in the Word template's header or footer was replaced with the text “{text}”. "
                    "Check it before you send the document.",
                    field=f"{found[1]} {found[2]}",
                    text=text,
                )
                break


def _fields(margin: Element) -> Iterator[list[Element]]:
    """Yield the marks, instructions and texts of each outermost field."""
    depth, pieces = 0, []
    for piece in margin.xpath("(.//w:fldSimple | .//w:fldChar | .//w:instrText | .//w:t)[not(ancestor::w:fldSimple)]"):
        step = {"begin": 1, "end": -1}.get(piece.get(qn("w:fldCharType")), 0)
        pieces += piece.iter(*map(qn, ("w:fldSimple", "w:fldChar", "w:instrText", "w:t")))
        if not (depth := max(0, depth + step)):
            yield pieces
            pieces = []


def _code(piece: Element) -> str:
    """A piece's part of the instruction, with a brace for each mark."""
    if piece.tag == qn("w:instrText"):
        return piece.text or ""
    return "" if piece.tag == qn("w:t") else f"{{{piece.get(qn('w:instr'), '')}"


def _replace(pieces: list[Element], value: str | None) -> str:
    """Leave the value, or else the last result, in the result's formatting; return that text."""
    texts = [piece for piece in pieces if piece.tag == qn("w:t")]
    last = "".join(text.text or "" for text in texts)
    if value is not None or _ERROR.match(last):
        last, new = value or "", elements('<w:r><w:t xml:space="preserve"/></w:r>')[0]
        new[0].text, place = last, (texts or pieces)[0]
        place.addprevious(new if place.tag == qn("w:fldSimple") else new[0])
        texts = []
    for piece in (piece for piece in pieces if piece not in texts):
        for child in list(piece) if piece.tag == qn("w:fldSimple") else ():
            piece.addprevious(child)
        piece.getparent().remove(piece)
    return last
