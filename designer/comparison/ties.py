"""Ties between estimates: a difference within their error decides nothing."""

from collections.abc import Sequence
from math import inf


def tied(intervals: Sequence[tuple[float, float]]) -> list[float]:
    """Return a sort key for each interval, equal for those that overlap, directly or through others.

    Comparing two at a time would not be transitive, and the ranking would depend on the order of the variants.
    """
    keys, key, reached = {}, -inf, -inf
    for low, high in sorted(intervals):
        key = low if low > reached else key
        keys[low, high], reached = key, max(reached, high)
    return [keys[interval] for interval in intervals]
