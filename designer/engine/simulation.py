"""A run that can be continued: play some actions, look at the state, and play more.

::

    simulation = Simulation(design)
    (result,) = simulation.play(Action(kind=ActionKind.DRAIN, target="p1"))
    if not result.stayed:
        simulation.play(Action(kind=ActionKind.SHUTDOWN, target="p1"))
    timeline = simulation.timeline()

The steps are always those that the whole sequence would give at once. An action whose time has already passed makes the
simulation start again.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import copy, replace
from functools import partial

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.engine.backup.rules import BackupRules
from designer.engine.backup.run import WithBackup
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.events import WaitEnds
from designer.engine.kernel.queries import seen_at
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import ClusterState, NodeStatus, PartHealth
from designer.engine.kernel.timeline import ActionResult, RunOutcome, Step, Timeline
from designer.engine.one_cluster import OneCluster
from designer.engine.replica.rules import TwoClusterRules
from designer.engine.replica.run import TwoClusters
from designer.engine.sequence.clusters import RunningClusters
from designer.engine.sequence.entries import Entry, entry_of
from designer.engine.sequence.results import PlannedOutages, results_of, sequence_outcome
from designer.engine.sequence.rules import ActionRules
from designer.engine.sequence.schedule import ActionSpan, Schedule, TimedSchedule
from designer.engine.sequence.timed_form import last_start_us, outcome_of, timed_entries
from designer.engine.totals import longest_outage_us, memory_sent, shorten_interrupted
from designer.model.design import Design
from designer.model.scenario import USUAL_START_MIN, Action, Scenario

STEP_LIMIT = 1_000_000
"""A longer sequence is refused. A scenario in the timed form is stopped, and evaluated in the state it has reached."""


def rules_for(design: Design) -> ActionRules:
    """Return the rules that say which actions any state of a run of this design allows."""
    plan = Plan(design)
    return BackupRules(plan, ActionRules(plan) if design.replica is None else TwoClusterRules(design))


class Simulation:
    """One run of a design. It raises ``SimulationRefused`` or ``UnknownElement`` for what does not fit the design."""

    _schedule_type: type[Schedule] = Schedule

    def __init__(self, design: Design, begins_at_min: int = USUAL_START_MIN, *, checks_invariants: bool = True) -> None:
        self.design, self._begins_at_min, self._checks_invariants = design, begins_at_min, checks_invariants
        self._begin()

    def _begin(self) -> None:
        self._clusters = self._new_clusters()
        self._schedule = self._schedule_type(self._clusters)
        self._entries: list[Entry] = []
        self._step_count = 0
        self._steps: list[Step] = []
        self._violations: list[Violation] = []
        self._planned = PlannedOutages(partial(_planned_off, self._clusters))
        self.results: list[ActionResult] = []

    def _new_clusters(self, last_action_us: int | None = None) -> RunningClusters:
        if self.design.replica is None:
            return WithBackup(OneCluster(self.design, self._begins_at_min))
        return WithBackup(TwoClusters(self.design, self._begins_at_min, last_action_us))

    @property
    def state(self) -> ClusterState:
        return self._clusters.state

    @property
    def now_us(self) -> int:
        return self._clusters.now_us

    @property
    def rules(self) -> ActionRules:
        return self._clusters.rules

    @property
    def actions(self) -> tuple[Action, ...]:
        """The sequence that has been played."""
        return tuple(result.action for result in self.results)

    def refusal(self, action: Action) -> Message | None:
        """Return why the action would be refused now, or None."""
        return self.rules.refusal(seen_at(self.state, self.now_us), action)

    def play(self, *actions: Action) -> list[ActionResult]:
        """Play further actions until the cluster has settled, and return their results."""
        played = len(self.results)
        entries = [entry_of(self._clusters.plan, action) for action in actions]
        if entries and self._has_passed(entries[0]):
            entries = [*(entry_of(self._clusters.plan, action) for action in self.actions), *entries]
            self._begin()
        self._record(self.steps_of(entries))
        return self.results[played:]

    def branch(self) -> Simulation:
        """Return an independent copy, to try what would happen next. Both must stay in one thread.

        The copy keeps the results so far, but its timeline starts now, and it checks no invariants.
        """
        twin: Simulation = copy(self)
        twin._clusters = clusters = self._clusters.branch()
        twin._schedule = self._schedule.branch(clusters)
        twin._step_count, twin._steps, twin._violations, twin._checks_invariants = 0, [], [], False
        twin._planned = PlannedOutages(partial(_planned_off, clusters))
        twin._planned.starts.update(self._planned.starts)
        twin.results, twin._entries = list(self.results), list(self._entries)
        return twin

    def _has_passed(self, entry: Entry) -> bool:
        """Whether the entry's time has already been reached, so that the run must start again to include it."""
        if entry.after_us is None or not self.results:
            return False
        return self._schedule.last_start_us + entry.after_us <= self.now_us

    def steps_of(self, entries: Sequence[Entry]) -> Iterator[Step]:
        """Play the entries as the steps are read, and keep nothing."""
        clusters, schedule = self._clusters, self._schedule
        self._entries += entries
        schedule.add(entries)
        while self._step_count < STEP_LIMIT:
            if consequences := clusters.record_consequences():
                yield from self._counted(consequences)
            schedule.enter_due(self._step_count)
            if schedule.is_over:
                return
            next_us, story_us = clusters.agenda.next_us, clusters.next_story_us
            if story_us is not None and (next_us is None or story_us < next_us):
                yield from self._counted(clusters.continue_story())
            else:
                yield from self._counted(clusters.handle(schedule.take(self._step_count)))
        self._reach_limit()

    def _counted(self, steps: Iterable[Step]) -> Iterator[Step]:
        for step in steps:
            self._step_count += 1
            yield step

    def _reach_limit(self) -> None:
        text = msg("The scenario takes more than {most} steps. Split it, or use fewer VMs.", most=STEP_LIMIT)
        raise SimulationRefused("run-too-long", text)

    def _record(self, steps: Iterable[Step]) -> None:
        clusters = self._clusters
        state = self._steps[-1].state if self._steps else clusters.start
        for step in steps:
            shorten_interrupted(self._steps, state, step)
            if self._checks_invariants:
                self._violations += clusters.violations(state, step)
            self._steps.append(step)
            state = step.state
        self._schedule.end(self._step_count)
        done = len(self.results)
        self.results += results_of(
            self._schedule.spans, clusters.start, self._steps, self._planned, replay=self._states_without, done=done
        )

    def _states_without(self, omitted: ActionSpan, last: ActionSpan) -> Iterator[ClusterState]:
        """Play the run again with one action doing nothing, and yield its states until ``last`` has ended."""
        entries = list(self._entries)
        entries[omitted.entry_number] = replace(entries[omitted.entry_number], event=WaitEnds(), following=())
        replay: Simulation = copy(self)
        replay._begin()
        yield replay.state
        for step in replay.steps_of(entries):
            if replay._schedule.has_closed(last.entry_number):
                return
            yield step.state

    def timeline(self) -> Timeline:
        """Return the run so far."""
        plan, start, steps = self._clusters.plan, self._clusters.start, self._steps
        end = steps[-1].state if steps else start
        planned = self._planned.note(end)
        rounds, sent_kib = memory_sent(steps)
        total_us = self._total_us()
        timeline = Timeline(
            design=self.design.id,
            start=start,
            steps=tuple(steps),
            outcome=RunOutcome.COMPLETED,
            planned_off=planned,
            total_us=total_us,
            blackout_us=longest_outage_us(end, total_us, planned),
            sent_kib=sent_kib,
            rounds=rounds,
            violations=tuple(self._violations),
            tcp_tolerance_us=plan.design.cluster.migration.tcp_tolerance_ms * US_PER_MS,
            further=tuple(_further_resources(plan)),
            actions=tuple(self.results),
            planned_outages=frozenset(self._planned.starts),
        )
        return replace(timeline, outcome=self._outcome(timeline))

    def _total_us(self) -> int:
        return self.now_us

    def _outcome(self, timeline: Timeline) -> RunOutcome:
        return sequence_outcome(timeline.actions, is_any_vm_left_down=bool(timeline.left_down))

    def entries_of(self, scenario: Scenario) -> list[Entry]:
        return [entry_of(self._clusters.plan, action) for action in scenario.sequence]

    def run(self, scenario: Scenario) -> Timeline:
        """Play a whole scenario."""
        self._record(self.steps_of(self.entries_of(scenario)))
        return self.timeline()


class TimedSimulation(Simulation):
    """The run of a scenario in the :mod:`~designer.engine.sequence.timed_form`. It cannot be continued."""

    _schedule_type = TimedSchedule

    def __init__(self, design: Design, scenario: Scenario, *, checks_invariants: bool) -> None:
        self._scenario = scenario
        super().__init__(design, scenario.begins_at_min, checks_invariants=checks_invariants)

    def _new_clusters(self, last_action_us: int | None = None) -> RunningClusters:
        return super()._new_clusters(last_action_us or last_start_us(self._scenario))

    def _reach_limit(self) -> None:
        return None

    def _total_us(self) -> int:
        return max((step.end_us for step in self._steps), default=0)

    def _outcome(self, timeline: Timeline) -> RunOutcome:
        return outcome_of(self._scenario, timeline.start, timeline.end, timeline.planned_off)

    def entries_of(self, scenario: Scenario) -> list[Entry]:
        return timed_entries(self._clusters.plan, scenario)


def _planned_off(clusters: RunningClusters, end: ClusterState) -> frozenset[str]:
    """Return the VMs that are off as their tier plans, and await a restore from backup.

    There are none after a clean shutdown in which nothing has failed.
    """
    has_failed_node = any(node.condition is NodeStatus.DOWN and not node.is_switched_off for node in end.nodes)
    parts = (*end.sites, *end.arrays)
    has_failed_part = any(part.health is PartHealth.DOWN and not part.is_switched_off for part in parts)
    if any(node.is_switched_off for node in end.nodes) and not (has_failed_node or has_failed_part):
        return frozenset()
    return frozenset(clusters.planned_off(end)).difference(vm.id for vm in end.vms if vm.is_shut_down)


def _further_resources(plan: Plan) -> Iterator[tuple[str, str, str]]:
    for vm_id in plan.group_index:
        if vm_id in plan.with_further:
            chain = plan.chain(vm_id)
            yield from ((vm_id, key, plan.resource_name(vm_id, key)) for key in (*chain.types, *chain.further))
