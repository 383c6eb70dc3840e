"""What the client needs, in a director's words: the targets of the most important tier, for its gravest failure."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import US_PER_S, exact_duration_text
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms, role_counts
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.tiers import TierGroup, ranked_tiers, tier_groups, tier_targets
from designer.report.sections.story.headlines import needed_case
from designer.runbook.steps import is_plain_host


def need_text(design: Design) -> Message:
    vms = design.vms
    case = needed_case(design)
    groups = {group.name: group for group in tier_groups(design)} or {"": TierGroup(None, vms)}
    required = {name: tier_targets(design, group.tier, case) for name, group in groups.items()}
    names = [name for name in ranked_tiers(design) if name is not None] or list(groups)
    leading = next((name for name in names if required[name]), names[0])
    targets = required[leading]
    if not vms or targets is None or (case is FailureCase.COMPONENT and is_plain_host(design)):
        return msg("The design must run {vms}.", vms=role_counts(vms, spelled_out=True))

    if len(set(required.values())) > 1:
        alike = [groups[name] for name in names if name and required[name] == targets]
        subject = _leading_vms(alike if leading else [groups[leading]], len(design.vms))
    elif has_only_vms(design):
        subject = msg_n("the only virtual machine (VM)", "all {n} virtual machines (VMs)", len(vms))
    else:
        subject = role_counts(vms, spelled_out=True)
    failure = msg("if a server fails")
    if case is FailureCase.SITE:
        failure = SiteText(msg("if a site is lost"), msg("if a rack is lost")).in_document(design)
    need = msg("{vms} must {recover} {failure}", vms=subject, recover=_recovery(targets), failure=failure)
    has_any_rto = any(of_tier is not None and of_tier.rto_s is not None for of_tier in required.values())
    no_time = None if has_any_rto else msg("No recovery time has been agreed.")
    return sentences(sentence_of(need), no_time, _accepted_loss(targets))


def _leading_vms(groups: Sequence[TierGroup], total: int) -> Message:
    """Name the most important tier, and those that have the same targets."""
    count = sum(len(group.vms) for group in groups)
    vms = msg("{count} of the {total} virtual machines (VMs)", count=count, total=total)
    names = tuple(group.name for group in groups if group.name)
    if len(names) > 1:
        return msg("the {tiers} tiers, with {vms},", tiers=names, vms=vms)
    return msg("the {tier} tier, with {vms},", tier=names[0], vms=vms) if names else vms


def _recovery(targets: RecoveryTargets) -> Message:
    recover = msg("restart automatically") if targets.is_automatic else msg("run again")
    if targets.rto_s is None:
        return recover
    return msg("{recover} within {time}", recover=recover, time=exact_duration_text(targets.rto_s * US_PER_S))


def _accepted_loss(targets: RecoveryTargets) -> Message | None:
    if targets.rpo_s is None:
        return None
    if not targets.rpo_s:
        return msg("No data may be lost.")
    return msg("At most {time} of data may be lost.", time=exact_duration_text(targets.rpo_s * US_PER_S))
