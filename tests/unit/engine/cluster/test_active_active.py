"""Pairs that both sides write to: which side goes on follows the vendors' guides (S28 p. 153, S41)."""

import pytest

from designer.model.array import PairState, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from designer.runbook.timing.rehearsal import (
    ends_of,
    simulate_failure,
    simulate_failure_and_failback,
)
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import fails, moves, ran, repairs, with_share
from tests.unit.engine.test_agreement import same_end

SRDF, VPLEX = ReplicationTechnology.SRDF_METRO, ReplicationTechnology.VPLEX_METRO


def metro(*shape: int, technology: ReplicationTechnology = SRDF, witness: bool = True, **changes: object) -> Design:
    """A cluster without a Cluster Enabler; R1, the preferred side, is at the primary site, where the VMs run."""
    design = with_share(*shape, era=Era.W2019)
    design = changed_all(design, "luns", technology=technology, **changes)
    design = with_settings(design, "enabler", product=EnablerProduct.NONE)
    return design.evolve(cluster=design.cluster.evolve(metro_witness=witness))


def at_both_sites(**changes: object) -> Design:
    """Two VMs on one shared volume, one at each site."""
    design = metro(csv=True, **changes)
    return changed(changed_all(design, "vms", luns=("lun-01",)), "vms", "vm-02", node="s1")


@pytest.mark.parametrize("technology", [SRDF, VPLEX])
@pytest.mark.parametrize("event", ["array:array-p", "site:site-p"])
def test_with_a_witness_the_other_side_goes_on(technology, event):
    assert row(metro(technology=technology), event).verdict.outcome is Outcome.L


@pytest.mark.parametrize("event", ["array:array-p", "site:site-p"])
def test_without_a_witness_a_person_is_needed_where_the_preferred_side_is_lost(event):
    verdict = row(metro(witness=False), event).verdict

    assert verdict.outcome is Outcome.M_T
    assert "has suspended I/O" in str(verdict.reason)


def test_machines_at_both_sites_write_to_one_volume():
    timeline = ran(at_both_sites(), None)

    assert [vm.condition.value for vm in timeline.end.vms] == ["running", "running"]
    assert timeline.end.pairs[0].arrays_writable == ("array-p", "array-s")


def test_a_cut_between_the_arrays_stops_the_side_that_is_not_preferred():
    """A plain disk there is lost to its VM; a shared volume is reached through a node of the other site (S68)."""
    apart = changed(metro(), "vms", "vm-02", node="s1")
    for design, places in ((apart, {"p1", "p2"}), (at_both_sites(), {"s1"})):
        timeline = ran(design, None, fails("link:link-replication"))

        first, second = timeline.end.vms
        assert timeline.end.pairs[0].arrays_writable == ("array-p",)
        assert first.node == "p1"
        assert second.node in places
        assert second.condition.value == "running"


def test_a_host_that_reaches_both_arrays_does_not_notice_the_loss_of_one():
    design = metro()
    across = tuple(
        link.evolve(id=f"{link.id}-across", array="array-s") for link in design.san_links if link.array == "array-p"
    )

    verdict = row(design.evolve(san_links=(*design.san_links, *across)), "array:array-p").verdict

    assert verdict.outcome is Outcome.N
    assert verdict.unprotected


def test_a_live_migration_changes_nothing_at_the_arrays():
    timeline = ran(metro(), moves())

    assert timeline.outcome.value == "completed"
    assert {step.state.pairs for step in timeline.steps} == {timeline.start.pairs}


@pytest.mark.parametrize(("technology", "state"), [(SRDF, PairState.SUSPENDED), (VPLEX, PairState.SYNCHRONIZED)])
def test_only_vplex_brings_the_lost_side_up_to_date_by_itself(technology, state):
    lost, back = fails("site:site-p"), repairs("site:site-p", 3_600_000)
    timeline = ran(metro(technology=technology), None, lost, back)

    assert {(pair.writable, pair.state) for pair in timeline.end.pairs} == {("array-s", state)}


@pytest.mark.every_case
def test_what_a_person_let_go_on_comes_back_into_step_and_the_machines_go_home():
    design = metro(witness=False)
    ends = ends_of(design)
    assert ends is not None

    loss = simulate_failure(design, "site:site-p", ends.other)
    back = simulate_failure_and_failback(design, loss.event, loss.site)

    assert loss.promoted == ("lun-01", "lun-02")
    assert [(move.to.id, move.refused) for move in back.moves.each] == [("p1", None), ("p2", None)]


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(1, 1), (2, 1), (2, 2)])
@pytest.mark.parametrize("witness", [False, True])
@pytest.mark.parametrize("preferred", [None, "array-s"])
def test_judgement_and_run_agree(shape, witness, preferred):
    same_end(metro(*shape, witness=witness, writable=preferred))


@pytest.mark.slow
@pytest.mark.parametrize("witness", [False, True])
def test_judgement_and_run_agree_on_a_volume_that_both_sites_share(witness):
    same_end(at_both_sites(witness=witness))
