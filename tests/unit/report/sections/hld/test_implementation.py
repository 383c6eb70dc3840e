"""The implementation chapter: phases that agree with the test plan, and waves with times from arithmetic."""

import pytest

from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.requirements.table import BACKUP
from designer.model.backup import SOUND_POLICY
from designer.model.design import Design
from designer.model.project_data.register import DocumentDetails
from designer.model.workload import StartPriority, WorkloadKind
from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter, chapters_of
from designer.report.content import Table
from designer.report.evidence import analysed
from designer.report.outline import arranged, printed_chapters
from designer.report.profile import Profile
from designer.report.sections.hld.implementation import implementation_section
from designer.report.sections.story.implementation import phases
from designer.report.sections.waves import waves
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all
from tests.support.plain_texts import cells_of, prose_of
from tests.support.pool_designs import with_adapters
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site


def studied(design):
    return analysed(Assessment(design), ENGLISH, BundledRuler())


def text_of(design: Design) -> str:
    return prose_of(implementation_section(studied(design)))


def wave_rows(design: Design) -> list[list[str]]:
    table = [block for block in implementation_section(studied(design)).blocks if isinstance(block, Table)][1]
    return list(map(cells_of, table.rows))


def test_tiers_move_least_critical_first_and_only_replicas_cross_the_link() -> None:
    design = tiered(replicated(vms=6), (ERP, slice(0, 1)), (STANDARD, slice(1, 3)), (TEST, slice(3, 6)))
    design = design.evolve(vms=tuple(vm.evolve(disk_gib=500, replicated=vm.tier != "Test") for vm in design.vms))
    wan = design.network_links[0].evolve(rate_mbit=1000)
    design = with_adapters(design, 10_000).evolve(network_links=(wan,))

    # 500 GiB are 4,295 Gbit: 2,147 s at the assumed 2 Gbit/s, and 5,369 s at 80 % of 1 Gbit/s.
    assert wave_rows(design) == [
        ["Pilot", "1", "1", "500 GiB", "36 min", "–"],
        ["Test", "2", "1", "1,000 GiB", "72 min", "–"],
        ["Standard", "2", "1", "1,000 GiB", "72 min", "3 h"],
        ["ERP", "1", "1", "500 GiB", "36 min", "89 min"],
    ]
    text = text_of(design)
    assert "assume that whole disks are copied at 2 Gbit/s." in text
    assert "runs at up to 800 Mbit/s" in text


def mirrored(vm_count: int, link_mbit: int) -> Design:
    """A VM's 200 GiB are 1,718 Gbit: 57 min at 500 Mbit/s, and 29 min through its adapter of 1 Gbit/s."""
    design = changed_all(with_adapters(built(Blueprint(1, 1, vms=vm_count)), 1000), "vms", disk_gib=200)
    return changed_all(design, "replication_links", rate_mbit=link_mbit)


@pytest.mark.every_case
@pytest.mark.parametrize(("link_mbit", "time"), [(500, "57 min"), (4000, "29 min")])
def test_a_synchronous_mirror_slows_the_copy_and_protects_throughout(link_mbit, time) -> None:
    design = mirrored(2, link_mbit)

    assert wave_rows(design)[1] == ["Remaining VMs", "1", "1", "200 GiB", time]
    assert "first replication" not in text_of(design)
    assert "1 Gbit/s, the speed of a server's management network" in text_of(design)


def test_batches_fit_the_window_and_a_vm_that_does_not_is_named() -> None:
    design = changed(mirrored(11, 500), "vms", "vm-05", disk_gib=2000)

    # Four times 57 min fit into 4 h.
    assert [list(map(len, wave.batches)) for wave in waves(design)] == [[2], [1, 4, 4]]
    assert "VM-05 (9.5 h) takes longer to copy" in text_of(design)


def test_many_small_vms_make_more_batches_but_no_more_rows() -> None:
    design = changed_all(single_site(vms=60), "vms", disk_gib=1)

    assert [list(map(len, wave.batches)) for wave in waves(design)] == [[3], [25, 25, 7]]


@pytest.mark.parametrize("make", [single_site, replicated, lambda: single_site(1), lambda: mirrored(2, 500)])
def test_a_backup_policy_is_set_up_once_in_build(make) -> None:
    design = BACKUP.write(make(), {"": SOUND_POLICY})
    building = procedures_of(design, dialect_of(design)).building()

    (step,) = (step for procedure in building for step in procedure.steps if str(step.title) == "Set up the backup")

    assert "immutable for 14 days" in str(step.points[2])
    assert "backup" in str(phases(design)[1].work)
    assert "backup" not in str(phases(make())[1].work)


def test_without_tiers_the_priorities_make_the_waves_and_other_roles_are_in_none() -> None:
    design = single_site(vms=4)
    design = changed(design, "vms", design.vms[0].id, priority=StartPriority.HIGH)
    design = changed(design, "vms", design.vms[1].id, kind=WorkloadKind.FILE_SERVER)

    assert [(str(wave.name), len(wave.moves)) for wave in waves(design)] == [
        ("Pilot", 1),
        ("Medium priority", 1),
        ("High priority", 1),
    ]


def test_a_size_that_nobody_entered_is_marked_as_assumed() -> None:
    design = single_site(vms=2)

    assert [wave.is_size_assumed for wave in waves(changed_all(design, "vms", disk_gib=None))] == [True] * 2
    assert [wave.is_size_assumed for wave in waves(changed_all(design, "vms", disk_gib=60))] == [False] * 2


def test_a_design_without_vms_has_no_move_and_one_without_nodes_no_chapter() -> None:
    design = built(Blueprint(1, 1, vms=0))

    assert [str(phase.name) for phase in phases(design)] == ["Order", "Build", "Test", "Hand over"]
    assert "batch" not in text_of(design)
    assert implementation_section(studied(Design(id="empty", label="Empty"))) is None


@pytest.mark.every_case
def test_the_phases_are_true_of_each_architecture_and_product() -> None:
    one_site, two_clusters = text_of(single_site()), text_of(replicated())
    storage_replica = text_of(sample_project("storage-replica").designs[0])

    assert "replica" not in one_site.lower()
    assert "standby" not in (one_site + storage_replica).lower()
    assert "a cluster at each site" in two_clusters
    assert "to the other site and back" in two_clusters
    assert "in sync" in storage_replica


def test_each_phase_says_who_does_it() -> None:
    table = implementation_section(studied(single_site())).blocks[1]

    assert [cells_of(row)[1] for row in table.rows] == ["You", "Supplier", "Together", "Together", "Supplier"]


@pytest.mark.slow
@pytest.mark.parametrize("make", [single_site, replicated, lambda: single_site(1), lambda: mirrored(2, 4000)])
def test_the_test_phase_names_what_the_test_plan_has(make) -> None:
    variant = studied(make())
    work = str(phases(variant.design)[2].work)
    tested = {test.event.partition(":")[0] for test in variant.planned_tests}

    for words, kind in (("a server", "node"), ("a drive", "drive"), ("a switch", "switch"), ("a whole site", "site")):
        assert (words in work) == (kind in tested), words
    assert ("planned move" in work) == bool(tested & {"site-move", "planned-failover"})


def test_a_single_host_builds_no_cluster() -> None:
    text = text_of(single_site(1, vms=2))

    assert "Hyper-V" in text
    assert "cluster" not in text


def test_owned_servers_and_a_missing_inventory_are_said() -> None:
    design = single_site(vms=2)

    assert "reused" not in text_of(design)
    assert "Reinstalling reused equipment erases" in text_of(changed_all(design, "nodes", owned=True))


def test_an_order_that_was_stored_without_the_chapter_gains_it_before_the_bill() -> None:
    older = [chapter for chapter in chapters_of(Profile.HLD) if chapter is not Chapter.IMPLEMENTATION]
    details = arranged(DocumentDetails(), Profile.HLD, older, omitted=[Chapter.MONITORING])
    printed = printed_chapters(details, Profile.HLD)

    assert printed[printed.index("materials") - 1] == "implementation"
    assert "implementation" not in printed_chapters(details, Profile.HLD, without=[Chapter.IMPLEMENTATION])
