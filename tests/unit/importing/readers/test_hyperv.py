"""What PowerShell writes: the collector's file, a single command's, and lists that people made."""

import json

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents
from designer.model.era import Era
from designer.model.node import CpuVendor
from designer.model.unknowns import Unknown, unknowns_of
from designer.model.witness import WitnessKind
from designer.model.workload import StartPriority

GIB = 2**30


def drafted(data: bytes | str | object, **wishes: object):
    if not isinstance(data, bytes | str):
        data = json.dumps(data)
    found, reading = read(Contents("list", data.encode() if isinstance(data, str) else data))
    assert found.kind is InventoryKind.HYPER_V
    return reading.drafted(ImportOptions(**wishes))


def host(name, **more):
    usual = {
        "Name": name,
        "MemoryCapacity": 256 * GIB,
        "LogicalProcessorCount": 64,
        "Processor": "AMD EPYC 7313 16-Core Processor",
        "Sockets": 2,
        "CoresPerSocket": 16,
        "OperatingSystem": "Microsoft Windows Server 2019 Datacenter",
        "AdapterMbit": 25_000,
    }
    return usual | more


def vm(name, computer, **more):
    usual = {
        "Name": name,
        "VMId": f"id-{name}-{computer}",
        "ComputerName": computer,
        "State": "Running",
        "IsClustered": True,
        "ProcessorCount": 4,
        "DynamicMemoryEnabled": False,
        "MemoryStartup": 8 * GIB,
        "MemoryMinimum": GIB // 2,
        "MemoryMaximum": 2**40,
        "MemoryDemand": 0,
        "DiskSize": 127 * GIB,
    }
    return usual | more


COLLECTED = {
    "Format": "geocluster/inventory/1",
    "Made": "2026-03-04",
    "Cluster": [{"Name": "HVCL1", "Domain": "corp.example", "SharedVolumesRoot": r"C:\ClusterStorage"}],
    "Nodes": [{"Name": name, "NodeWeight": int(name != "HV3"), "State": "Up"} for name in ("HV1", "HV2", "HV3")],
    "Quorum": [{"QuorumType": "Majority", "QuorumResource": "File Share Witness"}],
    "FaultDomains": [
        {"Name": "Praha", "ParentName": "", "Type": "Site"},
        {"Name": "Brno", "ParentName": None, "Type": "Site"},
        {"Name": "R1", "ParentName": "Brno", "Type": "Rack"},
        {"Name": "HV1", "ParentName": "Praha", "Type": "Node"},
        {"Name": "HV2", "ParentName": "R1", "Type": "Node"},
        {"Name": "HV3", "ParentName": "R1", "Type": "Node"},
    ],
    "Groups": [{"Name": "sql", "Priority": 3000, "GroupType": "VirtualMachine", "AntiAffinityClassNames": "sql, dc"}],
    "Hosts": [host("HV1.corp.example"), host("HV2.corp.example")],
    "VMs": [
        vm("sql", "HV2", DynamicMemoryEnabled=True, MemoryDemand=6 * GIB),
        vm("web", "HV1", State="Off", IsClustered=False),
        vm("web", "HV2"),
    ],
}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_the_collectors_file_reports_hosts_sites_witness_and_machines(encoding):
    draft = drafted(json.dumps(COLLECTED).encode(encoding))
    design = draft.design

    assert (design.cluster.name, draft.origin.made) == ("HVCL1", "2026-03-04")
    assert [site.name for site in design.sites][:2] == ["Brno", "Praha"]
    assert [(node.name, node.votes) for node in design.nodes] == [("HV2", 1), ("HV3", 0), ("HV1", 1)]
    first = design.nodes[0]
    assert (first.os, first.sockets, first.cores_per_socket, first.threads_per_core) == (Era.W2019, 2, 16, 2)
    assert {(node.memory_mib, node.cpu_vendor, node.nics[0].rate_mbit) for node in design.nodes} == {
        (262_144, CpuVendor.AMD, 25_000)
    }
    assert design.witness is not None
    assert design.witness.kind is WitnessKind.FILE_SHARE
    sql, web = design.vms
    assert (sql.memory.startup_mib, sql.memory.minimum_mib, sql.memory.demand_mib) == (8192, 512, 6144)
    assert (sql.priority, web.priority) == (StartPriority.HIGH, StartPriority.MEDIUM)
    assert [group.anti_affinity for group in design.groups] == [("sql", "dc"), ()]
    assert [vm.disk_gib for vm in design.vms] == [127, 127]
    assert {line.name: str(line.reason) for line in draft.skipped} == {"web": "powered off"}


def test_a_single_commands_answer_with_numbers_for_states_is_read_as_well():
    """Get-VM | ConvertTo-Json writes Running as 2 and Off as 3, and one VM alone without a list."""
    many = [vm("a", "HV1", State=2), vm("b", "HV1", State=3)]

    assert [vm.name for vm in drafted(many).design.vms] == ["a"]
    assert [vm.name for vm in drafted(vm("a", "HV1", State=2)).design.vms] == ["a"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            (
                "VM Name,Shared VHDs,VHD Type,VHD Path,VHD Format,Current size GB,Max size GB\n"
                "a,No,Dynamic,c:\\a1.vhdx,VHDX,20,60\na,No,Fixed,c:\\a2.vhdx,VHDX,40,40\n"
            ),
            [("a", 4096, 2, 100)],
        ),
        (
            "hostname;cpu;ram;path;type;filesize;maxsize\na;4;16;c:\\a.vhdx;Dynamic;12,5;127,5\n",
            [("a", 16_384, 4, 128)],
        ),
        (
            (
                "VMName,VMStatus,VMOperatingSystem,vCPUs,MemoryGB,VHDName,VHDSize\n"
                "a,PowerOff,Linux,1,2,a.vhdx,10\nb,Running,Linux,8,1.5,b1.vhdx,10\nb,Running,Linux,8,1.5,b2.vhdx,30\n"
            ),
            [("b", 1536, 8, 40)],
        ),
        (
            (
                '#TYPE Microsoft.HyperV.PowerShell.VirtualMachine\n"Name";"ProcessorCount";"MemoryStartup";"State"\n'
                '"a";"2";"2147483648";"Running"\n"";"1";"1";"Running"\n'
            ),
            [("a", 2048, 2, 100)],
        ),
    ],
)
def test_lists_that_people_made_are_understood(text, expected):
    """Without a unit, 16 of memory are GB, 2,147,483,648 are bytes."""
    design = drafted(text).design

    assert [
        (vm.name, vm.memory.startup_mib, vm.vcpus, lun.r1.size_gib)
        for vm, lun in zip(design.vms, design.luns, strict=True)
    ] == expected


def test_a_node_that_did_not_answer_is_a_host_all_the_same():
    draft = drafted({"Nodes": [{"Name": "HV1", "NodeWeight": 1}, {"Name": "HV2", "NodeWeight": 1}]})

    assert [node.name for node in draft.design.nodes] == ["HV1", "HV2"]


def campus(racks=("A", "B", "A", "B"), **more):
    names = ("HV1", "HV2", "HV3", "HV4")
    return COLLECTED | {
        "Cluster": [COLLECTED["Cluster"][0] | {"S2DEnabled": 1}],
        "Nodes": [{"Name": name, "NodeWeight": 1} for name in names],
        "FaultDomains": [
            {"Name": "Campus", "ParentName": "", "Type": "Site"},
            *({"Name": rack, "ParentName": "Campus", "Type": "Rack"} for rack in dict.fromkeys(racks)),
            *({"Name": name, "ParentName": rack, "Type": "Node"} for name, rack in zip(names, racks, strict=True)),
        ],
        "Hosts": [host(name, OperatingSystem="Microsoft Windows Server 2025 Datacenter") for name in names],
        **more,
    }


@pytest.mark.parametrize(("disks", "copies"), [(None, 4), ([{"NumberOfDataCopies": 2}], 2)])
def test_a_campus_cluster_keeps_its_racks_and_pool(disks, copies):
    draft = drafted(campus(VirtualDisks=disks))
    design = draft.design

    assert {node.name: design.name_of(node.site) for node in design.nodes} == {
        "HV1": "A",
        "HV3": "A",
        "HV2": "B",
        "HV4": "B",
    }
    assert (design.pool.copies, design.arrays) == (copies, ())
    assert set(unknowns_of(design)) == {Unknown.HOST_DRIVES, Unknown.WITNESS_LOCATION}


def test_a_pool_in_one_rack_is_a_single_site():
    design = drafted(campus(racks="AAAA")).design

    assert design.is_single_site
    assert (len(design.nodes), len(design.pools), design.arrays) == (4, 1, ())


def test_a_host_that_did_not_answer_is_reported_with_its_vms():
    groups = [*COLLECTED["Groups"], {"Name": "erp", "GroupType": "VirtualMachine", "VMId": "id-erp-HV3"}]

    draft = drafted(COLLECTED | {"Groups": groups})

    assert [str(warning).split(",")[0] for warning in draft.warnings] == [
        "The collector got no answer from HV3",
        "1 clustered VM is missing",
        "Warning: some targets cannot be assessed without the storage product",
    ]
    assert {line.name: str(line.reason) for line in draft.skipped} == {
        "web": "powered off",
        "erp": "its host did not answer",
    }
