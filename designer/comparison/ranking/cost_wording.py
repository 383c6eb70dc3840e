"""A difference in cost in words, with the category that makes up the largest part of it."""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.comparison.ranking.order import difference_of
from designer.costs.categories import CATEGORY_NAMES, CostCategory, cost_by_category


def explained_difference(variant: Assessment, reference: Assessment) -> Message:
    """Word the difference in cost and its main cause: ``about 7 % more by our estimate, mainly for storage``.

    "Mainly" means more than half of the difference.
    """
    difference = difference_of(variant, reference)
    if not difference.amount:
        return difference.text
    own = cost_by_category(variant.total, variant.prices)
    other = cost_by_category(reference.total, reference.prices)
    # A category that works against the difference has a negative share.
    shares = {
        category: (own[category].amount - other[category].amount) / difference.amount for category in CostCategory
    }
    largest = max(shares, key=lambda category: shares[category])
    name = CATEGORY_NAMES[largest]
    if shares[largest] > 1 / 2:
        return msg("{difference}, mainly for {category}", difference=difference.text, category=name)
    return msg("{difference}, above all for {category}", difference=difference.text, category=name)
