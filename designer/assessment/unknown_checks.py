"""Take the verdict from the checks of targets that depend on something unknown, so that they count in no ranking."""

from copy import replace

from designer.assessment.targets import TargetCheck
from designer.model.design import Design
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_REPLICATION, DECIDE_RESTARTS, UNKNOWN, Unknown, unknowns_of

_DEPENDS_ON = {
    "availability": DECIDE_FAILOVER,
    "blackout": DECIDE_RESTARTS,
    "headroom": frozenset({Unknown.HOST_MEMORY}),
    "vcpu-ratio": frozenset({Unknown.HOST_CORES}),
    "disk-space": frozenset({Unknown.STORAGE, Unknown.HOST_DRIVES}),
    "bandwidth": DECIDE_REPLICATION | {Unknown.LINK_BANDWIDTH},
    "spare-bandwidth": DECIDE_REPLICATION | {Unknown.LINK_BANDWIDTH},
    "links-size": frozenset({Unknown.LINK_BANDWIDTH}),
    "write-latency": DECIDE_REPLICATION | {Unknown.LINK_LATENCY},
    "latency-limit": DECIDE_REPLICATION | {Unknown.LINK_LATENCY},
    "accepted-storage": frozenset({Unknown.STORAGE}),
}


def without_unknown_verdicts(design: Design, checks: tuple[TargetCheck, ...]) -> tuple[TargetCheck, ...]:
    """Return the checks, with no result in those that depend on a value which the design lacks."""
    unknowns = unknowns_of(design)
    if not unknowns:
        return checks
    judged = []
    for check in checks:
        fits_unknown_array = check.id == "disk-space" and check.is_met and Unknown.ARRAY_CAPACITY in unknowns
        is_unknown = fits_unknown_array or not _values_behind(check).isdisjoint(unknowns)
        judged.append(replace(check, result=UNKNOWN, is_met=None, gap=None) if is_unknown else check)
    return tuple(judged)


def _values_behind(check: TargetCheck) -> frozenset[Unknown]:
    if check.case is None:
        return _DEPENDS_ON.get(check.id, frozenset())

    return DECIDE_RESTARTS if check.id == "restart-on-site" else DECIDE_FAILOVER
