"""Remove the texts and pictures that are beyond a page's edge, such as the slug line of a print-ready letterhead.

No viewer shows them, but a reader could copy them. To find them without measuring fonts, the instructions are divided
into numbered *pieces*, and PDFium says where each is drawn. A piece is a picture, a form, or the strings from one
positioning of the text to the next: each of those begins where the last one ended, so they are only removed together.
"""

import zlib
from collections.abc import Callable

from designer.base.record import evolve
from designer.report.stationery.firm_page import FirmPage, PageBox, PdfObject, PdfValue
from designer.report.stationery.instructions import Operation, names_in, operations, unescaped
from designer.report.stationery.placed import NUMBER_KEY, placed_objects

_SHOWING = frozenset({b"Tj", b"TJ", b"'", b'"', b"Do", b"ID"})
_POSITIONING = frozenset({b"BT", b"ET", b"Td", b"TD", b"Tm", b"T*", b"'", b'"', b"Do", b"ID"})
_Edit = Callable[[int, Operation, bytes], bytes]
"""Takes the number of a piece, one of its operations and the text of that, and returns the new text."""


def without_cropped_content(page: FirmPage) -> FirmPage:
    """Return the page without the pieces that are nowhere inside it. One that crosses the edge stays whole."""
    paper = PageBox(0, 0, page.width, page.height)
    if all(placed.box.touches(paper) for placed in placed_objects(page)):
        return page

    pieces = placed_objects(evolve(page, form=_Editor(_numbered).edited(page.form)))
    cropped = {piece.number for piece in pieces} - {piece.number for piece in pieces if piece.box.touches(paper)}

    def emptied_if_cropped(number: int, operation: Operation, text: bytes) -> bytes:
        return _emptied(operation) if number in cropped else text

    return evolve(page, form=_Editor(emptied_if_cropped).edited(page.form))


def _numbered(number: int, _operation: Operation, text: bytes) -> bytes:
    """Wrap an operation in marked content that carries its piece's number, which PDFium reports back."""
    return b"\n/Span << /%b %d >> BDC %b EMC\n" % (NUMBER_KEY, number, text)


def _emptied(operation: Operation) -> bytes:
    """Return a replacement for the operation that shows nothing. The two quote operators still begin a new line."""
    if operation.operator == b"'":
        return b" T* "
    if operation.operator == b'"':
        return b' %b () " ' % b" ".join(operation.operands[:2])
    return b" "


class _Editor:
    """Edits the pieces of a form and of those that it draws. Every editor gives a form's pieces the same numbers."""

    def __init__(self, edit: _Edit) -> None:
        self._edit = edit
        self._number = 0
        self._edited: dict[PdfObject, PdfObject] = {}

    def edited(self, form: PdfObject) -> PdfObject:
        """Return the form with each piece edited. An unchanged form is returned itself, so pages go on sharing it."""
        if form.instructions is None:
            return form
        if form not in self._edited:
            self._edited[form] = self._edited_form(form, form.instructions)
        return self._edited[form]

    def _edited_form(self, form: PdfObject, before: bytes) -> PdfObject:
        entries = dict(_as_dictionary(form.value))
        resources = _as_dictionary(entries[b"/Resources"])
        objects = _as_dictionary(resources.get(b"/XObject", {}))
        instructions = self._edited_instructions(before)
        edited_objects: dict[bytes, PdfValue] = {
            name: self.edited(drawn) if isinstance(drawn, PdfObject) else drawn for name, drawn in objects.items()
        }
        if instructions == before and edited_objects == objects:
            return form

        used_names = names_in(instructions)
        used_objects = {name: drawn for name, drawn in edited_objects.items() if unescaped(name) in used_names}
        entries[b"/Resources"] = resources | {b"/XObject": used_objects}
        entries[b"/Filter"] = b"/FlateDecode"
        entries.pop(b"/DecodeParms", None)
        return PdfObject(entries, zlib.compress(instructions), instructions)

    def _edited_instructions(self, instructions: bytes) -> bytes:
        parts = []
        copied_to = 0
        self._number += 1
        for operation in operations(instructions):
            if operation.operator in _POSITIONING:
                self._number += 1
            if operation.operator in _SHOWING:
                text = instructions[operation.start : operation.end]
                parts += [instructions[copied_to : operation.start], self._edit(self._number, operation, text)]
                copied_to = operation.end
        return b"".join((*parts, instructions[copied_to:]))


def _as_dictionary(value: PdfValue) -> dict[bytes, PdfValue]:
    assert isinstance(value, dict)
    return value
