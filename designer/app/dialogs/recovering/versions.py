"""Dialog for earlier versions of a saved project: compare them or open one."""

from pathlib import Path

from PySide6.QtCore import QDateTime, Signal
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QWidget

from designer.app.dialogs.recovering.change_list import ChangeListDialog, differences
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import push_button, styled_label
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in
from designer.model.project import Project
from designer.persistence.files import BACKUPS, backup_paths, load


class VersionsDialog(Dialog):
    """Lists the backups kept beside the file, newest first. No file is modified."""

    opened = Signal(object)
    """The :class:`Project` of an earlier version, to be opened alongside the current one."""

    def __init__(self, context: AppContext, project: Project, path: Path | None, parent: QWidget | None = None) -> None:
        """``project`` is what the earlier versions are compared with; ``path`` is its file, if any."""
        super().__init__(parent, "versions", context.text(msg("Earlier versions")))
        self._context = context
        self._project = project
        kept = () if path is None else backup_paths(path)
        self._files = tuple(backup for backup in kept if backup.is_file())
        self.setMinimumWidth(520)
        self.message_label = styled_label(context.text(self._heading()), wrap=True)
        self.list = QListWidget()
        self.list.setAccessibleName(self.windowTitle())
        for file in self._files:
            self.list.addItem(self._item(file))
        self.list.setCurrentRow(0)
        self.list.setVisible(bool(self._files))
        self.compare = push_button(context, msg("Compare…"), self._compare)
        self.open_it = push_button(context, msg("Open as a copy"), self._open, accent=True)
        self.open_it.setDefault(True)
        close = push_button(context, msg_in("action", "Close"), self.reject)
        self.lay_out(self.message_label, self.list, acting=[self.compare], ending=[close, self.open_it])
        for button in (self.compare, self.open_it):
            button.setVisible(bool(self._files))
        self.list.itemDoubleClicked.connect(self._open)

    def _heading(self) -> Message:
        if not self._files:
            return msg("There are no earlier versions yet. Each save keeps the previous version.")
        return msg(
            "The last {n} saved versions are kept next to the file. Opening one does not change the current version.",
            n=BACKUPS,
        )

    def _item(self, file: Path) -> QListWidgetItem:
        saved = QDateTime.fromSecsSinceEpoch(int(file.stat().st_mtime)).toString("yyyy-MM-dd HH:mm")
        item = QListWidgetItem(self._context.text(msg("saved {when}", when=saved)))
        item.setToolTip(str(file))
        return item

    def _load_selected(self) -> Project | None:
        """Load the selected version; if it is unreadable, show the error and return None."""
        row = self.list.currentRow()
        if not 0 <= row < len(self._files):
            return None
        try:
            return load(self._files[row])
        except DesignerError as refusal:
            self.message_label.setText(self._context.text(refusal.message))
            return None

    def _compare(self) -> None:
        before = self._load_selected()
        if before is not None:
            head = msg("Changes since this version ({version}):", version=self.list.currentItem().text())
            ChangeListDialog(self._context, head, differences(before, self._project), self).open()

    def _open(self) -> None:
        project = self._load_selected()
        if project is not None:
            self.accept()
            self.opened.emit(project)
