"""What installation, configuration and a group's own policy change in the engine, evaluator and availability."""

import pytest

from designer.editing.cluster_enabler.configure import configured
from designer.engine.kernel.timeline import RunOutcome
from designer.model.policy import FailoverPolicy
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.structure.unconfigured import unconfigured
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.verdict import evaluate
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import changes, fails, moves, ran
from tests.unit.analysis.availability.logic.test_structure import assert_agrees, random_states, structure_of
from tests.unit.engine.operations.test_live_migration import ARTICLE, cancelled_because

READY = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))
INCOMPLETE = {
    "no Cluster Enabler resource": unconfigured(READY),
    "not installed on S1": changed_all(READY, "nodes", cluster_enabler_installed=False),
    "does not depend on": changed_all(READY, "groups", disk_depends_on_enabler=False),
}
ONE_RESTRICTED = changed(READY, "groups", "group-01", policy=FailoverPolicy.RESTRICT)
ONE_AUTOMATIC = changed(
    with_settings(READY, "enabler", policy=FailoverPolicy.RESTRICT), "groups", "group-02", policy=FailoverPolicy.AUTO
)
ONE_BARE_NODE = changed(READY, "nodes", "s1", cluster_enabler_installed=False)


def after_losing(design, target):
    return evaluate(design, parse_target(target, design)).vms


@pytest.mark.parametrize("reason", INCOMPLETE)
def test_a_cross_site_migration_completes_only_after_the_wizard(reason):
    cancelled_because(ran(INCOMPLETE[reason], moves()), reason)

    timeline = ran(configured(INCOMPLETE[reason]), moves())

    assert timeline.outcome is RunOutcome.COMPLETED
    assert changes(timeline, "vm-01")[1:-2] == ARTICLE


@pytest.mark.parametrize("reason", INCOMPLETE)
def test_before_the_wizard_only_local_failover_is_automatic(reason):
    design = INCOMPLETE[reason]

    assert [vm.outcome for vm in after_losing(design, "nodes:site-p")] == [Outcome.M_X, Outcome.M_X]
    assert after_losing(design, "node:p1")[0].outcome is Outcome.L
    assert ran(design, None, fails("nodes:site-p")).outcome is RunOutcome.STOPPED


def test_failover_goes_to_the_node_that_has_the_service():
    assert {(vm.outcome, vm.node) for vm in after_losing(ONE_BARE_NODE, "nodes:site-p")} == {(Outcome.X, "s2")}
    assert {vm.node for vm in ran(ONE_BARE_NODE, None, fails("nodes:site-p")).end.vms} == {"s2"}


@pytest.mark.parametrize("design", [ONE_RESTRICTED, ONE_AUTOMATIC])
def test_a_groups_policy_overrides_the_clusters(design):
    end = ran(design, None, fails("nodes:site-p")).end

    assert [vm.outcome for vm in after_losing(design, "nodes:site-p")] == [Outcome.M_X, Outcome.X]
    assert [end.pair(lun).writable for lun in ("lun-01", "lun-02")] == ["array-p", "array-s"]
    assert ran(design, moves()).outcome is RunOutcome.COMPLETED


@pytest.mark.slow
@pytest.mark.parametrize("design", [ONE_RESTRICTED, ONE_AUTOMATIC, ONE_BARE_NODE])
def test_availability_agrees_with_the_evaluator(design):
    derived = structure_of(design)

    assert_agrees(derived, random_states(len(derived.wiring.variables), 60))
