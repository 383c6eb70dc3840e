"""Each kind of storage answers for its volumes (docs/model/storage.md)."""

import pytest

from designer.infrastructure.storage.failover_table import CopyAge, DataLoss, RoleAction, Situation
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.volumes import pairs_at_start
from designer.infrastructure.topology.down import Down
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.products import product_named
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.resilience.evaluation.matrix import row


def design_on(storage: str) -> Design:
    return build(
        Blueprint(2, 2, vms=1, witness=WitnessPlace.THIRD, era=Era.W2025, storage=StorageChoice(product_named(storage)))
    )


@pytest.mark.parametrize(
    ("storage", "stores"),
    [
        ("srdf-ce", ("array-p",)),
        ("storage-replica", ("array-p",)),
        ("activecluster", ("array-p", "array-s")),
        ("s2d-campus", ("pool",)),
    ],
)
def test_the_writable_stores_of_a_healthy_volume(storage, stores):
    design = design_on(storage)
    lun, pair = design.luns[0], pairs_at_start(design)[0]

    assert kind_of(design, lun).writable_stores(design, Down(), lun, pair, replicating=True) == stores


@pytest.mark.parametrize(("storage", "action"), [("srdf-ce", RoleAction.MANUAL), ("storage-replica", RoleAction.SWAP)])
def test_the_enabler_policy_does_not_restrict_storage_replica(storage, action):
    design = design_on(storage)
    lun = design.luns[0]
    passive = Situation(
        writable_here=False, target_is_r1=False, state=PairState.SYNCHRONIZED, replicating=True, copy=CopyAge.EQUAL
    )

    assert kind_of(design, lun).decide_failover(design, lun, passive, FailoverPolicy.RESTRICT).action is action


@pytest.mark.parametrize(
    ("storage", "state"),
    [
        ("srdf-ce", PairState.FAILED_OVER),
        ("storage-replica", PairState.SYNC_IN_PROGRESS),
        ("activecluster", PairState.SYNCHRONIZED),
    ],
)
def test_only_arrays_with_fixed_roles_stay_failed_over_on_a_working_link(storage, state):
    design = design_on(storage)
    lun = design.luns[0].evolve(state=PairState.FAILED_OVER)

    assert kind_of(design, lun).pair_at_start(lun, replicating=True).state is state


def test_a_vm_loses_data_when_one_of_its_volumes_has_no_copy_left():
    design = design_on("srdf-ce")
    (replicated,) = design.luns
    single = replicated.evolve(id="lun-02", name="LUN-02", r2=None)
    vm = design.vms[0].evolve(luns=(replicated.id, single.id))

    verdict = row(design.evolve(luns=(replicated, single), vms=(vm,)), "array:array-p").verdict

    assert verdict.data_loss is DataLoss.POSSIBLE
