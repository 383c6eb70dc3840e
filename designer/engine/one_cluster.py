"""Run a design that is a single cluster: give each event to the reducer, and queue what it schedules."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from designer.engine.cluster.recovery import beyond_recovery
from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.event_queue import EventQueue, Priority, QueuedEvent
from designer.engine.kernel.events import EvaluateStorage
from designer.engine.kernel.safety import Violation, violations
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Step
from designer.engine.sequence.clusters import Occasion, VmOperation
from designer.engine.sequence.rules import ActionRules
from designer.engine.sequence.settled import has_settled
from designer.engine.step import EventResult, carry_out, react
from designer.infrastructure.storage.pair import COPYING
from designer.model.design import Design
from designer.resilience.failover.planned_off import off_as_planned


def due_at_start(start: ClusterState) -> tuple[QueuedEvent, ...]:
    """Return the events due at time 0: pairs that start in mid-resync continue to copy."""
    if not any(pair.state in COPYING for pair in start.pairs):
        return ()
    return (QueuedEvent(0, Priority.STORAGE, 1, EvaluateStorage(parts=False)),)


class OneCluster:
    """One run of a single cluster, as :class:`designer.engine.sequence.clusters.RunningClusters` describes it."""

    next_story_us = None

    def __init__(self, design: Design, begins_at_min: int) -> None:
        self.plan, self.start = compile_design(design, begins_at_min)
        self.state, self.now_us = self.start, 0
        self.agenda = EventQueue(due_at_start(self.start))
        self.rules = ActionRules(self.plan)
        self._next_n = 1

    def has_settled(self) -> bool:
        return has_settled(self.agenda, self.now_us, self.state)

    def branch(self) -> OneCluster:
        twin = with_own_collections(self)
        twin.start, twin.agenda = self.state, with_own_collections(self.agenda)
        return twin

    def record_consequences(self) -> Iterable[Step]:
        return ()

    def continue_story(self) -> Iterable[Step]:
        return ()

    def handle(self, entry: QueuedEvent) -> Iterable[Step]:
        self.now_us = entry.time_us
        return self._take(react(self.plan, self.state, entry, self._next_n))

    def apply(self, occasion: Occasion, operation: VmOperation, vm_ids: Sequence[str]) -> Iterable[Step]:
        self.now_us = occasion.time_us
        context = EventContext(self.plan, self.state, now_us=self.now_us, next_n=self._next_n, cause=None)
        context.action = occasion.action
        return self._take(carry_out(context, lambda context: operation(context, vm_ids)))

    def replicate_anew(self, _vm_ids: Sequence[str], /) -> Iterable[Step]:
        return ()

    def _take(self, effect: EventResult) -> Iterable[Step]:
        self.state = effect.state
        for call in effect.calls:
            self.agenda.enter(call.time_us, call.priority, call.event, call.cause, action=call.action)
        self._next_n += len(effect.steps)
        return effect.steps

    def forget_moves(self) -> None:
        if self.state.moved:
            self.state = replace(self.state, moved=())

    def planned_off(self, end: ClusterState) -> set[str]:
        return off_as_planned(self.plan.design, self.plan.down(end), beyond_recovery(self.plan, end))

    def violations(self, before: ClusterState, step: Step) -> tuple[Violation, ...]:
        return violations(self.plan, before, step.state, step.n)
