"""The summary for the director: the need, the recommendation, the variants, three risks and the decision."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import reduce
from math import inf

from designer.analysis.lookups import oldest_era
from designer.analysis.rules.products import figures_note
from designer.assessment.assess import Assessment
from designer.assessment.conclusion import open_errors_text, status_sentence, targets_label
from designer.assessment.drawbacks import drawbacks
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.outcome_words import lost_data_note
from designer.assessment.risks import main_risks
from designer.assessment.target_texts import target_names
from designer.assessment.targets import rto_text
from designer.base.record import record
from designer.base.texts import Message, Translator, capitalised, msg, msg_in, msg_n, sentences
from designer.comparison.ranking.order import can_be_ranked, ranked
from designer.comparison.ranking.steps import CostStep
from designer.comparison.suggestion import suggestion_for
from designer.comparison.summary import answers
from designer.comparison.summary.key_rows import cost_reference, differences_note
from designer.costs.bill import EACH_YEAR, PURCHASE, money_text
from designer.model.design import Design
from designer.model.era import facts
from designer.report.chapter import Chapter
from designer.report.content import (
    Block,
    Callout,
    Cell,
    Column,
    Look,
    PageBreak,
    Paragraph,
    Row,
    Section,
    Table,
    Text,
    Tone,
    texts_in,
)
from designer.report.evidence import Evidence
from designer.report.languages import cut_alike, document_translators
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.requirements import errors_note
from designer.report.sections.tier_texts import backup_text, tiered_need
from designer.requirements.equipment_texts import uncounted_cost_text
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, worded_for

MOST_WORDS = 280
"""With the page's header and footer, this stays within 300."""
_RISKS, _VARIANTS = 3, 4
_LEAST_WORDS = 12


@record
class _OwnTexts:
    """The architect's texts, which can have any length; each is empty if none is written."""

    need: str
    reason: str
    decision: str


def summary_section(evidence: Evidence, reasons: tuple[Text, ...] = ()) -> Section:
    """``reasons`` replace the comparison's arguments for the chosen design."""
    return _pages(evidence, reasons)[0]


def summary_blocks(evidence: Evidence) -> tuple[Block | None, ...]:
    """The summary on a page of its own, followed by the architect's texts that had to be cut."""
    summary, rest = _pages(evidence, ())
    return PageBreak(), summary, PageBreak(), rest


def _pages(evidence: Evidence, reasons: Sequence[Text]) -> tuple[Section, Section | None]:
    """Leave out what Options repeats, then the lesser risks, then cut the architect's texts, until it fits."""
    details = evidence.project.document
    languages = document_translators(details, evidence.translator)
    is_overruled = _first(evidence) is not evidence.chosen.assessment
    reason = evidence.project.recommendation_reason if is_overruled else ""
    written = (details.summary, reason, details.decision_asked)
    shown = whole = [tuple(language.render(text.strip()) for language in languages) for text in written]
    page = _Page(evidence, tuple(reasons))

    def is_too_long(*, is_brief: bool) -> bool:
        return any(
            _word_count(page.blocks(_OwnTexts(*own), is_brief=is_brief), language) > MOST_WORDS
            for language, own in zip(languages, zip(*shown, strict=True), strict=True)
        )

    is_brief = is_too_long(is_brief=False)
    while is_brief and page.brief_risk_count > 1 and is_too_long(is_brief=True):
        page.brief_risk_count -= 1
    most = max(len(text.split()) for versions in whole for text in versions)
    while (most := min(most, MOST_WORDS) - 4) >= _LEAST_WORDS and is_too_long(is_brief=is_brief):
        shown = [cut_alike(versions, lambda text: " ".join(text.split()[:most])) for versions in whole]
    blocks = page.blocks(_OwnTexts(*(versions[0] for versions in shown)), is_brief=is_brief)
    labels = (msg("The need."), msg("Rationale:"), msg("{title}.", title=msg("Decision requested")))
    labelled = zip(labels, whole, shown, strict=True)
    cut = tuple(Paragraph(text[0], label=label) for label, text, short in labelled if text != short)
    return Section(Chapter.SUMMARY.heading, blocks), Section(msg("Background"), cut) if cut else None


def _word_count(blocks: tuple[Block, ...], translator: Translator) -> int:
    return sum(len(translator.render(text).split()) for text in texts_in(blocks))


def _first(evidence: Evidence) -> Assessment:
    recommendation = evidence.compared.recommendation if evidence.is_comparison else None
    variants = (variant.assessment for variant in evidence.designs)
    return next(
        (variant for variant in variants if recommendation and variant.design.id == recommendation.design),
        evidence.chosen.assessment,
    )


class _Page:
    """The blocks of the summary. In the brief form, each caveat of the ranking takes the place of a risk."""

    def __init__(self, evidence: Evidence, reasons: tuple[Text, ...]) -> None:
        self._evidence, self._reasons = evidence, reasons
        self._chosen = chosen = evidence.chosen.assessment
        self._suggestion = evidence.compared.suggestion if evidence.is_comparison else suggestion_for((chosen,))
        self._phrases = writer_of(chosen.design).phrases(chosen.design)
        self._variants = tuple(_variants(evidence, names_errors=bool(reasons)))
        self.steps = _steps(evidence)
        self.brief_risk_count = _RISKS - len(_ranking_caveats(evidence))

    def blocks(self, own: _OwnTexts, *, is_brief: bool) -> tuple[Block, ...]:
        design, case = self._chosen.design, tuple(self._case(own.reason, is_brief=is_brief))
        need, backup = own.need or tiered_need(design) or self._phrases.need, backup_text(design)
        lacks_figures = set(case).isdisjoint(drawbacks(self._chosen))
        return (
            Paragraph(sentences(msg("{name}", name=need), backup) if backup else need),
            Paragraph("", Look.LEAD, label=self._headline()),
            Paragraph(sentences(writer_of(design).site_loss(self._chosen, with_figures=lacks_figures), *case)),
            *(_step_paragraph(step, is_brief=is_brief) for step in self.steps),
            *self._variants,
            *_risks(self._chosen, self.brief_risk_count if is_brief else _RISKS),
            Callout(msg("Decision requested"), own.decision or self._approval()),
        )

    def _approval(self) -> Message:
        """The document describes the variant without the suggested change, so only that can be approved."""
        label, missed, suggestion = self._chosen.design.label, len(self._chosen.missed_targets), self._suggestion
        if not self._chosen.design.vms:
            return msg("None yet. Add the VMs first.")
        ranking = self._evidence.compared.recommendation if self._evidence.is_comparison else None
        is_open = ranking and ranking.price_request and ranking.design == self._chosen.design.id and not missed
        return sentences(
            msg("Approve variant {label}, provided that quotations confirm the ranking.", label=label)
            if is_open
            else msg("Approve variant {label} as the basis for the low-level design.", label=label),
            msg_n("Accept that it misses {n} target.", "Accept that it misses {n} targets.", missed)
            if missed
            else None,
            msg("Or ask for a revised design: {label}.", label=suggestion.label) if suggestion else None,
        )

    def _headline(self) -> Message:
        project, design = self._evidence.project, self._chosen.design
        is_first = self._evidence.is_comparison and _first(self._evidence) is self._chosen
        only_comes_closest = self._suggestion is not None and not self._chosen.meets_targets
        if is_first and only_comes_closest and project.recommended != design.id:
            return msg(
                "{label} comes closest to the targets: {layout}.", label=design.label, layout=self._phrases.layout
            )
        is_recommended = self._evidence.is_comparison or len(project.designs) == 1 or project.recommended == design.id
        if is_recommended and design.vms:
            return msg("We recommend {label}: {layout}.", label=design.label, layout=self._phrases.layout)
        return msg("This document describes {label}: {layout}.", label=design.label, layout=self._phrases.layout)

    def _case(self, reason: str, *, is_brief: bool) -> Iterator[Message]:
        evidence, chosen = self._evidence, self._chosen
        recommendation = evidence.compared.recommendation if evidence.is_comparison else None
        is_mixed = not all(variant.design.is_stretched for variant in evidence.designs)
        repeats_options = not (is_brief and is_mixed and evidence.is_comparison)
        if self._reasons:
            yield from (msg("{name}", name=text) for text in self._reasons)
        elif recommendation is None:
            yield from (status_sentence(chosen), *drawbacks(chosen))
        elif _first(evidence) is chosen:
            is_told = chosen.design.replica is not None and chosen.meets_targets  # by the opening sentence
            yield recommendation.deciding
            yield from filter(None, (recommendation.price_request, recommendation.depends_on))
            yield from recommendation.gives_up if not is_brief else () if is_told else drawbacks(chosen)
        else:
            yield from (msg("{name}", name=reason),) * bool(reason)
            yield from drawbacks(chosen)
            yield msg("By the figures alone: {sentence}", sentence=recommendation.deciding)
        if self._suggestion is not None and (repeats_options or chosen.meets_targets):
            yield self._suggestion.sentence


def _steps(evidence: Evidence) -> tuple[CostStep, ...]:
    """The steps lead from the variant that ranks first, so they are left out where the architect chose another."""
    recommendation = evidence.compared.recommendation if evidence.is_comparison else None
    if recommendation is None or _first(evidence) is not evidence.chosen.assessment:
        return ()
    # A dearer variant that misses a target is no choice for a director, and its row says so.
    missing = {variant.design.id for variant in evidence.designs if not variant.assessment.meets_targets}
    up = recommendation.step_up
    is_up_a_choice = up is not None and up.design not in missing
    return tuple(step for step in recommendation.steps if step is not up or is_up_a_choice)


def _step_paragraph(step: CostStep, *, is_brief: bool) -> Paragraph:
    """The brief form leaves the cost to the table."""
    return Paragraph(step.brief if is_brief else step.text, label=msg("{title}.", title=step.title))


def _variants(evidence: Evidence, *, names_errors: bool) -> Iterator[Block]:
    """The chosen variant, its steps, and the best others. ``names_errors`` where no sentence of the comparison does."""
    chosen = evidence.chosen.assessment
    if not chosen.failure_classes:
        return
    others = ranked([variant.assessment for variant in evidence.designs if can_be_ranked(variant.assessment)])
    step_ids = {step.design for step in _steps(evidence)}
    rivals = [variant for variant in others if variant is not chosen]
    preferred = sorted((rival.design.id for rival in rivals), key=lambda design_id: design_id not in step_ids)
    variants = (chosen, *(rival for rival in rivals if rival.design.id in preferred[: _VARIANTS - 1]))
    cost = next((variant.cost for variant in variants if variant.cost), None)
    reference = cost_reference(evidence.compared) if evidence.is_comparison else None
    is_estimated = any(variant.total.is_estimated for variant in variants)
    cost_title = msg_n("Cost, {n} year", "Cost, {n} years", chosen.total.years)
    if is_estimated and len(variants) > 1:
        cost_title = msg("{value} ({origin})", value=cost_title, origin=msg("estimated"))
    columns = (
        Column(msg("Variant")),
        *(map(Column, (PURCHASE, EACH_YEAR)) if _cost_parts(chosen, variants) else ()),
        Column(cost_title if _has_cost_column(variants) else msg("Servers")),
        Column(msg("A server fails")),
        Column(worded_for(SiteText(msg("A site is lost"), msg("A rack is lost")), chosen.design)),
        Column(msg("Targets")),
    )
    rows = [_variant_row(variant, variants, reference or chosen, step_ids) for variant in variants]
    rows[0] = tuple(replace(cell, highlighted=len(rows) > 1) for cell in rows[0])
    is_safe = not any(effect.rpo_s or effect.planned_off_count for effect in chosen.singles.of())
    note = sentences(
        writer_of(chosen.design).phrases(chosen.design).times_note,
        msg("{title}.", title=msg("Example prices")) if cost is not None and cost.is_example else None,
        None if cost is None else uncounted_cost_text([variant.design for variant in variants]),
        msg("No single failure loses data in {label}.", label=chosen.design.label) if is_safe else None,
        *_ranking_caveats(evidence),
        open_errors_text(variants) if names_errors else None,
        figures_note(chosen.design) if chosen.meets_targets else errors_note(chosen),
        _support_note(chosen.design, evidence.project.document.date),
    )
    yield Table("", columns, tuple(rows), note)


def _ranking_caveats(evidence: Evidence) -> tuple[Message, ...]:
    recommendation = evidence.compared.recommendation if evidence.is_comparison else None
    differing = differences_note([variant.design for variant in evidence.designs], with_values=1)
    return tuple(filter(None, (differing, None if recommendation is None else recommendation.price_warning)))


def _support_note(design: Design, date: str) -> Message | None:
    """A document that is dated earlier cannot know of it."""
    era = oldest_era(design)
    year = None if era is None else facts(era).support_ended
    if era is None or year is None or (date and int(date[:4]) < year):
        return None
    return msg("Support for {version} ended in {year}.", version=facts(era).label, year=str(year))


def _has_cost_column(variants: Sequence[Assessment]) -> bool:
    """A single variant has nothing to be compared with, so it needs a typed price."""
    return len(variants) > 1 or variants[0].cost is not None


def _variant_row(
    variant: Assessment, variants: Sequence[Assessment], reference: Assessment, step_ids: set[str]
) -> tuple[Cell, ...]:
    """The sentence of a step already names the target that its variant misses."""
    targets = targets_label(variant) if variant.design.id in step_ids else _targets_text(variant)
    tone = Tone.CAUTION if variant.errors else Tone.PLAIN
    return (
        Cell(variant.design.label, strong=True),
        *map(Cell, _cost_parts(variant, variants)),
        Cell(_cost_text(variant, variants, reference)),
        _outcome(variant.singles.worst_case(FailureKind.NODE), with_count=True),
        _outcome(variant.singles.worst_case(FailureKind.SITE), with_count=False),
        Cell(targets, tone if variant.meets_targets else Tone.BAD),
    )


def _cost_text(variant: Assessment, variants: Sequence[Assessment], reference: Assessment) -> Message:
    """A part of a total never stands above percentages, which a reader would apply to it."""
    if not _has_cost_column(variants):
        return msg("{value}", value=variant.hardware.nodes)
    total = variant.total
    if total.is_estimated and len(variants) == 1:
        return msg("{amount} priced so far", amount=money_text(total.typed_amount, total.currency))
    return answers.cost(variant, reference, variants).text


def _targets_text(variant: Assessment) -> Message:
    if variant.idle_count or not variant.missed_targets:
        return targets_label(variant)
    return msg("Missed: {targets}", targets=target_names(variant.design, variant.missed_targets))


def _cost_parts(variant: Assessment, variants: Sequence[Assessment]) -> tuple[Text, ...]:
    """The purchase and the yearly cost, wherever the total is an amount; nothing if all totals are purchase alone."""
    if not any(other.cost and other.cost.yearly and not other.total.is_estimated for other in variants):
        return ()
    if variant.cost is None or variant.total.is_estimated:
        return "–", "–"
    return money_text(variant.cost.purchase, ""), money_text(variant.cost.yearly, "")


def _outcome(worst: WorstCase | None, *, with_count: bool) -> Cell:
    if worst is None or not worst.rto_s:
        return Cell("–")
    if worst.off_count:
        off = max(len(effect.left_off) + effect.planned_off_count for effect in worst.effects)
        return Cell(msg_n("{n} VM stays off", "{n} VMs stay off", off), Tone.BAD)
    effect = worst.gravest
    how = msg_n("{n} VM", "{n} VMs", effect.stopped_count) if with_count else msg_in("recovery", "automatic")
    text = msg(
        "{first}, {second}",
        first=how if effect.is_automatic else msg_in("recovery", "manual"),
        second=rto_text(worst.slowest),
    )
    if worst.lossiest.data_loss is DataLoss.INTERVAL:
        text = msg("{first}, {second}", first=text, second=lost_data_note(worst.rpo_s))
        return Cell(text, Tone.BAD if worst.rpo_s == inf else Tone.CAUTION)
    if worst.rpo_s:
        text = msg("{first}, {second}", first=text, second=msg("data may be lost"))
    return Cell(text, Tone.BAD if worst.rto_s == inf or effect.is_harmful else Tone.PLAIN)


def _risks(chosen: Assessment, count: int) -> Iterator[Block]:
    risks = [risk for risk in chosen.risks if not risk.is_repetition]
    # Where one row fits, it is for the greatest risk; the note below it names the losses of data.
    shown = main_risks(risks, count) if count > 1 else tuple(risks[:1])
    if not shown:
        return
    columns = (Column(msg("Risk")), Column(msg_in("risk", "Effect")), Column(msg("What helps")))
    rows: tuple[Row, ...] = tuple(
        (Cell(capitalised(risk.cause), strong=True), risk.consequence, risk.remedy) for risk in shown
    )
    others = tuple(risk.cause for risk in risks if risk.data_rank and risk not in shown)
    note = msg("Data can also be lost if {causes}.", causes=reduce(_either, others)) if others else ""
    if others and chosen.design.replica is not None:
        note = msg("More data is lost if replication has fallen behind.")
    yield Paragraph("", Look.LEAD, label=msg("What can still go wrong in {label}", label=chosen.design.label))
    yield Table("", tuple(replace(column, least=120) for column in columns), rows, note)


def _either(first: Message, second: Message) -> Message:
    return msg("{first}, or if {second}", first=first, second=second)
