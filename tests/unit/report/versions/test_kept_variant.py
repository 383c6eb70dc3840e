"""Without a star, the documents keep to the variant that was issued, and say so where another ranks first."""

import pytest

from designer.base.texts import ENGLISH
from designer.comparison.compare import compare
from designer.comparison.recommend import architects_choice
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.variants import RecommendDesign, RemoveDesign
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import options_headline
from designer.report.sections.story.price import printed_reference
from designer.report.subject import documented_design, find_subject
from designer.report.versions.history import current_version
from designer.report.versions.issuing import issue_command
from designer.report.wording.outdated import documented_design_id
from tests.support.documents import gather
from tests.support.open_questions import project_of, variant_on

pytestmark = pytest.mark.every_case

POOL, ARRAYS = "s2d-stretch", "storage-replica"


def issued(project, design_id, version):
    subject = find_subject(project, design_id, with_comparison=False)
    return issue_command(subject, version, "2027-02-01", ()).apply(project)


def issued_pool():
    """S2D stretch was issued as the cheaper variant. Without the vendor's support, it now ranks second."""
    project = project_of(variant_on(POOL), variant_on(ARRAYS), array=200_000)
    project = project.evolve(document=project.document.evolve(customer="Dairy"))
    return issued(project, POOL, "1.0")


def test_the_issued_variant_stays_the_subject_and_the_version_stays_final():
    project = issued_pool()
    subject = find_subject(project, with_comparison=True)

    assert subject.comparison.recommendation.design == ARRAYS
    assert {subject.design.id, documented_design(project).id, documented_design_id(project)} == {POOL}
    assert current_version(subject).name == "1.0"
    assert str(subject.warning).startswith("storage-replica ranks first, but the documents keep to the variant of")


def test_the_document_and_compare_describe_both_variants_alike():
    project = issued_pool()
    evidence = gather(project, ENGLISH, BundledRuler())
    advice = ClientAdvice(evidence)
    choice = architects_choice(project, compare(project))

    as_issued, ranking = map(str, advice.reasons())

    assert as_issued == str(choice.as_issued) == "This is the variant that was issued as version 1.0."
    assert ranking.startswith("Our ranking puts storage-replica first: storage-replica meets every target. s2d-stretch")
    assert str(options_headline(evidence)) == "We recommend s2d-stretch, although storage-replica ranks first"
    assert "does not depend on a vendor's unconfirmed support" in str(choice.worse[0])
    assert (advice.to_confirm, advice.steps) == ((), ())


def test_the_costs_stay_relative_to_the_issued_variant():
    assert printed_reference(gather(issued_pool(), ENGLISH, BundledRuler())).design.id == POOL


def test_a_star_comes_before_the_issued_variant():
    assert documented_design(RecommendDesign(ARRAYS).apply(issued_pool())).id == ARRAYS


def test_the_latest_version_decides():
    assert issued(issued_pool(), ARRAYS, "2.0").chosen_id == ARRAYS


def test_a_deleted_variant_leaves_the_choice_to_the_ranking():
    assert RemoveDesign(POOL).apply(issued_pool()).chosen_id is None


def test_a_version_for_another_customer_decides_nothing():
    project = issued_pool()

    assert documented_design(project.evolve(document=project.document.evolve(customer="Brewery"))).id == ARRAYS
