"""Availability texts shared by the GUI, the command line and reports: downtime causes, assumptions, data grades."""

from math import ceil, floor, log10

from designer.analysis.availability.approximations import approximations, bound_text
from designer.analysis.availability.assess import Availability, PartResult
from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.logic.components import Part
from designer.analysis.availability.outages import Minutes
from designer.analysis.caveats import Result, caveats
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n, sentences
from designer.base.units import percent_text, two_digits
from designer.model.design import oldest_era
from designer.model.era import facts
from designer.model.project_data.reliability import (
    COMMON_CAUSES,
    AssumedFigure,
    AssumptionKind,
    Grade,
    PartFigures,
    PartKind,
    Reliability,
)

_MOST_NAMED = 3
_LEAST_POWER = -4
_FAR_OFF = 3.0
"""Factor beyond the catalogue's range at which an entered value is questioned."""

CLASSES: dict[str, Message] = {
    "repair": msg("waiting for repair"),
    "manual": msg("manual recovery"),
    "failover": msg("storage failover"),
    "restart": msg("restart on the same storage"),
    "planned": msg("patching"),
}
"""Labels for the fields of :class:`~designer.analysis.availability.outages.Minutes`, most severe first."""

GRADES: dict[Grade, Message] = {
    Grade.FIELD: msg_in("grade of a figure", "field study"),
    Grade.VENDOR: msg_in("grade of a figure", "vendor's claim"),
    Grade.JUDGEMENT: msg_in("grade of a figure", "estimate"),
}

ORIGINS: dict[Grade, Message] = {
    Grade.FIELD: msg("entered, field study"),
    Grade.VENDOR: msg("entered, vendor's claim"),
    Grade.JUDGEMENT: msg("entered, estimate"),
}
"""Grades of values that the user entered."""

PARTS: dict[PartKind, Message] = {
    PartKind.SERVER: msg_in("kind of part", "server"),
    PartKind.SYSTEM: msg_in("kind of part", "operating system with hypervisor"),
    PartKind.ADAPTER: msg_in("kind of part", "network adapter"),
    PartKind.HOST_BUS_ADAPTER: msg_in("kind of part", "host bus adapter"),
    PartKind.ARRAY: msg_in("kind of part", "storage array"),
    PartKind.SWITCH: msg_in("kind of part", "Ethernet or fabric switch"),
    PartKind.CABLE: msg_in("kind of part", "buried cable, per kilometre"),
    PartKind.LINE_END: msg_in("kind of part", "link termination"),
    PartKind.SITE: msg_in("kind of part", "site: power, cooling, fire alarm"),
    PartKind.DISASTER: msg_in("kind of part", "site: disaster"),
    PartKind.WITNESS_PATH: msg_in("kind of part", "path to the witness"),
    PartKind.SHARE: msg_in("kind of part", "file share witness"),
    PartKind.CLOUD: msg_in("kind of part", "cloud witness"),
}


ASSUMED: dict[AssumptionKind, Message] = {
    AssumptionKind.COVERAGE: msg("failover success rate"),
    AssumptionKind.PATCHING: msg("patching hours per month"),
    AssumptionKind.COMMON_ADAPTER: msg("common cause: network adapters of a server"),
    AssumptionKind.COMMON_HOST_BUS_ADAPTER: msg("common cause: host bus adapters of a server"),
    AssumptionKind.COMMON_SWITCH: msg("common cause: Ethernet or fabric switches of a site"),
    AssumptionKind.COMMON_CABLE: msg("common cause: cables of a link"),
}


def common_cause_meaning() -> Message:
    return msg(
        "The common-cause share (beta factor) is the share of failures that affect all redundant components at once, "
        "for example through shared firmware, a shared rack or operator error."
    )


def origin_text(figure: Part | PartFigures | AssumedFigure) -> Message:
    """Describe a value's grade and whether the user entered it."""
    return (ORIGINS if figure.is_typed else GRADES)[figure.grade]


def plausibility_warning(typed: PartFigures, shipped: PartFigures) -> Message | None:
    """Warn about an entered value so far outside the catalogue's range that its unit may be wrong."""
    for title, hours, known in (
        (msg("time to failure"), typed.mttf_h.base, shipped.mttf_h),
        (msg("time to repair"), typed.mttr_h.base, shipped.mttr_h),
    ):
        if not known.low / _FAR_OFF <= hours <= known.high * _FAR_OFF:
            return msg(
                "{part}: a {what} of {typed} is far outside the typical range of {low} to {high}. Check the unit.",
                part=PARTS[typed.kind],
                what=title,
                typed=hours_text(hours),
                low=hours_text(known.low),
                high=hours_text(known.high),
            )
    return None


def plausibility_warnings(counted: Reliability, shipped: Reliability) -> tuple[Message, ...]:
    """Return the plausibility warnings for all entered values."""
    typed = [figures for figures in (*counted.parts, *(figures for _, figures in counted.own)) if figures.is_typed]
    warnings = (plausibility_warning(figures, shipped.of(figures.kind)) for figures in typed)
    return tuple(text for text in warnings if text is not None)


def hours_text(value: float) -> Message:
    return msg("{value}\u00a0h", value=_hours(value))


def hours_range_text(low: float, high: float) -> Message:
    """Format a range of hours compactly, for a table cell."""
    return msg("{low}–{high}\u00a0h", low=_hours(low), high=_hours(high))


def minutes_text(value: float) -> Message:
    """Format an annual downtime, always in minutes, to two significant digits."""
    return msg("{value}\u00a0min", value=two_digits(value, keep_zeros=True))


def nines_text(unavailability: float) -> Message:
    """Format availability in per cent, down to the first digit that is not a nine.

    The downtime is uncertain by a factor, so further digits mean nothing. Rounding down never adds a nine.
    """
    share = unavailability * 100
    digits = min(9, max(0, -floor(round(log10(share), 9)))) if share > 0 else 0
    shown = 100 - ceil(round(share * 10**digits, 6)) / 10**digits
    return msg("{value}\u00a0%", value=Decimal(shown, digits, keep_zeros=False))


def share_text(value: float) -> Message:
    """Format a small probability to three significant digits, in e-notation if needed."""
    if value <= 0.0:
        return as_message(Decimal(0.0, 0))
    power = floor(log10(value))
    if power > _LEAST_POWER:
        return as_message(Decimal(value, 2 - power))
    return msg("{value}e{power}", value=Decimal(value / 10**power, 2), power=str(power))


def single_points_text(availability: Availability) -> Message:
    """Name the single points of failure, including whole sites."""
    if availability.study.nothing_runs:
        return minutes_reason(availability)
    if not (causes := availability.single_points):
        text = msg("No single component failure stops a VM for longer than an automatic restart.")
        return _with_backup_caveat(availability, text)
    return msg_n(
        "{what} is the only single point of failure; recovery needs a repair or manual intervention.",
        "Recovery needs a repair or manual intervention if any one of these fails: {what}.",
        len(causes),
        what=tuple(cause.title for cause in causes),
    )


def no_single_points_text(availability: Availability) -> Message:
    """Say that there is no single point of failure, and for which VMs that does not hold."""
    text = msg("No single failure causes an outage that requires a repair or manual intervention.")
    return _with_backup_caveat(availability, text)


def _with_backup_caveat(availability: Availability, text: Message) -> Message:
    if not availability.study.judge.from_backup:
        return text
    return sentences(text, msg("This leaves out the VMs whose tier relies on backup."))


def minutes_reason(availability: Availability) -> Message:
    """Explain the annual downtime: by cause, then the components that contribute most."""
    minutes, left_out = availability.solution.minutes, left_out_text(availability)
    classes = tuple(
        msg("{what} {minutes}", what=title, minutes=minutes_text(value))
        for name, title in CLASSES.items()
        if (value := getattr(minutes, name)) >= 0.0005
    )
    if availability.study.nothing_runs or not classes:
        return left_out or msg("No VM has any downtime.")
    worst = costly_parts(availability)[:_MOST_NAMED]
    return sentences(
        msg("Average per VM: {classes}.", classes=classes),
        msg("Main contributors: {parts}.", parts=tuple(result.part.title for result in worst)) if worst else None,
        left_out,
        *approximation_texts(availability),
    )


def approximation_texts(availability: Availability) -> tuple[Message, ...]:
    """Return the sentences that must stand beside the annual downtime."""
    texts, excused = [made.text for made in approximations(availability)], availability.solution.minutes.excused
    backup = msg(
        "The downtime includes {minutes} in which VMs that are restored from backup wait for a repair, as no restore "
        "is modelled. The availability target does not count this.",
        minutes=minutes_text(excused),
    )
    if excused and availability.study.design.cluster.requirements.backup:
        backup = msg(
            "The downtime includes {minutes} in which VMs that rely on backup wait for a repair; it assumes no "
            "restore. The availability target does not count this.",
            minutes=minutes_text(excused),
        )
    return (*texts, backup) if excused else tuple(texts)


def left_out_text(availability: Availability) -> Message | None:
    """Name the VMs that cannot run as designed."""
    judge = availability.study.judge
    counted = {vm.id for vm in judge.vms}
    names = tuple(vm.name for vm in judge.design.vms if vm.id not in counted)
    if not names:
        return None
    if not counted:
        return msg("No VM can run in this variant as designed: all of them are down all year.")
    return msg_n(
        "{vms} cannot run as designed and counts as down all year.",
        "{vms} cannot run as designed and count as down all year.",
        len(names),
        vms=names,
    )


def costly_parts(availability: Availability) -> list[PartResult]:
    """Return the components that cause downtime, largest first; ties keep their order."""
    costly = [result for result in availability.solution.parts if result.minutes_per_year > 0.0]
    return sorted(costly, key=lambda result: -float(f"{result.minutes_per_year:.9g}"))  # equal ones in design order


def patching_warning(minutes: Minutes) -> Message | None:
    """Warn if patching causes more downtime than all other causes together."""
    if minutes.planned <= minutes.total / 2 or minutes.planned < 1.0:
        return None
    return msg(
        "Patching causes more downtime than all failures combined: there is little or no redundancy while a server is "
        "offline."
    )


def assumption_texts(availability: Availability) -> tuple[Message, ...]:
    """List the assumptions other than MTTF and MTTR."""
    assumptions = availability.assumptions

    def marked(text: Message, kind: AssumptionKind) -> Message:
        is_typed = availability.study.reliability.assumed(kind).is_typed
        return sentences(text, msg("This value is specific to this project.") if is_typed else None)

    if assumptions.coverage >= 1.0:
        covered = msg("Every automatic failover succeeds.")
    else:
        percent = percent_text(100 * assumptions.coverage)
        covered = msg("{share} of automatic failovers succeed; the rest need manual intervention.", share=percent)
    causes = {kind: share for kind, share in assumptions.common_causes.items() if share > 0.0}
    independent = msg("Components fail independently; no common cause is assumed beyond sites and shared cable routes.")
    patching = msg(
        "Every server is drained and patched {times} times a year for {hours}\u00a0h; the administrator immediately "
        "restarts any VM that this stops.",
        times=Decimal(assumptions.windows_per_year, 0),
        hours=Decimal(assumptions.window_h, 2, keep_zeros=False),
    )
    return (
        marked(patching, AssumptionKind.PATCHING),
        marked(covered, AssumptionKind.COVERAGE),
        *(marked(_common_text(kind, share), COMMON_CAUSES[kind]) for kind, share in causes.items()),
        *(() if causes else (independent,)),
        _votes_text(availability),
        msg("VMs fail back without downtime after a repair. A year has 525,600 minutes."),
        *(caveat.text for caveat in caveats(availability.study.design, Result.AVAILABILITY)),
    )


def _hours(value: float) -> Decimal:
    return Decimal(value, 0 if value >= 100 else 2, keep_zeros=False)


def _votes_text(availability: Availability) -> Message:
    is_configured = availability.study.counts_configured_votes
    if not (is_configured or availability.study.design.is_stretched):
        return msg("Votes are counted as this Windows version assigns them in a healthy cluster.")
    votes = (
        msg("Votes count as configured.")
        if is_configured
        else msg(
            "Votes are counted as this Windows version assigns them in a healthy cluster. Where the cluster picks the "
            "server that loses its vote in a tie-break, it is assumed to be outside the preferred site, or else "
            "outside the site of the core group."
        )
    )
    design = availability.study.judge.design
    if design.witness is None or not design.is_stretched:
        return votes
    era = oldest_era(design)
    race = (
        msg("A race for the witness is assumed to be won by the preferred site.")
        if design.cluster.quorum.preferred_site is not None and era is not None and facts(era).preferred_site
        else msg("A race for the witness is assumed to be won by the side that owns the core group.")
    )
    return sentences(votes, race)


def _common_text(kind: PartKind, share: float) -> Message:
    return msg(
        "{part}: {share} of failures affect all redundant components at once.",
        part=PARTS[kind],
        share=percent_text(100 * share),
    )


def markov_check_text(counted: Minutes, followed: Minutes) -> Message:
    """Compare the annual downtime with its Markov cross-check."""
    return msg(
        "Downtime excluding patching is {counted}; a Markov model, in which each failure acts on the state left by "
        "the previous one, gives {followed}.",
        counted=minutes_text(counted.total - counted.planned),
        followed=minutes_text(followed.total),
    )


def markov_bound_text(share_left_out: float) -> Message:
    """State what the Markov model truncates; ``share_left_out`` is the probability of those states."""
    return msg(
        "That model leaves out more than two failures at once, so it tends to err low; such states last at most "
        "{bound} a year.",
        bound=bound_text(share_left_out * MINUTES_PER_YEAR),
    )


def exact_meaning() -> Message:
    return msg(
        "Base decisions on the annual downtime. A simpler figure is given for cross-checking with other tools: the "
        "share of time in which some VM needs a repair or manual intervention. It uses the configured votes, lets "
        "every outage last until the repair, and excludes failover time, restarts and patching."
    )
