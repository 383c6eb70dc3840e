"""Chapters, their text, the template and the Final check, driven by clicks and keys."""

import json

import pytest
from PIL import Image
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDropEvent, QImage
from PySide6.QtWidgets import QApplication, QLineEdit

from designer.app.modes.document import file_choice, template_dialog
from designer.app.modes.document.document_page import DocumentPage
from designer.app.modes.document.template_dialog import TemplateDialog
from designer.app.modes.document.template_ticks import TemplateTicks
from designer.app.modes.document.wording import markdown_editor
from designer.model.project_data.authoring import Paper, Template
from designer.model.project_data.register import DocumentStatus
from designer.report.chapter import optional_chapters
from designer.report.outline import omitted_chapters, ordered_chapters, printed_chapters
from designer.report.profile import Profile
from tests.support.widgets import exposed

pytestmark = pytest.mark.every_case

_LEFT, _KEY = Qt.MouseButton.LeftButton, Qt.Key


@pytest.fixture
def page(qtbot, controller, context):
    """Outside the Document mode, so that no preview is generated."""
    return exposed(qtbot, DocumentPage(controller, context), 1280, 900)


def _order(controller):
    return ordered_chapters(controller.project.document, Profile.HLD)


def _click_row(qtbot, page, row):
    chapters = page.chapters.list
    qtbot.mouseClick(chapters.viewport(), _LEFT, pos=chapters.visualItemRect(chapters.topLevelItem(row)).center())


def _choose_other(qtbot, page, title):
    menu = page.chapters.others
    menu.setActiveAction(next(entry for entry in menu.actions() if entry.text() == title))
    qtbot.keyClick(menu, _KEY.Key_Return)


def _listed(page):
    return [item.text(0) for item in page.chapters.list.chapters() if not item.isHidden()]


@pytest.mark.qt_log_ignore("does not support")
def test_a_chapter_that_is_left_out_waits_under_add_chapter(qtbot, page, controller):
    before, key = _listed(page), _order(controller)[1]
    assert len(before) == len(printed_chapters(controller.project.document, Profile.HLD)) < len(_order(controller))
    _click_row(qtbot, page, 1)

    qtbot.keyClick(page.chapters.list, _KEY.Key_Space)
    assert _listed(page) == [before[0], *before[2:]]
    assert page.chapters.list.currentItem().text(0) == before[2]

    qtbot.keyClick(page.chapters.list, _KEY.Key_Insert)
    _choose_other(qtbot, page, before[1])
    assert (_listed(page), page.chapters.current) == (before, key)
    assert key in printed_chapters(controller.project.document, Profile.HLD)


def test_a_chapter_moves_past_those_that_are_not_listed(qtbot, page):
    first, _second, third, *rest = _listed(page)
    _click_row(qtbot, page, 1)
    page.chapters.leave_out.click()

    page.chapters.up.click()
    assert _listed(page) == [third, first, *rest]
    page.chapters.down.click()
    assert _listed(page) == [first, third, *rest]


def test_typing_is_one_undo_step_and_stays_with_its_chapter(qtbot, page, controller):
    first, second = _order(controller)[:2]
    area = page.settings.text.chapter.editor.area
    _click_row(qtbot, page, 0)
    assert area.isVisible()

    qtbot.keyClicks(area, "One")
    qtbot.waitUntil(lambda: controller.project.document.text_of(first).markdown == "One")
    qtbot.keyClicks(area, " two")
    _click_row(qtbot, page, 1)

    details = controller.project.document
    assert (details.text_of(first).markdown, details.text_of(second).markdown, area.text()) == ("One two", "", "")
    _click_row(qtbot, page, 0)
    controller.undo()
    assert (controller.project.document.chapters, area.text()) == ((), "")
    controller.redo()
    assert area.text() == "One two"


def test_saving_takes_the_text_that_is_being_typed(qtbot, page, controller):
    qtbot.keyClicks(page.settings.text.chapter.editor.area, "Text")
    qtbot.keyClicks(page.settings.statements.reason.area, "Cheaper")

    controller.open_field.take()

    assert controller.project.document.text_of(_order(controller)[0]).markdown == "Text"
    assert controller.project.recommendation_reason == "Cheaper"


def test_the_indicative_budget_is_stored_and_can_be_undone(page, controller):
    tick = page.settings.statements.budget

    tick.click()
    assert controller.project.document.indicative_budget

    controller.undo()
    assert not tick.isChecked()


@pytest.mark.qt_log_ignore("does not support")
def test_a_chapter_is_added_named_moved_and_removed(qtbot, page, controller):
    before = _order(controller)
    qtbot.mouseClick(page.chapters.add, _LEFT)
    _choose_other(qtbot, page, "New chapter")
    name = page.chapters.list.findChild(QLineEdit)
    qtbot.keyClicks(name, "Support")
    qtbot.keyClick(name, _KEY.Key_Return)
    qtbot.waitUntil(lambda: controller.project.document.text_of("own-1").title == "Support")

    qtbot.keyClick(page.chapters.list, _KEY.Key_Up, Qt.KeyboardModifier.ControlModifier)
    assert _order(controller) == ("own-1", *before)
    assert not page.chapters.up.isEnabled()

    qtbot.keyClick(page.chapters.list, _KEY.Key_Delete)
    qtbot.keyClick(page.chapters.list, _KEY.Key_Delete)
    assert _order(controller) == before
    controller.undo()
    assert page.chapters.list.topLevelItem(0).text(0) == "Support"


def test_an_inserted_image_is_stored_and_undone(qtbot, page, controller, tmp_path, monkeypatch):
    editor = page.settings.text.chapter.editor
    Image.new("RGB", (60, 20), "red").save(tmp_path / "Rack_A.png")
    monkeypatch.setattr(markdown_editor, "ask_file", lambda *_: tmp_path / "Rack_A.png")

    editor.insert_image.click()
    qtbot.waitUntil(lambda: bool(controller.project.document.images))

    (image,) = controller.project.document.images
    assert editor.area.text() == f"![Rack A]({image.name})\n\n"
    controller.undo()
    assert (controller.project.document.images, editor.area.text()) == ((), "")


def test_a_pasted_image_survives_cutting_and_pasting_its_reference(page, controller):
    editor = page.settings.text.chapter.editor
    picture = QImage(30, 20, QImage.Format.Format_RGB32)
    picture.fill(0)
    QApplication.clipboard().setImage(picture)
    counts = []

    for edit in (editor.area.paste, editor.area.cut, editor.area.paste):
        editor.area.selectAll()
        edit()
        editor.commit()
        counts.append(len(controller.project.document.images))
    QApplication.clipboard().clear()

    assert counts == [1, 0, 1]


def test_a_dropped_file_that_is_no_image_is_refused(qtbot, page, tmp_path):
    editor = page.settings.text.chapter.editor
    (tmp_path / "notes.png").write_text("notes", "utf-8")
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(tmp_path / "notes.png")])

    editor.area.dropEvent(QDropEvent(QPointF(5, 5), Qt.DropAction.CopyAction, data, _LEFT, Qt.KeyboardModifier(0)))

    qtbot.waitUntil(lambda: "PNG or JPEG" in editor.refusal.text())
    assert (editor.refusal.isHidden(), editor.area.text()) == (False, "")


def test_a_dragged_row_is_stored(page, controller):
    first, second, *rest = _order(controller)

    tree = page.chapters.list
    tree.insertTopLevelItem(0, tree.takeTopLevelItem(1))
    tree.reordered.emit()

    assert _order(controller) == (second, first, *rest)


def test_chapters_omitted_in_the_preferences_move_into_the_project(qtbot, page, controller, context, tmp_path):
    path = tmp_path / "old.geocluster"
    context.preferences.store.write("document/left_out", json.dumps({str(path): ["capacity"]}))
    controller.adopt(controller.project, path)
    assert page.settings.order().without == {"capacity"}
    first = _order(controller)[0]

    _click_row(qtbot, page, 0)
    qtbot.keyClick(page.chapters.list, _KEY.Key_Space)

    assert omitted_chapters(controller.project.document, Profile.HLD) == {
        "capacity",
        first,
        *optional_chapters(Profile.HLD),
    }
    assert omitted_chapters(controller.project.document, Profile.LLD) == {"capacity", *optional_chapters(Profile.LLD)}
    assert context.preferences.left_out(path) == ()


def test_a_template_is_edited_saved_and_loaded(qtbot, page, controller, tmp_path, monkeypatch):
    logo = tmp_path / "logo.png"
    monkeypatch.setattr(file_choice, "ask_file", lambda *_: logo)
    monkeypatch.setattr(template_dialog, "ask_file", lambda *_, **__: tmp_path / "brand.json")
    qtbot.mouseClick(page.settings.template, _LEFT)
    dialog = page.findChild(TemplateDialog)
    logo.write_text("no image", "utf-8")
    qtbot.mouseClick(dialog.logo.choose, _LEFT)
    assert "not a PNG or JPEG" in dialog._refusal.text()
    Image.new("RGB", (30, 10)).save(logo)
    qtbot.mouseClick(dialog.logo.choose, _LEFT)
    qtbot.keyClicks(dialog.company, "Acme")
    qtbot.keyClick(dialog.paper, _KEY.Key_Down)
    qtbot.keyClicks(dialog.accent_colour, "AA33")
    qtbot.mouseClick(dialog.ok, _LEFT)
    assert "six hexadecimal" in dialog._refusal.text()
    qtbot.keyClicks(dialog.accent_colour, "00")
    qtbot.mouseClick(dialog.save, _LEFT)
    dialog.findChild(TemplateTicks).accept()
    qtbot.keyClicks(dialog.company, " changed")

    qtbot.mouseClick(dialog.load, _LEFT)
    qtbot.mouseClick(dialog.ok, _LEFT)

    template = controller.project.document.template
    assert (template.company, template.accent_colour, template.paper) == ("Acme", "#aa3300", Paper.LETTER)
    assert template.logo
    controller.undo()
    assert controller.project.document.template == Template()


def test_final_cannot_be_chosen_by_hand(qtbot, page, controller):
    qtbot.keyClick(page.settings.status, _KEY.Key_Down)
    qtbot.keyClick(page.settings.status, _KEY.Key_Down)

    assert controller.project.document.status == page.settings.status.currentData() == DocumentStatus.FOR_REVIEW


def test_only_the_as_built_takes_a_collector_s_output(qtbot, page, controller, tmp_path, monkeypatch):
    noticed, settings, path = [], page.settings, tmp_path / "cluster.json"
    controller.noticed.connect(noticed.append)
    monkeypatch.setattr(file_choice, "ask_file", lambda *_: path)
    assert not settings.collected.isVisible()
    settings.profile.setCurrentIndex(settings.profile.findData("as-built"))
    path.write_text("{}", "utf-8")

    qtbot.mouseClick(settings.collected.choose, _LEFT)

    assert settings.collected.isVisible()
    assert "not the output of the Hyper-V collector" in str(noticed[-1].message)
    assert settings.order().collected is None
    monkeypatch.setattr(page._context.tasks, "submit", lambda *_, **__: None)
    path.write_text('{"Format": "geocluster/inventory/2"}', "utf-8")
    qtbot.mouseClick(settings.collected.choose, _LEFT)
    assert settings.order().collected is not None
    settings.profile.setCurrentIndex(0)
    assert settings.order().collected is None
