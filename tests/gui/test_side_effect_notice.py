"""The notice of an edit's side effects."""

from designer.base.texts import sentences_in
from designer.editing.commands.elements import AddElement
from designer.editing.side_effects import effects_text
from designer.editing.support.new_elements import ElementKind
from tests.support.shipped import sample_project


def test_one_notice_lists_the_side_effects_keeps_its_offer_and_undoes(open_window, workspace):
    window, controller = open_window(sample_project("three-variants")), workspace.controller
    notices = []
    controller.noticed.connect(notices.append)
    project, design = controller.project, controller.design

    controller.run(AddElement(design.id, ElementKind.NODE, inside="site-p", wired=True))

    (notice,) = notices
    assert set(sentences_in(effects_text(design, controller.design))) < set(sentences_in(notice.message))
    assert notice.action is not None
    window.strip.undo.click()
    assert controller.project is project
