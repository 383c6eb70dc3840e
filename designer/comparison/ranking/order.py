"""Lexicographic ranking of scorecards, in which no variant stands above one that dominates it."""

from collections.abc import Collection, Sequence

from designer.comparison.ranking.measures import CORES, LICENCES, MEASURES, MEMORY, PRICE, Measure, Tier, Topic
from designer.comparison.ranking.scorecard import Scorecard

CLOSE_PRICE_RATIO, CLOSE_HARDWARE_RATIO = 1.05, 1.1
"""Up to these ratios, a difference is within what a quotation or another server model changes. Both are assumptions."""


def ranked(cards: Sequence[Scorecard], dismissed: Collection[str] = ()) -> tuple[Scorecard, ...]:
    """Sort the variants, best first. The first measure that differs decides; dismissed ones only break ties.

    A variant with VMs that cannot run ranks last, and equal variants keep their order.
    """
    measures = by_importance(dismissed)
    waiting = sorted(cards, key=lambda card: (card.idle, *(measure.figure(card) for measure in measures)))
    order = []
    while waiting:
        first = next(at for at, card in enumerate(waiting) if not any(dominates(other, card) for other in waiting))
        order.append(waiting.pop(first))
    return tuple(order)


def by_importance(dismissed: Collection[str]) -> list[Measure]:
    return sorted(MEASURES, key=lambda measure: measure.question in dismissed)


def wins(card: Scorecard, other: Scorecard) -> tuple[Measure, ...]:
    """Return the measure by which a variant wins each row against another, and each of the hardware row.

    A row that is lost on an essential measure is not won on a later one: a manual failover does not win by stopping
    fewer VMs.
    """
    won = []
    settled: set[Topic] = set()
    for measure in MEASURES:
        if measure.topic in settled:
            continue
        if measure.is_ahead(card, other):
            won.append(measure)
            if measure.topic is not Topic.HARDWARE:
                settled.add(measure.topic)
        elif measure.tier is Tier.ESSENTIAL and measure.is_ahead(other, card):
            settled.add(measure.topic)
    return tuple(won)


def dominates(card: Scorecard, other: Scorecard) -> bool:
    """Whether a variant wins some row and loses none. The rows flatter a variant whose VMs do not run."""
    return card.idle <= other.idle and bool(wins(card, other)) and not wins(other, card)


def is_close_call(first: Scorecard, rival: Scorecard, dismissed: Collection[str] = ()) -> bool:
    """Whether the rival is equal in all essentials, costs about the same, and is not simply worse."""
    asked = [measure for measure in MEASURES if measure.question not in dismissed]
    if any(measure.tier is Tier.ESSENTIAL and measure.is_ahead(first, rival) for measure in asked):
        return False
    ratios = (
        {PRICE: CLOSE_PRICE_RATIO} if first.price else dict.fromkeys((LICENCES, CORES, MEMORY), CLOSE_HARDWARE_RATIO)
    )
    return not dominates(first, rival) and all(
        measure.figure(rival) <= ratio * measure.figure(first) for measure, ratio in ratios.items() if measure in asked
    )
