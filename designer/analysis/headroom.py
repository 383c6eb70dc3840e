"""Memory headroom: how much of the surviving nodes' memory stays free after a loss.

Memory is pooled over the nodes that may host the VMs. The figure therefore does not depend on the node that each VM
happens to restart on, which an administrator can change by live migration.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.survivors import Placement, after_losses, left_out_for, settled
from designer.analysis.lookups import ids
from designer.base.memoize import memoize
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import memory_text, percent_text
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.replica.clusters import clusters_of
from designer.resilience.cluster.admission import demand_mib, floor_mib, target_mib
from designer.resilience.cluster.host_fit import Misfit, incompatibility
from designer.resilience.evaluation.name_lists import named


@record
class Pool:
    """Surviving nodes and the VMs that can run nowhere else; MiB, overhead included.

    ``needed_mib`` is the demand of the VMs, ``wanted_mib`` the same with their Dynamic Memory buffers.
    """

    nodes: tuple[str, ...]
    available_mib: int
    needed_mib: int
    wanted_mib: int

    @property
    def free_percent(self) -> float:
        """The share that no VM is assigned, rounded down to a tenth; negative where the VMs want more than there is."""
        return 1000 * (self.available_mib - self.wanted_mib) // max(self.available_mib, 1) / 10


@record
class Headroom:
    """The memory after the loss of the node or site ``lost``; ``not_started`` are VMs that find no memory."""

    lost: str
    pool: Pool
    not_started: tuple[str, ...]

    @property
    def percent(self) -> float:
        """The free share. Memory that is too fragmented for a waiting VM is no headroom."""
        return min(self.pool.free_percent, 0.0) if self.not_started else self.pool.free_percent

    def meets(self, target_percent: int | None) -> bool:
        """Whether every VM starts and the target is met; without a target, whether the VMs get what they want."""
        return not self.not_started and self.percent >= (target_percent or 0)


@memoize(same=is_same_to_rules)
def worst_headroom(design: Design) -> Headroom | None:
    """The headroom after the worst loss of one node or site; None where no VM could run after any loss."""
    rooms = _of_two_clusters(design) if design.replica else _of_one_cluster(design)
    return min(rooms, key=lambda room: (room.percent, -len(room.not_started), room.lost), default=None)


def _of_two_clusters(design: Design) -> Iterator[Headroom]:
    """Only losses at the primary count: the standby need not survive a node."""
    primary = clusters_of(design).primary
    for placement in after_losses(design):
        vms = chain(*_loads(design, placement))
        if placement.lost in primary.by_id and (pool := tightest_pool(design, ids(placement.survivors), vms)):
            yield Headroom(placement.lost, pool, _without_memory(design, placement))


def _of_one_cluster(design: Design) -> Iterator[Headroom]:
    everything = _demands(design, design.vms)
    for placement in after_losses(design):
        loads = _loads(design, placement)
        is_complete = sum(map(len, loads)) == len(design.vms)
        demands = everything if is_complete else _demands(design, chain(*loads))
        pool = _tightest(design, ids(placement.survivors), demands)
        if pool is not None:
            yield Headroom(placement.lost or "", pool, _without_memory(design, placement))


def _loads(design: Design, placement: Placement) -> tuple[tuple[VirtualMachine, ...], ...]:
    """The VMs that stay off need memory too, even those that never started."""
    off = {vm.id: vm for vm in (*settled(design).left_out, *placement.left_out)}
    return (*(load for _, load in placement.loads), tuple(off.values()))


def _without_memory(design: Design, placement: Placement) -> tuple[str, ...]:
    return ids(vm for state in (settled(design), placement) for vm in left_out_for(design, state, Misfit.MEMORY))


def missed_headroom(design: Design) -> Headroom | None:
    """The worst headroom where it misses the design's target; None where the target is met or there is none."""
    target = design.cluster.targets.headroom_percent
    room = None if target is None else worst_headroom(design)
    return None if room is None or room.meets(target) else room


def tightest_pool(design: Design, survivors: Iterable[str], vms: Iterable[VirtualMachine]) -> Pool | None:
    """All survivors that may host these VMs, or the fuller subset to which possible owners confine some of them.

    Of two clusters it is the primary while one of its nodes survives, and then the standby with the replicas.
    """
    if design.replica is not None:
        clusters, survivors = clusters_of(design), frozenset(survivors)
        design = clusters.primary if survivors & clusters.primary.node_ids else clusters.failed_over
        vms = design.vms_by_id(vm.id for vm in vms if vm.id in design.by_id)
    return _tightest(design, survivors, _demands(design, vms))


def headroom_text(design: Design, room: Headroom) -> Message:
    """What is free after the loss, or what the VMs lack."""
    pool = room.pool
    lost, nodes, available = design.name_of(room.lost), named(design, pool.nodes), memory_text(pool.available_mib)
    if pool.wanted_mib <= pool.available_mib:
        figures = msg(
            "After the failure of {lost}, {free} of {available} stays free on {nodes} ({percent}).",
            lost=lost,
            free=memory_text(pool.available_mib - pool.wanted_mib),
            available=available,
            nodes=nodes,
            percent=percent_text(pool.free_percent, 1),
        )
    elif pool.needed_mib <= pool.available_mib:
        figures = msg(
            "After the failure of {lost}, no memory stays free on {nodes}. The demand of the VMs fits ({needed} of "
            "{available}) only because Dynamic Memory reduces their buffers.",
            lost=lost,
            nodes=nodes,
            needed=memory_text(pool.needed_mib),
            available=available,
        )
    else:
        figures = msg(
            "After the failure of {lost}, no memory stays free on {nodes}: the VMs need {needed} and {available} is "
            "available.",
            lost=lost,
            nodes=nodes,
            needed=memory_text(pool.needed_mib),
            available=available,
        )
    off = len(room.not_started)
    return sentences(figures, msg_n("{n} VM fits on no node.", "{n} VMs fit on no node.", off) if off else None)


def verdict_text(design: Design, room: Headroom) -> Message:
    """Whether the headroom target is met, followed by the figures."""
    target = design.cluster.targets.headroom_percent
    if target is None:
        verdict = None
    elif room.meets(target):
        verdict = msg("The memory headroom target of {target} is met.", target=percent_text(target))
    else:
        verdict = msg("The memory headroom target of {target} is missed.", target=percent_text(target))
    return sentences(verdict, headroom_text(design, room))


_Demands = Mapping[frozenset[str], tuple[int, int]]
"""MiB needed and wanted, summed over the VMs that have the same possible owners."""


def _demands(design: Design, vms: Iterable[VirtualMachine]) -> _Demands:
    sums: defaultdict[frozenset[str], tuple[int, int]] = defaultdict(lambda: (0, 0))
    everywhere, refusing = design.node_ids, _refusing_nodes(design)
    for vm in vms:
        group, memory = design.group_of(vm.id), vm.memory
        if group is None or not vm.luns:
            hosts = frozenset((vm.node,))
        else:
            hosts = everywhere if group.hosts is None else group.hosts
        if refusing:
            hosts -= refusing.get(design.classes.vms.of[vm.id], set())
        needed, wanted = sums[hosts]
        demand = max(floor_mib(memory, design.node(vm.node).os), demand_mib(memory))
        sums[hosts] = (
            needed + demand + memory.overhead_mib,
            wanted + max(demand, target_mib(memory)) + memory.overhead_mib,
        )
    return sums


@memoize(same=is_same_to_rules)
def _refusing_nodes(design: Design) -> dict[str, set[str]]:
    """Return the incompatible nodes of each class of VMs that has some."""
    firsts = design.vms_by_id(design.classes.vms.counts)
    by_class = {vm.id: {node.id for node in design.nodes if incompatibility(design, node, vm)} for vm in firsts}
    return {first: nodes for first, nodes in by_class.items() if nodes}


def _tightest(design: Design, survivors: Iterable[str], demands: _Demands) -> Pool | None:
    alive = frozenset(survivors)
    confined = [(hosts & alive, sums) for hosts, sums in demands.items() if hosts & alive]
    if not confined:
        return None
    subsets = {hosts for hosts, _ in confined}
    pools = []
    for nodes in subsets | {frozenset().union(*subsets)}:
        inside = [sums for hosts, sums in confined if hosts <= nodes]
        available = sum(design.node(node_id).available_mib for node_id in nodes)
        needed, wanted = map(sum, zip(*inside, strict=True))
        pools.append(Pool(tuple(sorted(nodes)), available, needed, wanted))
    return min(pools, key=lambda pool: (pool.free_percent, -len(pool.nodes), pool.nodes))
