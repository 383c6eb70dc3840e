"""How often an event happens, from the components' MTTF and MTTR, by the rare-event approximation of a fault tree."""

from collections.abc import Mapping, Sequence
from math import prod

from msgspec import Struct

from designer.analysis.availability.logic.components import Gate, Wiring
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind

_HOURS_PER_YEAR = 8760


class _Rate(Struct, frozen=True):
    per_year: float
    unavailability: float


class Likelihood:
    """The frequencies of a design's events, from the same components as its availability."""

    def __init__(self, wiring: Wiring, cable_routes: Mapping[str, Sequence[str]]) -> None:
        self._parts = {part.id: part for part in wiring.parts}
        self._variables = {variable.id: variable.gate for variable in wiring.variables}
        self._gates: dict[Loss, list[Gate]] = {}
        for effect in wiring.effects:
            for loss in effect.losses:
                self._gates.setdefault(loss, []).append(self._over_parts(effect.gate))
        for name, link_ids in cable_routes.items():
            for link_id in link_ids:
                self._gates[Loss(LossKind.LINK, link_id)] += self._gates.get(Loss(LossKind.ROUTE, name), ())

    def per_year(self, instants: tuple[Instant, ...]) -> float | None:
        """Return the expected number of such events a year; None if one of its faults has no figures.

        Faults coincide when one component causes them all, or when the last strikes while the others await repair.
        """
        losses = [loss for instant in instants for loss in instant]
        if not all(loss in self._gates for loss in losses):
            return None
        gates = [Gate(False, tuple(self._gates[loss])) for loss in losses]
        in_all = frozenset.intersection(*(frozenset(gate.names()) for gate in gates))
        common = frozenset(name for name in in_all if all(gate.holds(name.__eq__) for gate in gates))
        rates = [self._rate(gate, common) for gate in gates]
        first = len(losses) - len(instants[-1])
        earlier = prod(rate.unavailability for rate in rates[:first])
        at_once = sum(self._rate(name).per_year for name in sorted(common)) if len(instants) == 1 else 0.0
        return earlier * _all_of(rates[first:]).per_year + at_once

    def _over_parts(self, gate: Gate) -> Gate:
        inputs = (
            self._over_parts(child) if isinstance(child, Gate) else self._variables[child] for child in gate.parts
        )
        return Gate(gate.needs_all, tuple(inputs))

    def _rate(self, node: Gate | str, working: frozenset[str] = frozenset()) -> _Rate:
        """Return the rate of a gate or a component, given that the ``working`` components do not fail."""
        if isinstance(node, Gate):
            rates = [self._rate(child, working) for child in node.parts]
            return _all_of(rates) if node.needs_all else _any_of(rates)
        if node in working:
            return _Rate(0.0, 0.0)
        part = self._parts[node]
        return _Rate(_HOURS_PER_YEAR / (part.mttf_h.base + part.mttr_h.base), part.unavailability)


def _any_of(rates: Sequence[_Rate]) -> _Rate:
    return _Rate(sum(rate.per_year for rate in rates), sum(rate.unavailability for rate in rates))


def _all_of(rates: Sequence[_Rate]) -> _Rate:
    whole = _Rate(0.0, 1.0)
    for rate in rates:
        whole = _Rate(
            whole.per_year * rate.unavailability + rate.per_year * whole.unavailability,
            whole.unavailability * rate.unavailability,
        )
    return whole
