"""What the client is told about the price, in the summary and on the last slide.

An estimate is never given as an amount, and the typed part of a total would be taken for the whole. So a design with
estimates has no price, unless the architect asks for the indicative budget. That is a range: typed prices count as
they are, and estimates a third lower and higher. 100,000 typed and 310,000 estimated give 300,000 to 520,000.
"""

from math import ceil, floor, log10

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.bill import marked_as_example, money_text
from designer.costs.difference import ESTIMATE_ERROR
from designer.report.evidence import Evidence


def price_sentence(evidence: Evidence) -> Message:
    price = _billed_price(evidence.chosen.assessment) or indicative_budget(evidence)
    return price or msg("The price awaits the suppliers' quotations.")


def indicative_budget(evidence: Evidence) -> Message | None:
    """Return None unless the architect has asked for it, and where a complete bill gives the price."""
    chosen = evidence.chosen.assessment
    if not evidence.project.document.indicative_budget or _billed_price(chosen):
        return None
    total = chosen.total
    if not total.estimated_amount:
        return None
    low, high = budget_range(total.amount, total.estimated_amount)
    budget = msg(
        "The indicative budget is {low} to {high} {period}; this is an estimate, not a quotation.",
        low=money_text(low, None),
        high=money_text(high, total.currency),
        period=_period(total.years, is_example=total.is_example and total.typed_amount > 0),
    )
    if total.lacks_exchange_rate and chosen.cost is not None:
        return sentences(budget, msg("It does not use the bill's prices, which are in another currency."))
    return budget


def budget_range(amount: float, estimated_amount: float) -> tuple[int, int]:
    """Vary the estimated part of a positive amount, and round both ends outwards to two significant digits."""
    error = estimated_amount * ESTIMATE_ERROR
    low = round(amount - error)
    high = round(amount + error)
    return floor(low / _step(low)) * _step(low), ceil(high / _step(high)) * _step(high)


def _step(amount: int) -> int:
    """Return the place value of the amount's second digit."""
    return int(10 ** (floor(log10(max(amount, 10))) - 1))


def _billed_price(chosen: Assessment) -> Message | None:
    bill = chosen.cost
    if bill is None or not bill.is_complete or not bill.total:
        return None
    period = _period(bill.years, is_example=bill.is_example)
    total = msg("The design costs {amount} {period}.", amount=money_text(bill.total, bill.currency), period=period)
    purchase, yearly = money_text(bill.purchase, bill.currency), money_text(bill.yearly, bill.currency)
    parts = msg("That is {purchase} to buy, and {yearly} a year.", purchase=purchase, yearly=yearly)
    return sentences(total, parts if bill.yearly else None)


def _period(years: int, *, is_example: bool) -> Message:
    period = msg_n("over {n} year", "over {n} years", years)
    return marked_as_example(period) if is_example else period
