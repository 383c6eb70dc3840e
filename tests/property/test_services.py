"""Marking a service harms no design, and unmarking it gives the earlier one."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.assessment.assess import Assessment
from designer.model.requirements import Tier, TierTargets
from designer.model.workload import ServiceKind
from designer.planning.generate import generate
from tests.support.estates import estate
from tests.support.services import marked
from tests.support.tiers import tiered

SHAPES = [
    ("hyper-v-replica", (2, 2)),
    ("hyper-v-replica", (2, 1)),
    ("hyper-v-replica", (1, 1)),
    ("activecluster", (2, 2)),
    ("storage-replica", (2, 1)),
    ("storage-replica", (1, 1)),
    ("s2d-stretch", (2, 2)),
    ("none", (3, 0)),
]
TARGETS = st.builds(
    TierTargets,
    rto_s=st.sampled_from([None, 70, 900, 14_400]),
    rpo_s=st.sampled_from([None, 0, 300, 14_400]),
    is_automatic=st.booleans(),
)
TIERS = st.builds(Tier, name=st.just("T"), site=TARGETS, component=st.none() | TARGETS)


@st.composite
def designs(draw):
    design = estate(*draw(st.sampled_from(SHAPES)), 6)
    if tier := draw(st.none() | st.just(Tier(name="T", from_backup=True)) | TIERS):
        design = tiered(design, (tier, slice(draw(st.integers(1, 4)))))
    return marked(generate(design), None, count=3)


@pytest.mark.slow
@given(designs(), st.sampled_from(ServiceKind))
def test_marking_adds_no_miss_and_unmarking_undoes_it(design, kind):
    with_mark = marked(design, kind, count=3)
    before, after = Assessment(design), Assessment(with_mark)

    loses_its_replicas = design.replica is not None and kind is not ServiceKind.CONTROLLERS
    if not loses_its_replicas:
        assert {check.key for check in after.missed_targets} <= {check.key for check in before.missed_targets}
    assert set(after.errors) <= set(before.errors)
    assert marked(with_mark, None, count=3) == design
