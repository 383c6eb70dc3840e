"""Asking less of a tier never makes a variant miss more targets."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment
from designer.editing.requirements.tiers import with_tier
from designer.model.requirements import Tier, TierTargets
from tests.support.product_designs import offered_designs
from tests.support.tiers import tiered
from tests.support.unstretched import replicated, single_site

NODES = st.integers(1, 3)
DESIGNS = (
    offered_designs()
    | st.builds(replicated, NODES, NODES, vms=st.just(6), secondary_memory_mib=st.sampled_from([None, 16 * 1024]))
    | st.builds(single_site, NODES, vms=st.just(6))
)
TARGETS = st.builds(
    TierTargets,
    rto_s=st.sampled_from([60, 150, 900, 2180, 14_400]),
    rpo_s=st.sampled_from([0, 300, 900]),
    is_automatic=st.booleans(),
)


def tiers(name):
    return st.builds(Tier, name=st.just(name), component=TARGETS, site=TARGETS, from_backup=st.booleans())


def easier(tier):
    yield tier.evolve(from_backup=True)
    for case in ("component", "site"):
        own = getattr(tier, case)
        for change in ({"rto_s": own.rto_s * 4}, {"rpo_s": None}, {"is_automatic": False}):
            yield tier.evolve(**{case: own.evolve(**change)})


@pytest.mark.slow
@settings(max_examples=40)
@given(DESIGNS, tiers("A"), tiers("B"), st.booleans())
def test_easing_a_tier_never_makes_a_variant_miss_more_targets(design, first, second, eases_first):
    design = tiered(design, (first, slice(0, None, 3)), (second, slice(1, None, 3)))
    before = len(Assessment(design).missed_targets)

    for tier in easier(first if eases_first else second):
        assert len(Assessment(with_tier(design, tier)).missed_targets) <= before, tier
