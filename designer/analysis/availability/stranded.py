"""Annual downtime of the VMs that a placement limit keeps down until the repair; see :mod:`.logic.limits`."""

from collections import Counter
from collections.abc import Iterable, Iterator

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.logic.bdd import TRUE
from designer.analysis.availability.logic.frequencies import Passes, Rates, quotient
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.availability.standby import NO_RESCUE, Standby


class Stranded:
    """The cells in which some of the ``vms`` are stranded, each weighted with their share of all VMs."""

    def __init__(self, lived: Structure, vms: Iterable[str], standby: Standby | None) -> None:
        own = frozenset(vms)
        cells = [(cell.states, vm) for cell in lived.limits.deciding for vm in cell.stranded if vm in own]
        counts = Counter(states for states, _ in cells)
        self._shares = {states: count / len(lived.judge.vms) for states, count in counts.items()}
        self._vms = tuple(dict.fromkeys(vm for _, vm in cells))
        self._standby = standby
        self.is_excused = own <= lived.judge.from_backup
        self.passes = Passes(lived.diagram, self._shares)

    def minutes(self, rates: list[Rates]) -> Iterator[tuple[int, float, float]]:
        """Yield each variable with the minutes that its failures cost until a repair, and until a replica starts."""
        if not self._vms:
            return
        down = [rate.down for rate in rates]
        reach = self.passes.weighted_reach(down, self._shares)
        slopes = self.passes.slopes(down, reach, self.passes.values(down, (0.0, 1.0)))
        causes = [chance * slope * (slope > 0.0) for chance, slope in zip(down, slopes, strict=True)]
        stretch = quotient(reach[TRUE], sum(causes))  # a state of two failures has two causes, and ends with either
        rescue = self._standby.rescue(self._vms, rates) if self._standby else NO_RESCUE
        for at, (cause, rate) in enumerate(zip(causes, rates, strict=True)):
            stay = stretch * quotient(rate.down, rate.per_hour)
            per_hour_of_stay = quotient(MINUTES_PER_YEAR * stretch * cause, stay)
            repair_h, manual_h = rescue.split(stay)
            yield at, per_hour_of_stay * repair_h, per_hour_of_stay * manual_h


def stranded_groups(lived: Structure, standby: Standby | None) -> tuple[Stranded, ...]:
    """Keep the VMs whose replica can start, and those of backup tiers, apart from the others."""
    rescued = standby.partly_rescued if standby else frozenset()
    spared = lived.judge.from_backup
    others = {vm.id for vm in lived.judge.vms} - rescued - spared
    return Stranded(lived, rescued, standby), Stranded(lived, others, None), Stranded(lived, spared, None)
