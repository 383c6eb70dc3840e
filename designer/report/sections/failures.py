"""The failure modes and effects (FMEA) and single points of failure chapters."""

from collections.abc import Iterator
from dataclasses import replace
from functools import reduce

from designer.analysis.caveats import Result, caveats_note
from designer.assessment.effect import Effect
from designer.assessment.effects import effect_of
from designer.assessment.failure_rating import rate_failure, rate_verdict
from designer.assessment.outcome_words import Judgement, impact_of
from designer.assessment.targets import exceeds_rpo, exceeds_rto
from designer.base.record import evolve
from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import duration_text
from designer.comparison.summary.failure_groups import FailureGroup, failure_groups
from designer.model.design import Design
from designer.report.content import (
    Align,
    Block,
    Cell,
    Column,
    FigureOrigin,
    Landscape,
    Paragraph,
    Row,
    Section,
    Table,
    Text,
    Tone,
)
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.tier_texts import outage_note
from designer.report.terms import DATA_LOSS, JUDGEMENT, outage_text
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target
from designer.resilience.cluster.outcome import Outcome, affected
from designer.resilience.evaluation.matrix import Row as FailureRow
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.single_failures import worse_ending
from designer.resilience.evaluation.verdict import Verdict
from designer.runbook.recovery import recovery_procedures
from designer.storage.failover_table import LOSS_RANK, DataLoss
from designer.topology.carriers import cable_routes, runs_on_host_fabrics


def failures_section(
    studied: AnalysedDesign,
    *,
    with_codes: bool = False,  # noqa: ARG001 - released
    opening: tuple[Block, ...] = (),
) -> Landscape:
    """The failures of one design, most important first. Outcomes are in words, so ``with_codes`` has no effect."""
    outage = msg("Outage is the time until the last affected VM is running again.")
    rows = msg(
        "Equivalent failures share a row, a race shows its worse ending, and the targets apply to single failures."
    )
    intro = Paragraph(sentences(outage, _resiliency_wait(studied), rows, caveats_note(studied.design, Result.RECOVERY)))
    return Landscape((Section(msg("Failure modes and effects"), (*opening, intro, _failures_table(studied))),))


def recovery_section(variant: AnalysedDesign, *, opening: tuple[Block, ...] = ()) -> Section:
    """The failures that stop VMs or lose data, with the procedure that an administrator follows."""
    design = variant.design
    rows: list[Row] = []
    for group, row, effect in _effects(variant):
        if effect.rto_s or effect.is_harmful or effect.planned_off_count:
            rows.append((*_row(variant, group, row, leaves_off=False)[:-1], _procedure(design, row.verdict, effect)))
    columns = (
        Column(msg("Failure"), share=3),
        Column(msg("Outcome"), share=3, least=100),
        Column(msg("Outage"), Align.RIGHT),
        Column(msg("Data lost")),
        Column(msg("Procedure"), share=2),
    )
    intro = sentences(
        msg("These failures stop VMs or can lose data. The Excel export lists all failures, with explanations."),
        msg("Outage is the time until the last affected VM is running again."),
        outage_note(variant.assessment),
        caveats_note(design, Result.RECOVERY),
    )
    table = Table(msg("Failure modes of variant {label}", label=design.label), columns, tuple(rows))
    return Section(msg("Failure modes and effects"), (*opening, Paragraph(intro), table))


def failure_list(variant: AnalysedDesign) -> Table:
    """Every failure, with the outage in seconds and the number of VMs that stay off."""
    design = variant.design
    rows: list[Row] = []
    for group, row, effect in _effects(variant):
        title, outcome, _, _, explanation = _row(variant, group, row, leaves_off=False)
        seconds = msg("{value}\u00a0s", value=Decimal(effect.outage_s, 1))
        outage = replace(_outage(design, effect), text=outage_text(None) if effect.outage_us is None else seconds)
        lost, left_off = _data_lost(design, row, effect), str(len(effect.not_started))
        late = msg("missed") if exceeds_rto(design, effect) else ""
        rows.append(
            (title, outcome, outage, late, lost, left_off, _procedure(design, row.verdict, effect), explanation)
        )
    columns = (
        Column(msg("Failure")),
        Column(msg("Outcome")),
        Column(msg("Outage"), Align.RIGHT),
        Column(msg("RTO target")),
        Column(msg("Data lost")),
        Column(msg("VMs not started"), Align.RIGHT),
        Column(msg("Procedure")),
        Column(msg("Explanation")),
    )
    return Table("", columns, tuple(rows), caveats_note(design, Result.RECOVERY) or "")


def _effects(variant: AnalysedDesign) -> Iterator[tuple[FailureGroup, FailureRow, Effect]]:
    """Leave out the loss of a fabric together with replication, unless replication is cabled to the fabrics."""
    design = variant.design
    shares_fabrics = any(runs_on_host_fabrics(design, link) for link in design.replication_links)
    for group in failure_groups([(design, variant.failures)]):
        if (row := group.rows[0]) is not None:
            instants = parse_target(row.event, design)
            if shares_fabrics or instants[0][0].kind is not LossKind.FABRIC_SHARED:
                yield group, row, effect_of(design, instants, row.verdict)


def _procedure(design: Design, verdict: Verdict, effect: Effect) -> Text:
    """Name the procedures that start the VMs which wait for an administrator or a repair."""
    if not effect.waiting_count:
        return writer_of(design).repair_procedure if effect.outcome is Outcome.O else "–"
    titles = tuple(recovery_procedures(design, worse_ending(verdict)))
    return (
        reduce(lambda first, then: msg("{first}, then {second}", first=first, second=then), titles) if titles else "–"
    )


def _failures_table(variant: AnalysedDesign) -> Table:
    """Every failure with its outcome and explanation."""
    leaves_off = any(worse_ending(row.verdict).not_started for row in variant.failures)
    return Table(
        msg("Failure modes of variant {label}", label=variant.design.label),
        (
            Column(msg("Failure"), share=2),
            Column(msg("Outcome"), share=2, least=100),
            Column(msg("Outage"), Align.RIGHT),
            Column(msg("Data lost")),
            *((Column(msg("VMs not started")),) if leaves_off else ()),
            Column(msg("Explanation"), share=5),
        ),
        tuple(
            _row(variant, group, row, leaves_off=leaves_off)
            for group in failure_groups([(variant.design, variant.failures)])
            if (row := group.rows[0]) is not None
        ),
    )


def single_points_section(evidence: Evidence) -> Section:
    """Components, including whole sites, whose failure alone needs a repair or an administrator, or loses data."""
    assessment = evidence.chosen.assessment
    lossy = tuple(effect.title for effect in assessment.singles.of() if effect.loses_data)
    text = sentences(
        assessment.single_points_text,
        msg("Single failures that can lose data: {failures}.", failures=lossy) if lossy else None,
    )
    return Section(msg("Single points of failure"), (Paragraph(text),))


def _resiliency_wait(variant: AnalysedDesign) -> Message | None:
    held_us = max((row.verdict.held_us for row in variant.failures), default=0)
    if not held_us:
        return None
    return msg(
        "Where nodes are lost, it includes up to {time} of waiting for them (ResiliencyDefaultPeriod).",
        time=duration_text(held_us),
    )


def _row(variant: AnalysedDesign, group: FailureGroup, row: FailureRow, *, leaves_off: bool) -> tuple[Cell | Text, ...]:
    verdict = row.verdict
    instants = parse_target(row.event, variant.design)
    effect = effect_of(variant.design, instants, verdict)
    left_off, explanation = effect.not_started, _explanation(variant.design, verdict)
    return (
        Cell(_title(variant.design, group, instants[0][0]), capital=True, strong=True),
        _outcome(variant.design, verdict, effect),
        _outage(variant.design, effect),
        _data_lost(variant.design, row, effect),
        *((msg("{vms}", vms=named(variant.design, left_off)),) if leaves_off else ()),
        explanation
        if len(group.events) == 1
        else msg("For example {event}: {reason}", event=row.title, reason=explanation),
    )


def _title(design: Design, group: FailureGroup, loss: Loss) -> Message:
    """A cable route is named with the links in it."""
    if loss.kind is not LossKind.ROUTE:
        return group.title
    return msg("{value} ({origin})", value=group.title, origin=named(design, cable_routes(design)[loss.id]))


def _outcome(design: Design, verdict: Verdict, effect: Effect) -> Cell:
    """A missed RTO or RPO is named in its own column; any other reason for the colour is named here."""
    impact, rating = impact_of(design, verdict), rate_failure(design, effect)
    if rating.remark is not None and rating.tone is Judgement.DOUBTFUL:
        impact = evolve(impact, notes=(*impact.notes, rating.remark))
    return Cell(impact.text, JUDGEMENT[rating.tone])


def _outage(design: Design, effect: Effect) -> Cell:
    time = effect.outage_us
    origin = FigureOrigin.ASSUMED if time else FigureOrigin.COMPUTED
    if exceeds_rto(design, effect):
        return Cell(msg("{value}, target missed", value=outage_text(time)), Tone.BAD, origin)
    return Cell(outage_text(time), origin=origin)


def _data_lost(design: Design, row: FailureRow, effect: Effect) -> Cell:
    losses = (row.verdict.data_loss, *(branch.data_loss for _, branch in row.verdict.branches))
    loss = max(losses, key=LOSS_RANK.__getitem__)
    if loss is not DataLoss.NONE and exceeds_rpo(design, effect):
        return Cell(msg("{value}, target missed", value=DATA_LOSS[loss]), Tone.BAD)
    return Cell(DATA_LOSS[loss])


def _explanation(design: Design, verdict: Verdict) -> Message:
    """Explain the verdict; for a race the worse ending, and another ending if only that one loses data."""
    if design.replica is not None:
        return verdict.reason
    if not verdict.branches:
        return _reason(design, verdict)
    worse = worse_ending(verdict)
    endings = [worse]
    if worse.data_loss is DataLoss.NONE:
        endings += [branch for _, branch in verdict.branches if branch.data_loss is not DataLoss.NONE]
    first, *others = (_reason(design, ending) for ending in endings)
    return sentences(
        msg("The sites race for the witness, and this is the worse ending."),
        first,
        *(msg("If the other site wins: {reason}", reason=other) for other in others),
    )


def _reason(design: Design, verdict: Verdict) -> Message:
    """The verdict's reason, without what the introduction and the outcome column already say."""
    vms = tuple(evolve(vm, held_us=0) if vm.held_us else vm for vm in verdict.vms)
    votes = verdict.quorum if affected(vms) else None
    return sentences(reason(design, votes, vms, unprotected=False, pool=verdict.pool), verdict.arbitration)


def failure_cell(design: Design, row: FailureRow | None, *, as_worse_ending: bool = False) -> Cell:
    """A failure's outcome in a few words. A race is named as such, or ``as_worse_ending`` with that one's notes."""
    if row is None:
        return Cell("–", Tone.FAINT)
    text = impact_of(design, row.verdict).label
    if as_worse_ending and row.verdict.branches:
        text = impact_of(design, worse_ending(row.verdict)).text
    return Cell(text, JUDGEMENT[rate_verdict(design, row.event, row.verdict).tone])
