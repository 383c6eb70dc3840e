"""What the client needs, in a director's words: the targets of the most important tier, for its gravest failure."""

from copy import replace

from designer.assessment.assumed_targets import is_automatic_recovery_assumed
from designer.assessment.targets import tier_text
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_S, exact_duration_text
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms, role_counts
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.tiers import ranked_tiers, tier_groups, tier_of, tier_targets


def needed_case(design: Design) -> FailureCase:
    """Return the gravest failure for which the client has a target."""
    return FailureCase.SITE if count_for_site_loss(design) else FailureCase.COMPONENT


def count_for_site_loss(design: Design) -> int:
    """Count the VMs that must survive the loss of a site."""
    return sum(tier_targets(design, tier_of(design, vm), FailureCase.SITE) is not None for vm in design.vms)


def need_text(design: Design) -> Message:
    """Say which VMs must survive what, how soon they must run again, and how much data they may lose.

    It leaves out what is only assumed, which the summary asks the client to confirm.
    """
    case, required = needed_case(design), _required_by_tier(design)
    if not design.vms or not required or (case is FailureCase.COMPONENT and is_plain_host(design)):
        return msg("The design must run {vms}.", vms=role_counts(design.vms, spelled_out=True))

    first_name, targets = next(iter(required.items()))
    leading = tuple(tier_text(name) for name, of_tier in required.items() if of_tier == targets)
    if is_automatic_recovery_assumed(design, design.cluster.requirements.tier_by_name.get(first_name), case):
        targets = replace(targets, is_automatic=False)
    if len(leading) == len(required):
        return sentences(_survival(design), _recovery(targets), _accepted_loss(targets))
    return sentences(_survival(design), _recovery_of(leading, targets), _accepted_loss_of(leading, targets))


def lacks_time_limit(design: Design) -> bool:
    """Whether VMs must survive a failure, and nobody has said how soon they must run again."""
    required = _required_by_tier(design)
    return bool(required) and all(targets.rto_s is None for targets in required.values())


def _required_by_tier(design: Design) -> dict[str, RecoveryTargets]:
    """Return the targets for the :func:`needed_case` of each tier that has any, the most important first."""
    case = needed_case(design)
    tiers = {group.name: group.tier for group in tier_groups(design)} or {"": None}
    names = [name for name in ranked_tiers(design) if name is not None] or list(tiers)
    return {name: targets for name in names if (targets := tier_targets(design, tiers[name], case))}


def _survival(design: Design) -> Message:
    count, total = count_for_site_loss(design), len(design.vms)
    if 0 < count < total:
        return SiteText(
            msg("{n} of the {total} virtual machines (VMs) must survive the loss of a site.", n=count, total=total),
            msg("{n} of the {total} virtual machines (VMs) must survive the loss of a rack.", n=count, total=total),
        ).in_document(design)

    vms = role_counts(design.vms, spelled_out=True)
    if has_only_vms(design):
        vms = msg_n("{n} virtual machine (VM)", "{n} virtual machines (VMs)", total)
    if not count:
        return msg("{vms} must survive the failure of a server.", vms=vms)
    return SiteText(
        msg("{vms} must survive the loss of a site.", vms=vms), msg("{vms} must survive the loss of a rack.", vms=vms)
    ).in_document(design)


def _recovery(targets: RecoveryTargets) -> Message | None:
    if targets.rto_s is None:
        return msg("Recovery must be automatic.") if targets.is_automatic else None
    if targets.is_automatic:
        return msg("Recovery must be automatic, and take at most {time}.", time=_time(targets.rto_s))
    return msg("Recovery may take at most {time}.", time=_time(targets.rto_s))


def _recovery_of(tiers: tuple[Message, ...], targets: RecoveryTargets) -> Message | None:
    if targets.rto_s is None:
        return msg("For {tiers}, recovery must be automatic.", tiers=tiers) if targets.is_automatic else None
    time = _time(targets.rto_s)
    if targets.is_automatic:
        return msg("For {tiers}, recovery must be automatic, and take at most {time}.", tiers=tiers, time=time)
    return msg("For {tiers}, recovery may take at most {time}.", tiers=tiers, time=time)


def _accepted_loss(targets: RecoveryTargets) -> Message | None:
    if targets.rpo_s is None:
        return None
    if not targets.rpo_s:
        return msg("No data may be lost.")
    return msg("At most {time} of data may be lost.", time=_time(targets.rpo_s))


def _accepted_loss_of(tiers: tuple[Message, ...], targets: RecoveryTargets) -> Message | None:
    if targets.rpo_s is None:
        return None
    if not targets.rpo_s:
        return msg("No data may be lost for {tiers}.", tiers=tiers)
    return msg("At most {time} of data may be lost for {tiers}.", tiers=tiers, time=_time(targets.rpo_s))


def _time(time_s: int) -> Message:
    return exact_duration_text(time_s * US_PER_S)
