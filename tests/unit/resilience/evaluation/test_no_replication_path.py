"""Without a path for replication no copy has ever been made, so every output leaves the VMs off."""

from functools import cache

import pytest

from designer.analysis.availability.assess import assess_downtime
from designer.analysis.availability.monte_carlo import estimate
from designer.assets.reliability import reliability
from designer.editing.support.removal import without
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.film.next_action import next_action
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.array import PairState
from designer.model.replica import ReplicaProduct
from designer.model.storage.catalogue import ACTIVECLUSTER, STORAGE_REPLICA
from designer.report.sections.missing_copy import missing_copy_warning
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from designer.runbook.assemble import assemble
from tests.support.agreement import differences
from tests.support.designs import changed_all, sound
from tests.support.pool_designs import campus, stretch
from tests.support.product_designs import design_on
from tests.support.scripts import fails, moves, repairs, script
from tests.support.switched import replicating_over_route_a, switched
from tests.support.unstretched import replicated

SITE_LOSS = "site:site-p"


def without_link(design):
    return without(design, tuple(link.id for link in design.replication_links))


def without_routes(design):
    return without(design, tuple(link.id for link in design.network_links))


def by_another_product(design):
    return design.evolve(cluster=design.cluster.evolve(replica=design.replica.evolve(product=ReplicaProduct.OTHER)))


WITHOUT_PATH = {
    "array mirror": lambda: without_link(sound()),
    "array mirror entered as suspended": lambda: changed_all(without_link(sound()), "luns", state=PairState.SUSPENDED),
    "active-active": lambda: without_link(design_on(ACTIVECLUSTER)),
    "active-active on deleted routes": lambda: without_routes(replicating_over_route_a(switched())),
    "Storage Replica": lambda: without_link(design_on(STORAGE_REPLICA)),
    "Storage Replica without routes": lambda: without_routes(design_on(STORAGE_REPLICA)),
    "S2D stretch": lambda: without_link(stretch()),
    "S2D campus": lambda: without_routes(campus()),
    "Hyper-V Replica": lambda: without_routes(replicated(vms=2)),
    "another product": lambda: without_routes(by_another_product(replicated(vms=2))),
}
BUILDERS = WITHOUT_PATH | {"one copy": lambda: changed_all(sound(), "luns", r2=None)}


@cache
def built(name):
    return BUILDERS[name]()


@pytest.mark.parametrize("name", BUILDERS)
def test_the_loss_of_the_site_with_the_data_is_an_outage(name):
    verdict = row(built(name), SITE_LOSS).verdict

    assert (verdict.outcome, verdict.data_loss) == (Outcome.O, DataLoss.POSSIBLE)
    assert not any(vm.started for vm in verdict.vms)


@pytest.mark.parametrize("name", WITHOUT_PATH)
def test_the_cause_is_named_and_replication_is_not_said_to_stop(name):
    design = built(name)
    node_loss = row(design, "node:s1").verdict

    assert "no path for replication" in str(row(design, SITE_LOSS).verdict.reason)
    assert (node_loss.unprotected, node_loss.after.stale) == (False, frozenset())
    assert missing_copy_warning(design)


@pytest.mark.parametrize("name", BUILDERS)
def test_the_simulation_offers_only_the_repair(name):
    design, scenario = built(name), script(None, fails(SITE_LOSS))
    timeline = run(design, scenario)

    assert set(timeline.left_down) == {vm.id for vm in design.vms}
    assert str(next_action(design, scenario, timeline).label).startswith("Repair")


@pytest.mark.parametrize("name", WITHOUT_PATH)
def test_the_simulation_does_not_ask_to_force_quorum_where_no_data_is(name):
    steps = run(built(name), script(None, fails(SITE_LOSS))).steps

    assert not [step.text for step in steps if "force quorum" in str(step.text)]


@pytest.mark.parametrize("name", ["array mirror", "active-active", "Storage Replica"])
@pytest.mark.parametrize("event", ["array:array-p", "split:lun-01>array:array-p", "nodes:site-p"])
def test_engine_and_evaluator_agree(name, event):
    assert differences(built(name), event) == []


@pytest.mark.parametrize(
    ("name", "action"),
    [
        ("array mirror", "promote:lun-01/array-s"),
        ("active-active", "promote:lun-01/array-s"),
        ("Hyper-V Replica", "failover"),
        ("S2D campus", "quorum:s1"),
    ],
)
def test_no_manual_action_starts_the_vms(name, action):
    design = built(name)
    timeline = run(design, script(None, fails(SITE_LOSS), repairs(action, 2000)))

    assert set(timeline.left_down) == {vm.id for vm in design.vms}


@pytest.mark.parametrize("name", ["array mirror", "active-active"])
def test_a_migration_to_the_other_site_is_refused_with_the_cause(name):
    timeline = run(built(name), script(moves(to="s1")))

    assert timeline.outcome is RunOutcome.CANCELLED
    assert "no path for replication" in str(timeline.steps[-1].text)


@pytest.mark.parametrize("event", ["link:link-replication>site:site-p", "pair:lun-01>site:site-p"])
def test_a_failed_link_or_a_suspended_pair_leaves_an_old_copy(event):
    first = row(sound(), event).verdict.vms[0]

    assert (first.outcome, first.row, first.data_loss) == (Outcome.M_T, "D7", DataLoss.SINCE_SUSPEND)


def test_deleting_one_of_two_routes_keeps_the_link_that_they_carry():
    design = switched("storage-replica")

    assert without(design, ("link-lan",)).replication_links == design.replication_links
    assert without_routes(design).replication_links == ()


@pytest.mark.every_case
def test_the_downtime_is_that_of_volumes_with_one_copy():
    unlinked = assess_downtime(built("array mirror"), reliability())
    one_copy = assess_downtime(changed_all(built("array mirror"), "luns", r2=None), reliability())
    minutes = one_copy.solution.minutes

    assert unlinked.solution.minutes.total == pytest.approx(minutes.total)
    played = estimate(unlinked.study, events=50_000)
    assert played.ci_low <= minutes.repair / (365 * 24 * 60) <= played.ci_high


@pytest.mark.every_case
@pytest.mark.parametrize("name", ["array mirror", "Hyper-V Replica"])
def test_the_runbook_has_no_failover_to_a_missing_copy(name):
    procedures = {str(procedure.title): procedure for procedure in assemble(built(name)).procedures}

    assert procedures["Migration, failover and failback"].steps == ()
    assert [title for title in procedures if "failover" in title.lower()] == ["Migration, failover and failback"]
