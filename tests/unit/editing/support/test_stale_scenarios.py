"""A saved scenario outlives the elements that it names, and says what it lacks."""

import pytest

from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.variants import AddScenario
from designer.editing.revision.revise import revise
from designer.editing.support.stale_scenarios import why_not_playable
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

MIGRATION = Action(kind=ActionKind.MIGRATE, target="vm-02", to="s1")


@pytest.mark.parametrize(
    "form",
    [{"sequence": (MIGRATION,)}, {"movement": Movement(kind=MovementKind.LIVE, vm="vm-02", to="s1")}],
    ids=["sequence", "timed form"],
)
def test_deleting_a_vm_keeps_its_scenario_which_says_what_it_lacks(form):
    design = built(Blueprint(2, 1))
    before = AddScenario(name="Drill", **form).apply(Project(designs=(design,)))

    after = revise(before, RemoveElements(design.id, ("vm-02",))).project

    (scenario,) = after.scenarios
    assert scenario == before.scenarios[0]
    assert str(why_not_playable(scenario, after.designs[0])) == (
        "The scenario “Drill” cannot run, because the variant 2+1 lacks the following: “vm-02”."
    )
    assert why_not_playable(scenario, design) is None


def test_everything_that_is_missing_is_named_once():
    sequence = (
        Action(kind=ActionKind.DRAIN, target="s2"),
        MIGRATION.evolve(to="s2"),
        Action(kind=ActionKind.FAIL, target="witness"),
        Action(kind=ActionKind.REVERSE),
    )

    reason = why_not_playable(Scenario(id="s", name="Drill", sequence=sequence), built(Blueprint(2, 1)))

    assert str(reason).endswith("lacks the following: “s2”, the witness, and the standby cluster.")


@pytest.mark.parametrize(
    ("form", "words"),
    [
        ({"sequence": (Action(kind=ActionKind.FAIL, target="nod:p1"),)}, "“nod:p1” is not a valid target"),
        ({"movement": Movement(kind=MovementKind.LIVE, vm="vm-01")}, "does not say what moves, or where to"),
    ],
)
def test_a_scenario_that_was_mistyped_in_the_file_says_so(form, words):
    assert words in str(why_not_playable(Scenario(id="s", name="Drill", **form), built(Blueprint(2, 1))))
