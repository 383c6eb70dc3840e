"""Word what the collector could not read, and what it has read but a design cannot show."""

from collections.abc import Iterator, Sequence

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n
from designer.importing.collector_file import CollectedCluster
from designer.importing.inventory import Host
from designer.importing.names import first_few, sanitize_name

_MAX_ERROR = 200
_OTHER_ROLES = frozenset({"FileServer", "ScaleoutFileServer", "GenericApplication", "GenericService", "GenericScript"})


def warnings_about(collected: CollectedCluster, hosts: Sequence[Host]) -> tuple[Message, ...]:
    """Return the warnings of an import of this file."""
    warnings = []
    if silent := tuple(host.name for host in hosts if host.memory_mib is None):
        warnings.append(msg("The collector got no answer from {hosts}, so their hardware is unknown.", hosts=silent))
    if missing := missing_vms(collected):
        warnings.append(
            msg_n(
                "{n} clustered VM is missing, because its host did not answer. Run the collector again.",
                "{n} clustered VMs are missing, because their hosts did not answer. Run the collector again.",
                len(missing),
            )
        )
    return (*warnings, *_failed_commands(collected), *_left_out(collected))


def missing_vms(collected: CollectedCluster) -> list[str]:
    """Return the names of the clustered VMs that no host has listed."""
    listed = {key.casefold() for vm in collected.vms or () for key in (vm.text("VMId"), vm.name) if key}
    groups = (group for group in collected.groups or () if group.text("GroupType") == "VirtualMachine")
    return [group.name for group in groups if (group.text("VMId") or group.name).casefold() not in listed]


def _failed_commands(collected: CollectedCluster) -> Iterator[Message]:
    for command, failures in group_by(collected.unread, lambda failure: failure.text("Command") or "").items():
        subjects = dict.fromkeys(failure.text("Subject") or collected.name for failure in failures)
        yield msg(
            "The collector could not run {command} for {subjects}. Windows said: “{error}”",
            command=sanitize_name(command, _MAX_ERROR),
            subjects=first_few([sanitize_name(subject, _MAX_ERROR) for subject in subjects]),
            error=sanitize_name(failures[0].text("Error") or "", _MAX_ERROR),
        )


def _left_out(collected: CollectedCluster) -> Iterator[Message]:
    roles = [
        group.name
        for group in collected.groups or ()
        if group.text("GroupType") in _OTHER_ROLES or "SQL Server" in (group.names("ResourceTypes") or ())
    ]
    if roles:
        yield msg("Clustered roles other than VMs are not imported: {roles}.", roles=first_few(roles))
    if any(host.text("DiskBus") == "iSCSI" for host in collected.hosts or ()):
        yield msg("The hosts use iSCSI, which the design can only show once it has switches. Choose iSCSI to add them.")
    if any(adapter.flag("Rdma") and adapter.names("Addresses") for adapter in collected.adapters or ()):
        yield msg(
            "RDMA is enabled, but the file does not say whether it is RoCE or iWARP. Enter that for each network."
        )
    if collected.source_groups and not collected.has_storage_replica:
        yield msg("Storage Replica copies volumes to another cluster. The design does not show these copies.")

    sources = [vm for vm in collected.vms or () if vm.text("ReplicationMode") == "Primary"]
    if elsewhere := [vm.name for vm in sources if not collected.replicates_to_standby(vm)]:
        yield msg("The design does not show the Hyper-V replicas of these VMs: {vms}.", vms=first_few(elsewhere))
    if unhealthy := [vm.name for vm in sources if vm.text("ReplicationHealth") in {"Warning", "Critical"}]:
        yield msg(
            "Hyper-V Replica reports a problem with these VMs, so their replicas may be older than the design assumes: "
            "{vms}.",
            vms=first_few(unhealthy),
        )
    if not sources and any(vm.text("ReplicationMode") == "Replica" for vm in collected.vms or ()):
        yield msg("These hosts hold replicas of VMs that run elsewhere. To import both sites, run the collector there.")
