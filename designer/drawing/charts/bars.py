"""Stacked bar chart: a name, a bar and a value per row, with an axis and a legend.

A segment bears the title of its series, or else the letter that the legend gives it, so the chart is readable in
greyscale. A bar that exceeds the axis gets a break in its largest segment, labelled with its value; the other segments
stay to scale.
"""

from collections.abc import Sequence
from copy import replace
from string import ascii_uppercase

from msgspec import Struct

from designer.base.texts import Decimal, Message, as_message, msg
from designer.drawing.charts.axis import Axis
from designer.drawing.graphics.geometry import Point, Rect, joined, polyline, rectangle, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path, area, line
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, SYMBOL_Z, Scene, SceneItem, boxed, ordered

ROW = 30.0
_BAR = 16.0
_GAP = 12.0
_LEGEND_ROW = 18.0
_SWATCH = 13.0
_LABEL_PADDING = 4.0
_DIVIDER = 1.5
_MAX_NAME_SHARE = 0.36
_THINNEST = 0.05
_MOST_UNCUT = 0.75
"""Maximum fraction of the axis for the to-scale segments of a truncated bar."""
_CUT_WIDTH = 4.0
_EXACT = 1e-6
_HALF_TICK = 8.0
_NAME = Style(12.0)
_MOST_NAME_LINES = 4
_ROUNDING = 0.01
"""Tolerance that keeps floating-point error from eliding the longest name."""
_FIGURE = Style(12.0, Face.SEMIBOLD)
_SMALL = Style(10.5, role=Role.DIM)
_TICK = Style(10.0, role=Role.FAINT)
_BREAK_LABEL = Style(10.0, Face.SEMIBOLD)


class BarSeries(Struct, frozen=True):
    """A series: its title, its colour and its letter in the legend. A hollow one stands for unused room."""

    title: Message | str
    role: Role
    is_hollow: bool = False
    letter: str = ""


class Bar(Struct, frozen=True):
    """One row. ``parts`` and ``hints`` have an entry per series; ``element`` is the id that a click selects."""

    element: str
    name: str
    parts: tuple[float, ...]
    figure: Message | str
    hints: tuple[Message, ...] = ()


class BarChart(Struct, frozen=True):
    """Bars with common series and a common axis, labelled with ``unit``."""

    bars: tuple[Bar, ...]
    kinds: tuple[BarSeries, ...]
    axis: Axis
    unit: Message | str
    unlisted: tuple[BarSeries, ...] = ()
    """The kinds that the legend leaves out."""
    thickness: float = _BAR


def stacked_bars(lettering: Lettering, chart: BarChart, width: float) -> Scene:
    if not chart.bars:
        return Scene()
    wanted = max(
        lettering.width(chart.unit, _TICK) + _HALF_TICK, *(lettering.width(bar.name, _NAME) for bar in chart.bars)
    )
    names = min(wanted, _MAX_NAME_SHARE * width)
    figures = max(lettering.width(bar.figure, _FIGURE) for bar in chart.bars)
    name_lines = max(len(lettering.rows(bar.name, _NAME, names + _ROUNDING)) for bar in chart.bars)
    name_height = (min(name_lines, _MOST_NAME_LINES) * STACK_LEADING + 0.4) * lettering.size(_NAME)
    row_height = max(chart.thickness + ROW - _BAR, name_height)
    track = Rect(names + _GAP, 0.0, max(40.0, width - names - figures - 2 * _GAP), row_height * len(chart.bars))
    items = [scale(lettering, chart.axis, chart.unit, track)]
    kinds = lettered(chart.kinds, [kind for kind in chart.kinds if kind not in chart.unlisted])
    chart = replace(chart, kinds=kinds)
    for number, bar in enumerate(chart.bars):
        middle = row_height * (number + 0.5)
        box = Rect(track.x, middle - chart.thickness / 2, track.width, chart.thickness)
        items.append(_row(lettering, bar, box, width, height=row_height))
        items += _parts(lettering, bar, chart, box)
    listed = [kind for kind in kinds if kind.letter]
    if any(_is_cut(bar.parts, chart.axis.high) for bar in chart.bars):
        listed.append(CUT)
    items.append(legend(lettering, listed, Point(0.0, track.bottom + 30.0), width))
    return ordered(items)


CUT = BarSeries(msg("not to scale"), Role.FAINT)
"""Legend entry for the break in a truncated bar."""


def filled(rect: Rect, kind: BarSeries) -> tuple[Mark, ...]:
    """Fill the rectangle with a series' colour, or outline it."""
    if kind.is_hollow:
        return (Path(rectangle(rect), Role.PANEL, Stroke(kind.role, 1.0)),)
    fill = area(rectangle(rect), kind.role)
    return (fill, break_mark(rect)) if kind is CUT else (fill,)


def lettered(kinds: Sequence[BarSeries], listed: Sequence[BarSeries]) -> tuple[BarSeries, ...]:
    """Give the series that the legend lists the letters A, B, C, in its order."""
    letters = dict(zip(listed, ascii_uppercase, strict=False))
    return tuple(replace(kind, letter=letters.get(kind, "")) for kind in kinds)


def segment_label(lettering: Lettering, kind: BarSeries, rect: Rect) -> tuple[Mark, ...]:
    """Write the series' title into its segment, or else its letter; nothing if even that has no room."""
    style = _label_style(kind)
    if lettering.width(kind.title, style) + 2 * _LABEL_PADDING <= rect.width:
        return (_centred(lettering, kind.title, style, rect),)
    if kind.letter and lettering.width(kind.letter, style) + _DIVIDER <= rect.width:
        return (_centred(lettering, kind.letter, style, rect),)
    return ()


def _label_style(kind: BarSeries) -> Style:
    return Style(10.0, Face.MEDIUM, Role.DIM if kind.is_hollow else Role.ON_SOLID)


def _centred(lettering: Lettering, text: Message | str, style: Style, rect: Rect) -> Mark:
    at = Point(rect.centre.x, baseline(rect.centre.y, lettering.size(style)))
    return lettering.line(text, at, style, anchor="middle")


def scale(lettering: Lettering, axis: Axis, unit: Message | str, track: Rect) -> SceneItem:
    """Draw the grid lines, tick labels and unit of an axis."""
    marks: list[Mark] = []
    edge = -1.0
    for tick in axis.ticks:
        x = track.x + track.width * axis.share(tick)
        marks.append(line(polyline((Point(x, track.y), Point(x, track.bottom + 4.0))), Role.LINE))
        text = lettering.line(tick_text(tick), Point(x, track.bottom + 15.0), _TICK, anchor="middle")
        if text.origin.x > edge:
            marks.append(text)
            edge = text.origin.x + text.width + 6.0
    unit_label = lettering.line(unit, Point(0.0, track.bottom + 15.0), _TICK, room=max(10.0, track.x - 16.0))
    return boxed("scale", "", (*marks, unit_label), SITE_Z - 1)


def legend(lettering: Lettering, kinds: Sequence[BarSeries], at: Point, width: float) -> SceneItem:
    """Draw the legend, wrapped to the width."""
    marks: list[Mark] = []
    x, y = at.x, at.y
    for kind in kinds:
        wide = _SWATCH + 5.0 + lettering.width(kind.title, _SMALL)
        if x > at.x and x + wide > width:
            x, y = at.x, y + _LEGEND_ROW
        box = Rect(x, y - _SWATCH / 2 + 4.0, _SWATCH, _SWATCH)
        marks += filled(box, kind)
        if kind.letter:
            marks.append(_centred(lettering, kind.letter, _label_style(kind), box))
        base = Point(x + _SWATCH + 5.0, baseline(box.centre.y, _SMALL.size))
        marks.append(lettering.line(kind.title, base, _SMALL, room=max(10.0, width - x - _SWATCH - 5.0)))
        x += wide + 14.0
    return boxed("legend", "", tuple(marks), LABEL_Z)


def _row(lettering: Lettering, bar: Bar, box: Rect, width: float, *, height: float) -> SceneItem:
    """Draw a row's name, track and value."""
    base = baseline(box.centre.y, _NAME.size)
    name = lettering.name(bar.name, Rect(0.0, box.centre.y - height / 2, box.x - _GAP + _ROUNDING, height), _NAME)
    figure = lettering.line(bar.figure, Point(width, base), _FIGURE, anchor="end")
    track = Path(rounded_rectangle(box, 3.0), Role.TRACK)
    hint = bar.name if name[0].text != bar.name else None
    return boxed(f"row:{bar.element}", bar.element, (track, *name, figure), SITE_Z, hint=hint)


def _parts(lettering: Lettering, bar: Bar, chart: BarChart, box: Rect) -> list[SceneItem]:
    """Draw the segments that are wide enough to see, marking truncated ones."""
    items = []
    left = box.x
    shown = _shown_lengths(bar.parts, chart.axis.high)
    for number, (part, long, kind) in enumerate(zip(bar.parts, shown, chart.kinds, strict=True)):
        wide = box.width * chart.axis.share(long)
        rect = Rect(left, box.y, wide, box.height)
        left += wide
        if wide < _THINNEST:
            continue
        marks = filled(rect, kind)
        if rect.x > box.x and wide > 2 * _DIVIDER and not kind.is_hollow:
            marks += (area(rectangle(Rect(rect.x, rect.y, _DIVIDER, rect.height)), Role.PANEL),)
        if long < part:
            marks += _labelled_break(lettering, part, rect)
            before_break = Rect(rect.x, rect.y, rect.width / 2 - 2 * rect.height, rect.height)
            marks += segment_label(lettering, kind, before_break)
        else:
            marks += segment_label(lettering, kind, rect)
        hint = bar.hints[number] if bar.hints else None
        items.append(boxed(f"part:{bar.element}:{number}", bar.element, marks, SYMBOL_Z, hint=hint))
    return items


def _is_cut(parts: Sequence[float], most: float) -> bool:
    return sum(parts) > most * (1 + _EXACT)


def _shown_lengths(parts: Sequence[float], most: float) -> list[float]:
    """Return the drawn lengths, truncating the largest segments so that the total is at most ``most``."""
    if not _is_cut(parts, most):
        return list(parts)
    largest_first = sorted(range(len(parts)), key=lambda number: -parts[number])
    cut = next(
        largest_first[:count]
        for count in range(1, len(parts) + 1)
        if sum(parts[number] for number in largest_first[count:]) <= _MOST_UNCUT * most
    )
    left = most - sum(part for number, part in enumerate(parts) if number not in cut)
    return [left / len(cut) if number in cut else part for number, part in enumerate(parts)]


def _labelled_break(lettering: Lettering, value: float, rect: Rect) -> tuple[Mark, ...]:
    """Draw the break mark in a segment, followed by its value if there is room."""
    text = as_message(Decimal(value, 0))
    wide = lettering.width(text, _BREAK_LABEL) + 6.0
    if rect.width < wide + 2 * rect.height:
        return (break_mark(rect),)
    tag = Rect(rect.centre.x - wide / 2 + rect.height / 2, rect.y + 1.5, wide, rect.height - 3.0)
    label = lettering.line(
        text, Point(tag.centre.x, baseline(tag.centre.y, _BREAK_LABEL.size)), _BREAK_LABEL, anchor="middle"
    )
    sign = Rect(tag.x - rect.height, rect.y, rect.height, rect.height)
    return (break_mark(sign), area(rounded_rectangle(tag, 2.0), Role.PANEL), label)


def break_mark(rect: Rect) -> Path:
    """Draw the break mark: two slanted lines through the middle."""
    lean = min(rect.height, rect.width) / 4
    middles = (rect.centre.x - lean, rect.centre.x + lean)
    lines = (polyline((Point(x - lean, rect.bottom), Point(x + lean, rect.y))) for x in middles)
    return line(joined(lines), Role.PANEL, _CUT_WIDTH)


def tick_text(value: float) -> Message:
    """Format a tick value with only the decimals it needs."""
    digits = next((number for number in range(7) if abs(round(value, number) - value) < 1e-9), 6)
    return as_message(Decimal(value, digits))
