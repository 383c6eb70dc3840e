"""List a collected cluster as an inventory: its hosts at their sites, its VMs and its witness."""

from copy import replace

from designer.base.texts import msg
from designer.importing.collector_file import PRIORITIES, CollectedCluster, CollectedProperties
from designer.importing.devices import networks_of
from designer.importing.inventory import ClusterFacts, Host, Inventory, Machine, Origin, Skipped, Subject
from designer.importing.names import short_name
from designer.importing.parsing.power_states import Power, power_of
from designer.importing.processors import cpu_vendor_of, era_of
from designer.importing.readers.collector_gaps import missing_vms, warnings_about
from designer.importing.readers.repeats import ReplicaRole, replica_role
from designer.model.policy import QuorumMode
from designer.model.project_data.estate import HYPER_V
from designer.planning.blueprint import WitnessPlace

_WITNESS_PLACES = {
    QuorumMode.NODE_MAJORITY: WitnessPlace.NONE,
    QuorumMode.NODE_AND_CLOUD: WitnessPlace.CLOUD,
    QuorumMode.NODE_AND_DISK: WitnessPlace.DISK,
    QuorumMode.DISK_ONLY: WitnessPlace.DISK,
}
_MEMORY_STEPS_MIB = (16_384, 8192, 4096, 2048, 1024)
_MOST_FIRMWARE_SHARE = 0.02
_COPIES = {ReplicaRole.REPLICA: msg("replica of another VM"), ReplicaRole.TEST: msg("copy for a test failover")}


def inventory_of(collected: CollectedCluster) -> Inventory:
    """Return the hosts and VMs of the cluster, and those of its Hyper-V Replica standby."""
    hosts, facts = hosts_in(collected), facts_of(collected)
    listed = list(collected.vms or ())
    if (standby := collected.drawn_standby) is not None:
        # Without a cluster, the collector may have been asked about the standby's hosts too.
        standby_hosts = [replace(host, site=standby.name or host.name) for host in hosts_in(standby)]
        at_standby = {short_name(host.name) for host in standby_hosts}
        own_hosts = [host for host in hosts if short_name(host.name) not in at_standby]
        hosts = [replace(host, site=host.site or collected.name or host.name) for host in own_hosts] + standby_hosts
        listed = [vm for vm in listed if vm.computer not in at_standby] + list(standby.vms or ())
        facts = replace(facts, primary_hosts=frozenset(host.name for host in own_hosts))
        if not collected.nodes:
            facts = replace(facts, witness=WitnessPlace.NONE)
    elif collected.is_at_one_site:
        facts = replace(facts, primary_hosts=frozenset(host.name for host in hosts))

    host_names = {short_name(host.name): host.name for host in hosts}
    machines, skipped = [], []
    for vm in listed:
        role = replica_role(vm.text("ReplicationMode") or "")
        if role in _COPIES:
            skipped.append(Skipped(Subject.VM, vm.name, _COPIES[role]))
        elif vm.name:
            machines.append(_machine(vm, collected.group_of(vm), host_names))
    skipped += [Skipped(Subject.VM, name, msg("its host did not answer")) for name in missing_vms(collected)]
    return Inventory(
        Origin(HYPER_V, made=collected.made),
        tuple(hosts),
        tuple(machines),
        skipped=tuple(skipped),
        cluster=facts,
        warnings=warnings_about(collected, hosts),
        collected=collected,
    )


def hosts_in(collected: CollectedCluster) -> list[Host]:
    """Return the hosts, including cluster nodes that did not answer and so lack details."""
    nodes = {short_name(node.name): node for node in collected.nodes or () if node.name}
    answers = {short_name(host.name): host for host in collected.hosts or () if host.name}
    sites = collected.campus_racks or collected.domains("site")
    hosts = []
    for key, answer in (answers | {key: node for key, node in nodes.items() if key not in answers}).items():
        votes = nodes.get(key, CollectedProperties()).number("NodeWeight")
        port_rates = [port.number("Mbit") or 0 for port in collected.ports_of(key)]
        host = replace(_host(answer), site=sites.get(key, ""), votes=votes if votes in {0, 1} else None)
        hosts.append(replace(host, adapter_mbit=max(port_rates)) if port_rates else host)
    return hosts


def facts_of(collected: CollectedCluster) -> ClusterFacts:
    """Return the cluster's name and witness. Windows knows the path of a file share witness, but not its site."""
    mode, cluster = collected.quorum_mode, collected.cluster
    preferred_site = (cluster.text("PreferredSite") or "") if "PreferredSite" in cluster.properties else None
    facts = ClusterFacts(collected.name, preferred_site=preferred_site)
    if mode is QuorumMode.NODE_AND_FILE_SHARE:
        path = collected.quorum.text("WitnessLocation") or ""
        return replace(facts, share_server=path.lstrip("\\").partition("\\")[0])
    return facts if mode is None else replace(facts, witness=_WITNESS_PLACES[mode])


def with_group_settings(machine: Machine, group: CollectedProperties | None) -> Machine:
    """Give the VM the priority and the anti-affinity classes of its cluster group."""
    if group is None:
        return machine
    rank = group.number("Priority")
    priority = machine.priority if rank is None else PRIORITIES.get(rank, machine.priority)
    return replace(machine, priority=priority, apart=group.names("AntiAffinityClassNames") or ())


def installed_mib(reported_mib: int) -> int:
    """Return the memory that is installed. Windows reports less, such as 255.6 GiB of 256, as firmware takes some."""
    for step_mib in _MEMORY_STEPS_MIB:
        rounded_mib = -(-reported_mib // step_mib) * step_mib
        if rounded_mib - reported_mib <= rounded_mib * _MOST_FIRMWARE_SHARE:
            return rounded_mib
    return reported_mib


def _host(answer: CollectedProperties) -> Host:
    processor = answer.text("Processor") or ""
    sockets, cores = answer.positive("Sockets"), answer.positive("CoresPerSocket")
    logical = answer.positive("LogicalProcessorCount")
    memory_mib = answer.size_mib("MemoryCapacity")
    return Host(
        name=answer.name,
        hardware=" ".join(filter(None, (answer.text("Manufacturer"), answer.text("Model")))),
        processor=processor,
        processor_maker=cpu_vendor_of(processor),
        sockets=sockets,
        cores_per_socket=cores,
        threads_per_core=max(logical // (sockets * cores), 1) if logical and sockets and cores else None,
        memory_mib=installed_mib(memory_mib) if memory_mib else None,
        adapter_mbit=answer.positive("AdapterMbit"),
        era=era_of(answer.text("OperatingSystem") or ""),
    )


def _machine(vm: CollectedProperties, group: CollectedProperties | None, host_names: dict[str, str]) -> Machine:
    power, generation = power_of(vm.text("State") or ""), vm.number("Generation")
    machine = Machine(
        name=vm.name,
        key=vm.text("VMId") or "",
        host=host_names.get(vm.computer, vm.text("ComputerName") or ""),
        is_running=power in {Power.ON, None},
        is_suspended=power is Power.SUSPENDED,
        processors=vm.positive("ProcessorCount"),
        memory_mib=vm.size_mib("MemoryStartup") or None,
        active_mib=vm.size_mib("MemoryDemand") or None,
        disk_mib=vm.size_mib("DiskSize"),
        generation=generation if generation in {1, 2} else None,
        networks=networks_of("", vm.text("VlanIds") or vm.text("VlanId") or ""),
        address=vm.text("IPAddresses") or "",
        has_raw_disk=vm.flag("HasRawDisk"),
        notes=(msg("is not currently clustered"),) if vm.flag("IsClustered") is False else (),
        cells={name: value for name, value in vm.properties.items() if isinstance(value, str | int | float)},
    )
    if vm.flag("DynamicMemoryEnabled"):
        machine = replace(
            machine,
            is_dynamic=True,
            least_mib=vm.size_mib("MemoryMinimum") or None,
            most_mib=vm.size_mib("MemoryMaximum") or None,
            active_mib=machine.active_mib or vm.size_mib("MemoryAssigned") or None,
        )
    return with_group_settings(machine, group)
