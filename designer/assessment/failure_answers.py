"""The worst failure of a kind in a few words, as If this fails, the terminal and the films show it."""

from collections.abc import Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.event_result import ReplayableResult
from designer.assessment.failure_rating import rate_failure, rate_worst
from designer.assessment.link_pauses import shorter_equipment_pause
from designer.assessment.outcome_words import (
    ASSUMED_LOSS,
    Judgement,
    joined,
    left_out_note,
    lost_data_note,
    on_site_label,
    stop_text,
)
from designer.assessment.ransomware import Attack
from designer.assessment.recovery import Means
from designer.assessment.recovery_texts import loss_note, outage_cell, outage_clause
from designer.assessment.takeover_texts import takeovers_note
from designer.assessment.targets import exceeds_rto
from designer.assessment.worst_case import WorstCase
from designer.assessment.worst_case_texts import other_failure_note
from designer.base.texts import Message, as_message, msg, msg_in, msg_n
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.design import Design
from designer.resilience.cluster.action_targets import RANSOMWARE_ATTACK
from designer.resilience.evaluation.configured_off import configured_off_note

DOES_NOT_APPLY = msg("This event does not apply to the design.")
RESTORE = msg_in("outcome", "Restore from backup")


class OverviewAnswer(Struct, frozen=True):
    """One variant's cell: a few words, a lower-case second line, and the explanation in full sentences.

    ``tone`` is None where there is nothing to rate. ``event`` is the failure that the cell describes, if any.
    ``loss`` is the clause of the note that says which data is lost, and ``shown_by`` is the event to play.
    """

    text: Message
    reason: Message
    note: Message | None = None
    tone: Judgement | None = None
    event: str = ""
    loss: Message | None = None
    shown_by: ReplayableResult | None = None


def blank_answer(reason: Message) -> OverviewAnswer:
    return OverviewAnswer(as_message("–"), reason)


def failure_answer(
    design: Design, kind: FailureKind, worst: WorstCase | None, *, with_time: bool = True
) -> OverviewAnswer:
    """Word and rate the worst failure of one kind."""
    if worst is None:
        return blank_answer(DOES_NOT_APPLY)
    if worst.recovery.needs_backup:
        answer = _restore_answer(design, worst)
    else:
        answer = _recovery_answer(design, kind, worst, with_time=with_time)
    others = worst.worse_in_part(counts_place=kind is FailureKind.NODE)
    if kind is FailureKind.LINK:
        others += _rated_worse(design, worst, told=(worst.gravest, *others))
    notes = (other_failure_note(design, other, worst.gravest) for other in others)
    return replace(answer, note=joined(answer.note, *notes))


def attack_answer(attack: Attack | None) -> OverviewAnswer:
    if attack is None:
        return blank_answer(msg("No backup policy is stated."))
    if attack.recovery.means is Means.LOST:
        loss = msg("all data can be lost")
        return OverviewAnswer(
            msg("No backup is safe"), attack.explanation, loss, Judgement.BAD, RANSOMWARE_ATTACK.target, loss
        )
    note = joined(outage_cell(attack.recovery), attack.reach)
    return OverviewAnswer(RESTORE, attack.explanation, note, Judgement.DOUBTFUL, RANSOMWARE_ATTACK.target)


def kept_data_note(effect: Effect) -> Message | None:
    """Say what an answer only implies; None if data is lost."""
    if effect.rpo_s or any(takeover.loss_s for takeover in effect.takeovers):
        return None
    return msg("no protected VM loses data") if effect.loses_only_copy else msg("no data lost")


def _rated_worse(design: Design, worst: WorstCase, told: Sequence[Effect]) -> tuple[Effect, ...]:
    """Return the failure that gives the answer its colour, unless one that the answer tells of explains it."""
    worst_rated = max(worst.effects, key=lambda effect: rate_failure(design, effect).severity)
    is_explained = rate_worst(design, told).severity >= rate_failure(design, worst_rated).severity
    return () if is_explained else (worst_rated,)


def _restore_answer(design: Design, worst: WorstCase) -> OverviewAnswer:
    effect, recovery = worst.gravest, worst.recovery
    rating = rate_worst(design, worst.effects)
    loss = loss_note(recovery)
    count = None if recovery.count == len(design.vms) else msg_n("{n} VM", "{n} VMs", recovery.count)
    if recovery.means is Means.LOST:
        note = joined(count, loss)
        return OverviewAnswer(effect.impact.label, effect.explanation, note, rating.tone, effect.event, loss=loss)
    time = outage_cell(recovery)
    note = joined(count, time, loss, rating.remark)
    return OverviewAnswer(RESTORE, effect.explanation, note, rating.tone, effect.event, loss=loss)


def _recovery_answer(design: Design, kind: FailureKind, worst: WorstCase, *, with_time: bool) -> OverviewAnswer:
    """Say how the VMs recover from the worst failure of a kind.

    The note gives the number of VMs, the time, the lost data and the VMs that the design does not cover.
    """
    effect = worst.gravest
    counting_label = _counting_label(design, kind, worst)
    count = None if counting_label else _count_note(design, worst)
    time = _time_note(design, worst, with_time=with_time)
    loss = _loss_note(design, worst)
    data = loss or failure_words_of(design).exposure(failure.protection_note for failure in (effect, *worst.effects))
    left_out = None if _are_all_off(design, worst) else _left_out_note(worst, is_brief=bool(time and data))
    is_in_label = not (effect.stopped_count or effect.left_out)
    takeovers = None if is_in_label else takeovers_note(effect.takeovers)
    configured = configured_off_note(design, effect.off_as_configured)
    is_late = any(exceeds_rto(design, failure) for failure in worst.effects)
    rating = rate_worst(design, worst.effects)
    return OverviewAnswer(
        text=msg("No restart") if _only_pauses_io(worst) else counting_label or effect.impact.label,
        reason=effect.explanation,
        note=joined(count, time, data, takeovers, left_out, configured, msg("misses the RTO") if is_late else None),
        tone=rating.tone,
        event=effect.event,
        loss=loss,
    )


def _counting_label(design: Design, kind: FailureKind, worst: WorstCase) -> Message | None:
    """Return a label that counts VMs, where the name of an automatic outcome would say too little."""
    effect = worst.gravest
    if worst.off_count:
        return _off_text(worst.off_count) if effect.response < Means.MANUAL else None
    if kind is FailureKind.SITE or effect.response is not Means.ON_SITE or not effect.on_site_count:
        return None
    return on_site_label(design, effect.on_site_count)


def _count_note(design: Design, worst: WorstCase) -> Message | None:
    effect, words = worst.gravest, failure_words_of(design)
    if _are_all_off(design, worst):
        return words.count_of_all(_off_text(len(design.vms)))
    if worst.off_count and effect.loses_quorum:
        return joined(stop_text(design, effect.interrupted_count), _off_text(worst.off_count))
    if worst.off_count:
        return _off_text(worst.off_count)
    if not effect.stopped_count or _left_out_note(worst, is_brief=False):  # a cell has room for one count
        return None
    worst_hit = effect.down_count or effect.moved_count + effect.paused_count
    if 0 < worst_hit < effect.stopped_count:
        return msg_n("{some} of {n} VM", "{some} of {n} VMs", effect.stopped_count, some=worst_hit)
    count = msg_n("{n} VM", "{n} VMs", effect.stopped_count)
    return words.count_of_all(count) if effect.down_count == len(design.vms) else count


def _are_all_off(design: Design, worst: WorstCase) -> bool:
    covered_count = len(design.vms) - len(worst.gravest.left_out)
    return worst.gravest.response >= Means.MANUAL and 0 < worst.off_count == covered_count


def _only_pauses_io(worst: WorstCase) -> bool:
    return worst.gravest.response is Means.UNAFFECTED and worst.io_pause_s > 0 and not worst.takeovers


def _time_note(design: Design, worst: WorstCase, *, with_time: bool) -> Message | None:
    if _only_pauses_io(worst):
        if shorter_equipment_pause(design, worst):
            return msg("I/O pauses for {time} if replication is cut", time=worst.io_pause_text)
        return msg("I/O pauses for {time}", time=worst.io_pause_text)
    if not with_time or worst.rto_s == inf or not worst.recovery.time_s:
        return None
    time = outage_cell(worst.recovery)
    return msg("{time} at worst", time=time) if worst.gravest.is_race else msg("downtime: {time}", time=time)


def _loss_note(design: Design, worst: WorstCase) -> Message | None:
    effect, recovery = worst.gravest, worst.recovery
    if recovery.loss_s > recovery.of_vms.loss_s:
        return loss_note(recovery)
    if effect.data_loss is DataLoss.INTERVAL:
        return lost_data_note(effect.rpo_s)
    if effect.is_loss_assumed:
        return ASSUMED_LOSS
    if not effect.rpo_s:
        return None
    return failure_words_of(design).data_of_stranded_vms if worst.off_count else msg("data may be lost")


def _left_out_note(worst: WorstCase, *, is_brief: bool) -> Message | None:
    if worst.most_left_out.left_out_restore:
        recovery = worst.left_out_recovery
        restored = msg_n(
            "restoring {n} VM from backup takes {time}",
            "restoring {n} VMs from backup takes {time}",
            recovery.count,
            time=outage_cell(recovery),
        )
        waiting = len(worst.most_left_out.left_out) - recovery.count
        as_planned = msg("{count} off as planned", count=waiting) if waiting else None
        return joined(restored if recovery.means is Means.RESTORE else outage_clause(recovery), as_planned)
    planned = worst.gravest.planned_off_count
    is_all_planned = planned and worst.left_out_note == left_out_note(planned, planned)
    return msg("{count} off as planned", count=planned) if is_brief and is_all_planned else worst.left_out_note


def _off_text(count: int) -> Message:
    return msg_n("{n} VM stays off", "{n} VMs stay off", count)
