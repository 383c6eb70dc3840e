"""The VMs that use each node's memory."""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from designer.engine.kernel.state import ON_A_NODE, ClusterState, Procedure, VmCondition, VmState
from designer.engine.kernel.tracking.differences import changed_places, exchanged
from designer.engine.kernel.tracking.procedures import ProcedureIndex
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import held_at_least_mib


class Load(NamedTuple):
    """The VMs on a node or about to arrive there, and the least memory that they hold."""

    vms: tuple[VirtualMachine, ...]
    held_mib: int


class Residents:
    """Looks up where the VMs of any state are, fastest if it differs little from the last one asked about."""

    def __init__(self, design: Design, procedures: ProcedureIndex) -> None:
        self._design = design
        self._procedures = procedures
        self._index = {vm.id: place for place, vm in enumerate(design.vms)}
        self._vms: Sequence[VmState] = ()
        self._places: list[tuple[str, str | None]] = [(vm.id, None) for vm in design.vms]
        self._placement: tuple[tuple[str, str | None], ...] | None = None
        self._on: defaultdict[str | None, set[int]] = defaultdict(set, {None: set(range(len(design.vms)))})
        self._paused: set[int] = set()
        self._unattended = set(self._on[None])
        """The VMs that were off without a procedure when last asked about, and those that have moved since."""
        self._procedures_seen: Sequence[Procedure] = ()
        self._loads: dict[str | None, tuple[int, Load]] = {}

    def on(self, state: ClusterState, node_id: str) -> list[VmState]:
        """Return the VMs on the node, in design order."""
        self._follow(state)
        return [state.vms[place] for place in sorted(self._on[node_id])]

    def unattended(self, state: ClusterState) -> list[VmState]:
        """Return the VMs that are off and have no procedure, in design order."""
        self._follow(state)
        ended, _ = exchanged(self._procedures_seen, state.procedures)
        self._procedures_seen = state.procedures
        self._unattended.update(self._index[old.subject] for old in ended if old.subject in self._index)
        busy, off = self._procedures.subjects(state), self._on[None]
        self._unattended = {place for place in self._unattended & off if self._places[place][0] not in busy}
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

    def load(self, state: ClusterState, node_id: str) -> Load:
        self._follow(state)
        revision, known = self._procedures.revision_of(state, node_id), self._loads.get(node_id)
        if known is None or known[0] != revision:
            arriving = self._procedures.arriving_at(state, node_id)
            places = self._on[node_id].union(self._index[vm_id] for vm_id in arriving if vm_id in self._index)
            vms = tuple(map(self._design.vms.__getitem__, sorted(places)))
            known = self._loads[node_id] = revision, Load(vms, held_at_least_mib(vms, self._design.node(node_id).os))
        return known[1]

    def _follow(self, state: ClusterState) -> None:
        for place in changed_places(self._vms, state.vms) if self._vms else range(len(state.vms)):
            vm = state.vms[place]
            (self._paused.add if vm.condition is VmCondition.PAUSED_CRITICAL else self._paused.discard)(place)
            old, new = self._places[place][1], vm.node if vm.condition in ON_A_NODE else None
            if old != new:
                self._on[old].remove(place)
                self._on[new].add(place)
                self._unattended.add(place)
                self._loads.pop(old, None)
                self._loads.pop(new, None)
                self._places[place], self._placement = (vm.id, new), None
        self._vms = state.vms
