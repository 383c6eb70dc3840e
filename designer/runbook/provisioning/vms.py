"""Steps that create the VMs on their storage, make them clustered roles and set their virtual hardware."""

from collections.abc import Iterator, Sequence

from designer.analysis.rule import eras_before
from designer.base.grouping import multimap
from designer.base.texts import Message, as_message, msg, sentences
from designer.base.units import memory_text, percent_text
from designer.model.design import Design
from designer.model.era import Era
from designer.model.vm_devices import devices_in
from designer.model.vm_generation import has_generations, vm_generation
from designer.model.workload import ResourceGroup, VirtualMachine, disk_sharers
from designer.resilience.cluster.cpu_compatibility import CompatibilityMode, compatibility_mode
from designer.resilience.cluster.host_fit import configuration_version, lowered_version
from designer.runbook.dialect import Dialect
from designer.runbook.loops import Row, array_of, repeated, unless_found, when
from designer.runbook.provisioning.checklists import merged
from designer.runbook.provisioning.disks import (
    CSV_PATH,
    TAKE_AVAILABLE_STORAGE,
    resource_name,
    start_disks,
    volume_labels,
)
from designer.runbook.provisioning.encryption import encryption_step
from designer.runbook.provisioning.generations import generation_notes, preparation_step
from designer.runbook.provisioning.linux_guests import secure_boot_step, static_mac_step
from designer.runbook.provisioning.virtual_tpm import tpm_steps
from designer.runbook.provisioning.vm_adapters import OWN_NODE, adapter_steps
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

_Member = tuple[VirtualMachine, ResourceGroup]
_SOURCES = ("S60", "S13")
_DISK_PATH = "$Path = (Get-Volume -CimSession $Node -FileSystemLabel {label}).Path"
_NEW_VHD = (
    "$File = $Path.TrimEnd('\\') + '\\' + $Name + '\\disk.vhdx'",
    *unless_found(
        "Get-VHD -ComputerName $Node -Path $File", "New-VHD -ComputerName $Node -Path $File -SizeBytes $Size -Dynamic"
    ),
    *unless_found(
        "Get-VMHardDiskDrive -ComputerName $Node -VMName $Name",
        "Add-VMHardDiskDrive -ComputerName $Node -VMName $Name -Path $File",
    ),
)


def vm_steps(design: Design, dialect: Dialect, whole: Design | None = None) -> Iterator[RunbookStep]:
    """Yield the steps after which every VM is a clustered role that is still turned off.

    Of two clusters, ``whole`` is the design that has both.
    """
    members = [(vm, group) for group in design.groups if (vm := design.vm(group.vm)).is_vm]
    if not members:
        return
    yield from preparation_step(design, whole or design)
    place = {node.id: number for number, node in enumerate(design.nodes)}
    members.sort(key=lambda member: place[member[0].node])
    scripted = [member for member in members if dialect.knows_hyper_v_cmdlets and member[0].luns]
    if scripted:
        yield _creation(design, scripted, whole or design)
    manual = [member for member in members if not (dialect.knows_hyper_v_cmdlets and member[0].luns)]
    for node in design.nodes:
        yield from _manual_creation(
            design, dialect, node.name, [member for member in manual if member[0].node == node.id]
        )
    yield from configuration_steps(design, dialect, [vm for vm, _ in members], whole or design)


def configuration_steps(
    design: Design, dialect: Dialect, vms: Sequence[VirtualMachine], whole: Design
) -> Iterator[RunbookStep]:
    """Yield the steps between the creation of the VMs and their start."""
    yield _hardware(design, dialect, vms, whole)
    yield from adapter_steps(design, dialect, vms, whole)
    yield from static_mac_step(design, dialect, vms, whole)
    yield from secure_boot_step(design, dialect, vms, whole)
    yield from tpm_steps(design, dialect, vms)
    yield from encryption_step(design, dialect, vms)
    yield RunbookStep(
        msg("Install the guests, or copy in the disks of existing VMs"),
        seen=msg("Every VM has been started once on its assigned server and shut down again."),
        points=(
            *merged(((vm.name, _guest(design, dialect, vm)) for vm in vms), msg("Every VM")),
            *_disk_points(design, vms),
            *_addresses(vms),
            *_version_points(whole, vms),
        ),
        notes=(
            msg("Existing VMs are shut down before the final copy; notify their users of the downtime."),
            msg("Use test guests for the acceptance tests, and repeat this step for production afterwards."),
        ),
        runs_on=OWN_NODE,
    )


def _creation(design: Design, members: Sequence[_Member], whole: Design) -> RunbookStep:
    kinds = multimap((design.lun(vm.luns[0]).csv, (vm, group)) for vm, group in members)
    commands = [
        RunbookCommand(_create(design, same, whole, is_shared=is_shared), _SOURCES) for is_shared, same in kinds.items()
    ]
    return RunbookStep(
        msg("Create the VMs and add them as clustered roles"),
        (*commands, *_further_disks(design, members)),
        seen=msg("Every VM is listed as a role on its assigned server and is Offline."),
        notes=tuple(generation_notes([vm for vm, _ in members])) if has_generations(design) else (),
        references=("S142",) if has_generations(design) else (),
    )


def _create(design: Design, members: Sequence[_Member], whole: Design, *, is_shared: bool) -> str:
    rows = [{**_creation_row(design, vm, group), **version_cell(whole, vm)} for vm, group in members]
    if is_shared:
        find: tuple[str, ...] = (CSV_PATH,)
    else:
        label = "$Volume" if all(row["Label"] == row["Volume"] for row in rows) else "$Label"
        find = (*TAKE_AVAILABLE_STORAGE, "Start-ClusterResource -Name $Volume", _DISK_PATH.format(label=label))
    return _add_roles(rows, *find, *creation_lines(design, rows))


def creation_lines(design: Design, rows: Sequence[Row]) -> tuple[str, ...]:
    """Return the lines that create the VM of a row, with its disk, in ``$Path``."""
    sizes = {row["Size"] for row in rows}
    disk = when("$Size", *_NEW_VHD) if "0" in sizes else _NEW_VHD
    switches = {row["VSwitch"] for row in rows}
    connect = "Connect-VMNetworkAdapter -ComputerName $Node -VMName $Name -SwitchName $VSwitch"
    new = "New-VM -ComputerName $Node -Name $Name -Path $Path -NoVHD"
    if has_generations(design):
        new += " -Generation $Generation"
    if all("Version" in row for row in rows):
        new += " -Version $Version"
    lacks_switch = quoted("") in switches
    return (
        *unless_found("Get-VM -ComputerName $Node -Name $Name", new if lacks_switch else f"{new} -SwitchName $VSwitch"),
        *((f"if ($VSwitch) {{ {connect} }}",) if lacks_switch else ()),
        *(disk if sizes != {"0"} else ()),
    )


def _creation_row(design: Design, vm: VirtualMachine, group: ResourceGroup) -> Row:
    lun = design.lun(vm.luns[0])
    volume = {"Volume": quoted(resource_name(design, lun)), "Label": quoted(volume_labels(design)[lun.id])}
    return vm_row(design, vm, volume, Role=quoted(group.name))


def vm_row(design: Design, vm: VirtualMachine, place: Row, **role: str) -> Row:
    node = design.node(vm.node)
    return {
        "Name": quoted(vm.name),
        "Node": quoted(node.name),
        **place,
        "Size": f"{_unshared_gib(vm)}GB" if _has_known_disk(vm) else "0",
        "VSwitch": quoted(node.virtual_switch),
        **role,
        "Generation": str(vm_generation(vm)),
    }


def version_cell(whole: Design, vm: VirtualMachine) -> Row:
    """Return the VM's configuration version where Windows versions differ and its node offers a choice (S420)."""
    has_choice = len(whole.eras) > 1 and whole.node(vm.node).os not in eras_before(Era.W2016)
    return {"Version": quoted(f"{configuration_version(whole, vm)}.0")} if has_choice else {}


def _version_points(whole: Design, vms: Sequence[VirtualMachine]) -> Iterator[Message]:
    for version in sorted({version for vm in vms if (version := lowered_version(whole, vm))}):
        yield msg(
            "Check with Get-VM that no VM that may run on the older servers has a configuration version above "
            "{version}. Create such a VM again from its disks, with New-VM -Version {version}.",
            version=version,
        )


def _add_roles(rows: Sequence[Row], *creation: str) -> str:
    """A VM whose role exists is complete, whichever node it is on by now."""
    role = "$Name" if all(row["Role"] == row["Name"] for row in rows) else "$Role"
    adding = f"Add-ClusterVirtualMachineRole -VirtualMachine $Name -Name {role}"
    return repeated(rows, *unless_found(f"Get-ClusterGroup -Name {role}", *creation, adding))


def _has_known_disk(vm: VirtualMachine) -> bool:
    """Whether the design fixes the virtual disk; it does not say how the size is split among several LUNs."""
    return bool(_unshared_gib(vm)) and len(vm.luns) == 1


def _unshared_gib(vm: VirtualMachine) -> int:
    return max((vm.disk_gib or 0) - sum(gib or 0 for _, gib in devices_in(vm.shared_disks)), 0)


def _disk_points(design: Design, vms: Sequence[VirtualMachine]) -> Iterator[Message]:
    if raw := tuple(vm.name for vm in vms if vm.has_raw_disk):
        yield msg("Copy the data on the raw disks of {vms} to virtual disks.", vms=raw)
    for name, users in disk_sharers(vms).items():
        holder, gib = max(users, key=lambda user: user[1])
        yield msg(
            "Create the shared disk {disk} ({size}) once, and attach it to {vms}. Its space is counted on {luns}.",
            disk=name,
            size=memory_text(gib * 1024) if gib else msg("to be confirmed"),
            vms=tuple(vm.name for vm, _ in users),
            luns=tuple(map(design.name_of, holder.luns if gib else ())) or "–",
        )


def _own_disks(design: Design, vm: VirtualMachine) -> list[str]:
    return [lun.name for lun in map(design.lun, vm.luns) if not lun.csv]


def _further_disks(design: Design, members: Sequence[_Member]) -> Iterator[RunbookCommand]:
    """A new role takes only the disk that holds the VM's files; its other disks are moved into it."""
    rows = []
    for vm, group in members:
        for lun in map(design.lun, vm.luns[1:]):
            if not lun.csv:
                node, resource = quoted(design.name_of(vm.node)), quoted(f"Virtual Machine {vm.name}")
                rows.append({"Disk": quoted(lun.name), "Node": node, "Role": quoted(group.name), "Resource": resource})
    lines = (
        *when(
            "(Get-ClusterResource -Name $Disk).OwnerGroup.Name -ne $Role",
            *TAKE_AVAILABLE_STORAGE,
            "Move-ClusterResource -Name $Disk -Group $Role",
        ),
        "$Needs = [string] (Get-ClusterResourceDependency -Resource $Resource).DependencyExpression",
        *when(
            "-not $Needs.Contains('[' + $Disk + ']')",
            "Add-ClusterResourceDependency -Resource $Resource -Provider $Disk",
        ),
        "Start-ClusterResource -Name $Disk",
    )
    if rows:
        yield RunbookCommand(repeated(rows, *lines))


def _manual_creation(design: Design, dialect: Dialect, node: str, members: Sequence[_Member]) -> Iterator[RunbookStep]:
    """Yield the steps for one node's VMs where there is no cmdlet, or no LUN to create them on."""
    if not members:
        return
    if disks := [disk for vm, _ in members for disk in _own_disks(design, vm)]:
        yield RunbookStep(
            msg("Bring the disks of the VMs online on {node}", node=node),
            (start_disks(node, array_of(disks), dialect),),
        )
    rows = [{"Name": quoted(vm.name), "Role": quoted(group.name)} for vm, group in members]
    switch = design.node(members[0][0].node).virtual_switch
    places = ", ".join(
        f"{vm.name} ({', '.join(map(design.name_of, vm.luns))})" if vm.luns else vm.name for vm, _ in members
    )
    points = [msg("First create or import these VMs in Hyper-V Manager, each on its LUNs: {vms}.", vms=places)]
    if switch:
        points.append(msg("Connect them to the virtual switch {switch}.", switch=switch))
    title = msg("Create the VMs on {node} and add them as clustered roles", node=node)
    seen = msg("Every VM is listed as a role on its assigned server and is Offline.")
    yield RunbookStep(
        title, (RunbookCommand(_add_roles(rows)),), seen=seen, points=tuple(points), runs_on=as_message(node)
    )


def _hardware(design: Design, dialect: Dialect, vms: Sequence[VirtualMachine], whole: Design) -> RunbookStep:
    title, off = msg("Configure the processors and memory of the VMs"), msg("Each VM must be turned off for this step.")
    if not dialect.knows_hyper_v_cmdlets:
        return RunbookStep(
            title,
            points=tuple(merged(((vm.name, _hardware_text(design, vm)) for vm in vms), msg("Every VM"))),
            notes=(off, msg("Windows Server 2008 R2 has no cmdlet for this; use Hyper-V Manager.")),
            runs_on=OWN_NODE,
        )
    on = "-ComputerName $Node -VMName $Name"
    common = [f"Set-VMProcessor {on} -Count $Cpus -CompatibilityForMigrationEnabled $Compatible"]
    if dialect is Dialect.W2016:
        minutes = -(-design.cluster.resiliency.storage_timeout_s // 60)
        action = f"Pause -AutomaticCriticalErrorActionTimeout {minutes}" if minutes else "None"
        common.append(f"Set-VM -ComputerName $Node -Name $Name -AutomaticCriticalErrorAction {action}")
    memory = {
        False: f"Set-VMMemory {on} -DynamicMemoryEnabled $false -StartupBytes $Startup -Priority $Weight",
        True: f"Set-VMMemory {on} -DynamicMemoryEnabled $true -StartupBytes $Startup -MinimumBytes $Minimum "
        "-MaximumBytes $Maximum -Buffer $Buffer -Priority $Weight",
    }
    texts = (
        repeated([_hardware_row(design, vm) for vm in vms if vm.memory.is_dynamic is is_dynamic], line, *common)
        for is_dynamic, line in memory.items()
    )
    commands = [RunbookCommand(text, _SOURCES) for text in texts if text]
    commands += _dynamic_compatibility(whole, vms)
    return RunbookStep(title, tuple(commands), notes=(off,))


def _dynamic_compatibility(whole: Design, vms: Sequence[VirtualMachine]) -> Iterator[RunbookCommand]:
    """Unless its mode is named, processor compatibility gives the minimum feature set, even on Windows Server 2025."""
    dynamic = [vm for vm in vms if compatibility_mode(whole, vm) is CompatibilityMode.DYNAMIC]
    rows = [{"Name": quoted(vm.name), "Node": quoted(whole.name_of(vm.node))} for vm in dynamic]
    line = (
        "Set-VMProcessor -ComputerName $Node -VMName $Name -CompatibilityForMigrationEnabled $true "
        "-CompatibilityForMigrationMode CommonClusterFeatureSet"
    )
    if rows:
        yield RunbookCommand(repeated(rows, line), ("S570",))


def _hardware_row(design: Design, vm: VirtualMachine) -> Row:
    """Hyper-V takes memory in multiples of 2 MB, a buffer of 5–2,000 % and a weight of 0–100."""
    memory, node = vm.memory, design.node(vm.node)
    sizes = {
        "Startup": memory.startup_mib,
        "Minimum": memory.minimum_mib or memory.startup_mib,
        "Maximum": memory.largest_mib,
    }
    return {
        "Name": quoted(vm.name),
        "Node": quoted(node.name),
        "Cpus": str(vm.vcpus),
        "Compatible": "$true" if node.processor_compatibility else "$false",
        **{name: f"{mib + mib % 2}MB" for name, mib in sizes.items()},
        "Buffer": str(min(max(memory.buffer_percent, 5), 2000)),
        "Weight": str(min(memory.weight // 100, 100)),
    }


def _hardware_text(design: Design, vm: VirtualMachine) -> Message:
    memory = vm.memory
    return sentences(
        msg("Virtual processors: {n}.", n=vm.vcpus),
        msg("Processor compatibility is on.") if design.node(vm.node).processor_compatibility else None,
        msg(
            "Dynamic Memory: startup {startup}, maximum {largest}, buffer {buffer}, weight {weight}.",
            startup=memory_text(memory.startup_mib),
            largest=memory_text(memory.largest_mib),
            buffer=percent_text(memory.buffer_percent),
            weight=memory.weight,
        )
        if memory.is_dynamic
        else msg("Static memory: {size}.", size=memory_text(memory.startup_mib)),
    )


def _guest(design: Design, dialect: Dialect, vm: VirtualMachine) -> Message:
    disks = None
    if not (dialect.knows_hyper_v_cmdlets and _has_known_disk(vm)):
        disks = sentences(
            msg("Attach virtual disks on {luns}.", luns=tuple(map(design.name_of, vm.luns)))
            if len(vm.luns) > 1
            else msg("Attach a virtual disk in the VM's folder."),
            msg("Total size: {size}.", size=memory_text(_unshared_gib(vm) * 1024)) if _unshared_gib(vm) else None,
        )
    return sentences(msg("install {system}.", system=vm.guest_os or msg("the operating system")), disks)


def _addresses(vms: Sequence[VirtualMachine]) -> Iterator[Message]:
    if addresses := "; ".join(f"{vm.name}: {vm.address}" for vm in vms if vm.address):
        yield msg("Set the IP addresses in the guests. {addresses}", addresses=addresses)
