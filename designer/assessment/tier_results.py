"""What each tier requires and achieves, from the checks of its targets."""

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.effect import WorstCase, worst_case
from designer.assessment.recovery import Means, Recovery
from designer.assessment.recovery_texts import loss_cell, means_cell, outage_cell
from designer.assessment.target_texts import required_text
from designer.base.texts import Message
from designer.model.policy import FailureCase
from designer.model.tiers import TierGroup, tier_groups


class TierCaseResult(Struct, frozen=True):
    """The texts are in lower case. ``is_met`` is None where the tier has no target."""

    case: FailureCase
    required: Message
    recovery: Message
    outage: Message
    loss: Message
    is_met: bool | None


class TierResult(Struct, frozen=True):
    group: TierGroup
    cases: tuple[TierCaseResult, ...]


class TierDowntime(Struct, frozen=True):
    """The mean annual downtime of a VM of these tiers."""

    tiers: tuple[Message, ...]
    minutes: float


def downtime_by_tier(variant: Assessment) -> tuple[TierDowntime, ...]:
    """Split the mean between the tiers that must survive and those that rely on backup; empty unless both exist.

    The model does not tell other tiers apart.
    """
    groups = tier_groups(variant.design)
    surviving = tuple(group.title for group in groups if not group.is_from_backup)
    restored = tuple(group.title for group in groups if group.is_from_backup)
    mean = variant.downtime
    if mean is None or variant.idle_count or not (surviving and restored):
        return ()
    backup_share = sum(len(group.vms) for group in groups if group.is_from_backup) / len(variant.design.vms)
    return (
        TierDowntime(surviving, mean.total - mean.backup_excess / (1 - backup_share)),
        TierDowntime(restored, mean.total + mean.backup_excess / backup_share),
    )


def tier_results(variant: Assessment) -> tuple[TierResult, ...]:
    """Return the results in start order; none for a design without tiers."""
    return tuple(
        TierResult(group, tuple(_result(variant, group, case) for case in FailureCase))
        for group in tier_groups(variant.design)
    )


def _result(variant: Assessment, group: TierGroup, case: FailureCase) -> TierCaseResult:
    met = [check.is_met for check in variant.stated_targets if (check.tier, check.case) == (group.name, case)]
    worst = worst_case(tuple(effect.of_tier(group.name) for effect in variant.singles.in_case(case)))
    required = required_text(variant.design, group.tier, case)
    return TierCaseResult(case, required, *_achieved(worst), all(met) if met else None)


def _achieved(worst: WorstCase | None) -> tuple[Message, Message, Message]:
    """Return how the tier recovers, its outage and its lost data."""
    recovery = Recovery(Means.UNAFFECTED, 0, time_s=0) if worst is None else worst.recovery
    if worst and worst.left_out_result and recovery.means <= Means.MANUAL:
        recovery = worst.left_out_recovery
    return means_cell(recovery), outage_cell(recovery), loss_cell(recovery)
