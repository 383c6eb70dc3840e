"""What the chapters say of recovery tiers."""

from designer.assessment.assess import Assessment
from designer.assessment.targets import tier_text
from designer.backup.plan import backup_plan
from designer.backup.restore import Restore
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_S, exact_duration_text
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.tiers import TierGroup, tier_groups, tier_targets
from designer.report.content import Column, Table
from designer.report.row_grouping import rows_of_equals
from designer.resilience.evaluation.name_lists import abbreviated_list
from designer.storage.racks import SiteText


def tiered_need(design: Design) -> Message | None:
    """Say which tiers must survive a site, and how soon; None without tiers."""
    groups, count, tiers = tier_groups(design), 0, []
    for group in groups:
        if targets := tier_targets(design, group.tier, FailureCase.SITE):
            tiers.append(_tier_need(tier_text(group.name), targets))
            count += len(group.vms)
    if not tiers:
        return msg("The design must run {vms}.", vms=msg_n("{n} VM", "{n} VMs", len(design.vms))) if groups else None
    total, listed = len(design.vms), abbreviated_list(tiers)
    return SiteText(
        msg("When a site is lost, {n} of {total} VMs must recover: {tiers}.", n=count, total=total, tiers=listed),
        msg("When a rack is lost, {n} of {total} VMs must recover: {tiers}.", n=count, total=total, tiers=listed),
    ).in_document(design)


def _tier_need(tier: Message, targets: RecoveryTargets) -> Message:
    """Give the RTO and the RPO in a director's words: "Gold within 15 min without data loss"."""
    if targets.rto_s is None and targets.rpo_s is None:
        return msg("{tier} with no time limit", tier=tier)
    need = tier
    if targets.rto_s is not None:
        need = msg("{tier} within {time}", tier=need, time=exact_duration_text(targets.rto_s * US_PER_S))
    if targets.rpo_s is None:
        return need
    if not targets.rpo_s:
        return msg("{tier} without data loss", tier=need)
    return msg("{tier} with at most {time} of data lost", tier=need, time=exact_duration_text(targets.rpo_s * US_PER_S))


def tier_members(design: Design) -> tuple[Table, ...]:
    rows = rows_of_equals({(group.title,): [vm.name for vm in group.vms] for group in tier_groups(design)})
    return (Table(msg("Tiers of the VMs"), (Column(msg("VM"), share=5), Column(msg("Tier"))), rows),) if rows else ()


def capacity_note(variant: Assessment) -> Message | None:
    note = msg("VMs that rely on backup count only while their own site survives.")
    loss = variant.tightest_site_loss if any(it.is_from_backup for it in tier_groups(variant.design)) else None
    return note if loss and loss.memory.nodes else None


def backup_text(variant: Assessment) -> Message | None:
    design = variant.design
    groups = [group for group in tier_groups(design) if group.is_from_backup]
    count, tiers = sum(len(group.vms) for group in groups), abbreviated_list([group.name for group in groups])
    if groups and (restore := _worst_restore(variant, groups)):
        figures = restore.loss_note
        if restore.is_possible:
            figures = msg("a restore takes {time}; {loss}", time=restore.last.time_text, loss=figures)
        return msg_n(
            "{n} VM ({tiers}) relies on backup: {figures}.",
            "{n} VMs ({tiers}) rely on backup: {figures}.",
            count,
            tiers=tiers,
            figures=figures,
        )
    may_have_backup = backup_plan(design) or design.shown_boxes
    if groups and may_have_backup:
        return msg_n("{n} VM ({tiers}) relies on backup.", "{n} VMs ({tiers}) rely on backup.", count, tiers=tiers)
    text = msg_n(
        "{n} VM ({tiers}) relies on backup, which is outside this design.",
        "{n} VMs ({tiers}) rely on backup, which is outside this design.",
        count,
        tiers=tiers,
    )
    return text if groups else None


def _worst_restore(variant: Assessment, groups: list[TierGroup]) -> Restore | None:
    worst = variant.singles.worst_case() if variant.site_restore else None
    return worst.of_tiers([group.name for group in groups]).restore if worst else None


def members_note(design: Design) -> Message:
    """Name the first VMs of each tier."""
    named = ((it.name, abbreviated_list([vm.name for vm in it.vms])) for it in tier_groups(design) if it.name)
    return sentences(*(msg("{title}: {value}.", title=name, value=vms) for name, vms in named))
