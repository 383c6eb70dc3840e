"""What each format measures, and what the VMs keep of it."""

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from tests.support.workbooks import workbook

_VINFO = [
    ("VM", "Powerstate", "CPUs", "Memory", "Active Memory", "Total disk capacity MiB", "In Use MiB", "Host"),
    ("db", "poweredOn", 12, 32_768, 327, 102_400, 51_200, "esx1"),
    ("web", "poweredOn", 4, 8192, 80, 102_400, 110_592, "esx1"),
    ("old", "poweredOff", 16, 8192, 0, 102_400, 1024, "esx1"),
]
_VHOST = [("Host", "Speed", "# CPU", "Cores per CPU", "CPU usage %"), ("esx1", 2000, 2, 8, 50)]
_VCPU = [("VM", "CPUs", "Max", "Overall", "Host"), ("db", 12, 24_000, 15_000, "esx1")]


def drafted(data):
    return read(Contents("export", data))[1].drafted(ImportOptions())


def _vms(sheets):
    return drafted(workbook(sheets)).design.vms


@pytest.mark.parametrize(
    ("sheets", "millicores"),
    [
        ({}, [None, None]),
        ({"vCPU": _VCPU}, [7500, None]),
        ({"vHost": _VHOST}, [6000, 2000]),
        ({"vCPU": _VCPU, "vHost": _VHOST}, [7500, 500]),
        ({"vHost": [_VHOST[0], ("esx1", 2000, 2, 64, "50 %")]}, [12_000, 4000]),
    ],
)
def test_cpu_use_is_the_vms_own_or_its_share_of_the_host(sheets, millicores):
    assert [vm.measured_millicores for vm in _vms({"vInfo": _VINFO, **sheets})] == millicores


def test_used_space_is_the_guests_or_else_the_datastores_up_to_the_disk_size():
    partitions = [("VM", "Consumed MiB", "Host"), ("db", 10_240, "esx1"), ("db", 20_480, "esx1")]

    assert [vm.used_disk_gib for vm in _vms({"vInfo": _VINFO, "vPartition": partitions})] == [30, 100]


def test_memory_demand_is_the_consumed_memory_up_to_the_vms_size():
    memory = [("VM", "Consumed", "Active", "Host"), ("db", 30_720, 327, "esx1"), ("web", 8260, 80, "esx1")]

    assert [vm.memory.demand_mib for vm in _vms({"vInfo": _VINFO, "vMemory": memory})] == [30_720, 8192]


@pytest.mark.parametrize(
    ("cells", "kib_s"),
    [
        ((400, 0, 25, 0, 0), 400),
        ((1939, 0, 25, 0, 1), 1939),
        ((400, 75, 25, 0, 0), 100),
        ((10_340, 10, 90, 10, 0), 100),  # 10,240 of them are known to be reads
        ((5200, 90, 10, 0, 5), 5120),
        ((8, 0, 0, 0, 0), 8),
        ((0, 0, 0, 0, 0), 0),
        ((0, 0, 25, 0, 0), None),
        ((None, 0, 25, 0, 0), None),
        ((400, 0, 25, 0, 0.25), 256),
    ],
)
def test_truncated_writes_are_recovered_or_unknown(cells, kib_s):
    heads = ("Average KB/sec", "Avg Read IOPS", "Avg Write IOPS", "Avg Read MB/s", "Avg Write MB/s")
    rates = [("VM Name", "Peak Write MB/s", *heads), ("db", 0, *cells)]

    (vm,) = _vms({"Details": [], "VMs": [("MOB ID", "VM Name"), ("vm-1", "db")], "VM Performance": rates})

    assert vm.measured_write_mib_s == pytest.approx(kib_s and kib_s / 1024, abs=1e-5)
    assert vm.measured_peak_mib_s is None


def test_live_optics_gives_cpu_use_and_used_space():
    heads = ("MOB ID", "VM Name", "Virtual CPU", "Host", "Guest VM Disk Used (MiB)", "Virtual Disk Used (MiB)")
    sheets = {
        "ESX Hosts": [("Host Name", "CPU Sockets", "CPU Cores", "CPU Clock Speed (GHz)"), ("esx", 2, 16, 2)],
        "ESX Performance": [("Host", "Average CPU %"), ("esx", 25)],
        "VMs": [heads, (1, "db", 4, "esx", 2048, 4096), (2, "web", 4, "esx", 0, 4096), (3, "app", 4, "esx")],
        "VM Performance": [("VM Name", "Average vCPU %", "Average vCPU (GHz)"), ("db", 50, 4), ("web", 0, 0.04)],
    }

    assert [(vm.measured_millicores, vm.used_disk_gib) for vm in _vms(sheets)] == [(2000, 2), (20, 4), (1980, None)]


def test_nutanix_gives_cpu_use_and_used_space():
    sheets = {
        "vInfo": [("VM Name", "MOID"), ("db", "vm-1")],
        "vCPU": [("VM Name", "MOID", "vCPUs", "Average %"), ("db", "vm-1", 4, 12.5)],
        "vMemory": [("VM Name", "MOID", "Size (MiB)"), ("db", "vm-1", 8192)],
        "vPartition": [("VM Name", "MOID", "Consumed (MiB)"), ("db", "vm-1", 3072)],
    }

    assert [(vm.measured_millicores, vm.used_disk_gib) for vm in _vms(sheets)] == [(500, 3)]


@pytest.mark.parametrize(("allocated", "disk_gib", "warnings"), [("1024000", 1000, 0), ("", 200, 1)])
def test_azure_migrate_takes_the_allocated_storage_or_warns(allocated, disk_gib, warnings):
    heads = "*Server name,*Cores,*Memory (In MB),CPU utilization percentage,Storage in use (In MB)"
    draft = drafted(f"{heads},*Storage allocated (In MB)\nfiles,4,16384,30,204800,{allocated}\n".encode())

    (vm,) = draft.design.vms
    assert (vm.disk_gib, vm.used_disk_gib, vm.measured_millicores) == (disk_gib, 200, 1200)
    assert len(draft.warnings) == warnings


@pytest.mark.parametrize(("heading", "used_gib"), [("UsedSpaceGB", 40), ("Used space (%)", None)])
def test_a_list_gives_used_space_but_not_as_a_share(heading, used_gib):
    (vm,) = drafted(f"Name,MemoryGB,ProvisionedSpaceGB,{heading}\ndb,8,100,40\n".encode()).design.vms

    assert (vm.disk_gib, vm.used_disk_gib) == (100, used_gib)


@pytest.mark.parametrize(("name", "memory_gib"), [("prod-ser...", 132), ("prod-ser…", 132), ("prod-server", 36)])
def test_equal_rows_are_separate_vms_if_their_names_are_cut_off(name, memory_gib):
    text = "Name,Num CPUs,MemoryGB\n" + f"{name},8,32\n" * 4 + "dc01,2,4\n"

    assert sum(vm.memory.startup_mib for vm in drafted(text.encode()).design.vms) == memory_gib * 1024
