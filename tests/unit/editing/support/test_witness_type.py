"""A witness whose type is changed equals one that was made so."""

import pytest

from designer.editing.commands.properties import SetProperty
from designer.model.era import Era
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build


def facts(design):
    paths = {path.site for path in design.witness_paths}
    return design.witness.name, design.witness.site, design.witness.array, design.cluster.quorum, design.sites, paths


@pytest.mark.parametrize("place", [WitnessPlace.THIRD, WitnessPlace.PRIMARY, WitnessPlace.DISK])
def test_it_becomes_a_cloud_witness(place):
    old, fresh = (build(Blueprint(2, 2, witness, era=Era.W2025)) for witness in (place, WitnessPlace.CLOUD))

    changed = SetProperty(old.id, "witness", "kind", "cloud").apply(Project(designs=(old,))).designs[0]

    assert facts(changed) == facts(fresh)
