"""The window's former visual diff of two variants: a frame and a sign on each added, removed or changed element.

A missing element is drawn as an empty named frame at its old position, or below the diagram if that is occupied.
"""

from collections.abc import Mapping, Sequence
from enum import StrEnum

from designer.base.record import record
from designer.base.texts import msg
from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    Rect,
    circle,
    joined,
    polyline,
    rectangle,
    rounded_rectangle,
)
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path, bounds_of
from designer.drawing.graphics.scene import BADGE_Z, FLOW_Z, SYMBOL_Z, Scene, SceneItem

_RADIUS = 13.0
_ARM = 7.5
_OUT = 4.0
_GAP, _HIGH = 24.0, 44.0
_NAME = Style(14.0, Face.SEMIBOLD, Role.DIM)
_LARGE = 60.0
"""Minimum width of an element that gets a sign at its corner."""


class Sign(StrEnum):
    """The type of difference; the value is the sign drawn."""

    ADDED = "+"
    REMOVED = "−"
    ALTERED = "≠"


_LOOKS = {
    Sign.ADDED: Stroke(Role.ONLINE, 3.0),
    Sign.REMOVED: Stroke(Role.FAILED, 3.0, (2.0, 4.0)),
    Sign.ALTERED: Stroke(Role.REPLICATION, 3.0, (7.0, 4.0)),
}


_HINTS = {
    Sign.ADDED: msg("Only in one of the two"),
    Sign.REMOVED: msg("Missing from the other"),
    Sign.ALTERED: msg("Properties differ"),
}


@record
class Missing:
    """An element that exists only in the other version of the variant, with its position there."""

    element: str
    name: str
    place: Rect


def marked_differences(
    lettering: Lettering,
    scene: Scene,
    signs: Mapping[str, Sign],
    chosen: str = "",
    *,
    missing: Sequence[Missing] = (),
) -> Scene:
    """Overlay the signs on the diagram; the chosen element gets a bolder frame. Unknown ids are ignored.

    A link is overdrawn in the sign's style, with the sign beside its label if it has one.
    """
    items = []
    for element, sign in signs.items():
        drawn = scene.items_of(element)
        line = next((item for item in drawn if item.is_line), None)
        symbol = next((item for item in drawn if not item.is_line), None)
        if line is not None:
            items.append(_marked_line(line, symbol, sign, is_chosen=element == chosen))
        elif symbol is not None:
            items.append(_marked(symbol, sign, is_chosen=element == chosen))
    return scene.with_items([*items, *_empty_frames(lettering, scene, missing, chosen)])


def missing_from(before: Scene, names: Mapping[str, str]) -> tuple[Missing, ...]:
    """Look up the named elements' positions in the earlier scene, skipping links and elements not drawn."""
    missing = []
    for element, name in names.items():
        symbol = before.symbol_of(element)
        if symbol is not None and not symbol.is_line:
            missing.append(Missing(element, name, symbol.bounds))
    return tuple(missing)


def _empty_frames(lettering: Lettering, scene: Scene, missing: Sequence[Missing], chosen: str) -> list[SceneItem]:
    taken = [item.bounds for item in scene.items if item.z == SYMBOL_Z]
    left, top = scene.bounds.x, scene.bounds.bottom + _GAP
    items = []
    for absent in missing:
        place = absent.place
        if any(place.overlaps(other) for other in taken):
            place = Rect(left, top, max(_LARGE, lettering.width(absent.name, _NAME) + 2 * _GAP), _HIGH)
            left = place.right + _GAP
        taken.append(place)
        items.append(_empty_frame(lettering, absent, place, is_chosen=absent.element == chosen))
    return items


def _empty_frame(lettering: Lettering, absent: Missing, frame: Rect, *, is_chosen: bool) -> SceneItem:
    stroke = _stroke(Sign.REMOVED, is_chosen=is_chosen)
    middle = baseline(frame.centre.y, _NAME.size)
    marks: list[Mark] = [
        Path(rounded_rectangle(frame, 8.0), Role.PANEL, stroke),
        lettering.line(absent.name, Point(frame.centre.x, middle), _NAME, anchor="middle"),
        *_badge(frame, Sign.REMOVED),
    ]
    return SceneItem(
        f"missing:{absent.element}",
        absent.element,
        BADGE_Z,
        tuple(marks),
        rectangle(frame),
        bounds_of(marks),
        hint=msg("No longer present"),
        title=absent.name,
    )


def _marked(symbol: SceneItem, sign: Sign, *, is_chosen: bool) -> SceneItem:
    stroke = _stroke(sign, is_chosen=is_chosen)
    frame = symbol.bounds.grown(_OUT)
    marks: list[Mark] = [Path(rounded_rectangle(frame, 8.0), None, stroke), *_badge(frame, sign)]
    bounds = bounds_of(marks)
    return SceneItem(
        f"difference:{symbol.key}",
        symbol.element_id,
        BADGE_Z,
        tuple(marks),
        rectangle(frame),
        bounds,
        hint=_HINTS[sign],
    )


def _marked_line(line: SceneItem, label: SceneItem | None, sign: Sign, *, is_chosen: bool) -> SceneItem:
    """Redraw the link in the sign's dash pattern, wide enough to show over a line of the same colour."""
    usual = _LOOKS[sign]
    stroke = Stroke(usual.role, (3 if is_chosen else 2) * usual.width, usual.dash)
    paths = [mark for mark in line.marks if isinstance(mark, Path) and mark.fill is None]
    marks: list[Mark] = [Path(path.curve, None, stroke) for path in paths]
    if label is not None:
        marks += _sign_at(Point(label.bounds.x - _RADIUS, label.bounds.centre.y), sign)
    return SceneItem(
        f"difference:{line.key}",
        line.element_id,
        FLOW_Z,
        tuple(marks),
        line.outline,
        bounds_of(marks),
        is_line=True,
        hint=_HINTS[sign],
    )


def _stroke(sign: Sign, *, is_chosen: bool) -> Stroke:
    usual = _LOOKS[sign]
    return Stroke(usual.role, 2 * usual.width, usual.dash) if is_chosen else usual


def _badge(frame: Rect, sign: Sign) -> list[Mark]:
    if frame.width < _LARGE:
        return []
    return _sign_at(Point(frame.x, frame.y), sign)


def _sign_at(centre: Point, sign: Sign) -> list[Mark]:
    sign_mark = Path(_sign_curve(sign, centre), None, Stroke(Role.ON_SOLID, 3.2))
    return [Path(circle(centre, _RADIUS), _LOOKS[sign].role), sign_mark]


def _sign_curve(sign: Sign, centre: Point) -> Curve:
    """Draw the sign as strokes, because text is omitted when zoomed out."""
    x, y = centre
    across = polyline((Point(x - _ARM, y), Point(x + _ARM, y)))
    if sign is Sign.REMOVED:
        return across
    if sign is Sign.ADDED:
        return joined((across, polyline((Point(x, y - _ARM), Point(x, y + _ARM)))))
    apart = 3.2
    upper, lower = (polyline((Point(x - _ARM, y + up), Point(x + _ARM, y + up))) for up in (-apart, apart))
    slash = polyline((Point(x - _ARM * 0.5, y + _ARM), Point(x + _ARM * 0.5, y - _ARM)))
    return joined((upper, lower, slash))
