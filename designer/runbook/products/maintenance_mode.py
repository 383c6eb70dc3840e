"""The steps that put the pool drives of a node into storage maintenance mode, and take them out again (S151).

From Windows Server 2022 on, draining and resuming the node does both. On 2016 and 2019 the administrator must do it:
after the drain and before the shutdown, and again after the restart and before the node is resumed.
"""

from collections.abc import Iterator, Sequence

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.runbook.loops import array_of, when
from designer.runbook.steps import RunbookCommand, RunbookStep, StaffRole

_SOURCES = ("S151", "S60")
_DRIVES = RunbookCommand("Get-PhysicalDisk")


def enter_maintenance_mode(design: Design, nodes: Sequence[Node], name: str) -> Iterator[RunbookStep]:
    """Yield the step before the shutdown, if it is needed.

    ``name`` is a PowerShell expression for the name of the node under maintenance, which is one of the ``nodes``.
    """
    if command := _command("Enable-StorageMaintenanceMode", design, nodes, name):
        yield RunbookStep(
            msg("Put the server's drives into maintenance mode"),
            (command,),
            (_DRIVES,),
            msg("The server's pool drives, if any, are In Maintenance Mode."),
            notes=(
                msg(
                    "Windows Server 2016 and 2019 require this before a server of a pool is shut down. Do it just "
                    "before the shutdown, to keep the repair short."
                ),
            ),
            owner=StaffRole.STORAGE,
            is_condition=True,
        )


def leave_maintenance_mode(design: Design, nodes: Sequence[Node], name: str) -> Iterator[RunbookStep]:
    """Yield the step before the node is resumed, if it is needed."""
    if command := _command("Disable-StorageMaintenanceMode", design, nodes, name):
        yield RunbookStep(
            msg("Take the server's drives out of maintenance mode"),
            (command,),
            (_DRIVES,),
            msg("No drive is In Maintenance Mode."),
            owner=StaffRole.STORAGE,
            is_condition=True,
        )


def _command(cmdlet: str, design: Design, nodes: Sequence[Node], name: str) -> RunbookCommand | None:
    concerned = [
        node for node in nodes if node.id in design.pool_by_node and not facts(node.os).drain_sets_maintenance_mode
    ]
    if not concerned:
        return None

    # The command may run on any node, so one node with 2016 decides its syntax.
    if Era.W2016 in design.eras:
        drives = f"Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object {{ $_.FriendlyName -eq {name} }}"
    else:
        drives = f"Get-StorageScaleUnit -FriendlyName {name}"
    text = f"{drives} | {cmdlet}"

    if len(concerned) < len(nodes):
        names = array_of(node.name for node in concerned)
        text = "\n".join(when(f"{names} -contains {name}", text))
    return RunbookCommand(text, _SOURCES)
