"""Changing the storage product, deriving a variant, and giving all variants one workload."""

from copy import replace

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.requirements.commands import UseEverywhere
from designer.editing.support.stale_scenarios import why_not_playable
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import S2D_CAMPUS, SRDF_CE, STORAGE_REPLICA
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import Blueprint, build
from designer.planning.generate import generate
from designer.planning.network.san import usual_san
from designer.planning.storage_choice import storage_choice_of, usual_choice
from tests.support.judging import error_rules

TODAY = build(todays_blueprint())


def test_change_of_product_keeps_the_scenario_that_cannot_run_and_says_why():
    scenarios = tuple(
        Scenario(id=key, name=key, actions=(Action(kind=ActionKind.FAIL, target=target),))
        for key, target in (("array", "array:array-p"), ("node", "node:p1"))
    )

    project = ChangeStorage(TODAY.id, usual_choice(S2D_CAMPUS, 2, 2)).apply(
        Project(designs=(TODAY,), scenarios=scenarios)
    )

    assert project.designs[0].pool.copies == 4
    assert project.scenarios == scenarios
    of_array, of_node = (why_not_playable(scenario, project.designs[0]) for scenario in scenarios)
    assert str(of_array).endswith("lacks the following: “array-p”.")
    assert of_node is None


def test_product_for_a_later_version_is_refused():
    old = build(Blueprint(2, 2))

    with pytest.raises(EditRefused, match="needs Windows Server 2016"):
        ChangeStorage(old.id, usual_choice(STORAGE_REPLICA, 2, 2)).apply(Project(designs=(old,)))


@pytest.mark.every_case
def test_variant_keeps_storage_and_vms_and_rebalances_them():
    design = build(replace(todays_blueprint(), primary=3, secondary=3, vms=120))

    variant = AddVariant(design.id, 4, 2).apply(Project(designs=(design,))).design("four-plus-two")

    assert storage_choice_of(variant) == storage_choice_of(design)
    assert [(vm.id, vm.memory) for vm in variant.vms] == [(vm.id, vm.memory) for vm in design.vms]
    assert [lun.id for lun in variant.luns] == [lun.id for lun in design.luns]
    # 1,248 GiB over six nodes; two of them need 832 GiB each to run all with 20 % growth and 10 % free.
    assert {sum(vm.memory.startup_mib for vm in variant.vms_on(node.id)) // 1024 for node in variant.nodes} == {208}
    assert {node.memory_mib for node in variant.nodes} == {1024 * 1024}


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("product", [STORAGE_REPLICA, S2D_CAMPUS, SRDF_CE], ids=lambda product: product.id)
@pytest.mark.parametrize("vms", [4, 50])
def test_workload_reaches_a_variant_on_other_storage(product, vms):
    usual = replace(todays_blueprint(), primary=3, secondary=3, vms=vms, storage=usual_choice(product, 3, 3))
    other = build(replace(usual, node_memory_mib=512 * 1024, san=usual_san(product)))

    after = UseEverywhere(TODAY.id).apply(Project(designs=(TODAY, other))).design(other.id)

    assert [(vm.id, vm.memory, vm.disk_gib) for vm in after.vms] == [
        (vm.id, vm.memory, vm.disk_gib) for vm in TODAY.vms
    ]
    assert (after.nodes, storage_choice_of(after)) == (other.nodes, storage_choice_of(other))
    after = generate(after)
    assert not any(usage.is_overfull for usage in volume_usage(after).values())
    assert error_rules(after) == []
