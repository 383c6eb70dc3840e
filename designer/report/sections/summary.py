"""The summary for the director: the need, what we recommend and why, its cost, what can go wrong, what to decide.

Its content is fixed, and the generated text is set to fit one page; the chapter on the options has the rest.
The architect's own texts are printed whole, and may run on to the next page.
"""

from collections.abc import Iterator
from dataclasses import replace

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import open_errors_text
from designer.assessment.effects import FailureKind
from designer.assessment.main_failures import server_failure_text, site_loss_text
from designer.base.texts import Message, msg, sentences
from designer.comparison.proposal.start import product_of
from designer.comparison.questions.question import TO_CONFIRM_TITLE
from designer.costs.bill import EACH_YEAR, PURCHASE
from designer.report.chapter import Chapter
from designer.report.content import (
    Block,
    Callout,
    Cell,
    Column,
    Figure,
    Look,
    PageBreak,
    Paragraph,
    Section,
    Table,
    Text,
)
from designer.report.evidence import Evidence
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.need import need_text
from designer.report.sections.story.price import price_sentence
from designer.report.sections.story.storage_reason import storage_sentence
from designer.report.sections.story.told_risks import MAIN_FAILURES, leading_risks, other_risks_text
from designer.report.sections.story.variant_figures import VariantFigures, outcome_cell, targets_cell
from designer.report.sections.variants import overview_figure
from designer.report.stated_cost import StatedCost
from designer.report.versions.history import changed_recommendation

_DIAGRAM_HEIGHT = 140.0
_LABEL_WIDTH = 96.0
"""Keeps a generated label, such as "2+2 Storage Replica", on one line."""


def summary_section(evidence: Evidence, reasons: tuple[Text, ...] = ()) -> Section:
    """``reasons`` replace the comparison's arguments for the chosen design."""
    advice = ClientAdvice(evidence)
    return _summary(advice, advice.need, advice.request, reasons)


def summary_blocks(evidence: Evidence) -> tuple[Block, ...]:
    """The summary shares its page with no other chapter. The architect's need and decision come in as own wording."""
    advice = ClientAdvice(evidence)
    return PageBreak(), _summary(advice, need_text(advice.chosen.design), advice.approval), PageBreak()


def _summary(advice: ClientAdvice, need: Text, request: Text, reasons: tuple[Text, ...] = ()) -> Section:
    notices = tuple(filter(None, (advice.sizing_caveat, changed_recommendation(advice.evidence))))
    blocks = (
        Paragraph(need, name="need"),
        *((Paragraph(sentences(*notices), name="notices"),) if notices else ()),
        Paragraph("", Look.LEAD, label=advice.headline, name="recommendation"),
        Paragraph(_argument(advice, reasons), name="reasons"),
        *_main_failures(advice.chosen),
        *_diagram(advice.evidence),
        *_costs(advice, names_errors=bool(reasons)),
        *_risks(advice),
        *_to_confirm(advice),
        Callout(msg("Decision requested"), request, name="decision"),
    )
    return Section(Chapter.SUMMARY.heading, blocks)


def _argument(advice: ClientAdvice, given_reasons: tuple[Text, ...]) -> Message:
    """Say why this variant, where it falls short, and which small change would meet every target."""
    reasons = [msg("{name}", name=text) for text in given_reasons] or list(advice.reasons())
    remedy = advice.suggestion.sentence if advice.suggestion else None
    return sentences(*reasons, remedy, *advice.design_caveats)


def _main_failures(chosen: Assessment) -> Iterator[Paragraph]:
    """Where these failures are risks, their remedies stand here, and the risks do not repeat them."""
    if not chosen.failure_classes:
        return
    is_array_alike = any(risk.is_repetition and risk.kind is FailureKind.ARRAY for risk in chosen.risks)
    array = msg("The loss of a storage array has much the same effect.") if is_array_alike else None
    remedies = dict.fromkeys(risk.advice for risk in chosen.risks if risk.kind in MAIN_FAILURES)
    yield Paragraph(
        sentences(server_failure_text(chosen), site_loss_text(chosen), array, *remedies), name="main-failures"
    )


def _diagram(evidence: Evidence) -> Iterator[Figure]:
    design = evidence.chosen.design
    if not design.nodes:
        return
    product = product_of(design)
    caption = storage_sentence(design, product) if product else msg("Variant {label}", label=design.label)
    yield replace(overview_figure(evidence.chosen, caption, _DIAGRAM_HEIGHT), name="diagram")


def _costs(advice: ClientAdvice, *, names_errors: bool) -> Iterator[Block]:
    """``names_errors`` is set where no sentence of the comparison does."""
    if not advice.chosen.failure_classes:
        return
    figures = VariantFigures(advice)
    variants = figures.variants
    errors = open_errors_text(variants) if names_errors else None
    witness = msg("The witness decides which servers carry on if they lose contact.")
    terms = figures.legend, witness if advice.chosen.design.witness else None
    note = sentences(*terms, *figures.notes, *advice.ranking_caveats, errors)
    yield Paragraph(price_sentence(advice.evidence), name="price")
    if len(variants) == 1:
        yield Paragraph(note, Look.NOTE, name="terms")
        return
    costs = [cost for cost in map(figures.costs.stated, variants) if cost]
    # Three ranges would not fit a row; the bill divides the budget, and a quoted part.
    has_yearly_costs = any(cost.yearly.priced for cost in costs) and not any(cost.total.estimated for cost in costs)
    titles = (
        *((PURCHASE, EACH_YEAR) if has_yearly_costs else ()),
        figures.cost_title,
        figures.site_loss_title,
        msg("Targets"),
    )
    rows = [
        (
            Cell(variant.design.label, strong=True),
            *(_cost_parts(figures.costs.stated(variant)) if has_yearly_costs else ()),
            figures.cost(variant),
            outcome_cell(variant, FailureKind.SITE),
            targets_cell(variant),
        )
        for variant in variants
    ]
    rows[0] = tuple(replace(cell, highlighted=True) for cell in rows[0])
    label_column = Column(msg("Variant"), least=0 if has_yearly_costs else _LABEL_WIDTH)
    yield Table(msg("Variants"), (label_column, *map(Column, titles)), tuple(rows), note, name="variants")


def _cost_parts(cost: StatedCost | None) -> tuple[Cell, Cell]:
    if cost is None:
        return Cell("–"), Cell("–")
    return Cell(cost.purchase.text(cost.currency)), Cell(cost.yearly.text(cost.currency))


def _to_confirm(advice: ClientAdvice) -> Iterator[Paragraph]:
    if advice.to_confirm:
        yield Paragraph("", Look.LEAD, label=TO_CONFIRM_TITLE, name="to-confirm")
    for question in advice.to_confirm:
        yield Paragraph(question.client_text, label=question.title, name=f"question-{question.name}")


def _risks(advice: ClientAdvice) -> Iterator[Paragraph]:
    project = advice.evidence.project
    risks = [risk for risk in leading_risks(project, advice.chosen) if not risk.is_main_failure]
    remarks = other_risks_text(project, advice.chosen)
    if risks or remarks:
        yield Paragraph("", Look.LEAD, label=msg("What can still go wrong"), name="risks")
    for risk in risks:
        yield Paragraph(risk.text, label=risk.label, name=risk.passage)
    if remarks:
        yield Paragraph(remarks, name="other-risks")
