"""Messages go with what they speak of."""

import pytest
from PySide6.QtCore import QPoint, QRect, Qt, QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.app.window.main_window import MainWindow
from designer.base.errors import ProjectUnwritable
from designer.base.texts import msg
from designer.editing.commands.elements import AddElement
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

pytestmark = pytest.mark.slow


@pytest.fixture
def window(open_window) -> MainWindow:
    one, other = build(Blueprint(2, 1)), build(Blueprint(1, 1))
    return open_window(Project(designs=(one, other.evolve(id="other"))))


def test_undo_takes_along_what_was_said_of_the_step(window: MainWindow, qtbot) -> None:
    window.actions_set.action("panel.tables").trigger()
    grid = window.panels.each.tables.table
    qtbot.waitUntil(grid.isVisible)
    QGuiApplication.clipboard().setText("Name\tMemory\nP1\t32 GiB\nP2\t48 GiB\n")
    QTest.keyClick(grid, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
    assert window.strip.isVisible()
    assert str(window.strip.notice.message) == "4 cells were pasted. Changed only in 2+1."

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


@pytest.mark.slow
@pytest.mark.parametrize(("other", "stays"), [(None, False), (msg("Add as nodes"), True)])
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

    assert any("2+1 ranks first" in label.text() for label in window.strip.findChildren(QLabel))


def test_an_exported_file_opens_from_its_notice(window: MainWindow, tmp_path, monkeypatch) -> None:
    opened = []
    monkeypatch.setattr(QDesktopServices, "openUrl", opened.append)
    window.pages.document.export_to(str(tmp_path / "plan.docx"))
    QApplication.processEvents()

    next(button for button in window.strip.findChildren(QPushButton) if button.text() == "Open").click()

    assert opened == [QUrl.fromLocalFile(tmp_path / "plan.docx")]


@pytest.mark.slow
def test_a_notice_of_several_lines_leaves_the_totals_of_the_cost_tab_in_sight(window: MainWindow, qtbot) -> None:
    window.pages.show_prices()
    totals = window.pages.compare.cost.totals
    qtbot.waitUntil(totals.isVisible)

    def bottom() -> int:
        return totals.mapTo(window, QPoint(0, totals.height())).y()

    qtbot.wait(1)
    usual = bottom()
    window.strip.show_notice(Notice(msg("{name}", name="A long message. " * 30)))
    assert window.strip.y() < usual

    qtbot.waitUntil(lambda: bottom() <= window.strip.y())
    window.strip.dismiss_obsolete()
    qtbot.waitUntil(lambda: bottom() == usual)
