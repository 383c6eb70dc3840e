"""A VM that an inventory lists several times counts once, and the other entries are named."""

import json

import pytest

from tests.support.lists import estate_of
from tests.support.workbooks import VINFO, liveoptics, rows, rvtools, vm, workbook

SQL, APP = "22222222-2222-4222-8222-222222222222", "11111111-1111-4111-8111-111111111111"
REPEATED, REPLICA = "listed more than once", "replica of another VM"
GIB = 1024


def skipped(found):
    return [(entry.name, str(entry.reason)) for entry in found.skipped]


def get_vm(lines, without=()):
    """Write the output of Get-VM as CSV; a line has a name, a host, a state, a replication mode and an id."""
    heads = ("Name", "ComputerName", "State", "ReplicationMode", "VMId", "ProcessorCount", "MemoryGB", "DiskGB")
    table = (heads, *((*line, "8", "64", "900") for line in lines))
    return "\n".join(
        ",".join(cell for head, cell in zip(heads, line, strict=True) if head not in without) for line in table
    )


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize(
    ("without", "reason"),
    [
        ((), REPLICA),
        (("VMId",), REPLICA),
        (("State",), REPLICA),
        (("ReplicationMode",), REPEATED),
        (("ReplicationMode", "VMId", "ComputerName"), REPEATED),
    ],
)
def test_a_running_vm_counts_wherever_its_replica_is_listed(step, without, reason):
    lines = [("sql", "HV1", "Off", "Replica", SQL), ("sql", "HV2", "Running", "Primary", SQL)]

    found = estate_of(get_vm(lines[::step], without))

    host = "" if "ComputerName" in without else "HV2"
    assert [(vm.host, vm.is_running, vm.disk_mib) for vm in found.machines] == [(host, True, 900 * GIB)]
    assert skipped(found) == [("sql", reason)]


def test_after_a_failover_the_running_replica_counts():
    found = estate_of(get_vm([("sql", "HV1", "Off", "Primary", SQL), ("sql", "HV2", "Running", "Replica", SQL)]))

    assert [(vm.host, vm.is_running) for vm in found.machines] == [("HV2", True)]


def test_a_renamed_replica_and_a_test_copy_are_no_further_vms():
    lines = [
        ("sql-dr", "HV1", "Off", "Replica", SQL),
        ("sql - Test", "HV1", "Running", "TestReplica", APP),
        ("sql", "HV2", "Running", "Primary", SQL),
    ]

    assert [vm.name for vm in estate_of(get_vm(lines)).machines] == ["sql"]


def test_a_replica_without_its_primary_and_a_namesake_stay():
    found = estate_of(get_vm([("sql", "HV1", "Off", "Replica", SQL), ("sql", "HV2", "Running", "None", APP)]))

    assert [vm.host for vm in found.machines] == ["HV1", "HV2"]


def test_the_disks_of_a_replica_are_not_added_in_a_list_of_disks():
    lines = [("HV1", "Off", "c", 100), ("HV1", "Off", "d", 800), ("HV2", "Running", "c", 100)]
    lines.append(("HV2", "Running", "d", 800))
    text = "Name,VMId,ComputerName,State,RAM (GB),VHD Path,Size (GB)\n"
    text += "\n".join(f"sql,{SQL},{host},{state},64,{host}/{disk}.vhdx,{size}" for host, state, disk, size in lines)

    found = estate_of(text)

    assert [(vm.host, vm.disk_mib) for vm in found.machines] == [("HV2", 900 * GIB)]
    assert skipped(found) == [("sql", REPEATED)]


def test_json_gives_the_replication_mode_as_a_number():
    shared = {"Name": "sql", "ProcessorCount": 8, "MemoryStartup": 2**36}
    vms = [
        shared | {"ComputerName": "HV1", "ReplicationMode": 2},
        shared | {"ComputerName": "HV2", "ReplicationMode": 1},
    ]

    assert [vm.host for vm in estate_of(json.dumps(vms)).machines] == ["HV2"]


@pytest.mark.parametrize("uuid", [SQL, ""])
def test_a_merged_rvtools_workbook_counts_a_vm_and_its_parts_once(uuid):
    line = vm("sql", "esx1", VM_UUID=uuid, Total_disk_capacity_MiB="")
    owner = ("sql", "esx1", uuid)
    heads = ("VM", "Host", "VM UUID")
    disks = [
        (*owner, "Hard disk 1", 100 * GIB, "False", "a.vmdk"),
        (*owner, "Hard disk 2", 100 * GIB, "True", "b.vmdk"),
    ]

    found = estate_of(
        rvtools(
            vInfo=rows(VINFO, line, line),
            vDisk=[(*heads, "Disk", "Capacity MiB", "Raw", "Path"), *disks * 2],
            vPartition=[(*heads, "Disk", "Consumed MiB"), *[(*owner, "C:", 30 * GIB)] * 2],
            vNetwork=[(*heads, "Network"), *[(*owner, "LAN"), (*owner, "LAN")] * 2],
            vHBA=[("Host", "Device", "Type"), *[("esx1.example.com", "vmhba1", "Fibre Channel")] * 2],
        )
    )

    (sql,) = found.machines
    assert (sql.disk_mib, sql.used_disk_mib, len(sql.networks), sql.shared_disks) == (200 * GIB, 30 * GIB, 2, ())
    assert found.hosts[0].storage_adapters == 1
    assert skipped(found) == [("sql", REPEATED)]


def test_of_two_exports_of_a_vm_that_has_moved_the_running_one_counts():
    lines = vm("sql", "esx1", VM_UUID=SQL, Powerstate="poweredOff"), vm("sql", "esx2", VM_UUID=SQL)
    disks = [("sql", host, SQL, 100 * GIB, "True", "naa.1") for host in ("esx1", "esx2")]
    vdisk = [("VM", "Host", "VM UUID", "Capacity MiB", "Raw", "Raw LUN ID"), *disks]

    (sql,) = estate_of(rvtools(vInfo=rows(VINFO, *lines), vDisk=vdisk)).machines

    assert (sql.is_running, sql.cells["Host"], sql.shared_disks) == (True, "esx2", ())


def test_namesakes_with_one_id_in_two_vcenters_are_two_vms():
    heads = ("VM", "Powerstate", "CPUs", "Memory", "Datacenter", "Host", "VM ID")
    lines = [("dc01", "poweredOn", 2, 4096, place, f"esx-{place}", "vm-1") for place in ("Praha", "Brno")]

    assert len(estate_of(rvtools(vInfo=[heads, *lines])).machines) == 2


@pytest.mark.parametrize("heading", ["FT Role", "FTInfoRole"])
def test_the_secondary_of_a_fault_tolerance_vm_is_skipped(heading):
    heads = ("VM", "Powerstate", "CPUs", "Memory", "Host", heading, "VM UUID")
    lines = [("scada", "poweredOn", 4, 32768, "esx2", 2, APP), ("scada", "poweredOn", 4, 32768, "esx1", 1, SQL)]

    found = estate_of(workbook({"vInfo": [heads, *lines]}))

    assert [vm.host for vm in found.machines] == ["esx1"]
    assert skipped(found) == [("scada", "Fault Tolerance secondary")]


def test_live_optics_counts_a_repeated_vm_once():
    line = ["sql", True, 8, 65_536, "esx1", "vm-1"]
    heads = ["VM Name", "IsRunning", "Virtual CPU", "Provisioned Memory (MiB)", "Host", "MOB ID"]

    found = estate_of(liveoptics(VMs=[heads, line, line]))

    assert (len(found.machines), skipped(found)) == (1, [("sql", REPEATED)])


def test_azure_migrate_distinguishes_a_repeated_server_from_a_namesake():
    text = "*Server name,IP addresses,*Cores,*Memory (In MB)\n"
    text += "web,10.0.0.1,2,4096\nweb,10.0.0.1,2,4096\nweb,10.0.0.2,2,4096"

    found = estate_of(text)

    assert ([vm.address for vm in found.machines], skipped(found)) == (["10.0.0.1", "10.0.0.2"], [("web", REPEATED)])


def test_nutanix_counts_the_disks_of_a_repeated_vm_once():
    sheets = {
        "vInfo": [("VM Name", "MOID", "Power State"), *[("sql", "vm-1", "poweredOn")] * 2],
        "vCPU": [("VM Name", "MOID", "vCPUs"), *[("sql", "vm-1", 8)] * 2],
        "vMemory": [("VM Name", "MOID", "Size (MiB)"), *[("sql", "vm-1", 4096)] * 2],
        "vDisk": [("VM Name", "MOID", "Capacity (MiB)"), *[("sql", "vm-1", 100 * GIB), ("sql", "vm-1", 50 * GIB)] * 2],
    }

    assert [vm.disk_mib for vm in estate_of(workbook(sheets)).machines] == [150 * GIB]
