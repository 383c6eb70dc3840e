"""Planned downtime from patching: blackouts while draining nodes, and one further failure during the window.

A drained node shuts down cleanly, so dynamic quorum adjusts the votes first. The evaluator gives the effect of a
further failure; two within one window are ignored. If the node's absence alone stops VMs, the administrator expects it
and starts them at once, with no decision time.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.analysis.availability.durations import US_PER_HOUR
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.analysis.availability.logic.frequencies import Rates
from designer.analysis.availability.logic.limits import most_evaluations
from designer.analysis.availability.logic.states import UNTIL_REPAIR, Level, instants_of, level_of
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.availability.logic.survivors import known_verdicts, shared_key
from designer.analysis.availability.standby import NO_RESCUE, Rescue
from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.single_verdicts import verdicts_of
from designer.base.grouping import multimap
from designer.base.lazy import cached_property
from designer.infrastructure.topology.down import ShareHost
from designer.model.design import Design
from designer.model.workload import StartPriority, VirtualMachine
from designer.resilience.cluster.admission import needed_mib
from designer.resilience.cluster.condition import Condition, at_start
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.votes import settled_votes
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import apply_instant, evaluate, first_verdicts, recover_vms
from designer.resilience.failover.options import is_started_by_hand, options

_MS_PER_HOUR = 3_600_000
_S_PER_HOUR = 3_600.0
_STOPS = UNTIL_REPAIR | {Level.MANUAL}
_MOST_CLASSES = 4


class _Stops(Struct, frozen=True):
    """The fraction of VMs that are down until repair, and the recovery hours of each VM that is started manually."""

    lasting: float
    waits: tuple[float, ...]
    excused: float = 0.0
    """The part of ``lasting`` that is in backup tiers."""

    def __bool__(self) -> bool:
        return bool(self.lasting or self.waits)


_Exposure = dict[int, tuple[float, Counter[float], float]]
"""The outages from each variable's failure, summed over windows."""


class _Window(Struct, frozen=True):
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
        self._ways = moves_of(design)
        self._names = [variable.id for variable in structure.wiring.variables]
        self._start = at_start(design)
        self._first_verdict = verdicts_of(design) if self._draining is design else first_verdicts(self._draining)
        self._block_of = {node_id: block for block in structure.blocks for node_id in block.nodes}
        self._further_of: dict[str, tuple[tuple[int, _Stops], ...]] = {}
        nodes = [name for name in self._names if name in design.node_ids] if self._vms else []
        self._drained_to: dict[str, Condition] = {}
        self._stops_by: dict[tuple[str, tuple[Loss, ...]], _Stops] = {}
        self._verdicts_by = known_verdicts(design)
        self._windows = tuple(self._window(node_id) for node_id in nodes)
        limited = () if structure.derivation.is_unconstrained else tuple(self._further_by_limits())
        further = (stops for window in self._windows for stops in window.further)
        self._exposure = _summed((*further, *((at, stops) for at, stops, _ in limited)))
        self._borrowed = _summed((at, stops) for at, stops, is_borrowed in limited if is_borrowed)

    def minutes(self, rates: Sequence[Rates], assumed: Assumptions, rescue: Rescue = NO_RESCUE) -> float:
        """Return the mean annual planned downtime per VM; ``rates`` are those of the variables.

        ``rescue`` shortens the outage from a further failure. No VM is failed over for the patching itself.
        """
        hours, count = 0.0, max(1, len(self._vms))
        for window in self._windows:
            hours = hours + window.blackout_h + window.alone.lasting * assumed.window_h
        hours = hours + sum(vms * _shorter(wait, assumed.window_h) for wait, vms in self._waits.items()) / count
        return 60.0 * assumed.windows_per_year * (hours + assumed.window_h * self._share(self._exposure, rates, rescue))

    def borrowed_minutes(self, rates: Sequence[Rates], assumed: Assumptions, rescue: Rescue) -> float:
        """Return the part of :meth:`minutes` for which the fullest nodes stand for others."""
        return 60.0 * assumed.windows_per_year * assumed.window_h * self._share(self._borrowed, rates, rescue)

    def excused_minutes(self, rates: Sequence[Rates], assumed: Assumptions) -> float:
        """Return the part of :meth:`minutes` in which VMs of backup tiers wait for a repair."""
        share = sum(rates[at].down * excused for at, (_, _, excused) in self._exposure.items() if excused)
        return 60.0 * assumed.windows_per_year * assumed.window_h * share

    def _share(self, exposure: _Exposure, rates: Sequence[Rates], rescue: Rescue) -> float:
        """Return the share of a window that further failures cost a VM, summed over the nodes."""
        share, count = 0.0, max(1, len(self._vms))
        for at, (lasting, waits, excused) in exposure.items():
            down, often = rates[at].down, rates[at].per_hour
            stay = down / (often + (often == 0.0))
            # Manual recovery or the repair ends it: the mean of the minimum of two exponential times.
            manual = sum(vms * wait / (wait + stay) for wait, vms in waits.items() if wait) / count
            left = 1.0 if rescue is NO_RESCUE else sum(rescue.split(stay)) / (stay + (stay == 0.0))
            share = share + down * ((lasting - excused) * left + excused + manual)
        return share

    @cached_property
    def _waits(self) -> Counter[float]:
        """How many VMs wait how long for a manual start because of a node's absence, over all windows."""
        return Counter(wait for window in self._windows for wait in window.alone.waits)

    def _window(self, node_id: str) -> _Window:
        design, loss = self._design, Loss(LossKind.NODE, node_id)
        away = self._drained(loss)
        stops, decision_h = self._stops(away.vms, {}), design.cluster.timings.manual_decision_ms / _MS_PER_HOUR
        alone = _Stops(stops.lasting, tuple(max(0.0, wait - decision_h) for wait in stops.waits))
        if not alone:
            self._drained_to[node_id] = away.after
        return _Window(
            blackout_h=self._blackout_h(node_id, away.vms),
            alone=alone,
            further=() if alone else self._further_cached(node_id),
        )

    def _drained(self, loss: Loss) -> Verdict:
        """Evaluate a node's absence. The votes are adjusted first only if its plain failure would stop something."""
        others = tuple(node.id for node in self._design.nodes if node.id != loss.id)
        failed = self._first_verdict((loss,))
        if failed.quorum.active_members == others and _STOPS.isdisjoint(map(level_of, failed.vms)):
            return failed
        before = replace(self._start.down, share_host=self._drained_share(others))
        votes = settled_votes(self._design, others, before)
        return evaluate(self._draining, ((loss,),), replace(self._start, votes=votes, down=before))

    def _drained_share(self, others: tuple[str, ...]) -> ShareHost | None:
        """Return where the VM with the witness share runs after a drain; None if it does not move.

        A VM with the witness share migrates to one of the other nodes before its own goes offline.
        """
        vm = self._design.witness_host
        if not isinstance(vm, VirtualMachine) or vm.node in others:
            return None
        targets = options(self._start.as_case(self._design), vm, others)
        return ShareHost(targets[0].node) if targets else None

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

    def _further_cached(self, away: str) -> tuple[tuple[int, _Stops], ...]:
        """:meth:`_further`, computed once per block of symmetric nodes."""
        block = self._block_of.get(away)
        if block is None:
            return self._further(away)
        first = next((node_id for node_id in block.nodes if node_id in self._further_of), away)
        if first == away:
            self._further_of[first] = self._further(away)
        exchanged = block.exchanged(first, away)
        return tuple((exchanged.get(at, at), stops) for at, stops in self._further_of[first])

    def _further(self, away: str) -> tuple[tuple[int, _Stops], ...]:
        """Return the outage that each variable's failure causes while the node is offline, omitting harmless ones."""
        return tuple((at, stops) for at in self._candidate_variables(away) if (stops := self._stops_during(away, at)))

    def _further_by_limits(self) -> Iterator[tuple[int, _Stops, bool]]:
        """Yield the outages that only placement limits cause, and whether each is borrowed from the fullest nodes.

        The other nodes of a class are evaluated only if something stops with its fullest, and within the budget.
        """
        left = most_evaluations(self._design)
        for pairs in self._similar_pairs():
            fullest = self._stops_during(*pairs[0])
            for away, at in pairs if fullest else ():
                known = len(self._stops_by)
                yield (at, self._stops_during(away, at), False) if left else (at, fullest, True)
                left -= len(self._stops_by) - known

    def _similar_pairs(self) -> list[list[tuple[str, int]]]:
        """Group the pairs of a drained node and a further failure by node class: likeliest and fullest first."""
        design, wiring, down = self._design, self._structure.wiring, self._structure.diagram.base_down
        classes = design.classes.nodes
        class_of = (
            classes.of if len(classes.members) <= _MOST_CLASSES else {node.id: node.site for node in design.nodes}
        )
        load = {node.id: (node.available_mib, sum(map(needed_mib, design.vms_on(node.id)))) for node in design.nodes}
        parts = {part.id: part for part in wiring.parts}
        failures = {
            at: parts[next(variable.gate.names())]
            for at, variable in enumerate(wiring.variables)
            if variable.has_single_cause and wiring.losses_when({variable.id})
        }
        order = sorted(failures, key=lambda at: (down[at], load.get(failures[at].element, ())), reverse=True)
        kinds = {at: (class_of[part.element], part.kind) for at, part in failures.items() if part.element in class_of}
        counted = {
            away: dict(self._further_cached(away))
            for away in sorted(self._drained_to, key=load.__getitem__, reverse=True)
        }
        pairs = (
            (away, at) for at in order for away in counted if at not in counted[away] and failures[at].element != away
        )
        return list(multimap(((class_of[away], kinds.get(at, at)), (away, at)) for away, at in pairs).values())

    def _stops_during(self, away: str, at: int) -> _Stops:
        """Evaluate a variable's failure while the node is offline."""
        structure = self._structure
        losses = tuple(loss for loss in structure.losses({at}.__contains__) if loss != Loss(LossKind.NODE, away))
        if losses and (away, losses) not in self._stops_by:
            verdicts = self._outcomes(away, losses)
            self._stops_by[away, losses] = self._stops(verdicts, structure.limits.changed_in(frozenset({at})))
        return self._stops_by.get((away, losses), _Stops(0.0, ()))

    def _outcomes(self, away: str, losses: tuple[Loss, ...]) -> tuple[VmVerdict, ...]:
        """Return the verdicts after these losses while the node is offline. Those that leave the same are shared."""
        design, drained = self._design, self._drained_to[away]
        *earlier, last = instants = instants_of(design, losses)
        if earlier:
            return evaluate(design, instants, drained).vms
        case, quorum = apply_instant(design, drained, last)
        key = shared_key(case, quorum)
        if key not in self._verdicts_by:
            self._verdicts_by[key] = recover_vms(case, quorum)
        return self._verdicts_by[key]

    def _candidate_variables(self, node_id: str) -> Iterator[int]:
        """Yield the variables that stop some VM when they fail together with the node, whatever the limits."""
        node = self._names.index(node_id)
        alone, together = self._structure.diagram.with_one_more(self._stopped, frozenset({node}))
        for at in range(len(self._names)):
            if together.get(at, alone):
                yield at

    @cached_property
    def _stopped(self) -> int:
        """The condition "some VM is not running", without placement limits."""
        diagram, stops = self._structure.diagram, [int(level in _STOPS) for level in Level]
        return diagram.some({diagram.with_terminals(row.level, stops): None for row in self._structure.rows})

    def _stops(self, verdicts: Sequence[VmVerdict], anyway: Mapping[str, Level]) -> _Stops:
        """Sum up the outages, less those that limits cause ``anyway``, which count all year."""
        levels = [(vm, level_of(vm)) for vm in verdicts if vm.vm in self._vms]
        manual = (vm for vm, level in levels if level is Level.MANUAL and anyway.get(vm.vm) is not level)
        off = [vm.vm for vm, level in levels if level in UNTIL_REPAIR]
        lasting = max(len(off) - sum(map(UNTIL_REPAIR.__contains__, anyway.values())), 0)
        excused = sum(
            anyway.get(key) not in UNTIL_REPAIR for key in self._structure.judge.from_backup.intersection(off)
        )
        waits = tuple((vm.rto_us or 0) / US_PER_HOUR for vm in manual)
        return _Stops(lasting / len(levels), waits, min(excused, lasting) / len(levels))

    def _blackout_h(self, node_id: str, verdicts: Sequence[VmVerdict]) -> float:
        """Return the mean blackout per VM of migrating off the node and back."""
        levels, total = {vm.vm: level_of(vm) for vm in verdicts}, 0.0
        for vm in self._design.vms_on(node_id):
            if vm.id in self._vms:
                total += self._ways.round_trip_downtime_s(vm, leaves_site=levels[vm.id] is Level.AWAY) / _S_PER_HOUR
        return total / len(self._vms)


def _summed(further: Iterable[tuple[int, _Stops]]) -> _Exposure:
    exposure: _Exposure = {}
    for at, stops in further:
        lasting, waits, excused = exposure.get(at, (0.0, Counter(), 0.0))
        waits.update(stops.waits)
        exposure[at] = (lasting + stops.lasting, waits, excused + stops.excused)
    return exposure


def _shorter(first: float, second: float) -> float:
    """Branch-free minimum, so that it works on arrays."""
    return 0.5 * (first + second - abs(first - second))
