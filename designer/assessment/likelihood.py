"""How often an event happens, from the components' MTTF and MTTR, by the rare-event approximation."""

from collections.abc import Collection
from math import prod

from designer.analysis.availability.logic.components import Part, Wiring
from designer.resilience.cluster.fault_syntax import Instant, Loss

HOURS_PER_YEAR = 8760


class Likelihood:
    """The frequencies of a design's events. Redundant parts of one element count with their common cause only."""

    def __init__(self, wiring: Wiring) -> None:
        self._causes: dict[Loss, list[Part]] = {}
        for part in wiring.parts:
            for loss in dict.fromkeys(wiring.losses(frozenset({part.id}))):
                self._causes.setdefault(loss, []).append(part)

    def per_year(self, instants: tuple[Instant, ...]) -> float | None:
        """Return the expected number of such events a year; None if one of its faults has no figures.

        Faults coincide when one component causes them all, or when the last strikes while the others await repair.
        """
        causes = {loss: self._causes.get(loss, []) for instant in instants for loss in instant}
        if not all(causes.values()):
            return None
        shared = set.intersection(*({part.id for part in parts} for parts in causes.values()))
        own = {loss: [part for part in parts if part.id not in shared] for loss, parts in causes.items()}
        coinciding = sum(
            _per_year(own[last]) * prod(_unavailability(parts) for loss, parts in own.items() if loss != last)
            for last in instants[-1]
        )
        at_once = [part for part in causes[instants[0][0]] if part.id in shared and len(instants) == 1]
        return coinciding + _per_year(at_once)


def _per_year(parts: Collection[Part]) -> float:
    return sum(HOURS_PER_YEAR / (part.mttf_h.base + part.mttr_h.base) for part in parts)


def _unavailability(parts: Collection[Part]) -> float:
    return sum(part.unavailability for part in parts)
