"""Steps that turn LUNs into named cluster disks and Cluster Shared Volumes."""

import re
from collections.abc import Iterable, Iterator
from operator import is_

from designer.base.memoize import memoize
from designer.base.texts import msg, msg_n, sentences
from designer.infrastructure.storage.capacity.logs import raw_logs
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import array_volumes, mirrored_volumes, replica_volumes
from designer.infrastructure.two_clusters.clusters import is_plain_host, local_pools
from designer.model.array import LunPair
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.model.witness import WitnessKind
from designer.runbook import cmdlets
from designer.runbook.dialect import BuiltInGroup, Dialect
from designer.runbook.loops import IF_ANY, array_of, repeated, unless_found, when
from designer.runbook.quoting import quoted
from designer.runbook.steps import ANY_NODE, RunbookCommand, RunbookStep, StaffRole

LABEL_LENGTH = 32
"""The longest NTFS volume label."""

CSV_PATH = "$Path = (Get-ClusterSharedVolume -Name $Volume).SharedVolumeInfo[0].FriendlyVolumeName"
_NAME_FOLDER = "if (-not $Path.EndsWith('\\' + {0})) {{ Rename-Item -Path $Path -NewName {0} }}"
_NO_FOLDER_NAME = re.compile(r'[\\/:*?"<>|\x00-\x1f]|[. ]$')
_RENAME_DISK = unless_found("Get-ClusterResource -Name '<LUN>'", "(Get-ClusterResource -Name '<DISK>').Name = '<LUN>'")

BY_SIGNATURE = (
    msg(
        "Get-ClusterAvailableDisk does not find these disks: in this version it lists only disks that all servers can "
        "see."
    ),
    msg(
        "Following the array vendor's guide, add each LUN and any witness disk to Available Storage as a Physical Disk "
        "resource of the same name. Its DiskSignature (MBR) or DiskIdGuid (GPT) is the output of “uniqueid disk” in "
        "diskpart."
    ),
)


def take_available_storage(dialect: Dialect) -> tuple[str, ...]:
    """Unassigned disks share one group and so one owner. It moves offline, because a site sees only some of them."""
    return (
        f"$Available = {dialect.find_group(BuiltInGroup.AVAILABLE_STORAGE)}",
        "if ($Available.OwnerNode.Name -ne $Node) {",
        "    Stop-ClusterGroup -Name $Available.Name",
        "    Move-ClusterGroup -Name $Available.Name -Node $Node",
        "}",
    )


TAKE_AVAILABLE_STORAGE = take_available_storage(Dialect.W2012R2)
"""For steps that exist only from 2012 on."""


@memoize(same=is_)
def volume_labels(design: Design) -> dict[str, str]:
    """Return each LUN's volume label, by which commands find its drive."""
    labels = unique_names((lun.name for lun in design.luns), longest=LABEL_LENGTH, joint="~")
    return {lun.id: label for lun, label in zip(design.luns, labels, strict=True)}


def partition_lines(disk: str, *then: str, options: str = "") -> tuple[str, ...]:
    """Give an empty disk one ``$Partition``, and run ``then``. ``disk`` is its number, with any ``-CimSession``."""
    return (
        *when(
            f"(Get-Disk -Number {disk}).PartitionStyle -eq 'RAW'", f"Initialize-Disk -Number {disk} -PartitionStyle GPT"
        ),
        *when(
            f"-not (Get-Partition -DiskNumber {disk} {IF_ANY} | Where-Object {{ $_.Type -ne 'Reserved' }})",
            f"$Partition = New-Partition -DiskNumber {disk} -UseMaximumSize{options}",
            *then,
        ),
    )


def format_step(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that formats the LUNs. The script never runs it: a wrong disk number destroys data."""
    if not _disk_count(design):
        return
    unformatted = raw_logs(design)
    commands: tuple[RunbookCommand, ...] = ()
    if dialect.knows_hyper_v_cmdlets:
        letter = " -AssignDriveLetter" if replica_volumes(design) or is_plain_host(design) else ""
        formatting: tuple[str, ...] = ("$Partition | Format-Volume -FileSystem NTFS -NewFileSystemLabel '<LUN>'",)
        if logs := [lun.name for lun in design.luns if lun.id in unformatted]:
            formatting = when(f"{array_of(logs)} -notcontains '<LUN>'", *formatting)
        lines = (
            "Set-Disk -Number '<NUMBER>' -IsOffline $false",
            *partition_lines("'<NUMBER>'", *formatting, options=letter),
        )
        commands = (RunbookCommand("\n".join(lines), by_hand=True),)
        how = msg("For each new LUN, replace <NUMBER> with its number from Get-Disk and <LUN> with its name.")
    else:
        how = msg("Use Disk Management, and choose basic disks with NTFS.")
    presenting = (
        msg("Both copies of an active-active LUN are one disk; present them once they are synchronized.")
        if mirrored_volumes(design)
        else msg("Present the writable copies first, and each copy to the servers of its own site only.")
    )
    labels = [
        msg("{lun}: use the label “{label}”.", lun=lun.name, label=label)
        for lun in design.luns
        if (label := volume_labels(design)[lun.id]) != lun.name and lun.id not in unformatted
    ]
    if _has_destination_disks(design):
        labels.append(msg("Add “-copy” to the label of each Storage Replica destination, to tell it from its source."))
    seen = msg("Every LUN has one volume, labelled with its name unless another label is given.")
    if unformatted:
        seen = sentences(
            seen, msg("Log LUNs are the exception: they stay unformatted, and their disk numbers are recorded.")
        )
    yield RunbookStep(
        msg("Present the LUNs and format them"),
        commands,
        seen=seen,
        points=(sentences(*labels),) if labels else (),
        notes=(
            *((presenting,) if any(lun.r2 for lun in design.luns) else ()),
            how,
            msg("Formatting erases the LUN. Only relabel a LUN that already holds data."),
        ),
        owner=StaffRole.STORAGE,
        runs_on=msg("a server that can write to the LUN"),
    )


def disk_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the steps after which each LUN is a cluster disk of the same name."""
    if not (count := _disk_count(design)):
        return
    adding = cmdlets.add_listed_disks(design, dialect)
    yield RunbookStep(
        msg("Add the LUNs as cluster disks"),
        () if adding is None else (adding,),
        seen=msg("All disks are listed. Those of the other site are Offline until a server at that site owns them.")
        if replica_volumes(design)
        else msg_n("Available Storage has {n} disk.", "Available Storage has {n} disks.", count),
        notes=() if adding else BY_SIGNATURE,
        references=() if adding else ("S65",),
        runs_on=ANY_NODE,
    )
    if adding is not None:
        named = msg("Every LUN has one cluster disk of the same name; later commands rely on these names.")
        if _has_destination_disks(design):
            named = msg("Every disk except the destinations has the name of its LUN; later commands rely on that.")
        notes = [msg("Failover Cluster Manager shows the volume label of each <DISK>, such as Cluster Disk 1.")]
        if raw_logs(design):
            notes.append(msg("A log disk has no label; find it by its disk number."))
        if _has_destination_disks(design):
            notes.append(msg("Do not rename the Storage Replica destinations, whose labels end in “-copy”."))
        yield RunbookStep(
            msg("Name the cluster disks after their LUNs"),
            (RunbookCommand("\n".join(_RENAME_DISK), by_hand=True),),
            seen=named,
            notes=tuple(notes),
            is_condition=True,
            runs_on=ANY_NODE,
        )


def start_disks(node: str, disks: str, dialect: Dialect) -> RunbookCommand:
    """Bring unassigned disks, given as a PowerShell expression, online on a node."""
    start = "$Disks | ForEach-Object { Start-ClusterResource -Name $_ }"
    return RunbookCommand(repeated([{"Disks": disks, "Node": quoted(node)}], *take_available_storage(dialect), start))


def shared_volume_step(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that makes each CSV from its disk, on a node that can write to it, and names its folder."""
    luns = [lun for lun in design.luns if lun.csv and not _is_created_shared(design, lun)]
    if not luns:
        return
    rows = [{"Disk": quoted(lun.name), "Node": quoted(node_beside(design, lun.writable_array))} for lun in luns]
    adding_volume = ("Start-ClusterResource -Name $Disk", "Add-ClusterSharedVolume -Name $Disk")
    guarded = unless_found("Get-ClusterSharedVolume -Name $Disk", *take_available_storage(dialect), *adding_volume)
    adding = repeated(rows, *guarded)
    enable = msg("First enable Cluster Shared Volumes in Failover Cluster Manager.")
    yield RunbookStep(
        msg("Add the Cluster Shared Volumes"),
        tuple(RunbookCommand(text) for text in (adding, name_folders(design, luns)) if text),
        (cmdlets.show_shared_volumes(),),
        msg("Every Cluster Shared Volume is Online."),
        points=() if dialect.knows_hyper_v_cmdlets else (enable,),
    )


def name_folders(design: Design, luns: Iterable[LunPair]) -> str:
    """Return the commands that give each CSV's folder its name, where Windows allows that name."""
    valid = (lun for lun in luns if not _NO_FOLDER_NAME.search(lun.name))
    rows = [{"Volume": quoted(resource_name(design, lun)), "Folder": quoted(lun.name)} for lun in valid]
    folder = "$Volume" if all(row["Folder"] == row["Volume"] for row in rows) else "$Folder"
    return repeated(rows, CSV_PATH, _NAME_FOLDER.format(folder))


def resource_name(design: Design, lun: LunPair) -> str:
    """Return the name of the LUN's cluster resource; ``New-Volume`` chooses that of a CSV that it creates."""
    return f"Cluster Virtual Disk ({lun.name})" if _is_created_shared(design, lun) else lun.name


def node_beside(design: Design, array_id: str) -> str:
    """Return the name of a node at the site of the array or pool."""
    return (design.nodes_in(design.site_of(array_id)) or design.nodes)[0].name


def _is_created_shared(design: Design, lun: LunPair) -> bool:
    """Whether the volume is in a pool that all nodes of its cluster use."""
    kind = kind_of(design, lun)
    return kind.spans_racks or (not kind.has_arrays and bool(local_pools(design)))


def _has_destination_disks(design: Design) -> bool:
    """Whether Storage Replica copies LUNs of arrays, so that the cluster has two disks for each."""
    return any(kind_of(design, lun).has_arrays for lun in replica_volumes(design))


def _disk_count(design: Design) -> int:
    has_witness = design.witness is not None and design.witness.kind is WitnessKind.DISK
    return len(array_volumes(design)) + has_witness
