"""Firmware, networks, shared disks and guests: from an inventory to the findings, the switches and the runbook."""

from functools import cache
from zipfile import ZipFile

import pytest
from pydantic import ValidationError

from designer.editing.requirements.inheritance import as_new_variant
from designer.importing import formats
from designer.importing.draft import ImportOptions
from designer.importing.parsing.contents import Contents
from designer.model.era import Era
from designer.model.reference.guests import is_unsupported_guest
from designer.model.switch import NetworkLayout
from designer.persistence.files import load
from designer.planning.network.cables import CableUse
from designer.planning.network.layouts import with_network
from designer.planning.network.switch_ports import switch_ports
from designer.runbook.dialect import Dialect
from designer.runbook.provisioning.vms import vm_row, vm_steps
from tests.support.commands import in_process
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.networked import with_two_vms
from tests.support.workbooks import workbook

GIB = 1024


def export(first_state="poweredOn", shop_vlan=30):
    return workbook(
        {
            "vInfo": [
                ["VM", "Powerstate", "CPUs", "Memory", "Host", "Firmware", "Network #1", "Network #2", "OS"],
                ["db1", first_state, 2, 4096, "h1", "efi", "Office", "Private", "Windows Server 2019"],
                ["db2", "poweredOn", 2, 4096, "h1", "bios", "Office", "Private", "Windows Server 2019"],
                ["old", "poweredOn", 2, 4096, "h1", "bios", "Shop, east", "", "Windows XP"],
            ],
            "vDisk": [
                ["VM", "Host", "Capacity MiB", "Raw", "Sharing mode", "Path"],
                *([name, "h1", 50 * GIB, False, "sharingNone", f"{name}.vmdk"] for name in ("db1", "db2", "old")),
                *([name, "h1", 700 * GIB, True, "sharingMultiWriter", "ledger.vmdk"] for name in ("db1", "db2")),
            ],
            "vPort": [
                ["Host", "Port Group", "VLAN"],
                ["h2", "Office", 11],
                ["h1", "Office", 10],
                ["h1", "Private", 4095],
            ],
            "dvPort": [["Port", "VLAN"], ["Shop, east", shop_vlan]],
        }
    )


@cache
def imported(first_state="poweredOn", **options):
    design = formats.read(Contents("a.xlsx", export(first_state)))[1].drafted(ImportOptions(**options)).design
    return with_network(changed_all(design, "nodes", os=Era.W2025), NetworkLayout.CONVERGED)


def test_each_vm_keeps_its_firmware_and_networks():
    assert [(vm.generation, vm.networks) for vm in imported().vms] == [
        (2, "Office=10, Private"),
        (1, "Office=10, Private"),
        (1, "Shop east=30"),
    ]


@pytest.mark.parametrize(
    ("name", "text", "networks"),
    [
        ("a.csv", 'Name,RAM GB,Firmware,Network,VLAN\nweb,4,BIOS,"DMZ, Backup",50', "DMZ=50, Backup"),
        ("a.csv", "Name,RAM GB,Generation,Network\nweb,4,Gen 1,10 GbE", ""),
        (
            "a.json",
            '[{"Name":"web","ProcessorCount":2,"Generation":1,"VlanId":7,"VlanIds":"7, 8"}]',
            "VLAN 7=7, VLAN 8=8",
        ),
    ],
)
def test_lists_and_hyper_v_give_generation_and_networks(name, text, networks):
    (vm,) = formats.read(Contents(name, text.encode()))[1].drafted(ImportOptions()).design.vms
    assert (vm.generation, vm.networks) == (1, networks)


def test_a_shared_disk_counts_with_the_first_vm_that_is_taken():
    assert [vm.disk_gib for vm in imported().vms] == [750, 50, 50]
    assert [vm.disk_gib for vm in imported("poweredOff").vms] == [750, 50]


def test_pseudonyms_cover_networks_and_disks():
    stored = imported(pseudonyms=True).model_dump_json()
    assert "NETWORK-1=10" in stored
    assert not any(name in stored for name in ("Office", "Private", "Shop", "ledger"))


def test_the_trunks_carry_the_vlans_of_the_vms_and_the_hosts_give_way():
    for use in (CableUse.HOST, CableUse.PEER, CableUse.ROUTE, CableUse.UPLINK):
        trunk = next(ports.needs for ports in switch_ports(imported()) if ports.needs.use is use)
        assert {10, 30, 110} <= set(trunk.vlans)
    assert not found(imported(), "NE30")
    assert found(changed(imported(), "networks", "net-migration", vlan=30), "NE30")


def test_a_new_variant_keeps_its_own_networks_off_the_vlans_of_the_vms():
    first = changed_all(with_two_vms("activecluster", "converged"), "vms", networks="Office=40")
    second = as_new_variant(with_two_vms("storage-replica", "converged"), [first.evolve(id="first")])
    assert (second.vms[0].networks, second.network("net-replication").vlan) == ("Office=40", 140)


def test_the_runbook_creates_each_generation_and_the_shared_disk_once():
    design = imported()
    rows = [vm_row(design, vm, {}) for vm in design.vms]
    assert [(row["Generation"], row["Size"]) for row in rows] == [("2", "50GB"), ("1", "50GB"), ("1", "50GB")]
    points = [str(point) for step in vm_steps(design, Dialect.W2016) for point in step.points]
    assert sum("ledger.vmdk (700" in point for point in points) == 1


@pytest.mark.parametrize(
    ("rule", "names"), [("CL40", "db1 db2"), ("CL41", "db1 db2"), ("CL42", "old"), ("NE29", "db1 db2")]
)
def test_what_needs_attention(rule, names):
    (finding,) = found(imported(), rule)
    assert [imported().name_of(key) for key in finding.subjects] == names.split()
    assert not found(changed_all(with_two_vms("activecluster", "converged"), "nodes", os=Era.W2016), rule)


def test_a_vlan_entered_at_one_vm_holds_for_the_network():
    assert not found(changed(imported(), "vms", "vm-01", networks="Private=7"), "NE29")


def test_a_shared_disk_that_no_vm_counts_is_reported():
    (finding,) = found(changed(imported(), "vms", "vm-01", shared_disks=""), "CL40")
    assert "ledger.vmdk is missing" in str(finding.message)
    assert "Enter the size of ledger.vmdk" in str(finding.remedy)


def test_uefi_needs_a_guest_and_hosts_with_generation_2():
    assert not found(imported(), "CL43")
    assert found(changed_all(imported(), "nodes", os=Era.W2012), "CL43")
    assert found(changed_all(imported(), "vms", guest_os="Windows Server 2008 R2"), "CL43")


@pytest.mark.parametrize(
    ("guest", "host", "is_unsupported"),
    [
        ("W2K3", Era.W2016, True),
        ("Windows Server 2003", Era.W2012R2, False),
        ("Windows Server 2008 R2", Era.W2025, False),
        ("Windows Server 2025", Era.W2019, True),
        ("Windows Server 2025", Era.W2022, False),
        ("Windows 11", Era.W2016, True),
        ("Other (32-bit)", Era.W2025, False),
    ],
)
def test_microsofts_list_of_guests(guest, host, is_unsupported):
    assert is_unsupported_guest(guest, host) is is_unsupported


@pytest.mark.parametrize("text", ["A=4095", "A=x", "=5", "A=-1"])
def test_a_wrong_list_of_networks_is_refused(text):
    with pytest.raises(ValidationError):
        imported().vms[0].evolve(networks=text)


@pytest.mark.slow
def test_import_and_update(tmp_path):
    inventory, file = tmp_path / "a.xlsx", tmp_path / "a.geocluster"
    inventory.write_bytes(export())
    in_process("import", inventory, "-o", file, "--nodes", "2+2,3+0", "--network", "converged")
    assert load(file).estate.disk_gib == 3 * 50 + 700
    assert not any(found(design, "NE30") for design in load(file).designs)

    in_process("report", file, "-o", tmp_path / "a.docx", "--design", "two-plus-two")
    with ZipFile(tmp_path / "a.docx") as document:
        text = document.read("word/document.xml").decode()
    assert all(
        part in text for part in ("be converted when they move", "shared disk is attached", "does not list Windows")
    )

    inventory.write_bytes(export("poweredOff", shop_vlan=77))
    in_process("update", file, "-o", file, "--inventory", inventory)
    assert {tuple(vm.disk_gib for vm in design.vms) for design in load(file).designs} == {(750, 50, 50)}

    in_process("update", file, "-o", file, "--inventory", inventory, "--exclude-vm", "db1")
    for database, old in (design.vms for design in load(file).designs):
        assert (database.disk_gib, database.shared_disks, old.networks) == (750, "ledger.vmdk=700", "Shop east=77")
