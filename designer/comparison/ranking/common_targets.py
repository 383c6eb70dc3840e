"""Variants are ranked against one set of targets, so that none is ahead because less is asked of it."""

from collections.abc import Callable, Iterable, Sequence
from copy import copy
from operator import attrgetter
from typing import TypeVar

from designer.assessment.assess import Assessment
from designer.model.design import Design
from designer.model.policy import ClusterSettings, FailureCase, RecoveryTargets, Targets

_Limit = TypeVar("_Limit", int, float)
_demands = attrgetter(
    "targets", "quorum.automatic_failover_wanted", "requirements.workload_growth_percent", "requirements.vcpus_per_core"
)


def have_different_targets(designs: Iterable[Design]) -> bool:
    clusters = (design.cluster for design in designs if design.vms)
    return len({*map(_demands, clusters)}) > 1


def on_common_targets(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Return the variants with the checks and errors that they have under the strictest value of each target."""
    if not have_different_targets(variant.design for variant in variants):
        return tuple(variants)
    clusters = [variant.design.cluster for variant in variants if variant.design.vms]
    held = tuple(map(copy, variants))
    for variant in held:
        if (strictest := _with_strictest(variant.design.cluster, clusters)) != variant.design.cluster:
            judged = variant.derived(_with_cluster, strictest)
            variant.stated_targets, variant.errors = judged.stated_targets, judged.errors
    return held


def _with_cluster(variant: Assessment, cluster: ClusterSettings) -> Assessment:
    return Assessment(variant.design.evolve(cluster=cluster), variant.reliability)


def _with_strictest(own: ClusterSettings, clusters: Sequence[ClusterSettings]) -> ClusterSettings:
    stated = [cluster.targets for cluster in clusters]
    strictest = Targets(
        blackout_ms=_pick(min, (targets.blackout_ms for targets in stated)),
        write_ms=_pick(min, (targets.write_ms for targets in stated)),
        headroom_percent=_pick(max, (targets.headroom_percent for targets in stated)),
        availability_percent=_pick(max, (targets.availability_percent for targets in stated)),
        restart_on_site=any(targets.restart_on_site for targets in stated),
        covers_site_loss=any(targets.covers_site_loss for targets in stated),
    )
    component, site = (_recovery([cluster.recovery_targets(case) for cluster in clusters]) for case in FailureCase)
    requirements = own.requirements.evolve(
        workload_growth_percent=_pick(max, (cluster.requirements.workload_growth_percent for cluster in clusters)),
        vcpus_per_core=_pick(min, (cluster.requirements.vcpus_per_core for cluster in clusters)),
    )
    return own.evolve(targets=strictest, requirements=requirements).with_recovery_targets(component, site)


def _recovery(stated: Sequence[RecoveryTargets]) -> RecoveryTargets:
    return RecoveryTargets(
        _pick(min, (targets.rto_s for targets in stated)),
        _pick(min, (targets.rpo_s for targets in stated)),
        any(targets.is_automatic for targets in stated),
    )


def _pick(strictest: Callable[[list[_Limit]], _Limit], limits: Iterable[_Limit | None]) -> _Limit | None:
    stated = [limit for limit in limits if limit is not None]
    return strictest(stated) if stated else None
