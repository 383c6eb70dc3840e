"""What is asked of one VM of each class is what asking every VM gives."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.analysis.figures.survivors import after_losses, after_site_loss, settled
from designer.model.workload import ResourceGroup, change_by_class
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.verdict import evaluate
from designer.resilience.migration.moves import Moves
from tests.support.mixed_workloads import mixed_workloads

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
