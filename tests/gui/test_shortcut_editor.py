"""The shortcut editor: keys are given, taken away and given back; what is taken or typed is refused."""

import json
from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtWidgets import QLineEdit

from designer.app.commands.actions import ActionSet, with_custom_shortcuts
from designer.app.commands.key_conflicts import key_refusal
from designer.app.commands.key_lists import without_conflicts
from designer.app.dialogs.shortcuts import ShortcutsDialog
from tests.support.widgets import recorded


@pytest.fixture
def dialog(context, qtbot) -> ShortcutsDialog:
    made = ShortcutsDialog(context)
    qtbot.addWidget(made)
    return made


def _keys(context, action_id: str) -> list[str]:
    actions = ActionSet(context)
    return [shortcut.toString() for shortcut in actions.action(action_id).shortcuts()]


def test_keys_of_another_action_are_refused_and_named(dialog, context) -> None:
    assert not dialog.give("arrange.left", "Ctrl+S")
    dialog.accept()

    assert "Save" in context.text(key_refusal("arrange.left", "Ctrl+S", {}))
    assert _keys(context, "arrange.left") == []


@pytest.mark.parametrize(
    "keys",
    ["K", "Shift+K", "Ctrl+Alt+E", "Ctrl+Right", "Alt+Left", "Ctrl+Shift+Down", "Alt+F", "Alt+F4", "F10", "Shift+F10"],
)
def test_keys_that_type_signs_or_serve_the_canvas_or_menus_are_refused(dialog, keys: str) -> None:
    assert not dialog.give("arrange.left", keys)


@pytest.mark.every_case
def test_keys_that_were_taken_away_are_free_for_another_action(dialog, context) -> None:
    assert dialog.give("file.export_pdf", "")
    assert dialog.give("arrange.left", "Ctrl+E")

    assert dialog.files.own_keys == {"file.export_pdf": "", "arrange.left": "Ctrl+E"}
    assert not dialog.give("file.export_pdf", "Ctrl+E")
    assert not dialog.give("file.export_pdf", None)
    assert dialog.give("arrange.left", None)
    assert dialog.give("file.export_pdf", None)
    dialog.accept()
    assert _keys(context, "file.export_pdf") == ["Ctrl+E"]


@pytest.mark.slow
def test_new_keys_hold_in_the_open_window(window, qtbot) -> None:
    window.actions_set.trigger("help.shortcuts")
    page = window.findChild(ShortcutsDialog)

    assert page.give("arrange.left", "Ctrl+Shift+F9")
    page.buttons.main.click()
    qtbot.wait(100)

    assert [shortcut.toString() for shortcut in window.actions_set.action("arrange.left").shortcuts()] == [
        "Ctrl+Shift+F9"
    ]


def test_keys_go_to_another_computer_in_a_file(dialog, context, tmp_path: Path) -> None:
    path = tmp_path / "keys.json"
    dialog.give("arrange.left", "Ctrl+Shift+F9")
    dialog.give("file.export_pdf", "")
    own = dict(dialog.files.own_keys)

    dialog.files.export_to(str(path))
    dialog.files.forget()
    assert dialog.files.own_keys == {}
    dialog.files.import_from(str(path))
    dialog.accept()

    assert context.preferences.own_keys == own


def test_keys_that_cannot_be_had_together_are_left_out_and_named(dialog, context, tmp_path: Path) -> None:
    path = tmp_path / "keys.json"
    keys = {"arrange.left": "Ctrl+S", "arrange.top": "Ctrl+Shift+F9", "no.such": "F12", "file.print": "Ctrl+Alt+P"}
    path.write_text(json.dumps({"format": "geocluster/keys/1", "keys": keys}), "utf-8")
    said = recorded(dialog.files.status_reported)

    dialog.files.import_from(str(path))

    assert dialog.files.own_keys == {"arrange.top": "Ctrl+Shift+F9"}
    text = context.text(said[-1])
    assert "Save" in text
    assert "no.such" in text


def test_an_action_whose_usual_keys_went_to_another_one_changes_with_it() -> None:
    swapped = {"file.save": "Ctrl+O", "file.open": "Ctrl+S"}
    assert without_conflicts(swapped) == (swapped, ())

    taken, reasons = without_conflicts({**swapped, "file.open": "Ctrl+Alt+S"})

    assert taken == {}
    assert len(reasons) == 2


@pytest.mark.parametrize("text", ["", "[]", '{"format": "geocluster/presets/1", "keys": {}}', "\x00\xff"])
def test_other_files_are_reported_and_change_nothing(dialog, context, tmp_path: Path, text: str) -> None:
    path = tmp_path / "other.json"
    path.write_bytes(text.encode("latin-1"))
    dialog.give("arrange.left", "Ctrl+Shift+F9")
    own, said = dict(dialog.files.own_keys), []
    dialog.files.status_reported.connect(said.append)

    dialog.files.import_from(str(path))

    assert dialog.files.own_keys == own
    assert "other.json" in context.text(said[-1])


@pytest.mark.every_case
def test_all_keys_fit_on_one_sheet(dialog, context, tmp_path: Path) -> None:
    path = tmp_path / "keys.pdf"
    dialog.give("arrange.left", "Ctrl+Shift+F9")

    dialog.files.save_sheet(str(path))

    with pypdfium2.PdfDocument(path) as document:
        assert len(document) == 1
        text = document[0].get_textpage().get_text_range()
    assert "Ctrl+Shift+F9" in text
    assert "Drag a copy" in text


def test_no_keys_go_to_an_action_that_the_filter_hides(dialog) -> None:
    dialog.tree.setCurrentItem(dialog.tree.topLevelItem(0).child(0))
    assert dialog.set.isEnabled()

    dialog.findChild(QLineEdit).setText("undo")

    assert not dialog.set.isEnabled()


def test_stored_shortcuts_survive_removed_actions_and_new_defaults() -> None:
    stored = {"arrange.left": "Ctrl+J", "view.minimap": "Ctrl+3", "file.save_copy": "F9"}

    keys = {spec.id: spec.keys for spec in with_custom_shortcuts(stored)}

    assert (keys["arrange.left"], keys["window.bottom"], keys["window.left"]) == (("Ctrl+J",), (), ("Ctrl+3",))
