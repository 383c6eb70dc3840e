"""A scenario that format 16 hid is dropped if a standard one plays the same, and is listed otherwise."""

import gzip
import json
from pathlib import Path

import pytest

from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage
from designer.model.project_data.register import DocumentDetails
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.persistence.codec import decode, encode
from designer.persistence.salvage import salvage
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

SITE_LOSS = Scenario(id="site-loss", name="Loss", actions=(Action(kind=ActionKind.FAIL, target="site:site-p"),))
MIGRATION = Scenario(id="live-migration", name="Move", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))


def in_format_16(*hidden, listed=(), **fields):
    project = Project(designs=(built(Blueprint(2, 1, vms=1)),), scenarios=(*hidden, *listed), **fields)
    document = json.loads(encode(project)) | {"schema": 16}
    for place, scenario in enumerate(document["scenarios"]):
        scenario["is_listed"] = place >= len(hidden)
    return document


def opened(document):
    return decode(json.dumps(document).encode(), "old").scenarios


def test_a_hidden_scenario_that_its_name_still_plays_is_dropped():
    assert opened(in_format_16(SITE_LOSS, MIGRATION)) == ()


@pytest.mark.parametrize(
    "scenario",
    [
        SITE_LOSS.evolve(id="all-at-once"),
        SITE_LOSS.evolve(id="node-loss"),
        SITE_LOSS.evolve(id="witness-loss"),
        SITE_LOSS.evolve(begins_at_min=60),
        SITE_LOSS.evolve(is_in_document=True),
        MIGRATION.evolve(movement=MIGRATION.movement.evolve(to="p2")),
        MIGRATION.evolve(movement=MIGRATION.movement.evolve(to="deleted")),
    ],
)
def test_any_other_hidden_scenario_is_kept(scenario):
    assert opened(in_format_16(scenario)) == (scenario,)


def test_a_listed_scenario_is_kept_though_a_standard_one_plays_the_same():
    assert opened(in_format_16(listed=(SITE_LOSS,))) == (SITE_LOSS,)


def test_a_scenario_whose_section_was_reworded_is_kept():
    passage = OwnPassage(name="scenarios/site-loss/heading", language="en", text="Fire")

    assert opened(in_format_16(SITE_LOSS, document=DocumentDetails(passages=(passage,)))) == (SITE_LOSS,)


def test_the_architects_scenario_comes_before_a_hidden_one_of_the_same_name():
    hidden, own = SITE_LOSS.evolve(id="all-at-once"), MIGRATION.evolve(id="scenario-1", name=SITE_LOSS.name)

    assert opened(in_format_16(hidden, listed=(own,))) == (own, hidden)


def test_a_file_that_lost_its_schema_keeps_its_scenarios():
    document = in_format_16(SITE_LOSS, listed=(MIGRATION,))
    del document["schema"]

    assert salvage(json.dumps(document).encode(), "old").project.scenarios == (MIGRATION,)


@pytest.mark.slow
def test_a_sample_that_release_0_9_saved_keeps_only_its_own_scenario():
    path = Path(__file__).parents[3] / "released" / "reworded-by-0.9.0.geocluster.gz"

    project = decode(gzip.decompress(path.read_bytes()), path.name)

    assert [scenario.id for scenario in project.scenarios] == ["wan-cut"]
