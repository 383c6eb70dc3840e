"""What the procedures say of a restore from backup. They name no product, and so have no commands."""

from collections.abc import Iterable, Iterator

from designer.assessment.effects import single_effects
from designer.assessment.ransomware import RANSOMWARE, attack_on
from designer.assessment.recovery import Means, recovery_by
from designer.assessment.recovery_texts import outage_cell, recovery_clause, restore_explanation, restore_sentence
from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.infrastructure.backup.plan import backup_plan, repository_name
from designer.infrastructure.backup.restore import Restore
from designer.model.design import Design
from designer.model.tiers import backup_names
from designer.model.workload import VirtualMachine
from designer.runbook.services import takeovers_after_loss
from designer.runbook.steps import RunbookStep, StaffRole
from designer.runbook.tiers import tier_count

_NOT_ASSESSED = msg("The backup, and the time and capacity for a restore, are not assessed.")


def restore_facts(design: Design) -> Iterator[tuple[Message, Message]]:
    """Yield the runbook's key facts on backup; none without a policy."""
    attack = attack_on(design)
    if attack is None:
        return
    worst = single_effects(design).worst_case()
    if worst and worst.restore:
        yield msg("A site or its storage is lost"), restore_sentence(worst.restore)
    yield RANSOMWARE, attack.sentence


def restore_step(design: Design, site_id: str, stopped: Iterable[VirtualMachine]) -> Iterator[RunbookStep]:
    """End the procedure for a lost site, if it leaves VMs of a backup tier off or others without a copy."""
    taken_over = {takeover.member for takeover in takeovers_after_loss(design, site_id)}
    planned = backup_names(design, (vm for vm in stopped if vm.id not in taken_over))
    restore = _restore_after_loss(design, site_id)
    if restore and recovery_by(restore).means is Means.LOST:
        warning = msg("If the site is destroyed, {harm}.", harm=recovery_clause(recovery_by(restore)))
        yield RunbookStep(msg("Notify users that no backup is within reach"), notes=(warning,), owner=StaffRole.USERS)
        return

    restored_vms = design.vms_by_id(restore.vms) if restore else ()
    unplanned = [vm.name for vm in restored_vms if vm.name not in planned]
    points = []
    if planned:
        points.append(msg("Off as planned: {vms}.", vms=", ".join(planned)))
    if unplanned:
        points.append(msg("Without a copy at the other site: {vms}.", vms=", ".join(unplanned)))
    if not points:
        return
    notes = []
    if restore:
        notes.append(_restore_text(design, restore))
    elif backup_plan(design) is None:
        notes.append(_NOT_ASSESSED)
    count = len(planned) + len(unplanned)
    yield RunbookStep(
        msg_n("Restore {n} VM from backup if needed", "Restore {n} VMs from backup if needed", count),
        points=(*points, msg("Restore those that cannot wait for the repair, on hosts that have room.")),
        notes=tuple(notes),
        owner=StaffRole.LEAD,
    )


def restore_notes(design: Design) -> Iterator[Message]:
    """Describe the restore after each single failure that needs one."""
    if backup_plan(design) is None:
        yield _NOT_ASSESSED
        return
    for effect in single_effects(design).of():
        if effect.restore:
            yield msg("Failure: {event}. {why}", event=effect.title, why=_restore_text(design, effect.restore))


def _restore_after_loss(design: Design, site_id: str) -> Restore | None:
    if backup_plan(design) is None:
        return None
    return next((effect.restore for effect in single_effects(design).of() if effect.event == f"site:{site_id}"), None)


def _restore_text(design: Design, restore: Restore) -> Message:
    if restore.source is None:
        return restore_sentence(restore)
    source = msg("Restore from {repository}.", repository=repository_name(design, restore.source))
    tiers = tuple(
        with_label(tier_count(part.last.tier, len(part.vms)), outage_cell(recovery_by(part)))
        for part in restore.by_tier
    )
    order = msg("Keep this order: {tiers}.", tiers=tiers) if len(tiers) > 1 else None
    return sentences(restore_explanation(restore), source, order)
