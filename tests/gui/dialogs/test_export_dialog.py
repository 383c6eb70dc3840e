"""The export dialog writes the ticked files, and records a version only when they are written."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from designer.app.dialogs.export import export_jobs
from designer.app.dialogs.export.changes_field import ChangesField
from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.dialogs.export.outdated_dialog import OutdatedTextsDialog
from designer.app.document.document_controller import Mode
from designer.app.widgets.message_box import Answer, QuestionBox
from designer.assets.translations import translator
from designer.base.texts import msg
from designer.costs.price_changes import PriceChange
from designer.editing.commands.authoring import SetChapterText, SetPassage
from designer.editing.commands.prices import SetPrices
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.variants import AddRegisterEntry
from designer.editing.requirements.commands import SetFact
from designer.model.prices import Price
from designer.model.project_data.authoring import OwnPassage
from designer.model.project_data.register import RegisterKind
from designer.persistence.files import load
from designer.report.handover.checklist import ChecklistItem, CheckPlace
from designer.report.issued import unedited_version
from tests.support.exporting import tick_only, ticked_names
from tests.support.prices import row

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


@pytest.fixture
def ask(open_window, project, preferences, tmp_path):
    preferences.export_ticks, preferences.last_folder = ("runbook", "runbook.md", "runbook.ps1"), str(tmp_path)
    window = open_window(project)

    def opened() -> ExportDialog:
        window.findChild(QPushButton, "export").click()
        return window.findChild(ExportDialog)

    yield opened
    window.findChild(ExportDialog).reject()


def _issuing(dialog: ExportDialog) -> ExportDialog:
    dialog.issue.click()
    dialog.version.selectAll()
    QTest.keyClicks(dialog.version, "2.0")
    dialog.changes.setPlainText("A zebra moved in.")
    return dialog


def test_enter_issues_the_version_and_undo_leaves_it(ask, workspace, tmp_path):
    QTest.keyClick(_issuing(ask()).version, Qt.Key.Key_Return)

    assert {path.name for path in (tmp_path / "Two and one/2.0").glob("[!.]*")} == {"runbook.md", "runbook.ps1"}
    (version,) = workspace.controller.project.kept_baselines
    assert version.name == "2.0"
    assert "A zebra moved in." in repr(version.issued)
    assert "Unchanged since version 2.0." in ask().status.text()
    workspace.controller.undo()
    assert workspace.controller.project.kept_baselines == (version,)
    assert workspace.controller.history_state().undo is None


def test_issuing_without_a_customer_is_warned_of_beforehand(ask, workspace):
    dialog = ask()
    assert not dialog.no_customer.isVisible()

    dialog.issue.click()
    assert dialog.no_customer.isVisible()
    assert dialog.buttons.main.isEnabled()

    dialog.reject()
    workspace.controller.run(SetDocumentDetail("customer", "Northwind"))
    assert not ask().no_customer.isVisible()


def test_a_failed_export_records_nothing_and_keeps_what_was_typed(ask, workspace, project, tmp_path):
    (tmp_path / "Two and one").write_text("a file in the folder's place", "utf-8")
    dialog = _issuing(ask())

    dialog.buttons.main.click()

    assert dialog.error.isVisible()
    assert dialog.buttons.main.isEnabled()
    assert (dialog.changes.text(), workspace.controller.project) == ("A zebra moved in.", project)


def test_a_draft_moves_an_issued_version_aside_and_says_so(ask, workspace, tmp_path):
    _issuing(ask()).buttons.main.click()
    sent = tmp_path / "Two and one/2.0/runbook.md"
    sent.write_text("as sent", "utf-8")
    workspace.controller.run(SetDocumentDetail("author", "Eva"))
    ask().buttons.main.click()
    assert (tmp_path / "Two and one/Draft/runbook.md").exists()
    dialog, notices = ask(), []
    dialog.folder.setText(str(sent.parent))
    workspace.controller.noticed.connect(notices.append)

    dialog.buttons.main.click()

    assert sent.read_bytes() != b"as sent"
    assert (sent.parent / "2.0/runbook.md").read_bytes() == b"as sent"
    assert "version 2.0 were moved to" in str(notices[-1].message)


def test_other_files_are_replaced_only_after_a_question_and_are_kept(ask, workspace, tmp_path):
    own = tmp_path / "runbook.md"
    own.write_text("my own", "utf-8")
    dialog, notices = ask(), []
    workspace.controller.noticed.connect(notices.append)
    dialog.folder.setText(str(tmp_path))

    dialog.buttons.main.click()

    assert own.read_bytes() == b"my own"
    dialog.findChild(QuestionBox).button(Answer.Yes).click()
    assert own.read_bytes() != b"my own"
    assert (tmp_path / "runbook.kept-1.md").read_bytes() == b"my own"
    assert "runbook.kept-1.md" in str(notices[-1].message)


def test_the_budget_is_offered_beside_missing_prices(ask, workspace):
    def offers():
        return [link for link in dialog.review_list.items.findChildren(QPushButton) if "budget" in link.text()]

    controller = workspace.controller
    controller.run(SetPrices((PriceChange(row(controller.project, "server").kind, Price(once=9000)),)))
    dialog = _issuing(ask())

    offers()[0].click()

    assert not controller.project.document.indicative_budget
    assert not any(link.isVisible() for link in offers())
    assert (dialog.version.text(), dialog.changes.text()) == ("2.0", "A zebra moved in.")
    dialog.buttons.main.click()
    assert controller.project.document.indicative_budget
    assert unedited_version(controller.project).name == "2.0"


@pytest.mark.parametrize("place", [place for place in CheckPlace if place is not CheckPlace.TEXTS])  # has a dialog
def test_check_leads_to_the_place_and_keeps_what_was_typed(ask, workspace, monkeypatch, place):
    monkeypatch.setattr(export_jobs, "checklist", lambda *_: (ChecklistItem(msg("Changes"), place),))
    dialog = tick_only(_issuing(ask()), "tables.xlsx")

    dialog.review_list.items.findChild(QPushButton).click()

    assert not dialog.isVisible()
    modes = {"PROBLEMS": "DESIGN", "PRICES": "COMPARE", "VERSIONS": "COMPARE", "PASSAGE": "DOCUMENT"}
    modes["REASON"] = "DOCUMENT"
    assert workspace.controller.mode is Mode[modes.get(place.name, place.name)]
    assert (ask().version.text(), dialog.changes.text()) == ("2.0", "A zebra moved in.")
    assert (ticked_names(dialog), dialog.issue.isChecked()) == (["tables.xlsx"], True)


def test_generated_lines_follow_the_project_around_the_typed_ones(qapp):
    field = ChangesField()
    kept, reworded, outdated, new = (msg("Export {label}", label=label) for label in "ABCD")
    field.offer((kept, reworded, outdated), translator("en"))
    field.setPlainText(field.text().replace("Export B", "My words"))

    field.offer((kept, reworded, new), translator("cs"))

    assert field.lines() == (kept, "My words", new)


def test_a_passage_to_check_prevents_issuing_and_is_shown_in_its_document(ask, workspace):
    controller = workspace.controller
    passage = OwnPassage(name="lld/nodes/heading", language="en", text="Hosts", design=controller.design.id)
    controller.run(SetPassage(passage.name, "en", passage))

    dialog = ask()
    assert (dialog.issue.isEnabled(), dialog.buttons.main.isEnabled()) == (False, True)
    assert dialog.issue_refusal.text() == "Check 1 of your texts to issue a final version."
    check = dialog.review_list.items.findChildren(QPushButton)[0]
    assert "of the low-level design (“Hosts”)" in check.accessibleDescription()
    check.click()

    panel = workspace.window.pages.document.settings.text
    assert (controller.mode, panel.name) == (Mode.DOCUMENT, passage.name)
    panel.passage.card.keep.click()
    assert ask().issue.isEnabled()


def test_outdated_texts_are_corrected_and_confirmed_together_before_an_issue(ask, workspace):
    controller = workspace.controller
    controller.run(SetChapterText("scope", "We deliver it for 132,936 EUR.\n\nWe install it."))
    controller.run(AddRegisterEntry(RegisterKind.RISK, "Delivery takes 12 weeks."))
    controller.run(SetFact(controller.design_id, "growth", 100))
    outdated = controller.project

    dialog = ask()
    assert dialog.issue_refusal.text() == "Check 2 of your texts to issue a final version."
    assert not dialog.issue.isEnabled()
    dialog.review_list.items.findChildren(QPushButton)[0].click()
    texts = dialog.findChild(OutdatedTextsDialog)
    scope, risk = texts.editors
    assert (scope.text(), risk.text()) == ("We deliver it for 132,936 EUR.", "Delivery takes 12 weeks.")
    scope.setPlainText("We deliver it for 148,484 EUR.")
    risk.clear()
    texts.buttons.main.click()
    assert (texts.error.text(), controller.project) == ("Risk: the text cannot be empty.", outdated)
    risk.setPlainText("Delivery takes 12 weeks.")
    texts.buttons.main.click()

    assert controller.project.document.text_of("scope").markdown == "We deliver it for 148,484 EUR.\n\nWe install it."
    assert dialog.isVisible()
    assert dialog.issue.isEnabled()
    controller.undo()
    assert controller.project == outdated


def test_a_placeholder_in_the_summary_leads_there_until_it_is_reworded(ask, workspace):
    def placeholder_links() -> list[QPushButton]:
        links = ask().review_list.items.findChildren(QPushButton)
        return [link for link in links if link.accessibleDescription().startswith("Placeholder")]

    workspace.controller.run(SetDocumentDetail("decision_asked", "Approve TODO"))
    for text in ("Approve TBD", "Approve it"):
        (link,) = placeholder_links()
        link.click()
        panel = workspace.window.pages.document.settings.text
        assert panel.name == "summary/decision"
        panel.passage.editor.area.setPlainText(text)

    assert not placeholder_links()


def test_an_issued_version_is_saved_in_the_project_s_file(ask, workspace, tmp_path):
    path = tmp_path / "plan.geocluster"
    workspace.window.files.saver.save_to(path)

    _issuing(ask()).buttons.main.click()

    assert [version.name for version in load(path).kept_baselines] == ["2.0"]
