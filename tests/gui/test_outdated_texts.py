"""What an edit does to stored texts that it has made untrue."""

import pytest

from designer.app.document.document_controller import DocumentController
from designer.editing.commands.authoring import SetChapterText
from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.wording import outdated
from designer.report.wording.outdated import outdated_texts


def test_a_text_is_outdated_whichever_result_of_the_edit_the_architect_takes():
    design, notices = build(Blueprint(2, 2)), []
    controller = DocumentController(Project(designs=(design, build(Blueprint(1, 1))), recommended=design.id))
    controller.noticed.connect(notices.append)
    controller.run(SetChapterText("scope", "It has room for 20 % growth."))

    controller.run(SetFact(design.id, "growth", 30))
    assert len(outdated_texts(controller.project, design.id)) == 1
    notices[-1].action()  # Only in this variant
    assert len(outdated_texts(controller.project, design.id)) == 1
    controller.undo()
    assert outdated_texts(controller.project, design.id) == []


@pytest.mark.slow
def test_the_variants_are_ranked_before_the_edit_that_needs_it(workspace, qtbot, monkeypatch):
    controller, designs = workspace.controller, (build(Blueprint(2, 2)), build(Blueprint(1, 1)))
    controller.adopt(Project(designs=designs), None)
    controller.run(SetChapterText("scope", "It has room for 20 % growth."))
    qtbot.waitUntil(lambda: controller.known_documented_id() is not None, timeout=60_000)
    documented_id = controller.known_documented_id()
    monkeypatch.setattr(outdated, "documented_design_id", lambda _project: pytest.fail("ranked in the window's thread"))

    controller.run(SetFact(designs[0].id, "growth", 30))

    assert len(outdated_texts(controller.project, documented_id)) == 1
    assert controller.known_documented_id() is None
