"""Ask for the price that decides between arrays and Storage Spaces Direct.

Say a variant with a pool costs 400,000, and one with two arrays 430,000 at our estimate of 42,000 an array. With five
years of support, each 1,000 off an array saves 3,000. So the arrays win at about 32,000 each, and the architect
usually knows whether that can be had.
"""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.comparison.questions.deciding_price import DecidingPrice, deciding_price
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.ranking.order import standing
from designer.costs.difference import ESTIMATE_ERROR
from designer.costs.estimates import EstimateKind
from designer.costs.pricing import PartCost, Pricing
from designer.costs.specifications import ServerSpec, specification_of


def storage_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    """Ask for the price of the arrays, or of the servers with drives, if it could change the first place.

    The first variant is compared with the best one of equal standing that has the other kind of storage.
    """
    first, *rivals = order
    equals = [rival for rival in rivals if standing(rival) == standing(first)]
    rival = next((rival for rival in equals if _have_other_storage(first, rival)), None)
    if rival is None or first.total.currency != rival.total.currency:
        return None

    # The arrays come first, because their prices vary most.
    with_arrays, with_pool = (first, rival) if first.design.arrays else (rival, first)
    array_costs = [cost for cost in with_arrays.total.parts if cost.kind is EstimateKind.ARRAYS]
    unknown = _without_known_price(with_arrays, array_costs)
    unknown = unknown or _without_known_price(with_pool, _pool_servers(with_pool))
    if not unknown:
        return None
    largest = max(unknown, key=lambda cost: cost.amount)
    deciding = deciding_price(order, largest)
    if deciding is None:
        return None
    return _question(largest, deciding)


def _have_other_storage(first: Assessment, rival: Assessment) -> bool:
    """Whether one has only pools, and the other arrays."""
    if bool(first.design.arrays) == bool(rival.design.arrays):
        return False
    without_arrays = rival if first.design.arrays else first
    return bool(without_arrays.design.pool_by_node)


def _pool_servers(variant: Assessment) -> list[PartCost]:
    servers = []
    for cost in variant.total.parts:
        spec = specification_of(cost.part.kind)
        if isinstance(spec, ServerSpec) and spec.drives is not None:
            servers.append(cost)
    return servers


def _without_known_price(variant: Assessment, costs: Sequence[PartCost]) -> list[PartCost]:
    """Return those of the ``costs`` whose purchase price is only a guess.

    A price for another size of the part counts as known. That of a related part, such as a server without drives, does
    not.
    """
    known_prices = Pricing(variant.design, variant.prices).known_prices
    unknown = []
    for cost in costs:
        estimate = cost.estimate
        if cost.listing.price.once is not None:
            continue  # it is estimated only for the exchange rate's sake
        if estimate is not None and estimate.once and not known_prices.has_own_purchase(cost.part.kind, estimate.kind):
            unknown.append(cost)
    return unknown


def _question(cost: PartCost, deciding: DecidingPrice) -> OpenQuestion:
    if cost.kind is EstimateKind.ARRAYS:
        title = msg("What do arrays cost?")
        unit_price = msg("{price} per array", price=deciding.price_text)
    else:
        title = msg("What do servers with drives cost?")
        unit_price = msg("{price} per server", price=deciding.price_text)
    return OpenQuestion(
        QuestionTopic.STORAGE,
        title,
        text=deciding.text(unit_price),
        amount=cost.estimated_amount * ESTIMATE_ERROR,
        part_kind=cost.part.kind,
    )
