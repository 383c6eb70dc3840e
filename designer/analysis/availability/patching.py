"""Planned downtime from patching: blackouts while draining nodes, and one further failure during the window.

A drained node shuts down cleanly, so dynamic quorum adjusts the votes first. The evaluator gives the effect of a
further failure; two within one window are ignored. If the node's absence alone stops VMs, the administrator expects it
and starts them at once, with no decision time.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from designer.analysis.availability.durations import US_PER_HOUR
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.analysis.availability.logic.frequencies import Rates
from designer.analysis.availability.logic.states import UNTIL_REPAIR, Level, instants_of, level_of
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.availability.standby import NO_RESCUE, Rescue
from designer.analysis.figures.migration_estimate import Moves
from designer.base.record import record
from designer.model.design import Design
from designer.model.workload import StartPriority
from designer.resilience.cluster.condition import Condition, at_start
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.votes import settled_votes
from designer.resilience.evaluation.verdict import Verdict, evaluate, evaluate_vms
from designer.resilience.failover.options import is_started_by_hand
from designer.topology.down import Down

_MS_PER_HOUR = 3_600_000
_S_PER_HOUR = 3_600.0
_STOPS = UNTIL_REPAIR | {Level.MANUAL}


@record
class _Stops:
    """The fraction of VMs that are down until repair, and the recovery hours of each VM that is started manually."""

    lasting: float
    waits: tuple[float, ...]


@record
class _Window:
    """One node's maintenance window: mean blackout per VM, outages from its absence, and from a further failure."""

    blackout_h: float
    alone: _Stops
    further: tuple[tuple[int, _Stops], ...]


class Patching:
    """The maintenance windows of a design, in which each node in turn is drained and offline."""

    def __init__(self, design: Design, structure: Structure) -> None:
        self._design = design
        self._structure = structure
        self._vms = frozenset(vm.id for vm in structure.judge.vms)
        self._ways = Moves(design)
        self._names = [variable.id for variable in structure.wiring.variables]
        self._start = at_start(design)
        self._block_of = {node_id: block for block in structure.blocks for node_id in block.nodes}
        self._further_of: dict[str, tuple[tuple[int, _Stops], ...]] = {}
        nodes = [node.id for node in design.nodes if node.id in self._names] if self._vms else []
        self._windows = tuple(self._window(node_id) for node_id in nodes)

    def minutes(self, rates: Sequence[Rates], assumed: Assumptions, rescue: Rescue = NO_RESCUE) -> float:
        """Return the mean annual planned downtime per VM; ``rates`` are those of the variables.

        ``rescue`` shortens the outage from a further failure. No VM is failed over for the patching itself.
        """
        hours, count = 0.0, max(1, len(self._vms))
        for window in self._windows:
            hours = hours + window.blackout_h + window.alone.lasting * assumed.window_h
        hours = hours + sum(vms * _shorter(wait, assumed.window_h) for wait, vms in self._waits.items()) / count
        for at, (lasting, waits) in self._exposure.items():
            down, often = rates[at].down, rates[at].per_hour
            stay = down / (often + (often == 0.0))
            # Manual recovery or the repair ends it: the mean of the minimum of two exponential times.
            manual = sum(vms * wait / (wait + stay) for wait, vms in waits.items() if wait) / count
            left = 1.0 if rescue is NO_RESCUE else sum(rescue.split(stay)) / (stay + (stay == 0.0))
            hours = hours + assumed.window_h * down * (lasting * left + manual)
        return 60.0 * assumed.windows_per_year * hours

    @cached_property
    def _waits(self) -> Counter[float]:
        """How many VMs wait how long for a manual start because of a node's absence, over all windows."""
        return Counter(wait for window in self._windows for wait in window.alone.waits)

    @cached_property
    def _exposure(self) -> dict[int, tuple[float, Counter[float]]]:
        """The outages from each variable's failure, summed over all windows."""
        exposure: dict[int, tuple[float, Counter[float]]] = {}
        for window in self._windows:
            for at, stops in window.further:
                lasting, waits = exposure.get(at, (0.0, Counter()))
                waits.update(stops.waits)
                exposure[at] = (lasting + stops.lasting, waits)
        return exposure

    def _window(self, node_id: str) -> _Window:
        design, loss = self._design, Loss(LossKind.NODE, node_id)
        away = self._drained(loss)
        stops, decision_h = self._stops(away.vms), design.cluster.timings.manual_decision_ms / _MS_PER_HOUR
        alone = _Stops(stops.lasting, tuple(max(0.0, wait - decision_h) for wait in stops.waits))
        is_whole = not (alone.lasting or alone.waits)
        return _Window(
            blackout_h=self._blackout_h(node_id, away.vms),
            alone=alone,
            further=self._further_cached(loss, away.after) if is_whole else (),
        )

    def _drained(self, loss: Loss) -> Verdict:
        """Evaluate a node's absence. The votes are adjusted first only if its plain failure would stop something.

        Plain failures start from one condition, and so share what is known about the storage.
        """
        others = tuple(node.id for node in self._design.nodes if node.id != loss.id)
        failed = evaluate(self._draining, ((loss,),), self._start)
        if failed.quorum.living == others and _STOPS.isdisjoint(map(level_of, failed.vms)):
            return failed
        votes = settled_votes(self._design, others, Down(nodes=frozenset({loss.id})))
        return evaluate(self._draining, ((loss,),), replace(self._start, votes=votes))

    @cached_property
    def _draining(self) -> Design:
        """The design during a drain: live migration also moves VMs that never start automatically."""
        design = self._design
        if not any(is_started_by_hand(design, vm) for vm in design.vms):
            return design
        return design.evolve(
            vms=tuple(
                vm.evolve(priority=StartPriority.LOW) if is_started_by_hand(design, vm) else vm for vm in design.vms
            )
        )

    def _further_cached(self, away: Loss, condition: Condition) -> tuple[tuple[int, _Stops], ...]:
        """:meth:`_further`, computed once per block of symmetric nodes."""
        block = self._block_of.get(away.id)
        if block is None:
            return self._further(away, condition)
        first = next((node_id for node_id in block.nodes if node_id in self._further_of), away.id)
        if first == away.id:
            self._further_of[first] = self._further(away, condition)
        exchanged = block.exchanged(first, away.id)
        return tuple((exchanged.get(at, at), stops) for at, stops in self._further_of[first])

    def _further(self, away: Loss, condition: Condition) -> tuple[tuple[int, _Stops], ...]:
        """Return the outage that each variable's failure causes while the node is offline, omitting harmless ones."""
        known: dict[tuple[Loss, ...], _Stops] = {}
        further = []
        for at in self._candidate_variables(away.id):
            losses = tuple(loss for loss in self._structure.losses({at}.__contains__) if loss != away)
            if not losses:
                continue
            if losses not in known:
                known[losses] = self._stops(self._outcomes(losses, condition))
            if known[losses].lasting or known[losses].waits:
                further.append((at, known[losses]))
        return tuple(further)

    def _outcomes(self, losses: tuple[Loss, ...], condition: Condition) -> tuple[VmVerdict, ...]:
        *earlier, last = instants = instants_of(self._design, losses)
        return (
            evaluate(self._design, instants, condition).vms if earlier else evaluate_vms(self._design, condition, last)
        )

    def _candidate_variables(self, node_id: str) -> Iterator[int]:
        """Yield the variables that stop some VM when they fail together with the node; no other can after a drain."""
        node = self._names.index(node_id)
        alone, together = self._structure.diagram.with_one_more(self._stopped, frozenset({node}))
        for at in range(len(self._names)):
            if together.get(at, alone):
                yield at

    @cached_property
    def _stopped(self) -> int:
        """The BDD for "some VM is not running", for any reason."""
        diagram, stops = self._structure.diagram, [int(level in _STOPS) for level in Level]
        return diagram.some({diagram.with_terminals(row.level, stops): None for row in self._structure.rows})

    def _stops(self, verdicts: Sequence[VmVerdict]) -> _Stops:
        levels = [(vm, level_of(vm)) for vm in verdicts if vm.vm in self._vms]
        waits = [(vm.rto_us or 0) / US_PER_HOUR for vm, level in levels if level is Level.MANUAL]
        return _Stops(sum(level in UNTIL_REPAIR for _, level in levels) / len(levels), tuple(waits))

    def _blackout_h(self, node_id: str, verdicts: Sequence[VmVerdict]) -> float:
        """Return the mean blackout per VM of migrating off the node and back."""
        levels, total = {vm.vm: level_of(vm) for vm in verdicts}, 0.0
        for vm in self._design.vms_on(node_id):
            if vm.id in self._vms:
                total += self._ways.round_trip_downtime_s(vm, leaves_site=levels[vm.id] is Level.AWAY) / _S_PER_HOUR
        return total / len(self._vms)


def _shorter(first: float, second: float) -> float:
    """Branch-free minimum, so that it works on arrays."""
    return 0.5 * (first + second - abs(first - second))
