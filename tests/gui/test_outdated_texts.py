"""What an edit does to stored texts that it has made untrue."""

from designer.app.document.document_controller import DocumentController
from designer.editing.commands.authoring import SetChapterText
from designer.editing.commands.variants import RecommendDesign
from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.wording.outdated import outdated_texts


def test_a_text_is_outdated_whichever_result_of_the_edit_the_architect_takes():
    design, notices = build(Blueprint(2, 2)), []
    controller = DocumentController(Project(designs=(design, build(Blueprint(1, 1))), recommended=design.id))
    controller.noticed.connect(notices.append)
    controller.run(SetChapterText("scope", "It has room for 20 % growth."))

    controller.run(SetFact(design.id, "growth", 30))
    assert len(outdated_texts(controller.project, design.id)) == 1
    notices[-1].action()  # Change only this variant
    assert len(outdated_texts(controller.project, design.id)) == 1
    controller.undo()
    assert outdated_texts(controller.project, design.id) == []


def test_without_a_star_a_text_belongs_to_the_variant_that_was_open_when_it_was_written():
    large, small = build(Blueprint(2, 2)), build(Blueprint(1, 1))
    controller = DocumentController(Project(designs=(large, small)))
    controller.show_design(small.id)
    controller.run(SetChapterText("scope", "We deliver 2 servers."))

    controller.show_design(large.id)
    controller.run(RecommendDesign(large.id))

    assert len(outdated_texts(controller.project, large.id)) == 1
    assert outdated_texts(controller.project, small.id) == []
