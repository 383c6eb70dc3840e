"""Lists in the published form of Azure Migrate, as spreadsheets of two countries save them."""

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.kinds import InventoryKind
from designer.importing.parsing.contents import Contents
from tests.support.lists import estate_of
from tests.support.workbooks import workbook

TEMPLATE = (
    "*Server name,IP addresses,*Cores,*Memory (In MB),*OS name,OS version,OS architecture,Server type,Hypervisor,"
    "CPU utilization percentage,Memory utilization percentage,Network adapters,Network In throughput,"
    "Network Out throughput,Boot type,Number of disks,Storage in use (In GB),Disk 1 size (In GB),"
    "Disk 1 read throughput (MB per second),Disk 1 write throughput (MB per second),"
    "Disk 1 read ops (operations per second),Disk 1 write ops (operations per second),Disk 2 size (In GB),"
    "Disk 2 read throughput (MB per second),Disk 2 write throughput (MB per second)"
)
HEADS = TEMPLATE.split(",")
LINES = (
    ["web", "10.0.0.1", 4, 8192, "Windows Server 2019", "", "x64", "Virtual", "VMware", 12, 50, 1, "", "", "BIOS", 2,
     "", 127, 1.5, 0.25, 10, 5, 200.5, "", 0.5],
    ["db", "", 8, 65536, "Windows Server 2016", "", "x64", "Physical", "", "", "", "", "", "", "UEFI", "", 300.125],
    ["", "", 1, 1024],
)  # fmt: skip


def written(separator: str, point: str) -> bytes:
    """What a spreadsheet writes: separators and decimal points of the country, and a mark at the beginning."""
    rows = [HEADS, *([str(cell).replace(".", point) for cell in line] for line in LINES)]
    return "\r\n".join(separator.join(row) for row in rows).encode("utf-8-sig")


@pytest.mark.parametrize("data", [written(",", "."), written(";", ","), workbook({"List": [HEADS, *LINES]})])
def test_servers_become_machines_with_their_load(data):
    """Disks of 127 and 200.5 GB need a LUN of 328 GiB and write 0.75 MB a second; half of 8192 MB is in use."""
    found, reading = read(Contents("servers.csv", data))
    design = reading.drafted(ImportOptions()).design

    assert found.kind is InventoryKind.AZURE_MIGRATE
    web, db = design.vms
    assert (web.name, web.vcpus, web.memory.startup_mib, web.memory.demand_mib) == ("web", 4, 8192, 4096)
    assert (design.luns[0].r1.size_gib, web.measured_write_mib_s) == (328, 0.75)
    assert (db.memory.startup_mib, db.memory.demand_mib) == (65_536, None)
    assert (design.luns[1].r1.size_gib, db.measured_write_mib_s) == (301, None)


def test_what_is_special_about_a_server_is_reported():
    _, reading = read(Contents("servers.csv", written(",", ".")))
    lines = reading.drafted(ImportOptions()).lines

    assert [(line.name, line.reason and str(line.reason)) for line in lines if line.subject == "vm"] == [
        ("web", None),
        ("db", "currently a physical server"),
        ("–", "no name"),
    ]


@pytest.mark.parametrize("heading", ["Boot type", "Firmware type"])
def test_the_firmware_is_read_under_either_of_its_headings(heading):
    data = f"*Server name,*Cores,*Memory (In MB),{heading}\na,2,4096,BIOS\nb,2,4096,UEFI\n"

    assert [vm.generation for vm in estate_of(data).machines] == [1, 2]
