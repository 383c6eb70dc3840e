"""Forking a run: the events that can be injected at an instant, and the resulting branches."""

from bisect import bisect_right
from collections.abc import Set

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
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.site import Site
from designer.resilience.cluster.fault_syntax import ONLY_FAULTS, ONLY_REPAIRS, Loss, LossKind, parse_target

_MAX_BRANCHES = 60
_WITHOUT_QUORUM = frozenset({LossKind.QUORUM, LossKind.PREVENT_QUORUM})


@record
class ForkedRun:
    """A computed run with its scenario and fork point.

    ``parent`` is an index into the branches, None for a root run; ``at_ms`` counts from the start of the run.
    """

    scenario: Scenario
    facts: RunFacts
    parent: int | None = None
    at_ms: int = 0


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
        parent = branch.parent if rows else None
        return Branches((*rows, ForkedRun(branch.scenario, branch.facts, parent, branch.at_ms)), len(rows))

    def showing(self, place: int) -> "Branches":
        return Branches(self.rows, place)

    def first_new_step(self) -> int:
        """Return the index of the first step that the displayed run does not share with its parent."""
        branch = self.rows[self.shown]
        if branch.parent is None:
            return 0
        return bisect_right(self.rows[branch.parent].facts.track.starts_us, branch.at_ms * US_PER_MS)

    def depth(self, place: int) -> int:
        """Return the number of forks between a run and its root."""
        parent = self.rows[place].parent
        return 0 if parent is None else 1 + self.depth(parent)


def instant_text(at_ms: int) -> Message:
    """Format the time since the start of the run."""
    return seconds_text(at_ms * US_PER_MS / US_PER_S)


def forked(scenario: Scenario, action: Action) -> Scenario:
    """Return the scenario with an action injected after all events up to its instant; later actions remain."""
    return scenario.evolve(actions=(*scenario.actions, action.evolve(injected=True)))


def events_for_element(
    design: Design, scenario: Scenario, element_id: str, at_ms: int, *, has_quorum: bool
) -> tuple[InjectableEvent, ...]:
    """Return an element's events at an instant: a repair for what has failed by then, otherwise a failure.

    Administrator actions are offered only where they apply: forcing quorum when there is none, and cancelling a
    migration for the VM that is migrated.
    """
    active = _active_failures(design, scenario, at_ms)
    events = [
        single_event(design, kind, sort, loss)
        for sort, loss in losses_of(design)
        if _concerns(design, loss, element_id) and (not has_quorum or loss.kind not in _WITHOUT_QUORUM)
        for kind in _kinds(loss, active)
    ]
    moved = scenario.movement
    if moved is not None and moved.vm == element_id:
        events += [cancel for cancel in injectable_events(design, ActionKind.CANCEL) if cancel.target == element_id]
    return tuple(events)


def failed_by(design: Design, scenario: Scenario, at_ms: int) -> frozenset[str]:
    """Return the targets that have failed by an instant and cannot fail again until repaired."""
    return frozenset(
        str(loss) for loss in _active_failures(design, scenario, at_ms) if ActionKind.FAIL not in _kinds(loss, {loss})
    )


def _kinds(loss: Loss, active: Set[Loss]) -> tuple[ActionKind, ...]:
    if loss.kind in ONLY_REPAIRS:
        return (ActionKind.REPAIR,)
    if loss.kind is LossKind.PAIR:
        return ActionKind.REPAIR, ActionKind.FAIL  # a link failure may also have suspended the pair
    if loss not in active:
        return (ActionKind.FAIL,)
    return () if loss.kind in ONLY_FAULTS else (ActionKind.REPAIR,)


def _active_failures(design: Design, scenario: Scenario, at_ms: int) -> frozenset[Loss]:
    """Return the failures that have occurred by an instant and are not yet repaired."""
    active: set[Loss] = set()
    for action in sorted(scenario.actions, key=lambda action: action.at_ms):
        if action.at_ms > at_ms or action.kind is ActionKind.CANCEL:
            continue
        losses = {loss for instant in parse_target(action.target, design) for loss in instant}
        active = active | losses if action.kind is ActionKind.FAIL else active - losses
    return frozenset(active)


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
