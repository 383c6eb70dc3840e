"""Find out what an overlapping failure is to blame for, by playing the run again without it.

The steps cannot always show that. If a site fails, and the witness three seconds later, the site's VMs may stay down
for either reason. And if two failures come at the same instant, the cluster reacts to both at once. A replay takes as
long as the run, so one is played only when such a question comes up, and only once for each action.
"""

from collections.abc import Callable, Iterable, Sequence

from msgspec import Struct

from designer.engine.kernel.outages import OutageStart
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.tracking.differences import changed_places
from designer.engine.sequence.schedule import ActionSpan
from designer.model.scenario import ActionKind

Replay = Callable[[ActionSpan, ActionSpan], Iterable[ClusterState]]
"""Yields the states of a run in which the first action does nothing, from the start until the second has ended."""


class _Course(Struct, frozen=True):
    """The outages that begin in a replay, and the VMs that are down at its end."""

    outage_starts: set[OutageStart]
    down: set[str]


class Counterfactuals:
    """Answers what would have happened without one of the closed ``spans``. Actions are known by their index."""

    def __init__(self, spans: Sequence[ActionSpan], replay: Replay) -> None:
        self._spans, self._replay = spans, replay
        self._courses: dict[int, _Course] = {}
        self._simultaneous: dict[int, list[int]] = {}

    def is_down_without(self, action: int, vm_id: str) -> bool:
        """Whether the VM would be down at the action's end even if the action had done nothing."""
        return vm_id in self._course_without(action).down

    def cause_of(self, outage: OutageStart, recorded: int | None) -> int | None:
        """Return the action that caused an outage, given the one that the engine has ``recorded``.

        That is another one only if it is a failure of the same instant, and the outage begins without the recorded one.
        """
        if recorded is None:
            return None
        if recorded not in self._simultaneous:
            self._simultaneous[recorded] = self._simultaneous_failures(self._spans[recorded])
        others = self._simultaneous[recorded]
        if not others or outage not in self._course_without(recorded).outage_starts:
            return recorded
        return next((other for other in others if outage not in self._course_without(other).outage_starts), recorded)

    def _simultaneous_failures(self, span: ActionSpan) -> list[int]:
        if span.action.kind is not ActionKind.FAIL:
            return []
        failures = []
        for other in self._spans:
            is_other_failure = other is not span and other.action.kind is ActionKind.FAIL and other.refusal is None
            overlaps = other.first_step < span.end_step and span.first_step < other.end_step
            if is_other_failure and overlaps and other.start_us == span.start_us:
                failures.append(other.index)
        return failures

    def _course_without(self, action: int) -> _Course:
        if action not in self._courses:
            # An action that does nothing can be over before the next failure of the same instant has begun.
            last = max((action, *self._simultaneous_failures(self._spans[action])))
            self._courses[action] = _course_of(self._replay(self._spans[action], self._spans[last]))
        return self._courses[action]


def _course_of(states: Iterable[ClusterState]) -> _Course:
    later_states = iter(states)
    before = next(later_states)
    outage_starts: set[OutageStart] = set()
    for state in later_states:
        changed = (state.vms[place] for place in changed_places(before.vms, state.vms))
        outage_starts.update((vm.id, vm.down_since_us) for vm in changed if vm.down_since_us is not None)
        before = state
    return _Course(outage_starts, {vm.id for vm in before.vms if vm.down_since_us is not None})
