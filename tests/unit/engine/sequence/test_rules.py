"""The reason for a refusal is true at the moment of the request."""

import pytest

from designer.drawing.overlays.overlay import condition_in
from designer.engine.status.ending import ending_of
from designer.engine.status.run_status import status_of
from designer.film.next_action import next_action
from designer.film.script import script_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played, sequence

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
def test_a_refusal_names_the_quarantine_and_the_time_left(line):
    refusal = played(design_named("iscsi"), *_FLAPPING, "wait 1800", line).actions[-1].refusal

    assert "S1 runs, but is quarantined for another 90\N{NO-BREAK SPACE}min" in str(refusal)


def test_the_ending_says_how_much_is_left_of_a_quarantine():
    design = design_named("iscsi")

    timeline = played(design, *_FLAPPING, "wait 1800", "fail site:site-p")

    assert "quarantined for another 90\N{NO-BREAK SPACE}min" in str(ending_of(design, timeline).text)
    assert not any("No server is left" in str(step.text) for step in timeline.steps)


def test_status_and_picture_say_how_much_is_left_of_a_quarantine_after_a_wait():
    design = design_named("iscsi")
    timeline = played(design, *_FLAPPING, "wait 1800")

    state = script_of(design, timeline).state_shown(timeline, len(timeline.steps) - 1)

    assert "90\N{NO-BREAK SPACE}min" in str(status_of(design, state).faults[0])
    assert str(condition_in(design, state).quarantined["s1"]) == "90\N{NO-BREAK SPACE}min"


@pytest.mark.parametrize("name", ["iscsi", "hyper-v-replica"])
def test_a_node_rejoins_after_one_regroup_once_its_quarantine_is_cleared(name):
    design = design_named(name)

    timeline = played(design, *_FLAPPING, "clear-quarantine s1")

    assert "s1" in timeline.end.quorums[-1].active_members
    assert timeline.actions[-1].busy_us == design.cluster.timings.regroup_ms * 1000


@pytest.mark.parametrize(("lines", "words"), [((), "S1 is not quarantined"), (_FLAPPING[:-1], "S1 is not running")])
def test_only_the_quarantine_of_a_running_node_can_be_cleared(lines, words):
    assert words in str(played(design_named("iscsi"), *lines, "clear-quarantine s1").actions[-1].refusal)


@pytest.mark.parametrize("later", [(), ("fail site:site-p",)])
def test_the_next_action_clears_the_quarantine(later):
    design, lines = design_named("iscsi"), (*_FLAPPING, *later)

    assert next_action(design, sequence(*lines), played(design, *lines)).actions[0].command == "clear-quarantine s1"
