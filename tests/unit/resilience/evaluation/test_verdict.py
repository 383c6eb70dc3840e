"""Verdicts away from the blueprint: domino, no Cluster Enabler, unclustered VMs, stale pairs, half-built designs."""

import pytest

from designer.model.array import PairState
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.workload import StartPriority
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import evaluate
from tests.support.designs import changed, changed_all, with_settings

SHARE = Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2)


def judged(design: Design, event: str) -> Verdict:
    return evaluate(design, parse_target(event, design))


def test_domino_turns_a_lost_link_into_an_outage():
    """Both sides become not ready at the first write that cannot be mirrored; with domino off nothing stops."""
    design = build(SHARE)

    assert judged(changed_all(design, "luns", domino=True), "link:link-replication").outcome is Outcome.O
    assert judged(design, "link:link-replication").outcome is Outcome.N


def test_without_cluster_enabler_a_person_changes_the_roles():
    verdict = judged(with_settings(build(SHARE), "enabler", product=EnablerProduct.NONE), "nodes:site-p")

    assert verdict.outcome is Outcome.M_X
    assert verdict.is_manual


def test_a_group_without_its_enabler_resource_stays_where_its_storage_is():
    verdict = judged(changed(build(SHARE), "groups", "group-01", cluster_enabler_resource=False), "nodes:site-p")

    assert [vm.outcome for vm in verdict.vms] == [Outcome.M_X, Outcome.X]


def test_a_vm_outside_the_cluster_needs_no_quorum_but_dies_with_its_node():
    design = build(Blueprint(1, 1, vms=1)).evolve(groups=())

    assert judged(design, "link:link-lan").outcome is Outcome.N
    assert judged(design, "node:p1").outcome is Outcome.O


def test_a_lun_without_a_copy_cannot_follow():
    design = changed_all(build(SHARE), "luns", r2=None)

    assert judged(design, "nodes:site-p").outcome is Outcome.O
    assert judged(design, "node:p1").outcome is Outcome.L


def test_a_pair_suspended_before_is_never_taken_over():
    design = changed_all(build(SHARE), "luns", state=PairState.SUSPENDED)

    verdict = judged(design, "site:site-p")

    assert verdict.outcome is Outcome.M_T
    assert verdict.data_loss == "since-suspend"
    assert evaluate(design, parse_target("node:s1", design)).unprotected


def test_the_other_side_of_a_split_pair_is_an_old_copy_for_an_administrator_to_promote():
    verdict = judged(changed_all(build(SHARE), "luns", state=PairState.SPLIT), "site:site-p")

    assert (verdict.outcome, verdict.data_loss) == (Outcome.M_T, "since-suspend")


@pytest.mark.parametrize("state", [PairState.INVALID, PairState.SYNC_IN_PROGRESS])
def test_inconsistent_copies_are_no_copies(state):
    design = changed_all(build(SHARE), "luns", state=state)

    assert judged(design, "site:site-p").outcome is Outcome.O


def test_asynchronous_copies_may_lose_seconds():
    design = changed_all(build(SHARE), "luns", state=PairState.CONSISTENT)

    verdict = judged(design, "nodes:site-p")

    assert verdict.outcome is Outcome.X
    assert verdict.data_loss == "seconds"


def test_after_a_failover_the_way_back_copies_first():
    """R1 at the primary array, running at the secondary since a failover: the way back is a failback."""
    design = changed_all(build(SHARE), "luns", writable="array-s", state=PairState.FAILED_OVER)
    design = changed_all(design, "vms", node="s1")

    verdict = judged(design, "nodes:site-s")

    assert verdict.outcome is Outcome.X
    assert {vm.row for vm in verdict.vms} == {"D10"}


def test_while_r1_is_updated_the_group_waits():
    design = changed_all(build(SHARE), "luns", writable="array-s", state=PairState.R1_UPDATING)
    design = changed_all(design, "vms", node="s1")

    assert {vm.row for vm in judged(design, "nodes:site-s").vms} == {"D11"}


def test_a_single_path_is_lost_with_one_fabric():
    """P1 hangs on one fabric only: its VM restarts on P2, which has two and takes it at once: 60 + 30 + 66 s."""
    design = build(Blueprint(2, 1, vms=1))
    links = tuple(link.evolve(paths=1) if link.node == "p1" else link for link in design.san_links)

    verdict = judged(design.evolve(san_links=links), "path:site-p")

    assert verdict.outcome is Outcome.L
    assert verdict.rto_us == 156_000_000


def test_a_replication_link_over_the_host_fabric_dies_with_it():
    verdict = judged(changed_all(build(SHARE), "replication_links", shares_host_fabric=True), "fabric:site-p")

    assert verdict.outcome is Outcome.T
    assert verdict.unprotected


def test_memory_goes_to_high_priority_first():
    """Priorities are ranks from 2012 on (1.5)."""
    adjusted = {"witness": WitnessPlace.THIRD, "no_votes": ("p2",)}
    design = build(Blueprint(2, 1, secondary_memory_mib=8192, vms=2, era=Era.W2012, **adjusted))
    last = design.vms[1].evolve(priority=StartPriority.HIGH)

    assert judged(design, "site:site-p").not_started == ("vm-02",)
    assert judged(design.evolve(vms=(design.vms[0], last)), "site:site-p").not_started == ("vm-01",)


def test_what_does_not_fit_beside_its_neighbours_goes_to_the_other_site():
    """P2 has 10000 − 384 − 293 = 9323 MiB: two VMs of 4096 + 56. The third goes to S1, roles swapped."""
    design = build(Blueprint(2, 1, node_memory_mib=10_000, vms=4))

    verdict = judged(design, "node:p1")

    assert [vm.outcome for vm in verdict.vms] == [Outcome.X, Outcome.N, Outcome.X, Outcome.N]
    assert [vm.node for vm in verdict.vms] == ["s1", "p2", "s1", "p2"]


def test_possible_owners_are_never_left():
    design = build(Blueprint(2, 1, vms=1))
    group = design.groups[0].evolve(possible_owners=("p1", "s1"), preferred_owners=("p1",))

    verdict = judged(design.evolve(groups=(group,)), "node:p1")

    assert [vm.node for vm in verdict.vms] == ["s1"]


def test_separate_subnets_are_noticed_by_the_cross_subnet_threshold():
    """1 s × 20 beats instead of 1 s × 5: 15 s later."""
    design = build(Blueprint(1, 1, vms=1, witness=WitnessPlace.THIRD))
    routed = with_settings(changed_all(design, "networks", stretched=False), "heartbeat", cross_subnet_threshold=20)

    assert judged(design, "node:p1").rto_us == 85_000_000
    assert judged(routed, "node:p1").rto_us == 100_000_000


def test_a_witness_path_of_its_own_matters():
    """Without the secondary site's path to the share only the primary side can win it."""
    design = build(Blueprint(1, 1, vms=1, witness=WitnessPlace.THIRD))

    assert judged(design, "link:link-lan+link:path-s").outcome is Outcome.N
    assert judged(design, "link:link-lan+link:path-p").outcome is Outcome.X


@pytest.mark.parametrize(
    ("era", "place", "event", "outcome"),
    [
        # P1 and P2 go on; with the share out of reach P2 gives its vote up, and the cluster lives and dies with P1.
        (Era.W2016, WitnessPlace.SECONDARY, "link:link-lan>node:p2", Outcome.L),
        (Era.W2016, WitnessPlace.SECONDARY, "link:link-lan>node:p1", Outcome.Q),
        (Era.W2012R2, WitnessPlace.THIRD, "link:path-p+link:path-s>node:s1>node:p2", Outcome.L),
        # The version before has no such vote: 2 nodes and the share are 3 votes, and P1 alone has 1 of them.
        (Era.W2012, WitnessPlace.SECONDARY, "link:link-lan>node:p2", Outcome.Q),
    ],
)
def test_a_dynamic_witness_out_of_reach_has_no_vote(era, place, event, outcome):
    assert row(build(Blueprint(2, 1, witness=place, era=era)), event).verdict.outcome is outcome


def test_designs_without_both_sites_have_no_events():
    assert events_of(Design(id="empty", label="Empty")) == ()


def test_unknown_pairs_are_a_mistake_of_the_caller():
    with pytest.raises(KeyError):
        at_start(build(Blueprint(1, 1))).pair("lun-99")


def test_without_a_vote_every_vm_stands_whatever_fails():
    """There is no majority of nothing (S43): the cluster never forms, and nothing is unharmed by a loss."""
    design = build(Blueprint(2, 1, vms=2, no_votes=("p1", "p2", "s1")))

    for event in events_of(design):
        verdict = judged(design, event)
        assert (verdict.outcome, verdict.rto_us) == (Outcome.O, None)
        assert str(verdict.reason).startswith(
            "There are no quorum votes, so the cluster cannot start. "
            "2 VMs cannot run at all in this variant as designed."
        )


def test_a_vm_that_stood_before_is_no_survivor_and_hides_nothing_of_the_others():
    """VM-01 has its only copy at the other site: it never runs, while VM-02 is judged as ever."""
    design = build(Blueprint(2, 1, vms=2))
    first = design.luns[0]
    design = design.evolve(luns=(first.evolve(r1=first.r2, r2=None), *design.luns[1:]))
    unharmed, restarted = judged(design, "node:s1"), judged(design, "node:p2")

    assert (unharmed.outcome, restarted.outcome) == (Outcome.N, Outcome.L)
    assert "1 VM cannot run at all in this variant as designed." in str(unharmed.reason)


def test_a_vm_outside_the_cluster_runs_without_quorum():
    design = build(Blueprint(1, 1, vms=1, no_votes=("p1", "s1"))).evolve(groups=())

    assert judged(design, "node:s1").outcome is Outcome.N
    assert judged(design, "node:p1").outcome is Outcome.O
