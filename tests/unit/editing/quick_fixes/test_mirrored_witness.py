"""Findings and the quick fix for a witness disk on active-active arrays."""

import pytest

from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from designer.resilience.evaluation.matrix import row
from tests.unit.editing.test_fixes import fixed, found
from tests.unit.engine.cluster.test_mediator import metro


@pytest.mark.parametrize("rule", ["QU02", "QU06"])
def test_the_fix_mirrors_a_witness_disk_that_is_on_one_array(rule):
    design = metro(witness=WitnessPlace.DISK)
    design = design.evolve(witness=design.witness.evolve(mirrored=False))
    assert row(design, "site:site-p").verdict.outcome == "Q"

    mended = fixed(design, rule)

    assert mended.witness == design.witness.evolve(mirrored=True)
    assert not found(mended, "QU02") + found(mended, "QU06")
    assert row(mended, "site:site-p").verdict.outcome == "L"


@pytest.mark.parametrize("place", [MediatorPlace.NONE, MediatorPlace.PRIMARY])
def test_without_an_independent_mediator_a_mirrored_disk_is_lost_with_the_preferred_site(place):
    (finding,) = found(metro(witness=WitnessPlace.DISK, mediator=place), "QU02")

    assert finding.subjects == ("witness", "site-p")
