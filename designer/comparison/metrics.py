"""Comparison metrics of one design, each with an explanation, from failure verdicts and simulation runs."""

from collections.abc import Sequence
from dataclasses import replace
from math import inf

from designer.analysis.availability.texts import minutes_reason, patching_warning
from designer.analysis.bom.costs import cost_reason, costs
from designer.analysis.caveats import Result, caveats_note
from designer.analysis.figures.memory import use_text
from designer.analysis.headroom import verdict_text, worst_headroom
from designer.assessment.blackout import worst_blackout
from designer.assessment.downtime import SHIPPED, downtime_of
from designer.assessment.effects import Effect, effect_of, is_single_failure
from designer.assessment.hardware import hardware_of
from designer.assessment.outcome_words import Judgement, impact_of
from designer.assessment.targets import exceeds_rto
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import MIB_PER_GIB, exact_duration_text, microseconds, percent_text, seconds
from designer.comparison.criterion import Cell
from designer.comparison.memory_left import Fit, fullest, memory_left, shortage, squeezed
from designer.help.role_texts import has_only_vms
from designer.model.design import Design
from designer.model.project_data.prices import NO_PRICES, PriceList
from designer.model.project_data.reliability import TypedReliability
from designer.model.reference import limits
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target
from designer.resilience.cluster.outcome import RANK
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.verdict import Verdict


def severity(verdict: Verdict) -> int:
    """Return the outcome's rank; for a race, that of its worst branch."""
    if verdict.branches:
        return max(RANK[branch.outcome] for _, branch in verdict.branches)
    return RANK[verdict.outcome]


def worst(rows: list[Row]) -> Row | None:
    """The row with the worst outcome, and of equal outcomes the longest outage; None without rows."""
    return max(
        _in_fixed_order(rows),
        key=lambda row: (severity(row.verdict), RANK[row.verdict.outcome], _delay(row.verdict)),
        default=None,
    )


def slowest(rows: Sequence[Row]) -> Row | None:
    """The row with the longest outage, whatever its outcome; None without rows."""
    return max(_in_fixed_order(rows), key=lambda row: (_delay(row.verdict), severity(row.verdict)), default=None)


def fewest_votes(rows: Sequence[Row]) -> Row | None:
    """The row after which the strongest partition is furthest from quorum; None without rows."""

    def margin(row: Row) -> tuple[int, int]:
        quorum = row.verdict.quorum
        left = max((standing.own + int(standing.reaches_witness) for standing in quorum.standings), default=0)
        return left - quorum.need, left

    return min(_in_fixed_order(rows), key=margin, default=None)


def least_memory(design: Design, rows: Sequence[Row]) -> Row | None:
    """The row after which memory is shortest; None without rows."""
    return max(_in_fixed_order(rows), key=lambda row: memory_left(design, row.verdict).gravity, default=None)


def longest_outage_us(verdict: Verdict) -> int | None:
    """Return the time until the last VM has restarted, in the slower branch of a race; None means until repair."""
    times = [branch.outage_us for branch in _branches(verdict)]
    return None if None in times else max(time or 0 for time in times)


def _branches(verdict: Verdict) -> list[Verdict]:
    return [branch for _, branch in verdict.branches] or [verdict]


def _delay(verdict: Verdict) -> float:
    time = longest_outage_us(verdict)
    return inf if time is None else time


def _in_fixed_order(rows: Sequence[Row]) -> list[Row]:
    """Sort node failures by id, so that ties do not depend on node order; sites keep their order."""
    return sorted(rows, key=lambda row: row.event if row.event.startswith("node:") else "")


def single_loss(design: Design, event: str) -> Loss | None:
    """Return the event's only loss, or None if it has several."""
    instants = parse_target(event, design)
    return instants[0][0] if len(instants) == 1 and len(instants[0]) == 1 else None


def of_kind(design: Design, rows: tuple[Row, ...], *kinds: LossKind) -> list[Row]:
    """Select the single-failure rows of the given kinds. "A site" is one of the cluster's two, never the third."""
    thirds = {Loss(LossKind.SITE, site.id) for site in design.sites if site.role is SiteRole.THIRD}
    found = ((row, single_loss(design, row.event)) for row in rows)
    return [row for row, loss in found if loss is not None and loss.kind in kinds and loss not in thirds]


def outcome_cell(row: Row | None, design: Design | None = None) -> Cell:
    """Return the outcome code, explained by its event; with the ``design``, also in words and rated."""
    if row is None:
        return Cell(None, msg("This event does not apply to the design."))
    cell = Cell(row.verdict.outcome.value, msg("Failure: {event}. {why}", event=row.title, why=row.verdict.reason))
    if design is None:
        return cell
    impact = impact_of(design, row.verdict)
    return replace(cell, told=impact.label, judged=impact.tone)


def recovery_time(row: Row | None) -> Cell:
    """Seconds until the last VM runs again."""
    if row is None:
        return Cell(None, msg("This event does not apply to the design."))
    time = longest_outage_us(row.verdict)
    return Cell(
        None if time is None else seconds(time),
        msg("Failure: {event}. {why}", event=row.title, why=row.verdict.reason),
    )


def worst_recovery(design: Design, rows: Sequence[Row], coverage: Message) -> Cell:
    """Check the longest recovery time against the RTO target; a VM that stays off also misses it."""
    target = design.cluster.targets.recovery_s
    cell = recovery_time(slowest(rows))
    if cell.value:
        cell = replace(cell, reason=sentences(cell.reason, coverage, caveats_note(design, Result.RECOVERY)))
    short = max(_in_fixed_order(rows), key=lambda row: len(row.verdict.not_started), default=None)
    if short is not None and short.verdict.not_started:
        reason = sentences(not_started(design, short).reason, cell.reason)
        cell = replace(cell, reason=reason, judged=Judgement.BAD, met=False)
    if target is not None and rows:
        cell = replace(cell, met=not any(misses_rto(design, row.event, row.verdict) for row in rows))
    return with_target(cell, target)


def with_target(cell: Cell, target: float | None) -> Cell:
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


def misses_rto(design: Design, event: str, verdict: Verdict) -> bool:
    """Whether the event is a single failure that misses the RTO target."""
    instants = parse_target(event, design)
    return is_single_failure(design, instants) and exceeds_rto(design, effect_of(design, instants, verdict))


def votes_left(design: Design, row: Row | None) -> Cell:
    """Return the most current votes that a partition holds after a site failure.

    The ranking considers only whether they are enough for quorum.
    """
    if row is None:
        return Cell(None, msg("This event does not apply to the design."))
    quorum = row.verdict.quorum
    strongest = max(quorum.standings, key=lambda standing: standing.own + int(standing.reaches_witness), default=None)
    if strongest is None:
        return Cell(0, msg("Failure: {event}. No node is left.", event=row.title), counted=0)
    left = strongest.own + int(strongest.reaches_witness)
    voters = [msg("{node}", node=design.name_of(node_id)) for node_id in strongest.nodes]
    if strongest.reaches_witness:
        voters.append(msg("the witness"))
    text = msg_n(
        "Failure: {event}. {voters} has {left} of {total} votes; quorum needs {need}.",
        "Failure: {event}. {voters} have {left} of {total} votes; quorum needs {need}.",
        len(voters),
        event=row.title,
        voters=tuple(voters),
        left=left,
        total=quorum.total,
        need=quorum.need,
    )
    suffices = left >= quorum.need
    return Cell(
        left,
        text,
        told=msg("{left} left, {need} needed", left=left, need=quorum.need),
        counted=int(suffices),
        judged=Judgement.GOOD if suffices else Judgement.BAD,
    )


def pressure(design: Design, row: Row | None) -> Cell:
    """Return the highest memory pressure in per cent after a site failure, once all VMs that fit are running.

    The cell displays the total need against the surviving memory. All values up to 100 % rank equally.
    """
    if row is None:
        return Cell(None, msg("This event does not apply to the design."))
    left = memory_left(design, row.verdict)
    pool = left.pool
    if not left.nodes or pool is None:
        return Cell(None, msg("Failure: {event}. No VM is running.", event=row.title))
    use, node = use_text(pool.needed_mib, pool.available_mib), fullest(left)
    text = msg(
        "Failure: {event}. The VMs on {node} need {use}.", event=row.title, node=named(design, pool.nodes), use=use
    )
    most = msg("The fullest node is {node}, with {use}.", node=design.name_of(node.node), use=node.use)
    target = design.cluster.targets.headroom_percent
    is_tight = left.fit is Fit.ENOUGH and target is not None and pool.free_percent < target
    return Cell(
        left.pressure_percent,
        sentences(
            text,
            most if len(pool.nodes) > 1 else None,
            _FIT_TEXTS[left.fit],
            msg("Free memory is below the headroom target.") if is_tight else None,
            shortage(design, left),
            *squeezed(design, left),
        ),
        told=use,
        brief=msg(
            "{part} of {whole} GiB",  # the unit may wrap to its own line
            part=round(pool.needed_mib / MIB_PER_GIB),
            whole=round(pool.available_mib / MIB_PER_GIB),
        ),
        counted=max(left.pressure_percent, limits.FULL_PRESSURE_PERCENT.value),
        judged=Judgement.DOUBTFUL if is_tight else _FIT_RATINGS[left.fit],
    )


def worst_pressure(design: Design, rows: Sequence[Row]) -> Cell:
    """Return the highest memory pressure after any of these failures, explained by the tightest one."""
    cell = pressure(design, least_memory(design, rows))
    if cell.value is None:
        return cell
    highest = max(memory_left(design, row.verdict).pressure_percent for row in rows)
    return replace(cell, value=highest, counted=max(highest, limits.FULL_PRESSURE_PERCENT.value))


def headroom(design: Design) -> Cell:
    """Return the free memory in per cent after the worst failure; the ranking considers only the target."""
    room = worst_headroom(design)
    if room is None:
        return Cell(None, msg("No VM runs after a node or site failure."))
    target = design.cluster.targets.headroom_percent
    is_met = room.meets(target)
    return Cell(
        room.percent,
        verdict_text(design, room),
        target=target,
        told=percent_text(room.percent, 1) if room.percent > 0 else msg_in("headroom", "none"),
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


def not_started(design: Design, row: Row | None) -> Cell:
    """Count the VMs that stay off for lack of memory after a site failure."""
    if row is None:
        return Cell(None, msg("This event does not apply to the design."))
    if row.verdict.vms and all(vm.never_ran for vm in row.verdict.vms):
        return Cell(None, row.verdict.reason)
    off = row.verdict.not_started
    if not off:
        return Cell(0, msg("Failure: {event}. All VMs fit into the memory of the surviving nodes.", event=row.title))
    names = tuple(design.name_of(vm_id) for vm_id in off)
    return Cell(
        len(off),
        msg_n(
            "Failure: {event}. {n} VM stays off: {vms}.",
            "Failure: {event}. {n} VMs stay off: {vms}.",
            len(off),
            event=row.title,
            vms=names,
        )
        if has_only_vms(design)
        else msg_n(
            "Failure: {event}. {n} role stays off: {roles}.",
            "Failure: {event}. {n} roles stay off: {roles}.",
            len(off),
            event=row.title,
            roles=names,
        ),
    )


def left_off(effect: Effect | None) -> Cell:
    """Count the VMs that no administrator can start after the event, for lack of memory, nodes or storage."""
    if effect is None:
        return Cell(None, msg("This event does not apply to the design."))
    if all(vm.never_ran for vm in effect.verdict.vms):
        return Cell(None, effect.verdict.reason)
    reason = msg("Failure: {event}. {why}", event=effect.title, why=effect.verdict.reason)
    return Cell(len(effect.left_off), reason)


def blackout(design: Design) -> Cell:
    """Return the blackout of the worst cross-site live migration in seconds."""
    found = worst_blackout(design)
    return Cell(found.time_s, found.reason)


def minutes_per_year(design: Design, typed: TypedReliability = SHIPPED) -> Cell:
    """Return the mean annual downtime per VM, with its causes."""
    if not design.vms:
        return Cell(None, msg("The design has no VM."))
    found = downtime_of(design, typed)
    if not found.study.structure.judge.vms:
        return Cell(None, minutes_reason(found))
    return Cell(
        found.solution.minutes.total,
        sentences(minutes_reason(found), patching_warning(found.solution.minutes)),
    )


def single_points(design: Design, typed: TypedReliability = SHIPPED) -> Cell:
    """Count the single points of failure, including whole sites."""
    known = downtime_of(design, typed)
    if known.study.nothing_runs:
        return Cell(None, minutes_reason(known))
    found = known.single_points
    if not found:
        return Cell(0, msg("No single component failure stops a VM for longer than an automatic restart."))
    return Cell(
        len(found),
        msg_n(
            "{what} is the only single point of failure; recovery needs a repair or manual intervention.",
            "Recovery needs a repair or manual intervention if any one of these fails: {what}.",
            len(found),
            what=tuple(cause.title for cause in found),
        ),
    )


def node_count(design: Design) -> Cell:
    by_site = tuple(
        msg_n("{n} in {site}", "{n} in {site}", len(design.nodes_in(site.id)), site=site.name)
        for site in design.sites
        if site.role is not SiteRole.THIRD
    )
    return Cell(len(design.nodes), msg("Servers: {sites}.", sites=by_site or ("–",)))


def cores(design: Design) -> Cell:
    """Count the physical cores of all nodes."""
    hardware = hardware_of(design)
    return Cell(hardware.cores, msg("{what}.", what=hardware.size_text))


def memory_gib(design: Design) -> Cell:
    """Return the installed memory of all nodes."""
    hardware = hardware_of(design)
    return Cell(round(hardware.memory_mib / MIB_PER_GIB), msg("{what}.", what=hardware.size_text))


def licences(design: Design) -> Cell:
    """Count the Windows Server licences in the units that they are sold in. Hyper-V Server needs none."""
    hardware = hardware_of(design)
    products = (msg("{product}. {why}", product=item.product, why=item.reason) for item in hardware.windows)
    return Cell(
        hardware.licences,
        sentences(*products, msg("Guest OS licences are not included.")),
        told=hardware.quantity_text,
    )


def cost(design: Design, prices: PriceList = NO_PRICES) -> Cell:
    """Return the sum of the entered prices; None if there are none. An incomplete sum does not rank."""
    figure = costs(design, prices)
    reason = cost_reason(design, figure)
    if figure is None:
        return Cell(None, reason)
    return Cell(figure.total, reason, told=figure.text, is_partial=not figure.is_complete)
