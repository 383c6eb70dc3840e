"""Groups that share an anti-affinity class start on different nodes where that is as easy."""

import pytest

from designer.model.design import Design
from designer.planning.generate import generate
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import two_cluster_differences
from tests.support.findings import found
from tests.support.replica_findings import replicated
from tests.support.scripts import design, fails, ran, running_on, with_share
from tests.support.timelines import drain
from tests.unit.engine.test_agreement import same_end


def apart(of: Design, *vms: str) -> Design:
    """The design with these VMs in one anti-affinity class."""
    groups = tuple(group.evolve(anti_affinity=("twins",)) if group.vm in vms else group for group in of.groups)
    return of.evolve(groups=groups)


def without_p1(of: Design) -> dict[str, str]:
    """Where the VMs run after the loss of P1, on which the engine and the evaluator must agree."""
    places = running_on(ran(of, None, fails("node:p1")))
    assert places == {vm.vm: vm.node for vm in row(of, "node:p1").verdict.vms}
    return places


def test_twins_of_a_lost_node_go_to_different_neighbours():
    """3+1: VM-01 and VM-07 stand on P1. Together they would both go to P2, the next in the list."""
    of = with_share(3, 1, vms=7)

    together = without_p1(of)
    parted = without_p1(apart(of, "vm-01", "vm-07"))

    assert together["vm-01"] == together["vm-07"] == "p2"
    assert {parted["vm-01"], parted["vm-07"]} == {"p2", "p3"}


def test_a_neighbour_that_carries_the_twin_is_avoided():
    of = apart(with_share(3, 1, vms=3), "vm-01", "vm-02")

    assert without_p1(of)["vm-01"] == "p3"


def test_where_there_is_no_other_node_twins_run_together():
    of = apart(with_share(2, 1, vms=2), "vm-01", "vm-02")

    assert without_p1(of) == {"vm-01": "p2", "vm-02": "p2"}


@pytest.mark.slow
def test_evaluator_and_engine_part_them_alike():
    same_end(apart(with_share(3, 1, vms=7), "vm-01", "vm-02", "vm-07"))
    same_end(apart(design(2, 2, vms=4), "vm-01", "vm-03"))


def test_a_class_counts_only_neighbours_that_are_in_it():
    assert without_p1(apart(with_share(3, 1, vms=3), "vm-01", "vm-03"))["vm-01"] == "p2"


def drained(of: Design, node: str) -> dict[str, str]:
    return running_on(ran(of, drain(node)))


def test_a_drain_avoids_the_node_of_the_twin():
    assert drained(apart(with_share(3, 1, vms=3), "vm-01", "vm-02"), "p1")["vm-01"] == "p3"


def test_a_drain_parts_twins_that_leave_together():
    places = drained(apart(with_share(3, 1, vms=7), "vm-01", "vm-07"), "p1")

    assert {places["vm-01"], places["vm-07"]} == {"p2", "p3"}


def test_a_drain_swaps_no_storage_to_part_twins():
    assert drained(apart(with_share(2, 1, vms=2), "vm-01", "vm-02"), "p1") == {"vm-01": "p2", "vm-02": "p2"}


def test_the_replicas_of_twins_start_on_different_nodes():
    of = apart(replicated(2, 2, vms=4), "vm-01", "vm-03")

    after = row(of, "site:site-p").verdict.after

    assert {after.node_of("vm-01"), after.node_of("vm-03")} == {"s1", "s2"}
    assert two_cluster_differences(of, "site:site-p") == []


def test_twins_drawn_on_one_node_are_reported_until_they_are_placed_anew():
    drawn = apart(with_share(2, 1, vms=3), "vm-01", "vm-03")

    assert [(finding.severity, finding.subjects) for finding in found(drawn, "CL25")] == [
        ("warning", ("vm-01", "vm-03"))
    ]
    assert found(generate(drawn), "CL25") == []


@pytest.mark.parametrize(("nodes", "severities"), [(2, ["info"]), (1, [])])
def test_more_twins_than_nodes_are_no_warning(nodes, severities):
    crowded = apart(with_share(nodes, 1, vms=3), "vm-01", "vm-02", "vm-03")

    assert [finding.severity for finding in found(crowded, "CL25")] == severities
