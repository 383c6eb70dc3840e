"""The collector's output beside a design: what is equal, what differs, and what was not reported."""

import json

import pytest

from designer.base.texts import ENGLISH
from designer.importing.as_built.comparison import compare
from designer.importing.collector_file import read_collected
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.model.era import Era
from designer.model.workload import StartPriority
from tests.support.scripts import design

VM = {"Name": "VM-01", "VMId": "4f-a1", "ComputerName": "p1.example.org", "ProcessorCount": 2, "MemoryStartup": 2**32}
SCVMM = {"Name": "SCVMM VM-01 Resources", "GroupType": "VirtualMachine", "VMId": "4F-A1", "Priority": 3000}


def contents(**lists):
    return Contents("hyper-v.json", json.dumps({"Format": "geocluster/inventory/2", **lists}).encode())


def checks(**lists):
    return compare(design(1, 1, era=Era.W2019, vms=1), read_collected(contents(**lists)))


def differences(**lists):
    lines = (
        (check.subject, check.item, check.designed, check.found) for check in checks(**lists) if check.is_different
    )
    return {tuple(part if isinstance(part, str) else ENGLISH.render(part) for part in line) for line in lines}


def test_what_was_not_collected_is_neither_equal_nor_different() -> None:
    assert {(check.found, check.is_equal, check.is_different) for check in checks()} == {(None, False, False)}


def test_a_changed_setting_is_listed_with_both_values() -> None:
    found = differences(Cluster=[{"Name": "hvcluster", "CrossSiteThreshold": 7}])

    assert found == {("HVCLUSTER", "CrossSiteThreshold", "20", "7")}


def test_missing_and_unplanned_nodes_are_one_line_each() -> None:
    nodes = [{"Name": "p1", "State": "Up", "NodeWeight": 1}, {"Name": "X9"}]

    assert differences(Nodes=nodes) == {("S1", "Exists", "yes", "no"), ("X9", "Exists", "no", "yes")}


def test_a_group_is_found_by_the_id_of_its_vm() -> None:
    assert [line[2:] for line in differences(VMs=[VM], Groups=[SCVMM]) if line[1] == "Priority"] == [("Medium", "High")]


def test_the_import_finds_a_group_by_the_id_of_its_vm_and_ignores_the_other_lists() -> None:
    group = SCVMM | {"AntiAffinityClassNames": "sql"}
    volumes = [{"Name": "CSV-01", "Size": 2**40, "FileSize": 1}]
    _, reading = read(contents(VMs=[VM], Groups=[group], SharedVolumes=volumes))

    drafted = reading.drafted(ImportOptions()).design

    assert [(vm.name, vm.priority) for vm in drafted.vms] == [("VM-01", StartPriority.HIGH)]
    assert drafted.groups[0].anti_affinity == ("sql",)


def test_lists_as_windows_powershell_wraps_them_are_read() -> None:
    found = read_collected(contents(Nodes={"value": [{"Name": "P1"}], "Count": 1}, Hosts={"Name": "P1"}))

    assert [item.name for item in (*found.nodes, *found.hosts)] == ["P1", "P1"]


def test_values_of_the_wrong_type_count_as_not_reported() -> None:
    cluster = {"Name": [], "SameSubnetDelay": "soon", "CrossSiteDelay": float("nan"), "QuarantineDuration": 10**400}

    assert differences(Cluster=[cluster], Nodes=3, VMs="none") == set()


@pytest.mark.parametrize("data", [b"", b"[]", b'{"Format": 1}', b"Name,MemoryStartup\na,1"])
def test_any_other_file_is_refused_by_name(data: bytes) -> None:
    with pytest.raises(InventoryUnreadable, match=r"other\.json is not the output"):
        read_collected(Contents("other.json", data))
