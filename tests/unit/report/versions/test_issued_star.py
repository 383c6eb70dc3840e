"""Issuing a version stars its variant, and an older file gets the star that its version would have set."""

import json

import pytest

from designer.editing.commands.variants import RecommendDesign, RemoveDesign
from designer.persistence.codec import decode, encode
from designer.report.subject import documented_design, find_subject
from designer.report.versions.history import current_version
from tests.support.issued_projects import issued, with_details
from tests.support.open_questions import project_of, variant_on

pytestmark = pytest.mark.every_case

POOL, ARRAYS = "s2d-stretch", "storage-replica"


def draft():
    """Without the vendor's support, the pool ranks second."""
    return with_details(project_of(variant_on(ARRAYS), variant_on(POOL), array=200_000), customer="Dairy")


def reopened(project, *, star, schema=15):
    document = json.loads(encode(RecommendDesign(star).apply(project))) | {"schema": schema}
    return decode(json.dumps(document).encode(), "older")


def test_issuing_stars_the_variant_and_the_version_is_final():
    project = issued(draft(), design_id=POOL)

    assert documented_design(draft()).id == ARRAYS
    assert project.recommended == documented_design(project).id == POOL
    assert current_version(find_subject(project, POOL, with_comparison=False)).name == "1.0"


@pytest.mark.parametrize(("design_id", "reason"), [(POOL, ""), (ARRAYS, "The client owns the arrays.")])
def test_the_reason_stays_only_with_its_variant(design_id, reason):
    starred = draft().evolve(recommended=ARRAYS, recommendation_reason="The client owns the arrays.")

    project = issued(starred, design_id=design_id)

    assert (project.recommended, project.recommendation_reason) == (design_id, reason)
    assert current_version(find_subject(project, design_id, with_comparison=False)).name == "1.0"


def test_an_older_file_stars_the_variant_of_its_latest_version():
    project = issued(issued(draft(), design_id=ARRAYS), "2.0", design_id=POOL)

    assert reopened(project, star=None).recommended == POOL
    assert reopened(project, star=ARRAYS).recommended == ARRAYS


def test_a_star_that_was_removed_does_not_come_back():
    assert reopened(issued(draft(), design_id=POOL), star=None, schema=16).recommended is None


def test_an_older_file_gets_no_star_for_a_deleted_variant_or_another_customer():
    project = issued(issued(draft(), design_id=ARRAYS), "2.0", design_id=POOL)
    for_brewery = project.evolve(document=project.document.evolve(customer="Brewery"))

    assert reopened(RemoveDesign(POOL).apply(project), star=None).recommended is None
    assert reopened(for_brewery, star=None).recommended is None
