"""The VMs of the overview.

A node with room for all VMs that ever visit it keeps a slot for each, so nothing shifts when others move. Any other
node shows the VMs that it has at the moment, as the diagram does.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from copy import replace

from designer.drawing.diagram.vm_chips import HostedVm, chip_item, has_dense_cards, slots_for_all, vm_items
from designer.drawing.graphics.geometry import Rect, Transform, rectangle
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group
from designer.drawing.graphics.scene import BADGE_Z, SceneItem
from designer.drawing.symbols.display_state import DisplayState, VmStatus
from designer.drawing.symbols.node import vm_area
from designer.drawing.symbols.vm import ChipLook
from designer.engine.kernel.state import MOVEMENTS, ClusterState
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import changed_places
from designer.model.design import Design

Visit = tuple[str, str]
"""The ids of a node and of a VM."""


class VmLayer:
    """Draws VMs on the cards of their nodes."""

    def __init__(
        self,
        design: Design,
        visitors: Mapping[str, list[str]],
        cards: Mapping[str, Rect],
        lettering: Lettering,
    ) -> None:
        self._design, self._lettering = design, lettering
        self._slots: dict[tuple[str, str], Rect] = {}
        self._cards = cards
        self._condition = DisplayState()
        self._by_node: dict[str, list[SceneItem]] = {}
        """The items in the last ``_condition``. Only the nodes that change are drawn again."""
        self._is_dense = has_dense_cards(design, lettering)
        for node_id, vm_ids in visitors.items():
            slots = slots_for_all([design.vm(vm_id) for vm_id in vm_ids], lettering, is_dense=self._is_dense)
            for vm_id, slot in zip(vm_ids, slots, strict=False):
                self._slots[vm_id, node_id] = slot.moved(cards[node_id].x, cards[node_id].y)

    def items(self, condition: DisplayState) -> Iterator[SceneItem]:
        """Yield every VM on its node, and a ghost at the target of each migration."""
        changed = condition.nodes_changed_since(self._condition)
        tenants = self._tenants(condition, changed)
        for node_id in changed:
            self._by_node[node_id] = list(self._on_node(node_id, tenants[node_id], condition))
        self._condition = condition
        for node in self._design.nodes:
            yield from self._by_node.get(node.id, ())

    def _on_node(self, node_id: str, tenants: list[HostedVm], condition: DisplayState) -> Iterator[SceneItem]:
        crowded = []
        for vm, look in tenants:
            if slot := self._slots.get((vm.id, node_id)):
                yield chip_item(vm, look, slot, node_id, lettering=self._lettering)
            else:
                crowded.append((vm, look))
        if crowded:
            crowded.sort(key=lambda tenant: tenant[0].node != node_id)  # newcomers last, so the others stay put
            card = self._cards[node_id]
            yield from vm_items(
                node_id, card, crowded, self._lettering, planned_off=condition.planned_off, is_dense=self._is_dense
            )

    def _tenants(self, condition: DisplayState, node_ids: Container[str]) -> dict[str, list[HostedVm]]:
        tenants: defaultdict[str, list[HostedVm]] = defaultdict(list)
        for vm_id, state in condition.vms.items():
            if state.node in node_ids or vm_id in condition.targets:
                vm, target = self._design.vm(vm_id), condition.targets.get(vm_id)
                tenants[state.node].append((vm, ChipLook(vm.name, 0.0, state.status, moving=target is not None)))
                if target is not None and target != state.node:
                    tenants[target].append((vm, ChipLook(vm.name, 0.0, VmStatus.PENDING, ghost=True)))
        return tenants

    def gliding(self, item: SceneItem, from_node: str, progress: float) -> SceneItem:
        """Return a VM's item on its way from its slot on another node, eased and above everything else."""
        card = self._cards[from_node]
        slot = self._slots.get((item.element_id, from_node)) or vm_area(self._lettering).moved(card.x, card.y)
        start, end = slot.centre, item.bounds.centre
        left = 1 - progress * progress * (3 - 2 * progress)
        dx, dy = (start.x - end.x) * left, (start.y - end.y) * left
        bounds = item.bounds.moved(dx, dy)
        marks = (Group(item.marks, Transform(e=dx, f=dy)),)
        return replace(item, z=BADGE_Z, marks=marks, outline=rectangle(bounds), bounds=bounds, part_of="")


def visits_in(before: ClusterState, steps: Sequence[Step]) -> tuple[Visit, ...]:
    """Return the VMs that come to a node or migrate to it in these steps, in order of arrival."""
    visits: dict[Visit, None] = {}
    seen = before.vms
    for step in steps:
        visits.update({(move.target, move.subject): None for move in step.state.procedures if move.kind in MOVEMENTS})
        if step.state.vms is not seen:
            changed = map(step.state.vms.__getitem__, changed_places(seen, step.state.vms))
            visits.update({(vm.node, vm.id): None for vm in changed})
            seen = step.state.vms
    return tuple(visits)


def visitors_of(start: ClusterState, visits: Sequence[Visit]) -> dict[str, list[str]]:
    """Return the VMs that are on each node at any time."""
    at_home = ((vm.node, vm.id) for vm in start.vms)
    visitors: dict[str, list[str]] = {}
    for node_id, vm_id in dict.fromkeys((*at_home, *visits)):
        visitors.setdefault(node_id, []).append(vm_id)
    return visitors
