"""Steps that build a Storage Spaces Direct pool at each site, with the volumes for Storage Replica (S197, S198)."""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.infrastructure.storage.capacity.logs import raw_logs
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.runbook.cmdlets import enable_pools
from designer.runbook.loops import IF_ANY, Row, repeated, unless_found, when
from designer.runbook.products.pool import PoolSteps, enabling_step
from designer.runbook.products.storage import copy_names
from designer.runbook.provisioning.disks import TAKE_AVAILABLE_STORAGE, node_beside, partition_lines
from designer.runbook.quoting import quoted
from designer.runbook.steps import ANY_NODE, RunbookCommand, RunbookStep, StaffRole

_POOLS = RunbookCommand("Get-StoragePool", ("S197", "S60"))
_VIRTUAL_DISK = "Get-VirtualDisk -CimSession $Node -FriendlyName $Name"
_IN_POOL = "-CimSession $Node -StoragePoolFriendlyName $Pool -FriendlyName $Name -Size $Size"
_RENAME = when(f"Get-ClusterResource -Name $Disk {IF_ANY}", "(Get-ClusterResource -Name $Disk).Name = $Name")


class SitePoolSteps(PoolSteps):
    def prerequisites(self, design: Design) -> Iterator[Message]:
        yield msg("All pool drives are empty, and both sites have the same number of servers.")

    def create_storage(self, design: Design) -> Iterator[RunbookStep]:
        yield enabling_step(
            RunbookCommand(enable_pools(), ("S197", "S60")), (_POOLS,), msg("Each site has a pool of its own.")
        )
        yield _naming_step(design)
        yield from (_volume_step(design, pool) for pool in design.pools if design.luns_on(pool.id))


def _naming_step(design: Design) -> RunbookStep:
    rows = [
        {"Found": quoted(f"<POOL of {design.name_of(pool.site or pool.id)}>"), "Pool": quoted(pool.name)}
        for pool in design.pools
    ]
    renaming = repeated(
        rows,
        *unless_found(
            "Get-StoragePool -FriendlyName $Pool", "Set-StoragePool -FriendlyName $Found -NewFriendlyName $Pool"
        ),
    )
    return RunbookStep(
        msg("Name the pools"),
        (RunbookCommand(renaming, ("S60",), by_hand=True, runs_on=ANY_NODE),),
        (_POOLS,),
        msg("The pools are named {names}.", names=tuple(pool.name for pool in design.pools)),
        notes=(msg("Replace <POOL of …> with the name that Windows gave to the pool of that site."),),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )


def _volume_step(design: Design, pool: StoragePool) -> RunbookStep:
    """Create the volumes as plain cluster disks with their own names. Only the sources become CSVs, in a later step."""
    node = quoted(node_beside(design, pool.id))
    unformatted = raw_logs(design)
    volumes: list[Row] = []
    logs: list[Row] = []
    for lun in design.luns_on(pool.id):
        name = lun.name if lun.writable_array == pool.id else copy_names(design)[lun.id]
        rows = logs if lun.id in unformatted else volumes
        size, disk = f"{lun.r1.size_gib}GB", quoted(f"Cluster Virtual Disk ({name})")
        rows.append({"Name": quoted(name), "Size": size, "Disk": disk, "Pool": quoted(pool.name), "Node": node})
    mirror = f"-ResiliencySettingName Mirror -PhysicalDiskRedundancy {pool.copies - 1}"
    new_volume = unless_found(_VIRTUAL_DISK, f"New-Volume {_IN_POOL} -FileSystem ReFS {mirror}")
    new_log = (
        *unless_found(_VIRTUAL_DISK, f"New-VirtualDisk {_IN_POOL} {mirror}"),
        f"$LogDisk = ({_VIRTUAL_DISK} | Get-Disk -CimSession $Node).Number",
        *partition_lines("$LogDisk -CimSession $Node"),
    )
    text = "\n".join((repeated([{"Node": node}], *TAKE_AVAILABLE_STORAGE), repeated(volumes, *new_volume, *_RENAME)))
    commands = [RunbookCommand(text, ("S198", "S60"))]
    notes = []
    if logs:
        commands.append(RunbookCommand(repeated(logs, *new_log, *_RENAME), ("S586", "S60")))
        notes.append(msg("The log volumes stay unformatted (RAW) for Storage Replica's Enhanced Log."))
    return RunbookStep(
        msg("Create the data and log volumes in {pool}", pool=pool.name),
        tuple(commands),
        (RunbookCommand("Get-ClusterResource"),),
        msg("Available Storage has a disk for each volume."),
        points=(
            msg("Afterwards, give each volume a drive letter. If the letters run out, note its path from Get-Volume."),
        ),
        notes=tuple(notes),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )
