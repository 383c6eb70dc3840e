"""What memory, processors and other placement limits change, by state enumeration in order of probability.

The level functions ignore these limits, which can only affect a VM that has to move, or one that such a VM displaces.
The failure evaluator is asked about every single failure, and then about the likeliest other states. The probability of
the rest bounds the error.
"""

from collections.abc import Callable, Mapping

from msgspec import Struct

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.logic.bdd import FALSE
from designer.analysis.availability.logic.cells import Cells
from designer.analysis.availability.logic.state_space import State
from designer.analysis.availability.logic.states import STOPPED, UNTIL_REPAIR, Level
from designer.analysis.availability.logic.vm_outcomes import ReplicationCase, SharedFunctions
from designer.base.lazy import cached_property
from designer.model.design import Design
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.failover.preemption import displaceable_vms

MOVED = frozenset({Level.LOCAL, Level.AWAY, Level.MANUAL})
TOLERANCE_MINUTES = 0.02
"""The error per VM and year at which the enumeration ends."""
MOST_JUDGED = 10_000
"""The budget for multiple failures, in VMs passed to the evaluator."""
_OVERHEAD_VMS = 100
"""What an evaluation costs besides its VMs."""


def most_evaluations(design: Design) -> int:
    return max(1, MOST_JUDGED // (len(design.vms) + _OVERHEAD_VMS))


class JudgedCell(Struct, frozen=True):
    """The ``states`` of a cell, the VMs' levels there without limits, and those that limits change.

    ``displaced`` holds the verdicts of the VMs that would keep running if no other VM needed their memory.
    """

    states: int
    probability: float
    unlimited: Mapping[str, Level]
    changed: Mapping[str, Level]
    displaced: tuple[VmVerdict, ...] = ()

    @property
    def stranded(self) -> tuple[str, ...]:
        """The VMs that only a limit keeps down until the repair."""
        moved = [vm for vm, level in self.changed.items() if level in UNTIL_REPAIR and self.unlimited[vm] in MOVED]
        saved = [vm.vm for vm in self.displaced if not vm.started]
        return (*moved, *saved)

    @property
    def is_stopped(self) -> bool:
        return not STOPPED.isdisjoint({**self.unlimited, **self.changed}.values())


class Limits:
    """The ``judged`` cells of a design, and the ``error`` that is left, as a share of the VMs' time."""

    def __init__(
        self,
        shared: SharedFunctions,
        cases: tuple[ReplicationCase, ...],
        *,
        unlimited_in: Callable[[State], Mapping[str, Level]],
    ) -> None:
        self._shared = shared
        self._cases = cases
        self._diagram = shared.diagram
        self._unlimited_in = unlimited_in
        self.judged: dict[int, JudgedCell] = {}
        self.error = 0.0

    def explore(self, within: int, moving: Mapping[int, float]) -> None:
        """Judge the cells of the states ``within``. ``moving`` maps each "these VMs move" to their share."""
        diagram, variables = self._diagram, self._shared.wiring.variables
        singles = (frozenset({at}) for at, variable in enumerate(variables) if variable.has_single_cause)
        for state in singles:
            if diagram.value_in(within, state):
                self.judge(state)
        unknown = sum(share * self._diagram.probability(moves) for moves, share in moving.items())
        if self._displaceable_share:
            unknown += self._displaceable_share * self._diagram.probability(within)
        unknown -= sum(map(self._time_at_risk, self.judged.values()))
        covered = diagram.some(self.judged)
        for _ in range(most_evaluations(self._shared.design)):
            if unknown * MINUTES_PER_YEAR <= TOLERANCE_MINUTES:
                break
            if (within := diagram.choose(covered, FALSE, within)) == FALSE:
                break
            cell = self.judge(diagram.likeliest_state(within))
            unknown -= self._time_at_risk(cell)
            # Recoveries are timed in their likeliest state, which may need no administrator.
            self.error += self._time_at(cell, cell.changed, frozenset({Level.MANUAL}))
            covered = cell.states
        self.error += max(unknown, 0.0)

    def judge(self, state: State) -> JudgedCell:
        """Evaluate the cell of this state in its likeliest state, unless that has been done."""
        states = self._cells.containing(state)
        if states not in self.judged:
            shared, likeliest = self._shared, self._diagram.likeliest_state(states)
            unlimited = levels = self._unlimited_in(likeliest)
            displaced: tuple[VmVerdict, ...] = ()
            if not MOVED.isdisjoint(unlimited.values()):
                losses = shared.wiring.losses_when({shared.wiring.variables[at].id for at in likeliest})
                verdicts = shared.outcomes(losses)
                levels = shared.judge.levels_of(verdicts)
                displaced = tuple(vm for vm in verdicts if vm.displaced and unlimited.get(vm.vm) is Level.RUNS)
            changed = {vm: level for vm, level in levels.items() if level is not unlimited[vm]}
            self.judged[states] = JudgedCell(states, self._diagram.probability(states), unlimited, changed, displaced)
        return self.judged[states]

    @property
    def deciding(self) -> list[JudgedCell]:
        """The judged cells in which a limit changes some VM's level."""
        return [cell for cell in self.judged.values() if cell.changed]

    def changed_in(self, state: State) -> Mapping[str, Level]:
        """Return the levels that limits are known to change in this state."""
        return next((cell.changed for cell in self.deciding if self._diagram.value_in(cell.states, state)), {})

    @cached_property
    def _cells(self) -> Cells:
        return Cells(self._shared, self._cases)

    @cached_property
    def _displaceable_share(self) -> float:
        displaceable, vms = displaceable_vms(self._shared.design), self._shared.judge.vms
        return sum(vm.id in displaceable for vm in vms) / len(vms) if displaceable and vms else 0.0

    def _time_at_risk(self, cell: JudgedCell) -> float:
        """Return the share of all VMs' time that limits could affect in the cell."""
        moving = self._time_at(cell, cell.unlimited, MOVED)
        return moving + self._displaceable_share * cell.probability

    def _time_at(self, cell: JudgedCell, levels: Mapping[str, Level], counted: frozenset[Level]) -> float:
        """Return the share of all VMs' time that is spent in the cell at one of the ``counted`` levels."""
        return cell.probability * sum(map(counted.__contains__, levels.values())) / len(cell.unlimited)
