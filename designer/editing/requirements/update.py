"""Which of a project's VMs came from an inventory."""

from designer.base.texts import Message, msg, with_label
from designer.editing.requirements.vms import by_name
from designer.model.project import Project
from designer.model.project_data.estate import LeftOutReason
from designer.model.project_data.last_import import ImportAnswers, LastImport, ListedVm
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine, VmMemory


def last_import_of(project: Project) -> LastImport:
    """Return the stored record, or infer one.

    A summary without a record counts the imported VMs, which precede those added by hand. Without any import, VMs
    that still have their generated names stand in for the inventory.
    """
    estate = project.estate
    if estate is not None and estate.last_import is not None:
        return estate.last_import
    each, switched_off = [[vm for vm in design.vms if vm.is_vm] for design in project.designs], False
    if estate is None:
        each = [[vm for vm in vms if vm.name == vm.id.upper()] for vms in each]
    else:
        left = {group.reason: group.vms for group in estate.left_out if group.reason is not LeftOutReason.UNREAD}
        each = [vms[: estate.running + estate.suspended + estate.powered_off - sum(left.values())] for vms in each]
        switched_off = LeftOutReason.POWERED_OFF not in left and estate.powered_off > sum(left.values())
    named = {key: _listed(vm) for vms in reversed(each) for key, vm in by_name(vms).items()}
    return LastImport(answers=ImportAnswers(switched_off=switched_off), vms=tuple(named.values()))


def _listed(vm: VirtualMachine) -> ListedVm:
    """A size that equals the default counts as unknown."""
    disk_mib = vm.disk_gib * 1024 if vm.disk_gib and vm.disk_gib != USUAL_DISK_GIB else None
    memory_mib = None if vm.memory == VmMemory() else vm.memory.startup_mib
    vcpus = None if vm.vcpus == VirtualMachine.model_fields["vcpus"].default else vm.vcpus
    return ListedVm(name=vm.name, vm=vm.id, vcpus=vcpus, memory_mib=memory_mib, disk_mib=disk_mib)


def without_deleted_ids(project: Project) -> Project:
    """Forget the ids of deleted VMs, so that a new VM that gets one does not pass for a renamed one."""
    if (estate := project.estate) is None or (last := estate.last_import) is None:
        return project
    ids = {"", *(vm.id for design in project.designs for vm in design.vms)}
    vms = tuple(listed if listed.vm in ids else listed.evolve(vm="") for listed in last.vms)
    return project if vms == last.vms else project.evolve(estate=estate.evolve(last_import=last.evolve(vms=vms)))


def source_text(project: Project) -> Message | None:
    """Name the inventory that the VMs come from, and what its update changed."""
    if (estate := project.estate) is None:
        return None
    source = msg("From {file}", file=estate.file or estate.source)
    counts = estate.last_import.counts if estate.last_import else None
    return with_label(source, counts_text(*counts)) if counts else source


def counts_text(added: int, removed: int, changed: int) -> Message:
    return msg("{added} added, {removed} removed, {changed} changed", added=added, removed=removed, changed=changed)
