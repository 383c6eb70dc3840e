"""The shortcuts behind an annual downtime, each with its bound or the direction of its error."""

from math import ceil, floor, log10

from msgspec import Struct

from designer.analysis.availability.assess import Availability
from designer.base.texts import Decimal, Message, msg

_LEAST_BOUND_MINUTES = 0.001
_VISIBLE_SHARE = 0.01
"""A smaller error hardly shows in the two digits of a downtime."""


class Approximation(Struct, frozen=True):
    """``remark`` is the lower-case form for a table cell; None if the error is too small to show.

    ``bound_minutes`` limits the error per VM and year. Where it is None, the downtime is too low by an unknown amount.
    """

    id: str
    text: Message
    remark: Message | None
    bound_minutes: float | None


def approximations(availability: Availability) -> tuple[Approximation, ...]:
    """List the approximations that were used for this design's annual downtime."""
    study, made = availability.study, list[Approximation]()
    if not study.likely.judge.vms:
        return ()
    if study.standby is not None:
        text = msg(
            "The downtime is an approximation for the primary site's VMs. An outage ends with a manual failover if "
            "that is faster than the repair and the standby site is available. Failback and resynchronization are not "
            "counted, so it errs low."
        )
        made.append(Approximation("replica-failover", text, msg("approximation"), None))
    minutes = availability.solution.minutes
    shows = minutes.error > _VISIBLE_SHARE * minutes.total
    remark = msg("±{bound}", bound=bound_text(minutes.error)) if shows else None
    if not study.likely.derivation.is_unconstrained:
        text = msg(
            "VMs that cannot restart are counted for every single failure and the likeliest multiple failures. The "
            "others change the downtime by at most {bound} a year.",
            bound=bound_text(minutes.unjudged),
        )
        made.append(Approximation("memory-limits", text, remark, minutes.unjudged))
    if borrowed := minutes.approximated:
        # Downtime is concave in the recovery time, so doubling that time at most doubles it.
        text = msg(
            "Rare failures take the recovery time of similar, frequent ones. This changes the downtime by at most "
            "{bound} a year, unless their recovery takes more than twice as long.",
            bound=bound_text(borrowed),
        )
        made.append(Approximation("recovery-times", text, remark, borrowed))
    if minutes.unlisted:
        text = msg(
            "Unlikely combinations of three or more failures are left out; together they last at most {bound} a year.",
            bound=bound_text(minutes.unlisted),
        )
        made.append(Approximation("many-failures", text, remark, minutes.unlisted))
    elif study.lived.blocks or study.lived.fewest_ignored is not None:
        text = msg(
            "States with very many failed servers are simplified; together they last less than {bound} a year.",
            bound=bound_text(_LEAST_BOUND_MINUTES),
        )
        made.append(Approximation("many-failures", text, None, _LEAST_BOUND_MINUTES))
    return tuple(made)


def with_remarks(text: Message, applied: tuple[Approximation, ...]) -> Message:
    """Append the approximations' remarks to a figure's label."""
    for remark in dict.fromkeys(approximation.remark for approximation in applied):
        if remark is not None:
            text = msg("{label}; {remark}", label=text, remark=remark)
    return text


def bound_text(minutes: float) -> Message:
    """Format a bound, rounded up to one significant digit."""
    minutes = max(minutes, _LEAST_BOUND_MINUTES)
    power = floor(log10(minutes))
    rounded = ceil(round(minutes / 10**power, 9)) * 10.0**power
    return msg("{value}\u00a0min", value=Decimal(rounded, max(0, -power), keep_zeros=False))
