"""``--scenario`` with the name of a standard scenario."""

import json

import pytest

from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.commands import in_process


@pytest.fixture(scope="module")
def file(tmp_path_factory):
    """A project whose first variant has its own ``node-loss``."""
    first, second = built(Blueprint(2, 1, vms=1)), built(Blueprint(1, 1, vms=1))
    actions = (Action(kind=ActionKind.FAIL, target="node:s1"),)
    own = Scenario(id="node-loss", name="The standby server", design=first.id, actions=actions)
    path = tmp_path_factory.mktemp("names") / "project.geocluster"
    save(Project(designs=(first, second), scenarios=(own,)), path)
    return path


def steps(file, *options):
    return json.loads(in_process("simulate", file, *options, "--json").stdout)["steps"]


def test_a_standard_scenario_plays_without_being_saved(file):
    assert steps(file, "--scenario", "site-loss") == steps(file, "--fail", "site:site-p")


def test_a_saved_scenario_wins_in_its_own_variant_only(file):
    other = ("--design", "one-plus-one")

    assert steps(file, "--scenario", "node-loss") == steps(file, "--fail", "node:s1")
    assert steps(file, *other, "--scenario", "node-loss") == steps(file, *other, "--fail", "node:p1")


def test_a_scenario_that_does_not_apply_is_refused_with_the_reason(file):
    result = in_process("simulate", file, "--scenario", "witness-loss")

    assert result.returncode == 2
    assert b"no witness" in result.stderr


def test_an_unknown_name_lists_those_that_work(file):
    result = in_process("simulate", file, "--scenario", "flood")

    assert result.returncode == 2
    for name in (b"node-loss", b"live-migration", b"array-loss", b"patch-night"):
        assert result.stderr.count(name) == 1
    assert b"witness-loss" not in result.stderr


@pytest.mark.every_case
@pytest.mark.parametrize(
    "command",
    [("draw", "--at", "60", "-o", "a.svg"), ("animate", "-o", "a.html"), ("animate", "--all-designs", "-o", "a.html")],
)
def test_the_other_commands_take_the_names(file, tmp_path, command):
    result = in_process(command[0], file, "--scenario", "array-loss", *command[1:], cwd=tmp_path)

    assert result.returncode == 0
    assert (tmp_path / command[-1]).stat().st_size > 0
