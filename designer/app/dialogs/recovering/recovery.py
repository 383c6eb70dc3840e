"""One list of what can be brought back: work left by a crash, discarded work and a file's earlier versions."""

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import QDateTime, Signal
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QWidget

from designer.app.dialogs.recovering.change_list import ChangeListDialog, compare_with_file, differences
from designer.app.document.autosave import name_of
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.message_box import Answer, QuestionBox
from designer.app.widgets.parts import push_button, styled_label
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.model.project import Project
from designer.persistence.discarded import DAYS_KEPT, Discarded
from designer.persistence.files import load
from designer.persistence.journal import Recoverable, discard

KeptWork = Recoverable | Discarded | Path
"""Work that was never saved, discarded work, or a backup of the open project's file."""


class RecoveryDialog(Dialog):
    """The buttons act on the selection, which is at first all unsaved work, or else the first row."""

    restored = Signal(object)
    """Emitted once for each :class:`Recoverable` to open."""
    opened = Signal(object)
    """The :class:`Project` of an earlier version, to be opened beside the current one."""
    discarded = Signal(object)
    """A tuple of the :class:`Recoverable` items to discard."""
    postponed = Signal(object)
    """A tuple of the unsaved work that was neither restored nor discarded when the dialog closed."""

    def __init__(
        self, context: AppContext, find: Callable[[], Sequence[KeptWork]], project: Project, parent: QWidget
    ) -> None:
        """``project`` is what the earlier versions are compared with."""
        super().__init__(parent, "recovery", context.text(msg("Recover work")))
        self._context = context
        self._find = find
        self._project = project
        self._found: Sequence[KeptWork] = ()
        self.setMinimumWidth(600)
        self.heading = styled_label(wrap=True)
        self.list = QListWidget()
        self.list.setSelectionMode(QListWidget.SelectionMode.ExtendedSelection)
        self.list.setAccessibleName(self.windowTitle())
        self.compare = push_button(context, msg("Compare…"), self._compare)
        self.discard = push_button(context, msg("Discard"), self._discard)
        self.delete = push_button(context, msg("Delete permanently…"), self._ask_delete)
        close = push_button(context, msg_in("action", "Close"), self.reject)
        self.restore = push_button(context, msg("Restore"), self._restore, accent=True)
        self.restore.setDefault(True)
        acting = [self.compare, self.discard, self.delete]
        self.lay_out(self.heading, self.list, acting=acting, ending=[close, self.restore])
        self.list.itemDoubleClicked.connect(self._restore)
        self.list.itemSelectionChanged.connect(self._update_buttons)
        self.finished.connect(self._postpone_rest)
        self._fill()

    def _fill(self) -> None:
        self.list.clear()
        self._found = self._find()
        if not self._found and self.isVisible():
            self.reject()
        for entry in self._found:
            item = QListWidgetItem(self._context.text(self._title(entry)), self.list)
            item.setToolTip(str(entry if isinstance(entry, Path) else _work(entry).origin or ""))
        self.list.setCurrentRow(0)
        for row, entry in enumerate(self._found):
            self.list.item(row).setSelected(row == 0 or isinstance(entry, Recoverable))
        kinds = set(map(type, self._found))
        self.discard.setVisible(Recoverable in kinds)
        self.delete.setVisible(Discarded in kinds)
        heading = msg("Restoring changes no file. Discarded work is kept for up to {days} days.", days=DAYS_KEPT)
        if kinds == {Recoverable}:
            heading = msg("The program closed before this work was saved. You can restore it.")
        self.heading.setText(self._context.text(heading))

    def _title(self, entry: KeptWork) -> Message:
        if isinstance(entry, Path):
            return msg("Earlier version of this project, saved {when}", when=_timestamp(entry.stat().st_mtime))
        name = name_of(self._context, _work(entry))
        if isinstance(entry, Discarded):
            return msg("{name}, discarded {when}", name=name, when=_timestamp(entry.at_s))
        return msg("{name}, unsaved work of {when}", name=name, when=_timestamp(entry.written_at))

    def _chosen(self) -> list[KeptWork]:
        return [self._found[row] for row in sorted(index.row() for index in self.list.selectedIndexes())]

    def _update_buttons(self) -> None:
        kinds = set(map(type, self._chosen()))
        self.restore.setEnabled(bool(kinds))
        self.compare.setEnabled(bool(kinds))
        self.discard.setEnabled(kinds == {Recoverable})
        self.delete.setEnabled(kinds == {Discarded})

    def _load(self, backup: Path) -> Project | None:
        try:
            return load(backup)
        except DesignerError as refusal:
            self.heading.setText(self._context.text(refusal.message))
            return None

    def _compare(self) -> None:
        entry, title = self._found[self.list.currentRow()], self.list.currentItem().text()
        if not isinstance(entry, Path):
            compare_with_file(self._context, _work(entry), title, self)
        elif (before := self._load(entry)) is not None:
            head = msg("Changes since this version ({version}):", version=title)
            ChangeListDialog(self._context, head, differences(before, self._project), self).open_once()

    def _restore(self) -> None:
        chosen = [self._load(entry) if isinstance(entry, Path) else _work(entry) for entry in self._chosen()]
        if None not in chosen:
            self.accept()
            for work in chosen:
                (self.opened if isinstance(work, Project) else self.restored).emit(work)

    def _postpone_rest(self, result: int) -> None:
        taken = self._chosen() if result == Dialog.DialogCode.Accepted else []
        if rest := tuple(entry for entry in self._found if isinstance(entry, Recoverable) and entry not in taken):
            self.postponed.emit(rest)

    def _discard(self) -> None:
        self.discarded.emit(tuple(self._chosen()))
        self._fill()

    def _ask_delete(self) -> None:
        chosen = [entry.work for entry in self._chosen() if isinstance(entry, Discarded)]
        box = QuestionBox(self, self._context, "delete-for-good", msg("Delete permanently"))
        text = msg("Permanently delete {name}?", name=name_of(self._context, chosen[0]))
        if len(chosen) > 1:
            text = msg_n("Permanently delete {n} item?", "Permanently delete {n} items?", len(chosen))
        box.set_texts(text, msg("This cannot be undone."))

        def delete() -> None:
            for work in chosen:
                discard(work.journal)
            self._fill()

        box.ask({Answer.Yes: (msg("Delete permanently"), delete)}, given_up=lambda: None)


def _work(entry: Recoverable | Discarded) -> Recoverable:
    return entry.work if isinstance(entry, Discarded) else entry


def _timestamp(seconds: float) -> str:
    return QDateTime.fromSecsSinceEpoch(int(seconds)).toString("yyyy-MM-dd HH:mm")
