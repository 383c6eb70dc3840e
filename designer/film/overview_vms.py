"""The VMs of the overview.

A node with room for all VMs that ever visit it keeps a slot for each, so nothing shifts when others move. Any other
node shows the VMs that it has at the moment, as the diagram does.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from copy import replace
from math import pi, sin

from msgspec import Struct

from designer.drawing.diagram.vm_chips import HostedVm, chip_item, has_dense_cards, slots_for_all, vm_items
from designer.drawing.graphics.geometry import Point, Rect, rectangle, translation
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group
from designer.drawing.graphics.scene import BADGE_Z, SceneItem
from designer.drawing.symbols.display_state import DisplayState, VmStatus
from designer.drawing.symbols.node import vm_area
from designer.drawing.symbols.vm import ChipLook, chip_height, chip_width
from designer.engine.kernel.state import MOVEMENTS, ClusterState, ProcedureKind
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import changed_places
from designer.film.closeup_layout import eased
from designer.model.design import Design

Visit = tuple[str, str]
"""The ids of a node and of a VM."""
_ARC_HEIGHT = 46.0
"""How high a travelling VM rises, so that it passes above the VMs that stay."""


class VmJourney(Struct, frozen=True):
    """A VM's change of node, in screen time. ``kind`` is that of its migration, or None if it restarts."""

    vm: str
    source: str
    target: str
    kind: ProcedureKind | None
    start_s: float
    end_s: float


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

    def with_journeys(
        self, items: Sequence[SceneItem], journeys: Sequence[tuple[VmJourney, float]]
    ) -> tuple[SceneItem, ...]:
        """Return the items of a frame with these VMs on their way, each with the share of it that is done.

        A VM that migrates travels. One that restarts goes out on its old node and then appears on the new one, so that
        nobody takes an outage for a move.
        """
        by_key = {item.key: item for item in items}
        for journey, share in journeys:
            at_rest = by_key.pop(journey.vm, None)
            if journey.kind is not None:
                by_key[journey.vm] = self._travelling(journey, share, at_rest or self._stand_in(journey))
            elif at_rest is not None:
                by_key[journey.vm] = self._reappearing(journey, share, at_rest)
        return tuple(by_key.values())

    def _travelling(self, journey: VmJourney, share: float, chip: SceneItem) -> SceneItem:
        start, end = self._place(journey.vm, journey.source), self._place(journey.vm, journey.target)
        done = eased(share)
        lift = _ARC_HEIGHT * sin(pi * done)
        return _moved(chip, Point(start.x + (end.x - start.x) * done, start.y + (end.y - start.y) * done - lift))

    def _reappearing(self, journey: VmJourney, share: float, chip: SceneItem) -> SceneItem:
        node_id = journey.source if share < 0.5 else journey.target
        return _moved(chip, self._place(journey.vm, node_id), opacity=round(abs(2 * share - 1), 2))

    def _place(self, vm_id: str, node_id: str) -> Point:
        """Return the centre of a VM's slot on a node. A crowded node has no slots, so any place on it will do."""
        if slot := self._slots.get((vm_id, node_id)):
            return slot.centre
        card = self._cards[node_id]
        return Point(card.centre.x, card.y + vm_area(self._lettering).centre.y)

    def _stand_in(self, journey: VmJourney) -> SceneItem:
        """Return a chip for a migrating VM that its node only counts."""
        vm, lettering = self._design.vm(journey.vm), self._lettering
        status = VmStatus.RUNNING if journey.kind is ProcedureKind.LIVE else VmStatus.PENDING
        slot = Rect(0, 0, chip_width(vm.name, vm.kind, lettering), chip_height(lettering))
        return chip_item(vm, ChipLook(vm.name, 0.0, status), slot, journey.source, lettering=lettering)


def _moved(chip: SceneItem, centre: Point, opacity: float = 1.0) -> SceneItem:
    """Return a VM's chip at another place, above everything else."""
    dx, dy = round(centre.x - chip.bounds.centre.x, 1), round(centre.y - chip.bounds.centre.y, 1)
    bounds, marks = chip.bounds.moved(dx, dy), (Group(chip.marks, translation(dx, dy), opacity),)
    return replace(chip, z=BADGE_Z, marks=marks, outline=rectangle(bounds), bounds=bounds, part_of="")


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
