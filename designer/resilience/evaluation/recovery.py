"""The working state that the steps of one evaluation fill in."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import filterfalse

from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.storage_affinity import Claims, StorageAffinity, storage_affinity_of
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.placement import surviving_nodes
from designer.resilience.failover.vm_failover import Failovers
from designer.storage.lookup import kind_of


@dataclass
class RecoveryState:
    """What is decided so far: verdicts and failovers by VM id, the memory in use, and the claims on shared storage."""

    case: Case
    quorum: Quorum
    verdicts: dict[str, VmVerdict]
    loads: Loads
    claims: Claims
    failovers: dict[str, FailoverOption] = field(default_factory=dict)
    paused: list[str] = field(default_factory=list)
    """The VMs that wait on their nodes while their volumes fail over."""

    resumed: dict[str, str] = field(default_factory=dict)
    """The array at which an administrator resumes each active-active LUN that has stopped."""

    @cached_property
    def ways(self) -> Failovers:
        """The failovers that are open to the stopped VMs."""
        return Failovers(self.case, self.quorum, surviving_nodes(self.case, self.quorum, {}), self.claims)

    def undecided(self) -> list[VirtualMachine]:
        """Return the VMs without a verdict, in design order."""
        return list(self.case.design.vms_by_id(filterfalse(self.verdicts.__contains__, self.case.before.vm_ids)))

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

    def at_resumed_sides(
        self, vm: VirtualMachine, tiers: Iterable[Iterable[FailoverOption]]
    ) -> Iterable[Iterable[FailoverOption]]:
        """Keep the options at the arrays that were resumed for earlier VMs. Resuming both would be a split brain."""
        if not self.resumed:
            return tiers
        arrays, reached = {self.resumed[lun] for lun in vm.luns if lun in self.resumed}, self.case.arrays_at_paths
        return [(option for option in tier if arrays.issubset(reached(option.node))) for tier in tiers]


def claims_of(case: Case, verdicts: Iterable[VmVerdict]) -> Claims:
    """Return the storage claims of the running VMs among these."""
    return Claims(case.design, _affinity(case.prior), (verdict.vm for verdict in verdicts if verdict.node))


@memoize()
def _affinity(case: Case) -> StorageAffinity:
    return storage_affinity_of(case.design)
