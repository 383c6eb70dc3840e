"""A variant is named by its shape until the user names it."""

from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.variants import AddEmptyDesign, DuplicateDesign, RenameDesign
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

DESIGN = build(Blueprint(2, 1, vms=2))
PROJECT = Project(designs=(DESIGN,))


def labels(project: Project) -> list[str]:
    return [design.label for design in project.designs]


def test_a_drawn_variant_follows_its_nodes():
    project, seen = AddEmptyDesign().apply(Project()), []
    design_id = project.designs[0].id
    for _ in range(2):
        project = AddElement(design_id, ElementKind.SITE).apply(project)
    for site in ("site-p", "site-s", "site-p"):
        project = AddElement(design_id, ElementKind.NODE, inside=site).apply(project)
        seen += labels(project)

    assert seen == ["1+0", "1+1", "2+1"]


def test_duplicates_are_numbered_until_their_shape_differs():
    project = DuplicateDesign(DESIGN.id).apply(PROJECT)
    project = DuplicateDesign(project.designs[1].id).apply(project)
    assert labels(project) == ["2+1", "2+1 (2)", "2+1 (3)"]

    for copy in project.designs[1:]:
        project = RemoveElements(copy.id, ("p2",)).apply(project)

    assert labels(project) == ["2+1", "1+1", "1+1 (2)"]


def test_a_name_given_by_the_user_stays():
    for name in ("Offer", "2+1 with share", "Design"):
        project = RemoveElements(DESIGN.id, ("p2",)).apply(RenameDesign(DESIGN.id, name).apply(PROJECT))

        assert labels(project) == [name]


def test_a_typed_name_stays_even_if_it_reads_like_an_automatic_one():
    project = RemoveElements(DESIGN.id, ("p2",)).apply(RenameDesign(DESIGN.id, "2+1 (2)").apply(PROJECT))

    assert labels(project) == ["2+1 (2)"]
