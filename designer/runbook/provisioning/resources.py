"""Steps for the resources of the groups: restart policy, health checks, possible owners and dependencies (S5)."""

from collections import Counter
from collections.abc import Iterator, Mapping

from designer.base.grouping import multimap
from designer.base.texts import Message, msg, sentences
from designer.model.design import Design
from designer.model.workload import FurtherKind, ResourceGroup, ResourceSettings, RestartAction
from designer.resilience.failover.dependencies import CONFIGURATION, DISK, ENABLER, VM, Chain, group_chain
from designer.runbook.loops import Row, array_of, repeated, unless_found
from designer.runbook.provisioning.checklists import merged
from designer.runbook.quoting import quoted
from designer.runbook.steps import ANY_NODE, RunbookCommand, RunbookStep
from designer.runbook.tiers import in_tier_order

_SOURCES = ("S60", "S5")
_ACTIONS = {RestartAction.NONE: 0, RestartAction.RESTART: 1, RestartAction.FAIL_OVER: 2}
_NO_RETRY = 0xFFFF_FFFF


def resource_steps(design: Design) -> Iterator[RunbookStep]:
    """Built-in resources are found by type, so they are configured before others of their types are added."""
    chains = [(group, group_chain(design, group)) for group in in_tier_order(design, design.groups)]
    commands = tuple(_built_in(design, chains))
    enablers = ((group.name, _enabler(design, group)) for group, chain in chains if ENABLER in chain.keys)
    points = tuple(merged(enablers, msg("Every group with a Cluster Enabler resource")))
    yield RunbookStep(msg("Configure the restart policy and possible owners of the resources"), commands, points=points)
    uses = Counter(resource.name.casefold() for group in design.groups for resource in group.further_resources)
    for group, chain in chains:
        names = _names(design, group, chain, uses)
        if group.further_resources or any(settings.depends_on for settings in chain.settings.values()):
            yield _additions(design, group, chain, names)


def _properties(settings: ResourceSettings) -> dict[str, str]:
    """The retry period precedes the restart period and the deadlock timeout the pending timeout, which they limit."""
    values = {
        "RestartAction": _ACTIONS[settings.restart_action],
        "RestartThreshold": settings.restart_threshold,
        "RetryPeriodOnFailure": settings.retry_period_ms or _NO_RETRY,
        "RestartPeriod": settings.restart_period_ms,
        "RestartDelay": settings.restart_delay_ms,
        "DeadlockTimeout": settings.deadlock_timeout_ms,
        "PendingTimeout": settings.pending_timeout_ms,
        "LooksAlivePollInterval": settings.looks_alive_ms,
        "IsAlivePollInterval": settings.is_alive_ms,
    }
    return {name: str(value) for name, value in values.items()}


def _owners(design: Design, group: ResourceGroup, settings: ResourceSettings) -> list[str]:
    """Windows keeps possible owners on resources only, so the group's list restricts each of its resources."""
    lists = [owners for owners in (settings.possible_owners, group.possible_owners) if owners]
    in_both = design.node_ids.intersection(*lists)
    names = [node.name for node in design.nodes if node.id in in_both]
    return names or [design.name_of(node_id) for node_id in lists[0]]


def _row(design: Design, group: ResourceGroup, settings: ResourceSettings) -> Row:
    return {**_properties(settings), "Owners": array_of(_owners(design, group, settings))}


def _assignments(row: Row, *, is_restricted: bool) -> list[str]:
    lines = [f"$Resource.{name} = ${name}" for name in row if name != "Owners"]
    return [*lines, "Set-ClusterOwnerNode -Resource $Resource.Name -Owners $Owners"] if is_restricted else lines


def _built_in(design: Design, chains: list[tuple[ResourceGroup, Chain]]) -> Iterator[RunbookCommand]:
    rows = []
    for group, chain in chains:
        keys = (key for key in (VM, CONFIGURATION, DISK) if key in chain.keys)
        types = multimap((chain.settings[key], chain.type_of(key)) for key in keys)
        rows += [
            {"Name": quoted(group.name), "Types": array_of(names), **_row(design, group, settings)}
            for settings, names in types.items()
        ]
    first = design.groups[0]
    lines = _assignments(
        _row(design, first, first.vm_resource), is_restricted=any(group.hosts is not None for group in design.groups)
    )
    text = repeated(
        rows,
        "foreach ($Resource in Get-ClusterGroup -Name $Name | Get-ClusterResource) {",
        "    if ($Types -notcontains [string] $Resource.ResourceType) { continue }",
        *(f"    {line}" for line in lines),
        "}",
    )
    yield RunbookCommand(text, _SOURCES)


def _enabler(design: Design, group: ResourceGroup) -> Message:
    """The name and type of this resource depend on the product's version, so it is configured manually."""
    settings = group.enabler_resource
    values = ", ".join(f"{name} = {value}" for name, value in _properties(settings).items())
    is_restricted = settings.possible_owners or group.possible_owners
    return sentences(
        msg("on the Cluster Enabler resource, set {values}.", values=values),
        msg("Possible owners: {nodes}.", nodes=tuple(_owners(design, group, settings))) if is_restricted else None,
        None if group.disk_depends_on_enabler else msg("Remove the dependency of the disk on this resource."),
    )


def _names(design: Design, group: ResourceGroup, chain: Chain, uses: Mapping[str, int]) -> dict[str, list[str]]:
    """Return the cluster's names for each resource, or a placeholder where Windows or a product chooses the name."""
    role = design.vm(group.vm)
    names = {key: [f"<{chain.name_of(key)}>"] for key in chain.keys}
    names[DISK] = [lun.name for lun in map(design.lun, role.luns) if not lun.csv]
    if role.is_vm:
        names |= {key: [f"{key} {role.name}"] for key in (VM, CONFIGURATION)}
    for resource in group.further_resources:
        is_unique = uses[resource.name.casefold()] == 1
        names[resource.id] = [resource.name if is_unique else f"{resource.name} ({group.name})"]
    return names


def _additions(design: Design, group: ResourceGroup, chain: Chain, names: Mapping[str, list[str]]) -> RunbookStep:
    rows, lines = [], []
    for resource in group.further_resources:
        kind = "<TYPE>" if resource.kind in {FurtherKind.OTHER, FurtherKind.FILE_SHARE} else chain.type_of(resource.id)
        identity = {"Name": quoted(names[resource.id][0]), "Type": quoted(kind), "Role": quoted(group.name)}
        rows.append({**identity, **_row(design, group, resource.settings)})
    if rows:
        assignments = _assignments(_row(design, group, group.vm_resource), is_restricted=group.hosts is not None)
        lookup = "Get-ClusterResource -Name $Name"
        adding = unless_found(lookup, "Add-ClusterResource -Name $Name -ResourceType $Type -Group $Role")
        lines.append(repeated(rows, *adding, f"$Resource = {lookup}", *assignments))
    lines += [
        f"Set-ClusterResourceDependency -Resource {quoted(name)} -Dependency {quoted(_expression(chain, key, names))}"
        for key in chain.keys
        if chain.settings[key].depends_on
        for name in names[key]
    ]
    text = "\n".join(lines)
    has_placeholder = "'<" in text or "[<" in text
    return RunbookStep(
        msg("Add the resources and dependencies of {group}", group=group.name),
        (RunbookCommand(text, _SOURCES, by_hand=has_placeholder, runs_on=ANY_NODE),),
        seen=msg("Each added resource has its own parameters, such as its address, path or service.") if rows else None,
        notes=(msg("Replace each <…> with the name that Get-ClusterResource or Get-ClusterResourceType lists."),)
        if has_placeholder
        else (),
    )


def _expression(chain: Chain, key: str, names: Mapping[str, list[str]]) -> str:
    """Write the dependencies as an AND of ORs. A dependency on the disk means all disks of the group."""
    clauses = []
    for clause in chain.needs[key]:
        others = [name for member in clause if member != DISK for name in names[member]]
        clauses += [[disk, *others] for disk in names[DISK]] if DISK in clause else [others]
    return " and ".join(f"({' or '.join(f'[{name}]' for name in clause)})" for clause in clauses)
