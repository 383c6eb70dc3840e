"""The work of a failure depends on the VMs that it affects and on the classes, not on the size of the design."""

import cProfile
from copy import deepcopy
from unittest.mock import Mock

import pytest

from designer.assessment.effects import evaluated
from designer.model.design import Design
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import row
from designer.resilience.failover import vm_failover


def _with_four_vms_on_p1(vm_count: int) -> Design:
    design = build(Blueprint(3, 3, vms=vm_count))
    nodes = ["p1"] * 4 + ["p2", "p3"] * vm_count
    return design.evolve(
        vms=tuple(vm.evolve(node=node_id) for vm, node_id in zip(design.vms, nodes, strict=False)),
        groups=tuple(group.evolve(preferred_owners=("p1", "p2", "p3")) for group in design.groups),
    )


def _calls_to_lose_p1(design: Design) -> int:
    """Count the function calls once an earlier failure has prepared what all failures share."""
    start, instants = at_start(design), parse_target("node:p1", design)
    evaluated(design, instants, start)
    with cProfile.Profile() as profile:
        effect = evaluated(design, instants, start)
    assert effect.stopped_count == 4
    return sum(entry.callcount for entry in profile.getstats())


@pytest.mark.every_case
def test_a_node_failure_calls_nothing_for_the_vms_that_keep_running():
    few = _calls_to_lose_p1(_with_four_vms_on_p1(10))
    many = _calls_to_lose_p1(_with_four_vms_on_p1(110))

    assert many - few < 50


def test_the_try_on_a_neighbour_is_judged_once_for_each_neighbour(monkeypatch):
    monkeypatch.setattr(vm_failover, "is_tried_in_vain", judge := Mock(wraps=vm_failover.is_tried_in_vain))

    found = row(build(Blueprint(3, 3, vms=30)), "array:array-p").verdict

    assert len(found.affected) == 30
    assert judge.call_count == 3


def test_a_verdict_is_the_same_in_another_process():
    found = row(build(Blueprint(2, 2, vms=4)), "site:site-p").verdict

    assert deepcopy(found) == found  # takes it apart as pickling does
