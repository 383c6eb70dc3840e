"""What stands between and below the nodes of a close-up: the network, the clocks and the legend."""

from collections.abc import Iterator, Mapping

from designer.base.texts import Message, msg, msg_in
from designer.base.units import rate_text
from designer.drawing.graphics.geometry import Point, Rect, joined, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path
from designer.drawing.graphics.ruler import elided
from designer.drawing.graphics.scene import FLOW_Z, LABEL_Z, LINE_Z, SceneItem
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, cross, directed, stroke_of
from designer.drawing.symbols.pill import label, label_style, label_width
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.guest_status import GuestStatus, guest_status
from designer.engine.kernel.state import Act, ClusterState, Moved, Phase, Procedure, ProcedureKind, VmCondition, VmState
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.transfer.bandwidth import rate_text_of
from designer.film.clocks import BLACKOUT, ELAPSED, ClockReading, blackout_so_far_us
from designer.film.closeup_layout import MAP_HEIGHT, MAP_TOP, CloseupLayout, Migration, item
from designer.film.closeup_luns import ACTIVE_PATH, IDLE_PATH
from designer.film.closeup_memory import PAGE_SIZE, SENDING, PageState, page_mark, volume_text
from designer.model.design import Design
from designer.resilience.network.migration_path import path_over

_SMALL = Style(10.5, role=Role.DIM)
_PACKET_PITCH = 26.0
_PACKETS_PER_STEP = 5
_CLOCK_NAME = Style(11.5, role=Role.DIM)
_ACTIVITIES = {
    Act.CHECK_STATE: msg("checking the cluster"),
    Act.CHECK_HOSTS: msg("checking the hosts"),
    Act.CHECK_MEMORY: msg("checking memory"),
    Act.CHECK_STORAGE: msg("checking storage"),
    Act.CONNECT: msg("setting up"),
    Act.PAUSE: msg("last pages and CPU state"),
    Act.SAVE: msg("saving the VM"),
    Act.SHUT_DOWN: msg("shutting down"),
    Act.OWNER: msg("group changes owner"),
    Act.RESTORE: msg("restoring the VM"),
    Act.BOOT: msg("booting"),
    Act.RESUME: msg("resuming the VM"),
    Act.TIDY: msg("cleaning up"),
}
_ROLE_ACTIVITIES = _ACTIVITIES | {Act.SHUT_DOWN: msg("stopping the service"), Act.BOOT: msg("starting the service")}
_PHASES = {
    Phase.OFFLINE: msg("going offline, top down"),
    Phase.ROLE_CHANGE: msg("switching the storage"),
    Phase.ONLINE: msg("coming online, bottom up"),
}
_OUTCOMES = {
    RunOutcome.COMPLETED: msg("migration complete"),
    RunOutcome.CANCELLED: msg("migration cancelled"),
    RunOutcome.FAILED: msg("migration failed"),
}
_ROLE_OUTCOMES = {
    RunOutcome.COMPLETED: msg("move complete"),
    RunOutcome.CANCELLED: msg("move cancelled"),
    RunOutcome.FAILED: msg("move failed"),
}


def network_items(
    design: Design,
    migration: Migration,
    layout: CloseupLayout,
    state: ClusterState,
    *,
    lettering: Lettering,
    flow: float | None,
) -> Iterator[SceneItem]:
    """Draw the network that carries the memory. ``flow`` moves the pages along it; None draws none."""
    (left_id, left), (_, right) = layout.nodes
    y = left.y + MAP_TOP + MAP_HEIGHT / 2 + 10
    points = (Point(left.right, y), Point(right.x, y))[:: 1 if left_id == migration.source else -1]
    network, middle = design.network(migration.network), layout.gap.centre.x
    path = path_over(design, down_of(state), network, (design.node(migration.source), design.node(migration.target)))
    procedure = migration.procedure(state)
    is_sending = bool(path and procedure and procedure.stage and procedure.stage.act in SENDING)
    element = path.line.id if path and path.line else network.id
    if path is None:  # so that the cut link can be repaired from the picture
        element = next((link.id for link in design.network_links if link.id in down_of(state).links), network.id)
    stroke = Stroke(Role.PRIMARY, 2.4 if is_sending else 1.2) if path else stroke_of(LinkKind.LAN, Health.DOWN)
    marks = directed(points, stroke, forward=is_sending, backward=False)
    yield item("network", element, marks if path else (*marks, *cross(Point(middle, y))), LINE_Z)
    if is_sending and flow is not None:
        yield item("network:flow", element, (_packets(points[0], points[1], flow),), FLOW_Z)
    if path is None:
        rate = msg_in("state of an element", "failed")
    else:
        rate = rate_text_of(procedure.rate_bps) if is_sending and procedure else rate_text(path.rate_mbit)
    style = label_style(stroke.role)
    room = layout.gap.width - label_width(lettering, msg("{name} · {state}", name="", state=rate))
    name = elided(lettering.ruler, lettering.shown(network.name), room, size=style.size, face=style.face, is_name=True)
    words = msg("{name} · {state}", name=name, state=rate)
    whole = msg("{name} · {state}", name=network.name, state=rate)
    pill = list(label(lettering, words, Point(middle, y - 22), role=stroke.role, whole=whole).marks)
    if path and path.line:
        over = msg("over {link}", link=path.line.name)
        pill.append(lettering.line(over, Point(middle, y - 38), _SMALL, anchor="middle", room=layout.gap.width))
    yield item("network:label", element, pill, LABEL_Z)


def _packets(start: Point, end: Point, flow: float) -> Mark:
    direction, length = (1 if end.x > start.x else -1), abs(end.x - start.x)
    offset = round(flow * _PACKETS_PER_STEP % 1 * _PACKET_PITCH / 2) * 2
    distances = (6 + offset + number * _PACKET_PITCH for number in range(int(length / _PACKET_PITCH)))
    boxes = (Rect(start.x + direction * at - 4.5, start.y - 4.5, 9, 9) for at in distances if at < length - 18)
    return Path(joined(rounded_rectangle(box, 2) for box in boxes), Role.PRIMARY, Stroke(Role.PANEL, 1.0))


def activity_items(
    migration: Migration,
    layout: CloseupLayout,
    state: ClusterState,
    volumes: Mapping[int, int],
    *,
    lettering: Lettering,
) -> Iterator[SceneItem]:
    """Say in a few words what the migration is doing, or how it has ended."""
    procedure = migration.procedure(state)
    outcomes = _ROLE_OUTCOMES if migration.is_role else _OUTCOMES
    ending = next((outcomes.get(RunOutcome(moved.outcome)) for moved in state.moved if moved.vm == migration.vm), None)
    words = _activity(migration, procedure, volumes) if procedure else ending
    if words is not None:
        at = Point(layout.gap.centre.x, layout.gap.y + MAP_TOP + MAP_HEIGHT + 14)
        yield item(
            "activity",
            migration.vm,
            _centred(words, at, Style(11.5, Face.MEDIUM), layout=layout, lettering=lettering),
            LABEL_Z,
        )


def _activity(migration: Migration, procedure: Procedure, volumes: Mapping[int, int]) -> Message | None:
    stage = procedure.stage
    if stage is None:
        return None
    if procedure.is_rollback:
        return msg("rolling back")
    if stage.act is Act.SEND:
        return msg("round {round} · {size}", round=stage.round, size=volume_text(volumes[stage.round]))
    return (_ROLE_ACTIVITIES if migration.is_role else _ACTIVITIES).get(stage.act) or _PHASES.get(stage.phase)


def _centred(words: Message, at: Point, style: Style, *, layout: CloseupLayout, lettering: Lettering) -> list[Mark]:
    lines = lettering.rows(words, style, layout.gap.width)
    return [
        lettering.line(text, Point(at.x, at.y + 14 * row), style, anchor="middle") for row, text in enumerate(lines)
    ]


def clock_items(
    migration: Migration,
    layout: CloseupLayout,
    state: ClusterState,
    time_us: int,
    *,
    lettering: Lettering,
) -> Iterator[SceneItem]:
    """Draw two named clocks: the time since the start, and the part of it for which the VM has not been running."""
    vm = state.vm(migration.vm)
    has_failed = vm.restarted or Moved(vm.id, RunOutcome.FAILED.value) in state.moved
    outage_name = BLACKOUT if migration.kind is ProcedureKind.LIVE and not has_failed else msg("downtime")
    role, condition = _guest_look(state, vm, is_role=migration.is_role)
    gap = layout.gap
    y = max(gap.y + 154, gap.centre.y + 40)

    def clock(reading: ClockReading, x: float, role: Role) -> tuple[Mark, ...]:
        name = lettering.line(reading.name, Point(x, y - 26), _CLOCK_NAME, anchor="middle", room=gap.width / 2)
        return name, lettering.line(reading.figure, Point(x, y), Style(24, Face.SEMIBOLD, role), anchor="middle")

    left, right = gap.centre.x - gap.width / 4, gap.centre.x + gap.width / 4
    parts = {
        "clock:elapsed": clock(ClockReading(ELAPSED, time_us), left, Role.TEXT),
        "clock:blackout": clock(ClockReading(outage_name, blackout_so_far_us(state, time_us)), right, role),
        "guest": (
            lettering.line(condition, Point(gap.centre.x, y + 19), Style(11.5, Face.MEDIUM, role), anchor="middle"),
        ),
    }
    for key, marks in parts.items():
        yield item(key, migration.vm, marks, LABEL_Z)


def _guest_look(state: ClusterState, vm: VmState, *, is_role: bool) -> tuple[Role, Message]:
    """Return the colour of the blackout clock, and the words that say whether it is counting."""
    status = guest_status(state, vm)
    if status is GuestStatus.RUNNING:
        return Role.ONLINE, msg("service running") if is_role else msg("VM running")
    if vm.condition is VmCondition.PAUSED and not is_role:
        return Role.PENDING, msg_in("VM in a sketch", "VM paused")
    if status is GuestStatus.UNREACHABLE:
        return Role.PENDING, msg_in("state of a VM", "unreachable")
    words = msg("service not running") if is_role else msg("VM not running")
    if vm.condition is VmCondition.FAILED:
        return Role.FAILED, words
    return Role.OFFLINE if vm.down_since_us is None else Role.PENDING, words


def legend_item(migration: Migration, layout: CloseupLayout, lettering: Lettering, *, has_luns: bool) -> SceneItem:
    """Explain the pages and the paths to storage in one centred row."""
    entries: list[tuple[PageState | Stroke, Message]] = [(PageState.CURRENT, msg("memory page"))]
    if migration.kind is ProcedureKind.LIVE:
        entries.append((PageState.DIRTY, msg("dirty page (changed since copied)")))
    if migration.kind is not ProcedureKind.MOVE:
        entries.append((PageState.RESERVED, msg("reserved page")))
    if has_luns:
        entries += [(ACTIVE_PATH, msg("active I/O path")), (IDLE_PATH, msg("idle I/O path"))]
    widths = [(14 if isinstance(sign, PageState) else 24) + lettering.width(words, _SMALL) for sign, words in entries]
    x, y = layout.legend.centre.x - (sum(widths) + 20 * (len(widths) - 1)) / 2, layout.legend.centre.y + 3
    marks: list[Mark] = []
    for (sign, words), width in zip(entries, widths, strict=True):
        if isinstance(sign, PageState):
            marks.append(page_mark(sign, [Point(x, y - PAGE_SIZE / 2)]))
        else:
            marks.append(Path(polyline((Point(x, y), Point(x + 18, y))), None, sign))
        marks.append(lettering.line(words, Point(x + width, baseline(y, _SMALL.size)), _SMALL, anchor="end"))
        x += width + 20
    return item("legend", "", marks)
