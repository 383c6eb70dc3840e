"""The stated cost as a sentence, and the indicative budget in the parts that follow the bill."""

from copy import replace

from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.bill import EACH_YEAR, PURCHASE, marked_as_example
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Table, highlighted
from designer.report.stated_cost import CostForm, CostSum, StatedCost

_PRECISION = msg(
    "Actual prices may be a third lower or higher than estimated. The amounts are rounded, so they may not add up "
    "exactly."
)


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


def budget_blocks(budget: StatedCost) -> tuple[Block, ...]:
    """Divide the budget into the purchase and the yearly cost. A table leads to it from the bill's priced items.

    Without such items the table has one row, and so gives way to a sentence unless the architect has reworded it.
    """
    table = _budget_table(budget)
    if budget.total.priced:
        return (table,)
    sentence = Paragraph(sentences(_parts_text(budget), _PRECISION), name="budget-parts")
    return sentence, replace(table, is_optional=True)


def _budget_table(budget: StatedCost) -> Table:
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
    return Table(msg("Indicative budget"), columns, tuple(rows), _PRECISION, whole=True, name="budget")


def _parts_text(budget: StatedCost) -> Message:
    purchase, yearly = budget.purchase.text(budget.currency), budget.yearly.text(budget.currency)
    if not budget.yearly.estimated:
        return msg("The purchase is estimated at {purchase}.", purchase=purchase)
    if not budget.purchase.estimated:
        return msg("Running costs are estimated at {yearly} a year.", yearly=yearly)
    return msg(
        "The purchase is estimated at {purchase}, and running costs at {yearly} a year.",
        purchase=purchase,
        yearly=yearly,
    )


def _sum_cell(amount: CostSum, currency: str) -> Message | str:
    return amount.text(currency) if amount.priced or amount.estimated else "–"


def period_text(cost: StatedCost) -> Message:
    period = msg_n("over {n} year", "over {n} years", cost.years)
    return marked_as_example(period) if cost.is_example else period
