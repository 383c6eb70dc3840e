"""The list of a scenario's lines, each with an icon and its short result."""

from collections.abc import Iterator, Sequence
from html import escape

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QFont, QFontMetrics, QKeyEvent, QMouseEvent, QPainter
from PySide6.QtWidgets import (
    QListWidget,
    QListWidgetItem,
    QSizePolicy,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.simulate.scenarios.line_rows import LineRow
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON, RADIUS, named
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role

_MARGIN = 6
_TEXT_LEFT = ICON + 2 * _MARGIN + 2
_BUTTON = 20
_TEXT_WIDTH = 196
"""The width of a line's text. It leaves room for two buttons, one above the other, and for the scroll bar."""
_MOVING_KEYS = frozenset(
    {Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_Home, Qt.Key.Key_End, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown}
)
_MENU_KEYS = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_F2})
_DELETING_KEYS = frozenset({Qt.Key.Key_Delete, Qt.Key.Key_Backspace})


class LineList(QListWidget):
    """The list widget of a scenario's lines, each with a button to delete it and one for its menu.

    The selected line is the one at the playhead. Each signal carries the number of a line, from 0.
    """

    chosen = Signal(int)
    deletion_asked = Signal(int)
    menu_asked = Signal(int, QPoint)

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.rows: tuple[LineRow, ...] = ()
        named(self, "scenarioLines", context.text(msg("Actions of the scenario")))
        self.setAccessibleDescription(context.text(msg("Enter changes a line, and Delete removes it.")))
        self.setStyleSheet("QListView { border: 0; outline: 0; }")
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollMode(QListWidget.ScrollMode.ScrollPerPixel)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.setMouseTracking(True)
        self._painter = _LinePainter(context, self)
        self.setItemDelegate(self._painter)

    def show_rows(self, rows: Sequence[LineRow]) -> None:
        """Show these lines. The items before the first changed one are kept."""
        kept = 0
        while kept < min(len(rows), len(self.rows)) and rows[kept] == self.rows[kept]:
            kept += 1
        while self.count() > kept:
            self.takeItem(self.count() - 1)
        self.rows = tuple(rows)
        for line in rows[kept:]:
            self.addItem(self._item(line))
        self.updateGeometry()

    def mark(self, number: int) -> None:
        """Mark a line and scroll to it; -1 marks none."""
        if number < 0:
            self.clearSelection()
        elif not self.item(number).isSelected():
            self.setCurrentRow(number)

    @property
    def marked(self) -> int:
        return self.currentRow() if self.selectedItems() else -1

    def sizeHint(self) -> QSize:
        """Ask for the height of all lines, so that the buttons below the list follow the last one."""
        return QSize(0, sum(self.item(number).sizeHint().height() for number in range(self.count())))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, 0)

    def delete_button(self, number: int) -> QRect:
        return _buttons(self.visualItemRect(self.item(number)))["x"]

    def menu_button(self, number: int) -> QRect:
        return _buttons(self.visualItemRect(self.item(number)))["dots"]

    def mousePressEvent(self, event: QMouseEvent) -> None:
        at = event.position().toPoint()
        number = self.indexAt(at).row()
        if number < 0 or event.button() is not Qt.MouseButton.LeftButton:
            return
        if self.delete_button(number).contains(at):
            self.deletion_asked.emit(number)
        elif self.menu_button(number).contains(at):
            self._ask_menu(number)
        else:
            self.chosen.emit(number)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Ignore drags, which would change the selection: only the playhead does that."""
        if event.buttons() == Qt.MouseButton.NoButton:
            super().mouseMoveEvent(event)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        at = event.position().toPoint()
        number = self.indexAt(at).row()
        if number >= 0 and not self.delete_button(number).contains(at):
            self._ask_menu(number)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        is_by_mouse = event.reason() is QContextMenuEvent.Reason.Mouse
        number = self.indexAt(event.pos()).row() if is_by_mouse else self.currentRow()
        if number >= 0:
            self._ask_menu(number)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        number = max(self.currentRow(), 0)
        if not self.rows:
            event.ignore()
        elif event.key() in _DELETING_KEYS:
            self.deletion_asked.emit(number)
        elif event.key() in _MENU_KEYS:
            self._ask_menu(number)
        elif event.key() == Qt.Key.Key_Down and self.marked < 0:
            self.chosen.emit(0)
        elif event.key() in _MOVING_KEYS:
            super().keyPressEvent(event)
            self.chosen.emit(max(self.currentRow(), 0))
        else:
            event.ignore()

    def event(self, event: QEvent) -> bool:
        """Keep the keys that delete or change a line from the window's shortcuts, which act on the selected element."""
        is_override = event.type() is QEvent.Type.ShortcutOverride
        if is_override and isinstance(event, QKeyEvent) and event.key() in _DELETING_KEYS | _MENU_KEYS:
            event.accept()
            return True
        return super().event(event)

    def _ask_menu(self, number: int) -> None:
        self.menu_asked.emit(number, self.viewport().mapToGlobal(self.menu_button(number).bottomLeft()))

    def _item(self, line: LineRow) -> QListWidgetItem:
        texts = list(self._painter.texts(line))
        item = QListWidgetItem("\n".join(text for text, _, _ in texts))
        height = sum(_height(text, font) for text, font, _ in texts) + 2 * _MARGIN
        item.setSizeHint(QSize(0, max(height, 2 * _BUTTON + 2)))
        if line.result is not None:
            item.setToolTip(f"<p>{escape(self._context.text(line.result))}</p>")
        return item


class _LinePainter(QStyledItemDelegate):
    def __init__(self, context: AppContext, lines: LineList) -> None:
        super().__init__(lines)
        self._context, self._lines = context, lines

    def texts(self, line: LineRow) -> Iterator[tuple[str, QFont, Role]]:
        yield self._context.text(line.title), interface_font(9.75, Face.SEMIBOLD), Role.TEXT
        if line.start is not None:
            yield self._context.text(line.start), interface_font(9.0), Role.PRIMARY
        if line.brief is not None:
            yield self._context.text(line.brief), interface_font(9.0), Role.DIM

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        line, area = self._lines.rows[index.row()], option.rect
        painter.save()
        self._paint_ground(painter, option)
        icon = QRect(area.left() + _MARGIN, area.top() + _MARGIN, ICON, ICON)
        self._context.icon(line.icon, line.role).paint(painter, icon)
        if index.row() < len(self._lines.rows) - 1:
            thread = QRect(icon.center().x(), icon.bottom() + 4, 2, area.bottom() - icon.bottom() - 3)
            painter.fillRect(thread, self._context.colour(Role.LINE))
        top = area.top() + _MARGIN
        for text, font, role in self.texts(line):
            height = _height(text, font)
            painter.setFont(font)
            painter.setPen(self._context.colour(role))
            painter.drawText(QRect(area.left() + _TEXT_LEFT, top, _TEXT_WIDTH, height), Qt.TextFlag.TextWordWrap, text)
            top += height
        if option.state & (QStyle.StateFlag.State_Selected | QStyle.StateFlag.State_MouseOver):
            for name, button in _buttons(area).items():
                self._context.icon(name, Role.DIM).paint(painter, button.adjusted(3, 3, -3, -3))
        painter.restore()

    def _paint_ground(self, painter: QPainter, option: QStyleOptionViewItem) -> None:
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        if option.state & QStyle.StateFlag.State_HasFocus:
            painter.setPen(self._context.colour(Role.PRIMARY))
        if option.state & QStyle.StateFlag.State_Selected:
            painter.setBrush(self._context.colour(Role.PRIMARY_TINT))
        painter.drawRoundedRect(option.rect.toRectF().adjusted(0.5, 0.5, -0.5, -0.5), RADIUS, RADIUS)


def _height(text: str, font: QFont) -> int:
    return QFontMetrics(font).boundingRect(QRect(0, 0, _TEXT_WIDTH, 0), Qt.TextFlag.TextWordWrap, text).height()


def _buttons(area: QRect) -> dict[str, QRect]:
    """Return the places of a line's buttons, by their icons."""
    upper = QRect(area.right() - _BUTTON - 2, area.top() + 2, _BUTTON, _BUTTON)
    return {"x": upper, "dots": upper.translated(0, _BUTTON)}
