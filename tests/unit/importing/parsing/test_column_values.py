"""A column is judged by its values as well as its heading."""

import pytest

from tests.support.lists import estate_of
from tests.support.workbooks import workbook

VMS = [("VM Name", "Host", "vCPUs", "RAM GB", "State"), ("app", "hv-a", 4, 16, "on"), ("db", "hv-b", 8, 64, "off")]


def two_vms(headings, first, second):
    return f"Server name,vCPU,RAM GB,{headings}\napp,4,16,{first}\ndb,8,64,{second}"


@pytest.mark.parametrize(
    ("headings", "disks"),
    [
        (("DEVICE ADDRESS", "DEVICE IN GB"), [("scsi.0", 80), ("scsi.0", 120), ("scsi.1", 900)]),
        (("Device",), [("80 GB",), ("120 GB",), ("900 GB",)]),
        (("Device", "Size GB"), [("scsi.0", 80), ("scsi.0", 120), ("scsi.1", 900)]),
        (("Device", "Size GB"), [("sda", 80), ("sda", 120), ("sdb", 900)]),
        (("Device", "Data GB"), [(2000, 80), (2000, 120), (2001, 900)]),
        (("Location", "Size GB"), [(r"D:\a", 80), (r"D:\b", 120), ("[ds1] db.vmdk", 900)]),
    ],
)
def test_a_sheet_of_disks_adds_disks_and_no_vms(headings, disks):
    rows = [(name, *cells) for name, cells in zip(("app", "db", "db"), disks, strict=True)]

    found = estate_of(workbook({"VMs": VMS, "Disks": [("VM NAME", *headings), *rows]})).machines

    assert [(vm.name, vm.host, vm.disk_mib / 1024) for vm in found] == [("app", "hv-a", 80), ("db", "hv-b", 1020)]


def test_a_disk_without_a_vm_is_listed_as_skipped():
    found = estate_of(
        workbook({"VMs": VMS, "Disks": [("VM", "Bus", "Disk GB"), ("db", "scsi", 80), ("-", "scsi", 50)]})
    )

    assert [vm.name for vm in found.machines] == ["app", "db"]
    assert [str(row.reason) for row in found.skipped] == ["no name"]


def test_equal_disks_on_two_devices_add_up():
    (vm,) = estate_of("Name,vCPU,Device,Disk GB\ndb,4,sda,100\ndb,4,sdb,100").machines
    assert vm.disk_mib == 200 * 1024


@pytest.mark.parametrize(
    ("column", "place"),
    [
        (("Host (GB)", 512, 768), ""),
        (("Cluster", "yes", "no"), ""),
        (("DC", "no", "no"), ""),
        (("VM", "yes", "yes"), ""),
        (("Node", 1, 2), "1"),
        (("Device", "hv-a", "hv-b"), "hv-a"),
        (("Site", "sdc", "sdc"), "sdc"),
        (("Site", "NO", "SE"), "NO"),
    ],
)
def test_only_names_are_read_as_a_vm_or_its_place(column, place):
    vm = estate_of(two_vms(*column)).machines[0]
    assert (vm.name, vm.host + vm.cluster + vm.datacenter) == ("app", place)


@pytest.mark.parametrize(
    "column",
    [
        ("Power Stats", "ON", "OFF"),
        ("On/Off", "on", "off"),
        ("Instance state", "Running", "Stopped (deallocated)"),
        ("Stav serveru", "zapnutý", "vypnutý"),
        ("IsRunning", "True", "False"),
        ("Estado", "poweredOn", "poweredOff"),
        ("Status,Power", "OK,On", "OK,Off"),
        ("State,Current status", "Texas,Up", "Ohio,Down"),
        ("State,Firewall", "Running,Off", "Off,On"),
    ],
)
def test_the_power_state_is_found_by_its_values(column):
    found = estate_of(two_vms(*column))

    assert [vm.is_running for vm in found.machines] == [True, False]
    assert not found.open_questions


@pytest.mark.parametrize(
    ("column", "questions"),
    [(("Backup status", "On", "Off"), 0), (("Power saving", "On", "Off"), 1), (("Powered off", "yes", "no"), 1)],
)
def test_the_state_of_something_else_leaves_no_vm_out(column, questions):
    found = estate_of(two_vms(*column))

    assert all(vm.is_running for vm in found.machines)
    assert len(found.open_questions) == questions


def test_on_and_off_under_an_unknown_heading_are_asked_about():
    text = two_vms("Estado", "ON", "OFF")
    (question,) = estate_of(text).open_questions

    for answer, is_running in zip(question.answers, (True, False), strict=True):
        answered = estate_of(text, answer.choices)
        assert answered.machines[1].is_running is is_running
        assert not answered.open_questions


def test_a_state_counts_after_a_sheet_of_disks():
    found = estate_of(workbook({"Disks": [("VM", "Disk GB"), ("app", 80), ("db", 120)], "VMs": VMS}))
    assert [vm.is_running for vm in found.machines] == [True, False]


def test_a_state_counts_in_the_azure_migrate_template():
    found = estate_of("*Server name,*Cores,*Memory (In MB),Power Status\napp,4,16384,ON\ndb,8,65536,OFF")
    assert [vm.is_running for vm in found.machines] == [True, False]
