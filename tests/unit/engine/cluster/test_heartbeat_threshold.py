"""Which heartbeat threshold a cluster waits for. Windows Server 2016 has 10 s within a subnet and 20 s across sites."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.model.era import Era
from designer.model.storage.catalogue import HYPER_V_REPLICA, NO_REPLICATION
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.operating import played

SECOND = 1_000_000


def without_witness(primary, secondary, **options):
    return built(Blueprint(primary, secondary, WitnessPlace.NONE, vms=4, era=Era.W2016, **options))


def regroup_us(design, fault):
    return next(step.time_us for step in played(design, f"fail {fault}").steps if step.kind is StepKind.REGROUP)


@pytest.mark.parametrize("node", ["p1", "p2"])
@pytest.mark.parametrize(("secondary", "product"), [(0, NO_REPLICATION), (2, HYPER_V_REPLICA)], ids=["one", "two"])
def test_a_cluster_at_one_site_waits_for_the_same_subnet_threshold_even_if_it_loses_quorum(secondary, product, node):
    design = without_witness(2, secondary, storage=StorageChoice(product))

    assert regroup_us(design, f"node:{node}") == 10 * SECOND


@pytest.mark.parametrize("node", ["p1", "s1"])
def test_a_node_at_the_other_site_is_missed_after_the_cross_site_threshold(node):
    assert regroup_us(without_witness(1, 1), f"node:{node}") == 20 * SECOND
