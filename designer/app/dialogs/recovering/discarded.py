"""Dialog for discarded work that is still kept: restore it or delete it permanently."""

from pathlib import Path

from PySide6.QtCore import QDateTime, Signal
from PySide6.QtWidgets import QWidget

from designer.app.dialogs.recovering.work_list import WorkList
from designer.app.document.autosave import name_of
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.message_box import Answer, QuestionBox
from designer.app.widgets.parts import push_button, styled_label
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.persistence.discarded import DAYS_KEPT, MOST_KEPT_MIB, Discarded, find_discarded
from designer.persistence.journal import discard


class DiscardedDialog(Dialog):
    """Lists discarded work, most recent first."""

    restored = Signal(object)
    """Emitted once for each :class:`Recoverable` to open."""

    def __init__(self, context: AppContext, folder: Path, parent: QWidget | None = None) -> None:
        """``folder`` holds the recovery journals."""
        super().__init__(parent, "discarded-work", context.text(msg("Discarded work")))
        self._context = context
        self._folder = folder
        self.setMinimumWidth(560)
        self.message_label = styled_label(wrap=True)
        self.list = WorkList(context)
        self.list.setAccessibleName(self.windowTitle())
        self.delete = push_button(context, msg("Delete permanently…"), self._ask_delete)
        self.compare = push_button(context, msg("Compare…"), self.list.compare)
        close = push_button(context, msg_in("action", "Close"), self.reject)
        self.restore = push_button(context, msg("Restore"), self._restore_selected, accent=True)
        self.restore.setDefault(True)
        self.lay_out(self.message_label, self.list, acting=[self.delete, self.compare], ending=[close, self.restore])
        self.list.itemDoubleClicked.connect(self._restore_selected)
        self.list.itemSelectionChanged.connect(self._update_buttons)
        self._fill()

    def _fill(self) -> None:
        kept = find_discarded(self._folder)
        self.list.fill([entry.work for entry in kept], [_discard_time(entry) for entry in kept])
        self._update_buttons()
        text = msg(
            "Kept for {days} days. The oldest items are deleted sooner if the total exceeds {size} MiB.",
            days=DAYS_KEPT,
            size=MOST_KEPT_MIB,
        )
        self.message_label.setText(self._context.text(text if kept else msg("There is no discarded work.")))
        for part in (self.list, self.delete, self.compare, self.restore):
            part.setVisible(bool(kept))

    def _update_buttons(self) -> None:
        for button in (self.restore, self.delete, self.compare):
            button.setEnabled(bool(self.list.chosen()))

    def _restore_selected(self) -> None:
        chosen = self.list.chosen()
        self.accept()
        for work in chosen:
            self.restored.emit(work)

    def _ask_delete(self) -> None:
        chosen = self.list.chosen()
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


def _discard_time(entry: Discarded) -> Message:
    when = QDateTime.fromSecsSinceEpoch(entry.at_s).toString("yyyy-MM-dd HH:mm")
    return msg("discarded {when}", when=when)
