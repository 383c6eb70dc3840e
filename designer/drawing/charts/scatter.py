"""Scatter plot with a Pareto front: optimal points are filled and joined by a line, dominated ones are rings."""

from collections.abc import Sequence
from itertools import pairwise

from msgspec import Struct

from designer.base.texts import Message
from designer.drawing.charts.axis import Axis
from designer.drawing.charts.bars import tick_text
from designer.drawing.graphics.geometry import Point, Rect, circle, polyline, rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, Path, line
from designer.drawing.graphics.scene import BADGE_Z, LABEL_Z, SITE_Z, SYMBOL_Z, Scene, SceneItem, boxed, ordered

_TICK = Style(10.0, role=Role.FAINT)
_TITLE = Style(10.5, role=Role.DIM)
_NAME = Style(11.0, Face.SEMIBOLD)
_LEFT, _TOP, _BOTTOM, _RIGHT = 52.0, 22.0, 40.0, 24.0
_FRONT, _RING, _CHOSEN, _OWN = 5.5, 2.8, 9.0, 4.5
_LINE_Z = 15


class Dot(Struct, frozen=True):
    """A point. Those on the Pareto front (``in_front``) and the project's own variants (``is_own``) are labelled.

    ``hint`` is the tooltip.
    """

    key: str
    x: float
    y: float
    name: str
    hint: Message | str
    in_front: bool = False
    is_chosen: bool = False
    is_own: bool = False


class PlotAxes(Struct, frozen=True):
    """The two axes and their titles."""

    across: Axis
    up: Axis
    across_title: Message | str
    up_title: Message | str


def scatter(lettering: Lettering, dots: Sequence[Dot], field: PlotAxes, width: float, height: float) -> Scene:  # noqa: PLR0917 - a size is two numbers
    """Draw the plot at this size, with y increasing upwards."""
    frame = Rect(_LEFT, _TOP, max(60.0, width - _LEFT - _RIGHT), max(40.0, height - _TOP - _BOTTOM))
    placed = [(dot, _place(dot, field, frame)) for dot in dots]
    front = sorted(((dot, at) for dot, at in placed if dot.in_front), key=lambda pair: (pair[1].x, -pair[1].y))
    items = [_axes(lettering, field, frame)]
    if len(front) > 1:
        items.append(boxed("front", "", (_front_line([at for _, at in front]),), _LINE_Z))
    items += [_dot(dot, at) for dot, at in placed]
    own = [(dot, at) for dot, at in placed if dot.is_own and not dot.in_front]
    items += _names(lettering, [*((dot, at) for dot, at in front if dot.is_own), *own, *front], frame)
    items += [boxed(f"chosen:{dot.key}", "", (_ring(at),), BADGE_Z) for dot, at in placed if dot.is_chosen]
    return ordered(items)


def _place(dot: Dot, field: PlotAxes, frame: Rect) -> Point:
    across, up = field.across.share(dot.x), field.up.share(dot.y)
    return Point(frame.x + frame.width * across, frame.bottom - frame.height * up)


def _dot(dot: Dot, at: Point) -> SceneItem:
    if dot.is_own:
        square = Rect(at.x - _OWN, at.y - _OWN, 2 * _OWN, 2 * _OWN)
        fill = Role.PRIMARY if dot.in_front else Role.OFFLINE
        marks: tuple[Mark, ...] = (Path(rectangle(square), fill, Stroke(Role.PANEL, 1.0)),)
    elif dot.in_front:
        corners = (Point(at.x, at.y - _FRONT), Point(at.x + _FRONT, at.y), Point(at.x, at.y + _FRONT))
        diamond = polyline((*corners, Point(at.x - _FRONT, at.y)), closed=True)
        marks = (Path(diamond, Role.PRIMARY, Stroke(Role.PANEL, 1.0)),)
    else:
        marks = (Path(circle(at, _RING), Role.PANEL, Stroke(Role.OFFLINE, 1.2)),)
    return boxed(f"dot:{dot.key}", dot.key, marks, SYMBOL_Z + dot.in_front + 2 * dot.is_own, hint=dot.hint)


def _ring(at: Point) -> Path:
    return Path(circle(at, _CHOSEN), None, Stroke(Role.TEXT, 1.6))


def _front_line(points: Sequence[Point]) -> Path:
    """Draw the Pareto front as a step line."""
    corners = [points[0]]
    for before, after in pairwise(points):
        corners += [Point(after.x, before.y), after]
    return line(polyline(corners), Role.PRIMARY, 1.4, (5.0, 3.0))


def _names(lettering: Lettering, front: Sequence[tuple[Dot, Point]], frame: Rect) -> list[SceneItem]:
    """Label each point once, skipping labels that would overlap an earlier one."""
    items: list[SceneItem] = []
    taken: list[Rect] = []
    for dot, at in dict.fromkeys(front):
        wide = lettering.width(dot.name, _NAME)
        is_late = at.x + _FRONT + 4.0 + wide > frame.right + _RIGHT
        start = Point(at.x - wide - _FRONT - 4.0 if is_late else at.x + _FRONT + 4.0, at.y - _FRONT - 1.0)
        item = boxed(f"name:{dot.key}", "", (lettering.line(dot.name, start, _NAME),), LABEL_Z)
        if not any(item.bounds.overlaps(other, 2.0) for other in taken):
            taken.append(item.bounds)
            items.append(item)
    return items


def _axes(lettering: Lettering, field: PlotAxes, frame: Rect) -> SceneItem:
    marks: list[Mark] = []
    for tick in field.up.ticks:
        y = frame.bottom - frame.height * field.up.share(tick)
        marks.append(line(polyline((Point(frame.x, y), Point(frame.right, y))), Role.LINE))
        marks.append(lettering.line(tick_text(tick), Point(frame.x - 8.0, y + 3.5), _TICK, anchor="end"))
    edge = 0.0
    for tick in field.across.ticks:
        x = frame.x + frame.width * field.across.share(tick)
        marks.append(line(polyline((Point(x, frame.bottom), Point(x, frame.bottom + 4.0))), Role.FAINT))
        text = lettering.line(tick_text(tick), Point(x, frame.bottom + 15.0), _TICK, anchor="middle")
        if text.origin.x > edge:
            marks.append(text)
            edge = text.origin.x + text.width + 6.0
    marks.append(line(polyline((Point(frame.x, frame.bottom), Point(frame.right, frame.bottom))), Role.FAINT))
    marks.append(lettering.line(field.up_title, Point(0.0, 9.0), _TITLE, room=frame.right))
    marks.append(
        lettering.line(
            field.across_title, Point(frame.right, frame.bottom + 32.0), _TITLE, anchor="end", room=frame.width
        )
    )
    return boxed("scales", "", tuple(marks), SITE_Z)
