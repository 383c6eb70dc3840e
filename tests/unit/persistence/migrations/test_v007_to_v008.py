"""Schema 8 gives SRDF/Metro its own licence."""

import pytest

from designer.costs.licences import Metric, licence_counts
from designer.model.era import Era
from designer.model.products import product_named
from designer.persistence.migrations.v007_to_v008 import upgrade
from designer.planning.blueprint import Blueprint, build
from designer.planning.storage_choice import StorageChoice


@pytest.mark.parametrize(
    ("technology", "before", "after"),
    [("srdf-metro", ["srdf-s"], ["srdf-s", "srdf-metro"]), ("srdf-metro", [], []), ("array", ["srdf-s"], ["srdf-s"])],
)
def test_only_arrays_that_were_licensed_for_their_metro_volumes_gain_the_licence(technology, before, after):
    lun = {"technology": technology, "r1": {"array": "p"}, "r2": {"array": "s"}}
    designs = {"designs": [{"luns": [lun], "arrays": [{"id": name, "licences": before} for name in "ps"]}]}

    upgraded = upgrade(designs | {"kept_baselines": [designs]})

    for owner in (upgraded, upgraded["kept_baselines"][0]):
        assert [array["licences"] for array in owner["designs"][0]["arrays"]] == [after, after]


@pytest.mark.parametrize("designs", [None, [1], [{"luns": [{"technology": "srdf-metro", "r2": 1}]}]])
def test_malformed_designs_are_left_to_validation(designs):
    assert upgrade({"designs": designs}) == {"designs": designs}


def test_a_new_design_lists_the_licence_for_both_arrays():
    design = build(Blueprint(2, 2, era=Era.W2022, storage=StorageChoice(product_named("srdf-metro"))))

    counts = [(count.product, count.count) for count in licence_counts(design) if count.metric is Metric.ARRAY]

    assert counts == [("SRDF/Metro", 2)]
