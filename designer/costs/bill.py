"""The bill of a design, as the client sees it: the typed and listed cells of its parts, without any estimate.

A bill is complete when nothing needs an estimate, and its sum is then the total. Otherwise it names what it leaves out.
Where nine tenths of the amount are priced, it also says about how much the rest is.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import floor, log10

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n, sentences, with_aside, with_commas
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.parts import BACKUP_LINE, FABRIC, MEDIATOR, OWN_DISKS, REPOSITORY, WITNESS_LINK, parts_of
from designer.costs.pricing import PartCost, Pricing, billed_parts, cost_terms, part_costs
from designer.costs.specifications import product_word
from designer.costs.total import lacks_exchange_rate
from designer.model.design import Design
from designer.model.prices import NO_PRICES, Price, PriceColumn, PriceList
from designer.model.project_data.baseline import PrintedBudget, PrintedCost
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.part_kinds import named_cost_place
from designer.resilience.evaluation.name_lists import abbreviated_list

PURCHASE, EACH_YEAR = msg("Purchase"), msg("Each year")
_LEAST_QUOTED_SHARE = 0.9
"""A smaller priced part would be taken for the whole cost."""
GROUP_NAMES = {
    PartGroup.SERVERS: msg("servers"),
    PartGroup.ARRAYS: msg("arrays"),
    PartGroup.SWITCHES: msg("switches"),
    PartGroup.LINKS: msg("links"),
    PartGroup.LICENCES: msg("licences"),
    PartGroup.BACKUP: msg_in("cost category", "backup"),
    PartGroup.BOXES: msg("other equipment"),
    PartGroup.OTHER: msg("other costs"),
}
_OTHER_NAMES = {
    FABRIC: msg("storage fabrics"),
    MEDIATOR: msg("mediator"),
    OWN_DISKS: msg("local disks"),
    "witness": msg("witness"),
    WITNESS_LINK: msg("links to the witness"),
    REPOSITORY: msg("backup repositories"),
    BACKUP_LINE: msg("the line to the off-site copy"),
}


class CostLine(Struct, frozen=True):
    """One cost item. ``yearly`` is its annual part; ``amount`` already includes all years."""

    what: Message
    amount: float
    yearly: float = 0.0


class CostFigure(Struct, frozen=True):
    """The total over the cost period, in the entered currency.

    ``unpriced`` lists the elements and licensed products that lack a price, and the kinds of other such parts.
    ``omitted`` names them briefly, for a reader. ``excluded`` likewise names the costs whose row gives no price.
    ``estimated`` is the estimate for all that lacks a price; None if it cannot be converted to the currency.
    """

    currency: str
    years: int
    lines: tuple[CostLine, ...]
    unpriced: tuple[str, ...]
    parts: tuple[PartCost, ...] = ()
    is_example: bool = False
    omitted: tuple[Message | str, ...] = ()
    excluded: tuple[Message | str, ...] = ()
    estimated: float | None = None

    @property
    def total(self) -> float:
        return sum(line.amount for line in self.lines)

    @property
    def purchase(self) -> float:
        return sum(item.purchase for item in self.parts)

    @property
    def yearly(self) -> float:
        return sum(line.yearly for line in self.lines)

    @property
    def is_complete(self) -> bool:
        return not self.unpriced

    @property
    def boxes(self) -> tuple[PartCost, ...]:
        return tuple(item for item in self.parts if item.part.group is PartGroup.BOXES)

    @property
    def named(self) -> tuple[PartCost, ...]:
        return tuple(item for item in self.parts if named_cost_place(item.part.kind))

    @property
    def is_of_cluster(self) -> bool:
        """Whether anything but boxes and named costs has a price."""
        return len(self.parts) > len(self.boxes) + len(self.named)

    @property
    def estimated_rest(self) -> float | None:
        """The estimate for what lacks a price, to two digits, if that is at most a tenth of the whole."""
        if not self.estimated or not self.is_of_cluster:
            return None
        if self.total < _LEAST_QUOTED_SHARE * (self.total + self.estimated):
            return None
        return round(self.estimated, _rounding_digits(self.estimated)) or 1

    @property
    def text(self) -> Message:
        """The total with its currency and any small rest, marked if more prices are missing or they are examples."""
        if self.estimated_rest is None:
            return self.marked(self.total)
        quoted = quoted_text(self.total, self.estimated_rest, self.currency)
        return marked_as_example(quoted) if self.is_example else quoted

    def marked(self, amount: float) -> Message:
        total = money_text(amount, self.currency)
        if self.is_example:
            total = marked_as_example(total)
        return total if self.is_complete else msg("{total} (prices missing)", total=total)


def quoted_text(quoted: float, estimated_rest: float, currency: str) -> Message:
    """Word the cost of a nearly complete bill: ``about 412,000 EUR, of which 398,964 EUR is from quotations``."""
    total = rough_total_text(quoted, estimated_rest, currency)
    return msg("{total}, of which {quoted} is from quotations", total=total, quoted=money_text(quoted, currency))


def rough_total_text(quoted: float, estimated_rest: float, currency: str) -> Message:
    """Word the sum of both, as exactly as the estimate is known: ``about 412,000 EUR``."""
    total = round(quoted + estimated_rest, _rounding_digits(estimated_rest))
    return msg_in("amount of money", "about {amount}", amount=money_text(total, currency))


def _rounding_digits(estimate: float) -> int:
    """Return the argument with which ``round`` keeps two significant digits of the estimate, and no cents."""
    return 1 - floor(log10(max(estimate, 10)))


def marked_as_example(total: Message) -> Message:
    return msg("{total} (example prices)", total=total)


def costs(design: Design, prices: PriceList = NO_PRICES) -> CostFigure | None:
    """Return the bill, once a part of the cluster has a price."""
    figure = billed_costs(design, prices)
    return figure if figure and figure.is_of_cluster else None


def billed_costs(design: Design, prices: PriceList) -> CostFigure | None:
    """Return the design's costs, or None if no price is entered."""
    currency, years = cost_terms(design, prices)
    listed = part_costs(design, prices)
    priced = [replace(cost, estimate=None) for cost in listed if cost.price.is_entered]
    if not priced:
        return None
    estimated = [cost for cost in listed if cost.estimate is not None]
    missing = [cost.part for cost in estimated if not cost.price.is_entered]
    half_priced = [cost for cost in estimated if cost.price.is_entered]
    excluded = _costs_without_row_price(design, prices)
    priced_groups = {part_name(item.part) for item in priced}
    estimated_amount = sum(cost.estimated_amount for cost in estimated)
    return CostFigure(
        currency,
        years,
        lines=tuple(_lines(priced)),
        unpriced=tuple(subject for cost in estimated for subject in cost.part.subjects or (cost.part.kind,)),
        parts=tuple(priced),
        is_example=prices.is_example,
        omitted=(*_omitted(design, missing, priced_groups), *_empty_cells(half_priced)),
        excluded=tuple(_omitted(design, excluded, priced_groups)),
        estimated=None if lacks_exchange_rate(design, prices) else estimated_amount,
    )


def unpriced_parts(design: Design, prices: PriceList) -> list[BomItem]:
    """Return the parts to order that have no price."""
    pricing = Pricing(design, prices)
    return [part for part in parts_of(design) if not pricing.cost_of(part).price.is_entered]


def money_text(amount: float, currency: str | None) -> Message:
    """An amount with cents shows them, so that printed amounts add up.

    A project that names no currency counts in euros. None gives the number alone.
    """
    number = Decimal(amount, 2 if round(amount, 2) % 1 else 0)
    if currency is None:
        return as_message(number)
    return msg("{total}\u00a0{currency}", total=number, currency=currency or RATES_CURRENCY)


def money_range_text(low: float, high: float, currency: str | None) -> Message:
    """``300,000 to 520,000 EUR``, or one amount if the ends are equal."""
    if low == high:
        return money_text(high, currency)
    return msg("{low} to {high}", low=money_text(low, None), high=money_text(high, currency))


def issued_cost_text(cost: PrintedCost | None, budget: PrintedBudget | None) -> Message | None:
    """Quote a version's budget or total. The sum of an incomplete bill is given only with its estimated rest."""
    if budget is not None:
        period = msg_n("over {n} year", "over {n} years", budget.years)
        amount = sentences(money_range_text(budget.low, budget.high, budget.currency), period)
        return with_aside(amount, msg("indicative"))
    if cost is None:
        return None
    period = msg_n("over {n} year", "over {n} years", cost.years)
    if cost.estimated_rest is not None:
        return with_commas(quoted_text(cost.total, cost.estimated_rest, cost.currency), period)
    return sentences(money_text(cost.total, cost.currency), period) if cost.is_complete else None


def price_text(price: Price, currency: str) -> Message:
    """``21,000 EUR + 900 EUR a year``, without a part that is zero."""
    once, yearly = money_text(price.once or 0, currency), money_text(price.yearly or 0, currency)
    if not price.yearly:
        return once
    if not price.once:
        return msg("{amount} a year", amount=yearly)
    return msg("{once} + {yearly} a year", once=once, yearly=yearly)


def cost_reason(design: Design, figure: CostFigure | None) -> Message:
    """Describe the cost breakdown and the parts that it omits."""
    if figure is None:
        names = tuple(box.name for box in design.shown_boxes if box.price.is_entered)
        return msg("Nothing is priced except {names}.", names=names) if names else msg("The design is not priced.")
    lines = tuple(msg("{what} {amount}", what=item.what, amount=money_text(item.amount, None)) for item in figure.lines)
    breakdown = msg_n("Costs over {n} year: {lines}.", "Costs over {n} years: {lines}.", figure.years, lines=lines)
    return sentences(breakdown, split_text(figure), missing_prices(design, figure))


def split_text(figure: CostFigure) -> Message | None:
    """State the purchase and the yearly cost; None if the total is all purchase."""
    once, yearly = (money_text(amount, figure.currency) for amount in (figure.purchase, figure.yearly))
    return msg("Purchase {once}, each year {yearly}.", once=once, yearly=yearly) if figure.yearly else None


def missing_prices(design: Design, figure: CostFigure) -> Message | None:
    """Name the parts that the sum of the prices omits; None if it counts them all."""
    if figure.is_complete:
        return excluded_text(figure)
    names = (*(figure.omitted or _names(design, figure.unpriced)), *figure.excluded)
    return msg("There is no price yet for {elements}.", elements=tuple(dict.fromkeys(names)))


def excluded_text(figure: CostFigure | None) -> Message | None:
    """Name the costs that no total counts, if there are any."""
    if figure is None or not figure.excluded:
        return None
    return msg("Not priced, and not in the total: {parts}.", parts=figure.excluded)


def part_name(part: BomItem) -> Message:
    """Name the parts of this sort, such as "servers" or "local disks"."""
    return _OTHER_NAMES.get(product_word(part.kind), GROUP_NAMES[part.group])


def _costs_without_row_price(design: Design, prices: PriceList) -> list[BomItem]:
    if not prices.named_costs and not design.cluster.costs.named_costs:
        return []
    pricing = Pricing(design, prices)
    from_list = [part for part in billed_parts(design, prices) if part.list_row and not part.is_replaced]
    return [part for part in from_list if pricing.cost_of(part).lacks_row_price]


def _omitted(design: Design, unpriced: Sequence[BomItem], priced_groups: set[Message]) -> Iterator[Message | str]:
    """Name a whole group if nothing in it has a price, and otherwise its first few parts without one."""
    named_costs = [part for part in unpriced if named_cost_place(part.kind)]
    of_cluster = [part for part in unpriced if part not in named_costs]
    for name, parts in group_by(of_cluster, part_name).items():
        if name in priced_groups and name not in _OTHER_NAMES.values():
            yield from abbreviated_list(_names(design, [subject for part in parts for subject in part.subjects]))
        else:
            yield name
    yield from (part.title for part in named_costs)


def _empty_cells(half_priced: Sequence[PartCost]) -> list[Message]:
    """Name what is missing of the parts that have only one of their two cells typed."""
    names = []
    for cost in half_priced:
        parts = part_name(cost.part)
        if cost.is_estimated(PriceColumn.YEARLY):
            names.append(msg("{parts} (yearly cost)", parts=parts))
        else:
            names.append(msg("{parts} (purchase)", parts=parts))
    return list(dict.fromkeys(names))


def _names(design: Design, subjects: Sequence[str]) -> tuple[str, ...]:
    return tuple(design.name_of(subject) if subject in design.by_id else subject for subject in subjects)


def _lines(priced: Sequence[PartCost]) -> Iterator[CostLine]:
    for group, group_name in GROUP_NAMES.items():
        if members := [item for item in priced if item.part.group is group]:
            has_local_disks = any(product_word(item.part.kind) == OWN_DISKS for item in members)
            name = msg_in("cost category", "storage") if has_local_disks else group_name
            yield CostLine(name, sum(item.amount for item in members), sum(item.yearly for item in members))
