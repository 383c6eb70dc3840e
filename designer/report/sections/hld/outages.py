"""When something fails: one table by class of failure and by tier, and the expected downtime."""

from collections.abc import Iterator, Sequence
from math import inf

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import minutes_text, nines_text
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine, failure_lines
from designer.assessment.failure_names import arbiter_note
from designer.assessment.failure_rating import rate_worst
from designer.assessment.risk_texts import what_happens, who_stays_off
from designer.assessment.targets import exceeds_rpo, exceeds_rto, rpo_text, rto_text
from designer.backup.restore import Restore
from designer.base.texts import Message, msg, msg_in, sentences
from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.report.chapter import Chapter
from designer.report.content import Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Tone
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.removed_votes import removed_votes_note
from designer.report.sections.requirements import errors_note
from designer.report.sections.restore_cells import ENCRYPTED, encryption_cells, restore_cells
from designer.report.sections.story.headlines import as_sentence, failure_headline
from designer.report.terms import JUDGEMENT
from designer.storage.failover_table import DataLoss

_LEAST_MINUTES = 0.1


def outages_chapter(evidence: Evidence) -> Section | None:
    assessment = evidence.chosen.assessment
    classes = assessment.failure_classes
    if not classes:
        return None
    unnoticed = [failure for failure in classes if _goes_unnoticed(failure)]
    noticed = [failure for failure in classes if not _goes_unnoticed(failure)]
    headline = failure_headline(assessment)
    conclusion = None if headline is None else as_sentence(headline)
    opening = sentences(conclusion, _unnoticed_text(unnoticed), *_further_risks(assessment))
    blocks: tuple[Block, ...] = (
        Paragraph(opening),
        _table(assessment, noticed),
        *removed_votes_note(assessment.design),
        Paragraph(writer_of(assessment.design).failback_after_loss(assessment), label=msg("Failback.")),
    )
    return Section(Chapter.OUTAGES.heading, (*blocks, *_downtime(assessment)))


def _goes_unnoticed(failure: FailureClass) -> bool:
    """Whether a single failure leaves the VMs and the protection of their data as they were."""
    worst = failure.worst
    is_felt = worst.rto_s or worst.rpo_s or worst.io_pause_s or worst.most_left_out.left_out
    weakens = any(effect.protection_note for effect in worst.effects)
    return failure.is_single and not is_felt and not weakens


def _unnoticed_text(classes: Sequence[FailureClass]) -> Message | None:
    if not classes:
        return None
    if len(classes) == 1:
        return msg("No VM is affected if {part} fails.", part=classes[0].name)
    return msg("Any one of these can fail without affecting a VM: {parts}.", parts=tuple(it.name for it in classes))


def _further_risks(assessment: Assessment) -> Iterator[Message]:
    """Tell the risks that are neither a row of the table nor an assumption of the downtime."""
    for risk in assessment.risks:
        if risk.assumption is None and not _is_in_table(risk.effect, assessment.failure_classes):
            yield sentences(msg("One risk that remains is that {cause}.", cause=risk.cause), risk.consequence)


def _is_in_table(effect: Effect | None, classes: Sequence[FailureClass]) -> bool:
    return any(effect is member for failure in classes for member in failure.worst.effects)


def _table(assessment: Assessment, classes: Sequence[FailureClass]) -> Table:
    design = assessment.design
    has_tiers = bool(tier_groups(design))
    groups = (
        (msg("One failure"), [failure for failure in classes if failure.is_single]),
        (
            msg("Several failures, at once or before the first is repaired"),
            [failure for failure in classes if not failure.is_single],
        ),
    )
    rows: list[Row] = []
    for title, members in groups:
        if members:
            rows.append(GroupRow(title))
        for failure in members:
            rows.extend(_rows(design, failure, has_tiers=has_tiers))
    if encryption := assessment.encryption:
        tier = (msg_in("tiers", "All"),) if has_tiers else ()
        rows.append(GroupRow(msg("A ransomware attack")))
        rows.append((Cell(ENCRYPTED, strong=True), *tier, encryption.sentence, *encryption_cells(encryption)))

    columns = [
        Column(msg("What fails"), share=1, least=92 if has_tiers else 118),
        Column(msg("What happens"), share=6),
        Column(msg("Outage (RTO)"), share=0.2, least=70),
        Column(msg("Data (RPO)"), share=0.2, least=64),
    ]
    if has_tiers:
        columns.insert(1, Column(msg("Tier"), share=0.2, least=68))
    note = sentences(
        msg("Recovery is automatic unless the outage says otherwise."),
        msg("A restore from backup is always manual.") if encryption else None,
        writer_of(design).outages_note(assessment),
        msg("Tiers that share a line show the longest outage among them.") if has_tiers else None,
        arbiter_note(design),
    )
    caption = msg("The worst case of each kind of failure in {label}", label=design.label)
    return Table(caption, tuple(columns), tuple(rows), note)


def _rows(design: Design, failure: FailureClass, *, has_tiers: bool) -> Iterator[Row]:
    """Yield a row for each group of VMs that fares alike. Only the first names the failure."""
    lines = failure_lines(design, failure.worst)
    for line in lines:
        name = Cell(failure.name if line is lines[0] else "", strong=True, capital=True)
        tier = (line.title or msg_in("tiers", "All"),) if has_tiers else ()
        if line.is_left_out:
            harm = _with_restore(who_stays_off(design, line, lines), line.effect.left_out_restore)
            yield name, *tier, harm, *_left_out_cells(line)
        else:
            harm = _with_restore(what_happens(design, failure.of_line(line)), line.worst.deciding_restore)
            yield name, *tier, harm, *_cells(design, line.worst)


def _with_restore(harm: Message, restore: Restore | None) -> Message:
    if restore is None:
        return harm
    return sentences(harm, msg("Recovery is from backup.") if restore.is_possible else msg("No backup is left."))


def _cells(design: Design, worst: WorstCase) -> tuple[Cell, Cell]:
    tone = JUDGEMENT[rate_worst(design, worst.effects).tone]
    return _outage(design, worst, tone), _data(design, worst, tone)


def _left_out_cells(line: TierLine) -> tuple[Cell, Cell]:
    """The design does not cover these VMs, so they miss no target."""
    if restore := line.effect.left_out_restore:
        return restore_cells(restore)
    if line.is_restored:
        return Cell(msg("until restored"), Tone.CAUTION), Cell(msg_in("data", "last backup"), Tone.CAUTION)
    outage = Cell(msg("until repair"), Tone.CAUTION)
    if line.effect.loses_only_copy:
        return outage, Cell(msg_in("data", "may be lost"), Tone.CAUTION)
    return outage, Cell(msg_in("data", "kept"))


def _outage(design: Design, worst: WorstCase, tone: Tone) -> Cell:
    if not worst.rto_s:
        return Cell(msg_in("outage", "none"))
    time = rto_text(worst.slowest)
    if worst.rto_s < inf and not worst.gravest.is_automatic:
        time = msg("{time}, manual", time=time)
    if any(exceeds_rto(design, effect) for effect in worst.effects):
        return Cell(msg("{value}, target missed", value=time), Tone.BAD)
    return Cell(time, Tone.PLAIN if tone is Tone.GOOD else tone)


def _data(design: Design, worst: WorstCase, tone: Tone) -> Cell:
    effect = worst.lossiest
    if not effect.rpo_s:
        return Cell(msg_in("data", "kept"))
    losses = {
        DataLoss.SECONDS: msg_in("data", "seconds lost"),
        DataLoss.SINCE_SUSPEND: msg_in("data", "recent writes lost"),
    }
    loss = losses.get(effect.data_loss, msg_in("data", "may be lost"))
    if effect.covered_restore and not effect.covered_restore.is_possible:
        loss = msg_in("data", "all lost")
    elif effect.is_loss_assumed and not effect.covered_restore:
        loss = msg_in("data", "seconds lost (assumed)")
    elif effect.final_rpo_s < inf:
        loss = msg_in("data", "{time} lost", time=rpo_text(effect))
    is_missed = any(exceeds_rpo(design, each) for each in worst.effects)
    if is_missed:
        return Cell(msg("{value}, target missed", value=loss), Tone.BAD)
    return Cell(loss, tone)


def _downtime(assessment: Assessment) -> Iterator[Block]:
    """Lead with the figure that the availability target is judged by."""
    minutes = assessment.downtime
    if minutes is None:
        return
    has_backup_wait = minutes.excused >= _LEAST_MINUTES
    counted = minutes.total - minutes.excused
    figure = sentences(
        msg(
            "The average VM is down for about {minutes} a year, an availability of {percent}.",
            minutes=minutes_text(counted),
            percent=nines_text(counted / MINUTES_PER_YEAR),
        ),
        _main_cause(minutes),
        msg(
            "The VMs that rely on backup also wait for their site or storage to be repaired, which raises the average "
            "to {minutes}.",
            minutes=minutes_text(minutes.total),
        )
        if has_backup_wait
        else None,
    )
    limits = sentences(
        msg(
            "This is an estimate from typical failure rates. Guest patching, applications, attacks and mistakes are "
            "not counted."
        ),
        msg("It counts the repair of a site or its storage, not a restore.") if assessment.site_restore else None,
        *(risk.assumption for risk in assessment.risks),
        *(approximation.text for approximation in assessment.approximations if approximation.remark is not None),
        errors_note(assessment),
    )
    yield Section(msg("Expected downtime"), (Paragraph(figure), Paragraph(limits)), whole=True)


def _main_cause(minutes: Minutes) -> Message | None:
    causes = (
        (minutes.repair - minutes.excused, msg("The largest part is the wait for repairs.")),
        (minutes.manual, msg("The largest part is the wait for an administrator.")),
        (minutes.failover, msg("The largest part is the time that failovers take.")),
        (minutes.restart, msg("The largest part is the time that automatic restarts take.")),
        (minutes.planned, msg("The largest part comes from patching the servers.")),
    )
    most, text = max(causes, key=lambda cause: cause[0])
    return text if most >= _LEAST_MINUTES else None
