"""The note card and its leader line."""

from itertools import pairwise

from designer.drawing.graphics.geometry import Curve, Point, Rect, distance, polyline, rounded_rectangle, towards
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, area, card, dot, line
from designer.drawing.symbols.card_colours import CARD_INKS, CardInk
from designer.model.colour import CardColour

MOST_LENGTHENING = 2
"""Enlarged text may make a card this many times as high."""
_LEADING = 15.0
_PADDING = 12.0
_FROM_CORNER = 20.0
_STYLE = Style(11)
_PLAIN = CardInk(Role.PANEL, Role.LINE)


def leader(note: Rect, target: Rect, colour: CardColour = CardColour.PLAIN) -> tuple[tuple[Mark, ...], Curve]:
    """Return the marks and curve of the shortest edge-to-edge line from a note to its target."""
    start = _nearest(note, target.centre)
    end = _nearest(target, start)
    start = _nearest(note, end)
    curve = polyline((start, end))
    return (line(curve, _accent(colour), 1.2), dot(end, 2.6, _accent(colour))), curve


def point_on_line(note: Rect, curve: Curve) -> Point:
    """Return the point of a link's line that is nearest to the note, away from the line's ends and corners."""
    candidates = []
    for points in curve.flattened():
        for start, end in pairwise(points):
            margin = min(_FROM_CORNER, distance(start, end) / 2)
            first, last = towards(start, end, margin), towards(end, start, margin)
            is_straight = margin == _FROM_CORNER and (start.x == end.x or start.y == end.y)
            span = Rect(min(first.x, last.x), min(first.y, last.y), abs(last.x - first.x), abs(last.y - first.y))
            point = _nearest(span, note.centre) if is_straight else span.centre
            candidates.append((margin < _FROM_CORNER, distance(point, note.centre), point))
    return min(candidates)[-1]


def _accent(colour: CardColour) -> Role:
    return CARD_INKS[colour].outline if colour in CARD_INKS else Role.PENDING


def _nearest(rect: Rect, to: Point) -> Point:
    """Clamp the point to the rectangle."""
    return Point(min(max(to.x, rect.x), rect.right), min(max(to.y, rect.y), rect.bottom))


def note_height(text: str, width: float, lettering: Lettering) -> float:
    """Return the minimum height at which a note of this width shows its whole text."""
    lines = lettering.block(text, Point(0, 0), _STYLE, room=width - 2 * _PADDING - 2, leading=1)
    count = round(lines[-1].origin.y) + 1 if lines else 1
    return 2 * _PADDING - 4 + count * _LEADING * lettering.weight


def note_card(
    text: str, width: float, height: float, lettering: Lettering, *, colour: CardColour = CardColour.PLAIN
) -> tuple[Mark, ...]:
    """The marks of a note, corner at the origin; what does not fit is cut with an ellipsis."""
    if lettering.is_brief:
        height = min(max(height, note_height(text, width, lettering) + 1), MOST_LENGTHENING * height)
    leading = _LEADING * lettering.weight
    lines = max(1, int((height - 2 * _PADDING + 4) // leading))
    at = Point(_PADDING + 4, _PADDING + 10 * lettering.weight)
    words = lettering.block(text, at, _STYLE, room=width - 2 * _PADDING - 2, leading=leading, lines=lines)
    ink = CARD_INKS.get(colour, _PLAIN)
    return (
        card(Rect(0, 0, width, height), 6, ink.fill, Stroke(ink.outline, 1.0)),
        area(rounded_rectangle(Rect(4, 6, 3, height - 12), 1.5), _accent(colour)),
        *words,
    )
