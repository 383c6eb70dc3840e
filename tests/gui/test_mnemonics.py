"""The letters of menus, in both languages: each entry has one of its own, in whichever menu it stands."""

from collections import Counter
from collections.abc import Callable, Iterator

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QCheckBox, QLabel, QMenu, QMessageBox, QPushButton
from pytestqt.qtbot import QtBot

from designer.app.commands.mnemonics import chosen_letters, with_mnemonics
from designer.app.dialogs.preferences import PreferencesDialog
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.base.texts import Language
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project


def letters(actions: list[QAction]) -> list[str]:
    """The letter of each entry that has a text; empty for none."""
    texts = (action.text().replace("&&", "") for action in actions if action.text())
    return [text[text.index("&") + 1].lower() if "&" in text else "" for text in texts]


def opened(menu: QMenu) -> Iterator[tuple[str, list[str]]]:
    """Each menu's name and letters, as they are when it opens, and those of the menus in it."""
    menu.aboutToShow.emit()
    yield menu.title(), letters(menu.actions())
    for action in menu.actions():
        if isinstance(inner := action.menu(), QMenu):
            yield from opened(inner)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "cs"])
def test_every_entry_of_every_menu_has_a_letter_of_its_own(
    language: Language,
    workspace: Workspace,
    open_window: Callable[[Project], MainWindow],
    project: Project,
    qtbot: QtBot,
) -> None:
    open_window(project)
    if language != "en":
        with qtbot.waitSignal(workspace.window_built):
            workspace.context.preferences.language = language
    window = workspace.window
    window._controller.run(RenameElement(project.designs[0].id, "p1", "R&D"))
    menus = [action.menu() for action in window.menuBar().actions()]
    menus += [window._popups.element_menu(), window.menus.background_menu(), window.menus.variant_menu()]

    found = [("bar", letters(window.menuBar().actions()))]
    found += [one for menu in menus if isinstance(menu, QMenu) for one in opened(menu)]

    assert [(name, [one for one, n in Counter(row).items() if n > 1 or not one]) for name, row in found] == [
        (name, []) for name, _ in found
    ]


def test_the_head_of_a_word_comes_first_and_letters_with_accents_last() -> None:
    texts = ["Úpravy", "Select all", "Select none", "Cut", "Copy"]

    assert [text[at] for text, at in zip(texts, chosen_letters(texts), strict=True)] == ["p", "S", "n", "C", "o"]


def test_a_letter_goes_to_who_has_no_other() -> None:
    assert chosen_letters(["ab", "a"]) == [1, 0]


def test_ampersands_of_names_stay(qtbot: QtBot) -> None:
    action = QAction("Rename R&&D\tF2")

    with_mnemonics([action])
    with_mnemonics([action])

    assert action.text() == "&Rename R&&D\tF2"


@pytest.mark.slow
@pytest.mark.qt_log_ignore("does not support")
def test_fields_and_buttons_of_a_dialog_have_letters_that_lead_to_them(window: MainWindow, qtbot: QtBot) -> None:
    window.open_preferences()
    dialog = window.findChild(PreferencesDialog)
    parts = [widget for widget in dialog.findChildren(QLabel) if widget.buddy() is not None]
    parts += [*dialog.findChildren(QCheckBox), *dialog.findChildren(QPushButton)]
    found = [part.text()[part.text().index("&") + 1].lower() for part in parts]
    assert len(set(found)) == len(found) > 5

    letter = next(text[text.index("&") + 1] for text in (part.text() for part in parts) if text.endswith("heme"))
    dialog.windowHandle().requestActivate()
    qtbot.waitUntil(lambda: QApplication.activeWindow() is dialog)
    QTest.keyClick(dialog.author, letter, Qt.KeyboardModifier.AltModifier)

    assert dialog.theme.hasFocus()
    dialog.close()


@pytest.mark.slow
def test_the_question_before_work_is_lost_has_a_letter_for_each_answer(window: MainWindow, project: Project) -> None:
    window._controller.run(RenameElement(project.designs[0].id, "p1", "HV"))

    window.close()

    box = window.findChild(QMessageBox, "unsaved")
    marked = [text[text.index("&") + 1] for text in (button.text() for button in box.buttons())]
    assert len(set(marked)) == 3
    box.button(QMessageBox.StandardButton.Cancel).click()
