"""A dialog that shows a read-only list of messages under a heading."""

from collections.abc import Sequence

from PySide6.QtWidgets import QListWidget, QWidget

from designer.app.layouts import column, grows
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import styled_label
from designer.base.texts import Message

_WIDTH, _HEIGHT = 560, 400


class ReadingListDialog(Dialog):
    def __init__(
        self, context: AppContext, parent: QWidget | None, *, title: Message, head: Message, lines: Sequence[Message]
    ) -> None:
        super().__init__(parent, title=context.text(title), size=(_WIDTH, _HEIGHT))
        heading = styled_label(context.text(head), wrap=True)
        self.list = QListWidget()
        self.list.setAccessibleName(heading.text())
        self.list.setWordWrap(True)
        self.list.addItems([context.text(line) for line in lines])
        self.buttons = ButtonBox(self, context)
        self.setLayout(column(heading, grows(self.list), self.buttons, margins=16, spacing=10))
