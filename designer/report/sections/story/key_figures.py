"""The summary's three key figures: the cost, the downtime, and the data that can be lost.

Downtime and data loss quote the row of the main failure, which is the worst of all tiers that must survive it. A line
below the figures names those tiers, and says what becomes of the others.
"""

from collections.abc import Iterator
from math import inf

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.outcome_words import stop_text
from designer.assessment.recovery import Certainty, LostData, Means, Recovery
from designer.assessment.recovery_texts import hardware_wait, means_cell
from designer.assessment.requirement_table.failure_rows import LONGER_AT_PEAK
from designer.assessment.requirement_table.row import FailureFigures, RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.targets import tier_text
from designer.assessment.worst_case import WorstCase
from designer.assessment.worst_case_texts import worst_event_sentence
from designer.base.texts import Message, capitalised, msg, msg_in, msg_n, sentence_of, sentences
from designer.costs.bill import money_text, rough_total_text
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.labels.role_texts import role_counts
from designer.model.policy import FailureCase
from designer.model.tiers import ranked_tiers, tier_groups, tier_targets
from designer.report.sections.budget import period_text
from designer.report.sections.story.main_failure import main_figures, main_row_id
from designer.report.sections.story.need import needed_case
from designer.report.stated_cost import CostForm, StatedCost

_IF: dict[RowId, Message | SiteText] = {
    RowId.SITE: SiteText(msg("if a site is lost"), msg("if a rack is lost")),
    RowId.SERVER: msg("if a server fails"),
}
_OF_DOWNTIME: dict[RowId, Message | SiteText] = {
    RowId.SITE: SiteText(msg("of downtime if a site is lost"), msg("of downtime if a rack is lost")),
    RowId.SERVER: msg("of downtime if a server fails"),
}
_OF_DATA: dict[RowId, Message | SiteText] = {
    RowId.SITE: SiteText(msg("of data at risk if a site is lost"), msg("of data at risk if a rack is lost")),
    RowId.SERVER: msg("of data at risk if a server fails"),
}


class HeadlineFigure(Struct, frozen=True):
    """A key figure and the words that continue it, as in "2.7 min" and "of downtime if a site is lost"."""

    figure: Message
    meaning: Message


def cost_figure(cost: StatedCost) -> HeadlineFigure:
    period = period_text(cost)
    if cost.is_budget:
        return HeadlineFigure(cost.text, msg("{period}; an indicative budget, not a quotation", period=period))
    purchase = cost.purchase.text(cost.currency)
    yearly = cost.yearly.text(cost.currency)
    figure = money_text(cost.total.priced, cost.currency)
    meaning = period
    if cost.form is CostForm.QUOTED:
        meaning = msg("{total}, of which {quoted} is from quotations", total=period, quoted=figure)
        figure = capitalised(rough_total_text(cost.total.priced, cost.total.estimated, cost.currency))
        if cost.yearly.priced:
            meaning = msg("{cost}; the quoted purchase is {purchase}", cost=meaning, purchase=purchase)
    elif cost.yearly.priced:
        meaning = msg(
            "{period}: {purchase} to buy, and {yearly} a year", period=period, purchase=purchase, yearly=yearly
        )
    return HeadlineFigure(figure, meaning)


def servers_figure(design: Design, *, awaits_quotations: bool) -> HeadlineFigure:
    servers = msg_n("{n} server", "{n} servers", len(design.nodes))
    if awaits_quotations:
        return HeadlineFigure(servers, msg("the price will follow from the suppliers' quotations"))
    return HeadlineFigure(servers, msg("to run {vms}", vms=role_counts(design.vms, spelled_out=True)))


def downtime_figure(chosen: Assessment) -> HeadlineFigure | None:
    """Return None if the main failure is not assessed."""
    figures = main_figures(chosen)
    if figures is None:
        return None
    design, recovery = chosen.design, figures.recovery
    condition = worded_for(_IF[main_row_id(design)], design)
    if recovery is None:
        return HeadlineFigure(msg_in("key figure", "Failover cannot work"), condition)
    if not recovery.time_s:
        return HeadlineFigure(msg_in("key figure", "No downtime"), condition)
    if recovery.time_s == inf and figures.stopped_without_quorum:
        return HeadlineFigure(capitalised(stop_text(design, figures.stopped_without_quorum)), condition)
    if recovery.time_s == inf:
        return HeadlineFigure(capitalised(means_cell(recovery)), condition)
    if figures.is_of_storage:
        return HeadlineFigure(capitalised(figures.downtime), msg("of downtime if a site or its storage is lost"))
    return HeadlineFigure(capitalised(figures.downtime), worded_for(_OF_DOWNTIME[main_row_id(design)], design))


def data_loss_figure(chosen: Assessment) -> HeadlineFigure | None:
    """Return None if the main failure is not assessed."""
    figures = main_figures(chosen)
    if figures is None:
        return None
    design, recovery = chosen.design, figures.recovery
    condition = worded_for(_IF[main_row_id(design)], design)
    loss = LostData.POSSIBLE if recovery is None else recovery.loss
    if figures.data_loss == LONGER_AT_PEAK:
        return HeadlineFigure(msg_in("key figure", "Data at risk"), msg("data loss is longer at peak times"))
    if recovery is not None and all(told.loss is LostData.NONE for told in figures.recoveries):
        return HeadlineFigure(msg("No data lost"), condition)
    if loss in {LostData.TIMED, LostData.SECONDS, LostData.ASSUMED_SECONDS}:
        return HeadlineFigure(capitalised(figures.data_loss), worded_for(_OF_DATA[main_row_id(design)], design))
    return HeadlineFigure(msg_in("key figure", "Data at risk"), condition)


def scope_text(chosen: Assessment, *, with_means: bool = True) -> Message | None:
    """Say for which VMs the figures hold, perhaps how these come back, and what becomes of the others."""
    figures = main_figures(chosen)
    if figures is None:
        return None
    texts: list[Message | None] = []
    if figures.recovery is not None:
        if figures.tiers:
            texts.append(
                msg("The recovery figures are for the {tiers} VMs.", tiers=tuple(map(tier_text, figures.tiers)))
            )
        # A card that gives a time names the storage itself.
        is_untimed_storage_loss = figures.is_of_storage and figures.recovery.time_s == inf
        texts += [
            _leading_tier_text(chosen, figures),
            _means_text(figures, figures.recovery, with_means=with_means),
            worst_event_sentence(figures.title) if figures.title and is_untimed_storage_loss else None,
            *(sentence_of(other.note) for other in figures.others),
            *_exceptions(chosen, figures.recovery),
        ]
    texts.append(restored_tiers_text(chosen))
    return sentences(*texts) if any(texts) else None


def restored_tiers_text(chosen: Assessment) -> Message | None:
    """Give the worst downtime and data loss of the tiers that the main failure's figures leave out."""
    main = main_figures(chosen)
    if main is None or not main.tiers:
        return None
    restarted: dict[str, Recovery] = {}
    restored: dict[str, Recovery] = {}
    names = tuple(group.name for group in tier_groups(chosen.design) if group.name not in main.tiers)
    for row in judged_table(chosen).of(RowId.SITE):
        if row.tier is not None and row.tier in names and row.figures and (recovery := row.figures.recovery):
            is_restarted = recovery.means <= Means.MANUAL and recovery.time_s < inf
            (restarted if is_restarted else restored)[row.tier] = recovery
    if not restarted and not restored:
        return msg("The {tiers} VMs rely on backup.", tiers=names)
    return sentences(
        _tiers_text(restarted, is_lagging=judged_table(chosen).has_lagging_replicas) if restarted else None,
        _tiers_text(restored, is_lagging=False) if restored else None,
    )


def _tiers_text(recoveries: dict[str, Recovery], *, is_lagging: bool) -> Message:
    """Say how the slowest of these tiers comes back, and the most data that one of them loses."""
    names = tuple(recoveries)
    slowest = max(recoveries.values(), key=lambda recovery: recovery.time_s)
    lossiest = max(recoveries.values(), key=lambda recovery: (recovery.loss_s, recovery.loss is not LostData.NONE))
    if lossiest.loss is LostData.SINCE_BACKUP:
        return msg("The {tiers} VMs rely on a backup that this design does not assess.", tiers=names)
    if lossiest.loss is LostData.NONE and not is_lagging:
        return sentences(_return_text(names, slowest), msg("They lose no data."))
    if lossiest.loss is not LostData.TIMED or is_lagging:
        return sentences(_return_text(names, slowest), msg("They can lose data."))

    loss = estimate_text(lossiest.loss_s)
    if slowest.means is Means.RESTORE and slowest.time_s < inf and slowest.certainty is Certainty.ESTIMATE:
        time = estimate_text(slowest.time_s)
        return msg(
            "The {tiers} VMs are restored from backup in {time}, and lose {loss} of data.",
            tiers=names,
            time=time,
            loss=loss,
        )
    return sentences(_return_text(names, slowest), msg("They lose {loss} of data.", loss=loss))


def _return_text(tiers: tuple[str, ...], recovery: Recovery) -> Message:
    if recovery.means is Means.LOST:
        return msg("The {tiers} VMs may have no backup left to restore.", tiers=tiers)
    if recovery.time_s == inf:
        if recovery.needs_backup:
            return msg("The {tiers} VMs rely on backup.", tiers=tiers)
        return msg("The {tiers} VMs are down until the repair.", tiers=tiers)
    if not recovery.time_s:
        return msg("The {tiers} VMs keep running.", tiers=tiers)

    time = estimate_text(recovery.time_s)
    if not recovery.needs_backup:
        return msg("The {tiers} VMs run again after {time}.", tiers=tiers, time=time)
    if recovery.certainty is Certainty.AFTER_DELIVERY:
        return msg(
            "Once new hardware has arrived, the {tiers} VMs are restored from backup in {time}.", tiers=tiers, time=time
        )
    return msg("Restoring the {tiers} VMs from backup takes at least {time}.", tiers=tiers, time=time)


def _leading_tier_text(chosen: Assessment, of_all: FailureFigures) -> Message | None:
    """Give the most important tier's own downtime, where that of all tiers would seem to miss its target."""
    design = chosen.design
    name = ranked_tiers(design)[0]
    targets = tier_targets(design, design.cluster.requirements.tier_by_name.get(name or ""), needed_case(design))
    if targets is None or targets.rto_s is None or of_all.recovery is None or of_all.recovery.time_s <= targets.rto_s:
        return None
    own = next((row.figures for row in judged_table(chosen).of(main_row_id(design)) if row.tier == name), None)
    if own is None or own.recovery is None or not 0 < own.recovery.time_s <= targets.rto_s:
        return None
    return msg("For {tier} alone, the downtime is {time}.", tier=tier_text(name or ""), time=own.downtime)


def _means_text(figures: FailureFigures, recovery: Recovery, *, with_means: bool) -> Message | None:
    if figures.stopped_without_quorum and recovery.others_manual_s:
        return msg(
            "The cluster loses quorum. An administrator restarts the VMs in {time}, but {stay_off}.",
            time=estimate_text(recovery.others_manual_s),
            stay_off=means_cell(recovery),
        )
    if recovery.others_manual_s:
        time = estimate_text(recovery.others_manual_s)
        return msg("The remaining VMs stop too, and an administrator restarts them in {time}.", time=time)
    if not with_means or not 0 < recovery.time_s < inf:
        return None
    if recovery.is_automatic:
        return msg("Recovery is automatic.")
    return msg("Recovery is from backup.") if recovery.needs_backup else msg("Recovery needs an administrator.")


def _exceptions(chosen: Assessment, recovery: Recovery) -> Iterator[Message | None]:
    """Say what the figures include or leave out: the directory, a wait for hardware, and the VMs without a copy."""
    if any(takeover.is_of_directory and takeover.loss_s for takeover in recovery.takeovers):
        yield msg("The directory can lose its latest changes.")
    if main_row_id(chosen.design) is not RowId.SITE:
        return
    losses = chosen.singles.in_case(FailureCase.SITE)
    if recovery.needs_backup:
        if recovery.certainty is not Certainty.AFTER_DELIVERY:
            yield hardware_wait(WorstCase(losses).restore)
    elif count := max(len(effect.left_out) - effect.planned_off_count for effect in losses):
        yield msg_n("{n} VM has no replica, and stays off.", "{n} VMs have no replica, and stay off.", count)
