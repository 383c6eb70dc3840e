"""The shortcuts behind an annual downtime, each with its bound or the direction of its error."""

from math import ceil, floor, log10

from designer.analysis.availability.assess import Availability
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg

_LEAST_BOUND_MINUTES = 0.001


@record
class Approximation:
    """``remark`` is the lower-case form for a table cell; None if the error cannot show in any figure.

    ``bound_minutes`` limits the error per VM and year. Where it is None, the downtime is too low by an unknown amount.
    """

    id: str
    text: Message
    remark: Message | None
    bound_minutes: float | None


def approximations(availability: Availability) -> tuple[Approximation, ...]:
    """List the approximations that were used for this design's annual downtime."""
    lived, made = availability.study.lived, list[Approximation]()
    if not lived.judge.vms:
        return ()
    if availability.study.standby is not None:
        text = msg(
            "The downtime is an approximation for the primary site's VMs. An outage ends with a manual failover if "
            "that is faster than the repair and the standby site is available. Failback and resynchronization are not "
            "counted, so it errs low."
        )
        made.append(Approximation("replica-failover", text, msg("approximation"), None))
    if lived.takes_limits_lightly:
        text = msg(
            "The downtime leaves out VMs that stay off for lack of memory, so it errs low, by an unknown amount."
        )
        made.append(Approximation("memory-limits", text, msg("simplified estimate"), None))
    elif lived.forces_after_few_failures:
        text = msg("VMs that find no memory after forced quorum are counted for up to two simultaneous failures.")
        made.append(Approximation("forced-quorum-memory", text, None, None))
    if borrowed := availability.solution.minutes.approximated:
        # Downtime is concave in the recovery time, so doubling that time at most doubles it.
        bound = bound_text(borrowed)
        text = msg(
            "Rare failures take the recovery time of similar, frequent ones. This changes the downtime by at most "
            "{bound} a year, unless their recovery takes more than twice as long.",
            bound=bound,
        )
        made.append(Approximation("recovery-times", text, msg("rare failures ±{bound}", bound=bound), borrowed))
    if lived.blocks or lived.fewest_ignored is not None:
        text = msg(
            "States with very many failed nodes are simplified; together they last less than {bound} a year.",
            bound=bound_text(_LEAST_BOUND_MINUTES),
        )
        made.append(Approximation("many-failures", text, None, _LEAST_BOUND_MINUTES))
    return tuple(made)


def with_remarks(text: Message, applied: tuple[Approximation, ...]) -> Message:
    """Append the approximations' remarks to a figure's label."""
    for approximation in applied:
        if approximation.remark is not None:
            text = msg("{label}; {remark}", label=text, remark=approximation.remark)
    return text


def bound_text(minutes: float) -> Message:
    """Format a bound, rounded up to one significant digit."""
    minutes = max(minutes, _LEAST_BOUND_MINUTES)
    power = floor(log10(minutes))
    rounded = ceil(round(minutes / 10**power, 9)) * 10.0**power
    return msg("{value}\u00a0min", value=Decimal(rounded, max(0, -power), keep_zeros=False))
