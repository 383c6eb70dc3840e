"""The one cost that a document gives for a variant.

It is the total if every part has a price. Otherwise it is the indicative budget, if the architect asks for that.
Otherwise, where nine tenths of the amount are priced, it is that part and the estimated rest.
Otherwise the document names no amount and compares in per cent, since the priced part would be taken for the whole.

The budget is a range: typed prices count as they are, and estimates a third lower and higher. 100,000 typed and 310,000
estimated give 300,000 to 520,000.
"""

from enum import Enum, auto
from math import ceil, floor, log10

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.texts import Message
from designer.costs.bill import money_range_text, quoted_text
from designer.costs.difference import ESTIMATE_ERROR


class CostForm(Enum):
    TOTAL = auto()
    BUDGET = auto()
    QUOTED = auto()  # the priced part, with the estimated rest


class CostSum(Struct, frozen=True):
    """A sum of typed prices and of estimates."""

    priced: float
    estimated: float = 0.0

    @property
    def limits(self) -> tuple[float, float]:
        """The ends of its range; they are equal if nothing is estimated."""
        if not self.estimated:
            return self.priced, self.priced
        return budget_range(self.priced + self.estimated, self.estimated)

    def text(self, currency: str | None) -> Message:
        return money_range_text(*self.limits, currency)


class StatedCost(Struct, frozen=True):
    """``omits_bill`` is set if the bill's prices could not be converted for a budget."""

    currency: str
    years: int
    purchase: CostSum
    yearly: CostSum
    total: CostSum
    is_example: bool
    omits_bill: bool = False
    form: CostForm = CostForm.TOTAL

    @property
    def is_budget(self) -> bool:
        return self.form is CostForm.BUDGET

    @property
    def text(self) -> Message:
        if self.form is CostForm.QUOTED:
            return quoted_text(self.total.priced, self.total.estimated, self.currency)
        return self.total.text(self.currency)


def stated_cost(variant: Assessment, *, with_budget: bool) -> StatedCost | None:
    """Return None if the document gives only percentages."""
    bill = variant.cost
    is_complete = bill is not None and bill.is_complete
    if with_budget and not is_complete and variant.total.estimated_amount:
        return _budget(variant)
    has_rest = bill is not None and bool(bill.estimated_rest)
    if bill is None or not (is_complete or has_rest):
        return None
    return StatedCost(
        bill.currency,
        bill.years,
        purchase=CostSum(bill.purchase),
        yearly=CostSum(bill.yearly),
        total=CostSum(bill.total, bill.estimated_rest or 0.0),
        is_example=bill.is_example,
        form=CostForm.TOTAL if bill.is_complete else CostForm.QUOTED,
    )


def stated_budget(variant: Assessment, *, with_budget: bool) -> StatedCost | None:
    """Return the stated cost if it is an indicative budget."""
    cost = stated_cost(variant, with_budget=with_budget)
    return cost if cost is not None and cost.is_budget else None


def budget_range(amount: float, estimated_amount: float) -> tuple[int, int]:
    """Vary the estimated part of a positive amount, and round both ends outwards to two significant digits.

    More digits are kept where two would put the lower end below the priced part.
    """
    error = estimated_amount * ESTIMATE_ERROR
    low = round(amount - error)
    high = round(amount + error)
    priced = round(amount - estimated_amount)
    low_step = _step(low)
    high_step = _step(high)
    while low - low % low_step < priced and low_step > 1:
        low_step //= 10
        high_step = low_step
    return low - low % low_step, ceil(high / high_step) * high_step


def _budget(variant: Assessment) -> StatedCost:
    total = variant.total
    priced_purchase = sum(cost.part.count * (cost.price.once or 0) for cost in total.parts)
    priced_yearly = sum(cost.part.count * (cost.price.yearly or 0) for cost in total.parts)
    return StatedCost(
        total.currency,
        total.years,
        purchase=CostSum(priced_purchase, round(total.purchase - priced_purchase, 2)),
        yearly=CostSum(priced_yearly, round(total.yearly - priced_yearly, 2)),
        total=CostSum(total.typed_amount, total.estimated_amount),
        is_example=total.is_example and total.typed_amount > 0,
        omits_bill=total.lacks_exchange_rate and variant.cost is not None,
        form=CostForm.BUDGET,
    )


def _step(amount: int) -> int:
    """Return the place value of the amount's second digit."""
    return int(10 ** (floor(log10(max(amount, 10))) - 1))
