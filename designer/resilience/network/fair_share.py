"""Bandwidth sharing: concurrent transfers are assumed to share adapters and links by max-min fairness."""

from collections import Counter
from collections.abc import Mapping, Sequence

from msgspec import Struct

BITS_PER_KIB = 8 * 1024
_LEAST_SHARE = 10


class Flow(Struct, frozen=True):
    """A transfer: the names of the adapters and links on its path, and its own bandwidth limit in bit/s."""

    serial: int
    parts: tuple[str, ...]
    limit_bps: int | None = None


def shares(flows: Sequence[Flow], capacity_bps: Mapping[str, int]) -> dict[int, int]:
    """Return each flow's max-min fair bandwidth by serial, in bit/s rounded down.

    Progressive filling: each round fixes the flows limited by the tightest bottleneck or the lowest own limit.
    """
    left = dict(capacity_bps)
    waiting = list(flows)
    rates: dict[int, int] = {}
    while waiting:
        users = Counter(part for flow in waiting for part in set(flow.parts))
        each = {part: left[part] // number for part, number in users.items()}
        limits = [flow.limit_bps for flow in waiting if flow.limit_bps is not None]
        level = min([*each.values(), *limits])
        settled = [flow for flow in waiting if _is_bound(flow, each, level)]
        for flow in settled:
            rates[flow.serial] = level
        for flow in settled:
            for part in flow.parts:
                left[part] -= level
        waiting = [flow for flow in waiting if flow.serial not in rates]
    return rates


def _is_bound(flow: Flow, each: Mapping[str, int], level: int) -> bool:
    """Whether the flow is capped at ``level``, by its own limit or by a bottleneck on its path."""
    if flow.limit_bps is not None and flow.limit_bps <= level:
        return True
    return any(each[part] <= level for part in flow.parts)


def left_bps(rate_bps: int, writes_bps: int) -> int:
    """Return the bandwidth left after host writes; at least a tenth (assumption), so that a resync always ends."""
    return max(rate_bps - writes_bps, rate_bps // _LEAST_SHARE)
