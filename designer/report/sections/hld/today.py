"""What the documents say of a cluster that exists: its state."""

from collections.abc import Iterator, Sequence
from copy import replace

from designer.assessment.review.cause import Purchase, ReviewCause
from designer.assessment.review.causes import review_causes
from designer.base.texts import Message, msg, sentences
from designer.report.column_table import TableBuilder
from designer.report.content import Block, Cell, Paragraph
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.story.advice import site_losses_text
from designer.report.sections.story.headlines import as_sentence, failure_headline
from designer.report.sections.story.review import cost_text, title_cell
from designer.report.sections.variants import overview_figure

_DIAGRAM_HEIGHT = 190.0


def state_blocks(evidence: Evidence, today: AnalysedDesign) -> Iterator[Block]:
    """Yield what a failure does today, the diagram, and all causes, in the order of the review's summary.

    Only a review has the remedies, since any other document has a plan of its own. A review has the diagram on its
    cover and in a later chapter.
    """
    if headline := site_losses_text(today.assessment) or as_sentence(failure_headline(today.assessment)):
        yield Paragraph(headline, name="today")
    if not evidence.is_review and today.design.nodes:
        yield replace(overview_figure(today, msg("The cluster today"), _DIAGRAM_HEIGHT), name="today-diagram")

    causes = review_causes(today.assessment)
    if not causes:
        return
    table = TableBuilder(causes)
    table.add(msg("Cause"), title_cell, share=2.6)
    table.add(msg("What we found, and what follows"), lambda cause: cause.explanation, share=6)
    if evidence.is_review:
        table.add(msg("Remedy and cost"), lambda cause: Cell(cause.remedy, note=cost_text(cause, evidence)), share=3.6)
    note = _note(causes, with_costs=evidence.is_review)
    yield replace(table.build(msg("What needs attention today"), note, name="today-rows"), has_marks=True)


def _note(causes: Sequence[ReviewCause], *, with_costs: bool) -> Message | str:
    notes = []
    if causes[0].is_present_fault and not causes[-1].is_present_fault:
        notes.append(msg("Present faults come first. The other rows describe the cluster as it is after their repair."))
    if with_costs and any(isinstance(cause.cost, Purchase) for cause in causes):
        notes.append(
            msg(
                "Each cost is an estimate for that remedy alone, without labour, and is not a quotation. Several "
                "remedies together may cost less than the sum of their estimates."
            )
        )
    return sentences(*notes) if notes else ""
