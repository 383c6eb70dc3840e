"""Which replicas are current: a backlog while the link is down or too slow, catching up, and resynchronization.

Each VM is followed from the cluster that runs it, so nothing here knows a direction.

A sequence is narrated as its time passes: a backlog grows for as long as the run lasts, and a crashed VM is
resynchronized when the off-peak window opens. A scenario in the timed form has no waits. So its backlog is narrated
ahead, until its last action or for the usual time of an outage, and its crashed VMs stay unprotected.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from math import inf, isfinite

from msgspec import Struct
from msgspec.structs import replace

from designer.base.texts import Message
from designer.base.units import US_PER_DAY, US_PER_H, US_PER_MS, US_PER_S, microseconds, seconds
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.state import (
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
from designer.engine.replica.initial_copy import InitialCopy
from designer.engine.replica.joined import JoinedRun, Side, Story
from designer.engine.replica.lag import Lag, backlog_growth
from designer.engine.replica.situation import ReplicaSituation, is_serving
from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_load
from designer.model.replica import ReplicaProduct
from designer.model.workload import VirtualMachine
from designer.resilience.failover.durations import AWAY_MS
from designer.resilience.failover.replica_failover import sends_last_changes
from designer.resilience.failover.replica_logs import filling_text, seconds_until_full

_MB_PER_GB = 1000
_SENDING = frozenset({ReplicaStatus.CATCHING_UP, ReplicaStatus.RESYNCHRONIZING})

_WINDOW_OPENS_US = 37 * US_PER_H // 2
_WINDOW_LASTS_US = 23 * US_PER_H // 2
"""The off-peak window for a resynchronization, from 18:30 to 06:00, as the runbook sets it."""


def until_off_peak_us(begins_at_min: int, now_us: int) -> int:
    """Return the time until the off-peak window opens, in a run that began at this time of day; 0 while it is open."""
    clock_us = begins_at_min * 60 * US_PER_S + now_us
    open_for_us = (clock_us - _WINDOW_OPENS_US) % US_PER_DAY
    return 0 if open_for_us < _WINDOW_LASTS_US else US_PER_DAY - open_for_us


class _Growth(Struct, frozen=True):
    """A backlog of ``backlog_s`` at ``at_us``. It grows by ``rate`` seconds a second, on a link of ``link_mbit``.

    The first VM fell behind at ``since_us``. ``filling`` warns of a volume that the logs will fill.
    """

    load: ReplicaLoad
    link_mbit: float
    at_us: int
    backlog_s: float
    rate: float
    since_us: int
    filling: Message | None

    @property
    def full_at_us(self) -> float:
        """When the logs reach their limit; infinite if they never do."""
        return self.at_us + (self.load.log_limit_s - self.backlog_s) * US_PER_S / self.rate if self.rate > 0 else inf

    def gb_at(self, time_us: int) -> float:
        backlog_s = min(self.backlog_s + self.rate * seconds(time_us - self.at_us), self.load.log_limit_s)
        return min(self.load.backlog_gb(backlog_s), self.load.data_gb)


@dataclass(eq=False)
class _Timer(Iterator[int]):
    """A story that only calls a method of its ``owner``. Unlike a generator, it can be given to a branch of the run."""

    owner: Protection
    act: Callable[[Protection], None]

    def __next__(self) -> int:
        self.act(self.owner)
        raise StopIteration


class Protection:
    """Follows replication. ``last_action_us`` is that of a scenario in the timed form, and None in a sequence.

    Nothing is known of the product's change tracking, so it is assumed to survive a crash and an outage of any length.
    """

    def __init__(self, run: JoinedRun, last_action_us: int | None) -> None:
        self._run, self._load, self._last_action_us = run, replica_load(run.design), last_action_us
        self._is_sequence = last_action_us is None
        self._sending = self._load
        """The load on the links as of the last change."""
        self._lags = dict.fromkeys(run.replicated, Lag(0, 0, microseconds(self._load.peak_lag_s)))
        self._logging: dict[str, int] = {}
        """Since when each VM logs more changes than it sends."""
        self._broken: set[str] = set()
        self._full_after_s: dict[str, float] = {}
        self._growth: _Growth | None = None
        self._spared: set[str] = set()
        self._status: ReplicaStatus | None = None
        self._stories: list[Story] = []
        """The story of the backlog, if it has one."""
        self._awaits_window = False
        self._initial_copy = InitialCopy(run, self._protect)
        self.reachable = frozenset(vm.id for vm in run.clusters.copied)
        """The VMs that reached their replica at the last change."""

    def branch(self, run: JoinedRun) -> Protection:
        """Return a copy for a branch of the run, and give it that run's timers."""
        twin: Protection = with_own_collections(self)
        twin._run, twin._stories = run, []
        twin._initial_copy = self._initial_copy.branch(run, twin._protect)

        def own_timer(timer: Story) -> Story:
            assert isinstance(timer, _Timer)
            own = _Timer(twin, timer.act)
            if timer in self._stories:
                twin._stories.append(own)
            return own

        run.replace_timers(own_timer)
        return twin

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
        """Note that a VM runs again. A VM that was off without a crash has written nothing meanwhile."""
        if vm.id in self._spared and self._is_sequence:
            self._lags[vm.id] = replace(self._lag_of(vm), at_us=self._run.now_us)
        self._spared.discard(vm.id)

    def cited(self, step: Step) -> Step:
        """Return the step with the sources that hold for the product."""
        return replace(step, source="assumed") if step.source.startswith(narration.REPLICA_SOURCES) else step

    def write_off(self, lost_us: dict[str, int | None], sender: Side) -> None:
        """Record an unplanned failover, after which the VMs have no replica.

        ``lost_us`` gives for each VM the time span whose changes it loses, or None if the link never kept up.
        """
        run, replica = self._run, self._run.replication
        stale = set(replica.never_resynchronized)
        if not self._is_sequence:
            stale.update(self._broken.intersection(lost_us))
        run.replication = replace(
            replica,
            lost=(*replica.lost, *lost_us.items()),
            unreversed=run.in_order({*replica.unreversed, *lost_us}),
            never_resynchronized=run.in_order(stale),
        )
        self.hand_over(lost_us, sender)

    def hand_over(self, vm_ids: Collection[str], sender: Side) -> None:
        """Turn the replication of VMs round that leave this cluster. Their two copies begin as equals."""
        run = self._run
        for vm_id in vm_ids:
            self._logging.pop(vm_id, None)
            self._broken.discard(vm_id)
            self._spared.discard(vm_id)
            self._lags[vm_id] = Lag(run.now_us, 0, 0)
        if sender is run.primary:
            at_standby = (*run.replication.at_standby, *vm_ids)
        else:
            at_standby = tuple(vm_id for vm_id in run.replication.at_standby if vm_id not in vm_ids)
        run.replication = replace(run.replication, at_standby=at_standby)
        self._publish()

    def reverse(self) -> None:
        """Give the VMs of an unplanned failover a replica again, at the site that they left."""
        run, situation = self._run, ReplicaSituation.of(self._run)
        if not run.replication.unreversed:
            run.narrate(narration.explain_reversed_already(), Phase.REPLICATION)
        for sender in situation.sides:
            if vm_ids := situation.reversible_vms(sender):
                unreversed = run.in_order(set(run.replication.unreversed).difference(vm_ids))
                run.replication = replace(run.replication, unreversed=unreversed)
                if not self._logging:
                    run.replication = replace(run.replication, backlog_mb=(0, 0))
                self._initial_copy.add(vm_ids)
                self._publish()
                site = situation.other(sender).site_name
                run.narrate(narration.explain_reverse_request(len(vm_ids), site), Phase.REPLICATION)
        self.follow()

    def replicate_anew(self, vm_ids: Collection[str]) -> None:
        """Begin an initial replication for VMs whose disks were restored, and so no longer match their replicas."""
        run = self._run
        with_replica = {vm.id for vm in run.clusters.copied}.difference(run.replication.unreversed)
        restored = with_replica.intersection(vm_ids)
        if not restored:
            return
        self._logging = {vm_id: since_us for vm_id, since_us in self._logging.items() if vm_id not in restored}
        self._broken -= restored
        self._initial_copy.add(restored)
        self._publish()
        self.follow()

    def _protect(self, vm_ids: Collection[str]) -> None:
        """Follow the VMs whose initial replication has ended."""
        self._lags |= dict.fromkeys(vm_ids, Lag(self._run.now_us, 0, microseconds(self._sending.peak_lag_s)))
        self._publish()

    def pass_time(self) -> None:
        """Bring the size of a growing backlog up to now. The timed form has narrated it ahead."""
        if self._growth is not None and self._is_sequence:
            now_mb = round(self._growth.gb_at(self._run.now_us) * _MB_PER_GB)
            self._run.replication = replace(self._run.replication, backlog_mb=(now_mb, now_mb))

    def end_wait(self) -> None:
        """Narrate how far a backlog has grown."""
        growth, now_us = self._growth, self._run.now_us
        if growth is not None and self._logging and growth.at_us < now_us < growth.full_at_us:
            self._advance()
            gb = growth.gb_at(now_us)
            self._narrate_backlog(narration.explain_backlog(now_us - min(self._logging.values()), gb), 0, gb, gb)

    def follow(self) -> None:
        """Narrate what has changed for the replicas."""
        self._advance()
        situation = ReplicaSituation.of(self._run)
        sending = replace(self._load, link_mbit=situation.link_mbit)
        is_new_rate = sending != self._sending
        self._sending = sending
        self.reachable = situation.reaching

        serving = self._serving_vms(situation)
        lagging = self._lagging_vms(serving)
        if lagging:
            self._grow_backlog(lagging)
        elif self._logging.keys().isdisjoint(serving):
            self._freeze()
        elif is_new_rate or self._status not in _SENDING:
            self._begin(ReplicaStatus.CATCHING_UP, self._catch_up())

        self._narrate_resync_due()
        if self._is_sequence and not lagging:
            self._resynchronize(self.reachable.intersection(serving, self._run.replication.resync_due))
        self._initial_copy.follow(self.reachable, self._sending.link_mbit)

    def _serving_vms(self, situation: ReplicaSituation) -> list[str]:
        """Return the VMs that have a replica and write changes for it."""
        run = self._run
        with_replica = (run.vm(vm.id) for vm in run.clusters.copied if vm.id not in situation.without_replica)
        return [vm.id for vm in with_replica if is_serving(vm) and not vm.is_held_off]

    def _lagging_vms(self, serving: list[str]) -> list[str]:
        """Return the VMs that write more than reaches their replica. One with a broken log starts no new backlog."""
        tracked = [vm_id for vm_id in serving if vm_id not in self._broken or vm_id in self._logging]
        is_link_too_slow = self._sending.link_mbit < self._load.link_mbit and not self._sending.keeps_up
        if is_link_too_slow:
            return tracked
        return [vm_id for vm_id in tracked if vm_id not in self.reachable]

    def _grow_backlog(self, lagging: list[str]) -> None:
        """Begin the story of a growing backlog, unless it is being narrated for these VMs and at this rate."""
        link_mbit = self._sending.link_mbit if self.reachable.issuperset(lagging) else 0
        is_same_rate = self._growth is not None and self._growth.link_mbit == link_mbit
        are_same_vms = all(vm_id in self._logging for vm_id in lagging)
        if not (is_same_rate and are_same_vms):
            self._logging = dict.fromkeys(lagging, self._run.now_us) | self._logging
            self._end_story()
            self._status = ReplicaStatus.BEHIND
            self._fall_behind(link_mbit)

    def _narrate_resync_due(self) -> None:
        """Report the due resync once for all the VMs of a crash, when the last has booted."""
        run = self._run
        fresh = self._broken.difference(run.replication.resync_due)
        tasks = (task for side in set(map(run.side_of, fresh)) for task in side.state.procedures)
        if not fresh or any(task.kind is ProcedureKind.RESTART for task in tasks):
            return
        if all(run.vm(vm_id).condition is not VmCondition.STARTING for vm_id in fresh):
            run.replication = replace(run.replication, resync_due=run.in_order(self._broken))
            self._publish()
            run.narrate(narration.explain_resync_due(len(fresh)), Phase.RESTART)

    def _resynchronize(self, vm_ids: Collection[str]) -> None:
        """Send what the VMs have written since their crash, now or when the off-peak window opens."""
        run = self._run
        if not vm_ids or not self._sending.keeps_up:
            return
        closed_us = until_off_peak_us(run.primary.plan.begins_at_min, run.now_us)
        if not closed_us:
            self._broken.difference_update(vm_ids)
            self._logging = dict.fromkeys(run.in_order(vm_ids), run.now_us) | self._logging
            self._begin(ReplicaStatus.RESYNCHRONIZING, self._catch_up())
        elif not self._awaits_window:
            self._awaits_window = True
            run.begin(_Timer(self, Protection._open_window), closed_us, is_timer=True)

    def _open_window(self) -> None:
        self._awaits_window = False
        self.follow()

    def _lag_of(self, vm: VmState) -> Lag:
        """Return the lag now, or when the VM went down."""
        is_sent = vm.id not in self._broken and (vm.id in self.reachable or vm.id not in self._logging)
        load = self._sending if is_sent else replace(self._sending, link_mbit=0)
        return self._lags[vm.id].until(self._run.now_us if vm.down_since_us is None else vm.down_since_us, load)

    def _advance(self) -> None:
        """Bring the lags up to now, and note the volumes that the logs have filled."""
        run = self._run
        self._lags = {vm_id: self._lag_of(run.vm(vm_id)) for vm_id in self._lags}
        backlog_s = seconds(self._backlog_us())
        full = {lun_id for lun_id, time_s in self._full_after_s.items() if time_s < backlog_s}
        run.replication = replace(run.replication, full_volumes=tuple(sorted(full.union(run.replication.full_volumes))))

    def _backlog_us(self) -> int:
        logging = self._logging.keys() - self._broken or self._logging.keys()
        return max((self._lags[vm_id].backlog_us for vm_id in logging), default=0)

    def _freeze(self) -> None:
        """Stop the backlog where it is, because no VM logs or sends any more."""
        run, was_sent = self._run, self._status in _SENDING
        for transfer in run.transfer:
            (first_mb, last_mb), time_us = run.replication.backlog_mb, transfer.stages[0].duration_us
            now_mb = first_mb + (last_mb - first_mb) * (run.now_us - transfer.since_us) // time_us
            run.replication = replace(run.replication, backlog_mb=(now_mb, now_mb))
        self._end_story()
        self._status, run.transfer = ReplicaStatus.BEHIND if self._logging else None, ()
        self._publish()
        if was_sent and self._is_sequence:
            run.narrate(narration.explain_backlog_stands(run.replication.backlog_mb[1] / _MB_PER_GB), Phase.REPLICATION)

    def _begin(self, status: ReplicaStatus, story: Story) -> None:
        self._end_story()
        self._status, self._stories = status, [story]
        self._run.start(story)

    def _end_story(self) -> None:
        if self._stories:
            self._run.cancel(self._stories)
        self._stories, self._growth = [], None

    def _fall_behind(self, link_mbit: float) -> None:
        """Begin to narrate the growing backlog. Times count from when the first VM fell behind."""
        run, load, since_us = self._run, self._logged_load(), min(self._logging.values())
        vms, rate = run.design.vms_by_id(self._logging), backlog_growth(replace(self._load, link_mbit=link_mbit))
        backlog_s = min(seconds(self._backlog_us()), load.log_limit_s)
        words, filling = self._start_backlog(vms)
        if link_mbit:
            words, filling = narration.explain_slow_link(len(vms), link_mbit), None
        self._growth = growth = _Growth(load, link_mbit, run.now_us, backlog_s, rate, since_us, filling)
        self._narrate_growth(words, growth, self._marks_us(since_us, growth))

    def _narrate_growth(self, words: Narration, growth: _Growth, marks_us: Sequence[int]) -> None:
        """Narrate the backlog of this moment, and set a timer for the next report of it."""
        run, gb = self._run, growth.gb_at(self._run.now_us)
        is_filling = run.now_us < growth.full_at_us if marks_us else run.now_us + 1 <= growth.full_at_us
        run.replication = replace(run.replication, is_outrun=growth.link_mbit > 0 and is_filling)
        if self._is_sequence or not marks_us:
            self._narrate_backlog(words, 0, gb, gb)
        else:
            self._narrate_backlog(words, marks_us[0] - run.now_us, gb, growth.gb_at(marks_us[0]))
        if marks_us:
            timer = _Timer(self, partial(Protection._reach_mark, growth=growth, later_us=marks_us[1:]))
            self._stories = [timer]
            run.begin(timer, marks_us[0] - run.now_us, is_timer=True)

    def _reach_mark(self, growth: _Growth, later_us: Sequence[int]) -> None:
        self._advance()
        now_us = self._run.now_us
        behind_us, gb = now_us - growth.since_us, growth.gb_at(now_us)
        words = narration.explain_backlog(behind_us, gb)
        if now_us + 1 > growth.full_at_us:
            words = narration.explain_log_limit(behind_us, gb, growth.filling)
        self._narrate_growth(words, growth, later_us)

    def _marks_us(self, since_us: int, growth: _Growth) -> list[int]:
        """Return the times at which a growing backlog is reported again. In a sequence, each wait also does."""
        now_us = self._run.now_us
        marks_us = {round(growth.full_at_us)} if isfinite(growth.full_at_us) else set()
        if self._last_action_us is None:
            return [mark_us for mark_us in marks_us if mark_us > now_us]
        end_us = max(now_us + AWAY_MS * US_PER_MS, self._last_action_us + 1)
        return sorted(mark_us for mark_us in {*marks_us, since_us + US_PER_H, end_us} if now_us < mark_us <= end_us)

    def _start_backlog(self, vms: Collection[VirtualMachine]) -> tuple[Narration, Message | None]:
        """Return the words for the stop of replication, and for a volume that the backlog will fill."""
        return narration.explain_replicas_age(len(vms), self._run.clusters.settings.title), None

    def _catch_up(self) -> Story:
        load = self._logged_load()
        outage_s = seconds(self._backlog_us())
        backlog_gb, time_s = min(load.backlog_gb(outage_s), load.data_gb), load.catch_up_s(outage_s)
        if not isfinite(time_s):
            self._narrate_backlog(narration.explain_never_catching_up(), 0, backlog_gb, backlog_gb)
            return
        time_us, explain = microseconds(min(time_s, load.first_copy_s)), narration.explain_catching_up
        if self._status is ReplicaStatus.RESYNCHRONIZING:
            explain = narration.explain_off_peak_resync
        elif outage_s > load.log_limit_s:
            self._status, explain = ReplicaStatus.RESYNCHRONIZING, narration.explain_resync
        yield self._narrate_backlog(explain(backlog_gb, time_us), time_us, backlog_gb, 0)
        current = Lag(self._run.now_us, 0, microseconds(self._sending.peak_lag_s))
        self._lags |= dict.fromkeys(self._logging.keys() - self._broken, current)
        self._logging, self._status = {}, None
        self._narrate_backlog(narration.explain_caught_up(), 0, 0, 0)

    def _logged_load(self) -> ReplicaLoad:
        return replace(replica_load(self._run.design, self._logging), link_mbit=self._sending.link_mbit)

    def _narrate_backlog(self, words: Narration, time_us: int, before_gb: float, after_gb: float) -> int:
        """Record a step during which the backlog changes, and return its duration."""
        run, stages = self._run, (Stage(Phase.REPLICATION, Act.WAIT, time_us),)
        transfer = Procedure(0, ProcedureKind.RESYNC, REPLICA, "", "", stages, index=0, since_us=run.now_us)
        run.transfer = (transfer,) if time_us else ()
        run.replication = replace(
            run.replication, backlog_mb=(round(before_gb * _MB_PER_GB), round(after_gb * _MB_PER_GB))
        )
        self._publish()
        run.narrate(words, Phase.REPLICATION, duration_us=time_us)
        return time_us

    def _publish(self) -> None:
        replica = self._run.replication
        due = tuple(vm_id for vm_id in replica.resync_due if vm_id in self._broken)
        if replica.unreversed:
            status = ReplicaStatus.FAILED_OVER
        elif replica.copying:
            status = ReplicaStatus.RESYNCHRONIZING
        elif self._status is not None:
            status = self._status
        elif due:
            status = ReplicaStatus.RESYNC_DUE
        else:
            status = ReplicaStatus.REVERSED if replica.at_standby else ReplicaStatus.REPLICATING
        self._run.replication = replace(
            replica, status=status, behind=self._run.in_order(self._logging), resync_due=due
        )


class _LoggedProtection(Protection):
    """Hyper-V Replica, whose logs lie beside the disks, have a limit, and do not survive a host's crash (S274)."""

    def note_restart(self, vm: VmState) -> None:
        replica = self._run.replication
        has_replica = vm.id not in replica.unreversed and vm.id not in replica.copying
        if has_replica and vm.id not in self._spared:
            self._lags[vm.id] = self._lag_of(vm)
            self._broken.add(vm.id)
        super().note_restart(vm)

    def cited(self, step: Step) -> Step:
        return step

    def _start_backlog(self, vms: Collection[VirtualMachine]) -> tuple[Narration, Message | None]:
        design, limit_us = self._run.design, microseconds(self._logged_load().log_limit_s)
        at_primary = [vm for vm in vms if vm.id not in self._run.failed_over]  # the standby's volumes are derived
        self._full_after_s, filling = seconds_until_full(design, at_primary), filling_text(design, at_primary)
        return narration.explain_backlog_begins(len(vms), limit_us, filling), filling


PROTECTIONS = {ReplicaProduct.HYPER_V: _LoggedProtection, ReplicaProduct.OTHER: Protection}
