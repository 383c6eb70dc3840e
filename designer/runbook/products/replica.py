"""Storage Replica steps for a stretched cluster: the topology test and the partnerships (S56).

The design holds no drive letters or volume paths, so the commands contain placeholders.
"""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, msg, msg_n
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.node import Node
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.storage.storage_replica import is_replica, reverses_automatically
from designer.runbook.cmdlets import show_shared_volumes
from designer.runbook.dialect import Dialect
from designer.runbook.loops import Row, array_of, repeated
from designer.runbook.products.storage import copy_of, mirrors_of, reverse_replica
from designer.runbook.quoting import quoted
from designer.runbook.steps import Command, Role, Step

_SOURCES = ("S56", "S60")
_STATUS = Command("(Get-SRGroup).Replicas | Select-Object ReplicationStatus, NumOfBytesRemaining", _SOURCES)
_TEST_MIN = 30
"""The test duration in minutes, as in Microsoft's example."""


def has_replicas(design: Design) -> bool:
    return any(is_replica(lun) for lun in design.luns)


def replica_conditions() -> Iterator[Message]:
    """Yield the prerequisites for creating the cluster."""
    yield msg("Each array is presented to the nodes of its own site only.")
    yield msg(
        "Data and log volumes are GPT disks of the same size at both sites, and the log volumes hold nothing else."
    )


def log_volumes(design: Design) -> Iterator[Step]:
    """Yield the step that prepares a log volume for each replication group at each site."""
    if groups := _groups(design):
        yield Step(
            msg("Prepare the data and log volumes at both sites"),
            seen=msg_n(
                "Each site has {n} log volume of at least 9\u00a0GB.",
                "Each site has {n} log volumes of at least 9\u00a0GB.",
                len(groups),
            ),
            points=(
                msg("Create one log volume for each replication group at each site, on the fastest storage."),
                msg("Format the data and log volumes, with the same sector size at both sites."),
            ),
            references=("S56",),
            owner=Role.STORAGE,
        )


def volume_steps(design: Design, luns: Iterable[LunPair], home: Site, to: Site) -> Iterator[Step]:
    """Yield the wait for continuous replication, then move each CSV whose usual source is ``home`` to ``to``."""
    if not has_replicas(design):
        return
    yield Step(
        msg("Wait until replication is continuous"),
        looks=(_STATUS,),
        seen=msg("Every replica is ContinuouslyReplicating."),
        notes=(msg("Replication resumes automatically, and its direction cannot be reversed until it has caught up."),),
        owner=Role.STORAGE,
        is_condition=True,
    )
    shared = (lun for lun in luns if lun.csv and reverses_automatically(design, lun))
    volumes = list({lun.id: lun for lun in shared if design.array(lun.writable_array).site == home.id}.values())
    nodes = design.nodes_in(to.id)[: len(volumes)]
    if nodes:
        yield Step(
            msg("Move the Cluster Shared Volumes to {site}", site=to.name),
            tuple(move_volumes(volumes[index :: len(nodes)], node) for index, node in enumerate(nodes)),
            (show_shared_volumes(), _STATUS),
            msg("Nodes at {site} own these volumes, and replication is continuous again.", site=to.name),
            notes=(msg("Moving a volume reverses its replication. Until a VM follows, its I/O crosses the link."),),
            owner=Role.STORAGE,
        )


def partnerships(design: Design, dialect: Dialect) -> Iterator[Step]:
    """Yield the test and partnership steps. Disks must belong to roles before they can be tested or replicated."""
    if dialect is not Dialect.W2016:
        return
    groups = _groups(design)
    if not groups:
        return
    placeholders = msg(
        "Replace <SOURCE …> and <DESTINATION …> with the drive letter or path of that data or log volume on the "
        "source and the destination node."
    )
    yield Step(
        msg("Test the replication topology"),
        (Command(_test(design, groups[0]), _SOURCES, by_hand=True),),
        seen=msg("The report shows that all requirements are met and gives the required log size."),
        notes=(
            msg("Run the command on the source node under a typical VM write load."),
            msg("Volumes in Available Storage cannot be tested; move them temporarily to an empty role at their site."),
            placeholders,
        ),
        owner=Role.STORAGE,
    )
    lines = _create(design, groups)
    yield Step(
        msg_n("Create {n} replication partnership", "Create {n} replication partnerships", len(groups)),
        (Command(lines, _SOURCES, by_hand=True),),
        (_STATUS,),
        msg("Every replica is ContinuouslyReplicating."),
        notes=(
            msg("All data on the destination volumes is overwritten."),
            msg("Failover to the other site is not possible until the initial synchronization is complete."),
            placeholders,
        ),
        owner=Role.STORAGE,
        is_condition=True,
    )


def shared_volumes(design: Design, vm: VirtualMachine) -> tuple[LunPair, ...]:
    """Return the VM's Cluster Shared Volumes whose replication direction follows their owner."""
    luns = (design.lun(lun_id) for lun_id in vm.luns)
    return tuple(lun for lun in luns if lun.csv and reverses_automatically(design, lun))


def move_volumes(luns: Iterable[LunPair], node: Node) -> Command:
    """Move CSVs to another site, which reverses their replication. Their VMs are migrated afterwards."""
    rows = [{"Disk": quoted(lun.name), "Node": quoted(node.name)} for lun in luns]
    return Command(repeated(rows, "Move-ClusterSharedVolume -Name $Disk -Node $Node"), _SOURCES)


def reverse_manually(design: Design, vm: VirtualMachine, node: Node) -> tuple[Command, ...]:
    """Reverse replication manually for disks that do not follow their group, such as asynchronous ones in 2016."""
    luns = [design.lun(lun_id) for lun_id in vm.luns]
    stuck = [lun for lun in luns if is_replica(lun) and not reverses_automatically(design, lun)]
    if not stuck or any(not facts(member.os).storage_replica for member in design.nodes):
        return ()
    at_home = design.array(stuck[0].r1.array).site == node.site
    mirrors = mirrors_of(design, (lun.id for lun in stuck))
    text = "\n".join(reverse_replica(mirror, design.cluster.name, home=at_home) for mirror in mirrors)
    return (Command(text, _SOURCES, by_hand=True),)


def _groups(design: Design) -> tuple[tuple[LunPair, ...], ...]:
    """Group the LUNs by partnership: one per consistency group or standalone LUN."""
    found: dict[str, list[LunPair]] = {}
    for lun in design.luns:
        if is_replica(lun):
            found.setdefault(lun.consistency_group or lun.id, []).append(lun)
    return tuple(tuple(luns) for luns in found.values())


def _ends(design: Design, luns: tuple[LunPair, ...]) -> tuple[str, str]:
    """Return a source node, preferably the VM's host, and a destination node."""
    written = luns[0].writable_array
    here = design.array(written).site
    there = next((design.array(copy.array).site for copy in luns[0].copies if copy.array != written), here)
    homes = [vm.node for vm in design.vms if luns[0].id in vm.luns and design.node(vm.node).site == here]
    return _first(design, [*homes, *(node.id for node in design.nodes_in(here))]), _first(
        design, [node.id for node in design.nodes_in(there)]
    )


def _first(design: Design, nodes: list[str]) -> str:
    return design.name_of(nodes[0]) if nodes else "<NODE>"


def _volumes(kind: str, luns: tuple[LunPair, ...]) -> str:
    names = [f"<{kind} {lun.name}>" for lun in luns]
    return array_of(names) if len(names) > 1 else quoted(names[0])


def _row(design: Design, luns: tuple[LunPair, ...]) -> Row:
    source, target = _ends(design, luns)
    group = luns[0].consistency_group
    name = luns[0].name if group is None else design.name_of(group)
    return {
        "Group": quoted(name),
        "Source": quoted(source),
        "Data": _volumes("SOURCE DATA", luns),
        "Log": _volumes("SOURCE LOG", luns[:1]),
        "Copy": quoted(copy_of(name)),
        "Target": quoted(target),
        "TargetData": _volumes("DESTINATION DATA", luns),
        "TargetLog": _volumes("DESTINATION LOG", luns[:1]),
    }


def _test(design: Design, luns: tuple[LunPair, ...]) -> str:
    return repeated(
        [_row(design, luns)],
        "New-Item -Path 'C:\\Temp' -ItemType Directory -Force",
        "Test-SRTopology -SourceComputerName $Source -SourceVolumeName $Data -SourceLogVolumeName $Log "
        "-DestinationComputerName $Target -DestinationVolumeName $TargetData -DestinationLogVolumeName $TargetLog "
        f"-DurationInMinutes {_TEST_MIN} -ResultPath 'C:\\Temp'",
    )


def _create(design: Design, groups: tuple[tuple[LunPair, ...], ...]) -> str:
    line = (
        "New-SRPartnership -SourceComputerName $Source -SourceRGName $Group -SourceVolumeName $Data "
        "-SourceLogVolumeName $Log -DestinationComputerName $Target -DestinationRGName $Copy "
        "-DestinationVolumeName $TargetData -DestinationLogVolumeName $TargetLog"
    )
    by_options: dict[str, list[Row]] = {}
    for luns in groups:
        mode = " -ReplicationMode Asynchronous" if luns[0].mode is ReplicationMode.ASYNC else ""
        order = " -EnableConsistencyGroups" if len(luns) > 1 else ""
        by_options.setdefault(mode + order, []).append(_row(design, luns))
    return "\n".join(repeated(rows, line + options) for options, rows in by_options.items())
