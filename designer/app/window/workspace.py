"""One open document with its window, which is rebuilt for a new language or theme once it is in sight.

A rebuild must lose nothing. It waits for the jobs that the user requested and for open dialogs. The document and the
settings of the pages belong to the workspace, and the notices are shown again in the new window.
"""

from collections.abc import Callable
from contextlib import suppress
from copy import replace
from functools import partial
from os.path import realpath
from pathlib import Path

from PySide6.QtCore import QLocale, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication

from designer.app.document.autosave import Autosave, find_unsaved_work, move_to_discarded, name_of
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.file_watch import FileWatch
from designer.app.document.live_checks import LiveChecks
from designer.app.runtime.background import TaskRunner
from designer.app.runtime.compare_workers import start_workers
from designer.app.runtime.garbage_collection import delete_and_collect
from designer.app.services.context import AppContext, build_context
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.services.page_settings import PageSettings
from designer.app.services.preferences import Preferences
from designer.app.services.qt_texts import QtTexts
from designer.app.widgets.theme import apply_theme, style_window
from designer.app.window.main_window import MainWindow
from designer.app.window.moved_notice import moved_notice
from designer.base.texts import Language, Message, msg, msg_n
from designer.persistence.discarded import DAYS_KEPT, find_discarded, has_discarded, restore_discarded
from designer.persistence.files import backup_paths
from designer.persistence.journal import Recoverable, discard, read_journal
lazy from designer.app.dialogs.recovering.change_list import compare_with_file
lazy from designer.app.dialogs.recovering.recovery import KeptWork, RecoveryDialog
lazy from designer.app.document.default_names import offer_translated_names

_REBUILDS = frozenset({"theme", "language", "reduced_motion"})
_ASK_AGAIN_MS = 300
_SETTLE_MS = 60
"""Delay before a rebuild, so that the menu or list that triggered it can close."""


class Workspace(QObject):
    """Owns the controller, jobs, page settings, live checks, autosave, file watcher and window of one project."""

    window_built = Signal(object)
    """Carries the new :class:`MainWindow` after a rebuild."""

    def __init__(
        self,
        application: QApplication,
        preferences: Preferences,
        tasks: TaskRunner,
        *,
        recovery_folder: Path,
        run: str = "",
    ) -> None:
        super().__init__()
        self._application = application
        self._preferences = preferences
        self._shared_tasks = tasks
        self._tasks = tasks.beside()
        self._qt_texts: QtTexts | None = None
        self._recovery_folder = recovery_folder
        self._pending_recovery: Recoverable | None = None
        self._is_outdated = False
        self._is_delay_explained = False
        self.controller = DocumentController(parent=self)
        self._settings = PageSettings()
        self.controller.document_opened.connect(self._forget_settings)
        self.checks = LiveChecks(self.controller, self._tasks, self)
        self.recovery = Autosave(self.controller, recovery_folder, self, run=run)
        self.watch = FileWatch(self.controller, self)
        self.recovery.base = self.watch.base
        self._context = self._apply_appearance()
        self.window = self._build_window()
        self._rebuild_soon = QTimer(self, singleShot=True)
        self._rebuild_soon.timeout.connect(self._on_appearance_changed)
        self.watch.changed_outside.connect(self._on_changed_outside)
        self.controller.findings_changed.connect(self._prepare_comparison)
        self.watch.gone.connect(self._on_file_gone)
        preferences.changed.connect(self._follow_preference)
        QGuiApplication.styleHints().colorSchemeChanged.connect(self._follow_system)

    @property
    def context(self) -> AppContext:
        return self._context

    @property
    def has_content(self) -> bool:
        """Whether a project is open or recovered work awaits a decision."""
        return self.controller.is_open or self._pending_recovery is not None

    def show(self) -> None:
        """Show the window with its saved layout."""
        self.window.saved_layout.restore()
        self.window.show()

    def open(self, path: Path) -> bool:
        """Open a file and return whether that succeeded."""
        return self.window.files.open_at_once(path)

    def set_mode(self, mode: Mode) -> None:
        self.controller.set_mode(mode)

    def offer_recovery(self, unsaved: tuple[Recoverable, ...]) -> None:
        """Offer to restore the autosaved work of an earlier session."""
        if len(unsaved) == 1 and not self.controller.is_open:
            self._pending_recovery = unsaved[0]
            self._show_recovery_banner()
        elif unsaved:
            self._list_recovered(lambda: [work for work in unsaved if work.journal.exists()])

    def show_recovered(self) -> None:
        """List unsaved work, the earlier versions of the open file, and discarded work."""
        if self._kept_work():
            self._list_recovered(self._kept_work)
        else:
            text = msg("There is no unsaved work, discarded work or earlier version to recover.")
            self.controller.notify(Notice(text, NoticeSeverity.DONE))

    def _kept_work(self) -> list[KeptWork]:
        folder, path = self._recovery_folder, self.controller.path
        backups = () if path is None else filter(Path.is_file, backup_paths(path))
        return [*find_unsaved_work(folder, frozenset()), *backups, *find_discarded(folder)]

    def notify_recovered_work(self) -> None:
        """Notify the user if there is recovered work for the file just opened."""
        path = self.controller.path
        if path is None:
            return
        unsaved = find_unsaved_work(self._recovery_folder, frozenset())
        own = tuple(work for work in unsaved if work.origin is not None and realpath(work.origin) == realpath(path))
        if own:
            self._offer_later(msg("Unsaved work on {name} can be restored.", name=path.name), own)

    def _list_recovered(self, find: Callable[[], list[KeptWork]]) -> None:
        self._pending_recovery = None  # the list takes the place of the banner
        if not self.controller.is_open:
            self.window.pages.welcome.set_recovered("")
        dialog = RecoveryDialog(self._context, find, self.controller.project, self.window)
        dialog.opened.connect(self.window.files.open_made)
        dialog.finished.connect(self._offer_discarded)
        dialog.restored.connect(self._restore)
        dialog.discarded.connect(self._discard)
        dialog.postponed.connect(self._postpone)
        dialog.open_once()

    def _postpone(self, waiting: tuple[Recoverable, ...]) -> None:
        self._offer_later(msg("You can restore the unsaved work later from File, Recover work."), waiting)

    def _offer_later(self, message: Message, waiting: tuple[Recoverable, ...]) -> None:
        notice = Notice(message, NoticeSeverity.WARNING, None, msg("Recover work…"), self.show_recovered, stands=True)
        self.controller.notify(replace(notice, holds=lambda: any(work.journal.exists() for work in waiting)))

    def _show_recovery_banner(self) -> None:
        if self._pending_recovery is not None:
            self.window.pages.welcome.set_recovered(name_of(self._context, self._pending_recovery))

    def _decide_recovery(self, answer: str) -> None:
        if answer == "compare" and self._pending_recovery is not None:
            work = self._pending_recovery
            compare_with_file(self._context, work, name_of(self._context, work), self.window)
            return
        pending, self._pending_recovery = self._pending_recovery, None
        self.window.pages.welcome.set_recovered("")
        if pending is not None and answer == "restore":
            self._restore(pending)
        elif pending is not None:
            self._discard((pending,))

    def dispose(self) -> None:
        """Close the window without prompting and delete the workspace."""
        self._preferences.changed.disconnect(self._follow_preference)
        QGuiApplication.styleHints().colorSchemeChanged.disconnect(self._follow_system)
        self._rebuild_soon.stop()
        self._tasks.shutdown()
        self.window.close_quietly()
        delete_and_collect(self.window)
        self._tasks.deleteLater()
        self.deleteLater()

    def update_appearance(self) -> None:
        """Rebuild the window if the language or theme has changed since it was built."""
        if self._is_outdated:
            self.rebuild()

    def rebuild(self) -> None:
        """Replace the window, now or as soon as that loses neither a requested job nor the input of a dialog."""
        self._is_outdated = True
        if _has_open_dialog(self.window):
            self._rebuild_soon.start(_ASK_AGAIN_MS)
        elif self._tasks.has_requested_job:
            self._explain_delay()
            self._rebuild_soon.start(_ASK_AGAIN_MS)
        else:
            self._replace_window()

    def _explain_delay(self) -> None:
        if not self._is_delay_explained:
            self._is_delay_explained = True
            text = msg("The new theme or language will apply when the running task has finished.")
            self.controller.notify(Notice(text, stands=True, holds=lambda: self._tasks.has_requested_job))

    def _replace_window(self) -> None:
        self._is_outdated = False
        self._is_delay_explained = False
        self.controller.open_field.take()
        old, old_tasks = self.window, self._tasks
        sizes = old.panels.sizes()
        geometry, was_visible = old.saveGeometry(), old.isVisible()
        state = old.saveState()
        tabs = {side: panels.currentIndex() for side, panels in old.sides.items()}
        old.closed.disconnect(self._end)
        self.controller.noticed.disconnect(old.strip.show_notice)
        old_language = self._context.translator.language

        # Only automatic jobs are left. With their runner shut down, no outcome can reach the old window.
        old_tasks.shutdown()
        self._tasks = self._shared_tasks.beside()
        self.checks.move_to(self._tasks)

        self._context = self._apply_appearance()
        self.window = self._build_window()
        self.window.copy_runs_from(old)
        self.window_built.emit(self.window)
        self.window.restoreGeometry(geometry)
        self.window.saved_layout.take(state, tabs)
        if was_visible:
            self.window.show()
            if self.controller.is_open and self.controller.mode is Mode.DESIGN:
                self.window.panels.set_sizes(sizes)
        self.window.canvas.copy_view_from(old.canvas)
        self._repeat_notices(old, old_language)
        old.close_quietly()
        delete_and_collect(old)
        old_tasks.deleteLater()

    def _repeat_notices(self, old: MainWindow, old_language: Language) -> None:
        """Show the old window's notices again. The one in sight goes last, since it may be the outcome of a job."""
        old.strip.prune_persistent()
        in_sight = None if old.strip.isHidden() else old.strip.notice
        for notice in old.strip.persistent:
            self.controller.notify(moved_notice(notice, old, self.window))
        if self._context.translator.language != old_language:
            offer_translated_names(self.controller, self._context)
        # The report of the last edit has been read, and must not hide that offer.
        if in_sight is not None and (in_sight.undo is None or self.window.strip.notice is None):
            self.controller.notify(moved_notice(in_sight, old, self.window))

    def _build_window(self) -> MainWindow:
        window = MainWindow(self.controller, self._context)
        style_window(self._application, window, self._context.ink)
        window.files.external.watch = self.watch
        self.watch.restored_outside.connect(window.strip.prune_persistent)
        self.watch.left_alone.connect(window.strip.prune_persistent)
        window.closed.connect(self._end)
        window.recovery_decided.connect(self._decide_recovery)
        window.recovered_asked.connect(self.show_recovered)
        window.welcomed.connect(self._welcome)
        window.files.loader.recovered.connect(self._replace_journal)
        window.files.saver.saving.connect(self.recovery.write_now)
        window.files.discarding.connect(self.recovery.discard)
        self.recovery.written.connect(window.status.show_saved)
        self.recovery.written.connect(window.files.saver.autosave)
        return window

    def _apply_appearance(self) -> AppContext:
        context = build_context(self._preferences, self._tasks, self._settings)
        apply_theme(self._application, context.ink)
        language = context.translator.language
        QLocale.setDefault(QLocale(language))
        self._remove_qt_texts()
        if language != "en":
            self._qt_texts = QtTexts(context.translator)
            self._application.installTranslator(self._qt_texts)
        return context

    def _remove_qt_texts(self) -> None:
        if self._qt_texts is not None:
            self._application.removeTranslator(self._qt_texts)
            self._qt_texts = None

    def _on_appearance_changed(self) -> None:
        self._is_outdated = True
        if self.window.isVisible():
            self.update_appearance()
        else:
            self._remove_qt_texts()  # they would translate the window in sight too

    def _follow_preference(self, name: str) -> None:
        if name in _REBUILDS:
            self._rebuild_soon.start(_SETTLE_MS)

    def _follow_system(self) -> None:
        if self._context.is_dark != self._preferences.is_dark:
            self._rebuild_soon.start(0)

    def _restore(self, work: Recoverable) -> None:
        self.window.files.open_recovered(work)

    def _replace_journal(self, work: Recoverable) -> None:
        """Delete the old journal once the new one is written; the project file is not touched until the next edit."""
        if self.recovery.write_quietly():
            discard(work.journal)
            self.window.strip.prune_persistent()

    def _discard(self, unwanted: tuple[Recoverable, ...]) -> None:
        """Move work to the discarded list and offer to undo that."""
        kept = tuple(path for work in unwanted if (path := move_to_discarded(work.journal)) is not None)
        if not kept:
            return
        message = msg("{name} was discarded.", name=name_of(self._context, unwanted[0]))
        if len(unwanted) > 1:
            message = msg_n(
                "{n} recovered project was discarded.", "{n} recovered projects were discarded.", len(unwanted)
            )
        hint = msg("It is kept for {days} days: File, Recover work.", days=DAYS_KEPT)
        self.controller.notify(
            Notice(message, NoticeSeverity.DONE, hint, msg("Undo"), partial(self._undo_discard, kept), stands=True)
        )
        self.window.strip.prune_persistent()
        self._offer_discarded()

    def _undo_discard(self, kept: tuple[Path, ...]) -> None:
        """Undo a discard and offer the work again."""
        restored: list[Recoverable | None] = []
        for path in kept:
            with suppress(OSError):  # permanently deleted or restored in the meantime
                restored.append(read_journal(restore_discarded(path)))
        self.offer_recovery(tuple(work for work in restored if work is not None))
        self._offer_discarded()

    def _welcome(self) -> None:
        self._show_recovery_banner()
        self._offer_discarded()

    def _offer_discarded(self) -> None:
        if not self.controller.is_open:
            self.window.pages.welcome.offer_discarded(offered=has_discarded(self._recovery_folder))

    def _on_changed_outside(self) -> None:
        self.window.files.external.report_changed()
        self.recovery.write_quietly()

    def _forget_settings(self) -> None:
        self._settings.forget_project()

    def _prepare_comparison(self) -> None:
        if not self.controller.judgement.is_stale:
            start_workers(self._tasks, self.controller.project.designs)

    def _on_file_gone(self) -> None:
        self.window.files.external.report_missing()
        self.recovery.write_quietly()

    def _end(self) -> None:
        self.recovery.stop()
        self.watch.stop()
        self._rebuild_soon.stop()
        self._tasks.shutdown()


def _has_open_dialog(window: MainWindow) -> bool:
    """Whether a modal dialog, a presentation or a popup is open."""
    for widget in QApplication.topLevelWidgets():
        takes_input = widget.isModal() or widget.windowType() is Qt.WindowType.Popup
        if widget.isVisible() and takes_input:
            owner: QObject | None = widget
            while owner is not None and owner is not window:
                owner = owner.parent()
            if owner is window:
                return True
    return False
