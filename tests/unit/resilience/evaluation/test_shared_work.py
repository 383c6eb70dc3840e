"""The evaluator shares work between equal VMs and between node failures, and gives the results of doing it afresh."""

import pytest

from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.array import ConsistencyGroup
from designer.model.classes import Grouping
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation import verdict
from designer.resilience.evaluation.matrix import events_of, matrix, row
from designer.resilience.evaluation.verdict import apply_instant, can_lose_data, evaluate
from designer.resilience.failover.representatives import vm_classes
from tests.support.designs import changed, never_seen
from tests.support.pool_designs import stretch
from tests.support.shipped import sample_project

pytestmark = pytest.mark.usefixtures("no_results_of_equals")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article", "active-active", "storage-replica", "s2d-campus"])
def test_shared_work_gives_the_verdicts_of_each_vm_and_event_on_its_own(name, monkeypatch):
    design = never_seen(sample_project(name).designs[0])
    first, last = design.nodes[0].id, design.nodes[-1].id
    later = [f"fabric:{design.nodes[0].site}>node:{last}", f"node:{first}>node:{last}"]
    later += [f"site:{design.nodes[0].site}>node:{last}", f"node:{last}>site:{design.nodes[0].site}"]
    shared = [*matrix(design), *(row(design, event) for event in later)]

    monkeypatch.setattr(verdict, "case_of_loss", Case)
    monkeypatch.setattr(Grouping, "by_key", lambda keys: Grouping({member: member for member, _ in keys}))

    assert shared == [row(design, event) for event in (*events_of(design), *later)]


@pytest.mark.sweep
@pytest.mark.parametrize("name", ["article", "active-active", "storage-replica", "s2d-campus"])
def test_no_event_loses_data_where_the_bound_excludes_it(name):
    design = sample_project(name).designs[0]
    safe = 0
    for *earlier, last in (parse_target(event, design) for event in events_of(design)):
        before = evaluate(design, earlier).after if earlier else at_start(design)
        if not can_lose_data(design, before, last):
            safe += 1
            found = evaluate(design, (last,), before)
            assert {ending.data_loss for ending in (found, *dict(found.branches).values())} == {DataLoss.NONE}

    (everything,) = parse_target("+".join(f"site:{site.id}" for site in design.sites), design)
    assert safe > 0
    assert can_lose_data(design, at_start(design), everything)


def _case(design, event, before=None):
    (instant,) = parse_target(event, design)
    return apply_instant(design, before or at_start(design), instant)[0]


def test_vms_that_differ_only_in_their_preferred_owners_share_a_class_and_go_their_own_ways():
    design = build(Blueprint(3, 1, WitnessPlace.THIRD, vms=2))
    orders = {"vm-01": ("p1", "p2", "p3"), "vm-02": ("p1", "p3", "p2")}
    design = design.evolve(
        vms=tuple(vm.evolve(node="p1") for vm in design.vms),
        groups=tuple(group.evolve(preferred_owners=orders[group.vm]) for group in design.groups),
    )

    assert vm_classes(_case(design, "node:p1")).members == {"vm-01": ("vm-01", "vm-02")}
    assert [vm.node for vm in row(design, "node:p1").verdict.vms] == ["p2", "p3"]


def test_a_vm_whose_pair_is_in_another_state_represents_itself():
    design = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=3))

    found = vm_classes(_case(design, "pair:lun-02"))

    assert list(found.of.values()) == ["vm-01", "vm-02", "vm-01"]


def test_node_failures_that_take_one_of_two_pools_offline_share_no_answers():
    """Two of a site's three nodes take its pool quorum with them (S101), though replication had stopped before."""
    design = stretch(3)
    cut = "+".join(f"link:{link.id}" for link in design.replication_links)
    before = row(design, cut).verdict.after
    pool = design.luns[0].r1.array

    assert pool in _case(design, "node:p1", before).arrays_reached("p3")
    assert pool not in _case(design, "node:p1+node:p2", before).arrays_reached("p3")


def test_equal_vms_fail_over_with_the_rest_of_their_shared_consistency_group():
    design = build(Blueprint(3, 3, WitnessPlace.THIRD, vms=4))
    design = design.evolve(consistency_groups=(ConsistencyGroup(id="set", name="Set"),))
    for lun_id in ("lun-02", "lun-03"):
        design = changed(design, "luns", lun_id, consistency_group="set")
    for number in ("01", "04"):
        design = changed(design, "vms", f"vm-{number}", luns=(f"lun-{number}", "lun-02"))

    found = row(design, "site:site-p").verdict

    assert {vm.outcome for vm in found.vms} == {Outcome.T}
    assert {pair.writable for pair in found.after.pairs} == {"array-s"}
