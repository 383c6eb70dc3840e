"""The working state that the steps of one evaluation fill in."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.infrastructure.storage.lookup import kind_of
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.outcome import VmVerdict, VmVerdicts
from designer.resilience.cluster.storage_affinity import Claims, StorageAffinity, storage_affinity_of
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.placement import surviving_nodes
from designer.resilience.failover.preemption import Preemptions
from designer.resilience.failover.vm_failover import Failovers


class VmStart(Struct, frozen=True):
    """A VM's start. ``verdict`` is that of a VM that takes as long, on any node and without the wait for others.

    ``released_us`` is when the cluster or an administrator begins the start, unless it waits for a resync.
    ``storage_us`` is the part of its time that the storage failover takes.
    """

    vm: VirtualMachine
    option: FailoverOption
    verdict: VmVerdict
    released_us: int
    storage_us: int


@dataclass
class Wave:
    """The preemptions of one wave of starts, and those of its ``starts`` that wait for a displaced VM to be saved."""

    preemptions: Preemptions
    starts: list[VmStart] = field(default_factory=list)


@dataclass
class RecoveryState:
    """What is decided so far: verdicts and failovers by VM id, the memory in use, and the claims on shared storage.

    ``verdicts`` leaves out the VMs that run as before. Their verdicts are ``shared`` with other failures.
    """

    case: Case
    quorum: Quorum
    verdicts: dict[str, VmVerdict]
    shared: dict[str, VmVerdict]
    """Has a key for every VM, in design order; ``verdicts`` overrides it."""

    loads: Loads
    claims: Claims
    stopped: tuple[VirtualMachine, ...]
    """The VMs that the steps have to decide, in design order. All others have their verdicts from the start."""

    failovers: dict[str, FailoverOption] = field(default_factory=dict)
    paused: list[str] = field(default_factory=list)
    """The VMs that wait on their nodes while their volumes fail over."""

    resumed: dict[str, str] = field(default_factory=dict)
    """The array at which an administrator resumes each active-active LUN that has stopped."""

    waves: list[Wave] = field(default_factory=list)
    is_unattended: bool = False
    """Whether to leave out the preemptions that only an administrator's start would cause."""

    @cached_property
    def ways(self) -> Failovers:
        """The failovers that are open to the stopped VMs."""
        return Failovers(self.case, self.quorum, surviving_nodes(self.case, self.quorum, {}), self.claims)

    def undecided(self) -> list[VirtualMachine]:
        """Return the VMs without a verdict, in design order."""
        return [vm for vm in self.stopped if vm.id not in self.verdicts]

    def verdict_of(self, vm_id: str) -> VmVerdict:
        """Return the verdict of any VM that is decided."""
        return self.verdicts.get(vm_id) or self.shared[vm_id]

    def all_verdicts(self) -> VmVerdicts:
        """Return the result, once every VM is decided."""
        own = sorted(self.verdicts, key=self.case.before.position_by_vm.__getitem__)
        return VmVerdicts.of((self.shared | self.verdicts).values(), notable=map(self.verdicts.__getitem__, own))

    def place(self, vm: VirtualMachine, node_id: str, option: FailoverOption) -> None:
        """Record that the VM runs on the node after the storage failover of ``option``."""
        self.loads.add(vm, node_id)
        self.claims.add(vm.id, option)
        self.failovers[vm.id] = option
        if option.effort is FailoverKind.MANUAL_TAKE_OVER:
            for lun in map(self.case.design.lun, option.changes):
                if not kind_of(self.case.design, lun).has_one_source:
                    reached = self.case.arrays_at_paths(node_id)
                    self.resumed.setdefault(lun.id, next(array for array in reached if array in lun.arrays))

    def start(self, start: VmStart) -> None:
        """Place a stopped VM, and note if it has to wait for memory that is being freed."""
        self.place(start.vm, start.option.node, start.option)
        for wave in self.waves:
            if start.option.node in wave.preemptions.crowded:
                self.waves[-1].starts.append(start)
                return

    def restore(self, start: VmStart) -> None:
        """Place a displaced VM. A storage failover that it needed before it was saved still counts."""
        earlier = self.failovers.get(start.vm.id)
        self.place(start.vm, start.option.node, start.option)
        if earlier is not None and earlier.changes:
            self.failovers[start.vm.id] = earlier
        self.waves[-1].starts.append(start)

    def is_displaced(self, vm_id: str) -> bool:
        return any(vm_id in wave.preemptions.displaced for wave in self.waves)

    @property
    def preempts_manually(self) -> bool:
        """Whether a VM is displaced only once an administrator starts another."""
        for wave in self.waves:
            for displacement in wave.preemptions.displaced.values():
                if self.failovers[displacement.by.id].effort >= FailoverKind.MANUAL_SWAP:
                    return True
        return False

    def at_resumed_sides(
        self, vm: VirtualMachine, shortlists: Iterable[Iterable[FailoverOption]]
    ) -> Iterable[Iterable[FailoverOption]]:
        """Keep the options at the arrays that were resumed for earlier VMs. Resuming both would be a split brain."""
        if not self.resumed:
            return shortlists
        resumed_arrays = {self.resumed[lun_id] for lun_id in vm.luns if lun_id in self.resumed}

        def reaches_them(option: FailoverOption) -> bool:
            return resumed_arrays.issubset(self.case.arrays_at_paths(option.node))

        return [filter(reaches_them, shortlist) for shortlist in shortlists]


def claims_of(case: Case, running: Iterable[str]) -> Claims:
    """Return the storage claims of the running VMs with these ids."""
    return Claims(case.design, _affinity(case.prior), running)


@memoize()
def _affinity(case: Case) -> StorageAffinity:
    return storage_affinity_of(case.design)
