"""Give a design the collected storage: its product, its volumes with their VMs, and their replication.

Windows knows Storage Replica, Storage Spaces Direct and Hyper-V Replica. It cannot see whether arrays replicate, so on
any other storage at two sites each volume gets a second copy as a placeholder, until the architect names the product.

The collector of version 2.0 recorded neither a VM's volumes nor those of a replication group. With such a file they are
assumed. Where that matters, because the volumes differ in how they are replicated, the replication mode is marked as
unknown, which withholds every verdict on a failover.
"""

import re
from collections import Counter
from collections.abc import Sequence
from math import ceil

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.collected.matching import MatchedCluster
from designer.importing.collector_file import REPLICATION_MODES, CollectedCluster, CollectedProperties
from designer.importing.existing_storage import with_stated_mode
from designer.importing.names import first_few
from designer.infrastructure.storage.capacity.logs import logs_by_volume
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import ArrayFamily, ConsistencyGroup, LunCopy, LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.pool import Copies
from designer.model.products import on_pools, unstretched_product
from designer.model.readings import with_readings
from designer.model.reference import limits
from designer.model.set_values import as_set
from designer.model.site import SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine
from designer.planning.extent import node_counts
from designer.planning.replaced_parts import with_parts
from designer.planning.storage_choice import StorageChoice, usual_choice
from designer.planning.storage_plans import (
    CAMPUS_PRODUCT,
    LOG_PREFIX,
    REPLICA_ON_ARRAYS_PRODUCT,
    STRETCH_PRODUCT,
    plan_for,
)
from designer.planning.structure.volumes import Stores

_COPY_COUNTS: tuple[Copies, ...] = (2, 3, 4)
_MAX_GIB, _MAX_MODEL, _MAX_NAME = 1 << 30, 80, 120
# Parts of the values of ReplicationStatus in Microsoft's class MSFT_WvrReplicationGroup, such as BlockCopyFromSource.
_COPYING = ("BlockCopy", "LogRecordCopy", "RecoveringFromReplicationLog")
_UNREAD_VOLUMES = msg("The collector has read no volumes, so they are assumed, with a size that suits the VMs.")
_UNKNOWN_VOLUMES = msg(
    "The file does not say which volumes each VM and replication group uses, so that is assumed. Check each volume, or "
    "run the collector of this version."
)


class _Volume(Struct, frozen=True):
    """A collected CSV or cluster disk, with its id in the design and the site that owns it."""

    id: str
    seen: CollectedProperties
    site: str
    is_csv: bool

    def holds(self, path: str) -> bool:
        """Whether the path is on this volume, which has a folder or a drive letter, and a GUID."""
        folder, guid = (self.seen.text(name) or "" for name in ("Path", "Volume"))
        path = path.casefold().rstrip("\\") + "\\"
        is_in_folder = bool(folder) and path.startswith(folder.casefold().rstrip("\\") + "\\")
        return is_in_folder or (bool(guid) and path.startswith("\\\\?\\") and guid.casefold() in path)

    def size_gib(self, otherwise_gib: int) -> int:
        """A partition is a little smaller than its LUN, so its size is rounded up."""
        size_mib = self.seen.size_mib("Size")
        return min(max(ceil(size_mib / 1024) if size_mib else otherwise_gib, 1), _MAX_GIB)


def recognised_storage(collected: CollectedCluster, design: Design) -> StorageChoice | None:
    """Return the storage that Windows reports; None for arrays at two sites, whose replication it cannot see."""
    if design.is_single_site or collected.drawn_standby is not None:
        pooled = [role for role, part in zip(SiteRole, collected.parts, strict=False) if part.has_pool]
        product = on_pools(unstretched_product(has_standby=not design.is_single_site), pooled)
    elif collected.has_pool:
        product = CAMPUS_PRODUCT if collected.campus_racks else STRETCH_PRODUCT
    elif collected.has_storage_replica:
        product = REPLICA_ON_ARRAYS_PRODUCT
    else:
        return None
    counts = node_counts(design)
    usual = usual_choice(product, counts[0], counts[1] if len(counts) > 1 else 0)
    return StorageChoice(product, copies=_pool_copies(collected) or usual.copies)


def with_collected_volumes(
    design: Design, matched: MatchedCluster, product: StorageProduct
) -> tuple[Design, tuple[Message, ...]]:
    """Replace the volumes of a design on this product by the collected ones. Return it with what had to be assumed."""
    collected = matched.collected
    design = _with_stores(design, matched)
    groups = collected.source_groups if kind_for(product).replicates_by_nodes else ()
    stores = Stores.of(product, (site.id for site in design.data_sites), design.arrays, design.pools)
    volumes = _volumes(design, matched, stores)
    homes = {vm_id: _volumes_of(vm, volumes, collected) for vm_id, vm in matched.vms.items()}
    used_ids = {volume_id for volume_ids in homes.values() for volume_id in volume_ids}
    data = [volume for volume in volumes if volume.is_csv or volume.id in used_ids]
    if not data and collected.shared_volumes is None and design.is_stretched:
        return with_stated_mode(design, _modes_of(groups)), (_UNREAD_VOLUMES,)

    # 1. The volumes that hold VMs, each with its replication.
    reports_replication = kind_for(product).replicates_by_nodes and (bool(groups) or collected.has_pool)
    unlocated = [group for group in groups if not _replicated_by(group, volumes)]
    group_by_volume = {volume.id: group for group in groups for volume in _replicated_by(group, data)}
    group_by_volume |= _assumed_groups(unlocated, [volume for volume in data if volume.id not in group_by_volume])
    luns = []
    for volume in data:
        disks_gib = sum(vm.disk_gib or USUAL_DISK_GIB for vm in design.vms if volume.id in homes.get(vm.id, ()))
        lun = _lun(volume, stores, matched, disks_gib)
        if volume.id in group_by_volume:
            lun = _replicated(lun, group_by_volume[volume.id], groups)
        elif reports_replication:
            lun = lun.evolve(r2=None)
        luns.append(lun)

    # 2. Each VM on its volumes.
    unplaced = [vm for vm in design.vms if vm.id in matched.vms and _has_unknown_volumes(vm, matched, homes)]
    homes |= _assumed_homes(design, unplaced, luns)
    vms = tuple(as_set(vm.evolve(luns=homes.get(vm.id, ())), ValueKind.VOLUMES) for vm in design.vms)

    # 3. The logs. Those that were not found are assumed to be there, since replication does not start without them.
    logs = _logs([volume for volume in volumes if volume not in data], stores, matched) if groups else []
    unread: tuple[LunPair, ...] = ()
    if len(logs) < 2 * len(groups) or not reports_replication:
        unread = plan_for(product).missing_logs([*luns, *logs], vms, (lun.id for lun in (*luns, *logs)))
        logs += (log.evolve(is_size_unknown=True) for log in unread)
    named_groups = {
        lun.consistency_group: matched.name(group_by_volume[lun.id].name, lun.consistency_group.upper())
        for lun in luns
        if lun.consistency_group is not None
    }
    design = with_parts(
        design,
        luns=tuple(as_set(lun, ValueKind.VOLUME_SIZE) for lun in (*luns, *logs)),
        vms=vms,
        consistency_groups=tuple(ConsistencyGroup(id=key, name=name) for key, name in named_groups.items()),
    )

    # 4. What is not known.
    design = _with_described_logs(design, {log.id for log in unread})
    is_assumed = bool(unplaced and luns) or bool(unlocated)
    if design.is_stretched:
        design = _with_doubtful_mode(design, groups, is_assumed=is_assumed, is_reported=reports_replication)
    assumptions = (_UNKNOWN_VOLUMES if is_assumed else None, _vms_without_volume_text(design, stores))
    return design, tuple(filter(None, assumptions))


def _modes_of(groups: Sequence[CollectedProperties]) -> frozenset[ReplicationMode]:
    """Return the groups' modes; none unless each group has a known one."""
    modes = {REPLICATION_MODES.get(group.text("ReplicationMode") or "") for group in groups}
    return frozenset() if None in modes else frozenset(filter(None, modes))


def _with_doubtful_mode(
    design: Design, groups: Sequence[CollectedProperties], *, is_assumed: bool, is_reported: bool
) -> Design:
    """Mark the replication mode as unknown, unless that of every VM is certain."""
    if not is_reported:
        return with_stated_mode(design, frozenset())
    do_volumes_differ = len({(lun.r2 is None, lun.mode) for lun in design.luns if lun.csv}) > 1
    has_every_mode = not groups or bool(_modes_of(groups))
    if has_every_mode and not (is_assumed and do_volumes_differ):
        return design
    return design.evolve(cluster=design.cluster.evolve(is_replication_mode_unknown=True))


def _vms_without_volume_text(design: Design, stores: Stores) -> Message | None:
    """Name the VMs on a file share or on a node's own disks. A single host has nothing else."""
    names = [vm.name for vm in design.vms if not vm.luns and design.node(vm.node).site in stores.by_site]
    if not names:
        return None
    return msg(
        "These VMs are on none of the cluster's volumes, so the design does not show their storage: {vms}.",
        vms=first_few(names),
    )


def _pool_copies(collected: CollectedCluster) -> Copies | None:
    disks = (disk for disk in collected.virtual_disks or () if not disk.is_performance_history)
    counts = Counter(disk.number("NumberOfDataCopies") for disk in disks)
    return next((copies for count, _ in counts.most_common() for copies in _COPY_COUNTS if copies == count), None)


def _with_stores(design: Design, matched: MatchedCluster) -> Design:
    """Give the arrays the model that the hosts see, and the pools of two clusters their own numbers of copies."""
    models = {}
    for host in (host for part in matched.collected.parts for host in part.hosts or ()):
        model = " ".join(filter(None, (host.text("DiskVendor"), host.text("DiskModel"))))
        if model and (node_id := matched.node_id(host.name)):
            models[design.node(node_id).site] = model[:_MAX_MODEL]
    arrays = []
    for array in design.arrays:
        # A product that the architect has named brings its own family of arrays.
        is_named = design.is_stretched and array.family is not ArrayFamily.OTHER
        unnamed = array.evolve(family=ArrayFamily.OTHER, model=models.get(array.site, ""), licences=())
        arrays.append(array if is_named else unnamed)
    pools = design.pools
    if not design.is_stretched:
        copies = {
            site.id: _pool_copies(part) for site, part in zip(design.sites, matched.collected.parts, strict=False)
        }
        pools = tuple(pool.evolve(copies=copies.get(pool.site or "") or pool.copies) for pool in pools)
    links = design.replication_links
    if matched.collected.has_storage_replica and design.network_links:
        links = tuple(link.evolve(carried_by=design.network_links[0].id) for link in links)
    return design.evolve(arrays=tuple(arrays), pools=pools, replication_links=links)


def _volumes(design: Design, matched: MatchedCluster, stores: Stores) -> list[_Volume]:
    """A volume that Storage Replica copies is online only at its source, so its owner tells the direction."""
    volumes: list[_Volume] = []
    for own_site, part in zip(design.sites, matched.collected.parts, strict=False):
        csvs = [seen for seen in part.shared_volumes or () if not seen.is_performance_history]
        for position, seen in enumerate((*csvs, *(part.disks or ()))):
            owner_id = matched.node_id(seen.text("OwnerNode"))
            site_id = design.node(owner_id).site if owner_id else own_site.id
            if site_id in stores.by_site:
                volumes.append(_Volume(f"lun-{len(volumes) + 1:02d}", seen, site_id, is_csv=position < len(csvs)))
    return volumes


def _volumes_of(vm: CollectedProperties, volumes: Sequence[_Volume], collected: CollectedCluster) -> tuple[str, ...]:
    """A VM uses the CSVs on which its files lie, and the disks in its own group."""
    group = collected.group_of(vm)
    is_at_standby = any(vm in (part.vms or ()) for part in collected.parts[1:])
    own = collected.parts[-1] if is_at_standby else collected
    volume_ids = []
    for path in vm.paths("Paths"):
        # Two clusters use the same paths, so only the VM's own cluster counts.
        csvs = (volume for volume in volumes if volume.is_csv and volume.holds(path))
        volume_ids += [volume.id for volume in csvs if volume.seen in (own.shared_volumes or ())]
    if group is not None:
        volume_ids += [volume.id for volume in volumes if volume.seen.text("OwnerGroup") == group.name]
    return tuple(dict.fromkeys(volume_ids))


def _has_unknown_volumes(vm: VirtualMachine, matched: MatchedCluster, homes: dict[str, tuple[str, ...]]) -> bool:
    seen = matched.vms[vm.id]
    return not homes[vm.id] and "Paths" not in seen.properties and seen.flag("IsClustered") is not False


def _assumed_homes(design: Design, vms: Sequence[VirtualMachine], luns: Sequence[LunPair]) -> dict[str, tuple[str]]:
    """Put each VM on the CSV with the most room. No VM is said to lack a copy, or to run far from its disks."""
    csvs = [lun for lun in luns if lun.csv and lun.r2 is not None] or [lun for lun in luns if lun.csv]
    room_gib = {lun.id: lun.r1.size_gib for lun in csvs}
    homes = {}
    for vm in sorted(vms, key=lambda vm: -(vm.disk_gib or 0)) if csvs else ():
        near = [lun for lun in csvs if design.site_of(lun.r1.array) == design.node(vm.node).site]
        home = max(near or csvs, key=lambda lun: room_gib[lun.id])
        room_gib[home.id] -= vm.disk_gib or USUAL_DISK_GIB
        homes[vm.id] = (home.id,)
    return homes


def _replicated_by(group: CollectedProperties, volumes: Sequence[_Volume]) -> list[_Volume]:
    return [volume for volume in volumes if any(map(volume.holds, group.paths("DataVolumes")))]


def _assumed_groups(
    groups: Sequence[CollectedProperties], volumes: Sequence[_Volume]
) -> dict[str, CollectedProperties]:
    """Give each group the volume whose name is most like its own. Return the groups by volume id."""

    def shared_words(group: CollectedProperties, volume: _Volume) -> int:
        group_words, volume_words = (
            set(re.findall(r"[^\W\d_]+|\d+", seen.name.casefold())) for seen in (group, volume.seen)
        )
        return len(group_words & volume_words)

    by_volume: dict[str, CollectedProperties] = {}
    candidates = [(group, volume) for group in groups for volume in volumes]
    for group, volume in sorted(candidates, key=lambda pair: -shared_words(*pair)):
        if volume.id not in by_volume and group not in by_volume.values():
            by_volume[volume.id] = group
    return by_volume


def _lun(volume: _Volume, stores: Stores, matched: MatchedCluster, disks_gib: int) -> LunPair:
    lun = stores.volume(volume.id, volume.site, volume.size_gib(disks_gib), csv=volume.is_csv)
    # Active-active arrays have no source, but the first copy is at the site that owns the volume.
    if lun.r2 is not None and lun.r2.array == stores.by_site[volume.site]:
        lun = lun.evolve(r1=lun.r2, r2=lun.r1)
    elif lun.r2 is None:
        lun = lun.evolve(r1=lun.r1.evolve(array=stores.by_site[volume.site]))
    # Storage Spaces Direct calls the resource of a volume "Cluster Virtual Disk (Volume 1)".
    in_pool = re.fullmatch(r"Cluster Virtual Disk \((.+)\)", volume.seen.name)
    free_mib = volume.seen.size_mib("Free")
    return with_readings(
        lun,
        name=matched.name(in_pool[1] if in_pool else volume.seen.name, lun.name),
        free_gib=None if free_mib is None else free_mib // 1024,
    )


def _replicated(lun: LunPair, group: CollectedProperties, groups: Sequence[CollectedProperties]) -> LunPair:
    """Every status but continuous replication and copying means that the replica receives no writes."""
    status = group.text("ReplicationStatus") or ""
    if group.flag("IsSuspended"):
        state = PairState.SUSPENDED
    elif not status or status.startswith("ContinuouslyReplicating"):
        state = PairState.SYNCHRONIZED
    else:
        state = PairState.SYNC_IN_PROGRESS if any(word in status for word in _COPYING) else PairState.SUSPENDED
    mode = REPLICATION_MODES.get(group.text("ReplicationMode") or "", lun.mode)
    return lun.evolve(mode=mode, state=state, consistency_group=f"rg-{groups.index(group) + 1:02d}")


def _logs(disks: Sequence[_Volume], stores: Stores, matched: MatchedCluster) -> list[LunPair]:
    """A source's log is also the only disk in its cluster group, since its data is on a CSV."""
    collected = matched.collected
    log_paths = [path for group in collected.replication or () for path in group.paths("LogVolume")]
    source_names = {group.name for group in collected.source_groups}
    disks_by_group = Counter(disk.seen.text("OwnerGroup") for disk in disks)
    logs: list[LunPair] = []
    for disk in disks:
        owner = disk.seen.text("OwnerGroup")
        if any(map(disk.holds, log_paths)) or (owner in source_names and disks_by_group[owner] == 1):
            log_id = f"{LOG_PREFIX}{len(logs) + 1:02d}"
            copy = LunCopy(array=stores.by_site[disk.site], size_gib=disk.size_gib(limits.REPLICA_LOG_GIB.value))
            name = matched.name(disk.seen.name, log_id.upper())
            logs.append(LunPair(id=log_id, name=name, r1=copy, is_size_unknown=not disk.seen.size_mib("Size")))
    return logs


def _with_described_logs(design: Design, log_ids: set[str]) -> Design:
    """Nobody has read the names of these logs, so each is called after the volume that it serves."""
    names: dict[str, str] = {}
    for lun_id, own_log_ids in logs_by_volume(design).items():
        for log_id in log_ids.intersection(own_log_ids):
            site_name = design.name_of(design.site_of(design.lun(log_id).r1.array))
            names.setdefault(log_id, f"{design.name_of(lun_id)} log ({site_name})"[:_MAX_NAME])
    return design.evolve(luns=tuple(lun.evolve(name=names[lun.id]) if lun.id in names else lun for lun in design.luns))
