"""Play one more failure on a branch of a run, with the steps of an administrator who repairs nothing.

The administrator resumes nodes, clears quarantines, forces quorum, promotes copies, fails over and starts waiting VMs,
at the times that the design allows for a decision.

While VMs are down already, the administrator has work to do without any further failure, and that may lose data. A
failure's *own effect* is what it adds to this: more VMs left down, more data lost, or another kind of step.
"""

from collections.abc import Collection, Iterator
from copy import replace
from enum import StrEnum
from itertools import pairwise

from msgspec import Struct

from designer.assessment.effects import FailureKind, single_losses
from designer.engine.backup.job import usable_backups
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, VmCondition, VmData
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.kernel.tracking.differences import changed_places
from designer.engine.sequence.manual_start import configured_off_in
from designer.engine.simulation import Simulation
from designer.film.failed_parts import FailedParts, without_working_copy
from designer.film.replay import recover
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.failover_table import CopyAge
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.tiers import is_from_backup
from designer.resilience.cluster.fault_syntax import Loss, LossKind, format_target
from designer.resilience.failover.options import is_started_by_hand


class RecoveryMode(StrEnum):
    """How the VMs that stop come back. The values are those of ``--if-fails``."""

    NONE = "none"
    """No VM stops."""
    AUTOMATIC = "automatic"
    MANUAL = "manual"
    IMPOSSIBLE = "impossible"
    """VMs stop, and none returns."""


class Aftermath(Struct, frozen=True):
    """How things stand once the administrator has done all that needs no repair.

    The VMs ``down`` were not shut down by hand, and those ``revived`` were down before and run again. ``outdated`` are
    the volumes and Hyper-V replicas that go on from a copy that can lag. ``steps`` are the sorts of the steps taken.
    """

    down: frozenset[str] = frozenset()
    revived: frozenset[str] = frozenset()
    outdated: frozenset[str] = frozenset()
    steps: frozenset[str] = frozenset()


class TrialResult(Struct, frozen=True):
    """What the failure of ``loss`` does. With a ``winner``, that site wins the race for the witness.

    The VMs ``stopped`` ran before and are interrupted. Of them, those ``restarted`` return by a restart, and
    ``moved_count`` at another site; if none returns, that counts the VMs which were down before.
    ``down_count`` VMs are down in the end, whenever they stopped, unless they were shut down by hand. Of those,
    ``planned_off_count`` are off as their tier plans, and ``restored_count`` have only a backup left.

    ``may_lose_changes`` if a copy that can lag takes over or is the only one left, even where the run counts no lost
    write. ``takes_active_copy`` if the array or the site that fails holds a writable copy.
    """

    loss: Loss
    kind: FailureKind
    recovery: RecoveryMode
    winner: str | None = None
    aftermath: Aftermath = Aftermath()
    stopped: frozenset[str] = frozenset()
    restarted: frozenset[str] = frozenset()
    moved_count: int = 0
    down_count: int = 0
    configured_off: tuple[str, ...] = ()
    """The VMs that stop and stay off because they are set to No auto start. No other field counts them."""
    planned_off_count: int = 0
    restored_count: int = 0
    loses_changes: bool = False
    may_lose_changes: bool = False
    loses_only_copy: bool = False
    has_no_backup_left: bool = False
    """Whether the design has backups, but all are down or encrypted."""
    takes_active_copy: bool = False
    switches_storage: bool = False
    pauses_io: bool = False
    redirects_io: bool = False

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
        return *harm, self.moved_count > 0, len(self.stopped), self.pauses_io, self.redirects_io

    def own_effect(self, anyway: Aftermath) -> TrialResult:
        """Return the result without what would also happen if nothing failed, which ends as ``anyway``."""
        if not (anyway.down or anyway.revived):
            return self
        effect = self
        if self.aftermath.down <= anyway.down and not self.loses_only_copy:
            effect = replace(effect, down_count=0, planned_off_count=0, restored_count=0)
        # As long as the newest copy exists, a repair can still save its changes.
        if self.aftermath.outdated <= anyway.outdated and not self.takes_active_copy:
            effect = replace(effect, loses_changes=False, may_lose_changes=False)
        is_hindered = effect.loses_data or not self.aftermath.steps <= anyway.steps
        if is_hindered and self.aftermath.revived and self.aftermath.steps:
            return replace(effect, recovery=RecoveryMode.MANUAL)
        return effect if self.stopped else replace(effect, moved_count=0)


def aftermath_without_failure(simulation: Simulation) -> Aftermath:
    """Play the administrator's steps on a branch of the run, if any VM waits for them, and return the aftermath."""
    if not _waiting_vms(simulation.design, simulation.state):
        return Aftermath()
    branch = simulation.branch()
    return _aftermath(simulation, recover(branch, branch.timeline()))


def working_parts(simulation: Simulation) -> Iterator[tuple[Loss, FailureKind]]:
    """Yield the single failures that can still happen. The site of the witness counts as a site."""
    failed = FailedParts(simulation.design, simulation.state)
    for loss, designed_kind in single_losses(simulation.design).items():
        if failed.can_fail(loss):
            yield loss, FailureKind.SITE if loss.kind is LossKind.SITE else designed_kind


def try_failure(simulation: Simulation, loss: Loss, kind: FailureKind) -> Iterator[TrialResult]:
    """Play the failure on a branch of the run, and yield its result.

    If it starts a race for the witness whose other ending is worse, the result of that ending follows.
    """
    usual, rivals = _play(simulation, loss, kind, winner=None)
    yield usual
    for site_id in rivals:
        other, _ = _play(simulation, loss, kind, winner=site_id)
        if other.gravity > usual.gravity:
            yield other


def stops_at_least(simulation: Simulation, loss: Loss, count: int, *, by_crash: bool) -> bool:
    """Whether the failure stops so many VMs before the first one boots. It is played only until that is known.

    Each of these VMs is among the ``stopped`` ones of its result. With ``by_crash``, a pause does not count, so each is
    also either restarted or left down.
    """
    design, branch = simulation.design, simulation.branch()
    failure = Action(kind=ActionKind.FAIL, target=_event(loss, None))
    before = simulation.state.vms
    ran = {vm.id for vm in before if vm.down_since_us is None}
    stopped = set()
    for step in branch.steps_of(branch.entries_of(Scenario(id="trial", name="trial", sequence=(failure,)))):
        if step.kind is StepKind.VM_BOOTING:
            break
        for place in changed_places(before, step.state.vms):
            vm = step.state.vms[place]
            has_stopped = vm.condition is VmCondition.FAILED if by_crash else vm.down_since_us is not None
            if has_stopped and vm.id in ran and not is_started_by_hand(design, design.vm(vm.id)):
                stopped.add(vm.id)
        if len(stopped) >= count:
            return True
        before = step.state.vms
    return False


def _event(loss: Loss, winner: str | None) -> str:
    return format_target(((loss,) if winner is None else (loss, Loss(LossKind.RACE, winner)),))


def _play(
    simulation: Simulation, loss: Loss, kind: FailureKind, *, winner: str | None
) -> tuple[TrialResult, list[str]]:
    """Return the result, and the sites that have lost a race for the witness."""
    design, before = simulation.design, simulation.state
    branch = simulation.branch()
    branch.play(Action(kind=ActionKind.FAIL, target=_event(loss, winner)))
    unattended = branch.timeline()
    timeline = recover(branch, unattended)
    end, aftermath = timeline.end, _aftermath(simulation, timeline)

    ran = {vm.id for vm in before.vms if vm.down_since_us is None}
    configured_off = ran & configured_off_in(design, end)
    stopped = ran & {*timeline.still_down, *(outage.vm for outage in timeline.ended_outages)}
    stopped -= configured_off
    returned = stopped.difference(timeline.still_down)
    new_results = timeline.actions[len(simulation.results) :]
    redirected = {new.id for old, new in zip(before.vms, end.vms, strict=True) if new.through and not old.through}

    without_copy = without_working_copy(design, end, {*aftermath.down, *_protected_but_shut_down(design, timeline)})
    newly_without_copy = without_copy - without_working_copy(design, before, without_copy)
    taken = _volumes_on_failed_stores(design, before, end)
    leaves_lagging_copy = not newly_without_copy and _has_unreplicated_writes(design, before, taken)
    result = TrialResult(
        loss,
        kind,
        _recovery(stopped, returned, unattended),
        winner,
        aftermath,
        stopped=frozenset(stopped),
        restarted=frozenset(returned.intersection(vm_id for result in new_results for vm_id in result.restarted)),
        moved_count=len((returned or aftermath.revived) & _at_other_site(design, before, end)),
        down_count=len(aftermath.down),
        configured_off=tuple(sorted(configured_off)),
        planned_off_count=len(timeline.planned_off),
        restored_count=len(without_copy & aftermath.down) if usable_backups(design, end) else 0,
        loses_changes=any(result.lost_us != 0 for result in new_results),
        may_lose_changes=bool(aftermath.outdated) or leaves_lagging_copy,
        loses_only_copy=bool(newly_without_copy - timeline.planned_off) or _takes_last_backup(design, before, end),
        has_no_backup_left=backup_plan(design) is not None and not usable_backups(design, end),
        takes_active_copy=bool(taken),
        switches_storage=_has_switched(before, end),
        pauses_io=bool(ran) and timeline.io_pause_us > 0,
        redirects_io=bool(redirected & ran),
    )
    return result, [] if before.first else _losers_of_race(design, unattended)


def _takes_last_backup(design: Design, before: ClusterState, after: ClusterState) -> bool:
    """Whether VMs are encrypted, and lose the only backup from which they could come back."""
    if before.backup is None or all(vm.data is not VmData.ENCRYPTED for vm in before.vms):
        return False
    return bool(usable_backups(design, before)) and not usable_backups(design, after)


def _aftermath(simulation: Simulation, timeline: Timeline) -> Aftermath:
    """Return the aftermath of a branch of this run."""
    before, end = simulation.state, timeline.end
    down = frozenset(timeline.still_down).difference(timeline.shut_down, configured_off_in(simulation.design, end))
    outdated = {new.pair for old, new in zip(before.writes, end.writes, strict=True) if new.lost_us > old.lost_us}
    outdated.update(vm_id for vm_id, lost_us in end.replica_losses[len(before.replica_losses) :] if lost_us != 0)
    if _has_switched(before, end):
        outdated.update(_switched_to_lagging_copy(before, timeline))
    actions = (result.action for result in timeline.actions[len(simulation.results) :])
    return Aftermath(
        down=down,
        revived=_waiting_vms(simulation.design, before) - down,
        outdated=frozenset(outdated),
        steps=frozenset(_sort_of(action) for action in actions if action.kind is not ActionKind.FAIL),
    )


def _waiting_vms(design: Design, state: ClusterState) -> frozenset[str]:
    down = frozenset(vm.id for vm in state.vms if vm.down_since_us is not None and not vm.is_shut_down)
    return down - configured_off_in(design, state)


def _sort_of(action: Action) -> str:
    """Name an administrator's step without its subject, such as ``resume``, ``quorum`` or ``promote``."""
    return action.target.partition(":")[0] if action.kind is ActionKind.REPAIR else action.kind.value


def _protected_but_shut_down(design: Design, timeline: Timeline) -> Iterator[str]:
    """Yield the VMs that were shut down by hand, except those whose tier relies on backup."""
    return (vm_id for vm_id in timeline.shut_down if not is_from_backup(design, design.vm(vm_id)))


def _recovery(stopped: Collection[str], returned: set[str], unattended: Timeline) -> RecoveryMode:
    if not stopped:
        return RecoveryMode.NONE
    if not returned:
        return RecoveryMode.IMPOSSIBLE
    return RecoveryMode.AUTOMATIC if returned.isdisjoint(unattended.still_down) else RecoveryMode.MANUAL


def _at_other_site(design: Design, before: ClusterState, after: ClusterState) -> set[str]:
    site_of = design.site_by_node
    return {new.id for old, new in zip(before.vms, after.vms, strict=True) if site_of[old.node] != site_of[new.node]}


def _has_switched(before: ClusterState, after: ClusterState) -> bool:
    return any(old.writable != new.writable for old, new in zip(before.pairs, after.pairs, strict=True))


def _switched_to_lagging_copy(before: ClusterState, timeline: Timeline) -> Iterator[str]:
    """Yield each volume whose other copy becomes writable although it was neither equal nor updated first."""
    states = (before, *(step.state for step in timeline.steps))
    for earlier, later in pairwise(states):
        if earlier.pairs is later.pairs:
            continue
        for old, new in zip(earlier.pairs, later.pairs, strict=True):
            is_current = old.copy is CopyAge.EQUAL or old.state is PairState.R1_UPDATED
            if old.writable != new.writable and not is_current:
                yield old.id


def _volumes_on_failed_stores(design: Design, before: ClusterState, after: ClusterState) -> set[str]:
    """Return the volumes whose writable copy was on an array or at a site that has gone down between the states."""
    earlier, later = down_of(before), down_of(after)
    arrays, sites = later.arrays - earlier.arrays, later.sites - earlier.sites
    if not (arrays or sites):
        return set()
    in_use = ((pair.id, pair.writable) for pair in before.pairs if pair.writable is not None)
    return {lun_id for lun_id, store in in_use if store in arrays or design.site_of(store) in sites}


def _has_unreplicated_writes(design: Design, state: ClusterState, lun_ids: Collection[str]) -> bool:
    """Whether the writable copy of any of these volumes holds writes that its second copy lacks."""
    for pair, account in zip(state.pairs, state.writes, strict=True):
        if pair.id in lun_ids and pair.target is not None:
            is_first_writable = pair.writable == design.lun(pair.id).r1.array
            if (account.at_first if is_first_writable else account.at_second) > account.common:
                return True
    return False


def _losers_of_race(design: Design, timeline: Timeline) -> list[str]:
    race = next((step.count for step in timeline.steps if step.count is not None and step.count.is_race), None)
    if race is None:
        return []
    winner, *losers = (design.site_by_node[nodes[0]] for nodes in race.winners)
    return [site_id for site_id in dict.fromkeys(losers) if site_id != winner]
