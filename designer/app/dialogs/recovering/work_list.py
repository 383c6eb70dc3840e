"""List of recovered or discarded projects, each of which can be compared with its file."""

from collections.abc import Sequence

from PySide6.QtWidgets import QAbstractItemView, QListWidget, QListWidgetItem, QWidget

from designer.app.dialogs.recovering.change_list import ChangeListDialog, differences
from designer.app.document.autosave import name_of
from designer.app.services.context import AppContext
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.model.project import Project
from designer.persistence.files import load
from designer.persistence.journal import Recoverable


class WorkList(QListWidget):
    """A multi-selection list with one row per project."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._works: tuple[Recoverable, ...] = ()
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)

    def fill(self, works: Sequence[Recoverable], notes: Sequence[Message | str]) -> None:
        """Replace the rows; each note is shown beside its project's name."""
        self.clear()
        self._works = tuple(works)
        for work, note in zip(works, notes, strict=True):
            item = QListWidgetItem(f"{name_of(self._context, work)}    {self._context.text(note)}")
            item.setToolTip(str(work.origin or ""))
            self.addItem(item)
        self.setCurrentRow(0)

    def chosen(self) -> tuple[Recoverable, ...]:
        """Return the selected items in list order."""
        return tuple(work for row, work in enumerate(self._works) if self.item(row).isSelected())

    def compare(self) -> None:
        """Compare the current row with its file."""
        row = self.currentRow()
        if not 0 <= row < len(self._works):
            return
        compare_with_file(self._context, self._works[row], self.item(row).text(), self)


def compare_with_file(context: AppContext, work: Recoverable, name: str, parent: QWidget) -> None:
    """Show how the work differs from its file; all of its contents if it was never saved."""
    before = Project()
    head = msg("{name}: never saved to a file. Contents:", name=name)
    if work.origin is not None:
        try:
            before = load(work.origin)
            head = msg("{name}: changes in the recovered work compared with the file:", name=name)
        except DesignerError as error:
            head = msg("{name}: the file cannot be read. {reason}", name=name, reason=error.message)
    ChangeListDialog(context, head, differences(before, work.project), parent).open()
