"""The VMs on a node's card: a chip for each, as wide as its name.

Chips fill the card's rows. A card cannot grow, since the architect has placed others beside it. So a small design with
names such as PACS-APP01 has *dense* cards, which give their chips more and lower rows when they need them.

If the chips still do not fit, the card names those that do, and a last chip counts the rest. No name is shortened: one
that is wider than the card is set a little smaller, or else counted. A card only counts its VMs, by state, where it has
room for no name or for one among many, or where that last chip would hide a VM that is not running.
"""

from collections.abc import Collection, Iterator, Sequence
from copy import replace
from functools import lru_cache

from msgspec import Struct

from designer.base.texts import Message, as_message, msg, msg_n
from designer.base.units import memory_text
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import SceneItem, placed
from designer.drawing.symbols.display_state import VmStatus, status_name
from designer.drawing.symbols.node import dense_vm_area, has_long_name, vm_area
from designer.drawing.symbols.vm import (
    CHIP_GAP,
    ChipLook,
    chip,
    chip_height,
    chip_width,
    least_chip_height,
    more_chip,
    more_chip_width,
    short_chip_width,
)
from designer.drawing.symbols.vm_tally import tally_marks
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.workload import VirtualMachine, WorkloadKind

HostedVm = tuple[VirtualMachine, ChipLook]
_Name = tuple[str, WorkloadKind]

_CACHE_SIZE = 4096
_RADIUS = 5.0
_MOST_BESIDE_ONE_NAME = 4
_MOST_CHIPS = 12
"""No card has room for more, however short the names."""
_MOST_VMS_PER_DENSE_NODE = 6
_MOST_WIDE_SHARE = 0.25
"""The share of wide names up to which the usual rows serve. A few long names must not crowd every card."""
_DENSE_GAP = 1.5
_LEAST_SHARE = 0.75


class _Grid(Struct, frozen=True):
    """The rows of chips in the ``area`` of a card."""

    area: Rect
    rows: int
    row_height: float
    gap: float

    def slot(self, row: int, left: float, width: float) -> Rect:
        return Rect(self.area.x + left, self.area.y + row * (self.row_height + self.gap), width, self.row_height)


def has_dense_cards(design: Design, lettering: Lettering) -> bool:
    """Whether the design has few enough VMs to name them, and many names too wide for the usual rows."""
    if lettering.is_bare or len(design.vms) > _MOST_VMS_PER_DENSE_NODE * len(design.nodes):
        return False
    if any(has_long_name(node.name, lettering) for node in design.nodes):  # its second line takes that room
        return False
    short_width = short_chip_width(lettering)
    wide_count = sum(chip_width(vm.name, WorkloadKind.VIRTUAL_MACHINE, lettering) > short_width for vm in design.vms)
    return wide_count > _MOST_WIDE_SHARE * len(design.vms)


def vm_items(
    node_id: str,
    card: Rect,
    tenants: Sequence[HostedVm],
    lettering: Lettering,
    *,
    planned_off: Collection[str] = (),
    is_dense: bool = False,
) -> Iterator[SceneItem]:
    """Yield the chips of a node's VMs, and the count of those that have none."""
    slots = slots_for_all([vm for vm, _ in tenants], lettering, is_dense=is_dense)
    shown = list(tenants)
    hidden: list[HostedVm] = []
    if not slots:
        shown, hidden, slots = _split_visible(tenants, lettering, is_dense=is_dense)
    is_name_a_mere_sample = len(shown) == 1 and len(hidden) > _MOST_BESIDE_ONE_NAME
    if not shown or is_name_a_mere_sample or not all(map(_is_running, hidden)):
        yield _tally_item(node_id, card, tenants, lettering, planned_off=planned_off)
        return
    for (vm, look), slot in zip(shown, slots, strict=False):
        yield chip_item(vm, look, slot.moved(card.x, card.y), node_id, lettering=lettering)
    if hidden:
        slot = slots[-1].moved(card.x, card.y)
        marks = more_chip(len(hidden), slot.width, lettering, slot.height)
        yield placed(f"{node_id}:more", marks, slot, _RADIUS, part_of=node_id, element_id=node_id, hint=_names(hidden))


def slots_for_all(vms: Sequence[VirtualMachine], lettering: Lettering, *, is_dense: bool = False) -> tuple[Rect, ...]:
    """Return the place of each VM's chip, from the card's corner; none unless they all fit."""
    if len(vms) > _MOST_CHIPS:
        return ()
    return _slots_for_names(tuple((vm.name, vm.kind) for vm in vms), lettering, is_dense=is_dense)


@lru_cache(maxsize=_CACHE_SIZE)
def chip_item(vm: VirtualMachine, look: ChipLook, slot: Rect, node_id: str, *, lettering: Lettering) -> SceneItem:
    """Build a VM's chip in a slot of a node card."""
    marks = chip(replace(look, width=slot.width, height=slot.height, kind=vm.kind), lettering)
    hint = vm_hint(vm, look.status)
    key = f"{vm.id}@{node_id}" if look.ghost else vm.id
    return placed(key, marks, slot, _RADIUS, part_of=node_id, element_id=vm.id, hint=hint)


def vms_text(vms: Sequence[VirtualMachine]) -> Message:
    if all(vm.is_vm for vm in vms):
        return msg_n("{n} VM", "{n} VMs", len(vms))
    return msg_n("{n} role", "{n} roles", len(vms))


def vm_hint(vm: VirtualMachine, status: VmStatus) -> Message:
    """Return the tooltip of a VM or another role."""
    if not vm.is_vm:
        return msg(
            "{name} – {state} · {kind} · {access}",
            name=vm.name,
            state=status_name(status),
            kind=phrase_of_choice(vm.kind),
            access=" · ".join((vm.network_name or vm.name, *vm.addresses)),
        )
    return msg(
        "{name} – {state} · {memory} · {processors}",
        name=vm.name,
        state=status_name(status),
        memory=memory_text(vm.memory.startup_mib),
        processors=msg_n("{n} vCPU", "{n} vCPUs", vm.vcpus),
    )


@lru_cache(maxsize=256)
def _grids(lettering: Lettering, *, is_dense: bool) -> tuple[_Grid, ...]:
    """Return the ways to divide a card's room into rows, the most spacious first. A bare front has none."""
    if lettering.is_bare:
        return ()
    area, height = vm_area(lettering), chip_height(lettering)
    usual = _Grid(area, int((area.height + CHIP_GAP) // (height + CHIP_GAP)), height, CHIP_GAP)
    if not is_dense:
        return (usual,)
    area = dense_vm_area(lettering)
    most_rows = int((area.height + _DENSE_GAP) // (least_chip_height(lettering) + _DENSE_GAP))
    dense = []
    for rows in range(max(usual.rows, 1), most_rows + 1):
        row_height = min(height, (area.height + _DENSE_GAP) / rows - _DENSE_GAP)
        dense.append(_Grid(area, rows, row_height, _DENSE_GAP))
    return tuple(dense)


@lru_cache(maxsize=_CACHE_SIZE)
def _slots_for_names(names: tuple[_Name, ...], lettering: Lettering, *, is_dense: bool) -> tuple[Rect, ...]:
    """Take the first grid that holds all the names."""
    for grid in _grids(lettering, is_dense=is_dense):
        if slots := _slots([_width_in(grid, name, kind, lettering) for name, kind in names], grid):
            return slots
    return ()


def _width_in(grid: _Grid, name: str, kind: WorkloadKind, lettering: Lettering) -> float:
    """Return the width of a chip. One that is too wide is set smaller to fill its row, if it stays legible."""
    width = chip_width(name, kind, lettering)
    is_legible = not lettering.is_brief or _LEAST_SHARE * width <= grid.area.width
    return min(width, grid.area.width) if is_legible else width


def _slots(widths: Sequence[float], grid: _Grid, count_width: float = 0.0) -> tuple[Rect, ...]:
    """Put each chip into the first row that has room for it; return nothing if one finds none.

    With ``count_width``, the last row ends in a further slot of that width.
    """
    if not grid.rows:
        return ()
    rooms = [grid.area.width] * grid.rows
    if count_width:
        rooms[-1] -= count_width + grid.gap
    used = [0.0] * grid.rows
    slots = []
    for width in widths:
        row = next((row for row in range(grid.rows) if used[row] + width <= rooms[row]), None)
        if row is None:
            return ()
        slots.append(grid.slot(row, used[row], width))
        used[row] += width + grid.gap
    if count_width:
        slots.append(grid.slot(grid.rows - 1, used[-1], count_width))
    return tuple(slots)


def _split_visible(
    tenants: Sequence[HostedVm], lettering: Lettering, *, is_dense: bool
) -> tuple[list[HostedVm], list[HostedVm], tuple[Rect, ...]]:
    """Return the VMs that are named, the others, and the slots, of which the last is for the count.

    VMs that are not simply running are named first.
    """
    grids = _grids(lettering, is_dense=is_dense)
    if not grids:
        return [], list(tenants), ()
    by_urgency = sorted(range(len(tenants)), key=lambda place: _is_calm(tenants[place]))
    candidates = tuple((place, tenants[place][0].name, tenants[place][0].kind) for place in by_urgency[:_MOST_CHIPS])
    named, slots = _fitting_candidates(candidates, len(tenants), grids[-1], lettering)
    shown = [tenants[place] for place in named]
    hidden = [tenant for place, tenant in enumerate(tenants) if place not in named]
    return shown, hidden, slots


@lru_cache(maxsize=_CACHE_SIZE)
def _fitting_candidates(
    candidates: tuple[tuple[int, str, WorkloadKind], ...], total: int, grid: _Grid, lettering: Lettering
) -> tuple[tuple[int, ...], tuple[Rect, ...]]:
    """Try each VM, given by its place, name and kind; return the places of those that fit, and the slots."""
    count_width = more_chip_width(total, lettering)
    widths: dict[int, float] = {}
    slots: tuple[Rect, ...] = ()
    for place, name, kind in candidates:
        tried = widths | {place: _width_in(grid, name, kind, lettering)}
        in_order = tuple(tried[key] for key in sorted(tried))
        if fitting := _slots(in_order, grid, count_width):
            widths, slots = tried, fitting
    return tuple(sorted(widths)), slots


def _tally_item(
    node_id: str, card: Rect, tenants: Sequence[HostedVm], lettering: Lettering, *, planned_off: Collection[str]
) -> SceneItem:
    """Build ``20 VMs``, or their counts by state."""
    present = [(vm, look) for vm, look in tenants if not look.ghost]
    area = vm_area(lettering)
    planned = sum(vm.id in planned_off for vm, _ in present)
    whole = vms_text([vm for vm, _ in present])
    marks = tally_marks(whole, (look.status for _, look in present), area, lettering, planned=planned)
    rect = area.moved(card.x, card.y)
    return placed(f"{node_id}:more", marks, rect, _RADIUS, part_of=node_id, element_id=node_id, hint=_names(tenants))


def _is_running(tenant: HostedVm) -> bool:
    look = tenant[1]
    return look.status is VmStatus.RUNNING or look.ghost


def _is_calm(tenant: HostedVm) -> bool:
    look = tenant[1]
    return look.status is VmStatus.RUNNING and not look.ghost and not look.moving


def _names(tenants: Sequence[HostedVm]) -> Message:
    return as_message(tuple(vm.name for vm, _ in tenants))
