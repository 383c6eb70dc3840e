"""Recommend the variant that ranks first, with the reason, its neighbours by cost, and the risks that remain."""

from collections.abc import Collection, Sequence
from enum import StrEnum
from typing import Protocol

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence, with_open_errors
from designer.assessment.drawbacks import drawbacks
from designer.assessment.effects import FailureKind
from designer.assessment.risks import Risk
from designer.base.record import record
from designer.base.texts import Message, sentences
from designer.comparison.automatic_failover import FailoverAdvice, failover_advice, vote_trade_off
from designer.comparison.ranking import wording
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.conditions import conditions_text
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.ranking.order import (
    are_tied,
    better_outcomes,
    missed_counts,
    missed_only_by,
    ranked,
)
from designer.comparison.ranking.steps import CostStep, step_down, step_up
from designer.model.project import Project


class ReasonTopic(StrEnum):
    """What a reason is about. Projects may store these values as dismissed, which no longer changes the ranking."""

    PROMISES = "targets"
    NODE = "node-loss"
    SITE = "site-loss"
    MEMORY = "not-started-after-site-loss"
    LAN = "lan-cut"
    HEADROOM = "memory-headroom"
    WARNINGS = "warnings"
    SERVERS = "nodes"


_QUESTIONS = {
    OverviewTopic.HARDWARE: ReasonTopic.SERVERS,
    OverviewTopic.COST: ReasonTopic.SERVERS,
    OverviewTopic.NODE: ReasonTopic.NODE,
    OverviewTopic.SITE: ReasonTopic.SITE,
    OverviewTopic.LINK: ReasonTopic.LAN,
    OverviewTopic.HEADROOM: ReasonTopic.HEADROOM,
    OverviewTopic.WARNINGS: ReasonTopic.WARNINGS,
}
_FAILURES: dict[FailureKind | None, ReasonTopic] = {
    FailureKind.NODE: ReasonTopic.NODE,
    FailureKind.SITE: ReasonTopic.SITE,
    FailureKind.LINK: ReasonTopic.LAN,
}


@record
class Reason:
    """The argument for the recommended design. ``instead`` is the design that would rank first but for it, if known."""

    question: ReasonTopic
    text: Message
    instead: str | None = None


@record
class Recommendation:
    """The top-ranked design. ``grounds`` holds the deciding reason, and ``price`` what the client gives up.

    ``takeover`` is the change that would make site failover automatic, None if it is impossible or a variant has it.
    ``tied_with`` holds the ids of the equals whose cost does not decide, and ``price_request`` says what would settle
    that. ``price_warning`` says why the costs may not compare.
    """

    design: str
    grounds: tuple[Reason, ...]
    price: tuple[Message, ...]
    dismissed: tuple[ReasonTopic, ...] = ()
    takeover: FailoverAdvice | None = None
    tied_with: tuple[str, ...] = ()
    risks: tuple[Risk, ...] = ()
    price_request: Message | None = None
    price_warning: Message | None = None
    step_down: CostStep | None = None
    step_up: CostStep | None = None
    depends_on: Message | None = None

    @property
    def close_call(self) -> tuple[str, ...]:
        """The released name of ``tied_with``."""
        return self.tied_with

    @property
    def steps(self) -> tuple[CostStep, ...]:
        return tuple(step for step in (self.step_down, self.step_up) if step is not None)

    @property
    def reasons(self) -> tuple[Message, ...]:
        return tuple(reason.text for reason in self.grounds)

    @property
    def deciding(self) -> Message:
        return sentences(*self.reasons)

    @property
    def gives_up(self) -> tuple[Message, ...]:
        return self.price

    @property
    def paragraph(self) -> Message:
        return sentences(self.deciding, *self.gives_up)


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
    def assessments(self) -> tuple[Assessment, ...]: ...

    @property
    def recommendation(self) -> Recommendation | None: ...


def recommendation_of(variants: Sequence[Assessment], dismissed: Collection[str] = ()) -> Recommendation | None:
    """Recommend one of the variants, the earlier of equals; None without any that has VMs."""
    as_stated = ranked([variant for variant in variants if variant.design.vms])
    if not as_stated:
        return None
    first, *rivals = order = on_common_targets(as_stated)
    topic, deciding = wording.deciding_sentence(order)
    tied = [rival for rival in rivals if are_tied(first, rival)]
    others = [rival for rival in rivals if not are_tied(first, rival)]
    return Recommendation(
        design=first.design.id,
        grounds=(_reason(order, topic, with_open_errors(deciding, as_stated)),),
        price=_trade_offs(as_stated[0]),
        dismissed=dismissed_questions(dismissed),
        takeover=None if any(map(_fails_over, order)) else first.derived(_advice),
        tied_with=tuple(rival.design.id for rival in tied),
        risks=as_stated[0].risks,
        price_request=wording.settling_text(first, tied),
        price_warning=wording.price_warning(first, rivals),
        step_down=step_down(first, others),
        step_up=step_up(first, others),
        depends_on=conditions_text(first, others),
    )


def dismissed_questions(stored: Collection[str]) -> tuple[ReasonTopic, ...]:
    return tuple(question for question in ReasonTopic if question in stored)


def architects_choice(project: Project, comparison: _Ranked) -> ArchitectsChoice | None:
    """Return the project's own choice; None if it has none among the compared designs, or if that ranks first."""
    variants = {variant.design.id: variant for variant in comparison.assessments}
    recommendation, chosen = comparison.recommendation, variants.get(project.recommended or "")
    if recommendation is None or chosen is None or chosen.design.id == recommendation.design:
        return None
    first = variants[recommendation.design]
    return ArchitectsChoice(
        design=chosen.design.id,
        reason=project.recommendation_reason,
        paragraph=sentences(status_sentence(chosen), *_trade_offs(chosen)),
        better=() if chosen.idle_count > first.idle_count else wording.advantages(chosen, first),
        worse=wording.advantages(first, chosen),
    )


def _reason(order: Sequence[Assessment], topic: OverviewTopic, text: Message) -> Reason:
    """Name the runner-up if it is ahead without the target that decides, or in its outcomes where the cost does."""
    question = _QUESTIONS.get(topic, ReasonTopic.PROMISES)
    if len(order) == 1:
        return Reason(question, text)
    first, rival, *_ = order
    is_ahead = question is ReasonTopic.SERVERS and bool(better_outcomes(rival, first))
    if topic is OverviewTopic.TARGETS and (checks := missed_only_by(rival, first)):
        kind = next((kind for kind, effect in rival.singles.by_kind if effect == checks[0].effect), None)
        question = ReasonTopic.HEADROOM if checks[0].id == "headroom" else _FAILURES.get(kind, ReasonTopic.PROMISES)
        is_ahead = missed_counts(rival, but=checks[0]) < missed_counts(first)
    return Reason(question, text, rival.design.id if is_ahead else None)


def _advice(variant: Assessment) -> FailoverAdvice | None:
    return failover_advice(variant.design)


def _fails_over(variant: Assessment) -> bool:
    """Whether the variant meets every target and recovers from a lost site automatically."""
    return variant.meets_targets and all(effect.is_automatic for effect in variant.singles.of(FailureKind.SITE))


def _trade_offs(variant: Assessment) -> tuple[Message, ...]:
    """Say what the client accepts with the variant."""
    if not variant.design.vms:
        return ()
    for_votes = vote_trade_off(variant)
    return drawbacks(variant) if for_votes is None else (*drawbacks(variant), for_votes)
