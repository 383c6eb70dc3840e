"""PowerShell commands for the failover cluster, per Windows dialect. Each command carries its sources."""

from collections.abc import Iterable, Mapping

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kinds_of
from designer.model.addresses import addresses_in
from designer.model.design import Design
from designer.model.node import Node
from designer.model.policy import Isolation, QuorumMode
from designer.model.site import Site
from designer.model.workload import ResourceGroup
from designer.planning.network.addresses import address_plan
from designer.resilience.cluster.votes import lower_priority_node
from designer.runbook import loops
from designer.runbook.dialect import Dialect
from designer.runbook.quoting import is_pattern, listed, quoted
from designer.runbook.steps import EVERY_NODE, RunbookCommand

ADDRESS, SHARE, DISK, ACCOUNT, KEY = "ClusterAddress", "WitnessShare", "WitnessDisk", "StorageAccount", "StorageKey"
"""Script variables for values that the design does not hold."""
STORAGE_TESTS, POOL_TESTS = "StorageTests", "PoolTests"
"""Script variables for categories of validation tests, whose names depend on the language of Windows."""

MOST_LINES = loops.MOST_LINES
_STOP_SERVICE, _START_LOCALLY = "Stop-Service -Name ClusSvc", "Start-ClusterNode -Name $env:COMPUTERNAME"

# Up to 2012 only the first form exists; 2012 R2 accepts both.
_WITNESS_ARGUMENTS = {
    QuorumMode.NODE_MAJORITY: ("-NodeMajority", "-NoWitness"),
    QuorumMode.NODE_AND_FILE_SHARE: (f"-NodeAndFileShareMajority ${SHARE}", f"-FileShareWitness ${SHARE}"),
    QuorumMode.NODE_AND_DISK: (f"-NodeAndDiskMajority ${DISK}", f"-DiskWitness ${DISK}"),
    QuorumMode.DISK_ONLY: (f"-DiskOnly ${DISK}", f"-DiskOnly ${DISK}"),
}


def patterns_in(design: Design) -> tuple[str, ...]:
    """Return the distinct names that cmdlets could treat as wildcard patterns."""
    names = (
        *(site.name for site in design.sites),
        *(node.name for node in design.nodes),
        *(vm.name for vm in design.vms),
        *(group.name for group in design.groups),
        *(pool.name for pool in design.pools),
        *(lun.name for lun in design.luns),
        *(network.name for network in design.networks),
        *(port.name for node in design.nodes for port in node.ports),
        *(resource.name for group in design.groups for resource in group.further_resources),
    )
    return tuple(dict.fromkeys(name for name in names if is_pattern(name)))


def add_features(dialect: Dialect, *, replica: bool = False) -> RunbookCommand:
    """Install Hyper-V and failover clustering on the local node, with ``replica`` also Storage Replica (S56)."""
    if replica and dialect is Dialect.W2016:
        names = "Failover-Clustering, Hyper-V, Storage-Replica, FS-FileServer"
        return RunbookCommand(
            f"Install-WindowsFeature -Name {names} -IncludeManagementTools", ("S56",), by_hand=True, runs_on=EVERY_NODE
        )
    old = "Import-Module ServerManager\nAdd-WindowsFeature Failover-Clustering, Hyper-V"
    new = "Install-WindowsFeature Failover-Clustering, Hyper-V -IncludeManagementTools"
    return RunbookCommand(new if dialect.knows_hyper_v_cmdlets else old, by_hand=True, runs_on=EVERY_NODE)


def add_hyper_v(dialect: Dialect) -> RunbookCommand:
    old = "Import-Module ServerManager\nAdd-WindowsFeature Hyper-V"
    new = "Install-WindowsFeature Hyper-V -IncludeManagementTools"
    return RunbookCommand(new if dialect.knows_hyper_v_cmdlets else old, by_hand=True, runs_on=EVERY_NODE)


def shares_disks(design: Design) -> bool:
    """Whether all nodes see every LUN as one disk."""
    return not any(kind.has_one_source for kind in kinds_of(design))


def validate(nodes: Iterable[Node], *, storage: bool = False) -> RunbookCommand:
    """Validate the nodes. The support policy waives the storage tests only for sites that share no disks."""
    if storage:
        return RunbookCommand(f"Test-Cluster -Node {_names(nodes)}", ("S60", "S143"))
    return RunbookCommand(f"Test-Cluster -Node {_names(nodes)} -Ignore ${STORAGE_TESTS}", ("S60", "S49"))


def create(design: Design) -> RunbookCommand:
    """Create the cluster without disks. Without ``-StaticAddress`` its address comes from DHCP."""
    name, planned = quoted(design.cluster.name), design.cluster.access_point.address
    devices = address_plan(design).devices if design.switches and not planned else ()
    proposed = (device.planned.address for device in devices if device.owner is None and device.planned.address)
    given = listed(map(str, addresses_in(planned) or proposed))
    static = "" if planned and not given else f" -StaticAddress {given or f'${ADDRESS}'}"
    creating = f"New-Cluster -Name {name} -Node {_names(design.nodes)}{static} -NoStorage"
    return RunbookCommand("\n".join(loops.unless_found("Get-Cluster", creating)))


def set_quorum(design: Design, dialect: Dialect) -> RunbookCommand | None:
    """Set the quorum model and, in 2012 R2, the tie-breaker; None if the dialect lacks a required cloud witness."""
    mode = design.cluster.quorum.mode
    if mode is QuorumMode.NODE_AND_CLOUD:
        if dialect is not Dialect.W2016:
            return None
        return RunbookCommand(f"Set-ClusterQuorum -CloudWitness -AccountName ${ACCOUNT} -AccessKey ${KEY}")
    old, new = _WITNESS_ARGUMENTS[mode]
    model = f"Set-ClusterQuorum {new if dialect is Dialect.W2016 else old}"
    node_id = lower_priority_node(design)
    if node_id is None or dialect is not Dialect.W2012R2:
        return RunbookCommand(model)
    node = f"(Get-ClusterNode -Name {quoted(design.name_of(node_id))})"
    return RunbookCommand(f"{model}\n(Get-Cluster).LowerQuorumPriorityNodeID = {node}.Id", ("S60", "S46"))


def use_share(variable: str, dialect: Dialect) -> RunbookCommand:
    """Make the file share in the script variable the witness."""
    option = "-FileShareWitness" if dialect is Dialect.W2016 else "-NodeAndFileShareMajority"
    return RunbookCommand(f"Set-ClusterQuorum {option} ${variable}")


def take_votes(nodes: Iterable[Node]) -> RunbookCommand:
    """Remove the nodes' votes; 2008 R2 needs a hotfix."""
    rows = [{"Node": quoted(node.name)} for node in nodes]
    return RunbookCommand(loops.repeated(rows, "(Get-ClusterNode -Name $Node).NodeWeight = 0"), ("S45",))


def keep_votes_static() -> RunbookCommand:
    """Disable dynamic quorum."""
    return RunbookCommand("(Get-Cluster).DynamicQuorum = 0", ("S42",))


def add_fault_domain(name: str, kind: str) -> tuple[str, ...]:
    """``kind`` is the type, followed by any further parameters."""
    which = f"-Name {quoted(name)}"
    return loops.unless_found(
        f"Get-ClusterFaultDomain {which}", f"New-ClusterFaultDomain {which} -FaultDomainType {kind}"
    )


def enable_pools(options: str = "") -> str:
    return "\n".join(loops.when("-not (Get-Cluster).S2DEnabled", f"Enable-ClusterStorageSpacesDirect{options}"))


def name_sites(design: Design, sites: Iterable[Site]) -> RunbookCommand:
    """Create the site fault domains and set the preferred site (2016 and later)."""
    lines, named = list[str](), tuple(sites)
    for site in named:
        place = f" -Location {quoted(site.place)}" if site.place else ""
        lines += add_fault_domain(site.name, f"Site{place}")
    rows = [
        {"Node": quoted(node.name), "Site": quoted(site.name)} for site in named for node in design.nodes_in(site.id)
    ]
    lines.append(loops.repeated(rows, "Set-ClusterFaultDomain -Name $Node -FaultDomain $Site"))
    preferred = design.cluster.quorum.preferred_site
    if preferred is not None:
        lines.append(f"(Get-Cluster).PreferredSite = {quoted(design.site(preferred).name)}")
    return RunbookCommand("\n".join(lines), ("S60", "S46"))


def set_heartbeat(design: Design, dialect: Dialect) -> RunbookCommand:
    """Set heartbeat delays and thresholds; from 2016 also the cross-site values and VM resiliency and quarantine."""
    beat, resiliency = design.cluster.heartbeat, design.cluster.resiliency
    values = {
        "SameSubnetDelay": beat.same_subnet_delay_ms,
        "SameSubnetThreshold": beat.same_subnet_threshold,
        "CrossSubnetDelay": beat.cross_subnet_delay_ms,
        "CrossSubnetThreshold": beat.cross_subnet_threshold,
    }
    if dialect is Dialect.W2016 and design.is_stretched:
        values |= {"CrossSiteDelay": beat.cross_site_delay_ms, "CrossSiteThreshold": beat.cross_site_threshold}
    if dialect is Dialect.W2016:
        values |= {
            "ResiliencyLevel": 2 if resiliency.isolation is Isolation.ALWAYS else 1,
            "ResiliencyDefaultPeriod": resiliency.period_s,
            "QuarantineThreshold": resiliency.quarantine_threshold,
            "QuarantineDuration": resiliency.quarantine_s,
        }
    text = "\n".join(f"(Get-Cluster).{name} = {value}" for name, value in values.items())
    return RunbookCommand(text, ("S47", "S7") if dialect is Dialect.W2016 else ("S47",))


def stop_balancing() -> RunbookCommand:
    """Turn off VM load balancing (2016 and later), because the results assume that VMs stay where they are put."""
    return RunbookCommand("(Get-Cluster).AutoBalancerMode = 0", ("S141",))


def add_listed_disks(design: Design, dialect: Dialect) -> RunbookCommand | None:
    """Add every LUN as a cluster disk; None before 2016 if only one site sees a disk, which no cmdlet lists (S56)."""
    has_local = {lun.r2 is None for lun in design.luns} == {True, False}
    if shares_disks(design) and not (has_local and dialect is Dialect.W2016):
        return RunbookCommand("Get-ClusterAvailableDisk | Add-ClusterDisk")
    if dialect is Dialect.W2016:
        return RunbookCommand("Get-ClusterAvailableDisk -All | Add-ClusterDisk", ("S60", "S56"))
    return None


def show_shared_volumes() -> RunbookCommand:
    return RunbookCommand("Get-ClusterSharedVolume")


def move_volumes(owners: Mapping[str, Node]) -> RunbookCommand:
    """Move each CSV, given by name, to its node unless it is there already."""
    text = loops.repeated(
        [{"Volume": quoted(name), "Node": quoted(node.name)} for name, node in owners.items()],
        "if ((Get-ClusterSharedVolume -Name $Volume).OwnerNode.Name -ne $Node) {",
        "    Move-ClusterSharedVolume -Name $Volume -Node $Node",
        "}",
    )
    return RunbookCommand(text)


def for_each(names: Iterable[str], command: str) -> str:
    """Return a one-line loop that runs the command with each name as ``$_``."""
    return f"{listed(names)} | ForEach-Object {{ {command} }}"


def live_migrate(group: ResourceGroup, node: Node, dialect: Dialect) -> RunbookCommand:
    """Live-migrate a group; the command blocks until the migration ends."""
    return RunbookCommand(_migration(quoted(group.name), node, dialect))


def live_migrate_each(groups: Iterable[ResourceGroup], node: Node, dialect: Dialect) -> RunbookCommand:
    """Live-migrate the groups one after another."""
    return RunbookCommand(for_each((group.name for group in groups), _migration("$_", node, dialect)))


def _migration(name: str, node: Node, dialect: Dialect) -> str:
    """From 2016, a VM may already have followed its CSV, and a move to its present node would end the script."""
    kind, target = " -MigrationType Live" if dialect.knows_hyper_v_cmdlets else "", quoted(node.name)
    move = f"Move-ClusterVirtualMachineRole -Name {name} -Node {target}{kind}"
    if dialect is not Dialect.W2016:
        return move
    return f"if ((Get-ClusterGroup -Name {name}).OwnerNode.Name -ne {target}) {{ {move} }}"


def move_group(group: ResourceGroup, node: Node) -> RunbookCommand:
    """Take a group offline and bring it online on the node."""
    return RunbookCommand(f"Move-ClusterGroup -Name {quoted(group.name)} -Node {quoted(node.name)}")


def pause(nodes: Iterable[Node], dialect: Dialect, *, may_drain: bool = True) -> RunbookCommand:
    """Pause the nodes, and drain them if the dialect supports it."""
    drain = " -Drain -Wait" if may_drain and dialect.knows_hyper_v_cmdlets else ""
    rows = [{"Node": quoted(node.name)} for node in nodes]
    return RunbookCommand(loops.repeated(rows, f"Suspend-ClusterNode -Name $Node{drain}"))


def resume() -> RunbookCommand:
    """Resume all paused nodes, if any."""
    return RunbookCommand("Get-ClusterNode | Where-Object { $_.State -eq 'Paused' } | Resume-ClusterNode")


def force_quorum(node: Node, dialect: Dialect) -> RunbookCommand:
    """Start the cluster on one node without a majority; up to 2012 the switch is ``-FixQuorum``, later an alias."""
    text = f"Start-ClusterNode -Name {quoted(node.name)} {_force_switch(dialect)}"
    return RunbookCommand(text, ("S60", "S42"), runs_on=msg("server {node}", node=node.name))


def force_local_quorum(dialect: Dialect) -> RunbookCommand:
    """Force quorum on the local node, whose service may still be waiting for votes."""
    return RunbookCommand(f"{_STOP_SERVICE}\n{_START_LOCALLY} {_force_switch(dialect)}", ("S60", "S42"), by_hand=True)


def join_locally(dialect: Dialect) -> RunbookCommand:
    """Do what :func:`join` does, on each node."""
    if not dialect.knows_hyper_v_cmdlets:
        return join((), dialect)
    text = f"{_STOP_SERVICE}\n{_START_LOCALLY} -PreventQuorum"
    return RunbookCommand(text, ("S60", "S42"), by_hand=True, runs_on=msg("each server that joins"))


def _force_switch(dialect: Dialect) -> str:
    return "-ForceQuorum" if dialect is Dialect.W2016 else "-FixQuorum"


def join(nodes: Iterable[Node], dialect: Dialect) -> RunbookCommand:
    """Start those of the nodes that are down with quorum prevented, so that they can only join the running cluster.

    2008 R2 has no cmdlet for this: a hotfix (S45) adds a service switch, which must be run on each node.
    """
    if not dialect.knows_hyper_v_cmdlets:
        return RunbookCommand("net start clussvc /pq", ("S45",), by_hand=True, runs_on=msg("each server that joins"))
    lines = []
    for node in nodes:
        name = quoted(node.name)
        is_down = f"(Get-ClusterNode -Name {name}).State -eq 'Down'"
        lines.append(f"if ({is_down}) {{ Start-ClusterNode -Name {name} -PreventQuorum }}")
    return RunbookCommand("\n".join(lines), ("S60", "S42"))


def joining_notes(dialect: Dialect) -> tuple[Message, ...]:
    """Return the notes for :func:`join`."""
    if dialect.knows_hyper_v_cmdlets:
        return ()
    return (
        msg("Run the command on each server that is not Up. If its Cluster service is already running, stop it first."),
        msg(
            "/pq requires hotfix KB2494036. Without it, start a server only when it can reach the servers that are Up."
        ),
    )


def start_groups(groups: Iterable[ResourceGroup]) -> RunbookCommand:
    names = [group.name for group in groups]
    if len(names) > MOST_LINES:
        return RunbookCommand(for_each(names, "Start-ClusterGroup -Name $_"))
    return RunbookCommand("\n".join(f"Start-ClusterGroup -Name {quoted(name)}" for name in names))


def show_groups(groups: Iterable[ResourceGroup]) -> RunbookCommand:
    return RunbookCommand(f"Get-ClusterGroup -Name {listed(group.name for group in groups)}")


def show_nodes() -> RunbookCommand:
    return RunbookCommand("Get-ClusterNode")


def show_votes() -> RunbookCommand:
    return RunbookCommand("Get-ClusterNode | Format-Table Name, State, NodeWeight", ("S42",))


def show_quorum() -> RunbookCommand:
    return RunbookCommand("Get-ClusterQuorum")


def _names(nodes: Iterable[Node]) -> str:
    return listed(node.name for node in nodes)
