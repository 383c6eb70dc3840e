"""The strip above the overview: how many VMs are running, starting, paused and down, and the elapsed time."""

from collections import Counter
from collections.abc import Iterator
from functools import lru_cache

from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text
from designer.drawing.graphics.geometry import Point, Rect, Transform, rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.drawing.symbols.display_state import STATUS_ROLE, VmStatus
from designer.drawing.symbols.vm_mark import vm_mark
from designer.engine.kernel.state import ClusterState, VmCondition

_WIDTH, _HEIGHT, _GAP = 760.0, 52.0, 8.0
"""The strip's size before it is scaled to the width of the diagram."""

_BRIEF_WIDTH, _WIDEST_ASPECT = 900.0, 2.6
"""With large text the strip widens, but only so far that the diagram's height still decides the scale."""
_MOST_SCALE = 1.8
_PADDING = 12.0
_MARK = 14.0
_NAME = Style(11.5, role=Role.DIM)
_COUNTED = (
    (VmStatus.RUNNING, {VmCondition.RUNNING}, msg_in("count of VMs", "VMs running")),
    (VmStatus.PENDING, {VmCondition.STARTING}, msg_in("count of VMs", "starting")),
    (
        VmStatus.PAUSED,
        {
            VmCondition.PAUSED,
            VmCondition.PAUSED_CRITICAL,
            VmCondition.STALLED,
            VmCondition.SAVING,
            VmCondition.STOPPING,
        },
        msg_in("count of VMs", "paused or stopping"),
    ),
    (VmStatus.FAILED, {VmCondition.FAILED, VmCondition.OFF, VmCondition.SAVED}, msg_in("count of VMs", "down")),
)


class CountStrip:
    """A row of tiles above a diagram, the last of which is the clock. It grows with the diagram, to stay legible."""

    def __init__(self, diagram: Rect, lettering: Lettering) -> None:
        self._lettering = lettering.unweighted()
        width = max(diagram.width, _WIDTH)
        if lettering.is_brief:
            width = max(width, min(_BRIEF_WIDTH * lettering.weight, _WIDEST_ASPECT * diagram.height))
        self._scale = lettering.weight if lettering.least else min(width / _WIDTH, _MOST_SCALE)
        height, gap = _HEIGHT * self._scale, _GAP * self._scale
        self.bounds = Rect(diagram.centre.x - width / 2, diagram.y - height - 2 * gap, width, height)
        pitch = (width + gap) / (len(_COUNTED) + 1)
        self._tiles = [
            Rect(self.bounds.x + number * pitch, self.bounds.y, pitch - gap, height)
            for number in range(len(_COUNTED) + 1)
        ]

    def counts(self, state: ClusterState) -> Iterator[SceneItem]:
        """Yield a tile for each state; the counts add up to the number of VMs."""
        found = Counter(vm.condition for vm in state.vms)
        for rect, (status, conditions, name) in zip(self._tiles, _COUNTED, strict=False):
            count = sum(found[condition] for condition in conditions)
            yield _tile(str(count), name, status, rect, self._scale, self._lettering)

    def clock(self, time_us: int) -> SceneItem:
        """Return the tile with the elapsed time in the form that the captions use."""
        figure = self._lettering.shown(duration_text(time_us))
        return _tile(figure, msg("elapsed time"), None, self._tiles[-1], self._scale, self._lettering)


@lru_cache(maxsize=1024)
def _tile(  # noqa: PLR0917 - all that a tile shows
    figure: str, name: Message, status: VmStatus | None, rect: Rect, scale: float, lettering: Lettering
) -> SceneItem:
    box = Rect(0, 0, rect.width / scale, _HEIGHT)
    role = Role.TEXT if status is None else Role.FAINT if figure == "0" else STATUS_ROLE[status]
    style, room = Style(21, Face.SEMIBOLD, role), box.width - 2 * _PADDING
    marks: list[Mark] = [card(box.grown(-0.5), 8, Role.PANEL, Stroke(Role.LINE, 1.0))]
    left = _PADDING
    if status is not None:
        opacity = 0.35 if figure == "0" else 1.0
        marks.append(Group((vm_mark(status, _MARK),), Transform(e=left, f=19 - _MARK / 2), opacity))
        left += _MARK + 8
    marks.append(lettering.line(figure, Point(left, baseline(19, style.size)), style, room=room))
    marks.append(lettering.line(name, Point(_PADDING, 43), _NAME, room=room))
    placed = Group(tuple(marks), Transform(a=scale, d=scale, e=rect.x, f=rect.y))
    key = "clock" if status is None else f"count:{status.value}"
    # A view that is zoomed far out drops labels, but shows the title of any other item.
    title = f"{figure} {lettering.shown(name)}"
    return SceneItem(f"overview:{key}", "", FLOW_Z, (placed,), rectangle(rect), rect, title=title)
