"""What each route of a stretched cluster must carry while the other is cut (docs/model/links.md).

A route carries the storage and backup traffic and the VMs' own, and also empties a site by live migration in time.
Moving 2,000 GiB in two hours at 94 % goodput takes 2,538 Mbit/s. With 1,000 Mbit/s of replication and 60 VMs at
10 Mbit/s, the sum is 4,138, and the route gets 5 Gbit/s. A busy VM may need more (``route_migration``). Sizing and the
high-level design both read this sum.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil
from operator import is_

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.memoize import memoize
from designer.infrastructure.backup.plan import inter_site_backup_mbit
from designer.infrastructure.storage.racks import copies_across_racks, rack_links
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.links import site_links
from designer.infrastructure.two_clusters.sizing import group_peak_mbit
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.reference import limits
from designer.model.services import site_role_of
from designer.model.site import SiteRole
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine
from designer.planning.arithmetic.hardware import hardware_of
from designer.planning.arithmetic.packing import memory_need_mib
from designer.planning.extent import node_counts
from designer.planning.network.by_architecture import networking_of
from designer.planning.network.circuit_speeds import usual_mbit
from designer.planning.network.host_ports import port_rate_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.far_paths import far_bandwidth
from designer.planning.sizing.link_need import BandwidthNeed, bandwidth_need, megabits
from designer.planning.storage_plans import plan_of
lazy from designer.planning.sizing.route_migration import migration_floor

_GIGABIT = 1000


class RouteNeed(Struct, frozen=True):
    """The terms of one route's sum. Rates are in Mbit/s, and include growth.

    ``memory_mib`` is that of the fuller site, and ``efficiency`` a migration's goodput as a share of the rate.
    ``array_lost_mbit`` and ``vendor_mbit`` are this route's shares of what all routes must have together: for the host
    I/O after an array failure, and by the vendor's rule. ``vm_mbit`` is the VMs' own traffic, and
    ``group_mbit`` what availability groups send besides.

    ``least_mbit`` holds whatever the sum: the servers' port speed on own fibre, and otherwise what live migration
    needs to pass its checks. If those raise the rate, ``busy_vm`` names the VM that fails them at the rate below (the
    busiest, if several do), or else ``slow_node`` the node that would drain too slowly.
    """

    storage_mbit: float
    memory_mib: float
    time_s: int
    efficiency: float
    port_mbit: int
    array_lost_mbit: float
    vendor_mbit: float
    backup_mbit: int
    vm_mbit: int
    least_mbit: int
    busy_vm: str | None = None
    slow_node: str | None = None
    group_mbit: int = 0

    @property
    def wanted_migration_mbit(self) -> float:
        return self._sent_mbit / self.time_s

    @property
    def migration_mbit(self) -> float:
        """VMs move one after another, so more than the speed of a server's port would not be used."""
        return min(self.wanted_migration_mbit, self.port_mbit)

    @property
    def traffic_mbit(self) -> float:
        """What the route carries beside a migration."""
        return self.storage_mbit + self.backup_mbit + self.vm_mbit + self.group_mbit

    @property
    def sum_mbit(self) -> float:
        return self.traffic_mbit + self.migration_mbit

    @property
    def mbit(self) -> float:
        return max(self.sum_mbit, self.array_lost_mbit, self.vendor_mbit, self.least_mbit)

    def copy_s(self, rate_mbit: int) -> float | None:
        """Return the time to copy the memory over a route of this rate; None if the other traffic fills it."""
        spare_mbit = min(rate_mbit - self.traffic_mbit, self.port_mbit)
        return self._sent_mbit / spare_mbit if spare_mbit > 0 else None

    @property
    def _sent_mbit(self) -> float:
        return megabits(self.memory_mib) / self.efficiency


def route_needs(design: Design) -> dict[str, RouteNeed]:
    """Return the need of each IP link between the sites, by its id."""
    needs = route_sums(design)
    is_migrated_over = any(need.memory_mib for need in needs.values())
    if not is_migrated_over or is_own_fibre(design):
        return needs
    lowest_mbit = usual_mbit(min(need.mbit for need in needs.values()))
    fastest_mbit = usual_mbit(max(need.port_mbit + need.storage_mbit for need in needs.values()))
    floor = migration_floor(design, lowest_mbit, fastest_mbit)
    if floor is None:
        return needs
    return {
        route_id: replace(need, least_mbit=floor.mbit, busy_vm=floor.busy_vm, slow_node=floor.slow_node)
        for route_id, need in needs.items()
    }


def route_sums(design: Design) -> dict[str, RouteNeed]:
    """Return the needs without the rate that the checks of live migration may add, which takes longer to find."""
    routes = site_links(design)
    if not routes:
        return {}
    storage_mbit = dict.fromkeys((link.id for link in design.network_links), 0.0)
    array_lost_mbit = dict(storage_mbit)
    for carriers, normal_mbit, worst_mbit in _storage_traffic(design):
        # Normal operation must survive the loss of a route. After an array failure, all routes may be used.
        count = len({route.route or route.id for route in carriers})
        for route in carriers:
            storage_mbit[route.id] += normal_mbit / max(count - 1, 1)
            array_lost_mbit[route.id] += worst_mbit / count

    port_mbit = _port_mbit(design)
    memory_mib = max(_memory_to_move_mib(design, design.vms), default=0)
    vm_mbit = _vm_traffic_mbit(design, vms_that_cross(design))
    vendor_mbit = plan_of(design).least_total_mbit(max((1, *node_counts(design))), port_mbit)
    return {
        route.id: RouteNeed(
            storage_mbit=storage_mbit[route.id],
            memory_mib=memory_mib,
            time_s=design.cluster.requirements.planned_evacuation_s,
            efficiency=design.cluster.migration.efficiency_percent / 100,
            port_mbit=port_mbit,
            array_lost_mbit=array_lost_mbit[route.id],
            vendor_mbit=vendor_mbit / len(rack_links(design) or routes),
            backup_mbit=inter_site_backup_mbit(design),
            vm_mbit=vm_mbit,
            group_mbit=_group_traffic_mbit(design),
            least_mbit=port_mbit if is_own_fibre(design) else limits.MIGRATION_MBIT.value,
        )
        for route in routes
    }


@memoize(same=is_)
def least_route_mbit(design: Design) -> int | None:
    """Return a rate that the routes need however many nodes the sites have; None where no VM moves between sites.

    At best, the VMs are spread as evenly as their home sites allow. The other terms that depend on the placement are
    left out.
    """
    even_mib = sum(_memory_to_move_mib(design, design.vms)) / 2
    if not even_mib:
        return None
    at_home = [vm for vm in design.vms if vm.home_site is site_role_of(design, vm) and not is_from_backup(design, vm)]
    least_mib = max([even_mib, *_memory_to_move_mib(design, at_home)])
    always_crossing = [vm for vm in vms_that_cross(design) if not is_from_backup(design, vm)]
    vm_mbit = _vm_traffic_mbit(design, always_crossing)
    rates = []
    for need in route_sums(design).values():
        best_case = replace(
            need, memory_mib=least_mib, vm_mbit=vm_mbit, backup_mbit=0, array_lost_mbit=0, vendor_mbit=0
        )
        rates.append(usual_mbit(best_case.mbit))
    # A busy VM is as busy on any node, unless it is restored from backup and may then stay at one site.
    if not any(is_from_backup(design, vm) for vm in design.vms):
        rates += [need.least_mbit for need in route_needs(design).values() if need.busy_vm is not None]
    return max(rates, default=None)


def vms_that_cross(design: Design) -> list[VirtualMachine]:
    """Return the VMs whose own traffic may take a route: all but those that never leave the primary site."""
    crossing = []
    for vm in design.vms:
        stays_at_primary = vm.kept_local and site_role_of(design, vm) is SiteRole.PRIMARY
        if vm.is_vm and not stays_at_primary:
            crossing.append(vm)
    return crossing


def mirror_needs(design: Design) -> Iterator[tuple[Sequence[ReplicationLink], BandwidthNeed]]:
    """Yield the replication links between each two stores, with what their volumes need."""
    for stores, links in group_by(design.replication_links, lambda link: frozenset((link.a, link.b))).items():
        yield links, bandwidth_need(design, links, [lun for lun in design.luns if lun.arrays == stores])


def _storage_traffic(design: Design) -> Iterator[tuple[Sequence[NetworkLink], float, float]]:
    """Yield routes with the Mbit/s that they carry together: normally, and after an array failure."""
    if between_racks := rack_links(design):
        need = bandwidth_need(design, between_racks, design.luns, copies_across_racks(design))
        link_ids = {link.id for link in between_racks}
        yield [route for route in design.network_links if route.id in link_ids], need.replication, 0

    for links, need in mirror_needs(design):
        carriers = list(dict.fromkeys(route for link in links for route in carriers_of(design, link)))
        _, has_host_io = far_bandwidth(design, links)
        if has_host_io:
            yield carriers, max(need.replication, need.far_normal), need.far_worst
            continue
        yield carriers, need.replication, 0
        if design.uses_iscsi:
            yield site_links(design), need.far_normal, need.far_worst


def _memory_to_move_mib(design: Design, vms: Sequence[VirtualMachine]) -> list[float]:
    """Return the VMs' memory at each site, after growth. Two clusters have no live migration between them."""
    if not networking_of(design).cluster_routes(design):
        return []
    by_site: Counter[str] = Counter()
    for vm in vms:
        if vm.is_vm and not vm.kept_local:
            by_site[design.node(vm.node).site] += memory_need_mib(vm) - vm.memory.overhead_mib
    growth = 1 + design.planned_growth_percent / 100
    return [memory_mib * growth for memory_mib in by_site.values()]


def _vm_traffic_mbit(design: Design, vms: Sequence[VirtualMachine]) -> int:
    """Only a stretched cluster has its VMs' networks at both sites."""
    if not networking_of(design).cluster_routes(design):
        return 0
    return len(vms) * design.cluster.requirements.planned_vm_traffic_mbit


def _group_traffic_mbit(design: Design) -> int:
    """Between two clusters, the replication's own need has it."""
    if not networking_of(design).cluster_routes(design):
        return 0
    return ceil(group_peak_mbit(design) * (1 + design.planned_growth_percent / 100))


def _port_mbit(design: Design) -> int:
    """Until the first node is drawn, its ports are those of the chosen Windows version."""
    if design.nodes:
        return max(map(port_rate_mbit, design.nodes))
    return hardware_of(design.platform.era).nic_mbit if design.platform else _GIGABIT
