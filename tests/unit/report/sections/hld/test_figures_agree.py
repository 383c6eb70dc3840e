"""A figure says what it is of, and agrees with the one beside it."""

from copy import replace
from functools import cache

import pytest

from designer.analysis.headroom import node_loads
from designer.assessment.assess import Assessment
from designer.assessment.drawbacks import tier_miss
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.assessment.tier_downtime import downtime_by_tier
from designer.comparison.compare import compare
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.key_rows import key_rows, rows_before_downtime
from designer.model.requirements import Tier, TierTargets
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.report.content import Section
from designer.report.sections.failures import failure_list, recovery_section
from designer.report.sections.hld.backup import backup_chapter
from designer.report.sections.hld.decisions import design_decisions
from designer.report.sections.hld.outages import outages_chapter
from designer.report.sections.hld.servers import workload_table
from designer.report.sections.story.risks import warnings_text
from tests.support.designs import changed_all, with_settings
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain, text_of
from tests.support.shipped import article_with_open_error
from tests.support.storage_designs import on_storage
from tests.support.storage_findings import on
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site
from tests.unit.report.sections.hld.test_backup import backed_up, two_clusters
from tests.unit.report.sections.hld.test_design_chapters import rows


@cache
def three_tiers_at_one_site():
    return Assessment(tiered(single_site(2, vms=6), (ERP, slice(2)), (STANDARD, slice(2, 4)), (TEST, slice(4, 6))))


def test_the_fullest_node_has_all_vms_of_its_site_when_its_neighbour_fails():
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=6))
    landing = [vm for vm in design.vms if vm.node in {"p1", "p2"}]
    needed_gib = sum(vm.memory.startup_mib + vm.memory.overhead_mib for vm in landing) / 1024
    nodes, _, needed, *_ = rows(Section("", (workload_table(Assessment(design), in_detail=True),)), "Capacity")[
        "Fullest server if P1 fails"
    ]

    assert (nodes, float(needed)) == ("1", pytest.approx(needed_gib, abs=0.1))
    assert max(room.pool.vcpus for room in node_loads(design)) == sum(vm.vcpus for vm in landing)


@pytest.mark.every_case
def test_memory_that_only_a_restart_on_site_needs_is_not_put_down_to_a_lost_site():
    """After growth, ten VMs at one site need 576 GiB and 96 vCPUs: on one node there, or on two at the other."""
    design = build(replace(todays_blueprint(), primary=2, secondary=2, vms=10, mix=None, spread=False))
    memory = type(design.vms[0].memory)(startup_mib=48 * 1024)
    design = generate(changed_all(design, "vms", memory=memory, vcpus=8))

    size = next(decision for decision in design_decisions(evidence_of(design)) if decision.key == "size")

    assert "768 GiB" in plain(size.choice)
    assert plain(size.grounds[0].instead_of).startswith("384 GiB")


def test_at_one_site_every_tier_has_about_the_same_downtime():
    variant = three_tiers_at_one_site()

    assert [own.minutes for own in downtime_by_tier(variant)] == pytest.approx([variant.downtime.total] * 2, rel=0.01)


@pytest.mark.slow
def test_each_tier_has_the_downtime_of_a_design_that_treats_all_vms_as_it():
    standard, test = downtime_by_tier(two_clusters().chosen.assessment)

    assert standard.minutes == pytest.approx(Assessment(replicated(2, 1, vms=4)).downtime.total, rel=0.1)
    assert test.minutes == pytest.approx(Assessment(single_site(2, vms=4)).downtime.total, rel=0.05)


def test_an_outage_of_all_tiers_is_not_attributed_to_the_first():
    sentence = str(tier_miss(three_tiers_at_one_site()))

    assert "the 4 ERP and Standard VMs stay off until the repair" in sentence
    assert sentence.endswith("This also affects Test.")


@pytest.mark.every_case
def test_a_shared_error_is_shown_for_a_variant_that_also_misses_a_target():
    errors = next(row for row in key_rows(compare(article_with_open_error())) if row.topic == "warnings")

    assert [str(cell.text) for cell in errors.answers] == 3 * ["1 design error"]
    assert all("SRDF/CE does not support" in str(cell.reason) for cell in errors.answers)


@pytest.mark.parametrize("growth", [0, 20])
def test_that_all_vms_run_again_holds_for_todays_load(growth):
    design = with_settings(on_storage("activecluster", vms=4), "requirements", workload_growth_percent=growth)

    detail = requirement_table(Assessment(design)).overall(RowId.THEN_SERVER).detail

    assert ("with today's workload" in str(detail)) is bool(growth)


@pytest.mark.slow
def test_a_backup_tier_is_not_repeated_for_each_sequence_with_a_lost_site():
    text = text_of(outages_chapter(two_clusters()))
    _, several = text.split("Several failures")

    assert "Recovery is from backup" not in several.partition("A ransomware attack")[0]


@pytest.mark.slow
def test_without_a_stated_wait_for_hardware_the_failure_modes_call_the_rto_not_proven():
    week = Tier(name="Office", site=TierTargets(rto_s=604_800, rpo_s=604_800))
    evidence = evidence_of(backed_up(tiered(single_site(2, vms=4), (week, slice(4))), replacement_wait_s=None))

    chapter = text_of(recovery_section(evidence.chosen))

    assert "RTO not proven" in chapter
    assert "target missed" not in chapter


@pytest.mark.parametrize(("rto_s", "expected"), [(604_800, "RTO not proven"), (3600, "missed")])
def test_the_workbook_calls_an_rto_missed_only_if_the_restore_alone_takes_longer(rto_s, expected):
    """4,000 GiB in an hour would need 1,193 MB/s; a week needs 7."""
    tier = Tier(name="Office", site=TierTargets(rto_s=rto_s, rpo_s=604_800))
    evidence = evidence_of(backed_up(tiered(single_site(2, vms=4), (tier, slice(4))), replacement_wait_s=None))

    against_rto = [str(row[3]) for row in failure_list(evidence.chosen).rows if row[3]]

    assert against_rto == [expected, expected]  # the site and its array


@pytest.mark.every_case
def test_the_restores_of_a_campus_include_its_loss():
    assert "The whole campus is lost" in rows(backup_chapter(evidence_of(backed_up(on("s2d-campus")))), "Event")


@pytest.mark.every_case
def test_beside_two_sites_a_campus_says_that_it_loses_a_rack():
    variants = [Assessment(on("s2d-campus")), Assessment(on("activecluster"))]
    (row,) = (row for row in rows_before_downtime(variants) if row.topic is OverviewTopic.SITE)

    assert ["a rack, not the campus" in str(cell.note) for cell in row.answers] == [True, False]


@pytest.mark.every_case
@pytest.mark.parametrize(("product", "is_exposed"), [("storage-replica", True), ("activecluster", False)])
def test_a_lone_node_that_carries_the_replication_is_reported_with_what_it_risks(product, is_exposed):
    """Storage Replica needs a running node at each site, and arrays mirror without any."""
    evidence = evidence_of(on_storage(product, 2, 1, no_votes=("p2",)))
    chapter = text_of(outages_chapter(evidence))

    assert ("whenever S1 is down" in str(warnings_text(evidence.project, evidence.chosen.assessment))) == is_exposed
    assert ("whenever S1 is down" in chapter) == is_exposed
    assert ("unreplicated writes, if the site is destroyed" in chapter) == is_exposed
