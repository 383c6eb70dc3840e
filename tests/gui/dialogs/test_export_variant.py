"""Export takes the starred variant, or else stars the selected one. Beside a star, another is a draft of its own."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton

from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.document.document_controller import Mode
from designer.app.modes.document.document_settings import DocumentSettings
from designer.app.window.main_window import MainWindow
from designer.base.texts import msg
from designer.comparison.requirements import requirements_of
from designer.editing.commands.authoring import SetChapterText
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import RecommendDesign, RemoveDesign
from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.handover.checklist import ChecklistItem, CheckPlace
from designer.report.issued import unedited_version
from designer.report.subject import find_subject
from tests.support.exporting import save_one_file, tick_only
from tests.support.plain_texts import pdf_pages

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


@pytest.fixture
def starred() -> Project:
    small, large = build(Blueprint(1, 1)), build(Blueprint(2, 2))
    return Project(title="Two", designs=(small, large), recommended=large.id)


@pytest.fixture
def window(open_window, starred, preferences, tmp_path):
    preferences.last_folder = str(tmp_path)
    preferences.export_ticks = ("hld", "hld.pdf", "diagrams", "diagrams.drawio")
    window = open_window(starred)
    yield window
    window.findChild(ExportDialog).reject()


def _opened(window: MainWindow, action_id: str = "file.export") -> ExportDialog:
    assert window.actions_set.trigger(action_id)
    return window.findChild(ExportDialog)


def _press(dialog: ExportDialog, key: Qt.Key) -> None:
    QTest.keyClick(dialog.variants.cards[dialog.variants.selected_id], key)


def _with_first_variant(dialog: ExportDialog) -> ExportDialog:
    _press(dialog, Qt.Key.Key_Home)
    return dialog


def _text_of(path: Path) -> str:
    return " ".join(pdf_pages(path.read_bytes()))


@pytest.mark.parametrize("action_id", ["file.export", "file.export_pdf"])
def test_the_starred_variant_is_named_whichever_is_shown(window, workspace, starred, action_id):
    workspace.controller.show_design(starred.designs[0].id)

    dialog = _opened(window, action_id)

    assert (dialog.heading.text(), dialog.variants.selected_id) == ("Export 2+2", starred.recommended)
    assert not dialog.recommend.isVisible()


def test_another_variant_is_written_as_a_draft_for_this_export_only(window, workspace, tmp_path):
    before = workspace.controller.project
    dialog = _opened(window)
    dialog.issue.click()

    _with_first_variant(dialog)
    assert dialog.heading.text() == "Export 1+1"
    assert dialog.recommend.isVisible()
    assert (dialog.issue.isChecked(), dialog.issue.isEnabled()) == (False, False)
    dialog.buttons.main.click()

    written = tmp_path / "Two/Draft 1+1/hld.pdf"
    assert "This document describes variant 1+1" in _text_of(written)
    assert "We recommend" not in _text_of(written)
    assert workspace.controller.project == before
    assert _opened(window).heading.text() == "Export 2+2"
    assert Path(dialog.folder.text()) == tmp_path / "Two/Draft"
    assert dialog.issue.isEnabled()


def test_export_pdf_writes_the_chosen_variant_under_its_name(window, tmp_path):
    _with_first_variant(_opened(window, "file.export_pdf"))

    save_one_file(window)

    assert "This document describes variant 1+1" in _text_of(tmp_path / "Two 1+1-hld-en.pdf")


def test_the_draft_of_a_review_is_named_as_one(window, workspace, starred, tmp_path):
    workspace.controller.run(MarkToday(starred.designs[0].id, "Today"))
    _with_first_variant(_opened(window, "file.export_pdf"))

    save_one_file(window)

    (written,) = tmp_path.glob("*.pdf")
    assert written.name.startswith("review-")
    assert "Review of the current state" in _text_of(written)


def test_choosing_the_starred_variant_again_brings_the_comparison_back(window, workspace, starred, tmp_path):
    dialog = _with_first_variant(_opened(window))

    _press(dialog, Qt.Key.Key_End)
    dialog.issue.click()
    dialog.buttons.main.click()

    assert "Options considered" in _text_of(tmp_path / "Two/1.0/hld.pdf")
    assert workspace.controller.project.kept_baselines[0].issued.design == starred.recommended


def test_the_choice_outlasts_a_check(window):
    dialog = _with_first_variant(_opened(window))

    dialog._check(ChecklistItem(msg("Changes"), CheckPlace.PROBLEMS), dialog._review)

    assert _opened(window).heading.text() == "Export 1+1"


def test_export_opens_again_after_the_chosen_variant_was_deleted(window, workspace, starred):
    dialog = _with_first_variant(_opened(window))
    dialog.reject()
    workspace.controller.run(RemoveDesign(starred.designs[0].id))
    workspace.controller.run(SetDocumentDetail("version", "3.0"))

    assert _opened(window).heading.text() == "Export 2+2"
    assert not dialog.variants.isVisible()


def test_texts_cannot_be_confirmed_for_another_variant(window, workspace):
    def checks() -> list[str]:
        links = [link for link in dialog.review_list.items.findChildren(QPushButton) if link.isVisible()]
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
    assert any("We deliver 4 servers." in label.text() for label in dialog.review_list.items.findChildren(QLabel))


@pytest.fixture
def small_id(window, workspace, starred) -> str:
    """No variant has the star, and 1+1 is open, which ranks second."""
    workspace.controller.run(RecommendDesign(None))
    workspace.controller.show_design(starred.designs[0].id)
    return starred.designs[0].id


def test_without_a_star_the_open_variant_is_described_with_the_comparison(window, workspace, small_id, tmp_path):
    controller = workspace.controller
    before, dialog = controller.project, _opened(window)
    assert [card.text() for card in dialog.variants.cards.values() if card.hint.text()] == ["2+2"]
    assert controller.project is before

    dialog.buttons.main.click()

    text = _text_of(tmp_path / "Two/Draft/hld.pdf")
    assert "This document describes variant 1+1" in text
    assert "recommend" not in text.lower()
    assert "Options considered" in text
    assert controller.project == before


def test_one_document_describes_the_selected_variant_and_stars_nothing(window, workspace, small_id, tmp_path):
    _press(_opened(window, "file.export_pdf"), Qt.Key.Key_Right)

    save_one_file(window)

    assert workspace.controller.project.recommended is None
    assert "This document describes variant 2+2" in _text_of(tmp_path / "Two-hld-en.pdf")


def test_a_runbook_is_of_the_selected_variant_and_stars_nothing(window, workspace, small_id, tmp_path):
    _press(tick_only(_opened(window), "runbook.md"), Qt.Key.Key_Right)

    save_one_file(window)

    assert "2+2" in (tmp_path / "Two 2+2-runbook-en.md").read_text(encoding="utf-8")
    assert workspace.controller.project.recommended is None


def test_without_a_star_a_version_is_issued_once_the_variant_is_recommended(window, workspace, small_id):
    dialog = _opened(window)
    assert not dialog.issue.isEnabled()
    dialog.recommend.click()
    dialog.issue.click()

    dialog.buttons.main.click()

    assert workspace.controller.project.recommended == small_id
    assert unedited_version(workspace.controller.project).name == "1.0"


def test_the_issued_variant_alone_is_a_draft(window, workspace, starred, tmp_path):
    dialog = _opened(window)
    dialog.issue.click()
    dialog.buttons.main.click()
    workspace.controller.set_mode(Mode.DOCUMENT)
    settings = window.findChild(DocumentSettings)
    assert (settings.fields["version"].text(), settings.status.currentData()) == ("1.0", "final")

    settings.choose_design(starred.recommended)
    _opened(window).buttons.main.click()

    assert (settings.fields["version"].text(), settings.status.currentData()) == ("1.1", "draft")
    assert "Status Draft" in _text_of(tmp_path / "Two/Draft/hld.pdf")
    assert "Status Final" in _text_of(tmp_path / "Two/1.0/hld.pdf")


def test_recommend_this_moves_the_star_and_brings_the_comparison(window, workspace, starred, tmp_path):
    dialog = _with_first_variant(_opened(window))

    dialog.recommend.click()

    assert (dialog.issue.isEnabled(), dialog.recommend.isVisible()) == (True, False)
    dialog.buttons.main.click()
    assert "Options considered" in _text_of(tmp_path / "Two/Draft/hld.pdf")
    assert workspace.controller.project.recommended == starred.designs[0].id


def test_cancel_leaves_the_star_where_it_was(window, workspace, starred):
    dialog = _with_first_variant(_opened(window))
    dialog.recommend.click()

    QTest.keyClick(dialog, Qt.Key.Key_Escape)

    assert workspace.controller.project.recommended == starred.recommended
    assert _opened(window).heading.text() == "Export 2+2"


def test_the_shown_diagram_is_of_the_open_variant_and_the_cards_say_so(window, workspace, starred):
    workspace.controller.show_design(starred.designs[0].id)

    dialog = _opened(window, "file.export_picture")
    assert (dialog.heading.text(), dialog.variants.isEnabled()) == ("Export 1+1", False)

    tick_only(dialog, "hld.pdf")
    assert (dialog.heading.text(), dialog.variants.selected_id) == ("Export 2+2", starred.recommended)


def test_open_points_are_counted_and_listed_on_demand(window, workspace, small_id):
    variants = find_subject(workspace.controller.project, with_comparison=False).variants
    points = requirements_of(variants[0]).open_points
    review_list = _opened(window).review_list

    def listed_actions() -> int:
        lines = [label.text() for label in review_list.items.findChildren(QLabel)]
        return sum(any(line.startswith(str(point.action)) for line in lines) for point in points)

    assert review_list.open_points.text().replace("&", "").startswith(f"{len(points)} ")
    assert listed_actions() == 0
    review_list.open_points.click()
    assert listed_actions() == len(points) > 0


def test_a_missing_reason_leads_to_its_field(window, workspace, small_id):
    dialog = _opened(window)
    assert CheckPlace.REASON not in [item.place for item in dialog._review.checklist]
    dialog.recommend.click()
    (item,) = (item for item in dialog._review.checklist if item.place is CheckPlace.REASON)

    dialog._check(item, dialog._review)

    area = window.pages.document.settings.statements.reason.area
    assert area.isVisible()
    assert window.focusWidget() is area


def test_without_a_star_the_preview_follows_the_open_variant(window, workspace, starred, small_id, qtbot):
    _opened(window).reject()
    workspace.controller.set_mode(Mode.DOCUMENT)
    page = window.pages.document

    for design in starred.designs:
        workspace.controller.show_design(design.id)
        qtbot.waitUntil(lambda: page.is_current, timeout=60_000)
        text = " ".join(pdf_pages(page.ready().data))
        assert f"This document describes variant {design.label}" in text
        assert "recommend" not in text.lower()
    assert workspace.controller.project.recommended is None
