"""The export dialog's row of variants: a card with a miniature for each, of which one is selected."""

from PySide6.QtCore import QEvent, QObject, QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QButtonGroup, QLabel, QWidget

from designer.app.layouts import column, container, grows, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets import parts
from designer.app.widgets.design_card import DesignThumbnail
from designer.app.widgets.elided_label import ElidedLabel
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.project import Project

_HEIGHT = 100
_LEAST_WIDTH = 150
"""Four cards fit the dialog. More of them scroll."""
_RADIUS = 8
_STEPS: dict[int, int] = {Qt.Key.Key_Left: -1, Qt.Key.Key_Up: -1, Qt.Key.Key_Right: 1, Qt.Key.Key_Down: 1}


class VariantButton(QAbstractButton):
    """Shows a variant's name, its star if it has it, its miniature, and a hint if it ranks first."""

    def __init__(self, context: AppContext, design: Design, *, is_starred: bool) -> None:
        super().__init__()
        self._context = context
        self.setText(design.label)
        self.setAccessibleName(design.label)
        self.setToolTip(design.label)
        self.setCheckable(True)
        self.setFixedHeight(_HEIGHT)
        self.setMinimumWidth(_LEAST_WIDTH)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)
        name = ElidedLabel(design.label)
        name.setStyleSheet("font-weight: 600;")
        self.hint = parts.plain_label(context, "", points=9, role=Role.DIM)
        self.hint.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        head = row(grows(name), spacing=4)
        if is_starred:
            star = QLabel(pixmap=context.icons.pixmap("star-filled", Role.PRIMARY, 14))
            head.insertWidget(0, star)
            self.setAccessibleDescription(context.text(msg("recommended")))
        picture = DesignThumbnail(context, design)
        self.setLayout(column(head, grows(picture), self.hint, margins=(10, 6, 10, 3), spacing=1))
        for part in self.findChildren(QWidget):
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)

    def mark_as_first(self) -> None:
        self.hint.setText(self._context.text(msg("ranks first")))
        self.setAccessibleDescription(", ".join(filter(None, (self.accessibleDescription(), self.hint.text()))))

    def paintEvent(self, event: QPaintEvent) -> None:
        colour = self._context.colour
        outline = Role.PRIMARY if self.isChecked() or self.underMouse() else Role.LINE
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(colour(outline), 2 if self.hasFocus() else 1))
            painter.setBrush(colour(Role.PRIMARY_TINT if self.isChecked() else Role.PANEL))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), _RADIUS, _RADIUS)


class VariantCards(QWidget):
    """Works like a group of radio buttons: Tab stops at the selected card, and the arrow keys select another."""

    chosen = Signal(str)
    """The id of the variant that the architect has selected."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.cards: dict[str, VariantButton] = {}
        self.selected_id = ""
        self._group = QButtonGroup(self)
        self._group.buttonClicked.connect(self._choose)
        self._row = row(spacing=8)
        self._scroll = scroll_area(container(self._row), sideways=True, framed=False)
        self._scroll.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._scroll.horizontalScrollBar().rangeChanged.connect(self._fit)
        self.setLayout(column(self._scroll))

    def offer(self, project: Project, selected_id: str, first_id: str | None, *, after: QWidget) -> None:
        """Show the project's variants. In the tab order they come ``after`` that widget."""
        parts.clear(self._row)
        self.cards = {}
        for design in project.designs:
            card = VariantButton(self._context, design, is_starred=design.id == project.recommended)
            card.installEventFilter(self)
            self._group.addButton(card)
            self._row.addWidget(card, 1)
            self.setTabOrder(after, card)
            self.cards[design.id] = card
        self.mark_first(first_id)
        self.select(selected_id)
        self._fit()

    def mark_first(self, design_id: str | None) -> None:
        if design_id in self.cards:
            self.cards[design_id].mark_as_first()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if not (isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress):
            return False
        cards = list(self.cards.values())
        if event.key() in _STEPS:
            place = list(self.cards).index(self.selected_id) + _STEPS[event.key()]
        elif event.key() in {Qt.Key.Key_Home, Qt.Key.Key_End}:
            place = 0 if event.key() == Qt.Key.Key_Home else -1
        else:
            return False
        card = cards[place % len(cards)]
        card.setFocus()
        card.click()
        return True

    def _choose(self, clicked: QAbstractButton) -> None:
        design_id = next(key for key, card in self.cards.items() if card is clicked)
        self.select(design_id)
        self.chosen.emit(design_id)

    def select(self, design_id: str) -> None:
        self.selected_id = design_id
        for key, card in self.cards.items():
            card.setChecked(key == design_id)
            card.setFocusPolicy(Qt.FocusPolicy.StrongFocus if key == design_id else Qt.FocusPolicy.ClickFocus)
        QTimer.singleShot(0, self, self._reveal_selected)

    def _fit(self) -> None:
        """Make room for the scroll bar only if there is one."""
        bar = self._scroll.horizontalScrollBar()
        self.setFixedHeight(_HEIGHT + (bar.sizeHint().height() if bar.maximum() else 0))
        QTimer.singleShot(0, self, self._reveal_selected)

    def _reveal_selected(self) -> None:
        if self.selected_id in self.cards:
            self._scroll.ensureWidgetVisible(self.cards[self.selected_id], _LEAST_WIDTH // 2, 0)
