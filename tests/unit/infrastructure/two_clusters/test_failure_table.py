"""Hyper-V Replica's failure table and its invariants (docs/storage/hyper-v-replica.md)."""

from itertools import product
from math import inf

import pytest

from designer.assessment.effects import evaluated, single_evaluations
from designer.base.errors import DesignerError
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.link import SanProtocol
from designer.model.replica import ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome
from designer.resilience.cluster.votes import initial_votes
from designer.resilience.evaluation.matrix import matrix, row
from tests.support.unstretched import replicated, single_site, with_link

DESIGN = replicated(3, 2, vms=12)
MANUAL_S = 30 * 60 + 12 * 10 + 60 + 300
"""The decision, ten seconds for each VM, the last boot and the new addresses."""


def verdict(event, design=DESIGN):
    return row(design, event).verdict


def effect(event, design=DESIGN):
    return evaluated(design, parse_target(event, design))


def sites_of(design, ending):
    return {design.node(vm.node).site for vm in ending.vms if vm.node}


def test_a_crashed_nodes_vms_restart_at_the_primary_and_need_resynchronizing():
    ending = verdict("node:p1")

    assert (ending.outcome, ending.data_loss, ending.unprotected) == (Outcome.L, DataLoss.NONE, True)
    assert sites_of(DESIGN, ending) == {"site-p"}
    assert ending.resync_due == tuple(vm.id for vm in DESIGN.vms_on("p1"))
    assert ending.rto_us == verdict("node:p1", clusters_of(DESIGN).primary).rto_us


def test_a_crashed_guest_needs_no_resynchronizing():
    ending = verdict("vm:vm-01")

    assert (ending.outcome, ending.resync_due, ending.unprotected) == (Outcome.L, (), False)


@pytest.mark.parametrize("node", ["s1", "s2"])
def test_replication_goes_on_without_a_node_of_the_standby_even_the_brokers(node):
    ending = verdict(f"node:{node}")

    assert (ending.outcome, ending.unprotected) == (Outcome.N, False)


@pytest.mark.parametrize("event", ["link:link-lan", "site:site-s", "array:array-s", "nodes:site-s", "fabric:site-s"])
def test_production_goes_on_unprotected_without_the_link_or_the_standby(event):
    ending = verdict(event)

    assert (ending.outcome, ending.unprotected, effect(event).rpo_s) == (Outcome.N, True, 0)


@pytest.mark.parametrize("event", ["site:site-p", "array:array-p", "nodes:site-p"])
def test_what_leaves_the_vms_down_becomes_a_manual_failover(event):
    ending = verdict(event)

    assert (ending.outcome, ending.data_loss) == (Outcome.M_T, DataLoss.INTERVAL)
    assert sites_of(DESIGN, ending) == {"site-s"}
    assert ending.rto_us == MANUAL_S * 1_000_000
    assert 300 < effect(event).rpo_s < 600


def test_guests_that_keep_their_addresses_wait_for_their_subnet_instead_of_dns():
    design = replicated(settings=ReplicaSettings(changes_addresses=False))

    assert effect("site:site-p", design).rto_s == MANUAL_S - 300 + 900


@pytest.mark.parametrize("interval_s", [30, 300, 900])
def test_the_data_lost_follows_the_interval(interval_s):
    design = with_link(replicated(settings=ReplicaSettings(interval_s=interval_s)), 10_000)

    assert interval_s < effect("site:site-p", design).rpo_s <= interval_s * 1.04


def test_a_link_that_never_catches_up_leaves_the_loss_without_a_bound():
    assert effect("site:site-p", with_link(DESIGN, 1)).rpo_s == inf


def test_a_primary_without_quorum_is_repaired_on_site_without_losing_data():
    design = replicated(3, 2, vms=3)
    ending = verdict("node:p1+node:p2", design)

    assert (ending.outcome, ending.data_loss, sites_of(design, ending)) == (Outcome.Q, DataLoss.NONE, {"site-p"})


@pytest.mark.parametrize("earlier", ["node:p1", "link:link-lan"])
def test_a_site_loss_after_replication_stopped_fails_over_to_an_old_point(earlier):
    event = f"{earlier}>site:site-p"
    ending = verdict(event)
    old = {vm.vm for vm in ending.vms if vm.data_loss is DataLoss.SINCE_SUSPEND}

    assert (ending.outcome, effect(event).rpo_s) == (Outcome.M_T, inf)
    assert old == {vm.id for vm in (DESIGN.vms_on("p1") if earlier == "node:p1" else DESIGN.vms)}


def test_the_link_failing_with_the_site_loses_no_more_than_the_interval():
    assert verdict("link:link-lan+site:site-p").data_loss is DataLoss.INTERVAL


def test_replicas_that_find_no_memory_stay_off():
    # A node of 16 GiB keeps 864 MiB, and so holds three VMs of 4 GiB with their overhead.
    design = replicated(secondary_memory_mib=16_384)

    assert len(verdict("site:site-p", design).not_started) == 12 - 2 * 3
    assert len(verdict("site:site-p>node:s1", design).not_started) == 12 - 3


def test_a_vm_without_a_replica_is_absent_after_the_failover():
    design = DESIGN.evolve(vms=tuple(vm.evolve(replicated=vm.id != "vm-02") for vm in DESIGN.vms))
    lost = effect("site:site-p", design)

    assert (lost.left_out, lost.outcome, lost.rto_s) == (("vm-02",), Outcome.M_T, MANUAL_S - 10)
    assert "VM-02 has no replica" in str(lost.reason)
    assert str(lost.impact.text).startswith("Manual failover (1 VM without a replica stays off")


def test_a_site_loss_without_any_replica_is_an_outage():
    design = DESIGN.evolve(vms=tuple(vm.evolve(replicated=False) for vm in DESIGN.vms))

    assert (effect("site:site-p", design).outcome, effect("site:site-p", design).rpo_s) == (Outcome.O, inf)


def test_nothing_is_left_after_both_sites():
    assert verdict("site:site-s>site:site-p").outcome is Outcome.O


def test_a_vm_of_the_standby_fails_with_it_alone():
    last = DESIGN.vms[-1].evolve(node="s1", luns=())
    design = DESIGN.evolve(vms=(*DESIGN.vms[:-1], last))

    lost = effect("site:site-s", design)

    assert (lost.outcome, lost.left_out, lost.rpo_s) == (Outcome.N, (last.id,), 0)
    assert last.name in str(lost.reason)
    assert verdict("site:site-p", design).vms[-1].outcome is Outcome.N


def test_a_single_host_fails_over_when_it_fails():
    ending = verdict("node:p1", replicated(1, 1))

    assert (ending.outcome, ending.data_loss) == (Outcome.M_T, DataLoss.INTERVAL)


def test_without_switches_the_primary_fails_over_and_a_single_site_waits_for_the_repair():
    event, network = "switch:switch-p-a+switch:switch-p-b", NetworkLayout.CONVERGED

    assert verdict(event, replicated(network=network)).outcome is Outcome.M_T
    assert verdict(event, single_site(network=network)).outcome is Outcome.O


def test_nobody_counts_the_votes_of_two_clusters_together():
    with pytest.raises(DesignerError, match="each counts its own votes"):
        initial_votes(DESIGN)


SHAPES = list(
    product(
        [(3, 2), (2, 2), (4, 1), (1, 1)],
        [WitnessPlace.DISK, WitnessPlace.CLOUD, WitnessPlace.THIRD, WitnessPlace.PRIMARY],
        [SanProtocol.FC, SanProtocol.ISCSI],
    )
)


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "witness", "san"), SHAPES)
def test_the_invariants(nodes, witness, san):
    design = replicated(*nodes, witness=witness, san=san)
    singles = [(found.effect.event, found.verdict) for _, found in single_evaluations(design)]
    standby = clusters_of(design).standby
    away = {*standby.by_id, "link-lan"} - {"witness", "site-w"}

    for event, ending in (*singles, *((line.event, line.verdict) for line in matrix(design))):
        moved = [vm for vm in ending.vms if vm.node in standby.node_ids]
        assert not [vm for vm in moved if vm.outcome in AUTOMATIC | {Outcome.N}], event
        assert not [vm for vm in moved if vm.data_loss is DataLoss.NONE], event
        if all(loss.id in away for instant in parse_target(event, design) for loss in instant):
            assert ending.outcome is Outcome.N, event
    assert verdict("site:site-p", design).outcome is Outcome.M_T
