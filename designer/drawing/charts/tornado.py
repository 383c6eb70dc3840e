"""Tornado chart for sensitivity analysis: each input's effect on annual downtime, largest first."""

from msgspec import Struct

from designer.analysis.availability.sensitivity import Swing
from designer.analysis.availability.texts import minutes_text
from designer.base.texts import Message, msg
from designer.drawing.charts.axis import Axis, linear_axis, log_axis
from designer.drawing.charts.bars import BarSeries, filled, legend, scale
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Path, line
from designer.drawing.graphics.scene import BADGE_Z, SITE_Z, SYMBOL_Z, Scene, SceneItem, boxed, ordered

ROW = 26.0
_BAR = 14.0
_GAP = 12.0
_MAX_NAME_SHARE = 0.42
_LARGE_SPAN = 20.0
_NAME = Style(11.5)
_BETTER = BarSeries(msg("optimistic values"), Role.ONLINE)
_WORSE = BarSeries(msg("pessimistic values"), Role.FAILED)


class Tornado(Struct, frozen=True):
    """The bars, and the downtime with the typical values (``minutes``)."""

    swings: tuple[Swing, ...]
    minutes: float


def tornado_bars(lettering: Lettering, shown: Tornado, width: float) -> Scene:
    """Draw the chart, on a logarithmic axis if a linear one would hide the short bars."""
    if not shown.swings:
        return Scene()
    names = min(max(lettering.width(swing.lever.title, _NAME) for swing in shown.swings), _MAX_NAME_SHARE * width)
    track = Rect(names + _GAP, 0.0, max(40.0, width - names - 2 * _GAP), ROW * len(shown.swings))
    axis = _axis(shown)
    items = [scale(lettering, axis, msg("min/year"), track)]
    for number, swing in enumerate(shown.swings):
        box = Rect(track.x, ROW * (number + 0.5) - _BAR / 2, track.width, _BAR)
        items += _row(lettering, swing, box, width)
        items += _halves(swing, shown.minutes, axis, box)
    items.append(_marker_line("now", track.x + track.width * axis.share(shown.minutes), track, Stroke(Role.TEXT, 1.2)))
    items.append(legend(lettering, (_BETTER, _WORSE), Point(0.0, track.bottom + 30.0), width))
    return ordered(items)


def _axis(shown: Tornado) -> Axis:
    values = [shown.minutes, *(swing.good_minutes for swing in shown.swings)]
    values += [swing.bad_minutes for swing in shown.swings]
    if max(values) > _LARGE_SPAN * max(min(values), 1e-9):
        return log_axis(values)
    return linear_axis(values, from_zero=False)


def _row(lettering: Lettering, swing: Swing, box: Rect, width: float) -> list[SceneItem]:
    """Draw a row's name and track."""
    name = lettering.line(swing.lever.title, Point(0.0, baseline(box.centre.y, _NAME.size)), _NAME, room=box.x - _GAP)
    track = Path(rounded_rectangle(box, 2.0), Role.TRACK)
    whole = Rect(0.0, box.centre.y - ROW / 2, width, ROW)
    return [boxed(f"row:{swing.lever.key}", swing.lever.key, (track, name), SITE_Z, hint=_hint(swing), area=whole)]


def _halves(swing: Swing, base: float, axis: Axis, box: Rect) -> list[SceneItem]:
    halves = []
    for kind, low, high in (
        (_BETTER, swing.good_minutes, min(base, swing.bad_minutes)),
        (_WORSE, max(base, swing.good_minutes), swing.bad_minutes),
    ):
        left, right = (box.x + box.width * axis.share(value) for value in (low, high))
        if right - left > 0.05:
            marks = filled(Rect(left, box.y, right - left, box.height), kind)
            key = f"{'better' if kind is _BETTER else 'worse'}:{swing.lever.key}"
            halves.append(boxed(key, swing.lever.key, marks, SYMBOL_Z, hint=_hint(swing)))
    return halves


def _marker_line(key: str, x: float, track: Rect, stroke: Stroke) -> SceneItem:
    mark = line(polyline((Point(x, track.y), Point(x, track.bottom))), stroke.role, stroke.width)
    return boxed(key, "", (mark,), BADGE_Z)


def _hint(swing: Swing) -> Message:
    return msg(
        "{figure}: between {good} and {bad} per year",
        figure=swing.lever.title,
        good=minutes_text(swing.good_minutes),
        bad=minutes_text(swing.bad_minutes),
    )
