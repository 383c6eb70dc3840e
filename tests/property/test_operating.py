"""Any offered action at any time: no invariant breaks, nothing offered is refused, and continuing equals replaying."""

from random import Random

import pytest

from tests.support.operated_designs import operated_design
from tests.support.operating import broken_promises, operate_at_random, written


@pytest.mark.every_case
@pytest.mark.parametrize("seed", range(24))
def test_any_offered_action_can_follow_any_other(seed):
    simulation = operate_at_random(operated_design(seed), Random(seed), 14)

    assert broken_promises(simulation) == [], written(simulation)


@pytest.mark.release
@pytest.mark.parametrize("seed", range(24, 300))
def test_any_offered_action_can_follow_any_other_for_longer(seed):
    simulation = operate_at_random(operated_design(seed), Random(seed), 25)

    assert broken_promises(simulation) == [], written(simulation)
