"""The outlines of a TrueType font's letters, for a word that must be seen but not be text.

The table ``glyf`` holds each letter as closed contours of points. A point is on the curve, or is the control point of
a quadratic curve; between two control points lies an implied point on the curve. An accented letter is composed of
other glyphs. See https://learn.microsoft.com/typography/opentype/spec/glyf.
"""

import struct
from io import BytesIO
from itertools import pairwise
from typing import NamedTuple

from reportlab.pdfbase.ttfonts import TTFontFile
from reportlab.pdfgen.pathobject import PDFPathObject

# The flags of a point. Those of y are the flags of x, shifted by one bit.
_ON_CURVE, _X_IS_BYTE, _REPEATS, _X_IS_SAME_OR_POSITIVE = 0x01, 0x02, 0x08, 0x10
# The flags of a component.
_OFFSETS_ARE_WORDS, _MORE_COMPONENTS = 0x01, 0x20
_HEADER = ">h8x"
"""The number of contours, negative for a composed glyph, and the bounding box."""


class _Point(NamedTuple):
    x: float
    y: float
    is_on_curve: bool


def word_outline(font: TTFontFile, word: str, size: float) -> PDFPathObject:
    """Return the word as one path that starts at the origin, without the letters that the font lacks."""
    path, scale, left = PDFPathObject(), size / font.unitsPerEm, 0.0
    for letter in word:
        if (glyph := font.charToGlyph.get(ord(letter))) is None:
            continue
        for contour in _contours(font, glyph):
            _trace(path, [_Point(left + x * scale, y * scale, is_on_curve) for x, y, is_on_curve in contour])
        left += font.charWidths[ord(letter)] * size / 1000
    return path


def _contours(font: TTFontFile, glyph: int) -> list[list[_Point]]:
    start, end = font.glyphPos[glyph : glyph + 2]
    if start == end:  # a space
        return []
    data = BytesIO(font.get_table("glyf")[start:end])
    (count,) = _read(data, _HEADER)
    return _composed_contours(font, data) if count < 0 else _simple_contours(data, count)


def _simple_contours(data: BytesIO, count: int) -> list[list[_Point]]:
    ends = [last + 1 for last in _read(data, f">{count}H")]
    (hinting_length,) = _read(data, ">H")
    data.read(hinting_length)
    flags: list[int] = []
    while len(flags) < ends[-1]:
        (flag,) = _read(data, "B")
        repetitions = _read(data, "B")[0] if flag & _REPEATS else 0
        flags += [flag] * (1 + repetitions)
    xs = _coordinates(data, flags)
    ys = _coordinates(data, [flag >> 1 for flag in flags])
    points = [_Point(x, y, bool(flag & _ON_CURVE)) for x, y, flag in zip(xs, ys, flags, strict=True)]
    return [points[start:end] for start, end in pairwise((0, *ends))]


def _coordinates(data: BytesIO, flags: list[int]) -> list[int]:
    """Each coordinate is stored as its distance from the one before."""
    coordinates, position = [], 0
    for flag in flags:
        if flag & _X_IS_BYTE:
            (distance,) = _read(data, "B")
            position += distance if flag & _X_IS_SAME_OR_POSITIVE else -distance
        elif not flag & _X_IS_SAME_OR_POSITIVE:
            position += _read(data, ">h")[0]
        coordinates.append(position)
    return coordinates


def _composed_contours(font: TTFontFile, data: BytesIO) -> list[list[_Point]]:
    """The bundled fonts only shift the parts of their accented capitals, so scaled parts are not read."""
    contours, flags = [], _MORE_COMPONENTS
    while flags & _MORE_COMPONENTS:
        flags, glyph = _read(data, ">HH")
        right, up = _read(data, ">hh" if flags & _OFFSETS_ARE_WORDS else "bb")
        for contour in _contours(font, glyph):
            shifted = [_Point(x + right, y + up, is_on_curve) for x, y, is_on_curve in contour]
            contours.append(shifted)
    return contours


def _read(data: BytesIO, layout: str) -> tuple[int, ...]:
    return struct.unpack(layout, data.read(struct.calcsize(layout)))


def _trace(path: PDFPathObject, contour: list[_Point]) -> None:
    # Add the implied points, and begin and end on the curve.
    points = []
    for point, following in pairwise((*contour, contour[0])):
        points.append(point)
        if not point.is_on_curve and not following.is_on_curve:
            points.append(_Point((point.x + following.x) / 2, (point.y + following.y) / 2, is_on_curve=True))
    first = 0 if points[0].is_on_curve else 1
    points = points[first:] + points[: first + 1]

    path.moveTo(points[0].x, points[0].y)
    for at in range(1, len(points)):
        before, point = points[at - 1], points[at]
        if not point.is_on_curve:
            # PDF has only cubic curves. Their control points lie two thirds of the way to the quadratic one.
            after = points[at + 1]
            path.curveTo(*_towards(before, point), *_towards(after, point), after.x, after.y)
        elif before.is_on_curve:
            path.lineTo(point.x, point.y)
    path.close()


def _towards(end: _Point, control: _Point) -> tuple[float, float]:
    return (end.x + 2 * control.x) / 3, (end.y + 2 * control.y) / 3
