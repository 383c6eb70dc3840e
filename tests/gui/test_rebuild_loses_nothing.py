"""Another theme or language waits for the user's jobs, and keeps their outcomes and the settings of the pages."""

from concurrent.futures import Executor, Future
from copy import copy

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication, QPushButton
from shiboken6 import isValid

from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.document.document_controller import Mode
from designer.app.runtime.background import TaskRunner
from designer.app.services.preferences import Theme
from designer.model.view import View
from designer.report.profile import Profile
from tests.support.controls import closed_dialogs, nameless_controls
from tests.support.immediate import ImmediateExecutor
from tests.support.setups import pick
from tests.support.widgets import recorded

pytestmark = pytest.mark.slow


class HeldExecutor(Executor):
    """Runs only the last job, and only when it is told to."""

    def submit(self, job):
        self._job, self._future = job, Future()
        return self._future

    def finish(self):
        done = ImmediateExecutor().submit(self._job)
        if done.exception() is None:
            self._future.set_result(done.result())
        else:
            self._future.set_exception(done.exception())


@pytest.fixture
def worker():
    return HeldExecutor()


@pytest.fixture
def tasks(qapp, worker):
    runner = TaskRunner(ImmediateExecutor(), worker)
    yield runner
    runner.shutdown()


def delete_what_is_closed():
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def test_a_failed_export_is_reported_in_the_new_theme(window, workspace, worker, qtbot, tmp_path):
    (tmp_path / "taken.pdf").mkdir()
    window.pages.document.export_to(str(tmp_path / "taken.pdf"))

    with qtbot.waitSignal(workspace.controller.noticed):
        workspace.context.preferences.theme = Theme.DARK
    assert workspace.window is window
    assert "when the running task has finished" in str(window.strip.notice.message)
    with qtbot.waitSignal(workspace.window_built):
        worker.finish()

    strip = workspace.window.strip
    assert workspace.context.is_dark
    assert strip.isVisible()
    assert "taken.pdf is a folder" in str(strip.notice.message)
    assert strip.persistent == ()


def test_a_second_export_does_not_hide_that_the_first_has_failed(window, workspace, worker, qtbot, tmp_path):
    notices = recorded(workspace.controller.noticed)
    (tmp_path / "taken.docx").mkdir()
    window.pages.document.export_to(str(tmp_path / "taken.docx"))
    first = copy(worker)
    window.pages.document.export_to(str(tmp_path / "free.docx"))

    first.finish()

    qtbot.waitUntil(lambda: any("taken.docx" in str(notice.message) for notice in notices))


def test_an_automatic_job_neither_delays_nor_reaches_the_old_window(window, workspace, worker):
    outcomes = []
    workspace.context.tasks.submit("preview", int, outcomes.append, heavy=True, automatic=True)

    workspace.rebuild()
    worker.finish()

    assert workspace.window is not window
    assert outcomes == []


def test_a_closed_window_gets_no_outcome(window, workspace, worker):
    outcomes = []
    workspace.context.tasks.submit("export", int, outcomes.append, heavy=True)

    window.close_quietly()
    worker.finish()

    assert outcomes == []


def test_the_button_of_a_notice_works_in_the_new_window(window, workspace, tmp_path):
    window.files.saver.save_to(tmp_path / "no" / "folder.geocluster")

    workspace.rebuild()
    delete_what_is_closed()
    next(button for button in workspace.window.strip.findChildren(QPushButton) if button.text() == "Save as…").click()

    dialog = QApplication.activeModalWidget()
    assert dialog.parent() is workspace.window
    dialog.close()


def test_the_settings_of_the_pages_stay(window, workspace):
    settings = window.pages.document.settings
    pick(settings.profile, settings.profile.findData("lld"))
    pick(settings.language, settings.language.findData("cs"))
    pick(settings.designs, 1)
    window.pages.compare.tabs.setCurrentWidget(window.pages.compare.cost)
    window.each.problems.bar.filter.setText("quorum")
    window.canvas.show_view(View.STORAGE)

    for _ in range(2):
        workspace.rebuild()
        delete_what_is_closed()

    new = workspace.window
    order = new.pages.document_order()
    assert (order.profile, order.language, order.design_id) == (Profile.LLD, "cs", "two-plus-one")
    assert new.pages.document.settings.language.currentText() == "Čeština"
    assert new.pages.compare.tabs.currentWidget() is new.pages.compare.cost
    assert new.each.problems.bar.filter.text() == "quorum"
    assert new.canvas.shown_view is View.STORAGE


@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)  # no window manager
def test_a_panel_that_was_never_shown_goes_with_its_window(window, workspace):
    panel = window.each.problems
    assert panel.parent() is None

    workspace.rebuild()
    for _ in ("window", "panel"):
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)

    assert not isValid(panel)


def test_propose_ends_as_usual_when_the_theme_changes_meanwhile(window, workspace, worker, qtbot):
    window.pages.requirements.propose.click()
    dialog = window.findChild(AddVariantsDialog)

    workspace.rebuild()
    worker.finish()
    qtbot.waitUntil(dialog.confirm.isEnabled)
    assert workspace.window is window
    dialog.accept()
    qtbot.waitUntil(lambda: workspace.window is not window)

    assert len(workspace.controller.project.designs) > 1


@pytest.mark.qt_log_ignore("does not support raise", extend=True)
def test_dialogs_name_their_controls_and_are_deleted_when_closed(window):
    delete_what_is_closed()
    of_other_tests = closed_dialogs()
    actions = "edit.preferences help.shortcuts help.about help.manual file.open variant.rename variant.reliability"
    for action in actions.split():
        window.actions_set.trigger(action)
        (dialog,) = (other for other in QApplication.topLevelWidgets() if other.isVisible() and other is not window)
        if action != "file.open":  # Qt's own dialog
            assert nameless_controls(dialog) == []
        dialog.close()
        delete_what_is_closed()

        assert closed_dialogs() == of_other_tests


def test_the_editor_of_a_chapter_has_a_name(window, workspace):
    workspace.controller.set_mode(Mode.DOCUMENT)
    window.pages.document.chapters.rename.click()

    assert window.focusWidget().accessibleName() == "Document chapters"
