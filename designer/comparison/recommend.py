"""Recommend the variant that ranks first, with its reasons, the rows that others win, and the risks that remain."""

from collections.abc import Collection, Iterator, Sequence
from typing import Protocol

from designer.assessment.risks import Risk
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.comparison.automatic_failover import FailoverAdvice, failover_advice
from designer.comparison.ranking import wording
from designer.comparison.ranking.measures import MEASURES, Question, Tier
from designer.comparison.ranking.order import is_close_call, ranked, wins
from designer.comparison.ranking.scorecard import Scorecard
from designer.model.project import Project

__all__ = [
    "ArchitectsChoice",
    "Question",
    "Reason",
    "Recommendation",
    "architects_choice",
    "question_words",
    "recommendation_of",
]


@record
class Reason:
    """An argument for the recommended design.

    ``instead`` is the design that would win if this question were dismissed; None if the result would not change.
    """

    question: Question
    text: Message
    instead: str | None = None


@record
class Recommendation:
    """The top-ranked design. ``paragraph`` makes the case, and ``grounds`` are its reasons by question.

    ``price`` says where others are better, and ends with the sentence of ``takeover``: the change that would make site
    failover automatic, None if it is unnecessary or impossible. ``dismissed`` are the questions that the user excluded.
    ``close_call`` holds the ids of the designs that are about as good.
    """

    design: str
    grounds: tuple[Reason, ...]
    price: tuple[Message, ...]
    dismissed: tuple[Question, ...] = ()
    takeover: FailoverAdvice | None = None
    paragraph: Message = Message("")
    close_call: tuple[str, ...] = ()
    risks: tuple[Risk, ...] = ()

    @property
    def advantages(self) -> tuple[Message, ...]:
        """Where others are better: ``price`` without the sentence of ``takeover``."""
        return self.price if self.takeover is None else self.price[:-1]

    @property
    def reasons(self) -> tuple[Message, ...]:
        """The grounds as sentences; the paragraph if there are none."""
        return tuple(ground.text for ground in self.grounds) or (self.paragraph,)


@record
class ArchitectsChoice:
    """The design that the project recommends although another ranks first, with the architect's ``reason``.

    ``paragraph`` describes it. ``better`` names the rows that it wins against the first, ``worse`` those that it loses.
    """

    design: str
    reason: str
    paragraph: Message
    better: tuple[Message, ...]
    worse: tuple[Message, ...]


class _Ranked(Protocol):
    """The part of a comparison that is needed here; its module imports this one."""

    @property
    def scorecards(self) -> tuple[Scorecard, ...]: ...

    @property
    def recommendation(self) -> Recommendation | None: ...


def recommendation_of(cards: Sequence[Scorecard], dismissed: Collection[str] = ()) -> Recommendation | None:
    """Recommend one of the variants; None without any. ``dismissed`` holds values of :class:`Question`."""
    if not cards:
        return None
    first, *others = ranked(cards, dismissed)
    rivals = [card for card in others if card.idle <= first.idle]
    close = [rival for rival in rivals if is_close_call(first, rival, dismissed)]
    takeover = None if Question.SITE in dismissed else failover_advice(first.design)
    return Recommendation(
        design=first.design.id,
        grounds=tuple(_grounds(first, rivals, dismissed)),
        price=(
            *(sentence for rival in rivals for sentence in wording.advantages(rival, first)),
            *(wording.exclusion_sentence(card) for card in others if card.idle > first.idle),
            *(() if takeover is None else (takeover.sentence,)),
        ),
        dismissed=tuple(question for question in Question if question in dismissed),
        takeover=takeover,
        paragraph=wording.paragraph(first, rivals, close, dismissed),
        close_call=tuple(card.design.id for card in close),
        risks=first.assessment.risks,
    )


def architects_choice(project: Project, comparison: _Ranked) -> ArchitectsChoice | None:
    """Return the project's own choice; None if it has none among the compared designs, or if that ranks first."""
    cards = {card.design.id: card for card in comparison.scorecards}
    found, chosen = comparison.recommendation, cards.get(project.recommended or "")
    if found is None or chosen is None or chosen.design.id == found.design:
        return None
    first = cards[found.design]
    return ArchitectsChoice(
        design=chosen.design.id,
        reason=project.recommendation_reason,
        paragraph=wording.paragraph(chosen, (), (), ()),
        better=(wording.exclusion_sentence(chosen),) if chosen.idle > first.idle else wording.advantages(chosen, first),
        worse=wording.advantages(first, chosen),
    )


def question_words(question: Question) -> Message:
    return {
        Question.PROMISES: msg("whether the targets are met"),
        Question.NODE: msg("the outcome of a node failure"),
        Question.SITE: msg("the outcome of a site failure"),
        Question.MEMORY: msg("whether all VMs fit into memory after a site failure"),
        Question.LAN: msg("the outcome of a link failure"),
        Question.HEADROOM: msg("whether the memory headroom target is met"),
        Question.WARNINGS: msg("errors and warnings in the design"),
        Question.SERVERS: msg("cost and hardware"),
    }[question]


def _grounds(first: Scorecard, rivals: Sequence[Scorecard], dismissed: Collection[str]) -> Iterator[Reason]:
    """Yield each question on which the first is ahead of a rival, argued against the nearest such rival."""
    leads = [(rival, wins(first, rival)) for rival in rivals]
    for question in (question for question in Question if question not in dismissed):
        asked = [measure for measure in MEASURES if measure.question is question and measure.tier is not Tier.DEGREE]
        for rival, won in leads:
            if measures := [measure for measure in asked if measure in won]:
                without = ranked((first, *rivals), {*dismissed, question})[0]
                instead = None if without is first else without.design.id
                yield Reason(question, wording.comparison_sentence(first, rival, measures), instead)
                break
