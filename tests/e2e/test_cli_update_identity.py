"""``geocluster update``: a VM keeps its settings when it is powered off, renamed or listed in another order."""

import json
from copy import replace
from pathlib import Path

import pytest

from designer.editing.commands.elements import renamed
from designer.editing.requirements.update import without_deleted_ids
from designer.editing.support.lookups import with_element
from designer.editing.support.removal import without
from designer.model.workload import StartPriority
from designer.persistence.files import load, save
from tests.support.commands import in_process
from tests.support.rvtools_export import Adapter, Disk, Vm, export

pytestmark = pytest.mark.every_case

FILE, LIST = Path("client.geocluster"), Path("vms")
DB, WEB = Vm(1, "erp-db", memory_gib=64), Vm(2, "web")
LIVE, TEST = Vm(3, "sql01", memory_gib=128), Vm(4, "sql01", cluster="Test")


@pytest.fixture(autouse=True)
def _in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def imported(content: bytes) -> None:
    """Import two variants, and give the first VM a setting that no inventory changes."""
    LIST.write_bytes(content)
    assert in_process("import", LIST, "-o", FILE, "--nodes", "2+2,2+0").returncode == 0
    edit(lambda design: with_element(design, design.vm("vm-01").evolve(priority=StartPriority.HIGH)))


def edit(change) -> None:
    project = load(FILE)
    save(without_deleted_ids(project.evolve(designs=tuple(map(change, project.designs)))), FILE)


def update(content: bytes, *options: str) -> list[tuple[str, str, str]]:
    LIST.write_bytes(content)
    done = in_process("update", FILE, "-o", FILE, "--inventory", LIST, "--json", *options)
    assert done.returncode == 0, done.stderr
    answer = json.loads(done.stdout)
    return [(kind, vm["name"], vm["text"]) for kind in ("added", "removed", "changed") for vm in answer[kind]]


def marked() -> list[tuple[str, int]]:
    """Return the name and the GiB of memory of the VMs with that setting, which all variants must agree on."""
    first, second = (
        [(vm.name, vm.memory.startup_mib // 1024) for vm in design.vms if vm.priority is StartPriority.HIGH]
        for design in load(FILE).designs
    )
    assert first == second
    return first


def test_a_vm_that_is_off_for_one_export_stays_as_it_is():
    imported(export(DB, WEB))
    in_process("update", FILE, "-o", FILE, "--tier", "ERP=900,0", "--in-tier", "erp*=ERP")
    before = [design.vms for design in load(FILE).designs]
    week_off = export(replace(DB, is_on=False), WEB, Vm(9, "never-on", is_on=False))

    assert update(week_off) == [("changed", "erp-db", "now powered off; it stays in the design")]
    project = load(FILE)
    assert [design.vms for design in project.designs] == before
    assert [group.vms for group in project.estate.left_out] == [1]
    assert any("now powered off" in entry.text and "erp-db" in entry.text for entry in project.registers)
    assert update(week_off) == []

    assert update(export(DB, WEB)) == [("changed", "erp-db", "powered on again")]
    project = load(FILE)
    assert [design.vms for design in project.designs] == before
    assert project.designs[0].vm("vm-01").tier == "ERP"
    assert not any("now powered off" in entry.text for entry in project.registers)


def test_a_powered_off_vm_can_be_excluded_or_deleted():
    imported(export(DB, WEB, LIVE))
    off = export(replace(DB, is_on=False), replace(WEB, is_on=False), LIVE)
    edit(lambda design: without(design, ("vm-02",)))

    assert [row[:2] for row in update(off, "--exclude-vm", "erp-db")] == [("removed", "erp-db")]
    assert [vm.name for vm in load(FILE).designs[0].vms] == ["sql01"]


@pytest.mark.parametrize("twin", [TEST, replace(TEST, cluster="Production")], ids=["other cluster", "same host"])
def test_namesakes_are_told_apart_by_their_uuids(twin):
    imported(export(LIVE, twin))

    assert update(export(twin, LIVE)) == []
    update(export(replace(twin, memory_gib=128), replace(LIVE, memory_gib=8)))
    assert marked() == [("sql01", 8)]


def test_namesakes_in_a_list_are_told_apart_by_their_clusters_and_not_by_row_numbers():
    heads = b"ID,Name,Cluster,vCPU,RAM (GB),Disk (GB)\n"
    imported(heads + b"1,sql01,Live,8,128,500\n2,sql01,Test,2,8,90\n")

    update(heads + b"1,sql01,Test,2,12,90\n2,sql01,Live,8,160,500\n")

    assert marked() == [("sql01", 160)]


def test_the_right_namesake_is_removed():
    imported(export(TEST, LIVE))

    assert [row[:2] for row in update(export(LIVE))] == [("removed", "sql01")]
    assert [[vm.memory.startup_mib // 1024 for vm in design.vms] for design in load(FILE).designs] == [[128], [128]]


def test_a_namesake_that_was_deleted_by_hand_does_not_shift_the_other():
    imported(export(TEST, LIVE))
    edit(lambda design: without(design, ("vm-01",)))

    assert [row[0] for row in update(export(TEST, LIVE))] == ["added"]
    assert update(export(TEST, LIVE)) == []


def test_a_vm_that_the_client_renames_keeps_its_settings_even_if_a_new_one_takes_its_name():
    imported(export(DB, WEB))

    rows = update(export(Vm(7, "erp-db"), replace(DB, name="erp-old"), WEB))

    assert [row[:2] for row in rows] == [("added", "erp-db"), ("changed", "erp-old")]
    assert rows[1][2] == "Name: erp-db → erp-old"
    assert marked() == [("erp-old", 64)]
    for design in load(FILE).designs:
        assert sorted(group.name for group in design.groups) == ["erp-db", "erp-old", "web"]


def test_a_name_given_by_hand_outlasts_the_clients():
    imported(export(DB, WEB))
    edit(lambda design: renamed(design, "vm-01", "Ledger"))

    assert update(export(replace(DB, name="erp-old"), WEB)) == []
    assert marked() == [("Ledger", 64)]


@pytest.mark.parametrize(
    ("later", "is_same"),
    [(replace(DB, number=7), True), (replace(DB, cluster="Test"), True), (Vm(7, "erp-db", cluster="Test"), False)],
    ids=["restored", "moved", "another"],
)
def test_a_vm_is_another_only_if_both_its_uuid_and_its_cluster_differ(later, is_same):
    imported(export(DB, WEB))

    update(export(later, WEB))

    assert marked() == ([("erp-db", 64)] if is_same else [])


def test_a_project_of_format_10_is_matched_by_name_and_learns_the_uuids():
    imported(export(LIVE, TEST))
    document = json.loads(FILE.read_bytes()) | {"schema": 10}
    for vm in document["estate"]["last_import"]["vms"]:
        del vm["uuid"], vm["cluster"], vm["is_powered_off"]
    FILE.write_text(json.dumps(document), encoding="utf-8")

    assert update(export(TEST, LIVE)) == []
    update(export(TEST, replace(LIVE, name="sql02")))
    assert marked() == [("sql02", 128)]


def test_the_order_of_the_rows_does_not_move_a_shared_disk():
    first, second = (replace(vm, disks=[Disk("data.vmdk", 500, is_shared=True)]) for vm in (DB, WEB))
    imported(export(first, second))

    assert update(export(second, first)) == []


def test_an_adapter_follows_the_inventory():
    imported(export(DB, WEB))

    rows = update(export(DB, replace(WEB, adapters=[Adapter(is_connected=False)])))

    assert rows == [("changed", "web", "Disconnected adapters: – → 1")]
