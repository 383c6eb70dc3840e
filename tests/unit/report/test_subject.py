"""Which variant a document is about, and the warning about a choice without a reason."""

import io

import pytest
from openpyxl import load_workbook

from designer.base.texts import ENGLISH
from designer.cli.main import main
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.design import Design
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.described_variant import DescribedVariant
from designer.report.document import DocumentWriter, report
from designer.report.profile import Profile
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import options_headline
from designer.report.subject import find_subject, missing_reason_notice
from tests.support.documents import assemble, gather
from tests.support.open_questions import variant_on
from tests.support.plain_texts import text_of

PROJECT = Project(designs=tuple(build(Blueprint(*shape, vms=2)) for shape in ((1, 1), (2, 1))))
"""Without a witness, only 2+1 keeps quorum when a node fails."""
OVERRULED = PROJECT.evolve(recommended="one-plus-one")


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize("with_comparison", [True, False])
@pytest.mark.parametrize(
    ("project", "design_id", "subject"),
    [
        (PROJECT, None, "2+1"),
        (PROJECT, "one-plus-one", "1+1"),
        (PROJECT.evolve(recommended="two-plus-one"), None, "2+1"),
        (OVERRULED, None, "1+1"),
        (OVERRULED.evolve(recommendation_reason="Two servers are all there is."), None, "1+1"),
    ],
)
def test_subject_is_the_choice_or_else_the_first_in_the_ranking(project, design_id, subject, with_comparison):
    found = find_subject(project, design_id, with_comparison=with_comparison)

    assert found.design.label == subject


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("star", "reason", "is_alone", "is_missing"),
    [
        (0, "", False, False),
        (1, "", False, True),
        (1, " ", False, True),
        (1, "Room to grow.", False, False),
        (1, "", True, False),
    ],
)
def test_a_reason_is_missing_only_where_a_cheaper_variant_meets_the_targets_too(star, reason, is_alone, is_missing):
    cheaper = variant_on("storage-replica")
    larger_nodes = tuple(node.evolve(memory_mib=2 * node.memory_mib) for node in cheaper.nodes)
    designs = cheaper, cheaper.evolve(id="dearer", label="Dearer", nodes=larger_nodes)
    project = Project(designs=designs, recommended=designs[star].id, recommendation_reason=reason)

    subject = find_subject(project, project.recommended if is_alone else None, with_comparison=False)

    assert (missing_reason_notice(subject) is not None) is is_missing


@pytest.mark.parametrize(
    ("project", "about", "is_recommended"),
    [
        (PROJECT, None, True),  # a command's draft
        (PROJECT, DescribedVariant("two-plus-one"), False),  # although it ranks first
        (PROJECT, "two-plus-one", False),
        (OVERRULED, "two-plus-one", False),
        (OVERRULED, "one-plus-one", True),
        (OVERRULED, DescribedVariant("two-plus-one"), True),  # the star decides
        (Project(designs=PROJECT.designs[:1]), None, True),
    ],
)
def test_a_variant_without_the_star_is_recommended_only_by_a_draft_or_if_it_is_the_only_one(
    project, about, is_recommended
):
    evidence = DocumentWriter(find_subject(project, about, with_comparison=False), ENGLISH).evidence

    assert str(ClientAdvice(evidence).headline).startswith("We recommend") is is_recommended
    assert ("we recommend" in str(options_headline(evidence))) is is_recommended


@pytest.mark.slow
def test_without_a_star_the_document_recommends_the_variant_that_ranks_first():
    document = assemble(gather(PROJECT, ENGLISH, BundledRuler()), Profile.HLD, "")

    assert "2+1 (recommended)" in text_of(*document.blocks)


@pytest.mark.slow
@pytest.mark.parametrize(
    "options",
    [
        {"profile": Profile.LLD},
        {"profile": Profile.AS_BUILT},
        {"design_id": "two-plus-one"},
        {"without": (Chapter.SUMMARY, Chapter.VARIANTS)},
    ],
)
def test_a_document_that_prints_no_comparison_makes_none(monkeypatch, options):
    monkeypatch.delattr("designer.report.subject.rank")

    book = load_workbook(io.BytesIO(report(PROJECT, translator=ENGLISH, kind="xlsx", **options)))

    assert any("P2" in str(value) for sheet in book for row in sheet.values for value in row)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("project", "options", "is_named"),
    [(PROJECT, [], True), (PROJECT, ["--design", "1+1"], False), (OVERRULED, [], False)],
)
def test_runbook_command_names_the_variant_that_nobody_chose(tmp_path, capsys, project, options, is_named):
    save(project, tmp_path / "in.geocluster")

    assert main(["runbook", str(tmp_path / "in.geocluster"), "-o", str(tmp_path / "out.md"), *options]) == 0

    assert ("the variant “2+1”" in capsys.readouterr().err) is is_named


def test_variants_without_nodes_have_a_short_overview_that_can_be_set():
    empty = Project(designs=tuple(Design(id=name, label=name) for name in "ab"))

    assert report(empty, translator=ENGLISH).startswith(b"%PDF")
