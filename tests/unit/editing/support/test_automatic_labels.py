"""Automatic labels tell the variants apart and follow their edits. Typed ones stay."""

from copy import replace

import pytest

from designer.assets.translations import all_default_names
from designer.editing.commands.elements import AddElement
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.planning.advice import todays_blueprint
from designer.planning.storage_choice import usual_choice
from designer.planning.storage_plans import STRETCH_PRODUCT
from tests.support.blueprints import built
from tests.support.client_facts import edited


def project_of(label, secondary=2):
    blueprint = replace(todays_blueprint(), secondary=secondary, vms=2)
    return Project(designs=(built(blueprint).evolve(id="first", label=label),))


@pytest.mark.parametrize("label", ["2+2", "2+2 roztažený", "2+2 Generic active-active"])
def test_a_changed_product_is_named_only_in_its_own_label(label):
    project = edited(project_of(label), AddVariant("first", 3, 3))
    project = edited(project, ChangeStorage(project.designs[1].id, usual_choice(STRETCH_PRODUCT, 3, 3)))

    assert [design.label for design in project.designs] == [label, "3+3 S2D stretch"]


def test_a_variant_that_is_added_on_another_product_renames_no_other():
    project = edited(project_of("2+2"), AddVariant("first", 3, 3, storage="s2d-stretch"))

    assert [design.label for design in project.designs] == ["2+2", "3+3 S2D stretch"]


def test_a_label_keeps_its_product_when_a_node_is_added():
    project = edited(project_of("2+2"), AddVariant("first", 3, 3, storage="storage-replica"))

    project = edited(project, AddElement(project.designs[1].id, ElementKind.NODE, "site-p"))

    assert project.designs[1].label == "4+3 Storage Replica"


@pytest.mark.parametrize(
    ("label", "then"),
    [("2, one site", "3+0 single-site"), ("2, jedna lokalita", "3+0 lokální"), ("2 hosts", "2 hosts")],
)
def test_the_label_that_an_earlier_release_gave_a_single_site_still_follows(label, then):
    project = edited(project_of(label, secondary=0), AddElement("first", ElementKind.NODE, "site-p"))

    assert project.designs[0].label == then


@pytest.mark.parametrize("words", all_default_names())
def test_a_label_follows_in_its_own_language(words):
    project = edited(
        project_of(words.one_site.format(nodes=2), secondary=0), AddElement("first", ElementKind.NODE, "site-p")
    )

    assert project.designs[0].label == words.one_site.format(nodes=3)
