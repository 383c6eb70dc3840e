"""The review's results and causes, as the summary, the chapter Current state and the slides quote them."""

from collections.abc import Sequence
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.requirement_table.failure_rows import site_loss_row
from designer.assessment.requirement_table.row import RequirementRow, RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.review.cause import Purchase, ReviewCause, UnsizedCost
from designer.assessment.review.causes import review_causes
from designer.base.texts import Message, capitalised, msg, msg_n, sentences, with_full_stop
from designer.costs.bill import money_text, rough_total_text
from designer.costs.total import total_of
from designer.editing.today.record import as_change_of
from designer.report.column_table import TableBuilder
from designer.report.content import Cell, Table, Tone
from designer.report.evidence import Evidence

WEAK_POINTS = msg("Weak points, the worst first")
_NO_PURCHASE, _NOT_ESTIMATED = msg("no purchase"), msg("not estimated")
_MOST_IN_SUMMARY, _MOST_ON_SLIDE, _MOST_NAMED = 8, 6, 6
_COST_WIDTH = 84.0
_ROOM_IN_SUMMARY = 1700
"""The characters, in English, that the summary's page has for its table of causes."""
_LEAST_ROW_LENGTH = 170
"""A short row takes as much room as one with so many characters."""


def results_table(today: Assessment) -> Table:
    """Return what happens today if a server fails, and if each site is lost."""
    table = TableBuilder(_failure_results(today))
    table.add(msg("Event"), lambda result: Cell(result[0], strong=True), share=1)
    table.add(msg("What happens today"), lambda result: Cell(result[1].whole_result, capital=True), share=3.6)
    return table.build(name="results")


def _failure_results(today: Assessment) -> list[tuple[Message, RequirementRow]]:
    table = judged_table(today)
    server, site = table.overall(RowId.SERVER), table.overall(RowId.SITE)
    results = [] if server is None else [(server.subject, server)]
    if site is None:
        return results
    # A grown cluster often survives the loss of only one of its sites. A result that is in doubt holds for both.
    site_losses = today.singles.of(FailureKind.SITE) if site.figures and not site.figures.is_limited else ()
    if len(site_losses) < 2:
        return [*results, (site.subject, site)]
    for loss in site_losses:
        event = capitalised(msg("{site} is lost", site=loss.title))
        results.append((event, site_loss_row(today.design, loss)))
    return results


def leading_causes(today: Assessment) -> tuple[ReviewCause, ...]:
    """Return the first causes, about as many as the summary's page has room for. The PDF can drop more."""
    causes, length = review_causes(today)[:_MOST_IN_SUMMARY], 0
    for count, cause in enumerate(causes):
        texts = (cause.title, cause.effect or cause.explanation, cause.remedy)
        length += max(_LEAST_ROW_LENGTH, sum(len(str(text)) for text in texts))
        if count and length > _ROOM_IN_SUMMARY:
            return causes[:count]
    return causes


def summary_causes_table(evidence: Evidence) -> Table:
    today = evidence.chosen.assessment
    causes = leading_causes(today)
    table = TableBuilder(causes)
    table.add(msg("Cause, and what follows"), _cause_with_effect, share=6.4)
    table.add(msg("Remedy"), lambda cause: cause.remedy, share=3.8)
    table.add(msg("Cost"), lambda cause: cost_text(cause, evidence), share=0.1, least=_COST_WIDTH)
    notes = tuple(_further_text(review_causes(today)[count + 1 :]) or "" for count in range(len(causes)))
    return replace(table.build(note=notes[-1], name="open-points"), has_marks=True, notes_when_cut=notes)


def _cause_with_effect(cause: ReviewCause) -> Cell:
    return replace(title_cell(cause), note=cause.effect or cause.explanation)


def title_cell(cause: ReviewCause) -> Cell:
    return Cell(cause.title, Tone.BAD if cause.is_serious else Tone.CAUTION, strong=True)


def cause_items(evidence: Evidence) -> tuple[Message, ...]:
    """Return the items of a slide's list: each cause with its remedy and its cost."""
    causes = review_causes(evidence.chosen.assessment)
    items = []
    for cause in causes[:_MOST_ON_SLIDE]:
        cost = msg("Cost: {cost}.", cost=cost_text(cause, evidence))
        items.append(sentences(with_full_stop(cause.title), cause.remedy, cost))
    further = _further_text(causes[_MOST_ON_SLIDE:])
    return (*items, further) if further else tuple(items)


def _further_text(causes: Sequence[ReviewCause]) -> Message | None:
    if not causes:
        return None
    if len(causes) > _MOST_NAMED:
        return msg_n(
            "The chapter Current state has {n} more weak point.",
            "The chapter Current state has {n} more weak points.",
            len(causes),
        )
    return msg_n(
        "The chapter Current state has {n} more weak point: {titles}.",
        "The chapter Current state has {n} more weak points: {titles}.",
        len(causes),
        titles=tuple(msg("“{title}”", title=cause.title) for cause in causes),
    )


def cost_text(cause: ReviewCause, evidence: Evidence) -> Message:
    """Give the price of the remedy. An estimate is shown only if the architect has asked for an indicative budget."""
    purchase = cause.cost
    if not isinstance(purchase, Purchase):
        return _NO_PURCHASE if purchase is UnsizedCost.NO_PURCHASE else _NOT_ESTIMATED
    total = total_of(as_change_of(purchase.after, purchase.before), evidence.chosen.assessment.prices)
    if not total.amount or (total.is_estimated and not evidence.project.document.indicative_budget):
        return _NOT_ESTIMATED
    amount = money_text(total.amount, total.currency)
    if total.estimated_amount:
        amount = rough_total_text(total.typed_amount, total.estimated_amount, total.currency)
    if total.yearly:
        amount = msg_n("{amount} over {n} year", "{amount} over {n} years", total.years, amount=amount)
    return msg("{amount}, unless there is room", amount=amount) if purchase.may_be_needless else amount
