"""Both forms of Live Optics workbooks, alone and as the collector packs them."""

import io
import zipfile

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents
from designer.model.era import Era
from designer.model.node import CpuVendor
from designer.model.write_load import write_load
from tests.support.workbooks import liveoptics, workbook

SERVERS = (
    "Server Name", "OS", "Manufacturer", "Model", "CPU Sockets", "CPU Cores", "CPU Description", "Memory (KiB)",
    "Peak Memory Usage (KiB)", "Local Capacity (GiB)",
)  # fmt: skip


def drafted(data: bytes, **wishes: object):
    found, reading = read(Contents("optics.xlsx", data))
    assert found.kind is InventoryKind.LIVE_OPTICS
    return reading.drafted(ImportOptions(**wishes))


@pytest.mark.every_case
def test_hosts_and_machines_of_vmware():
    """Cores are counted over all sockets, memory in KiB: 2 × 16 cores, and 268,435,456 KiB are 256 GiB."""
    draft = drafted(liveoptics())
    first, second = draft.design.nodes

    assert (first.name, first.sockets, first.cores_per_socket, first.threads_per_core) == ("esx1", 2, 16, 2)
    assert (first.memory_mib, first.nics[0].rate_mbit, first.cpu_vendor) == (262_144, 25_000, CpuVendor.INTEL)
    assert second.cpu_vendor is CpuVendor.AMD
    (vm,) = draft.design.vms
    assert (vm.name, vm.vcpus, vm.memory.startup_mib, vm.memory.demand_mib) == ("sql", 8, 65_536, 20_000)
    assert draft.design.luns[0].r1.size_gib == 100
    assert {line.name: str(line.reason) for line in draft.skipped} == {"old": "powered off", "gold": "template"}
    assert draft.origin.made == "2026/09/07"


def general() -> bytes:
    return workbook(
        {
            "Servers": [
                SERVERS,
                ["hv1", "Microsoft Windows Server 2016", "HPE", "DL380", 2, 20, "Xeon", 134_217_728, "", 500],
                ["hv2", "Microsoft Windows Server 2016", "HPE", "DL380", 2, 20, "Xeon", 134_217_728, "", 500],
                ["box", "Microsoft Windows Server 2012 R2", "Dell", "T440", 1, 4, "", 16_777_216, 8_388_608, 931.5],
                ["app", "Ubuntu", "Microsoft Corporation", "Virtual Machine", 1, 4, "", 8_388_608, "", 127],
            ],
            "Server Disks": [["Server Name", "Device Name", "Capacity (GiB)"]],
        }
    )  # fmt: skip


def test_servers_are_hosts_or_machines_by_their_hardware():
    draft = drafted(general())

    assert [node.name for node in draft.design.nodes] == ["hv1", "hv2", "box"]
    assert draft.design.nodes[0].os is Era.W2016
    assert [vm.name for vm in draft.design.vms] == ["app"]


def test_a_person_says_which_servers_are_to_become_machines():
    """931.5 GiB need a LUN of 932 GiB."""
    design = drafted(general(), guests=("b*",)).design

    assert [node.name for node in design.nodes] == ["hv1", "hv2"]
    assert [(vm.name, vm.vcpus, vm.memory.startup_mib) for vm in design.vms] == [("app", 4, 8192), ("box", 4, 16_384)]
    assert design.luns[1].r1.size_gib == 932


def test_the_archive_of_the_collector_is_opened():
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("readme.txt", "…")
        archive.writestr("LiveOptics_4711_AIR.xlsx", workbook({"Other": [["a"]]}))
        archive.writestr("LiveOptics_4711_VMWARE.xlsx", liveoptics())

    assert drafted(file.getvalue()).design.vms[0].name == "sql"


@pytest.mark.parametrize(("second", "peak"), [(70, 60 + 70), (None, 5 * 40)])
def test_the_hosts_limit_the_peak_if_all_were_measured(second, peak):
    sheets = {
        "ESX Hosts": [("Host Name", "CPU Sockets"), ("a", 2), ("b", 2)],
        "ESX Performance": [("Host", "Peak Throughput MB/s"), ("a", 60), ("b", second)],
        "VMs": [("MOB ID", "VM Name", "Host"), ("vm-1", "db", "a"), ("vm-2", "web", "b")],
        "VM Performance": [("VM Name", "Peak Write MB/s", "Avg Write MB/s"), ("db", 120, 30), ("web", 120, 10)],
    }

    assert write_load(drafted(workbook(sheets)).design).whole.peak_mib_s == peak


def test_measured_writes_go_to_the_vm_with_that_id():
    vms = [("MOB ID", "VM Name", "Virtual CPU"), ("vm-1", "db", 2), ("vm-2", "db", 2), ("vm-3", "web", 2)]
    rates = [("VM Name", "MOB ID", "Peak Write MB/s", "Avg Write MB/s"), ("db", "vm-2", 80, 0), ("db", "vm-1", 120, 30)]
    vms = drafted(workbook({"Details": [], "VMs": vms, "VM Performance": rates})).design.vms

    assert [(vm.measured_write_mib_s, vm.measured_peak_mib_s) for vm in vms] == [(30, 120), (None, 80), (None, None)]
