"""Tiers in the evaluator, the engine and the film."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.engine.scripted_failover import with_failover
from designer.model.era import Era
from designer.model.replica import ReplicaSettings
from designer.model.scenario import Movement, MovementKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.tiers import ERP, TEST, tiered
from tests.support.unstretched import replicated, script, single_site

SITE = "site:site-p"
MEMBERS = (ERP, slice(4, 6)), (TEST, slice(2))


def stretched():
    return build(Blueprint(2, 2, WitnessPlace.THIRD, vms=6, era=Era.W2025))


def both(design, event=SITE):
    return row(design, event).verdict, run(design, with_failover(design, script(f"{event}@0")))


def test_nobody_starts_the_replicas_of_a_tier_that_is_restored_from_backup():
    verdict, timeline = both(tiered(replicated(vms=6), *MEMBERS))

    assert verdict.outcome is Outcome.M_T
    assert set(verdict.left_out) == timeline.planned_off == {"vm-01", "vm-02"}
    assert set(timeline.still_down) == timeline.planned_off


@pytest.mark.parametrize("make", [replicated, single_site])
def test_it_is_an_outage_when_all_vms_stay_off_as_planned(make):
    verdict, timeline = both(tiered(make(vms=3), (TEST, slice(None))))

    assert (verdict.outcome, timeline.outcome) == (Outcome.O, RunOutcome.STOPPED)
    assert len(verdict.left_out) == len(timeline.planned_off) == 3


@pytest.mark.every_case
def test_confined_vms_are_excused_after_the_loss_of_their_site_or_of_all_its_nodes():
    design = tiered(stretched(), *MEMBERS)
    confined = (group.evolve(possible_owners=("p1", "p2"), preferred_owners=()) for group in design.groups[:2])
    design = design.evolve(groups=(*confined, *design.groups[2:]))

    verdict, timeline = both(design)
    assert (verdict.outcome, timeline.outcome) == (Outcome.T, RunOutcome.RECOVERED)
    assert set(verdict.left_out) == timeline.planned_off == {"vm-01", "vm-02"}
    verdict, timeline = both(design, "nodes:site-p")
    assert (verdict.outcome, verdict.left_out, timeline.planned_off) == (
        Outcome.X,
        ("vm-01", "vm-02"),
        {"vm-01", "vm-02"},
    )


def test_with_tiers_a_missing_replica_is_not_excused():
    design = replicated(vms=6)
    design = design.evolve(vms=(design.vms[0].evolve(replicated=False), *design.vms[1:]))

    assert row(design, SITE).verdict.left_out == ("vm-01",)
    assert row(tiered(design, MEMBERS[0]), SITE).verdict.outcome is Outcome.O


@pytest.mark.parametrize(
    ("make", "lead_s"),
    [(stretched, 4 * 1), (lambda: replicated(vms=6, settings=ReplicaSettings(changes_addresses=True)), 4 * 10)],
)
def test_the_first_tier_does_not_wait_for_the_four_vms_behind_it(make, lead_s):
    verdict, timeline = both(tiered(make(), MEMBERS[0]))

    assert verdict.vms[5].rto_us == timeline.end.vms[5].outage_us == verdict.rto_us - lead_s * 1_000_000


def test_a_planned_failover_leaves_them_at_the_primary():
    design = tiered(replicated(vms=6), *MEMBERS)
    timeline = run(design, script(Movement(kind=MovementKind.PLANNED_FAILOVER)))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert [design.node(vm.node).site for vm in timeline.end.vms] == ["site-p"] * 2 + ["site-s"] * 4
