"""The parts of the recommendation that are one click away: steps, conditions, risks and what else was considered."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QVBoxLayout, QWidget

from designer.app.layouts import column
from designer.app.modes.compare.question_card import TEXT_POINTS
from designer.app.panels.properties.fold import Fold
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, link_button, plain_label
from designer.base.texts import Message, msg, sentences, with_aside
from designer.comparison.proposal.considered_texts import (
    CONSIDERED_TITLE,
    DRAWBACKS_TITLE,
    considered_rows,
    storage_drawbacks,
)
from designer.comparison.recommend import Recommendation
from designer.drawing.graphics.ink import Face
from designer.model.project import Project

_Topic = tuple[Message | str, Message]
"""A heading and its paragraph. The card is narrow, so one stands above the other."""


class RecommendationDetails(QWidget):
    """``expanded`` remembers the open folds, so that they stay open when the variants are ranked again.

    A ``risks_note`` stands in place of the risks, which are then not read, because that would compute them.
    """

    play_requested = Signal(str, str)
    """The design id and the event to simulate."""

    def __init__(
        self,
        context: AppContext,
        project: Project,
        recommendation: Recommendation,
        expanded: dict[str, bool],
        *,
        risks_note: Message | None = None,
    ) -> None:
        super().__init__()
        self._context = context
        self._recommendation = recommendation
        self._expanded = expanded
        self._folds = column(spacing=0)
        self.setLayout(self._folds)

        if recommendation.gives_up:
            given_up = sentences(*recommendation.gives_up)
            self._add_fold("gives-up", msg("What you give up"), partial(self._fill_text, given_up))
        if neighbours := _neighbours(recommendation):
            self._add_fold("steps", msg("Cheaper and more expensive variants"), partial(self._fill_topics, neighbours))
        if recommendation.depends_on is not None:
            self._add_fold("conditions", msg("Conditions"), partial(self._fill_text, recommendation.depends_on))
        if risks_note is not None:
            title = msg("Risks that remain ({count})", count="…")
            self._add_fold("missingRisks", title, partial(self._fill_text, risks_note))
        elif recommendation.risks:
            title = msg("Risks that remain ({count})", count=len(recommendation.risks))
            self._add_fold("risks", title, self._fill_risks)
        if considered := considered_rows(project, context.wording):
            title = with_aside(CONSIDERED_TITLE, len(considered))
            self._add_fold("considered", title, partial(self._fill_topics, considered))
        if drawbacks := storage_drawbacks(project):
            self._add_fold("drawbacks", DRAWBACKS_TITLE, partial(self._fill_text, *drawbacks))

    def _add_fold(self, name: str, title: Message, fill: Callable[..., None]) -> None:
        fold = Fold(self._context, title, self._expanded, lambda layout: fill(layout=layout), parent=self)
        fold.head.setObjectName(name)
        fold.head.setProperty("kind", "fold")
        self._folds.addWidget(fold)
        fold.follow()

    def _fill_text(self, *paragraphs: Message, layout: QVBoxLayout) -> None:
        layout.setSpacing(UNIT)
        for paragraph in paragraphs:
            layout.addWidget(self._paragraph(paragraph))

    def _fill_topics(self, topics: Sequence[_Topic], layout: QVBoxLayout) -> None:
        for heading, paragraph in topics:
            layout.addWidget(self._paragraph(heading, Face.SEMIBOLD))
            layout.addWidget(self._paragraph(paragraph))
            layout.addSpacing(UNIT)

    def _fill_risks(self, layout: QVBoxLayout) -> None:
        design_id = self._recommendation.design
        for risk in self._recommendation.risks:
            layout.addWidget(self._paragraph(risk.sentence))
            if risk.effect is not None:
                ask = partial(self.play_requested.emit, design_id, risk.effect.event)
                play = link_button(self._context, msg("Play this failure"), ask)
                play.setObjectName("playRisk")
                play.setAccessibleDescription(self._context.text(risk.cause))
                layout.addWidget(play, 0, Qt.AlignmentFlag.AlignLeft)
            layout.addSpacing(UNIT)

    def _paragraph(self, text: Message | str, face: Face = Face.REGULAR) -> QLabel:
        return plain_label(self._context, text, points=TEXT_POINTS, face=face, wrap=True)


def _neighbours(recommendation: Recommendation) -> list[_Topic]:
    topics: list[_Topic] = []
    if recommendation.price_request is not None:
        topics.append((msg("A close call"), recommendation.price_request))
    topics += [(step.title, step.text) for step in recommendation.steps]
    return topics
