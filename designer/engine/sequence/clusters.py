"""What a simulation needs of the cluster, or the two clusters, that it runs on."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple, Protocol

from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.event_queue import EventQueue, QueuedEvent
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Step
from designer.engine.sequence.rules import ActionRules


class RunningClusters(Protocol):
    """The mutable part of one run: the present state, the time and the event queue.

    Two clusters also have *stories*: generators that act over time, such as a failover. A story is not in the event
    queue, and continues at ``next_story_us``.
    """

    plan: Plan
    start: ClusterState
    agenda: EventQueue
    rules: ActionRules

    @property
    def state(self) -> ClusterState: ...

    @property
    def now_us(self) -> int: ...

    @property
    def next_story_us(self) -> int | None: ...

    def has_settled(self) -> bool: ...

    def branch(self) -> RunningClusters:
        """Return an independent copy of settled clusters, with the present state as its ``start``."""

    def record_consequences(self) -> Iterable[Step]:
        """Return the steps that follow from the events so far but that no event records itself.

        It is called before the schedule is asked for the next action. A single cluster has no such steps.
        """

    def handle(self, entry: QueuedEvent) -> Iterable[Step]: ...

    def continue_story(self) -> Iterable[Step]: ...

    def forget_moves(self) -> None:
        """Empty the state's ``moved``, so that a long run does not carry every earlier move along."""

    def planned_off(self, end: ClusterState) -> set[str]:
        """Return the VMs that stay off as their tier plans, in any state of the run."""

    def violations(self, before: ClusterState, step: Step) -> tuple[Violation, ...]: ...


class Occasion(NamedTuple):
    """A time, and the index of the action from which what then happens follows."""

    time_us: int
    action: int | None


VmOperation = Callable[[EventContext, Sequence[str]], None]
"""Changes these VMs in the cluster that has them."""


class BareClusters(RunningClusters, Protocol):
    """The clusters without their backup, which acts on them from outside."""

    def branch(self) -> BareClusters: ...

    def apply(self, occasion: Occasion, operation: VmOperation, vm_ids: Sequence[str]) -> Iterable[Step]:
        """Carry out the operation in each cluster that has some of the VMs, or else in the first."""

    def replicate_anew(self, vm_ids: Sequence[str], /) -> Iterable[Step]:
        """Send the whole disks of restored VMs to their replicas, if they have any."""
