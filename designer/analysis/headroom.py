"""Headroom: the free memory and the vCPUs per core of the nodes that survive a loss, today and after growth.

Both are pooled over the nodes that may host the VMs. The figure therefore does not depend on the node that each VM
happens to restart on, which an administrator can change by live migration. ``node_loads`` gives the load until then.

Where a failed node's VMs must restart on site, both are also pooled over that site's remaining nodes alone. In a 2+2,
three nodes may have half of their memory free while the failed one's neighbour is full.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping
from copy import replace
from itertools import chain
from math import ceil

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.survivors import Placement, after_losses, left_out_for, not_counted_text, settled
from designer.analysis.lookups import ids
from designer.base.grouping import group_by
from designer.base.ids import natural_key
from designer.base.memoize import memoize
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n, sentence_of, sentences
from designer.base.units import memory_text, percent_text
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.design import Design
from designer.model.measured_use import MILLICORES_PER_CORE, least_cores
from designer.model.workload import VirtualMachine
from designer.planning.assumed_sizes import unassessed_clause
from designer.resilience.cluster.admission import demand_mib, floor_mib, target_mib
from designer.resilience.cluster.host_fit import Misfit, incompatibility
from designer.resilience.evaluation.name_lists import named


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


class Headroom(Struct, frozen=True):
    """The memory after the loss of the node or site ``lost``; ``not_started`` are VMs that find no memory.

    ``lost`` is empty in normal operation. ``pool`` is today's; the share and the verdict are those after growth.
    ``is_on_site`` if the pool is only what a failed node leaves of its site. That site's VMs all count, and
    ``has_overflow`` if some of them restart at the other site.
    """

    lost: str
    pool: Pool
    not_started: tuple[str, ...]
    growth_percent: int = 0
    is_on_site: bool = False
    has_overflow: bool = False

    @property
    def grown(self) -> Pool:
        return self.pool.grown(self.growth_percent)

    @property
    def nodes(self) -> tuple[str, ...]:
        return self.pool.nodes

    @property
    def today(self) -> Headroom:
        return replace(self, growth_percent=0)

    @property
    def text(self) -> Message:
        return percent_text(self.percent, 1) if self.percent > 0 else msg_in("headroom", "none")

    @property
    def rounded_text(self) -> Message | None:
        """The free share, rounded down to a whole percent unless it is less than one; None if nothing is free."""
        if self.percent <= 0:
            return None
        return percent_text(int(self.percent)) if self.percent >= 1 else self.text

    @property
    def percent(self) -> float:
        """The free share. Memory that is too fragmented for a waiting VM is no headroom."""
        return min(self.grown.free_percent, 0.0) if self.not_started else self.grown.free_percent

    @property
    def is_squeezed(self) -> bool:
        """Whether the VMs all run on these nodes today, but with less memory than they want."""
        return self.today.percent < 0 and not self.not_started and not self.has_overflow

    def meets(self, target_percent: int | None) -> bool:
        """Whether every VM starts and the target is met; without a target, whether the VMs get what they want."""
        return not self.not_started and self.percent >= (target_percent or 0)


@memoize(same=is_same_to_rules)
def worst_headroom(design: Design) -> Headroom | None:
    """The headroom after the worst loss of one node or site; None where no VM could run after any loss."""

    def rank(room: Headroom) -> tuple[float, int, bool, str]:
        # A shortage that the other site takes up is less grave than one that the VMs suffer.
        percent = max(room.percent, 0) if room.has_overflow else room.percent
        return percent, -len(room.not_started), room.is_on_site, room.lost

    return min((*_after_losses(design), *on_site_headrooms(design)), key=rank, default=None)


@memoize(same=is_same_to_rules)
def on_site_headrooms(design: Design) -> tuple[Headroom, ...]:
    """Return what each node's failure leaves free at its own site; nothing unless its VMs must restart there."""
    if not (design.is_stretched and design.requires_restart_on_site):
        return ()
    rooms: list[Headroom] = []
    placements = {placement.lost: placement for placement in after_losses(design)}
    for site in design.sites:
        node_ids = ids(design.nodes_in(site.id))
        vms = [vm for node_id in node_ids for vm in design.vms_on(node_id)]
        demands, vm_ids = _demands(design, vms), frozenset(ids(vms))
        for lost in filter(placements.__contains__, node_ids):
            away = (load for node, load in placements[lost].loads if node.site != site.id)
            has_overflow = not vm_ids.isdisjoint(ids(chain(*away)))
            off = _without_memory(design, placements[lost])
            rooms += (
                Headroom(lost, pool, off, _growth(design), is_on_site=True, has_overflow=has_overflow)
                for pool in _pools(design, set(node_ids) - {lost}, demands)
            )
    return tuple(rooms)


def checked_headroom(design: Design) -> Headroom | None:
    """The headroom that the target applies to. Where growth is stored, a single host must keep it too."""
    worst = worst_headroom(design)
    if design.growth_percent is None or len(each_cluster(design)[0].nodes) != 1:
        return worst
    return min(filter(None, (worst, *_in_normal_operation(design))), key=lambda room: room.percent, default=None)


def worst_cpu_load(design: Design) -> Headroom | None:
    """The case with the most vCPUs per core; None without VMs."""
    rooms = (room for room in _cpu_cases(design) if room.pool.vcpus)
    return max(rooms, key=lambda room: room.pool.vcpus_per_core, default=None)


def worst_cpu_use(design: Design) -> Headroom | None:
    """The case in which the measured CPU use takes the largest share of the cores; None if none was measured."""
    if not any(vm.measured_millicores for vm in design.vms):
        return None
    rooms = (room for room in _cpu_cases(design) if room.pool.busy_cores)
    return max(rooms, key=lambda room: room.pool.busy_percent, default=None)


def cpu_use_reason(design: Design, use: Headroom) -> Message:
    """Set the measured CPU use against the cores that this case leaves."""
    return msg(
        "In the worst case the VMs run on {nodes}, with {cores} in total. The measured CPU use takes {share}.",
        nodes=named(design, use.pool.nodes),
        cores=msg_n("{n} core", "{n} cores", use.pool.cores),
        share=after_growth(design, use.grown.busy_text),
    )


def after_growth(design: Design, figure: Message) -> Message:
    """Say that a figure includes the growth, if the design has any."""
    return msg("{figure} after growth", figure=figure) if _growth(design) else figure


def todays_load_note(design: Design) -> Message | None:
    """Say that a result leaves out the growth; None if the design has none."""
    return msg("at today's load") if _growth(design) else None


@memoize(same=is_same_to_rules)
def node_loads(design: Design) -> tuple[Headroom, ...]:
    """Return each surviving node's own load after each loss, with the VMs where they restart."""
    production = each_cluster(design)[0]
    # A loss leaves most nodes with the VMs that they had.
    pools: dict[tuple[str, tuple[str, ...]], Pool | None] = {}
    rooms = []
    for placement in after_losses(design):
        if placement.lost is None or placement.lost not in production.by_id:
            continue
        for node, vms in placement.loads:
            load = node.id, ids(vms)
            if load not in pools:
                pools[load] = tightest_pool(design, (node.id,), vms)
            if pool := pools[load]:
                rooms.append(Headroom(placement.lost, pool, (), _growth(design)))
    return tuple(rooms)


def _growth(design: Design) -> int:
    return design.planned_growth_percent


def _cpu_cases(design: Design) -> tuple[Headroom, ...]:
    return *_after_losses(design), *on_site_headrooms(design), *_in_normal_operation(design)


def _in_normal_operation(design: Design) -> Iterator[Headroom]:
    for pool in _pools_of(design, design.node_ids, design.vms):
        yield Headroom("", pool, _without_memory(design, settled(design)), _growth(design))


def _after_losses(design: Design) -> tuple[Headroom, ...]:
    """Of two clusters, only losses at the primary count: the standby need not survive a node."""
    everything, rooms = _all_demands(design), list[Headroom]()
    for placement in after_losses(design):
        if design.replica and placement.lost not in clusters_of(design).primary.by_id:
            continue
        loads, alive, off = _loads(design, placement), ids(placement.survivors), _without_memory(design, placement)
        is_complete = not design.replica and sum(map(len, loads)) == len(design.vms)
        pools = _pools(design, alive, everything) if is_complete else _pools_of(design, alive, chain(*loads))
        rooms += (Headroom(placement.lost or "", pool, off, _growth(design)) for pool in pools)
    return tuple(rooms)


def _loads(design: Design, placement: Placement) -> tuple[tuple[VirtualMachine, ...], ...]:
    """The VMs that stay off need memory too, even those that never started."""
    off = {vm.id: vm for vm in (*settled(design).left_out, *placement.left_out) if vm.id not in placement.from_backup}
    return (*(load for _, load in placement.loads), tuple(off.values()))


def _without_memory(design: Design, placement: Placement) -> tuple[str, ...]:
    return ids(vm for state in (settled(design), placement) for vm in left_out_for(design, state, Misfit.MEMORY))


def missed_headroom(design: Design) -> Headroom | None:
    """The worst headroom where it misses the design's target; None where the target is met or there is none."""
    target = design.cluster.targets.headroom_percent
    room = None if target is None else checked_headroom(design)
    return None if room is None or room.meets(target) else room


def nodes_short_of_headroom(design: Design) -> tuple[str, ...]:
    """Return the nodes on which a loss leaves VMs off or, if none does, less free memory than the target asks."""
    target = design.cluster.targets.headroom_percent
    rooms = (*_tightest(_after_losses(design)), *_tightest(on_site_headrooms(design)))
    short = [room for room in rooms if not room.meets(target)]
    return nodes_of(design, [room for room in short if room.not_started] or short)


def nodes_without_room(design: Design, lost_ids: Container[str]) -> tuple[str, ...]:
    """Return the surviving nodes on which VMs find no memory after one of these nodes or sites is lost."""
    rooms = _tightest(_after_losses(design))
    return nodes_of(design, (room for room in rooms if room.lost in lost_ids and room.not_started))


def nodes_of(design: Design, rooms: Iterable[Headroom]) -> tuple[str, ...]:
    """Return the nodes of all these cases, in the order of their names."""
    node_ids = {node_id for room in rooms for node_id in room.nodes}
    return tuple(sorted(node_ids, key=lambda node_id: (natural_key(design.name_of(node_id)), node_id)))


def _tightest(rooms: Iterable[Headroom]) -> list[Headroom]:
    """Keep the fullest pool of each loss, which comes first."""
    return [of_loss[0] for of_loss in group_by(rooms, lambda room: room.lost).values()]


def tightest_pool(design: Design, survivors: Iterable[str], vms: Iterable[VirtualMachine]) -> Pool | None:
    """All survivors that may host these VMs, or the fuller subset to which possible owners confine some of them.

    Of two clusters it is the primary while one of its nodes survives, and then the standby with the replicas.
    """
    return next(iter(_pools_of(design, survivors, vms)), None)


def _pools_of(design: Design, survivors: Iterable[str], vms: Iterable[VirtualMachine]) -> list[Pool]:
    if design.replica is not None:
        clusters, survivors = clusters_of(design), frozenset(survivors)
        design = clusters.primary if survivors & clusters.primary.node_ids else clusters.failed_over
        vms = design.vms_by_id(vm.id for vm in vms if vm.id in design.by_id)
    vms = tuple(vms)
    are_all_vms = len(vms) == len(set(ids(vms))) == len(design.vms)
    return _pools(design, survivors, _all_demands(design) if are_all_vms else _demands(design, vms))


def headroom_text(design: Design, room: Headroom) -> Message:
    """What is free after the loss, or what the VMs lack."""
    pool, both = room.pool, msg("Memory headroom: {figures}.", figures=today_and_grown(room))
    if not room.lost:
        return both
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
    elif pool.needed_mib <= pool.available_mib and not room.has_overflow:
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
            needed=memory_text(pool.wanted_mib if room.has_overflow else pool.needed_mib),
            available=available,
        )
    off = len(room.not_started)
    return sentences(
        figures,
        not_counted_text(design, room.lost),
        msg_n("{n} VM fits on no node.", "{n} VMs fit on no node.", off) if off else None,
        both if room.growth_percent and room.today.percent > 0 else None,
    )


def today_and_grown(room: Headroom) -> Message:
    both = msg("{today} today, {grown} after growth", today=room.today.text, grown=room.text)
    return both if room.growth_percent else room.text


def verdict_text(design: Design, room: Headroom) -> Message:
    """Whether the headroom target is met, followed by the figures."""
    target = design.cluster.targets.headroom_percent
    if target is None:
        verdict = None
    elif room.meets(target) and (unassessed := unassessed_clause(design)):
        verdict = sentence_of(unassessed)
    elif room.meets(target):
        verdict = msg("The memory headroom target of {target} is met.", target=percent_text(target))
    else:
        verdict = msg("The memory headroom target of {target} is missed.", target=percent_text(target))
    return sentences(verdict, headroom_text(design, room))


_Demands = Mapping[frozenset[str], tuple[int, int, int, int]]
"""MiB needed and wanted, vCPUs and busy millicores, summed over the VMs that have the same possible owners."""


@memoize(same=is_same_to_rules)
def _all_demands(design: Design) -> _Demands:
    return _demands(design, design.vms)


def _demands(design: Design, vms: Iterable[VirtualMachine]) -> _Demands:
    sums: defaultdict[frozenset[str], tuple[int, int, int, int]] = defaultdict(lambda: (0, 0, 0, 0))
    everywhere, refusing = design.node_ids, _refusing_nodes(design)
    for vm in vms:
        group, memory = design.group_of(vm.id), vm.memory
        if group is None or not vm.luns:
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


def _pools(design: Design, survivors: Iterable[str], demands: _Demands) -> list[Pool]:
    """Return the pools with the least free memory first."""
    alive = frozenset(survivors)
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
