"""Which action an outage, a move or a loss follows from. The story is replayed without its later actions to find out.

If "fail the LAN" alone stops VM-03 at 24 s, then a drain that began at 5 s is not to blame for that.
"""

from collections.abc import Callable

from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Scenario
from tests.support.ledger import readings
from tests.support.ledger.aims import MOVES_OF_ONE_VM, to_move
from tests.support.ledger.ledger import Ledger, Span, Turn

Listing = Callable[[Ledger], list[Span]]
"""Takes the spans of one sort from a ledger, such as its outages."""


class Blame:
    def __init__(self, ledger: Ledger) -> None:
        self._ledger = ledger
        self._replays: dict[int, Ledger] = {}
        self._replays_without: dict[int, Ledger] = {}

    def causes(self, span: Span, listing: Listing) -> set[int]:
        """Return the number of the action that brings the span about.

        There are several if a later action has only shifted what an earlier one would have brought about anyway.
        """
        turns = [turn for turn in self._ledger.turns if turn.first < span.first]
        causes = set()
        for turn in reversed(turns):
            # A move that this action interrupts is tried again for the earlier one.
            is_move = span in self._ledger.moves
            spans = listing(self._before(turn))
            anyway = (other for other in spans if (other.end if is_move else other.first) > turn.first)
            starts_us = {
                other.start_us for other in anyway if (other.subject, other.value) == (span.subject, span.value)
            }
            if span.start_us not in starts_us:
                causes.add(turn.number)
            if not starts_us:
                break
        return causes | self._shutdowns_at(span) | self._requests_for(span) | self._joint_causes(span, listing, causes)

    def _joint_causes(self, span: Span, listing: Listing, causes: set[int]) -> set[int]:
        """Return the requests under way without which there would be no such span either.

        An evacuation that finds room only on a node that is repaired meanwhile still owns the pauses of its moves.
        """
        under_way = (turn for turn in self._ledger.turns if turn.first < span.first <= turn.last)
        requests = (turn for turn in under_way if turn.action.kind != "fail" and turn.number not in causes)
        joint = set()
        for turn in requests:
            anyway = (other for other in listing(self._without(turn)) if other.end_us > turn.start_us)
            if all(other.subject != span.subject for other in anyway):
                joint.add(turn.number)
        return joint

    def _requests_for(self, span: Span) -> set[int]:
        """Return the requests to move this very VM. One that takes the place of a drain's has a part in the move."""
        requests = (turn for turn in self._ledger.turns if turn.action.kind in MOVES_OF_ONE_VM)
        own = (turn for turn in requests if turn.action.target == span.subject)
        return {turn.number for turn in own if turn.first < span.first <= turn.last}

    def _shutdowns_at(self, span: Span) -> set[int]:
        """Return the shutdowns that stop the VM or switch a part off just then, whatever else has a part in it."""
        ledger = self._ledger
        off = (part for part in ledger.spans(readings.broken_parts) if part.value == "off")
        is_part_off = any(part.first <= span.first and span.start_us in self._effects_us(part) for part in off)
        is_stopped = span.value == "stopping" and any(node.is_stopping for node in ledger.states[span.first].nodes)
        if not (is_part_off or is_stopped):
            return set()
        shutdowns = (turn for turn in ledger.turns if turn.action.kind == "shutdown")
        return {turn.number for turn in shutdowns if turn.first < span.first <= turn.last}

    def _effects_us(self, switched_off: Span) -> set[int]:
        """Return when a part that is switched off can stop VMs: at once, or at the count of the votes that follows."""
        counts = self._ledger.steps_of_kind("quorum-lost", "quorum-retained", after=switched_off.first)
        return {switched_off.start_us, *(self._ledger.times_us[index] for index in counts[:1])}

    def changes_end(self, turn: Turn, outage: Span) -> bool:
        """Whether the outage would not have ended as it did without this action and the later ones."""
        ends = {(other.subject, other.end_us) for other in self._before(turn).outages if other.is_over}
        return (outage.subject, outage.end_us) not in ends

    def down_without(self, turn: Turn) -> set[str]:
        """Return the VMs that would not serve at the end of this action if it had done nothing."""
        replay = self._without(turn)
        return replay.homes.keys() - replay.serving(replay.turns[turn.number].last)

    def settled_us(self, turn: Turn) -> int:
        """Return when the cluster has settled after this action and those that overlap it, whatever a wait adds."""
        actions = [
            other.action for other in self._ledger.turns if other.number <= turn.number or other.first < turn.last
        ]
        for other in self._ledger.turns[: len(actions)]:
            if other.action.wait_ms and other.last > turn.first and other != turn:
                wait_ms = max(turn.start_us - other.start_us, 0) // 1000
                actions[other.number] = other.action.evolve(wait_ms=wait_ms)
        return self._played(actions).end_us

    def undisturbed_end_us(self, turn: Turn) -> int | None:
        """Return when the action's last step happens; None if another action has a part in its course."""
        ledger = self._ledger
        others = ledger.others_under_way(turn)
        if not others:
            return ledger.times_us[turn.last]
        own_vms = to_move(ledger, turn.action, turn.first)
        is_overruled = any(other.action.kind in MOVES_OF_ONE_VM and other.action.target in own_vms for other in others)
        if others[0].number < turn.number or is_overruled:
            return None
        alone = self._before(ledger.turns[turn.number + 1])
        last = alone.turns[turn.number].last
        is_same_course = _steps(alone, turn.first, last) <= _steps(ledger, turn.first, turn.last)
        return alone.times_us[last] if is_same_course else None

    def least_end_us(self, turn: Turn) -> int:
        """Return the earliest that the action can end: when its work would alone, or when the next one begins."""
        later = [other for other in self._ledger.others_under_way(turn) if other.number > turn.number]
        if not later or len(later) < len(self._ledger.others_under_way(turn)):
            return turn.start_us
        alone = self._before(later[0])
        work = (span for span in alone.spans(readings.work) if turn.first < span.end <= alone.turns[turn.number].last)
        return min(later[0].start_us, max((span.end_us for span in work), default=turn.start_us))

    def _before(self, turn: Turn) -> Ledger:
        """Return the ledger of the actions before this one. A wait follows them, in which their timers run out."""
        if turn.number not in self._replays:
            ledger = self._ledger
            wait = Action(kind=ActionKind.WAIT, wait_ms=(ledger.end_us - turn.start_us) // 1000 + 1)
            self._replays[turn.number] = self._played([*(other.action for other in ledger.turns[: turn.number]), wait])
        return self._replays[turn.number]

    def _without(self, turn: Turn) -> Ledger:
        """Return the ledger in which an empty wait replaces this action, up to the last action that overlaps it."""
        if turn.number not in self._replays_without:
            actions = [other.action for other in self._ledger.turns if other.first < turn.last]
            actions[turn.number] = Action(kind=ActionKind.WAIT, wait_ms=1, after_ms=turn.action.after_ms)
            self._replays_without[turn.number] = self._played(actions)
        return self._replays_without[turn.number]

    def _played(self, actions: list[Action]) -> Ledger:
        design, scenario = self._ledger.design, Scenario(id="replay", name="replay", sequence=tuple(actions))
        return Ledger(design, run(design, scenario, checks_invariants=False))


def _steps(ledger: Ledger, first: int, last: int) -> set[tuple[int, str, str]]:
    indices = range(first + 1, last + 1)
    return {(ledger.times_us[index], ledger.kinds[index], ledger.subjects[index]) for index in indices}
