"""The cards of If this fails now: the worst failure of each kind, in the words of Design's cards and without times."""

from copy import replace

from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.failure_answers import RESTORE, OverviewAnswer, blank_answer, failure_answer
from designer.assessment.outcome_words import (
    OUTCOME_WORDS,
    RESTARTS_ELSEWHERE,
    Judgement,
    joined,
    left_out_note,
    on_site_label,
    stay_off_note,
)
from designer.base.texts import (
    Message,
    as_message,
    capitalised,
    msg,
    msg_in,
    msg_n,
    sentences,
    with_aside,
    with_commas,
    with_label,
)
from designer.drawing.graphics.ink import Role
from designer.film.if_fails.outlook import KINDS, Lookout, Outlook
from designer.film.if_fails.trial import RecoveryMode, TrialResult
from designer.film.lanes import AS_DESIGNED, ProtectionLevel
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import LossKind, describe
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.configured_off import configured_off_note

_NOTHING_LEFT = blank_answer(msg("Nothing of this kind can fail now."))
_KIND_NAMES: dict[FailureKind, Message | SiteText] = {
    FailureKind.NODE: msg_in("reduced against the failure of", "server"),
    FailureKind.SITE: SiteText(
        msg_in("reduced against the failure of", "site"), msg_in("reduced against the failure of", "rack")
    ),
    FailureKind.LINK: msg_in("reduced against the failure of", "link"),
    FailureKind.ARRAY: msg_in("reduced against the failure of", "storage"),
    FailureKind.ARBITER: msg_in("reduced against the failure of", "witness"),
}
_REDUCED = msg("This ends worse than in the healthy design.")


def outlook_cards(lookout: Lookout, outlook: Outlook) -> tuple[OverviewAnswer, ...]:
    """Return a card for a node, a site, a link and an array, for one of the lookout's outlooks."""
    return tuple(_card(lookout, outlook, kind) for kind in KINDS)


def protection_level(design: Design, outlook: Outlook) -> ProtectionLevel:
    """Say against which kinds of failure protection is reduced: ``weaker against failures: server, site``.

    The colour is graver if a node is among them, because that failure is the likeliest, and during an outage. An
    outage of all VMs leaves no protection.
    """
    if outlook.has_outage and not outlook.is_any_running:
        return ProtectionLevel(Role.FAILED, msg_in("protection", "none"), len(FailureKind))
    kinds = outlook.reduced_kinds
    if not kinds:
        return AS_DESIGNED
    text = msg(
        "weaker against failures: {kinds}",
        kinds=with_commas(*(worded_for(_KIND_NAMES[kind], design) for kind in kinds)),
    )
    is_grave = FailureKind.NODE in kinds or outlook.has_outage
    return ProtectionLevel(Role.FAILED if is_grave else Role.PENDING, text, len(kinds))


def worse_texts(design: Design, outlook: Outlook) -> tuple[Message, ...]:
    """Give the worst failure of each kind against which protection is reduced, each on one line."""
    worst = dict.fromkeys(filter(None, map(outlook.worst, outlook.reduced_kinds)))
    results = (result for result in worst if not _changes_nothing(result))
    worded = ((_label(design, result), _note(design, result) or _name(design, result)) for result in results)
    return tuple(with_aside(label, note) for label, note in worded)


def _card(lookout: Lookout, outlook: Outlook, kind: FailureKind) -> OverviewAnswer:
    design = lookout.design
    result = outlook.on_card(kind)
    if result is None:
        return _NOTHING_LEFT
    event = msg("Failure: {what}.", what=describe(design, ((result.loss,),)))
    is_reduced = result in outlook.worse
    reason = sentences(event, _REDUCED if is_reduced else None)
    card = OverviewAnswer(_label(design, result), reason, _note(design, result), _tone(design, result), result.event)
    if outlook.are_vms_down and _changes_nothing(result):
        return OverviewAnswer(msg("No further impact"), event, event=result.event)
    if is_reduced:
        return card
    # Design also judges the targets and the services, and the same outcome must not get two names or two colours.
    worst = single_effects(design).worst_on_card(kind)
    assessed = failure_answer(design, kind, worst, with_time=False)
    if worst is None or assessed.tone is None or (assessed.text, assessed.tone) == (card.text, card.tone):
        return card
    count, usual_count = len(result.restarted), worst.gravest.on_site_count
    are_both_counts = (card.text, assessed.text) == (on_site_label(design, count), on_site_label(design, usual_count))
    if are_both_counts and count != usual_count:  # plainly another outcome, so no failure needs to be played
        return card
    usual = lookout.designed_on_card(kind)
    is_same_outcome = usual is not None and _outline(usual) == _outline(result)
    return replace(card, text=assessed.text, tone=assessed.tone) if is_same_outcome else card


def _changes_nothing(result: TrialResult) -> bool:
    return _is_harmless(result) and not (result.pauses_io or result.redirects_io or result.configured_off)


def _outline(result: TrialResult) -> tuple[object, ...]:
    """Return what a card says of the result, without the name of what fails."""
    data = result.loses_changes, result.may_lose_changes, result.loses_only_copy, result.switches_storage
    counts = len(result.restarted), result.moved_count, result.restored_count
    return result.loss.kind, result.recovery, result.gravity, data, counts


def _is_harmless(result: TrialResult) -> bool:
    return result.recovery is RecoveryMode.NONE and not (result.down_count or result.loses_data)


def _off_count(result: TrialResult) -> int:
    return result.down_count - result.planned_off_count


def _is_all_restored(result: TrialResult) -> bool:
    return result.loses_only_copy and 0 < result.restored_count == result.down_count


def _label(design: Design, result: TrialResult) -> Message:
    if _is_all_restored(result):
        return RESTORE
    if result.recovery is RecoveryMode.NONE:
        if result.down_count:
            return stay_off_note(design, _off_count(result) or result.down_count)
        if result.loses_data:
            return msg("Data loss")
        return OUTCOME_WORDS[Outcome.N].label if _changes_nothing(result) else msg("No restart")
    if result.needs_administrator:
        return OUTCOME_WORDS[Outcome.M_T if result.moved_count or result.switches_storage else Outcome.Q].label
    if result.recovery is RecoveryMode.IMPOSSIBLE:
        return OUTCOME_WORDS[Outcome.O].label
    if off_count := _off_count(result):
        return stay_off_note(design, off_count)
    return _automatic_label(design, result)


def _automatic_label(design: Design, result: TrialResult) -> Message:
    if result.kind is FailureKind.NODE and result.moved_count:
        return worded_for(RESTARTS_ELSEWHERE, design)
    if result.moved_count or result.switches_storage:
        return OUTCOME_WORDS[Outcome.X].label
    return on_site_label(design, len(result.restarted)) if result.restarted else msg("No restart")


def _note(design: Design, result: TrialResult) -> Message | None:
    """Return a card's second line: what fails, and what the label leaves out. A harmless failure is not named."""
    configured = configured_off_note(design, result.configured_off)
    if _is_harmless(result) and configured is None:
        if result.pauses_io:
            return msg("I/O pauses")
        return msg("redirected I/O, which is slower") if result.redirects_io else None
    off_count = _off_count(result)
    is_counted_by_label = result.recovery in {RecoveryMode.NONE, RecoveryMode.AUTOMATIC} and not _is_all_restored(
        result
    )
    off = stay_off_note(design, off_count) if off_count and not is_counted_by_label else None
    notes = joined(_data_note(design, result), off, _planned_note(result), configured)
    name = _name(design, result)
    return name if notes is None else with_label(name, notes)


def _name(design: Design, result: TrialResult) -> Message:
    loss = result.loss
    is_element = loss.kind in {LossKind.NODE, LossKind.SITE, LossKind.ARRAY}
    return as_message(design.name_of(loss.id)) if is_element else capitalised(describe(design, ((loss,),)))


def _data_note(design: Design, result: TrialResult) -> Message | None:
    if result.loses_changes:
        return msg("recent data is lost")
    if result.may_lose_changes:
        return msg("data may be lost")
    if result.loses_only_copy and result.has_no_backup_left:
        return msg("no copy or backup is left")
    is_in_label = _is_all_restored(result)
    return failure_words_of(design).data_of_stranded_vms if result.loses_only_copy and not is_in_label else None


def _planned_note(result: TrialResult) -> Message | None:
    if _is_all_restored(result):
        return None
    if result.restored_count:
        return msg_n("{n} VM needs a restore", "{n} VMs need a restore", result.restored_count)
    return left_out_note(result.planned_off_count, result.planned_off_count) if result.planned_off_count else None


def _tone(design: Design, result: TrialResult) -> Judgement | None:
    if _is_harmless(result):
        return Judgement.GOOD
    if _off_count(result):
        return Judgement.BAD
    leaves_site = result.kind is FailureKind.NODE and result.moved_count > 0 and design.requires_restart_on_site
    is_avoidable = leaves_site or result.kind is FailureKind.LINK or result.winner is not None
    is_smooth = result.recovery is RecoveryMode.AUTOMATIC and not result.loses_data
    return Judgement.GOOD if is_smooth and not is_avoidable else Judgement.DOUBTFUL
