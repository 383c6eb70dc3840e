"""What a stretch cluster with Storage Replica does after each loss, by Microsoft's documentation (S56)."""

import re

import pytest

from designer.engine.kernel.state import VmCondition, Waiting
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.array import PairState, ReplicationMode
from designer.model.link import LinkProtocol
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, matrix, row
from tests.support.agreement import differences
from tests.support.designs import changed_all
from tests.support.replica import replicated, sources
from tests.support.scripts import fails, ran, repairs
from tests.support.whole_runs import explore

HOUR_S = 3600
LINKS = "link:link-replication+link:link-lan"


@pytest.mark.parametrize(
    ("event", "outcome", "unprotected", "source", "node"),
    [
        ("node:p1", Outcome.L, False, "array-p", "p2"),
        ("nodes:site-s", Outcome.N, True, "array-p", "p1"),
        ("fabric:site-s", Outcome.N, True, "array-p", "p1"),
        ("array:array-s", Outcome.N, True, "array-p", "p1"),
        ("array:array-p", Outcome.T, True, "array-s", "p1"),
        ("fabric:site-p", Outcome.T, True, "array-s", "p1"),
        ("nodes:site-p", Outcome.T, True, "array-s", "s1"),
        ("site:site-p", Outcome.T, True, "array-s", "s1"),
        (LINKS, Outcome.R, True, "array-p", "p1"),
        ("witness", Outcome.N, False, "array-p", "p1"),
    ],
)
def test_a_loss_ends_as_documented(event, outcome, unprotected, source, node):
    design = replicated()

    verdict, end = row(design, event).verdict, ran(design, None, fails(event)).end

    assert (verdict.outcome, verdict.unprotected, verdict.data_loss) == (outcome, unprotected, DataLoss.NONE)
    assert (end.pairs[0].writable, end.pairs[0].state is not PairState.SYNCHRONIZED) == (source, unprotected)
    assert (end.vms[0].node, end.vms[0].condition, end.writes[0].lost) == (node, VmCondition.RUNNING, 0)
    assert differences(design, event) == []


@pytest.mark.parametrize(
    ("mode", "event", "outcome"),
    [(ReplicationMode.ASYNC, "site:site-p", Outcome.M_T), (ReplicationMode.SYNC, f"{LINKS}+witness", Outcome.Q)],
)
def test_a_loss_needs_an_administrator(mode, event, outcome):
    design = changed_all(replicated(), "luns", mode=mode)

    assert row(design, event).verdict.outcome is outcome
    assert ran(design, None, fails(event)).outcome.value == "stopped"
    assert differences(design, event) == []


@pytest.mark.parametrize(("winner", "source"), [("site-p", "array-p"), ("site-s", "array-s")])
def test_replication_resumes_by_itself_from_the_side_that_kept_quorum(winner, source):
    timeline = ran(replicated(), None, fails(f"race:{winner}"), fails(LINKS, 1), repairs(LINKS, HOUR_S))

    assert sources(timeline) == [(source, PairState.SYNCHRONIZED)]
    assert {vm.condition for vm in timeline.end.vms} == {VmCondition.RUNNING}


@pytest.mark.parametrize("gap", ["nodes:site-s", "fabric:site-s"])
def test_an_hour_without_receiving_nodes_leaves_a_stale_copy(gap):
    design = replicated(3, 3) if gap == "nodes:site-s" else replicated()
    actions = [fails(gap), fails("array:array-p", HOUR_S), repairs(gap, HOUR_S + 1)]

    waiting = ran(design, None, *actions)
    promoted = ran(design, None, *actions, repairs("promote:lun-01/array-s", 2 * HOUR_S))

    assert {vm.waits_for for vm in waiting.end.vms} == {Waiting.PERSON}
    assert promoted.end.writes[0].lost_us == HOUR_S * 1_000_000


def test_node_failures_share_no_cached_result_with_the_loss_of_a_site_s_last_node():
    from_one_start = {found.event: found.verdict for found in matrix(replicated(2, 1))}

    assert [from_one_start[event].unprotected for event in ("node:p1", "node:s1", "node:p2")] == [False, True, False]


def test_a_fibre_channel_link_does_not_replicate_through_a_cut_lan():
    design = changed_all(replicated(), "replication_links", protocol=LinkProtocol.FC, carried_by=None)

    assert row(design, "link:link-lan").verdict.unprotected
    assert sources(ran(design, None, fails("link:link-lan"))) == [("array-p", PairState.SUSPENDED)]


def test_a_vm_that_restarts_at_the_other_site_leaves_its_volume_behind():
    design = changed_all(replicated(), "groups", preferred_owners=("p1", "s1"))

    timeline = ran(design, None, fails("node:p1"))

    assert (timeline.end.vms[0].node, timeline.end.vms[0].through) == ("s1", "p2")
    assert sources(timeline) == [("array-p", PairState.SYNCHRONIZED)]
    assert differences(design, "node:p1") == []


@pytest.mark.slow
def test_no_explanation_speaks_of_srdf():
    design = replicated()
    texts = [str(row(design, event).verdict.reason) for event in events_of(design)]
    for event in ("site:site-p", "fabric:site-p", "nodes:site-s", LINKS):
        steps = ran(design, None, fails(event), repairs(event, HOUR_S)).steps
        texts += [f"{step.text} {step.why} {step.otherwise}" for step in steps]

    assert [text for text in texts if re.search(r"R1|R2|SRDF|swap|Enabler|Both arrays", text)] == []


def test_a_vm_placed_away_from_its_volume_is_redirected_from_the_start():
    timeline = ran(changed_all(replicated(), "vms", node="s1"), None, fails("witness", 10))

    assert [vm.through for vm in timeline.start.vms] == ["p1", "p1"]


@pytest.mark.release
def test_no_single_fault_violates_an_invariant():
    found = explore(replicated(1, 1))

    assert found.violations == ()
    assert found.dead_ends == ()
    assert found.runs
