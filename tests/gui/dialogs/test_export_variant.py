"""Export names its variant. Another one is written for this export only, and is not called the recommended one."""

from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton

from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.window.main_window import MainWindow
from designer.base.texts import msg
from designer.editing.commands.authoring import SetChapterText
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.variants import RemoveDesign
from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.handover.open_items import CheckPlace, OpenItem
from tests.support.exporting import save_one_file

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


@pytest.fixture
def starred() -> Project:
    small, large = build(Blueprint(1, 1)), build(Blueprint(2, 2))
    return Project(title="Two", designs=(small, large), recommended=large.id)


@pytest.fixture
def window(open_window, starred, preferences, tmp_path):
    preferences.last_folder = str(tmp_path)
    window = open_window(starred)
    yield window
    window.findChild(ExportDialog).reject()


def _opened(window: MainWindow, action_id: str = "file.export") -> ExportDialog:
    assert window.actions_set.trigger(action_id)
    return window.findChild(ExportDialog)


def _with_first_variant(dialog: ExportDialog) -> ExportDialog:
    QTest.keyClick(dialog.variant, Qt.Key.Key_Home)
    return dialog


def _text_of(path: Path) -> str:
    with pypdfium2.PdfDocument(path.read_bytes()) as document:
        return " ".join(page.get_textpage().get_text_bounded() for page in document)


@pytest.mark.parametrize("action_id", ["file.export", "file.export_pdf"])
def test_the_starred_variant_is_named_whichever_is_shown(window, workspace, starred, action_id):
    workspace.controller.show_design(starred.designs[0].id)

    dialog = _opened(window, action_id)

    assert (dialog.heading.text(), dialog.variant.currentText()) == ("Export 2+2", "2+2")
    assert dialog.status.text().startswith("The recommended variant.")


def test_another_variant_is_written_as_a_draft_for_this_export_only(window, workspace, tmp_path):
    before = workspace.controller.project
    dialog = _opened(window)
    dialog.issue.click()

    _with_first_variant(dialog)
    assert dialog.heading.text() == "Export 1+1"
    assert dialog.status.text().startswith("The star stays with 2+2.")
    assert (dialog.issue.isChecked(), dialog.issue.isEnabled()) == (False, False)
    dialog.buttons.main.click()

    (written,) = (tmp_path / "Two/Draft 1+1").glob("[!.]*")
    assert written.name == "hld.pdf"
    assert "This document describes 1+1" in _text_of(written)
    assert "We recommend" not in _text_of(written)
    assert workspace.controller.project == before
    assert _opened(window).heading.text() == "Export 2+2"
    assert Path(dialog.folder.text()) == tmp_path / "Two/Draft"
    assert dialog.issue.isEnabled()


def test_export_pdf_writes_the_chosen_variant_under_its_name(window, tmp_path):
    _with_first_variant(_opened(window, "file.export_pdf"))

    save_one_file(window)

    assert "This document describes 1+1" in _text_of(tmp_path / "Two 1+1-hld-en.pdf")


def test_choosing_the_starred_variant_again_brings_the_comparison_back(window, workspace, starred, tmp_path):
    dialog = _with_first_variant(_opened(window))

    QTest.keyClick(dialog.variant, Qt.Key.Key_End)
    dialog.issue.click()
    dialog.buttons.main.click()

    assert "Options considered" in _text_of(tmp_path / "Two/1.0/hld.pdf")
    assert workspace.controller.project.kept_baselines[0].issued.design == starred.recommended


def test_the_choice_outlasts_a_check(window):
    dialog = _with_first_variant(_opened(window))

    dialog._check(OpenItem(msg("Changes"), CheckPlace.PROBLEMS), dialog._review)

    assert _opened(window).heading.text() == "Export 1+1"


def test_export_opens_again_after_the_chosen_variant_was_deleted(window, workspace, starred):
    dialog = _with_first_variant(_opened(window))
    dialog.reject()
    workspace.controller.run(RemoveDesign(starred.designs[0].id))
    workspace.controller.run(SetDocumentDetail("version", "3.0"))

    assert _opened(window).heading.text() == "Export 2+2"
    assert not dialog.variant.isVisible()


def test_texts_cannot_be_confirmed_for_another_variant(window, workspace):
    def checks() -> list[str]:
        links = [link for link in dialog.open_list.findChildren(QPushButton) if link.isVisible()]
        return [link.accessibleDescription() for link in links if "figures" in link.accessibleDescription()]

    controller = workspace.controller
    controller.run(SetChapterText("scope", "We deliver 4 servers."))
    controller.run(SetFact(controller.design_id, "growth", 100))
    dialog = _opened(window)
    QTest.qWait(1)
    assert len(checks()) == 1

    _with_first_variant(dialog)
    QTest.qWait(1)

    assert checks() == []
    assert any("We deliver 4 servers." in label.text() for label in dialog.open_list.findChildren(QLabel))
