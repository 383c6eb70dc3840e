"""Where not all VMs fit, no memory is kept free for one that waits; run and matrix agree on who stays off."""

import pytest

from designer.analysis.figures.survivors import after_site_loss
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.workload import ResourceSettings
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed
from tests.support.mixed_workloads import GIB
from tests.support.scripts import design, fails, ran, running_on, with_share


def room_for_one() -> Design:
    """1+1 with two VMs of 4 GiB, of which S1 can run one."""
    return with_share(1, 1, secondary_memory_mib=8 * GIB)


@pytest.mark.parametrize(
    ("facts", "event"),
    [({"mode": ReplicationMode.ASYNC}, "site:site-p"), ({"state": PairState.SYNC_IN_PROGRESS}, "node:p1")],
    ids=["for a person", "for its copy"],
)
def test_the_first_vm_loses_its_turn_while_it_waits(facts, event):
    of = changed(room_for_one(), "luns", "lun-01", **facts)

    assert running_on(ran(of, None, fails(event))) == {"vm-02": "s1"}
    assert row(of, event).verdict.not_started == ("vm-01",)


@pytest.mark.parametrize(
    ("of", "off"),
    [(room_for_one(), "vm-01"), (design(2, 1, secondary_memory_mib=8 * GIB), "vm-02")],
    ids=["with quorum", "a person starts all"],
)
def test_rules_name_the_same_vm(of, off):
    of = changed(of, "luns", "lun-01", mode=ReplicationMode.ASYNC)

    assert [vm.id for vm in after_site_loss(of, "site-p").left_out] == [off]
    assert row(of, "site:site-p").verdict.not_started == (off,)


def test_a_resource_that_is_tried_again_after_an_hour_finds_its_memory_taken():
    impatient = ResourceSettings(pending_timeout_ms=10, restart_threshold=0)
    of = changed(room_for_one(), "groups", "group-01", enabler_resource=impatient)

    assert running_on(ran(of, None, fails("node:p1"))) == {"vm-02": "s1"}


def test_memory_of_a_node_without_storage_is_not_offered():
    timeline = ran(room_for_one(), None, fails("array:array-p"))

    (sentence,) = (str(step.text) for step in timeline.steps if "stays off" in str(step.text))
    assert "S1 has" in sentence
    assert "P1" not in sentence
