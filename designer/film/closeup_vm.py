"""The VM of a close-up: a card with its name, which holds its memory and its resources.

During a live migration, an outline of the card fills up at the target, and the VM's settings cross the link as a sheet.
When the group changes its owner, the card travels along the link, and its outline stays behind until the clean-up.
After a failure nothing travels: the card goes out on one node and appears on the other.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from math import pi, sin

from designer.drawing.graphics.geometry import Point, Rect, Transform, joined, point_along, polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Group, Mark, card, line
from designer.drawing.graphics.scene import BADGE_Z, SceneItem
from designer.engine.kernel.state import Act, ClusterState, GroupState, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.film.closeup_layout import CloseupLayout, Migration, eased, item
from designer.film.closeup_memory import MemoryMap, map_items, memory_maps, round_volumes, stage_fraction
from designer.film.closeup_stack import Stack

_RADIUS = 7.0
_NAME_SIZE = 13.5
_NAME_INDENT, _NAME_HEIGHT = 8.0, 23.0
_SHEET_WIDTH, _SHEET_HEIGHT = 13.0, 16.0
_SHEET_GROWTH = 1.1
"""By how much the sheet grows on its way, so that it is seen from the back of the room."""
_TO_AND_FROM_LINK = 0.15
"""The share of its motion that the sheet needs to reach the link, and again to leave it."""
_CARD_SHRINKAGE = 0.42
"""By how much the card shrinks on its way, so that it fits between the nodes."""
_FROZEN = frozenset({VmCondition.PAUSED, VmCondition.PAUSED_CRITICAL, VmCondition.STALLED})


class VmCard:
    """Draws the migrating VM on its node, and its outline on the other."""

    def __init__(
        self, timeline: Timeline, migration: Migration, stack: Stack, lettering: Lettering, *, vm_name: str
    ) -> None:
        self._timeline, self._migration, self._stack, self._lettering = timeline, migration, stack, lettering
        self._layout: CloseupLayout = stack.layout
        self._vm_name = vm_name
        self._volumes = round_volumes(timeline, migration)
        # These stay the same for many frames.
        self._frame = lru_cache(maxsize=8)(self._draw_frame)
        self._slots = lru_cache(maxsize=2)(stack.empty_slots)
        self._rows = lru_cache(maxsize=2)(self._draw_rows)

    def items(self, step: int, time_us: int, progress: float) -> Iterator[SceneItem]:
        """Draw the VM at a time within a step. ``progress`` is the share of the step's motion that has played."""
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        maps = memory_maps(self._migration, state, time_us, self._volumes)
        owner, former_owner = self._group(state).owner, self._group(before).owner
        is_sending_settings = step >= 0 and self._timeline.steps[step].kind is StepKind.STATE_SENT
        share = round(eased(progress), 3)

        for node_id, _ in self._layout.nodes:
            if node_id != owner:
                has_settings = self._has_copied_settings(state) and not (is_sending_settings and share < 1)
                yield from self._outline(
                    node_id, maps[node_id], self._opacity(state, time_us), has_settings=has_settings
                )
        if owner == former_owner or share >= 1:
            yield from self._whole_card(step, maps[owner], progress)
        else:
            yield from self._handover(step, time_us, maps[owner], share)
        if is_sending_settings and share < 1:
            yield self._travelling_sheet(share)

    def _handover(self, step: int, time_us: int, memory: MemoryMap, share: float) -> Iterator[SceneItem]:
        """Draw the card on its way to the group's new owner, where its outline may be waiting."""
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        owner, former_owner = self._group(state).owner, self._group(before).owner
        earlier_maps = memory_maps(self._migration, before, time_us, self._volumes)
        arriving = _marks_of(self._whole_card(step, memory, 1.0))
        if self._migration.procedure(state) is not None:
            yield from self._outline(owner, earlier_maps[owner], 1.0, has_settings=True)
            moving = Group(arriving, self._on_the_way(former_owner, owner, share))
        elif share < 0.5:
            leaving = _marks_of(self._whole_card(step - 1, earlier_maps[former_owner], 1.0))
            moving = Group(leaving, opacity=round(1 - 2 * share, 2))
        else:
            moving = Group(arriving, opacity=round(2 * share - 1, 2))
        yield item("vm", self._migration.vm, (moving,), BADGE_Z)

    def _on_the_way(self, source: str, target: str, share: float) -> Transform:
        """Return the transform that puts the card, as it is drawn on the target, at this share of its way there."""
        start, end = self._layout.vm_card(source).centre, self._layout.vm_card(target).centre
        lift = sin(pi * share)
        scale = 1 - _CARD_SHRINKAGE * lift
        x = start.x + (end.x - start.x) * share
        y = end.y + (self._layout.link_y - end.y) * lift
        return Transform(a=scale, d=scale, e=x - scale * end.x, f=y - scale * end.y)

    def _whole_card(self, step: int, memory: MemoryMap, progress: float) -> Iterator[SceneItem]:
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        group = self._group(state)
        yield self._frame(group.owner, is_outline=False, has_settings=True)
        yield from map_items(group.owner, self._layout.card(group.owner), memory, self._lettering)
        yield from self._rows(step, progress if group.resources != self._group(before).resources else 1.0)

    def _outline(self, node_id: str, memory: MemoryMap, opacity: float, *, has_settings: bool) -> Iterator[SceneItem]:
        """Draw what a node holds of a VM that runs on the other; nothing if it holds none of its memory."""
        if memory.is_empty:
            return
        parts = (
            self._frame(node_id, is_outline=True, has_settings=has_settings),
            *map_items(node_id, self._layout.card(node_id), memory, self._lettering),
            self._slots(node_id),
        )
        for part in parts:
            yield part if opacity >= 1 else item(part.key, node_id, (Group(part.marks, opacity=opacity),))

    def _opacity(self, state: ClusterState, time_us: int) -> float:
        """Return the opacity of the outline, which appears during the setup and fades during the clean-up."""
        procedure = self._migration.procedure(state)
        if procedure is None or procedure.stage is None:
            return 1.0
        done = stage_fraction(procedure, time_us)
        if procedure.stage.act is Act.CONNECT:
            return round(eased(done), 2)
        if procedure.stage.act is Act.TIDY:
            return round(1 - 0.85 * done * done, 2)
        return 1.0

    def _has_copied_settings(self, state: ClusterState) -> bool:
        procedure = self._migration.procedure(state)
        begun = () if procedure is None else procedure.stages[: procedure.index + 1]
        return any(stage.act is Act.SEND_STATE for stage in begun)

    def _travelling_sheet(self, share: float) -> SceneItem:
        source, target = self._migration.source, self._migration.target
        link_start, link_end = self._layout.link_ends(source)
        if share < _TO_AND_FROM_LINK:
            at = point_along((self._sheet_place(source), link_start), share / _TO_AND_FROM_LINK)
        elif share < 1 - _TO_AND_FROM_LINK:
            at = point_along((link_start, link_end), (share - _TO_AND_FROM_LINK) / (1 - 2 * _TO_AND_FROM_LINK))
        else:
            at = point_along((self._sheet_place(target), link_end), (1 - share) / _TO_AND_FROM_LINK)
        scale = 1 + _SHEET_GROWTH * sin(pi * share)
        sheet = Group(_sheet(Point(0, 0)), Transform(a=scale, d=scale, e=at.x, f=at.y))
        return item("settings", self._migration.vm, (sheet,), BADGE_Z)

    def _sheet_place(self, node_id: str) -> Point:
        box = self._layout.vm_card(node_id)
        return Point(box.right - _NAME_INDENT - _SHEET_WIDTH / 2, box.y + _NAME_HEIGHT / 2 + 1)

    def _draw_frame(self, node_id: str, *, is_outline: bool, has_settings: bool) -> SceneItem:
        """Draw the card's edge with the VM's name and, if the node has its settings, their sheet."""
        box = self._layout.vm_card(node_id)
        edge = Stroke(Role.DIM, 1.2, (5.0, 4.0)) if is_outline else Stroke(Role.TEXT, 1.6)
        style = Style(_NAME_SIZE, Face.SEMIBOLD, Role.DIM if is_outline else Role.TEXT)
        room = Rect(box.x + _NAME_INDENT, box.y + 1, box.width - 3 * _NAME_INDENT - _SHEET_WIDTH, _NAME_HEIGHT)
        marks: list[Mark] = [card(box, _RADIUS, Role.PANEL, edge), *self._lettering.whole(self._vm_name, room, style)]
        if has_settings:
            marks += _sheet(self._sheet_place(node_id))
        if is_outline:
            return item(f"{node_id}:outline", node_id, marks)
        return item("vm", self._migration.vm, marks)

    def _draw_rows(self, step: int, progress: float) -> tuple[SceneItem, ...]:
        state, before = self._timeline.state_after(step), self._timeline.state_after(step - 1)
        is_paused = state.vm(self._migration.vm).condition in _FROZEN
        return tuple(self._stack.rows(self._group(state), self._group(before), progress, is_paused=is_paused))

    def _group(self, state: ClusterState) -> GroupState:
        return next(group for group in state.groups if group.vm == self._migration.vm)


def _marks_of(items: Iterable[SceneItem]) -> tuple[Mark, ...]:
    return tuple(mark for part in items for mark in part.marks)


def _sheet(centre: Point) -> tuple[Mark, ...]:
    """Draw a sheet of paper with three lines, which stands for the VM's configuration and device state."""
    box = Rect(centre.x - _SHEET_WIDTH / 2, centre.y - _SHEET_HEIGHT / 2, _SHEET_WIDTH, _SHEET_HEIGHT)
    writing = []
    for top, length in ((4.5, 7.0), (8.0, 7.0), (11.5, 4.0)):
        writing.append(polyline((Point(box.x + 3, box.y + top), Point(box.x + 3 + length, box.y + top))))
    return card(box, 2, Role.PANEL, Stroke(Role.PRIMARY, 1.2)), line(joined(writing), Role.PRIMARY, 1.0)
