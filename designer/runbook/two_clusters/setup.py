"""Make each of the two clusters a Replica server, and start replication."""

from collections.abc import Iterator
from copy import replace
from math import inf

from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.base.units import US_PER_H, US_PER_S, exact_duration_text, microseconds
from designer.infrastructure.topology.carriers import management_network
from designer.infrastructure.two_clusters.clusters import Clusters, is_single_host, name_of
from designer.infrastructure.two_clusters.sizing import (
    FIRST_COPY_NOTE,
    ReplicationSchedule,
    disks_gib,
    replica_load,
    schedules,
)
from designer.model.design import Design
from designer.model.replica import ReplicaAuthentication
from designer.model.vm_devices import devices_in
from designer.planning.network.addresses import address_plan
from designer.planning.network.hosts import vm_vlans
from designer.resilience.failover.replica_logs import seconds_until_full
from designer.resilience.network.ports import MANAGEMENT_PORTS
from designer.runbook.dialect import Dialect
from designer.runbook.loops import array_lines, repeated, unless_found, when
from designer.runbook.provisioning.disks import CSV_PATH, resource_name
from designer.runbook.provisioning.groups import replica_group_step
from designer.runbook.provisioning.single_host import FOLDER, host_path
from designer.runbook.provisioning.virtual_tpm import certificate_step
from designer.runbook.provisioning.vm_adapters import adapter_rows, connections
from designer.runbook.quoting import listed, quoted
from designer.runbook.steps import EVERY_NODE, RunbookProcedure, RunbookStep, Wait
from designer.runbook.two_clusters import commands
from designer.runbook.two_clusters.commands import command, find_vms, for_vms
from designer.runbook.two_clusters.sites import SET_UP, link_step

EVERY_VM_REPLICATES = msg("Every replicated VM is in the state Replicating, and its health is Normal.")


def receiver_steps(clusters: Clusters, cluster: Design, other: Design) -> Iterator[RunbookStep]:
    """Yield the steps that let a cluster receive replicas.

    Both clusters receive, because failback reverses the direction.
    """
    settings, nodes = clusters.settings, tuple(node.name for node in cluster.nodes)
    has_certificates = settings.authentication is ReplicaAuthentication.CERTIFICATE
    if not is_single_host(cluster):
        yield _broker_step(clusters, cluster)
    if has_certificates:
        points = [msg("Each server has a certificate for its own DNS name in its computer's Personal store.")]
        if not is_single_host(cluster):
            broker = clusters.broker_name(cluster)
            points.append(msg("All servers also have the same certificate for {name}.", name=broker))
        points += (
            msg("Each has its private key and allows both client and server authentication."),
            msg("Both sites trust the issuer and reach its revocation list."),
            msg("The expiry dates are monitored: replication stops when a certificate expires."),
        )
        yield RunbookStep(
            msg("Install the certificates"), points=tuple(points), references=("S272",), runs_on=EVERY_NODE
        )
    rule = f"'Hyper-V Replica {'HTTPS' if has_certificates else 'HTTP'} Listener (TCP-In)'"
    kind, hosts = commands.authentication(settings), listed(nodes)
    yield RunbookStep(
        msg("Enable the firewall rule for replication"),
        (command(f"Enable-NetFirewallRule -CimSession {hosts} -DisplayName {rule}", source="S272"),),
        notes=(msg("If Windows is not in English, use the rule's translated name."),),
    )
    server = (
        f"Set-VMReplicationServer -ReplicationEnabled $true -AllowedAuthenticationType {kind} "
        f"-{kind}AuthenticationPort {settings.authentication.tcp_port}{commands.certificate(clusters, cluster)} "
        "-ReplicationAllowedFromAnyServer $false -Force"
    )
    entry = unless_found(
        "Get-VMReplicationAuthorizationEntry -AllowedPrimaryServer $Allowed",
        "New-VMReplicationAuthorizationEntry -AllowedPrimaryServer $Allowed -ReplicaStorageLocation $Path "
        "-TrustGroup 'Replica'",
    )
    yield RunbookStep(
        msg("Accept replication from {name}", name=clusters.broker_name(other)),
        (command(server, _first_path(cluster), f"$Allowed = {commands.fqdn(clusters, other)}", *entry, source="S272"),),
        (command(f"Get-VMReplicationServer -ComputerName {hosts}", source="S272"),),
        msg("Replication is enabled on every server."),
        notes=() if has_certificates else (msg("Kerberos needs one domain, or a trust, and does not encrypt."),),
    )


def _first_path(cluster: Design) -> str:
    """New replicas arrive in one folder, which every node must see."""
    volumes = [lun for lun in cluster.luns if lun.csv or is_single_host(cluster)]
    if not volumes:
        return f"$Path = ${FOLDER.name}"
    if is_single_host(cluster):
        return f"$Path = {host_path(cluster, volumes[-1])}"
    return repeated([{"Volume": quoted(resource_name(cluster, volumes[-1]))}], CSV_PATH)


def _broker_step(clusters: Clusters, cluster: Design) -> RunbookStep:
    design, name, network = clusters.design, clusters.broker_name(cluster), management_network(cluster)
    devices = address_plan(design).devices if design.switches else ()
    planned = next((it.planned.address for it in devices if it.is_broker and cluster.nodes_in(it.site)), None)
    address = quoted(str(planned)) if planned and planned.version == 4 else "$BrokerAddress"
    lines = (
        f"$Broker = {quoted(name)}",
        f"$Network = Get-ClusterNetwork -Name {quoted(network.name)}"
        if network
        else "$Network = @(Get-ClusterNetwork | Where-Object { $_.Role -eq 3 })[0]",
        *unless_found("Get-ClusterGroup -Name $Broker", "Add-ClusterGroup -Name $Broker -GroupType VMReplicaBroker"),
        "$Below = ''",
        "foreach ($Type in 'IP Address', 'Network Name', 'Virtual Machine Replication Broker') {",
        "    $Resource = $Broker + ' ' + $Type",
        *(
            f"    {line}"
            for line in unless_found(
                "Get-ClusterResource -Name $Resource",
                "Add-ClusterResource -Name $Resource -ResourceType $Type -Group $Broker",
                "if ($Below) { Add-ClusterResourceDependency -Resource $Resource -Provider $Below }",
            )
        ),
        "    $Below = $Resource",
        "}",
        *when(
            "(Get-ClusterGroup -Name $Broker).State -ne 'Online'",
            f"$Values = @{{ Network = $Network.Name; Address = {address}; "
            "SubnetMask = $Network.AddressMask; EnableDhcp = 0 }",
            "Get-ClusterResource -Name ($Broker + ' IP Address') | Set-ClusterParameter -Multiple $Values",
            "$Values = @{ Name = $Broker; DnsName = $Broker }",
            "Get-ClusterResource -Name ($Broker + ' Network Name') | Set-ClusterParameter -Multiple $Values",
            "Start-ClusterGroup -Name $Broker",
        ),
    )
    return RunbookStep(
        msg("Create the Replica Broker {name}", name=name),
        (command(*lines, source="S272"),),
        seen=msg("The role {name} is Online, and its name resolves at both sites.", name=name),
        points=(msg("Prestage its computer account, and give the cluster's account full control of it."),),
    )


def replication_procedure(clusters: Clusters, dialect: Dialect) -> RunbookProcedure:
    primary, standby = clusters.primary, clusters.standby
    copy_s = replica_load(clusters.design).first_copy_s
    copy_us = None if copy_s == inf else microseconds(copy_s)
    tests = (
        command(
            commands.find_hosts(source),
            f"$Hosts | ForEach-Object {{ Test-VMReplicationConnection -ComputerName $_ {options} }}",
            source="S272",
        )
        for source, target in ((primary, standby), (standby, primary))
        for options in (commands.connection(clusters, source, target),)
    )
    port = msg(
        "TCP port {port} is open between all servers and brokers, in both directions.",
        port=str(clusters.settings.authentication.tcp_port),
    )
    steps = (
        link_step(clusters, port, MANAGEMENT_PORTS),
        RunbookStep(
            msg("Test the connection in both directions"),
            checks=tuple(tests),
            seen=msg("Every server reports a successful connection."),
        ),
        *certificate_step(clusters.design, clusters.replicated),
        _enabling_step(clusters, dialect),
        *_placement_step(clusters),
        *replica_group_step(clusters),
        RunbookStep(
            msg("Send the first copy"),
            (commands.first_copy(primary, copies_at_once(clusters)),),
            (commands.show(primary),),
            EVERY_VM_REPLICATES,
            copy_us,
            notes=(
                msg("A VM is unprotected until its first copy is complete. Watch the free space of its volume."),
                FIRST_COPY_NOTE,
                *batch_note(clusters),
            ),
            references=("S441",),
            wait=copy_wait(primary, copy_us),
        ),
        *_network_steps(clusters),
    )
    return replace(SET_UP, steps=steps, time_us=copy_us)


def copies_at_once(clusters: Clusters) -> int | None:
    """Return how many first copies may share the link; None if all may.

    A VM's changes pile up until its copy ends (S441). The largest must end in half the time for which they have room.
    """
    load, disks = replica_load(clusters.design), disks_gib(clusters.design)
    room_s = min((load.log_limit_s, *seconds_until_full(clusters.design).values())) / 2
    if not load.keeps_up or load.first_copy_s <= room_s:
        return None
    sizes = [disks[vm.id] for vm in clusters.replicated]
    return max(1, int(room_s / load.first_copy_s * sum(sizes) / max(sizes)))


def batch_note(clusters: Clusters) -> Iterator[Message]:
    if at_once := copies_at_once(clusters):
        yield msg(
            "The copies run in batches of {n}, so that unsent changes do not fill a volume. Keep the session open, or "
            "run the step again to continue.",
            n=at_once,
        )


def copy_wait(source: Design, expected_us: int | None) -> Wait:
    """Allow twice the expected time, and at least an hour."""
    otherwise = msg("Keep waiting while the copy advances. Otherwise check the link and the Hyper-V event logs.")
    return Wait(
        min(max(US_PER_H, 2 * (expected_us or 0)), 14 * 24 * US_PER_H), otherwise, commands.all_replicate(source)
    )


def _enabling_step(clusters: Clusters, dialect: Dialect) -> RunbookStep:
    """Windows Server 2012 has no parameter for the interval, which is 300 seconds there."""
    groups, lines, notes = schedules(clusters.design), list(find_vms(clusters.primary)), []
    for schedule, vms in groups.items():
        options = commands.connection(clusters, clusters.primary, clusters.standby)
        if dialect is Dialect.W2016 or schedule.interval_s != 300:
            options += f" -ReplicationFrequencySec {schedule.interval_s}"
        condition, plan = "$_.ReplicationMode -eq 'None'", _schedule_text(schedule)
        if len(groups) > 1:
            lines.append(f"$Names = {array_lines(quoted(vm.name) for vm in vms)}")
            condition += " -and $Names -contains $_.Name"
            plan = with_label(msg_n("{n} VM", "{n} VMs", len(vms)), plan)
        options += f" -RecoveryHistory {schedule.history_h} -AutoResynchronizeEnabled $true"
        options += " -AutoResynchronizeIntervalStart '18:30:00' -AutoResynchronizeIntervalEnd '06:00:00'"
        lines += for_vms(condition, f"Enable-VMReplication -VM $VM {options}")
        notes.append(plan)
    if left_out := len(clusters.primary.vms) - len(clusters.replicated):
        notes[-1] = sentences(notes[-1], msg_n("{n} VM has no replica.", "{n} VMs have no replica.", left_out))
    return RunbookStep(
        msg_n("Enable replication for {n} VM", "Enable replication for {n} VMs", len(clusters.replicated)),
        (command(*lines, source="S273"),),
        notes=(*notes, msg("After a crash, resynchronization starts automatically between 18:30 and 06:00.")),
        references=("S442",),
    )


def _schedule_text(schedule: ReplicationSchedule) -> Message:
    return sentences(
        msg("Changes are sent every {time}.", time=exact_duration_text(schedule.interval_s * US_PER_S)),
        msg_n("{n} hourly recovery point is kept.", "{n} hourly recovery points are kept.", schedule.history_h)
        if schedule.history_h
        else msg("Only the latest recovery point is kept."),
    )


def _placement_step(clusters: Clusters) -> Iterator[RunbookStep]:
    """Yield the step that moves the replicas to their nodes and volumes.

    The broker knows one folder and ignores the memory that the replicas will need.
    """
    standby, rows = clusters.with_replicas, []
    for vm in standby.vms_by_id(vm.id for vm in clusters.replicated):
        row = {"Name": quoted(vm.name), "Node": quoted(standby.name_of(vm.node)), "Cluster": quoted(name_of(standby))}
        if vm.luns:
            lun = standby.lun(vm.luns[0])
            row["Volume"] = host_path(standby, lun) if is_single_host(standby) else quoted(resource_name(standby, lun))
        rows.append(row)
    body = []
    if all("Volume" in row for row in rows):
        shared = "(Get-ClusterSharedVolume -Cluster $Cluster -Name $Volume).SharedVolumeInfo[0].FriendlyVolumeName"
        body += [
            f"$Path = {'$Volume' if is_single_host(standby) else shared} + '\\' + $VM.Name",
            "if (-not $VM.Path.StartsWith($Path)) { Move-VMStorage -VM $VM -DestinationStoragePath $Path }",
        ]
    if not is_single_host(standby):
        body.append("if ($VM.ComputerName -ne $Node) { Move-ClusterGroup -Cluster $Cluster -Name $Name -Node $Node }")
    if body:
        yield RunbookStep(
            msg("Place the replicas while they are still empty"),
            (command(*find_vms(standby), repeated(rows, *for_vms("$_.Name -eq $Name", *body)), source="S273"),),
            notes=(msg("All replicas arrive in one folder. This spreads them as the design is sized."),),
        )


def _network_steps(clusters: Clusters) -> Iterator[RunbookStep]:
    standby = clusters.standby
    switch, vlans = standby.nodes[0].virtual_switch, vm_vlans(standby)
    seen = msg("Every replica's adapter is on the virtual switch, in the right VLAN.")
    if any(vm.disconnected_adapters for vm in clusters.replicated):
        seen = msg("Each replica's adapter is in the right VLAN, and is connected only if that of its VM is.")
    step = RunbookStep(
        msg("Connect the replicas to the network"),
        seen=seen,
        notes=(msg("A replica's adapters start disconnected. Later changes to a VM's settings are not replicated."),),
    )
    lines = (
        f"Get-VMNetworkAdapter -VM $VM | Connect-VMNetworkAdapter -SwitchName {quoted(switch)}",
        *(f"Set-VMNetworkAdapterVlan -VM $VM -Access -VlanId {vlan}" for vlan in vlans[:1]),
    )
    usual = () if all(vm.networks for vm in clusters.replicated) else for_vms("", *lines)
    rows = [{**row, "VSwitch": quoted(switch)} for row in adapter_rows(clusters.design, clusters.replicated)]
    own = (repeated(alike, *for_vms("$_.Name -eq $Name", *body)) for alike, body in connections(rows, "-VM $VM"))
    yield replace(step, commands=(command(*find_vms(standby), *usual, *filter(None, own)),)) if switch else step
    if clusters.settings.changes_addresses:
        several = tuple(vm.name for vm in clusters.replicated if len(devices_in(vm.networks)) > 1)
        by_hand = msg("Leave out {vms}, and set the address of each of their adapters in Hyper-V Manager.", vms=several)
        yield RunbookStep(
            msg("Set the failover addresses"),
            tuple(commands.failover_addresses(clusters, cluster) for cluster in (standby, clusters.primary)),
            points=(
                msg("Write a CSV file for each site, with the columns Name, Address, Mask, Gateway and Dns."),
                *((by_hand,) if several else ()),
                msg("The Data Exchange integration service runs in every guest that is listed."),
            ),
            notes=(msg("The primary's addresses are for failback. Leave out the guests that use DHCP."),),
        )
