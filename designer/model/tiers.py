"""Recovery tiers: each VM's targets and its place in the start order (docs/tiers.md)."""

from collections.abc import Iterable

from msgspec import Struct

from designer.base.grouping import multimap
from designer.base.texts import Message, as_message, msg
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.requirements import Tier
from designer.model.workload import StartPriority, VirtualMachine


class TierGroup(Struct, frozen=True):
    """A tier with its VMs. ``tier`` is None for the VMs without one."""

    tier: Tier | None
    vms: tuple[VirtualMachine, ...]

    @property
    def name(self) -> str:
        return self.tier.name if self.tier else ""

    @property
    def title(self) -> Message:
        return tier_title(self.name)

    @property
    def is_from_backup(self) -> bool:
        return self.tier is not None and self.tier.from_backup


def tier_title(name: str) -> Message:
    return as_message(name) if name else msg("Other VMs")


def tier_of(design: Design, vm: VirtualMachine) -> Tier | None:
    return design.cluster.requirements.tier_by_name.get(vm.tier)


def tier_groups(design: Design) -> tuple[TierGroup, ...]:
    """Return the groups that have VMs, in start order; none if no VM has a tier."""
    tiers = design.cluster.requirements.tier_by_name
    members = multimap((vm.tier if vm.tier in tiers else "", vm) for vm in design.vms) if tiers else {}
    names = [name for name in design.cluster.requirements.tier_ranks if name in members]
    return tuple(TierGroup(tiers.get(name), tuple(members[name])) for name in names) if any(names) else ()


def ranked_tiers(design: Design) -> tuple[str | None, ...]:
    """Name the tiers, most important first: in start order, but those that rely on backup last.

    Where there are no tiers to tell apart, None stands for all VMs.
    """
    groups = sorted(tier_groups(design), key=lambda group: group.is_from_backup)
    return tuple(group.name for group in groups) if len(groups) > 1 else (None,)


def tier_targets(design: Design, tier: Tier | None, case: FailureCase) -> RecoveryTargets | None:
    """Return the tier's own targets, or else the design's; None if it need not survive this case."""
    if tier is not None and case is FailureCase.SITE and tier.from_backup:
        return None
    if tier is not None and (own := tier.site if case is FailureCase.SITE else tier.component):
        return RecoveryTargets(own.rto_s, own.rpo_s, own.is_automatic)
    return design.cluster.recovery_targets(case) if case in design.cluster.targeted_cases else None


def is_from_backup(design: Design, vm: VirtualMachine) -> bool:
    """Whether the VM's tier says that it is restored from backup when its site is lost."""
    tier = tier_of(design, vm)
    return tier is not None and tier.from_backup


def start_priority(design: Design, vm: VirtualMachine) -> StartPriority:
    """Return the priority that the cluster gets. It has three, so the tiers in the middle share Medium."""
    if (tier := tier_of(design, vm)) is None or vm.priority is StartPriority.NONE:
        return vm.priority
    if tier.after_others:
        return StartPriority.LOW
    return StartPriority.MEDIUM if tier_rank(design, vm) else StartPriority.HIGH


def tier_rank(design: Design, vm: VirtualMachine) -> int:
    ranks = design.cluster.requirements.tier_ranks
    return ranks.get(vm.tier, ranks[""])


def backup_names(design: Design, vms: Iterable[VirtualMachine]) -> tuple[str, ...]:
    return tuple(vm.name for vm in vms if is_from_backup(design, vm))
