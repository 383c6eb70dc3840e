"""The group's resources in a close-up: a numbered stack on the owner node, and empty slots on the other."""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle, translation
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Path, area, card
from designer.drawing.graphics.scene import BADGE_Z, SceneItem
from designer.engine.kernel.state import MOVEMENTS, GroupState, Phase, ProcedureKind, ResourceKind, ResourceStatus
from designer.engine.kernel.timeline import Timeline
from designer.film.closeup_layout import PADDING, CloseupLayout, Migration, eased, item
from designer.model.design import Design
from designer.model.workload import ResourceGroup
from designer.resilience.failover.dependencies import VM, group_chain

_RADIUS = 5.0
_NAME_LEFT = 28.0
_NAME_SIZE = 12.0
_STATES = {
    ResourceStatus.ONLINE: (msg_in("state of a resource", "Online"), Role.ONLINE),
    ResourceStatus.OFFLINE: (msg_in("state of a resource", "Offline"), Role.OFFLINE),
    ResourceStatus.FAILED: (msg_in("state of a resource", "Failed"), Role.FAILED),
    ResourceStatus.ONLINE_PENDING: (msg_in("state of a resource", "Online pending"), Role.PENDING),
    ResourceStatus.OFFLINE_PENDING: (msg_in("state of a resource", "Offline pending"), Role.PENDING),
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


def online_directions(timeline: Timeline, migration: Migration) -> Iterator[bool]:
    """Yield for each step whether the resources come online, as after the handover or in a restart."""
    upwards = False
    for step in timeline.steps:
        procedure = step.state.procedure_of(migration.vm)
        if procedure is not None and procedure.kind in MOVEMENTS:
            upwards = step.state.vm(migration.vm).node == migration.target or procedure.is_rollback
        elif procedure is not None and procedure.kind is ProcedureKind.RESTART:
            upwards = procedure.phase is not Phase.OFFLINE
        yield upwards


class Stack(Struct, frozen=True):
    """Draws the resources of one group."""

    resources: tuple[StackRow, ...]
    layout: CloseupLayout
    lettering: Lettering

    def items(
        self, group: GroupState, came_from: str, progress: float, *, upwards: bool, is_paused: bool
    ) -> Iterator[SceneItem]:
        """Draw the stack on its way from ``came_from`` to its owner, numbered in online order.

        The VM's resource stays online for the cluster while the guest ``is_paused``; its row then says so.
        """
        # It fades out on one node and in on the other, because a flight between them would cover the clocks.
        is_leaving = came_from != group.owner and progress < 0.5
        host = came_from if is_leaving else group.owner
        faded = 0.0 if came_from == group.owner else eased(1 - abs(2 * progress - 1))
        towards_gap = 1 if host == self.layout.nodes[0][0] else -1
        shift = translation(round(towards_gap * PADDING * faded, 1), 0)
        yield from (_slots(self, node_id) for node_id, _ in self.layout.nodes if node_id != host)
        statuses = {resource.kind: resource.status for resource in group.resources}
        for index, resource in enumerate(self.resources):
            status = statuses[resource.key]
            look = _STATES.get(status, (status.label, Role.PENDING))
            if is_paused and resource.key == VM and status is ResourceStatus.ONLINE:
                look = _PAUSED
            marks = _row(self, host, index, look, upwards=upwards)
            moved = (Group(marks, shift, opacity=round(1 - faded, 2)),) if faded else marks
            yield item(f"resource:{resource.key}", group.vm, moved, BADGE_Z)


def _slots(stack: Stack, node_id: str) -> SceneItem:
    marks: list[Mark] = []
    for index, resource in enumerate(stack.resources):
        box = stack.layout.row(node_id, index)
        at = Point(box.x + _NAME_LEFT, baseline(box.centre.y, _NAME_SIZE))
        name = stack.lettering.line(resource.name, at, Style(_NAME_SIZE, role=Role.FAINT), room=box.right - at.x - 8)
        marks += (Path(rounded_rectangle(box, _RADIUS), None, Stroke(Role.LINE, 1.0, (4.0, 3.0))), name)
    return item(f"{node_id}:slots", node_id, marks)


def _row(
    stack: Stack, node_id: str, index: int, look: tuple[Message | str, Role], *, upwards: bool
) -> tuple[Mark, ...]:
    box, lettering, count = stack.layout.row(node_id, index), stack.lettering, len(stack.resources)
    words, role = look
    middle = box.centre.y
    state = lettering.line(
        words, Point(box.right - 8, baseline(middle, 10.5)), Style(10.5, Face.SEMIBOLD, role), anchor="end"
    )
    at = Point(box.x + _NAME_LEFT, baseline(middle, _NAME_SIZE))
    number = str(count - index)
    return (
        card(box, _RADIUS, Role.PANEL, Stroke(role, 2.2 if role in {Role.PENDING, Role.FAILED} else 1.0)),
        Group((area(rounded_rectangle(box, _RADIUS), role),), opacity=0.09),
        lettering.line(number, Point(box.x + 14, at.y), Style(_NAME_SIZE, Face.BOLD, role), anchor="middle"),
        lettering.line(stack.resources[index].name, at, Style(_NAME_SIZE, Face.MEDIUM), room=state.origin.x - at.x - 6),
        state,
        *((_order_arrow(box, upwards=upwards),) if index < count - 1 else ()),
    )


def _order_arrow(above: Rect, *, upwards: bool) -> Mark:
    """Draw the arrowhead below a row that points to the resource whose turn is next."""
    x, near, far = above.x + 14, above.bottom + 1.8, above.bottom + 6.2
    base, tip = (far, near) if upwards else (near, far)
    return area(polyline((Point(x - 4, base), Point(x + 4, base), Point(x, tip)), closed=True), Role.DIM)
