"""What a user notices of a migration: a laptop that pings the VM once a second, and how long the VM has paused.

The pings are sent at whole seconds, so a pause of 0.8 s may lose none.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from designer.base.texts import Message, msg
from designer.base.units import US_PER_S, duration_text
from designer.drawing.graphics.geometry import Point, Rect, circle, joined, polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import area, card, line
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SceneItem
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.outages import OutageKind
from designer.engine.kernel.state import ClusterState, ProcedureKind, VmCondition
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.film.beat import Cue
from designer.film.clocks import blackout_so_far_us
from designer.film.closeup_layout import NOTE, TEXT, CloseupLayout, Migration, item, user_text

_PING_COUNT = 12
_PING_PITCH, _PING_RADIUS = 14.0, 3.6
_SCREEN_WIDTH, _SCREEN_HEIGHT = 42.0, 27.0
_FIGURE_SIZE = 27.0


def _latest_pings(timeline: Timeline, vm_id: str, cue: Cue) -> tuple[bool, ...]:
    """Return whether the pings at the last whole seconds up to the cue were answered, the oldest first.

    Before the run began, the VM was as it is at its start.
    """
    last_s = cue.time_us // US_PER_S
    answers = []
    for second in range(last_s - _PING_COUNT + 1, last_s + 1):
        step = min(timeline.index_at(second * US_PER_S), cue.step) if second >= 0 else -1
        state = timeline.state_after(step)
        answers.append(is_running(state, state.vm(vm_id)))
    return tuple(answers)


class User:
    """Draws the user of one VM between the two nodes."""

    def __init__(
        self, timeline: Timeline, migration: Migration, layout: CloseupLayout, lettering: Lettering, *, vm_name: str
    ) -> None:
        self._timeline, self._layout, self._lettering = timeline, layout, lettering
        self._vm_id, self._is_live = migration.vm, migration.kind is ProcedureKind.LIVE
        place = layout.user
        self._screen = screen = Rect(place.centre.x - _SCREEN_WIDTH / 2, place.y, _SCREEN_WIDTH, _SCREEN_HEIGHT)
        keyboard = polyline((Point(screen.x - 7, screen.bottom + 4), Point(screen.right + 7, screen.bottom + 4)))
        rows = lettering.rows(user_text(vm_name), TEXT, place.width)
        self._ping_y = place.bottom - 75
        words = lettering.stack(rows, Point(place.centre.x, (screen.bottom + self._ping_y) / 2), TEXT, anchor="middle")
        laptop = card(screen, 3, Role.PANEL, Stroke(Role.TEXT, 1.8)), line(keyboard, Role.TEXT, 2.6)
        self._laptop = item("user", "", (*laptop, *words))

    def items(self, cue: Cue, progress: float) -> Iterator[SceneItem]:
        """Draw the user at a cue. ``progress`` is the share of the step's motion that has played."""
        state = self._timeline.state_after(cue.step)
        is_answered = is_running(state, state.vm(self._vm_id))
        yield self._laptop
        yield self._connection(cue.step, progress, is_answered=is_answered)
        middle = Point(self._screen.centre.x, self._ping_y)
        yield _ping_row(_latest_pings(self._timeline, self._vm_id, cue), middle)
        yield from self._clocks(state, cue.time_us, is_answered=is_answered)

    def _connection(self, step: int, progress: float, *, is_answered: bool) -> SceneItem:
        """Draw the line to the node on which the VM runs, or last ran. It grows when the VM answers again."""
        states = (self._timeline.state_after(earlier) for earlier in range(step, -1, -1))
        served = next((state for state in states if is_running(state, state.vm(self._vm_id))), self._timeline.start)
        node, screen = self._layout.card(served.vm(self._vm_id).node), self._screen
        start, end = (screen.x - 5, node.right) if node.x < screen.x else (screen.right + 5, node.x)
        before = self._timeline.state_after(step - 1)
        if is_answered and not is_running(before, before.vm(self._vm_id)):
            end = round(start + (end - start) * max(progress, 0.05), 1)
        curve = polyline((Point(start, screen.centre.y), Point(end, screen.centre.y)))
        mark = line(curve, Role.ONLINE, 2.2) if is_answered else line(curve, Role.FAILED, 1.8, (4.0, 4.0))
        return item("user:line", "", (mark,), LINE_Z)

    def _clocks(self, state: ClusterState, time_us: int, *, is_answered: bool) -> Iterator[SceneItem]:
        place, lettering = self._layout.user, self._lettering

        def centred(words: Message, above_bottom: float, style: Style, key: str) -> SceneItem:
            text = lettering.line(words, Point(place.centre.x, place.bottom - above_bottom), style, anchor="middle")
            return item(key, self._vm_id, (text,), LABEL_Z)

        is_pause = self._has_only_paused(state, time_us)
        since_us = state.vm(self._vm_id).down_since_us
        outage_us = blackout_so_far_us(state, time_us) if since_us is None else time_us - since_us
        role = Role.TEXT if outage_us else Role.ONLINE
        if not is_answered:
            role = Role.PENDING if is_pause else Role.FAILED
        is_unknown = state.vm(self._vm_id).unconverged_since_us is not None
        yield centred(
            UNKNOWN_TIME if is_unknown else duration_text(outage_us),
            35,
            Style(_FIGURE_SIZE, Face.SEMIBOLD, role),
            "outage",
        )
        name = msg("paused so far") if is_pause else msg("downtime so far")
        name = msg("length of the pause") if is_unknown else name
        yield centred(name, 18, Style(TEXT.size, Face.MEDIUM, role), "outage:name")
        yield centred(msg("elapsed {time}", time=duration_text(time_us)), 2, NOTE, "elapsed")

    def _has_only_paused(self, state: ClusterState, time_us: int) -> bool:
        """Whether the VM has at most paused. Of a migration that is not live, the run's outages say so beforehand."""
        vm = state.vm(self._vm_id)
        outages = [outage for outage in self._timeline.ended_outages if outage.vm == vm.id]
        if not self._is_live:
            return {outage.kind for outage in outages} == {OutageKind.PAUSE}
        if any(outage.kind is not OutageKind.PAUSE and outage.end_us <= time_us for outage in outages):
            return False
        return vm.down_since_us is None or vm.condition is VmCondition.PAUSED


@lru_cache(maxsize=64)
def _ping_row(answers: Sequence[bool], middle: Point) -> SceneItem:
    """Draw a green dot for each answered ping and a red cross for each other, so that colour is not the only sign."""
    dots, strokes, reach = [], [], _PING_RADIUS + 0.4
    for place, is_answered in enumerate(answers):
        x, y = middle.x + (place - (len(answers) - 1) / 2) * _PING_PITCH, middle.y
        if is_answered:
            dots.append(circle(Point(x, y), _PING_RADIUS))
        else:
            strokes += [polyline((Point(x - reach, y - rise), Point(x + reach, y + rise))) for rise in (reach, -reach)]
    marks = [area(joined(dots), Role.ONLINE)] if dots else []
    if strokes:
        marks.append(line(joined(strokes), Role.FAILED, 2.2))
    return item("pings", "", marks)
