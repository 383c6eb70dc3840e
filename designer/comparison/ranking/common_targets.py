"""Variants are ranked against one set of targets, so that none is ahead because less is asked of it."""

from collections.abc import Callable, Iterable, Sequence
from copy import copy
from dataclasses import asdict
from itertools import islice
from math import inf
from operator import attrgetter
from typing import TypeVar

from designer.assessment.assess import Assessment
from designer.assessment.targets import TargetCheck
from designer.base.grouping import multimap
from designer.base.texts import Message
from designer.model.design import Design
from designer.model.policy import ClusterSettings, Costs, FailureCase, RecoveryTargets, Targets
from designer.model.requirements import MOST_TIERS, Tier, TierTargets
from designer.model.tiers import tier_of, tier_targets
from designer.planning.extent import inter_site_links
from designer.requirements.vms import VmKey, by_name

_Members = tuple[tuple[VmKey, str], ...]
_Limit = TypeVar("_Limit", int, float)
_demands = attrgetter(
    "targets", "quorum.automatic_failover_wanted", "requirements.workload_growth_percent", "requirements.vcpus_per_core"
)


def have_different_targets(designs: Iterable[Design]) -> bool:
    designs = [design for design in designs if design.vms]
    demands = {_demands(design.cluster) for design in designs}
    limits = {design.cluster.requirements.max_link_mbit for design in designs if inter_site_links(design)}
    return len(demands) > 1 or len(limits) > 1 or _have_different_tiers(designs)


def on_common_targets(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Return the variants with the checks and errors that they have under the strictest value of each target."""
    if not have_different_targets(variant.design for variant in variants):
        return tuple(variants)
    designs = [variant.design for variant in variants if variant.design.vms]
    held = tuple(map(copy, variants))
    tiers, members = _strictest_tiers(designs) if _have_different_tiers(designs) else (None, ())
    for variant in held:
        strictest = _with_strictest(variant.design.cluster, [design.cluster for design in designs])
        if tiers is not None:
            strictest = strictest.evolve(requirements=strictest.requirements.evolve(tiers=tiers))
        if members or strictest != variant.design.cluster:
            strictest = strictest.evolve(costs=Costs())  # so that the answer outlasts a new price
            results = variant.derived(_with_cluster, strictest, members)
            variant.stated_targets, variant.errors, variant.cannot_mirror = results
    return held


def _with_cluster(
    variant: Assessment, cluster: ClusterSettings, members: _Members
) -> tuple[tuple[TargetCheck, ...], tuple[Message, ...], bool]:
    design, tiers = variant.design.evolve(cluster=cluster), dict(members)
    if tiers:
        design = design.evolve(vms=tuple(vm.evolve(tier=tiers[key]) for key, vm in by_name(design.vms).items()))
    judged = Assessment(design, variant.reliability)
    return judged.stated_targets, judged.errors, judged.cannot_mirror


def _have_different_tiers(designs: Sequence[Design]) -> bool:
    if not any(design.cluster.requirements.tiers for design in designs):
        return False
    held = {(key, tier_of(design, vm)) for design in designs for key, vm in by_name(design.vms).items()}
    return len(held) > len(dict(held))


def _strictest_tiers(designs: Sequence[Design]) -> tuple[tuple[Tier, ...], _Members]:
    """Give each tier its strictest targets, and each VM that of its tiers which asks most after a lost site."""
    stated = multimap((tier.name, (design, tier)) for design in designs for tier in design.cluster.requirements.tiers)
    tiers = {name: _strictest_tier(versions) for name, versions in islice(stated.items(), MOST_TIERS)}

    def leniency(name: str) -> tuple[float, ...]:
        if (targets := tier_targets(designs[0], tiers.get(name), FailureCase.SITE)) is None:
            return (inf,)
        return not targets.is_automatic, *(inf if it is None else it for it in (targets.rpo_s, targets.rto_s))

    held = multimap((key, vm.tier) for design in designs for key, vm in by_name(design.vms).items())
    return tuple(tiers.values()), tuple((key, min(names, key=leniency)) for key, names in held.items())


def _strictest_tier(versions: Sequence[tuple[Design, Tier]]) -> Tier:
    def strictest(case: FailureCase) -> TierTargets | None:
        stated = [targets for design, tier in versions if (targets := tier_targets(design, tier, case))]
        return TierTargets(**asdict(_recovery(stated))) if stated else None

    component, site = map(strictest, FailureCase)
    return versions[0][1].evolve(component=component, site=site, from_backup=all(it.from_backup for _, it in versions))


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
        max_link_mbit=_pick(min, (cluster.requirements.max_link_mbit for cluster in clusters)),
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
