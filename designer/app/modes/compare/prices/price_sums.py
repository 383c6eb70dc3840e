"""The sums below the price table, in which whatever rests on an estimate is marked."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.costs.bill import money_text
from designer.costs.total import total_of
from designer.model.design import Design
from designer.model.prices import PriceColumn, PriceList


@record
class PriceSums:
    """One variant's column. ``remark`` says how much of the total is estimated, and is None if nothing is."""

    purchase: Message
    yearly: Message
    total: Message
    remark: Message | None


def estimated_text(amount: float, currency: str | None) -> Message:
    return msg("≈\u00a0{amount}", amount=money_text(round(amount), currency))


def price_sums(design: Design, prices: PriceList) -> PriceSums:
    total = total_of(design, prices)
    if total.lacks_exchange_rate:
        remark = msg("without your prices")
    else:
        remark = msg("partly estimated") if total.typed_amount else msg("estimated")

    def sum_text(amount: float, *columns: PriceColumn) -> Message:
        is_estimated = any(cost.is_estimated(column) for cost in total.parts for column in columns)
        return estimated_text(amount, total.currency) if is_estimated else money_text(amount, total.currency)

    return PriceSums(
        sum_text(total.purchase, PriceColumn.ONCE),
        sum_text(total.yearly, PriceColumn.YEARLY),
        sum_text(total.amount, *PriceColumn),
        remark if total.is_estimated else None,
    )
