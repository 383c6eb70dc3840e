"""The obstacles of a page with their fixes as buttons, and the fixes already applied there."""

from functools import partial

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QHBoxLayout, QLabel, QPushButton, QScrollArea, QSizePolicy

from designer.analysis.finding import Severity, source_text
from designer.app.commands.mnemonics import shown
from designer.app.layouts import TOP, aligned, column, extend, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON, PADDING, Scrolled, clear, plain_label
from designer.app.widgets.severities import severity_name, severity_pixmap
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role
from designer.editing.cluster_enabler.draft import Edit, EnablerDraft
from designer.editing.cluster_enabler.obstacles import EnablerStage, Obstacle
from designer.model.reference.limits import Standing

_MAX_HEIGHT = 300


class ObstacleList(QScrollArea):
    """As high as its cards up to a limit, and hidden without any."""

    fix_asked = Signal(object)
    """Carries the command of the chosen fix."""
    undo_asked = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.buttons: list[QPushButton] = []
        self._cards = column(spacing=8)
        self.setWidget(Scrolled(self._cards))
        self.setWidgetResizable(True)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.setAccessibleName(context.text(msg("Obstacles")))

    def show_stage(self, draft: EnablerDraft, stage: EnablerStage | None) -> None:
        obstacles = () if stage is None else draft.obstacles_at(stage)
        fixed = [edit for edit in draft.edits if stage is not None and edit.stage is stage]
        self.buttons = []
        clear(self._cards)
        for obstacle in obstacles:
            self._add_obstacle(obstacle, draft)
        for edit in fixed:
            self._add_fixed(edit, can_undo=edit is draft.edits[-1])
        self.setAccessibleDescription(" ".join(self._context.text(obstacle.message) for obstacle in obstacles))
        self.setVisible(bool(obstacles or fixed))
        self.updateGeometry()

    def sizeHint(self) -> QSize:
        return QSize(0, min(_MAX_HEIGHT, self._cards.totalHeightForWidth(self.width())))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, min(self.sizeHint().height(), _MAX_HEIGHT // 3))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.updateGeometry()

    def _add_obstacle(self, obstacle: Obstacle, draft: EnablerDraft) -> None:
        severity = Severity.ERROR if obstacle.blocking else Severity.WARNING
        if obstacle.code == "not-needed":
            severity = Severity.INFO
        icon = QLabel(pixmap=severity_pixmap(self._context, severity))
        icon.setAccessibleName(self._context.text(severity_name(severity)))
        layout = column(spacing=4)
        self._add_card(severity.value, icon).addLayout(layout, 1)
        layout.addWidget(self._text(obstacle.message, face=Face.MEDIUM))
        if obstacle.pairings:
            layout.addWidget(self._text(msg("These pairings work:")))
        else:
            layout.addWidget(self._text(obstacle.remedy))
            layout.addWidget(self._source(obstacle.source_text))
        for pairing in obstacle.pairings:
            source = self._source(source_text(pairing.references, Standing.PUBLISHED))
            extend(layout, self._text(pairing.text, face=Face.MEDIUM), source)
        if obstacle.fixes:
            fixes = row(margins=(0, 4, 0, 0), spacing=8)
            layout.addLayout(fixes)
            for fix in obstacle.fixes:
                button = self._add_button(fixes, fix.label(draft.project), obstacle.message)
                button.clicked.connect(partial(self.fix_asked.emit, fix))
            fixes.addStretch(1)

    def _add_fixed(self, edit: Edit, *, can_undo: bool) -> None:
        icon = QLabel(pixmap=self._context.icons.pixmap("circle-check", Role.ONLINE, ICON))
        row = self._add_card("done", icon)
        row.setAlignment(icon, Qt.AlignmentFlag.AlignVCenter)
        row.addWidget(self._text(msg("Fixed: {fix}", fix=edit.label)), 1)
        if can_undo:
            button = self._add_button(row, msg("Undo this fix"), edit.label)
            button.setAutoDefault(False)
            button.clicked.connect(self.undo_asked)

    def _add_card(self, tone: str, icon: QLabel) -> QHBoxLayout:
        card = QFrame()
        card.setObjectName("notice")
        card.setProperty("tone", tone)
        line = row(aligned(icon, TOP), margins=(PADDING, 8), spacing=8)
        card.setLayout(line)
        self._cards.addWidget(card)
        card.show()  # at once, so that the height includes it
        return line

    def _add_button(self, row: QHBoxLayout, text: Message, description: Message) -> QPushButton:
        button = QPushButton(shown(self._context.text(text)))
        button.setAccessibleDescription(self._context.text(description))
        row.addWidget(button)
        button.show()
        self.buttons.append(button)
        return button

    def _text(self, text: Message, *, face: Face = Face.REGULAR) -> QLabel:
        return plain_label(self._context, text, face=face, wrap=True)

    def _source(self, sources: Message) -> QLabel:
        return plain_label(self._context, msg("Source: {source}", source=sources), points=8.5, role=Role.DIM, wrap=True)
