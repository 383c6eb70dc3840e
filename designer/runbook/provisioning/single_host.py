"""Steps that create and start the VMs of a host that is in no cluster."""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.model.array import LunPair
from designer.model.design import Design
from designer.resilience.cluster.admission import in_start_order
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated
from designer.runbook.provisioning.disks import volume_labels
from designer.runbook.provisioning.generations import preparation_step
from designer.runbook.provisioning.vms import configuration_steps, creation_lines, version_cell, vm_row
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep, ScriptParameter

FOLDER = ScriptParameter("VMFolder", msg("folder for VMs that have no volume in the design"))


def host_path(design: Design, lun: LunPair) -> str:
    """Return the expression for the drive that the LUN is on the host."""
    label = quoted(volume_labels(design)[lun.id])
    volume = f"Get-Volume -CimSession {quoted(design.nodes[0].name)} -FileSystemLabel {label}"
    return f"([string] ({volume}).DriveLetter + ':')"


def host_vm_steps(design: Design, dialect: Dialect, whole: Design) -> Iterator[RunbookStep]:
    vms = in_start_order(design, (vm for vm in design.vms if vm.is_vm))
    if not vms:
        return
    yield from preparation_step(design, whole)
    create, start = msg("Create the VMs"), msg("Start the VMs")
    running = msg("Every VM is running.")
    if not dialect.knows_hyper_v_cmdlets:
        yield RunbookStep(create, points=(msg("Create or import the VMs in Hyper-V Manager."),))
        yield from configuration_steps(design, dialect, vms, whole)
        yield RunbookStep(start, seen=running)
        return
    rows = []
    for vm in vms:
        folder = host_path(design, design.lun(vm.luns[0])) if vm.luns else f"${FOLDER.name}"
        rows.append(vm_row(design, vm, {"Folder": folder}, **version_cell(whole, vm)))
    yield RunbookStep(
        create, (RunbookCommand(repeated(rows, "$Path = $Folder + '\\'", *creation_lines(design, rows))),)
    )
    yield from configuration_steps(design, dialect, vms, whole)
    starting = repeated(rows, "Start-VM -ComputerName $Node -Name $Name")
    yield RunbookStep(start, (RunbookCommand(starting),), (RunbookCommand("Get-VM"),), running)
