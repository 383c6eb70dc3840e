"""The reason for a refusal is true at the moment of the request."""

import pytest

from designer.engine.status.ending import ending_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played

_FLAPPING = ("fail node:s1", "repair node:s1") * 3
"""By default, a node that leaves three times in an hour is quarantined for 7,200 s (S7)."""


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        (("repair quorum:p1",), "P1 is already in a running cluster"),
        (("fail site:site-p", "repair quorum:s1@8"), "still detecting"),
        (("fail site:site-p", "repair quorum:s1@21"), "regrouping"),
        (("fail link:link-lan+link:link-replication", "repair quorum:s1"), "P1 and P2 have quorum"),
    ],
)
def test_forced_quorum_is_refused_for_the_reason_that_holds(lines, words):
    assert words in str(played(design_named("storage-replica"), *lines).actions[-1].refusal)


@pytest.mark.parametrize("line", ["start s1", "drain s1", "migrate vm-01 s1", "evacuate site-p", "repair quorum:s1"])
def test_a_refusal_names_the_quarantine_and_its_length(line):
    refusal = played(design_named("iscsi"), *_FLAPPING, line).actions[-1].refusal

    assert "S1 runs, but is quarantined for 2\N{NO-BREAK SPACE}h" in str(refusal)


def test_the_ending_says_how_much_is_left_of_a_quarantine():
    design = design_named("iscsi")

    timeline = played(design, *_FLAPPING, "wait 1800", "fail site:site-p")

    assert "ends in 90\N{NO-BREAK SPACE}min" in str(ending_of(design, timeline).text)
    assert not any("No node is left" in str(step.text) for step in timeline.steps)
