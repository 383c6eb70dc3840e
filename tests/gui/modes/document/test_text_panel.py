"""The Text tab: reword, hide and check passages, also the slides', and choose the risks."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.modes.document.chapter_marks import MARK
from designer.app.modes.document.wording.risks_dialog import RisksDialog
from designer.app.modes.document.wording.shown_passages import ShownPassages
from designer.app.modes.document.wording.word_difference import difference_html
from designer.drawing.graphics.ink import LIGHT, Role
from designer.editing.commands.authoring import SetPassage
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.variants import AddRegisterEntry
from designer.model.project_data.authoring import OwnPassage
from designer.model.project_data.register import RegisterKind
from designer.report.wording.passages import GeneratedPassage, PassageKind
from designer.report.wording.states import PassageState

pytestmark = pytest.mark.slow

NEED, RISKS, DECISION = "summary/need", "summary/risks", "summary/decision"


@pytest.fixture
def panel(page):
    return page.settings.text


def _stored(controller):
    return {passage.name: passage.text for passage in controller.project.document.passages}


def _retype(qtbot, editor, text):
    editor.editor.area.selectAll()
    qtbot.keyClicks(editor.editor.area, text)


def _outdate(controller, name, text="Mine", **fields):
    stored = {"language": "en", "generated": "Long ago", "design": controller.design.id} | fields
    passage = OwnPassage(name=name, text=text, **stored)
    controller.run(SetPassage(name, passage.language, passage))
    controller.break_merging()


def test_typing_is_one_undo_step_and_outlasts_the_new_document(qtbot, page, panel, controller):
    page.preview.edit_asked.emit(DECISION)
    area = panel.passage.editor.area
    generated = area.text()

    _retype(qtbot, panel.passage, "Sign ")
    qtbot.waitUntil(lambda: _stored(controller) == {DECISION: "Sign"} and page.is_current, timeout=20_000)
    qtbot.keyClicks(area, "today")
    page.preview.passage_chosen.emit(NEED)

    assert _stored(controller) == {DECISION: "Sign today"}
    page.preview.passage_chosen.emit(DECISION)
    controller.undo()
    assert (_stored(controller), area.text()) == ({}, generated)
    controller.redo()
    assert area.text() == "Sign today"


def test_looking_at_every_passage_stores_nothing(page, panel, controller):
    before = controller.project

    for state in panel.passages.in_reading_order():
        page.go_to_passage(state.name)
        assert panel.name == state.name
    controller.open_field.take()

    assert controller.project is before


def test_typing_back_to_the_generated_text_stores_nothing(qtbot, page, panel, controller):
    page.preview.edit_asked.emit(DECISION)
    qtbot.keyClicks(panel.passage.editor.area, "x")
    qtbot.waitUntil(lambda: bool(_stored(controller)))

    qtbot.keyClick(panel.passage.editor.area, Qt.Key.Key_Backspace)
    controller.open_field.take()

    assert controller.is_clean


def test_an_emptied_passage_is_hidden_only_when_it_is_left(qtbot, page, panel, controller):
    page.preview.edit_asked.emit(DECISION)
    editor = panel.passage.editor
    editor.area.selectAll()
    qtbot.keyClick(editor.area, Qt.Key.Key_Delete)

    editor.area.left.emit()
    assert (_stored(controller), editor.area.isVisible()) == ({}, True)

    page.preview.passage_chosen.emit(NEED)
    assert _stored(controller) == {DECISION: ""}


def test_an_emptied_caption_keeps_its_figure(qtbot, page, panel, controller):
    page.preview.edit_asked.emit("summary/diagram")
    panel.passage.editor.area.clear()

    controller.open_field.take()

    assert (_stored(controller), panel.passage.hide_link.text()) == ({}, "Hide this figure")
    assert panel.passage.editor.area.text() == panel.passage.state.passage.markdown


def test_a_hidden_passage_is_found_and_shown_again(page, panel, controller):
    page.preview.hide_asked.emit(DECISION)
    page.preview.passage_chosen.emit(NEED)
    assert panel.hidden_link.text() == "Hidden in this chapter (1)"

    panel.hidden_link.click()
    assert (panel.name, panel.passage.editor.area.isVisible()) == (DECISION, False)
    panel.passage.show_link.click()

    assert (_stored(controller), panel.hidden_link.isVisible()) == ({}, False)


def test_passages_to_check_are_visited_and_decided(page, panel, controller):
    _outdate(controller, "summary/price")
    _outdate(controller, DECISION)
    page.preview.passage_chosen.emit(NEED)
    summary = page.chapters.list.topLevelItem(0)
    assert (summary.data(0, MARK), summary.toolTip(0)) == (Role.PENDING, "2 passages to check")

    panel.next_link.click()
    assert "Long ago</s>" in panel.passage.card.difference.text()
    panel.passage.card.keep.click()
    panel.next_link.click()
    panel.passage.card.use_generated.click()

    assert _stored(controller) == {"summary/price": "Mine"}
    assert (panel.next_link.isVisible(), summary.data(0, MARK)) == (False, Role.PRIMARY)


def test_the_difference_stays_while_the_text_is_corrected(qtbot, page, panel, controller):
    _outdate(controller, DECISION)
    page.preview.edit_asked.emit(DECISION)

    _retype(qtbot, panel.passage, "Better")
    controller.open_field.take()

    assert (panel.passages.to_check(), panel.passage.card.difference.isVisible()) == ([], True)


def test_typing_that_is_taken_back_leaves_the_passage_to_check(qtbot, page, panel, controller):
    _outdate(controller, DECISION)
    page.preview.edit_asked.emit(DECISION)
    qtbot.keyClicks(panel.passage.editor.area, "x")
    qtbot.waitUntil(lambda: not panel.passages.to_check())

    panel.passage.editor.area.undo()
    controller.open_field.take()

    assert [state.name for state in panel.passages.to_check()] == [DECISION]


def test_a_text_that_is_generated_during_typing_is_to_check(qtbot, page, panel, controller):
    page.preview.edit_asked.emit(DECISION)
    seen = panel.passage.state
    _retype(qtbot, panel.passage, "Mine")

    newer = GeneratedPassage(DECISION, PassageKind.PARAGRAPH, "Newer", "Newer")
    panel.show_passages([PassageState(newer, seen.language, seen.design)])
    panel.commit()

    (stored,) = controller.project.document.passages
    assert (stored.text, stored.generated, panel.passage.card.isVisible()) == ("Mine", seen.passage.generated, True)


def test_a_text_in_another_language_is_shown_until_it_is_decided(page, panel, controller):
    _outdate(controller, DECISION, "Schvalte", language="cs")
    page.preview.passage_chosen.emit(DECISION)
    assert panel.passage.editor.area.text() == "Schvalte"

    panel.passage.card.use_generated.click()

    texts = {passage.language: passage.text for passage in controller.project.document.passages}
    assert (texts, panel.passages.to_check()) == ({"cs": "Schvalte", "en": None}, [])


def test_a_stored_field_starts_as_markdown_and_can_be_given_up(page, panel, controller):
    controller.run(SetDocumentDetail("summary", "All *VMs*\n- or none"))
    page.preview.passage_chosen.emit(NEED)
    assert panel.passage.editor.area.text() == "All \\*VMs\\*  \n\\- or none"

    panel.passage.hide_link.click()
    panel.passage.show_link.click()
    assert panel.passage.state.is_stored_field
    panel.passage.generated_link.click()

    assert controller.project.document.summary == ""


def test_one_click_confirms_the_slides_of_a_reworded_passage(qtbot, page, panel, controller):
    page.preview.edit_asked.emit(NEED)
    _retype(qtbot, panel.passage, "Orders must go on.")
    controller.open_field.take()
    assert [state.name for state in panel.passages.to_check()] == ["slides/need/title"]

    panel.slides.card.keep.click()

    assert (panel.passages.to_check(), panel.slides.card.isVisible()) == ([], False)


def test_a_slide_without_a_long_form_is_reworded(qtbot, page, panel, controller):
    page.chapters.picked.emit("summary")
    panel.slides_link.click()
    editor = next(editor for editor in panel.slides.editors if editor.state.name == "slides/risks/title")

    _retype(qtbot, editor, "Mind these")
    controller.set_mode(Mode.DESIGN)

    assert _stored(controller) == {"slides/risks/title": "Mind these"}


def test_a_passage_leads_to_its_chapters_text(qtbot, page, panel, controller):
    page.preview.passage_chosen.emit("scope/heading")

    panel.chapter_link.click()
    qtbot.keyClicks(page.focusWidget(), "Only York.")
    controller.open_field.take()

    assert controller.project.document.text_of("scope").markdown == "Only York."
    assert page.chapters.list.currentItem().data(0, MARK) == Role.PRIMARY


def test_tab_goes_from_the_passage_through_its_slide_to_the_links(qtbot, page, panel):
    page.preview.edit_asked.emit(NEED)
    slide = panel.slides.editors[0]
    visited = []

    for _ in range(4):
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Tab)
        visited.append(page.focusWidget())

    assert visited == [panel.passage.hide_link, slide.editor.area, slide.hide_link, panel.slides_link]
    qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Escape)
    assert page.focusWidget() is page.preview


def test_a_passage_of_another_document_opens_that_document(page, panel):
    page.go_to_passage("lld/nodes/heading")

    assert (page.settings.order().profile.value, panel.name) == ("lld", "lld/nodes/heading")


def test_an_own_risk_is_added_and_put_first(page, panel, controller):
    page.preview.passage_chosen.emit(RISKS)
    panel.risks_link.click()
    dialog = page.findChild(RisksDialog)
    before = dialog.ticked_keys()

    controller.run(AddRegisterEntry(RegisterKind.RISK, "The only administrator leaves"))
    dialog.list.setCurrentRow(len(before))
    assert dialog.list.currentItem().text() == "The only administrator leaves (your own)"
    for _ in before:
        dialog.up.click()
    dialog.buttons.main.click()

    own_key = f"own-{controller.project.registers[-1].id}"
    assert controller.project.document.leading_risks == (own_key, *before)
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    panel.risks_link.click()
    dialog = page.findChild(RisksDialog)
    dialog.list.item(1).setCheckState(Qt.CheckState.Unchecked)
    assert dialog.list.currentRow() == 1
    dialog.buttons.main.click()
    assert controller.project.document.declined_risks == before[:1]
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    panel.risks_link.click()
    page.findChild(RisksDialog).automatic.click()
    assert controller.project.document.leading_risks is None


def test_an_abbreviation_and_a_slide_count_for_the_chapter_that_they_stand_with():
    names = (("nodes/a", ""), ("abbreviations/s2d", ""), ("scope/b", ""), ("slides/need/title", "nodes/a"))
    passages = [GeneratedPassage(name, PassageKind.PARAGRAPH, "", "", short_for=long_form) for name, long_form in names]

    shown = ShownPassages([PassageState(passage, "en", "design") for passage in passages])

    assert [shown.chapter_of(name) for name, _ in names] == ["nodes", "nodes", "scope", "nodes"]


def test_the_difference_strikes_and_adds_whole_words_and_escapes_them():
    html = difference_html("<b> takes 42 min", "<b> takes 55 min", LIGHT)

    struck, added = f'<s style="color: #{LIGHT[Role.FAILED]}">', f'<b style="color: #{LIGHT[Role.ONLINE]}">'
    assert html == f"&lt;b&gt; takes {struck}42</s> {added}55</b> min"
