"""The conclusions about the samples agree with each other and use the design's own terms."""

import pytest

from designer.assessment.effects import FailureKind
from designer.base.texts import ENGLISH
from designer.comparison.summary.key_rows import Topic, key_rows
from designer.report.sections.comparison import criterion_cell
from tests.support.shipped import compared


@pytest.mark.parametrize("kind", [FailureKind.NODE, FailureKind.SITE])
@pytest.mark.parametrize(
    "name", [pytest.param("active-active", marks=pytest.mark.slow), "article", "s2d-campus", "storage-replica"]
)
def test_the_criteria_state_the_worst_single_failure(name, kind):
    found = compared(name)
    worst = [column.assessment.singles.worst(kind) for column in found.columns]

    assert [cell.told for cell in found.criterion(f"{kind}-loss").cells] == [effect.impact.label for effect in worst]
    assert [cell.value for cell in found.criterion(f"rto-{kind}-s").cells] == [effect.rto_s for effect in worst]


@pytest.mark.slow
def test_a_slow_recovery_is_not_reported_as_vms_that_stay_off():
    criterion = compared("active-active").criterion("rto-site-s")

    assert ENGLISH.render(criterion_cell(criterion, criterion.cells[2]).text).endswith("min, target missed")


def test_a_winner_that_misses_more_targets_gives_the_deciding_failures_first():
    second = str(compared("article").recommendation.paragraph).split(". ")[1]

    assert second == "It ranks above 2+2 because 2+2 also stops when Secondary site or the LAN fails"


def test_advice_is_not_an_advantage_of_another_variant():
    found = compared("article").recommendation

    assert found.price == (*found.advantages, found.takeover.sentence)


def test_a_site_and_then_a_node_leave_all_six_vms_off_where_no_node_is_left():
    (row,) = (row for row in key_rows(compared("article")) if row.topic is Topic.SITE_THEN_NODE)

    assert [str(answer.text) for answer in row.answers] == ["6 VMs stay off", "All VMs run again", "6 VMs stay off"]


def test_a_campus_has_racks():
    found = compared("s2d-campus")
    said = [found.recommendation.paragraph, *found.recommendation.price]
    said += [risk.statement for risk in found.recommendation.risks]
    for row in key_rows(found):
        said += [row.title, row.scope, *(answer.text for answer in row.answers)]

    assert [text for text in map(str, said) if "site" in text] == []
