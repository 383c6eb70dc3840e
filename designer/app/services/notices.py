"""Notices: non-blocking messages with a severity, shown in the message strip."""

from collections.abc import Callable
from copy import replace
from enum import StrEnum
from functools import partial
from pathlib import Path

from msgspec import Struct
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices

from designer.base.errors import DesignerError, EditRefused
from designer.base.texts import Message, msg_in, sentences


class NoticeSeverity(StrEnum):
    """The severity of a notice; the value names the symbol drawn with it."""

    DONE = "done"
    INFO = "info"
    WARNING = "warning"
    ERROR = "error"


class Notice(Struct, frozen=True):
    """A message with an optional hint and up to three actions, the more likely one first.

    ``stands`` marks a persistent notice: it has its own space until closed, reappears after a transient one, and is
    removed automatically once ``holds`` returns False.

    ``of_edit`` marks a refused edit, which the next edit clears; other errors, such as a full disk, remain.

    A notice outlives a rebuild of the window. An action that needs the window must therefore be a method of one of its
    parts, or a ``partial`` of one, and neither a lambda nor a signal's ``emit``.
    """

    message: Message
    severity: NoticeSeverity = NoticeSeverity.INFO
    hint: Message | None = None
    action_text: Message | None = None
    action: Callable[[], object] | None = None
    other_text: Message | None = None
    other: Callable[[], object] | None = None
    stands: bool = False
    of_edit: bool = False
    holds: Callable[[], bool] | None = None
    is_long: bool = False
    """Whether it takes too long to read to time out."""
    third_text: Message | None = None
    third: Callable[[], object] | None = None
    undo: Callable[[], object] | None = None
    """Takes back the edit that the notice reports. Its button follows the other actions."""

    def with_offer(self, text: Message, action: Callable[[], object]) -> Notice:
        """Return the notice with one more action."""
        if self.action is None:
            return replace(self, action_text=text, action=action)
        if self.other is None:
            return replace(self, other_text=text, other=action)
        return replace(self, third_text=text, third=action)

    @property
    def outlasts_changes(self) -> bool:
        """Whether the notice remains after the document or the current variant changes."""
        return self.stands or (self.severity is NoticeSeverity.ERROR and not self.of_edit)


def notice_of(error: DesignerError) -> Notice:
    return Notice(error.message, NoticeSeverity.ERROR, error.hint, of_edit=isinstance(error, EditRefused))


def export_notice(done: Message, warnings: tuple[Message, ...], path: Path | None = None) -> Notice:
    """Confirm an export, as a warning if there is anything to warn of, and offer to open its file."""
    notice = (
        Notice(sentences(done, *warnings), NoticeSeverity.WARNING) if warnings else Notice(done, NoticeSeverity.DONE)
    )
    return (
        notice if path is None else replace(notice, action_text=msg_in("file", "Open"), action=partial(open_file, path))
    )


def open_file(path: Path) -> None:
    QDesktopServices.openUrl(QUrl.fromLocalFile(path))
