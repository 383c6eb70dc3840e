"""What stands typed in a field is work too: saved, asked about and journalled. What is given up leaves nothing."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMessageBox, QWidget
from pytestqt.qtbot import QtBot

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.editing.commands.elements import AddElement, renamed
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build
from tests.support.windows import activate

pytestmark = pytest.mark.slow

TYPED = "Quokka"
IN_PLACE = ["name", "note", "cell"]
FIELDS = [*IN_PLACE, "inspector", "inspector's note", "description", "document:author", "document:passage"]


@pytest.fixture
def window(
    open_window: Callable[[Project], MainWindow], workspace: Workspace, tmp_path: Path, qtbot: QtBot
) -> MainWindow:
    project = Project(designs=(build(Blueprint(2, 1, secondary_memory_mib=32 * 1024)), build(Blueprint(1, 1))))
    project = AddElement("two-plus-one", ElementKind.NOTE).apply(project)
    shown = open_window(project)
    save(project, tmp_path / "a.geocluster")
    workspace.open(tmp_path / "a.geocluster")
    activate(qtbot, shown)
    return shown


@pytest.fixture
def controller(workspace: Workspace) -> DocumentController:
    return workspace.controller


def _type(window: MainWindow, controller: DocumentController, field: str) -> None:
    subject = controller.design.notes[0].id if "note" in field else "p1"
    controller.select((subject,))
    if field in {"name", "note"}:
        window.canvas.host.rename(subject)
    elif field == "cell":
        table = window.panels.show_panel("bottom", "tables").table
        table.setFocus()
        table.choose(0)
    elif field == "description":
        window.panels.show_panel("bottom", "notes").description.setFocus()
    elif field.startswith("inspector"):
        window.each.inspector.focus_default()
    elif field == "document:passage":
        window.pages.document.go_to_passage("summary/need")
    else:
        controller.set_mode(Mode.DOCUMENT)
        window.findChild(QWidget, field).setFocus()
    for letter in TYPED:
        QTest.keyClicks(window.focusWidget(), letter)


@pytest.mark.parametrize("field", FIELDS)
def test_saving_takes_what_is_being_typed(window, controller, field) -> None:
    _type(window, controller, field)

    QTest.keyClick(window.focusWidget(), Qt.Key.Key_S, Qt.KeyboardModifier.ControlModifier)

    assert TYPED.encode() in controller.path.read_bytes()
    assert controller.is_clean


@pytest.mark.parametrize("field", FIELDS)
def test_the_journal_gets_what_is_being_typed(window, controller, workspace, qtbot, field) -> None:
    _type(window, controller, field)

    journal = workspace.recovery.path
    qtbot.waitUntil(lambda: journal.exists() and TYPED.encode() in journal.read_bytes(), timeout=60_000)


@pytest.mark.parametrize("field", IN_PLACE)
def test_closing_asks_about_what_is_being_typed(window, controller, field) -> None:
    _type(window, controller, field)

    assert not window.close()
    window.findChild(QMessageBox, "unsaved").reject()


@pytest.mark.parametrize("field", ["name", "description"])
def test_it_stays_with_its_variant_when_another_is_shown(window, controller, field) -> None:
    other = controller.project.design("one-plus-one")  # with another name, it does not share the edit
    controller.adopt(controller.project.with_design(renamed(other, "p1", "Other")), None)
    _type(window, controller, field)

    controller.show_design("one-plus-one")

    assert [TYPED in design.model_dump_json() for design in controller.project.designs] == [True, False]


@pytest.mark.parametrize("field", ["name", "cell"])
def test_what_is_given_up_is_not_offered_after_a_crash(window, controller, workspace, field) -> None:
    _type(window, controller, field)
    assert workspace.recovery.write_now()

    QTest.keyClick(window.focusWidget(), Qt.Key.Key_Escape)

    assert not workspace.recovery.path.exists()


def _begin(window: MainWindow, controller: DocumentController, qtbot: QtBot, path: str) -> QWidget:
    """Type 12, and wait until the document has it."""
    line = window.each.inspector.row(path).editor
    line.setFocus()
    line.selectAll()
    with qtbot.waitSignal(controller.document_changed):
        QTest.keyClicks(line, "12")
    return line


@pytest.mark.parametrize("selected", [("p1",), ("p2", "s1")])
@pytest.mark.parametrize(
    ("path", "rest", "key"),
    [
        ("sockets", "800", Qt.Key.Key_Return),
        ("memory_mib", " GX", Qt.Key.Key_Tab),
        ("memory_mib", "", Qt.Key.Key_Escape),
    ],
)
def test_the_beginning_of_a_value_that_is_not_taken_leaves_no_trace(
    window, controller, qtbot, selected, path, rest, key
) -> None:
    controller.select(selected)
    line = _begin(window, controller, qtbot, path)

    QTest.keyClicks(line, rest)
    QTest.keyClick(line, key)

    assert controller.is_clean
    assert (controller.session.can_undo, controller.session.can_redo) == (False, False)
    assert window.each.inspector.row(path).refusal.isVisible() is bool(rest)
    assert line.text().startswith("12") is bool(rest), "what was refused stays to be corrected"


def test_a_value_typed_slowly_for_several_is_one_step(window, controller, qtbot) -> None:
    controller.select(("p2", "s1"))
    line = _begin(window, controller, qtbot, "memory_mib")

    QTest.keyClicks(line, "8")
    QTest.keyClick(line, Qt.Key.Key_Return)

    assert controller.design.node("s1").memory_mib == 128 * 1024
    assert len(controller.session._history.done) == 1


def test_a_refusal_is_reported_when_the_click_that_ends_the_typing_takes_its_field_away(
    window, controller, qtbot
) -> None:
    controller.select(("p1",))
    QTest.keyClicks(_begin(window, controller, qtbot, "sockets"), "800")

    window.canvas.view.setFocus()
    controller.select(())

    assert "“Sockets” is invalid" in str(window.strip.notice.message)


@pytest.mark.parametrize("field", FIELDS)
def test_the_typing_goes_on_after_saving(window, controller, field) -> None:
    _type(window, controller, field)

    for more in (" ", "too"):
        QTest.keyClicks(window.focusWidget(), more)
        window.files.save()

    assert b"Quokka too" in controller.path.read_bytes()


@pytest.mark.parametrize("field", ["note", "inspector's note", "description", "document:passage"])
@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)
def test_too_much_text_costs_the_excess_and_not_the_whole(window, controller, field) -> None:
    _type(window, controller, field)

    window.focusWidget().insertPlainText(" word" * 25_000)
    window.files.save()

    assert b"Quokka word word" in controller.path.read_bytes()


def test_a_summary_that_nobody_typed_in_stays_as_it_is(window, controller) -> None:
    controller.run(SetDocumentDetail("summary", "v\u00a0Praze"))
    before = controller.project

    controller.set_mode(Mode.DOCUMENT)
    window.files.save()

    assert controller.project is before
