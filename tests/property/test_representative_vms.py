"""What is asked of one VM of each class is what asking every VM gives."""

from random import Random

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from designer.analysis.figures.survivors import after_losses, after_site_loss, settled
from designer.analysis.run import RULES
from designer.model.array import PairState
from designer.model.workload import ResourceGroup, change_by_class
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.verdict import evaluate
from designer.resilience.migration.moves import Moves
from tests.support.designs import changed, changed_all
from tests.support.mixed_workloads import mixed_workloads, on_volumes

designs = st.integers().map(lambda seed: mixed_workloads(Random(seed)))


@pytest.mark.slow
@given(designs)
def test_every_vm_is_placed_where_the_failure_matrix_has_it(design):
    asked = [(f"site:{site}", after_site_loss(design, site)) for site in ("site-p", "site-s")]
    moving = {node.id for node in design.nodes if design.vms_on(node.id) or settled(design).left_out}
    asked += [(f"node:{loss.lost}", loss) for loss in after_losses(design) if loss.lost in moving]

    for event, placement in asked:
        verdict = evaluate(design, parse_target(event, design))
        places = {vm.id: node.id for node, load in placement.loads for vm in load}
        assert places == {vm.vm: vm.node for vm in verdict.vms if vm.started}, event
        assert {vm.id for vm in placement.left_out} == set(verdict.not_started), event


@pytest.mark.every_case
@given(designs)
@example(changed_all(build(Blueprint(1, 1)), "vms", luns=("lun-01",)))
@example(build(Blueprint(1, 1, vms=300)))
@example(changed(on_volumes(build(Blueprint(2, 2, vms=12)), 3), "luns", "lun-03", state=PairState.SUSPENDED))
def test_a_rule_that_judges_by_make_is_broken_by_the_representatives_if_it_is_broken_at_all(design):
    few = design.reduced

    for rule in (rule for rule in RULES if rule.by_make):
        assert any(rule.findings(few)) or not any(rule.findings(design)), rule.id


@pytest.mark.every_case
@given(designs)
def test_a_vm_migrates_alike_whichever_vm_stands_for_it(design):
    first, last = Moves(design), Moves(design.evolve(vms=design.vms[::-1]))

    for vm in design.vms:
        assert (first.across(vm), first.inside(vm)) == (last.across(vm), last.inside(vm))


@pytest.mark.every_case
@given(st.randoms(use_true_random=False))
def test_groups_changed_by_class_are_those_changed_one_by_one(chance: Random) -> None:
    def change(group: ResourceGroup) -> ResourceGroup:
        return group if group.auto_failback else group.evolve(preferred_owners=group.preferred_owners[::-1])

    groups = mixed_workloads(chance).groups

    assert change_by_class(groups, change) == tuple(map(change, groups))
