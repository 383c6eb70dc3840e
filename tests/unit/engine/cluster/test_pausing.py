"""Storage resiliency of 2016 and newer: a VM whose CSV stops responding is paused, and continues without a boot.

Default times: I/O timeout 60 s, role change 10 s with the other array and 20 s without, disk 5, configuration 1,
boot 60.
"""

import pytest

from designer.engine.kernel.state import VmCondition
from designer.model.array import ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed_all, with_settings
from tests.support.scripts import fails, ran, repairs, with_share
from tests.unit.engine.test_agreement import same_end

SECOND = 1_000_000
FABRICS = "fabric:site-p+fabric:site-s"
TRIES = 30
"""Seconds for which the cluster tries the volume at the lost array: 10 in place, 20 on a neighbour."""


def on_csv(era=Era.W2022, *, csv=True, mode=ReplicationMode.SYNC, replica=True, **resiliency):
    """Two VMs at the primary site on one volume, which Storage Replica or a metro pair replicates."""
    design = with_settings(with_share(2, 2, era=era), "resiliency", **resiliency)
    design = with_settings(design, "timings", local_restart_ms=10_000, lateral_try_ms=20_000)
    technology = ReplicationTechnology.STORAGE_REPLICA if replica else ReplicationTechnology.VPLEX_METRO
    design = changed_all(design, "vms", luns=("lun-01",))
    return design.evolve(luns=(design.luns[0].evolve(csv=csv, technology=technology, mode=mode),))


def fate(design, *actions):
    """Node, outage in seconds, and whether it booted, of the first VM, which must run in the end."""
    vm = ran(design, None, *actions).end.vms[0]
    assert vm.condition is VmCondition.RUNNING
    return vm.node, vm.outage_us / SECOND, vm.restarted


@pytest.mark.parametrize("back_s", [70, 90, 1800])
@pytest.mark.parametrize("lost", [FABRICS, "array:array-p+array:array-s"])
def test_a_vm_continues_when_its_volume_is_back(lost, back_s):
    assert fate(on_csv(), fails(lost), repairs(lost, back_s)) == ("p1", back_s, False)


def test_after_the_timeout_it_is_turned_off_and_boots():
    design = on_csv(storage_timeout_s=300)
    timeline = ran(design, None, fails(FABRICS))
    changes = [(step.time_us // SECOND, step.after) for step in timeline.steps if step.subject == "vm-01"]

    assert changes[:3] == [(0, "stalled"), (60, "paused-critical"), (360, "failed")]
    assert fate(design, fails(FABRICS), repairs(FABRICS, 400)) == ("p1", 400 + 66, True)


def test_a_vm_that_stays_paused_is_down():
    verdict = row(on_csv(), FABRICS).verdict

    assert (verdict.outcome, verdict.rto_us) == (Outcome.O, None)
    assert ran(on_csv(), None, fails(FABRICS)).outcome.value == "stopped"


@pytest.mark.parametrize(
    "design",
    [on_csv(Era.W2012R2, replica=False), on_csv(csv=False), on_csv(storage_timeout_s=0)],
    ids=["before 2016", "plain LUN", "timeout 0"],
)
def test_without_storage_resiliency_it_boots(design):
    _, outage_s, booted = fate(design, fails(FABRICS), repairs(FABRICS, 100))

    assert (outage_s, booted) == (100 + 66, True)


@pytest.mark.parametrize(
    ("event", "outcome", "roles_s"), [("array:array-p", Outcome.T, 20), ("fabric:site-p", Outcome.T, 20)]
)
def test_a_vm_continues_on_its_node_when_the_volume_has_failed_over(event, outcome, roles_s):
    design, outage_s = on_csv(), 60 + TRIES + roles_s + 5
    verdict = row(design, event).verdict

    assert fate(design, fails(event)) == ("p1", outage_s, False)
    assert (verdict.outcome, verdict.rto_us) == (outcome, outage_s * SECOND)
    assert (verdict.vms[0].node, verdict.vms[0].through, verdict.vms[0].paused) == ("p1", "s1", True)


@pytest.mark.parametrize(
    "design",
    [on_csv(storage_timeout_s=10), on_csv(storage_timeout_s=TRIES + 24)],
    ids=["timeout before the failover", "timeout during the failover"],
)
def test_a_vm_restarts_where_the_failover_is_too_late(design):
    assert fate(design, fails("array:array-p")) == ("s1", 60 + TRIES + 20 + 66, True)
    assert differences(design, "array:array-p") == []


def test_an_asynchronous_volume_waits_for_an_administrator_when_its_source_is_cut_off():
    design = on_csv(mode=ReplicationMode.ASYNC)

    assert row(design, "fabric:site-p").verdict.outcome is Outcome.M_T
    assert differences(design, "fabric:site-p") == []


def test_a_vm_does_not_continue_on_an_old_copy_that_an_administrator_promotes():
    actions = fails("link:link-replication"), fails("array:array-p", 100), repairs("promote:lun-01/array-s", 400)
    _, outage_s, booted = fate(on_csv(), *actions)

    assert (outage_s, booted) == (300 + 20 + 66, True)


def test_a_paused_vm_goes_down_with_its_node():
    assert fate(on_csv(period_s=0), fails(FABRICS), fails("node:p1", 100), repairs(FABRICS, 200))[1:] == (266, True)


def test_a_vm_that_loses_redirected_access_with_its_isolated_node_continues():
    """Its I/O crosses the LAN, which is cut from 10 s to 100 s; the nodes need 2 s to regroup."""
    actions = fails("fabric:site-p"), fails("race:site-s+link:link-lan", 10), repairs("link:link-lan", 100)

    assert fate(on_csv(replica=False), *actions) == ("p1", 92, False)


@pytest.mark.slow
@pytest.mark.parametrize("replica", [True, False])
def test_engine_and_evaluator_agree(replica):
    same_end(on_csv(replica=replica))
