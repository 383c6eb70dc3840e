"""One variant's cells of the overview that are no requirements: servers, cost, circuits and annual downtime."""

from collections.abc import Sequence
from copy import replace

from designer.analysis.availability.approximations import with_remarks
from designer.analysis.availability.texts import nines_text
from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.requirement_table.row import NOT_ASSESSED
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.tier_downtime import downtime_by_tier
from designer.base.texts import Message, as_message, capitalised, msg, msg_in, msg_n, sentences, with_aside, with_commas
from designer.base.units import milliseconds_text, percent_text, rate_text
from designer.comparison import metrics
from designer.comparison.by_architecture import contender_of, distinguishing_notes
from designer.comparison.plan.steps import work_subjects
from designer.comparison.ranking.measures import downtime_s, has_third_site, time_text
from designer.comparison.summary.quotes import unknown_answer
from designer.costs.bill import cost_reason, money_text
from designer.costs.categories import amount_text
from designer.costs.circuits import short_circuit_texts
from designer.costs.difference import cost_difference
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.unknowns import UNKNOWN
from designer.planning.sizing.distance import is_own_fibre


def unassessed(variant: Assessment) -> OverviewAnswer:
    return OverviewAnswer(capitalised(NOT_ASSESSED), status_sentence(variant))


def servers(variant: Assessment, variants: Sequence[Assessment]) -> OverviewAnswer:
    """Count the servers. The note has their size, and what else sets the variant's equipment apart."""
    hardware = variant.hardware
    reason = sentences(msg("{what}.", what=hardware.size_text), metrics.licences(variant.design).reason)
    third = msg("needs a third site") if has_third_site(variant) and not all(map(has_third_site, variants)) else None
    own = distinguishing_notes(variant.design, [other.design for other in variants])
    count = msg_n("{n} server", "{n} servers", hardware.nodes)
    return OverviewAnswer(count, reason, joined(hardware.each_text, third, *own))


def cost(variant: Assessment, base: Assessment, variants: Sequence[Assessment]) -> OverviewAnswer:
    """Give amounts if no variant has an estimate; otherwise the difference from ``base``, so that the cells compare.

    The typed part of a total is given only where it is nearly all, and with the rest, because a reader would take it
    for the cost.
    """
    total = variant.total
    reason = cost_reason(variant.design, variant.cost)
    example = msg("example prices") if total.is_example and total.typed_amount else None
    typed = money_text(total.amount, total.currency)
    if any(other.design.is_in_service for other in variants):
        # Beside a cluster that exists, every cost is an added one.
        if variant.design.is_today:
            return OverviewAnswer(msg("Nothing is bought"), reason)
        added = amount_text(total.amount, total, is_estimated=total.is_estimated)
        estimated = msg("estimated") if total.is_estimated else None
        return OverviewAnswer(added, reason, joined(estimated, _work_note(variant.design, variants), example))
    is_base = variant is base
    difference = capitalised(cost_difference(total, base.total).percent_text)
    against = msg("compared with {label}", label=base.design.label)
    if not total.is_estimated and is_base:
        return OverviewAnswer(typed, reason, joined(msg("the baseline") if len(variants) > 1 else None, example))
    if not any(other.total.is_estimated for other in variants):
        return OverviewAnswer(
            typed, reason, joined(with_commas(cost_difference(total, base.total).percent_text, against), example)
        )
    if not total.is_estimated:
        return OverviewAnswer(difference, reason, joined(against, typed, example))

    if not cost_difference(total, base.total).amount:
        difference = msg("Same as the baseline")
    text = percent_text(100) if is_base else difference
    method = msg_n(
        "Parts without a price are estimated, and the variants are compared over {n} year.",
        "Parts without a price are estimated, and the variants are compared over {n} years.",
        total.years,
    )
    if variant.cost is not None and variant.cost.estimated_rest:
        return OverviewAnswer(text, method, variant.cost.text)
    note = msg("partly estimated") if total.typed_amount else msg("estimated")
    return OverviewAnswer(text, method, joined(with_commas(msg("the baseline") if is_base else None, note), example))


def _work_note(design: Design, variants: Sequence[Assessment]) -> Message | None:
    """Name what a variant changes in Today, which is what its cost is for."""
    today = next((variant.design for variant in variants if variant.design.is_today), None)
    if today is None or not design.changes_today:
        return None
    subjects = work_subjects(today, design)
    return msg("for {changes}", changes=subjects) if subjects else None


def circuits(variant: Assessment) -> OverviewAnswer:
    """Give what is ordered, with the carrier's latency limit."""
    design = variant.design
    ordered = short_circuit_texts(design)
    plan = backup_plan(design)
    if not ordered and plan and plan.has_outside_copy:
        line = msg("{n} × {rate}", n=1, rate=rate_text(plan.link_mbit))
        return OverviewAnswer(line, msg("Nothing is replicated."), msg("for the backup copy"))
    if not ordered:
        return OverviewAnswer(msg_in("circuits", "None"), msg("Nothing is replicated."))
    if is_own_fibre(design):
        note: Message | None = msg("private fibre with optics")
    elif (limit := variant.latency_limits.strictest) is not None:
        latency = msg("latency up to {time}", time=milliseconds_text(limit.rtt_us))
        note = with_aside(latency, msg("assumed")) if limit.is_assumed else latency
    else:
        note = contender_of(design).without_latency_limit(design)
    if plan and plan.has_outside_copy:
        note = joined(note, msg("{rate} for backup", rate=rate_text(plan.link_mbit)))
    return OverviewAnswer(as_message(ordered), msg("These circuits are ordered between the sites."), note)


def downtime(variant: Assessment) -> OverviewAnswer:
    if unknown := unknown_answer(variant.design):
        return replace(unknown, text=UNKNOWN)
    if variant.downtime is None or variant.idle_count:
        return unassessed(variant)
    if judged_table(variant).cannot_fail_over:
        return OverviewAnswer(capitalised(NOT_ASSESSED), msg("An estimate would rest on a failover that cannot work."))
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
