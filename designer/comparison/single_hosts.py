"""Whether a client could do with two unclustered hosts, one of which replicates to the other."""

from designer.assessment.assumed_targets import is_automatic_recovery_assumed
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import Tier
from designer.model.tiers import tier_groups, tier_targets


def assumes_automatic_recovery(design: Design) -> bool:
    """Whether some VMs must recover automatically from a failed component only because that is the default."""
    return any(is_automatic_recovery_assumed(design, tier, FailureCase.COMPONENT) for tier in _tiers(design))


def can_do_without_cluster(design: Design) -> bool:
    """Whether the client is small, and has stated nothing that two single hosts might miss."""
    has_only_vms = all(vm.is_vm for vm in design.vms)
    if not (design.is_for_small_client and has_only_vms) or design.cluster.targets.availability_percent is not None:
        return False
    return all(_accepts_failover_of_host(design, tier) for tier in _tiers(design))


def _accepts_failover_of_host(design: Design, tier: Tier | None) -> bool:
    """Whether the tier's stated targets for a failed component ask no more than those for a lost site.

    The loss of a single host is that of its site, and the variant is known to meet the targets for that.
    """
    component = tier_targets(design, tier, FailureCase.COMPONENT)
    site = tier_targets(design, tier, FailureCase.SITE)
    assert component is not None
    if component.is_automatic and not is_automatic_recovery_assumed(design, tier, FailureCase.COMPONENT):
        return False
    if site is None:
        return component.rto_s is None and component.rpo_s is None
    return _is_no_stricter(component.rto_s, site.rto_s) and _is_no_stricter(component.rpo_s, site.rpo_s)


def _is_no_stricter(limit_s: int | None, other_s: int | None) -> bool:
    return limit_s is None or (other_s is not None and limit_s >= other_s)


def _tiers(design: Design) -> list[Tier | None]:
    """Return the tiers that have VMs. None stands for the VMs without one."""
    return [group.tier for group in tier_groups(design)] or [None]
