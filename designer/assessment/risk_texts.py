"""What a class of failure does, worded for the client."""

from collections.abc import Iterator

from designer.analysis.outage_causes import Cause
from designer.assessment.by_architecture import PROTECTION_SENTENCES, failure_words_of
from designer.assessment.effect import Effect
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine
from designer.assessment.failure_names import PartClass
from designer.assessment.outcome_words import stop_text
from designer.assessment.recovery import Certainty, Means, Recovery
from designer.assessment.stopped_replication import lone_replicators_text
from designer.assessment.takeover_texts import takeovers_explanation
from designer.assessment.worst_case_texts import event_name, other_failure_note, worst_event_sentence
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences, with_full_stop
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms
from designer.resilience.evaluation.configured_off import configured_off_note

_OF_PLACE = {Cause.NO_STORAGE, Cause.NO_OWNER}
_ONLY_IN_RACE = SiteText(
    msg("Whether this happens depends on which site claims the witness's vote first."),
    msg("Whether this happens depends on which rack claims the witness's vote first."),
)
_WORSE_IN_RACE = msg("Either side may win the witness's vote. We describe the worse of the two cases.")


def line_explanation(design: Design, failure: FailureClass, line: TierLine) -> Message:
    """Explain a line of a class in whole sentences, for a table whose other cells have the time and the lost data.

    If the class has several failures and VMs stop, the explanation names the one that it describes.
    """
    harm = _who_is_left_out(line.effect) if line.is_left_out else what_happens(design, failure.of_line(line))
    texts = [harm, backup_sentence(line.recovery)]
    if configured := configured_off_note(design, line.effect.off_as_configured):
        texts.append(with_full_stop(configured))
    if failure.is_only_example:
        example = event_name(design, line.effect)
        texts.append(msg("This is the failure of {event}. Others of this kind can be worse.", event=example))
    elif len(line.worst.effects) > 1 and line.recovery.time_s:
        texts.insert(0, worst_event_sentence(event_name(design, line.effect)))
    if not line.is_left_out:
        others = line.worst.worse_in_part(counts_place=failure.parts == ((PartClass.SERVER,),))
        texts += [sentence_of(other_failure_note(design, other, line.worst.gravest)) for other in others]
    return sentences(*texts)


def backup_sentence(recovery: Recovery) -> Message | None:
    """Return None if the recovery needs no backup."""
    endings = {Means.RESTORE: msg("Recovery is from backup."), Means.LOST: msg("No backup is left.")}
    return endings.get(recovery.means)


def second_failure_explanation(design: Design, failure: FailureClass, effect: Effect) -> Message:
    """Count the VMs that stay off after a site and then a server, and those that rely on backup."""
    on_backup = effect.backup_off_count
    if not effect.protected_off_count and not on_backup:
        return msg("All VMs run again.")
    if not effect.protected_off_count:
        relying = msg_n("{n} VM relies on backup.", "{n} VMs rely on backup.", on_backup)
        return sentences(msg("The protected VMs run again."), relying)

    cause = failure.cause if effect.covered_off_count else None
    return sentences(
        None if cause is None else failure_words_of(design).mechanisms[cause],
        _stay_off(design, effect.protected_off_count),
        msg_n("{n} more VM must be restored from backup.", "{n} more VMs must be restored from backup.", on_backup)
        if on_backup
        else None,
        msg("An administrator restarts the remaining VMs.") if effect.waiting_count else None,
    )


def what_happens(design: Design, failure: FailureClass) -> Message:
    """Say in a sentence or two what a class does to the VMs that the design covers, without time and loss of data."""
    takeovers = failure.worst.takeovers
    if not takeovers:
        return _what_happens_to_vms(design, failure)
    are_vms_hit = failure.worst.recovery.of_vms.means is not Means.UNAFFECTED
    return sentences(_what_happens_to_vms(design, failure) if are_vms_hit else None, takeovers_explanation(takeovers))


def _what_happens_to_vms(design: Design, failure: FailureClass) -> Message:
    worst = failure.worst
    effect = worst.gravest
    if effect.is_harmful:
        return _harm(design, failure)
    if effect.stopped_count:
        is_exposed = effect.needs_resync and effect.on_site_count
        exposure = msg("Their replicas fall behind until they are resynchronized.") if is_exposed else None
        return sentences(*_recoveries(design, effect), exposure, lone_replicators_text(design, worst.effects))
    running = msg("The VMs keep running.")
    if worst.io_pause_s:
        running = msg("The VMs keep running, but disk access stalls for {time}.", time=worst.io_pause_text)
    notes = dict.fromkeys(effect.protection_note for effect in worst.effects if effect.protection_note)
    return sentences(running, *(PROTECTION_SENTENCES[note] for note in notes))


def _who_is_left_out(effect: Effect) -> Message:
    planned = effect.planned_off_count
    bare = len(effect.left_out) - planned
    return sentences(
        msg_n("{n} VM without a replica stays off.", "{n} VMs without a replica stay off.", bare) if bare else None,
        msg_n("{n} VM stays off as planned.", "{n} VMs stay off as planned.", planned) if planned else None,
    )


def _stay_off(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM stays off.", "{n} VMs stay off.", count)
    return msg_n("{n} role stays off.", "{n} roles stay off.", count)


def _harm(design: Design, failure: FailureClass) -> Message:
    """Give the cause, with the VMs that restart in spite of it, or with those that stay off if not all do."""
    worst = failure.worst
    off_count = len(worst.gravest.left_off)
    is_some_off = 0 < off_count < len(design.vms)
    mechanisms = failure_words_of(design).mechanisms
    causes = [] if failure.cause is None else [failure.cause]
    effect = worst.gravest
    if effect.rpo_s and effect.splits_brain and Cause.SPLIT_BRAIN not in causes:
        causes.append(Cause.SPLIT_BRAIN)
    cause_texts = [mechanisms[cause] for cause in causes]
    if causes == [Cause.SUSPENDED] and effect.data_loss is DataLoss.SECONDS:
        cause_texts.append(
            msg("If an administrator forces them online at one site, the last writes made at the other site are lost.")
        )

    if effect.loses_quorum and is_some_off:  # the cause is that of the VMs which stay off
        stop = sentence_of(stop_text(design, effect.interrupted_count))
        cause_texts = list(dict.fromkeys((mechanisms[Cause.QUORUM], stop, *cause_texts)))

    are_kept_local = all(design.vm(vm_id).kept_local for vm_id in effect.left_off)
    if is_some_off and failure.cause in _OF_PLACE and are_kept_local:
        kept = msg_n("{n} VM cannot leave its site.", "{n} VMs cannot leave their site.", off_count)
        cause_texts[cause_texts.index(mechanisms[causes[0]])] = kept
        cause_texts.extend(_also_down(effect))
    elif is_some_off:
        cause_texts.append(_stay_off(design, off_count))
        cause_texts.extend(_also_down(effect))

    restarts = _recoveries(design, worst.gravest) if worst.gravest.is_automatic else ()
    return sentences(*restarts, *cause_texts, _race_condition(design, worst.recovery))


def consequence(design: Design, line: TierLine) -> Message:
    """Say what becomes of the VMs of a line, and of those among them that have no replica."""
    left_out = None if line.recovery.needs_backup else line.worst.left_out_result
    return sentences(sentence_of(line.clause(design)), *provisos(design, line), left_out and sentence_of(left_out))


def provisos(design: Design, line: TierLine) -> Iterator[Message | None]:
    """Follow a line's clause with the VMs that are down beside those which it counts, and with how sure it is."""
    if line.is_left_out:
        return
    if line.effect.left_off:
        yield from _also_down(line.effect)
    if not line.recovery.is_automatic or line.recovery.certainty is Certainty.ONLY_IF_RACE_IS_LOST:
        yield _race_condition(design, line.recovery)


def _race_condition(design: Design, recovery: Recovery) -> Message | None:
    if recovery.certainty is Certainty.ONLY_IF_RACE_IS_LOST:
        return worded_for(_ONLY_IN_RACE, design)
    return _WORSE_IN_RACE if recovery.certainty is Certainty.WORSE_ENDING else None


def _recoveries(design: Design, effect: Effect) -> Iterator[Message]:
    if count := effect.paused_count:
        yield msg_n(
            "{n} VM pauses while its storage fails over.", "{n} VMs pause while their storage fails over.", count
        )
    if count := effect.migrated_count:
        yield msg_n("{n} VM is unreachable until it is moved.", "{n} VMs are unreachable until they are moved.", count)
    if effect.moved_count and effect.on_site_count:
        yield worded_for(_restarts_in_all(effect), design)
    elif count := effect.moved_count:
        yield worded_for(_restart(count, is_on_site=False), design)
    elif count := effect.on_site_count:
        yield worded_for(_restart(count, is_on_site=True), design)


def _restarts_in_all(effect: Effect) -> SiteText:
    """Say how many VMs restart over a sequence of failures, and how many of them at the other site.

    A VM that two failures restart is counted once, so the counts are not those of each failure.
    """
    count = effect.moved_count + effect.on_site_count
    return SiteText(
        msg_n(
            "In all, {n} VM restarts, {moved} of them at the other site.",
            "In all, {n} VMs restart, {moved} of them at the other site.",
            count,
            moved=effect.moved_count,
        ),
        msg_n(
            "In all, {n} VM restarts, {moved} of them in the other rack.",
            "In all, {n} VMs restart, {moved} of them in the other rack.",
            count,
            moved=effect.moved_count,
        ),
    )


def _restart(count: int, *, is_on_site: bool) -> SiteText:
    if is_on_site:
        return SiteText(
            msg_n("{n} VM restarts at the same site.", "{n} VMs restart at the same site.", count),
            msg_n("{n} VM restarts in the same rack.", "{n} VMs restart in the same rack.", count),
        )
    return SiteText(
        msg_n("{n} VM restarts at the other site.", "{n} VMs restart at the other site.", count),
        msg_n("{n} VM restarts in the other rack.", "{n} VMs restart in the other rack.", count),
    )


def _also_down(effect: Effect) -> Iterator[Message]:
    """Count the VMs that are down beside those that stay off."""
    if count := effect.unreachable_count:
        yield msg_n("{n} VM is unreachable.", "{n} VMs are unreachable.", count)
    if count := effect.waiting_count:
        yield msg_n(
            "An administrator must restart {n} other VM.", "An administrator must restart {n} other VMs.", count
        )
