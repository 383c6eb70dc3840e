"""Commands that bring a VM from its host's own disks into the cluster."""

from collections import Counter

from designer.base.texts import Message, msg
from designer.editing.support.auto_storage import with_volume_for
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import with_element, with_new
from designer.editing.support.naming import free_id
from designer.editing.support.new_elements import new_group
from designer.editing.support.volumes import shared_volume, stores_at
from designer.model.design import Design
from designer.model.project import Project


class PutOnVolumes(DesignCommand, frozen=True):
    """Give a volume to each of these VMs that has none, if its site has storage. Other VMs keep their disks."""

    vm_ids: tuple[str, ...]

    def label(self, project: Project) -> Message:
        return msg("Put {what} on volumes of the same site", what=self._captions(project, *self.vm_ids))

    def _edit(self, design: Design) -> Design:
        # Where free space was measured, the volume with the most of it counts as the least loaded.
        loads = Counter({lun.id: -(lun.free_gib or 0) for lun in design.luns})
        for vm in map(design.vm, self.vm_ids):
            site_id = design.node(vm.node).site
            if vm.luns or not stores_at(design, site_id):
                continue
            volume = shared_volume(design, site_id, loads) if vm.is_vm else None
            if volume is None or volume.free_gib is None:
                design = with_volume_for(design, vm)
            else:
                design = with_element(design, vm.evolve(luns=(volume.id,)))
                loads[volume.id] += vm.disk_gib or 0
        return design


class MakeClustered(DesignCommand, frozen=True):
    """Give a group to each of these VMs that has none. It prefers the VM's node, and then the rest of its site."""

    vm_ids: tuple[str, ...]

    def label(self, project: Project) -> Message:
        return msg("Add {what} to the cluster", what=self._captions(project, *self.vm_ids))

    def _edit(self, design: Design) -> Design:
        has_enabler = any(group.cluster_enabler_resource for group in design.groups)
        taken, groups = set(design.by_id), []
        for vm in map(design.vm, self.vm_ids):
            if design.group_of(vm.id) is None:
                group = new_group(design, vm, free_id(f"group-{vm.id.removeprefix('vm-')}", taken))
                groups.append(group.evolve(cluster_enabler_resource=has_enabler, disk_depends_on_enabler=has_enabler))
                taken.add(group.id)
        return with_new(design, groups)
