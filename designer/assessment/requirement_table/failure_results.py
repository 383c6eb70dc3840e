"""The result of a row for failures: its words, its figures, and the event that shows them.

All three come from one failure, the worst of the row's kind. If another failure is worse in some respect, the second
line of the result names it.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import inf

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_kind
from designer.assessment.event_result import ReplayableResult, failure_result, restore_result
from designer.assessment.outcome_words import left_out_note, stop_text
from designer.assessment.recovery import Certainty, LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, loss_note, means_cell, outage_cell
from designer.assessment.requirement_table.row import (
    NO_TARGET,
    FailureFigures,
    OtherFailure,
    RequirementRow,
    RowId,
)
from designer.assessment.worst_case import WorstCase
from designer.assessment.worst_case_texts import event_name, other_failure_note
from designer.base.texts import Message, msg, msg_n, with_semicolons
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import SiteText, spans_racks, worded_for
from designer.model.design import Design
from designer.model.health import is_copy_behind
from designer.model.tiers import tier_groups
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.evaluation.configured_off import configured_off_note

SUBJECTS: dict[RowId, Message | SiteText] = {
    RowId.SERVER: msg("A server fails"),
    RowId.COMPONENT: msg("A link, switch or witness fails"),
    RowId.SITE: SiteText(msg("A site is lost"), msg("A rack is lost")),
    RowId.THEN_SERVER: SiteText(msg("A site is lost, then a server"), msg("A rack is lost, then a server")),
}
ON_SITE = SiteText(msg("at the same site"), msg("in the same rack"))
_RESTART_HERE = SiteText(msg("VMs restart at the same site"), msg("VMs restart in the same rack"))
_RESTART_THERE = SiteText(msg("VMs restart at the other site"), msg("VMs restart in the other rack"))
_MAY_RESTART_THERE = SiteText(msg("VMs may restart at the other site"), msg("VMs may restart in the other rack"))
_FAIL_OVER = SiteText(msg("VMs fail over to the other site"), msg("VMs fail over to the other rack"))
NO_LOSS = msg("no data lost")


def result_row(design: Design, row_id: RowId, of_all: WorstCase, tiers: tuple[str, ...] = ()) -> RequirementRow:
    """Word the worst case for these tiers, by default for all VMs.

    The first line says what happens. The second has the time, the lost data and the VMs that stay off.
    """
    worst = of_all.of_tiers(tiers) if tiers else of_all
    effect, recovery = worst.gravest, worst.recovery
    others = worst.worse_in_part(counts_place=row_id is RowId.SERVER)
    left_out = worst.most_left_out
    are_only_left_out = bool(left_out.left_out) and (
        recovery.means is Means.UNAFFECTED or _are_all_on_backup(design, tiers)
    )
    if are_only_left_out and recovery.means <= Means.MANUAL:
        effect, recovery, others = left_out, worst.left_out_recovery, ()

    stops_without_quorum = effect.loses_quorum and recovery.means in {Means.MANUAL, Means.OUTAGE}
    is_array = single_kind(design, effect) is FailureKind.ARRAY
    figures = replace(
        failure_figures(design, recovery, effect),
        tiers=tiers,
        others=tuple(OtherFailure(other.recovery, other_failure_note(design, other, effect)) for other in others),
        changes_site=any(failure.changes_site for failure in worst.effects),
        is_of_storage=row_id is RowId.SITE and is_array and recovery.time_s > 0,
        stopped_without_quorum=effect.interrupted_count if stops_without_quorum else 0,
    )
    if stops_without_quorum:
        result, details = _without_quorum(design, effect, figures)
    else:
        result, time = outcome_texts(design, recovery, effect)
        if headline := _headline_of_all(design, row_id, figures, effect):
            result, time = headline, means_and_time(recovery)
        details = [time, others_by_hand(recovery)]
    details += [_loss_text(design, recovery, row_id), *_directory_loss(worst, recovery)]
    if left_out.left_out and not are_only_left_out and not recovery.needs_backup:
        details.append(left_out_note(len(left_out.left_out), left_out.planned_off_count))
    details.append(configured_off_note(design, effect.off_as_configured))
    if figures.is_of_storage:
        details.append(msg("worst if only {event} fails", event=effect.title))
    details += [other.note for other in figures.others]

    return RequirementRow(
        row_id,
        worded_for(SUBJECTS[row_id], design),
        NO_TARGET,
        result,
        detail=with_semicolons(*details) if any(details) else None,
        kind=", ".join(dict.fromkeys(_kind(row_id, told) for told in figures.recoveries)),
        figures=figures,
        shown_by=_shown_by(design, of_all, effect.event, figures),
    )


def failure_figures(design: Design, recovery: Recovery, effect: Effect | None = None) -> FailureFigures:
    """Return the figures of a recovery, with the failure that it follows. Ransomware has none."""
    figures = FailureFigures(outage_cell(recovery), loss_cell(recovery), recovery, event="")
    return figures if effect is None else replace(figures, event=effect.event, title=event_name(design, effect))


def others_by_hand(recovery: Recovery) -> Message | None:
    """Say when the VMs that do not stay off run again. Without this, it would seem that they keep running."""
    if not recovery.others_manual_s:
        return None
    return msg("an administrator restarts the others in {time}", time=estimate_text(recovery.others_manual_s))


def _shown_by(design: Design, of_all: WorstCase, event: str, figures: FailureFigures) -> ReplayableResult:
    recovery = figures.recovery
    failure = next(effect for effect in of_all.effects if effect.event == event)
    if recovery is not None and recovery.means is Means.RESTORE and recovery.time_s < inf:
        return restore_result(design, failure, recovery, figures.tiers)
    return failure_result(design, failure, figures.tiers)


def _without_quorum(design: Design, effect: Effect, figures: FailureFigures) -> tuple[Message, list[Message | None]]:
    """Say first that the VMs stop, and then how many of them an administrator restarts."""
    count = figures.stopped_without_quorum
    stop = stop_text(design, count)
    if not effect.left_off:
        by_hand = msg_n("an administrator restarts it", "an administrator restarts them", count)
        if effect.changes_site and not spans_racks(design):
            by_hand = msg("{restart} at the other site", restart=by_hand)
        return msg("{stop} for {time}", stop=stop, time=figures.downtime), [by_hand]

    restart = None
    if effect.waiting_count:
        time = estimate_text(effect.restart_s)
        restart = msg("an administrator restarts {count} of them in {time}", count=effect.waiting_count, time=time)
    off = means_cell(effect.recovery)
    without_memory = effect.misfits.count(Misfit.MEMORY)
    if 0 < without_memory < len(effect.left_off):
        off = msg("{off}, {count} of them for lack of memory", off=off, count=without_memory)
    return stop, [restart, off]


def _are_all_on_backup(design: Design, tiers: Sequence[str]) -> bool:
    on_backup = {group.name for group in tier_groups(design) if group.is_from_backup}
    return bool(on_backup) and on_backup.issuperset(tiers or [group.name for group in tier_groups(design)])


def _kind(row_id: RowId, recovery: Recovery) -> str:
    """Where the VMs restart matters only after a failed server."""
    means = recovery.means
    if means is Means.ON_SITE and row_id is not RowId.SERVER:
        means = Means.FAILOVER
    return means.name if recovery.loss is LostData.NONE else f"{means.name} with data loss"


def outcome_texts(design: Design, recovery: Recovery, effect: Effect | None = None) -> tuple[Message, Message | None]:
    """Return what happens to the VMs, and how long that takes. Ransomware has no ``effect``."""
    match recovery.means:
        case Means.OUTAGE | Means.UNREACHABLE:
            return _stay_off_text(design, recovery), msg("until the repair")
        case Means.LOST:
            return msg("VMs cannot be restored"), None
        case Means.RESTORE:
            return msg("VMs are restored from backup"), _restore_time(recovery)
    if not recovery.time_s:
        return msg("VMs keep running"), _stall_text(effect)

    how = means_and_time(recovery)
    if recovery.of_vms.means is Means.UNAFFECTED:
        return msg("a partner VM takes over"), how
    if effect is not None and effect.is_only_pause:
        return _pause_texts(recovery)
    changes_site = effect is not None and effect.changes_site
    if recovery.means is Means.MANUAL:
        return msg("an administrator restarts the VMs"), _manual_time(
            design, outage_cell(recovery), changes_site=changes_site
        )
    return worded_for(_RESTART_THERE if changes_site else _RESTART_HERE, design), how


def means_and_time(recovery: Recovery) -> Message:
    """Say whether VMs run again automatically or by hand, and when."""
    time = outage_cell(recovery)
    if recovery.means is Means.MANUAL:
        return msg("manual recovery takes {time}", time=time)
    return msg("automatically, in {time}", time=time)


def _pause_texts(recovery: Recovery) -> tuple[Message, Message]:
    """The VMs wait on their servers until their storage is back."""
    by_hand = recovery.means is Means.MANUAL
    how = msg("until an administrator brings their storage back") if by_hand else msg("and then continue automatically")
    return msg("VMs pause for {time}", time=outage_cell(recovery)), how


def _manual_time(design: Design, time: Message, *, changes_site: bool) -> Message:
    """Say where and when an administrator restarts the VMs."""
    if not changes_site:
        return msg("in {time}", time=time)
    there = SiteText(msg("at the other site, in {time}", time=time), msg("in the other rack, in {time}", time=time))
    return worded_for(there, design)


def _headline_of_all(design: Design, row_id: RowId, figures: FailureFigures, worst: Effect) -> Message | None:
    """Return words that hold for every failure of the row, where those for the worst one would mislead.

    The slowest failure of a server may end on site while a quicker one does not. The slowest loss may be that of an
    array, after which the VMs only pause, while they restart after the loss of its site.
    """
    recovery = figures.recovery
    if recovery is None or not recovery.is_automatic or recovery.of_vms.means is Means.UNAFFECTED:
        return None
    if row_id is RowId.SITE and not design.is_single_site:
        return worded_for(_FAIL_OVER, design)
    if row_id is RowId.SERVER and figures.changes_site and not worst.changes_site:
        return worded_for(_MAY_RESTART_THERE, design)
    return None


def _stay_off_text(design: Design, recovery: Recovery) -> Message:
    if recovery.means is Means.OUTAGE and 1 < recovery.count == len(design.vms):
        return msg_n("the only VM stays off", "all {n} VMs stay off", recovery.count)
    return means_cell(recovery)


def _restore_time(recovery: Recovery) -> Message | None:
    if recovery.time_s == inf:
        return None
    if recovery.certainty is Certainty.AFTER_DELIVERY:
        return msg("it takes {time} once new hardware has arrived", time=estimate_text(recovery.time_s))
    return msg("it takes {time}", time=outage_cell(recovery))


def _stall_text(effect: Effect | None) -> Message | None:
    if effect is None or not effect.io_pause_s:
        return None
    return msg("disk access stalls for about {time}", time=estimate_text(effect.io_pause_s))


def _loss_text(design: Design, recovery: Recovery, row_id: RowId) -> Message | None:
    """That no data is lost goes without saying, except for a site. It is no comfort while a copy is out of date."""
    if recovery.loss is LostData.NONE:
        return NO_LOSS if row_id is RowId.SITE and not any(map(is_copy_behind, design.luns)) else None
    if recovery.loss is LostData.SINCE_BACKUP:
        return msg("data since the last backup lost")
    return loss_note(recovery)


def _directory_loss(worst: WorstCase, recovery: Recovery) -> Iterator[Message]:
    """A recovery leaves out what domain controllers can lose, but the target for data loss counts it."""
    takeovers = [takeover for effect in worst.effects for takeover in effect.judged_takeovers]
    loss_s = max((takeover.loss_s for takeover in takeovers if takeover.is_of_directory), default=0)
    if loss_s > recovery.loss_s:
        yield msg("{time} of directory changes lost", time=estimate_text(loss_s))
