"""The chapters of a document agree with each other and claim no source for the architect's own values."""

from collections.abc import Iterable
from functools import cache

import pytest

from designer.analysis.figures.replication_link import write_budget
from designer.assessment.assess import Assessment
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.design import Design
from designer.model.era import Era
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.report.content import Paragraph, Table
from designer.report.evidence import Evidence, analysed
from designer.report.sections.assumptions import assumptions_section
from designer.report.sections.inventory.storage import storage_section
from designer.report.sections.quorum import quorum_section
from designer.report.sections.requirements import requirements_table
from designer.runbook.outline import outline
from tests.support.blueprints import built
from tests.support.designs import changed, with_settings
from tests.support.documents import gather
from tests.support.sample_projects import article
from tests.support.storage_designs import on_storage


def active_active() -> Design:
    return on_storage("activecluster", vms=4)


@cache
def evidence_of(design: Design) -> Evidence:
    return gather(Project(title="Review", designs=(design,)), ENGLISH, BundledRuler())


def of_type(kind: type, blocks: Iterable[object]) -> list:
    return [block for block in blocks if isinstance(block, kind)]


@pytest.mark.parametrize(
    ("part", "changes", "title", "grade"),
    [
        ("resiliency", {"period_s": 240}, "Wait for an unresponsive server", "V"),
        ("resiliency", {"period_s": 10}, "Wait for an unresponsive server", "J"),
        ("resiliency", {"storage_timeout_s": 1800}, "Longest pause", "V"),
        ("resiliency", {"storage_timeout_s": 120}, "Longest pause", "J"),
        ("migration", {"efficiency_percent": 94}, "Usable share", "F"),
        ("migration", {"efficiency_percent": 70}, "Usable share", "J"),
    ],
)
def test_only_a_default_is_graded_as_documented_or_measured(part, changes, title, grade):
    studied = analysed(Assessment(with_settings(active_active(), part, **changes)), ENGLISH, BundledRuler())
    (table,) = of_type(Table, assumptions_section(studied).blocks)

    assert [row[2] for row in of_type(tuple, table.rows) if str(row[0]).startswith(title)] == [grade]


def test_the_procedures_give_the_worse_ending_of_a_race():
    times = {
        str(procedure.title).removeprefix("The ").split()[0].capitalize(): str(procedure.time)
        for procedure in outline(active_active())
    }

    assert "; at worst, outage of" in times["Link"]
    assert "at worst" not in times["Primary"]


@pytest.mark.every_case
def test_the_storage_chapter_does_not_say_that_an_unsupported_product_works():
    design = article().designs[-1].evolve(waivers=())
    intro = str(of_type(Paragraph, storage_section(evidence_of(design).chosen).blocks)[0].text)

    assert "SRDF/CE does not support these arrays" in intro
    assert "coordinates" not in intro


@pytest.mark.every_case
def test_a_blackout_that_is_not_the_tested_one_is_explained():
    busy = changed(active_active(), "vms", "vm-04", dirty_mib_s=900)

    rows = requirements_table(evidence_of(with_settings(busy, "targets", blackout_ms=30_000))).rows

    (result,) = (row[2] for row in rows if str(row[0].text) == "A VM moves to the other site")
    assert "up to" in str(result)


@pytest.mark.every_case
def test_fewer_votes_after_successive_failures_are_explained():
    dynamic, static = (
        str(of_type(Table, quorum_section(evidence_of(design).chosen).blocks)[-1].note)
        for design in (active_active(), article().designs[-1])
    )

    assert "dynamic quorum" in dynamic
    assert "dynamic quorum" not in static


@pytest.mark.parametrize(
    ("target", "words"), [(None, "a budget of 5.0\u00a0ms is assumed"), (2, "the budget is 2.0\u00a0ms")]
)
def test_a_write_budget_that_nobody_entered_is_marked_as_assumed(target, words):
    design = with_settings(active_active(), "targets", write_ms=target)

    assert words in str(write_budget(design, design.replication_links[0]).reason)


@pytest.mark.every_case
def test_a_long_quorum_table_merges_equal_rows_and_counts_every_pair_of_nodes():
    studied = evidence_of(built(Blueprint(8, 8, era=Era.W2025, witness=WitnessPlace.THIRD, vms=1))).chosen

    rows = of_type(Table, quorum_section(studied).blocks)[-1].rows
    titles = [str(row[0].text) for row in rows]

    # The VM is on P1, so 1 × 8 pairs stop it and 7 × 8 do not.
    assert titles[3:6] == [
        "server P1 and server S1 together (and 7 similar cases)",
        "server P2 and server S1 together (and 55 similar cases)",
        "all servers of the primary site",
    ]
