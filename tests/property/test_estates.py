"""Clusters with many VMs that differ and share things, where the other properties have two that do neither."""

from itertools import islice
from random import Random

import pytest

from designer.base.errors import SimulationRefused
from designer.engine.run import iterate
from designer.model.array import PairState
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed
from tests.support.mixed_workloads import mixed_workloads, usual_estate
from tests.support.scripts import changes, fails, ran, repairs, running_on, script, with_share


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", range(30))
def test_run_and_matrix_start_the_same_vms_on_the_same_nodes(seed):
    of = usual_estate(Random(seed))

    for event in ("node:p1", "site:site-p", "site:site-s", "link:link-lan"):
        places = row(of, event).verdict.after.vms
        assert running_on(ran(of, None, fails(event))) == {vm: node for vm, node in places if node}, event


@pytest.mark.sweep(every=35)
@pytest.mark.parametrize("event", ["node:p1", "array:array-p"])
@pytest.mark.parametrize("seed", range(60, 120))
def test_a_run_ends_and_keeps_its_promises_however_odd_the_vms(seed, event):
    of, actions = mixed_workloads(Random(seed)), (fails(event), repairs(event, 7200))
    try:
        beyond = next(islice(iterate(of, script(None, *actions)), 3000, None), None)
    except SimulationRefused:
        assert not of.network_links
        return

    assert beyond is None
    ran(of, None, *actions)


@pytest.mark.parametrize("copied", ["lun-01", "lun-02"])
def test_a_vm_waits_for_whichever_of_its_luns_is_being_copied(copied):
    of = with_share(1, 1)
    of = of.evolve(vms=(of.vms[0].evolve(luns=("lun-01", "lun-02")),), groups=of.groups[:1])
    of = changed(of, "luns", copied, state=PairState.SYNC_IN_PROGRESS)

    assert changes(ran(of, None, fails("node:p1")), copied)[:2] == ["Synchronized", "Failed Over"]
    assert differences(of, "node:p1") == []


def test_writes_to_a_lun_without_a_replica_break_no_promise():
    of = changed(with_share(), "luns", "lun-01", r2=None)

    assert running_on(ran(of, None, fails("node:p1", 10)))["vm-01"] == "p2"


def test_a_vm_that_never_ran_does_not_start_with_a_broken_resource():
    of = changed(with_share(), "vms", "vm-01", node="s1")

    assert row(of, "resource:group-01/vm").verdict.after.node_of("vm-01") is None
