"""Which replicas are current: a backlog while the link is down or too slow, catching up, and resynchronization."""

from collections.abc import Collection
from dataclasses import replace
from functools import partial
from math import inf, isfinite

from designer.base.record import evolve
from designer.base.texts import Message
from designer.base.units import US_PER_H, US_PER_MS, US_PER_S, microseconds, seconds
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.queries import case_of
from designer.engine.kernel.state import (
    ON_A_NODE,
    REPLICA,
    Act,
    Phase,
    Procedure,
    ProcedureKind,
    ReplicaStatus,
    Stage,
    VmCondition,
    VmState,
)
from designer.engine.kernel.timeline import Step
from designer.engine.narration import replica as narration
from designer.engine.replica.joined import JoinedRun, Story
from designer.engine.replica.lag import Lag, backlog_growth
from designer.model.replica import ReplicaProduct
from designer.model.workload import VirtualMachine
from designer.replica.links import replica_mbit
from designer.replica.sizing import ReplicaLoad, replica_load
from designer.resilience.cluster.condition import joined_condition
from designer.resilience.failover.durations import AWAY_MS
from designer.resilience.failover.replica_failover import protected_vms, sends_last_changes
from designer.resilience.failover.replica_logs import filling_text, seconds_until_full
from designer.resilience.network.link_quality import degraded_mbit

_MB_PER_GB = 1000
_SENDING = frozenset({ReplicaStatus.CATCHING_UP, ReplicaStatus.RESYNCHRONIZING})


def is_serving(vm: VmState) -> bool:
    return vm.condition in ON_A_NODE and vm.down_since_us is None


class Protection:
    """Follows replication from the primary. An outage is told until ``last_action_us``, or for the usual time.

    Nothing is known of the product's change tracking, so it is assumed to survive a crash and an outage of any length.
    """

    while_vms_are_down = narration.VMS_DOWN
    """Why a planned failover is refused."""

    def __init__(self, run: JoinedRun, last_action_us: int) -> None:
        self._run, self._load, self._last_action_us = run, replica_load(run.design), last_action_us
        self._sending = self._load
        """:meth:`current_load` as of the last change."""
        self._lags = dict.fromkeys(run.replicated, Lag(0, 0, microseconds(self._load.peak_lag_s)))
        self._logging: dict[str, int] = {}
        """Since when each VM logs more changes than it sends."""
        self._broken: set[str] = set()
        self._full_after_s: dict[str, float] = {}
        self._growing_at_mbit: float | None = None
        """The rate that is left while a backlog grows."""
        self._spared: set[str] = set()
        self._status: ReplicaStatus | None = None
        self.reachable = frozenset(vm.id for vm in run.clusters.copied)
        """:meth:`reaching` as of the last change."""

    def reaching(self) -> frozenset[str]:
        """Return the VMs whose host reaches a node of the standby that can write their replica."""
        run = self._run
        primary, standby = (case_of(side.plan, side.state).before for side in run.sides)
        primary = replace(primary, vms=tuple((vm.id, vm.node) for vm in run.primary.state.vms))
        return protected_vms(run.clusters, joined_condition(run.design, down_of(run.state), (primary, standby)))

    def current_load(self) -> ReplicaLoad:
        """Return the load on the links as they are now."""
        run = self._run
        rate_of = partial(degraded_mbit, qualities=run.qualities)
        return evolve(self._load, link_mbit=replica_mbit(run.design, down_of(run.state), rate_of))

    def is_current(self, vm_id: str) -> bool:
        return vm_id not in self._logging and vm_id not in self._broken

    def lost_us(self, vm: VmState) -> int | None:
        """Return the most that a failover loses of a VM that is down; None if the link never kept up."""
        if self.is_current(vm.id) and sends_last_changes(self._run.clusters, down_of(self._run.state)):
            return 0
        return self._lag_of(vm).most_us if self._load.keeps_up else None

    def spare_log(self, vm_id: str) -> None:
        """Note that the VM's next boot follows no crash of its host."""
        self._spared.add(vm_id)

    def note_restart(self, vm: VmState) -> None:
        self._spared.discard(vm.id)

    def cited(self, step: Step) -> Step:
        """Return the step with the sources that hold for the product."""
        return evolve(step, source="assumed") if step.source.startswith(narration.REPLICA_SOURCES) else step

    def write_off(self, lost_us: dict[str, int | None]) -> int | None:
        """Record an unplanned failover: note the VMs' data loss, stop following them, and set ``FAILED_OVER``.

        ``lost_us`` gives for each VM the time span whose changes it loses. Return the longest such span of this and all
        earlier failovers. In both, None means that the loss has no bound, because the link never kept up.
        """
        run = self._run
        run.replica = evolve(run.replica, lost=(*run.replica.lost, *lost_us.items()))
        self.hand_over(lost_us, ReplicaStatus.FAILED_OVER)
        return run.replica.most_lost_us

    def hand_over(self, vm_ids: Collection[str], status: ReplicaStatus) -> None:
        """Stop following VMs that go to the standby."""
        replica = self._run.replica
        stale = self._in_order(self._broken.intersection(vm_ids).union(replica.never_resynchronized))
        for vm_id in vm_ids:
            self._logging.pop(vm_id, None)
            self._broken.discard(vm_id)
        self._run.replica = evolve(replica, status=status, never_resynchronized=stale)
        self._publish()

    def follow(self) -> None:
        """Tell what has changed for the replicas."""
        self._advance()
        run, before = self._run, self._sending
        self.reachable, self._sending = self.reaching(), self.current_load()
        is_new_rate = self._sending != before
        is_outrun = self._sending.link_mbit < self._load.link_mbit and not self._sending.keeps_up
        vms = map(run.primary.vm, (vm.id for vm in run.clusters.copied))
        serving = [vm.id for vm in vms if is_serving(vm) and not vm.is_held_off]
        tracked = [vm_id for vm_id in serving if vm_id not in self._broken or vm_id in self._logging]
        cut = [vm_id for vm_id in tracked if is_outrun or vm_id not in self.reachable]
        link_mbit = self._sending.link_mbit if self.reachable.issuperset(cut) else 0
        if any(vm_id not in self._logging for vm_id in cut) or (cut and link_mbit != self._growing_at_mbit):
            self._logging = dict.fromkeys(cut, run.now_us) | self._logging
            self._begin(ReplicaStatus.BEHIND, self._fall_behind(link_mbit))
        elif not cut and not self._logging.keys().isdisjoint(serving):
            if is_new_rate or self._status not in _SENDING:
                self._begin(ReplicaStatus.CATCHING_UP, self._catch_up())
        elif not cut:
            self._freeze()
            self._publish()
        fresh = self._broken.difference(run.replica.resync_due)
        is_restarting = any(task.kind is ProcedureKind.RESTART for task in run.primary.state.procedures)
        if (
            fresh
            and not is_restarting
            and all(run.primary.vm(vm_id).condition is not VmCondition.STARTING for vm_id in fresh)
        ):
            run.replica = evolve(run.replica, resync_due=self._in_order(self._broken))
            self._publish()
            run.tell(narration.explain_resync_due(len(fresh)), Phase.RESTART)

    def _lag_of(self, vm: VmState) -> Lag:
        """Return the lag now, or when the VM went down."""
        is_sent = vm.id not in self._broken and (vm.id in self.reachable or vm.id not in self._logging)
        load = self._sending if is_sent else evolve(self._sending, link_mbit=0)
        return self._lags[vm.id].until(self._run.now_us if vm.down_since_us is None else vm.down_since_us, load)

    def _advance(self) -> None:
        """Bring the lags up to now, and note the volumes that the logs have filled."""
        run = self._run
        self._lags = {vm_id: self._lag_of(run.primary.vm(vm_id)) for vm_id in self._lags}
        backlog_s = seconds(self._backlog_us())
        full = {lun_id for lun_id, time_s in self._full_after_s.items() if time_s < backlog_s}
        run.replica = evolve(run.replica, full_volumes=tuple(sorted(full.union(run.replica.full_volumes))))

    def _backlog_us(self) -> int:
        logging = self._logging.keys() - self._broken or self._logging.keys()
        return max((self._lags[vm_id].backlog_us for vm_id in logging), default=0)

    def _freeze(self) -> None:
        """Stop the backlog where it is, because no VM logs or sends any more."""
        run, self._growing_at_mbit = self._run, None
        for transfer in run.transfer:
            (first_mb, last_mb), time_us = run.replica.backlog_mb, transfer.stages[0].duration_us
            now_mb = first_mb + (last_mb - first_mb) * (run.now_us - transfer.since_us) // time_us
            run.replica = evolve(run.replica, backlog_mb=(now_mb, now_mb))
        self._status, run.transfer = ReplicaStatus.BEHIND if self._logging else None, ()

    def _begin(self, status: ReplicaStatus, story: Story) -> None:
        self._status, self._growing_at_mbit = status, None
        delay_us = next(story, 0)
        self._run.begin(self._guarded(story, self._run.transfer), delay_us)

    def _guarded(self, story: Story, transfer: tuple[Procedure, ...]) -> Story:
        """Go on with the story for as long as no other has taken its place."""
        while self._run.transfer is transfer and (delay_us := next(story, None)) is not None:
            transfer = self._run.transfer
            yield delay_us

    def _fall_behind(self, link_mbit: float) -> Story:
        """Tell the growing backlog. Times count from when the first VM fell behind."""
        run, load, since_us = self._run, self._logged_load(), min(self._logging.values())
        vms, growth = run.design.vms_by_id(self._logging), backlog_growth(evolve(self._load, link_mbit=link_mbit))
        self._growing_at_mbit = link_mbit
        passed_us, backlog_s = run.now_us - since_us, min(seconds(self._backlog_us()), load.log_limit_s)
        end_us = max(run.now_us + AWAY_MS * US_PER_MS, self._last_action_us + 1) - since_us
        room_us = (load.log_limit_s - backlog_s) * US_PER_S / growth if growth > 0 else inf
        limit_us = round(min(passed_us + room_us, end_us + 1))
        words, filling = self._start_backlog(vms)
        if link_mbit:
            words, filling = narration.explain_slow_link(len(vms), link_mbit), None
        for mark_us in sorted({mark for mark in (US_PER_H, limit_us, end_us) if passed_us < mark <= end_us}):
            before_gb = min(load.backlog_gb(backlog_s), load.data_gb)
            backlog_s = min(backlog_s + growth * seconds(mark_us - passed_us), load.log_limit_s)
            after_gb = min(load.backlog_gb(backlog_s), load.data_gb)
            run.replica = evolve(run.replica, is_outrun=link_mbit > 0 and passed_us < limit_us)
            yield self._tell(words, mark_us - passed_us, before_gb, after_gb)
            self._advance()
            passed_us = mark_us
            words = narration.explain_backlog(mark_us, after_gb)
            if mark_us >= limit_us:
                words = narration.explain_log_limit(mark_us, after_gb, filling)
        self._tell(words, 0, after_gb, after_gb)

    def _start_backlog(self, vms: Collection[VirtualMachine]) -> tuple[Narration, Message | None]:
        """Return the words for the stop of replication, and for a volume that the backlog will fill."""
        return narration.explain_replicas_age(len(vms), self._run.clusters.settings.title), None

    def _catch_up(self) -> Story:
        load = self._logged_load()
        outage_s = seconds(self._backlog_us())
        backlog_gb, time_s = min(load.backlog_gb(outage_s), load.data_gb), load.catch_up_s(outage_s)
        if not isfinite(time_s):
            self._tell(narration.explain_never_catching_up(), 0, backlog_gb, backlog_gb)
            return
        time_us, explain = microseconds(min(time_s, load.first_copy_s)), narration.explain_catching_up
        if outage_s > load.log_limit_s:
            self._status, explain = ReplicaStatus.RESYNCHRONIZING, narration.explain_resync
        yield self._tell(explain(backlog_gb, time_us), time_us, backlog_gb, 0)
        current = Lag(self._run.now_us, 0, microseconds(self._sending.peak_lag_s))
        self._lags |= dict.fromkeys(self._logging.keys() - self._broken, current)
        self._logging, self._status = {}, None
        self._tell(narration.explain_caught_up(), 0, 0, 0)

    def _logged_load(self) -> ReplicaLoad:
        return evolve(replica_load(self._run.design, self._logging), link_mbit=self._sending.link_mbit)

    def _tell(self, words: Narration, time_us: int, before_gb: float, after_gb: float) -> int:
        """Record a step during which the backlog changes, and return its duration."""
        run, stages = self._run, (Stage(Phase.REPLICATION, Act.WAIT, time_us),)
        transfer = Procedure(0, ProcedureKind.RESYNC, REPLICA, "", "", stages, index=0, since_us=run.now_us)
        run.transfer = (transfer,) if time_us else ()
        run.replica = evolve(run.replica, backlog_mb=(round(before_gb * _MB_PER_GB), round(after_gb * _MB_PER_GB)))
        self._publish()
        run.tell(words, Phase.REPLICATION, duration_us=time_us)
        return time_us

    def _publish(self) -> None:
        replica = self._run.replica
        due = tuple(vm_id for vm_id in replica.resync_due if vm_id in self._broken)
        status = self._status or (ReplicaStatus.RESYNC_DUE if due else ReplicaStatus.REPLICATING)
        if replica.status in {ReplicaStatus.FAILED_OVER, ReplicaStatus.REVERSED}:
            status = replica.status
        self._run.replica = evolve(replica, status=status, behind=self._in_order(self._logging), resync_due=due)

    def _in_order(self, vm_ids: Collection[str]) -> tuple[str, ...]:
        return tuple(sorted(vm_ids, key=self._run.replicated.__getitem__))


class _LoggedProtection(Protection):
    """Hyper-V Replica, whose logs lie beside the disks, have a limit, and do not survive a host's crash (S274)."""

    while_vms_are_down = narration.RESYNC_DUE

    def note_restart(self, vm: VmState) -> None:
        if vm.id not in self._spared:
            self._lags[vm.id] = self._lag_of(vm)
            self._broken.add(vm.id)
        super().note_restart(vm)

    def cited(self, step: Step) -> Step:
        return step

    def _start_backlog(self, vms: Collection[VirtualMachine]) -> tuple[Narration, Message | None]:
        design, limit_us = self._run.design, microseconds(self._logged_load().log_limit_s)
        self._full_after_s, filling = seconds_until_full(design, vms), filling_text(design, vms)
        return narration.explain_backlog_begins(len(vms), limit_us, filling), filling


PROTECTIONS = {ReplicaProduct.HYPER_V: _LoggedProtection, ReplicaProduct.OTHER: Protection}
