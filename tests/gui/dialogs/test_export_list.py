"""Export is one list: one ticked file asks for its name and several for a folder, with the options of each."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QFileDialog

from designer.app.dialogs.export import export_jobs
from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.dialogs.export.file_list import File
from designer.app.window.main_window import MainWindow
from designer.base.texts import msg
from designer.editing.commands.authoring import SetPassage
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage
from designer.model.view import View
from designer.planning.blueprint import Blueprint, build
from designer.report.handover.checklist import ChecklistItem, CheckPlace
from designer.report.profile import Profile
from tests.support.exporting import save_one_file, tick_only, ticked_names

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


@pytest.fixture
def window(open_window, project, preferences, tmp_path) -> MainWindow:
    preferences.last_folder = str(tmp_path)
    return open_window(project)


def _opened(window: MainWindow, action_id: str) -> ExportDialog:
    assert window.actions_set.trigger(action_id)
    return window.findChild(ExportDialog)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("typed", "written", "start"), [("mine.drawio", "mine.drawio", b"<?xml"), ("mine", "mine.svg", b"<svg")]
)
def test_the_diagram_is_written_under_the_typed_name(window, tmp_path: Path, typed, written, start):
    dialog = _opened(window, "file.export_picture")

    save_one_file(window, tmp_path / typed)

    assert (tmp_path / written).read_bytes().startswith(start)
    assert str(window.strip.notice.message) == f"The diagram was exported to {written}."
    assert not dialog.isVisible()


def test_the_chosen_format_is_written_and_remembered_apart_from_the_ticks(window, workspace, preferences, tmp_path):
    preferences.export_ticks = ("runbook", "runbook.md")
    tick_only(_opened(window, "file.export_picture"), "diagrams.graphml")
    save_one_file(window)
    assert b"<graphml" in (tmp_path / "Two and one 2+1.graphml").read_bytes()

    workspace.rebuild()
    dialog = _opened(workspace.window, "file.export")

    assert ticked_names(dialog) == ["runbook.md"]
    dialog.reject()
    assert ticked_names(_opened(workspace.window, "file.export_picture")) == ["diagrams.graphml"]


def test_the_design_goes_into_a_drawing_only_with_a_tick_that_is_not_remembered(window, tmp_path):
    dialog = _opened(window, "file.export_picture")
    assert dialog.files.with_design.isHidden()
    tick_only(dialog, "diagrams.drawio").files.with_design.click()
    save_one_file(window, tmp_path / "whole.drawio")

    _opened(window, "file.export_picture")
    save_one_file(window, tmp_path / "picture.drawio")

    assert b"memory_mib" in (tmp_path / "whole.drawio").read_bytes()
    assert b"memory_mib" not in (tmp_path / "picture.drawio").read_bytes()


def test_a_name_of_no_known_kind_is_refused(window, tmp_path):
    dialog = _opened(window, "file.export_picture")

    save_one_file(window, tmp_path / "mine.doc")

    assert not (tmp_path / "mine.doc").exists()
    assert "mine.doc must have one of the extensions" in dialog.error.text()


def test_cancelling_the_file_name_returns_to_the_dialog(window):
    dialog = _opened(window, "file.export_picture")
    QTest.keyClick(dialog, Qt.Key.Key_Return)

    dialog.findChild(QFileDialog).reject()

    assert dialog.isVisible()


def test_the_shortcut_for_pdf_chooses_pdf_whatever_was_used_last(window, preferences):
    preferences.single_formats = ("hld.docx",)
    preferences.export_ticks = ("hld", "hld.docx", "slides", "slides.pptx")

    dialog = _opened(window, "file.export_pdf")

    assert (ticked_names(dialog), dialog.buttons.main.text().replace("&", "")) == (["hld.pdf"], "Export PDF…")
    assert not dialog.folder.isVisible()


def test_export_opens_on_the_run_in_simulate_and_on_the_ticks_afterwards(window):
    window.actions_set.trigger("mode.simulate")
    dialog = _opened(window, "file.export")
    assert ticked_names(dialog) == ["animations.html"]
    dialog.reject()

    window.actions_set.trigger("mode.design")

    assert ticked_names(_opened(window, "file.export")) == ["hld.pdf"]


def test_the_as_built_document_is_exported_for_word(window, tmp_path):
    window.pages.document.settings.choose_profile(Profile.AS_BUILT)
    window.actions_set.trigger("mode.document")
    dialog = _opened(window, "file.export")
    dialog.files.buttons[File("slides", "pptx")].click()
    dialog.files.buttons[File("as-built", "docx")].click()
    assert (ticked_names(dialog), dialog.issue.isEnabled()) == (["as-built.docx"], False)

    save_one_file(window)

    assert b"word/document.xml" in (tmp_path / "Two and one-as-built-en.docx").read_bytes()


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("lld.docx", b"word/document.xml"),
        ("slides.pptx", b"ppt/presentation.xml"),
        ("tables.xlsx", b"xl/workbook.xml"),
        ("runbook.md", b"# Runbook for"),
        ("animations.html", b"<html"),
    ],
)
def test_one_ticked_file_asks_for_its_name(window, tmp_path, name, content):
    dialog = tick_only(_opened(window, "file.export"), name)

    save_one_file(window, tmp_path / "mine")

    assert content in (tmp_path / "mine").with_suffix(Path(name).suffix).read_bytes()
    assert not dialog.isVisible()


def test_several_files_go_into_a_folder_with_their_options_and_are_remembered(window, tmp_path):
    names = ["runbook.ps1", "diagrams.pdf", "diagrams.graphml"]
    dialog = tick_only(_opened(window, "file.export"), *names)
    dialog.files.dialect.setCurrentIndex(0)
    dialog.files.with_design.click()
    assert dialog.folder.isVisible()

    dialog.buttons.main.click()

    folder = tmp_path / "Two and one/Draft"
    assert b"Import-Module FailoverClusters" in (folder / "runbook.ps1").read_bytes()
    assert b"memory_mib" in (folder / "overview.graphml").read_bytes()
    assert {path.stem for path in folder.glob("*.pdf")} == set(View)
    assert ticked_names(_opened(window, "file.export")) == names
    assert not dialog.files.with_design.isChecked()


def test_all_views_of_the_diagram_alone_go_into_a_folder(window, tmp_path):
    dialog = _opened(window, "file.export_picture")

    dialog.files.all_views.click()
    dialog.buttons.main.click()

    assert {path.stem for path in (tmp_path / "Two and one/Draft").glob("*.svg")} == set(View)


@pytest.mark.parametrize(("dialect", "switch"), [(0, "-FixQuorum"), (2, "-ForceQuorum")])
def test_the_runbook_has_the_chosen_commands_and_language(window, tmp_path, dialect, switch):
    files = tick_only(_opened(window, "file.export"), "runbook.md").files
    files.dialect.setCurrentIndex(dialect)
    files.language.setCurrentIndex(files.language.findData("cs"))

    save_one_file(window)

    text = (tmp_path / "Two and one 2+1-runbook-cs.md").read_text(encoding="utf-8")
    assert text.startswith("# Runbook clusteru")
    assert [known for known in ("-FixQuorum", "-ForceQuorum") if known in text] == [switch]


def test_an_edited_file_is_kept_and_named(window, tmp_path):
    tick_only(_opened(window, "file.export"), "runbook.md")
    save_one_file(window, tmp_path / "mine.md")
    (tmp_path / "mine.md").write_bytes(b"edited")

    tick_only(_opened(window, "file.export"), "runbook.md")._write_file(
        File("runbook", "md"), str(tmp_path / "mine.md")
    )

    assert (tmp_path / "mine.kept-1.md").read_bytes() == b"edited"
    assert "mine.kept-1.md" in str(window.strip.notice.message)


def test_an_option_is_shown_only_while_its_file_is_ticked(window):
    dialog = _opened(window, "file.export_pdf")
    files = dialog.files
    options = (files.dialect, files.language, files.all_views, files.with_design)
    assert not any(option.isVisible() for option in options)

    tick_only(dialog, "runbook.md")
    assert [option.isVisible() for option in options] == [True, True, False, False]
    tick_only(dialog, "diagrams.drawio")
    assert [option.isVisible() for option in options] == [False, False, True, True]
    assert not tick_only(dialog).buttons.main.isEnabled()


def test_a_file_that_cannot_be_written_says_why(open_window):
    files = _opened(open_window(Project(designs=(Design(id="bare", label="Bare"),))), "file.export").files

    assert not files.buttons[File("runbook", "md")].isEnabled()
    assert (files.notes["runbook"].text(), files.notes["diagrams"].text()) == (
        "Add a server first.",
        "The diagram is empty.",
    )


def test_cancel_leaves_the_ticks_as_they_were(window):
    tick_only(_opened(window, "file.export"), "slides.pptx").reject()

    assert ticked_names(_opened(window, "file.export")) == ["hld.pdf"]


def test_the_ticks_of_release_1_0_still_load(window, preferences):
    preferences.export_ticks = ("hld", "hld.docx", "lld.pdf", "tables", "tables.xlsx", "runbook.md")

    assert ticked_names(_opened(window, "file.export")) == ["hld.docx", "tables.xlsx"]


def test_the_list_works_by_keyboard(window):
    dialog = _opened(window, "file.export")

    for key in (Qt.Key.Key_Space, Qt.Key.Key_Tab, Qt.Key.Key_Space, Qt.Key.Key_Return):
        QTest.keyClick(dialog.focusWidget(), key)

    assert dialog.findChild(QFileDialog).selectedFiles()[0].endswith("-hld-en.docx")


@pytest.fixture(params=["en", "cs"])
def language(request, preferences) -> None:
    preferences.language = request.param


def test_the_fullest_dialog_fits_the_least_window(language, open_window, project, qtbot):
    window = open_window(project.evolve(designs=(*project.designs, build(Blueprint(1, 1)))))
    window.resize(1024, 640)  # its own minimum is cut to the offscreen platform's narrower screen
    window.pages.document.settings.choose_profile(Profile.AS_BUILT)
    dialog = _opened(window, "file.export")
    tick_only(dialog, "hld.pdf", "runbook.md", "diagrams.drawio", "animations.html").issue.click()
    dialog.review_list.open_points.click()
    qtbot.wait(20)

    assert dialog.size().boundedTo(window.size()) == dialog.size()
    assert dialog.files.width() >= dialog.files.sizeHint().width()
    assert dialog.rect().contains(dialog.buttons.geometry())


@pytest.fixture
def finish_review(window, monkeypatch):
    """Hold the dialog's review back until the returned function is called."""
    tasks = window._context.tasks
    held, submit = [], tasks.submit

    def hold(channel, job, done, **options):
        if getattr(job, "func", None) is export_jobs.review_export:
            held.append((channel, job, done))
        else:
            submit(channel, job, done, **options)

    monkeypatch.setattr(tasks, "submit", hold)
    return lambda: submit(*held[-1])


def test_a_draft_is_exported_while_the_checks_run(window, finish_review, tmp_path):
    dialog = tick_only(_opened(window, "file.export"), "runbook.md", "runbook.ps1")
    assert dialog.review_list.state.text() == "Checking what is still open…"

    dialog.buttons.main.click()

    assert (tmp_path / "Two and one/Draft/runbook.md").exists()


def test_issuing_waits_for_the_checks_and_then_goes_on(window, workspace, finish_review, tmp_path):
    dialog = tick_only(_opened(window, "file.export"), "runbook.md")
    dialog.issue.click()
    dialog.buttons.main.click()
    assert dialog.progress.isVisible()
    assert not workspace.controller.project.kept_baselines

    finish_review()

    assert (tmp_path / "Two and one/1.0/runbook.md").exists()
    assert [version.name for version in workspace.controller.project.kept_baselines] == ["1.0"]


def test_an_issue_that_the_checks_refuse_writes_nothing(window, workspace, finish_review, tmp_path):
    passage = OwnPassage(name="summary/heading", language="en", text="In brief", design=workspace.controller.design_id)
    workspace.controller.run(SetPassage(passage.name, "en", passage))
    dialog = tick_only(_opened(window, "file.export"), "runbook.md")
    dialog.issue.click()
    dialog.buttons.main.click()

    finish_review()

    assert dialog.issue_refusal.isVisible()
    assert dialog.buttons.main.isEnabled()
    assert not (tmp_path / "Two and one").exists()


def test_the_notice_gives_the_place_of_a_passage_and_not_its_name(window, workspace):
    controller = workspace.controller
    passage = OwnPassage(name="summary/heading", language="en", text="In brief", design=controller.design.id)
    controller.run(SetPassage(passage.name, "en", passage))
    _opened(window, "file.export_pdf")

    save_one_file(window)

    said = str(window.strip.notice.message)
    assert "To check: a passage in “Summary” (“In brief”)" in said
    assert passage.name not in said


def test_a_warning_that_two_rules_give_is_listed_once(window, monkeypatch):
    items = tuple(ChecklistItem(msg("Changes"), CheckPlace.PRICES, key) for key in ("first link", "second link"))
    monkeypatch.setattr(export_jobs, "checklist", lambda *_: items)

    review = export_jobs.review_export(window._controller.project, window.pages.document_order(), "2026-01-01")

    assert review.checklist == items[:1]
