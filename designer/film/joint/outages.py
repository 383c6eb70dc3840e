"""The outages of a scenario, and a time scale on which all of them can be seen.

Eight hours of waiting would leave an outage of a minute no room. So the time is cut wherever an outage begins, ends or
levels off in any variant, and each stretch gets room by the logarithm of its length: 1 min gets two fifths of 8 h.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby, pairwise
from math import log1p

from msgspec import Struct

from designer.base.units import US_PER_S
from designer.film.joint.variant_course import VariantCourse

_LONG_LEVEL = 0.2
"""The share of an outage from which one level of it is a stretch of its own."""
_LEAST_SHARE = 0.03
"""A linear scale serves while it gives each part of an outage this share of the axis."""


class Outage(Struct, frozen=True):
    """A period of a scenario in which fewer VMs run than at the start.

    ``turns_us`` has its start, the limits of each long time with a constant number of running VMs, and its end.

    ``vm_count`` is the most that are missing at once, and ``left_count`` those still missing when the scenario ends.
    ``longest_us`` is the longest outage of one VM in it, as the lines of the scenario state it. If it ``is_level``,
    all its VMs stop and return together. ``planned_off_count`` VMs are off as their tier plans. They are no part of
    ``left_count`` and ``longest_us``, and have returned after ``planned_off_us``, unless that is 0.
    """

    turns_us: tuple[int, ...]
    vm_count: int
    longest_us: int
    is_planned: bool
    is_level: bool
    left_count: int
    planned_off_count: int = 0
    planned_off_us: int = 0
    is_unconverged: bool = False
    """Whether a memory copy did not converge in it, so that ``longest_us`` is not shown."""


def outages_of(course: VariantCourse) -> Iterator[Outage]:
    if not course.counts:
        return
    usual = course.counts[0].running
    changes = [next(alike) for _, alike in groupby(course.counts, key=lambda census: census.running)]
    ends_us = [*(census.time_us for census in changes[1:]), course.settled_us]
    for is_outage, group in groupby(zip(changes, ends_us, strict=True), key=lambda level: level[0].running < usual):
        if not is_outage:
            continue
        levels = list(group)
        start_us, end_us = levels[0][0].time_us, levels[-1][1]
        turns_us = {start_us, end_us}
        for census, until_us in levels:
            if until_us - census.time_us > _LONG_LEVEL * (end_us - start_us):
                turns_us |= {census.time_us, until_us}
        lowest = min((census for census, _ in levels), key=lambda census: census.running)
        last = course.at(end_us)
        missing_count = max(0, usual - last.running)
        results = [line.result for line in course.lines]
        during = [result for result in results if result.start_us <= end_us and result.end_us > start_us]
        planned_off = {vm_id for result in during for vm_id in result.planned_off}
        still_planned_count = len(during[-1].planned_off) if during else 0
        longest_us = min(max((result.protected_outage_us for result in during), default=0), end_us - start_us)
        if not longest_us and not planned_off:
            longest_us = end_us - start_us
        yield Outage(
            tuple(sorted(turns_us)),
            vm_count=usual - lowest.running,
            longest_us=longest_us,
            is_planned=(last if missing_count else lowest).is_as_planned(usual),
            is_level=len(levels) == 1,
            left_count=max(0, missing_count - still_planned_count),
            planned_off_count=len(planned_off),
            planned_off_us=max((result.planned_off_us for result in during), default=0),
            is_unconverged=any(result.unconverged for result in during),
        )


class TimeScale:
    """A time axis that maps the times from 0 to ``end_us`` to positions from 0 to 1, linearly between ``turns_us``."""

    def __init__(self, outages: Sequence[Outage], end_us: int) -> None:
        parts_us = [ends - begins for outage in outages for begins, ends in pairwise(outage.turns_us)]
        self.is_linear = min(parts_us, default=end_us) >= _LEAST_SHARE * end_us
        inner_us = () if self.is_linear else (time_us for outage in outages for time_us in outage.turns_us)
        self.turns_us: list[int] = sorted({0, end_us, *inner_us})
        weights = [log1p((ends - begins) / US_PER_S) for begins, ends in pairwise(self.turns_us)]
        total = sum(weights)
        self._shares: list[float] = [0.0, *(weight / total for weight in accumulate(weights))]

    def share(self, time_us: int) -> float:
        place = min(max(bisect_right(self.turns_us, time_us), 1), len(self.turns_us) - 1)
        begins, ends = self.turns_us[place - 1 : place + 1]
        left, right = self._shares[place - 1 : place + 1]
        return left + (right - left) * (time_us - begins) / (ends - begins)
