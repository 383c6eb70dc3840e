"""The rows for failures: a server, another part, a site, a server after that, and ransomware.

A row is the worst case of its failures. That of a site covers its storage too, and all VMs that must survive it. It is
split by tier, and so is that of a server if the tiers' targets for it differ.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.figures.survivors import site_loss_ids
from designer.analysis.headroom import nodes_of, nodes_without_room, on_site_headrooms
from designer.analysis.rules.groups import remote_before_local
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.event_result import attack_result, failure_result
from designer.assessment.ransomware import RANSOMWARE, Attack, attack_on
from designer.assessment.recovery import Certainty, LostData, Means
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.failure_results import (
    NO_LOSS,
    ON_SITE,
    SUBJECTS,
    failure_figures,
    means_and_time,
    others_by_hand,
    outcome_texts,
    result_row,
)
from designer.assessment.requirement_table.row import (
    NO_TARGET,
    NOT_ASSESSED,
    FailureFigures,
    RequirementRow,
    RowId,
    Status,
    marked_as_assumed,
)
from designer.assessment.shortages import vms_without_copy
from designer.assessment.targets import TargetCheck, case_checks, restart_on_site_checks
from designer.assessment.witness_question import depends_on_answer
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Message, msg, msg_in, msg_n, with_commas, with_semicolons
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import tier_groups, tier_targets
from designer.resilience.cluster.host_fit import Misfit

CANNOT_WORK = msg("cannot work")
LONGER_AT_PEAK = msg("longer at peak times")
LAGGING_LOSS = msg("data loss is longer at peak times")
_NOTICEABLE_RESTORE_S = 3600
_NO_SAFE_BACKUP_RULE = "BK04"
_SURVIVE_SITE = SiteText(msg("VMs must survive the loss of a site"), msg("VMs must survive the loss of a rack"))
_AUTOMATIC_SITE = SiteText(
    msg("a lost site must fail over automatically"), msg("a lost rack must fail over automatically")
)
_RESTART_ON_SITE = SiteText(
    msg("a failed server's VMs must stay at their site"), msg("a failed server's VMs must stay in their rack")
)


class FailureRows(Struct, frozen=True):
    """``totals`` join the tiers of each subject that is split. They have no status of their own."""

    rows: tuple[RequirementRow, ...]
    totals: tuple[RequirementRow, ...] = ()


def single_failure_rows(variant: Assessment) -> FailureRows:
    """Return the rows for a server, another part and a site, as if the link between the sites were sufficient."""
    design = variant.design
    if variant.idle_count or not design.vms or not variant.singles.of():
        return FailureRows((_unassessed(design, RowId.SERVER), _unassessed(design, RowId.SITE)))

    of_servers = variant.singles.of(FailureKind.NODE)
    of_other_parts = tuple(
        effect for effect in variant.singles.in_case(FailureCase.COMPONENT) if effect not in of_servers
    )
    of_sites = variant.singles.in_case(FailureCase.SITE)

    rows, totals = [], []
    for row_id, effects in ((RowId.SERVER, of_servers), (RowId.COMPONENT, of_other_parts), (RowId.SITE, of_sites)):
        if not effects:
            if row_id is not RowId.COMPONENT:
                rows.append(_unassessed(design, row_id))
            continue
        worst = WorstCase(effects)
        tiers = _tiers_with_own_rows(design, row_id)
        rows += [_with_total_loss(_judged_row(variant, row_id, worst, tier)) for tier in tiers or (None,)]
        if tiers:
            totals.append(replace(_total_row(design, row_id, worst), required=msg("by tier")))
    return FailureRows(tuple(rows), tuple(totals))


def site_loss_results(variant: Assessment) -> Iterator[tuple[Message, Message]]:
    """Yield each site with the result of its loss, worded as in the row that has the worst of them."""
    for effect in variant.singles.of(FailureKind.SITE):
        yield effect.title, site_loss_row(variant.design, effect).whole_result


def site_loss_row(design: Design, site_loss: Effect) -> RequirementRow:
    """Return the row that a lost site would have if this were the only such failure."""
    return _total_row(design, RowId.SITE, WorstCase((site_loss,)))


def then_server_row(variant: Assessment) -> RequirementRow:
    """Count the VMs that stay off if a server fails while a site is lost. No target covers that."""
    design = variant.design
    row = _unassessed(design, RowId.THEN_SERVER)
    if variant.idle_count or not design.vms:
        return row
    effect = variant.site_then_node
    if effect is None or effect.backup_off_count == len(design.vms):
        return replace(row, result=msg("does not apply"), detail=msg("no VM survives the loss of the site"))

    on_backup = effect.backup_off_count
    if off := effect.protected_off_count:
        result, kind = msg_n("{n} VM stays off", "{n} VMs stay off", off), "off"
        if off == len(design.vms):
            result = msg_n("the only VM stays off", "all {n} VMs stay off", off)
        detail: Message | None = with_semicolons(msg("until the repair"), _more_on_backup(on_backup))
    elif on_backup:
        result, kind = msg("replicated VMs run again"), "running"
        relying = msg_n("{n} VM relies on backup", "{n} VMs rely on backup", on_backup)
        detail = with_semicolons(_load_condition(design), relying)
    else:
        result, kind = msg("all VMs run again"), "running"
        detail = _load_condition(design)

    figures = _protected_figures(design, effect)
    recovery = figures.recovery
    if recovery is not None and off:
        detail = with_semicolons(detail, others_by_hand(recovery))
    elif recovery is not None and recovery.means <= Means.MANUAL and recovery.time_s:
        detail = with_commas(means_and_time(recovery), detail)
    shown_by = failure_result(design, effect, figures.tiers)
    return replace(row, result=result, detail=detail, kind=kind, figures=figures, shown_by=shown_by)


def ransomware_row(variant: Assessment) -> RequirementRow | None:
    """Return None without a backup.

    The row has no target, but is missed if no backup is safe. It has an action if locking the first backup would halve
    the restore.
    """
    attack = variant.attack
    if attack is None or not variant.design.vms:
        return None
    recovery = attack.recovery
    row = RequirementRow(RowId.RANSOMWARE, RANSOMWARE, NO_TARGET, msg("no backup is safe"), kind="lost")
    row = replace(row, detail=msg("all data can be lost"), figures=failure_figures(variant.design, recovery))
    row = replace(row, shown_by=attack_result(variant.design, recovery))
    if recovery.means is Means.LOST:
        findings = analyse(variant.design, variant.today)
        if any(finding.rule == _NO_SAFE_BACKUP_RULE and finding.waived for finding in findings):
            row = replace(row, detail=with_semicolons(row.detail, msg("this risk is accepted")), is_accepted=True)
        return _with_total_loss(row)

    loss = msg("{time} of data lost", time=loss_cell(recovery))
    result, time = outcome_texts(variant.design, recovery)
    row = replace(row, result=result, detail=with_semicolons(time, loss), kind="restored")
    locked = _with_first_backup_locked(variant.design)
    if locked is None or 2 * locked.recovery.time_s > recovery.time_s:
        return row
    if recovery.time_s - locked.recovery.time_s < _NOTICEABLE_RESTORE_S:
        return row
    return replace(row, action=actions.lock_first_backup(estimate_text(locked.recovery.time_s)))


def unworkable(row: RequirementRow, cause: RequirementRow) -> RequirementRow:
    """Take the result from a row whose failover rests on the missed row ``cause``."""
    figures = row.figures and replace(
        row.figures, downtime=CANNOT_WORK, data_loss=CANNOT_WORK, recovery=None, others=(), is_limited=True
    )
    row = replace(row, result=CANNOT_WORK, detail=None, kind="unworkable", figures=figures, shown_by=None)
    if row.status is None:
        return row
    return replace(row, status=Status.MISSED, action=cause.action, is_consequence=True, awaits_witness=False)


def with_lagging_replicas(row: RequirementRow, cause: RequirementRow) -> RequirementRow:
    """Leave the data loss of a failover open, because the link in the row ``cause`` is too slow for the replicas."""
    figures = row.figures and replace(row.figures, data_loss=LONGER_AT_PEAK, is_limited=True)
    if row.id == RowId.THEN_SERVER:  # its result counts VMs, and has no data loss
        return replace(row, figures=figures)
    row = replace(row, detail=_lagging_detail(figures), figures=figures)
    runs_again = figures is not None and figures.recovery is not None and figures.recovery.time_s < inf
    if row.status is Status.MISSED and runs_again and row.action != actions.REPLICATE:
        return replace(row, action=actions.AGREE_TARGET)  # there is no figure to agree on
    if row.status is not Status.MET:
        return row
    return replace(row, status=Status.OPEN, action=cause.action, is_consequence=True)


def _lagging_detail(figures: FailureFigures | None) -> Message:
    recovery = figures.recovery if figures else None
    if recovery is None or not 0 < recovery.time_s < inf:
        return LAGGING_LOSS
    return with_semicolons(msg("in {time}", time=outage_cell(recovery)), LAGGING_LOSS)


def _unassessed(design: Design, row_id: RowId) -> RequirementRow:
    return RequirementRow(row_id, worded_for(SUBJECTS[row_id], design), NO_TARGET, NOT_ASSESSED)


def _case_of(row_id: RowId) -> FailureCase:
    return FailureCase.SITE if row_id is RowId.SITE else FailureCase.COMPONENT


def _tiers_with_own_rows(design: Design, row_id: RowId) -> list[str]:
    groups = tier_groups(design)
    targets = {tier_targets(design, group.tier, _case_of(row_id)) for group in groups}
    return [group.name for group in groups] if row_id is RowId.SITE or len(targets) > 1 else []


def _total_row(design: Design, row_id: RowId, worst: WorstCase) -> RequirementRow:
    """Join the tiers. Those that rely on backup need not survive a site, so they do not count in its result."""
    groups = tier_groups(design)
    surviving = [group.name for group in groups if not group.is_from_backup]
    if row_id is not RowId.SITE or not 0 < len(surviving) < len(groups):
        return result_row(design, row_id, worst)

    row = result_row(design, row_id, worst, tuple(surviving))
    if row.kind.startswith(Means.OUTAGE.name):
        on_backup = max(effect.backup_off_count for effect in worst.effects)
        return replace(row, detail=with_semicolons(_more_on_backup(on_backup), row.detail))
    return row


def _with_total_loss(row: RequirementRow) -> RequirementRow:
    """The loss of all data is missed even without a target."""
    recoveries = row.figures.recoveries if row.figures else ()
    if row.status is not None or not any(recovery.loss is LostData.ALL for recovery in recoveries):
        return row
    action = actions.PROTECT_BACKUP if row.id == RowId.RANSOMWARE else actions.COPY_BACKUP
    return replace(row, status=Status.MISSED, action=action, is_total_loss=True)


def _judged_row(variant: Assessment, row_id: RowId, of_all: WorstCase, tier: str | None) -> RequirementRow:
    design = variant.design
    worst = WorstCase(tuple(effect.of_tier(tier) for effect in of_all.effects))
    row = replace(result_row(design, row_id, of_all, () if tier is None else (tier,)), tier=tier)
    own_tier = design.cluster.requirements.tier_by_name.get(tier or "")
    if row_id is RowId.SITE and own_tier is not None and own_tier.from_backup:
        return replace(row, required=msg("restored from backup"))

    checks = _checks(design, row_id, of_all, tier)
    facts = tuple(dict.fromkeys(filter(None, (assumed_fact_id(design, check) for check in checks))))
    row = replace(row, required=_required(design, checks), assumed_facts=facts)

    unmet = [check for check in checks if not check.is_met]
    failed = [check for check in unmet if not (variant.awaits_witness and depends_on_answer(design, check))]
    if row_id is RowId.SITE and not failed and _lacks_copies(design, tier):
        demand = msg("every VM needs a copy at the other site")
        return replace(row, status=Status.MISSED, action=actions.REPLICATE, demand=demand)
    if unmet and not failed:
        return replace(row, status=Status.OPEN, action=actions.DECIDE_WITNESS, awaits_witness=True)
    if not failed:
        return replace(row, status=Status.MET if checks else None)

    stays_off = any(effect.final_rto_s == inf for effect in worst.effects)
    if row_id is RowId.SITE and design.is_single_site:
        action = actions.ADD_SECOND_SITE
    elif stays_off:
        action = _action_for_outage(design, row_id, worst, failed)
    else:
        action = _action(design, worst, failed)
    return replace(row, status=Status.MISSED, action=action, demand=_demand(design, row_id, failed))


def _demand(design: Design, row_id: RowId, failed: Sequence[TargetCheck]) -> Message:
    """Say what the gravest of the missed targets asks for."""
    targets = {check.id: check.target or "" for check in failed}
    if "recovery" in targets:
        return worded_for(_SURVIVE_SITE, design) if row_id is RowId.SITE else msg("all VMs must run again")
    if "automatic-recovery" in targets:
        return worded_for(_AUTOMATIC_SITE, design) if row_id is RowId.SITE else msg("recovery must be automatic")
    if "restart-on-site" in targets:
        return worded_for(_RESTART_ON_SITE, design)
    if "rto" in targets:
        return msg("VMs must be back within {time}", time=targets["rto"])
    allowed = _target_text(design, failed[0])
    return (
        msg("no data may be lost")
        if allowed == NO_LOSS
        else msg("at most {time} of data may be lost", time=targets["rpo"])
    )


def _checks(design: Design, row_id: RowId, of_all: WorstCase, tier: str | None) -> list[TargetCheck]:
    """Check the targets that are set. A row for all VMs checks each tier, since one may have stated a default."""
    names: list[str | None] = [tier]
    if tier is None and tier_groups(design):
        names = [group.name for group in tier_groups(design)]

    checks = []
    for name in names:
        checks += [replace(check, tier=name) for check in case_checks(design, _case_of(row_id), of_all.effects, name)]
    if row_id is RowId.SERVER:
        checks += restart_on_site_checks(design, tuple(effect.of_tier(tier) for effect in of_all.effects))
    return [check for check in checks if check.is_met is not None]


def _lacks_copies(design: Design, tier: str | None) -> bool:
    if design.is_single_site and FailureCase.SITE not in design.cluster.targeted_cases:
        return False
    named = design.cluster.requirements.tier_by_name
    tiers = {vm.tier if vm.tier in named else "" for vm in vms_without_copy(design)}
    return bool(tiers) if tier is None else tier in tiers


def _required(design: Design, checks: Sequence[TargetCheck]) -> Message:
    """Word the targets, the stated ones first: ``within 15 min; automatic (assumed)``."""
    has_limit = any(check.id in {"automatic-recovery", "rto"} for check in checks)
    stated: dict[Message, None] = {}
    assumed: dict[Message, None] = {}
    for check in sorted(checks, key=lambda check: (check.id in {"rto", "rpo"}, check.id == "recovery")):
        if check.id != "recovery" or not has_limit:
            (assumed if assumed_fact_id(design, check) else stated)[_target_text(design, check)] = None

    defaults = [text for text in assumed if text not in stated]
    if not stated and not defaults:
        return NO_TARGET
    return with_semicolons(
        with_commas(*stated) if stated else None, marked_as_assumed(with_commas(*defaults)) if defaults else None
    )


def _target_text(design: Design, check: TargetCheck) -> Message:
    if check.id == "automatic-recovery":
        return msg_in("recovery", "automatic")
    if check.id == "restart-on-site":
        return worded_for(ON_SITE, design)
    if check.id == "rto":
        return msg("within {time}", time=check.target or "")
    if check.id == "rpo":
        tier = design.cluster.requirements.tier_by_name.get(check.tier or "")
        targets = tier_targets(design, tier, check.case or FailureCase.SITE)
        allows_loss = targets is not None and targets.rpo_s
        return msg("at most {time} of data lost", time=check.target or "") if allows_loss else NO_LOSS
    return msg_in("requirement", "manual recovery allowed")


def _action_for_outage(design: Design, row_id: RowId, worst: WorstCase, failed: Sequence[TargetCheck]) -> Message:
    """A link or switch should stop no VM, so more memory for a restart would not remove the cause."""
    if row_id is RowId.COMPONENT:
        return actions.remove_weak_point(worst.slowest.title)
    if worst.slowest.recovery.certainty is Certainty.AFTER_DELIVERY:
        return actions.AGREE_DELIVERY
    if Misfit.MEMORY not in worst.slowest.misfits:
        return actions.ALLOW_RESTART

    lost_ids = site_loss_ids(design) if row_id is RowId.SITE else design.node_ids
    must_be_automatic = any(check.id == "automatic-recovery" for check in failed)
    needs_administrator = any(effect.response is Means.MANUAL or effect.waiting_count for effect in worst.effects)
    short = nodes_without_room(design, lost_ids)
    return actions.add_memory(design, short, stays_manual=must_be_automatic and needs_administrator)


def _action(design: Design, worst: WorstCase, failed: Sequence[TargetCheck]) -> Message:
    """Choose the action for VMs that run again, but too late, with too much loss, by hand or elsewhere."""
    failed_ids = {check.id for check in failed}
    downtime, loss_s = outage_cell(worst.latest.recovery), worst.oldest_data.judged_rpo_s
    if "rpo" in failed_ids and loss_s == inf:
        return actions.AGREE_TARGET
    if {"rto", "rpo"} <= failed_ids:
        return actions.agree_on_both(downtime, estimate_text(loss_s))
    if "rto" in failed_ids:
        return actions.agree_on_downtime(downtime)
    if "rpo" in failed_ids:
        return actions.agree_on_data_loss(estimate_text(loss_s))
    if "automatic-recovery" in failed_ids:
        return actions.AGREE_MANUAL
    if "restart-on-site" in failed_ids:
        return _action_for_restart_elsewhere(design)
    return actions.AGREE_TARGET


def _action_for_restart_elsewhere(design: Design) -> Message:
    """Choose the action by the reason for which a failed server's VMs leave their site."""
    short = (room for room in on_site_headrooms(design) if room.has_overflow and room.today.percent < 0)
    if node_ids := nodes_of(short):
        return actions.add_memory_on_site(design, node_ids)
    sites_in_use = {design.node(vm.node).site for vm in design.vms}
    has_spare_servers = all(len(design.nodes_in(site_id)) > 1 for site_id in sites_in_use)
    if has_spare_servers and any(remote_before_local(design)):
        return actions.ORDER_OWNERS
    return worded_for(actions.AGREE_RESTART_ELSEWHERE, design)


def _with_first_backup_locked(design: Design) -> Attack | None:
    """Try the attack with the first repository as immutable as its copy; None if it is immutable already."""
    requirements = design.cluster.requirements
    policy = requirements.backup
    if policy is None or policy.repository_lock_days:
        return None
    days = policy.immutable_days or policy.retention_days
    locked = requirements.evolve(backup=policy.evolve(repository_immutable_days=days))
    return attack_on(design.evolve(cluster=design.cluster.evolve(requirements=locked)))


def _protected_figures(design: Design, effect: Effect) -> FailureFigures:
    """Give the figures of the tiers that must survive a site, without those that rely on backup."""
    groups = tier_groups(design)
    surviving = tuple(group.name for group in groups if not group.is_from_backup)
    tiers = surviving if len(surviving) < len(groups) else ()
    worst = WorstCase((effect.of_tiers(tiers) if tiers else effect,))
    lacks_only_replicas = effect.protected_off_count and not effect.covered_off_count
    recovery = worst.left_out_recovery if lacks_only_replicas else worst.recovery
    return replace(failure_figures(design, recovery, effect), tiers=tiers)


def _load_condition(design: Design) -> Message | None:
    return msg("with today's workload") if design.planned_growth_percent else None


def _more_on_backup(count: int) -> Message | None:
    return msg_n("{n} more VM relies on backup", "{n} more VMs rely on backup", count) if count else None
