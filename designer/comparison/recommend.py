"""Recommend the variant that ranks first, with the reason, the open questions, its neighbours, and its risks."""

from collections.abc import Sequence
from copy import replace
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Protocol

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence, with_open_errors
from designer.assessment.drawbacks import drawbacks, maintenance_drawback
from designer.assessment.effects import FailureKind
from designer.assessment.further_risks import further_risks
from designer.assessment.risks import Risk
from designer.base.texts import Message, msg, sentences
from designer.comparison.proposal.considered_texts import unlisted_saving_text
from designer.comparison.questions.question import OpenQuestion
from designer.comparison.questions.selection import open_questions
from designer.comparison.ranking import wording
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.conditions import conditions_text
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.ranking.order import (
    better_outcomes,
    is_close_call,
    is_ruled_out,
    missed_counts,
    missed_only_by,
    ranked,
)
from designer.comparison.ranking.steps import CostStep, runner_up, step_down, step_up
from designer.comparison.vote_trade_off import vote_trade_off
from designer.model.project import Project
from designer.model.unknowns import has_unknown_failover


class ReasonTopic(StrEnum):
    """What a reason is about."""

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


class Reason(Struct, frozen=True):
    """The argument for the recommended design. ``instead`` is the design that would rank first but for it, if known."""

    question: ReasonTopic
    text: Message
    instead: str | None = None


@dataclass(frozen=True, slots=True)
class Recommendation:
    """The design that ranks first, with the reason and all else that is said about it.

    ``grounds`` holds the deciding reason. ``price`` is no amount of money: it lists the drawbacks that the client
    accepts. ``gives_up`` are those of them in which another variant does better, and what a 1+1 lacks.

    ``questions`` ask what could change the first place.

    ``tied_with`` holds the ids of the equals whose cost does not decide, and ``price_request`` says what would settle
    that. ``price_warning`` says why the costs may not compare.
    """

    design: str
    grounds: tuple[Reason, ...]
    price: tuple[Message, ...]
    tied_with: tuple[str, ...] = ()
    price_request: Message | None = None
    price_warning: Message | None = None
    step_down: CostStep | None = None
    step_up: CostStep | None = None
    depends_on: Message | None = None
    assessment: Assessment | None = field(default=None, compare=False, repr=False)
    gives_up: tuple[Message, ...] = ()
    runner_up: CostStep | None = None
    questions: tuple[OpenQuestion, ...] = ()

    @property
    def risks(self) -> tuple[Risk, ...]:
        """The risks beyond the overview's rows. They are computed on first use, which takes seconds for many VMs."""
        return () if self.assessment is None else further_risks(self.assessment)

    @property
    def steps(self) -> tuple[CostStep, ...]:
        return tuple(step for step in (self.step_down, self.runner_up, self.step_up) if step is not None)

    @property
    def reasons(self) -> tuple[Message, ...]:
        return tuple(reason.text for reason in self.grounds)

    @property
    def deciding(self) -> Message:
        return sentences(*self.reasons)

    @property
    def paragraph(self) -> Message:
        return sentences(self.deciding, *self.price)


class ArchitectsChoice(Struct, frozen=True):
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


def recommendation_of(variants: Sequence[Assessment]) -> Recommendation | None:
    """Recommend one of the variants, the earlier of equals; None without any that has VMs."""
    as_stated = _ranked_with_vms(variants)
    if not as_stated:
        return None
    first, *rivals = order = on_common_targets(as_stated)
    first_place = _first_place(order, as_stated)
    others = [rival for rival in rivals if not is_close_call(first, rival)]
    working = [rival for rival in as_stated[1:] if not rival.idle_count and not is_ruled_out(rival)]
    for_votes = _given_up_for_votes(as_stated[0], working)
    for_mirror = _given_up_for_mirror(as_stated[0], working)
    for_servers = tuple(filter(None, (maintenance_drawback(first.design),)))
    return replace(
        first_place,
        grounds=tuple(_with_runner_up(reason, order) for reason in first_place.grounds),
        price=(*drawbacks(as_stated[0]), *for_votes, *for_mirror) if rivals else _trade_offs(as_stated[0]),
        gives_up=(*drawbacks(as_stated[0], working), *for_votes, *for_mirror, *for_servers),
        step_down=step_down(first, others),
        runner_up=None if first_place.tied_with else runner_up(first, others),
        step_up=step_up(first, others),
        depends_on=conditions_text(first),
        assessment=as_stated[0],
    )


def with_unlisted_saving(project: Project, recommendation: Recommendation | None) -> Recommendation | None:
    """Add to the deciding reason, wherever that is shown, the cheaper variant that the firm's price list kept out."""
    if recommendation is None:
        return None
    saving = unlisted_saving_text(project, recommendation.design)
    if saving is None:
        return recommendation
    grounds = tuple(replace(reason, text=sentences(reason.text, saving)) for reason in recommendation.grounds)
    return replace(recommendation, grounds=grounds)


def overruling_choice(project: Project, comparison: _Ranked) -> Assessment | None:
    """Return the starred variant; None if there is none among the compared designs, or if it ranks first."""
    recommendation = comparison.recommendation
    if recommendation is None or project.recommended == recommendation.design:
        return None
    return next((variant for variant in comparison.assessments if variant.design.id == project.recommended), None)


def architects_choice(project: Project, comparison: _Ranked) -> ArchitectsChoice | None:
    """Set the :func:`overruling_choice`, if there is one, against the variant that ranks first."""
    recommendation, chosen = comparison.recommendation, overruling_choice(project, comparison)
    if recommendation is None or chosen is None:
        return None
    first = next(variant for variant in comparison.assessments if variant.design.id == recommendation.design)
    return ArchitectsChoice(
        design=chosen.design.id,
        reason=project.recommendation_reason,
        paragraph=choice_paragraph(chosen),
        better=() if chosen.idle_count > first.idle_count else wording.advantages(chosen, first),
        worse=wording.advantages(first, chosen),
    )


def choice_paragraph(chosen: Assessment) -> Message:
    """Say how the architect's choice stands with the targets, and what the client accepts with it."""
    return sentences(status_sentence(chosen), *_trade_offs(chosen))


def _ranked_with_vms(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Rank the variants. One whose results are unknown is nobody's rival, and is returned only for want of another."""
    order = ranked([variant for variant in variants if variant.design.vms and not variant.design.is_today])
    return tuple(variant for variant in order if not has_unknown_failover(variant.design)) or order[:1]


def _first_place(order: Sequence[Assessment], as_stated: Sequence[Assessment]) -> Recommendation:
    """Build the opening of the recommendation: the first variant, the reason, its ties and the open questions.

    ``order`` holds the ranked variants on their common targets, and ``as_stated`` on their own.
    """
    first, *rivals = order
    topic, deciding = wording.deciding_sentence(order)
    tied = [rival for rival in rivals if is_close_call(first, rival)]
    return Recommendation(
        design=first.design.id,
        grounds=(_reason(order, topic, with_open_errors(deciding, as_stated)),),
        price=(),
        tied_with=tuple(rival.design.id for rival in tied),
        price_request=wording.settling_text(first, tied),
        price_warning=wording.price_warning(first, rivals),
        questions=open_questions(order),
    )


def _reason(order: Sequence[Assessment], topic: OverviewTopic, text: Message) -> Reason:
    """Return the deciding reason with its topic.

    If a target decides, ``instead`` names the runner-up if that would be ahead without the target.
    """
    if len(order) > 1 and topic is OverviewTopic.TARGETS:
        first, rival, *_ = order
        if checks := missed_only_by(rival, first):
            kind = next((kind for kind, effect in rival.singles.by_kind if effect == checks[0].effect), None)
            question = ReasonTopic.HEADROOM if checks[0].id == "headroom" else _FAILURES.get(kind, ReasonTopic.PROMISES)
            is_ahead = missed_counts(rival, but=checks[0]) < missed_counts(first)
            return Reason(question, text, rival.design.id if is_ahead else None)
    return Reason(_QUESTIONS.get(topic, ReasonTopic.PROMISES), text)


def _with_runner_up(reason: Reason, order: Sequence[Assessment]) -> Reason:
    """Where the cost decides, name the runner-up if it has a better outcome."""
    if len(order) == 1 or reason.question is not ReasonTopic.SERVERS:
        return reason
    first, rival, *_ = order
    return replace(reason, instead=rival.design.id) if any(better_outcomes(rival, first)) else reason


def _given_up_for_votes(variant: Assessment, rivals: Sequence[Assessment]) -> tuple[Message, ...]:
    """Say what the removed votes cost when the LAN is cut, unless no rival does better then."""
    trade_off = vote_trade_off(variant)
    if trade_off is None or variant.lan_cut is None:
        return ()
    for rival in rivals:
        cut = rival.lan_cut
        if cut is not None and not cut.is_race and cut.stopped_count < variant.lan_cut.stopped_count:
            return (trade_off,)
    return ()


def _given_up_for_mirror(variant: Assessment, rivals: Sequence[Assessment]) -> tuple[Message, ...]:
    """Say what a far mirror adds to a write, unless every rival has one too."""
    if variant.slower_writes is None or all(rival.slower_writes for rival in rivals):
        return ()
    return (variant.slower_writes,)


def _trade_offs(variant: Assessment) -> tuple[Message, ...]:
    """Say what the client accepts with the variant."""
    if not variant.design.vms:
        return ()
    for_votes = vote_trade_off(variant)
    return drawbacks(variant) if for_votes is None else (*drawbacks(variant), for_votes)


def nothing_ranked_text(project: Project) -> Message:
    """Say why there is no recommendation."""
    if project.designs == (project.today,):
        return msg("Today is not ranked. Duplicate it to plan an improvement, or add variants.")
    return msg("No variant has a primary site and VMs yet.")
