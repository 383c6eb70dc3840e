"""Chart of a live migration: the whole move to scale, and below it the pause, enlarged to the same width.

Within the pause, each resource of the VM's group has a row. An outlined bar is the time for which it is still online on
the source node, and a solid bar the time for which it is online on the target. It is offline between the two.
"""

from collections.abc import Callable, Sequence

from msgspec import Struct

from designer.base.texts import Decimal, Message, msg, msg_in
from designer.base.units import US_PER_MS, US_PER_S, duration_text
from designer.drawing.charts.axis import linear_axis
from designer.drawing.graphics.geometry import Point, Rect, polyline, rectangle, rounded_rectangle
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area, bounds_of, card, line
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, SYMBOL_Z, Scene, SceneItem, boxed, ordered

_ROW, _BAR, _RADIUS = 26.0, 17.0, 2.5
_ZOOM_HEIGHT = 26.0
_GAP, _PADDING, _SWATCH = 12.0, 4.0, 12.0
_LEAST_WIDTH = 1.5
"""Keeps a pause of a second visible in a move of an hour."""
_MOST_NAME_SHARE = 0.32
_MOST_TICKS = 8
_NAME = Style(11.5)
_TITLE = Style(11.5, Face.SEMIBOLD)
_SMALL = Style(10.5, role=Role.DIM)
_OFFLINE = msg_in("cluster resource", "offline")


class Period(Struct, frozen=True):
    """A time within the pause, counted from its beginning. The first of the ``labels`` that fits is written on it."""

    start_us: int
    end_us: int
    labels: tuple[Message, ...]


class ResourceRow(Struct, frozen=True):
    """When a resource has gone offline on the source, and when it is online on the target, within the pause."""

    key: str
    name: str
    offline_us: int
    online_us: int


class StorageRow(Struct, frozen=True):
    """The period in which the storage is switched to the other site."""

    name: Message
    period: Period


class ChartHost(Struct, frozen=True):
    """A node's name, and the colour of its site."""

    name: str
    role: Role


class MigrationChart(Struct, frozen=True):
    """The times of one live migration."""

    source: ChartHost
    target: ChartHost
    total_us: int
    pause_start_us: int
    pause_us: int
    resources: tuple[ResourceRow, ...]
    storage: StorageRow


def migration_chart(lettering: Lettering, chart: MigrationChart, width: float) -> Scene:
    return _Drawing(lettering, chart, width).scene()


class _Drawing:
    """Lays out the chart in three columns: the rows' names, their bars, and the two durations."""

    def __init__(self, lettering: Lettering, chart: MigrationChart, width: float) -> None:
        self._lettering = lettering
        self._chart = chart
        self._width = width
        names: list[Message | str] = [msg("The whole move"), chart.storage.name]
        names += [resource.name for resource in chart.resources]
        widest_name = max(lettering.width(name, _TITLE) for name in names)
        widest_figure = max(lettering.width(duration_text(time), _TITLE) for time in (chart.total_us, chart.pause_us))
        self._left = min(widest_name, _MOST_NAME_SHARE * width) + _GAP
        self._right = width - widest_figure - _GAP

    def scene(self) -> Scene:
        chart = self._chart
        top = _BAR + _ZOOM_HEIGHT
        items = [*self._whole_move(), *self._pause(top)]
        grid_top = top + _BAR
        for resource in chart.resources:
            top += _ROW
            items += self._resource(resource, top)
        top += _ROW
        items += self._storage(chart.storage, top)
        items.append(self._axis(grid_top, top + _ROW))
        items.append(self._legend(top + 2 * _ROW))
        return ordered(items)

    def _whole_move(self) -> list[SceneItem]:
        """Draw the move with the pause in its place, and the funnel from there to the enlarged pause."""
        chart = self._chart
        move = Rect(self._left, 0.0, self._right - self._left, _BAR)
        scale = move.width / chart.total_us
        pause_width = max(chart.pause_us * scale, _LEAST_WIDTH)
        pause = Rect(min(move.x + chart.pause_start_us * scale, move.right - pause_width), 0.0, pause_width, _BAR)
        before_pause = Rect(move.x, 0.0, pause.x - move.x, _BAR)
        running = self._label((msg("memory is copied while the VM runs"), msg("the VM runs")), before_pause)
        below = _BAR + _ZOOM_HEIGHT
        funnel = (Point(pause.x, _BAR), Point(pause.right, _BAR), Point(move.right, below), Point(move.x, below))
        return [
            self._heading("move", msg("The whole move"), chart.total_us, top=0.0),
            boxed("move", "", (_solid(move, Role.ONLINE), *running), SYMBOL_Z, area=move),
            boxed("move:pause", "", _pause_in_move(pause), SYMBOL_Z, area=pause),
            boxed("zoom", "", (area(polyline(funnel, closed=True), Role.GRID),), SITE_Z),
        ]

    def _pause(self, top: float) -> list[SceneItem]:
        chart = self._chart
        whole = self._bar(0, chart.pause_us, top)
        marks = [_solid(whole, Role.PENDING), *self._label((msg("the VM is paused"),), whole)]
        return [
            self._heading("pause", msg("The pause"), chart.pause_us, top=top),
            boxed("pause", "", marks, SYMBOL_Z, area=whole),
        ]

    def _resource(self, resource: ResourceRow, top: float) -> list[SceneItem]:
        chart = self._chart
        items = [self._name(resource.key, resource.name, top)]
        if resource.offline_us > 0:
            box = self._bar(0, resource.offline_us, top)
            label = self._label((chart.source.name,), box, chart.source.role)
            marks = (_outlined(box, chart.source.role), *label)
            items.append(boxed(f"source:{resource.key}", "", marks, SYMBOL_Z, area=box))
        if resource.online_us > resource.offline_us:
            box = self._bar(resource.offline_us, resource.online_us, top)
            items.append(boxed(f"offline:{resource.key}", "", self._offline(box), SITE_Z + 1, area=box))
        if resource.online_us < chart.pause_us:
            box = self._bar(resource.online_us, chart.pause_us, top)
            marks = (_solid(box, chart.target.role), *self._label((chart.target.name,), box))
            items.append(boxed(f"target:{resource.key}", "", marks, SYMBOL_Z, area=box))
        return items

    def _offline(self, box: Rect) -> list[Mark]:
        """Draw a dashed line, and the word for it where all resources are offline, so that the words line up."""
        resources = self._chart.resources
        all_offline = self._bar(resources[-1].offline_us, min(resource.online_us for resource in resources), box.y)
        marks = [_dashed(box)]
        if label := self._label((_OFFLINE,), all_offline, Role.DIM):
            marks += [area(rectangle(bounds_of(label).grown(_PADDING)), Role.PANEL), *label]
        return marks

    def _storage(self, storage: StorageRow, top: float) -> list[SceneItem]:
        period = storage.period
        box = self._bar(period.start_us, period.end_us, top)
        bar, label = _solid(box, Role.REPLICATION), self._label(period.labels, box)
        if not label:  # write it beside a short bar, on the side with more room
            before = Rect(self._left, top, box.x - self._left, _BAR)
            after = Rect(box.right, top, self._right - box.right, _BAR)
            label = self._label(period.labels, max(before, after, key=lambda side: side.width), Role.REPLICATION)
        return [self._name("storage", storage.name, top), boxed("storage", "", (bar, *label), SYMBOL_Z, area=box)]

    def _axis(self, top: float, bottom: float) -> SceneItem:
        pause_us = self._chart.pause_us
        marks: list[Mark] = []
        for tick_us in linear_axis((pause_us,), most=_MOST_TICKS).ticks:
            if tick_us > pause_us:
                break
            if pause_us < US_PER_S:
                text = msg("{value}\u00a0ms", value=Decimal(tick_us / US_PER_MS, 1, keep_zeros=False))
            else:
                text = msg("{value}\u00a0s", value=Decimal(tick_us / US_PER_S, 1, keep_zeros=False))
            x = self._x(tick_us)
            marks.append(line(polyline((Point(x, top), Point(x, bottom))), Role.GRID, 0.8))
            marks.append(self._lettering.line(text, Point(x, bottom + _GAP), _SMALL, anchor="middle"))
        return boxed("axis", "", marks, SITE_Z)

    def _legend(self, top: float) -> SceneItem:
        """Explain the bars in one line, or in several if the nodes have long names."""
        chart = self._chart
        entries: list[tuple[Message, Callable[[Rect], Mark]]] = []
        entries.append((_online_text(chart.source), lambda box: _outlined(box, chart.source.role)))
        if any(resource.online_us > resource.offline_us for resource in chart.resources):
            entries.append((_OFFLINE, _dashed))
        entries.append((_online_text(chart.target), lambda box: _solid(box, chart.target.role)))

        marks: list[Mark] = []
        left = self._left
        for text, swatch in entries:
            width = 2 * _SWATCH + _PADDING + self._lettering.width(text, _SMALL)
            if left > self._left and left + width > self._width:
                left, top = self._left, top + _BAR
            box = Rect(left, top, 2 * _SWATCH - _PADDING, _SWATCH)
            at = Point(left + 2 * _SWATCH + _PADDING / 2, baseline(box.centre.y, _SMALL.size))
            marks += [swatch(box), self._lettering.line(text, at, _SMALL, room=self._width - at.x)]
            left += width + _GAP
        bounds = bounds_of(marks)
        with_margin = Rect(bounds.x, bounds.y, bounds.width, bounds.height + _PADDING)  # keeps the caption apart
        return boxed("legend", "", marks, LABEL_Z, area=with_margin)

    def _heading(self, key: str, title: Message, duration_us: int, *, top: float) -> SceneItem:
        base = baseline(top + _BAR / 2, _TITLE.size)
        name = self._lettering.line(title, Point(0.0, base), _TITLE)
        figure = self._lettering.line(duration_text(duration_us), Point(self._width, base), _TITLE, anchor="end")
        return boxed(f"name:{key}", "", (name, figure), LABEL_Z)

    def _name(self, key: str, name: Message | str, top: float) -> SceneItem:
        box = Rect(0.0, top + _BAR / 2 - _ROW / 2, self._left - _PADDING, _ROW)
        return boxed(f"name:{key}", "", self._lettering.name(name, box, _NAME), LABEL_Z)

    def _label(self, texts: Sequence[Message | str], box: Rect, role: Role = Role.ON_SOLID) -> list[Mark]:
        """Centre the first of the texts that fits in the box. Nothing is written if none does."""
        style = Style(_SMALL.size, Face.MEDIUM, role)
        for text in texts:
            if self._lettering.width(text, style) + 2 * _PADDING <= box.width:
                at = Point(box.centre.x, baseline(box.centre.y, style.size))
                return [self._lettering.line(text, at, style, anchor="middle")]
        return []

    def _bar(self, start_us: int, end_us: int, top: float) -> Rect:
        return Rect(self._x(start_us), top, max(self._x(end_us) - self._x(start_us), _LEAST_WIDTH), _BAR)

    def _x(self, time_us: float) -> float:
        return self._left + (self._right - self._left) * time_us / self._chart.pause_us


def _online_text(host: ChartHost) -> Message:
    return msg("online on {node}", node=host.name)


def _pause_in_move(box: Rect) -> list[Mark]:
    """A white edge sets the pause off from the move, also in greyscale."""
    edge = Rect(box.x - 1.0, box.y, box.width + 2.0, box.height)
    return [area(rectangle(edge), Role.PANEL), area(rectangle(box), Role.PENDING)]


def _solid(box: Rect, role: Role) -> Mark:
    return area(rounded_rectangle(box, _RADIUS), role)


def _outlined(box: Rect, role: Role) -> Mark:
    return card(box.grown(-0.5), _RADIUS, TINT_OF[role], Stroke(role))


def _dashed(box: Rect) -> Mark:
    return line(polyline((Point(box.x, box.centre.y), Point(box.right, box.centre.y))), Role.OFFLINE, 0.8, (3.0, 2.5))
