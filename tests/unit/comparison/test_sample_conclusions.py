"""The conclusions about the samples agree with each other and use the design's own terms."""

import pytest

from designer.assessment.effects import FailureKind
from designer.base.texts import sentences
from designer.comparison.summary.key_rows import key_rows
from tests.support.improvements import changes, improvements_of
from tests.support.shipped import compared, sample_project


@pytest.mark.slow
@pytest.mark.parametrize("kind", [FailureKind.SITE, FailureKind.NODE])
@pytest.mark.parametrize("name", ["s2d-campus", "active-active", "article", "storage-replica"])
def test_the_criteria_state_the_worst_single_failure(name, kind):
    found = compared(name)
    worst = [column.assessment.singles.worst(kind) for column in found.columns]

    assert [cell.display_text for cell in found.criterion(f"{kind}-loss").cells] == [
        effect.impact.label for effect in worst
    ]
    kinds = (kind, FailureKind.ARRAY) if kind is FailureKind.SITE else (kind,)  # a site's figure covers its storage
    longest = [max(effect.rto_s for effect in column.assessment.singles.of(*kinds)) for column in found.columns]
    assert [cell.value for cell in found.criterion(f"rto-{kind}-s").cells] == longest


@pytest.mark.every_case
def test_the_compromise_of_the_article_wins_for_its_authors_reasons():
    """1+1 fails over to the other site for every failed server, and 2+2 needs a fourth one."""
    found = compared("article").recommendation

    assert str(found.deciding) == (
        "Of those compared, 2+1 is the least costly variant that meets every target (costs are estimated)."
    )
    assert list(map(str, found.gives_up)) == ["If a site is lost, the VMs run with less memory."]
    assert str(found.price[0]).replace("\u00a0", " ") == (
        "If a site is lost, an administrator restarts 6 VMs in about 62 min and the VMs run with less memory."
    )
    assert (found.step_down.design, found.step_up.design) == ("one-plus-one", "two-plus-two")
    assert "does not meet the target for restart on site" in str(found.step_down.text)
    assert "one server more" in str(found.step_up.text)
    assert changes(improvements_of(sample_project("article"))[0])[-1] == "no quorum vote for P2"


@pytest.mark.parametrize("name", [pytest.param("active-active", marks=pytest.mark.slow), "article", "s2d-campus"])
def test_a_sample_recommends_what_the_rule_gives(name):
    assert compared(name).recommendation.design == sample_project(name).recommended


@pytest.mark.every_case
def test_a_campus_has_racks():
    found = compared("s2d-campus")
    said = [found.recommendation.paragraph, *found.recommendation.price, found.recommendation.step_down.text]
    said += [sentences(risk.cause, risk.consequence) for risk in found.recommendation.risks]
    for row in key_rows(found):
        said += [row.title, *(answer.text for answer in row.answers)]

    assert [text for text in map(str, said) if "site" in text] == []
