"""When something fails: one table by class of failure, and the expected downtime."""

from collections.abc import Iterator, Sequence
from math import inf

from designer.analysis.availability.texts import CLASSES, minutes_text, nines_text
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_names import arbiter_note
from designer.assessment.failure_rating import rate_worst
from designer.assessment.risk_texts import what_happens
from designer.assessment.targets import exceeds_rpo, exceeds_rto, rpo_text, rto_text
from designer.base.texts import Message, msg, msg_in, sentences
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.content import Block, Cell, Column, Paragraph, Row, Section, Table, Tone
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.requirements import achieved_table, errors_note
from designer.report.sections.tier_texts import outage_note
from designer.report.terms import JUDGEMENT
from designer.storage.failover_table import DataLoss

_LEAST_MINUTES = 0.1


def outages_chapter(evidence: Evidence) -> Section | None:
    assessment = evidence.chosen.assessment
    design, classes = assessment.design, assessment.failure_classes
    if not classes:
        return None
    intro = sentences(
        msg("Each row is the worst case of its kind in {label}.", label=design.label),
        writer_of(design).outages_note(assessment),
        arbiter_note(design),
        outage_note(assessment),
    )
    tables = (
        achieved_table(assessment),
        _table(design, msg("One failure"), [failure for failure in classes if failure.is_single]),
        _table(design, msg("Several failures"), [failure for failure in classes if not failure.is_single]),
    )
    risks = (Paragraph(risk.statement) for risk in assessment.risks if not _is_in_tables(risk.effect, classes))
    return Section(Chapter.OUTAGES.heading, (Paragraph(intro), *tables, *risks, *_downtime(assessment)))


def _is_in_tables(effect: Effect | None, classes: Sequence[FailureClass]) -> bool:
    return any(effect is member for failure in classes for member in failure.worst.effects)


def _table(design: Design, title: Message, classes: Sequence[FailureClass]) -> Table:
    columns = (
        Column(title, share=3, least=118),
        Column(msg("What happens"), share=6),
        Column(msg("Outage"), least=58),
        Column(msg("Data"), least=52),
        Column(msg("Recovery"), least=58),
    )
    return Table("", columns, tuple(_row(design, failure) for failure in classes))


def _row(design: Design, failure: FailureClass) -> Row:
    worst = failure.worst
    name = Cell(failure.name, strong=True, capital=True)
    tone = JUDGEMENT[rate_worst(design, worst.effects).tone]
    recovery = Cell(_recovery(worst), Tone.PLAIN if tone is Tone.GOOD else tone)
    return name, what_happens(design, failure), _outage(design, worst, tone), _data(design, worst, tone), recovery


def _outage(design: Design, worst: WorstCase, tone: Tone) -> Cell:
    if not worst.rto_s:
        return Cell(msg_in("outage", "none"))
    time = rto_text(worst.slowest)
    if any(exceeds_rto(design, effect) for effect in worst.effects):
        return Cell(msg("{value}, target missed", value=time), Tone.BAD)
    return Cell(time, tone if worst.rto_s == inf else Tone.PLAIN)


def _data(design: Design, worst: WorstCase, tone: Tone) -> Cell:
    effect = worst.lossiest
    if not effect.rpo_s:
        return Cell(msg_in("data", "kept"))
    losses = {
        DataLoss.SECONDS: msg_in("data", "seconds lost"),
        DataLoss.SINCE_SUSPEND: msg_in("data", "recent writes lost"),
    }
    loss = losses.get(effect.data_loss, msg_in("data", "may be lost"))
    if effect.is_loss_assumed:
        loss = msg_in("data", "seconds lost (assumed)")
    elif effect.rpo_s < inf:
        loss = msg_in("data", "{time} lost", time=rpo_text(effect))
    is_missed = any(exceeds_rpo(design, each) for each in worst.effects)
    if is_missed:
        return Cell(msg("{value}, target missed", value=loss), Tone.BAD)
    return Cell(loss, tone)


def _recovery(worst: WorstCase) -> Message | str:
    if not worst.rto_s:
        return "–"
    return msg_in("recovery", "automatic") if worst.gravest.is_automatic else msg_in("recovery", "manual")


def _downtime(assessment: Assessment) -> Iterator[Block]:
    minutes = assessment.downtime
    if minutes is None:
        return
    causes = tuple(
        msg("{what} {minutes}", what=title, minutes=minutes_text(value))
        for name, title in CLASSES.items()
        if (value := getattr(minutes, name)) >= _LEAST_MINUTES
    )
    figure = sentences(
        msg(
            "The average VM is down for about {minutes} a year, an availability of {percent}.",
            minutes=minutes_text(minutes.total),
            percent=nines_text(minutes.unavailability),
        ),
        msg("By cause: {causes}.", causes=causes) if len(causes) > 1 else None,
        msg(
            "VMs that are restored from backup count as down until the repair; without that, it is {minutes}.",
            minutes=minutes_text(minutes.total - minutes.excused),
        )
        if minutes.excused >= _LEAST_MINUTES
        else None,
    )
    limits = sentences(
        msg(
            "This is an estimate from typical failure rates. Guest patching, applications, attacks and mistakes are "
            "not counted."
        ),
        *(approximation.text for approximation in assessment.approximations if approximation.remark is not None),
        errors_note(assessment),
    )
    yield Section(msg("Expected downtime"), (Paragraph(figure), Paragraph(limits)), whole=True)
