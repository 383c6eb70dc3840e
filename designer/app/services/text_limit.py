"""Limit a text area to the model's maximum length; a longer text would be rejected and lost."""

from PySide6.QtCore import QObject
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QPlainTextEdit, QToolTip

from designer.app.services.context import AppContext
from designer.base.field_types import field_type
from designer.base.frozen import Frozen
from designer.base.texts import msg


class TextLimit(QObject):
    """Truncates input beyond the maximum length of ``field`` of ``kind`` and shows a tooltip. Owned by the area."""

    def __init__(self, area: QPlainTextEdit, context: AppContext, kind: type[Frozen], field: str) -> None:
        super().__init__(area)
        self._max_length: int = field_type(kind, field).max_length
        self._warning = context.text(
            msg("The text was truncated. Maximum number of characters: {n}.", n=self._max_length)
        )
        area.textChanged.connect(self._truncate)

    def _truncate(self) -> None:
        area = self.parent()
        assert isinstance(area, QPlainTextEdit)
        excess = len(area.toPlainText()) - self._max_length
        if excess > 0:
            cursor = area.textCursor()
            cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter, QTextCursor.MoveMode.KeepAnchor, excess)
            cursor.joinPreviousEditBlock()
            cursor.removeSelectedText()
            cursor.endEditBlock()
            QToolTip.showText(area.mapToGlobal(area.rect().bottomLeft()), self._warning, area)
