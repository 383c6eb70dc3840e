"""Quick fixes for VMs that are not clustered, or that are on none of the cluster's volumes."""

from designer.base.texts import Message, msg
from designer.editing.commands.clustering import MakeClustered, PutOnVolumes
from designer.editing.quick_fixes.builder import FixBuilder, subjects_of_type
from designer.editing.support.auto_storage import stays_without_volume
from designer.editing.support.volumes import stores_at
from designer.model.workload import VirtualMachine


def cluster_vms(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Make the VMs clustered roles. One on its host's own disks first moves to a volume."""
    design = steps.design
    vms = []
    for vm in subjects_of_type(steps, subjects, VirtualMachine):
        site_id = design.node(vm.node).site
        hosts = design.nodes if design.is_stretched else design.nodes_in(site_id)
        if design.group_of(vm.id) is None and len(hosts) > 1 and (vm.luns or stores_at(design, site_id)):
            vms.append(vm)
    if not vms:
        return None
    vm_ids, moved_ids = tuple(vm.id for vm in vms), tuple(vm.id for vm in vms if not vm.luns)
    clustering = MakeClustered(steps.design_id, vm_ids)
    steps.do(PutOnVolumes(steps.design_id, moved_ids))
    steps.do(clustering)
    if not moved_ids:
        return clustering.label(steps.project)
    return msg(
        "Add {what} to the cluster, and move the disks to {volumes}",
        what=steps.named(vm_ids),
        volumes=_volume_names(steps, moved_ids),
    )


def move_to_volumes(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Give a volume to those of the finding's VMs that the automatic storage leaves alone."""
    vms = subjects_of_type(steps, subjects, VirtualMachine)
    vm_ids = tuple(vm.id for vm in vms if stays_without_volume(steps.design, vm))
    if not vm_ids:
        return None
    steps.do(PutOnVolumes(steps.design_id, vm_ids))
    return msg("Move the disks of {what} to {volumes}", what=steps.named(vm_ids), volumes=_volume_names(steps, vm_ids))


def _volume_names(steps: FixBuilder, vm_ids: tuple[str, ...]) -> Message | str:
    return steps.named(dict.fromkeys(lun_id for vm_id in vm_ids for lun_id in steps.design.vm(vm_id).luns))
