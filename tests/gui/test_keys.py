"""Keys as people of such programs know them: each one pressed in the window does the one thing it stands for."""

from collections.abc import Callable
from functools import partial

import pytest
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from designer.app.commands.actions import SPECS
from designer.app.window.main_window import MainWindow
from designer.model.project import Project

pytestmark = pytest.mark.qt_log_ignore("does not support")

KEYS = {
    "Ctrl+N": "file.blank",
    "Ctrl+Shift+N": "file.blueprint",
    "Ctrl+O": "file.open",
    "Ctrl+I": "file.import",
    "Ctrl+S": "file.save",
    "Ctrl+Shift+S": "file.save_as",
    "Ctrl+E": "file.export_pdf",
    "Ctrl+Shift+H": "file.export",
    "Ctrl+Shift+E": "file.export_picture",
    "Ctrl+Shift+F": "file.export_animation",
    "Ctrl+J": "window.bottom",
    "Ctrl+3": "window.left",
    "Ctrl+4": "tools.properties",
    "Ctrl+Shift+Q": "file.quotation",
    "Ctrl+W": "file.close",
    "Ctrl+F4": "file.close",
    "Ctrl+Q": "file.quit",
    "Ctrl+Tab": "variant.next",
    "Ctrl+Shift+Tab": "variant.previous",
    "Ctrl+Z": "edit.undo",
    "Ctrl+Y": "edit.redo",
    "Ctrl+Shift+Z": "edit.redo",
    "Ctrl+X": "edit.cut",
    "Ctrl+C": "edit.copy",
    "Ctrl+V": "edit.paste",
    "Ctrl+Shift+V": "edit.paste_properties",
    "Ctrl+D": "edit.duplicate",
    "Del": "edit.delete",
    "Backspace": "edit.delete",
    "Ctrl+A": "edit.select_all",
    "Ctrl+Shift+A": "edit.select_none",
    "Ctrl+K": "tools.palette",
    "Ctrl+Shift+P": "tools.palette",
    "Ctrl+F": "tools.palette",
    "F3": "edit.find_next",
    "Shift+F3": "edit.find_previous",
    "Ctrl+Shift+X": "simulate.fail",
    "F2": "edit.rename",
    "F4": "tools.properties",
    "Alt+Return": "tools.properties",
    "Alt+Enter": "tools.properties",
    "F6": "window.next_pane",
    "Shift+F6": "window.previous_pane",
    "F7": "tools.next_problem",
    "Shift+F7": "tools.previous_problem",
    "F1": "help.manual",
    "Ctrl+F1": "help.shortcuts",
    "Shift+F1": "help.whats_this",
    "Ctrl+,": "edit.preferences",
    "F11": "view.full_screen",
    "Shift+F11": "view.present",
    "Ctrl+P": "file.print",
    "Ctrl+Shift+C": "edit.copy_picture",
    "Ctrl+5": "view.overview",
    "Ctrl+6": "view.network",
    "Ctrl+7": "view.storage",
    "Ctrl+PgDown": "window.next_project",
    "Ctrl+PgUp": "window.previous_project",
    "Ctrl+.": "tools.fix",
    "Ctrl+Shift+B": "simulate.fork",
    "Ctrl++": "view.zoom_in",
    "Ctrl+=": "view.zoom_in",
    "Ctrl+-": "view.zoom_out",
    "Ctrl+0": "view.actual_size",
    "Ctrl+Home": "view.actual_size",
    "Ctrl+1": "view.fit",
    "Ctrl+2": "view.fit_selection",
    "Ctrl+Shift+I": "mode.requirements",
    "Ctrl+Shift+D": "mode.design",
    "Ctrl+Shift+K": "mode.compare",
    "Ctrl+Shift+R": "mode.simulate",
    "Ctrl+Shift+O": "mode.document",
    "Ctrl+Shift+J": "tool.join",
    "Ctrl+L": "tool.link",
    "Ctrl+Shift+L": "arrange.lock",
    "Ctrl+G": "arrange.into_site",
    "F5": "simulate.play",
    "Shift+F5": "simulate.reset",
    "F8": "simulate.step",
    "Shift+F8": "simulate.back",
}
CANVAS_KEYS = {
    "Home": "view.fit",
    "Ins": "insert.quick",
}


class Keyboard:
    """Presses keys where one asks and records which actions that did; none of them really happens."""

    def __init__(self, window: MainWindow) -> None:
        self.window = window
        self._done: list[str] = []
        for action_id, bound in window.actions_set._bound.items():
            bound.run = partial(self._done.append, action_id)
            bound.action.setEnabled(True)

    def __call__(self, keys: str, where: QLineEdit | None = None) -> list[str]:
        self._done.clear()
        combination = QKeySequence(keys)[0]
        target = where or self.window.canvas.view
        target.setFocus()
        QTest.keyClick(target, combination.key(), combination.keyboardModifiers())
        return list(self._done)


@pytest.fixture
def pressed(open_window: Callable[[Project], MainWindow], project: Project) -> Keyboard:
    return Keyboard(open_window(project))


@pytest.mark.slow
def test_every_key_does_the_one_thing_it_stands_for(pressed: Keyboard) -> None:
    assert {keys: pressed(keys) for keys in KEYS} == {keys: [action] for keys, action in KEYS.items()}


@pytest.mark.slow
def test_home_and_insert_work_on_the_canvas(pressed: Keyboard) -> None:
    assert {keys: pressed(keys) for keys in CANVAS_KEYS} == {keys: [action] for keys, action in CANVAS_KEYS.items()}


def test_every_key_of_the_program_is_pressed_here() -> None:
    def plain(keys: str) -> str:
        return QKeySequence(keys).toString()

    assert {plain(keys) for spec in SPECS.values() for keys in spec.keys} == {plain(keys) for keys in KEYS}
    assert {spec.canvas_key for spec in SPECS.values() if spec.canvas_key} == set(CANVAS_KEYS)


@pytest.mark.slow
def test_letters_typed_into_a_field_are_text(pressed: Keyboard) -> None:
    pressed.window.search.ask()
    field = pressed.window.search.box.field

    assert [pressed(keys, field) for keys in ("N", "S", "Shift+A")] == [[], [], []]
    assert field.text().lower() == "nsa"
