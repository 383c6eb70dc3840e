"""Keep SQL Server availability groups out of Hyper-V Replica, which Microsoft does not support (S269).

Their members get no replica. A group that has no member at the standby gets one moved there, with a volume for it. All
of these VMs are marked ``kept_local``, so that the next generation can undo both. Set values stay.
"""

from collections.abc import Collection

from designer.base.ids import next_id, replace_by_id
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.sizing import groups_under_replica
from designer.model.array import LunCopy, LunPair
from designer.model.design import Design
from designer.model.services import site_role_of
from designer.model.set_values import is_fixed
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.model.workload import VirtualMachine
from designer.planning.replaced_parts import with_parts
from designer.planning.sizing.csv_packing import interchangeable_csvs

_STANDBY_CSV_PREFIX = "lun-standby-"


def members_for_standby(design: Design) -> set[str]:
    """Return, for each group that the architect has not spread, the member that is to run at the standby."""
    chosen = set()
    for group in groups_under_replica(design) if _node_ids(design, SiteRole.SECONDARY) else ():
        at_standby = [vm for vm in group.members if site_role_of(design, vm) is SiteRole.SECONDARY]
        if not all(_was_moved(design, vm) for vm in at_standby):
            continue
        free = [vm for vm in group.members if _may_be_moved(design, vm)]
        if free:
            last_first = reversed(free)
            chosen.add(max(last_first, key=lambda vm: vm.home_site is SiteRole.SECONDARY).id)
    return chosen


def with_members_at_standby(design: Design, vm_ids: Collection[str]) -> Design:
    """Move these VMs to the standby, and bring back those that were moved there but are no longer needed."""
    standby_ids = design.node_ids - each_cluster(design)[0].node_ids
    if not standby_ids:
        return design
    for vm in design.vms:
        if vm.id in vm_ids and site_role_of(design, vm) is not SiteRole.SECONDARY:
            design = _moved(design, vm, SiteRole.SECONDARY)
        elif vm.id not in vm_ids and _was_moved(design, vm) and _node_ids(design, SiteRole.PRIMARY):
            design = _moved(design, vm, SiteRole.PRIMARY)
    return design


def without_replicas_of_groups(design: Design, moved_ids: Collection[str]) -> Design:
    changed = []
    for group in groups_under_replica(design):
        for vm in group.members:
            if vm.id in moved_ids:
                changed.append(vm.evolve(kept_local=True, replicated=True))
            elif site_role_of(design, vm) is not SiteRole.SECONDARY and not is_fixed(vm, ValueKind.SECOND_COPY):
                changed.append(vm.evolve(kept_local=True, replicated=False))
    return design.evolve(vms=replace_by_id(design.vms, *changed)) if changed else design


def _was_moved(design: Design, vm: VirtualMachine) -> bool:
    return vm.kept_local and site_role_of(design, vm) is SiteRole.SECONDARY and _may_be_moved(design, vm)


def _may_be_moved(design: Design, vm: VirtualMachine) -> bool:
    """Whether generating may move the VM: nothing about its place is set, and it is only on CSVs.

    A VM on a LUN of its own is not moved, since a generated design has none.
    """
    group = design.group_of(vm.id)
    has_set_place = any(is_fixed(vm, kind) for kind in (ValueKind.NODE, ValueKind.VOLUMES, ValueKind.SECOND_COPY))
    owners = (ValueKind.POSSIBLE_OWNERS, ValueKind.PREFERRED_OWNERS)
    has_set_owners = group is not None and any(is_fixed(group, kind) for kind in owners)
    return not has_set_place and not has_set_owners and all(design.lun(key).csv for key in vm.luns)


def _node_ids(design: Design, role: SiteRole) -> tuple[str, ...]:
    return tuple(node.id for node in design.nodes if design.site(node.site).role is role)


def _moved(design: Design, vm: VirtualMachine, role: SiteRole) -> Design:
    """Put the VM anywhere at that site; the later steps balance the nodes and the volumes."""
    node_ids = _node_ids(design, role)
    volume = _csv_at(design, design.node(node_ids[0]).site)
    vms = replace_by_id(design.vms, vm.evolve(node=node_ids[0], luns=(volume.id,) if volume else ()))
    groups = design.groups
    if group := design.group_of(vm.id):
        groups = replace_by_id(groups, group.evolve(preferred_owners=node_ids, possible_owners=node_ids))

    used = {key for other in vms for key in other.luns}
    luns = [lun for lun in design.luns if lun.id in used or not lun.id.startswith(_STANDBY_CSV_PREFIX)]
    if volume is not None and volume not in luns:
        luns.append(volume)
    return with_parts(design, vms=vms, groups=groups, luns=tuple(luns))


def _csv_at(design: Design, site_id: str) -> LunPair | None:
    """Return a CSV of the site, or a new one that has yet to be sized; None for a host with only its own disks."""
    stores = [store.id for store in design.stores if store.site == site_id]
    for lun in (*interchangeable_csvs(design), *design.luns):
        if lun.csv and lun.r1.array in stores:
            return lun
    if not stores:
        return None
    lun_id = next_id(_STANDBY_CSV_PREFIX, design.by_id)
    return LunPair(id=lun_id, name="CSV-Standby", r1=LunCopy(array=stores[0], size_gib=1), csv=True)
