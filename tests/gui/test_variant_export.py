"""From the File menu to a file that other programs open."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QDialogButtonBox, QFileDialog, QLineEdit, QMenu

from designer.app.services.notices import Notice
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.project import Project

pytestmark = [pytest.mark.mostly_slow, pytest.mark.qt_log_ignore("does not support")]

Show = Callable[[Project], MainWindow]


def _click_entry(window: MainWindow) -> QFileDialog:
    """Click the entry in the File menu; the dialog that comes of it."""
    action = window.actions_set.action("file.export_picture")
    menu = next(menu for menu in window.findChildren(QMenu) if action in menu.actions())
    menu.popup(window.geometry().center())
    QTest.mouseClick(menu, Qt.MouseButton.LeftButton, pos=menu.actionGeometry(action).center())
    dialog = window.findChild(QFileDialog)
    assert isinstance(dialog, QFileDialog)
    QTest.qWaitForWindowExposed(dialog)
    return dialog


def _save(dialog: QFileDialog) -> None:
    button = dialog.findChild(QDialogButtonBox).button(QDialogButtonBox.StandardButton.Save)
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


@pytest.mark.sweep
@pytest.mark.quick
@pytest.mark.parametrize(
    ("typed", "written", "start"),
    [("mine.drawio", "mine.drawio", b"<?xml"), ("mine", "mine.svg", b"<svg")],
)
def test_the_menu_writes_the_variant_under_the_name_that_is_typed(
    open_window: Show,
    workspace: Workspace,
    project: Project,
    tmp_path: Path,
    typed: str,
    written: str,
    start: bytes,
) -> None:
    window = open_window(project)
    said: list[Notice] = []
    workspace.controller.noticed.connect(said.append)

    dialog = _click_entry(window)
    field = dialog.findChild(QLineEdit)
    field.selectAll()
    QTest.keyClicks(field, str(tmp_path / typed))
    _save(dialog)

    assert (tmp_path / written).read_bytes().startswith(start)
    assert workspace.context.text(said[-1].message) == f"The diagram was exported to {written}."


def test_the_kind_that_is_chosen_in_the_dialog_is_written(
    open_window: Show, workspace: Workspace, project: Project, tmp_path: Path
) -> None:
    workspace.context.preferences.last_folder = str(tmp_path)
    dialog = _click_entry(open_window(project))

    QTest.keyClick(dialog.findChild(QComboBox, "fileTypeCombo"), Qt.Key.Key_End)
    _save(dialog)

    assert b"<graphml" in (tmp_path / "Two and one 2+1.graphml").read_bytes()


def test_a_name_of_no_known_kind_is_refused(
    open_window: Show, workspace: Workspace, project: Project, tmp_path: Path
) -> None:
    said: list[Notice] = []
    workspace.controller.noticed.connect(said.append)
    dialog = _click_entry(open_window(project))
    field = dialog.findChild(QLineEdit)
    field.selectAll()
    QTest.keyClicks(field, str(tmp_path / "mine.doc"))
    _save(dialog)

    assert not (tmp_path / "mine.doc").exists()
    assert "mine.doc must have one of the extensions" in workspace.context.text(said[-1].message)
