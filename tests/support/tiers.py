"""Designs with tiers."""

from designer.editing.requirements.tiers import with_tier, with_vms_in_tier
from designer.model.requirements import Tier, TierTargets

ERP = Tier(name="ERP", site=TierTargets(rto_s=900, rpo_s=0))
STANDARD = Tier(name="Standard", site=TierTargets(rto_s=14_400, rpo_s=900))
TEST = Tier(name="Test", from_backup=True)


def tiered(design, *members):
    """``members`` are pairs of a tier and a slice of the design's VMs."""
    for tier, part in members:
        design = with_vms_in_tier(with_tier(design, tier), {vm.id for vm in design.vms[part]}, tier.name)
    return design
