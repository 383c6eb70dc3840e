"""Rate a failure of a design. Whoever colours a failure asks here, so that it has one colour everywhere.

The outcome alone does not decide. An automatic failover is good, but it is bad if it takes longer than the RTO, and
doubtful if one node has failed and the VMs were to restart on site.
"""

from collections.abc import Iterable

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, effect_of, single_kind
from designer.assessment.outcome_words import Judgement
from designer.assessment.recovery import Means
from designer.assessment.recovery_texts import BACKUPS_LOST
from designer.assessment.targets import exceeds_rpo, exceeds_rto, is_restored_as_required, lacks_only_wait
from designer.base.texts import Message, msg, with_commas
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.summary import Verdict

_BEST_FIRST = (Judgement.GOOD, Judgement.DOUBTFUL, Judgement.BAD)


class FailureRating(Struct, frozen=True):
    """``remark`` says in lower case why the failure is rated worse than the words of its outcome suggest."""

    tone: Judgement
    remark: Message | None = None

    @property
    def severity(self) -> int:
        """Sort key; higher is worse."""
        return _BEST_FIRST.index(self.tone)


def rate_failure(design: Design, effect: Effect) -> FailureRating:
    if exceeds_rto(design, effect):
        remark = msg("RTO not proven") if lacks_only_wait(design, effect) else msg("misses the RTO")
        return FailureRating(Judgement.BAD, remark)
    if exceeds_rpo(design, effect):
        return FailureRating(Judgement.BAD, msg("misses the RPO"))
    if effect.restore and not effect.restore.is_possible:
        return FailureRating(Judgement.BAD, BACKUPS_LOST)
    if is_restored_as_required(design, effect):
        return FailureRating(Judgement.DOUBTFUL)
    if effect.impact.tone is not Judgement.GOOD:
        return FailureRating(effect.impact.tone)
    if effect.is_race or effect.rpo_s:
        return FailureRating(Judgement.DOUBTFUL)
    return _rate_automatic(design, effect)


def _rate_automatic(design: Design, effect: Effect) -> FailureRating:
    kind = single_kind(design, effect)
    if kind is FailureKind.NODE and effect.changes_site and design.requires_restart_on_site:
        return FailureRating(Judgement.DOUBTFUL, msg("misses restart on site"))
    stops_vms = effect.response is not Means.UNAFFECTED and effect.stopped_count > 0
    if kind is FailureKind.LINK and stops_vms:
        return FailureRating(Judgement.DOUBTFUL, msg("no second path"))
    return FailureRating(Judgement.GOOD)


def rate_worst(design: Design, effects: Iterable[Effect]) -> FailureRating:
    """Rate a cell that stands for several failures."""
    ratings = [rate_failure(design, effect) for effect in effects]
    return max(ratings, key=lambda rating: rating.severity)


def rate_verdict(design: Design, event: str, verdict: Verdict) -> FailureRating:
    """Rate a row of the failure matrix."""
    return rate_failure(design, effect_of(design, parse_target(event, design), verdict))


def with_missed_rto(design: Design, effects: Iterable[Effect], time: Message) -> Message | None:
    """Mark an outage in a table as these failures are rated; None if they all meet their RTO."""
    late = [effect for effect in effects if exceeds_rto(design, effect)]
    if not late:
        return None
    if all(lacks_only_wait(design, effect) for effect in late):
        return with_commas(time, msg("RTO not proven"))
    return msg("{value}, target missed", value=time)
