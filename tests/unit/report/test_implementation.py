"""The implementation chapter: phases from the runbook and the test plan, and waves with times from arithmetic."""

import pytest

from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.design import Design
from designer.model.project_data.register import DocumentDetails
from designer.model.workload import StartPriority, WorkloadKind
from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter, chapters_of
from designer.report.content import Cell, Table, texts_in
from designer.report.evidence import analysed
from designer.report.outline import arranged, printed_chapters
from designer.report.profile import Profile
from designer.report.sections.hld.implementation import implementation_section
from designer.report.sections.planned_tests import planned_tests
from designer.report.sections.story.implementation import phases
from designer.report.sections.story.waves import waves
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all
from tests.support.shipped import gathered, sample_project
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site


def studied(design):
    return analysed(Assessment(design), ENGLISH, BundledRuler())


def text_of(design: Design, *, has_inventory: bool = True) -> str:
    section = implementation_section(studied(design), has_inventory=has_inventory)
    return " ".join(map(ENGLISH.render, texts_in((section,)))).replace("\u00a0", " ")


def wave_rows(design: Design) -> list[list[str]]:
    table = [
        block
        for block in implementation_section(studied(design), has_inventory=True).blocks
        if isinstance(block, Table)
    ][1]
    cells = ([cell.text if isinstance(cell, Cell) else cell for cell in row] for row in table.rows)
    return [[ENGLISH.render(text).replace("\u00a0", " ") for text in row] for row in cells]


def with_adapters_of(design: Design, rate_mbit: int) -> Design:
    nodes = (node.evolve(nics=tuple(nic.evolve(rate_mbit=rate_mbit) for nic in node.nics)) for node in design.nodes)
    return design.evolve(nodes=tuple(nodes))


def test_tiers_move_least_critical_first_and_only_replicas_cross_the_link() -> None:
    design = tiered(replicated(vms=6), (ERP, slice(0, 1)), (STANDARD, slice(1, 3)), (TEST, slice(3, 6)))
    design = design.evolve(vms=tuple(vm.evolve(disk_gib=500, replicated=vm.tier != "Test") for vm in design.vms))
    wan = design.network_links[0].evolve(rate_mbit=1000)
    design = with_adapters_of(design, 10_000).evolve(network_links=(wan,))

    # 500 GiB are 4,295 Gbit: 429 s at 10 Gbit/s, and 5,369 s at 80 % of 1 Gbit/s.
    assert wave_rows(design) == [
        ["1. Test", "3", "1,500 GiB", "21 min", "–", "–"],
        ["2. Standard", "2", "1,000 GiB", "14 min", "1,000 GiB", "3 h"],
        ["3. ERP", "1", "500 GiB", "7.2 min", "500 GiB", "89 min"],
    ]
    assert "at the 10 Gbit/s of a node's management network" in text_of(design)
    assert "1,500 GiB must also be replicated, at up to 800 Mbit/s" in text_of(design)


@pytest.mark.parametrize(
    ("link_mbit", "replication"),
    [(500, ["200 GiB", "57 min"]), (4000, [])],  # 200 GiB are 1,718 Gbit: 3,436 s at 500 Mbit/s
)
def test_a_mirror_has_a_time_of_its_own_only_if_it_is_slower_than_the_copy(link_mbit, replication) -> None:
    design = changed_all(with_adapters_of(built(Blueprint(1, 1, vms=2)), 1000), "vms", disk_gib=100)
    design = changed_all(design, "replication_links", rate_mbit=link_mbit)

    assert wave_rows(design) == [["All VMs", "2", "200 GiB", "29 min", *replication]]


def test_without_tiers_the_priorities_make_the_waves_and_other_roles_are_in_none() -> None:
    design = single_site(vms=4)
    design = changed(design, "vms", design.vms[0].id, priority=StartPriority.HIGH)
    design = changed(design, "vms", design.vms[1].id, kind=WorkloadKind.FILE_SERVER)

    assert [(str(wave.name), wave.vm_count) for wave in waves(design)] == [("Medium priority", 2), ("High priority", 1)]
    assert "roles that are not VMs are installed anew" in text_of(design)


def test_a_size_that_nobody_entered_is_marked_as_assumed() -> None:
    design = single_site(vms=2)

    assert [wave.is_size_assumed for wave in waves(changed_all(design, "vms", disk_gib=None))] == [True]
    assert [wave.is_size_assumed for wave in waves(changed_all(design, "vms", disk_gib=60))] == [False]


def test_a_design_without_vms_has_no_move_and_one_without_nodes_no_chapter() -> None:
    design = built(Blueprint(1, 1, vms=0))

    assert [str(phase.name) for phase in phases(design, None)] == ["Order", "Build", "Test", "Hand over"]
    assert "wave" not in text_of(design)
    assert implementation_section(studied(Design(id="empty", label="Empty")), has_inventory=False) is None


def test_the_phases_are_true_of_each_architecture_and_product() -> None:
    one_site, two_clusters = text_of(single_site()), text_of(replicated())
    storage_replica = text_of(sample_project("storage-replica").designs[0])

    assert "replica" not in one_site.lower()
    assert "standby" not in (one_site + storage_replica).lower()
    assert "Build and validate HVSTANDBY." in two_clusters
    assert "Fail over to the standby site and back." in two_clusters
    assert "Every replicated VM is in the state Replicating" in two_clusters
    assert "Continuously Replicating" in storage_replica


def test_a_single_host_builds_no_cluster() -> None:
    text = text_of(single_site(1, vms=2))

    assert "Install Hyper-V." in text
    assert "Every VM is running." in text
    assert "cluster" not in text
    assert "Live migrate" not in text


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["article", "stretch-or-replicate"])
def test_it_counts_the_tests_of_the_test_plan(sample: str) -> None:
    for variant in gathered(sample).designs:
        assert f"Run the {len(planned_tests(variant))} tests" in text_of(variant.design)


def test_owned_servers_and_a_missing_inventory_are_said() -> None:
    design = single_site(vms=2)

    assert "reused" not in text_of(design)
    assert "inventory" not in text_of(design)
    assert "An original on reused equipment" in text_of(changed_all(design, "nodes", owned=True))
    assert "every VM is counted as existing" in text_of(design, has_inventory=False)


def test_an_order_that_was_stored_without_the_chapter_gains_it_before_the_bill() -> None:
    older = [chapter for chapter in chapters_of(Profile.HLD) if chapter is not Chapter.IMPLEMENTATION]
    details = arranged(DocumentDetails(), Profile.HLD, older, omitted=[Chapter.MONITORING])
    printed = printed_chapters(details, Profile.HLD)

    assert printed[printed.index("materials") - 1] == "implementation"
    assert "implementation" not in printed_chapters(details, Profile.HLD, without=[Chapter.IMPLEMENTATION])
