"""A document is Final only if it has the content that was issued."""

from functools import cache

import pytest

from designer.assets.translations import translator
from designer.model.project import Project
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter
from designer.report.document import DocumentWriter, report
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.report.profile import Profile
from designer.report.subject import find_subject
from tests.support.blueprints import built
from tests.support.issued_projects import issued
from tests.support.office_files import parts_of
from tests.support.own_wording import reworded

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

FINAL, DRAFT = ("1.0", "final"), ("1.1", "draft")
SMALL, LARGE = "one-plus-one", "two-plus-two"


@cache
def variants():
    return Project(designs=(built(Blueprint(1, 1, vms=2)), built(Blueprint(2, 2, vms=2))), recommended=LARGE)


@cache
def version():
    return issued(variants())


def cover_of(project, kind="pdf", profile=Profile.HLD, design_id=None, language="en", **options):
    subject = find_subject(project, design_id, with_comparison=False)
    writer = DocumentWriter(subject, translator(language), only_file=(profile, kind), **options)
    details = writer.subject.project.document
    return details.version, details.status


def exported(project, folder, **options):
    """Issue version 1.0 with a single small file, and return the project as it is saved."""
    order = HandoverOrder(folder, {Deliverable.DIAGRAMS: ("graphml",)}, version="1.0", **options)
    return decode(encode(export_handover(project, order).command.apply(project)), "saved")


@pytest.mark.parametrize("kind", ["pdf", "docx", "xlsx", "pptx"])
def test_the_issued_variant_without_the_others_is_a_draft(kind):
    assert cover_of(version(), kind) == FINAL
    assert cover_of(version(), kind, design_id=LARGE) == DRAFT


def test_a_variant_that_was_issued_alone_is_final_only_alone(tmp_path):
    project = exported(variants(), tmp_path, design_id=LARGE)

    assert [cover_of(project, design_id=key) for key in (LARGE, None, SMALL)] == [FINAL, DRAFT, DRAFT]


def test_naming_the_only_variant_changes_nothing():
    assert cover_of(issued(Project(designs=variants().designs[:1])), design_id=SMALL) == FINAL


@pytest.mark.parametrize(
    ("kind", "options", "cover"),
    [
        ("pdf", {"without": [Chapter.SUMMARY]}, DRAFT),
        ("docx", {"also": [Chapter.CABLING]}, DRAFT),
        ("xlsx", {"without": [Chapter.MATERIALS]}, DRAFT),
        ("pdf", {"profile": Profile.LLD}, FINAL),
        ("pdf", {"profile": Profile.AS_BUILT}, DRAFT),
        # These options leave the file as it is.
        ("pdf", {"also": [Chapter.SUMMARY], "without": [Chapter.CABLING]}, FINAL),
        ("xlsx", {"without": [Chapter.SUMMARY]}, FINAL),
    ],
)
def test_other_chapters_make_a_draft(kind, options, cover):
    assert cover_of(version(), kind, **options) == cover


def test_chapters_that_were_left_out_of_the_version_must_stay_out(tmp_path):
    project = exported(variants(), tmp_path, without=frozenset({Chapter.SUMMARY}))

    assert (cover_of(project, without=[Chapter.SUMMARY]), cover_of(project)) == (FINAL, DRAFT)


def test_a_translation_is_final_unless_it_lacks_the_architects_wording(tmp_path):
    plain = Project(designs=variants().designs[:1])
    english = reworded(plain, {"scope/covered": "Mine"})
    both = reworded(english, {"scope/covered": "Moje"}, "cs")

    projects = [exported(project, tmp_path / str(number)) for number, project in enumerate((plain, english, both))]

    assert [cover_of(project) for project in projects] == [FINAL] * 3
    assert [cover_of(project, language="cs") for project in projects] == [FINAL, DRAFT, FINAL]


def test_the_file_is_marked_and_a_warning_says_why():
    warnings = []

    data = report(version(), translator=translator("en"), kind="xlsx", without=[Chapter.SITES], warn=warnings.append)

    assert any(b"DRAFT" in part for part in parts_of(data).values())
    assert [dict(warning.params) for warning in warnings] == [{"next": "1.1", "version": "1.0"}]
