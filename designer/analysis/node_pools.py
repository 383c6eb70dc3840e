"""Pool the memory and cores of nodes, and set them against the VMs that can run nowhere else.

Possible owners and incompatible nodes confine some VMs to a subset of the nodes, which is then a pool of its own.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Mapping
from copy import replace
from math import ceil

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.lookups import ids
from designer.base.memoize import memoize
from designer.base.texts import Decimal, Message, as_message
from designer.base.units import percent_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.health import nodes_out_of_service
from designer.model.measured_use import MILLICORES_PER_CORE, least_cores
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import demand_mib, floor_mib, target_mib
from designer.resilience.cluster.host_fit import incompatibility


class Pool(Struct, frozen=True):
    """Surviving nodes and the VMs that can run nowhere else; MiB, overhead included.

    ``needed_mib`` is the demand of the VMs, ``wanted_mib`` the same with their Dynamic Memory buffers.
    """

    nodes: tuple[str, ...]
    available_mib: int
    needed_mib: int
    wanted_mib: int
    cores: int = 0
    vcpus: float = 0
    busy_cores: float = 0
    """The measured CPU use of the VMs."""

    def grown(self, percent: int) -> Pool:
        needed, wanted, vcpus = (
            size * (100 + percent) / 100 for size in (self.needed_mib, self.wanted_mib, self.vcpus)
        )
        busy_cores = least_cores(self.busy_cores, percent)
        return replace(self, needed_mib=ceil(needed), wanted_mib=ceil(wanted), vcpus=vcpus, busy_cores=busy_cores)

    @property
    def lacks_cores(self) -> bool:
        return self.busy_cores > self.cores

    @property
    def busy_percent(self) -> float:
        return round(100 * self.busy_cores / max(self.cores, 1), 9)

    @property
    def busy_text(self) -> Message:
        """The busy share of the cores, rounded up so that too few never read as enough."""
        return percent_text(ceil(self.busy_percent))

    @property
    def vcpus_per_core(self) -> float:
        return round(self.vcpus / max(self.cores, 1), 9)

    @property
    def ratio_text(self) -> Message:
        """The vCPUs per core, rounded up so that a missed target never reads as met."""
        return as_message(Decimal(ceil(round(100 * self.vcpus_per_core, 6)) / 100, 2, keep_zeros=False))

    @property
    def free_percent(self) -> float:
        """The share that no VM is assigned, rounded down to a tenth; negative where the VMs want more than there is."""
        return 1000 * (self.available_mib - self.wanted_mib) // max(self.available_mib, 1) / 10


def tightest_pool(design: Design, survivors: Iterable[str], vms: Iterable[VirtualMachine]) -> Pool | None:
    """All survivors that may host these VMs, or the fuller subset to which possible owners confine some of them.

    Of two clusters it is the primary while one of its nodes survives, and then the standby with the replicas.
    """
    return next(iter(pools_for_vms(design, survivors, vms)), None)


def pools_for_vms(design: Design, survivors: Iterable[str], vms: Iterable[VirtualMachine]) -> list[Pool]:
    if design.replica is not None:
        clusters, survivors = clusters_of(design), frozenset(survivors)
        design = clusters.primary if survivors & clusters.primary.node_ids else clusters.failed_over
        vms = design.vms_by_id(vm.id for vm in vms if vm.id in design.by_id)
    vms = tuple(vms)
    are_all_vms = len(vms) == len(set(ids(vms))) == len(design.vms)
    return pools_for_demands(design, survivors, all_demands(design) if are_all_vms else demands_of(design, vms))


_Demands = Mapping[frozenset[str], tuple[int, int, int, int]]
"""MiB needed and wanted, vCPUs and busy millicores, summed over the VMs that have the same possible owners."""


@memoize(same=is_same_to_rules)
def all_demands(design: Design) -> _Demands:
    return demands_of(design, design.vms)


def demands_of(design: Design, vms: Iterable[VirtualMachine], freed: Container[str] = ()) -> _Demands:
    """The ``freed`` VMs count as if every node were their possible owner."""
    sums: defaultdict[frozenset[str], tuple[int, int, int, int]] = defaultdict(lambda: (0, 0, 0, 0))
    everywhere, refusing = design.node_ids, _refusing_nodes(design)
    for vm in vms:
        group, memory = design.group_of(vm.id), vm.memory
        if vm.id in freed:
            hosts = everywhere
        elif group is None or not vm.luns:
            hosts = frozenset((vm.node,))
        else:
            hosts = everywhere if group.hosts is None else group.hosts
        if refusing:
            hosts -= refusing.get(design.classes.vms.of[vm.id], set())
        needed, wanted, vcpus, millicores = sums[hosts]
        demand = max(floor_mib(memory, design.node(vm.node).os), demand_mib(memory))
        sums[hosts] = (
            needed + demand + memory.overhead_mib,
            wanted + max(demand, target_mib(memory)) + memory.overhead_mib,
            vcpus + (vm.vcpus if vm.is_vm else 0),
            millicores + (vm.measured_millicores or 0),
        )
    return sums


@memoize(same=is_same_to_rules)
def _refusing_nodes(design: Design) -> dict[str, set[str]]:
    """Return the incompatible nodes of each class of VMs that has some."""
    firsts = design.vms_by_id(design.classes.vms.counts)
    by_class = {vm.id: {node.id for node in design.nodes if incompatibility(design, node, vm)} for vm in firsts}
    return {first: nodes for first, nodes in by_class.items() if nodes}


def pools_for_demands(design: Design, survivors: Iterable[str], demands: _Demands) -> list[Pool]:
    """Return the pools with the least free memory first."""
    alive = frozenset(survivors) - nodes_out_of_service(design)
    confined = [(hosts & alive, sums) for hosts, sums in demands.items() if hosts & alive]
    if not confined:
        return []
    subsets = {hosts for hosts, _ in confined}
    pools = []
    for nodes in subsets | {frozenset().union(*subsets)}:
        inside = [sums for hosts, sums in confined if hosts <= nodes]
        available = sum(design.node(node_id).available_mib for node_id in nodes)
        cores = sum(node.sockets * node.cores_per_socket for node in map(design.node, nodes))
        needed, wanted, vcpus, millicores = map(sum, zip(*inside, strict=True))
        busy_cores = millicores / MILLICORES_PER_CORE
        pools.append(Pool(tuple(sorted(nodes)), available, needed, wanted, cores, vcpus, busy_cores))
    return sorted(pools, key=lambda pool: (pool.free_percent, -len(pool.nodes), pool.nodes))
