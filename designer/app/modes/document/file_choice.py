"""File dialogs of the Document mode, and a field that shows a chosen file."""

from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFileDialog, QPushButton, QSizePolicy, QWidget

from designer.app.layouts import grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import icon_button
from designer.base.texts import Message, msg


def ask_file(parent: QWidget, context: AppContext, title: Message, kinds: Message, *, save_as: str = "") -> Path | None:
    """Ask for a file to open, or to save under a suggested name; return None if cancelled."""
    preferences = context.preferences
    folder = Path(preferences.last_folder) if preferences.last_folder else Path.home()
    dialog = QFileDialog(parent, context.text(title), str(folder / save_as), context.text(kinds))
    if save_as:
        dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
        dialog.setDefaultSuffix(Path(save_as).suffix[1:])  # set in the dialog, so that Qt confirms overwriting
    else:
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
    chosen = dialog.selectedFiles() if dialog.exec() else []
    dialog.deleteLater()
    if not chosen:
        return None
    path = Path(chosen[0])
    preferences.last_folder = str(path.parent)
    return path


class FileChoice(QWidget):
    """A button that asks for a file, and one that clears it. The owner accepts a choice with :meth:`show_name`."""

    chosen = Signal(object)
    """Carries the path, or None when cleared."""

    def __init__(self, context: AppContext, title: Message, kinds: Message) -> None:
        super().__init__()
        self._context, self._title, self._kinds = context, title, kinds
        self.choose = QPushButton(autoDefault=False)
        self.choose.setAccessibleName(context.text(title))
        self.choose.setToolTip(context.text(title))
        self.choose.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.choose.clicked.connect(self._ask)
        self.clear = icon_button(context, "x", msg("Remove"), self._clear)
        self.setFocusProxy(self.choose)
        self.setLayout(row(grows(self.choose), self.clear, spacing=2))
        self.show_name("")

    def show_name(self, name: str) -> None:
        self.choose.setText(name.replace("&", "&&") or self._context.text(msg("Choose…")))
        self.clear.setVisible(bool(name))

    def _ask(self) -> None:
        path = ask_file(self, self._context, self._title, self._kinds)
        if path is not None:
            self.chosen.emit(path)

    def _clear(self) -> None:
        self.chosen.emit(None)
