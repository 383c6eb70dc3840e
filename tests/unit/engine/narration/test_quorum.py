"""The simulator explains a count of votes with the same figures and caveats as the failure matrix."""

from designer.model.era import Era
from tests.support.scripts import design, fails, ran, with_share


def reasons(timeline) -> str:
    return " ".join(str(step.why) for step in timeline.steps)


def test_a_reachable_witness_is_counted():
    assert "6 of 7 votes" in reasons(ran(with_share(3, 3), None, fails("node:p1")))


def test_a_random_tie_break_is_named():
    for site in ("site:site-p", "site:site-s"):
        assert "This is not certain" in reasons(ran(design(2, 2, era=Era.W2012R2), None, fails(site)))
