"""If this fails: one card for each kind of failure, evaluated in a background thread."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QPushButton, QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, grows, row
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON, RADIUS, UNIT, section_head, show_or_hide, styled_label
from designer.app.widgets.theme import mixed
from designer.assessment.ransomware import RANSOMWARE
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role
from designer.editing.support.volumes import takes_arrays
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
lazy from designer.assessment.failure_answers import OverviewAnswer
lazy from designer.comparison.summary.if_this_fails import if_this_fails

_CHANNEL = "if this fails"
_HEIGHT = 60
_TITLES: tuple[Message | SiteText, ...] = (
    msg("A server"),
    SiteText(msg("A site"), msg("A rack")),
    msg("A link, switch or witness"),
)
SIGNS = {
    "good": ("circle-check", Role.ONLINE),
    "doubtful": ("alert-circle", Role.PENDING),
    "bad": ("circle-x", Role.FAILED),
    "": ("circle", Role.FAINT),
}
"""By the value of ``Judgement``, whose module loads the evaluator."""


class FailureCards(QWidget):
    """The cards keep their text and their height until the next answers arrive."""

    play_asked = Signal(str, str)
    """The variant's id and the event."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._design_id = ""
        self._running: Design | None = None
        self._latest: Design | None = None
        self.cards = tuple(FailureCard(context, worded_for(title)) for title in (*_TITLES, msg("An array")))
        for card in self.cards:
            card.clicked.connect(self._play)
        self.encryption = FailureCard(context, RANSOMWARE)
        """Shown only with a backup policy."""
        self.encryption.clicked.connect(self._play)
        self.setLayout(column(section_head(context, msg("If this fails")), *self.cards, self.encryption, spacing=UNIT))
        self.encryption.hide()

    def evaluate(self, design: Design) -> None:
        """Run one job at a time, so that quick edits of a large design queue none ahead of the rule check."""
        self._latest = design
        if self._running is None:
            self._running = design
            self._context.tasks.submit(_CHANNEL, partial(_answers, design), self._show, automatic=True)

    def _show(self, outcome: JobOutcome[tuple[OverviewAnswer, ...]]) -> None:
        design, self._running = self._running, None
        if self._latest is not None and self._latest is not design:
            self.evaluate(self._latest)
        elif design is not None and outcome.value is not None:
            self._design_id = design.id
            failures = outcome.value[: len(self.cards)]
            for card, title, answer in zip(self.cards, card_titles(design, failures[-1]), failures, strict=True):
                card.show_answer(title, answer)
            has_policy = len(outcome.value) > len(failures)
            self.encryption.setVisible(has_policy)
            if has_policy:
                self.encryption.show_answer(RANSOMWARE, outcome.value[-1])

    def _play(self) -> None:
        card = self.sender()
        assert isinstance(card, FailureCard)
        self.play_asked.emit(self._design_id, card.fault)


class FailureCard(QPushButton):
    """Disabled while there is no failure to play or explain."""

    def __init__(self, context: AppContext, title: Message, height: int = _HEIGHT) -> None:
        super().__init__()
        self._context, self._height = context, height
        self.fault = ""
        self.setMinimumHeight(height)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Minimum)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(context.text(title))
        self.setEnabled(False)
        self.setAutoDefault(True)  # Enter clicks, as Space does
        self._sign, self._play = QLabel(), QLabel()
        self._play.setPixmap(context.icons.pixmap("player-play", Role.DIM, 14))
        self.title = styled_label(context.text(title), wrap=True)
        self.outcome, self.note = styled_label(wrap=True), styled_label(role="dim", wrap=True)
        lines = column(spacing=0)
        lines.addStretch()
        for label, points in ((self.title, 9.75), (self.outcome, 9.0), (self.note, 8.5)):
            label.setFont(interface_font(points, Face.SEMIBOLD if label is self.title else Face.REGULAR))
            label.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)  # the card's tooltip says more
            lines.addWidget(label)
        lines.addStretch()
        self.setLayout(row(self._sign, grows(lines), self._play, margins=(2 * UNIT, 2, UNIT, 2), spacing=RADIUS))
        self._play.hide()
        self._show_tone("")

    def show_answer(self, title: Message, answer: OverviewAnswer) -> None:
        lines = [self._context.text(line) for line in (title, answer.text, answer.note or "")]
        for label, line in zip((self.title, self.outcome, self.note), lines, strict=True):
            show_or_hide(label, line)
        reason = self._context.text(answer.reason)
        self.setAccessibleName(", ".join(filter(None, lines)))
        self.setAccessibleDescription(reason)
        self.setToolTip("\n".join(filter(None, (*lines[1:], reason))))
        self.fault = answer.event
        self.setEnabled(bool(answer.event or answer.tone))
        self._play.setVisible(bool(answer.event))
        self._show_tone(answer.tone or "")

    def _show_tone(self, tone: str) -> None:
        (icon, role), ink = SIGNS[tone], self._context.ink
        self._sign.setPixmap(self._context.icons.pixmap(icon, role, ICON))
        tint = mixed(ink, role, Role.PANEL, 0.1)
        height = self._height - 2
        sheet = (
            f"QPushButton {{ background: {tint}; border-color: {tint}; padding: 0; min-height: {height}px; }}"
            f"QPushButton:hover {{ border-color: #{ink[role]}; }}"
            f"QPushButton:focus {{ border-color: #{ink[Role.TEXT]}; }}"
        )
        if sheet != self.styleSheet():
            self.setStyleSheet(sheet)


def card_titles(design: Design, storage: OverviewAnswer) -> tuple[Message, ...]:
    """Return the titles of the four cards. The last depends on the failure of ``storage`` that it shows."""
    is_about_drive = storage.event.startswith("drive:") or not takes_arrays(design)
    last = msg("A drive") if is_about_drive else msg("An array")
    return tuple(worded_for(title, design) for title in (*_TITLES, last))


def _answers(design: Design) -> tuple[OverviewAnswer, ...]:
    return if_this_fails(design)
