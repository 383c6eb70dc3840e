"""Drawing primitives: paths, text and groups, the only marks that rendering backends must support.

Conventions: units and dash lengths in points, y down, butt caps, miter joins, non-zero winding. Colours are roles
resolved by a palette, so geometry does not depend on the theme.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache

from msgspec import Struct

from designer.drawing.graphics.geometry import (
    IDENTITY,
    Curve,
    Point,
    Rect,
    Transform,
    around,
    circle,
    rounded_rectangle,
)
from designer.drawing.graphics.ink import Face, Role, Stroke


class Path(Struct, frozen=True):
    """A line or an area. Filled first, then stroked over."""

    curve: Curve
    fill: Role | None = None
    stroke: Stroke | None = None


class Cut(Struct, frozen=True):
    """What an elided text stands for, and the width of its room; see ``whole_names``.

    ``alignment`` is 0 for the left, 0.5 for the middle and 1 for the right. Of several lines, the first has the whole
    wording and the ``depth`` down to the last baseline, and the others have no wording.
    """

    whole: str
    room: float
    alignment: float = 0.0
    depth: float = 0.0


class Text(Struct, frozen=True):
    """One line of text, positioned by the left end of its baseline.

    It is already anchored, wrapped and elided. ``width`` is the measured advance, so backends never measure text.
    """

    origin: Point
    text: str
    width: float
    size: float
    face: Face = Face.REGULAR
    role: Role = Role.TEXT
    cut: Cut | None = None
    shrunk_from: str = ""
    """The whole wording, if this is a line of a text that was made smaller to fit its room."""


class Group(Struct, frozen=True):
    """Marks under a transform. Opacity multiplies into each mark, it does not flatten the group first."""

    marks: tuple[Mark, ...]
    transform: Transform = IDENTITY
    opacity: float = 1.0


Mark = Path | Text | Group

_CACHE_SIZE = 8192
"""Cache size; an edit leaves nearly all curves of a large diagram unchanged."""

ASCENT = 0.78
DESCENT = 0.22
CAP_HEIGHT = 0.698
"""Metrics of the bundled font family, as fractions of the font size."""


def area(curve: Curve, fill: Role) -> Path:
    """A filled area without outline."""
    return Path(curve, fill)


def line(curve: Curve, role: Role, width: float = 1.0, dash: tuple[float, ...] = ()) -> Path:
    """A line without fill."""
    return Path(curve, None, Stroke(role, width, dash))


def card(rect: Rect, radius: float, fill: Role, stroke: Stroke) -> Path:
    """A rounded box with an outline."""
    return Path(rounded_rectangle(rect, radius), fill, stroke)


def dot(centre: Point, radius: float, role: Role) -> Path:
    """A filled circle."""
    return Path(circle(centre, radius), role)


def text_bounds(text: Text) -> Rect:
    """Return the text's bounding box from ascent to descent."""
    top = text.origin.y - text.size * ASCENT
    return Rect(text.origin.x, top, text.width, text.size * (ASCENT + DESCENT))


def bounds_of(marks: Iterable[Mark]) -> Rect:
    """Return the bounding box of the marks, including half the stroke widths."""
    return around(_bounds(mark) for mark in marks)


def texts_of(marks: Iterable[Mark]) -> Iterator[tuple[Text, Transform]]:
    """Every text with the transform it is drawn under, in drawing order."""
    return ((mark, transform) for mark, transform in flattened(marks) if isinstance(mark, Text))


def first_stroke(marks: Iterable[Mark]) -> Stroke | None:
    strokes = (mark.stroke for mark, _ in flattened(marks) if isinstance(mark, Path))
    return next(filter(None, strokes), None)


def flattened(marks: Iterable[Mark], transform: Transform = IDENTITY) -> Iterator[tuple[Path | Text, Transform]]:
    """Every path and text with the transform it is drawn under, in drawing order."""
    for mark in marks:
        if isinstance(mark, Group):
            yield from flattened(mark.marks, transform.after(mark.transform))
        else:
            yield mark, transform


def _bounds(mark: Mark) -> Rect:
    match mark:
        case Path():
            return _curve_bounds(mark.curve, mark.stroke.width / 2 if mark.stroke else 0.0)
        case Text():
            return text_bounds(mark)
        case Group():
            return mark.transform.apply_to_rect(bounds_of(mark.marks))


@lru_cache(maxsize=_CACHE_SIZE)
def _curve_bounds(curve: Curve, margin: float) -> Rect:
    return curve.bounds().grown(margin)
