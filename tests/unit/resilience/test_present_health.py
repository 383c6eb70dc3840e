"""The evaluator and the simulation both start from what is down, paused or suspended today."""

from functools import cache, partial
from random import Random

import pytest

from designer.analysis.headroom import site_loss_headroom
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.recovery import LostData
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.stopped_replication import lone_replicators
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import DuplicateDesign
from designer.model.array import PairState
from designer.model.era import Era
from designer.model.node import NodeCondition
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.sections.story.explanations import every_day_explanation
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.votes import initial_votes
from designer.resilience.evaluation.verdict import evaluate
from tests.support.agreement import differences, rto_bound_us, two_cluster_differences
from tests.support.designs import changed
from tests.support.today import COPY_ID, TODAY_ID, edited, seeded_today, with_copy, with_faults, with_today


@cache
def two_plus_two(era=Era.W2019):
    return build(Blueprint(2, 2, witness=WitnessPlace.THIRD, era=era))


def after(design, event):
    return evaluate(design, parse_target(event, design))


def without_witness(design):
    return design.evolve(witness=design.witness.evolve(is_failed=True))


def test_the_explanation_of_a_normal_day_names_a_copy_that_is_out_of_date():
    design = two_plus_two()
    lun = next(lun for lun in design.luns if lun.r2)

    assert lun.name not in str(every_day_explanation(design))
    assert lun.name in str(every_day_explanation(changed(design, "luns", lun.id, state=PairState.SUSPENDED)))


def test_a_node_that_is_down_has_no_vote():
    votes = initial_votes(changed(two_plus_two(), "nodes", "s2", condition=NodeCondition.DOWN))

    # Three nodes are an odd number, so the dynamic witness does not vote either.
    assert (dict(votes.nodes), votes.witness) == ({"p1": 1, "p2": 1, "s1": 1, "s2": 0}, 0)


def test_without_its_witness_a_cluster_with_static_votes_does_not_survive_a_site():
    design = two_plus_two(Era.W2008R2SP1)

    assert after(design, "site:site-p").quorum.winners
    assert not after(without_witness(design), "site:site-p").quorum.winners


@pytest.mark.parametrize("condition", [NodeCondition.DOWN, NodeCondition.PAUSED])
def test_a_node_that_is_down_or_paused_has_no_room(condition):
    healthy = two_plus_two()
    design = changed(healthy, "nodes", "s1", condition=condition)

    assert "s1" in {vm.node for vm in after(healthy, "site:site-p").vms}
    assert "s1" not in {vm.node for vm in after(design, "site:site-p").vms}
    assert site_loss_headroom(design).nodes == ("s2",)


def test_a_fault_gives_one_finding_and_changes_no_other():
    today = with_today().today
    before = {finding.rule for finding in analyse(today)}

    assert {finding.rule for finding in analyse(without_witness(today))} == before | {"QU22"}


def test_a_copy_of_today_starts_healthy_and_stays_so():
    faults = (
        SetProperty(TODAY_ID, "s2", "condition", NodeCondition.DOWN),
        SetProperty(TODAY_ID, "witness", "is_failed", True),
        SetProperty(TODAY_ID, with_today().today.luns[0].id, "state", PairState.SUSPENDED),
    )
    copied_first = edited(with_copy(), *faults).design(COPY_ID)
    copied_later = edited(with_today(), *faults, DuplicateDesign(TODAY_ID)).designs[1]

    for copy in (copied_first, copied_later):
        assert copy.node("s2").condition is NodeCondition.UP
        assert not copy.witness.is_failed
        assert copy.luns[0].state is PairState.SYNCHRONIZED


def test_no_server_is_said_to_stop_replication_that_has_stopped_already():
    today = with_today().today
    suspended = Assessment(changed(today, "luns", today.luns[0].id, state=PairState.SUSPENDED))

    assert lone_replicators(suspended.design, suspended.singles.of()) == ()


def test_the_free_space_of_a_volume_grows_with_it():
    lun = two_plus_two().luns[0].evolve(free_gib=5)

    assert lun.evolve(r1=lun.r1.evolve(size_gib=lun.r1.size_gib + 50)).free_gib == 55


SEEDS = [*range(10), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(10, 100))]


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_the_simulation_ends_as_the_evaluator_says(seed):
    design = with_faults(seeded_today(seed), Random(seed))
    running = [node for node in design.nodes if node.condition is not NodeCondition.DOWN]
    events = [*(f"node:{node.id}" for node in running), *(f"site:{site.id}" for site in design.data_sites)]

    compare = two_cluster_differences if design.replica else partial(differences, bound_us=rto_bound_us(design))

    assert [(event, found) for event in events if (found := compare(design, event))] == []


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_data_is_at_risk_while_replication_is_suspended(seed):
    today = seeded_today(seed, replicated_only=True)
    mirrored = [lun for lun in today.luns if lun.r2 is not None and any(lun.id in vm.luns for vm in today.vms)]
    suspended = changed(today, "luns", Random(seed).choice(mirrored).id, state=PairState.SUSPENDED)

    figures = judged_table(Assessment(suspended)).overall(RowId.SITE).figures

    assert any(recovery.loss is not LostData.NONE for recovery in figures.recoveries)
