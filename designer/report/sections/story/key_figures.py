"""The summary's three key figures: the cost, the downtime, and the data that can be lost.

Downtime and data loss are given for the most important tier and for the tiers that fare alike, and name them. A lost
site may give "2.8 min of downtime; the Gold and Silver VMs run again automatically". ``outcome_tables`` has what the
figures leave out, such as the Test VMs that are restored from backup. The numbers are those of the table of failures.
"""

from collections.abc import Sequence
from math import inf

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.failure_lines import TierLine, failure_lines
from designer.assessment.failure_names import happening
from designer.assessment.main_failures import (
    backup_provisos,
    worst_site_loss,
)
from designer.assessment.recovery import Certainty, LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, loss_clause, outage_cell, outage_clause
from designer.assessment.risk_texts import provisos
from designer.assessment.takeover_texts import takeovers_note
from designer.assessment.targets import exceeds_rpo, exceeds_rto
from designer.base.texts import Message, capitalised, msg, msg_in, msg_n, sentence_of, sentences
from designer.costs.bill import money_text, rough_total_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.labels.role_texts import role_counts
from designer.model.policy import FailureCase
from designer.model.tiers import ranked_tiers
from designer.report.sections.budget import period_text
from designer.report.sections.story.headlines import needed_case
from designer.report.sections.story.site_names import named_sites
from designer.report.stated_cost import CostForm, StatedCost
from designer.resilience.cluster.fault_syntax import parse_target


class HeadlineFigure(Struct, frozen=True):
    """A key figure and the words that continue it, as in "2.7 min" and "of downtime if Praha is lost"."""

    figure: Message
    meaning: Message


class _FailureByTier(Struct, frozen=True):
    """The worst failure of one kind, with its results by tier.

    ``leading`` is the result of the most important tier, and ``others`` are those of the VMs that fare otherwise.
    """

    kind: FailureKind
    worst: WorstCase
    leading: TierLine
    others: tuple[TierLine, ...]


def cost_figure(cost: StatedCost) -> HeadlineFigure:
    period = period_text(cost)
    if cost.is_budget:
        return HeadlineFigure(cost.text, msg("{period}; an indicative budget, not a quotation", period=period))
    purchase = cost.purchase.text(cost.currency)
    yearly = cost.yearly.text(cost.currency)
    figure = money_text(cost.total.priced, cost.currency)
    meaning = period
    if cost.form is CostForm.QUOTED:
        meaning = msg("{total}, of which {quoted} is quoted", total=period, quoted=figure)
        figure = capitalised(rough_total_text(cost.total.priced, cost.total.estimated, cost.currency))
        if cost.yearly.priced:
            meaning = msg("{cost}; the quoted purchase is {purchase}", cost=meaning, purchase=purchase)
    elif cost.yearly.priced:
        meaning = msg(
            "{period}: {purchase} to buy, and {yearly} a year", period=period, purchase=purchase, yearly=yearly
        )
    return HeadlineFigure(figure, meaning)


def servers_figure(design: Design) -> HeadlineFigure:
    servers = msg_n("{n} server", "{n} servers", len(design.nodes))
    return HeadlineFigure(servers, msg("to run {vms}", vms=role_counts(design.vms, spelled_out=True)))


def downtime_figure(chosen: Assessment) -> HeadlineFigure | None:
    """Return the downtime after the main failure, or else the number of VMs that cannot start even without one."""
    if count := chosen.idle_count:
        return HeadlineFigure(msg_n("{n} VM", "{n} VMs", count), msg("cannot be started, even without a failure"))
    failure = _main_failure(chosen)
    if failure is None:
        return None
    design, line = chosen.design, failure.leading
    recovery = line.recovery
    cause = _cause(design, failure.worst)
    are_of_one_server = failure.kind is FailureKind.NODE and recovery.of_vms.is_automatic and not failure.others
    vms = msg("its VMs") if are_of_one_server else line.vms(design)

    if _has_known_time(recovery):
        figure = capitalised(outage_cell(recovery))
        how = _recovery_clause(recovery.of_vms, _vms_without_count(design, line, vms))
        if recovery.of_vms.means is Means.UNAFFECTED:
            how = takeovers_note(recovery.takeovers) or how
        meaning = msg("of downtime if {cause}; {how}", cause=cause, how=how)
    else:
        figure = _figure_without_time(recovery)
        meaning = msg("if {cause}: {what}", cause=cause, what=outage_clause(recovery, vms))
    is_missed = any(exceeds_rto(design, effect) for effect in line.worst.effects)
    return HeadlineFigure(figure, _with_target_note(meaning, is_missed=is_missed))


def data_loss_figure(chosen: Assessment) -> HeadlineFigure | None:
    """Return the most data that the most important tier loses in any single failure.

    Return None if some VMs cannot run at all, or if no failure was evaluated.
    """
    if chosen.idle_count or not chosen.singles.of():
        return None
    design = chosen.design
    leading: list[TierLine] = []
    lesser: list[TierLine] = []
    other_kinds = [kind for kind in FailureKind if kind is not FailureKind.SITE]
    for kind in (FailureKind.SITE, *other_kinds):
        if worst := chosen.singles.worst_case(kind):
            failure = _split_by_tier(design, kind, worst)
            leading += filter(_loses_data, (failure.leading,))
            lesser += filter(_loses_data, failure.others)

    if not leading:
        return HeadlineFigure(msg("No data lost"), _no_loss_meaning(chosen, lesser))

    line = max(leading, key=_amount_lost)
    loss = _loss_figure(design, line)
    is_missed = any(exceeds_rpo(design, effect) for effect in line.worst.effects)
    meaning = _with_target_note(loss.meaning, is_missed=is_missed)
    if any(_amount_lost(other) > _amount_lost(line) for other in lesser):
        meaning = msg("{loss}; some VMs can lose more", loss=meaning)
    return HeadlineFigure(loss.figure, meaning)


def main_failure_kind(chosen: Assessment) -> FailureKind | None:
    """Return the kind of failure whose downtime is a key figure."""
    failure = None if chosen.idle_count else _main_failure(chosen)
    return None if failure is None else failure.kind


def provisos_text(chosen: Assessment) -> Message | None:
    """Say on what the figure of the downtime depends: a race for the witness, new hardware, or an unassessed backup."""
    failure = None if chosen.idle_count else _main_failure(chosen)
    if failure is None:
        return None
    texts = (
        *provisos(chosen.design, failure.leading),
        *backup_provisos(failure.worst, (failure.leading, *failure.others)),
    )
    return sentences(*texts) if any(texts) else None


def restored_tiers_text(chosen: Assessment) -> Message | None:
    """Say which lesser tiers are restored from backup after the main failure, with their outage and data loss."""
    failure = None if chosen.idle_count else _main_failure(chosen)
    if failure is None:
        return None
    design = chosen.design
    clauses = [line.clause(design) for line in failure.others if line.recovery.needs_backup]
    if not clauses:
        return None
    first = msg("If {cause}, {what}.", cause=_cause(design, failure.worst), what=clauses[0])
    return sentences(first, *map(sentence_of, clauses[1:]))


def _main_failure(chosen: Assessment) -> _FailureByTier | None:
    """Return the loss of a site if the design has two or must survive it, and otherwise the failure of a server."""
    design = chosen.design
    has_two_sites = len({node.site for node in design.nodes}) > 1
    site_loss = worst_site_loss(chosen)
    if site_loss is not None and (has_two_sites or needed_case(design) is FailureCase.SITE):
        return _split_by_tier(design, FailureKind.SITE, site_loss)
    server_failure = chosen.singles.worst_case(FailureKind.NODE)
    return None if server_failure is None else _split_by_tier(design, FailureKind.NODE, server_failure)


def _split_by_tier(design: Design, kind: FailureKind, worst: WorstCase) -> _FailureByTier:
    lines = failure_lines(design, worst)
    tier = ranked_tiers(design)[0]
    leading = next((line for line in lines if not line.tiers or tier in line.tiers), lines[0])
    return _FailureByTier(kind, worst, leading, tuple(line for line in lines if line is not leading))


def _cause(design: Design, worst: WorstCase) -> Message:
    """Word the failure as a clause, such as "Praha is lost"."""
    events = {effect.event for effect in worst.effects}
    cause = happening(design, [parse_target(effect.event, design) for effect in worst.effects])
    for site in named_sites(design):
        if events == {f"site:{site.id}"}:
            return worded_for(SiteText(msg("{site} is lost", site=site.name), cause), design)
    return cause


def _vms_without_count(design: Design, line: TierLine, vms: Message) -> Message:
    """Return ``vms``, or a name without a number if an administrator restarts only some of the design's VMs.

    That number would read as the size of a whole tier.
    """
    if line.recovery.of_vms.means is not Means.MANUAL or line.recovery.count == len(design.vms):
        return vms
    return msg("the {tiers} VMs", tiers=line.tiers) if line.tiers and all(line.tiers) else msg("the VMs")


def _has_known_time(recovery: Recovery) -> bool:
    return 0 < recovery.time_s < inf and recovery.certainty is not Certainty.AFTER_DELIVERY


def _recovery_clause(recovery: Recovery, vms: Message) -> Message:
    if recovery.is_automatic:
        return msg("{vms} run again automatically", vms=vms)
    if recovery.needs_backup:
        return msg_n("{vms} is restored from backup", "{vms} are restored from backup", recovery.count, vms=vms)
    return msg("an administrator restarts {vms}", vms=vms)


def _figure_without_time(recovery: Recovery) -> Message:
    if recovery.is_automatic:
        return msg_in("key figure", "No downtime")
    if recovery.means is Means.RESTORE:
        return msg_in("key figure", "From backup")
    return msg_in("key figure", "No recovery") if recovery.means is Means.LOST else msg_in("key figure", "Long outage")


def _with_target_note(meaning: Message, *, is_missed: bool) -> Message:
    return msg("{result} (target missed)", result=meaning) if is_missed else meaning


def _loses_data(line: TierLine) -> bool:
    return line.recovery.loss is not LostData.NONE


def _amount_lost(line: TierLine) -> tuple[bool, bool, float]:
    """Return a key that sorts by data lost. A loss of a few seconds has no figure, but is less than any other."""
    recovery = line.recovery
    is_more_than_seconds = recovery.loss not in {LostData.SECONDS, LostData.ASSUMED_SECONDS}
    return recovery.loss is LostData.ALL, is_more_than_seconds, recovery.loss_s


def _no_loss_meaning(chosen: Assessment, lesser: Sequence[TierLine]) -> Message:
    """Return the words after "No data lost", with the exceptions: the ``lesser`` tiers and the directory."""
    meaning = msg("in any single failure")
    if lesser:
        meaning = msg("in any single failure, except for {vms}", vms=_excepted_vms(chosen.design, lesser))
    takeovers = (takeover for effect in chosen.singles.of() for takeover in effect.takeovers)
    if any(takeover.is_of_directory and takeover.loss_s for takeover in takeovers):
        return msg("{loss}; the directory can lose its latest changes", loss=meaning)
    return meaning


def _excepted_vms(design: Design, lines: Sequence[TierLine]) -> Message:
    """Name the VMs that do lose data. If the lines are about different VMs, name their tiers or say "some VMs"."""
    if len({(line.tiers, line.is_left_out) for line in lines}) == 1:
        return max(lines, key=lambda line: line.recovery.count).vms(design)
    if all(line.tiers and all(line.tiers) for line in lines):
        return msg("the {tiers} VMs", tiers=tuple(dict.fromkeys(tier for line in lines for tier in line.tiers)))
    return msg("some VMs")


def _risks_data(effect: Effect) -> bool:
    return effect.risks_data or any(takeover.loss_s and not takeover.is_of_directory for takeover in effect.takeovers)


def _loss_figure(design: Design, line: TierLine) -> HeadlineFigure:
    recovery = line.recovery
    lossy = tuple(filter(_risks_data, line.worst.effects))
    cause = _cause(design, WorstCase(lossy) if lossy else line.worst)
    can_be_lost = msg("of data can be lost if {cause}", cause=cause)
    if recovery.loss is LostData.TIMED:
        return HeadlineFigure(capitalised(loss_cell(recovery)), can_be_lost)
    if recovery.loss in {LostData.SECONDS, LostData.ASSUMED_SECONDS}:
        return HeadlineFigure(msg_in("key figure", "Seconds"), can_be_lost)
    what = loss_clause(recovery) or outage_clause(recovery, line.vms(design))
    return HeadlineFigure(msg_in("key figure", "Data at risk"), msg("if {cause}: {what}", cause=cause, what=what))
