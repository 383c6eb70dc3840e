"""Requirements are answered: by their author, and by what the design does beside what it promises."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.variants import AddRegisterEntry
from designer.model.policy import Targets
from designer.model.project import Project
from designer.model.project_data.register import RegisterKind
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.content import Table, walk
from designer.report.placeholders import placeholders_in
from designer.report.profile import Profile, number_for
from designer.report.sections.failures import failures_section
from tests.support.documents import gather, registers_beside
from tests.support.plain_texts import cells_of, plain


def gathered(targets):
    design = build(Blueprint(2, 1, vms=2))
    project = Project(designs=(design.evolve(cluster=design.cluster.evolve(targets=targets)),))
    project = AddRegisterEntry(RegisterKind.REQUIREMENT, "VMs stay available.").apply(project)
    return gather(project, ENGLISH, BundledRuler())


def tables(targets):
    return [
        block
        for block in registers_beside(gathered(targets), Chapter.SUMMARY, Chapter.TESTS).blocks
        if isinstance(block, Table)
    ]


@pytest.mark.slow
def test_what_is_promised_is_met_or_not_and_the_rest_is_not_judged():
    """A neighbour takes a server over in 75 s; a lost site waits for a person, 2 × 30 min and more."""
    asked, _ = tables(Targets(recovery_s=120, data_loss_s=0))
    judged = {row[0]: row[-1] for row in map(cells_of, asked.rows)}

    assert judged["A site is lost"] == "target missed"
    assert judged["A server fails"] == "met"
    assert judged["A VM moves to the other site"] == ""


@pytest.mark.every_case
def test_the_table_has_every_action_that_no_summary_lists():
    evidence = gathered(Targets(recovery_s=120))
    actions = [plain(point.action) for point in evidence.requirements.open_points]

    def listed(*, has_summary):
        table, *_ = registers_beside(evidence, Chapter.TESTS, *[Chapter.SUMMARY] * has_summary).blocks
        return [action for action in actions if any(action in cells_of(row)[-1] for row in table.rows)]

    assert 0 < len(actions) <= 5
    assert (listed(has_summary=True), listed(has_summary=False)) == ([], actions)


@pytest.mark.every_case
def test_every_outage_that_is_longer_than_promised_says_so():
    """The target covers every single failure; of the rows, only the primary site and its array take so long."""
    evidence = gathered(Targets(recovery_s=120))
    table = next(node for node in walk((failures_section(evidence.chosen),)) if isinstance(node, Table))

    assert [cells_of(row)[0] for row in table.rows if "target missed" in cells_of(row)[2]] == [
        "Primary site",
        "Array P",
    ]


@pytest.mark.every_case
def test_a_requirement_without_an_answer_is_an_open_point_and_no_note_to_the_client():
    _, typed = tables(Targets())
    points = placeholders_in(gathered(Targets()).project, Profile.HLD)

    assert cells_of(typed.rows[0]) == ["VMs stay available."]
    assert list(map(str, points)) == ["The requirement req-1 has no design response."]


@pytest.mark.parametrize(
    ("numbers", "profile", "expected"),
    [
        ("GEO-HLD-001", Profile.HLD, "GEO-HLD-001"),
        ("GEO-HLD-001", Profile.LLD, ""),
        ("GEO-HLD-001, GEO-LLD-002", Profile.LLD, "GEO-LLD-002"),
        ("GEO-HLD-001, GEO-LLD-002", Profile.AS_BUILT, ""),
        ("geo_asb_3", Profile.AS_BUILT, "geo_asb_3"),
        ("DOC-4711", Profile.LLD, "DOC-4711"),
        ("", Profile.HLD, ""),
    ],
)
def test_a_document_carries_no_number_of_another_kind(numbers, profile, expected):
    assert number_for(profile, numbers) == expected
