"""The memory and CPUs with which the nodes run their VMs after growth and the worst failure (docs/model/sizes.md).

Sizing first works out a node's *need*: its share of the VMs on the nodes that survive, with the margins for growth and
headroom. For example, a 3+2 cluster has two nodes left when it loses its primary site, so each of the five needs room
for at least half of the VMs. The node then becomes the least costly server of the firm's price list that meets the
need or, if there is none, the smallest usual one.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from functools import reduce
from math import ceil

from msgspec import Struct

from designer.base.grouping import group_by, multimap
from designer.base.ids import replace_by_id
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.measured_use import busy_cores, least_cores
from designer.model.node import Node, root_reserve_mib
from designer.model.reference.cpu_generations import CpuOrder, cpu_order, without_model
from designer.model.requirements import USUAL_VCPUS_PER_CORE
from designer.model.set_values import as_set, is_fixed
from designer.model.value_kind import ValueKind
from designer.model.workload import VirtualMachine
from designer.planning.arithmetic.hardware import THREADS_PER_CORE, NodeSize, cpu_families, cpus_for, node_sizes
from designer.planning.arithmetic.packing import memory_for_vms_mib, memory_need_mib, memory_step_mib
from designer.planning.sizing.listed import listed_servers
from designer.planning.structure.local_vms import confined_vms


class NodeNeed(Struct, frozen=True):
    """What one node must offer to VMs; ``widest`` is the most vCPUs of one VM."""

    memory_mib: int
    shared_cores: float
    widest: int

    def cores(self, threads: int = THREADS_PER_CORE) -> float:
        return max(self.shared_cores, self.widest / threads)

    def joined(self, other: NodeNeed) -> NodeNeed:
        memory_mib, cores = max(self.memory_mib, other.memory_mib), max(self.shared_cores, other.shared_cores)
        return NodeNeed(memory_mib, cores, max(self.widest, other.widest))

    @property
    def bought_cores(self) -> float:
        """A VM starts with a thread for each vCPU, but a server that is bought for it gets a whole core for each."""
        return max(self.shared_cores, self.widest)

    def size(self, era: Era, reserve_mib: int | None = None) -> NodeSize:
        """Return the smallest usual size that does, or else the largest that the Windows version supports."""
        memory = max(memory_step_mib(self.memory_mib, reserve_mib), node_sizes(era)[0].memory_mib)
        return NodeSize(*cpus_for(self.bought_cores, era), min(memory, facts(era).max_host_memory_mib))


class VmTotals(Struct, frozen=True):
    """What some VMs ask of whichever nodes run them: the memory of each, all their vCPUs, and the most of one VM."""

    needs_mib: tuple[int, ...]
    vcpus: int
    widest: int
    busy_cores: float
    """Their measured CPU use."""


def totals_of(vms: Sequence[VirtualMachine]) -> VmTotals:
    widest = max((vm.vcpus for vm in vms if vm.is_vm), default=0)
    return VmTotals(tuple(map(memory_need_mib, vms)), sum(vm.vcpus for vm in vms), widest, busy_cores(vms))


class Margins(Struct, frozen=True):
    growth_percent: int
    headroom_percent: int
    vcpus_per_core: float

    def need(self, vms: Sequence[VirtualMachine], survivors: int) -> NodeNeed:
        """Return the share of each of the equal nodes that run these VMs."""
        return self.share(totals_of(vms), survivors)

    def share(self, totals: VmTotals, survivors: int) -> NodeNeed:
        """Do what :meth:`need` does, for a caller that tries many numbers of nodes for the same VMs."""
        cores_by_ratio = totals.vcpus * (100 + self.growth_percent) / (100 * survivors * self.vcpus_per_core)
        cores_by_use = least_cores(totals.busy_cores, self.growth_percent) / survivors
        return NodeNeed(
            memory_for_vms_mib(totals.needs_mib, survivors, self.headroom_percent, self.growth_percent),
            max(cores_by_ratio, cores_by_use),
            totals.widest,
        )

    def local_mib(self, vms: Sequence[VirtualMachine], nodes: int) -> int:
        """Return the memory with which a site's VMs stay there when one of its nodes fails; 0 if none would be left."""
        return self.need(vms, nodes - 1).memory_mib if nodes > 1 else 0


def margins_of(design: Design) -> Margins:
    wanted, headroom = design.cluster.requirements, design.cluster.targets.headroom_percent
    return Margins(design.planned_growth_percent, headroom or 0, wanted.vcpus_per_core or USUAL_VCPUS_PER_CORE)


def local_margins_of(design: Design) -> Margins:
    """Return the margins for a site that has lost a node. It keeps the headroom only if its VMs must restart there."""
    margins = margins_of(design)
    return margins if design.requires_restart_on_site else replace(margins, headroom_percent=0)


class _Demand(Struct, frozen=True):
    """Nodes of one site that must together run some VMs. ``share`` is what each needs if they are equal.

    With ``has_spare`` they must do so whichever of them fails.
    """

    nodes: tuple[Node, ...]
    share: NodeNeed
    has_spare: bool = False

    def needs(self) -> Iterator[tuple[str, NodeNeed]]:
        """Yield each node's id and need. The automatic nodes make up for what the set or owned ones lack."""
        fixed_mib = [node.available_mib for node in self.nodes if is_fixed(node, ValueKind.MEMORY)]
        fixed_cores = [size_of(node).cores for node in self.nodes if is_fixed(node, ValueKind.CPU)]
        memory_mib = ceil(self._beside(fixed_mib, self.share.memory_mib))
        cores = self._beside(fixed_cores, self.share.shared_cores)
        for node in self.nodes:
            need = self.share
            if not is_fixed(node, ValueKind.MEMORY):
                need = replace(need, memory_mib=memory_mib)
            if not is_fixed(node, ValueKind.CPU):
                need = replace(need, shared_cores=cores)
            yield node.id, need

    def _beside(self, fixed_sizes: Sequence[int], share: float) -> float:
        """Return the size of each other node, beside nodes of these sizes."""
        count = len(self.nodes) - len(fixed_sizes)
        if not fixed_sizes or not count:
            return share
        lacking = round(share * (len(self.nodes) - self.has_spare), 9) - sum(fixed_sizes)
        if not self.has_spare:
            return lacking / count
        # Either the largest fixed node fails, or an automatic one. No size makes up for the only automatic one.
        size = (lacking + max(fixed_sizes)) / count
        return max(size, lacking / (count - 1)) if count > 1 else size


def node_needs(design: Design, *, with_local_restart: bool = True) -> dict[str, NodeNeed]:
    """Return each node's need, by node id; optionally as if a failed node's VMs could restart at either site."""
    cluster = each_cluster(design)[0]
    demands = list(_failure_demands(design))
    local_demands = list(_local_demands(design)) if with_local_restart else []

    # The nodes of a cluster are sized alike. If some VMs are confined to one site, each site is sized separately.
    is_by_site = bool(confined_vms(design))
    alike = group_by(design.nodes, lambda node: node.site if is_by_site or node.id not in cluster.node_ids else "")
    needs = _equal_needs(alike.values(), [*demands, *local_demands])

    # Beside a small server the sites get unequal shares of the VMs, so each is sized for its own.
    if spreads_over_spare_nodes(design) and _has_small_fixed_node(design, needs):
        needs = _equal_needs(alike.values(), demands)

    for demand in (*demands, *local_demands):
        for node_id, need in demand.needs():
            needs[node_id] = needs[node_id].joined(need)
    return needs


def spreads_over_spare_nodes(design: Design) -> bool:
    """Whether the VMs are spread over two sites, each of which must restart those of a failed node on its others."""
    if not (design.cluster.spreads_vms and design.requires_restart_on_site):
        return False
    counts = Counter(node.site for node in each_cluster(design)[0].nodes).values()
    return len(counts) == 2 and min(counts) > 1


def _has_small_fixed_node(design: Design, needs: dict[str, NodeNeed]) -> bool:
    for node in design.nodes:
        need = needs[node.id]
        if is_fixed(node, ValueKind.MEMORY) and node.available_mib < need.memory_mib:
            return True
        if is_fixed(node, ValueKind.CPU) and size_of(node).cores < need.cores(node.threads_per_core):
            return True
    return False


def _equal_needs(groups: Iterable[Sequence[Node]], demands: Sequence[_Demand]) -> dict[str, NodeNeed]:
    """Give each group's nodes the largest share that any needs. What only owned servers must run sizes no other."""
    needs: dict[str, NodeNeed] = {}
    for nodes in groups:
        node_ids = {node.id for node in nodes}
        sized_ids = {node.id for node in nodes if not node.owned} or node_ids
        shares = [demand.share for demand in demands if any(node.id in sized_ids for node in demand.nodes)]
        needs |= dict.fromkeys(node_ids, reduce(NodeNeed.joined, shares))
    return needs


def with_sized_nodes(design: Design, *, with_local_restart: bool = True) -> Design:
    if not design.nodes:
        return design
    needs = node_needs(design, with_local_restart=with_local_restart)
    listed = listed_servers(design)
    if design.cluster.same_servers:
        # One listed server must then do for all nodes.
        for node in design.nodes:
            if not is_fixed(node, ValueKind.MEMORY) and not is_fixed(node, ValueKind.CPU):
                listed = [size for size in listed if suffices(size, node, needs[node.id])]
    nodes = [fitted_node(node, needs[node.id], listed) for node in design.nodes]
    if design.cluster.same_servers:
        nodes = _with_one_size(nodes)
    if confined_vms(design) or any(is_fixed(node, ValueKind.CPU) for node in nodes):
        nodes = _with_one_cpu_family(nodes)
    return _with_compatible_cpus(design.evolve(nodes=tuple(nodes)))


def _with_one_size(nodes: Sequence[Node]) -> list[Node]:
    """Give every automatic memory and CPU the largest of the automatic ones. Set and owned sizes do not count."""
    memory_mib = max((node.memory_mib for node in nodes if not is_fixed(node, ValueKind.MEMORY)), default=0)
    cpu_sizes = [size_of(node) for node in nodes if not is_fixed(node, ValueKind.CPU)]
    alike = []
    for fitted in nodes:
        node = fitted if is_fixed(fitted, ValueKind.MEMORY) else fitted.evolve(memory_mib=memory_mib)
        if not is_fixed(node, ValueKind.CPU):
            node = _with_cpus(node, max(cpu_sizes, key=lambda size: size.cores))
        alike.append(node)
    return alike


def _with_compatible_cpus(design: Design) -> Design:
    """VMs migrate between owned servers and others of another or unknown generation only in compatibility mode.

    A change of Today that adds no server keeps the mode as it is, since switching it stops every VM.
    """
    if design.changes_today and all(node.owned for node in design.nodes):
        return design
    mixed: set[str] = set()
    for cluster in each_cluster(design):
        owned = [node for node in cluster.nodes if node.owned]
        if any(cpu_order(node, other) is not CpuOrder.SAME for node in owned for other in cluster.nodes):
            mixed |= cluster.node_ids
    changed = []
    for node in design.nodes:
        is_needed = node.id in mixed
        if node.processor_compatibility != is_needed and not is_fixed(node, ValueKind.COMPATIBILITY):
            changed.append(node.evolve(processor_compatibility=is_needed))
    return design.evolve(nodes=replace_by_id(design.nodes, *changed)) if changed else design


def _with_one_cpu_family(nodes: Sequence[Node]) -> list[Node]:
    """Nodes of different sizes take the family of an owned one, or of the largest, since live migration needs one."""
    family = max(nodes, key=lambda node: (node.owned, size_of(node).cores)).cpu_family
    changed = []
    for node in nodes:
        is_automatic = not node.owned and not is_fixed(node, ValueKind.CPU_FAMILY)
        follows = is_automatic and {family, node.cpu_family} <= set(cpu_families(node.hardware_era))
        changed.append(node.evolve(cpu_family=family) if follows else node)
    return changed


def fitted_node(node: Node, need: NodeNeed, listed: Sequence[NodeSize] = ()) -> Node:
    """Give the node's automatic values the first of the ``listed`` sizes that meets the need, or else a usual one."""
    if node.owned:
        return node
    size = next((size for size in listed if suffices(size, node, need)), None)
    if size is None:
        size = replace(need, memory_mib=_with_pool_mib(node, need)).size(node.hardware_era, node.reserve_mib)
    if not is_fixed(node, ValueKind.MEMORY):
        node = node.evolve(memory_mib=size.memory_mib)
    if not is_fixed(node, ValueKind.CPU):
        return _with_cpus(node, size)
    return node if node.preset else _with_cpus(node, size_of(node))


def suffices(size: NodeSize, node: Node, need: NodeNeed) -> bool:
    """Whether the node can be a server of this size: it has the node's set values, and meets the need in the others."""
    if is_fixed(node, ValueKind.CPU):
        has_cpus = (size.sockets, size.cores_per_socket) == (node.sockets, node.cores_per_socket)
    else:
        has_cpus = size.cores >= need.bought_cores
    if not has_cpus:
        return False
    if is_fixed(node, ValueKind.MEMORY):
        return size.memory_mib == node.memory_mib
    reserve_mib = root_reserve_mib(size.memory_mib) if node.reserve_mib is None else node.reserve_mib
    is_supported = size.memory_mib <= facts(node.os).max_host_memory_mib
    return is_supported and size.memory_mib - reserve_mib >= _with_pool_mib(node, need)


def least_listed_size(listed: Sequence[NodeSize], model: Node, need: NodeNeed) -> NodeSize | None:
    """Return the first of the sizes that suffices for a new server like the model, before it gets a pool's reserve."""
    if not listed:
        return None
    server = model.evolve(owned=False, set_values=(), pool_reserve_mib=0)
    return next((size for size in listed if suffices(size, server, need)), None)


def _with_pool_mib(node: Node, need: NodeNeed) -> int:
    """A host reserve that was entered includes the pool's."""
    return need.memory_mib + (node.pool_reserve_mib if node.reserve_mib is None else 0)


def size_of(node: Node) -> NodeSize:
    return NodeSize(node.sockets, node.cores_per_socket, node.memory_mib)


def with_set_size(node: Node, size: NodeSize | None, memory_mib: int | None) -> Node:
    """Set what the architect stated, if anything. ``memory_mib`` overrides the memory of ``size``."""
    if size is not None:
        node = as_set(_with_cpus(node, size).evolve(memory_mib=size.memory_mib), ValueKind.CPU, ValueKind.MEMORY)
    if memory_mib:
        node = as_set(node.evolve(memory_mib=memory_mib), ValueKind.MEMORY)
    return node


def _with_cpus(node: Node, size: NodeSize) -> Node:
    """The CPU family follows the number of cores, unless it was entered; an entered model keeps its generation."""
    families = cpu_families(node.hardware_era)
    is_large = size.cores > node_sizes(node.hardware_era)[-1].cores
    follows = node.cpu_family in families and not is_fixed(node, ValueKind.CPU_FAMILY)
    family = families[is_large] if follows else node.cpu_family
    if family not in families and (size.sockets, size.cores_per_socket) != (node.sockets, node.cores_per_socket):
        family = without_model(node.cpu_vendor, family)
    return node.evolve(sockets=size.sockets, cores_per_socket=size.cores_per_socket, cpu_family=family)


def _failure_demands(design: Design) -> Iterator[_Demand]:
    """Yield what each site's nodes must run after the worst failure that they survive."""
    cluster, margins, confined_ids = each_cluster(design)[0], margins_of(design), confined_vms(design)

    def at_each_site(owner_ids: frozenset[str], vms: Sequence[VirtualMachine]) -> Iterator[_Demand]:
        """That failure is the loss of the other site or, if all these owners are at one site, of one of them."""
        sites = group_by((node for node in cluster.nodes if node.id in owner_ids), lambda node: node.site)
        for site_id, nodes in sites.items():
            arriving = [vm for vm in vms if vm.id not in confined_ids or cluster.node(vm.node).site == site_id]
            has_spare = len(sites) == 1 and len(nodes) > 1
            survivors = max(len(nodes) - has_spare, _survivors(cluster, owner_ids))
            yield _Demand(tuple(nodes), margins.need(arriving, survivors), has_spare)

    yield from at_each_site(cluster.node_ids, cluster.vms)

    # VMs with only some possible owners must fit on those, beside the VMs that are restricted to a part of them.
    vms_by_owners = multimap((group.hosts, cluster.vm(group.vm)) for group in cluster.groups if group.hosts)
    for owner_ids in vms_by_owners.keys() - {cluster.node_ids}:
        vms = []
        for other_owner_ids, restricted_vms in vms_by_owners.items():
            if other_owner_ids <= owner_ids:
                vms += restricted_vms
        yield from at_each_site(owner_ids, vms)

    # A standby cluster runs the replicas, and need not survive the loss of a node as well.
    if standby := tuple(node for node in design.nodes if node.id not in cluster.node_ids):
        yield _Demand(standby, margins.need(clusters_of(design).failed_over.vms, len(standby)))


def _local_demands(design: Design) -> Iterator[_Demand]:
    """Yield what each site needs to restart the VMs of a failed node, if that is a target.

    Confined VMs demand the same memory: the node's other VMs start first, and must leave room for them.
    """
    cluster, confined_ids = each_cluster(design)[0], confined_vms(design)
    for nodes in group_by(cluster.nodes, lambda node: node.site).values():
        if len(nodes) == 1:
            continue
        vms = [vm for node in nodes for vm in cluster.vms_on(node.id)]
        share = local_margins_of(cluster).need(vms, len(nodes) - 1)
        if cluster.requires_restart_on_site:
            yield _Demand(tuple(nodes), share, has_spare=True)
        elif any(vm.id in confined_ids for vm in vms):
            yield _Demand(tuple(nodes), replace(share, shared_cores=0, widest=0), has_spare=True)


def _survivors(cluster: Design, node_ids: frozenset[str]) -> int:
    """Count the nodes that are left after the loss of their largest site or, if all are at one site, of one node."""
    nodes_by_site = Counter(cluster.node(node_id).site for node_id in node_ids)
    lost = max(nodes_by_site.values()) if len(nodes_by_site) > 1 else 1
    return max(len(node_ids) - lost, 1)
