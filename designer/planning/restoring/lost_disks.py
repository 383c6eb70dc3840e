"""Which VMs a failure leaves without a copy of their disks."""

from collections.abc import Iterable

from designer.infrastructure.backup.mirrors import is_mirrored
from designer.infrastructure.storage.pool_repair import lost_stores
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine


def vms_without_copy(design: Design, vm_ids: Iterable[str], down: Down) -> set[str]:
    """Return those of the VMs that have neither their disks nor a replica left.

    A replica whose host has failed waits for the repair, and is more recent than any backup.
    """
    lost = {vm.id for vm in design.vms_by_id(vm_ids) if has_lost_disks(design, vm, down)}
    standby = design.site_with_role(SiteRole.SECONDARY)
    if standby is None or has_lost_storage(design, standby.id, down):
        return lost
    return lost.difference(vm.id for vm in replicated_vms(design))


def has_lost_storage(design: Design, site_id: str, down: Down) -> bool:
    """Whether the site or one of its arrays is lost."""
    return site_id in down.sites or any(array.id in down.arrays for array in design.arrays_in(site_id))


def has_lost_disks(design: Design, vm: VirtualMachine, down: Down) -> bool:
    """Whether no current copy of one of the VM's disks is left. A VM without a LUN has them on its node."""
    if not vm.luns:
        return design.node(vm.node).site in down.sites
    lost = lost_stores(design, down)
    return not all(_has_current_copy(lun, lost) for lun in map(design.lun, vm.luns))


def _has_current_copy(lun: LunPair, lost: frozenset[str]) -> bool:
    left = lun.arrays - lost
    return bool(left) if is_mirrored(lun) else lun.writable_array in left
