"""Microsoft's failure table for S2D at one site (S100, S101, S110), alone and under either of two clusters."""

from functools import cache

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.effects import evaluated
from designer.comparison.summary.answers import servers
from designer.engine.run import run
from designer.infrastructure.storage.failover_table import DataLoss
from designer.planning.blueprint import WitnessPlace
from designer.planning.structure.by_architecture import with_reachable_targets
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, rto_bound_us, two_cluster_differences
from tests.support.designs import changed_all
from tests.support.improvements import best_improvement
from tests.support.pool_designs import on_site_pools
from tests.support.unstretched import script, single_site

NODES_AND_COPIES = (2, 2), (2, 4), (3, 3), (4, 3), (5, 3), (16, 3)
STAYS_ONLINE = {
    "drive:p1": "yyyyyy",
    "node:p1": "yyyyyy",
    "node:p1+drive:p2": "nyyyyy",
    "node:p1>drive:p2": "nyyyyy",
    "drive:p2>node:p1": "nyyyyy",
    "node:p1+node:p2": "nnnyyy",
    "node:p1>node:p2": "nnnyyy",
    "node:p1+node:p2+node:p3": "--nnnn",
    "node:p1>node:p2>node:p3": "--nnnn",
}
table = pytest.mark.parametrize(
    ("nodes", "copies", "event", "is_online"),
    [
        (*size, event, cell == "y")
        for event, cells in STAYS_ONLINE.items()
        for size, cell in zip(NODES_AND_COPIES, cells, strict=True)
        if cell != "-"
    ],
)
pooled = cache(on_site_pools)


@pytest.mark.sweep(every=13)
@table
def test_at_one_site(nodes, copies, event, is_online):
    design = pooled(nodes, copies=copies)
    survived = Outcome.L if "node" in event else Outcome.N

    assert row(design, event).verdict.outcome is (survived if is_online else Outcome.O)
    assert differences(design, event, bound_us=rto_bound_us(design)) == []


@pytest.mark.sweep(every=21)
@table
def test_the_primary_fails_over_only_if_its_pool_stops(nodes, copies, event, is_online):
    design = pooled(nodes, 1, copies=copies)
    verdict = row(design, event).verdict

    assert {design.node(vm.node).site for vm in verdict.vms} == {"site-p" if is_online else "site-s"}
    assert (verdict.data_loss is DataLoss.NONE, not verdict.is_manual) == (is_online, is_online)
    assert two_cluster_differences(design, event) == []


@pytest.mark.sweep(every=33)
@table
def test_the_standby_receives_and_takes_over_only_while_its_pool_runs(nodes, copies, event, is_online):
    design, event = pooled(1, nodes, copies=copies), event.replace(":p", ":s")
    verdict, disaster = row(design, event).verdict, f"{event}>site:site-p"

    assert (verdict.outcome, verdict.unprotected) == (Outcome.N, not is_online)
    assert row(design, disaster).verdict.outcome is (Outcome.M_T if is_online else Outcome.O)
    assert two_cluster_differences(design, disaster) == []


@pytest.mark.parametrize(
    ("nodes", "witness", "why"),
    [(3, WitnessPlace.CLOUD, "4 of 12 drives"), (4, WitnessPlace.NONE, "Without a witness")],
)
@pytest.mark.parametrize("place", ["alone", "primary", "standby"])
def test_a_cluster_can_keep_quorum_and_lose_its_pool(nodes, witness, why, place):
    shape, site = {"alone": ((nodes, 0), "p"), "primary": ((nodes, 1), "p"), "standby": ((1, nodes), "s")}[place]
    design, event = pooled(*shape, witness=witness), f"node:{site}1>node:{site}2"
    reason = str(row(design, event).verdict.reason)

    assert "keeps quorum" in reason or "keep quorum" in reason
    assert why in reason
    assert run(design, script(event)).end.pools_offline == (design.pools[0].id,)


@pytest.mark.parametrize("event", ["node:p1+node:p2", "node:p1>node:p2", "nodes:site-p"])
def test_a_pool_that_stops_keeps_its_data(event):
    design = pooled(3)
    end = run(design, script(event, "+nodes:site-p@3600")).end

    assert evaluated(design, parse_target(event, design)).rpo_s == 0
    assert (end.pools_offline, sum(writes.lost for writes in end.writes)) == ((), 0)


@pytest.mark.parametrize(("event", "is_intact"), [("node:p1+drive:p2", True), ("drive:p1+drive:p2", False)])
def test_waiting_is_offered_only_while_a_copy_is_left(event, is_intact):
    assert ("loses no data" in str(row(pooled(2, 1, copies=2), event).verdict.reason)) is is_intact


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("standby", [0, 1])
@pytest.mark.parametrize(
    ("nodes", "options", "failure", "advice"),
    [
        (2, {"copies": 2}, "a server and a drive", "Use a nested mirror"),
        (3, {}, "two servers", "Give the production cluster a fourth server."),
        (4, {"copies": 2}, "two servers", "Keep three copies"),
        (4, {"witness": WitnessPlace.NONE}, "two servers", "Add a witness."),
        (5, {}, "three servers", "Raise an alarm on the first failure"),
    ],
)
def test_the_remedy_leads_to_a_column_of_the_table_that_survives(standby, nodes, options, failure, advice):
    remedies = {str(risk.name): str(risk.remedy) for risk in Assessment(pooled(nodes, standby, **options)).risks}

    assert remedies[failure].startswith(advice)


def suggested(design):
    return best_improvement(*with_reachable_targets([design]))


def test_compare_suggests_the_witness_that_two_nodes_need():
    suggestion = suggested(pooled(2, witness=WitnessPlace.NONE))

    assert list(map(str, suggestion.changes)) == ["a file share witness at a third site"]


def test_suggested_memory_allows_for_the_pool():
    """One node must hold 16 GiB of VMs beside 50 GiB for the pool, which 64 GiB cannot."""
    design = changed_all(pooled(2), "nodes", memory_mib=64 * 1024, pool_reserve_mib=50 * 1024)

    assert {node.memory_mib for node in suggested(design).design.nodes} == {96 * 1024}


def test_compare_names_s2d_beside_an_array():
    variants = [Assessment(pooled(3)), Assessment(single_site(3))]

    assert ["S2D" in str(servers(variant, variants).note) for variant in variants] == [True, False]
