"""The runs that show how a design works: a server fails, and a site is lost and returns.

With 1,000 VMs they take longer than any other part of a document. Only their ends are kept, without the steps, and
those serve again when an element is renamed or the document gets other chapters or another language.
"""

from collections.abc import Callable
from functools import cache, partial
from typing import Self

from msgspec import Struct

from designer.analysis.renaming import memoize_across_names
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.event_result import ReplayableResult, failure_result
from designer.assessment.main_failures import presented_failure
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.simulation import Simulation
from designer.film.next_action import next_action
from designer.film.replay import replayed_simulation
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario

_BEFORE_FAILBACK = frozenset({ActionKind.REPAIR, ActionKind.START, ActionKind.CLEAR_QUARANTINE, ActionKind.REVERSE})


class FinishedRun(Struct, frozen=True):
    """What a picture or an explanation needs of a ``Timeline``."""

    start: ClusterState
    end: ClusterState
    planned_off: frozenset[str]
    actions: tuple[ActionResult, ...]

    @classmethod
    def of(cls, timeline: Timeline) -> Self:
        return cls(timeline.start, timeline.end, timeline.planned_off, timeline.actions)


class PlayedFailure(Struct, frozen=True):
    """A failure, and its run until the VMs have been recovered as far as they can be without a repair.

    ``repaired`` continues that run until the second copy is current again. The VMs have not been moved back, which
    the ``failback`` does.
    """

    effect: Effect
    recovered: FinishedRun
    repaired: FinishedRun | None
    failback: ActionResult | None


class _Script(Struct, frozen=True):
    """The failure to play, and the repair that follows its recovery, if any."""

    failure: ReplayableResult
    repair: Action | None


_Runs = tuple[FinishedRun, FinishedRun | None, ActionResult | None]
"""The fields of a ``PlayedFailure`` after its effect."""


def play_server_failure(variant: Assessment) -> PlayedFailure | None:
    """Play the failure that the table of requirements has for a server; None if that has no result."""
    row = judged_table(variant).overall(RowId.SERVER)
    if row is None or row.figures is None or row.figures.recovery is None:
        return None
    effect = next(effect for effect in variant.singles.of() if effect.event == row.figures.event)
    return _played(variant.design, effect)


def explained_site_loss(variant: Assessment) -> Effect | None:
    """Return the loss of a site that hurts most; None for one site, and where the failover cannot work."""
    presented = presented_failure(variant)
    if presented is None or variant.design.is_single_site:
        return None
    losses = variant.singles.of(FailureKind.SITE)
    return presented if presented in losses else variant.singles.worst(FailureKind.SITE)


def shows_site_return(variant: Assessment) -> bool:
    """Whether VMs leave the lost site, so that there is a way back to show."""
    loss = explained_site_loss(variant)
    return loss is not None and bool(loss.moved_count or loss.waiting_count)


def play_site_loss(variant: Assessment) -> PlayedFailure | None:
    effect = explained_site_loss(variant)
    if effect is None:
        return None
    repair = Action(kind=ActionKind.REPAIR, target=effect.event) if shows_site_return(variant) else None
    return _played(variant.design, effect, repair)


def _played(design: Design, effect: Effect, repair: Action | None = None) -> PlayedFailure:
    play = _player_of(design)
    recovered, repaired, failback = play(_Script(failure_result(design, effect), repair))
    return PlayedFailure(effect, recovered, repaired, failback)


@memoize_across_names
def _player_of(design: Design) -> Callable[[_Script], _Runs]:
    return cache(partial(_play, design))


def _play(design: Design, script: _Script) -> _Runs:
    simulation = replayed_simulation(design, script.failure)
    recovered = FinishedRun.of(simulation.timeline())
    if script.repair is None:
        return recovered, None, None
    simulation.play(script.repair)
    repaired = FinishedRun.of(_with_replication_restored(simulation))
    if design.replica is not None:  # the way back is a planned failover, whose result the assessment has
        return recovered, repaired, None
    (failback,) = simulation.play(Action(kind=ActionKind.FAILBACK))
    return recovered, repaired, failback


def _with_replication_restored(simulation: Simulation) -> Timeline:
    """Take the administrator's next actions for as long as they only restore the equipment and the second copy."""
    while True:
        timeline = simulation.timeline()
        played = Scenario(id="walkthrough", name="walkthrough", sequence=simulation.actions)
        following = next_action(simulation.design, played, timeline)
        if following is None or any(action.kind not in _BEFORE_FAILBACK for action in following.actions):
            return timeline
        simulation.play(*following.actions)
