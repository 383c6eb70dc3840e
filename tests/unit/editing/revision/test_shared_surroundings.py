"""Boxes and arrows are shared like a fact of the client, and stay with their site."""

from functools import cache

import pytest

from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddDesign, AddEmptyDesign, DuplicateDesign, RemoveDesign
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.editing.undo.command_sharing import Sharing
from designer.planning.blueprint import Blueprint
from tests.support.estates import three_architectures
from tests.support.surroundings import ACCESS, BACKUP, COPY, FIREWALL, NIGHTLY, USERS, surrounded

ALL = (USERS, FIREWALL, BACKUP, COPY, ACCESS, NIGHTLY)
AT_ONE_SITE = (USERS, FIREWALL, BACKUP, ACCESS)


class Surround:
    sharing = Sharing()

    def apply(self, project):
        return project.with_design(surrounded(project.design("stretched")))


@cache
def drawn():
    return revise(three_architectures(), Surround())


def edited(*commands, project=None):
    project = project or drawn().project
    for command in commands:
        project = revise(project, command).project
    return project


def shown(design):
    return design.shown_boxes + design.shown_arrows


@pytest.mark.every_case
def test_every_variant_shows_what_stands_at_its_sites():
    assert {it.id: shown(it) for it in edited().designs} == {"stretched": ALL, "replica": ALL, "single": AT_ONE_SITE}
    assert [*map(str, drawn().facts)] == ["Boxes and arrows"]


def test_an_edit_reaches_the_variants_that_agreed_on_the_field():
    apart = revise(edited(), SetProperty("single", BACKUP.id, "detail", "20 TB")).unshared()

    project = edited(
        SetProperty("replica", BACKUP.id, "detail", "90 TB"),
        SetProperty("replica", BACKUP.id, "name", "Repository"),
        project=apart,
    )

    assert {it.id: (it.boxes[2].name, it.boxes[2].detail) for it in project.designs} == {
        "stretched": ("Repository", "90 TB"),
        "replica": ("Repository", "90 TB"),
        "single": ("Repository", "20 TB"),
    }


def test_a_deleted_box_takes_its_arrows_from_all_variants():
    project = edited(RemoveElements("single", (BACKUP.id,)))

    assert {it.boxes + it.arrows for it in project.designs} == {(USERS, FIREWALL, COPY, ACCESS)}


def test_a_box_goes_only_with_the_last_variant_that_has_its_site():
    project = edited(RemoveElements("stretched", ("site-s",)))
    assert shown(project.design("replica")) == ALL

    project = edited(RemoveDesign("replica"), project=project)
    assert {it.boxes + it.arrows for it in project.designs} == {AT_ONE_SITE}


@pytest.mark.parametrize(
    "command", [AddVariant("single", 2, 2), AddVariant("replica", 1, 1), AddDesign(Blueprint(1, 1))]
)
def test_a_new_variant_has_them(command):
    assert shown(edited(command).designs[-1]) == ALL


def test_an_empty_variant_keeps_them_for_its_sites():
    design = edited(AddEmptyDesign()).designs[-1]

    assert (design.boxes + design.arrows, shown(design)) == (ALL, (USERS,))


def test_the_copy_of_a_variant_without_them_has_none():
    project = edited(DuplicateDesign("replica"), project=drawn().unshared())

    assert [it.id for it in project.designs if it.boxes] == ["stretched"]


@pytest.mark.every_case
def test_they_stay_through_resize():
    design = edited(SetFact("replica", "growth", 200), Regenerate(("replica",))).design("replica")

    assert design.nodes != edited().design("replica").nodes
    assert shown(design) == ALL
