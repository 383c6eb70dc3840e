"""The base of the objects that act on a window's document without being widgets."""

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext


class WindowPart(QObject):
    """Belongs to ``window``, over which it opens its dialogs."""

    def __init__(self, controller: DocumentController, context: AppContext, window: QWidget) -> None:
        super().__init__(window)
        self._controller = controller
        self._context = context
        self._window = window
