"""The overview's table: rows that fill the page, each cell a few words above a note."""

from itertools import pairwise

from PySide6.QtCore import QModelIndex, QRect, Qt
from PySide6.QtGui import QFontMetrics, QKeyEvent, QPainter, QPaintEvent, QShowEvent
from PySide6.QtWidgets import QAbstractItemView

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.compare.parts.compared_table import ComparedTable
from designer.app.modes.compare.parts.key_cells import POINTS, KeyCells, RowKind, row_kind
from designer.app.modes.compare.parts.variant_heads import VariantHeads
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT
from designer.base.texts import Message
from designer.drawing.graphics.ink import Face

_LOWEST_ROWS = {RowKind.COMPARED: 33, RowKind.HEADING: 24, RowKind.SHARED: 22}
_USUAL_ROWS = {RowKind.COMPARED: 50, RowKind.HEADING: 30, RowKind.SHARED: 28}
"""A usual row of the variants holds three lines. The thumbnails grow only into the height that such rows leave."""
_LINE = 14
_HIGHEST_ROW = 175
_MOST_SPARE = 26
"""The most height that a row gets beyond what its text needs."""
_HEADS_SHARE = 0.3
"""The most of the table's height that the names and thumbnails take."""
_LARGER_TYPE = ((2.25, 1.24, 340), (1.0, 1.12, 280))
"""The points by which the type grows, if the rows have this multiple of their usual height and cells this width."""


class KeyTable(ComparedTable):
    """The row titles wrap in a narrow table, and the variants share the rest of its width.

    A row without a key is a heading. Each row below it has one cell, which spans all variants.
    """

    def __init__(self, context: AppContext, name: str, title: Message, *, can_choose: bool = True) -> None:
        super().__init__(context, name, title, least=0)
        self.heads = VariantHeads(context, can_choose=can_choose)
        self.setHorizontalHeader(self.heads)
        self.cells = KeyCells(context, self.facts, self.heads)
        self.setItemDelegate(self.cells)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.verticalHeader().setMinimumSectionSize(min(_LOWEST_ROWS.values()))
        self.setSelectionMode(self.SelectionMode.NoSelection)
        if can_choose:
            self.setMouseTracking(True)
            self.viewport().setCursor(Qt.CursorShape.PointingHandCursor)
        self.facts.modelReset.connect(self._span_shared_rows)
        for first, second in pairwise((self, *self.heads.stars)):
            self.setTabOrder(first, second)

    def fit(self) -> None:
        variants = self.facts.columnCount() - 1
        if variants < 1 or not self.facts.rows or not self.isVisible():
            return
        height = self.contentsRect().height()
        usual_height = sum(_USUAL_ROWS[kind] for kind in self._kinds())
        columns_width = self.viewport().width() - self._titles_width(POINTS)
        self.heads.fit_height(min(height - usual_height, int(height * _HEADS_SHARE)), columns_width)
        room = height - self.heads.height()

        points = POINTS
        for more, least_share, least_width in _LARGER_TYPE:
            if room >= least_share * usual_height and columns_width // variants >= least_width:
                points += more
                break
        titles = self._titles_width(points)
        self.set_widths([titles, *[(self.viewport().width() - titles) // variants] * variants], stretch=variants)
        self.cells.points = points
        self._set_heights(room)
        self.heads.name_points = points + 2.25
        self.heads.place_buttons()

    def _kinds(self) -> list[RowKind]:
        return [row_kind(self.facts, row) for row in range(len(self.facts.rows))]

    def _span_shared_rows(self) -> None:
        self.clearSpans()
        columns = self.facts.columnCount()
        for row, kind in enumerate(self._kinds()):
            first = 0 if kind is RowKind.HEADING else 1
            if kind is not RowKind.COMPARED and columns - first > 1:
                self.setSpan(row, first, 1, columns - first)

    def _set_heights(self, room: int) -> None:
        """Give each row the height that it needs, and share out the rest. If there is too little, the table scrolls."""
        kinds = self._kinds()
        heights = [self._needed_height(row, kind) for row, kind in enumerate(kinds)]
        spare = max(room - UNIT - sum(heights), 0)

        # The lowest rows grow first, so that rows of one kind end up equally high where there is room.
        limits = [height + _MOST_SPARE for height in heights]
        for _ in range(spare):
            growing = [row for row, height in enumerate(heights) if height < limits[row]]
            if not growing:
                break
            heights[min(growing, key=lambda row: heights[row] / _USUAL_ROWS[kinds[row]])] += 1
        for row, height in enumerate(heights):
            self.setRowHeight(row, height)

    def _needed_height(self, row: int, kind: RowKind) -> int:
        height = _LOWEST_ROWS[kind]
        while kind is not RowKind.HEADING and height < _HIGHEST_ROW and self.is_cut(row, height):
            height += _LINE
        return height

    def is_cut(self, row: int, height: int) -> bool:
        """Whether some text of the row finds no room at this height."""
        column = 0
        while column < self.facts.columnCount():
            span = self.columnSpan(row, column)
            width = sum(map(self.columnWidth, range(column, column + span)))
            if self.cells.is_cut(self.facts.index(row, column), QRect(0, 0, width, height)):
                return True
            column += span
        return False

    def _titles_width(self, points: float) -> int:
        """The titles get what they need, but less than a variant does. Longer ones wrap."""
        metrics = QFontMetrics(interface_font(points, Face.SEMIBOLD))
        needed = (
            max(metrics.horizontalAdvance(row.cells[0].text) for row in self.facts.rows if row.key) + PADDING + 3 * UNIT
        )
        return min(needed, self.viewport().width() // (self.facts.columnCount() + 1))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Frame the current cell once an arrow key has moved it. By itself, Qt shows the focus only after Tab."""
        before = self.currentIndex()
        super().keyPressEvent(event)
        if self.currentIndex() != before:
            self.window().setAttribute(Qt.WidgetAttribute.WA_KeyboardFocusChange)

    def moveCursor(self, action: QAbstractItemView.CursorAction, modifiers: Qt.KeyboardModifier) -> QModelIndex:
        """Step over the heading. In a shared row, go to the first cell of the span, since Qt paints only that one."""
        index = super().moveCursor(action, modifiers)
        if not index.isValid():
            return index
        if row_kind(self.facts, index.row()) is RowKind.HEADING:
            step = -1 if index.row() < self.currentIndex().row() else 1
            index = self.currentIndex().siblingAtRow(index.row() + step)
        if row_kind(self.facts, index.row()) is RowKind.SHARED:
            return index.siblingAtColumn(min(index.column(), 1))
        return index

    def showEvent(self, event: QShowEvent) -> None:
        """A hidden table is not fitted, since its size can change several times before it is shown."""
        super().showEvent(event)
        self.updateGeometries()

    def updateGeometries(self) -> None:
        """Refit whenever the viewport changes, in height too."""
        super().updateGeometries()
        if hasattr(self, "cells"):
            heights = self.heads.height(), self.verticalHeader().length()
            self.fit()
            if (self.heads.height(), self.verticalHeader().length()) != heights:
                super().updateGeometries()

    def paintEvent(self, event: QPaintEvent) -> None:
        last = self._kinds().count(RowKind.COMPARED) - 1
        bottom = self.rowViewportPosition(last) + self.rowHeight(last)
        with QPainter(self.viewport()) as painter:
            for column in range(1, self.facts.columnCount()):
                left, above = self.columnViewportPosition(column), 2 * RADIUS
                self.heads.paint_ground(painter, QRect(left, -above, self.columnWidth(column), bottom + above), column)
        super().paintEvent(event)
