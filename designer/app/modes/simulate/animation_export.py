"""Export a film as an animation, in the background."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QProgressDialog, QWidget

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.file_names import stem_of_variant
from designer.app.document.window_part import WindowPart
from designer.app.modes.simulate.animation_job import AnimationOrder, FilmMaker, write_animation
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity, export_notice, notice_of
from designer.base.texts import Message, msg, msg_in
from designer.report.animation.export import KINDS

_POLL_MS = 100
_PERCENT = 100


class AnimationExport(WindowPart):
    """Writes a file in the format of its extension, in the window's language and theme."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget) -> None:
        super().__init__(controller, context, parent)
        self.offered: tuple[FilmMaker, str] | None = None
        """The film that the next export writes, and its title."""
        self.channel = f"animation-file:{type(parent).__name__}"
        self.progress: QProgressDialog | None = None
        self._poll = QTimer(self, interval=_POLL_MS)
        self._poll.timeout.connect(self._show_progress)

    @property
    def stem(self) -> str:
        """The file name to suggest, without an extension."""
        title = "" if self.offered is None else self.offered[1]
        return stem_of_variant(self._controller, title, of_all=self._controller.mode is Mode.COMPARE)

    def write(self, path: str) -> None:
        target, context = Path(path), self._context
        if self.offered is None:
            return
        kind = next((known for known in KINDS if target.suffix.lower() == f".{known}"), None)
        if kind is None:
            known = tuple(f".{extension}" for extension in KINDS)
            text = msg("{name} must have one of the extensions {known}.", name=target.name, known=known)
            self._controller.notify(Notice(text, NoticeSeverity.ERROR))
            return
        film, title = self.offered
        order = AnimationOrder(film, kind, title, context.translator.language, context.is_dark)
        name = msg("Exporting {name}", name=target.name)
        self._open_progress(context.text(name))
        context.tasks.submit(
            self.channel, partial(write_animation, order, target), self._on_done, name=name, heavy=True
        )

    def _open_progress(self, text: str) -> None:
        self._close_progress()
        cancel = self._context.text(msg_in("action", "Cancel"))
        self.progress = QProgressDialog(text, cancel, 0, 0, self._window, autoReset=False)
        self.progress.setWindowTitle(self._context.text(msg("Export animation…")).removesuffix("…"))
        self.progress.setMinimumWidth(360)
        self.progress.canceled.connect(self._cancel)
        self.progress.rejected.connect(self._cancel)
        self.progress.show()
        self._poll.start()

    def _show_progress(self) -> None:
        share = self._context.tasks.job_progress(self.channel)
        if share is not None and self.progress is not None:
            self.progress.setMaximum(_PERCENT)
            self.progress.setValue(round(_PERCENT * share))

    def _close_progress(self) -> None:
        self._poll.stop()
        dialog, self.progress = self.progress, None
        if dialog is not None:
            dialog.hide()
            dialog.deleteLater()

    def _cancel(self) -> None:
        self._context.tasks.forget(self.channel)
        self._close_progress()

    def _on_done(self, outcome: JobOutcome[tuple[Path, tuple[Message, ...]]]) -> None:
        self._close_progress()
        if outcome.value is not None:
            path, warnings = outcome.value
            self._controller.notify(export_notice(msg("Animation saved to {name}.", name=path.name), warnings, path))
        elif outcome.refusal is not None:
            self._controller.notify(notice_of(outcome.refusal))
        else:
            self._controller.notify(Notice(msg("The computation ended unexpectedly."), NoticeSeverity.ERROR))
