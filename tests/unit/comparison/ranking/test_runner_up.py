"""What the runner-up's text says of a failed array, for which the overview has no row."""

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.ranking.steps import runner_up
from tests.support.open_questions import supported, variant_on


@pytest.mark.every_case
@pytest.mark.parametrize(("cheaper", "is_reported"), [("storage-replica", True), ("s2d-stretch", False)])
def test_riding_through_a_failed_array_is_shown_beside_a_variant_that_has_arrays_too(cheaper, is_reported):
    first, rival = (Assessment(supported(variant_on(product))) for product in (cheaper, "powerstore-metro"))

    text = str(runner_up(first, [rival]).text)

    assert ("In return, it interrupts the VMs less when an array fails" in text) == is_reported
    assert not (is_reported and "does not recover noticeably better" in text)
