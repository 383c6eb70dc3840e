"""Steps for the cluster groups: owners, failover, failback, priority and anti-affinity (S6), and their start."""

from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.two_clusters.clusters import Clusters
from designer.model.design import Design
from designer.model.site import Site
from designer.model.tiers import start_priority
from designer.model.workload import ResourceGroup, StartPriority
from designer.resilience.failover.failback import automatic_failback_names
from designer.runbook.dialect import Dialect
from designer.runbook.loops import MOST_LINES, Row, array_of, repeated
from designer.runbook.provisioning.networks import SET_VM_TYPE_PARAMETER
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep
from designer.runbook.tiers import in_tier_order

_SOURCES = ("S60", "S6")
_PRIORITIES = {StartPriority.HIGH: 3000, StartPriority.MEDIUM: 2000, StartPriority.LOW: 1000, StartPriority.NONE: 0}
_DEFAULT_MOVE_TYPE_THRESHOLD = 2000
_LIST_OF_CLASSES = (
    "$List = New-Object System.Collections.Specialized.StringCollection",
    "$List.AddRange([string[]] $Classes)",
)


def group_step(design: Design, dialect: Dialect) -> RunbookStep:
    """Properties that the design leaves open, such as a failback window, keep the cluster's defaults."""
    rows = [_row(design, group) for group in design.groups]
    lines = [
        "$Group = Get-ClusterGroup -Name $Name",
        *(("$Group.Priority = $Priority",) if dialect.knows_hyper_v_cmdlets else ()),
        "$Group.FailoverPeriod = $Period",
        *_where_set(rows, "Threshold", "$Group.FailoverThreshold = $Threshold"),
        "$Group.AutoFailbackType = $Failback",
        *_where_set(rows, "Start", "$Group.FailbackWindowStart = $Start", "$Group.FailbackWindowEnd = $End"),
        *_where_set(rows, "Owners", "Set-ClusterOwnerNode -Group $Name -Owners $Owners"),
    ]
    classes = [
        {"Name": quoted(group.name), "Classes": array_of(group.anti_affinity)}
        for group in design.groups
        if group.anti_affinity
    ]
    apart = repeated(
        classes,
        *_LIST_OF_CLASSES,
        "(Get-ClusterGroup -Name $Name).AntiAffinityClassNames = $List",
    )
    commands = [RunbookCommand(text, _SOURCES) for text in (repeated(rows, *lines), apart) if text]
    notes = []
    if dialect.knows_hyper_v_cmdlets and (threshold := _move_type_threshold(design)) is not None:
        text = f"{SET_VM_TYPE_PARAMETER} -Name MoveTypeThreshold -Value {threshold}"
        commands.append(RunbookCommand(text, ("S523", "S522")))
        notes.append(msg("MoveTypeThreshold makes a drain live-migrate VMs of low priority too, as simulated."))
    return RunbookStep(
        msg("Configure preferred owners, failover and failback"),
        tuple(commands),
        seen=msg("No VM has moved."),
        points=tuple(_auto_start_points(design, dialect)),
        notes=tuple(notes),
    )


def _auto_start_points(design: Design, dialect: Dialect) -> Iterator[Message]:
    """Windows Server 2008 R2 has a check box where later versions have the priority No auto start."""
    names = tuple(group.name for group in design.groups if design.vm(group.vm).priority is StartPriority.NONE)
    if names and dialect is Dialect.W2008R2:
        yield msg("In Failover Cluster Manager, clear Auto start in the properties of {groups}.", groups=names)


def replica_group_step(clusters: Clusters) -> Iterator[RunbookStep]:
    """Yield the step that gives each replica's role, which has its VM's name, the priority and anti-affinity."""
    standby = clusters.with_replicas
    priorities, classes = [], []
    for vm in clusters.replicated:
        group = standby.group_of(vm.id)
        if group is None:
            continue
        role = {"Name": quoted(vm.name), "Cluster": quoted(standby.cluster.name)}
        priority = start_priority(clusters.design, vm)
        if priority is not StartPriority.MEDIUM:
            priorities.append({**role, "Priority": str(_PRIORITIES[priority])})
        if group.anti_affinity:
            classes.append({**role, "Classes": array_of(group.anti_affinity)})
    lookup = "(Get-ClusterGroup -Cluster $Cluster -Name $Name)"
    texts = (
        repeated(priorities, f"{lookup}.Priority = $Priority"),
        repeated(classes, *_LIST_OF_CLASSES, f"{lookup}.AntiAffinityClassNames = $List"),
    )
    if commands := tuple(RunbookCommand(text, _SOURCES) for text in texts if text):
        yield RunbookStep(msg("Set the priority and anti-affinity of the replicas"), commands)


def start_step(design: Design) -> RunbookStep:
    """Start the groups by priority. Starting a group sets its persistent state, so that is cleared afterwards."""
    groups = in_tier_order(design, sorted(design.groups, key=lambda group: -_PRIORITIES[design.vm(group.vm).priority]))
    starting = repeated([{"Name": quoted(group.name)} for group in groups], "Start-ClusterGroup -Name $Name")
    manual = [{"Name": quoted(group.name)} for group in groups if not group.persistent_state]
    clearing = repeated(manual, "(Get-ClusterGroup -Name $Name).PersistentState = 0")
    return RunbookStep(
        msg("Start the roles"),
        tuple(RunbookCommand(text, _SOURCES) for text in (starting, clearing) if text),
        (RunbookCommand("Get-ClusterGroup"),),
        msg("Every role is Online on its assigned server."),
    )


def failback_text(design: Design, home: Site) -> Message:
    """Say when to run the failback procedure, and which roles do not wait for it."""
    automatic = automatic_failback_names(design)
    if not automatic:
        return msg(
            "Run this when {site} is healthy again. Failback is not automatic, so it can be scheduled.", site=home.name
        )
    return sentences(
        msg("Run this when {site} is healthy again.", site=home.name),
        msg_n("{n} role has automatic failback.", "{n} roles have automatic failback.", len(automatic))
        if len(automatic) > MOST_LINES
        else msg("Automatic failback is on for {roles}.", roles=tuple(automatic)),
        msg(
            "After a failover, such a role moves back when its preferred owner rejoins, or in its failback window if "
            "it has one. Skip the move of a role that is already back."
        ),
    )


def _row(design: Design, group: ResourceGroup) -> Row:
    start, end = group.failback_start_h, group.failback_end_h
    has_window = start is not None and end is not None and start != end
    return {
        "Name": quoted(group.name),
        "Priority": str(_PRIORITIES[start_priority(design, design.vm(group.vm))]),
        "Period": str(group.failover_period_h),
        "Threshold": _UNSET if group.failover_threshold is None else str(group.failover_threshold),
        "Failback": str(int(group.auto_failback)),
        "Start": str(start) if has_window else _UNSET,
        "End": str(end) if has_window else _UNSET,
        "Owners": array_of(map(design.name_of, group.preferred_owners)) if group.preferred_owners else _UNSET,
    }


_UNSET = "$null"


def _where_set(rows: list[Row], column: str, *lines: str) -> Iterator[str]:
    """Yield the lines so that they apply only to the rows that have a value in the column."""
    is_set = [row[column] != _UNSET for row in rows]
    if all(is_set):
        yield from lines
    elif any(is_set):
        yield from (f"if ($null -ne ${column}) {{ {line} }}" for line in lines)


def _move_type_threshold(design: Design) -> int | None:
    """Return the lowest priority in use, if the default threshold would make a drain quick-migrate a VM (S523)."""
    priorities = {start_priority(design, vm) for vm in design.vms if vm.is_vm and design.group_of(vm.id)}
    lowest = min((_PRIORITIES[priority] for priority in priorities), default=_DEFAULT_MOVE_TYPE_THRESHOLD)
    return lowest if lowest < _DEFAULT_MOVE_TYPE_THRESHOLD else None
