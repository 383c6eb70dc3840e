"""Any offered action at any time on two clusters. Beside the promises of one cluster, no VM runs at both sites."""

from random import Random

import pytest

from tests.support.operating import broken_promises, operate_at_random, written
from tests.support.two_cluster_runs import beginning, broken_by_replicas, two_clusters


def check(seed, count):
    chance = Random(seed)
    simulation = operate_at_random(two_clusters(seed), chance, count, first=beginning(chance))

    assert broken_promises(simulation) + broken_by_replicas(simulation) == [], written(simulation)


@pytest.mark.every_case
@pytest.mark.parametrize("seed", range(20))
def test_any_offered_action_can_follow_any_other(seed):
    check(seed, 12)


@pytest.mark.release
@pytest.mark.parametrize("seed", range(20, 120))
def test_any_offered_action_can_follow_any_other_for_longer(seed):
    check(seed, 25)
