"""A sample plays every scenario id that it had in a release. ``tests/golden/engine`` holds the outcomes."""

import pytest

from designer.editing.support.stale_scenarios import why_not_playable
from tests.support.sample_runs import RELEASED, sample_runs
from tests.support.shipped import sample_project


@pytest.mark.parametrize("row", RELEASED, ids=lambda row: f"{row['sample']}-{row['id']}")
def test_a_released_scenario_plays_in_its_design_without_naming_that(row):
    design = sample_project(row["sample"]).main_design()

    scenario = sample_runs(row["sample"])[row["id"]]

    assert row["design"] in {"", design.id}
    assert scenario.design in {None, design.id}
    assert why_not_playable(scenario, design) is None
