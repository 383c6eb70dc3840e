"""Paints the cells of the overview: a mark, what happens in a few words, and the figures in smaller type."""

from enum import StrEnum
from functools import lru_cache

from PySide6.QtCore import QPointF, QRect, QRectF, Qt
from PySide6.QtGui import QFont, QFontMetrics, QPainter, QPen, QPolygonF
from PySide6.QtWidgets import QStyle, QStyleOptionViewItem, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import CELL_ROLE, FactCell, FactDelegate, FactModel, Index
from designer.app.widgets.parts import PADDING, UNIT
from designer.app.widgets.wrapped_text import wrap_text
from designer.drawing.graphics.ink import Face, Role

PLAYABLE = "playable"
"""The ``key`` of a cell that a click plays."""
POINTS = 9.75
_SMALLEST_POINTS, _NOTE_SHARE, _HEADING_POINTS = 9.0, 0.875, 8.25
_SIGN, _SIGN_RADIUS = 24, 8.5
_NOTE_GAP = 10

Line = tuple[str, QFont, bool]
"""The text and font of one line of a cell, and whether it belongs to the note."""


class RowKind(StrEnum):
    """A row has a cell for each variant, or one that is shared by all. A heading stands between the two kinds."""

    COMPARED = "compared"
    HEADING = "heading"
    SHARED = "shared"


def row_kind(model: FactModel, row: int) -> RowKind:
    """The heading is the one row without a key, and the shared rows follow it."""
    keys = [line.key for line in model.rows[: row + 1]]
    if not keys[-1]:
        return RowKind.HEADING
    return RowKind.SHARED if "" in keys else RowKind.COMPARED


class KeyCells(FactDelegate):
    """The note stands below the text. In a shared cell it follows the text, if both fit on one line."""

    def __init__(self, context: AppContext, model: FactModel, parent: QWidget) -> None:
        super().__init__(context, parent)
        self._model = model
        self.points = POINTS

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        cell, area, colour = index.data(CELL_ROLE), QRectF(option.rect), self._context.colour
        kind = row_kind(self._model, index.row())
        painter.save()
        if kind is RowKind.HEADING:
            painter.setFont(interface_font(_HEADING_POINTS, Face.SEMIBOLD))
            painter.setPen(colour(Role.FAINT))
            painter.drawText(area.adjusted(PADDING, 0, 0, -2), Qt.AlignmentFlag.AlignBottom, cell.text.upper())
            painter.restore()
            return

        if kind is RowKind.COMPARED:
            painter.setPen(colour(Role.LINE))
            painter.drawLine(option.rect.bottomLeft(), option.rect.bottomRight())
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        is_current = bool(option.state & QStyle.StateFlag.State_Enabled)
        if cell.letter:
            centre = QPointF(area.x() + PADDING + _SIGN_RADIUS, area.center().y())
            self._paint_sign(painter, centre, cell.letter, cell.role if is_current else Role.FAINT)
        self._paint_lines(painter, option.rect, index, is_current=is_current)

        by_keyboard = QStyle.StateFlag.State_HasFocus | QStyle.StateFlag.State_KeyboardFocusChange
        has_focus = option.state & by_keyboard == by_keyboard
        is_pointed_at = index.column() and option.state & QStyle.StateFlag.State_MouseOver
        if has_focus or is_pointed_at:
            self._paint_frame(painter, area, is_playable=cell.key == PLAYABLE)
        painter.restore()

    def lines(self, index: Index, rect: QRect) -> tuple[Line, ...]:
        """Wrap a cell in the largest type that shows all of it; failing that, elide it in the smallest."""
        cell, area = index.data(CELL_ROLE), _text_area(index, rect)
        points = self.points
        while True:
            lines = _wrapped(cell, area.width(), area.height(), points)
            if points <= _SMALLEST_POINTS or not _is_elided(cell, lines):
                return lines
            points -= 0.75

    def is_cut(self, index: Index, rect: QRect) -> bool:
        """Whether some of the cell's text finds no room in this rectangle."""
        if self._is_on_one_line(index, rect):
            return False
        lines = self.lines(index, rect)
        is_too_high = sum(_pitch(font) for _, font, _ in lines) > _text_area(index, rect).height()
        return is_too_high or _is_elided(index.data(CELL_ROLE), lines)

    def _is_on_one_line(self, index: Index, rect: QRect) -> bool:
        if not index.column() or row_kind(self._model, index.row()) is not RowKind.SHARED:
            return False
        cell, (font, small) = index.data(CELL_ROLE), _fonts(self.points, is_bold=False)
        width = QFontMetrics(font).horizontalAdvance(cell.text) + QFontMetrics(small).horizontalAdvance(cell.note)
        return width + _NOTE_GAP <= _text_area(index, rect).width()

    def _paint_lines(self, painter: QPainter, rect: QRect, index: Index, *, is_current: bool) -> None:
        cell, area, colour = index.data(CELL_ROLE), _text_area(index, rect), self._context.colour
        text_role = Role.TEXT if cell.letter else cell.role
        pens = {False: text_role, True: Role.DIM} if is_current else dict.fromkeys((False, True), Role.FAINT)
        if self._is_on_one_line(index, rect):
            font, small = _fonts(self.points, is_bold=False)
            start = QPointF(area.x(), area.center().y() - _pitch(font) / 2 + QFontMetrics(font).ascent())
            for text, own_font, is_note in ((cell.text, font, False), (cell.note, small, True)):
                painter.setFont(own_font)
                painter.setPen(colour(pens[is_note]))
                painter.drawText(start, text)
                start += QPointF(painter.fontMetrics().horizontalAdvance(text) + _NOTE_GAP, 0)
            return

        lines = self.lines(index, rect)
        top = area.center().y() - sum(_pitch(font) for _, font, _ in lines) / 2
        for text, font, is_note in lines:
            painter.setFont(font)
            painter.setPen(colour(pens[is_note]))
            painter.drawText(QPointF(area.x(), top + painter.fontMetrics().ascent()), text)
            top += _pitch(font)

    def _paint_sign(self, painter: QPainter, centre: QPointF, sign: str, role: Role) -> None:
        disc = QRectF(0, 0, 2 * _SIGN_RADIUS, 2 * _SIGN_RADIUS)
        disc.moveCenter(centre)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(self._context.colour(role))
        painter.drawEllipse(disc)
        painter.setFont(interface_font(9.0, Face.BOLD))
        painter.setPen(self._context.colour(Role.ON_SOLID))
        painter.drawText(disc, Qt.AlignmentFlag.AlignCenter, sign)

    def _paint_frame(self, painter: QPainter, area: QRectF, *, is_playable: bool) -> None:
        """Frame the cell. One that can be played gets a triangle on its right edge, where it covers no text."""
        primary = self._context.colour(Role.PRIMARY)
        painter.setPen(QPen(primary, 1.4))
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.drawRoundedRect(area.adjusted(2, 1, -1, -2), 5, 5)
        if is_playable:
            x, y = area.right() - 4, area.center().y()
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(primary)
            painter.drawPolygon(QPolygonF([QPointF(x - 7, y - 5), QPointF(x, y), QPointF(x - 7, y + 5)]))


def _is_elided(cell: FactCell, lines: tuple[Line, ...]) -> bool:
    return any(text.endswith("…") and not cell.text.endswith(text) for text, _, _ in lines)


def _text_area(index: Index, rect: QRect) -> QRectF:
    return QRectF(rect).adjusted(PADDING + (_SIGN if index.column() else 0), 1, -2 * UNIT, -2)


def _pitch(font: QFont) -> int:
    return QFontMetrics(font).height() - 1


def _fonts(points: float, *, is_bold: bool) -> tuple[QFont, QFont]:
    """Return the fonts of the text and of the note."""
    return interface_font(points, Face.SEMIBOLD if is_bold else Face.REGULAR), interface_font(points * _NOTE_SHARE)


@lru_cache(maxsize=1024)
def _wrapped(cell: FactCell, width: float, height: float, points: float) -> tuple[Line, ...]:
    """The table asks again at each change of its geometry, and at each paint."""
    font, small = _fonts(points, is_bold=cell.bold)
    most = max(1, int((height - _pitch(small) * bool(cell.note)) // _pitch(font)))
    texts = wrap_text(cell.text, font, room=width, most=most)
    most = max(1, int((height - _pitch(font) * len(texts)) // _pitch(small)))
    notes = wrap_text(cell.note, small, room=width, most=most) if cell.note else ()
    return *((text, font, False) for text in texts), *((note, small, True) for note in notes)
