"""The stated cost as a sentence, and the indicative budget as the table that follows the bill."""

from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.bill import EACH_YEAR, PURCHASE, marked_as_example
from designer.report.content import Align, Cell, Column, Row, Table, highlighted
from designer.report.stated_cost import CostForm, CostSum, StatedCost


def cost_sentence(cost: StatedCost) -> Message:
    if cost.is_budget:
        return budget_sentence(cost)
    if cost.form is CostForm.QUOTED:
        return msg("The cost {period} is {amount}.", period=period_text(cost), amount=cost.text)
    return msg("The design costs {amount} {period}.", amount=cost.text, period=period_text(cost))


def budget_sentence(budget: StatedCost) -> Message:
    sentence = msg(
        "The indicative budget is {amount} {period}; this is an estimate, not a quotation.",
        amount=budget.text,
        period=period_text(budget),
    )
    if budget.omits_bill:
        return sentences(sentence, msg("It does not use the bill's prices, which are in another currency."))
    return sentence


def budget_table(budget: StatedCost) -> Table:
    """Lead from the bill's priced items to the budget."""
    currency = budget.currency
    sums = (budget.purchase, budget.yearly, budget.total)
    rows: list[Row] = []
    if budget.total.priced:
        rows.append((msg("Priced items"), *(_sum_cell(CostSum(part.priced), currency) for part in sums)))
        rows.append((msg("Estimate for the rest"), *(_sum_cell(CostSum(0, part.estimated), currency) for part in sums)))
    ranges = [Cell(part.text(currency), strong=True) for part in sums]
    rows.append(highlighted(Cell(msg("Indicative budget"), strong=True), *ranges))

    titles = (PURCHASE, EACH_YEAR, msg_n("Over {n} year", "Over {n} years", budget.years))
    columns = (Column(msg("Item")), *(Column(title, Align.RIGHT) for title in titles))
    note = msg("Estimated prices may be a third lower or higher. The ranges are rounded, so sums are approximate.")
    return Table(msg("Indicative budget"), columns, tuple(rows), note, whole=True, name="budget")


def _sum_cell(amount: CostSum, currency: str) -> Message | str:
    return amount.text(currency) if amount.priced or amount.estimated else "–"


def period_text(cost: StatedCost) -> Message:
    period = msg_n("over {n} year", "over {n} years", cost.years)
    return marked_as_example(period) if cost.is_example else period
