"""Headroom: the free memory and the vCPUs per core of the nodes that survive a loss, today and after growth.

Both are pooled over the nodes that may host the VMs. The figure therefore does not depend on the node that each VM
happens to restart on, which an administrator can change by live migration. ``node_loads`` gives the load until then.

Where a failed node's VMs must restart on site, both are also pooled over that site's remaining nodes alone. In a 2+2,
three nodes may have half of their memory free while the failed one's neighbour is full.
"""

from collections.abc import Container, Iterable, Iterator
from copy import replace
from itertools import chain

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.survivors import (
    Placement,
    after_losses,
    left_out_for,
    settled,
    site_loss_ids,
    stranded_vms,
)
from designer.analysis.lookups import ids
from designer.analysis.node_pools import Pool, all_demands, demands_of, pools_for_demands, pools_for_vms, tightest_pool
from designer.base.grouping import group_by
from designer.base.ids import natural_key
from designer.base.memoize import memoize
from designer.base.texts import Message, msg_in
from designer.base.units import percent_text
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.design import Design
from designer.model.services import partnered_ids
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.host_fit import Misfit

_RULES_ABOUT_TIES = ("CL10", "SF01")
"""The rules that report a VM without a possible owner at the other site, or without a clustered role."""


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
    def lacking_mib(self) -> int:
        """The memory that the VMs want beyond what is available, after growth; negative if some is free."""
        return self.grown.wanted_mib - self.grown.available_mib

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
    return on_site_headrooms_with(design, ())


def on_site_headrooms_with(design: Design, freed: Container[str]) -> tuple[Headroom, ...]:
    """Return :func:`on_site_headrooms` as they will be once the ``freed`` VMs may run on every node."""
    if not (design.is_stretched and design.requires_restart_on_site):
        return ()
    rooms: list[Headroom] = []
    placements = {placement.lost: placement for placement in after_losses(design)}
    for site in design.sites:
        node_ids = ids(design.nodes_in(site.id))
        vms = [vm for node_id in node_ids for vm in design.vms_on(node_id)]
        demands, vm_ids = demands_of(design, vms, freed), frozenset(ids(vms))
        for lost in filter(placements.__contains__, node_ids):
            away = (load for node, load in placements[lost].loads if node.site != site.id)
            has_overflow = not vm_ids.isdisjoint(ids(chain(*away)))
            off = _without_memory(design, placements[lost])
            rooms += (
                Headroom(lost, pool, off, design.planned_growth_percent, is_on_site=True, has_overflow=has_overflow)
                for pool in pools_for_demands(design, set(node_ids) - {lost}, demands)
            )
    return tuple(rooms)


def site_loss_headroom(design: Design) -> Headroom | None:
    """The headroom after the worse loss of a site; None where no VM could run after one."""
    lost_ids = site_loss_ids(design)
    rooms = (room for room in _after_losses(design) if room.lost in lost_ids)
    return min(rooms, key=lambda room: room.percent, default=None)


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
                rooms.append(Headroom(placement.lost, pool, (), design.planned_growth_percent))
    return tuple(rooms)


def _cpu_cases(design: Design) -> tuple[Headroom, ...]:
    return *_after_losses(design), *on_site_headrooms(design), *_in_normal_operation(design)


def _in_normal_operation(design: Design) -> Iterator[Headroom]:
    for pool in pools_for_vms(design, design.node_ids, design.vms):
        yield Headroom("", pool, _without_memory(design, settled(design)), design.planned_growth_percent)


@memoize(same=is_same_to_rules)
def _after_losses(design: Design) -> tuple[Headroom, ...]:
    """Of two clusters, only losses at the primary count: the standby need not survive a node."""
    everything, rooms = all_demands(design), list[Headroom]()
    for placement in after_losses(design):
        if design.replica and placement.lost not in clusters_of(design).primary.by_id:
            continue
        loads, alive, off = _loads(design, placement), ids(placement.survivors), _without_memory(design, placement)
        is_complete = not design.replica and sum(map(len, loads)) == len(design.vms)
        pools = (
            pools_for_demands(design, alive, everything) if is_complete else pools_for_vms(design, alive, chain(*loads))
        )
        rooms += (Headroom(placement.lost or "", pool, off, design.planned_growth_percent) for pool in pools)
    return tuple(rooms)


def _loads(design: Design, placement: Placement) -> tuple[tuple[VirtualMachine, ...], ...]:
    """The VMs that stay off need memory too, even those that never started."""
    off = {vm.id: vm for vm in (*settled(design).left_out, *placement.left_out) if vm.id not in placement.from_backup}
    return (*(load for _, load in placement.loads), tuple(off.values()))


def _without_memory(design: Design, placement: Placement) -> tuple[str, ...]:
    return ids(vm for state in (settled(design), placement) for vm in left_out_for(design, state, Misfit.MEMORY))


def vms_to_free(design: Design) -> frozenset[str]:
    """Return the VMs that should fail over, but lack a second copy, a clustered role or an owner at the other site.

    The other figures of this module leave them out, because they ask no surviving node for memory. A VM is meant to
    stay where it is if its service has a partner at the other site, or if the architect has accepted its ties.
    """
    stranded = {vm.id for placement in after_losses(design) for vm in stranded_vms(design, placement)}
    if not stranded:
        return frozenset()
    return frozenset(stranded - partnered_ids(design) - _vms_with_accepted_ties(design))


def _vms_with_accepted_ties(design: Design) -> set[str]:
    subjects: set[str] = set()
    for waiver in design.waivers:
        if waiver.rule in _RULES_ABOUT_TIES:
            subjects.update(waiver.subjects)
    return subjects | {group.vm for group in design.groups if group.id in subjects}


def headrooms_with_freed_vms(design: Design) -> tuple[Headroom, ...]:
    """Return the headroom after each loss that strands :func:`vms_to_free`, as it will be once they can fail over."""
    freed = vms_to_free(design)
    rooms: list[Headroom] = []
    for placement in after_losses(design):
        stranded = [vm for vm in stranded_vms(design, placement) if vm.id in freed]
        if not stranded:
            continue
        demands = demands_of(design, chain(*_loads(design, placement), stranded), freed)
        off = _without_memory(design, placement)
        pools = pools_for_demands(design, ids(placement.survivors), demands)
        rooms += (Headroom(placement.lost or "", pool, off, design.planned_growth_percent) for pool in pools)
    return tuple(rooms)


def worst_headroom_with_freed_vms(design: Design) -> Headroom | None:
    """Return the least of :func:`headrooms_with_freed_vms`; None if every VM that should fail over can."""
    return min(headrooms_with_freed_vms(design), key=lambda room: room.grown.free_percent, default=None)


def headrooms_with_all_vms(design: Design) -> tuple[Headroom, ...]:
    """Return the headroom after each loss, both as it is and as it will be once :func:`vms_to_free` can fail over."""
    return *_after_losses(design), *headrooms_with_freed_vms(design)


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
    return nodes_of([room for room in short if room.not_started] or short)


def nodes_without_room(design: Design, lost_ids: Container[str]) -> tuple[str, ...]:
    """Return the surviving nodes on which VMs find no memory after one of these nodes or sites is lost."""
    rooms = _tightest(_after_losses(design))
    return nodes_of(room for room in rooms if room.lost in lost_ids and room.not_started)


def nodes_of(rooms: Iterable[Headroom]) -> tuple[str, ...]:
    """Return the nodes of all these cases, in the order of their ids, which a rename does not change."""
    return tuple(sorted({node_id for room in rooms for node_id in room.nodes}, key=natural_key))


def _tightest(rooms: Iterable[Headroom]) -> list[Headroom]:
    """Keep the fullest pool of each loss, which comes first."""
    return [of_loss[0] for of_loss in group_by(rooms, lambda room: room.lost).values()]
