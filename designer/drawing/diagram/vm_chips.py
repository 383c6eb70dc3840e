"""The VMs on a node's card: a chip for each, as wide as its name.

Chips fill the card's rows. If they do not all fit, the longest names are shortened, as far as that makes room for all.
Otherwise the card names those that fit, and a last chip counts the rest. It only counts its VMs, by state, where it has
room for no name or for one among many, or where that last chip would hide a VM that is not running.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from functools import lru_cache

from designer.base.texts import Message, msg, msg_n
from designer.base.units import memory_text
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import SceneItem, placed
from designer.drawing.symbols.display_state import VmStatus, status_name
from designer.drawing.symbols.node import vm_area
from designer.drawing.symbols.vm import (
    CHIP_GAP,
    ChipLook,
    chip,
    chip_height,
    chip_width,
    more_chip,
    more_chip_width,
    shortest_chip_width,
)
from designer.drawing.symbols.vm_tally import tally_marks
from designer.help.role_texts import role_kind_name
from designer.model.workload import VirtualMachine, WorkloadKind

HostedVm = tuple[VirtualMachine, ChipLook]

_CACHE_SIZE = 4096
_RADIUS = 5.0
_SHORTENING_STEP = 4.0
_MOST_BESIDE_ONE_NAME = 4
_MOST_CHIPS = 12
"""No card has room for more, however short the names."""


def vm_items(
    node_id: str, card: Rect, tenants: Sequence[HostedVm], lettering: Lettering, *, planned_off: Collection[str] = ()
) -> Iterator[SceneItem]:
    """Yield the chips of a node's VMs, and the count of those that have none."""
    slots = slots_for_all([vm for vm, _ in tenants], lettering)
    shown = list(tenants)
    hidden: list[HostedVm] = []
    if not slots:
        shown, hidden, slots = _split_visible(tenants, lettering)
    is_name_a_mere_sample = len(shown) == 1 and len(hidden) > _MOST_BESIDE_ONE_NAME
    if not shown or is_name_a_mere_sample or not all(map(_is_running, hidden)):
        yield _tally_item(node_id, card, tenants, lettering, planned_off=planned_off)
        return
    for (vm, look), slot in zip(shown, slots, strict=False):
        yield chip_item(vm, look, slot.moved(card.x, card.y), node_id, lettering=lettering)
    if hidden:
        slot = slots[-1].moved(card.x, card.y)
        marks = more_chip(len(hidden), slot.width, lettering)
        yield placed(f"{node_id}:more", marks, slot, _RADIUS, part_of=node_id, element_id=node_id, hint=_names(hidden))


def slots_for_all(vms: Sequence[VirtualMachine], lettering: Lettering) -> tuple[Rect, ...]:
    """Return the place of each VM's chip, from the card's corner; none unless they all fit."""
    if len(vms) > _MOST_CHIPS:
        return ()
    return _slots_with_shortening(tuple(chip_width(vm.name, vm.kind, lettering) for vm in vms), lettering)


@lru_cache(maxsize=_CACHE_SIZE)
def chip_item(vm: VirtualMachine, look: ChipLook, slot: Rect, node_id: str, *, lettering: Lettering) -> SceneItem:
    """Build a VM's chip in a slot of a node card."""
    marks = chip(replace(look, width=slot.width, kind=vm.kind), lettering)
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
            kind=role_kind_name(vm.kind),
            access=" · ".join((vm.network_name or vm.name, *vm.addresses)),
        )
    return msg(
        "{name} – {state} · {memory} · {processors}",
        name=vm.name,
        state=status_name(status),
        memory=memory_text(vm.memory.startup_mib),
        processors=msg_n("{n} vCPU", "{n} vCPUs", vm.vcpus),
    )


@lru_cache(maxsize=_CACHE_SIZE)
def _slots_with_shortening(widths: tuple[float, ...], lettering: Lettering) -> tuple[Rect, ...]:
    """Narrow the widest chips step by step, until all fit."""
    limit = min(max(widths, default=0.0), vm_area(lettering).width)
    while not (slots := _slots(tuple(min(width, limit) for width in widths), lettering)):
        limit -= _SHORTENING_STEP
        if limit < shortest_chip_width(lettering):
            return ()
    return slots


def _slots(widths: tuple[float, ...], lettering: Lettering, count_width: float = 0.0) -> tuple[Rect, ...]:
    """Put each chip into the first row that has room for it; return nothing if one finds none.

    With ``count_width``, the last row ends in a further slot of that width.
    """
    area, height = vm_area(lettering), chip_height(lettering)
    row_count = int((area.height + CHIP_GAP) // (height + CHIP_GAP))
    if lettering.is_bare or not row_count:
        return ()
    rooms = [area.width] * row_count
    if count_width:
        rooms[-1] -= count_width + CHIP_GAP
    used = [0.0] * row_count
    slots = []
    for width in widths:
        row = next((row for row in range(row_count) if used[row] + width <= rooms[row]), None)
        if row is None:
            return ()
        slots.append(Rect(area.x + used[row], area.y + row * (height + CHIP_GAP), width, height))
        used[row] += width + CHIP_GAP
    if count_width:
        slots.append(Rect(area.x + used[-1], area.y + (row_count - 1) * (height + CHIP_GAP), count_width, height))
    return tuple(slots)


def _split_visible(
    tenants: Sequence[HostedVm], lettering: Lettering
) -> tuple[list[HostedVm], list[HostedVm], tuple[Rect, ...]]:
    """Return the VMs that are named, the others, and the slots, of which the last is for the count.

    VMs that are not simply running are named first.
    """
    by_urgency = sorted(range(len(tenants)), key=lambda place: _is_calm(tenants[place]))
    candidates = tuple((place, tenants[place][0].name, tenants[place][0].kind) for place in by_urgency[:_MOST_CHIPS])
    named, slots = _fitting_candidates(candidates, len(tenants), lettering)
    shown = [tenants[place] for place in named]
    hidden = [tenant for place, tenant in enumerate(tenants) if place not in named]
    return shown, hidden, slots


@lru_cache(maxsize=_CACHE_SIZE)
def _fitting_candidates(
    candidates: tuple[tuple[int, str, WorkloadKind], ...], total: int, lettering: Lettering
) -> tuple[tuple[int, ...], tuple[Rect, ...]]:
    """Try each VM, given by its place, name and kind; return the places of those that fit, and the slots."""
    row_width = vm_area(lettering).width
    count_width = more_chip_width(total, lettering)
    widths: dict[int, float] = {}
    slots: tuple[Rect, ...] = ()
    for place, name, kind in candidates:
        tried = widths | {place: min(chip_width(name, kind, lettering), row_width)}
        in_order = tuple(tried[key] for key in sorted(tried))
        if fitting := _slots(in_order, lettering, count_width):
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
    return msg("{items}", items=tuple(vm.name for vm, _ in tenants))
