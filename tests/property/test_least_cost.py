"""A proposal is the least costly variant that meets the targets, and asking less never makes it dearer."""

from dataclasses import replace
from itertools import product as pairs_of

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment
from designer.comparison.proposal.propose import propose
from designer.comparison.proposal.search import sound_shape
from designer.comparison.ranking.order import ranked
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, NO_REPLICATION, STORAGE_REPLICA
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.planning.generate import generate
from designer.planning.variants import variant_of
from tests.support.tiers import tiered

pytestmark = pytest.mark.slow

FEW = settings(max_examples=max(settings().max_examples // 10, 8), deadline=None)
EASIER = (
    Tier(name="A", site=TierTargets(rto_s=7200, rpo_s=120)),
    Tier(name="A", site=TierTargets(rto_s=14_400, rpo_s=900)),
    Tier(name="A", from_backup=True),
)
TWO_SITES = (ACTIVECLUSTER, STORAGE_REPLICA, HYPER_V_REPLICA)


@st.composite
def estates(draw):
    """Only tiers have targets for a lost site. At most 192 vCPUs and 768 GiB fit one usual server."""
    sizes = draw(
        st.lists(st.tuples(st.sampled_from((24, 12, 2)), st.sampled_from((96, 48, 8))), min_size=4, max_size=8)
    )
    design = build(replace(todays_blueprint(), vms=len(sizes), mix=None, network=None, spread=draw(st.booleans())))
    vms = tuple(
        vm.evolve(vcpus=vcpus, memory=type(vm.memory)(startup_mib=gib * 1024))
        for vm, (vcpus, gib) in zip(design.vms, sizes, strict=True)
    )
    targets = design.cluster.targets.evolve(covers_site_loss=False, restart_on_site=draw(st.booleans()))
    return generate(design.evolve(vms=vms, cluster=design.cluster.evolve(targets=targets)))


def proposed(design, product):
    (result,) = propose(Project(designs=(design,)), products=(product,))
    assert result.reason is None
    return Assessment(result.design)


def cost(variant):
    return variant.hardware.licensed_cores, variant.hardware.memory_mib


@pytest.mark.parametrize("product", TWO_SITES, ids=lambda product: product.id)
@FEW
@given(design=estates(), members=st.integers(1, 8))
def test_easing_a_tier_never_makes_the_proposal_dearer(product, design, members):
    design = tiered(design, (EASIER[1].evolve(name="B"), slice(None)))

    costs = [cost(proposed(tiered(design, (tier, slice(members))), product)) for tier in EASIER]

    assert costs == sorted(costs, reverse=True)


@pytest.mark.release
@pytest.mark.parametrize("product", [*TWO_SITES, NO_REPLICATION], ids=lambda product: product.id)
@FEW
@given(design=estates(), from_backup=st.integers(0, 3))
def test_no_node_counts_are_cheaper_and_meet_the_targets(product, design, from_backup):
    if product in TWO_SITES:
        design = tiered(design, (EASIER[1].evolve(name="B"), slice(None)), (EASIER[2], slice(from_backup)))
    best = proposed(design, product)

    counts = pairs_of(range(1, 7), range(1, 7) if product in TWO_SITES else (0,))
    every = (Assessment(variant_of(best.design, sound_shape(design, product, *each))) for each in counts)

    assert ranked([*(rival for rival in every if cost(rival) < cost(best)), best])[0] is best
