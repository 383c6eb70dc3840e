"""Define tiers, and put VMs into them."""

from collections.abc import Collection, Sequence
from fnmatch import fnmatchcase
from math import inf

from designer.base.texts import msg
from designer.editing.commands.properties import with_setting
from designer.editing.undo.command import refusal
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import MOST_TIERS, Tier
from designer.model.workload import VirtualMachine


def with_tier(design: Design, tier: Tier) -> Design:
    """Add the tier, or replace the targets of that of its name, whose place in the start order stays.

    A new tier starts after the VMs without one if it may take longer than they to recover from a lost site.
    """
    tiers = design.cluster.requirements.tiers
    if old := design.cluster.requirements.tier_named(tier.name):
        new = tier.evolve(name=old.name, after_others=old.after_others)
        return with_setting(design, "requirements.tiers", tuple(new if it is old else it for it in tiers))
    if len(tiers) == MOST_TIERS:
        raise refusal("value-refused", msg("A variant can have at most {most} tiers.", most=MOST_TIERS))
    usual_s, own_s = design.cluster.recovery_targets(FailureCase.SITE).rto_s, tier.site.rto_s if tier.site else None
    is_late = tier.after_others or tier.from_backup or (own_s or 0) > (inf if usual_s is None else usual_s)
    return with_setting(design, "requirements.tiers", (*tiers, tier.evolve(after_others=is_late)))


def with_vms_in_tier(design: Design, vm_ids: Collection[str], name: str) -> Design:
    """An empty name takes them out of their tiers."""
    return design.evolve(vms=tuple(vm.evolve(tier=name) if vm.id in vm_ids else vm for vm in design.vms))


def with_tier_order(design: Design, names: Sequence[str]) -> Design:
    """Keep exactly these tiers. The empty name is the place of the VMs without one."""
    known = design.cluster.requirements.tier_by_name
    tiers = (known.get(it, Tier(name=it)).evolve(after_others="" in names[:at]) for at, it in enumerate(names) if it)
    return with_setting(design, "requirements.tiers", tuple(tiers))


def matching_vms(design: Design, pattern: str) -> list[VirtualMachine]:
    """Match whole names, ignoring case. Commas separate alternatives, which may have wildcards."""
    parts = {part.strip().casefold() for part in (pattern, *pattern.split(","))}
    named = ((vm.name.casefold(), vm) for vm in design.vms)
    return [vm for name, vm in named if name in parts or any(fnmatchcase(name, part) for part in parts)]


def with_settled_tiers(before: Design | None, design: Design, variants: Sequence[Design]) -> Design:
    """Let every VM name a declared tier: match it ignoring case, or else declare it, unless the edit deleted it.

    A new tier without targets takes those that it has in another variant.
    """
    old = before.cluster.requirements.tier_by_name if before else {}
    stated = {it.name.casefold(): it for each in variants for it in each.cluster.requirements.tiers if _has_targets(it)}
    for typed in dict.fromkeys(vm.tier for vm in design.vms):
        if typed not in design.cluster.requirements.tier_ranks:
            tier, name = design.cluster.requirements.tier_named(typed), typed.strip()
            if tier is None and name and name not in old:
                design = with_tier(design, tier := stated.get(name.casefold(), Tier(name=name)))
            members = {vm.id for vm in design.vms if vm.tier == typed}
            design = with_vms_in_tier(design, members, tier.name if tier else "")
    for tier in design.cluster.requirements.tiers:
        if before and tier.name not in old and not _has_targets(tier) and tier.name.casefold() in stated:
            design = with_tier(design, stated[tier.name.casefold()])
    return design


def _has_targets(tier: Tier) -> bool:
    return bool(tier.component or tier.site or tier.from_backup)
