"""Define tiers, and put VMs into them."""

from collections.abc import Collection
from math import inf

from designer.editing.commands.properties import with_setting
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import Tier


def with_tier(design: Design, tier: Tier) -> Design:
    """Add the tier, or replace the targets of that of its name, whose place in the start order stays.

    A new tier starts after the VMs without one if it may take longer than they to recover from a lost site.
    """
    tiers = design.cluster.requirements.tiers
    if old := design.cluster.requirements.tier_named(tier.name):
        new = tier.evolve(name=old.name, after_others=old.after_others)
        return with_setting(design, "requirements.tiers", tuple(new if it is old else it for it in tiers))
    usual_s, own_s = design.cluster.recovery_targets(FailureCase.SITE).rto_s, tier.site.rto_s if tier.site else None
    is_late = tier.after_others or tier.from_backup or (own_s or 0) > (inf if usual_s is None else usual_s)
    return with_setting(design, "requirements.tiers", (*tiers, tier.evolve(after_others=is_late)))


def with_vms_in_tier(design: Design, vm_ids: Collection[str], name: str) -> Design:
    """An empty name takes them out of their tiers."""
    return design.evolve(vms=tuple(vm.evolve(tier=name) if vm.id in vm_ids else vm for vm in design.vms))
