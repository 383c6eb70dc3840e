"""The scenarios that the tests play on the samples."""

import csv
from functools import cache
from pathlib import Path

from designer.engine.standard_scenarios.catalogue import standard_scenario
from designer.model.scenario import Scenario
from tests.support.shipped import sample_project

_TABLE = Path(__file__).parents[1] / "released" / "scenarios.tsv"
RELEASED = list(csv.DictReader(_TABLE.read_text("utf-8").splitlines(), delimiter="\t"))
"""The ids that each sample played in a release. A row without a design is for any variant."""


@cache
def sample_runs(name: str) -> dict[str, Scenario]:
    """Return a sample's saved scenarios by id, and the standard ones that it stored in a release.

    One that names no design is for the recommended variant.
    """
    project = sample_project(name)
    runs = {scenario.id: scenario for scenario in project.scenarios}
    for row in RELEASED:
        if row["sample"] == name and row["id"] not in runs:
            runs[row["id"]] = standard_scenario(project.main_design(), row["id"])
    return runs
