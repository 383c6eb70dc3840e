"""The Overview tab: the key rows in words, each variant's column directly below its thumbnail."""

from collections.abc import Sequence

from PySide6.QtCore import QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QFontMetrics, QPainter, QPen
from PySide6.QtWidgets import QSizePolicy, QStyle, QStyleOptionViewItem, QVBoxLayout, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.compare.parts.compare_parts import RATING_STYLES
from designer.app.modes.compare.parts.compared_table import ComparedTable
from designer.app.modes.compare.parts.variant_heads import VariantHeads
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import CELL_ROLE, Cell, FactDelegate, Index, Row
from designer.app.widgets.parts import PADDING, plain_label
from designer.app.widgets.wrapped_text import wrap_text
from designer.base.texts import Message, msg, msg_in, sentences
from designer.comparison.compare import Comparison
from designer.comparison.summary.key_rows import Answer, KeyRow, Topic, design_caveats, key_caveats, key_rows
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_TITLE_WIDTH = 188
_LOWEST_ROW, _ROOMY_ROW = 38, 60
_ROOMY_COLUMN = 300
_SIGN, _SIGN_RADIUS = 26, 8.5
_COMPUTING = msg_in("comparison", "computing…")


class OverviewPanel(QWidget):
    """A click or Enter on a cell asks for its details."""

    details_requested = Signal(str, str, str)
    """The row's topic, the variant's id, and the failure that the cell describes (empty if none)."""

    variant_opened = Signal(str)
    """The id of the variant whose thumbnail was double-clicked."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._events: dict[tuple[str, str], str] = {}
        self._rows: Sequence[KeyRow] = ()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        self.table = _KeyTable(context)
        self.table.clicked.connect(self._ask_details)
        self.table.cell_entered.connect(self._ask_details)
        self.table.heads.sectionDoubleClicked.connect(self._open_variant)
        column.addWidget(self.table, 1)
        self.footnote = plain_label(context, "", points=8.75, role=Role.DIM, wrap=True)
        self.footnote.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self.footnote.setContentsMargins(PADDING, 4, PADDING, 6)
        column.addWidget(self.footnote)

    def show_comparison(self, comparison: Comparison) -> None:
        self._show_heads([column.design for column in comparison.columns], key_caveats(comparison))
        self.show_rows(key_rows(comparison))

    def begin(self, designs: Sequence[Design], rows: Sequence[KeyRow]) -> None:
        """Show the first rows of a new comparison, in which no variant ranks first yet."""
        self._show_heads(designs, design_caveats(designs))
        self.table.heads.marked_column = -1
        self.show_rows(rows)

    def abandon(self) -> None:
        """Keep the known rows, and say that the pending ones will not come."""
        self.show_rows(self._rows, msg("Not compared"))

    def show_rows(self, rows: Sequence[KeyRow], pending: Message = _COMPUTING) -> None:
        """``pending`` stands in the cells of a row without answers."""
        designs, self._rows = self.table.heads.designs, rows
        self._events = {
            (row.topic.value, design.id): answer.event
            for row in rows
            for design, answer in zip(designs, row.answers, strict=False)
        }
        self.table.show_columns(
            self._context.text(msg("Criterion")), designs, [self._row(row, pending) for row in rows]
        )

    def mark(self, comparison: Comparison, recommended: str | None) -> None:
        """Tint the column that ranks first, if it has competitors, and star the one that the project recommends."""
        ids, found = [column.design.id for column in comparison.columns], comparison.recommendation
        heads = self.table.heads
        heads.marked_column = -1 if found is None or len(ids) == 1 else 1 + ids.index(found.design)
        heads.starred = recommended
        heads.viewport().update()
        self.table.viewport().update()

    def _show_heads(self, designs: Sequence[Design], caveats: Sequence[Message]) -> None:
        self.table.heads.designs = designs
        self.footnote.setText(self._context.text(sentences(msg("Click a row for details."), *caveats)))

    def _open_variant(self, section: int) -> None:
        if section > 0:
            self.variant_opened.emit(self.table.heads.designs[section - 1].id)

    def _row(self, row: KeyRow, pending: Message) -> Row:
        name, scope = self._context.text(row.title), self._context.text(row.scope)
        title = Cell(name, bold=True, hint=f"{name}\n{scope}".strip(), note=scope)
        blanks = [Cell(self._context.text(pending), Role.DIM)] * len(self.table.heads.designs)
        return Row((title, *(map(self._cell, row.answers) if row.answers else blanks)), row.topic.value)

    def _cell(self, answer: Answer) -> Cell:
        text, note = self._context.text(answer.text), self._context.text(answer.note or "")
        sign, role = ("", Role.TEXT) if answer.tone is None else RATING_STYLES[answer.tone]
        hint = "\n".join(filter(None, (text, note, self._context.text(answer.reason))))
        return Cell(text, role, hint=hint, letter=sign, note=note)

    def _ask_details(self) -> None:
        topic, design_id = self.table.chosen
        if topic:
            design_id = design_id or self.table.heads.designs[0].id
            self.details_requested.emit(topic, design_id, self._events.get((topic, design_id), ""))


class _KeyTable(ComparedTable):
    """The space is divided among all possible rows, so that none moves when a pending one is left out."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, "overviewTable", least=_TITLE_WIDTH)
        self.heads = VariantHeads(context)
        self.setHorizontalHeader(self.heads)
        self.cells = _TwoLineDelegate(context, self.heads)
        self.setItemDelegate(self.cells)
        self.setAccessibleName(context.text(msg("Overview of the variants")))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSelectionMode(self.SelectionMode.NoSelection)
        self.setMouseTracking(True)
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor)

    def fit(self) -> None:
        variants = self.facts.columnCount() - 1
        if variants > 0:
            wide = (self.viewport().width() - _TITLE_WIDTH) // variants
            high = max(_LOWEST_ROW, self.viewport().height() // len(Topic))
            self.set_widths([_TITLE_WIDTH, *[wide] * variants], stretch=variants)
            self.verticalHeader().setDefaultSectionSize(high)
            self.cells.is_large = high >= _ROOMY_ROW and wide >= _ROOMY_COLUMN

    def updateGeometries(self) -> None:
        """Refit whenever the viewport changes, in height too."""
        super().updateGeometries()
        if hasattr(self, "cells"):
            self.fit()


class _TwoLineDelegate(FactDelegate):
    """Paints a rating sign, the text, and the note below it in smaller type."""

    def __init__(self, context: AppContext, heads: VariantHeads) -> None:
        super().__init__(context, heads)
        self._heads = heads
        self.is_large = False

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        cell, area, colour = index.data(CELL_ROLE), QRectF(option.rect), self._context.colour
        painter.save()
        if index.column() == self._heads.marked_column:
            painter.fillRect(area, colour(Role.PRIMARY_TINT))
        elif option.state & QStyle.StateFlag.State_MouseOver:
            painter.fillRect(area, colour(Role.BACKGROUND))
        painter.setPen(colour(Role.LINE))
        painter.drawLine(option.rect.bottomLeft(), option.rect.bottomRight())
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if option.state & QStyle.StateFlag.State_HasFocus and option.state & QStyle.StateFlag.State_KeyboardFocusChange:
            painter.setPen(QPen(colour(Role.PRIMARY), 1.6))
            painter.drawRoundedRect(area.adjusted(2, 2, -2, -3), 5, 5)
        inner = area.adjusted(PADDING, 0, -4, -1)
        is_current = bool(option.state & QStyle.StateFlag.State_Enabled)
        self._paint_lines(painter, inner, cell, indent=_SIGN if index.column() else 0, is_current=is_current)
        painter.restore()

    def _paint_lines(self, painter: QPainter, area: QRectF, cell: Cell, *, indent: int, is_current: bool) -> None:
        more = 1.0 if self.is_large and indent else 0.0
        font = interface_font(9.75 + more, Face.SEMIBOLD if cell.bold else Face.MEDIUM)
        small = interface_font(8.5 + more)
        high, low, room = QFontMetrics(font).height(), QFontMetrics(small).height() - 1, area.width() - indent
        most = max(1, min(2, int((area.height() - high - 4) // low)))
        notes = wrap_text(cell.note, small, room=room, most=most) if cell.note else ()
        top = area.center().y() - (high + low * len(notes)) / 2
        if cell.letter:
            centre = QPointF(area.x() + _SIGN_RADIUS, area.center().y())
            self._paint_sign(painter, centre, cell.letter, cell.role if is_current else Role.FAINT)
        painter.setFont(font)
        painter.setPen(self._context.colour((Role.TEXT if cell.letter else cell.role) if is_current else Role.FAINT))
        text = painter.fontMetrics().elidedText(cell.text, Qt.TextElideMode.ElideRight, int(room))
        painter.drawText(QRectF(area.x() + indent, top, room, high), Qt.AlignmentFlag.AlignVCenter, text)
        painter.setFont(small)
        painter.setPen(self._context.colour(Role.DIM if is_current else Role.FAINT))
        for number, line in enumerate(notes):
            box = QRectF(area.x() + indent, top + high + number * low, room, low + 1)
            painter.drawText(box, Qt.AlignmentFlag.AlignVCenter, line)

    def _paint_sign(self, painter: QPainter, centre: QPointF, sign: str, role: Role) -> None:
        disc = QRectF(0, 0, 2 * _SIGN_RADIUS, 2 * _SIGN_RADIUS)
        disc.moveCenter(centre)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(self._context.colour(role))
        painter.drawEllipse(disc)
        painter.setFont(interface_font(9.0, Face.BOLD))
        painter.setPen(self._context.colour(Role.ON_SOLID))
        painter.drawText(disc, Qt.AlignmentFlag.AlignCenter, sign)
