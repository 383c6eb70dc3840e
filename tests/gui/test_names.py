"""New elements are called in the language of the window; the names are the document's own from then on."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QFileDialog
from pytestqt.qtbot import QtBot

from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.design import Design
from designer.model.project import Project

pytestmark = pytest.mark.slow


@pytest.fixture
def window(workspace: Workspace, open_window: Callable[[Project], MainWindow], qtbot: QtBot) -> MainWindow:
    open_window(Project(title="T", designs=(Design(id="d", label="D"),)))
    with qtbot.waitSignal(workspace.window_built):
        workspace.context.preferences.language = "cs"
    return workspace.window


def test_what_is_drawn_in_a_czech_window_has_czech_names(window: MainWindow) -> None:
    for kind in ("site", "array", "note"):
        window.actions_set.trigger(f"insert.{kind}")
        QTest.keyClick(window.canvas.view, Qt.Key.Key_Return)

    design = window.canvas.design
    assert (design.sites[0].name, design.arrays[0].name) == ("Primární lokalita", "Pole P")
    assert design.notes[0].text == "Poznámka"


def test_a_design_from_numbers_has_czech_names(window: MainWindow) -> None:
    window._controller.close()
    window.actions_set.trigger("file.blueprint")
    window.findChild(NewClusterDialog).confirm.click()

    assert [site.name for site in window.canvas.design.sites] == [
        "Primární lokalita",
        "Sekundární lokalita",
        "Třetí lokalita",
    ]


def test_dialogs_of_qt_speak_czech_where_its_own_translation_is_silent(window: MainWindow) -> None:
    dialog = QFileDialog(window)
    dialog.setOption(QFileDialog.Option.DontUseNativeDialog)
    label = QFileDialog.DialogLabel

    assert [dialog.labelText(one).replace("&", "") for one in (label.LookIn, label.FileName, label.FileType)] == [
        "Složka:",
        "Název souboru:",
        "Typ souborů:",
    ]
