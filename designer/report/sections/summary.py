"""The summary for the director: the need, the recommendation with its diagram, the variants, risks and the decision.

Its content is fixed, and the generated text is set to fit one page; the chapter on the options has the rest.
The architect's own texts are printed whole, and may run on to the next page.
"""

from collections.abc import Iterator
from dataclasses import replace

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import open_errors_text
from designer.assessment.drawbacks import drawbacks
from designer.base.texts import Message, capitalised, msg, sentences
from designer.comparison.proposal.start import product_of
from designer.costs.bill import EACH_YEAR, PURCHASE, money_text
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
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import risks_headline
from designer.report.sections.story.price import indicative_budget
from designer.report.sections.story.storage_reason import storage_sentence
from designer.report.sections.story.told_risks import told_risks
from designer.report.sections.story.variant_figures import (
    VariantFigures,
    site_loss_cell,
    targets_cell,
)
from designer.report.sections.variants import overview_figure
from designer.report.versions.history import changed_recommendation

_DIAGRAM_HEIGHT = 140.0
_LABEL_WIDTH = 96.0
"""Keeps a generated label, such as "2+2 Storage Replica", on one line."""


def summary_section(evidence: Evidence, reasons: tuple[Text, ...] = ()) -> Section:
    """``reasons`` replace the comparison's arguments for the chosen design."""
    advice = ClientAdvice(evidence)
    notices = tuple(filter(None, (advice.sizing_caveat, changed_recommendation(evidence))))
    budget = indicative_budget(evidence)
    blocks = (
        Paragraph(advice.need),
        *((Paragraph(sentences(*notices)),) if notices else ()),
        Paragraph("", Look.LEAD, label=advice.headline),
        Paragraph(_argument(advice, reasons)),
        *_diagram(evidence),
        *_variants(advice, names_errors=bool(reasons)),
        *((Paragraph(budget),) if budget else ()),
        *_risks(advice.chosen),
        Callout(msg("Decision requested"), advice.request),
    )
    return Section(Chapter.SUMMARY.heading, blocks)


def summary_blocks(evidence: Evidence) -> tuple[Block, ...]:
    """The summary shares its page with no other chapter."""
    return PageBreak(), summary_section(evidence), PageBreak()


def _argument(advice: ClientAdvice, given_reasons: tuple[Text, ...]) -> Message:
    """Say why this variant, what the client accepts with it, and which small change would meet every target."""
    chosen = advice.chosen
    reasons = [msg("{name}", name=text) for text in given_reasons] or list(advice.reasons())
    lacks_figures = set(reasons).isdisjoint(drawbacks(chosen))
    site_loss = writer_of(chosen.design).site_loss(chosen, with_figures=lacks_figures)
    remedy = advice.suggestion.sentence if advice.suggestion else None
    return sentences(site_loss, *reasons, remedy, *advice.design_caveats)


def _diagram(evidence: Evidence) -> Iterator[Figure]:
    design = evidence.chosen.design
    if not design.nodes:
        return
    product = product_of(design)
    caption = storage_sentence(design, product) if product else msg("Variant {label}", label=design.label)
    yield overview_figure(evidence.chosen, caption, _DIAGRAM_HEIGHT)


def _variants(advice: ClientAdvice, *, names_errors: bool) -> Iterator[Table]:
    """``names_errors`` is set where no sentence of the comparison does."""
    if not advice.chosen.failure_classes:
        return
    figures = VariantFigures(advice)
    variants = figures.variants
    has_yearly_costs = any(other.cost and other.cost.yearly and not other.total.is_estimated for other in variants)
    titles = (
        *((PURCHASE, EACH_YEAR) if has_yearly_costs else ()),
        figures.cost_title,
        figures.site_loss_title,
        msg("Targets"),
    )
    rows = [
        (
            Cell(variant.design.label, strong=True),
            *(_cost_parts(variant) if has_yearly_costs else ()),
            figures.cost(variant),
            site_loss_cell(variant),
            targets_cell(variant),
        )
        for variant in variants
    ]
    rows[0] = tuple(replace(cell, highlighted=len(rows) > 1) for cell in rows[0])
    errors = open_errors_text(variants) if names_errors else None
    note = sentences(*figures.notes, *advice.ranking_caveats, errors)
    label_column = Column(msg("Variant"), least=0 if has_yearly_costs else _LABEL_WIDTH)
    yield Table(msg("Variants"), (label_column, *map(Column, titles)), tuple(rows), note)


def _cost_parts(variant: Assessment) -> tuple[Cell, Cell]:
    """The purchase and the yearly cost, wherever the total is an amount."""
    if variant.cost is None or variant.total.is_estimated:
        return Cell("–"), Cell("–")
    total = variant.total
    return Cell(money_text(total.purchase, total.currency)), Cell(money_text(total.yearly, total.currency))


def _risks(chosen: Assessment) -> Iterator[Paragraph]:
    told = told_risks(chosen)
    if not told.risks:
        return
    yield Paragraph("", Look.LEAD, label=risks_headline(chosen))
    for risk in told.risks:
        cause = msg("{title}.", title=capitalised(risk.cause))
        yield Paragraph(sentences(risk.consequence, risk.advice), label=cause)
    if told.other_data_losses:
        yield Paragraph(told.other_data_losses)
