"""Put the VMs on CSVs (docs/model/sizes.md).

Generated CSVs are *interchangeable*: they are counted anew and filled evenly. Such a CSV belongs to a site if only
that site can write to it, or if Windows moves its VMs there, and then it holds only that site's VMs. For example, with
Storage Replica, four CSVs and three quarters of the data at the primary site, three CSVs are written there and one at
the secondary. VMs that need no second copy get *local* CSVs, which are not replicated.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from math import ceil

from designer.base.grouping import multimap
from designer.infrastructure.storage.capacity.logs import log_volumes, logs_by_volume
from designer.infrastructure.storage.capacity.volume_count import room_for_csvs
from designer.infrastructure.storage.copies import is_left_unreplicated
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import LunCopy, LunPair, PairState
from designer.model.design import Design
from designer.model.reference import limits
from designer.model.set_values import is_fixed
from designer.model.site import SiteRole
from designer.model.tiers import is_from_backup
from designer.model.value_kind import ValueKind
from designer.model.workload import VOLUME_FILL_PERCENT, VirtualMachine
from designer.planning.arithmetic.packing import (
    MOST_USUAL_CSVS,
    USUAL_CSV_GIB,
    apportion,
    balance,
    csvs_for_data,
    csvs_for_pool,
    volume_size_gib,
    weights,
)
from designer.planning.extent import main_sites
from designer.planning.replaced_parts import with_parts
from designer.planning.storage_choice import LOCAL_CSV_PREFIX, USUAL_VOLUMES, local_csvs
from designer.planning.storage_plans import LOG_PREFIX, free_ids, plan_of
from designer.planning.structure.local_vms import local_vms, without_local_csvs

_EITHER_SITE = ""


def with_packed_volumes(design: Design) -> Design:
    """Put the VMs on the CSVs, and make each volume writable at the site of its VMs."""
    design = _packed(_with_local_csvs(design))
    own = _own_luns(design)
    sites = {key: design.node(vm.node).site for vm in design.vms for key in vm.luns if key in own}
    return design.evolve(luns=tuple(_written_at(design, lun, sites.get(lun.id, _EITHER_SITE)) for lun in design.luns))


def movable_volumes(design: Design) -> frozenset[str]:
    """Return the ids of the volumes whose VMs get storage at whichever site they run."""
    csvs = interchangeable_csvs(design)
    packed = {lun.id for lun in csvs if len(csvs) > 1 or design.cluster.automatic_csvs}
    return _and_local(design, {key for key in _own_luns(design) | packed if design.lun(key).r2})


def usable_at_both_sites(design: Design) -> frozenset[str]:
    """Return the ids of the volumes that both sites can write, and whose VMs Windows does not draw to one of them."""
    bound = csv_sites(design)
    kinds = ((lun.id, kind_of(design, lun)) for lun in design.luns if lun.id not in bound)
    return _and_local(design, {key for key, kind in kinds if kind.is_protected and not kind.has_one_source})


def separable_vms(design: Design) -> set[str]:
    """Return the VMs that share no volume with one that must survive, or can leave it."""
    copied = {key for vm in design.vms if not is_from_backup(design, vm) for key in vm.luns}
    copied.difference_update((lun.id for lun in interchangeable_csvs(design)), local_csvs(design))
    return {vm.id for vm in design.vms if copied.isdisjoint(vm.luns)}


def has_generated_name(lun: LunPair) -> bool:
    return bool(re.fullmatch(r"CSV-\d+", lun.name))


def is_independent(lun: LunPair) -> bool:
    """Whether the volume can change its direction: it replicates, and belongs to no consistency group."""
    return lun.consistency_group is None and lun.state in {PairState.SYNCHRONIZED, PairState.CONSISTENT}


def set_source_sites(design: Design) -> dict[str, str]:
    """Return, by volume id, the only site that can write to each volume whose direction the architect has set."""
    sites = {}
    for lun in design.luns:
        is_directed = is_fixed(lun, ValueKind.DIRECTION) and kind_of(design, lun).has_one_source
        if is_directed and (site_id := design.store(lun.writable_array).site):
            sites[lun.id] = site_id
    return sites


def volumes_of_unknown_use(design: Design) -> set[str]:
    return {key for vm in design.vms if vm.disk_gib is None or len(vm.luns) > 1 for key in vm.luns}


def interchangeable_csvs(design: Design) -> Sequence[LunPair]:
    """Return the CSVs among which VMs may move: the first such CSV, and those that are replicated as it is.

    One with a name, a write rate or settings of its own keeps its VMs. So does one on which a VM was put by hand, and
    one that was left without a second copy.
    """
    chosen_by_hand = (key for vm in design.vms if is_fixed(vm, ValueKind.VOLUMES) for key in vm.luns)
    kept = volumes_of_unknown_use(design).union(local_csvs(design), chosen_by_hand, set_source_sites(design))
    alike = multimap(
        ((lun.arrays, lun.technology, lun.mode, lun.domino), lun)
        for lun in design.luns
        if lun.csv and lun.id not in kept and has_generated_name(lun) and is_independent(lun)
        if lun.write_mib_s is None and lun.peak_write_mib_s is None and not is_left_unreplicated(design, lun)
    )
    return next(iter(alike.values()), ())


def grown_gib(design: Design, disks_gib: int) -> float:
    return disks_gib * (100 + design.planned_growth_percent) / 100


def _and_local(design: Design, lun_ids: set[str]) -> frozenset[str]:
    """The local CSVs count like those that their VMs came from, so that sizing again decides the same."""
    local = local_csvs(design)
    return frozenset(
        lun_ids.union(local if local and any(it.id in lun_ids for it in interchangeable_csvs(design)) else ())
    )


def _with_local_csvs(design: Design) -> Design:
    """Where whole volumes are copied, give the VMs that are kept local CSVs without a copy. Set volumes stay."""
    present = local_csvs(design)
    if not present and not local_vms(design):
        return design
    shared = interchangeable_csvs(design)
    if not shared:
        return design

    # 1. Find the VMs that need local CSVs, and the store for them.
    packed_ids = present.keys() | {lun.id for lun in shared}
    vms = [vm for vm in design.vms if vm.kept_local and len(vm.luns) == 1 and vm.luns[0] in packed_ids]
    set_volumes = {vm.id: vm.luns for vm in design.vms if is_fixed(vm, ValueKind.VOLUMES) and present.keys() & vm.luns}
    store_id = _primary_store(design, shared[0])
    if not (vms or set_volumes) or store_id is None:
        return without_local_csvs(design)
    saves_a_copy = shared[0].r2 is not None or clusters_of(design).copies_volumes
    if not saves_a_copy:
        return without_local_csvs(design)

    # 2. Make the CSVs. None is dropped while a VM is set to one.
    size_gib = volume_size_gib(grown_gib(design, _disks_gib(vms)), shared=False)
    count = min(ceil(size_gib / USUAL_CSV_GIB), len(vms), MOST_USUAL_CSVS)
    if set_volumes:
        count = max(count, len(present))
    csvs = _counted_local(design, store_id, count)

    # 3. Spread the VMs over them. A VM that is no longer local returns to a shared CSV.
    csv_by_vm = balance(weights(vms, lambda vm: vm.disk_gib or 1), {lun.id: 1 for lun in csvs}, {})
    volumes_by_vm = {vm_id: (lun_id,) for vm_id, lun_id in csv_by_vm.items()} | set_volumes
    moved = _on_volumes(without_local_csvs(design).vms, volumes_by_vm)
    others = [lun for lun in design.luns if lun.id not in present]
    after_shared = others.index(shared[-1]) + 1
    return with_parts(design, luns=(*others[:after_shared], *csvs, *others[after_shared:]), vms=moved)


def _primary_store(design: Design, lun: LunPair) -> str | None:
    for copy in lun.copies:
        if design.store(copy.array).site == main_sites(design)[0].id:
            return copy.array
    return None


def _counted_local(design: Design, store_id: str, count: int) -> list[LunPair]:
    """Return the first ``count`` local CSVs, padded with new ones that have yet to be sized."""
    ids = free_ids(LOCAL_CSV_PREFIX, set(design.by_id))
    names = free_ids("CSV-Local-", {lun.name for lun in design.luns})
    csvs = list(local_csvs(design).values())[:count]
    while len(csvs) < count:
        csvs.append(LunPair(id=next(ids), name=next(names), r1=LunCopy(array=store_id, size_gib=1), csv=True))
    return csvs


def _on_volumes(
    vms: Iterable[VirtualMachine], volumes_by_vm: Mapping[str, tuple[str, ...]]
) -> tuple[VirtualMachine, ...]:
    moved = []
    for vm in vms:
        volumes = volumes_by_vm.get(vm.id, vm.luns)
        moved.append(vm if volumes == vm.luns else vm.with_valid(luns=volumes))
    return tuple(moved)


def _disks_gib(vms: Iterable[VirtualMachine]) -> int:
    return sum(vm.disk_gib or 0 for vm in vms)


def _own_luns(design: Design) -> frozenset[str]:
    users = Counter(key for vm in design.vms for key in vm.luns)
    own = frozenset(lun.id for lun in design.luns if not lun.csv and users[lun.id] == 1 and is_independent(lun))
    return own.difference(set_source_sites(design))


def _packed(design: Design) -> Design:
    """Fill the interchangeable CSVs evenly by disk size."""
    present = interchangeable_csvs(design)
    present_ids = {lun.id for lun in present}
    vms = [vm for vm in design.vms if present_ids.intersection(vm.luns)]
    if not vms:
        return design

    # 1. Count the CSVs. One whose size is set is never dropped.
    set_places = [place for place, lun in enumerate(present, 1) if is_fixed(lun, ValueKind.VOLUME_SIZE)]
    least_count = max(set_places, default=0)
    count = max(_wanted_count(design, present, vms), least_count)
    loads_by_site = _loads_by_site(design, present[0], vms)
    if count < len(loads_by_site):  # one CSV cannot be divided between two sites
        return design

    # 2. Give each CSV a site, and make it writable there.
    sites = _site_of_each_csv(design, present[0], loads_by_site, count)
    sites += sites[:1] * (least_count - len(sites))
    counted = _counted(design, present, len(sites))
    csvs = [_written_at(design, lun, site) for lun, site in zip(counted, sites, strict=True)]

    # 3. Spread each site's VMs over its CSVs.
    volumes_by_vm = {}
    for site_id, loads in loads_by_site.items():
        at_site = [lun for lun, site in zip(csvs, sites, strict=True) if site == site_id]
        shares = _shares(at_site, grown_gib(design, _disks_gib(map(design.vm, loads))))
        for vm_id, lun_id in balance(loads, shares, {}).items():
            volumes_by_vm[vm_id] = (lun_id,)

    # 4. Put the CSVs where the present ones were listed.
    first = design.luns.index(present[0])
    later = (lun for lun in design.luns[first:] if lun.id not in present_ids)
    packed = with_parts(design, luns=(*design.luns[:first], *csvs, *later), vms=_on_volumes(design.vms, volumes_by_vm))
    return packed if len(csvs) == len(present) else with_fitting_logs(packed)


def _wanted_count(design: Design, csvs: Sequence[LunPair], vms: Sequence[VirtualMachine]) -> int:
    """The architect's own CSVs count towards the usual number."""
    if not design.cluster.automatic_csvs:
        return len(csvs)
    size_gib = grown_gib(design, _disks_gib(vms)) * 100 / VOLUME_FILL_PERCENT
    own_count = sum(lun.csv for lun in design.luns) - len(csvs) - len(local_csvs(design))
    return csvs_for_data(size_gib, USUAL_VOLUMES - own_count)


def _loads_by_site(design: Design, model: LunPair, vms: Sequence[VirtualMachine]) -> dict[str, dict[str, int]]:
    """Group the VMs' disk loads by the site whose CSVs they need, the primary first. No group is empty."""
    loads = weights(vms, lambda vm: vm.disk_gib or 1)
    belongs_to_a_site = kind_of(design, model).has_one_source or model.id in csv_sites(design)
    if not belongs_to_a_site:
        return {_EITHER_SITE: loads}
    primary_first = sorted(design.sites, key=lambda site: site.role is not SiteRole.PRIMARY)
    by_site: dict[str, dict[str, int]] = {site.id: {} for site in primary_first}
    for vm_id, load in loads.items():
        by_site[design.node(design.vm(vm_id).node).site][vm_id] = load
    return {site_id: at_site for site_id, at_site in by_site.items() if at_site}


def _shares(csvs: Sequence[LunPair], disks_gib: float) -> dict[str, int]:
    """Return how much of the data each CSV takes, relative to the others. Automatic ones take equal shares."""
    shares = {lun.id: lun.r1.size_gib for lun in csvs if is_fixed(lun, ValueKind.VOLUME_SIZE)}
    automatic = [lun.id for lun in csvs if lun.id not in shares]
    if not automatic:
        return shares
    needed_gib = disks_gib * 100 / VOLUME_FILL_PERCENT
    left_gib = needed_gib - sum(shares.values())
    share_gib = ceil(max(left_gib / len(automatic), needed_gib / len(csvs), 1))
    return {lun.id: shares.get(lun.id, share_gib) for lun in csvs}


def _site_of_each_csv(
    design: Design, model: LunPair, loads_by_site: Mapping[str, Mapping[str, int]], count: int
) -> tuple[str, ...]:
    """Return the site of each CSV, given each site's VMs with their loads.

    An automatic ``count`` is adjusted: in a pool each node gets equally many CSVs, and on an array none stays empty.
    """
    site_loads = {site: sum(loads.values()) for site, loads in loads_by_site.items()}
    if not design.cluster.automatic_csvs:
        return apportion(site_loads, count)

    if pool_nodes := sum(pool.id == model.r1.array for pool in design.pool_by_node.values()):
        return _sites_in_pool(design, loads_by_site, count, pool_nodes)

    sites = apportion(site_loads, count)
    filled = [site for index, site in enumerate(sites) if sites[:index].count(site) < len(loads_by_site[site])]
    if not kind_of(design, model).has_one_source:
        # Such a CSV can serve either site, so one that its site cannot fill goes to the other.
        for site, loads in loads_by_site.items():
            filled += [site] * min(count - len(filled), len(loads) - filled.count(site))
    return tuple(filled)


def _sites_in_pool(
    design: Design, loads_by_site: Mapping[str, Mapping[str, int]], wanted: int, nodes: int
) -> tuple[str, ...]:
    """Return the site of each CSV in a pool. Where the cluster would have too many volumes, take fewer and larger ones.

    Of Microsoft's three pieces of advice, equally many CSVs for each node yields first, and a volume's size last.
    """
    site_loads = {site: sum(loads.values()) for site, loads in loads_by_site.items()}
    count = csvs_for_pool(wanted, nodes, len(site_loads))
    of_one_node = apportion(site_loads, ceil(count / nodes))
    usual = (of_one_node * nodes)[:count]
    room = room_for_csvs(design, interchangeable_csvs(design))
    if count <= room:
        return usual

    # One huge VM can make a CSV too large whatever their number.
    most_gib = max(limits.POOL_VOLUME_GIB.value, _largest_csv_gib(design, loads_by_site, usual))
    equal_for_nodes = apportion(site_loads, room // nodes) * nodes
    for sites in (equal_for_nodes, apportion(site_loads, room)):
        serves_every_site = set(sites) == set(site_loads)
        if serves_every_site and _largest_csv_gib(design, loads_by_site, sites) <= most_gib:
            return sites
    return usual


def _largest_csv_gib(design: Design, loads_by_site: Mapping[str, Mapping[str, int]], sites: Sequence[str]) -> int:
    """Return the size of the fullest CSV, if there is one for each entry of ``sites``."""
    used_gib: Counter[str] = Counter()
    for site_id, loads in loads_by_site.items():
        shares = {str(place): 1 for place, site in enumerate(sites) if site == site_id}
        for vm_id, place in balance(loads, shares, {}).items():
            used_gib[place] += design.vm(vm_id).disk_gib or 0
    return volume_size_gib(grown_gib(design, max(used_gib.values())), shared=True)


def _counted(design: Design, csvs: Sequence[LunPair], count: int) -> list[LunPair]:
    """Return the first ``count`` CSVs, padded with copies."""
    model, luns = csvs[0], list(csvs[:count])
    ids, names = free_ids("lun-", set(design.by_id)), free_ids("CSV-", {lun.name for lun in design.luns})
    model = model.evolve(r1=model.r1.evolve(device=""), r2=model.r2 and model.r2.evolve(device=""), set_values=())
    return luns + [model.evolve(id=next(ids), name=next(names)) for _ in range(count - len(luns))]


def with_fitting_logs(design: Design) -> Design:
    """Drop the generated log volumes that no CSV needs, and add the missing ones. They are listed last, by store."""
    generated_ids = {lun_id for lun_id in log_volumes(design) if lun_id.startswith(LOG_PREFIX)}
    spare_ids = generated_ids.difference(*logs_by_volume(design).values())
    luns = tuple(lun for lun in design.luns if lun.id not in spare_ids)
    luns += plan_of(design).missing_logs(luns, design.vms, design.by_id)
    logs = [lun for lun in luns if lun.id.startswith(LOG_PREFIX)]
    others = [lun for lun in luns if not lun.id.startswith(LOG_PREFIX)]
    return with_parts(design, luns=(*others, *sorted(logs, key=lambda log: log.r1.array)))


def _written_at(design: Design, lun: LunPair, site_id: str) -> LunPair:
    """Reverse the replication if this site has the copy that cannot be written."""
    if lun.r2 is None:
        return lun
    is_destination = design.store(lun.other_store(lun.writable_array)).site == site_id
    if not is_destination or not kind_of(design, lun).has_one_source:
        return lun
    if lun.writable_array == lun.r2.array:  # it has failed over, so R1 is at this site already
        return lun.evolve(writable=None)
    return lun.evolve(r1=lun.r2, r2=lun.r1, writable=None)
