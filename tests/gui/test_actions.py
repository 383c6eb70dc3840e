"""The table of actions: no key twice, mnemonics unique in a menu, reasons for what cannot be done."""

from collections import Counter
from collections.abc import Callable, Iterator

import pytest
from PySide6.QtGui import QAction, QKeySequence
from pytestqt.qtbot import QtBot

from designer.app.commands.actions import SPECS, ActionSet, ActionState, key_text
from designer.app.document.document_controller import Mode
from designer.app.formatting.panel_names import PANELS
from designer.app.services.context import AppContext
from designer.app.window.main_window import MainWindow
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

pytestmark = pytest.mark.slow


def test_no_key_belongs_to_two_actions() -> None:
    keys = Counter(QKeySequence(key).toString() for spec in SPECS.values() for key in spec.keys)
    letters = Counter(spec.canvas_key for spec in SPECS.values() if spec.canvas_key)

    assert [key for key, count in (keys + letters).items() if count > 1] == []


def test_no_key_is_taken_from_those_who_type_czech_or_use_menus() -> None:
    forbidden = {"F10", "Shift+F10", "Ctrl+M", "Ctrl+H", "/", ";", "'", "[", "]"}
    used = {key for spec in SPECS.values() for key in (*spec.keys, spec.canvas_key)}

    assert used & forbidden == set()
    assert not any("Ctrl+Alt" in key for key in used)


def test_what_cannot_be_done_says_why(context: AppContext, qtbot: QtBot) -> None:
    actions = ActionSet(context)
    actions.refresh(ActionState(is_open=True, has_design=True, mode=Mode.DESIGN))

    assert not actions.action("edit.delete").isEnabled()
    assert str(actions.reason("edit.delete")) == "Nothing is selected."
    assert actions.action("insert.node").isEnabled()

    actions.refresh(ActionState(is_open=True, has_design=True, mode=Mode.COMPARE))
    assert str(actions.reason("insert.node")) == "Available in Design mode only."


@pytest.mark.parametrize(
    ("side", "name", "action_id"),
    [
        ("left", "model", "window.left"),
        ("right", "inspector", "tools.properties"),
        *(("bottom", name, f"panel.{name}") for name in PANELS["bottom"]),
    ],
)
def test_a_panel_comes_up_by_its_name_and_takes_the_keyboard(
    open_window: Callable[[Project], MainWindow], side: str, name: str, action_id: str
) -> None:
    window = open_window(Project(title="T", designs=(build(Blueprint(1, 1)),)))
    window.docks[side].hide()

    window.actions_set.trigger(action_id)

    tabs = window.panels.tabs[side]
    assert tabs.current_name == name
    assert tabs.current_panel.isVisible()
    focus = window.focusWidget()
    assert focus is not None
    assert tabs.current_panel.isAncestorOf(focus)


def test_the_menu_bar_has_at_most_105_entries_and_none_twice(workspace) -> None:
    """Counts what can be chosen, in submenus too, with the samples."""
    actions = [action for menu in workspace.window.menuBar().actions() for action in _below(menu)]
    entries = [action for action in actions if not action.isSeparator() and action.menu() is None]

    assert len(set(entries)) == len(entries) <= 105


def test_every_tooltip_says_what_the_action_does_and_its_key(context: AppContext, qtbot: QtBot) -> None:
    actions = ActionSet(context)

    for spec in SPECS.values():
        tip = actions.action(spec.id).toolTip()
        assert context.text(spec.text) in tip
        assert key_text(spec) in tip


def _below(action: QAction) -> Iterator[QAction]:
    yield action
    menu = action.menu()
    if menu is not None:
        for one in menu.actions():
            yield from _below(one)
