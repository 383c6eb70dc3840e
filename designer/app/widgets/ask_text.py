"""A prompt for one line of text, such as a name or a label."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLabel, QLineEdit, QWidget

from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import label_for
from designer.base.texts import Message, msg


class TextPrompt(Dialog):
    """Emits the text on confirmation; OK is disabled while it is empty."""

    given = Signal(str)

    def __init__(
        self, context: AppContext, title: Message, label: Message, text: str = "", *, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent, "ask-text", context.text(title))
        self.setMinimumWidth(380)
        self.line = QLineEdit(text)
        self.line.selectAll()
        name = label_for(self.line, QLabel(context.text(label)))
        self.buttons = ButtonBox(self, context, msg("OK"), self._submit)
        self.setLayout(column(name, self.line, self.buttons, margins=16, spacing=10))
        self.line.textChanged.connect(self._check)
        self._check()

    def _check(self) -> None:
        self.buttons.main.setEnabled(bool(self.line.text().strip()))

    def _submit(self) -> None:
        self.accept()
        self.given.emit(self.line.text().strip())
