"""A variant's stated cost as a sentence."""

from designer.base.texts import Message, msg, sentences
from designer.costs.materials import local_cables
from designer.report.evidence import Evidence
from designer.report.sections.budget import cost_sentence
from designer.report.stated_cost import CostForm, CostSum, StatedCost, stated_cost

AWAITS_QUOTATIONS = msg("The price awaits the suppliers' quotations.")


def price_sentence(evidence: Evidence) -> Message:
    cost = printed_price(evidence)
    if evidence.chosen.design.changes_today and not evidence.chosen.assessment.total.parts:
        has_cables = bool(local_cables(evidence.chosen.design))
        return msg("Only cables have to be bought.") if has_cables else msg("Nothing has to be bought.")
    if chosen_cost(evidence) is None and evidence.chosen.assessment.total.typed_amount:
        return msg("Some parts are priced; the total awaits the remaining quotations.")
    if cost is None:
        return AWAITS_QUOTATIONS
    if cost.is_budget or not cost.yearly.priced:
        return cost_sentence(cost)
    purchase = cost.purchase.text(cost.currency)
    yearly = cost.yearly.text(cost.currency)
    if cost.form is CostForm.QUOTED:
        parts = msg("The quoted part is {purchase} to buy, and {yearly} a year.", purchase=purchase, yearly=yearly)
    else:
        parts = msg("That is {purchase} to buy, and {yearly} a year.", purchase=purchase, yearly=yearly)
    return sentences(cost_sentence(cost), parts)


def printed_price(evidence: Evidence) -> StatedCost | None:
    """Return the documented variant's cost, if it is an amount to show to the client."""
    cost = chosen_cost(evidence)
    return None if cost is None or cost.total == CostSum(0) else cost


def chosen_cost(evidence: Evidence) -> StatedCost | None:
    """Return the stated cost of the variant that the document describes."""
    return stated_cost(evidence.chosen.assessment, with_budget=evidence.project.document.indicative_budget)
