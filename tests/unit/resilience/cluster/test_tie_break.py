"""The tie-break of 2012 R2 and later: who loses a vote, when that is chance, and how it is reported."""

from itertools import combinations

import pytest

from designer.analysis.run import analyse
from designer.analysis.version_change import in_era
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.cluster.votes import decisive_pick, initial_votes, settled_votes, tie_break_candidates
from designer.resilience.evaluation.matrix import row
from designer.runbook.cmdlets import set_quorum
from designer.runbook.dialect import dialect_of
from tests.support.agreement import differences
from tests.support.designs import with_settings

UNCERTAIN = "This is not certain"


def cluster(
    preferred: str | None, era: Era = Era.W2012R2, witness: WitnessPlace = WitnessPlace.THIRD, secondary: int = 2
) -> Design:
    return with_settings(build(Blueprint(2, secondary, witness, vms=2, era=era)), "quorum", preferred_site=preferred)


def rules(design: Design) -> dict[str, str]:
    return {finding.rule: finding.severity.value for finding in analyse(design) if "QU17" <= finding.rule <= "QU19"}


@pytest.mark.parametrize("era", [Era.W2012R2, Era.W2016])
@pytest.mark.parametrize(("preferred", "outcome", "votes"), [("site-s", Outcome.T, 2), ("site-p", Outcome.QT, 1)])
def test_the_preferred_site_keeps_two_of_three_votes_after_the_witness_fails(era, preferred, outcome, votes):
    design = cluster(preferred, era)

    verdict = row(design, "witness>site:site-p").verdict

    assert (verdict.outcome, verdict.quorum.gathered, verdict.quorum.total) == (outcome, votes, 3)
    assert UNCERTAIN not in str(verdict.reason)
    assert differences(design, "witness>site:site-p") == []


def test_the_preference_of_2012_r2_does_not_decide_a_race_for_the_witness():
    design = cluster("site-s")

    assert row(design, "link:link-lan").verdict.default == "primary"
    assert differences(design, "link:link-lan") == []


@pytest.mark.parametrize("era", [Era.W2012R2, Era.W2022])
@pytest.mark.parametrize(
    ("event", "is_chance"), [("site:site-p", True), ("site:site-s", True), ("link:link-lan", True), ("node:p1", False)]
)
def test_without_a_preference_an_even_split_is_not_presented_as_certain(era, event, is_chance):
    reason = row(cluster(None, era, WitnessPlace.NONE), event).verdict.reason

    assert (UNCERTAIN in str(reason)) is is_chance


def test_the_pick_is_decisive_exactly_where_another_pick_changes_the_majority():
    design = cluster(None, witness=WitnessPlace.NONE)
    nodes, votes = ("p1", "p2", "s1", "s2"), initial_votes(design)

    for group in (group for size in range(1, 5) for group in combinations(nodes, size)):
        majorities = {len(set(group) - {picked}) >= 2 for picked in nodes}
        assert (decisive_pick(design, votes, (group,)) is not None) is (len(majorities) == 2)


@pytest.mark.parametrize(("era", "candidates"), [(Era.W2012R2, "p1 p2 s1 s2"), (Era.W2016, "s1 s2")])
def test_2012_r2_has_no_preference_left_once_the_named_node_is_down(era, candidates):
    design = cluster("site-p", era, WitnessPlace.NONE, secondary=3)

    votes = settled_votes(design, ("p1", "p2", "s1", "s2"), Down(nodes=frozenset({"s3"})))

    assert tie_break_candidates(design, votes) == tuple(candidates.split())


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(
    ("design", "expected"),
    [
        (cluster("site-s", Era.W2008R2SP1), {"QU17": "warning"}),
        (cluster("site-s", Era.W2012), {"QU17": "warning"}),
        (with_settings(cluster("site-s"), "quorum", dynamic=False), {"QU17": "warning"}),
        (cluster("site-s"), {"QU19": "info"}),
        (cluster("site-s", Era.W2016), {}),
        (cluster(None), {"QU18": "info"}),
        (cluster("site-w"), {"QU18": "info"}),
        (cluster(None, Era.W2022, WitnessPlace.NONE), {"QU18": "warning"}),
        (cluster(None, secondary=1), {}),
        (cluster(None, Era.W2012), {}),
    ],
)
def test_findings_say_what_becomes_of_the_preference(design, expected):
    assert rules(design) == expected


@pytest.mark.parametrize(
    ("preferred", "era", "node"),
    [
        ("site-s", Era.W2012R2, "P2"),
        ("site-p", Era.W2012R2, "S2"),
        (None, Era.W2012R2, None),
        ("site-s", Era.W2012, None),
        ("site-s", Era.W2016, None),
    ],
)
def test_the_runbook_of_2012_r2_names_a_node_of_the_other_site(preferred, era, node):
    design = cluster(preferred, era)

    lines = set_quorum(design, dialect_of(design)).text.splitlines()

    assert lines[1:] == (
        [f"(Get-Cluster).LowerQuorumPriorityNodeID = (Get-ClusterNode -Name '{node}').Id"] if node else []
    )


@pytest.mark.parametrize(
    ("preferred", "era", "after"),
    [("site-p", Era.W2012R2, "site-p"), ("site-s", Era.W2012, "site-s"), ("site-p", Era.W2012, None)],
)
def test_an_older_version_drops_only_the_default_preference_and_says_so(preferred, era, after):
    moved, notes = in_era(cluster(preferred, Era.W2022), era)

    assert moved.cluster.quorum.preferred_site == after
    assert ("no preferred site" in map(str, notes)) is (after is None)
