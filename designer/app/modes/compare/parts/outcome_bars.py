"""Stacked bars that count each variant's failure outcomes by class."""

from collections import Counter
from collections.abc import Sequence

from PySide6.QtCore import QRectF, QSize, Qt
from PySide6.QtGui import QBrush, QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.verdicts import TONE_ROLES
from designer.assessment.outcome_words import Impact, Judgement
from designer.base.record import record
from designer.base.texts import Message, msg_in
from designer.drawing.graphics.ink import Face, Role

_ROW = 26
_NAMES_SHARE = 0.36
"""The largest fraction of the width that names may take."""
_SIDE = 12
_ORDER = tuple(TONE_ROLES[tone] for tone in Judgement)
_PATTERNS = {
    Role.ONLINE: Qt.BrushStyle.SolidPattern,
    Role.PENDING: Qt.BrushStyle.BDiagPattern,
    Role.FAILED: Qt.BrushStyle.DiagCrossPattern,
}


@record
class OutcomeCount:
    """A variant's name and its number of events in each outcome class."""

    label: str
    counts: tuple[int, ...]


def count_outcomes(label: str, impacts: Sequence[Impact]) -> OutcomeCount:
    """Count the outcomes by rating."""
    found = Counter(TONE_ROLES[impact.tone] for impact in impacts)
    return OutcomeCount(label, tuple(found[role] for role in _ORDER))


def class_name(role: Role) -> Message:
    """Return the legend label of an outcome class."""
    return {
        Role.ONLINE: msg_in("outcome class", "no impact or automatic recovery"),
        Role.PENDING: msg_in("outcome class", "race, risk or manual failover"),
        Role.FAILED: msg_in("outcome class", "outage of some or all VMs"),
    }[role]


class OutcomeBars(QWidget):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._counts: tuple[OutcomeCount, ...] = ()
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

    def show_counts(self, counts: Sequence[OutcomeCount]) -> None:
        self._counts = tuple(counts)
        descriptions = []
        for variant in self._counts:
            parts = zip(variant.counts, _ORDER, strict=True)
            descriptions.append(
                f"{variant.label}: " + ", ".join(f"{n} {self._context.text(class_name(role))}" for n, role in parts)
            )
        self.setAccessibleName(". ".join(descriptions))
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(360, _ROW * len(self._counts) + 46)

    def minimumSizeHint(self) -> QSize:
        return QSize(220, self.sizeHint().height())

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for place, variant in enumerate(self._counts):
                self._paint_bar(painter, place * _ROW, variant)
            self._paint_legend(painter, len(self._counts) * _ROW + 4)

    def _name_width(self) -> float:
        """Return the width of the longest name, capped at a fraction of the widget."""
        metrics = QFontMetrics(interface_font(9.5))
        longest = max((metrics.horizontalAdvance(variant.label) for variant in self._counts), default=0)
        return min(self.width() * _NAMES_SHARE, longest + _SIDE + 12.0)

    def _paint_bar(self, painter: QPainter, top: int, variant: OutcomeCount) -> None:
        painter.setPen(self._context.colour(Role.TEXT))
        painter.setFont(interface_font(9.5))
        names = self._name_width()
        name = painter.fontMetrics().elidedText(variant.label, Qt.TextElideMode.ElideRight, int(names) - _SIDE - 4)
        painter.drawText(QRectF(_SIDE, top, names - _SIDE, _ROW), Qt.AlignmentFlag.AlignVCenter, name)
        total, room, x = sum(variant.counts), self.width() - names - _SIDE, names
        for count, role in zip(variant.counts, _ORDER, strict=True):
            if not count or not total:
                continue
            part = QRectF(x, top + 4, room * count / total - 1, _ROW - 9)
            self._fill(painter, part, role)
            painter.setFont(interface_font(8.5, Face.SEMIBOLD))
            painter.setPen(self._context.colour(Role.ON_SOLID))
            width = painter.fontMetrics().horizontalAdvance(str(count)) + 6
            if part.width() > width:
                plate = QRectF(part.center().x() - width / 2, part.top() + 1, width, part.height() - 2)
                painter.fillRect(plate, self._context.colour(role))
                painter.drawText(part, Qt.AlignmentFlag.AlignCenter, str(count))
            x += room * count / total

    def _fill(self, painter: QPainter, area: QRectF, role: Role) -> None:
        strong = self._context.colour(role)
        painter.fillRect(area, strong)
        if _PATTERNS[role] is not Qt.BrushStyle.SolidPattern:
            light = self._context.colour(Role.PANEL)
            light.setAlpha(110)
            painter.fillRect(area, QBrush(light, _PATTERNS[role]))

    def _paint_legend(self, painter: QPainter, top: int) -> None:
        painter.setFont(interface_font(8.5))
        metrics = painter.fontMetrics()
        x, y = float(_SIDE), float(top)
        for role in _ORDER:
            text = self._context.text(class_name(role))
            width = 14 + metrics.horizontalAdvance(text)
            if x + width > self.width() - _SIDE and x > _SIDE:
                x, y = float(_SIDE), y + 18
            self._fill(painter, QRectF(x, y + 5, 8, 8), role)
            painter.setPen(self._context.colour(Role.DIM))
            painter.drawText(QRectF(x + 13, y, width, 18), Qt.AlignmentFlag.AlignVCenter, text)
            x += width + 14
