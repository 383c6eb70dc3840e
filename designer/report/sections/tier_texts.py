"""What the chapters say of recovery tiers."""

from designer.assessment.assess import Assessment
from designer.assessment.outcome_words import left_out_note
from designer.assessment.targets import tier_text
from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_S, exact_duration_text
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import is_from_backup, tier_groups, tier_targets
from designer.report.content import Column, Table
from designer.report.row_grouping import rows_of_equals
from designer.resilience.evaluation.name_lists import abbreviated_list
from designer.storage.racks import SiteText


def tiered_need(design: Design) -> Message | None:
    """Say which tiers must survive a site, and how soon; None without tiers."""
    groups, count, tiers = tier_groups(design), 0, []
    for group in groups:
        if targets := tier_targets(design, group.tier, FailureCase.SITE):
            name, time = tier_text(group.name), exact_duration_text((targets.rto_s or 0) * US_PER_S)
            tiers.append(name if targets.rto_s is None else msg("{tier} within {time}", tier=name, time=time))
            count += len(group.vms)
    if not tiers:
        return msg("The design must run {vms}.", vms=msg_n("{n} VM", "{n} VMs", len(design.vms))) if groups else None
    total, listed = len(design.vms), abbreviated_list(tiers)
    return SiteText(
        msg("When a site is lost, {n} of {total} VMs must recover: {tiers}.", n=count, total=total, tiers=listed),
        msg("When a rack is lost, {n} of {total} VMs must recover: {tiers}.", n=count, total=total, tiers=listed),
    ).in_document(design)


def tier_members(design: Design) -> tuple[Table, ...]:
    rows = rows_of_equals({(group.title,): [vm.name for vm in group.vms] for group in tier_groups(design)})
    return (Table(msg("Tiers of the VMs"), (Column(msg("VM"), share=5), Column(msg("Tier"))), rows),) if rows else ()


def capacity_note(variant: Assessment) -> Message | None:
    note = msg("The figures after a disaster omit the lost VMs that are restored from backup.")
    loss = variant.tightest_site_loss if any(it.is_from_backup for it in tier_groups(variant.design)) else None
    return note if loss and loss.memory.nodes else None


def outage_note(variant: Assessment) -> Message | None:
    note = msg("Outage and data loss are not given for VMs that stay off as planned; they depend on the backup.")
    return note if any(effect.planned_off_count for effect in variant.singles.of()) else None


def backup_text(variant: Assessment) -> Message | None:
    """A stretched cluster may restart such VMs all the same."""
    if not (count := sum(is_from_backup(variant.design, vm) for vm in variant.design.vms)):
        return None
    off = max((effect.planned_off_count for effect in variant.singles.of()), default=0)
    vms = left_out_note(off, off) if off else msg_n("{n} VM need not recover", "{n} VMs need not recover", count)
    return msg("In a disaster, {vms}; backup is outside this design.", vms=vms)
