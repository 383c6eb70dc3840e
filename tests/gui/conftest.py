"""What the window's tests share: a dressed application, preferences of their own, background work done at once."""

import gc
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QObject, QSettings
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.document.document_controller import DocumentController
from designer.app.modes.document import document_page
from designer.app.modes.document.document_job import DocumentOrder, Generated, generate_preview
from designer.app.runtime.background import TaskRunner
from designer.app.runtime.garbage_collection import Collector
from designer.app.services.context import AppContext, build_context
from designer.app.services.preferences import Preferences, Theme
from designer.app.window.main_window import MainWindow
from designer.app.window.shell import Shell
from designer.app.window.workspace import Workspace
from designer.comparison.summary import if_this_fails
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.immediate import ImmediateExecutor


@pytest.fixture(scope="package")
def _collector(qapp) -> Iterator[Collector]:
    """Collects while there is an application: icons do not outlive it."""
    collector = Collector()
    yield collector
    collector.stop()
    gc.collect()


@pytest.fixture(autouse=True)
def _garbage_goes_on_the_thread_of_the_window(_collector: Collector) -> Iterator[None]:
    """As in the program: elsewhere a widget that is destroyed leaves timers that strike into nothing.

    A test may have started a command, which takes Python's own collector back.
    """
    gc.disable()
    yield
    gc.disable()
    _collector.collect()


@pytest.fixture(autouse=True)
def _no_windows_and_no_style_sheet_remain(qapp) -> Iterator[None]:
    """Deletes closed windows first: without an event loop they pile up, and each change of style restyles them all."""
    yield
    qapp.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    if qapp.styleSheet():
        qapp.setStyleSheet("")


@pytest.fixture(autouse=True)
def _empty_clipboard(qapp) -> Iterator[None]:
    """Each test begins with an empty clipboard.

    And none leaves a picture on it: without a window system the clipboard outlives Python, and what Python has put
    there would be taken down without it.
    """
    QGuiApplication.clipboard().clear()
    yield
    QGuiApplication.clipboard().clear()


_documents: list[tuple[Project, DocumentOrder, Generated]] = []  # an as-built order cannot be hashed
_if_this_fails = cache(if_this_fails.if_this_fails)


@pytest.fixture(autouse=True)
def _equal_projects_share_results(monkeypatch: pytest.MonkeyPatch) -> None:
    """Most tests use the same project: its PDF is typeset once, and the guide's failures are evaluated once."""
    monkeypatch.setattr(document_page, "generate_preview", _generate_once)
    monkeypatch.setattr("designer.app.panels.guide.failure_cards.if_this_fails", _if_this_fails)


def _generate_once(project: Project, order: DocumentOrder, known=()) -> Generated:
    for known_project, known_order, data in _documents:
        if (known_project, known_order) == (project, order):
            return data
    data = generate_preview(project, order, known)
    _documents.append((project, order, data))
    return data


@pytest.fixture
def settings(tmp_path: Path) -> QSettings:
    return QSettings(str(tmp_path / "settings.ini"), QSettings.Format.IniFormat)


@pytest.fixture
def preferences(settings: QSettings) -> Preferences:
    preferences = Preferences(settings)
    preferences.theme = Theme.LIGHT
    preferences.language = "en"
    return preferences


@pytest.fixture
def tasks(qtbot: QtBot) -> Iterator[TaskRunner]:
    runner = TaskRunner(ImmediateExecutor(), ImmediateExecutor())
    yield runner
    runner.shutdown()


@pytest.fixture
def context(qapp, preferences: Preferences, tasks: TaskRunner) -> AppContext:
    return build_context(preferences, tasks)


@pytest.fixture
def project() -> Project:
    return Project(title="Two and one", designs=(built(Blueprint(2, 1)),))


@pytest.fixture
def controller(qapp, project: Project) -> DocumentController:
    return DocumentController(project)


@pytest.fixture
def workspace(qapp, qtbot: QtBot, preferences: Preferences, tasks: TaskRunner, tmp_path: Path) -> Iterator[Workspace]:
    space = Workspace(qapp, preferences, tasks, recovery_folder=tmp_path / "recovery")
    yield space
    space.window.close_quietly()
    space.window.deleteLater()
    space.deleteLater()  # with its timers, which would reach for the window


@pytest.fixture
def open_window(workspace: Workspace, qtbot: QtBot) -> Callable[[Project], MainWindow]:
    """Shows a project in the window."""

    def shown(project: Project) -> MainWindow:
        workspace.window.resize(1280, 800)
        workspace.controller.adopt(project, None)
        with qtbot.waitExposed(workspace.window):
            workspace.window.show()
        # The panels follow the first picture, before anybody could reach for them; a busy computer takes its time.
        window = workspace.window
        shown = [tabs for side, tabs in window.sides.items() if window.docks[side].isVisible()]
        qtbot.waitUntil(lambda: all(tabs.current_panel.isVisible() for tabs in shown), timeout=60_000)
        workspace.checks.check_now()
        return workspace.window

    return shown


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow], project: Project) -> MainWindow:
    return open_window(project)


@pytest.fixture
def blank_window(open_window: Callable[[Project], MainWindow], project: Project) -> MainWindow:
    """The window on a laptop's screen, with an empty canvas."""
    window = open_window(project)
    window.resize(1366, 768)
    window.files.new_blank()
    QTest.qWait(1)
    return window


@pytest.fixture
def new_cluster(qtbot: QtBot, context: AppContext) -> NewClusterDialog:
    dialog = NewClusterDialog(context)
    qtbot.addWidget(dialog)
    return dialog


@pytest.fixture
def shell(qapp, qtbot: QtBot, preferences: Preferences, tasks: TaskRunner, tmp_path: Path) -> Iterator[Shell]:
    made = Shell(qapp, preferences, tasks, folder=tmp_path / "recovery")
    yield made
    for workspace in tuple(made._workspaces):
        workspace.window.close_quietly()
        workspace.window.deleteLater()
    made.stop()


@pytest.fixture
def shown_windows(qapp) -> Iterator[list[str]]:
    """The types of the widgets that are shown as windows from now on: one without a parent flashes on the screen."""
    watcher = _Watcher()
    qapp.installEventFilter(watcher)
    yield watcher.names
    qapp.removeEventFilter(watcher)


class _Watcher(QObject):
    def __init__(self) -> None:
        super().__init__()
        self.names: list[str] = []

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: N802 - Qt's own name
        if event.type() is QEvent.Type.Show and isinstance(watched, QWidget) and watched.isWindow():
            self.names.append(type(watched).__name__)
        return False
