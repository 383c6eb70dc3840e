"""The engine and the evaluator agree for each tier, in every architecture."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.model.replica import ReplicaSettings
from designer.planning.blueprint import WitnessPlace
from designer.planning.generate import generate
from designer.resilience.evaluation.matrix import events_of
from tests.support.agreement import tier_differences
from tests.support.product_designs import offered_designs
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site

NODES, VMS = st.integers(1, 3), st.integers(2, 10)
WITNESSES = st.sampled_from((WitnessPlace.DISK, WitnessPlace.CLOUD))
DESIGNS = {
    "one site": st.builds(single_site, NODES, vms=VMS, witness=WITNESSES),
    "stretched": offered_designs(),
    "two clusters": st.builds(
        replicated,
        NODES,
        NODES,
        vms=VMS,
        witness=WITNESSES,
        settings=st.builds(ReplicaSettings, changes_addresses=st.booleans()),
        secondary_memory_mib=st.sampled_from((None, 16 * 1024)),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("architecture", DESIGNS)
@settings(max_examples=40)
@given(data=st.data())
def test_they_agree_on_each_tier(architecture, data):
    design = data.draw(DESIGNS[architecture])
    tiers = [data.draw(st.sampled_from((TEST, ERP, STANDARD, None))) for _ in design.vms]
    design = tiered(design, *((tier, slice(at, at + 1)) for at, tier in enumerate(tiers) if tier))
    if data.draw(st.booleans()):
        design = generate(design)
    other = data.draw(st.sampled_from([event for event in events_of(design) if not {"+", ">"} & set(event)]))

    for event in ("site:site-p", *(f"array:{array.id}" for array in design.arrays[:1]), other):
        assert tier_differences(design, event) == [], event
