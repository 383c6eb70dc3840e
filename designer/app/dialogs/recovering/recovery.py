"""Crash recovery dialog shown at start-up: restore unsaved work, discard it, or decide later."""

from PySide6.QtCore import QDateTime, Signal
from PySide6.QtWidgets import QWidget

from designer.app.dialogs.recovering.work_list import WorkList
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import push_button, styled_label
from designer.base.texts import msg
from designer.persistence.journal import Recoverable


class RecoveryDialog(Dialog):
    """Lists recoverable projects, all initially selected; the buttons act on the selection."""

    restored = Signal(object)
    """Emitted once for each :class:`Recoverable` to open."""
    discarded = Signal(object)
    """A tuple of the :class:`Recoverable` items to discard."""
    postponed = Signal(object)
    """A tuple of the items that were neither restored nor discarded when the dialog closed."""

    def __init__(self, context: AppContext, unsaved: tuple[Recoverable, ...], parent: QWidget | None = None) -> None:
        super().__init__(parent, "recovery", context.text(msg("Recovered work")))
        self._found = list(unsaved)
        self.setMinimumWidth(520)
        heading = styled_label(
            context.text(msg("The program closed before this work was saved. You can restore it.")), wrap=True
        )
        self.list = WorkList(context)
        self.list.setAccessibleName(self.windowTitle())
        self.restore = push_button(context, msg("Restore"), self._restore_selected, accent=True)
        self.restore.setDefault(True)
        self.discard = push_button(context, msg("Discard"), self._discard_selected)
        later = push_button(context, msg("Decide later"), self.reject)
        self.compare = push_button(context, msg("Compare…"), self.list.compare)
        self.lay_out(heading, self.list, acting=[self.discard, self.compare], ending=[later, self.restore])
        self.list.itemDoubleClicked.connect(self._restore_selected)
        self.list.itemSelectionChanged.connect(self._update_buttons)
        self.finished.connect(self._postpone_rest)
        self._fill()

    def _postpone_rest(self) -> None:
        if self._found:
            self.postponed.emit(tuple(self._found))

    def _fill(self) -> None:
        self.list.fill(self._found, [_timestamp(work.written_at) for work in self._found])
        self.list.selectAll()

    def _update_buttons(self) -> None:
        for button in (self.restore, self.discard):
            button.setEnabled(bool(self.list.chosen()))

    def _restore_selected(self) -> None:
        chosen = self.list.chosen()
        self._found = [work for work in self._found if work not in chosen]
        self.accept()
        for work in chosen:
            self.restored.emit(work)

    def _discard_selected(self) -> None:
        chosen = self.list.chosen()
        self._found = [work for work in self._found if work not in chosen]
        self._fill()
        if not self._found:
            self.reject()
        self.discarded.emit(chosen)


def _timestamp(seconds: float) -> str:
    return QDateTime.fromSecsSinceEpoch(int(seconds)).toString("yyyy-MM-dd HH:mm")
