"""A preview that reuses the last one's work is the very document that an export gives."""

from concurrent.futures import CancelledError
from functools import cache

import pytest

from designer.assessment import assess
from designer.base.memoize import passing_owners
from designer.base.texts import ENGLISH
from designer.comparison.compare import compare
from designer.editing.commands.authoring import SetChapterText, SetLeadingRisks
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.properties import SetDocumentDetail, SetVote
from designer.film import walkthrough
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails
from designer.planning.blueprint import Blueprint
from designer.report import assemble, preview
from designer.report.chapter import Chapter, optional_chapters
from designer.report.document import DocumentWriter, report
from designer.report.preview import Preview, Previewer
from designer.report.profile import Profile
from designer.report.subject import find_subject
from designer.report.versions.issuing import issue_command
from designer.report.wording.edits import rewording
from designer.report.wording.names import SLIDES, chapter_of
from tests.support.blueprints import built
from tests.support.other_names import with_other_names
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow
UNPRINTABLE = "\U0010fffd"


@cache
def draft() -> Project:
    """It has a date, so that its PDF is reproducible."""
    return Project(title="Two and one", designs=(built(Blueprint(2, 1)),), document=DocumentDetails(date="2027-01-05"))


@cache
def first_preview() -> Preview:
    return Previewer().preview(draft())


def reworded(project: Project, text: str, name: str = "summary/recommendation") -> Project:
    state = next(state for state in first_preview().passages if state.name == name)
    return rewording(state, text).apply(project)


def issued(project: Project, version: str) -> Project:
    subject = find_subject(project, with_comparison=False)
    return issue_command(subject, version, "2027-01-05", ("A stored line.",)).apply(project)


def renamed(project: Project) -> Project:
    design = project.designs[0]
    return RenameElement(design.id, design.nodes[0].id, "renamed").apply(project)


def computed_anew(project: Project, profile: Profile) -> Preview:
    with passing_owners():
        return Previewer().preview(project, profile=profile)


def assert_as_exported(shown: Preview, project: Project) -> None:
    warnings = []
    assert shown.data == report(project, translator=ENGLISH, reproducible=True, warn=warnings.append)
    assert list(shown.warnings) == warnings


EDITS = {
    "rewording": lambda project: reworded(project, "Ours."),
    "hiding": lambda project: reworded(project, ""),
    "scope": SetChapterText("scope", "Only the cluster.").apply,
    "chapter text": SetChapterText("architecture", "As agreed.").apply,
    "summary": SetDocumentDetail("summary", "Orders must run.").apply,
    "decision": SetDocumentDetail("decision_asked", "Approve it.").apply,
    "risks": SetLeadingRisks((), ("replication-then-site",)).apply,
    "customer": SetDocumentDetail("customer", "Contoso").apply,
    "design": renamed,
    "vote": lambda project: SetVote(project.designs[0].id, "p2", 0).apply(project),
}


@pytest.mark.parametrize("edit", EDITS)
def test_after_an_edit_and_its_undo_the_preview_is_as_a_fresh_one(edit: str):
    previewer, edited = Previewer(), EDITS[edit](draft())
    previewer.preview(draft())

    shown = previewer.preview(edited)

    assert shown.data != first_preview().data
    assert shown == Previewer().preview(edited)
    assert_as_exported(shown, edited)
    assert previewer.preview(draft()) == first_preview()


@pytest.mark.parametrize("profile", [Profile.HLD, Profile.LLD])
@pytest.mark.parametrize("sample", ["three-variants", "stretch-or-replicate"])
def test_compares_assessments_and_the_played_failures_serve_also_after_a_renaming(
    sample: str, profile: Profile, monkeypatch
):
    project = sample_project(sample).evolve(document=draft().document)
    edited = project.evolve(designs=tuple(map(with_other_names, project.designs)))
    fresh = [computed_anew(state, profile) for state in (project, edited)]
    known = [variant.without_matrix() for variant in compare(project).assessments]
    assert all(variant.risks for variant in known)
    monkeypatch.setattr(assess, "failure_classes", pytest.fail)
    previewer = Previewer()

    assert previewer.preview(project, profile=profile, known=known) == fresh[0]
    monkeypatch.setattr(walkthrough, "replayed_simulation", pytest.fail)
    assert previewer.preview(edited, profile=profile) == fresh[1]


def test_the_first_edit_turns_an_issued_version_into_a_draft():
    previewer, version = Previewer(), issued(renamed(issued(draft(), "1.0")), "1.1")
    previewer.preview(version)
    edited = reworded(version, "Ours.")

    assert_as_exported(previewer.preview(edited), edited)
    assert_as_exported(previewer.preview(version), version)


def test_the_warning_of_an_unprintable_character_goes_with_it():
    previewer = Previewer()
    previewer.preview(draft())

    assert previewer.preview(reworded(draft(), UNPRINTABLE)).warnings != first_preview().warnings
    assert previewer.preview(draft()) == first_preview()


@pytest.mark.parametrize("edit", ["summary", "design"])
@pytest.mark.parametrize("share", [0.4, 0.9])
def test_a_cancelled_preview_leaves_nothing_behind(edit: str, share: float):
    def cancel(done: float) -> None:
        if done > share:
            raise CancelledError

    previewer = Previewer()
    previewer.preview(draft())
    with pytest.raises(CancelledError):
        previewer.preview(EDITS[edit](draft()), progress=cancel)

    assert previewer.preview(draft()) == first_preview()


def test_rewording_assesses_nothing_and_generates_no_chapter(monkeypatch: pytest.MonkeyPatch):
    previewer, edited = Previewer(), reworded(draft(), "Ours.")
    previewer.preview(draft())
    monkeypatch.setattr(preview, "find_subject", pytest.fail)
    monkeypatch.setattr(assemble, "_chapter", pytest.fail)

    assert any(state.own == "Ours." for state in previewer.preview(edited).passages)


@pytest.mark.parametrize("profile", Profile)
def test_no_chapter_that_is_kept_reads_the_architects_texts(profile: Profile):
    project = edited = issued(renamed(issued(draft(), "1.0")), "1.1").evolve(title="Edited since")
    for chapter in Chapter:
        text = edited.document.text_of(chapter).evolve(title=f"Title {chapter}", markdown=f"Text {chapter}")
        edited = edited.evolve(document=edited.document.with_text(text))
    for edit in ("summary", "decision", "risks", "hiding"):
        edited = EDITS[edit](edited)

    def generated(source: Project) -> assemble.GeneratedChapters:
        writer = DocumentWriter(find_subject(source, with_comparison=True), ENGLISH, also=optional_chapters(profile))
        writer.passages(profile)
        return writer.generated[profile, None]

    before, after = generated(project), generated(edited)

    assert {chapter for chapter in before if before[chapter] != after[chapter]} <= assemble.READ_OWN_TEXTS


@pytest.mark.parametrize("profile", Profile)
@pytest.mark.parametrize("sample", ["article", "stretch-or-replicate", "s2d-campus"])
def test_every_passage_of_the_document_has_a_region(sample: str, profile: Profile):
    shown = Previewer().preview(sample_project(sample), profile=profile)

    printed = [state for state in shown.passages if not state.passage.is_optional]
    names = {state.name for state in printed if chapter_of(state.name) != SLIDES}
    assert names - {region.name for region in shown.regions} == set()


def test_only_the_high_level_design_has_slides_and_risks():
    high, low = first_preview(), Previewer().preview(draft(), profile=Profile.LLD)

    assert chapter_of(high.passages[-1].name) == SLIDES
    assert set() < set(high.leading_keys) <= {risk.key for risk in high.offered_risks}
    assert SLIDES not in {chapter_of(state.name) for state in low.passages}
    assert low.offered_risks == low.leading_keys == ()


def test_the_slides_are_left_out_if_only_they_would_compare_the_variants():
    comparing = frozenset({Chapter.SUMMARY, Chapter.VARIANTS, Chapter.CRITERIA})

    shown = Previewer().preview(sample_project("stretch-or-replicate"), without=comparing)

    assert SLIDES not in {chapter_of(state.name) for state in shown.passages}
