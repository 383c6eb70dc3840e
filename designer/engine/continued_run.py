"""Play a scenario whose later actions depend on what its earlier ones leave.

An administrator sees which pairs are stale only after the repair, and then resumes those. So the caller plays the
failure and the repair, looks at the state, and plays the same actions with the resumption added. The run then goes on
from the state that it has reached. If an added action would have come before the cluster settled, it starts again, so
the steps are always those of the whole scenario.
"""

from collections.abc import Iterator
from itertools import chain

from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Step
from designer.engine.run import EventLoop, shorten_interrupted
from designer.model.design import Design
from designer.model.scenario import Action, Movement, MovementKind, Scenario

_EMPTY = Scenario(id="continued", name="continued")


class ContinuedRun:
    """A run of a single cluster that can be given further actions. It checks no invariants."""

    _played: tuple[Action, ...]
    _steps: list[Step]

    def __init__(self, design: Design) -> None:
        self._plan, self._start = compile_design(design, _EMPTY.begins_at_min)
        self._rewind()

    @property
    def end(self) -> ClusterState:
        """The state after the last step."""
        return self._steps[-1].state if self._steps else self._start

    @property
    def total_us(self) -> int:
        return max((step.end_us for step in self._steps), default=0)

    def play(self, actions: tuple[Action, ...]) -> None:
        """Play until the cluster has settled. ``actions`` are all of the scenario's, including those played before."""
        for step in self._further_steps(actions, None):
            shorten_interrupted(self._steps, self.end, step)
            self._steps.append(step)
        self._played = actions

    def finish_with_failback(self, actions: tuple[Action, ...]) -> Iterator[Step]:
        """Return all steps of the actions and a manual failback. The new ones are played as they are read."""
        has_window = any(group.failback_start_h is not None for group in self._plan.returning)
        if has_window and actions == self._played:
            # The run may have waited for the window of an automatic failback, which a manual one does not.
            self._rewind()
        further = self._further_steps(actions, Movement(kind=MovementKind.FAILBACK))
        steps = chain(self._steps, further)
        self._rewind()  # the event loop now belongs to the caller
        return steps

    def _further_steps(self, actions: tuple[Action, ...], movement: Movement | None) -> Iterator[Step]:
        if not self._can_go_on(actions):
            self._rewind()
        added = actions[len(self._played) :]
        return self._loop.steps(_EMPTY.evolve(movement=movement, actions=added))

    def _can_go_on(self, actions: tuple[Action, ...]) -> bool:
        count = len(self._played)
        if not count or actions[:count] != self._played:
            return False
        return all(action.at_ms * US_PER_MS > self._loop.now_us for action in actions[count:])

    def _rewind(self) -> None:
        self._loop = EventLoop(self._plan, self._start)
        self._played = ()
        self._steps = []
