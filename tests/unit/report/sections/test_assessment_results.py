"""The document shows the assessment: every missed target, the remaining risks, and tests that can fail."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.policy import Targets
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.content import Block, Table, walk
from designer.report.evidence import Evidence
from designer.report.sections.failures import failures_section
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.outages import outages_chapter
from tests.support.designs import changed_all
from tests.support.documents import gather, registers_beside, summary_section
from tests.support.evidence import evidence_of
from tests.support.networked import sample_on_one_lan
from tests.support.plain_texts import plain, text_of
from tests.support.shipped import gathered
from tests.support.switched import in_one_duct, switched


def rows_of(block: Block, caption: str) -> list[list[str]]:
    (table,) = (found for found in walk((block,)) if isinstance(found, Table) and caption in plain(found.caption))
    return [list(map(plain, row)) for row in table.rows]


@pytest.fixture(scope="module")
def replica() -> Evidence:
    """Storage Replica with an RPO target of 0, where a cut of the only LAN loses writes, and a risk entered by hand."""
    project = sample_on_one_lan("storage-replica")
    entered = RegisterEntry(id="r-1", kind=RegisterKind.RISK, text="The servers arrive late.")
    designs = tuple(changed_all(design, "replication_links", carried_by="link-lan") for design in project.designs)
    return gather(project.evolve(designs=designs, registers=(entered, *project.registers)), ENGLISH, BundledRuler())


@pytest.mark.every_case
def test_a_link_that_loses_data_misses_the_rpo_in_every_chapter(replica: Evidence):
    targets, *_ = registers_beside(replica, Chapter.SUMMARY, Chapter.TESTS).blocks
    (rpo,) = (list(map(plain, row)) for row in targets.rows if plain(row[0]) == "A link, switch or witness fails")
    (cut,) = (row for row in rows_of(failures_section(replica.chosen), "Failure modes") if row[0] == "LAN link")
    (test,) = (test for test in replica.chosen.planned_tests if test.event == "link:link-lan")
    summary = text_of(summary_section(replica))

    assert "A link, switch or witness fails" in summary.partition("Open points")[2]
    assert summary.partition("The LAN link fails\n")[2].splitlines()[2] == "seconds (assumed)"
    assert "seconds (assumed)" in text_of(outages_chapter(replica))
    assert rpo[-2:] == [test.id, "target missed"]
    assert cut[3].endswith("target missed")
    assert plain(test.limit).endswith("No write is lost. The design is expected to miss this limit.")


@pytest.mark.slow
def test_the_split_brain_of_storage_replica_is_admitted(replica: Evidence):
    assert "a brief split brain is possible" in text_of(architecture_section(replica.chosen))
    assert "split brain" not in text_of(architecture_section(gathered("s2d-campus").chosen))


@pytest.mark.every_case
def test_the_architects_risks_are_printed_and_displace_none_of_the_summary(replica: Evidence):
    assert "The servers arrive late." in text_of(registers_beside(replica, Chapter.SUMMARY, Chapter.TESTS))
    assert "The LAN link fails" in text_of(summary_section(replica))


@pytest.mark.every_case
def test_the_resiliency_wait_is_stated_once_among_the_failures(replica: Evidence):
    assert text_of(failures_section(replica.chosen)).count("10 s of waiting") == 1


@pytest.mark.every_case
def test_the_summary_names_a_missed_memory_headroom():
    """Six VMs take 24.3 of 92.8 GiB, which leaves less than 80 % free."""
    design = build(Blueprint(1, 1))
    design = design.evolve(cluster=design.cluster.evolve(targets=Targets(headroom_percent=80)))

    points = text_of(summary_section(evidence_of(design))).partition("Open points")[2]

    assert "73 % stays free" in points
    assert "at least 80 %" in points


@pytest.mark.every_case
@pytest.mark.parametrize(("target_s", "limit"), [(600, "within 10 min"), (None, "within 1.8 min")])
def test_a_test_passes_within_the_target_or_else_one_and_a_half_estimates(target_s: int | None, limit: str):
    """A neighbour takes a server over in about 75 s."""
    design = build(Blueprint(2, 1, vms=2))
    design = design.evolve(cluster=design.cluster.evolve(targets=Targets(recovery_s=target_s)))
    test = next(test for test in evidence_of(design).chosen.planned_tests if test.event == "node:p1")

    assert "Power the server off" in plain(test.step)
    assert limit in plain(test.limit)


@pytest.mark.slow
def test_the_loss_of_several_nodes_is_not_held_to_less_than_that_of_one():
    design = switched()
    design = design.evolve(cluster=design.cluster.evolve(targets=Targets(recovery_s=900)))
    limits = {test.event: plain(test.limit) for test in evidence_of(design).chosen.planned_tests}

    assert limits["nodes:site-p"] == limits["node:p1"] == "All VMs run within 15 min. No write is lost."


@pytest.mark.slow
@pytest.mark.parametrize(("product", "pools"), [("s2d-stretch", 2), ("s2d-campus", 1)])
def test_one_drive_of_each_pool_is_pulled(product, pools):
    tests = evidence_of(switched(product, nodes=(3, 3))).chosen.planned_tests

    assert sum(test.event.startswith("drive:") for test in tests) == pools


@pytest.mark.slow
def test_a_cable_route_is_named_with_its_links():
    studied = evidence_of(in_one_duct(switched("storage-replica"))).chosen

    assert "cable route A (LAN A and LAN B)" in [row[0] for row in rows_of(failures_section(studied), "Failure modes")]
