"""The VM's memory in a close-up: a map of pages on each node, derived from the engine's copy rounds."""

from collections.abc import Iterator, Mapping
from enum import Enum, auto
from functools import lru_cache
from math import ceil
from zlib import crc32

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import KIB_PER_MIB, memory_text, percent_text
from designer.drawing.graphics.geometry import Point, Rect, circle, joined, rectangle, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Mark, Path, area
from designer.drawing.graphics.scene import SceneItem
from designer.engine.kernel.state import Act, ClusterState, NodeStatus, Procedure, ProcedureKind, VmCondition
from designer.engine.kernel.timeline import Timeline
from designer.film.closeup_layout import MAP_HEIGHT, MAP_TOP, NOTE, VM_INDENT, Migration, item

COLUMNS, ROWS = 24, 4
PAGES = COLUMNS * ROWS
PAGE_SIZE = 8.0
SENDING = frozenset({Act.SEND, Act.PAUSE})
_WITHOUT_MEMORY = frozenset({VmCondition.SAVED, VmCondition.OFF, VmCondition.FAILED})


class PageState(Enum):
    """``RESERVED`` is allocated to the VM but does not hold its current content."""

    FREE = auto()
    RESERVED = auto()
    CURRENT = auto()
    DIRTY = auto()


class MemoryMap(Struct, frozen=True):
    """The pages of one node, row by row, and the line of text below them."""

    pages: tuple[PageState, ...]
    note: Message | None = None

    @property
    def is_empty(self) -> bool:
        return self.note is None and all(page is PageState.FREE for page in self.pages)


def round_volumes(timeline: Timeline, migration: Migration) -> dict[int, int]:
    """Return the KiB that each round sets out to send; a stage holds only the remainder once it is rescheduled."""
    volumes: dict[int, int] = {}
    for step in timeline.steps:
        procedure = migration.procedure(step.state)
        if procedure and procedure.stage and procedure.stage.act is Act.SEND:
            volumes.setdefault(procedure.stage.round, procedure.stage.volume_kib)
    return volumes


def stage_fraction(procedure: Procedure, time_us: int) -> float:
    """Return how much of the current stage is done, from 0 to 1."""
    if procedure.stage is None or procedure.stage.duration_us <= 0:
        return 1.0
    return min(max((time_us - procedure.since_us) / procedure.stage.duration_us, 0.0), 1.0)


def memory_maps(
    migration: Migration, state: ClusterState, time_us: int, volumes: Mapping[int, int]
) -> dict[str, MemoryMap]:
    """Return the map of the source and of the target, by node id."""
    vm = state.vm(migration.vm)
    maps = dict.fromkeys((migration.source, migration.target), _uniform(PageState.FREE))
    maps[vm.node] = _hosted(migration.vm, state, time_us)
    procedure = migration.procedure(state)
    if procedure and procedure.kind is ProcedureKind.LIVE and not procedure.is_rollback:
        if vm.node == migration.target:
            maps[migration.source] = _left_behind(procedure, time_us)
        elif any(stage.act is Act.CONNECT for stage in procedure.stages[: procedure.index + 1]):
            maps[migration.source], maps[migration.target] = _copying(procedure, vm.assigned_mib, time_us, volumes)
    return {
        node: _uniform(PageState.FREE) if state.node(node).condition is NodeStatus.DOWN else pages
        for node, pages in maps.items()
    }


def _uniform(page: PageState, note: Message | None = None) -> MemoryMap:
    return MemoryMap((page,) * PAGES, note)


def _split(share: float, first: PageState, rest: PageState, note: Message) -> MemoryMap:
    count = int(share * PAGES)
    return MemoryMap((first,) * count + (rest,) * (PAGES - count), note)


def _hosted(vm_id: str, state: ClusterState, time_us: int) -> MemoryMap:
    """Return the map of the node that owns the VM, apart from any live copy."""
    vm, procedure = state.vm(vm_id), state.procedure_of(vm_id)
    if procedure and procedure.stage:
        done = stage_fraction(procedure, time_us)
        share = percent_text(100 * done)
        if procedure.stage.act is Act.SAVE:
            return _split(done, PageState.RESERVED, PageState.CURRENT, msg("{share} saved to disk", share=share))
        if procedure.stage.act is Act.RESTORE:
            return _split(done, PageState.CURRENT, PageState.RESERVED, msg("{share} restored from disk", share=share))
    if vm.condition in _WITHOUT_MEMORY:
        return _uniform(PageState.FREE)
    return _uniform(PageState.CURRENT, msg("{size} of memory in use", size=memory_text(vm.assigned_mib)))


def _left_behind(procedure: Procedure, time_us: int) -> MemoryMap:
    if procedure.stage and procedure.stage.act in {Act.TIDY, Act.FINISH}:
        return _split(stage_fraction(procedure, time_us), PageState.FREE, PageState.RESERVED, msg("memory is released"))
    return _uniform(PageState.RESERVED, msg("kept until clean-up"))


def _copying(
    procedure: Procedure, assigned_mib: int, time_us: int, volumes: Mapping[int, int]
) -> tuple[MemoryMap, MemoryMap]:
    """Return the maps of source and target from the setup until the group changes its owner."""
    stage, size = procedure.stages[procedure.index], memory_text(assigned_mib)
    in_use = msg("{size} of memory in use", size=size)
    if stage.act is Act.CONNECT:
        return _uniform(PageState.CURRENT, in_use), _uniform(PageState.RESERVED, msg("{size} reserved", size=size))
    total_kib = max(assigned_mib * KIB_PER_MIB, 1)
    left_kib = stage.volume_kib * (1 - stage_fraction(procedure, time_us)) if stage.act in SENDING else 0.0
    unsent: frozenset[int] = frozenset()
    dirty_kib = 0.0
    dirty: frozenset[int] = frozenset()
    if stage.act is Act.SEND:
        done = 1 - left_kib / max(volumes[stage.round], 1)
        dirty_kib = procedure.stages[procedure.index + 1].volume_kib * max(done, 0.0)
        dirty = _scattered(stage.round + 1, dirty_kib / total_kib)
    missing_kib = min(left_kib + dirty_kib, total_kib)
    if stage.round == 1:
        unsent = frozenset(range(PAGES - ceil(PAGES * left_kib / total_kib), PAGES))
    else:
        dirty |= _scattered(stage.round or len(volumes) + 1, left_kib / total_kib)
        dirty_kib = missing_kib
    source = tuple(PageState.DIRTY if page in dirty else PageState.CURRENT for page in range(PAGES))
    target = tuple(
        PageState.RESERVED if page in dirty or page in unsent else PageState.CURRENT for page in range(PAGES)
    )
    changed = msg("{size} changed since it was copied", size=_volume_text(dirty_kib)) if dirty_kib else in_use
    missing = msg("{size} still to copy", size=_volume_text(missing_kib)) if missing_kib else msg("copy complete")
    if stage.act is Act.SEND:
        missing = msg("round {round}: {state}", round=stage.round, state=missing)
    return MemoryMap(source, changed), MemoryMap(target, missing)


def _volume_text(kib: float) -> Message:
    """Format an amount of memory; less than 1 MiB is given in KiB."""
    return msg("{value}\u00a0KiB", value=ceil(kib)) if kib < KIB_PER_MIB else memory_text(round(kib / KIB_PER_MIB))


def _scattered(round_number: int, share: float) -> frozenset[int]:
    """Pick the pages that a round sends. The engine knows only their amount; any amount shows as at least one."""
    shuffled = sorted(range(PAGES), key=lambda page: crc32(f"{round_number}:{page**3}".encode()))
    return frozenset(shuffled[: ceil(share * PAGES)])


def map_items(node_id: str, card: Rect, memory: MemoryMap, lettering: Lettering) -> Iterator[SceneItem]:
    """Draw a map with one item per row, so that a frame changes few of them."""
    for row in range(ROWS):
        yield _row_item(node_id, card, row, memory.pages[row * COLUMNS : (row + 1) * COLUMNS])
    if memory.note is not None:
        x, y = card.x + VM_INDENT, card.y + MAP_TOP + MAP_HEIGHT + 16
        # The note on dirty pages is also their legend.
        sign = [_page_mark(PageState.DIRTY, [Point(x, y - PAGE_SIZE)])] if PageState.DIRTY in memory.pages else []
        note = lettering.line(memory.note, Point(x + PAGE_SIZE + 5 if sign else x, y), NOTE)
        yield item(f"{node_id}:memory", node_id, (*sign, note))


@lru_cache(maxsize=512)
def _row_item(node_id: str, card: Rect, row: int, pages: tuple[PageState, ...]) -> SceneItem:
    pitch = (card.width - 2 * VM_INDENT - PAGE_SIZE) / (COLUMNS - 1)
    top = card.y + MAP_TOP + row * (MAP_HEIGHT - PAGE_SIZE) / (ROWS - 1)
    corners = [Point(round(card.x + VM_INDENT + column * pitch, 1), top) for column in range(COLUMNS)]
    marks = (
        _page_mark(kind, [corner for corner, page in zip(corners, pages, strict=True) if page is kind])
        for kind in PageState
        if kind in pages
    )
    return item(f"{node_id}:pages:{row}", node_id, marks)


def _page_mark(kind: PageState, corners: list[Point]) -> Mark:
    """Draw pages of one kind: dirty ones are round and reserved ones hollow, so that colour is not the only sign."""
    boxes = [Rect(x, y, PAGE_SIZE, PAGE_SIZE) for x, y in corners]
    if kind is PageState.DIRTY:
        rings = joined(circle(box.centre, PAGE_SIZE / 2 - 1) for box in boxes)
        return Path(rings, Role.REPLICATION_TINT, Stroke(Role.REPLICATION, 2.4))
    if kind is PageState.RESERVED:
        # Square corners are stroked several times as fast, and a whole map of these is drawn in each frame of a fade.
        return Path(joined(rectangle(box.grown(-0.5)) for box in boxes), None, Stroke(Role.PRIMARY, 0.6))
    squares = joined(rounded_rectangle(box, 1.8) for box in boxes)
    return area(squares, Role.PRIMARY if kind is PageState.CURRENT else Role.TRACK)
