"""Describe a design as Windows would report it, and run the real collector against that description.

A *lab* holds the objects that the mock cmdlets of ``collected_cluster.ps1`` return. It shares no code with the import.
"""

import json
import os
import subprocess
from operator import attrgetter
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_DNS, uuid5

from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.link import NetworkRole
from designer.model.node import Node
from designer.model.switch import Teaming
from designer.model.vm_devices import devices_in
from designer.model.witness import WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from tests.support.mock_cluster import POWERSHELL

Lab = dict[str, Any]
MIB, GIB = 2**20, 2**30
_HERE = Path(__file__).parent
_COLLECTOR = _HERE.parents[1] / "resources" / "collectors" / "hyper-v.ps1"
_UNSET = 0xFFFFFFFF
_PRIORITIES = {"none": 0, "low": 1000, "medium": 2000, "high": 3000}
_TRANSPORTS = {"tcp": "TCPIP", "compression": "Compression", "smb": "SMB"}


def collect(labs: dict[str, Lab], folder: Path) -> dict[str, bytes]:
    """Return the collector's file for each lab. All run in one PowerShell, which is slow to start."""
    for name, lab in labs.items():
        (folder / f"{name}.lab.json").write_text(json.dumps(lab), "utf-8")
    quiet = {
        "POWERSHELL_TELEMETRY_OPTOUT": "1",
        "POWERSHELL_UPDATECHECK": "Off",
        "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT": "1",
    }
    command = [
        POWERSHELL,
        "-NoProfile",
        "-NonInteractive",
        "-File",
        _HERE / "collected_cluster.ps1",
        folder,
        _COLLECTOR,
    ]
    done = subprocess.run(command, env=os.environ | quiet, capture_output=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr.decode()
    return {name: (folder / f"{name}.json").read_bytes() for name in labs}


def lab_of(design: Design) -> Lab:
    """Return the clusters and servers of the design. The collector runs on its first node."""
    members = [design.nodes_in(site.id) for site in design.data_sites] if design.replica else [design.nodes]
    clusters = [_cluster(design, nodes) for nodes in members if len(nodes) > 1]
    return {"Clusters": clusters, "Servers": [_server(design, node) for node in design.nodes]}


def _named(name: str) -> Lab:
    return {"Name": name}


def _guid(name: str) -> str:
    return str(uuid5(NAMESPACE_DNS, name))


def _resource(name: str, kind: str, group: str, owner: Node, **more: object) -> Lab:
    named = {"ResourceType": _named(kind), "OwnerGroup": _named(group), "OwnerNode": _named(owner.name)}
    return {"Name": name, "State": "Online", **named, **more}


def _cluster(design: Design, nodes: tuple[Node, ...]) -> Lab:
    settings, is_local = design.cluster, nodes[0] is design.nodes[0]
    beat, resiliency, point = settings.heartbeat, settings.resiliency, settings.access_point
    sites = {node.site for node in nodes}
    pools = [pool for pool in design.pools if pool.site in {None, *sites}]
    luns = [lun for lun in design.luns if design.site_of(lun.r1.array) in {"", *sites}]
    groups = [group for group in design.groups if design.node(design.vm(group.vm).node).site in sites]
    name_parameters = {
        "HostRecordTTL": point.host_record_ttl_s,
        "RegisterAllProvidersIP": int(point.register_all_addresses),
    }
    excluded = [network.id for network in design.networks if NetworkRole.LIVE_MIGRATION not in network.roles]
    networks = [
        {
            "Id": network.id,
            "Name": network.name if subnet == network.subnets[0] else f"{network.name} 2",
            "Address": str(subnet.network_address),
            "AddressMask": str(subnet.netmask),
            "Role": 3 if NetworkRole.MANAGEMENT in network.roles else 1,
        }
        for network in design.networks
        for subnet in {_subnet(design, network.id, node): None for node in nodes}
    ]
    preferred = settings.quorum.preferred_site
    return {
        "IsLocal": is_local,
        "Broker": "" if is_local else _replica_server(design),
        "Cluster": {
            "Name": settings.name if is_local else design.replica.standby_name,
            "DynamicQuorum": int(settings.quorum.dynamic),
            "PreferredSite": design.name_of(preferred) if preferred else "",
            "SameSubnetDelay": beat.same_subnet_delay_ms,
            "SameSubnetThreshold": beat.same_subnet_threshold,
            "CrossSubnetDelay": beat.cross_subnet_delay_ms,
            "CrossSubnetThreshold": beat.cross_subnet_threshold,
            "CrossSiteDelay": beat.cross_site_delay_ms,
            "CrossSiteThreshold": beat.cross_site_threshold,
            "ResiliencyDefaultPeriod": resiliency.period_s,
            "ResiliencyLevel": "AlwaysIsolate" if resiliency.isolation == "always" else "IsolateOnSpecialHeartbeat",
            "QuarantineThreshold": resiliency.quarantine_threshold,
            "QuarantineDuration": resiliency.quarantine_s,
            "S2DEnabled": int(bool(pools)),
        },
        "Nodes": [_node(node) for node in nodes],
        "Domains": _domains(design, nodes),
        "Quorum": {"QuorumType": "Majority", "QuorumResource": _witness(design)},
        "Groups": [
            {"Name": "Cluster Group", "GroupType": "Cluster", "OwnerNode": _named(nodes[0].name)},
            *(_group(design, group) for group in groups),
        ],
        "Resources": [
            _resource("Cluster Name", "Network Name", "Cluster Group", nodes[0], Parameters=name_parameters),
            *(_vm_resource(design, group) for group in groups),
            *(_disk(design, lun) for lun in luns if not lun.csv),
        ],
        "VmType": {"Parameters": {"MigrationExcludeNetworks": ";".join(excluded)}},
        "Networks": networks,
        "Volumes": [_csv(design, lun) for lun in luns if lun.csv],
        "VirtualDisks": [{"FriendlyName": lun.name, "NumberOfDataCopies": pools[0].copies} for lun in luns if pools],
        "Replication": _replication(design),
    }


def _node(node: Node) -> Lab:
    drives = [
        {"UniqueId": f"{node.id}-{slot}", "Usage": "Auto-Select", "Size": node.drive_gib * GIB}
        for slot in range(node.drives)
    ]
    cache = {"UniqueId": f"{node.id}-cache", "Usage": "Journal", "Size": 800 * GIB}
    return {"Name": node.name, "NodeWeight": node.votes, "State": node.condition.title(), "Drives": [*drives, cache]}


def _domains(design: Design, nodes: tuple[Node, ...]) -> list[Lab]:
    kind, parent = ("Rack", "Campus") if design.pool else ("Site", "")
    places = dict.fromkeys(design.name_of(node.site) for node in nodes)
    return [
        *([{"Name": "Campus", "Type": "Site"}] if design.pool else []),
        *({"Name": name, "Type": kind, "ParentName": parent} for name in places),
        *({"Name": node.name, "Type": "Node", "ParentName": design.name_of(node.site)} for node in nodes),
    ]


def _witness(design: Design) -> Lab | None:
    witness = design.witness
    if witness is None:
        return None
    kinds = {
        WitnessKind.FILE_SHARE: "File Share Witness",
        WitnessKind.CLOUD: "Cloud Witness",
        WitnessKind.DISK: "Physical Disk",
    }
    resource = _resource(witness.name, kinds[witness.kind], "Cluster Group", design.nodes[0])
    return resource | {"State": "Failed" if witness.is_failed else "Online", "Parameters": {"SharePath": witness.name}}


def _group(design: Design, group: ResourceGroup) -> Lab:
    vm = design.vm(group.vm)
    return {
        "Name": group.name,
        "GroupType": "VirtualMachine",
        "OwnerNode": _named(design.name_of(vm.node)),
        "Priority": _PRIORITIES[vm.priority],
        "AntiAffinityClassNames": group.anti_affinity,
        "Owners": [_named(design.name_of(key)) for key in group.preferred_owners],
        "AutoFailbackType": int(group.auto_failback),
        "FailbackWindowStart": _UNSET if group.failback_start_h is None else group.failback_start_h,
        "FailbackWindowEnd": _UNSET if group.failback_end_h is None else group.failback_end_h,
        "FailoverThreshold": _UNSET if group.failover_threshold is None else group.failover_threshold,
        "FailoverPeriod": group.failover_period_h,
    }


def _vm_resource(design: Design, group: ResourceGroup) -> Lab:
    vm, policy = design.vm(group.vm), group.vm_resource
    return _resource(
        f"Virtual Machine {vm.name}",
        "Virtual Machine",
        group.name,
        design.node(vm.node),
        Parameters={"VmID": _guid(vm.name)},
        Owners=[_named(design.name_of(key)) for key in group.possible_owners],
        RestartAction=("none", "restart", "fail-over").index(policy.restart_action),
        RestartThreshold=policy.restart_threshold,
        RestartPeriod=policy.restart_period_ms,
    )


def _owner(design: Design, lun: LunPair) -> Node:
    return next(iter(design.nodes_in(design.site_of(lun.r1.array))), design.nodes[0])


def _folder(design: Design, lun: LunPair) -> str:
    """Windows numbers the folders, in each cluster from 1, and “Volume1” is the beginning of “Volume10”."""
    own = [other for other in design.luns if design.replica is None or other.r1.array == lun.r1.array]
    return rf"C:\ClusterStorage\Volume{10 ** own.index(lun)}"


def _volume(lun: LunPair) -> str:
    return f"\\\\?\\Volume{{{_guid(lun.id)}}}\\"


def _csv(design: Design, lun: LunPair) -> Lab:
    partition = {"Name": _volume(lun), "Size": lun.r1.size_gib * GIB - 16 * MIB, "FreeSpace": lun.free_gib * GIB}
    return {
        "Name": f"Cluster Virtual Disk ({lun.name})"
        if lun.r1.array in {pool.id for pool in design.pools}
        else lun.name,
        "OwnerNode": _named(_owner(design, lun).name),
        "SharedVolumeInfo": [{"FriendlyVolumeName": _folder(design, lun), "Partition": partition}],
    }


def _disk(design: Design, lun: LunPair) -> Lab:
    group = next((vm.name for vm in design.vms_using(lun.id)), "Available Storage")
    partition = {
        "VolumeGuid": _guid(lun.id),
        "TotalSize": lun.r1.size_gib * 1024 - 16,
        "FreeSpace": (lun.free_gib or 0) * 1024,
    }
    owners = [_named(node.name) for node in design.nodes]
    return _resource(lun.name, "Physical Disk", group, _owner(design, lun), Partition=partition, Owners=owners)


def _replication(design: Design) -> list[Lab]:
    """Each group takes the next log on the store of each of its copies."""
    logs, groups = [lun for lun in design.luns if lun.id.startswith("log-")], []
    for lun in (lun for lun in design.luns if lun.consistency_group):
        for copy in lun.copies:
            log = next(log for log in logs if log.r1.array == copy.array)
            logs.remove(log)
            is_source = copy is lun.r1
            # The source is named by its folder or by its GUID.
            data = f"{_folder(design, lun)}\\" if len(groups) % 4 else _volume(lun)
            groups.append(
                {
                    "Name": design.name_of(lun.consistency_group) + ("" if is_source else " copy"),
                    "IsPrimary": is_source,
                    "LogVolume": _volume(log),
                    "Replicas": [{"DataVolume": data if is_source else ""}],
                    "ReplicationMode": "Synchronous" if lun.mode is ReplicationMode.SYNC else "Asynchronous",
                    "ReplicationStatus": "ReplicationSuspended"
                    if lun.state is PairState.SUSPENDED
                    else "ContinuouslyReplicating",
                }
            )
    return groups


def _subnet(design: Design, network_id: str, node: Node):
    return design.network(network_id).subnets[0 if node.site == design.sites[0].id else -1]


def _replica_server(design: Design) -> str:
    standby = design.nodes_in(design.sites[1].id)
    return standby[0].name if len(standby) == 1 else "broker.example.com"


def _server(design: Design, node: Node) -> Lab:
    migration, members = design.cluster.migration, [port.name for port in node.team]
    ports = [
        {"Name": port.name, "Speed": port.rate_mbit * 10**6, "IsPort": True, "Status": "Up"} for port in node.ports
    ]
    spare = {"Name": "Spare", "Speed": 10**11, "IsPort": True, "Status": "Disconnected"}
    adapters, virtual = [], []
    for nic in filter(attrgetter("address"), node.nics):
        network = design.network(nic.network)
        address = {"IPAddress": nic.address, "PrefixLength": _subnet(design, network.id, node).prefixlen}
        # A virtual adapter reports the speed of its whole team.
        speed = sum(port["Speed"] for port in ports)
        # Administrators and Network ATC replace the name that Windows gives a virtual adapter.
        alias = f"vEthernet ({network.name})" if NetworkRole.MANAGEMENT in network.roles else network.name
        device_id = f"{{{_guid(node.name + network.name)}}}"
        adapters.append(
            {"Name": alias, "DeviceID": device_id, "Speed": speed, "NlMtu": network.mtu, "Addresses": [address]}
        )
        virtual.append({"Name": network.name, "DeviceId": device_id, "Vlans": [{"AccessVlanId": network.vlan or 0}]})
    is_set = node.teaming is Teaming.SET
    replicas = [vm for vm in design.vms if design.replica and vm.replicated and node is design.nodes[-1]]
    # In a cluster, Get-Disk also lists the disks that only other nodes see. Those have no number.
    disks = [{"IsClustered": True, "Number": None, "Manufacturer": "Other", "Model": "site"}]
    for number, array in enumerate(design.arrays_in(node.site)):
        maker, _, model = array.model.partition(" ")
        disks.append({"IsClustered": True, "Number": number, "Manufacturer": maker, "Model": model})
    return {
        "Name": node.name,
        "VMHost": {
            "MemoryCapacity": (node.memory_mib - 410) * MIB,
            "LogicalProcessorCount": node.logical_processors,
            "MaximumVirtualMachineMigrations": migration.parallel,
            "VirtualMachineMigrationPerformanceOption": _TRANSPORTS[migration.transport],
        },
        "Win32_Processor": [{"Name": node.cpu_family, "NumberOfCores": node.cores_per_socket}] * node.sockets,
        "Win32_OperatingSystem": {"Caption": f"Microsoft Windows Server {node.os} {node.edition.title()}"},
        "Disks": disks,
        "Switch": {
            "Name": node.virtual_switch,
            "EmbeddedTeamingEnabled": is_set,
            "NetAdapterInterfaceDescriptions": members,
        },
        "Teams": [] if is_set else [{"Name": "Team", "Members": members}],
        "Adapters": [{"Addresses": [], "InterfaceDescription": it["Name"]} | it for it in (*ports, spare, *adapters)],
        "Virtual": virtual,
        "Vms": [
            *(_vm(design, vm) for vm in design.vms_on(node.id)),
            *(_vm(design, vm) | {"State": "Off", "ReplicationMode": "Replica"} for vm in replicas),
        ],
    }


def _vm(design: Design, vm: VirtualMachine) -> Lab:
    memory, replica = vm.memory, design.replica
    folders = [_folder(design, lun) if lun.csv else "V:" for lun in map(design.lun, vm.luns)] or ["D:"]
    is_replicated = replica is not None and vm.replicated
    # Virtual Machine Manager sets a VLAN as isolation.
    isolations = ({"IsolationMode": "Vlan", "DefaultIsolationID": vlan} for _, vlan in devices_in(vm.networks))
    described = {
        "Name": vm.name,
        "VMId": _guid(vm.name),
        "State": "Running",
        "IsClustered": design.group_of(vm.id) is not None
        and (replica is None or len(design.nodes_in(design.node(vm.node).site)) > 1),
        "Generation": vm.generation,
        "ProcessorCount": vm.vcpus,
        "DynamicMemoryEnabled": memory.is_dynamic,
        "MemoryStartup": memory.startup_mib * MIB,
        "MemoryMinimum": (memory.minimum_mib or 512) * MIB,
        "MemoryMaximum": (memory.maximum_mib or 2**20) * MIB,
        "MemoryDemand": (memory.demand_mib or 0) * MIB,
        "Buffer": memory.buffer_percent,
        "CompatibilityForMigrationEnabled": design.node(vm.node).processor_compatibility,
        "ConfigurationLocation": rf"{folders[0]}\{vm.name}",
        "HardDrives": [
            {"Path": rf"{folder}\{vm.name}, disk.vhdx", "Size": vm.disk_gib * GIB // len(folders)} for folder in folders
        ],
        "Vlans": [{"AccessVlanId": 0, "ParentAdapter": {"IsolationSetting": isolation}} for isolation in isolations],
        "ReplicationMode": "Primary" if is_replicated else "None",
    }
    if is_replicated:
        described["Replication"] = {
            "ReplicaServerName": _replica_server(design),
            "ReplicationFrequencySec": vm.replica_interval_s or replica.interval_s,
            "RecoveryHistory": replica.history_h,
            "AuthenticationType": replica.authentication.title(),
        }
    return described
