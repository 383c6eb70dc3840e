"""Status above the diagram of an exported film: its four figures, the clocks, and what is not as designed."""

from collections.abc import Iterator
from functools import lru_cache

from designer.base.texts import Message, sentences
from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.engine.status.run_status import status_of
from designer.film.clocks import clock_readings
from designer.film.status_rows import StatusRow, status_rows
from designer.model.design import Design

_ROW_WIDTH, _ROW_GAP, _CLOCK_WIDTH = 132.0, 20.0, 72.0
_HEIGHT, _NAME_Y, _VALUE_Y, _FAULTS_Y, _INDENT = 56.0, 11.0, 29.0, 47.0, 8.0
_NAME, _VALUE = 11.5, 14.5
"""Sizes beside text of the usual size."""
_CLOCK_COUNT = 2
_CACHED_ROWS = 16


class StatusStrip:
    """Draws the status and the clocks above a film's diagram. Each figure has a fixed place, so nothing shifts."""

    def __init__(self, design: Design, diagram: Rect, lettering: Lettering, timeline: Timeline) -> None:
        self._design, self._lettering, self._timeline = design, lettering, timeline
        self._weight = weight = lettering.weight
        rows = status_rows(design, timeline.start, status_of(design, timeline.start), timeline.planned_off)
        style = Style(_VALUE * weight, Face.SEMIBOLD)
        self._widths = [max(_ROW_WIDTH, lettering.width(row.value, style) / weight + _ROW_GAP) for row in rows]
        least_width = sum(self._widths) + _CLOCK_COUNT * _CLOCK_WIDTH + 2 * _INDENT
        width, height = max(diagram.width, least_width * weight), _HEIGHT * weight
        self.bounds = Rect(diagram.centre.x - width / 2, diagram.y - height, width, height)
        self._row_item = lru_cache(maxsize=_CACHED_ROWS)(self._draw_row)

    def status(self, state: ClusterState) -> Iterator[SceneItem]:
        status, weight = status_of(self._design, state), self._weight
        left = self.bounds.x + _INDENT * weight
        for place, row in enumerate(status_rows(self._design, state, status, self._timeline.planned_off)):
            yield self._row_item(place, row, left + sum(self._widths[:place]) * weight)
        if status.faults:
            at, style = Point(left, self.bounds.y + _FAULTS_Y * weight), Style(_NAME * weight)
            room = self.bounds.right - left
            yield _item("faults", (self._lettering.line(sentences(*status.faults), at, style, room=room),))

    def clocks(self, step: int, time_us: int) -> SceneItem:
        marks: list[Mark] = []
        for place, reading in enumerate(clock_readings(self._timeline, step, time_us)):
            x = self.bounds.right - (_CLOCK_COUNT - place) * _CLOCK_WIDTH * self._weight
            marks += self._figure(reading.name, reading.figure, x, Role.TEXT, room=_CLOCK_WIDTH - 4)
        return _item("clock", tuple(marks))

    def _draw_row(self, place: int, row: StatusRow, x: float) -> SceneItem:
        return _item(f"status:{place}", self._figure(row.name, row.value, x, row.role, room=self._widths[place] - 4))

    def _figure(self, name: Message, value: Message, x: float, role: Role, *, room: float) -> tuple[Mark, ...]:
        write, top, weight = self._lettering.line, self.bounds.y, self._weight
        name_style, value_style = Style(_NAME * weight, role=Role.DIM), Style(_VALUE * weight, Face.SEMIBOLD, role)
        return (
            write(name, Point(x, top + _NAME_Y * weight), name_style, room=room * weight),
            write(value, Point(x, top + _VALUE_Y * weight), value_style, room=room * weight),
        )


def _item(key: str, marks: tuple[Mark, ...]) -> SceneItem:
    box = bounds_of(marks)
    return SceneItem(f"overview:{key}", "", FLOW_Z, marks, rectangle(box), box)
