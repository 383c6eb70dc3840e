"""Opens a dialog so that it does not stay in memory."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog


def open_once(dialog: QDialog) -> None:
    """Open any dialog without blocking, and delete it when it is closed: its parent would keep it otherwise."""
    dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    QDialog.open(dialog)  # the method of the same name in QPrintDialog requires a slot
