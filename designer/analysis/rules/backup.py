"""Rules for the backup policy (docs/backup.md). Without a policy they are silent."""

from collections.abc import Iterator
from math import inf

from msgspec import Struct

from designer.analysis.figures.restores import restore_after, restore_figures
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids
from designer.analysis.rule import Observation, Rule
from designer.analysis.single_verdicts import single_failures
from designer.analysis.tier_findings import judged_groups, of_group
from designer.base.texts import Message, msg, sentences
from designer.base.units import exact_duration_text, microseconds, rate_text
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import Restore, estimate_text
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.reference.limits import Standing
from designer.model.tiers import TierGroup, tier_targets
from designer.model.write_load import DAY_S
from designer.resilience.evaluation.name_lists import named


class _NeededRestore(Struct, frozen=True):
    """A tier's restore after the site or array ``lost`` fails. ``targets`` is None if none covers these VMs."""

    lost: str
    group: TierGroup
    restore: Restore
    targets: RecoveryTargets | None


PROTECT_A_BACKUP = msg("Make one backup immutable, or keep it offline.")


def lost_with_site(design: Design) -> Iterator[Observation]:
    """BK01: VMs that must return after the loss of their site need a backup elsewhere."""
    for needed in _needed_restores(design):
        if not needed.restore.is_possible:
            text = msg(
                "The loss of {site} destroys the only copy of {vms}, and every backup.",
                site=design.name_of(needed.lost),
                vms=named(design, needed.restore.vms),
            )
            remedy = msg("Keep a copy of the backups at another location.")
            yield Observation((needed.lost,), of_group(design, needed.group, text), remedy)


def too_slow(design: Design) -> Iterator[Observation]:
    """BK02: the daily job and its copy must each end within a day. Beyond its window, either is a warning."""
    plan = backup_plan(design)
    if plan is None:
        return
    if plan.job_s > plan.policy.backup_window_s:
        text = msg(
            "The daily backup takes {time}; its window is {window}.",
            time=estimate_text(plan.job_s),
            window=_limit_text(plan.policy.backup_window_s),
        )
        remedy = msg("Use a faster repository, or enter a measured rate and daily change.")
        if plan.job_s == inf:
            text = msg("No bandwidth is left between the sites for the daily backup.")
        if plan.job_sending_s > plan.load.reading_s:
            rate = rate_text(plan.job_mbit)
            remedy = msg(
                "Provide {rate} between the sites for the backup, in addition to what replication needs.", rate=rate
            )
        yield Observation((), text, remedy, _lateness(plan.job_s))
    if plan.copy and plan.daily_copy_s > plan.policy.copy_window_s:
        text = msg(
            "The daily backup copy takes {time}; its window is {window}.",
            time=estimate_text(plan.daily_copy_s),
            window=_limit_text(plan.policy.copy_window_s),
        )
        if plan.daily_copy_s == inf:
            text = msg("No bandwidth is left for copying the backups to their second repository.")
        remedy = msg(
            "Provide {rate} for copying the backups, in addition to what replication needs.",
            rate=rate_text(plan.load.copy_need_mbit),
        )
        yield Observation((), text, remedy, _lateness(plan.daily_copy_s))


def no_copy(design: Design) -> Iterator[Observation]:
    """BK03: there should be two backups, in different places."""
    plan = backup_plan(design)
    if plan and not plan.has_second_place:
        remedy = msg("Keep a copy of the backups at another location.")
        yield Observation((), msg("All backups are in one repository."), remedy)


def unprotected(design: Design) -> Iterator[Observation]:
    """BK04: one backup should be out of an attacker's reach."""
    plan = backup_plan(design)
    if plan and not plan.policy.survives_ransomware:
        text = msg("Ransomware can encrypt every backup, together with the mirrors and replicas.")
        yield Observation((), text, PROTECT_A_BACKUP)


def misses_targets(design: Design) -> Iterator[Observation]:
    """BK05: a tier that is restored after the loss of a site or an array should meet its RTO and RPO."""
    for needed in _needed_restores(design):
        if needed.targets is None or not needed.restore.is_possible:
            continue
        tier = needed.restore.last
        rto_s = needed.targets.rto_s
        rpo_s = needed.targets.rpo_s
        missed = []
        if rto_s is not None and tier.least_s > rto_s:  # BK06 reports a wait that is not stated
            missed.append(msg("The restore time exceeds the RTO target of {time}.", time=_limit_text(rto_s)))
        if rpo_s is not None and tier.rpo_s > rpo_s:
            missed.append(msg("The data loss exceeds the RPO target of {time}.", time=_limit_text(rpo_s)))
        if missed:
            remedy = msg("Replicate these VMs, speed up the restore, or change the targets.")
            yield Observation((needed.lost,), sentences(_restore_text(design, needed), *missed), remedy)


def no_room(design: Design) -> Iterator[Observation]:
    """BK06: a restore needs free memory and disk space, or else a stated wait for replacement hardware."""
    for needed in _needed_restores(design):
        if needed.restore.last.wait_s == inf:
            remedy = msg(
                "Enter how long replacement hardware takes to arrive, or keep memory and disk space free at another "
                "site."
            )
            yield Observation((needed.lost,), _restore_text(design, needed), remedy)


def skipped_disks(design: Design) -> Iterator[Observation]:
    """BK07: a backup through the host cannot process pass-through disks or shared VHDX files."""
    if backup_plan(design) is None:
        return
    if vms := ids(vm for vm in design.vms if vm.is_vm and vm.has_raw_disk):
        text = msg("A backup through the host skips the pass-through disks of {vms}.", vms=named(design, vms))
        yield Observation(vms, text, msg("Convert them to virtual disks, or back them up with an agent in the guest."))
    if vms := ids(vm for vm in design.vms if vm.is_vm and vm.shared_disks):
        text = msg("A backup through the host skips any shared VHDX of {vms}.", vms=named(design, vms))
        yield Observation(vms, text, msg("Use VHD Sets, which need Windows Server 2016 or later."))


def _needed_restores(design: Design) -> Iterator[_NeededRestore]:
    """Yield the worst restore of each tier that must return after a disaster."""
    if backup_plan(design) is None:
        return
    failures = single_failures(design, (*cluster_sites(design), *design.arrays))
    restores = [(failure, restore_after(design, failure.verdict)) for failure in failures]
    for group in judged_groups(design):
        targets = tier_targets(design, group.tier, FailureCase.SITE)
        if targets is None and not group.is_from_backup:
            continue
        needed = []
        for failure, whole in restores:
            restore = whole and whole.of_vms(set(ids(group.vms)))
            if restore is not None:
                is_covered = not set(restore.vms).issubset(failure.verdict.left_out)
                needed.append(_NeededRestore(failure.element.id, group, restore, targets if is_covered else None))
        if needed:
            yield max(needed, key=lambda case: case.restore.gravity)


def _restore_text(design: Design, needed: _NeededRestore) -> Message:
    result = restore_figures(needed.restore)
    text = msg("After the failure of {lost}, {result}.", lost=design.name_of(needed.lost), result=result)
    return of_group(design, needed.group, text)


def _lateness(time_s: float) -> Severity:
    return Severity.ERROR if time_s > DAY_S else Severity.WARNING


def _limit_text(time_s: int) -> Message:
    return exact_duration_text(microseconds(time_s))


_OURS = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("BK01", Severity.ERROR, msg("Backups lost with the site"), lost_with_site, (), _OURS),
    Rule("BK02", Severity.ERROR, msg("Backup or its copy too slow"), too_slow, (), _OURS),
    Rule("BK03", Severity.WARNING, msg("No second backup"), no_copy, ("S595",)),
    Rule("BK04", Severity.WARNING, msg("No immutable or offline backup"), unprotected, ("S595",)),
    Rule("BK05", Severity.WARNING, msg("Restore misses a target"), misses_targets, (), _OURS),
    Rule("BK06", Severity.WARNING, msg("No room to restore"), no_room, (), _OURS),
    Rule("BK07", Severity.WARNING, msg("Disks that a host backup skips"), skipped_disks, ("S596",)),
)
