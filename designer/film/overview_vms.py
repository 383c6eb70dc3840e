"""The VMs of the overview. Each VM keeps one slot on every node that it visits, so nothing shifts when others move."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from designer.drawing.diagram.compose import chip_item, vms_text, widest_chip
from designer.drawing.graphics.geometry import Rect, Transform, rectangle
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group
from designer.drawing.graphics.scene import BADGE_Z, SceneItem, placed
from designer.drawing.symbols.display_state import DisplayState, VmStatus
from designer.drawing.symbols.node import chip_slots, vm_area
from designer.drawing.symbols.vm import ChipLook
from designer.drawing.symbols.vm_tally import tally_marks
from designer.engine.kernel.state import MOVEMENTS, ClusterState
from designer.engine.kernel.timeline import Step
from designer.model.design import Design

Visit = tuple[str, str]
"""The ids of a node and of a VM."""


class VmLayer:
    """Draws VMs as named chips, or as a count on each node if a node gets more VMs than it has room for."""

    def __init__(
        self,
        design: Design,
        visitors: Mapping[str, list[str]],
        cards: Mapping[str, Rect],
        lettering: Lettering,
    ) -> None:
        self._design, self._lettering = design, lettering
        self._slots: dict[tuple[str, str], Rect] = {}
        self._items: dict[tuple[str, str, VmStatus, bool, bool], SceneItem] = {}
        slots = {node_id: self._chip_slots(vm_ids) for node_id, vm_ids in visitors.items()}
        self._cards = cards
        self._is_counted = any(len(slots[node_id]) < len(vm_ids) for node_id, vm_ids in visitors.items())
        for node_id, vm_ids in visitors.items():
            for vm_id, slot in zip(vm_ids, slots[node_id], strict=False):
                self._slots[vm_id, node_id] = slot.moved(cards[node_id].x, cards[node_id].y)

    def _chip_slots(self, vm_ids: list[str]) -> tuple[Rect, ...]:
        roles = tuple(vm.name for vm in map(self._design.vm, vm_ids) if not vm.is_vm)
        widest = widest_chip(tuple(map(self._design.name_of, vm_ids)), self._lettering, roles)
        return chip_slots(len(vm_ids), widest, self._lettering)

    def items(self, condition: DisplayState) -> Iterator[SceneItem]:
        """Yield every VM on its node, and a ghost at the target of each migration."""
        if self._is_counted:
            yield from self._counts(condition)
            return
        for vm_id, vm in condition.vms.items():
            target = condition.targets.get(vm_id)
            yield self._item(vm_id, vm.node, vm.status, moving=target is not None)
            if target is not None and target != vm.node:
                yield self._item(vm_id, target, VmStatus.PENDING, ghost=True)

    def _counts(self, condition: DisplayState) -> Iterator[SceneItem]:
        hosted: dict[str, dict[str, VmStatus]] = {}
        for vm_id, vm in condition.vms.items():
            hosted.setdefault(vm.node, {})[vm_id] = vm.status
        for node_id, statuses in hosted.items():
            card, area = self._cards[node_id], vm_area(self._lettering)
            whole = vms_text([self._design.vm(vm_id) for vm_id in statuses])
            planned = len(condition.planned_off.intersection(statuses))
            marks = tally_marks(whole, statuses.values(), area, self._lettering, planned=planned)
            yield placed(f"{node_id}:more", marks, area.moved(card.x, card.y), 5, part_of=node_id, element_id=node_id)

    def gliding(self, item: SceneItem, from_node: str, progress: float) -> SceneItem:
        """Return a VM's item on its way from its slot on another node, eased and above everything else."""
        start, end = self._slots[item.element_id, from_node].centre, item.bounds.centre
        left = 1 - progress * progress * (3 - 2 * progress)
        dx, dy = (start.x - end.x) * left, (start.y - end.y) * left
        bounds = item.bounds.moved(dx, dy)
        marks = (Group(item.marks, Transform(e=dx, f=dy)),)
        return replace(item, z=BADGE_Z, marks=marks, outline=rectangle(bounds), bounds=bounds, part_of="")

    def _item(
        self, vm_id: str, node_id: str, status: VmStatus, *, moving: bool = False, ghost: bool = False
    ) -> SceneItem:
        look = (vm_id, node_id, status, moving, ghost)
        if look in self._items:
            return self._items[look]
        vm, slot = self._design.vm(vm_id), self._slots[vm_id, node_id]
        chip = ChipLook(vm.name, 0.0, status, ghost=ghost, moving=moving)
        item = chip_item(vm, chip, slot, node_id, lettering=self._lettering)
        self._items[look] = item
        return item


def visits_in(before: ClusterState, steps: Sequence[Step]) -> tuple[Visit, ...]:
    """Return the VMs that come to a node or migrate to it in these steps, in order of arrival."""
    visits: dict[Visit, None] = {}
    seen = before.vms
    for step in steps:
        visits.update({(move.target, move.subject): None for move in step.state.procedures if move.kind in MOVEMENTS})
        if step.state.vms is not seen:
            visits.update(
                {(vm.node, vm.id): None for vm, old in zip(step.state.vms, seen, strict=True) if vm is not old}
            )
            seen = step.state.vms
    return tuple(visits)


def visitors_of(start: ClusterState, visits: Sequence[Visit]) -> dict[str, list[str]]:
    """Return the VMs that are on each node at any time."""
    at_home = ((vm.node, vm.id) for vm in start.vms)
    visitors: dict[str, list[str]] = {}
    for node_id, vm_id in dict.fromkeys((*at_home, *visits)):
        visitors.setdefault(node_id, []).append(vm_id)
    return visitors
