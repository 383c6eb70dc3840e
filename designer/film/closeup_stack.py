"""The group's resources in a close-up: a stack of rows in the VM's card, and empty slots in its outline."""

from collections.abc import Iterator
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Path, area, card
from designer.drawing.graphics.scene import SceneItem
from designer.engine.kernel.state import GroupState, ResourceKind, ResourceStatus
from designer.film.closeup_layout import PADDING, CloseupLayout, item
from designer.model.design import Design
from designer.model.workload import ResourceGroup
from designer.resilience.failover.dependencies import VM, group_chain

_RADIUS = 5.0
_NAME_SIZE = 13.0
_TINT_AT_REST, _TINT_IN_MOTION = 0.09, 0.32
_STATES = {
    ResourceStatus.ONLINE: (msg_in("state of a resource", "Online"), Role.ONLINE),
    ResourceStatus.OFFLINE: (msg_in("state of a resource", "Offline"), Role.OFFLINE),
    ResourceStatus.FAILED: (msg_in("state of a resource", "Failed"), Role.FAILED),
    ResourceStatus.ONLINE_PENDING: (msg_in("state of a resource", "Coming online"), Role.PENDING),
    ResourceStatus.OFFLINE_PENDING: (msg_in("state of a resource", "Going offline"), Role.PENDING),
}
_PAUSED = (msg_in("state of a resource", "Paused"), Role.PENDING)


class StackRow(Struct, frozen=True):
    """A row of the stack: the resource's key in the engine's state, and its name."""

    key: str
    name: Message | str


def resources_of(design: Design, group: ResourceGroup) -> tuple[StackRow, ...]:
    """Return the group's resources in the order in which they go offline."""
    chain = group_chain(design, group)
    short: dict[str, Message] = (
        {ResourceKind.CONFIGURATION: msg("VM Configuration")} if design.vm(group.vm).is_vm else {}
    )
    return tuple(StackRow(key, short.get(key, chain.name_of(key))) for key in chain.downwards)


class Stack(Struct, frozen=True):
    """Draws the resources of one group."""

    resources: tuple[StackRow, ...]
    layout: CloseupLayout
    lettering: Lettering

    def rows(self, group: GroupState, before: GroupState, progress: float, *, is_paused: bool) -> Iterator[SceneItem]:
        """Draw the resources on their owner. One that has changed since ``before`` is in motion, by ``progress``.

        The VM's resource stays online for the cluster while the guest ``is_paused``; its row then says so.
        """
        statuses = {resource.kind: resource.status for resource in group.resources}
        earlier_statuses = {resource.kind: resource.status for resource in before.resources}
        for index, resource in enumerate(self.resources):
            status = statuses[resource.key]
            words, role = _STATES.get(status, (status.label, Role.PENDING))
            if is_paused and resource.key == VM and status is ResourceStatus.ONLINE:
                words, role = _PAUSED
            box = self.layout.row(group.owner, index)
            tint = _tint(box, role, status, 1.0 if status is earlier_statuses[resource.key] else progress)
            style, is_notable = Style(12, Face.SEMIBOLD, role), role in {Role.PENDING, Role.FAILED}
            at = Point(box.right - PADDING, baseline(box.centre.y, style.size))
            state = self.lettering.line(words, at, style, anchor="end")
            name = self.lettering.whole(resource.name, _name_box(box, state.origin.x), Style(_NAME_SIZE, Face.MEDIUM))
            edge = card(box, _RADIUS, Role.PANEL, Stroke(role, 2.2 if is_notable else 1.0))
            yield item(f"resource:{resource.key}", group.vm, (edge, tint, *name, state))

    def empty_slots(self, node_id: str) -> SceneItem:
        marks: list[Mark] = []
        for index, resource in enumerate(self.resources):
            box = self.layout.row(node_id, index)
            name = self.lettering.whole(resource.name, _name_box(box, box.right), Style(_NAME_SIZE, role=Role.FAINT))
            marks += (Path(rounded_rectangle(box, _RADIUS), None, Stroke(Role.LINE, 1.0, (4.0, 3.0))), *name)
        return item(f"{node_id}:slots", node_id, marks)


def _tint(box: Rect, role: Role, status: ResourceStatus, progress: float) -> Mark:
    """Tint a row. It fills while its resource comes online, empties while it goes offline, and then lights up."""
    filled, opacity = 1.0, _TINT_AT_REST
    if progress < 1 and status is ResourceStatus.ONLINE_PENDING:
        filled, opacity = progress, _TINT_IN_MOTION
    elif progress < 1 and status is ResourceStatus.OFFLINE_PENDING:
        filled, opacity = 1 - progress, _TINT_IN_MOTION
    elif progress < 1:
        opacity = _TINT_IN_MOTION + (_TINT_AT_REST - _TINT_IN_MOTION) * progress
    tinted = replace(box, width=max(round(box.width * filled), 2 * _RADIUS))
    return Group((area(rounded_rectangle(tinted, _RADIUS), role),), opacity=round(opacity, 2))


def _name_box(row: Rect, right: float) -> Rect:
    return Rect(row.x + PADDING, row.y, right - row.x - PADDING - 6, row.height)
