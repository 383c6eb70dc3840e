"""A sample plays every scenario that it had in a release, by its id and by its name."""

import csv
import json
from pathlib import Path

import pytest

from designer.editing.commands.variants import AddScenario
from designer.editing.support.stale_scenarios import why_not_playable
from designer.model.scenario import Action, ActionKind
from designer.persistence.files import save
from tests.support.commands import in_process
from tests.support.shipped import sample_project

_TABLE = Path(__file__).parents[2] / "released" / "scenarios.tsv"
RELEASED = list(csv.DictReader(_TABLE.read_text("utf-8").splitlines(), delimiter="\t"))


@pytest.mark.parametrize("row", RELEASED, ids=lambda row: f"{row['sample']}-{row['id']}")
def test_a_released_scenario_is_there_for_its_design(row):
    project = sample_project(row["sample"])
    design = project.design(row["design"] or project.recommended)

    (by_id,) = (scenario for scenario in project.scenarios if scenario.id == row["id"])
    (by_name,) = (scenario for scenario in project.scenarios if scenario.name == row["name"])

    assert (by_id.movement, by_id.actions) == (by_name.movement, by_name.actions)
    assert by_id.design in {None, design.id}
    assert why_not_playable(by_id, design) is None


@pytest.mark.every_case
def test_the_architect_can_take_the_name_of_an_unlisted_scenario(tmp_path):
    later = (Action(kind=ActionKind.FAIL, target="node:p1", at_ms=7000),)
    file = tmp_path / "article.geocluster"
    save(AddScenario(name="Loss of P1", design_id=None, actions=later).apply(sample_project("article")), file)

    def steps(*scenario):
        return json.loads(in_process("simulate", file, *scenario, "--json").stdout)["steps"]

    assert steps("--scenario", "Loss of P1") == steps("--fail", "node:p1@7")
    assert steps("--scenario", "node-loss") == steps("--fail", "node:p1")
