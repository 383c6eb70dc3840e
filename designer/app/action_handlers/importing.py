"""Action handlers for import: a chosen or dropped inventory becomes a variant or a new project."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.first_ranked import show_first_ranked
from designer.app.document.window_part import WindowPart
from designer.app.files.document_files import DocumentFiles
from designer.app.services.context import AppContext
from designer.app.services.file_dialogs import ask_open_path, ask_save_path
from designer.app.services.notices import Notice, NoticeSeverity, notice_of
from designer.assets.loader import COLLECTOR, PROJECT_SUFFIX, resource_bytes
from designer.base.errors import DesignerError, ProjectUnwritable
from designer.base.texts import msg, msg_n, with_full_stop
from designer.editing.requirements.update import source_text
from designer.model.project import new_project
from designer.persistence.files import load, why_unwritable, write_atomically
lazy from designer.app.dialogs.import_wizard.wizard import ImportWizard


class ImportHandlers(WindowPart):
    """Asks for the file, previews its contents, and imports what the user confirms."""

    def __init__(
        self, controller: DocumentController, context: AppContext, files: DocumentFiles, window: QWidget
    ) -> None:
        super().__init__(controller, context, window)
        self._files = files
        self.find_front: Callable[[], ImportHandlers | None] | None = None
        """Returns the handlers of the active project tab; set by the shell."""

    def bind(self, actions: ActionSet) -> None:
        actions.bind("file.import", self.ask_file)
        actions.bind("file.update", partial(self.ask_file, updates=True))
        actions.bind("file.collector", self.ask_collector)

    def ask_file(self, *, updates: bool = False) -> None:
        text, folder = self._context.text, self._context.preferences.last_folder
        suffixes = "*.xlsx *.csv *.tsv *.txt *.json *.zip *.drawio *.graphml *.vsdx"
        filters = [text(msg("Inventories ({suffixes})", suffixes=suffixes)), text(msg("All files (*)"))]
        self._context.tasks.start_workers(1, "designer.app.dialogs.import_wizard.jobs")  # while the user chooses
        title = msg("Update from inventory") if updates else msg("Import an inventory")
        ask_open_path(self._window, text(title), folder, filters, chosen=partial(self.show_file, updates=updates))

    def ask_collector(self) -> None:
        """Ask where to save the Hyper-V inventory script."""
        title = self._context.text(msg("Save the Hyper-V inventory script"))
        place = Path(self._context.preferences.last_folder) / Path(COLLECTOR).name
        ask_save_path(self._window, title, place, ["PowerShell (*.ps1)"], chosen=self.save_collector)

    def save_collector(self, path: str) -> None:
        place = Path(path)
        try:
            write_atomically(resource_bytes(COLLECTOR), place, keep_backup=True)
        except OSError as error:
            self._controller.notify(notice_of(ProjectUnwritable(*why_unwritable(error, place.name))))
            return
        message = msg("The script was saved as {file}. Run it on a cluster server.", file=place.name)
        self._controller.notify(Notice(message, NoticeSeverity.DONE, msg("Then import the file that it writes.")))

    def open_dropped(self, paths: list[str]) -> None:
        """Open the dropped projects, then offer to import each other file in turn, always in the active window."""
        readable = [path for path in paths if _is_project(Path(path))]
        # Damaged projects go last, so that no other tab hides their error notice.
        damaged = [path for path in paths if path not in readable and Path(path).suffix.lower() == PROJECT_SUFFIX]
        for path in (*readable, *damaged):
            self.in_front().open_project(path)
        others = [path for path in paths if path not in readable and path not in damaged]
        if others:
            self.in_front().show_file(others[0], then=others[1:])

    def in_front(self) -> ImportHandlers:
        """Return the handlers of the active project: opening a file may have switched tabs."""
        return (None if self.find_front is None else self.find_front()) or self

    def open_project(self, path: str) -> None:
        """Open the project in a new tab, or in place of the current one."""
        self._files.open_file(path)

    def show_file(self, path: str, *, then: Sequence[str] = (), updates: bool = False) -> None:
        """Show the import preview for this file, followed by the files in ``then``."""
        project = self._controller.project if self._controller.is_open else None
        dialog = ImportWizard(self._context, Path(path), project, self._window, shown=self._controller.design_id)
        if updates:
            dialog.only_update()
        elif self._controller.sample is not None and self._controller.path is None:
            dialog.start_separate_project()
        dialog.accepted.connect(partial(self._import, dialog))
        if then:
            dialog.accepted.connect(partial(self._import_next, then))
            dialog.rejected.connect(partial(self._offer_rest, then))
        dialog.open_once()

    def show_requirements(self) -> None:
        """A sized cluster rests on assumed growth and targets, so those come first."""
        self._controller.set_mode(Mode.REQUIREMENTS)

    def _import_next(self, paths: Sequence[str]) -> None:
        self.in_front().show_file(paths[0], then=paths[1:])

    def _offer_rest(self, paths: Sequence[str]) -> None:
        """Offer to continue, because Cancel may mean this file or all of them."""
        message = msg_n("{n} more file was dropped.", "{n} more files were dropped.", len(paths))
        following = msg("Import {name}…", name=Path(paths[0]).name)
        self._controller.notify(Notice(message, action_text=following, action=partial(self._import_next, paths)))

    def _import(self, dialog: ImportWizard) -> None:
        command = dialog.command()
        if command is None:
            return
        if dialog.is_separate:
            self._files.new_from(command.apply(new_project(dialog.project_title, self._context.wording)))
            if dialog.sized.isChecked():
                self.in_front().show_requirements()
            return
        before = self._controller.project
        if not self._controller.run(command):
            return
        project, known = self._controller.project, {design.id for design in before.designs}
        if not (added := [design for design in project.designs if design.id not in known]):
            if project == before or (source := source_text(project)) is None:
                self._controller.notify(Notice(msg("The VMs are up to date."), NoticeSeverity.DONE))
            else:
                self._controller.confirm_edit(Notice(with_full_stop(source), NoticeSeverity.DONE))
            return
        self._controller.show_design(added[0].id)
        show_first_ranked(self._controller, self._context.tasks, added)
        if dialog.sized.isChecked():
            self.show_requirements()
        message = msg("“{label}” was added as a variant.", label=added[0].label)
        if len(added) > 1:
            message = msg_n("{n} variant was added.", "{n} variants were added.", len(added))
        self._controller.confirm_edit(Notice(message, NoticeSeverity.DONE))


def _is_project(path: Path) -> bool:
    """Whether the file loads as a project, regardless of its extension."""
    try:
        load(path)
    except DesignerError:
        return False
    return True
