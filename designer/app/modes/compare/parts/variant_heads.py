"""The column heads of the overview: each variant's name and star above its thumbnail."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QFontMetrics, QPainter
from PySide6.QtWidgets import QHeaderView, QTableView, QToolButton

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.canvas.rendering.qt_marks import paint, prepare
from designer.app.modes.compare.variant_menu import MAX_VARIANTS
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON, PADDING, RADIUS, ROW, UNIT
from designer.app.widgets.wrapped_text import fits, wrap_text
from designer.base.texts import msg, msg_in
from designer.drawing.diagram.thumbnail import thumbnail
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_NAME_HEIGHT = 34
_LOWEST_PICTURE, _HIGHEST_PICTURE = 64, 220
_NARROWEST_SHAPE, _WIDEST_SHAPE = 1.9, 2.5
"""The width of a thumbnail, in multiples of its height."""


class VariantHeads(QHeaderView):
    """Section 0 stands above the row titles and is blank."""

    star_clicked = Signal(str)
    """The id of the variant."""

    def __init__(self, context: AppContext, *, can_choose: bool = True) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        self._context = context
        self.designs: Sequence[Design] = ()
        self._can_choose = can_choose
        self.starred: str | None = None
        self.name_points = 12.0
        self.stars = [self._button() for _ in range(MAX_VARIANTS)]
        for place, star in enumerate(self.stars):
            star.setCheckable(True)
            star.clicked.connect(partial(self._click_star, place))
        self.fit_height(0, 0)
        self.sectionResized.connect(self.place_buttons)

    def show_designs(self, designs: Sequence[Design]) -> None:
        self.designs = designs
        for place, star in enumerate(self.stars):
            star.setVisible(self._can_choose and place < len(designs) and not designs[place].is_today)
        self.show_star(self.starred)

    def show_star(self, design_id: str | None) -> None:
        """Mark the chosen variant, which the documents recommend."""
        self.starred, context = design_id, self._context
        for star, design in zip(self.stars, self.designs, strict=False):
            is_chosen, name = (
                design.id == design_id,
                context.text(msg("Choose {label} for the documents to recommend", label=design.label)),
            )
            star.setChecked(is_chosen)
            star.setIcon(context.icon("star-filled", Role.PRIMARY) if is_chosen else context.icon("star", Role.DIM))
            star.setText(context.text(msg_in("variant", "Chosen") if is_chosen else msg_in("variant", "Choose")))
            star.setAccessibleName(name)
            star.setToolTip(context.text(msg("Clear the recommendation")) if is_chosen else name)
        self.place_buttons()
        if isinstance(table := self.parentWidget(), QTableView):
            table.viewport().update()  # the tint goes down the whole column
        self.viewport().update()

    @property
    def marked_column(self) -> int:
        """The column of the chosen variant; -1 if none is chosen, or if there is nothing to choose from."""
        ids = [design.id for design in self.designs]
        return 1 + ids.index(self.starred) if self.starred in ids and len(ids) > 1 else -1

    def fit_height(self, room: int, width: int) -> None:
        """Make the thumbnails as large as this height and the width of all columns allow."""
        column_width = width // max(len(self.designs), 1)
        allowed = min(room - _NAME_HEIGHT - PADDING, int((column_width - 2 * PADDING) / _NARROWEST_SHAPE))
        self._picture_height = min(max(allowed, _LOWEST_PICTURE), _HIGHEST_PICTURE)
        self.setFixedHeight(_NAME_HEIGHT + self._picture_height + PADDING)

    def place_buttons(self) -> None:
        for section, button in enumerate(self.stars, start=1):
            button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextBesideIcon)
            width = button.sizeHint().width()
            if section <= len(self.designs) and not self._fits_name(section, width):
                button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonIconOnly)
                width = ROW
            right = self.sectionViewportPosition(section) + self.sectionSize(section)
            button.setGeometry(right - width - 2 * UNIT, (_NAME_HEIGHT - ROW) // 2, width, ROW)

    def _fits_name(self, section: int, button_width: int) -> bool:
        """Whether the variant's name fits on one line beside a button of this width."""
        metrics = QFontMetrics(interface_font(self.name_points, Face.SEMIBOLD))
        return fits(self.designs[section - 1].label, metrics, self.sectionSize(section) - 2 * PADDING - button_width)

    def paintSection(self, painter: QPainter, rect: QRect, section: int) -> None:
        context = self._context
        painter.save()
        painter.setClipRect(rect)
        painter.fillRect(rect, context.colour(Role.PANEL))
        self.paint_ground(painter, rect.adjusted(0, 0, 0, 2 * RADIUS), section)
        painter.setPen(context.colour(Role.LINE))
        painter.drawLine(rect.bottomLeft(), rect.bottomRight())
        if 0 < section <= len(self.designs):
            design, width = self.designs[section - 1], rect.width() - 2 * PADDING
            self._paint_name(painter, QRect(rect.x() + PADDING, rect.y(), width - ROW, _NAME_HEIGHT), design.label)
            painter.translate(rect.x() + PADDING + 0.5, rect.y() + _NAME_HEIGHT + 0.5)
            height = min(self._picture_height, max(int(width / _NARROWEST_SHAPE), _LOWEST_PICTURE))
            marks = thumbnail(design, context.lettering, min(width, int(_WIDEST_SHAPE * height)), height)
            paint(painter, prepare(marks, context.ink))
        painter.restore()

    def paint_ground(self, painter: QPainter, area: QRect, section: int) -> None:
        """Tint the column of the chosen variant."""
        colour, box = self._context.colour, QRectF(area)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if section == self.marked_column:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(colour(Role.PRIMARY_TINT))
            painter.drawRoundedRect(box, RADIUS, RADIUS)
        painter.restore()

    def _paint_name(self, painter: QPainter, area: QRect, name: str) -> None:
        """Set long names in two smaller lines, because what sets a variant apart often stands at the end."""
        painter.setFont(interface_font(self.name_points, Face.SEMIBOLD))
        if not all(fits(design.label, painter.fontMetrics(), area.width()) for design in self.designs):
            painter.setFont(interface_font(0.75 * self.name_points, Face.SEMIBOLD))
        painter.setPen(self._context.colour(Role.TEXT))
        lines = wrap_text(name, painter.font(), room=area.width(), most=2)
        painter.drawText(area, Qt.AlignmentFlag.AlignVCenter, "\n".join(lines))

    def _button(self) -> QToolButton:
        button = QToolButton(self.viewport())
        button.setIconSize(QSize(ICON, ICON))
        button.setStyleSheet("QToolButton { padding: 0; } QToolButton:checked { background: transparent; }")
        button.hide()
        return button

    def _click_star(self, place: int) -> None:
        self.star_clicked.emit(self.designs[place].id)
