"""The recovery targets that rules judge by, tier by tier."""

from collections.abc import Iterator

from designer.base.texts import Message, with_label
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.requirements import AUTOMATIC_SITE_RECOVERY_ID
from designer.model.tiers import TierGroup, tier_groups, tier_targets


def judged_groups(design: Design) -> tuple[TierGroup, ...]:
    """Without tiers, all VMs are one group."""
    return tier_groups(design) or (TierGroup(None, design.vms),)


def group_targets(design: Design, case: FailureCase) -> Iterator[tuple[TierGroup, RecoveryTargets]]:
    """Yield each group that must survive the case."""
    return ((group, targets) for group in judged_groups(design) if (targets := tier_targets(design, group.tier, case)))


def of_group(design: Design, group: TierGroup, text: Message) -> Message:
    return with_label(group.title, text) if tier_groups(design) else text


def wants_automatic_failover(design: Design) -> bool:
    if tier_groups(design):
        return any(targets.is_automatic for _, targets in group_targets(design, FailureCase.SITE))
    return design.cluster.quorum.automatic_failover_wanted


def is_automatic_failover_stated(design: Design) -> bool:
    """Whether the client has asked for automatic recovery from a lost site, which the program otherwise assumes."""
    is_confirmed = AUTOMATIC_SITE_RECOVERY_ID in design.cluster.requirements.confirmed
    for group, targets in group_targets(design, FailureCase.SITE):
        has_own_targets = group.tier is not None and group.tier.site is not None
        if targets.is_automatic and (has_own_targets or is_confirmed):
            return True
    return False
