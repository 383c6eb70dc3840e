"""A scenario that format 16 hid becomes an ordinary saved one."""

import json

from designer.model.project import Project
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


def test_every_hidden_scenario_is_kept():
    assert opened(in_format_16(SITE_LOSS, MIGRATION)) == (SITE_LOSS, MIGRATION)


def test_the_architects_scenario_comes_before_a_hidden_one_of_the_same_name():
    hidden, own = SITE_LOSS.evolve(id="all-at-once"), MIGRATION.evolve(id="scenario-1", name=SITE_LOSS.name)

    assert opened(in_format_16(hidden, listed=(own,))) == (own, hidden)


def test_a_file_that_lost_its_schema_keeps_its_scenarios():
    document = in_format_16(SITE_LOSS, listed=(MIGRATION,))
    del document["schema"]

    assert salvage(json.dumps(document).encode(), "old").project.scenarios == (MIGRATION, SITE_LOSS)
