"""Ask PDFium where the texts and pictures of a page are."""

import ctypes
from collections.abc import Iterator
from typing import Any

import pypdfium2
from pypdfium2 import raw

from designer.base.record import record
from designer.report.stationery.embedding import redrawn
from designer.report.stationery.firm_page import FirmPage, Matrix, PageBox

NUMBER_KEY = b"GeoclusterPiece"
"""The property of marked content by which a caller can recognise a text or picture."""


@record
class Placed:
    """A text, picture or form as it is drawn once. ``number`` is that of the innermost mark with ``NUMBER_KEY``."""

    box: PageBox
    is_picture: bool
    number: int | None


def placed_objects(page: FirmPage) -> list[Placed]:
    """Return each text, picture and form, including those beyond the page's edge."""
    with pypdfium2.PdfDocument(redrawn([page])) as document:
        drawn = document[0]
        handles = [raw.FPDFPage_GetObject(drawn, index) for index in range(raw.FPDFPage_CountObjects(drawn))]
        return list(_walk_objects(handles, ()))


def placed_characters(page: FirmPage) -> list[tuple[str, PageBox]]:
    """Return each letter and digit that can be copied from the page, with its place."""
    characters = []
    with pypdfium2.PdfDocument(redrawn([page])) as document:
        text = document[0].get_textpage()
        for index in range(text.count_chars()):
            code = raw.FPDFText_GetUnicode(text, index)
            if code <= 0x10FFFF and chr(code).isalnum():
                characters.append((chr(code), PageBox.between(text.get_charbox(index))))
    return characters


def _walk_objects(handles: list[Any], matrices: tuple[Matrix, ...]) -> Iterator[Placed]:
    """Walk PDFium's objects. ``matrices`` are those of the forms that hold them, from the innermost."""
    for handle in handles:
        kind = raw.FPDFPageObj_GetType(handle)
        if kind in {raw.FPDF_PAGEOBJ_TEXT, raw.FPDF_PAGEOBJ_IMAGE, raw.FPDF_PAGEOBJ_FORM}:
            sides = [ctypes.c_float() for _ in range(4)]
            raw.FPDFPageObj_GetBounds(handle, *sides)
            box = PageBox.between([side.value for side in sides])
            for outer in matrices:
                box = box.transformed(outer)
            yield Placed(box, kind == raw.FPDF_PAGEOBJ_IMAGE, _number_of(handle))
        if kind == raw.FPDF_PAGEOBJ_FORM:
            matrix = raw.FS_MATRIX()
            raw.FPDFPageObj_GetMatrix(handle, matrix)
            own = (matrix.a, matrix.b, matrix.c, matrix.d, matrix.e, matrix.f)
            count = raw.FPDFFormObj_CountObjects(handle)
            yield from _walk_objects(
                [raw.FPDFFormObj_GetObject(handle, index) for index in range(count)], (own, *matrices)
            )


def _number_of(handle: Any) -> int | None:  # noqa: ANN401 - PDFium has no types
    number = ctypes.c_int()
    for index in reversed(range(raw.FPDFPageObj_CountMarks(handle))):
        if raw.FPDFPageObjMark_GetParamIntValue(raw.FPDFPageObj_GetMark(handle, index), NUMBER_KEY, number):
            return number.value
    return None
