"""Autosave and crash recovery: write the recovery journal during editing, discard it once the project is saved."""

import logging
import os
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from PySide6.QtCore import QDateTime, QElapsedTimer, QObject, QStandardPaths, QTimer, Signal

from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.model.project import Project
from designer.persistence.discarded import set_aside
from designer.persistence.files import reason_of
from designer.persistence.journal import Journal, Recoverable, find_recoverable, is_due

_LOG = logging.getLogger(__name__)
_POLL_MS = 250


class Autosave(QObject):
    """Autosaves one project to its journal. ``written`` carries the time of the last write, for the status bar."""

    written = Signal(str)

    def __init__(
        self, controller: DocumentController, folder: Path, parent: QObject | None = None, *, run: str = ""
    ) -> None:
        super().__init__(parent)
        self._run = run
        self.base: Callable[[], str] = str
        """Returns the digest of the file on which the edits are based."""
        self._controller = controller
        self._folder = folder
        self._edits = 0
        self._failure_reported = False
        self._unwritten = QElapsedTimer()
        self._journal: Journal | None = None
        self._timer = QTimer(self, interval=_POLL_MS)
        self._timer.timeout.connect(self._autosave_if_due)
        controller.document_changed.connect(self._count)
        controller.document_opened.connect(self._start_journal)
        controller.path_changed.connect(self._start_journal)  # after Save as, the journal belongs to the new file
        controller.history_changed.connect(self._discard_if_clean)
        controller.history_changed.connect(self._on_saved)
        controller.open_field.drafted.connect(self._on_draft)
        self._start_journal()

    @property
    def path(self) -> Path | None:
        """The path of the journal."""
        return None if self._journal is None else self._journal.path

    def write_now(self) -> bool:
        """Autosave now and emit ``written``; return whether a write was needed and succeeded."""
        done = self.write_quietly()
        if done and not self._controller.is_clean:
            self.written.emit(QDateTime.currentDateTime().toString("HH:mm:ss"))
        return done

    def write_quietly(self) -> bool:
        """Autosave without emitting ``written``, which could also trigger a write of the project file."""
        if self._journal is None or self._is_safe:
            return False
        try:
            self._journal.write(self._with_draft(), base=self.base())
        except OSError as error:
            _LOG.info("the recovery journal could not be written: %s", error)
            self._report_failure(error)
            return False
        self._edits, self._failure_reported = 0, False
        return True

    @property
    def _is_safe(self) -> bool:
        return self._controller.is_clean and self._controller.open_field.draft is None

    def _with_draft(self) -> Project:
        draft = self._controller.open_field.draft
        if draft is not None:
            with suppress(DesignerError):  # a half-entered value may be invalid
                return self._controller.revised(draft).project
        return self._controller.project

    def _on_draft(self) -> None:
        self._count_edit()
        self._discard_if_clean()

    def _report_failure(self, error: OSError) -> None:
        """Warn that autosave fails, once until it succeeds again."""
        if not self._failure_reported:
            self._failure_reported = True
            text = msg("Autosave cannot write a recovery copy: {reason}.", reason=reason_of(error))
            hint = msg("Save the project: unsaved changes would be lost in a crash.")
            self._controller.notify(Notice(text, NoticeSeverity.ERROR, hint))

    def discard(self) -> None:
        """Move the unsaved changes to the discarded work after the user chose not to save."""
        if self.write_quietly() and self._journal is not None:
            move_to_discarded(self._journal.path)

    def stop(self) -> None:
        """Stop on a clean shutdown and delete the journal."""
        self._timer.stop()
        if self._journal is not None:
            self._journal.discard()
            self._journal = None

    def _start_journal(self) -> None:
        if self._journal is not None:
            self._journal.discard()
        self._edits = 0
        # A unique key keeps this window from overwriting a journal that an earlier session left for the same file.
        key = f"{os.getpid()}-{id(self)}"
        self._journal = Journal(self._folder, self._controller.path, key=key, run=self._run)
        if not self._controller.is_clean:
            self._count_edit()  # generated or imported, so not in any file yet

    def _count(self, change: DocumentChange) -> None:
        self._count_edit()

    def _count_edit(self) -> None:
        self._edits += 1
        if self._edits == 1:
            self._unwritten.start()
        if is_due(self._edits, 0.0):
            self.write_now()
        if not self._timer.isActive():
            self._timer.start()

    def _autosave_if_due(self) -> None:
        oldest_s = self._unwritten.elapsed() / 1000 if self._unwritten.isValid() else 0.0
        if is_due(self._edits, oldest_s):
            self.write_now()
        if self._edits == 0:
            self._timer.stop()

    def _on_saved(self) -> None:
        """Journal a pending field edit again after a save, based on the new file."""
        if self._controller.is_clean:
            self.write_quietly()

    def _discard_if_clean(self) -> None:
        if self._is_safe and self._journal is not None:
            self._edits = 0
            self._journal.discard()


def recovery_folder() -> Path:
    """Return the folder of the recovery journals."""
    place = QStandardPaths.writableLocation(QStandardPaths.StandardLocation.AppLocalDataLocation)
    return Path(place) / "recovery"


def name_of(context: AppContext, work: Recoverable) -> str:
    """Return the display name of recovered work."""
    return (work.origin.name if work.origin is not None else work.project.title) or context.text(msg("Untitled"))


def move_to_discarded(journal: Path) -> Path | None:
    """Move a journal to the discarded work and return its new path; None on failure, so it is offered again."""
    try:
        return set_aside(journal, time.time())
    except OSError as error:
        _LOG.info("the discarded work stays where it was: %s", error)
        return None


def find_unsaved_work(folder: Path, in_use: frozenset[Path]) -> tuple[Recoverable, ...]:
    """Return the unsaved work of earlier sessions, newest first."""
    return find_recoverable(folder, in_use=in_use) if folder.is_dir() else ()
