"""Filling combo boxes, and one that elides its text and ignores the mouse wheel."""

from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QPaintEvent, QWheelEvent
from PySide6.QtWidgets import QComboBox, QSizePolicy, QStyle, QStyleOptionComboBox, QStylePainter, QWidget

from designer.app.services.context import AppContext
from designer.base.texts import Message

_GAP = 6
"""Pixels between the icon and the text."""


class ChoiceBox(QComboBox):
    """Takes the available width, whatever the length of its items."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.setMinimumWidth(60)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Let the wheel scroll the panel instead of changing the value."""
        event.ignore()

    def paintEvent(self, event: QPaintEvent) -> None:
        option = QStyleOptionComboBox()
        self.initStyleOption(option)
        shown = self.currentText() or self.placeholderText()
        icon = self.itemIcon(self.currentIndex())
        field = QStyle.SubControl.SC_ComboBoxEditField
        area = self.style().subControlRect(QStyle.ComplexControl.CC_ComboBox, option, field, self)
        painter = QStylePainter(self)
        painter.drawComplexControl(QStyle.ComplexControl.CC_ComboBox, option)
        if not icon.isNull():
            size = self.iconSize()
            icon.paint(painter, area.left() + 2, area.center().y() - size.height() // 2, size.width(), size.height())
            area.setLeft(area.left() + size.width() + _GAP)
        text = self.fontMetrics().elidedText(shown, Qt.TextElideMode.ElideRight, area.width() - 4)
        painter.setPen(self.palette().color(self.foregroundRole()))
        painter.drawText(area.adjusted(2, 0, -2, 0), int(Qt.AlignmentFlag.AlignVCenter), text)
        painter.end()


def set_choices(box: QComboBox, context: AppContext, texts: Mapping[Any, Message | str], chosen: object = None) -> None:
    """Replace the entries, whose keys become their item data, and select ``chosen`` if it is among them."""
    box.clear()
    for key, text in texts.items():
        box.addItem(context.text(text), key)
    if chosen is not None:
        choose(box, chosen)


def choose(box: QComboBox, key: object) -> None:
    """Select the entry with this key, if there is one."""
    if (at := box.findData(key)) >= 0:
        box.setCurrentIndex(at)
