"""Which replicas are current: a backlog while the standby is out of reach, catching up, and resynchronization."""

from collections.abc import Collection
from dataclasses import replace
from math import isfinite

from designer.base.record import evolve
from designer.base.units import US_PER_H, US_PER_MS, microseconds, seconds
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
from designer.engine.narration import replica as narration
from designer.engine.replica.joined import JoinedRun, Story
from designer.replica.sizing import GB_PER_GIB, ReplicaLoad, disks_gib, replica_load
from designer.resilience.cluster.condition import joined_condition
from designer.resilience.failover.durations import AWAY_MS
from designer.resilience.failover.replica_failover import protected_vms
from designer.resilience.failover.replica_logs import filling_text

_MB_PER_GB = 1000
_SENDING = frozenset({ReplicaStatus.CATCHING_UP, ReplicaStatus.RESYNCHRONIZING})


def is_serving(vm: VmState) -> bool:
    return vm.condition in ON_A_NODE and vm.down_since_us is None


class Protection:
    """Follows replication from the primary. An outage is told until ``last_action_us``, or for the usual time."""

    def __init__(self, run: JoinedRun, last_action_us: int) -> None:
        self._run, self._load, self._last_action_us = run, replica_load(run.design), last_action_us
        self._logging: dict[str, int] = {}
        self._broken: dict[str, int] = {}
        """Since when each replica stands still: while its VM logs its changes, or because the log is broken."""
        self._is_growing = False
        self._spared: set[str] = set()
        self._status: ReplicaStatus | None = None
        self.reachable = frozenset(vm.id for vm in run.clusters.replicated)
        """:meth:`reaching` as of the last change."""

    def reaching(self) -> frozenset[str]:
        """Return the VMs whose host reaches a node of the standby that can write their replica."""
        run = self._run
        primary, standby = (case_of(side.plan, side.state).before for side in run.sides)
        primary = replace(primary, vms=tuple((vm.id, vm.node) for vm in run.primary.state.vms))
        return protected_vms(run.clusters, joined_condition(run.design, down_of(run.state), (primary, standby)))

    def is_current(self, vm_id: str) -> bool:
        return vm_id not in self._logging and vm_id not in self._broken

    def lost_us(self, vm: VmState) -> int | None:
        """Return the most that a failover loses of a VM that is down; None if the link never kept up."""
        down_us = self._run.now_us if vm.down_since_us is None else vm.down_since_us
        since_us = min(down_us, self._logging.get(vm.id, down_us), self._broken.get(vm.id, down_us))
        return down_us - since_us + microseconds(self._load.rpo_s) if self._load.keeps_up else None

    def spare_log(self, vm_id: str) -> None:
        """Note that the VM's next boot follows no crash of its host."""
        self._spared.add(vm_id)

    def break_log(self, vm: VmState) -> None:
        if vm.id not in self._spared:
            self._broken.setdefault(vm.id, self._run.now_us if vm.down_since_us is None else vm.down_since_us)
        self._spared.discard(vm.id)

    def hand_over(self, vm_ids: Collection[str], status: ReplicaStatus) -> None:
        """Stop following VMs that go to the standby."""
        for vm_id in vm_ids:
            self._logging.pop(vm_id, None)
            self._broken.pop(vm_id, None)
        self._run.replica = evolve(self._run.replica, status=status)
        self._publish()

    def follow(self) -> None:
        """Tell what has changed for the replicas."""
        run, self.reachable = self._run, self.reaching()
        vms = map(run.primary.vm, (vm.id for vm in run.clusters.replicated))
        serving = [vm.id for vm in vms if is_serving(vm) and not vm.is_held_off]
        cut = [vm_id for vm_id in serving if vm_id not in self.reachable and vm_id not in self._broken]
        if any(vm_id not in self._logging for vm_id in cut) or (cut and not self._is_growing):
            self._logging = dict.fromkeys(cut, run.now_us) | self._logging
            self._begin(ReplicaStatus.BEHIND, self._fall_behind())
        elif not cut and not self._logging.keys().isdisjoint(serving):
            if self._status not in _SENDING:
                self._begin(ReplicaStatus.CATCHING_UP, self._catch_up())
        elif not cut:
            self._freeze()
            self._publish()
        fresh = self._broken.keys() - run.replica.resync_due
        is_restarting = any(task.kind is ProcedureKind.RESTART for task in run.primary.state.procedures)
        if (
            fresh
            and not is_restarting
            and all(run.primary.vm(vm_id).condition is not VmCondition.STARTING for vm_id in fresh)
        ):
            run.replica = evolve(run.replica, resync_due=self._in_order(self._broken))
            self._publish()
            run.tell(narration.explain_resync_due(len(fresh)), Phase.RESTART)

    def _freeze(self) -> None:
        """Stop the backlog where it is, because no VM logs or sends any more."""
        run, self._is_growing = self._run, False
        for transfer in run.transfer:
            (first_mb, last_mb), time_us = run.replica.backlog_mb, transfer.stages[0].duration_us
            now_mb = first_mb + (last_mb - first_mb) * (run.now_us - transfer.since_us) // time_us
            run.replica = evolve(run.replica, backlog_mb=(now_mb, now_mb))
        self._status, run.transfer = ReplicaStatus.BEHIND if self._logging else None, ()

    def _begin(self, status: ReplicaStatus, story: Story) -> None:
        self._status, self._is_growing = status, status is ReplicaStatus.BEHIND
        delay_us = next(story, 0)
        self._run.begin(self._guarded(story, self._run.transfer), delay_us)

    def _guarded(self, story: Story, transfer: tuple[Procedure, ...]) -> Story:
        """Go on with the story for as long as no other has taken its place."""
        while self._run.transfer is transfer and (delay_us := next(story, None)) is not None:
            transfer = self._run.transfer
            yield delay_us

    def _fall_behind(self) -> Story:
        run, load, since_us = self._run, self._logged_load(), min(self._logging.values())
        limit_us = microseconds(load.log_limit_s)
        end_us = max(run.now_us + AWAY_MS * US_PER_MS, self._last_action_us + 1) - since_us
        marks = sorted({mark for mark in (US_PER_H, limit_us, end_us) if run.now_us - since_us < mark <= end_us})
        filling, passed_us = filling_text(run.design, map(run.design.vm, self._logging)), run.now_us - since_us
        words = narration.explain_backlog_begins(len(self._logging), limit_us, filling)
        for mark_us in marks:
            before_gb, after_gb = (load.backlog_gb(seconds(min(at, limit_us))) for at in (passed_us, mark_us))
            yield self._tell(words, mark_us - passed_us, before_gb, after_gb)
            passed_us = mark_us
            words = narration.explain_backlog(mark_us, after_gb)
            if mark_us >= limit_us:
                words = narration.explain_log_limit(mark_us, after_gb, filling)
        self._tell(words, 0, after_gb, after_gb)

    def _catch_up(self) -> Story:
        run, load = self._run, self._logged_load()
        outage_s = seconds(run.now_us - min(self._logging.values()))
        backlog_gb, time_s = min(load.backlog_gb(outage_s), load.data_gb), load.catch_up_s(outage_s)
        if not isfinite(time_s):
            self._tell(narration.explain_never_catching_up(), 0, backlog_gb, backlog_gb)
            return
        time_us, explain = microseconds(min(time_s, load.first_copy_s)), narration.explain_catching_up
        if outage_s > load.log_limit_s:
            self._status, explain = ReplicaStatus.RESYNCHRONIZING, narration.explain_resync
        yield self._tell(explain(backlog_gb, time_us), time_us, backlog_gb, 0)
        self._logging, self._status = {}, None
        self._tell(narration.explain_caught_up(), 0, 0, 0)

    def _logged_load(self) -> ReplicaLoad:
        disks = disks_gib(self._run.design)
        return evolve(self._load, data_gb=sum(disks[vm_id] for vm_id in self._logging) * GB_PER_GIB)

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
