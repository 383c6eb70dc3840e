"""Every result is what its scenario shows in the engine, and no failure of its kind is worse.

For other seeds, set ``REPLAY_SEEDS`` to the first and their number: ``REPLAY_SEEDS="1000 500" pytest THIS_FILE``.
"""

import os
from copy import replace

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from tests.support.replays.designs import PRODUCT_COUNT, seeded_design
from tests.support.replays.playing import contradictions, contradictions_of
from tests.support.replays.searching import worse_failures

FIRST, COUNT = map(int, os.environ.get("REPLAY_SEEDS", "0 210").split())
SEEDS = [
    pytest.param(seed, marks=pytest.mark.every_case if seed < FIRST + PRODUCT_COUNT else pytest.mark.release)
    for seed in range(FIRST, FIRST + COUNT)
]
"""Every change is checked on one seed for each product."""


@pytest.mark.parametrize("seed", SEEDS)
def test_each_result_is_what_its_scenario_shows(seed):
    assert contradictions(seeded_design(seed)) == []


@pytest.mark.parametrize("seed", SEEDS)
def test_no_failure_is_worse_than_the_worst_case_of_its_kind(seed):
    assert worse_failures(seeded_design(seed)) == []


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"off_count": 1}, {"downtime_s": 5.0}, {"downtime_s": 86_400.0}])
def test_a_wrong_figure_is_noticed(change):
    design = seeded_design(0)
    result = requirement_table(Assessment(design)).overall(RowId.SERVER).shown_by

    assert contradictions_of(design, result) == []
    assert contradictions_of(design, replace(result, **change)) != []
