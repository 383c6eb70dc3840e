"""Several commands as one step: all of them or none, under one name, taken back at once."""

import pytest

from designer.base.errors import EditRefused
from designer.base.texts import msg
from designer.editing.commands.elements import AddElement, RenameElement
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import SwapSites
from designer.editing.revision.proposals import ReplaceProposals
from designer.editing.revision.regenerate import Regenerate
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command_sharing import Sharing
from designer.editing.undo.macro import MacroCommand, PrecomputedCommand
from designer.editing.undo.session import Session
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

DESIGN = "two-plus-one"
ADD = AddElement(DESIGN, ElementKind.NODE, inside="site-s")
NAME = msg("Add {what}", what="a big server")


def opened() -> Session:
    return Session(Project(designs=(build(Blueprint(2, 1)),)))


def test_all_commands_are_one_named_step() -> None:
    session = opened()
    before = session.project

    session.run(MacroCommand((ADD, SetProperty(DESIGN, "s2", "memory_mib", 131_072)), NAME, makes="s2"))

    assert session.project.design(DESIGN).node("s2").memory_mib == 131_072
    assert [step.label for step in session._history.done] == [NAME]
    session.undo()
    assert session.project is before


def test_a_refusal_in_the_middle_changes_nothing() -> None:
    session = opened()
    before = session.project

    with pytest.raises(EditRefused):
        session.run(MacroCommand((ADD, RenameElement(DESIGN, "nobody", "X")), NAME))

    assert session.project is before
    assert not session.can_undo


def test_it_knows_what_it_makes_and_never_merges() -> None:
    together = MacroCommand((ADD,), NAME, makes="s2")

    assert together.new_id(opened().project) == "s2"
    assert together.merge_key is None


def test_what_was_worked_out_is_not_done_twice_and_holds_for_other_projects_too() -> None:
    project, other = opened().project, Project(title="Another", designs=(build(Blueprint(2, 1)),))
    step = MacroCommand((ADD,), NAME)
    after = step.apply(project)

    tried = PrecomputedCommand(step, project, after)

    assert tried.apply(project) is after
    assert tried.apply(other) == step.apply(other)


def test_a_macro_combines_the_sharing_of_its_parts() -> None:
    project = opened().project
    importing = ImportDesign(project.design(DESIGN), "hosts.csv")
    regenerating = PrecomputedCommand(Regenerate((DESIGN,)), project, project)

    assert MacroCommand((ADD,), NAME).sharing == Sharing()
    assert MacroCommand((importing, regenerating), NAME).sharing == Sharing(
        makes_choices=False, shares_rates=False, brings_facts=True, is_import=True
    )
    assert MacroCommand((ADD, MacroCommand((regenerating,), NAME)), NAME).sharing == Sharing(shares_rates=False)


def test_the_edits_beside_a_swap_or_new_proposals_are_still_shared() -> None:
    assert MacroCommand((SwapSites(DESIGN), ReplaceProposals(), ADD), NAME).sharing == Sharing()
