"""The setting ``metro_witness`` of schema 6 gains a mediator."""

import json

import pytest

from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.persistence.migrations.v006_to_v007 import upgrade
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import matrix, row
from tests.support.designs import changed_all


def old_design(witness: WitnessPlace) -> Design:
    design = build(Blueprint(2, 2, witness=witness, era=Era.W2022, vms=2))
    design = changed_all(design, "luns", technology=ReplicationTechnology.VPLEX_METRO, csv=True)
    return design.evolve(cluster=design.cluster.evolve(metro_witness=True))


def upgraded(design: Design) -> Design:
    designs = [design.model_dump(mode="json", exclude={"mediators"})]
    document = upgrade({"designs": designs, "kept_baselines": [{"designs": designs}]})
    assert document["kept_baselines"][0]["designs"] == document["designs"]
    return Design.model_validate_json(json.dumps(document["designs"][0]))


def outcomes(design: Design) -> list[tuple[object, ...]]:
    """Without the third site's rows, which the old format did not have: its mediator was at no site."""
    rows = (found for found in matrix(design) if "site-w" not in found.event)
    return [(found.event, found.verdict.outcome, found.verdict.rto_us) for found in rows]


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize("witness", [place for place in WitnessPlace if place is not WitnessPlace.DISK])
def test_the_mediator_gets_a_place_and_no_outcome_changes(witness):
    old = old_design(witness)

    new = upgraded(old)

    assert new.mediator.site == ("site-w" if witness is WitnessPlace.THIRD else None)
    assert new.layout.place_of("mediator") is not None
    assert new.cluster.metro_witness
    assert outcomes(new) == outcomes(old)


def test_a_witness_disk_among_active_active_volumes_survives_either_site():
    new = upgraded(old_design(WitnessPlace.DISK))

    assert new.witness.mirrored
    assert [row(new, f"site:{site}").verdict.outcome for site in ("site-p", "site-s")] == ["L", "N"]


def test_a_witness_disk_stays_on_one_array_without_a_mediator_or_beside_other_volumes():
    old = old_design(WitnessPlace.DISK)
    mixed = old.evolve(luns=(old.luns[0].evolve(technology=ReplicationTechnology.ARRAY), *old.luns[1:]))

    assert not upgraded(mixed).witness.mirrored
    assert not upgraded(old.evolve(cluster=old.cluster.evolve(metro_witness=False))).witness.mirrored


def test_the_mediator_is_lost_with_the_third_site():
    assert row(upgraded(old_design(WitnessPlace.THIRD)), "site:site-w>array:array-p").verdict.outcome == "M-T"


def test_no_path_is_added_that_would_also_lead_to_the_witness():
    old = old_design(WitnessPlace.CLOUD)
    old = old.evolve(witness_paths=old.witness_paths[:1])

    assert upgraded(old) == old


@pytest.mark.parametrize("designs", [None, [1], [{"luns": [{"technology": "srdf-metro"}]}]])
def test_malformed_designs_are_left_to_validation(designs):
    assert upgrade({"designs": designs}) == {"designs": designs}
