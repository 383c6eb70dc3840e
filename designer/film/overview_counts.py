"""The counters of a run: how many VMs are running, starting, paused and down, and the clocks."""

from collections.abc import Iterator

from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.drawing.overlays.overlay import off_as_planned_in, vm_statuses
from designer.drawing.symbols.display_state import STATUS_ROLE
from designer.drawing.symbols.vm_tally import StatusCount, tally
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.film.clocks import clock_readings

_COUNTS_WIDTH, _CLOCK_WIDTH, _CLOCK_FIGURE_WIDTH = 500.0, 150.0, 84.0
_HEIGHT, _GAP, _BETWEEN = 34.0, 6.0, 24.0
"""Sizes beside text of the usual size."""
_FIGURE, _NAME = 21.0, 13.0


def counts_in(state: ClusterState, planned_off: frozenset[str] = frozenset()) -> tuple[StatusCount, ...]:
    """Return the counters, which add up to the number of VMs."""
    statuses = vm_statuses(state)
    return tally(statuses.values(), len(off_as_planned_in(state, planned_off, statuses)))


class CountStrip:
    """A line above a diagram, with the counters at the left and the clocks at the right."""

    def __init__(self, diagram: Rect, lettering: Lettering, timeline: Timeline) -> None:
        self._lettering, self._timeline = lettering, timeline
        least_width = _COUNTS_WIDTH + _CLOCK_WIDTH * len(clock_readings(timeline, -1, 0))
        width, height = max(diagram.width, least_width * lettering.weight), _HEIGHT * lettering.weight
        self.bounds = Rect(diagram.centre.x - width / 2, diagram.y - height, width, height)
        self._baseline = self.bounds.y + _FIGURE * lettering.weight

    def counts(self, state: ClusterState) -> Iterator[SceneItem]:
        lettering, weight, x = self._lettering, self._lettering.weight, self.bounds.x
        for count in counts_in(state, self._timeline.planned_off):
            style = Style(_FIGURE * weight, Face.SEMIBOLD, STATUS_ROLE[count.status])
            figure = lettering.line(str(count.number), Point(x, self._baseline), style)
            at = Point(x + figure.width + _GAP * weight, self._baseline)
            name = lettering.line(count.name, at, Style(_NAME * weight, role=Role.DIM))
            yield _item(f"count:{count.status.value}", (figure, name))
            x = at.x + name.width + _BETWEEN * weight

    def clocks(self, step: int, time_us: int) -> SceneItem:
        """Set the clocks from the right. Each has a slot of its own, so that its name stands still."""
        lettering, weight = self._lettering, self._lettering.weight
        readings = clock_readings(self._timeline, step, time_us)
        marks: list[Mark] = []
        for place, reading in enumerate(readings):
            right = self.bounds.right - (len(readings) - 1 - place) * _CLOCK_WIDTH * weight
            name_end = Point(right - _CLOCK_FIGURE_WIDTH * weight, self._baseline)
            marks.append(lettering.line(reading.name, name_end, Style(_NAME * weight, role=Role.DIM), anchor="end"))
            at = Point(name_end.x + _GAP * weight, self._baseline)
            marks.append(lettering.line(reading.figure, at, Style(_FIGURE * weight, Face.SEMIBOLD)))
        return _item("clock", tuple(marks))


def _item(key: str, marks: tuple[Mark, ...]) -> SceneItem:
    box = bounds_of(marks)
    return SceneItem(f"overview:{key}", "", FLOW_Z, marks, rectangle(box), box)
