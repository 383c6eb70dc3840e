"""The list of the likely states of a design, which are the rows of a :class:`~.table.TruthTable`."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from math import fsum, prod

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.logic.state_space import State

LEAST_PROBABILITY = 1e-10
"""From which a state of three or more failures is listed: three milliseconds a year."""
MOST_STATES = 60_000
"""Enough for the single and double failures of 64 nodes."""
MOST_UNLISTED_MINUTES = 0.05
"""How long the unlisted states may last in a year."""
_MOST_EXPECTED_DOWN = 0.1
"""The mean number of variables that are down, above which no short list is worth looking for."""

_Failed = tuple[int, ...]
"""A state as its variables in ascending order, which takes a quarter of the memory of a set."""


class LikelyStates:
    """States by row, the likeliest first; of equals, that with the earlier failure.

    A listed state is still listed when any of its failures is repaired. ``base_down`` holds the unavailability of each
    variable at the base MTTF and MTTR, and ``base_chances`` the probability of each row.
    """

    def __init__(self, base_down: list[float], states: Iterable[tuple[float, _Failed]]) -> None:
        """``states`` come with their probabilities, in any order."""
        ranked = sorted(states, key=lambda entry: (-entry[0], entry[1]))
        self.base_down = base_down
        self.base_chances = [chance for chance, _ in ranked]
        self._states = [state for _, state in ranked]
        self._row_of = {state: row for row, state in enumerate(self._states)}
        self._rows_with: list[list[int]] = [[] for _ in base_down]
        self._rows_without: list[list[int]] = [[] for _ in base_down]
        for state, row in self._row_of.items():
            for place, variable in enumerate(state):
                repaired = state[:place] + state[place + 1 :]
                self._rows_with[variable].append(row)
                self._rows_without[variable].append(self._row_of[repaired])

    def __len__(self) -> int:
        return len(self._states)

    def state_at(self, row: int) -> State:
        return frozenset(self._states[row])

    def row_of(self, state: State) -> int:
        """Raises ``KeyError`` if the state is not listed."""
        return self._row_of[tuple(sorted(state))]

    def rows_with(self, variable: int) -> Sequence[int]:
        """Return the rows in which the variable is down."""
        return self._rows_with[variable]

    def steps(self, variable: int) -> Iterator[tuple[int, int]]:
        """Yield each pair of rows that differ in this variable only: that before its failure, and that after it."""
        return zip(self._rows_without[variable], self._rows_with[variable], strict=True)

    def chances(self, down: list[float]) -> list[float]:
        """Return the probability of each row for these unavailabilities; those of further variables are ignored."""
        all_up, odds = _all_up_and_odds(down[: len(self.base_down)])
        return [all_up * prod(map(odds.__getitem__, state)) for state in self._states]


def likely_states(down: list[float]) -> LikelyStates | None:
    """List every single and double failure, and the other states of at least :data:`LEAST_PROBABILITY`.

    Returns None if the components are so many or so unreliable that the list is too long, or leaves out too much.
    """
    if sum(down) > _MOST_EXPECTED_DOWN:
        return None
    states = list(islice(_with_probabilities(down), MOST_STATES + 1))
    unlisted_minutes = MINUTES_PER_YEAR * (1.0 - fsum(chance for chance, _ in states))
    if len(states) > MOST_STATES or unlisted_minutes > MOST_UNLISTED_MINUTES:
        return None
    return LikelyStates(down, states)


def _with_probabilities(down: list[float]) -> Iterator[tuple[float, _Failed]]:
    """Yield the states to list, by a depth-first search that adds the likeliest failures first.

    The factors of a probability are multiplied in that order too, so equally likely states have exactly equal figures.
    """
    all_up, odds = _all_up_and_odds(down)
    order = sorted(range(len(down)), key=odds.__getitem__, reverse=True)
    waiting: list[tuple[float, _Failed, int]] = [(all_up, (), 0)]
    while waiting:
        chance, failed, next_place = waiting.pop()
        yield chance, tuple(sorted(failed))
        for place in range(next_place, len(order)):
            variable = order[place]
            with_it = chance * odds[variable]
            if len(failed) >= 2 and with_it < LEAST_PROBABILITY:
                break
            waiting.append((with_it, (*failed, variable), place + 1))


def _all_up_and_odds(down: list[float]) -> tuple[float, list[float]]:
    """Return the probability that nothing is down, and the factor by which each failure changes that of a state."""
    return prod(1.0 - chance for chance in down), [chance / (1.0 - chance) for chance in down]
