"""``geocluster update``: a newer inventory and changed requirements reach every variant."""

import json
from pathlib import Path

import pytest

from designer.assets.loader import resource_bytes
from designer.costs.parts import parts_of
from designer.editing.commands.elements import renamed
from designer.editing.requirements.differences import differences
from designer.editing.requirements.table import GROWTH
from designer.editing.requirements.update import source_text, without_deleted_ids
from designer.editing.requirements.vm_placement import with_new_vms
from designer.editing.support.lookups import with_element
from designer.editing.support.removal import without
from designer.model.project import Project
from designer.model.workload import MemoryKind, StartPriority, VirtualMachine, VmMemory
from designer.persistence.files import load, save
from tests.support.client_facts import in_brno
from tests.support.commands import in_process
from tests.support.old_files import growth_sentence, in_format_15, with_sentences
from tests.support.workbooks import workbook

HEAD = "Name,State,vCPU,Memory (GiB),Disk (GiB)\n"
FIRST = HEAD + "erp,Running,8,32,500\nweb,Running,4,8,60\nfax,Running,1,2,40\nlab,Off,2,6,70\n"
SECOND = HEAD + "crm,Running,6,24,300\nweb,Running,4,8,60\nERP,Running,8,48,700\nlab,Off,2,6,70\n"
FILE, LIST = Path("client.geocluster"), Path("vms.csv")


@pytest.fixture(autouse=True)
def _in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(content: str | bytes, *words):
    LIST.write_bytes(content.encode() if isinstance(content, str) else content)
    return in_process(*words, LIST, "-o", FILE, "--json")


def imported(content: str | bytes, *options: str, nodes: str = "2+2") -> Project:
    done = run(content, "import", *(("--nodes", nodes) if nodes else ()), *options)
    assert done.returncode == 0, done.stderr
    return load(FILE)


def update(content: str | bytes, *options: str) -> dict:
    done = run(content, "update", FILE, *options, "--inventory")
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def names(answer: dict) -> list[list[str]]:
    return [[vm["name"] for vm in answer[key]] for key in ("added", "removed", "changed")]


def sizes(at: int = 0) -> dict[str, tuple]:
    return {vm.name: (vm.vcpus, vm.memory.startup_mib // 1024, vm.disk_gib) for vm in load(FILE).designs[at].vms}


def edit(change) -> None:
    project = load(FILE)
    save(without_deleted_ids(project.evolve(designs=tuple(map(change, project.designs)))), FILE)


def add_by_hand(vm_id: str) -> None:
    edit(lambda design: with_new_vms(design, [VirtualMachine(id=vm_id, name="backup", node="p1")], (), None))


def notes() -> str:
    return "\n".join(entry.text for entry in load(FILE).registers)


@pytest.mark.every_case
def test_every_variant_gets_the_vms_and_keeps_its_hardware():
    before = imported(FIRST, nodes="2+2,3+0")
    assert names(update(SECOND)) == [["crm"], ["fax"], ["erp"]]
    assert sizes(0) == sizes(1) == {"erp": (8, 48, 700), "web": (4, 8, 60), "crm": (6, 24, 300)}
    after = load(FILE)
    for old, new in zip(before.designs, after.designs, strict=True):
        assert (new.nodes, new.luns, new.replication_links) == (old.nodes, old.luns, old.replication_links)
        assert [vm.id for vm in new.vms] == ["vm-01", "vm-02", "vm-04"]
    assert differences(after.designs) == ()
    assert after.estate.vcpus == 18
    assert str(source_text(after)) == "From vms.csv: 1 added, 1 removed, 1 changed"


@pytest.mark.every_case
@pytest.mark.parametrize("nodes", ["2+2", ""])
def test_the_same_file_changes_nothing(nodes):
    before = imported(FIRST, nodes=nodes)
    update(FIRST)
    assert load(FILE) == before
    update(SECOND)
    once = FILE.read_bytes()
    assert names(update(SECOND)) == [[], [], []]
    assert FILE.read_bytes() == once


@pytest.mark.every_case
def test_work_done_by_hand_stays():
    imported(FIRST)
    dynamic = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=2048, maximum_mib=16_384, demand_mib=6000)
    work = {"priority": StartPriority.HIGH, "write_mib_s": 7.0, "node": "s2"}
    edit(lambda it: with_element(it, it.vm("vm-01").evolve(**work), it.vm("vm-02").evolve(memory=dynamic)))
    edit(lambda design: renamed(design, "vm-01", "SAP"))
    add_by_hand("vm-04")
    assert names(update(SECOND)) == [["crm"], ["fax"], ["SAP"]]
    design = load(FILE).designs[0]
    assert design.vm("vm-01").model_dump(include=set(work)) == work
    assert design.vm("vm-02").memory == dynamic
    assert names(update(FIRST)) == [["fax"], ["crm"], ["SAP"]]


@pytest.mark.every_case
def test_a_vm_that_got_the_id_of_a_deleted_one_stays():
    imported(FIRST)
    edit(lambda design: without(design, ("vm-03",)))
    add_by_hand("vm-03")
    assert names(update(SECOND)) == [["crm"], [], ["erp"]]


@pytest.mark.every_case
def test_no_default_replaces_a_size_and_the_notes_follow():
    imported(FIRST)
    assert "powered-off" in notes()
    update("Name,RAM (GiB)\nerp,\nweb,12\ncrm,24\n")
    assert sizes() == {"erp": (8, 32, 500), "web": (4, 12, 60), "crm": (2, 24, 100)}
    assert "2 vCPUs: crm." in notes()
    assert "powered-off" not in notes()
    update(SECOND, "--language", "cs")
    assert "crm" not in notes()
    assert notes().count("10 MiB") == 1


@pytest.mark.every_case
def test_answers_follow_columns_and_rows_that_have_moved():
    answers = "--column #1=name --column Heft=memory --unit memory=GiB --row 3=skip --exclude-vm tmp*"
    imported("Gizmo,Heft\nerp,2048\nspare,7\nweb,8\ntmp1,3\n", *answers.split())
    assert names(update("Heft,Gizmo\n5,spare\n16,crm\n2048,erp\n8,web\n")) == [["crm"], [], []]
    assert names(update("Name,Memory (MiB)\nweb,8192\ncrm,16384\ntmp2,1024\n")) == [[], ["erp"], []]


@pytest.mark.every_case
def test_the_sheet_is_remembered_and_a_tools_export_may_follow():
    head = ["Name", "RAM (GB)"]
    imported(workbook({"Old": [head, ["fax", 2]], "Now": [head, ["web", 8]]}), "--sheet", "Now")
    assert names(update(workbook({"Now": [head, ["web", 9]], "Old": [head, ["fax", 2]]}))) == [[], [], ["web"]]
    export = [["VM", "Powerstate", "Template", "CPUs", "Memory", "Host"], ["web", "poweredOn", "False", 4, 12_288, "a"]]
    update(workbook({"vInfo": export, "vHost": [["Host"], ["a"]]}))
    assert sizes() == {"web": (4, 12, 100)}


@pytest.mark.every_case
def test_the_encoding_applies_only_to_a_file_that_is_not_unicode():
    text = "Name,RAM (GB)\nsøk,8\n"
    imported(text.encode("cp850"), "--encoding", "cp850")
    assert names(update(text.encode("cp850"))) == names(update(text)) == [[], [], []]


@pytest.mark.every_case
@pytest.mark.parametrize("options", [(), ("--switched-off",)])
def test_an_older_project_goes_by_its_summary(options):
    project = imported(FIRST, *options)
    save(project.evolve(estate=project.estate.evolve(last_import=None)), FILE)
    add_by_hand("vm-09")
    assert names(update(SECOND)) == [["crm"], ["fax"], ["erp"]]


@pytest.mark.every_case
def test_resizing_an_older_project_keeps_the_growth_that_it_states():
    design = GROWTH.write(imported(FIRST).designs[0], {"": None})
    Path(FILE).write_bytes(in_format_15(with_sentences(design, growth_sentence(45))))
    in_process("update", FILE, "-o", FILE, "--resize")
    assert GROWTH.read(load(FILE).designs[0]) == {"": 45}


@pytest.mark.every_case
def test_an_inventory_replaces_generated_vms():
    in_process("new", FILE, "--nodes", "2+1")
    update(FIRST)
    assert set(sizes()) == {"erp", "web", "fax"}


@pytest.mark.parametrize("content", [b"", b"PK\x03\x04cut", HEAD, "Dear John\n", HEAD + "lab,Off,2,6,70\n"])
def test_a_bad_file_changes_nothing(content):
    before = imported(FIRST)
    assert run(content, "update", FILE, "--growth", "50", "--inventory").returncode == 2
    assert load(FILE) == before


def test_a_project_with_pseudonyms_stores_no_name_and_refuses():
    imported(FIRST, "--anonymise", "--exclude-vm", "fax")
    assert b"cannot be matched" in run(SECOND, "update", FILE, "--inventory").stderr
    assert not any(f'"{name}"' in FILE.read_text(encoding="utf-8") for name in ("erp", "fax"))


@pytest.mark.every_case
def test_growth_makes_a_variant_too_small_until_it_is_resized():
    imported(FIRST)
    (small,) = update(FIRST, "--growth", "900")["variants"]
    (resized,) = update(FIRST, "--resize")["variants"]
    assert (small["too_small"], small["hardware_changes"], resized["too_small"]) == (True, [], False)
    assert resized["hardware_changes"]


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["activecluster", "hyper-v-replica", "storage-replica", "s2d-campus"])
def test_an_update_with_resize_equals_a_fresh_import(storage):
    head, *rows = resource_bytes("inventories/inventory.csv").decode().splitlines()
    new = [f"new-{at},Production,Running,4,{16 + 4 * at},{300 + 50 * at},Ubuntu 22.04" for at in range(10)]
    second, options = "\n".join([head, *new, *rows[:20], *rows[23:]]), ("--switched-off", "--storage", storage)
    fresh, vms = imported(second, *options, "--growth", "30", nodes="3+3").designs[0], sizes()
    imported("\n".join([head, *rows]), *options, nodes="3+3")
    update(second, "--growth", "30", "--resize")
    design = load(FILE).designs[0]
    assert sizes() == vms
    assert design.nodes == fresh.nodes
    assert sorted(lun.r1.size_gib for lun in design.luns) == sorted(lun.r1.size_gib for lun in fresh.luns)
    assert parts_of(design) == parts_of(fresh)


@pytest.mark.every_case
def test_a_variant_with_an_error_can_meet_its_targets_as_in_compare():
    in_process("samples", "--copy", "article", ".")

    done = in_process("update", "article.geocluster", "-o", FILE, "--distance-km", "45", "--json")

    met = {variant["label"]: variant["meets_targets"] for variant in json.loads(done.stdout)["variants"]}
    assert met == {"1+1": False, "2+2": True, "2+1": True}


@pytest.mark.every_case
def test_tiers_reach_the_new_inventory_and_the_last_assignment_wins():
    imported(FIRST)
    words = "--tier Gold=900,0 --tier Test=backup --in-tier *=test --in-tier ?R?=Gold --in-tier erp= --in-tier x*=Gold"
    assert "No VM matches “x*”." in update(SECOND, *words.split())["warnings"]
    (design,) = load(FILE).designs
    gold, test = design.cluster.requirements.tiers
    assert {vm.name.lower(): vm.tier for vm in design.vms} == {"erp": "", "web": "Test", "crm": "Gold"}
    assert (gold.site.rto_s, gold.site.rpo_s, gold.site.is_automatic, test.from_backup) == (900, 0, False, True)


@pytest.mark.every_case
@pytest.mark.parametrize("words", ["--tier A=9", "--tier =backup", "--tier A=-1,0", "--in-tier web", "--in-tier *=B"])
def test_a_wrong_tier_is_refused(words):
    before = imported(FIRST)
    done = in_process("update", FILE, "-o", FILE, *words.split())
    assert (done.returncode, load(FILE)) == (2, before)
    assert b"-tier" in done.stderr


@pytest.mark.every_case
def test_version_swap_and_bandwidth_reach_every_variant():
    save(in_brno(), FILE)

    done = in_process(
        "update", FILE, "-o", FILE, "--era", "2022", "--swap-sites", "--max-link-mbit", "1000", "--resize"
    )

    assert done.returncode == 0, done.stderr
    assert b"Windows version: Windows Server 2022" in done.stdout
    for design in load(FILE).designs:
        assert (design.eras, design.name_of("site-p"), design.name_of("p1")) == ({"2022"}, "Vyskov", "VYS-HV01")
        assert all(link.rate_mbit <= 1000 for link in design.network_links)


def test_single_site_cannot_be_swapped():
    save(Project(designs=(in_brno().design("single"),)), FILE)

    done = in_process("update", FILE, "-o", FILE, "--swap-sites")

    assert (done.returncode, b"secondary site" in done.stderr) == (2, True)
