"""Load a document from a file, sample, blueprint or recovery journal, and offer to salvage a damaged file."""

from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from functools import partial
from pathlib import Path

from msgspec import Struct
from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.file_names import plain_stem
from designer.app.document.first_ranked import show_first_ranked
from designer.app.document.open_sample import OpenSample, as_example
from designer.app.document.window_part import WindowPart
from designer.app.files.external_changes import ExternalChanges
from designer.app.files.project_saver import ProjectSaver, add_to_recent
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.assets.samples import sample
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.editing.commands.templates import LoadTemplate
from designer.editing.commands.variants import AddEmptyDesign
from designer.model.design_platform import USUAL_PLATFORM
from designer.model.project import Project
from designer.persistence.codec import decode
from designer.persistence.file_state import FileState, digest_of, real_path
from designer.persistence.files import DAMAGED, backup_paths, load, read_project
from designer.persistence.journal import Recoverable
lazy from designer.app.dialogs.recovering.salvage import SalvageDialog
lazy from designer.editing.revision.following import sized_from_price_list
lazy from designer.persistence.salvage import Salvaged, salvage
lazy from designer.report.templates.loading import load_clean_template


class Wanted(Enum):
    """The source of a document to load."""

    BLANK = "blank"
    SAMPLE = "sample"
    NEW = "new"
    MADE = "made"
    RECOVERED = "recovered"
    PATH = "path"


class LoadRequest(Struct, frozen=True):
    """A document to load; ``name`` is a sample's name or a file's path."""

    what: Wanted
    name: str = ""
    project: Project | None = None
    found: Recoverable | None = None


class ProjectLoader(WindowPart):
    """Replaces the controller's document without prompting about unsaved changes; failures become notices."""

    recovered = Signal(object)
    """Carries the :class:`Recoverable` that has become the document."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        window: QWidget,
        *,
        saver: ProjectSaver,
        external: ExternalChanges,
        open_salvaged: Callable[[Project], None],
    ) -> None:
        super().__init__(controller, context, window)
        self._saver = saver
        self._external = external
        self._open_salvaged = open_salvaged

    def load(self, request: LoadRequest) -> None:
        match request.what:
            case Wanted.BLANK:
                self._start(AddEmptyDesign(platform=USUAL_PLATFORM).apply(Project()), is_clean=True)
            case Wanted.NEW if request.project is not None:
                self._start(request.project)
            case Wanted.MADE if request.project is not None:
                # No path, so that Save cannot overwrite the damaged file or backup it came from.
                self._controller.adopt(request.project, None, is_clean=False)
            case Wanted.RECOVERED if request.found is not None:
                self._load_recovered(request.found)
            case Wanted.SAMPLE:
                self._load_sample(request.name)
            case _:
                self.load_file(Path(request.name))

    def load_file(self, path: Path) -> bool:
        """Load the file and return whether that succeeded."""
        try:
            project, state = read_project(path)
        except DesignerError as refusal:
            self._report_failure(path, refusal)
            return False
        self._saver.back_up_on_next_autosave()  # the file may now hold someone else's work
        self._external.remember(state)
        self._controller.adopt(project, path, sample=as_example(project))
        add_to_recent(self._context.preferences, path)
        return True

    def report_unreadable(self, path: Path) -> None:
        """Show in this window why the file could not be opened in a new tab."""
        try:
            load(path)
        except DesignerError as refusal:
            self._report_failure(path, refusal)

    def _start(self, project: Project, *, is_clean: bool = False) -> None:
        """Open a new project, with the remembered template if it can be read."""
        notice = None
        if path := self._context.preferences.start_template:
            try:
                template = LoadTemplate(load_clean_template(path))
                project = sized_from_price_list(template.apply(project))
                text = msg("The project starts from the template {name}.", name=Path(path).name)
                warning = template.warning(project)
                notice = Notice(text, NoticeSeverity.WARNING if warning else NoticeSeverity.DONE, warning)
            except DesignerError as refusal:
                notice = Notice(
                    msg("The project starts without your template."), NoticeSeverity.WARNING, refusal.message
                )
        self._controller.adopt(project, None, is_clean=is_clean)
        show_first_ranked(self._controller, self._context.tasks, project.designs)
        if notice is not None:
            self._controller.notify(notice)

    def _load_sample(self, name: str) -> None:
        try:
            about = sample(name)
            project = decode(about.content, name)
        except DesignerError as refusal:
            self._controller.notify(notice_of(refusal))
            return
        self._controller.adopt(project, None, sample=OpenSample(about, project))
        self._controller.set_mode(Mode.DESIGN if about.lesson is None else Mode.SIMULATE)

    def _load_recovered(self, work: Recoverable) -> None:
        """Attach the work to its file, unless saving would overwrite later changes to that file."""
        overtaken = work.origin if work.is_overtaken else None
        path = None if overtaken else work.origin
        if path is not None:
            self._external.remember(FileState(real_path(path), work.base or digest_of(path)))
        self._controller.adopt(work.project, path, is_clean=False)
        if self._external.is_missing():
            self._external.report_missing()
        self.recovered.emit(work)
        if overtaken is not None:
            message = msg(
                "{name} has changed since this work began, so the work was restored as an unsaved project.",
                name=overtaken.name,
            )
            self._controller.notify(
                Notice(message, NoticeSeverity.WARNING, None, msg("Save as…"), self._saver.ask_save)
            )

    def _report_failure(self, path: Path, refusal: DesignerError) -> None:
        notice = notice_of(refusal)
        if refusal.code in DAMAGED:
            text, action = msg("Recover contents…"), partial(self._offer_salvage, path)
            notice = Notice(notice.message, notice.severity, notice.hint, text, action)
        self._controller.notify(notice)

    def _offer_salvage(self, path: Path) -> None:
        """Show what can be recovered from a damaged file, and its backups."""
        salvaged: Salvaged | None = None
        with suppress(DesignerError, OSError):
            salvaged = salvage(path.read_bytes(), path.name)
        backups = tuple(backup for backup in backup_paths(path) if backup.is_file())
        dialog = SalvageDialog(self._context, path, salvaged, backups=backups, parent=self._window)
        if salvaged is not None:
            named = salvaged.project.evolve(title=salvaged.project.title or plain_stem(path.stem))
            dialog.accepted.connect(partial(self._open_salvaged, named))
        dialog.backup_chosen.connect(self._open_backup)
        dialog.open_once()

    def _open_backup(self, path: str) -> None:
        try:
            project = load(path)
        except DesignerError as refusal:
            self._controller.notify(notice_of(refusal))
            return
        self._open_salvaged(project)
