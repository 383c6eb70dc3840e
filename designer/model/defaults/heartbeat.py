"""Defaults and ranges of the heartbeat settings by Windows version, for new designs, rules and quick fixes alike."""

from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts
from designer.model.policy import HeartbeatSettings
from designer.model.reference import limits
from designer.model.reference.limits import Limit, Standing

_DELAY_OF = {
    "same_subnet_threshold": "same_subnet_delay_ms",
    "cross_subnet_threshold": "cross_subnet_delay_ms",
    "cross_site_threshold": "cross_site_delay_ms",
}
THRESHOLDS = tuple(_DELAY_OF)
"""The fields of :class:`HeartbeatSettings` whose default depends on the version."""


def default_heartbeat(era: Era) -> HeartbeatSettings:
    """The settings of a newly created Hyper-V cluster."""
    known = facts(era)
    return HeartbeatSettings(
        same_subnet_threshold=known.heartbeat_same_threshold,
        cross_subnet_threshold=known.heartbeat_cross_threshold,
        cross_site_threshold=known.heartbeat_site_threshold,
    )


def heartbeat_ranges(design: Design) -> dict[str, Limit[tuple[int, int]]]:
    """The values that every node of the design accepts, by field of :class:`HeartbeatSettings`."""
    is_2008r2 = oldest_era(design) in {Era.W2008R2, Era.W2008R2SP1}
    return {
        "same_subnet_delay_ms": limits.SAME_SUBNET_DELAY_MS,
        "cross_subnet_delay_ms": limits.CROSS_SUBNET_DELAY_MS,
        "cross_site_delay_ms": limits.CROSS_SUBNET_DELAY_MS,
        "same_subnet_threshold": limits.SAME_SUBNET_THRESHOLD_2008R2 if is_2008r2 else limits.HEARTBEAT_THRESHOLD,
        "cross_subnet_threshold": limits.CROSS_SUBNET_THRESHOLD_2008R2 if is_2008r2 else limits.HEARTBEAT_THRESHOLD,
        "cross_site_threshold": limits.HEARTBEAT_THRESHOLD,
    }


def lowered_thresholds(design: Design) -> dict[str, Limit[int]]:
    """The thresholds that make the cluster less tolerant than its version's defaults do, each with its default.

    A lower threshold that a longer delay makes up for is not among them, nor one that the version does not have.
    """
    era = oldest_era(design)
    if era is None:
        return {}
    actual, default = design.cluster.heartbeat, default_heartbeat(era)
    return {
        name: Limit(getattr(default, name), *_DEFAULT_SOURCES.get(era, _USUAL_SOURCE))
        for name in THRESHOLDS
        if (name != "cross_site_threshold" or facts(era).preferred_site)
        and getattr(actual, name) < getattr(default, name)
        and tolerance_ms(actual, name) < tolerance_ms(default, name)
    }


def raised_thresholds(design: Design) -> tuple[str, ...]:
    """Return the thresholds under which a failed node goes unnoticed for far longer than by default.

    Microsoft's relaxed settings, which became the defaults of later versions, are never too long (S47).
    """
    era = oldest_era(design)
    if era is None:
        return ()
    actual, relaxed = design.cluster.heartbeat, default_heartbeat(Era.W2019)
    return tuple(
        name
        for name in THRESHOLDS
        if (name != "cross_site_threshold" or facts(era).preferred_site)
        and tolerance_ms(actual, name) > limits.MOST_HEARTBEAT_FACTOR.value * tolerance_ms(relaxed, name)
    )


def is_published_default(design: Design, threshold: str) -> bool:
    """Whether the named threshold and its delay are the defaults that Microsoft publishes for the design's version."""
    era = oldest_era(design)
    if era is None or _DEFAULT_SOURCES.get(era, _USUAL_SOURCE)[1] is not Standing.PUBLISHED:
        return False
    actual, default = design.cluster.heartbeat, default_heartbeat(era)
    return all(getattr(actual, name) == getattr(default, name) for name in (threshold, _DELAY_OF[threshold]))


def tolerance_ms(heartbeat: HeartbeatSettings, threshold: str) -> int:
    """How long a node may be silent under the named threshold: delay × threshold."""
    return int(getattr(heartbeat, threshold)) * delay_ms(heartbeat, threshold)


def delay_ms(heartbeat: HeartbeatSettings, threshold: str) -> int:
    """The interval of the heartbeats that the named threshold counts."""
    return int(getattr(heartbeat, _DELAY_OF[threshold]))


_USUAL_SOURCE = (("S47",), Standing.PUBLISHED)
_DEFAULT_SOURCES = {
    Era.W2019: (("S47", "S74"), Standing.PUBLISHED),
    # Microsoft's table ends with 2019; later versions are assumed to keep its values.
    Era.W2022: (("S47", "S74"), Standing.TO_VERIFY),
    Era.W2025: (("S47", "S74"), Standing.TO_VERIFY),
}
