"""A design from outside comes into a project as one step."""

from designer.editing.commands.importing import ImportDesign
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails, RegisterKind, Translation
from designer.planning.blueprint import Blueprint, build


def test_a_design_joins_the_others_with_an_id_and_a_label_of_its_own():
    design = build(Blueprint(2, 1))
    project = ImportDesign(design, "RVTools").apply(Project(designs=(design,)))

    assert [design.id for design in project.designs] == ["two-plus-one", "two-plus-one-2"]
    assert [design.label for design in project.designs] == ["2+1", "2+1 (2)"]
    assert project.designs[1].nodes == design.nodes


def test_what_was_assumed_stands_once_in_the_register_with_its_source():
    command = ImportDesign(
        build(Blueprint(1, 1)), "RVTools", ("Hosts are assigned to sites by cluster.", "Servers run Linux.")
    )
    entries = command.apply(command.apply(Project())).registers

    assert [entry.id for entry in entries] == ["asm-1", "asm-2"]
    assert {(entry.kind, entry.reason) for entry in entries} == {(RegisterKind.ASSUMPTION, "RVTools")}


def test_its_texts_are_known_in_other_languages_unless_a_person_said_them_already():
    offered = (Translation(text="A", language="cs", said="a"), Translation(text="B", language="cs", said="b"))
    own = DocumentDetails(translations=(Translation(text="A", language="cs", said="mine"),))

    project = ImportDesign(build(Blueprint(1, 1)), "RVTools", translations=offered).apply(Project(document=own))

    assert project.document.own_words("cs") == {"A": "mine", "B": "b"}
