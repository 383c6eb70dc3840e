"""One variant's cells of the overview, in a few words each."""

from collections.abc import Sequence
from math import inf

from designer.analysis.availability.approximations import with_remarks
from designer.analysis.availability.texts import nines_text
from designer.analysis.figures.replication_link import estimated_rate_text
from designer.analysis.headroom import after_growth, todays_load_note, verdict_text
from designer.assessment.assess import Assessment
from designer.assessment.conclusion import errors_to_name, open_errors_text, status_sentence, targets_label
from designer.assessment.effect import Recovery, WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.failure_names import happening
from designer.assessment.failure_rating import FailureRating, rate_worst
from designer.assessment.memory_left import Fit
from designer.assessment.outcome_words import ASSUMED_LOSS, Judgement, joined, left_out_note, lost_data_note
from designer.assessment.target_texts import missed_target_name, result_sentence, target_names
from designer.assessment.targets import TargetCheck, exceeds_rto, is_missed_in, tier_text
from designer.assessment.tier_results import downtime_by_tier
from designer.backup.encryption import Encryption
from designer.backup.plan import backup_need_text, backup_plan
from designer.backup.restore import Restore
from designer.base.record import record
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import milliseconds_text, percent_text, rate_text
from designer.comparison import metrics
from designer.comparison.by_architecture import contender_of, distinguishing_notes
from designer.comparison.ranking.conditions import removed_votes_text
from designer.comparison.ranking.measures import downtime_s, free_percent, has_third_site, memory_fit, time_text
from designer.costs.bill import cost_reason, money_text
from designer.costs.circuits import short_circuit_texts
from designer.costs.difference import cost_difference
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.reference.limits import Standing
from designer.planning.sizing.distance import is_own_fibre
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.reasons import never_running_text
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, worded_for

_CASES: dict[FailureCase, Message | SiteText] = {
    FailureCase.COMPONENT: msg("if a component fails"),
    FailureCase.SITE: SiteText(msg("if a site is lost"), msg("if a rack is lost")),
}


@record
class OverviewAnswer:
    """One variant's cell: a few words, a lower-case second line, and the explanation in full sentences.

    ``tone`` is None where there is nothing to rate. ``event`` is the failure that the cell describes, if any.
    ``loss`` is the clause of the note that says which data is lost. ``doubt`` says why a recovery that reads well is
    rated as doubtful, for a reader who cannot open the explanation. ``restore`` is the part of the note that says
    how long a restore from backup takes.
    """

    text: Message
    reason: Message
    note: Message | None = None
    tone: Judgement | None = None
    event: str = ""
    is_best: bool = False
    loss: Message | None = None
    doubt: Message | None = None
    restore: Message | None = None


def failure_answer(
    design: Design, kind: FailureKind, worst: WorstCase | None, *, with_time: bool = True
) -> OverviewAnswer:
    """Word and rate the worst failure of one kind."""
    if worst is None:
        return _blank(metrics.NOT_APPLICABLE.reason)
    if restore := worst.deciding_restore:
        return _restore_answer(design, worst, restore)
    return _recovery_answer(design, kind, worst, with_time=with_time)


def _recovery_answer(design: Design, kind: FailureKind, worst: WorstCase, *, with_time: bool) -> OverviewAnswer:
    effect = worst.gravest
    text, count = effect.impact.label, None
    restarts_on_site = effect.recovery is Recovery.ON_SITE and effect.on_site_count
    if worst.off_count:
        text = _off_text(worst.off_count) if effect.recovery < Recovery.MANUAL else text
        count = _off_text(worst.off_count) if effect.recovery >= Recovery.MANUAL else None
    elif kind is not FailureKind.SITE and restarts_on_site:
        on_site = msg_n("{n} VM restarts on site", "{n} VMs restart on site", effect.on_site_count)
        in_rack = msg_n("{n} VM restarts in its rack", "{n} VMs restart in their rack", effect.on_site_count)
        text = worded_for(SiteText(on_site, in_rack), design)
    elif 0 < (some := effect.down_count or effect.moved_count + effect.paused_count) < effect.stopped_count:
        count = msg_n("{some} of {n} VM", "{some} of {n} VMs", effect.stopped_count, some=some)
    elif effect.stopped_count:
        count = msg_n("{n} VM", "{n} VMs", effect.stopped_count)
    are_all_off = bool(count) and 0 < worst.off_count == len(design.vms) - len(effect.left_out)
    if are_all_off:
        count = contender_of(design).count_of_all(_off_text(len(design.vms)))
    elif effect.down_count == len(design.vms) and not worst.off_count:
        count = contender_of(design).count_of_all(count)
    time = time_text(worst.rto_s) if with_time and 0 < worst.rto_s < inf else None
    if time is not None and effect.is_race:
        time = msg("{time} at worst", time=time)
    if effect.recovery is Recovery.UNAFFECTED and worst.io_pause_s:
        text, time = msg("No restart"), msg("I/O pauses for {time}", time=worst.io_pause_text)
    is_late = any(exceeds_rto(design, each) for each in worst.effects)
    loss = _loss_note(design, worst)
    left_out = None if are_all_off else _left_out_note(worst, is_brief=bool(time and loss))
    note = joined(
        None if left_out and not worst.off_count else count,
        time,
        loss,
        left_out,
        msg("misses the RTO") if is_late else None,
    )
    lost = loss if worst.rpo_s or worst.lossiest.is_loss_assumed else None
    rating = rate_worst(design, worst.effects)
    restore = left_out if worst.most_left_out.left_out_restore else None
    return OverviewAnswer(
        text,
        effect.explanation,
        note,
        rating.tone,
        effect.event,
        loss=lost,
        doubt=_doubt(rating, worst),
        restore=restore,
    )


def _restore_answer(design: Design, worst: WorstCase, restore: Restore) -> OverviewAnswer:
    effect = worst.slowest
    rating = rate_worst(design, worst.effects)
    loss = restore.loss_note
    are_all_off = len(restore.vms) == len(design.vms)
    count = None if are_all_off else msg_n("{n} VM", "{n} VMs", len(restore.vms))
    if restore.is_possible:
        time = restore.last.time_text
        text = msg_in("outcome", "Restore from backup")
        note = joined(count, time, loss, rating.remark)
        return OverviewAnswer(text, effect.explanation, note, rating.tone, effect.event, loss=loss, restore=time)
    note = joined(count, loss)
    return OverviewAnswer(effect.impact.label, effect.explanation, note, rating.tone, effect.event, loss=loss)


def encryption_answer(encryption: Encryption | None) -> OverviewAnswer:
    if encryption is None:
        return _blank(msg("No backup policy is stated."))
    if not encryption.survives:
        loss = msg("all data can be lost")
        return OverviewAnswer(msg("No backup is safe"), encryption.explanation, loss, Judgement.BAD, loss=loss)
    note = joined(encryption.time_text, encryption.reach_text)
    return OverviewAnswer(msg_in("outcome", "Restore from backup"), encryption.explanation, note, Judgement.DOUBTFUL)


def _doubt(rating: FailureRating, worst: WorstCase) -> Message | None:
    if rating.tone is not Judgement.DOUBTFUL:
        return None
    is_race = any(effect.is_race for effect in worst.effects)
    return rating.remark or (msg("depends on a race for the witness") if is_race else None)


def _left_out_note(worst: WorstCase, *, is_brief: bool) -> Message | None:
    most_off = worst.most_left_out
    if restore := most_off.left_out_restore:
        count = len(restore.vms)
        restored = msg("{count} from backup: {time}", count=count, time=restore.last.time_text)
        waiting = len(most_off.left_out) - count
        as_planned = msg("{count} off as planned", count=waiting) if waiting else None
        return joined(restored if restore.is_possible else restore.clause, as_planned)
    planned = worst.gravest.planned_off_count
    is_all_planned = planned and worst.left_out_note == left_out_note(planned, planned)
    return msg("{count} off as planned", count=planned) if is_brief and is_all_planned else worst.left_out_note


def _loss_note(design: Design, worst: WorstCase) -> Message | None:
    """Say which data is lost, or how the failure puts it at risk."""
    lossiest = worst.lossiest
    if lossiest.data_loss is DataLoss.INTERVAL:
        return lost_data_note(lossiest.rpo_s)
    if lossiest.is_loss_assumed:
        return ASSUMED_LOSS
    return contender_of(design).data_note(worst)


def unassessed(variant: Assessment) -> OverviewAnswer:
    return _blank(status_sentence(variant))


def targets(variant: Assessment, variants: Sequence[Assessment] = ()) -> OverviewAnswer:
    checks, missed = variant.stated_targets, variant.missed_targets
    label = targets_label(variant)
    if variant.idle_count:
        return OverviewAnswer(label, never_running_text(variant.idle_count), None, Judgement.BAD)
    if not checks:
        return _blank(msg("No targets are set."))
    reason = sentences(*map(result_sentence, missed or checks))
    if not missed:
        tone = Judgement.DOUBTFUL if variant.errors else Judgement.GOOD
        note = joined(*variant.errors) or removed_votes_text(variant.design)
        return OverviewAnswer(label, sentences(reason, open_errors_text((variant,))), note, tone)
    failures = {_failure_name(variant, check) for check in missed}
    # A cell has room for one failure. With several, it names the targets, and its explanation has the rest.
    note = _missed_note(variant.design, failures.pop() if len(failures) == 1 else None, missed)
    event = next((check.effect.event for check in missed if check.effect is not None), "")
    shared_errors = [title for title in errors_to_name(variants) if title in variant.errors]
    errors = [msg("error: {title}", title=title) for title in shared_errors]
    return OverviewAnswer(label, reason, joined(note, *errors), Judgement.BAD, event)


def hardware(variant: Assessment, variants: Sequence[Assessment]) -> OverviewAnswer:
    servers = variant.hardware
    reason = sentences(msg("{what}.", what=servers.size_text), metrics.licences(variant.design).reason)
    third = msg("a third site") if has_third_site(variant) and not all(map(has_third_site, variants)) else None
    own = distinguishing_notes(variant.design, [other.design for other in variants])
    return OverviewAnswer(servers.brief_text, reason, joined(servers.licence_text, third, *own))


def cost(variant: Assessment, reference: Assessment | None, variants: Sequence[Assessment]) -> OverviewAnswer:
    """Give amounts if no variant has an estimate; otherwise shares, so that the cells of a row compare.

    A reference without estimates keeps its amount, to which the shares then apply. The typed part of a total is never
    given, because a reader would take it for the cost.
    """
    total = variant.total
    reason = cost_reason(variant.design, variant.cost)
    example = msg("example prices") if total.is_example and total.typed_amount else None
    typed = money_text(total.amount, total.currency)
    period = msg_n("over {n} year", "over {n} years", total.years)
    if not any(other.total.is_estimated for other in variants):
        return OverviewAnswer(typed, reason, joined(period, example))
    if reference is None or reference is variant:
        text = percent_text(100)
    else:
        text = cost_difference(total, reference.total).percent_text
    if not total.is_estimated and reference is variant:
        return OverviewAnswer(typed, reason, joined(text, period, example))
    if not total.is_estimated:
        return OverviewAnswer(text, reason, joined(typed, example))
    method = msg_n(
        "Parts without a price are estimated, and the variants are compared over {n} year.",
        "Parts without a price are estimated, and the variants are compared over {n} years.",
        total.years,
    )
    note = msg("partly estimated") if total.typed_amount else msg("estimated")
    return OverviewAnswer(text, method, joined(note, example))


def site_then_node(variant: Assessment) -> OverviewAnswer:
    effect = variant.site_then_node
    if effect is None:
        return _blank(metrics.NOT_APPLICABLE.reason)
    if off := len(effect.left_off) + len(effect.left_out):
        planned = effect.backup_off_count
        as_planned = msg("{count} more as planned", count=planned) if planned else None
        waiting = effect.waiting_count
        by_hand = msg_n("{n} is started by hand", "{n} are started by hand", waiting) if waiting else None
        if off == planned:
            note = joined(by_hand, todays_load_note(variant.design))
            return OverviewAnswer(left_out_note(off, off), effect.explanation, note, None, effect.event)
        note = joined(as_planned, by_hand)
        return OverviewAnswer(_off_text(off - planned), effect.explanation, note, Judgement.DOUBTFUL, effect.event)
    note = joined(None if effect.is_automatic else msg("manual intervention"), todays_load_note(variant.design))
    return OverviewAnswer(msg("All VMs run again"), effect.explanation, note, None, effect.event)


def site_switch(variant: Assessment) -> OverviewAnswer:
    switch = variant.site_switch
    if switch is None:
        return _blank(msg("The design has one site."))
    if switch.downtime_s is None:
        return OverviewAnswer(msg("Not possible"), switch.reason, None, Judgement.DOUBTFUL)
    text = msg("Live migration") if switch.is_live else msg("Shutdown and boot")
    each = time_text(switch.downtime_s)
    both = msg("{time} per VM; {total} in all", time=each, total=time_text(switch.total_s))
    times = both if switch.total_s else msg("{time} for each VM", time=each)
    staying = msg_n("{n} VM stays", "{n} VMs stay", switch.staying_count)
    return OverviewAnswer(text, switch.reason, joined(times, staying) if switch.staying_count else times)


def circuits(variant: Assessment) -> OverviewAnswer:
    """Give what is ordered, with the carrier's latency limit. The reason has the need."""
    design = variant.design
    ordered = short_circuit_texts(design)
    plan = backup_plan(design)
    if not ordered and plan and plan.has_outside_copy:
        line = msg("{n} × {rate}", n=1, rate=rate_text(plan.link_mbit))
        return OverviewAnswer(line, msg("Nothing is replicated."), msg("for the backup copy"))
    if not ordered:
        return _blank(msg("Nothing is replicated."))
    if is_own_fibre(design):
        note: Message | None = msg("own fibre with optics")
    elif (limit := variant.latency_limits.strictest) is not None:
        note = _latency_note(limit.rtt_us, is_assumed=limit.is_assumed)
    else:
        note = contender_of(design).without_latency_limit(design)
    if plan and plan.has_outside_copy:
        note = joined(note, msg("{rate} for backup", rate=rate_text(plan.link_mbit)))
    return OverviewAnswer(msg("{items}", items=ordered), link_need(variant).reason, note)


def _latency_note(rtt_us: int, *, is_assumed: bool) -> Message:
    note = msg("latency up to {time}", time=milliseconds_text(rtt_us))
    return msg("{value} ({origin})", value=note, origin=msg("assumed")) if is_assumed else note


def link_need(variant: Assessment) -> OverviewAnswer:
    need = variant.link_need
    if need is None:
        return _blank(msg("Nothing is replicated."))
    rate, limit = estimated_rate_text(need.mbit), need.max_rtt_us
    latency = contender_of(variant.design).without_latency_limit(variant.design)
    if limit is not None:
        latency = _latency_note(limit.value, is_assumed=limit.standing not in {Standing.PUBLISHED, Standing.ENTERED})
    reason = sentences(
        msg("Replication needs {rate} at its peak, with margins and any planned growth.", rate=rate),
        backup_need_text(variant.design),
        msg("The VMs write {rate} on average.", rate=need.writes.text),
    )
    text = msg("about {rate}", rate=rate) if need.is_assumed else rate
    return OverviewAnswer(text, reason, latency)


def headroom(variant: Assessment) -> OverviewAnswer:
    room, target = variant.headroom, variant.design.cluster.targets.headroom_percent
    if room is None:
        return _blank(msg("No VM runs after a node or site failure."))
    free = free_percent(variant)
    text = msg("{percent} free", percent=percent_text(free)) if free else msg("No free memory")
    text, reason = after_growth(variant.design, text), verdict_text(variant.design, room)
    if room.meets(target):
        return OverviewAnswer(text, reason)
    note = None if target is None else msg("target of {target} missed", target=percent_text(target))
    if target is None and memory_fit(variant) is Fit.ENOUGH and not room.today.meets(None):
        note = msg("the VMs run with less memory")
    if memory_fit(variant) in {Fit.SQUEEZED, Fit.STARVED}:
        note = msg("VMs get less than they demand")
    return OverviewAnswer(text, reason, note, Judgement.DOUBTFUL if target is None else Judgement.BAD)


def downtime(variant: Assessment) -> OverviewAnswer:
    if variant.downtime is None or variant.idle_count:
        return _blank(msg("Not compared"))
    note = msg("{percent} available", percent=nines_text(variant.downtime.unavailability))
    if by_tier := downtime_by_tier(variant):
        surviving, restored = (time_text(60 * own.minutes) for own in by_tier)
        if str(restored) != str(surviving):
            note = msg("backup-only VMs {restored}, others {surviving}", restored=restored, surviving=surviving)
    is_missed = any(check.id == "availability" for check in variant.missed_targets)
    return OverviewAnswer(
        msg("{time} a year", time=time_text(downtime_s(variant))),
        variant.derived(metrics.downtime_cell).reason,
        with_remarks(note, variant.approximations),
        Judgement.BAD if is_missed else None,
    )


def errors(variant: Assessment) -> OverviewAnswer:
    titles = variant.errors
    if not titles:
        return OverviewAnswer(msg("No errors"), msg("No errors"))
    reason = sentences(*(msg("{cause}.", cause=title) for title in titles))
    return OverviewAnswer(msg_n("{n} error", "{n} errors", len(titles)), reason, joined(*titles), Judgement.BAD)


def _failure_name(variant: Assessment, check: TargetCheck) -> Message | None:
    """Name the case of a recovery target, or the class of the failure if no row of the overview misses the target."""
    design = variant.design
    if check.case is None or check.effect is None or check.id == "restart-on-site":
        return None
    shown = variant.singles.of(FailureKind.NODE, FailureKind.SITE, FailureKind.LINK)
    if is_missed_in(design, check, shown):
        return worded_for(_CASES[check.case], design)
    return msg("if {cause}", cause=happening(design, [parse_target(check.effect.event, design)]))


def _missed_note(design: Design, failure: Message | None, checks: Sequence[TargetCheck]) -> Message:
    """``Gold: RTO and RPO if a site is lost``. A target that nobody stated comes with what is lacking."""
    shortages = [missed_target_name(check) for check in checks if check.gap is not None]
    stated = target_names(design, [check for check in checks if check.gap is None])
    note = msg("{items}", items=(*stated, *shortages))
    if failure is not None:
        note = msg("{targets} {after}", targets=note, after=failure)
    tiers = dict.fromkeys(check.tier for check in checks if check.tier is not None)
    return msg("{field}: {reason}", field=tuple(map(tier_text, tiers)), reason=note) if tiers else note


def _off_text(count: int) -> Message:
    return msg_n("{n} VM stays off", "{n} VMs stay off", count)


def _blank(reason: Message) -> OverviewAnswer:
    return OverviewAnswer(msg("{value}", value="–"), reason)
