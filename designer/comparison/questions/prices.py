"""Ask for the quotation that would settle a tie."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.ranking.order import difference_of, is_close_call
from designer.costs.difference import ESTIMATE_ERROR, CostDifference
from designer.costs.estimates import KIND_NAMES, EstimateKind
from designer.costs.pricing import PartCost


def prices_question(order: Sequence[Assessment], *, is_storage_asked: bool) -> OpenQuestion | None:
    """Ask about the most influential estimate in the tie with the best rival."""
    first, *rivals = order
    for rival in rivals:
        if not is_close_call(first, rival):
            continue
        has_other_storage = bool(first.design.arrays) != bool(rival.design.arrays)
        if is_storage_asked and has_other_storage:  # that quotation settles this tie
            continue
        difference = difference_of(rival, first)
        for kind in difference.deciding_kinds or difference.estimated_kinds:
            unpriced = _unpriced_parts(difference, kind)
            if _uncertain_amount(unpriced) > abs(difference.amount):
                return _question(rival, difference, kind, unpriced)
    return None


def _uncertain_amount(unpriced: Sequence[PartCost]) -> float:
    return sum(cost.estimated_amount for cost in unpriced) * ESTIMATE_ERROR


def _unpriced_parts(difference: CostDifference, kind: EstimateKind) -> list[PartCost]:
    differing = (*difference.added, *difference.omitted)
    return [cost for cost in differing if cost.kind is kind and not cost.price.is_entered]


def _question(
    rival: Assessment, difference: CostDifference, kind: EstimateKind, unpriced: Sequence[PartCost]
) -> OpenQuestion:
    text = msg(
        "{label} costs {difference}, which is too close to decide without one.",
        label=rival.design.label,
        difference=difference.text,
    )
    return OpenQuestion(
        QuestionTopic.PRICES,
        title=msg("Is there a quotation for the {parts}?", parts=KIND_NAMES[kind]),
        text=text,
        client_text=text,
        amount=_uncertain_amount(unpriced),
        part_kind=max(unpriced, key=lambda cost: cost.amount).part.kind,
    )
