"""Disks and adapters, read from an export that has all of RVTools' headings."""

import pytest

from designer.importing import formats
from designer.importing.draft import ImportOptions
from designer.importing.parsing.contents import Contents
from designer.model.era import Era
from designer.model.switch import NetworkLayout
from designer.model.workload import disk_sharers
from designer.planning.network.layouts import with_network
from designer.runbook.dialect import dialect_of
from designer.runbook.provisioning.vm_adapters import adapter_steps
from tests.support.designs import changed_all
from tests.support.lists import estate_of
from tests.support.rvtools_export import Adapter, Disk, Vm, export
from tests.support.workbooks import workbook


def imported(*vms: Vm):
    return formats.read(Contents("a.xlsx", export(*vms)))[1].drafted(ImportOptions(switched_off=True)).design


@pytest.mark.every_case
def test_two_shared_disks_with_one_drive_letter_are_two_disks():
    small, large = Disk("a/data.vmdk", 500, "E:\\", is_shared=True), Disk("b/data.vmdk", 4000, "E:\\", is_shared=True)

    design = imported(
        Vm(1, "a1", disks=[small]), Vm(2, "a2", disks=[small]), Vm(3, "b1", disks=[large]), Vm(4, "b2", disks=[large])
    )

    assert sum(vm.disk_gib for vm in design.vms) == 4 * 100 + 500 + 4000
    assert [[vm.name for vm, _ in users] for users in disk_sharers(design.vms).values()] == [["a1", "a2"], ["b1", "b2"]]


def test_a_shared_disk_that_only_the_active_node_has_mounted_is_one_disk():
    mounted, reserved = (Disk("a/data.vmdk", 4000, letter, is_shared=True) for letter in ("E:\\", ""))

    design = imported(Vm(1, "active", disks=[mounted]), Vm(2, "passive", disks=[reserved]))

    assert sum(vm.disk_gib for vm in design.vms) == 2 * 100 + 4000


def test_two_vms_of_one_name_on_one_host_keep_their_own_devices():
    shared = Disk("a/data.vmdk", 500, is_shared=True)

    design = imported(Vm(1, "sql", disks=[shared]), Vm(2, "sql", system_gib=60, adapters=[Adapter("DMZ")]))

    assert [(vm.disk_gib, vm.networks) for vm in design.vms] == [(600, "Servers=20"), (60, "DMZ=50")]


@pytest.mark.parametrize(
    ("is_on", "second", "disconnected"),
    [
        (True, Adapter("DMZ", is_connected=False), "2"),
        (True, Adapter("DMZ", starts_connected=False), ""),
        (False, Adapter("DMZ"), ""),
        (False, Adapter("DMZ", starts_connected=False), "2"),
    ],
)
def test_an_adapter_is_disconnected_if_it_is_so_while_the_vm_runs(is_on, second, disconnected):
    (vm,) = imported(Vm(1, "app", is_on=is_on, adapters=[Adapter(), second])).vms

    assert vm.disconnected_adapters == disconnected


def test_the_runbook_gives_a_disconnected_adapter_its_vlan_and_does_not_connect_it():
    design = imported(Vm(1, "app"), Vm(2, "clone", adapters=[Adapter("DMZ", is_connected=False)]))
    design = with_network(changed_all(design, "nodes", os=Era.W2025), NetworkLayout.CONVERGED)

    (step,) = adapter_steps(design, dialect_of(design), design.vms, design)

    lines = [line for command in step.commands for line in command.text.splitlines() if "'clone'" in line]
    assert "-VlanId 50" in lines[-2]
    assert lines[-1].endswith("| Disconnect-VMNetworkAdapter")
    assert not any("| Connect-VMNetworkAdapter" in line for line in lines)


def test_the_internal_names_of_the_columns_are_read_too():
    info = ("VMName", "UUID", "Network1", "ClusterRule", "ClusterRuleName")
    disk = ("VMName", "DiskPath", "CapacityMiB", "ControllerSharedBus", "Path")
    sheets = {
        "vInfo": [[f"vInfo{name}" for name in info], ["db", "5001", "Servers", "Anti Affinity", "apart"]],
        "vDisk": [[f"vDisk{name}" for name in disk], ["db", "E:\\", 2048, "physicalSharing", "[ds1] data.vmdk"]],
        "vMemory": [["vMemoryVMName", "vMemoryHostMemoryUsage"], ["db", 300]],
    }

    (vm,) = estate_of(workbook(sheets)).machines

    assert (vm.key, vm.networks, vm.apart, vm.active_mib) == ("5001", (("Servers", None),), ("apart",), 300)
    assert vm.shared_disks == (("[ds1] data.vmdk", 2048),)
