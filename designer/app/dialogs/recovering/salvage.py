"""Dialog for a damaged file: what was recovered, what was lost, and the available backups."""

from pathlib import Path

from PySide6.QtCore import QDateTime, Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QLabel, QListWidget, QListWidgetItem, QWidget

from designer.app.layouts import STRETCH, column, extend, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import push_button, section_head, styled_label
from designer.base.texts import Message, msg, msg_n
from designer.persistence.salvage import Salvaged

_PATH = Qt.ItemDataRole.UserRole


class SalvageDialog(Dialog):
    """Asks whether to open the recovered data. The damaged file is never modified."""

    backup_chosen = Signal(str)
    """Path of the backup to open instead."""

    def __init__(
        self,
        context: AppContext,
        path: Path,
        saved: Salvaged | None,
        *,
        backups: tuple[Path, ...],
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent, "salvage", context.text(msg("Damaged file")), size=(620, 460))
        self._context = context
        layout = column(self._summary_label(path, saved), margins=16, spacing=10)
        self.setLayout(layout)
        self.dropped = QListWidget()
        self.dropped.setWordWrap(True)
        self.dropped.setAccessibleName(context.text(msg("Not recovered")))
        if saved is not None:
            self.dropped.addItems([context.text(message) for message in saved.dropped])
            extend(layout, section_head(context, msg("Not recovered")), grows(self.dropped, 2))
        self.backups = QListWidget()
        self.backups.setAccessibleName(context.text(msg("Backups")))
        if backups:
            for backup in backups:
                self.backups.addItem(self._backup_item(backup))
            self.backups.setCurrentRow(0)
            self.backups.itemDoubleClicked.connect(self._open_backup)
            extend(layout, section_head(context, msg("Backups")), grows(self.backups))
        layout.addLayout(self._buttons(has_backups=bool(backups), has_project=saved is not None))

    def _summary_label(self, path: Path, saved: Salvaged | None) -> QLabel:
        text: Message
        if saved is None:
            text = msg("{name} is damaged and nothing can be recovered from it.", name=path.name)
        else:
            variants = msg_n("{n} variant", "{n} variants", len(saved.project.designs))
            text = msg(
                "{name} is damaged; {variants} can be recovered. The result opens as an unsaved project, so {name} is "
                "not changed.",
                name=path.name,
                variants=variants,
            )
        return styled_label(self._context.text(text), wrap=True)

    def _backup_item(self, backup: Path) -> QListWidgetItem:
        when = QDateTime.fromSecsSinceEpoch(int(backup.stat().st_mtime)).toString("yyyy-MM-dd HH:mm:ss")
        item = QListWidgetItem(f"{when}    {backup.name}")
        item.setData(_PATH, str(backup))
        return item

    def _buttons(self, *, has_backups: bool, has_project: bool) -> QHBoxLayout:
        self.accept_rest = push_button(self._context, msg("Open recovered data"), self.accept, accent=True)
        self.accept_rest.setEnabled(has_project)
        self.accept_rest.setDefault(has_project)
        self.take_backup = push_button(self._context, msg("Open backup"), self._open_backup)
        self.take_backup.setVisible(has_backups)
        cancel = push_button(self._context, msg("Cancel"), self.reject)
        return row(self.take_backup, STRETCH, cancel, self.accept_rest)

    def _open_backup(self) -> None:
        item = self.backups.currentItem()
        if item is not None:
            self.reject()
            self.backup_chosen.emit(str(item.data(_PATH)))
