"""Poll the project file for external changes, deletion, and other users who have it open."""

import getpass
import os
from copy import replace
from pathlib import Path

from PySide6.QtCore import QDateTime, QObject, QSysInfo, Qt, QTimer, Signal

from designer.app.document.document_controller import DocumentController
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.persistence.file_state import FileState, digest_of, real_path
from designer.persistence.files import read_project
from designer.persistence.lock_note import Holder, is_running, read_note, remove_note, write_note

_POLL_MS = 2000

_Stamp = tuple[int, int]
_NOT_COMPARED: _Stamp = (-1, -1)
"""No file has this stamp, so the next poll compares the content."""


class FileWatch(QObject):
    """Watches the file of one document. ``changed_outside`` is emitted once per change."""

    changed_outside = Signal()
    gone = Signal()
    """The file has disappeared, and the document counts as unsaved."""
    restored_outside = Signal()
    """The file reappeared or was touched, with unchanged content."""
    left_alone = Signal()
    """The other user has closed the file."""

    def __init__(self, controller: DocumentController, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._path: Path | None = None
        now = QDateTime.currentDateTimeUtc().toString(Qt.DateFormat.ISODate)
        self._holder = Holder(_user(), QSysInfo.machineHostName(), os.getpid(), now)
        self._other: Holder | None = None
        self._stamp: _Stamp | None = None
        self.state: FileState | None = None
        """The file as this program last read or wrote it."""
        self._is_changed = False
        self._timer = QTimer(self, interval=_POLL_MS)
        self._timer.timeout.connect(self.look)
        controller.path_changed.connect(self._follow)

    @property
    def is_changed(self) -> bool:
        """Whether another program wrote the file after this one read or wrote it."""
        return self._is_changed

    @property
    def is_gone(self) -> bool:
        """Whether the file was missing at the last poll."""
        return self._path is not None and self._stamp is None

    def base(self) -> str:
        """The digest of the file as this program last read or wrote it."""
        return "" if self.state is None else self.state.digest

    def look(self) -> None:
        """Poll the file now."""
        if self._path is None:
            return
        stamp = _stamp(self._path)
        if stamp is not None:
            self._check_lock_note(self._path)
        if stamp is None and self._stamp is not None:
            self._stamp, self._is_changed = None, False
            self._controller.mark_file_lost()
            self.gone.emit()
            return
        if self._is_changed or stamp == self._stamp:
            return
        if digest_of(self._path) == self.base():
            self._stamp = stamp
            self.restored_outside.emit()
            return
        self._stamp, self._is_changed = stamp, True
        try:
            read_project(self._path)
        except DesignerError:
            self._controller.mark_file_lost()  # the open document is the last intact copy
        self.changed_outside.emit()

    def remember(self, state: FileState) -> None:
        """Record what this program has just read or written. Call this before the document takes that file's path."""
        self.state = state
        self._is_changed = False
        self._stamp = _NOT_COMPARED if _stamp(state.path) else None

    def stop(self) -> None:
        """Stop watching and remove the lock note."""
        self._timer.stop()
        if self._path is not None:
            remove_note(self._path, self._holder)
            self._path = self._other = None

    def _follow(self, path: Path | None) -> None:
        self.stop()
        self._path = path
        if path is None:
            self.state, self._is_changed = None, False
            return
        if self.state is None or self.state.path != real_path(path):
            self.remember(FileState(real_path(path), digest_of(path)))
        self._check_lock_note(path)
        self._timer.start()

    def _check_lock_note(self, path: Path) -> None:
        """Warn once about another holder; take over the lock note when they leave, so that the next user is warned."""
        noted = read_note(path)
        other = noted if noted is not None and self._is_open_elsewhere(noted) else None
        former, self._other = self._other, other
        if other is None and noted != self._holder:
            write_note(path, self._holder)
        if other is not None and other != former:
            self._controller.notify(replace(_warning(other), holds=lambda: self._other == other))
        elif other != former:
            self.left_alone.emit()

    def _is_open_elsewhere(self, other: Holder) -> bool:
        if other.machine != self._holder.machine:
            return True
        if other.process == self._holder.process:
            return other != self._holder
        return is_running(other.process)


def _warning(other: Holder) -> Notice:
    since = QDateTime.fromString(other.since, Qt.DateFormat.ISODate).toString("yyyy-MM-dd HH:mm")
    message = msg(
        "{user} has had this file open on {machine} since {since}. If you both edit it, the changes cannot be merged.",
        user=other.user,
        machine=other.machine,
        since=since,
    )
    return Notice(message, NoticeSeverity.WARNING, stands=True)


def _user() -> str:
    try:
        return getpass.getuser()
    except OSError, KeyError, ImportError:
        return "?"


def _stamp(path: Path) -> _Stamp | None:
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size
