"""Released commands whose work ``RemoveElements`` and ``SetProperty`` now do."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import (
    captions,
    check_is_link,
    design_for_label,
    with_element,
)
from designer.editing.support.removal import without
from designer.model.design import Design
from designer.model.project import Project


@record
class Disconnect(DesignCommand):
    """Remove links."""

    link_ids: tuple[str, ...]

    def label(self, project: Project) -> Message:
        return msg("Disconnect {what}", what=self._captions(project, *self.link_ids))

    def _edit(self, design: Design) -> Design:
        """Refuse ids that are not links."""
        for link_id in self.link_ids:
            check_is_link(design, link_id)
        return without(design, self.link_ids)


@record
class AttachLun(DesignCommand):
    """Attach a LUN to a VM."""

    vm_id: str
    lun_id: str

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        return msg("Attach {lun} to {vm}", lun=captions(design, (self.lun_id,)), vm=captions(design, (self.vm_id,)))

    def _edit(self, design: Design) -> Design:
        """Append the LUN to the VM's list; return the same project if it is already attached."""
        vm, lun = design.vm(self.vm_id), design.lun(self.lun_id)
        return design if lun.id in vm.luns else with_element(design, vm.evolve(luns=(*vm.luns, lun.id)))


@record
class DetachLun(DesignCommand):
    """Detach a LUN from a VM without removing it."""

    vm_id: str
    lun_id: str

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        return msg("Detach {lun} from {vm}", lun=captions(design, (self.lun_id,)), vm=captions(design, (self.vm_id,)))

    def _edit(self, design: Design) -> Design:
        vm, lun = design.vm(self.vm_id), design.lun(self.lun_id)
        return with_element(design, vm.evolve(luns=tuple(lun_id for lun_id in vm.luns if lun_id != lun.id)))
