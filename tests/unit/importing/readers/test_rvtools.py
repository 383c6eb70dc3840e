"""RVTools workbooks of several versions become the same estate."""

import io
import zipfile

import pytest

from designer.importing import formats
from designer.importing.draft import ImportOptions
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents
from designer.importing.readers.rvtools import read, recognises
from designer.model.node import CpuVendor
from designer.model.workload import StartPriority
from tests.support.workbooks import VHOST, VINFO, host, rows, rvtools, vm, workbook


def estate(**sheets):
    contents = Contents("export.xlsx", rvtools(**sheets))
    assert recognises(contents)
    return read(contents)


def test_machines_and_hosts_with_their_sizes():
    found = estate()

    assert [machine.name for machine in found.machines] == ["sql-01", "web-01", "web-02", "old-01"]
    sql = found.machines[0]
    assert (sql.processors, sql.memory_mib, sql.active_mib, sql.disk_mib) == (8, 32_768, None, 61_440)
    assert found.machines[2].priority is StartPriority.HIGH
    assert [machine.is_running for machine in found.machines] == [True, True, True, False]
    assert [(skipped.name, str(skipped.reason)) for skipped in found.skipped] == [("golden", "template")]
    first = found.hosts[0]
    assert (first.sockets, first.cores_per_socket, first.threads_per_core) == (2, 16, 2)
    assert (first.memory_mib, first.processor_maker, first.datacenter) == (262_144, CpuVendor.INTEL, "Praha")


def test_the_dialect_with_the_sheet_before_every_head():
    data = workbook(
        {
            "tabvInfo": [
                [
                    "vInfoVMName",
                    "vInfoPowerstate",
                    "vInfoTemplate",
                    "vInfoCPUs",
                    "vInfoMemory",
                    "vInfoProvisioned",
                    "vInfoHost",
                ],
                ["a", "poweredOn", "False", 4, 4096, 20480, "h1"],
            ],
            "tabvHost": [
                ["vHostName", "vHostDatacenter", "vHostNumCPU", "vHostCoresPerCPU", "vHostMemorySize"],
                ["h1", "One", 2, 8, 131072],
            ],
        }
    )

    found = read(Contents("old.xlsx", data))

    assert [(machine.name, machine.host, machine.memory_mib, machine.disk_mib) for machine in found.machines] == [
        ("a", "h1", 4096, 20480)
    ]
    assert [(host.name, host.datacenter, host.sockets, host.memory_mib) for host in found.hosts] == [
        ("h1", "One", 2, 131072)
    ]


def test_memory_of_hosts_in_kib_is_recognized_by_its_magnitude():
    """256 GiB are 262,144 MiB and 268,435,456 KiB; a host of 268 million MiB does not exist."""
    found = estate(
        vHost=rows(VHOST, host("h1", "One", **{"# Memory": 268_435_456}), host("h2", "One", **{"# Memory": 8_388_608}))
    )

    assert [host.memory_mib for host in found.hosts] == [262_144, 8192]


def test_disks_adapters_and_arrays_come_from_their_own_sheets():
    found = estate(
        vInfo=rows(VINFO, vm("a", "h1", Total_disk_capacity_MiB="")),
        vDisk=[
            ["VM", "Capacity MiB", "Raw", "Shared Bus", "Host"],
            ["a", 40_960, "False", "noSharing", "h1"],
            ["a", 10_240, "False", "physicalSharing", "h1"],
            ["a", 1, "False", "noSharing", "h2"],
        ],
        vNIC=[["Host", "Network Device", "Speed"], ["h1", "vmnic0", 1000], ["h1", "vmnic1", 25_000]],
        vHBA=[["Host", "Device", "Type"], ["h1", "vmhba0", "Block"], ["h1", "vmhba1", "Fibre Channel"]],
        vHost=rows(VHOST, host("h1", "One")),
        vMultiPath=[
            ["Host", "Vendor", "Model", "Serial #"],
            ["h1", "DGC", "VRAID", "FCN1"],
            ["h2", "DGC", "VRAID", "FCN1"],
        ],
        vMetaData=[["RVTools version", "xlsx creation datetime", "Server"], ["4.4.3", "2024-05-02 10:11:12", "vc01"]],
    )

    assert found.machines[0].disk_mib == 51_200
    assert [str(note) for note in found.machines[0].notes] == ["shares a disk with other VMs"]
    assert (found.hosts[0].adapter_mbit, found.hosts[0].storage_adapters) == (25_000, 1)
    assert [one.name for one in found.storage] == ["DGC VRAID"]
    assert (found.origin.version, found.origin.made, found.origin.server) == ("4.4.3", "2024-05-02", "vc01")


@pytest.mark.parametrize("name", ["VM", "vInfoVMName"])
def test_only_the_sheet_of_machines_is_needed(name):
    found = read(Contents("small.xlsx", workbook({"vInfo": [[name], ["a"], ["b"]]})))

    assert [machine.name for machine in found.machines] == ["a", "b"]
    assert found.hosts == ()


def as_text(sheet, separator=","):
    return "\r\n".join(separator.join(f'"{cell}"' for cell in line) for line in sheet).encode("utf-8-sig")


INFO = rows(VINFO, vm("a", "h1", Memory="16,384"), vm("gold", "h1", Template="True"), vm("b", "h2"))


def test_a_single_sheet_exported_as_text_is_read():
    contents = Contents("RVTools_tabvInfo.csv", as_text(INFO, ";"))

    assert recognises(contents)
    assert [(machine.name, machine.memory_mib, machine.host) for machine in read(contents).machines] == [
        ("a", 16_384, "h1"),
        ("b", 8192, "h2"),
    ]


def test_all_sheets_exported_as_text_are_read_from_their_archive():
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("export/RVTools_tabvInfo.csv", as_text(INFO))
        archive.writestr("export/RVTools_tabvHost.csv", as_text(rows(VHOST, host("h1", "One"), host("h2", "Two"))))

    found, reading = formats.read(Contents("export.zip", file.getvalue()))

    assert found.kind is InventoryKind.RVTOOLS
    assert [site.name for site in reading.drafted(ImportOptions()).design.sites] == ["One", "Two"]


def test_machines_that_are_none_are_left_out_with_the_reason():
    """vSphere runs agents of its own; a VM whose files are gone stays listed."""
    lines = [
        ["vCLS-4c4c4544", "connected", "False"],
        ["vCLS (3)", "connected", "False"],
        ["lost", "orphaned", "False"],
        ["twin", "connected", "True"],
        ["vclsql", "connected", "False"],
    ]
    found = read(Contents("x", workbook({"vInfo": [["VM", "Connection state", "SRM Placeholder"], *lines]})))

    assert [machine.name for machine in found.machines] == ["vclsql"]
    assert [str(one.reason) for one in found.skipped] == [
        "vSphere system VM (vCLS)",
        "vSphere system VM (vCLS)",
        "orphaned or inaccessible",
        "Site Recovery Manager placeholder",
    ]


def test_rules_that_keep_machines_apart_are_kept():
    rules = {"Cluster rule(s)": "Affinity, Anti Affinity", "Cluster rule name(s)": "near, dc-apart"}
    machines = (vm("dc1", "h1", **rules), vm("dc2", "h2", **rules), vm("x", "h1"))
    contents = Contents("x", rvtools(vInfo=rows(VINFO, *machines)))

    def apart(**wishes):
        groups = formats.read(contents)[1].drafted(ImportOptions(**wishes)).design.groups
        return [group.anti_affinity for group in groups]

    assert apart() == [("dc-apart",), ("dc-apart",), ()]
    assert apart(pseudonyms=True) == [("apart-1",), ("apart-1",), ()]
