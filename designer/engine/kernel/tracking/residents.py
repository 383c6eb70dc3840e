"""The VMs that use each node's memory."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from designer.engine.kernel.state import ON_A_NODE, ClusterState, Procedure, VmCondition, VmState
from designer.engine.kernel.tracking.differences import changed_places
from designer.engine.kernel.tracking.procedures import ProcedureIndex
from designer.model.design import Design
from designer.resilience.cluster.admission import held_at_least_mib


class Occupancy:
    """The design positions of the VMs that count for each node, and the least memory that they hold there."""

    def __init__(self, design: Design) -> None:
        self._design = design
        self._nodes: dict[int, frozenset[str]] = {}
        self.places: defaultdict[str, set[int]] = defaultdict(set)
        self.held_mib: Counter[str] = Counter()

    def assign(self, place: int, node_ids: Iterable[str | None]) -> None:
        """Count the VM at this position for these nodes and no others."""
        old, new = self._nodes.get(place, frozenset()), self._design.node_ids.intersection(node_ids)
        self._nodes[place] = new
        for node_id in old ^ new:
            least_mib = held_at_least_mib((self._design.vms[place],), self._design.node(node_id).os)
            self.places[node_id] ^= {place}
            self.held_mib[node_id] += least_mib if node_id in new else -least_mib


class Residents:
    """Looks up where the VMs of any state are, fastest if it differs little from the last one asked about.

    Each lookup is brought up to date only when it is asked, so a VM that moves and returns in between costs it little.
    """

    def __init__(self, design: Design, procedures: ProcedureIndex) -> None:
        self._procedure_index = procedures
        self._index = {vm.id: place for place, vm in enumerate(design.vms)}
        self._vms: Sequence[VmState] = ()
        self._procedures: Sequence[Procedure] = ()
        self._places: list[tuple[str, str | None]] = [(vm.id, None) for vm in design.vms]
        self._placement: tuple[tuple[str, str | None], ...] | None = None
        self._paused: set[int] = set()
        self._present, self._load = Occupancy(design), Occupancy(design)
        self._unattended: set[int] = set()
        # The VMs that have changed since each of these three was brought up to date
        self._stale_present: set[int] = set()
        self._stale_load = set(self._index.values())
        self._stale_unattended = set(self._index.values())

    def on(self, state: ClusterState, node_id: str) -> list[VmState]:
        """Return the VMs on the node, in design order."""
        return [state.vms[place] for place in sorted(self._presence(state).places[node_id])]

    def held_mib(self, state: ClusterState, node_id: str) -> int:
        """Return the least memory that the VMs on the node hold."""
        return self._presence(state).held_mib[node_id]

    def unattended(self, state: ClusterState) -> list[VmState]:
        """Return the VMs that are off and have no procedure, in design order."""
        self._follow_procedures(state)
        busy = self._procedure_index.subjects(state)
        while self._stale_unattended:
            place = self._stale_unattended.pop()
            vm_id, node_id = self._places[place]
            if node_id is None and vm_id not in busy:
                self._unattended.add(place)
            else:
                self._unattended.discard(place)
        return [state.vms[place] for place in sorted(self._unattended)]

    def paused(self, state: ClusterState) -> list[VmState]:
        """Return the VMs in the PausedCritical state, in design order."""
        self._follow(state)
        return [state.vms[place] for place in sorted(self._paused)]

    def placement(self, state: ClusterState) -> tuple[tuple[str, str | None], ...]:
        """Return each VM with its node, or with None if it is off. It is the same object until a VM moves."""
        self._follow(state)
        if self._placement is None:
            self._placement = tuple(self._places)
        return self._placement

    def load(self, state: ClusterState) -> Occupancy:
        """Return the VMs on each node or about to arrive there, as a view that holds until the next question."""
        self._follow_procedures(state)
        while self._stale_load:
            place = self._stale_load.pop()
            vm_id, node_id = self._places[place]
            procedure = self._procedure_index.of(state, vm_id)
            node_ids = {node_id, *self._procedure_index.destinations_of(state, vm_id)}
            if procedure is not None and procedure.is_preemption:
                node_ids.discard(procedure.source)  # its memory there is promised to other VMs
            self._load.assign(place, node_ids)
        return self._load

    def _presence(self, state: ClusterState) -> Occupancy:
        self._follow(state)
        while self._stale_present:
            place = self._stale_present.pop()
            _, node_id = self._places[place]
            self._present.assign(place, (node_id,))
        return self._present

    def _follow(self, state: ClusterState) -> None:
        for place in changed_places(self._vms, state.vms) if self._vms else range(len(state.vms)):
            vm = state.vms[place]
            if vm.condition is VmCondition.PAUSED_CRITICAL:
                self._paused.add(place)
            else:
                self._paused.discard(place)
            node_id = vm.node if vm.condition in ON_A_NODE else None
            if node_id != self._places[place][1]:
                self._places[place], self._placement = (vm.id, node_id), None
                self._stale_present.add(place)
                self._stale_load.add(place)
                self._stale_unattended.add(place)
        self._vms = state.vms

    def _follow_procedures(self, state: ClusterState) -> None:
        if state.vms is not self._vms:
            self._follow(state)
        if state.procedures is not self._procedures:
            subjects = self._procedure_index.take_changed_subjects(state)
            places = [self._index[subject] for subject in subjects if subject in self._index]
            self._stale_load.update(places)
            self._stale_unattended.update(places)
            self._procedures = state.procedures
