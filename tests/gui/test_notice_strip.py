"""Messages go with what they speak of."""

import pytest
from PySide6.QtCore import QPoint, QRect, Qt, QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDockWidget, QLabel, QPushButton

from designer.app.document.document_controller import Mode
from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.app.window.main_window import MainWindow
from designer.base.errors import ProjectUnwritable
from designer.base.texts import msg
from designer.editing.commands.elements import AddElement
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import area_in_window, paste_into

pytestmark = pytest.mark.slow

LONG = "A long message. " * 20


@pytest.fixture
def window(open_window) -> MainWindow:
    one, other = build(Blueprint(2, 1)), build(Blueprint(1, 1))
    return open_window(Project(designs=(one, other.evolve(id="other"))))


def test_undo_takes_along_what_was_said_of_the_step(window: MainWindow, qtbot) -> None:
    window.actions_set.action("panel.tables").trigger()
    grid = window.panels.each.tables.table
    qtbot.waitUntil(grid.isVisible)
    paste_into(grid, "Name\tMemory\nP1\t32 GiB\nP2\t48 GiB\n")
    assert window.strip.isVisible()
    assert str(window.strip.notice.message).startswith("4 cells were pasted. Changed only in 2+1.")

    window.actions_set.action("edit.undo").trigger()

    assert not window.strip.isVisible()


def test_another_variant_leaves_the_messages_of_the_former(window: MainWindow, workspace) -> None:
    window.actions_set.action("panel.tables").trigger()
    grid = window.panels.each.tables.table
    QTest.mouseClick(grid.viewport(), Qt.MouseButton.LeftButton, pos=grid.visualRect(grid.model().index(0, 0)).center())
    QTest.keyClick(grid, Qt.Key.Key_Delete)
    assert "A value is required" in str(window.strip.notice.message)

    workspace.controller.show_design("other")

    assert not window.strip.isVisible()


@pytest.mark.parametrize(
    "notice",
    [
        notice_of(ProjectUnwritable("disk-full", msg("{value}", value="The disk is full."))),
        Notice(msg("{value}", value="Another program has the file."), stands=True),
    ],
)
def test_an_edit_settles_no_trouble_outside_the_document(window: MainWindow, workspace, notice: Notice) -> None:
    controller = workspace.controller
    controller.notify(notice)

    controller.run(AddElement(controller.design_id, "node"))

    assert window.strip.isVisible()


@pytest.mark.parametrize(("other", "stays"), [(None, False), (msg("Add as servers"), True)])
def test_a_question_waits_for_its_answer(window: MainWindow, qtbot, other, stays) -> None:
    window.strip._leave.setInterval(1)

    window.strip.show_notice(Notice(msg("The clipboard contains a table."), action_text=msg("Add"), other_text=other))

    assert window.strip._leave.isActive() is not stays


def test_a_passing_notice_covers_neither_the_canvas_nor_the_counter(window: MainWindow, qtbot) -> None:
    window.strip.show_notice(Notice(msg("Select all"), stands=True))
    window.strip.show_notice(Notice(msg("Select all"), NoticeSeverity.INFO, action_text=msg("Undo")))
    window.resize(1366, 768)
    qtbot.wait(20)

    assert window.strip.isVisible()
    assert window.rect().contains(window.strip.geometry())
    for part in (window.canvas, window.status.problems):
        assert not window.strip.geometry().intersects(QRect(part.mapTo(window, QPoint()), part.size()))


def test_an_export_warns_of_a_choice_without_a_reason(open_window, tmp_path) -> None:
    designs = (build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 1, vms=2)))
    window = open_window(Project(designs=designs, recommended="one-plus-one"))

    window.pages.document.export_to(str(tmp_path / "plan.docx"))
    QApplication.processEvents()

    assert any("no reason for recommending 1+1" in label.text() for label in window.strip.findChildren(QLabel))


def test_an_exported_file_opens_from_its_notice(window: MainWindow, tmp_path, monkeypatch) -> None:
    opened = []
    monkeypatch.setattr(QDesktopServices, "openUrl", opened.append)
    window.pages.document.export_to(str(tmp_path / "plan.docx"))
    QApplication.processEvents()

    next(button for button in window.strip.findChildren(QPushButton) if button.text() == "Open").click()

    assert opened == [QUrl.fromLocalFile(tmp_path / "plan.docx")]


def _assert_covers_nothing(window: MainWindow) -> None:
    """The strip may cover only the status bar's text about the selection."""
    strip, status = window.strip, window.status
    parts = window.pages, window.rail, *window.findChildren(QDockWidget), status.problems, status.zoom, status.saved
    assert window.rect().contains(area_in_window(strip))
    assert [part for part in parts if part.isVisible() and area_in_window(part).intersects(area_in_window(strip))] == []
    for button in strip.findChildren(QPushButton):
        if button.isVisible():
            assert area_in_window(strip).contains(area_in_window(button))
            assert button.width() >= button.sizeHint().width()


def _shows_whole(window: MainWindow, text: str) -> bool:
    labels = [label for label in window.strip.findChildren(QLabel) if label.isVisible() and label.wordWrap()]
    return any(label.text() == text and label.heightForWidth(label.width()) <= label.height() for label in labels)


@pytest.mark.parametrize("language", ["cs", "en"])
@pytest.mark.parametrize("mode", list(Mode))
def test_a_long_notice_covers_nothing_and_is_read_whole_on_request(window, workspace, qtbot, mode, language) -> None:
    workspace.context.preferences.language = language
    qtbot.waitUntil(lambda: workspace.context.translator.language == language)
    window, taken = workspace.window, []
    window.resize(1366, 700)
    window.show()
    workspace.controller.set_mode(mode)
    window.strip.show_notice(Notice(msg("Select all")))  # in place of the one about the language
    qtbot.wait(20)
    page = area_in_window(window.pages)
    notice = Notice(msg("{name}", name=LONG)).with_offer(msg("Apply to all variants"), lambda: taken.append(True))

    window.strip.show_notice(notice.with_offer(msg("Keep previous sizes"), print))
    qtbot.wait(20)
    _assert_covers_nothing(window)
    assert area_in_window(window.pages) == page

    window.strip.show_all.click()
    qtbot.wait(20)
    _assert_covers_nothing(window)
    assert _shows_whole(window, LONG)
    window.strip.findChild(QPushButton).click()
    assert taken == [True]


def test_a_long_error_is_shown_whole_at_once(window: MainWindow, qtbot) -> None:
    window.strip.show_notice(Notice(msg("{name}", name=LONG), NoticeSeverity.ERROR))
    qtbot.wait(20)

    _assert_covers_nothing(window)
    assert _shows_whole(window, LONG)


def test_a_notice_leaves_a_status_bar_that_has_become_too_narrow(window: MainWindow, qtbot) -> None:
    window.resize(1366, 700)
    qtbot.wait(20)
    offer = msg("{name}", name="An action with a long name")
    window.strip.show_notice(Notice(msg("{name}", name=LONG)).with_offer(offer, print).with_offer(offer, print))

    window.resize(900, 700)
    qtbot.wait(20)

    _assert_covers_nothing(window)
    assert _shows_whole(window, LONG)
