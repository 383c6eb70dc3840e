"""What the documents, slides and runbook say of a backup.

Four VMs use 1,000 GiB each, of which 5 % change daily. One takes 36 min to restore at 500 MB/s. Over 80 % of 1 Gbit/s,
reduced by half, the rate is 200 MB/s, and one takes 89 min. The decision adds 30 min.
"""

import re
from functools import cache

import pytest

from designer.model.backup import CopyPlace
from designer.model.requirements import Tier, TierTargets
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.sections.failures import failures_section, recovery_section
from designer.report.sections.hld.backup import backup_chapter
from designer.report.sections.hld.operations import security_section
from designer.report.sections.hld.outages import outages_chapter
from designer.report.sections.requirements import requirements_table
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import SlideTopic
from designer.runbook.acceptance.plan import whole_plan
from designer.runbook.assemble import assemble
from tests.support.documents import summary_section
from tests.support.evidence import evidence_of
from tests.support.plain_texts import prose_of
from tests.support.restores import IMMUTABLE_COPY
from tests.support.tiers import STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site

HOUR_S = 3600
POLICY = IMMUTABLE_COPY.evolve(change_percent=5, copy_place=CopyPlace.OUTSIDE, copy_mbit=1000)


def backed_up(design, **settings):
    requirements = design.cluster.requirements.evolve(backup=POLICY.evolve(**settings))
    vms = tuple(vm.evolve(used_disk_gib=1000) for vm in design.vms)
    return design.evolve(cluster=design.cluster.evolve(requirements=requirements), vms=vms)


@cache
def one_site(rto_h=72, **settings):
    """The client accepts days, and new hardware takes two."""
    days = Tier(name="Office", site=TierTargets(rto_s=rto_h * HOUR_S, rpo_s=48 * HOUR_S))
    design = tiered(single_site(2, vms=4), (days, slice(4)))
    return evidence_of(backed_up(design, replacement_wait_s=48 * HOUR_S, **settings))


@cache
def two_clusters():
    design = tiered(replicated(2, 1, vms=4), (STANDARD, slice(2)), (TEST, slice(2, 4)))
    vms = tuple(vm.evolve(replicated=vm.tier != "Test") for vm in design.vms)
    return evidence_of(backed_up(design.evolve(vms=vms)))


def plain(*texts):
    return " ".join(word for text in texts for word in str(text).split())


@pytest.mark.every_case
def test_the_chapter_gives_the_design_in_place_of_general_advice():
    """A full backup of 2,000 GiB, 20 increments of 100, and 2,100 of working space."""
    text = prose_of(backup_chapter(one_site()))

    assert all(fact in text for fact in ("needs 6,100 GiB", "block cloning", "at least 6 TiB"))
    assert "Daily job It takes 7.2 min" in text
    assert "Daily copy It takes 18 min" in text
    assert "A site is lost Office (4 VMs) 54 h 24 h" in text
    assert "Ransomware All VMs; backups go back 14 days at least 6.5 h" in text
    assert "not in the bill" not in text


def test_an_owned_backup_exists_and_must_have_the_capacity():
    text = prose_of(backup_chapter(one_site(owned=True)))

    assert "Your existing backup" in text
    assert "6,100 GiB" in text
    assert "The bill" not in text


def test_without_a_policy_backup_was_not_designed():
    evidence = evidence_of(single_site(2, vms=4))

    assert "backup is out of scope" in prose_of(backup_chapter(evidence))
    assert "Ransomware" not in prose_of(outages_chapter(evidence))
    assert not any(test.event.startswith("restore") for test in evidence.chosen.planned_tests)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("make", "in_cell", "in_sentence"),
    [
        (one_site, "54 h", "in about 54 h"),
        (
            two_clusters,
            "hardware delivery + 3.5 h",
            "3.5 h (after|once) new hardware (arrives|has arrived)|Once new hardware has arrived, .* in 3.5 h",
        ),
    ],
)
def test_every_output_gives_the_same_restore_after_the_loss_of_the_site(make, in_cell, in_sentence):
    evidence = make()
    chosen = evidence.chosen
    failure_tables = (outages_chapter(evidence), recovery_section(chosen), failures_section(chosen))
    others = (summary_section(evidence), backup_chapter(evidence), requirements_table(evidence))
    steps = [step for procedure in assemble(chosen.design).procedures for step in procedure.steps]
    runbook = plain(*(note for step in steps for note in step.notes))

    for text in (*map(prose_of, (*failure_tables, *others)), runbook):
        assert re.search(f"{re.escape(in_cell)}|{in_sentence}", text)
        assert "24 h" in text
        assert "does not assess" not in text
        assert "until restored" not in text
    assert all("Ransomware" in prose_of(table) for table in failure_tables)
    assert "for a restore, are not assessed" not in runbook


@pytest.mark.every_case
def test_no_restore_is_promised_where_the_backups_are_lost_with_the_site():
    evidence = one_site(copy_place=CopyPlace.NONE, immutable_days=0)

    assert "No backup left if a site is lost" in prose_of(summary_section(evidence))
    assert "No backup is left for Office (4 VMs)" in prose_of(backup_chapter(evidence))
    assert "Ransomware No backup is safe" in prose_of(backup_chapter(evidence))


@pytest.mark.every_case
def test_the_data_of_a_single_site_leaves_it_with_the_copy():
    assert "All data stays at one site" not in prose_of(security_section(one_site().chosen.design))


@pytest.mark.slow
def test_the_slide_of_the_risks_has_a_line_on_ransomware_in_place_of_the_general_one():
    slide = next(slide for slide in build_deck(two_clusters()).slides if slide.topic is SlideTopic.RISKS)
    rows = (plain(*(cell.text for cell in row)) for row in slide.parts[0].rows)
    (line,) = (row for row in rows if row.startswith("Ransomware encrypts the data"))

    assert "at least 6.5 h" in line
    assert "Replication is not a backup" not in plain(line, *slide.notes)


@pytest.mark.every_case
def test_every_architecture_times_a_restore_from_each_repository():
    """The limits are 1.5 times 36 and 89 min."""
    stretched = backed_up(build(Blueprint(1, 1, WitnessPlace.THIRD, vms=4)))
    for design in (stretched, one_site().chosen.design, two_clusters().chosen.design):
        local, copy = (test for test in whole_plan(design, (), None) if test.event.startswith("restore:"))

        assert "within 54 min" in plain(local.limit)
        assert "within 2.2 h" in plain(copy.limit)


def test_a_restore_rate_that_would_break_the_rto_does_not_pass():
    """Of 55 h, the wait and the decision leave 6.5 h for four VMs."""
    assert "within 97 min" in plain(whole_plan(one_site(rto_h=55).chosen.design, (), None)[-1].limit)
