"""The background job that simulates a scenario. It imports no widgets, so that it can run in a worker process."""

from collections import deque
from collections.abc import Sequence
from dataclasses import replace

from designer.base.record import record
from designer.base.texts import Message
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.run import ActionOrigin
from designer.engine.simulation import Simulation
from designer.film.next_action import next_action
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.runbook.scenarios.generate import play_scenario

_MAY_DISCARD = frozenset({ActionKind.REPAIR, ActionKind.FAILOVER, ActionKind.START})


@record
class RunOrder:
    """``known_count`` says how many of the scenario's first actions make up a run that the page already has."""

    design: Design
    scenario: Scenario
    known_count: int = 0


@record
class SuggestedAction:
    """What the administrator would do next. ``lost_us`` is the time of the changes that this would discard."""

    label: Message
    actions: tuple[Action, ...]
    lost_us: int | None = 0


@record
class RunNews:
    """A run without its first ``known_steps``, which need not travel between processes again."""

    rest: Timeline
    known_steps: int = 0
    notes: tuple[Message, ...] = ()
    origins: tuple[ActionOrigin, ...] = ()
    suggestion: SuggestedAction | None = None

    def timeline(self, known: Sequence[Step]) -> Timeline:
        """Return the whole run, given the steps of the one that it continues."""
        if not self.known_steps:
            return self.rest
        return replace(self.rest, steps=(*known[: self.known_steps], *self.rest.steps))


@record
class _Kept:
    simulation: Simulation
    begins_at_min: int
    steps: tuple[Step, ...]

    def is_continued_by(self, order: RunOrder) -> bool:
        return (
            self.begins_at_min == order.scenario.begins_at_min
            and self.simulation.actions == order.scenario.sequence[: order.known_count]
            and (self.simulation.design is order.design or self.simulation.design == order.design)
        )


class Runner:
    """Keeps the simulation of the last sequence, so that an action at its end costs only its own steps.

    A job takes the simulation out while it plays. So two threads never share one, and a job that fails or is cancelled
    leaves none half played.
    """

    def __init__(self) -> None:
        self._kept: deque[_Kept] = deque(maxlen=1)

    def play(self, order: RunOrder) -> RunNews:
        design, scenario = order.design, order.scenario
        kept = self._take()
        if not is_plain_sequence(scenario):
            played = play_scenario(design, scenario)
            suggestion = _suggestion(design, played.scenario, played.timeline)
            return RunNews(played.timeline, 0, played.notes, played.origins, suggestion)
        if kept is None or not kept.is_continued_by(order):
            kept = _Kept(Simulation(design, scenario.begins_at_min), scenario.begins_at_min, ())
        simulation = kept.simulation
        if further := scenario.sequence[len(simulation.results) :]:
            simulation.play(*further)
        timeline = simulation.timeline()
        suggestion = _suggestion(design, scenario, timeline, simulation)
        self._kept.append(_Kept(simulation, scenario.begins_at_min, timeline.steps))
        known_steps = shared_count(kept.steps, timeline.steps)
        return RunNews(replace(timeline, steps=timeline.steps[known_steps:]), known_steps, suggestion=suggestion)

    def _take(self) -> _Kept | None:
        try:
            return self._kept.pop()
        except IndexError:
            return None


def _suggestion(
    design: Design, scenario: Scenario, timeline: Timeline, simulation: Simulation | None = None
) -> SuggestedAction | None:
    """Return the next action. One that may discard changes is tried first, on a branch of the run's ``simulation``."""
    found = next_action(design, scenario, timeline)
    if found is None:
        return None
    if found.actions[0].kind not in _MAY_DISCARD:
        return SuggestedAction(found.label, found.actions)
    if simulation is None:
        simulation = Simulation(design, scenario.begins_at_min, checks_invariants=False)
        simulation.play(*found.scenario.sequence[: -len(found.actions)])
    losses_us = [result.lost_us for result in simulation.branch().play(*found.actions)]
    return SuggestedAction(
        found.label, found.actions, None if None in losses_us else max(filter(None, losses_us), default=0)
    )


_WORKER_RUNNER = Runner()


def play_in_worker(order: RunOrder) -> RunNews:
    """Play with the runner of the process that this is called in, since a simulation cannot be sent to another."""
    return _WORKER_RUNNER.play(order)


def is_plain_sequence(scenario: Scenario) -> bool:
    """Whether a scenario is neither generated nor in the older form. An empty one counts."""
    return scenario.from_runbook is None and scenario.every_action() == scenario.sequence


def shared_count(earlier: Sequence[Step], later: Sequence[Step]) -> int:
    """Count the first steps that a continued run has left untouched."""
    pairs = enumerate(zip(earlier, later, strict=False))
    return next((place for place, (old, new) in pairs if old is not new), min(len(earlier), len(later)))
