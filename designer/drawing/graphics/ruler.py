"""Text metrics, eliding, wrapping and font subsetting with the bundled fonts, for canvas, document and images.

reportlab reads the widths and makes the subsets. Kerning and ligatures are ignored because no
backend draws them.
"""

import io
import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import filterfalse
from math import fsum
from typing import Protocol

from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfbase.ttfonts import TTFontFile
lazy from fontTools.ttLib import TTFont
lazy from fontTools.ttLib.tables._c_m_a_p import CmapSubtable

from designer.assets.loader import resource_bytes
from designer.drawing.graphics.ink import Face

ELLIPSIS = "\u2026"
SUBSTITUTE = "?"
"""Drawn in place of a missing glyph, which would otherwise vanish or appear as a box."""

_WORD_PIECES = (r".+?(?:–|$)", r".+?(?:[-_./\u00a0]|$)", r".")
"""Where a word breaks, the best first: in the middle of a range, after a separator, anywhere."""

_UNITS = 1000.0
_LAST_CODE = 0xFFFF


class TextRuler(Protocol):
    """Widths of text, and which characters a face cannot show."""

    def width(self, text: str, size: float, face: Face = Face.REGULAR) -> float:
        """The advance of the text in points."""

    def missing(self, text: str, face: Face = Face.REGULAR) -> tuple[str, ...]:
        """The characters of the text that the face has no glyph for, each once, in order of appearance."""


@dataclass(frozen=True)
class BundledRuler:
    """Measures with the bundled font files; two instances always agree."""

    def width(self, text: str, size: float, face: Face = Face.REGULAR) -> float:
        """The advance of the text in points, every substitute included."""
        return _advance(text, face) * size / _UNITS

    def missing(self, text: str, face: Face = Face.REGULAR) -> tuple[str, ...]:
        """The characters of the text that the face has no glyph for, each once, in order of appearance."""
        advances = _advances(face)
        return tuple(map(chr, dict.fromkeys(filterfalse(advances.__contains__, map(ord, text)))))


def arial_width(text: str, face: Face, *, is_bold: bool) -> float:
    """The advance of the text in ems if it is set in Arial, whose widths are those of Helvetica.

    reportlab has these for Western European letters. An accent adds nothing, and other scripts count as in ``face``.
    """
    font = "Helvetica-Bold" if is_bold else "Helvetica"
    width = 0.0
    for character in text:
        letter = unicodedata.normalize("NFD", character)[0]
        is_western = bool(letter.encode("cp1252", "ignore"))
        width += stringWidth(letter, font, 1.0) if is_western else _advance(character, face) / _UNITS
    return width


def font_bytes(face: Face) -> bytes:
    """The TrueType file of a face: the same bytes for Qt, PDF and SVG."""
    return resource_bytes(f"fonts/{face.value}.ttf")


def font_subset(face: Face, characters: frozenset[str]) -> bytes:
    """Return a deterministic TrueType subset for embedding; characters that the face lacks are skipped."""
    known = _advances(face)
    codes = sorted(code for code in (ord(character) for character in characters) if code in known)
    subset = TTFontFile(io.BytesIO(font_bytes(face))).makeSubset(codes)
    font = TTFont(io.BytesIO(subset), recalcBBoxes=False, recalcTimestamp=False)

    # reportlab numbers the characters from zero, which works only in a PDF. A browser needs Windows' Unicode table.
    glyph_names = font["cmap"].tables[0].cmap
    table = CmapSubtable.newSubtable(4)
    table.platformID, table.platEncID, table.language = 3, 1, 0
    table.cmap = {code: glyph_names[number] for number, code in enumerate(codes)}
    font["cmap"].tables = [table]

    file = io.BytesIO()
    font.save(file)
    return file.getvalue()


def printable(ruler: TextRuler, text: str, face: Face = Face.REGULAR) -> str:
    """The text on one line with every character the face lacks replaced by :data:`SUBSTITUTE`."""
    line = text.replace("\n", " ")
    missing = ruler.missing(line, face)
    return "".join(SUBSTITUTE if character in missing else character for character in line) if missing else line


def elided(
    ruler: TextRuler, text: str, width: float, *, size: float, face: Face = Face.REGULAR, is_name: bool = False
) -> str:
    """Elide the text on the right, or a name in the middle, to fit ``width``; empty if not even the ellipsis fits."""
    if ruler.width(text, size, face) <= width:
        return text

    def cut(kept: int) -> str:
        tail = _tail_length(text, kept) if is_name else 0
        return text[: kept - tail].rstrip() + ELLIPSIS + text[len(text) - tail :].lstrip()

    low, high = 0, len(text)
    while low < high:
        middle = (low + high + 1) // 2
        if ruler.width(cut(middle), size, face) <= width:
            low = middle
        else:
            high = middle - 1
    return cut(low) if ruler.width(cut(low), size, face) <= width else ""


def _tail_length(name: str, kept: int) -> int:
    """Names differ at either end or in their last number, so keep half, or enough to show that number."""
    numbered = len(match[0]) if (match := re.search(r"\d+\D*$", name)) else 0
    return max((kept + 1) // 2, numbered if numbered < kept - 1 else 0)


def wrapped(
    ruler: TextRuler, text: str, width: float, *, size: float, face: Face = Face.REGULAR, lines: int | None = None
) -> tuple[str, ...]:
    """Word-wrap the text to ``width``, eliding the last of at most ``lines`` lines.

    Newlines and no-break spaces are respected. A word wider than a line is elided too, but without ``lines`` nothing
    is cut, and the word is broken.
    """

    def fits(line: str) -> bool:
        return ruler.width(line, size, face) <= width

    rows = [part for paragraph in text.split("\n") for part in _wrap_paragraph(paragraph, fits)]
    if lines is None:
        return tuple(part for row in rows for part in _break_word(row, fits, _WORD_PIECES))
    if len(rows) > lines:
        rest = " ".join(rows[lines - 1 :])
        rows = [*rows[: lines - 1], rest + ELLIPSIS if fits(rest) else rest]
    return tuple(elided(ruler, part, width, size=size, face=face) for part in rows)


def filled(ruler: TextRuler, text: str, width: float, *, size: float, face: Face = Face.REGULAR) -> tuple[str, ...]:
    """Break the text into the fewest lines, even in the middle of a word."""
    rows = _break_word(text, lambda line: ruler.width(line, size, face) <= width, _WORD_PIECES[-1:])
    return tuple(row.strip() for row in rows)


def unbroken_width(ruler: TextRuler, text: str, size: float, face: Face = Face.REGULAR) -> float:
    """Return the least width at which :func:`wrapped` breaks the text only at spaces and separators."""
    pieces = (piece for word in text.split(" ") for piece in re.findall(_WORD_PIECES[1], word))
    return max((ruler.width(piece, size, face) for piece in pieces), default=0.0)


def _wrap_paragraph(text: str, fits: Callable[[str], bool]) -> list[str]:
    lines = [""]
    for word in text.split(" "):
        longer = f"{lines[-1]} {word}" if lines[-1] else word
        if lines[-1] and not fits(longer):
            lines.append(word)
        else:
            lines[-1] = longer
    return lines


def _break_word(word: str, fits: Callable[[str], bool], patterns: tuple[str, ...]) -> list[str]:
    if fits(word) or not word or not patterns:
        return [word]
    lines = [""]
    for piece in re.findall(patterns[0], word):
        if lines[-1] and not fits(lines[-1] + piece):
            lines.append("")
        lines[-1] += piece
    return [part for line in lines for part in _break_word(line, fits, patterns[1:])]


def advance_widths(font: bytes) -> dict[int, float]:
    """Return the advance width of every character in a TrueType font, in thousandths of an em."""
    table = TTFontFile(io.BytesIO(font))
    return {code: table.charWidths[code] for code in table.charToGlyph if code != _LAST_CODE}


@cache
def _advances(face: Face) -> dict[int, float]:
    return advance_widths(font_bytes(face))


@lru_cache(maxsize=16384)
def _advance(text: str, face: Face) -> float:
    advances = _advances(face)
    substitute = advances[ord(SUBSTITUTE)]
    return fsum(advances.get(ord(character), substitute) for character in text)
