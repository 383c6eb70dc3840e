"""The engine and the evaluator agree when a failure meets a CSV whose pair is not synchronized."""

import pytest

from designer.infrastructure.storage.volumes import pairs_at_start
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.clusters import on_volumes

METRO = ReplicationTechnology.VPLEX_METRO


def on_one_volume(**pair):
    """Two nodes at each site and four VMs on one CSV."""
    design = on_volumes(build(Blueprint(2, 2, WitnessPlace.THIRD, vms=4, era=Era.W2019)), 1)
    return design.evolve(luns=tuple(lun.evolve(**pair) for lun in design.luns))


@pytest.mark.parametrize(("stale_s", "state"), [(0, PairState.SYNCHRONIZED), (600, PairState.SYNC_IN_PROGRESS)])
def test_an_active_active_pair_resyncs_only_if_it_has_something_to_copy(stale_s, state):
    design = on_one_volume(technology=METRO, state=PairState.PARTITIONED, autolink_recovery=True, stale_s=stale_s)

    assert [pair.state for pair in pairs_at_start(design)] == [state]


@pytest.mark.parametrize("mode", ReplicationMode)
@pytest.mark.parametrize("state", [PairState.FAILED_OVER, PairState.R1_UPDATING, PairState.R1_UPDATED])
def test_the_copy_back_includes_the_writes_of_vms_that_keep_running(state, mode):
    assert differences(on_one_volume(state=state, mode=mode, writable="array-s"), "node:p2") == []


def test_paused_vms_reboot_on_an_asynchronous_copy_that_has_just_caught_up():
    design = on_one_volume(state=PairState.PARTITIONED, mode=ReplicationMode.ASYNC, autolink_recovery=True)

    assert not any(vm.paused for vm in row(design, "fabric:site-p").verdict.vms)
    assert differences(design, "fabric:site-p") == []


def test_after_an_active_active_resync_a_vm_starts_on_its_node_with_redirected_access():
    design = on_one_volume(technology=METRO, state=PairState.SYNC_IN_PROGRESS)

    assert row(design, "fabric:site-p").verdict.after.vms == tuple((vm.id, vm.node) for vm in design.vms)
    assert differences(design, "fabric:site-p") == []
