"""One sentence for each part of the story. A slide has it as its title, and the document's chapter opens with it.

Each is a whole conclusion, such as "Failover from a lost site is automatic, and takes 3 min", and has no full stop. It
quotes the table of requirements. It is None where the design has nothing to conclude.
"""

from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.main_failures import presented_failure, presented_row
from designer.assessment.recovery import Recovery
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.worst_case_texts import event_name
from designer.base.texts import Message, capitalised, msg, msg_n, with_full_stop
from designer.base.units import duration_text, microseconds
from designer.engine.kernel.timeline import RunOutcome
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.model.tiers import ranked_tiers
from designer.model.unknowns import has_unknown_failover
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.need import count_for_site_loss


def as_sentence(headline: Message | None) -> Message | None:
    return None if headline is None else with_full_stop(headline)


def need_headline(design: Design) -> Message | None:
    """Say how many VMs must survive the gravest failure for which the client has a target."""
    vms = design.vms
    if not vms:
        return None
    count = count_for_site_loss(design)
    if not count and is_plain_host(design):
        return msg_n("The server must run {n} VM", "The server must run {n} VMs", len(vms))
    if not count:
        return msg_n(
            "{n} VM must survive the failure of a server", "{n} VMs must survive the failure of a server", len(vms)
        )
    if count < len(vms):
        of_site = msg("{count} of {total} VMs must survive the loss of a site", count=count, total=len(vms))
        of_rack = msg("{count} of {total} VMs must survive the loss of a rack", count=count, total=len(vms))
    else:
        of_site = msg_n("{n} VM must survive the loss of a site", "{n} VMs must survive the loss of a site", count)
        of_rack = msg_n("{n} VM must survive the loss of a rack", "{n} VMs must survive the loss of a rack", count)
    return worded_for(SiteText(of_site, of_rack), design)


def options_headline(evidence: Evidence) -> Message:
    label = evidence.chosen.design.label
    if evidence.is_recommended:
        return msg("Of the variants compared, we recommend {label}", label=label)
    return msg("Of the variants compared, these slides describe {label}", label=label)


def design_headline(design: Design) -> Message | None:
    return capitalised(writer_of(design).headline(design)) if design.nodes else None


def migration_headline(variant: AnalysedDesign) -> Message | None:
    """Say what a planned move to the other site costs the VM that it stops longest."""
    switch = variant.assessment.site_switch
    if switch is None or switch.downtime_s is None:
        return None
    if judged_table(variant.assessment).cannot_fail_over:
        unworkable = SiteText(
            msg("A move to the other site cannot work as the design stands"),
            msg("A move to the other rack cannot work as the design stands"),
        )
        return worded_for(unworkable, variant.design)
    time = duration_text(microseconds(switch.downtime_s))
    if not switch.is_live:
        return msg("A planned failover to the other site loses no data, and stops a VM for up to {time}", time=time)
    if variant.migration is not None and variant.migration.outcome is not RunOutcome.COMPLETED:
        return msg("Only some VMs can be moved while they run")
    if switch.downtime_s < 1:  # milliseconds would overstate the estimate's precision
        moves = SiteText(
            msg("A running VM moves to the other site and pauses for under a second"),
            msg("A running VM moves to the other rack and pauses for under a second"),
        )
    else:
        moves = SiteText(
            msg("A running VM can move to the other site with a pause of up to {time}", time=time),
            msg("A running VM can move to the other rack with a pause of up to {time}", time=time),
        )
    return worded_for(moves, variant.design)


def failure_headline(assessment: Assessment) -> Message | None:
    """Say how the VMs come through the failure that its slide plays: a lost site, or else a failed server."""
    row, effect = presented_row(assessment), presented_failure(assessment)
    if row is None or row.figures is None:
        return None
    figures, recovery = row.figures, row.figures.recovery
    if recovery is None or effect is None:
        return msg("Failover cannot work as the design stands")
    if row.id == RowId.SERVER:
        return _server_headline(recovery, figures.downtime)

    runs_again = recovery.time_s < inf and not recovery.needs_backup
    if runs_again and effect.backup_off_count:
        return _backup_tier_headline(assessment.design, effect, figures.tiers)
    if runs_again and figures.is_of_storage:
        return _storage_headline(recovery, figures.downtime)
    return worded_for(_site_headline(recovery, figures.downtime), assessment.design)


def _backup_tier_headline(design: Design, effect: Effect, protected_tiers: tuple[str, ...]) -> Message:
    """Name both groups of VMs: those that run again, and those that wait for a restore."""
    event, count = event_name(design, effect), effect.backup_off_count
    on_protected = effect.of_tiers(protected_tiers) if protected_tiers else effect
    waiting = msg_n("{n} VM waits for a restore", "{n} VMs wait for a restore", count)
    if not on_protected.stopped_count:
        return msg("If {event} fails, {waiting}", event=event, waiting=waiting)
    if on_protected.is_automatic:
        return msg("If {event} fails, the protected VMs fail over, and {waiting}", event=event, waiting=waiting)
    return msg("If {event} fails, failover is manual, and {waiting}", event=event, waiting=waiting)


def _server_headline(recovery: Recovery, time: Message) -> Message:
    if not recovery.time_s:
        return msg("A failed server causes no downtime")
    if recovery.needs_backup:
        return msg("After a server fails, recovery depends on a backup")
    if recovery.time_s == inf:
        return msg("After a server fails, VMs are down until the repair")
    if recovery.is_automatic:
        return msg("Recovery from a failed server is automatic, and takes {time}", time=time)
    return msg("Recovery from a failed server needs an administrator, and takes {time}", time=time)


def _storage_headline(recovery: Recovery, time: Message) -> Message:
    if recovery.is_automatic:
        return msg("Failover from a site's lost storage is automatic, and takes {time}", time=time)
    return msg("Failover from a site's lost storage needs an administrator, and takes {time}", time=time)


def _site_headline(recovery: Recovery, time: Message) -> SiteText:
    if not recovery.time_s:
        return SiteText(
            msg("The protected VMs keep running if a site is lost"),
            msg("The protected VMs keep running if a rack is lost"),
        )
    if recovery.needs_backup:
        return SiteText(
            msg("After a site is lost, recovery depends on a backup"),
            msg("After a rack is lost, recovery depends on a backup"),
        )
    if recovery.time_s == inf:
        return SiteText(
            msg("After a site is lost, VMs are down until the repair"),
            msg("After a rack is lost, VMs are down until the repair"),
        )
    if recovery.is_automatic:
        return SiteText(
            msg("Failover from a lost site is automatic, and takes {time}", time=time),
            msg("Failover from a lost rack is automatic, and takes {time}", time=time),
        )
    return SiteText(
        msg("Failover from a lost site needs an administrator, and takes {time}", time=time),
        msg("Failover from a lost rack needs an administrator, and takes {time}", time=time),
    )


def risks_headline(assessment: Assessment) -> Message:
    """Say whether a single failure loses data of the most important tier, which is what a client asks first."""
    if assessment.idle_count or has_unknown_failover(assessment.design) or judged_table(assessment).cannot_fail_over:
        return msg("What can still go wrong")
    design = assessment.design
    tier = ranked_tiers(design)[0] or None  # the VMs without a tier have no name to go by
    lossy = {kind: effect for kind, effect in assessment.singles.by_kind if effect.of_tier(tier).risks_data}
    if any(effect.risks_data for effect in assessment.singles.of(FailureKind.NODE)):  # in whichever tier
        return msg("Even a failed server can lose data")
    if FailureKind.SITE in lossy:
        return msg("A failed server loses no data, but a lost site can")
    if lossy:
        return msg("A single failure can lose data")
    if tier and any(effect.risks_data for effect in assessment.singles.of()):
        return msg("No single failure loses {tier} data, but risks remain", tier=tier)
    return msg("No single failure loses data, but risks remain")


def decision_headline(design: Design) -> Message:
    return msg("We ask you to approve {label}", label=design.label)
