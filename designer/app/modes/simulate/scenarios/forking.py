"""The branches: the runs that are kept when an action is added in the past."""

from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.base.record import evolve, record
from designer.base.texts import Message
from designer.base.units import US_PER_MS, US_PER_S, seconds_text
from designer.model.scenario import Scenario

_MAX_BRANCHES = 60


@record
class Fork:
    """Where a run branches off another: ``parent`` is an index into the branches, and ``what`` happens at ``at_ms``.

    ``place`` is the index of that action.
    """

    parent: int
    at_ms: int
    what: Message
    place: int


@record
class ForkedRun:
    """A computed run with its scenario; a root run has no ``fork``."""

    scenario: Scenario
    facts: RunFacts
    fork: Fork | None = None
    notes: tuple[Message, ...] = ()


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
        return Branches((*rows, evolve(branch, fork=fork)), len(rows))

    def edited(self, branch: ForkedRun) -> "Branches":
        """Put a run in the place of the shown one, unless another was forked from that."""
        is_parent = any(row.fork is not None and row.fork.parent == self.shown for row in self.rows)
        is_known = any(row.scenario == branch.scenario for row in self.rows)
        if not self.rows or is_parent or is_known or self.rows[0].facts.design is not branch.facts.design:
            return self.added(branch)
        rows = list(self.rows)
        rows[self.shown] = evolve(branch, fork=rows[self.shown].fork)
        return Branches(tuple(rows), self.shown)

    def showing(self, place: int) -> "Branches":
        return Branches(self.rows, place)


def instant_text(at_ms: int) -> Message:
    """Format the time since the start of the run."""
    return seconds_text(at_ms * US_PER_MS / US_PER_S)
