"""What the assumptions mean for the figures: how wrong they may be before a recovery target is missed."""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text, exact_duration_text, microseconds
from designer.model.tiers import tier_targets


def assumptions_conclusion(assessment: Assessment) -> Message:
    need = assessment.link_need
    return sentences(
        msg("The times in this document are estimates from the values below, not measurements."),
        _recovery_margin(assessment),
        msg("The write rate is assumed too, and the bandwidth needed rises in step with it.")
        if need is not None and need.is_assumed
        else None,
    )


def _recovery_margin(assessment: Assessment) -> Message | None:
    times = [(time_s, target_s) for time_s, target_s in _recovery_times(assessment) if time_s]
    if not times or assessment.idle_count:
        return None
    if any(time_s > target_s for time_s, target_s in times):
        return msg("With these values, the design misses a target for the recovery time.")
    time_s, target_s = max(times, key=lambda pair: pair[0] / pair[1])
    return msg(
        "The recovery that comes closest to its target takes {time} of the {target} allowed, and the rest is the "
        "margin for error.",
        time=duration_text(microseconds(time_s)),
        target=exact_duration_text(microseconds(target_s)),
    )


def _recovery_times(assessment: Assessment) -> Iterator[tuple[float, int]]:
    """Yield the achieved and the required seconds of each RTO target."""
    design = assessment.design
    for check in assessment.stated_targets:
        if check.id == "rto" and check.effect is not None and check.case is not None:
            tier = design.cluster.requirements.tier_by_name.get(check.tier or "")
            targets = tier_targets(design, tier, check.case)
            if targets is not None and targets.rto_s is not None:
                yield check.effect.rto_s, targets.rto_s
