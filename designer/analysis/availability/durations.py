"""How long each transition of a group of VMs lasts, according to the evaluator."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from math import prod

from designer.analysis.availability.logic.frequencies import LEVEL_AFTER, DowntimeKind
from designer.analysis.availability.logic.state_space import State, StateSpace, Transition
from designer.analysis.availability.logic.states import level_of
from designer.base.grouping import multimap
from designer.base.lazy import cached_property
from designer.resilience.cluster.outcome import VmVerdict

US_PER_HOUR = 3_600_000_000
_RARE = 1e-3
"""Frequency, relative to the most frequent restart, below which a restart is evaluated on one symmetric node only."""
_REMOTE = 1e-6
"""Frequency, relative to the most frequent transition of its kind, below which a transition takes that one's time."""

_RECOVERY_AT = {level: kind for kind, level in LEVEL_AFTER.items() if kind is not DowntimeKind.OUT}

Recoveries = tuple[tuple[DowntimeKind, float, float], ...]
"""How VMs come back, each way with their share and mean hours. Placement limits can send some another way, or none."""
Hours = dict[Transition, Recoveries]
"""The recoveries after a transition, by the variable that triggers it."""
_States = dict[Transition, State]
"""The variables that are down after a transition, by the variable that triggers it."""


def transition_states(diagram: StateSpace, level: int, likeliest: Mapping[Transition, State]) -> _States:
    """Return the state after each transition of a level function, given the other failures of the likeliest one."""
    states: _States = {}
    for (variable, change), others in likeliest.items():
        struck = others | {variable}
        is_there = diagram.value_in(level, struck) == LEVEL_AFTER[change]
        states[variable, change] = struck if is_there else others  # else the repair triggers the transition
    return states


class Durations:
    """The recovery times of equivalent VMs. With ``approximate``, rare transitions borrow those of frequent ones."""

    def __init__(  # noqa: PLR0917 - the durations depend on all of these
        self,
        verdicts_of: Callable[[Iterable[int], Iterable[str]], Iterable[VmVerdict]],
        states: _States,
        vms: tuple[str, ...],
        down: list[float],
        per_hour: Sequence[float],
        *,
        approximate: bool,
    ) -> None:
        """``down`` and ``per_hour`` are the base unavailabilities and failure frequencies."""
        self._verdicts_of = verdicts_of
        self._states = states
        self._down = down
        self._per_hour = per_hour
        self._approximate = approximate
        self.borrowed: frozenset[Transition] = frozenset()
        """The transitions that are timed in the state of another."""
        if approximate:
            self._states = self._without_remote_states()
            self.borrowed = frozenset(key for key, state in states.items() if state != self._states[key])
        self.hours = self._hours_of(vms, {}, self._states)

    def on_symmetric_node(self, vms: tuple[str, ...], exchanged: Mapping[int, int]) -> Hours:
        """Return the durations for the VMs of another node, whose variables ``exchanged`` swaps in.

        With ``approximate`` only the frequent transitions are evaluated. Nodes differ in their start queues and
        triggers in their detection times, so a rare one differs by as much as the most frequent one does.
        """
        if not (self._approximate and self._states):
            return self._hours_of(vms, exchanged, self._states)
        often = self._frequencies
        main = max(often, key=often.__getitem__)
        computed = self._hours_of(vms, exchanged, (key for key in often if key not in self.rare))
        for key in self.rare:
            shift = _mean_hours(self.hours[key]) - _mean_hours(self.hours[main])
            computed[key] = tuple((kind, share, max(0.0, hours + shift)) for kind, share, hours in computed[main])
        return computed

    @cached_property
    def rare(self) -> frozenset[Transition]:
        """The transitions that :meth:`on_symmetric_node` does not evaluate."""
        often = self._frequencies if self._approximate else {}
        least = _RARE * max(often.values(), default=0.0)
        return frozenset(key for key in often if often[key] < least)

    def _hours_of(self, vms: Sequence[str], exchanged: Mapping[int, int], keys: Iterable[Transition]) -> Hours:
        """Return the VMs' recoveries after these transitions, each in its likeliest state."""
        verdicts = {key: self._verdicts_of({exchanged.get(at, at) for at in self._states[key]}, vms) for key in keys}
        return {key: _recoveries(tuple(own)) for key, own in verdicts.items()}

    def _without_remote_states(self) -> _States:
        """Replace the state of each remote transition with that of the most frequent one of its kind."""
        often = self._frequencies
        main = {key[1]: key for key in sorted(often, key=often.__getitem__)}
        return {
            key: self._states[main[key[1]]] if often[key] < _REMOTE * often[main[key[1]]] else state
            for key, state in self._states.items()
        }

    @cached_property
    def _frequencies(self) -> dict[Transition, float]:
        """How often per hour each transition happens in its likeliest state, at the base rates."""
        down, per_hour = self._down, self._per_hour
        return {
            key: per_hour[key[0]] * prod(down[at] for at in state if at != key[0])
            for key, state in self._states.items()
        }


def _recoveries(vms: Sequence[VmVerdict]) -> Recoveries:
    times = multimap((level_of(vm), vm.rto_us or 0) for vm in vms)
    return tuple(
        (kind, len(own) / len(vms), sum(own) / len(own) / US_PER_HOUR)
        for level, kind in _RECOVERY_AT.items()
        if (own := times.get(level))
    )


def _mean_hours(recoveries: Recoveries) -> float:
    return sum(share * hours for _, share, hours in recoveries)
