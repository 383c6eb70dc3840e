"""Forking a run: the events that can be injected at an instant, and the resulting branches."""

from bisect import bisect_right

from designer.app.modes.simulate.scenarios.event_catalogue import (
    InjectableEvent,
    injectable_events,
    losses_of,
    single_event,
)
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.base.record import record
from designer.base.texts import Message
from designer.base.units import US_PER_MS, US_PER_S, seconds_text
from designer.engine.kernel.state import ON_A_NODE, ClusterState, Waiting
from designer.engine.kernel.timeline import Timeline
from designer.engine.sequence.older_form import as_sequence
from designer.engine.simulation import rules_for
from designer.film.failed_parts import FailedParts
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.scenario import LONGEST_MS, Action, ActionKind, Scenario
from designer.model.site import Site
from designer.resilience.cluster.fault_syntax import ONLY_REPAIRS, Loss, LossKind

_MAX_BRANCHES = 60
_WITHOUT_QUORUM = frozenset({LossKind.QUORUM, LossKind.PREVENT_QUORUM})


@record
class Fork:
    """Where a run branches off another: ``parent`` is an index into the branches, and ``what`` happens at ``at_ms``."""

    parent: int
    at_ms: int
    what: Message


@record
class ForkedRun:
    """A computed run with its scenario; a root run has no ``fork``."""

    scenario: Scenario
    facts: RunFacts
    fork: Fork | None = None


@record
class Branches:
    """The runs of one design in request order, and the index of the displayed one."""

    rows: tuple[ForkedRun, ...] = ()
    shown: int = 0

    def added(self, branch: ForkedRun) -> "Branches":
        """Add and select a run. A run of another design resets the list; a duplicate selects the existing run."""
        rows = self.rows
        if rows and rows[0].facts.design is not branch.facts.design:
            rows = ()
        for place, row in enumerate(rows):
            if row.scenario == branch.scenario:
                return Branches(rows, place)
        if len(rows) >= _MAX_BRANCHES:
            rows = ()
        fork = branch.fork if rows else None
        return Branches((*rows, ForkedRun(branch.scenario, branch.facts, fork)), len(rows))

    def showing(self, place: int) -> "Branches":
        return Branches(self.rows, place)

    def first_new_step(self) -> int:
        """Return the index of the first step that the displayed run does not share with its parent."""
        fork = self.rows[self.shown].fork
        if fork is None:
            return 0
        return bisect_right(self.rows[fork.parent].facts.track.starts_us, fork.at_ms * US_PER_MS)

    def depth(self, place: int) -> int:
        """Return the number of forks between a run and its root."""
        fork = self.rows[place].fork
        return 0 if fork is None else 1 + self.depth(fork.parent)


def instant_text(at_ms: int) -> Message:
    """Format the time since the start of the run."""
    return seconds_text(at_ms * US_PER_MS / US_PER_S)


def forked(scenario: Scenario, timeline: Timeline, action: Action, at_ms: int) -> Scenario:
    """Return the scenario of this run as a sequence, with an action injected after all events up to an instant.

    Later actions remain, and those with a time keep it.
    """
    played = as_sequence(scenario, timeline.actions)
    at_us = at_ms * US_PER_MS
    begun = [result for result in timeline.actions if result.start_us <= at_us]
    last_start_us = begun[-1].start_us if begun else 0
    after_ms = min(-(-(at_us - last_start_us) // US_PER_MS), LONGEST_MS)
    later = list(played.sequence[len(begun) :])
    if later and later[0].after_ms is not None:
        later[0] = later[0].evolve(after_ms=max(later[0].after_ms - after_ms, 0))
    injected = action.evolve(after_ms=after_ms, injected=True)
    return played.evolve(sequence=(*played.sequence[: len(begun)], injected, *later))


def events_for_element(design: Design, state: ClusterState, element_id: str) -> tuple[InjectableEvent, ...]:
    """Return an element's events in a state: a repair for what has failed, otherwise a failure.

    Administrator actions are offered only where they would not be refused.
    """
    failed, rules = FailedParts(design, state), rules_for(design)
    has_quorum = all(quorum.living for quorum in state.quorums)
    events = [
        single_event(design, kind, sort, loss)
        for sort, loss in losses_of(design)
        if _concerns(design, loss, element_id) and (not has_quorum or loss.kind not in _WITHOUT_QUORUM)
        for kind in _kinds(loss, state, failed)
    ]
    events += [cancel for cancel in injectable_events(design, ActionKind.CANCEL) if cancel.target == element_id]
    return tuple(
        event for event in events if rules.refusal(state, Action(kind=event.kind, target=event.target)) is None
    )


def failed_in(design: Design, state: ClusterState) -> frozenset[str]:
    """Return the targets that cannot fail in a state, because they have failed or are switched off."""
    failed = FailedParts(design, state)
    return frozenset(str(loss) for _, loss in losses_of(design) if ActionKind.FAIL not in _kinds(loss, state, failed))


def _kinds(loss: Loss, state: ClusterState, failed: FailedParts) -> tuple[ActionKind, ...]:
    if loss.kind in ONLY_REPAIRS:
        return (ActionKind.REPAIR,)
    if loss.kind is LossKind.PAIR:
        return ActionKind.REPAIR, ActionKind.FAIL  # the rules say which of the two the pair allows
    if loss.kind is LossKind.VM:
        vm = state.vm(loss.id)
        if vm.waits_for is Waiting.START:
            return (ActionKind.REPAIR,)
        return (ActionKind.FAIL,) if vm.condition in ON_A_NODE else ()
    if failed.is_switched_off(loss):
        return ()
    if failed.has_failed(loss):
        return (ActionKind.REPAIR,)
    is_degraded = loss.kind is LossKind.LINK and failed.needs_repair(loss)
    return (ActionKind.FAIL, ActionKind.REPAIR) if is_degraded else (ActionKind.FAIL,)


def _concerns(design: Design, loss: Loss, element_id: str) -> bool:
    if loss.kind is LossKind.WITNESS:
        return design.witness is not None and design.witness.id == element_id
    if loss.kind is LossKind.MEDIATOR:
        return design.mediator is not None and design.mediator.id == element_id
    if loss.kind is LossKind.FAILOVER:
        return isinstance(design.find(element_id), Site | NetworkLink)
    if loss.kind is LossKind.RESOURCE:
        return any(group.id == loss.element and group.vm == element_id for group in design.groups)
    return loss.element == element_id
