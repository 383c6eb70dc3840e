"""Annual downtime of the VMs that a placement limit keeps down or displaces; see :mod:`.logic.limits`."""

from collections import Counter
from collections.abc import Iterable, Iterator

from designer.analysis.availability.durations import US_PER_HOUR
from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.logic.frequencies import Rates, quotient
from designer.analysis.availability.logic.state_space import WeightedSum
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.availability.standby import NO_RESCUE, Standby


class Stranded:
    """The cells in which some of the ``vms`` are stranded, each weighted with their share of all VMs."""

    def __init__(self, lived: Structure, vms: Iterable[str], standby: Standby | None) -> None:
        own = frozenset(vms)
        cells = [(cell.states, vm) for cell in lived.limits.deciding for vm in cell.stranded if vm in own]
        counts = Counter(states for states, _ in cells)
        shares = {states: count / len(lived.judge.vms) for states, count in counts.items()}
        self._vms = tuple(dict.fromkeys(vm for _, vm in cells))
        self._standby = standby
        self.is_excused = own <= lived.judge.from_backup
        self.cells = lived.diagram.weighted_sum(shares)

    def minutes(self, rates: list[Rates]) -> Iterator[tuple[int, float, float]]:
        """Yield each variable with the minutes that its failures cost until a repair, and until a replica starts."""
        if not self._vms:
            return
        rescue = self._standby.rescue(self._vms, rates) if self._standby else NO_RESCUE
        for at, stay, per_hour_of_stay in _stays(self.cells, rates):
            repair_h, manual_h = rescue.split(stay)
            yield at, per_hour_of_stay * repair_h, per_hour_of_stay * manual_h


class Restored:
    """The cells in which displaced VMs are restored on another node, each weighted with the hours that a VM loses."""

    def __init__(self, lived: Structure) -> None:
        self._hours: dict[int, float] = {}
        for cell in lived.limits.deciding:
            lost_us = sum(vm.rto_us or 0 for vm in cell.displaced if vm.started)
            if lost_us:
                self._hours[cell.states] = lost_us / US_PER_HOUR / len(lived.judge.vms)
        self.cells = lived.diagram.weighted_sum(self._hours)

    def minutes(self, rates: list[Rates]) -> Iterator[tuple[int, float]]:
        """Yield each variable with the minutes that its failures cost. A restore goes on if the repair comes first."""
        if self._hours:
            for at, _, minutes in _stays(self.cells, rates):
                yield at, minutes


def _stays(cells: WeightedSum, rates: list[Rates]) -> Iterator[tuple[int, float, float]]:
    """Yield each variable, the hours for which its failure keeps the cluster in the cells, and the cost of one hour.

    The cost is in minutes a year: 60 times the yearly number of such failures, each counted with its cell's weight.
    """
    down = [rate.down for rate in rates]
    mean, slopes = cells.mean_and_slopes(down)
    causes = [chance * slope * (slope > 0.0) for chance, slope in zip(down, slopes, strict=True)]
    stretch = quotient(mean, sum(causes))  # a state of two failures has two causes, and ends with either
    for at, (cause, rate) in enumerate(zip(causes, rates, strict=True)):
        stay = stretch * quotient(rate.down, rate.per_hour)
        yield at, stay, quotient(MINUTES_PER_YEAR * stretch * cause, stay)


def stranded_groups(lived: Structure, standby: Standby | None) -> tuple[Stranded, ...]:
    """Keep the VMs whose replica can start, and those of backup tiers, apart from the others."""
    rescued = standby.partly_rescued if standby else frozenset()
    spared = lived.judge.from_backup
    others = {vm.id for vm in lived.judge.vms} - rescued - spared
    return Stranded(lived, rescued, standby), Stranded(lived, others, None), Stranded(lived, spared, None)
