"""Play a scenario whose later actions depend on what its earlier ones leave.

An administrator sees which pairs are stale only after the repair, and then resumes those. So the caller plays the
failure and the repair, looks at the state, and plays the same actions with the resumption added. The run then goes on
from the state that it has reached. If an added action would have come before the cluster settled, it starts again, so
the steps are always those of the whole scenario.
"""

from collections.abc import Iterator

from designer.engine.kernel.timeline import Step
from designer.engine.run import iterate, run
from designer.model.design import Design
from designer.model.scenario import Action, Movement, MovementKind, Scenario

_EMPTY = Scenario(id="continued", name="continued")


class ContinuedRun:
    def __init__(self, design: Design) -> None:
        self._design = design

    def play(self, actions: tuple[Action, ...]) -> None:
        timeline = run(self._design, _EMPTY.evolve(actions=actions), checks_invariants=False)
        self.end, self.total_us = timeline.end, timeline.total_us

    def finish_with_failback(self, actions: tuple[Action, ...]) -> Iterator[Step]:
        return iterate(self._design, _EMPTY.evolve(actions=actions, movement=Movement(kind=MovementKind.FAILBACK)))
