"""What the annual downtime asks of the states of a design, whichever way they are stored.

A state is a set of failed variables, and a function gives each state a terminal: false or true, or a VM's level. The
rules of the design are built as such functions, and then weighed with the probabilities of the states.

There are two state spaces. A :class:`~.weighted_bdd.WeightedBdd` holds every state, and is exact for any MTTF and MTTR.
A :class:`~.table.TruthTable` lists only the likely states, and is much quicker to build.
"""

from collections.abc import Mapping, Sequence
from typing import Protocol

from msgspec import Struct

from designer.analysis.availability.logic.frequencies import DowntimeKind
from designer.infrastructure.topology.algebra import Algebra

State = frozenset[int]
"""The variables that are down."""
Transition = tuple[int, DowntimeKind]
"""The variable that triggers a transition, and the kind of that transition."""


class TransitionQuery(Struct, frozen=True):
    """Asks which variables, except those ``left_out``, trigger the ``changes`` of a VM's ``level`` function."""

    level: int
    changes: tuple[DowntimeKind, ...]
    left_out: frozenset[int]


class TransitionChances(Struct, frozen=True):
    """The probabilities behind one kind of transition.

    ``at_level`` is that of the level to which it leads. ``critical`` holds, for each variable that can trigger it, the
    probability that the other variables are in a state in which it does.
    """

    at_level: float
    critical: Mapping[int, float]


ChancesByKind = Mapping[DowntimeKind, TransitionChances]


class Transitions(Protocol):
    """The answers to several queries. ``down`` holds the unavailability of each variable."""

    @property
    def size(self) -> int:
        """How many values :meth:`chances` holds at once."""

    def likeliest_states(self, query: TransitionQuery) -> Mapping[Transition, State]:
        """Return the likeliest state in which each transition can happen, except for outages until a repair."""

    def chances(self, down: list[float], *, quick: bool) -> Mapping[TransitionQuery, ChancesByKind]:
        """Return the probabilities behind each query's transitions. ``quick`` allows the use of numpy."""


class WeightedSum(Protocol):
    """A sum of Boolean functions, each times its weight."""

    @property
    def size(self) -> int:
        """How many values :meth:`mean_and_slopes` holds at once."""

    def mean_and_slopes(self, down: list[float]) -> tuple[float, list[float]]:
        """Return the expected value of the sum, and its derivative by each variable's unavailability."""


class StateSpace(Algebra[int], Protocol):
    """Functions of the states, by number: equal functions have one number, and a constant that of its terminal.

    A space knows the variables' unavailabilities at the base MTTF and MTTR. They decide which states are likely.
    """

    base_down: list[float]

    # --- Building functions -------------------------------------------------------------------------------------------

    def down(self, variable: int) -> int:
        """Return the function "this variable is down"."""

    def choose(self, condition: int, then: int, otherwise: int) -> int:
        """If-then-else. ``then`` and ``otherwise`` may have any terminals."""

    def with_terminals(self, function: int, renamed: Sequence[int]) -> int:
        """Replace each terminal ``t`` with ``renamed[t]``."""

    def with_few(self, function: int, sets: Sequence[range], most: int) -> int:
        """Return a function that is no larger, and equal wherever at most ``most`` variables of each set are down."""

    # --- Reading them -------------------------------------------------------------------------------------------------

    def value_in(self, function: int, state: State) -> int:
        """Return the terminal of one state of this space."""

    def with_one_more(self, function: int, down: State) -> tuple[int, dict[int, int]]:
        """Return the terminal after the single failure ``down``, and that after each second failure that changes it."""

    def likeliest_state(self, function: int) -> State:
        """Return the likeliest state in which a Boolean function is true; of equals, that with the earlier failure."""

    # --- Weighing them ------------------------------------------------------------------------------------------------

    def probability(self, function: int) -> float:
        """Return the probability of a Boolean function, at the base MTTF and MTTR."""

    def unlisted_probability(self, down: list[float]) -> float:
        """Return the probability of the states that this space leaves out."""

    def transitions(self, queries: Sequence[TransitionQuery]) -> Transitions:
        """Find the transitions that the queries ask for."""

    def weighted_sum(self, weights: Mapping[int, float]) -> WeightedSum:
        """Return the sum of these Boolean functions, each times its weight."""
