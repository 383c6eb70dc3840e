"""The cells of the detailed criteria: a figure of the assessment, with its explanation."""

from collections.abc import Sequence
from copy import replace
from math import inf

from designer.analysis.availability.texts import minutes_reason, patching_warning, single_points_text
from designer.analysis.caveats import Result, caveats_note
from designer.analysis.figures.memory import use_text
from designer.analysis.headroom_texts import today_and_grown, verdict_text
from designer.assessment.assess import Assessment
from designer.assessment.downtime import SHIPPED, downtime_of
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.failure_answers import DOES_NOT_APPLY
from designer.assessment.failure_rating import rate_worst
from designer.assessment.hardware import hardware_of
from designer.assessment.memory_left import Fit, fullest, shortage, squeezed
from designer.assessment.outcome_words import OUTCOME_WORDS, Judgement, stay_off_note
from designer.assessment.requirement_table.failure_rows import CANNOT_WORK
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.site_link import worst_blackout
from designer.assessment.survivors import Survivors
from designer.assessment.targets import exceeds_rto, rto_text
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_aside, with_full_stop, with_label
from designer.base.units import MIB_PER_GIB, exact_duration_text, microseconds
from designer.comparison.criterion import CriterionValue
from designer.costs.bill import cost_reason, costs, money_text
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project_data.reliability import TypedReliability
from designer.model.reference import limits
from designer.model.site import SiteRole
from designer.planning.assumed_sizes import capacity_verdict
from designer.resilience.cluster.outcome import RANK, Outcome
from designer.resilience.cluster.second_site import copies_any_data
from designer.resilience.evaluation.name_lists import named

NOT_APPLICABLE = CriterionValue(None, DOES_NOT_APPLY)


def worst_outcome(design: Design, effects: Sequence[Effect]) -> CriterionValue:
    """Return the worst outcome code, in words and rated."""
    effect = max(effects, key=lambda effect: (RANK[effect.outcome], effect.is_race, effect.gravity), default=None)
    if effect is None:
        return NOT_APPLICABLE
    tone = rate_worst(design, effects).tone
    if effect.is_race:
        return CriterionValue(
            Outcome.R.value, effect.explanation, display_text=OUTCOME_WORDS[Outcome.R].label, judged=tone
        )
    return CriterionValue(effect.outcome.value, effect.explanation, display_text=effect.impact.label, judged=tone)


def site_outcome(variant: Assessment) -> CriterionValue:
    """Return the worst outcome of a site's loss."""
    cell = worst_outcome(variant.design, variant.singles.of(FailureKind.SITE))
    if judged_table(variant).cannot_fail_over:
        return replace(cell, reason=_cannot_work(variant).reason, display_text=CANNOT_WORK, judged=Judgement.BAD)
    return cell


def node_recovery(variant: Assessment) -> CriterionValue:
    """Return the longest outage after a failed node, unless its VMs would need a failover that cannot work."""
    cell = worst_recovery(variant, FailureKind.NODE, msg("This figure covers server failures only."))
    if any(row.cannot_work for row in judged_table(variant).of(RowId.SERVER)):
        return replace(_cannot_work(variant), target=cell.target)
    return cell


def site_recovery(variant: Assessment) -> CriterionValue:
    """Return the downtime of the row for a lost site or its storage, with the target of :func:`worst_recovery`."""
    cell = worst_recovery(variant, FailureKind.SITE, msg("This figure covers site failures only."))
    table = judged_table(variant)
    if table.cannot_fail_over:
        return replace(_cannot_work(variant), target=cell.target)
    row = table.overall(RowId.SITE)
    recovery = row.figures.recovery if row and row.figures else None
    if row is None or recovery is None or recovery.needs_backup or recovery.time_s in {cell.value, inf}:
        return cell
    return replace(cell, value=recovery.time_s, reason=sentences(*(own.sentence for own in table.of(RowId.SITE))))


def unless_unworkable(variant: Assessment, cell: CriterionValue) -> CriterionValue:
    """Take the value from a cell that rests on the copy at the other site, if that cannot be kept."""
    return replace(_cannot_work(variant), target=cell.target) if judged_table(variant).cannot_fail_over else cell


def _cannot_work(variant: Assessment) -> CriterionValue:
    causes = (row.sentence for point in judged_table(variant).open_points for row in point.rows)
    return CriterionValue(None, sentences(*causes), display_text=CANNOT_WORK, judged=Judgement.BAD, met=False)


def worst_recovery(variant: Assessment, kind: FailureKind, coverage: Message) -> CriterionValue:
    """Check the longest outage against the RTO target; a VM that stays off also misses it."""
    design, effects = variant.design, variant.singles.of(kind)
    if not effects:
        return NOT_APPLICABLE
    slowest = max(effects, key=lambda effect: (effect.outage_s, effect.gravity))
    cell = CriterionValue(None if slowest.outage_s == inf else slowest.outage_s, slowest.explanation)
    if (takeover_s := max(effect.takeover_gravity[0] for effect in effects)) > slowest.outage_s:
        cell = CriterionValue(takeover_s, WorstCase(effects).latest.explanation)
    if slowest.recovery.needs_backup:
        time_s = max(effect.final_rto_s for effect in effects)
        cell = replace(cell, value=None if time_s == inf else time_s, display_text=rto_text(WorstCase(effects).slowest))
    elif cell.value:
        cell = replace(cell, reason=sentences(cell.reason, coverage, caveats_note(design, Result.RECOVERY)))
    short = max(effects, key=lambda effect: len(effect.not_started))
    if short.not_started:
        reason = sentences(without_memory(design, short).reason, cell.reason)
        cell = replace(cell, reason=reason, judged=Judgement.BAD, met=False)
    if slowest.by_tier:  # no one target applies to the longest outage
        return replace(cell, met=False) if any(exceeds_rto(design, effect) for effect in effects) else cell
    target = None if slowest.case is None else design.cluster.recovery_targets(slowest.case).rto_s
    if target is None:
        return cell
    return with_target(replace(cell, met=not any(exceeds_rto(design, effect) for effect in effects)), target)


def with_target(cell: CriterionValue, target: float | None) -> CriterionValue:
    """Attach the target to the cell, and say whether it is met."""
    if target is None:
        return cell
    judged = replace(cell, target=target)
    limit = exact_duration_text(microseconds(target))
    text = msg("Target {limit}: met.", limit=limit) if judged.is_met else msg("Target {limit}: missed.", limit=limit)
    return replace(judged, reason=sentences(text, cell.reason))


def blackout_target_s(design: Design) -> float | None:
    """Return the blackout target in seconds."""
    target = design.cluster.targets.blackout_ms
    return None if target is None else target / 1000


def fewest_votes(design: Design, losses: Sequence[Survivors]) -> CriterionValue:
    """Return the votes of the strongest partition, after the failure that leaves it furthest from quorum.

    Weights consider only whether they are enough.
    """
    if not losses:
        return NOT_APPLICABLE
    loss = min(losses, key=lambda loss: (loss.votes.left - loss.votes.need, loss.votes.left))
    votes, event = loss.votes, loss.effect.title
    if not votes.nodes:
        return CriterionValue(0, msg("Failure: {event}. No server is left.", event=event), counted=0)
    voters = [as_message(design.name_of(node_id)) for node_id in votes.nodes]
    if votes.reaches_witness:
        voters.append(msg("the witness"))
    text = msg_n(
        "Failure: {event}. {voters} has {left} of {total} votes; quorum needs {need}.",
        "Failure: {event}. {voters} have {left} of {total} votes; quorum needs {need}.",
        len(voters),
        event=event,
        voters=tuple(voters),
        left=votes.left,
        total=votes.total,
        need=votes.need,
    )
    suffices = votes.left >= votes.need
    return CriterionValue(
        votes.left,
        text,
        display_text=msg("{left} left, {need} needed", left=votes.left, need=votes.need),
        counted=int(suffices),
        judged=Judgement.GOOD if suffices else Judgement.BAD,
    )


def highest_pressure(design: Design, losses: Sequence[Survivors]) -> CriterionValue:
    """Return the highest memory pressure in per cent after any of these failures, explained by the tightest one.

    The cell displays the total need against the surviving memory. All values up to 100 % weigh equally.
    """
    if not losses:
        return NOT_APPLICABLE
    tightest = max(losses, key=lambda loss: loss.memory.gravity)
    left, event, highest = tightest.memory, tightest.effect.title, max(loss.memory.pressure_percent for loss in losses)
    pool = left.pool
    if not left.nodes or pool is None:
        return CriterionValue(None, msg("Failure: {event}. No VM is running.", event=event))
    use, node = use_text(pool.needed_mib, pool.available_mib), fullest(left)
    text = msg("Failure: {event}. The VMs on {node} need {use}.", event=event, node=named(design, pool.nodes), use=use)
    most = msg("The fullest server is {node}, with {use}.", node=design.name_of(node.node), use=node.use)
    target = design.cluster.targets.headroom_percent
    is_tight = left.fit is Fit.ENOUGH and target is not None and pool.free_percent < target
    return CriterionValue(
        highest,
        sentences(
            text,
            most if len(pool.nodes) > 1 else None,
            _FIT_TEXTS[left.fit],
            msg("Free memory is below the headroom target.") if is_tight else None,
            shortage(design, left),
            *squeezed(design, left),
        ),
        display_text=use,
        brief=msg(
            "{part} of {whole} GiB",  # the unit may wrap to its own line
            part=round(pool.needed_mib / MIB_PER_GIB),
            whole=round(pool.available_mib / MIB_PER_GIB),
        ),
        counted=max(highest, limits.FULL_PRESSURE_PERCENT.value),
        judged=Judgement.DOUBTFUL if is_tight else _FIT_RATINGS[left.fit],
    )


def headroom(variant: Assessment) -> CriterionValue:
    """Return today's free memory in per cent after the worst failure; weights consider only the target."""
    design, room = variant.design, variant.headroom
    if room is None:
        return CriterionValue(None, msg("No VM runs after a server or site failure."))
    target = design.cluster.targets.headroom_percent
    is_met = room.meets(target)
    return CriterionValue(
        room.today.percent,
        verdict_text(design, room),
        target=None if capacity_verdict(design, fits=is_met) is None else target,
        display_text=today_and_grown(room),
        counted=int(is_met),
        judged=None if is_met else Judgement.DOUBTFUL,
        met=is_met,
    )


_FIT_TEXTS = {
    Fit.ENOUGH: msg("Every VM's memory demand is met."),
    Fit.SQUEEZED: msg("All VMs run, but some get less memory than they demand and page to disk."),
    Fit.STARVED: msg("All VMs start, but some have too little memory to be usable."),
    Fit.OFF: msg("Not every VM fits."),
}
_FIT_RATINGS = {
    Fit.ENOUGH: Judgement.GOOD,
    Fit.SQUEEZED: Judgement.DOUBTFUL,
    Fit.STARVED: Judgement.BAD,
    Fit.OFF: Judgement.BAD,
}


def without_memory(design: Design, effect: Effect | None) -> CriterionValue:
    """Count the VMs that fit on no surviving node."""
    if effect is None:
        return NOT_APPLICABLE
    has_second_site = len({node.site for node in design.nodes}) > 1 and copies_any_data(design)
    if effect.is_idle or (effect.outcome is Outcome.O and not has_second_site):
        return CriterionValue(None, effect.reason)
    off = effect.not_started
    if not off:
        return CriterionValue(
            0, msg("Failure: {event}. All VMs fit into the memory of the surviving servers.", event=effect.title)
        )
    names = tuple(design.name_of(vm_id) for vm_id in off)
    why = with_full_stop(with_label(stay_off_note(design, len(off)), names))
    return CriterionValue(len(off), msg("Failure: {event}. {why}", event=effect.title, why=why))


def left_off(effect: Effect | None) -> CriterionValue:
    """Count the VMs that no administrator can start after the event, except those that rely on backup."""
    if effect is None:
        return NOT_APPLICABLE
    if effect.is_idle:
        return CriterionValue(None, effect.reason)
    return CriterionValue(effect.protected_off_count, effect.explanation)


def blackout(design: Design) -> CriterionValue:
    """Return the blackout of the worst cross-site live migration in seconds."""
    worst = worst_blackout(design)
    return CriterionValue(worst.time_s, worst.reason)


def downtime_cell(variant: Assessment) -> CriterionValue:
    return minutes_per_year(variant.design, variant.reliability)


def minutes_per_year(design: Design, typed: TypedReliability = SHIPPED) -> CriterionValue:
    """Return the mean annual downtime per VM, with its causes."""
    if not design.vms:
        return CriterionValue(None, msg("The design has no VM."))
    availability = downtime_of(design, typed)
    if not availability.study.judge.vms:
        return CriterionValue(None, minutes_reason(availability))
    return CriterionValue(
        availability.solution.minutes.total,
        sentences(minutes_reason(availability), patching_warning(availability.solution.minutes)),
        error=availability.solution.minutes.error,
    )


def single_points(design: Design, typed: TypedReliability = SHIPPED) -> CriterionValue:
    """Count the single points of failure, including whole sites."""
    known = downtime_of(design, typed)
    return CriterionValue(None if known.study.nothing_runs else len(known.single_points), single_points_text(known))


def node_count(design: Design) -> CriterionValue:
    by_site = tuple(
        msg_n("{n} in {site}", "{n} in {site}", len(design.nodes_in(site.id)), site=site.name)
        for site in design.sites
        if site.role is not SiteRole.THIRD
    )
    return CriterionValue(len(design.nodes), msg("Servers: {sites}.", sites=by_site or ("–",)))


def cores(variant: Assessment) -> CriterionValue:
    return CriterionValue(variant.hardware.cores, msg("{what}.", what=variant.hardware.size_text))


def memory_gib(variant: Assessment) -> CriterionValue:
    return CriterionValue(
        round(variant.hardware.memory_mib / MIB_PER_GIB), msg("{what}.", what=variant.hardware.size_text)
    )


def licences(design: Design) -> CriterionValue:
    """Count the Windows Server licences in the units that they are sold in. Hyper-V Server needs none."""
    hardware = hardware_of(design)
    products = (msg("{product}. {why}", product=item.product, why=item.reason) for item in hardware.windows)
    return CriterionValue(
        hardware.licences,
        sentences(*products, msg("Licences of guests other than Windows Server are not included.")),
        display_text=hardware.quantity_text,
    )


def cost(design: Design, prices: PriceList = NO_PRICES, sum_name: str = "total") -> CriterionValue:
    """Return the sum of the entered prices; None if there are none. An incomplete sum does not rank."""
    figure = costs(design, prices)
    reason = cost_reason(design, figure)
    if figure is None:
        return CriterionValue(None, reason)
    amount = getattr(figure, sum_name)
    display_text = figure.text if sum_name == "total" else figure.marked(amount)
    return CriterionValue(amount, reason, display_text=display_text, is_partial=not figure.is_complete)


def estimated_cost(variant: Assessment) -> CriterionValue:
    """Return the total that ranks the variant. It is for the architect, and no document prints it."""
    total = variant.total
    period = msg_n(
        "Typed prices, and estimates for the other parts, over {n} year.",
        "Typed prices, and estimates for the other parts, over {n} years.",
        total.years,
    )
    display_text = money_text(round(total.amount), total.currency)
    if total.is_estimated:
        display_text = with_aside(display_text, msg("estimated"))
    return CriterionValue(total.amount, period, display_text=display_text)
