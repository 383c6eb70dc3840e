"""Build steps for clustered roles that are not VMs: file servers, generic services and SQL Server instances."""

from collections.abc import Iterator

from designer.base.texts import Message, as_message, msg
from designer.model.addresses import addresses_in
from designer.model.design import Design
from designer.model.workload import ResourceGroup, VirtualMachine, WorkloadKind
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.loops import array_of, unless_found
from designer.runbook.provisioning.disks import start_disks
from designer.runbook.quoting import listed, quoted
from designer.runbook.steps import ANY_NODE, EVERY_NODE, RunbookCommand, RunbookStep


def role_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield one step for each such role, after the prerequisite that file servers have."""
    groups = [group for group in design.groups if not design.vm(group.vm).is_vm]
    if any(design.vm(group.vm).kind is WorkloadKind.FILE_SERVER for group in groups):
        verb = "Install" if dialect.knows_hyper_v_cmdlets else "Import-Module ServerManager\nAdd"
        command = RunbookCommand(f"{verb}-WindowsFeature FS-FileServer", by_hand=True)
        yield RunbookStep(msg("Install the File Server role service on every server"), (command,), runs_on=EVERY_NODE)
    for group in groups:
        role = design.vm(group.vm)
        yield from _disk_step(design, role, dialect)
        yield (_sql_server if role.kind is WorkloadKind.SQL_SERVER else _by_cmdlet)(design, role, group)


def _disk_step(design: Design, role: VirtualMachine, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that brings the role's disks online on its node, where the role is then created."""
    if disks := [lun.name for lun in map(design.lun, role.luns) if not lun.csv]:
        title = msg("Bring the disks of {name} online on {node}", name=role.name, node=design.name_of(role.node))
        yield RunbookStep(title, (start_disks(design.name_of(role.node), array_of(disks), dialect),))


def _by_cmdlet(design: Design, role: VirtualMachine, group: ResourceGroup) -> RunbookStep:
    """Return the step that creates a file server or generic service with its cmdlet.

    The script only displays the command, because the role needs software and addresses that it cannot check.
    """
    name = role.network_name or role.name
    notes: list[Message] = []
    if role.kind is WorkloadKind.FILE_SERVER:
        title, words = msg("Create the file server {name}", name=role.name), ["Add-ClusterFileServerRole"]
    else:
        title = msg("Create the generic service {name}", name=role.name)
        words = ["Add-ClusterGenericServiceRole", f"-ServiceName {quoted(role.service_name or '<SERVICE>')}"]
        notes.append(msg("Install the service on every possible owner first."))
        if not role.service_name:
            notes.append(msg("Replace <SERVICE> with the name of the Windows service."))
    words.append(f"-Name {quoted(name)}")
    if role.luns:
        words.append(f"-Storage {listed(_disks(design, role))}")
    if addresses := [str(address) for address in addresses_in(role.address)]:
        words.append(f"-StaticAddress {listed(addresses)}")
    else:
        notes.append(msg("The design has no IP address for this role; without DHCP, add -StaticAddress."))
    lookup = f"Get-ClusterGroup -Name {quoted(name)}"
    lines = unless_found(lookup, " ".join(words))
    if name != group.name:
        renaming = f"({lookup}).Name = {quoted(group.name)}"
        lines = unless_found(f"Get-ClusterGroup -Name {quoted(group.name)}", *lines, renaming)
    command = RunbookCommand(
        "\n".join((*lines, cmdlets.move_group(group, design.node(role.node)).text)), by_hand=True, runs_on=ANY_NODE
    )
    return RunbookStep(
        title, (command,), (cmdlets.show_groups((group,)),), _online(design, role, group), notes=tuple(notes)
    )


def _sql_server(design: Design, role: VirtualMachine, group: ResourceGroup) -> RunbookStep:
    others = tuple(map(design.name_of, group.hosts_among(node.id for node in design.nodes if node.id != role.node)))
    points = [
        msg(
            "On {node}, run SQL Server Setup: New SQL Server failover cluster installation.",
            node=design.name_of(role.node),
        ),
        msg(
            "Enter the network name {name}, the instance {instance} and the resource group {group}.",
            name=role.network_name or role.name,
            instance=role.service_name or "MSSQLSERVER",
            group=group.name,
        ),
    ]
    if role.luns:
        points.append(msg("Select the disks: {disks}.", disks=_disks(design, role)))
    if role.address:
        points.append(msg("Enter the IP address: {address}.", address=role.address))
    if others:
        points.append(
            msg("On {nodes}, run SQL Server Setup: Add server to a SQL Server failover cluster.", nodes=others)
        )
    return RunbookStep(
        msg("Install the SQL Server instance {name}", name=role.name),
        checks=(cmdlets.show_groups((group,)),),
        seen=_online(design, role, group),
        points=tuple(points),
        notes=(msg("SQL Server Setup creates the group; no cluster cmdlet does."),),
        runs_on=as_message((design.name_of(role.node), *others)),
    )


def _disks(design: Design, role: VirtualMachine) -> tuple[str, ...]:
    return tuple(map(design.name_of, role.luns))


def _online(design: Design, role: VirtualMachine, group: ResourceGroup) -> Message:
    return msg("{vm} is Online on {node}.", vm=group.name, node=design.name_of(role.node))
