"""Several VMs on one LUN: it changes sides once, and never under a VM that needs it where it is."""

import pytest

from designer.model.array import ConsistencyGroup, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all
from tests.support.mixed_workloads import GIB, on_volumes
from tests.support.scripts import changes, fails, ran, running_on, with_share


def on_one_plain_lun(design: Design) -> Design:
    return on_volumes(design, 1, csv=False)


def in_one_consistency_group(design: Design) -> Design:
    design = design.evolve(consistency_groups=(ConsistencyGroup(id="all", name="All"),))
    return changed_all(design, "luns", consistency_group="all")


@pytest.mark.every_case
@pytest.mark.parametrize(("event", "node"), [("node:p1", "s1"), ("fabric:site-p", "p1")])
def test_a_volume_changes_sides_once_however_long_the_queue_of_its_vms(event, node):
    """Groups follow each other by a second and the failover takes twenty: the twenty-second finds it done."""
    of = on_volumes(with_share(1, 1, vms=30, era=Era.W2016), 1, technology=ReplicationTechnology.STORAGE_REPLICA)

    timeline = ran(of, None, fails(event))

    assert changes(timeline, "lun-01") == ["Partitioned", "Failed Over"]
    assert list(running_on(timeline).values()) == [node] * 30
    assert differences(of, event) == []


@pytest.mark.parametrize("bound", [on_one_plain_lun, in_one_consistency_group])
def test_a_vm_that_overflows_does_not_take_the_storage_of_those_that_run(bound):
    """P2 has room for three VMs of 4 GiB, not for four."""
    of = bound(with_share(vms=4, node_memory_mib=16 * GIB))

    timeline = ran(of, None, fails("node:p1"))

    assert running_on(timeline) == {"vm-01": "p2", "vm-02": "p2", "vm-04": "p2"}
    assert any(str(step.text).startswith("VM-03 stays off: VM-01 holds") for step in timeline.steps)
    assert row(of, "node:p1").verdict.not_started == ("vm-03",)


@pytest.mark.parametrize("bound", [on_one_plain_lun, in_one_consistency_group])
@pytest.mark.parametrize(("prefers_s1", "both_on"), [("group-01", "s1"), ("group-02", "p2")])
def test_the_vm_that_starts_first_decides_the_side(bound, prefers_s1, both_on):
    of = changed_all(bound(with_share()), "vms", node="p1")
    of = changed_all(of, "groups", preferred_owners=("p1", "p2", "s1"))
    of = changed(of, "groups", prefers_s1, preferred_owners=("p1", "s1", "p2"))

    assert running_on(ran(of, None, fails("node:p1"))) == {"vm-01": both_on, "vm-02": both_on}
    assert differences(of, "node:p1") == []


def test_the_matrix_says_who_is_kept_from_its_only_other_owner():
    of = changed(on_one_plain_lun(with_share()), "groups", "group-01", possible_owners=("p1", "s1"))

    verdict = row(of, "node:p1").verdict

    assert [vm.outcome for vm in verdict.vms] == [Outcome.O, Outcome.N]
    assert "shared storage is in use on the other side" in str(verdict.reason)
    assert differences(of, "node:p1") == []


def test_a_vm_that_stays_writes_nothing_while_its_volume_is_turned_by_another():
    """VM-02 stays on P1 and goes on with redirected access, from the loss of the witness in mid-swap."""
    of = on_volumes(with_share(1, 1, vms=2, era=Era.W2016), 1)

    timeline = ran(of, None, fails("resource:group-01/vm"), fails("witness", 67))

    written = {step.after: step.state.writes[0].acknowledged for step in timeline.steps if step.subject == "lun-01"}
    assert written["SyncInProg"] == written["Failed Over"] > 0
    assert running_on(timeline) == {"vm-02": "p1"}
