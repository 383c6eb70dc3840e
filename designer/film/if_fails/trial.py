"""Play one more failure on a branch of a run, with the steps of an administrator who repairs nothing.

The administrator resumes nodes, forces quorum, promotes copies, fails over and starts waiting VMs, at the times that
the design allows for a decision.
"""

from collections.abc import Collection
from enum import StrEnum
from itertools import pairwise

from designer.analysis.figures.restores import surviving_backups
from designer.assessment.effects import FailureKind
from designer.base.record import record
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.engine.simulation import Simulation
from designer.film.failed_parts import without_working_copy
from designer.film.next_action import next_recovery
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind, format_target
from designer.storage.failover_table import CopyAge


class RecoveryMode(StrEnum):
    """How the VMs that stop come back. The values are those of ``--if-fails``."""

    NONE = "none"
    """No VM stops."""
    AUTOMATIC = "automatic"
    MANUAL = "manual"
    IMPOSSIBLE = "impossible"
    """VMs stop, and none returns."""


@record
class TrialResult:
    """What the failure of ``loss`` does. With a ``winner``, that site wins the race for the witness.

    ``stopped_count`` VMs ran before and are interrupted. Of them, ``restarted_count`` return by a restart, and
    ``moved_count`` at another site.
    ``down_count`` VMs are down in the end, whenever they stopped, unless they were shut down by hand. Of those,
    ``planned_off_count`` are off as their tier plans, and ``restored_count`` have only a backup left.

    ``may_lose_changes`` if a copy that can lag takes over, even where the run counts no lost write.
    """

    loss: Loss
    kind: FailureKind
    recovery: RecoveryMode
    winner: str | None = None
    stopped_count: int = 0
    restarted_count: int = 0
    moved_count: int = 0
    down_count: int = 0
    planned_off_count: int = 0
    restored_count: int = 0
    loses_changes: bool = False
    may_lose_changes: bool = False
    loses_only_copy: bool = False
    switches_storage: bool = False
    pauses_io: bool = False
    were_vms_down: bool = False
    """Whether VMs were down before, other than by hand."""

    @property
    def event(self) -> str:
        """The target of the action ``fail`` that plays it."""
        return _event(self.loss, self.winner)

    @property
    def loses_data(self) -> bool:
        return self.loses_changes or self.may_lose_changes or self.loses_only_copy

    @property
    def needs_administrator(self) -> bool:
        return self.recovery is RecoveryMode.MANUAL

    @property
    def gravity(self) -> tuple[int, ...]:
        """Sort key; higher is worse."""
        harm = self.down_count - self.planned_off_count, self.needs_administrator, self.loses_data, self.down_count
        return *harm, self.moved_count > 0, self.stopped_count, self.pauses_io


def try_failure(simulation: Simulation, loss: Loss, kind: FailureKind) -> list[TrialResult]:
    """Play the failure on a branch of the run, and return its result.

    If it starts a race for the witness whose other ending is worse, the result of that ending follows.
    """
    usual, rivals = _play(simulation, loss, kind, winner=None)
    others = (_play(simulation, loss, kind, winner=site_id)[0] for site_id in rivals)
    return [usual, *(other for other in others if other.gravity > usual.gravity)]


def _event(loss: Loss, winner: str | None) -> str:
    return format_target(((loss,) if winner is None else (loss, Loss(LossKind.RACE, winner)),))


def _play(
    simulation: Simulation, loss: Loss, kind: FailureKind, *, winner: str | None
) -> tuple[TrialResult, list[str]]:
    """Return the result, and the sites that have lost a race for the witness."""
    design, before = simulation.design, simulation.state
    branch = simulation.branch()
    branch.play(Action(kind=ActionKind.FAIL, target=_event(loss, winner)))
    unattended = timeline = branch.timeline()
    while actions := next_recovery(design, timeline, branch.rules):
        branch.play(*actions)
        timeline = branch.timeline()

    ran = {vm.id for vm in before.vms if vm.down_since_us is None}
    stopped = ran & {*timeline.still_down, *(outage.vm for outage in timeline.ended_outages)}
    returned = stopped.difference(timeline.still_down)
    down = set(timeline.still_down).difference(timeline.shut_down)
    without_copy = without_working_copy(design, timeline.end, down)
    new_results = timeline.actions[len(simulation.results) :]
    switched = [old for old, new in zip(before.pairs, timeline.end.pairs, strict=True) if old.writable != new.writable]
    result = TrialResult(
        loss,
        kind,
        _recovery(stopped, returned, unattended),
        winner,
        stopped_count=len(stopped),
        restarted_count=len(returned.intersection(vm_id for result in new_results for vm_id in result.restarted)),
        moved_count=len(returned & _at_other_site(design, before, timeline.end)),
        down_count=len(down),
        planned_off_count=len(timeline.planned_off),
        restored_count=len(without_copy) if surviving_backups(design, down_of(timeline.end)) else 0,
        loses_changes=any(result.lost_us != 0 for result in new_results),
        may_lose_changes=bool(switched) and _switches_to_lagging_copy(before, timeline),
        switches_storage=bool(switched),
        loses_only_copy=bool(without_copy - timeline.planned_off - without_working_copy(design, before, without_copy)),
        pauses_io=timeline.io_pause_us > 0,
        were_vms_down=any(vm.id not in ran and not vm.is_shut_down for vm in before.vms),
    )
    return result, [] if before.first else _losers_of_race(design, unattended)


def _recovery(stopped: Collection[str], returned: set[str], unattended: Timeline) -> RecoveryMode:
    if not stopped:
        return RecoveryMode.NONE
    if not returned:
        return RecoveryMode.IMPOSSIBLE
    return RecoveryMode.AUTOMATIC if returned.isdisjoint(unattended.still_down) else RecoveryMode.MANUAL


def _at_other_site(design: Design, before: ClusterState, after: ClusterState) -> set[str]:
    site_of = design.site_by_node
    return {new.id for old, new in zip(before.vms, after.vms, strict=True) if site_of[old.node] != site_of[new.node]}


def _switches_to_lagging_copy(before: ClusterState, timeline: Timeline) -> bool:
    """Whether a copy becomes writable that was not equal to the other at that moment."""
    states = (before, *(step.state for step in timeline.steps))
    return any(
        old.writable != new.writable and old.copy is not CopyAge.EQUAL
        for earlier, later in pairwise(states)
        if earlier.pairs is not later.pairs
        for old, new in zip(earlier.pairs, later.pairs, strict=True)
    )


def _losers_of_race(design: Design, timeline: Timeline) -> list[str]:
    race = next((step.count for step in timeline.steps if step.count is not None and step.count.is_race), None)
    if race is None:
        return []
    winner, *losers = (design.site_by_node[nodes[0]] for nodes in race.winners)
    return [site_id for site_id in dict.fromkeys(losers) if site_id != winner]
