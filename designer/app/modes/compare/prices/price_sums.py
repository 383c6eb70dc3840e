"""The sums below the price table, in which whatever rests on an estimate is marked."""

from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.costs.bill import money_text, unit_price
from designer.costs.price_rows import estimates_currency
from designer.costs.total import total_of
from designer.model.design import Design
from designer.model.prices import PriceList


@record
class PriceSums:
    """One variant's column. ``remark`` says how much of the total is estimated, and is None if nothing is."""

    purchase: Message
    yearly: Message
    total: Message
    remark: Message | None


def estimated_text(amount: float, currency: str = "") -> Message:
    return msg("≈\u00a0{amount}", amount=money_text(round(amount), currency))


def price_sums(design: Design, prices: PriceList) -> PriceSums:
    total = total_of(design, prices)
    of_estimates = estimates_currency(design, prices)
    typed_once = typed_yearly = estimated_once = estimated_yearly = 0.0
    for cost in total.parts:
        if cost.estimate is None:
            price = unit_price(cost.part, prices)
            typed_once += cost.part.count * (price.once or 0.0)
            typed_yearly += cost.part.count * (price.yearly or 0.0)
        else:
            estimated_once += cost.part.count * cost.estimate.once
            estimated_yearly += cost.part.count * cost.estimate.yearly

    def sum_text(typed: float, estimated: float) -> Message:
        if not estimated:
            return money_text(typed, total.currency)
        if of_estimates == total.currency or not typed:
            return estimated_text(typed + estimated, of_estimates)
        # Amounts in two currencies cannot be added.
        estimate = msg("+\u00a0{amount}", amount=estimated_text(estimated, of_estimates))
        return sentences(money_text(typed, total.currency), estimate)

    remark = msg("partly estimated") if total.typed_amount else msg("estimated")
    return PriceSums(
        sum_text(typed_once, estimated_once),
        sum_text(typed_yearly, estimated_yearly),
        sum_text(total.typed_amount, total.amount - total.typed_amount),
        remark if total.is_estimated else None,
    )
