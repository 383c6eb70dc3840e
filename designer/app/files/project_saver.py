"""Save, Save as, and autosave to the project's own file."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.dialogs.recovering.file_questions import FileQuestions
from designer.app.document.document_controller import DocumentController
from designer.app.document.file_names import display_name, plain_stem
from designer.app.document.window_part import WindowPart
from designer.app.files.external_changes import ExternalChanges
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.app.services.preferences import Preferences
from designer.assets.loader import PROJECT_SUFFIX
from designer.base.errors import ProjectUnwritable
from designer.base.lazy import cached_property
from designer.base.texts import msg
from designer.persistence.file_state import FileState, ProjectChanged, digest_of, real_path
from designer.persistence.files import write_project


class ProjectSaver(WindowPart):
    """Writes the document, prompting for a file name or before overwriting an external change."""

    saving = Signal()
    """The file is about to be written. That may be slow, so the recovery copy should be updated first."""
    cancelled = Signal()
    """The user cancelled saving, or it failed."""

    def __init__(
        self, controller: DocumentController, context: AppContext, window: QWidget, external: ExternalChanges
    ) -> None:
        super().__init__(controller, context, window)
        self._external = external
        self.is_in_a_tab: Callable[[Path], bool] = lambda _: False
        """Whether any tab has this file open; set by the shell."""
        self._after_save: Callable[[], None] | None = None
        self._backed_up: Path | None = None
        self._autosave_failure_reported = False
        external.missing_reported.connect(self._confirm_next_save)

    @cached_property
    def questions(self) -> FileQuestions:
        """The file dialogs and prompts, imported lazily to keep startup fast."""
        return FileQuestions(self._context, self._window)

    def save(self) -> None:
        """Write the document's file, or ask for one if it has none."""
        self._controller.open_field.take()
        path = self._controller.path
        if path is None:
            self.ask_save()
        else:
            self._external.poll()
            self.save_to(path)

    def save_before(self, proceed: Callable[[], None]) -> None:
        """Save, then call ``proceed``; emits ``cancelled`` instead if nothing was saved."""
        self._after_save = proceed
        self.save()

    def ask_save(self) -> None:
        """Save as: choose a file, which becomes the document's file."""
        self._controller.open_field.take()
        self.questions.ask_save_path(
            msg("Save project as"), self._suggested_path(), self._save_as, given_up=self._cancel
        )

    def save_to(self, path: Path) -> None:
        """Write to ``path`` and make it the document's file. Ask first if another program has changed that file."""
        self._save_and_continue(path, self._external.known_state())

    def autosave(self) -> None:
        """Write the document's file if the preferences ask for it, but never over an external change.

        Only the first autosave makes a backup; otherwise a few minutes of editing would evict every older one.
        """
        path = self._controller.path
        if path is None or not self._context.preferences.writes_through or self._external.poll():
            return
        project, based_on = self._controller.project, self._external.known_state()
        try:
            state = write_project(project, path, based_on=based_on, keep_backup=path != self._backed_up)
        except ProjectUnwritable as refusal:
            if not self._autosave_failure_reported:
                self._controller.notify(notice_of(refusal))  # once; the recovery copy has the changes meanwhile
            self._autosave_failure_reported = True
            return
        self._backed_up, self._autosave_failure_reported = path, False
        self._mark_saved(path, state)

    def back_up_on_next_autosave(self) -> None:
        self._backed_up = None

    def _suggested_path(self) -> Path:
        path = self._controller.path
        if path is not None:
            return path
        design = self._controller.design
        name = self._controller.project.title or (design.label if design is not None else "")
        return Path(self._context.preferences.last_folder) / f"{plain_stem(name)}{PROJECT_SUFFIX}"

    def _save_as(self, path: str) -> None:
        if self._refuse_other_tab(Path(path), self.ask_save):
            self._cancel()
        else:
            self.save_to(Path(path))

    def _save_and_continue(self, path: Path, based_on: FileState | None) -> None:
        self.saving.emit()
        try:
            state = write_project(self._controller.project, path, based_on=based_on)
        except ProjectChanged:
            self._ask_overwrite(path)
            return
        except ProjectUnwritable as refusal:
            # Most hints advise saving elsewhere, so offer that.
            text = msg("Save as…")
            self._controller.notify(Notice(refusal.message, NoticeSeverity.ERROR, refusal.hint, text, self.ask_save))
            self._confirm_next_save()
            self._cancel()
            return
        self._mark_saved(path, state)
        if self._context.settings.must_confirm_save:
            self._controller.notify(Notice(msg("{name} has been saved.", name=path.name), NoticeSeverity.DONE))
            self._context.settings.must_confirm_save = False
        add_to_recent(self._context.preferences, path)
        proceed, self._after_save = self._after_save, None
        if proceed is not None:
            proceed()

    def _ask_overwrite(self, path: Path) -> None:
        """The answer covers the file as it is now, so a change while the question is open is asked about again."""
        present = FileState(real_path(path), digest_of(path))
        self.questions.ask_overwrite(
            display_name(self._controller, self._context),
            over=partial(self._save_and_continue, path, present),
            elsewhere=self.ask_save,
            given_up=self._cancel,
        )

    def _cancel(self) -> None:
        self._after_save = None
        self.cancelled.emit()

    def _refuse_other_tab(self, path: Path, ask_again: Callable[[], None]) -> bool:
        """Show an error and return True if another tab has the file open: the two would overwrite each other."""
        own = self._controller.path
        is_own_file = own is not None and real_path(own) == real_path(path)
        if is_own_file or not self.is_in_a_tab(path):
            return False
        message = msg("{name} is open in another tab, so nothing was saved.", name=path.name)
        hint = msg("Close that tab, or choose another name.")
        self._controller.notify(Notice(message, NoticeSeverity.ERROR, hint, msg("Save as…"), ask_again))
        self._confirm_next_save()
        return True

    def _confirm_next_save(self) -> None:
        """Have the next successful save show a notice, which replaces the error on display."""
        self._context.settings.must_confirm_save = True

    def _mark_saved(self, path: Path, state: FileState) -> None:
        self._external.remember(state)  # first: listeners to the save check whether file warnings still apply
        self._controller.saved_as(path)


def add_to_recent(preferences: Preferences, path: Path) -> None:
    """List the file among the recent projects, and start file dialogs in its folder."""
    absolute = path.absolute()
    preferences.remember(absolute)
    preferences.last_folder = str(absolute.parent)
