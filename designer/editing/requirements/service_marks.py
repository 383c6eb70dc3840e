"""Mark VMs as one service that protects itself. ``revise`` takes the mark on to the other variants."""

from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.undo.command import refusal
from designer.model.design import Design
from designer.model.project import Project
from designer.model.workload import ServiceKind, VirtualMachine


class MarkService(DesignCommand, frozen=True):
    """Give the VMs this Service name, and all VMs of that name the ``kind``. None removes the mark, not the name."""

    name: str
    kind: ServiceKind | None
    vm_ids: tuple[str, ...] = ()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=msg("Service"))

    def _edit(self, design: Design) -> Design:
        named = vms_of_service(design, self.name)
        name = named[0].service if named else self.name.strip()
        member_ids = {vm.id for vm in (*named, *map(design.vm, self.vm_ids)) if vm.is_vm}
        if self.kind is not None and len(member_ids) < 2:
            raise refusal("service-members", msg("A service that protects itself needs at least two VMs."))
        vms = (vm.evolve(service=name, service_kind=self.kind) if vm.id in member_ids else vm for vm in design.vms)
        return design.evolve(vms=tuple(vms))


def vms_of_service(design: Design, name: str) -> list[VirtualMachine]:
    """Return the VMs of the service with this name, ignoring case."""
    wanted = name.strip().casefold()
    return [vm for vm in design.vms if wanted and vm.service.strip().casefold() == wanted]
