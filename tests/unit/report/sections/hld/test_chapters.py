"""The high-level design as a client reads it: a one-page summary, prose chapters, and no outcome codes."""

import re

import pytest

from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import AccessPoint, Targets
from designer.model.project_data.estate import ClusterSummary, Count, EstateSummary, LeftOut, LeftOutReason
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import Figure, walk
from designer.report.evidence import Evidence
from designer.report.profile import Profile
from designer.report.sections.hld.networks import networks_section, short_networks_section
from designer.report.sections.hld.operations import (
    backup_section,
    directory_section,
    monitoring_section,
    security_section,
)
from designer.report.sections.hld.scope import current_state_section
from designer.report.sections.requirements import requirements_table
from designer.runbook.acceptance.plan import MIGRATION
from tests.support.documents import assemble
from tests.support.evidence import evidence_of
from tests.support.plain_texts import text_of
from tests.support.write_loads import with_settings

SMALL = build(Blueprint(2, 1, vms=2))


@pytest.fixture(scope="module")
def overruled() -> Evidence:
    """1+1 is recommended although 2+1 survives a node failure better."""
    weaker = build(Blueprint(1, 1, vms=2))
    return evidence_of(weaker, SMALL, recommended=weaker.id, recommendation_reason="Only two rack slots are free.")


@pytest.mark.every_case
@pytest.mark.parametrize("profile", Profile)
def test_no_document_prints_an_outcome_code(overruled: Evidence, profile: Profile):
    text = text_of(*assemble(overruled, profile, "").blocks)

    assert not re.findall(r"\b(?:QX|QT|M-T|M-X)\b|^[NLXTQOR](?: u$|$|:)", text, re.MULTILINE)


@pytest.mark.every_case
def test_the_test_plan_begins_with_a_live_migration_and_requirements_name_their_tests():
    evidence = evidence_of(with_settings(SMALL, targets=Targets(recovery_s=600, blackout_ms=30_000)))
    tests = {test.id: test for test in evidence.chosen.planned_tests}
    table = requirements_table(evidence)
    traced = {str(row[0].text): tests[row[-2].text].event for row in table.rows if row[-2].text != "–"}

    assert tests["T-01"].event == traced["A VM moves to the other site"] == MIGRATION
    assert traced["A site is lost"] == "site:site-p"
    assert [test.event for test in tests.values() if test.repeats] == [list(tests.values())[-2].event]


@pytest.mark.every_case
def test_capacity_and_migration_have_charts(overruled: Evidence):
    blocks = walk(assemble(overruled, Profile.LLD, "", also=(Chapter.CAPACITY, Chapter.MIGRATION)).blocks)
    charts = {ENGLISH.render(block.caption): ENGLISH.render(block.alt) for block in blocks if isinstance(block, Figure)}

    assert "After a site failure: S1" in charts["Memory of the fullest server, before and after a failure"]
    assert "Storage switchover: 5\u00a0s" in charts["Duration of the migration's phases"]


def test_the_current_state_sums_the_inventory_and_is_absent_without_one():
    estate = EstateSummary(
        source="RVTools",
        clusters=(ClusterSummary(name="A", running=3, vcpus=8, memory_mib=4096), ClusterSummary(running=1, vcpus=2)),
        systems=(Count(name="Debian", count=3), Count(count=2)),
        left_out=(LeftOut(reason=LeftOutReason.POWERED_OFF, vms=1),),
    )
    text = text_of(current_state_section(estate))

    assert "4 VMs run, with 10 vCPUs and 4 GiB" in text
    assert "Other or unknown\n2" in text
    assert "All VMs" in text
    assert "All VMs" not in text_of(current_state_section(estate.evolve(systems=(Count(name="Debian", count=4),))))
    assert "Powered off in the inventory\n1" in text
    assert current_state_section(None) is None


def test_security_follows_the_windows_version_and_the_witness():
    current = text_of(security_section(build(Blueprint(2, 2, WitnessPlace.CLOUD, era=Era.W2025))))
    old = text_of(security_section(SMALL))

    assert all(word in current and word not in old for word in ("is set to encrypt its live migration", "access key"))
    assert "sends it unencrypted" in old


def test_dns_delays_clients_only_where_subnets_differ():
    routed = SMALL.evolve(networks=tuple(network.evolve(stretched=False) for network in SMALL.networks))
    routed = with_settings(routed, access_point=AccessPoint(host_record_ttl_s=300))

    assert "for up to 5 min" in text_of(directory_section(routed))
    assert "needs a new IP address" in text_of(short_networks_section(Assessment(routed)))
    assert "clients do not wait for DNS updates" in text_of(directory_section(SMALL))


def test_an_empty_design_has_no_prose_chapters():
    writers = (
        networks_section,
        directory_section,
        security_section,
        backup_section,
        monitoring_section,
    )

    assert [write(Design(id="empty", label="Empty")) for write in writers] == [None] * len(writers)
    assert short_networks_section(Assessment(Design(id="empty", label="Empty"))) is None


def test_durations_have_no_fractions_of_a_millisecond():
    assert [ENGLISH.render(duration_text(time)) for time in (820_840, 1_220)] == ["820\u00a0ms", "1.2\u00a0ms"]
