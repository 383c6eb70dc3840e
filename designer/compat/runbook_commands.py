"""Released functions that the runbook no longer uses; reached only through the table of old names."""

from designer.base.texts import Message
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.model.witness import WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.runbook.cmdlets import add_listed_disks, for_each
from designer.runbook.dialect import Dialect
from designer.runbook.loops import MOST_LINES, repeated
from designer.runbook.provisioning.disks import BY_SIGNATURE
from designer.runbook.quoting import listed, quoted
from designer.runbook.steps import RunbookCommand


def with_serial_migrations(design: Design) -> Design:
    cluster = design.cluster
    return design.evolve(cluster=cluster.evolve(migration=cluster.migration.evolve(parallel=1)))


def add_roles(design: Design) -> RunbookCommand:
    names = [(design.vm(group.vm).name, group.name) for group in design.groups if design.vm(group.vm).is_vm]
    same = [vm for vm, group in names if vm == group] if len(names) > MOST_LINES else []
    lines = [for_each(same, "Add-ClusterVirtualMachineRole -VirtualMachine $_ -Name $_")] if same else []
    lines += [
        f"Add-ClusterVirtualMachineRole -VirtualMachine {quoted(vm)} -Name {quoted(group)}"
        for vm, group in names
        if not same or vm != group
    ]
    return RunbookCommand("\n".join(lines))


def set_owners(design: Design) -> RunbookCommand:
    """Set each group's preferred owners, in order, and its automatic failback."""
    alike: dict[tuple[str, ...], list[str]] = {}
    lines: list[str] = []
    for group in design.groups:
        if len(design.groups) > MOST_LINES:
            alike.setdefault(_owner_lines(design, group, "$_"), []).append(group.name)
        else:
            lines += _owner_lines(design, group, quoted(group.name))
    lines += [for_each(names, "; ".join(commands)) for commands, names in alike.items()]
    return RunbookCommand("\n".join(lines), ("S60", "S6"))


def _owner_lines(design: Design, group: ResourceGroup, name: str) -> tuple[str, ...]:
    failback = f"(Get-ClusterGroup -Name {name}).AutoFailbackType = {int(group.auto_failback)}"
    owners = listed(map(design.name_of, group.preferred_owners))
    return (f"Set-ClusterOwnerNode -Group {name} -Owners {owners}", failback) if owners else (failback,)


def set_memory(vm: VirtualMachine) -> RunbookCommand:
    """Configure Dynamic Memory (2012 and later). Must be run on the VM's node while the VM is off."""
    memory = vm.memory
    words = [
        f"Set-VMMemory -VMName {quoted(vm.name)} -DynamicMemoryEnabled $true -StartupBytes {memory.startup_mib}MB",
        f"-MinimumBytes {memory.minimum_mib or memory.startup_mib}MB -MaximumBytes {memory.largest_mib}MB",
        f"-Buffer {min(max(memory.buffer_percent, 5), 2000)} -Priority {min(memory.weight // 100, 100)}",
    ]
    return RunbookCommand(" ".join(words), ("S13",), by_hand=True)


def add_disks(design: Design, dialect: Dialect) -> RunbookCommand:
    """Add every LUN as a cluster disk. The method by signature appears in no guide, so it is marked as unverified."""
    names = [lun.name for lun in design.luns]
    if design.witness is not None and design.witness.kind is WitnessKind.DISK:
        names.append(design.witness.name)
    text = repeated(
        [{"Disk": quoted(name), "Signature": quoted(f"<SIGNATURE of {name}>")} for name in names],
        "Add-ClusterResource -Name $Disk -ResourceType 'Physical Disk' -Group 'Available Storage'",
        "Get-ClusterResource -Name $Disk | Set-ClusterParameter -Name DiskSignature -Value $Signature",
    )
    return add_listed_disks(design, dialect) or RunbookCommand(text, ("S60", "S65"), Standing.TO_VERIFY, by_hand=True)


def disk_notes(command: RunbookCommand) -> tuple[Message, ...]:
    return () if command.is_confirmed else BY_SIGNATURE
