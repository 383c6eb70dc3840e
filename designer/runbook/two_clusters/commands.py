"""PowerShell commands for Hyper-V Replica.

They look up each VM on the nodes of its cluster and pass it as an object, so each acts on the node that owns the VM.
Only the parameters list the VMs.
"""

from collections.abc import Iterator

from designer.base.texts import msg
from designer.infrastructure.two_clusters.clusters import Clusters, is_single_host, name_of
from designer.model.design import Design
from designer.model.replica import ReplicaAuthentication, ReplicaSettings
from designer.model.tiers import backup_names
from designer.resilience.cluster.admission import in_start_order
from designer.runbook.guest_shutdown import shut_down_or_skip
from designer.runbook.loops import array_lines, when
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, ScriptParameter

_IN_ORDER = "Where-Object { $VMNames -contains $_.Name } | Sort-Object { @($VMNames).IndexOf($_.Name) }"
LISTED_VMS = f"Get-VM -ComputerName $Hosts | {_IN_ORDER}"
CLUSTER_HOSTS = "$Hosts = (Get-ClusterNode -Cluster $Of | Where-Object { 'Up', 'Paused' -contains $_.State }).Name"
_SURELY = "-Confirm:$false -ErrorAction Stop"
"""A pasted loop must stop at an error too: a failover after a failed preparation would lose data."""
SHOW_VMS = "$VMs | Format-Table Name, ComputerName, State, ReplicationMode, ReplicationState, ReplicationHealth"


def parameters(clusters: Clusters) -> tuple[ScriptParameter, ...]:
    names = (vm.name for vm in in_start_order(clusters.design, clusters.replicated))
    spared = array_lines(map(quoted, backup_names(clusters.design, clusters.replicated)))
    suffix = quoted(domain) if (domain := clusters.design.cluster.requirements.domain) else "$env:USERDNSDOMAIN"
    thumbprints, addresses = [], []
    for cluster in (clusters.primary, clusters.standby):
        certificate = msg("thumbprint of the certificate for {name}", name=clusters.broker_name(cluster))
        thumbprints.append(ScriptParameter(_thumbprint(clusters, cluster), certificate))
        csv_file = msg("CSV file with the guests' addresses on {name}", name=name_of(cluster))
        addresses.append(ScriptParameter(f"{_role(clusters, cluster)}Addresses", csv_file))
    replicated = array_lines(map(quoted, names))
    return (
        ScriptParameter("DnsSuffix", msg("DNS name of the domain"), default=suffix),
        ScriptParameter("BrokerAddress", msg("IPv4 address of the cluster's Replica Broker")),
        *thumbprints,
        *addresses,
        ScriptParameter("VMNames", msg("the replicated VMs, in start order"), is_list=True, default=replicated),
        ScriptParameter("FromBackup", msg("the VMs whose replicas stay off as planned"), is_list=True, default=spared),
    )


def fqdn(clusters: Clusters, cluster: Design) -> str:
    """Return the expression for the name by which the other end knows the cluster."""
    name = clusters.broker_name(cluster)
    return quoted(name) if "." in name else f"({quoted(f'{name}.')} + $DnsSuffix)"


def certificate(clusters: Clusters, cluster: Design) -> str:
    """Return the option that names the cluster's own certificate; empty with Kerberos."""
    is_needed = clusters.settings.authentication is ReplicaAuthentication.CERTIFICATE
    return f" -CertificateThumbprint ${_thumbprint(clusters, cluster)}" if is_needed else ""


def authentication(settings: ReplicaSettings) -> str:
    return settings.authentication.value.capitalize()


def connection(clusters: Clusters, source: Design, target: Design) -> str:
    settings = clusters.settings
    return (
        f"-ReplicaServerName {fqdn(clusters, target)} -ReplicaServerPort {settings.authentication.tcp_port} "
        f"-AuthenticationType {authentication(settings)}{certificate(clusters, source)}"
    )


def find_hosts(cluster: Design) -> str:
    """Set ``$Hosts`` to the nodes that run."""
    if is_single_host(cluster):
        return f"$Hosts = {quoted(name_of(cluster))}"
    return CLUSTER_HOSTS.replace("$Of", quoted(name_of(cluster)))


def find_vms(cluster: Design, variable: str = "VMs") -> tuple[str, str]:
    """Set the variable to the cluster's copies of the replicated VMs, in start order."""
    return find_hosts(cluster), f"${variable} = @({LISTED_VMS})"


def _without_backup_tiers(clusters: Clusters | None, unless: str = "") -> Iterator[str]:
    """Drop from ``$VMs`` those that have a replica although they are restored from backup."""
    if clusters and backup_names(clusters.design, clusters.replicated):
        yield f"$VMs = @($VMs | Where-Object {{ $FromBackup -notcontains $_.Name{unless and ' -or '}{unless} }})"


def for_vms(condition: str, *body: str, among: str = "VMs") -> tuple[str, ...]:
    """Run ``body`` with each ``$VM`` that meets the condition, so that a step can be repeated."""
    chosen = f" | Where-Object {{ {condition} }}" if condition else ""
    return f"foreach ($VM in ${among}{chosen}) {{", *(f"    {line}" for line in body), "}"


def command(*lines: str, source: str = "S271", by_hand: bool = False) -> RunbookCommand:
    return RunbookCommand("\n".join(lines), ("S60", source), by_hand=by_hand)


def show(cluster: Design) -> RunbookCommand:
    return command(*find_vms(cluster), SHOW_VMS)


def all_replicate(cluster: Design) -> str:
    """Return the condition that every VM replicates."""
    return "; ".join((*find_vms(cluster), "-not ($VMs | Where-Object { $_.ReplicationState -ne 'Replicating' })"))


def start_test(standby: Design, clusters: Clusters | None = None) -> RunbookCommand:
    return command(
        *find_vms(standby),
        *_without_backup_tiers(clusters),
        "$Present = @(Get-VM -ComputerName $Hosts | ForEach-Object { $_.Name })",
        *for_vms("$Present -notcontains ($_.Name + ' - Test')", "Start-VMFailover -VM $VM -AsTest -Confirm:$false"),
        "$Copies = @(Get-VM -ComputerName $Hosts | Where-Object { $_.ReplicationMode -eq 'TestReplica' })",
        *for_vms("$_.State -eq 'Off'", "Start-VM -VM $VM", among="Copies"),
    )


def stop_test(standby: Design) -> RunbookCommand:
    """The same cmdlet would cancel a real failover, so only replicas that have a test copy get it."""
    return command(
        *find_vms(standby),
        "$Present = @(Get-VM -ComputerName $Hosts | ForEach-Object { $_.Name })",
        *for_vms(
            "$Present -contains ($_.Name + ' - Test') -and $_.ReplicationState -notlike 'FailedOver*'",
            "Stop-VMFailover -VM $VM -Confirm:$false",
        ),
    )


def planned_failover(clusters: Clusters, source: Design, target: Design) -> RunbookCommand:
    """Move one VM at a time, so that each is down only for its own failover. One that does not replicate stays."""
    return command(
        *find_vms(source, "Sources"),
        *find_vms(target),
        *_without_backup_tiers(clusters, "" if target is clusters.standby else "$_.ReplicationMode -eq 'Replica'"),
        *for_vms(
            "$_.State -eq 'Off'",
            "$Source = $Sources | Where-Object { $_.Name -eq $VM.Name }",
            *when(
                "'Replicating', 'PreparedForFailover' -notcontains $Source.ReplicationState",
                "Write-Warning ($VM.Name + ': ' + $Source.ReplicationState)",
                "continue",
            ),
            *when(
                "$VM.ReplicationMode -eq 'Replica'",
                *when("$Source.State -ne 'Off'", *shut_down_or_skip("$Source")),
                *when("$Source.ReplicationState -eq 'Replicating'", f"Start-VMFailover -VM $Source -Prepare {_SURELY}"),
                f"if ($VM.ReplicationState -notlike 'FailedOver*') {{ Start-VMFailover -VM $VM {_SURELY} }}",
                f"Set-VMReplication -VM $VM -Reverse{certificate(clusters, target)} {_SURELY}",
            ),
            "Start-VM -VM $VM -ErrorAction Stop",
        ),
    )


def unplanned_failover(
    standby: Design, running: Design | None = None, clusters: Clusters | None = None
) -> RunbookCommand:
    """A VM that cannot start must not hold up the others. Those that are not off in the ``running`` cluster stay."""
    sparing = (
        "$Staying = @($Sources | Where-Object { $_.State -ne 'Off' } | ForEach-Object { $_.Name })",
        "$VMs = @($VMs | Where-Object { $Staying -notcontains $_.Name })",
    )
    return command(
        *find_vms(standby),
        *((*find_vms(running, "Sources"), *sparing) if running else _without_backup_tiers(clusters)),
        *for_vms(
            "$_.ReplicationMode -eq 'Replica' -and $_.State -eq 'Off'",
            "try {",
            f"    if ($VM.ReplicationState -notlike 'FailedOver*') {{ Start-VMFailover -VM $VM {_SURELY} }}",
            "    Start-VM -VM $VM -ErrorAction Stop",
            "} catch { Write-Warning ($VM.Name + ': ' + $_) }",
        ),
    )


def earlier_point() -> RunbookCommand:
    which = "-ComputerName '<NODE>' -VMName '<VM>'"
    return command(
        f"Stop-VM {which} -TurnOff",
        f"Stop-VMFailover {which}",
        f"Get-VMSnapshot {which} | Format-Table Name, CreationTime",
        f"Get-VMSnapshot {which} -Name '<POINT>' | Start-VMFailover",
        f"Start-VM {which}",
        by_hand=True,
    )


def complete_failover(standby: Design) -> RunbookCommand:
    waiting = "$_.ReplicationState -eq 'FailedOverWaitingCompletion' -and $_.State -eq 'Running'"
    return command(*find_vms(standby), *for_vms(waiting, "Complete-VMFailover -VM $VM -Confirm:$false"))


def turn_off_old(clusters: Clusters) -> RunbookCommand:
    """Only a VM whose replica has been failed over is an old copy."""
    return _with_old(clusters, "FailedOver*", "if ($Old.State -ne 'Off') { Stop-VM -VM $Old -TurnOff -Force }")


def reverse_after_loss(clusters: Clusters) -> RunbookCommand:
    target = f"-ReplicaServerName {fqdn(clusters, clusters.primary)}{certificate(clusters, clusters.standby)}"
    return _with_old(
        clusters,
        "FailedOver",
        f"if ($Old.ReplicationMode -ne 'Replica') {{ Set-VMReplication -VM $Old -AsReplica {_SURELY} }}",
        f"Set-VMReplication -VM $VM -Reverse {target} {_SURELY}",
    )


def first_copy(cluster: Design, at_once: int | None) -> RunbookCommand:
    copying = "Get-VM -ComputerName $Hosts | Where-Object { $_.ReplicationState -eq 'InitialReplicationInProgress' }"
    waiting = (f"while (@({copying}).Count -ge {at_once}) {{ Start-Sleep -Seconds 60 }}",) if at_once else ()
    ready = for_vms(
        "$_.ReplicationState -eq 'ReadyForInitialReplication'", *waiting, "Start-VMInitialReplication -VM $VM"
    )
    return command(*find_vms(cluster), *ready, source="S273")


def resume(clusters: Clusters) -> RunbookCommand:
    stopped = "$_.ReplicationMode -eq 'Primary' -and 'Error', 'Suspended' -contains $_.ReplicationState"
    due = "'WaitingForStartResynchronize', 'ResynchronizeSuspended' -contains $_.ReplicationState"
    return command(
        *find_vms(clusters.primary, "Sources"),
        *find_vms(clusters.standby),
        "$VMs += $Sources",
        *for_vms(stopped, "Resume-VMReplication -VM $VM"),
        *for_vms(f"$_.ReplicationMode -eq 'Primary' -and {due}", "Resume-VMReplication -VM $VM -Resynchronize"),
        source="S274",
    )


def failover_addresses(clusters: Clusters, cluster: Design) -> RunbookCommand:
    setting = for_vms(
        "$_.Name -eq $Line.Name",
        "Set-VMNetworkAdapterFailoverConfiguration -VM $VM -IPv4Address $Line.Address -IPv4SubnetMask "
        "$Line.Mask -IPv4DefaultGateway $Line.Gateway -IPv4PreferredDNSServer $Line.Dns",
    )
    loop_head = f"foreach ($Line in Import-Csv -LiteralPath ${_role(clusters, cluster)}Addresses) {{"
    loop_body = (f"    {line}" for line in setting)
    return command(*find_vms(cluster), loop_head, *loop_body, "}", source="S273")


def _with_old(clusters: Clusters, state: str, *body: str) -> RunbookCommand:
    """Run ``body`` with each ``$VM`` of the standby that is in the state, and its ``$Old`` copy at the primary."""
    return command(
        *find_vms(clusters.primary, "Sources"),
        *find_vms(clusters.standby),
        *for_vms(
            f"$_.ReplicationState -like '{state}'", "$Old = $Sources | Where-Object { $_.Name -eq $VM.Name }", *body
        ),
    )


def _role(clusters: Clusters, cluster: Design) -> str:
    return "Standby" if cluster.node_ids <= clusters.standby.node_ids else "Primary"


def _thumbprint(clusters: Clusters, cluster: Design) -> str:
    return f"{_role(clusters, cluster)}Thumbprint"
