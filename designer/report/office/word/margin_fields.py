"""Replace with text the fields in a template's headers, footers and own pages that refer to what was dropped."""

import re
from collections.abc import Iterator, Mapping, Sequence

from docx.oxml.ns import qn

from designer.base.texts import Message, msg
from designer.report.office.word.markup import Element, elements
from designer.report.office.word.package import margins
from designer.report.office.word.template.bound_controls import value_name

_REFERENCE = re.compile(
    r'(?:^|\{)\s*((?:PAGE|NOTE|STYLE)?REF|DOCPROPERTY|DOCVARIABLE)\s+("[^"]*"|[^\s\\{]+)', re.IGNORECASE
)
_PROPERTY = re.compile(r"\{\s*(?:INFO\s+)?(TITLE|SUBJECT|AUTHOR)\b", re.IGNORECASE)
_REFRESHED = re.compile(
    r"\{\s*(?:FILENAME|TEMPLATE|KEYWORDS|COMMENTS|LASTSAVEDBY|INFO|USER(?:NAME|INITIALS|ADDRESS)|STYLEREF)\b",
    re.IGNORECASE,
)
"""Word fills these again. Until then, they hold what they showed in the template, such as an earlier offer's name."""
_CONTENTS = re.compile(r"\{\s*TOC\b(?!.*\\[ac] )", re.IGNORECASE)
"""A table of contents, but no list of figures or tables."""
_HEADING = re.compile(r"^(?:nadpis |überschrift )?(?=\d$)")
_ERROR = re.compile(r"\s*(?:Error|Chyba|Fehler)[!:]")


def settle_fields(file: Element, values: Mapping[str, str], pages: Sequence[Element] = ()) -> Iterator[Message]:
    """Fill a field that is named after one of the ``values``, freeze the others, and yield the warnings.

    ``pages`` are the template's own, which are not yet in the file.
    """
    bodies = (file.element, *pages)
    roots = [part.element for part in margins(file, pages)]
    used = {style_id for body in bodies for style_id in body.xpath(".//w:pStyle/@w:val | .//w:rStyle/@w:val")}
    styles = {_HEADING.sub("heading ", (it.name or "").casefold()) for it in file.styles if it.style_id in used}
    bookmarks = {name.casefold() for root in (*roots, *pages) for name in root.xpath(".//w:bookmarkStart/@w:name")}

    for root in (*roots, *pages):
        for pieces in list(_fields(root)):
            code = "".join(map(_code, pieces))
            if root in pages and _CONTENTS.match(code):
                yield msg("The Word template has a table of contents, and so has the document. Remove the template's.")
            elif named := _PROPERTY.match(code):
                _replace(pieces, values[named[1].casefold()])
            elif found := _broken_reference(code, styles, bookmarks):
                is_text = found.start() == 0 and found[1].casefold() not in {"pageref", "noteref"}
                value = values.get(value_name(found[2].strip('"'))) if is_text else None
                text = _replace(pieces, value)
                if value is None or not pages:
                    yield _replaced(f"{found[1]} {found[2]}", text)
            elif _REFRESHED.match(code):
                _clear_result(pieces)


def _broken_reference(code: str, styles: set[str], bookmarks: set[str]) -> re.Match[str] | None:
    """Find a reference to a property or variable, or to a style or bookmark other than these."""
    for found in _REFERENCE.finditer(code):
        kind, name = found[1].casefold(), found[2].strip('"').casefold()
        if kind == "styleref":
            is_broken = _HEADING.sub("heading ", name) not in styles
        else:
            is_broken = kind.startswith("doc") or name not in bookmarks
        if is_broken:
            return found
    return None


def _replaced(field: str, text: str) -> Message:
    return msg(
        "The field {field} in the Word template was replaced with the text “{text}”. "
        "Check it before you send the document.",
        field=field,
        text=text,
    )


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


def _clear_result(pieces: list[Element]) -> None:
    for piece in pieces:
        if piece.tag == qn("w:t"):
            piece.text = ""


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
