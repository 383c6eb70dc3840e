"""Import: an inventory that is chosen or dropped becomes a variant of the project, or a project of its own."""

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QFileDialog, QWidget

from designer.app.actions import ActionSet
from designer.app.context import AppContext
from designer.app.document_controller import DocumentController
from designer.app.document_files import DocumentFiles
from designer.app.notices import Notice, Severity, notice_of
from designer.assets.loader import COLLECTOR, PROJECT_SUFFIX, resource_bytes
from designer.base.errors import DesignerError, ProjectUnwritable
from designer.base.texts import msg
from designer.model.project import Project
from designer.persistence.files import load, why_unwritable, write_atomically

if TYPE_CHECKING:
    from designer.app.dialogs.import_dialog import ImportDialog


class ImportVerbs(QObject):
    """Asks for the file, shows what is in it, and takes over what a person agrees to."""

    def __init__(
        self, controller: DocumentController, context: AppContext, files: DocumentFiles, window: QWidget
    ) -> None:
        super().__init__(window)
        self._controller = controller
        self._context = context
        self._files = files
        self._window = window

    def bind(self, actions: ActionSet) -> None:
        """Give the actions their meaning."""
        actions.bind("file.import", self.ask_file)
        actions.bind("file.collector", self.ask_collector)

    def ask_file(self) -> None:
        """Choose an inventory."""
        text, folder = self._context.text, self._context.preferences.last_folder
        dialog = QFileDialog(self._window, text(msg("Import an inventory")), folder)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        suffixes = "*.xlsx *.csv *.json *.zip *.drawio *.graphml *.vsdx"
        dialog.setNameFilters([text(msg("Inventories ({suffixes})", suffixes=suffixes)), text(msg("All files (*)"))])
        dialog.fileSelected.connect(self.show_file)
        dialog.open()

    def ask_collector(self) -> None:
        """Choose where to put the script whose answer can be imported."""
        title = self._context.text(msg("Save the script that collects from Hyper-V"))
        place = Path(self._context.preferences.last_folder) / Path(COLLECTOR).name
        dialog = QFileDialog(self._window, title, str(place))
        dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
        dialog.setNameFilters(["PowerShell (*.ps1)"])
        dialog.setDefaultSuffix("ps1")
        dialog.fileSelected.connect(self.save_collector)
        dialog.open()

    def save_collector(self, path: str) -> None:
        """Put the script there."""
        place = Path(path)
        try:
            write_atomically(resource_bytes(COLLECTOR), place)
        except OSError as error:
            self._controller.notify(notice_of(ProjectUnwritable(*why_unwritable(error, place.name))))
            return
        message = msg("The script is now in {file}. Run it on a node of the cluster.", file=place.name)
        self._controller.notify(Notice(message, Severity.DONE, msg("Then import the file that it writes.")))

    def take_dropped(self, paths: list[str]) -> None:
        """Open projects, and import the first of the other files: each is a question of its own."""
        others = [path for path in paths if not _is_project(Path(path))]
        for path in paths:
            if path not in others:
                self._files.open_file(path)
        if others:
            self.show_file(others[0])

    def show_file(self, path: str) -> None:
        """Show what would come of this file."""
        from designer.app.dialogs.import_dialog import ImportDialog  # noqa: PLC0415 - only when asked for

        project = self._controller.project if self._controller.is_open else None
        dialog = ImportDialog(self._context, Path(path), project, self._window)
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.accepted.connect(partial(self._take, dialog))
        dialog.open()

    def _take(self, dialog: "ImportDialog") -> None:
        command = dialog.command()
        if command is None:
            return
        if dialog.as_project.isChecked():
            self._files.open_made(command.apply(Project(title=dialog.title[:200])))
            return
        command = replace(command, instead_of=self._controller.design_id)
        new_id = command.new_id(self._controller.project)
        if self._controller.run(command):
            self._controller.show_design(new_id)
            label = self._controller.project.design(new_id).label
            self._controller.notify(Notice(msg("“{label}” is a variant now.", label=label), Severity.DONE))


def _is_project(path: Path) -> bool:
    """By its ending, so that a damaged one is offered for salvage; else by what is in it."""
    if path.suffix.lower() != PROJECT_SUFFIX:
        try:
            load(path)
        except DesignerError:
            return False
    return True
