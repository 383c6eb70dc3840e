"""A result is that of one failure, the worst of its kind, and holds the scenario that shows it."""

import json
from copy import replace
from math import inf

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.evacuation import MOST_SIMULATED_VMS, hardest_evacuation
from designer.assessment.failure_names import PartClass
from designer.assessment.main_failures import presented_failure
from designer.assessment.recovery import Means
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import requirement_table
from designer.assessment.worst_case import WorstCase
from designer.model.era import Era
from designer.model.storage.catalogue import ACTIVE_ACTIVE, STORAGE_REPLICA
from designer.model.workload import StartPriority, VmMemory
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from designer.planning.structure.local_vms import with_confined
from tests.support.blueprints import built
from tests.support.commands import in_process
from tests.support.printed_texts import plain
from tests.support.unstretched import replicated

GIB = 1024


def mirrored(primary=2, secondary=2, witness=WitnessPlace.THIRD, **options):
    storage = StorageChoice(STORAGE_REPLICA)
    return built(Blueprint(primary, secondary, witness, era=Era.W2025, storage=storage, **options))


def row_of(design, row_id):
    return requirement_table(Assessment(design)).overall(row_id)


@pytest.fixture(scope="module")
def hospital(tmp_path_factory):
    """The file of a 2+2 with 8 protected VMs, and 4 that rely on backup and so run only at the primary site."""
    folder = tmp_path_factory.mktemp("hospital")
    vms = [*(f"erp{number},4,16,200" for number in range(8)), *(f"test{number},4,32,200" for number in range(4))]
    (folder / "vms.csv").write_text("\n".join(("Name,vCPUs,Memory GiB,Disk GiB", *vms)), encoding="utf-8")
    importing = "import vms.csv -o h.geocluster --nodes 2+2 --storage storage-replica --witness third"
    tiers = "--tier Gold=15min,0 --tier Test=backup --in-tier erp*=Gold --in-tier test*=Test"
    for command in (importing, f"update h.geocluster -o h.geocluster {tiers} --backup days=30 --follow"):
        assert in_process(*command.split(), cwd=folder).returncode == 0

    file = folder / "h.geocluster"
    project = load(file)
    (design,) = project.designs
    design = design.evolve(vms=tuple(vm.evolve(node="p1") if vm.tier == "Test" else vm for vm in design.vms))
    confined = with_confined(design, {vm.id for vm in design.vms if vm.tier == "Test"})
    save(project.evolve(designs=(confined,)), file)
    return file


def test_vms_that_stay_off_are_worse_than_lost_data_and_that_is_worse_than_time():
    base = Assessment(mirrored()).singles.of()[0]
    slow = replace(base, event="slow", rto_s=3600, final_rto_s=3600)
    lossy = replace(base, event="lossy", rpo_s=60, final_rpo_s=60)
    off = replace(base, event="off", left_off=("vm-01",), rto_s=inf, final_rto_s=inf)

    assert WorstCase((slow, lossy, off)).gravest is off
    assert WorstCase((slow, lossy)).gravest is lossy
    assert WorstCase((slow, lossy)).recovery.time_s == base.rto_s
    assert WorstCase((slow, lossy)).worse_in_part() == (slow,)


def test_the_standby_host_and_then_the_primary_site_leave_every_vm_off():
    classes = Assessment(replicated(2, 1)).failure_classes
    (failure,) = (found for found in classes if found.parts == ((PartClass.SERVER,), (PartClass.SITE,)))

    assert failure.worst.gravest.event == "node:s1>site:site-p"
    assert (failure.worst.recovery.means, failure.worst.recovery.count) == (Means.OUTAGE, 12)


@pytest.mark.slow
def test_the_slide_plays_the_loss_of_the_site_whose_vms_wait_for_a_restore(hospital):
    effect = presented_failure(Assessment(load(hospital).designs[0]))

    assert (effect.event, effect.backup_off_count) == ("site:site-p", 4)


@pytest.mark.slow
def test_emptying_a_site_counts_the_vms_that_must_be_stopped(hospital):
    row = row_of(load(hospital).designs[0], RowId.EVACUATION)

    assert (row.shown_by.actions[0].command, row.shown_by.off_count) == ("evacuate site-p", 4)
    assert "4 VMs" in plain(row.detail)


@pytest.mark.slow
def test_a_large_design_is_not_evacuated_in_the_engine():
    evacuation = hardest_evacuation(mirrored(vms=MOST_SIMULATED_VMS + 1))

    assert (evacuation.site, evacuation.time_s, evacuation.result.off_count) == ("site-p", None, 0)


@pytest.mark.slow
def test_the_scenarios_in_json_give_their_rows_figures_on_the_command_line(hospital):
    (rows,) = json.loads(in_process("compare", hospital, "--json").stdout)["requirements"].values()
    by_id = {(row["id"], row["tier"]): row for row in rows}
    gold = by_id["site", "Gold"]
    words = [word for action in gold["scenario"] for word in ("--do", action)]

    run = json.loads(in_process("simulate", hospital, "--json", *words).stdout)

    assert (len(gold["vms"]), gold["vms_off"], gold["loses_data"]) == (8, 0, False)
    assert run["blackout_s"] == pytest.approx(gold["downtime_s"], abs=7)  # the bound of limits.md for 8 VMs
    assert (by_id["site", "Test"]["scenario"][-1], by_id["site", "Test"]["vms_off"]) == ("fail site:site-p", 4)
    assert (by_id["ransomware", None]["scenario"], by_id["ransomware", None]["loses_data"]) == (
        ["fail ransomware"],
        True,
    )
    assert by_id["memory", None]["scenario"] is None


def grown_cluster():
    """A 2+1 without a witness: ten VMs of 16 GiB, two of them without a copy, and 100 GiB at the other site."""
    design = built(Blueprint(2, 1, vms=10, era=Era.W2019))
    memory = VmMemory(startup_mib=16 * GIB)
    vms = tuple(vm.evolve(memory=memory) for vm in design.vms)
    luns = tuple(lun.evolve(r2=None) if lun.id in {"lun-09", "lun-10"} else lun for lun in design.luns)
    sizes = {"site-p": 260 * GIB, "site-s": 104 * GIB}
    nodes = tuple(node.evolve(memory_mib=sizes[node.site], reserve_mib=4 * GIB) for node in design.nodes)
    return design.evolve(vms=vms, luns=luns, nodes=nodes)


def test_a_lost_quorum_is_told_first():
    row = row_of(grown_cluster(), RowId.SITE)

    assert row.figures.stopped_without_quorum == 10
    assert "10" in plain(row.result)
    # Six VMs of 16 GiB fit into 100 GiB. That takes two decisions of half an hour each.
    assert row.shown_by.off_count == 4
    assert 3600 < row.figures.recovery.others_manual_s == row.shown_by.downtime_s < 3900


def test_the_lack_of_memory_is_also_given_for_all_vms():
    design = grown_cluster()
    design = design.evolve(cluster=design.cluster.evolve(targets=design.cluster.targets.evolve(headroom_percent=10)))
    row = row_of(design, RowId.MEMORY)

    # 8 and 10 times 16 GiB, with less than 2 GiB of overhead, against 100 GiB.
    of_replicated, of_all = plain(row.detail).split("; ")
    assert of_replicated.startswith(("29 GiB", "30 GiB"))
    assert of_all.startswith(("61 GiB", "62 GiB"))


def test_a_vm_without_auto_start_stays_off_and_makes_no_recovery_manual():
    design = built(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, storage=StorageChoice(ACTIVE_ACTIVE)))
    first, *others = design.vms
    variant = Assessment(design.evolve(vms=(first.evolve(priority=StartPriority.NONE), *others)))

    for row in map(requirement_table(variant).overall, (RowId.SERVER, RowId.SITE)):
        assert row.figures.recovery.is_automatic
        assert row.status is not Status.MISSED
    assert first.name in plain(row.detail)
    assert first.id not in row.shown_by.vms
    assert variant.errors == Assessment(design).errors
