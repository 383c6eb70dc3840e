"""When something fails: one table by kind of failure and by tier.

A server, a site or its storage, a server after that, and ransomware are rows of the table of requirements, and their
lines quote those rows. The other single failures follow. Of the combinations, it has those that a client must know.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_kind
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine, failure_lines
from designer.assessment.failure_names import PartClass
from designer.assessment.further_risks import worst_further_risks
from designer.assessment.recovery import LostData, Means, Recovery, recovery_by
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.assessment.requirement_table.row import FailureFigures, RequirementRow, RowId
from designer.assessment.requirement_table.table import RequirementTable
from designer.assessment.risk_texts import backup_sentence, line_explanation, second_failure_explanation, what_happens
from designer.assessment.risks import campus_loss
from designer.assessment.stopped_replication import strands_current_copy
from designer.assessment.targets import tier_text
from designer.assessment.worst_case import WorstCase, worst_case
from designer.assessment.worst_case_texts import event_name, worst_event_sentence
from designer.base.texts import Message, msg, msg_in, sentences, with_label
from designer.film.walkthrough import shows_site_return
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import tier_groups
from designer.report.chapter import Chapter
from designer.report.content import Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.planned_work import planned_work
from designer.report.sections.story.risks import leading_risks

_SITE_THEN_SERVER = ((PartClass.SITE,), (PartClass.SERVER,))
_SERVER_THEN_SITE = ((PartClass.SERVER,), (PartClass.SITE,))
_WITNESS_THEN_SERVER = ((PartClass.ARBITER,), (PartClass.SERVER,))
_NAMES: dict[str, Message | SiteText] = {
    RowId.SERVER: msg_in("what fails", "a server"),
    RowId.SITE: SiteText(msg_in("what fails", "a site or its storage"), msg_in("what fails", "a rack")),
}
_NO_FAILOVER = msg("As designed, the failover cannot work.")


class _Line(Struct, frozen=True):
    """A line of the table. Without ``tiers`` it is about all VMs."""

    name: Message
    tiers: Message | None
    explanation: Message
    downtime: Message
    data_loss: Message


def outages_chapter(evidence: Evidence, *, has_how_it_works: bool = False) -> Section | None:
    """The failback is left to the chapter How it works, if the document has that and it shows the site's return."""
    variant = evidence.chosen.assessment
    if not variant.failure_classes:
        return None
    table = evidence.requirements
    opening = Paragraph(_opening(variant, table), name="conclusion")
    if variant.idle_count:  # the rows read "not assessed"
        return Section(Chapter.OUTAGES.heading, (opening,))
    blocks: list[Block] = [opening, _table(evidence, table)]
    if not (has_how_it_works and shows_site_return(variant)):
        failback = writer_of(variant.design).failback_after_loss(variant)
        blocks.append(Paragraph(failback, label=msg("Failback."), name="failback", is_optional=table.cannot_fail_over))
    blocks += planned_work(variant, table)
    return Section(Chapter.OUTAGES.heading, tuple(blocks))


def _opening(variant: Assessment, table: RequirementTable) -> Message:
    if table.cannot_fail_over:
        return _NO_FAILOVER
    if variant.idle_count:
        return msg("Some VMs cannot run even before anything fails.")

    means = Means.UNAFFECTED
    for row_id in (RowId.SERVER, RowId.COMPONENT, RowId.SITE):
        row = table.overall(row_id)
        for recovery in row.figures.recoveries if row and row.figures else ():
            means = max(means, recovery.means)
    if means > Means.MANUAL:
        return msg("A single failure can keep VMs down until a repair or a restore.")
    if means is Means.MANUAL:
        return msg("The protected VMs survive any single failure, but some recoveries need an administrator.")
    return msg("The protected VMs recover automatically from any single failure.")


def _table(evidence: Evidence, table: RequirementTable) -> Table:
    variant = evidence.chosen.assessment
    design = variant.design
    combinations = [failure for failure in variant.failure_classes if not failure.is_single]
    shown = _main_combinations(evidence, combinations)
    several = []
    for failure in shown:
        several += _combination_lines(variant, table, failure)
    groups = (
        (msg("One failure"), list(_single_lines(variant, table))),
        (msg("Several failures, at once or before the first is repaired"), [*several, *_campus_lines(design)]),
        (msg("A ransomware attack"), list(_attack_lines(table))),
    )

    has_tiers = bool(tier_groups(design))
    rows: list[Row] = []
    for title, lines in groups:
        if lines:
            rows += (GroupRow(title), *_rows(lines, has_tiers=has_tiers))
    columns = [
        Column(msg("What fails"), share=1, least=92 if has_tiers else 104),
        Column(msg("What happens"), share=6),
        Column(msg("Outage (RTO)"), share=0.2, least=80),
        Column(msg("Data lost (RPO)"), share=0.2, least=84),
    ]
    if has_tiers:
        columns.insert(1, Column(msg("Tier"), share=0.2, least=56))
    note = msg("Other combinations of failures can stop VMs too.") if len(shown) < len(combinations) else ""
    caption = msg("Variant {label}: the worst case of each kind of failure", label=design.label)
    return Table(caption, tuple(columns), tuple(rows), note, name="failures")


def _rows(lines: Sequence[_Line], *, has_tiers: bool) -> Iterator[Row]:
    """Only the first line of a failure names it."""
    previous = None
    for line in lines:
        name = Cell("" if line.name == previous else line.name, strong=True, capital=True)
        tiers = (line.tiers or msg_in("tiers", "All"),) if has_tiers else ()
        yield name, *tiers, line.explanation, line.downtime, line.data_loss
        previous = line.name


def _single_lines(variant: Assessment, table: RequirementTable) -> Iterator[_Line]:
    """Yield the lines that quote a row, and then those of the single failures that no such row covers."""
    singles = variant.singles
    quoted_events: set[str] = set()
    for row_id, effects in (
        (RowId.SERVER, singles.of(FailureKind.NODE)),
        (RowId.SITE, singles.in_case(FailureCase.SITE)),
    ):
        for row in table.of(row_id):
            if row.figures is not None:
                yield from _quoted_lines(variant, row, row.figures, effects)
                quoted_events.update(effect.event for effect in effects)

    for failure in variant.failure_classes:
        others = tuple(effect for effect in failure.worst.effects if effect.event not in quoted_events)
        if failure.is_single and others:
            remaining = replace(failure, worst=WorstCase(others))
            for line in failure_lines(variant.design, remaining.worst):
                yield _own_line(variant.design, table, remaining, line)


def _quoted_lines(
    variant: Assessment, row: RequirementRow, figures: FailureFigures, effects: Sequence[Effect]
) -> Iterator[_Line]:
    """Yield the row's line, and another for those of its VMs that have no replica."""
    design = variant.design
    name = worded_for(_NAMES[row.id], design)
    worst = WorstCase(tuple(effect.of_tier(row.tier) for effect in effects))
    tiers = () if row.tier is None else (row.tier,)
    left_out = TierLine(tiers, worst, is_left_out=True) if worst.most_left_out.left_out else None
    failure = replace(_class_of(variant, worst.gravest.event), worst=worst)
    covered = TierLine(tiers, worst)

    recovery = figures.recovery
    described = left_out if left_out and left_out.recovery == recovery else covered
    explanation = line_explanation(design, failure, described) if recovery else _NO_FAILOVER
    if recovery and described is covered and _survives_its_storage(design, row, effects):
        explanation = sentences(explanation, msg("If only an array fails, the VMs keep running."))
    elif recovery and described is covered and figures.is_of_storage:
        explanation = sentences(explanation, _whole_site_text(variant, row))
    yield _quoting(name, covered.title, explanation, figures)

    fails_over = recovery is not None and not recovery.needs_backup
    if left_out and described is covered and fails_over:
        yield _estimated(name, covered.title, line_explanation(design, failure, left_out), left_out.recovery)


def _whole_site_text(variant: Assessment, row: RequirementRow) -> Message | None:
    """Say what the loss of a whole site does, in a line whose worst case is the loss of an array."""
    of_sites = worst_case(tuple(effect.of_tier(row.tier) for effect in variant.singles.of(FailureKind.SITE)))
    if of_sites is None or not of_sites.gravest.stopped_count:
        return None
    failure = replace(_class_of(variant, of_sites.gravest.event), worst=of_sites)
    return with_label(msg("If a whole site is lost"), what_happens(variant.design, failure))


def _survives_its_storage(design: Design, row: RequirementRow, effects: Sequence[Effect]) -> bool:
    """Whether the row joins the loss of a site with that of an array, and the latter stops none of its VMs."""
    of_storage = [effect.of_tier(row.tier) for effect in effects if single_kind(design, effect) is FailureKind.ARRAY]
    return bool(design.arrays and of_storage) and not any(
        effect.stopped_count or effect.left_out for effect in of_storage
    )


def _class_of(variant: Assessment, event: str) -> FailureClass:
    return next(
        failure for failure in variant.failure_classes if any(effect.event == event for effect in failure.worst.effects)
    )


def _main_combinations(evidence: Evidence, combinations: Sequence[FailureClass]) -> list[FailureClass]:
    """Choose those that every client asks about, the risks of the summary and of Compare, and those that lose data."""
    variant = evidence.chosen.assessment
    leading_keys = {risk.key for risk in leading_risks(evidence.project, variant)}
    leading_keys.update(risk.key for risk in worst_further_risks(variant))
    leading_events = {risk.effect.event for risk in variant.risks if risk.effect and risk.key in leading_keys}
    shown = []
    for failure in combinations:
        is_asked = failure.parts in {_SITE_THEN_SERVER, ((PartClass.ALL_LINKS,),)}
        is_surprising = failure.parts in {_SERVER_THEN_SITE, _WITNESS_THEN_SERVER} and bool(failure.risky)
        is_leading = any(effect.event in leading_events for effect in failure.worst.effects)
        lines = failure_lines(variant.design, failure.worst)
        if is_asked or is_surprising or is_leading or any(_loses_covered_data(variant.design, it) for it in lines):
            shown.append(failure)
    return shown


def _combination_lines(variant: Assessment, table: RequirementTable, failure: FailureClass) -> list[_Line]:
    design = variant.design
    row, effect = table.overall(RowId.THEN_SERVER), variant.site_then_node
    if failure.parts == _SITE_THEN_SERVER and row and row.figures and effect:
        explanation = second_failure_explanation(design, failure, effect) if row.figures.recovery else _NO_FAILOVER
        if row.figures.recovery:
            explanation = sentences(
                worst_event_sentence(event_name(design, effect)), explanation, _spared_tiers(effect)
            )
        tiers = TierLine(row.figures.tiers, failure.worst).title
        return [_quoting(failure.name, tiers, explanation, row.figures)]

    first, *others = failure_lines(design, failure.worst)
    harmed = [line for line in others if _loses_covered_data(design, line) or _keeps_protected_down(design, line)]
    return [_own_line(design, table, failure, line) for line in (first, *harmed)]


def _spared_tiers(effect: Effect) -> Message | None:
    """Name the tiers that run again although others stay off, since the line's figures are those of the worst."""
    spared = tuple(tier_text(name) for name, own in effect.by_tier if not (own.left_off or own.left_out))
    if not spared or not effect.protected_off_count:
        return None
    return msg("All the {tiers} VMs run again.", tiers=spared)


def _keeps_protected_down(design: Design, line: TierLine) -> bool:
    on_backup = {group.name for group in tier_groups(design) if group.is_from_backup}
    return not (line.is_left_out or line.recovery.is_automatic or on_backup.issuperset(line.tiers))


def _loses_covered_data(design: Design, line: TierLine) -> bool:
    """Whether the VMs that the design covers lose data in this failure.

    The tiers that rely on backup lose data with their site in any case, which the line of the site says.
    """
    return not line.is_left_out and (line.recovery.loss is not LostData.NONE or _strands_data(design, line))


def _strands_data(design: Design, line: TierLine) -> bool:
    return any(strands_current_copy(design, effect) for effect in line.worst.effects)


def _own_line(design: Design, table: RequirementTable, failure: FailureClass, line: TierLine) -> _Line:
    """Describe a failure that has no row. If it needs the second copy, it shares what limits that of a lost site."""
    recovery = line.recovery
    own = _estimated(failure.name, line.title, line_explanation(design, failure, line), recovery)
    if line.is_left_out:
        return own

    limited = table.limited_failover if _needs_second_copy(failure, line) else None
    if limited and limited.recovery is None:
        return _quoting(failure.name, line.title, _NO_FAILOVER, limited)
    if recovery.loss is LostData.NONE and _strands_data(design, line):
        return replace(own, data_loss=msg_in("loss of data", "unreplicated writes, if the site is destroyed"))
    if limited and recovery.loss is LostData.TIMED:
        return replace(own, data_loss=limited.data_loss)
    return own


def _needs_second_copy(failure: FailureClass, line: TierLine) -> bool:
    if line.recovery.needs_backup:
        return False
    loses_storage = any(part in {PartClass.SITE, PartClass.ARRAY} for step in failure.parts for part in step)
    return loses_storage or any(effect.changes_site or effect.paused_count for effect in line.worst.effects)


def _campus_lines(design: Design) -> Iterator[_Line]:
    if effect := campus_loss(design):
        recovery = recovery_by(effect.restore) if effect.restore else effect.recovery
        harm = msg("Every VM can stop, and every copy of the data can be destroyed.")
        explanation = sentences(harm, backup_sentence(recovery))
        yield _estimated(msg_in("what fails", "the whole campus"), None, explanation, recovery)


def _attack_lines(table: RequirementTable) -> Iterator[_Line]:
    for row in table.of(RowId.RANSOMWARE):
        if row.figures and row.figures.recovery:
            explanation = msg("No backup is immutable or offline, so all data can be lost.")
            if row.figures.recovery.means is Means.RESTORE:
                explanation = msg("Recovery is from backup.")
            yield _quoting(row.subject, None, explanation, row.figures)


def _quoting(name: Message, tiers: Message | None, explanation: Message, figures: FailureFigures) -> _Line:
    return _Line(name, tiers, explanation, _with_means(figures.downtime, figures.recovery), figures.data_loss)


def _estimated(name: Message, tiers: Message | None, explanation: Message, recovery: Recovery) -> _Line:
    return _Line(name, tiers, explanation, _with_means(outage_cell(recovery), recovery), loss_cell(recovery))


def _with_means(downtime: Message, recovery: Recovery | None) -> Message:
    is_manual = recovery is not None and recovery.means is Means.MANUAL
    return msg("{time}, with manual recovery", time=downtime) if is_manual else downtime
