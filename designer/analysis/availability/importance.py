"""Component importance measures and minimal cut sets: single points of failure and double failures."""

from collections.abc import Callable
from copy import replace
from functools import cache
from itertools import islice

from msgspec import Struct

from designer.analysis.availability.logic.bdd import TRUE
from designer.analysis.availability.logic.states import STOPPED, instants_of
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.single_verdicts import verdicts_of
from designer.base.texts import Message, as_message, msg, sentences
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Instant, describe
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.single_failures import left_down, worse_ending
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import evaluate_in_turn, first_verdicts
from designer.resilience.evaluation.vote_texts import tie_break_text

_RACE = msg("The sites race for the witness, and this is the worse ending; the annual downtime counts the usual one.")

_RankedCutSet = tuple[float, tuple[int, ...]]
"""A cut set after its negated probability, so that the most probable sorts first."""
_InTurn = Callable[[Instant, Instant], Verdict]


class Measures(Struct, frozen=True):
    """Importance measures of a component for the exact unavailability; None where that is 0.

    ``birnbaum`` is the marginal importance, negative where the failure helps. ``critical`` is the critical importance
    factor (CIF), ``diagnostic`` the diagnostic importance factor (DIF), ``achievement`` the risk achievement worth
    (RAW) and ``reduction`` the risk reduction worth (RRW).
    """

    birnbaum: float
    critical: float | None
    diagnostic: float | None
    achievement: float | None
    reduction: float | None


def measures(birnbaum: float, down: float, whole: float) -> Measures:
    """Compute the measures of a component of unavailability ``down`` for a top event of probability ``whole``."""
    if whole <= 0.0:
        return Measures(birnbaum, None, None, None, None)
    critical = down * birnbaum / whole
    rest = whole - down * birnbaum
    return Measures(
        birnbaum=birnbaum,
        critical=critical,
        diagnostic=down + (1.0 - down) * critical,
        achievement=1.0 + (1.0 - down) * birnbaum / whole,
        reduction=whole / rest if rest > 0.0 else None,
    )


class OutageCutSet(Struct, frozen=True):
    """A cut set: the failures ``ids`` together stop some VM until a repair or manual intervention.

    ``probability`` is the fraction of time in which they coincide.
    """

    ids: tuple[str, ...]
    title: Message
    outcome: Outcome
    reason: Message
    probability: float

    @property
    def sentence(self) -> Message:
        if len(self.ids) == 1:
            return msg("Single failure: {what}. {why}", what=self.title, why=self.reason)
        return msg("Failure: {what}. {why}", what=self.title, why=self.reason)


def single_points(
    structure: Structure, down: dict[str, float], design: Design | None = None
) -> tuple[OutageCutSet, ...]:
    """Find the single points of failure, in variable order. ``down`` holds the unavailability of every variable.

    The structure function takes a race as won by its default side, and ignores memory. With the ``design``, a failure
    also counts if its worse ending leaves VMs down, as it does for the rules and the targets.
    """
    cut_sets, endings = list[_RankedCutSet](), dict[int, Verdict | None]()
    is_stopped = cache(structure.judge.is_stopped)
    for at, variable in enumerate(structure.wiring.variables):
        if not variable.has_single_cause:
            continue
        losses = structure.wiring.losses_when({variable.id})
        endings[at] = _ending(design, losses, is_stopped=is_stopped(losses)) if design else None
        if (endings[at] or is_stopped(losses)) and not (design and _is_planned(structure, design, losses)):
            cut_sets.append((-down[variable.id], (at,)))
    return tuple(_cause(structure, ids, -weight, endings[ids[0]]) for weight, ids in _by_event(structure, cut_sets))


def _is_planned(structure: Structure, design: Design, losses: Instant) -> bool:
    """Whether the failure leaves down only VMs that stay off as planned."""
    if not structure.judge.from_backup:
        return False
    ending = worse_ending(verdicts_of(design)(losses))
    return bool(ending.left_out) and not left_down(ending)


def _ending(design: Design, losses: Instant, *, is_stopped: bool) -> Verdict | None:
    """Return the rules' verdict if it explains why the model stops VMs, or else a worse ending that leaves VMs down."""
    verdict = verdicts_of(design)(losses)
    if is_stopped:
        is_same = instants_of(design, losses) == (losses,) and tie_break_text(design, verdict.quorum) is None
        return verdict if is_same else None
    ending, race = worse_ending(verdict), _RACE if verdict.branches else None
    return replace(ending, reason=sentences(race, ending.reason)) if left_down(ending) else None


def pairs(
    structure: Structure, down: dict[str, float], most: int, follows: Design | None = None
) -> tuple[OutageCutSet, ...]:
    """Find the ``most`` likeliest minimal cut sets of order two.

    A single event that needs two failed components (both adapters of a node) also counts. ``follows`` is the design if
    it uses dynamic quorum: the votes are then adjusted between the first failure and the second.
    """
    variables = structure.wiring.variables
    cut_sets: list[_RankedCutSet] = [
        (-down[variable.id], (at,))
        for at, variable in enumerate(variables)
        if _stops_alone(structure, at) and not variable.has_single_cause
    ]
    harmless = dict.fromkeys(at for at in range(len(variables)) if not _stops_alone(structure, at))
    for first in harmless:
        _, together = structure.diagram.with_one_more(structure.stopped, frozenset({first}))
        cut_sets += [
            (-down[variables[first].id] * down[variables[other].id], (first, other))
            for other in together
            if other > first and other in harmless
        ]
    cut_sets = sorted(_by_event(structure, cut_sets))
    if follows is None:
        return tuple(_cause(structure, ids, -weight) for weight, ids in cut_sets[:most])
    reduced = structure.reduced(follows)
    in_turn = _in_turn(follows, verdicts_of(follows))
    sieve = None if reduced is follows else _in_turn(reduced, first_verdicts(reduced))
    causes = (
        _cause(structure, ids, -weight) if len(ids) == 1 else _sequential_cause(structure, ids, -weight, in_turn)
        for weight, ids in cut_sets
        if len(ids) == 1 or sieve is None or _stopping_order(structure, ids, sieve) is not None
    )
    return tuple(islice((cause for cause in causes if cause is not None), most))


def _in_turn(design: Design, verdict_of: Callable[[Instant], Verdict]) -> _InTurn:
    return lambda first, second: evaluate_in_turn(design, (first, second), verdict_of)


def _by_event(structure: Structure, cut_sets: list[_RankedCutSet]) -> list[_RankedCutSet]:
    """Merge cut sets that describe the same event, keeping the position and variables of the first.

    Their probabilities are added (rare-event approximation).
    """
    variables = structure.wiring.variables
    joined: dict[tuple[str, ...], _RankedCutSet] = {}
    for weight, ids in cut_sets:
        event = tuple(variables[at].event for at in ids)
        before, first = joined.get(event, (0.0, ids))
        joined[event] = (before + weight, first)
    return list(joined.values())


def _sequential_cause(
    structure: Structure, struck: tuple[int, ...], probability: float, in_turn: _InTurn
) -> OutageCutSet | None:
    """Return the pair in the order that stops some VM; None if the cluster survives both orders."""
    order = _stopping_order(structure, struck, in_turn)
    if order is None:
        return None
    instants, verdict = order
    if verdict is None:
        return _cause(structure, struck, probability)
    names = tuple(structure.wiring.variables[at].event for at in struck)
    return OutageCutSet(names, describe(structure.judge.design, instants), verdict.outcome, verdict.reason, probability)


def _stopping_order(
    structure: Structure, struck: tuple[int, ...], in_turn: _InTurn
) -> tuple[tuple[Instant, ...], Verdict | None] | None:
    """Return the first order that stops some VM, and its verdict unless the failures only act together."""
    for order in (struck, struck[::-1]):
        first = structure.losses({order[0]}.__contains__)
        second = tuple(loss for loss in structure.losses(frozenset(order).__contains__) if loss not in first)
        if not (first and second):
            return (), None
        verdict = in_turn(first, second)
        if not STOPPED.isdisjoint(structure.judge.levels(verdict).values()):
            return (first, second), verdict
    return None


def _stops_alone(structure: Structure, at: int) -> bool:
    return structure.diagram.value_in(structure.stopped, frozenset({at})) == TRUE


def _cause(
    structure: Structure, struck: tuple[int, ...], probability: float, verdict: Verdict | None = None
) -> OutageCutSet:
    names = tuple(structure.wiring.variables[at].event for at in struck)
    losses = structure.losses(frozenset(struck).__contains__)
    verdict = verdict or structure.judge.verdict(losses)
    title = describe(structure.judge.design, (losses,)) if losses else as_message(names[0])
    return OutageCutSet(names, title, verdict.outcome, verdict.reason, probability)
