"""Variants are ranked against one set of targets, so that none is ahead because less is asked of it.

Suppose that variant A has an RTO of 5 minutes and B one of an hour, and that both recover in 10 minutes. A misses its
target and B meets its own, although they are equally good. So both are ranked against 5 minutes, and both miss it. The
overview and the documents still check each variant against its own targets.
"""

from collections.abc import Callable, Iterable, Sequence
from itertools import islice
from math import inf
from operator import attrgetter

from msgspec.structs import asdict

from designer.assessment.assess import Assessment, TargetCompliance
from designer.base.grouping import multimap
from designer.editing.requirements.vms import VmKey, by_name
from designer.model.design import Design, deciding_restart_on_site
from designer.model.policy import ClusterSettings, Costs, FailureCase, RecoveryTargets, Targets
from designer.model.requirements import MOST_TIERS, RESTART_ON_SITE_ID, Tier, TierTargets
from designer.model.tiers import tier_of, tier_targets
from designer.planning.extent import inter_site_links

_VmTiers = tuple[tuple[VmKey, str], ...]
"""Each VM with the name of its tier."""
_demands = attrgetter(
    "targets", "quorum.automatic_failover_wanted", "requirements.workload_growth_percent", "requirements.vcpus_per_core"
)


def have_different_targets(designs: Iterable[Design]) -> bool:
    designs = [design for design in designs if design.vms]
    demands = {_demands(design.cluster) for design in designs}
    limits = {design.cluster.requirements.max_link_mbit for design in designs if inter_site_links(design)}
    restarts = {design.requires_restart_on_site for design in deciding_restart_on_site(designs)}
    return len(demands) > 1 or len(limits) > 1 or len(restarts) > 1 or _have_different_tiers(designs)


def on_common_targets(variants: Sequence[Assessment]) -> tuple[Assessment, ...]:
    """Return the variants with the checks and errors that they have under the strictest value of each target.

    The results are for ranking only. Each keeps its design, and with it its own ``targets``; see
    :meth:`Assessment.with_compliance`.
    """
    if not have_different_targets(variant.design for variant in variants):
        return tuple(variants)
    designs = [variant.design for variant in variants if variant.design.vms]
    clusters = [design.cluster for design in designs]
    tiers = None
    vm_tiers: _VmTiers = ()
    if _have_different_tiers(designs):
        tiers = _strictest_tiers(designs)
        vm_tiers = _strictest_vm_tiers(designs, tiers)

    restarts_on_site = any(design.requires_restart_on_site for design in deciding_restart_on_site(designs))

    judged = []
    for variant in variants:
        strictest = _with_strictest(variant.design.cluster, clusters)
        strictest = _with_restart_on_site(variant.design, strictest, is_required=restarts_on_site)
        if tiers is not None:
            strictest = strictest.evolve(requirements=strictest.requirements.evolve(tiers=tiers))
        if not vm_tiers and strictest == variant.design.cluster:
            judged.append(variant)
            continue
        # The settings are the key of the cached answer. Without their costs, it outlasts a new price.
        compliance = variant.derived(_compliance_under, strictest.evolve(costs=Costs()), vm_tiers)
        judged.append(variant.with_compliance(compliance))
    return tuple(judged)


def _compliance_under(variant: Assessment, cluster: ClusterSettings, vm_tiers: _VmTiers) -> TargetCompliance:
    """Assess the variant's design with other settings, and with its VMs in other tiers if any are given."""
    design = variant.design.evolve(cluster=cluster)
    if vm_tiers:
        tier_by_vm = dict(vm_tiers)
        vms = tuple(vm.evolve(tier=tier_by_vm[key]) for key, vm in by_name(design.vms).items())
        design = design.evolve(vms=vms)
    return variant.of_other_design(design).compliance


def _have_different_tiers(designs: Sequence[Design]) -> bool:
    """Whether any VM has different tiers in two designs, or the same tier with different targets."""
    if not any(design.cluster.requirements.tiers for design in designs):
        return False
    first_tier_by_vm: dict[VmKey, Tier | None] = {}
    for design in designs:
        for key, vm in by_name(design.vms).items():
            tier = tier_of(design, vm)
            if first_tier_by_vm.setdefault(key, tier) != tier:
                return True
    return False


def _strictest_tiers(designs: Sequence[Design]) -> tuple[Tier, ...]:
    """Return the tiers of all designs, each with the strictest targets that any design gives it."""
    stated = multimap((tier.name, (design, tier)) for design in designs for tier in design.cluster.requirements.tiers)
    return tuple(_strictest_tier(versions) for versions in islice(stated.values(), MOST_TIERS))


def _strictest_vm_tiers(designs: Sequence[Design], tiers: Sequence[Tier]) -> _VmTiers:
    """Of the tiers that a VM has in the designs, give it the one that asks most after a lost site."""
    tier_by_name = {tier.name: tier for tier in tiers}

    def leniency(name: str) -> tuple[float, ...]:
        targets = tier_targets(designs[0], tier_by_name.get(name), FailureCase.SITE)
        if targets is None:
            return (inf,)
        rpo_s = inf if targets.rpo_s is None else targets.rpo_s
        rto_s = inf if targets.rto_s is None else targets.rto_s
        return not targets.is_automatic, rpo_s, rto_s

    names_by_vm = multimap((key, vm.tier) for design in designs for key, vm in by_name(design.vms).items())
    return tuple((key, min(names, key=leniency)) for key, names in names_by_vm.items())


def _strictest_tier(versions: Sequence[tuple[Design, Tier]]) -> Tier:
    def strictest(case: FailureCase) -> TierTargets | None:
        stated = [targets for design, tier in versions if (targets := tier_targets(design, tier, case))]
        return TierTargets(**asdict(_strictest_recovery(stated))) if stated else None

    component, site = map(strictest, FailureCase)
    tiers = [tier for _, tier in versions]
    return tiers[0].evolve(component=component, site=site, from_backup=all(tier.from_backup for tier in tiers))


def _with_strictest(settings: ClusterSettings, clusters: Sequence[ClusterSettings]) -> ClusterSettings:
    stated = [cluster.targets for cluster in clusters]
    strictest = Targets(
        blackout_ms=_strictest_limit(min, (targets.blackout_ms for targets in stated)),
        write_ms=_strictest_limit(min, (targets.write_ms for targets in stated)),
        headroom_percent=_strictest_limit(max, (targets.headroom_percent for targets in stated)),
        availability_percent=_strictest_limit(max, (targets.availability_percent for targets in stated)),
        covers_site_loss=any(targets.covers_site_loss for targets in stated),
    )
    component, site = (
        _strictest_recovery([cluster.recovery_targets(case) for cluster in clusters]) for case in FailureCase
    )
    requirements = settings.requirements.evolve(
        workload_growth_percent=_strictest_limit(
            max, (cluster.requirements.workload_growth_percent for cluster in clusters)
        ),
        vcpus_per_core=_strictest_limit(min, (cluster.requirements.vcpus_per_core for cluster in clusters)),
        max_link_mbit=_strictest_limit(min, (cluster.requirements.max_link_mbit for cluster in clusters)),
    )
    return settings.evolve(targets=strictest, requirements=requirements).with_recovery_targets(component, site)


def _with_restart_on_site(design: Design, settings: ClusterSettings, *, is_required: bool) -> ClusterSettings:
    """Return the settings with the target "restart on site" in force or not, as ``is_required`` says.

    The choice is marked as confirmed where needed, so that it is not dropped for a small client.
    """
    if design.requires_restart_on_site == is_required:
        return settings.evolve(targets=settings.targets.evolve(restart_on_site=design.cluster.targets.restart_on_site))
    requirements = settings.requirements.with_confirmation(RESTART_ON_SITE_ID)
    return settings.evolve(targets=settings.targets.evolve(restart_on_site=is_required), requirements=requirements)


def _strictest_recovery(stated: Sequence[RecoveryTargets]) -> RecoveryTargets:
    return RecoveryTargets(
        _strictest_limit(min, (targets.rto_s for targets in stated)),
        _strictest_limit(min, (targets.rpo_s for targets in stated)),
        any(targets.is_automatic for targets in stated),
    )


def _strictest_limit[Limit: (int, float)](
    strictest: Callable[[list[Limit]], Limit], limits: Iterable[Limit | None]
) -> Limit | None:
    stated = [limit for limit in limits if limit is not None]
    return strictest(stated) if stated else None
