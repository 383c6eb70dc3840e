"""Run one cluster or two together with their backup.

``WithBackup`` passes every event on to the clusters, except ransomware and a restore. Until one of those comes, it
changes nothing. It keeps its own *tasks*, each of which is due at a time, such as the arrival of a tier's data.

A restore has these stages:

1. It is prepared until the design's decision time has passed since the last failure, and any clean-up after an attack.
2. The data arrives tier by tier. A restore is broken off if its backup or its destination is lost meanwhile.
3. The VMs of a tier start as soon as their data is there.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from heapq import heappop, heappush
from math import inf
from typing import NamedTuple

from msgspec.structs import replace

from designer.base.texts import Message
from designer.base.units import US_PER_MS, US_PER_S, microseconds
from designer.engine.backup import guests
from designer.engine.backup.job import (
    RestoreJob,
    exposed_vms,
    plan_restore,
    reaches_storage,
    reaches_vms,
    vms_without_disks,
)
from designer.engine.backup.new_vms import NewVms, as_clusters_see, emptiest_host, free_memory_mib, usable_nodes
from designer.engine.backup.rules import BackupRules
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.event_queue import QueuedEvent
from designer.engine.kernel.events import Fail, Operate
from designer.engine.kernel.safety import Violation
from designer.engine.kernel.state import (
    ON_A_NODE,
    BackupState,
    ClusterState,
    Phase,
    VmCondition,
    VmData,
    VmState,
    Waiting,
)
from designer.engine.kernel.timeline import Step
from designer.engine.narration import backup as narration
from designer.engine.narration.group import explain_boot, explain_running
from designer.engine.sequence.clusters import BareClusters, Occasion, VmOperation
from designer.engine.sequence.rules import ActionRules
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import TierRestore
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.two_clusters.links import replica_mbit
from designer.infrastructure.two_clusters.sizing import replicated_vms, schedule_of
from designer.model.array import PairState
from designer.model.scenario import ActionKind
from designer.planning.restoring.choice import surviving_backups
from designer.resilience.cluster.admission import held_at_least_mib
from designer.resilience.cluster.fault_syntax import Loss, LossKind

_RANSOMWARE = Loss(LossKind.RANSOMWARE)
_MIRRORING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})


class _Task(NamedTuple):
    """``act`` takes the run as its argument, so that a branch can take the task over.

    The clusters have not settled while a task ``is_work``. One that has a ``job`` ends with that restore.
    """

    time_us: int
    number: int
    action: int | None
    is_work: bool
    job: RestoreJob | None
    act: Callable[[WithBackup], Iterable[Step]]


class WithBackup:
    """One run of a design, as :class:`designer.engine.sequence.clusters.RunningClusters` describes it."""

    def __init__(self, clusters: BareClusters) -> None:
        self._clusters = clusters
        self.plan, self.start, self.agenda = clusters.plan, clusters.start, clusters.agenda
        self.rules: ActionRules = BackupRules(clusters.plan, clusters.rules)
        self._backup: BackupState | None = None
        self._new_vms = NewVms(clusters.plan)
        self._tasks: list[_Task] = []
        self._task_count = 0
        self._last_failure_us = 0
        self._occasion = Occasion(0, None)
        self._job: RestoreJob | None = None
        self._job_action: int | None = None
        self._awaited: dict[str, VmData] = {}
        """The VMs of the job whose data has not arrived, with what they had before."""
        self._step_of_clusters: tuple[ClusterState, Step] | None = None
        """The latest step as the clusters see it, with the state before it. Their invariants hold for that."""

    # --- the run ---

    @property
    def state(self) -> ClusterState:
        return self._shown(self._clusters.state)

    @property
    def now_us(self) -> int:
        return self._clusters.now_us

    @property
    def next_story_us(self) -> int | None:
        story_us = self._clusters.next_story_us
        if not self._tasks:
            return story_us
        return self._tasks[0].time_us if story_us is None else min(story_us, self._tasks[0].time_us)

    def has_settled(self) -> bool:
        return self._clusters.has_settled() and not any(task.is_work for task in self._tasks)

    def branch(self) -> WithBackup:
        twin: WithBackup = with_own_collections(self)
        twin._clusters, twin._new_vms = self._clusters.branch(), with_own_collections(self._new_vms)
        twin.start, twin.agenda, twin._step_of_clusters = twin.state, twin._clusters.agenda, None
        return twin

    def record_consequences(self) -> Iterable[Step]:
        return self._as_shown(self._clusters.record_consequences())

    def handle(self, entry: QueuedEvent) -> Iterable[Step]:
        event = entry.event
        is_restore = isinstance(event, Operate) and event.action.kind is ActionKind.RESTORE
        is_attack = isinstance(event, Fail) and _RANSOMWARE in event.losses
        if isinstance(event, Fail):
            self._last_failure_us = entry.time_us
        if self._backup is None and not (is_restore or is_attack):
            return self._clusters.handle(entry)
        return self._handle(entry)

    def continue_story(self) -> Iterable[Step]:
        if not self._tasks or self._tasks[0].time_us != self.next_story_us:
            return self._as_shown(self._clusters.continue_story())
        task = heappop(self._tasks)
        self._occasion = Occasion(task.time_us, task.action)
        return task.act(self)

    def forget_moves(self) -> None:
        self._clusters.forget_moves()

    def planned_off(self, end: ClusterState) -> set[str]:
        planned = self._clusters.planned_off(as_clusters_see(end))
        if end.backup is None:
            return planned
        damaged = (vm.id for vm in end.vms if vm.data is not VmData.SOUND)
        return planned.difference(damaged, end.backup.new_vms)

    def violations(self, before: ClusterState, step: Step) -> tuple[Violation, ...]:
        if step.state.backup is None or self._step_of_clusters is None:
            return self._clusters.violations(before, step)
        return self._clusters.violations(*self._step_of_clusters)

    def _handle(self, entry: QueuedEvent) -> Iterator[Step]:
        event = entry.event
        self._occasion = Occasion(entry.time_us, entry.action)
        self._backup = self._backup or BackupState()
        was_down = self.plan.down(self._clusters.state)
        if isinstance(event, Operate) and event.action.kind is ActionKind.RESTORE:
            yield from self._request_restore(event.action.target)
        elif isinstance(event, Fail) and _RANSOMWARE in event.losses:
            if others := tuple(loss for loss in event.losses if loss != _RANSOMWARE):
                yield from self._as_shown(self._clusters.handle(entry._replace(event=Fail(others))))
            yield from self._attack()
        else:
            yield from self._as_shown(self._clusters.handle(entry))
        if self.plan.down(self._clusters.state) != was_down:
            yield from self._follow_equipment()

    def _shown(self, state: ClusterState) -> ClusterState:
        if self._backup is None:
            return state
        return replace(state, vms=self._new_vms.among(state.vms), backup=self._backup)

    def _as_shown(self, steps: Iterable[Step]) -> Iterable[Step]:
        return steps if self._backup is None else self._with_backup(steps)

    def _with_backup(self, steps: Iterable[Step]) -> Iterator[Step]:
        for step in steps:
            before = step.state if self._step_of_clusters is None else self._step_of_clusters[1].state
            self._step_of_clusters = before, step
            yield replace(step, state=self._shown(step.state))

    def _apply(self, operation: VmOperation, vm_ids: Sequence[str]) -> Iterable[Step]:
        return self._as_shown(self._clusters.apply(self._occasion, operation, vm_ids))

    def _record(self, words: Narration, duration_us: int = 0) -> Iterable[Step]:
        return self._apply(partial(guests.record, words=words, duration_us=duration_us), ())

    def _pass_time(self) -> Iterable[Step]:
        return self._apply(lambda _context, _vm_ids: None, ())

    def _later(
        self,
        delay_us: int,
        act: Callable[[WithBackup], Iterable[Step]],
        *,
        job: RestoreJob | None = None,
        is_work: bool = True,
    ) -> None:
        self._task_count += 1
        time_us, action = self._occasion
        heappush(self._tasks, _Task(time_us + delay_us, self._task_count, action, is_work, job, act))

    def _note(self, **changes: object) -> None:
        self._backup = replace(self._backup or BackupState(), **changes)

    def _hold_off(self, vm_ids: Sequence[str], data: VmData) -> Iterator[Step]:
        """Stop the VMs, whether they are the clusters' or new ones."""
        for vm_id in vm_ids:
            if vm_id in self._new_vms.states:
                self._new_vms.put(replace(self._stopped(self._new_vms.states[vm_id]), data=data, waits_for=None))
        if own := [vm_id for vm_id in vm_ids if vm_id not in self._new_vms.states]:
            yield from self._apply(partial(guests.hold_off, data=data), own)

    # --- ransomware ---

    def _attack(self) -> Iterator[Step]:
        design = self.plan.design
        yield from self._break_off(narration.NEW_ATTACK)
        vm_ids = exposed_vms(self.plan, self.state)
        self._note(has_encrypted_backups=True, has_encrypted_replicas=False)
        yield from self._hold_off(vm_ids, VmData.ENCRYPTED)
        yield from self._record(narration.explain_attack(design, vm_ids))

        logs = log_volumes(design)
        mirrored = [pair.id for pair in self.state.pairs if pair.target is not None and pair.state in _MIRRORING]
        pools = {pool.id for pool in design.pools if pool.site is None}
        mirrored += [lun.id for lun in design.luns if lun.r2 is None and not pools.isdisjoint(lun.arrays)]
        attacked = {lun_id for vm_id in vm_ids for lun_id in self.plan.vms[vm_id].luns}
        if mirrored := [lun_id for lun_id in mirrored if lun_id not in logs and lun_id in attacked]:
            yield from self._record(narration.explain_mirror_encrypted(design, mirrored))
        yield from self._record(narration.explain_backups_after_attack(backup_plan(design)))

        if design.replica is not None and (replicated := replicated_vms(design)):
            interval_us = max(schedule_of(design.replica, vm).interval_s for vm in replicated) * US_PER_S
            # The administrators do not wait for a long interval.
            is_awaited = interval_us <= design.cluster.timings.manual_decision_ms * US_PER_MS
            self._later(interval_us, partial(WithBackup._reach_replicas, after_us=interval_us), is_work=is_awaited)

    def _reach_replicas(self, after_us: int) -> Iterator[Step]:
        state, design = self.state, self.plan.design
        down = self.plan.down(state)
        is_connected = replica_mbit(design, down) > 0 and not down.sites
        is_still_encrypted = any(vm.data is VmData.ENCRYPTED for vm in state.vms)
        if is_connected and is_still_encrypted and state.replica is not None and not state.replica.unreversed:
            self._note(has_encrypted_replicas=True)
            yield from self._record(narration.explain_replicas_encrypted(after_us))
        else:
            yield from self._pass_time()

    # --- a restore ---

    def _request_restore(self, target: str) -> Iterator[Step]:
        state = self.state
        job = plan_restore(self.plan, state, target)
        assert isinstance(job, RestoreJob), "the rules have allowed it"
        vms = [state.vms[self.plan.vm_index[vm_id]] for vm_id in job.vms]
        self._job, self._awaited = job, {vm.id: vm.data for vm in vms}
        self._job_action = self._occasion.action
        self._note(is_restoring=True)

        now_us = self._occasion.time_us
        stopped_us = max(now_us if vm.down_since_us is None else vm.down_since_us for vm in vms)
        left_us = max(max(stopped_us, self._last_failure_us) + microseconds(job.preparation_s) - now_us, 0)
        if running := [vm.id for vm in vms if vm.condition in ON_A_NODE]:
            yield from self._hold_off(running, VmData.RESTORING)
            yield from self._record(narration.explain_turned_off(self.plan.design, running))
        if left_us:
            yield from self._record(narration.explain_preparation(left_us), left_us)
        self._later(left_us, partial(WithBackup._begin_transfer, job=job), job=job)

    def _begin_transfer(self, job: RestoreJob) -> Iterator[Step]:
        design = self.plan.design
        yield from self._hold_off(job.vms, VmData.RESTORING)
        if job.without_room:
            yield from self._record(narration.explain_no_room(design, job.without_room))
        words = narration.explain_restore(design, job.vms, job.source, is_by_tier=len(job.tiers) > 1)
        yield from self._record(words, microseconds(job.tiers[0].transfer_s))
        for tier in job.tiers:
            self._later(microseconds(tier.transfer_s), partial(WithBackup._finish_tier, job=job, tier=tier), job=job)

    def _finish_tier(self, job: RestoreJob, tier: TierRestore) -> Iterator[Step]:
        assert self._backup is not None
        for vm_id in tier.vms:
            del self._awaited[vm_id]
        lost_us = None if tier.rpo_s == inf else microseconds(tier.rpo_s)
        losses = (*self._backup.losses, *((vm_id, lost_us) for vm_id in tier.vms))
        self._note(losses=losses, is_restoring=bool(self._awaited))
        if not self._awaited:
            self._job = None
            if all(vm.data is not VmData.ENCRYPTED for vm in self.state.vms):
                self._note(has_encrypted_replicas=False)

        elsewhere = [vm_id for vm_id in tier.vms if vm_id in job.without_disks]
        words = narration.explain_data_restored(self.plan.design, tier.vms, is_elsewhere=bool(elsewhere))
        yield from self._record(words)
        if in_place := [vm_id for vm_id in tier.vms if vm_id not in job.without_disks]:
            yield from self._apply(guests.release_restored_vms, in_place)
            yield from self._as_shown(self._clusters.replicate_anew(in_place))
        if elsewhere:
            yield from self._create_vms(elsewhere, job.site)

    def _break_off(self, reason: Message) -> Iterator[Step]:
        """End the restore that is under way. The VMs whose data has not arrived keep what they had."""
        job, awaited = self._job, self._awaited
        if job is None:
            return
        self._job, self._awaited = None, {}
        self._tasks = sorted(task for task in self._tasks if task.job is not job)
        self._note(is_restoring=False)
        encrypted = [vm_id for vm_id, data in awaited.items() if data is VmData.ENCRYPTED]
        yield from self._hold_off(encrypted, VmData.ENCRYPTED)
        sound = [vm_id for vm_id, data in awaited.items() if data is VmData.SOUND]
        for vm_id in self._new_vms.states.keys() & sound:
            self._new_vms.put(replace(self._new_vms.states[vm_id], data=VmData.SOUND))
        held = [vm.id for vm in self.state.vms if vm.id in sound and vm.data is VmData.RESTORING]
        if held:
            yield from self._apply(guests.release_vms, held)
        # The step belongs to the restore, whose result then says that it was cut short.
        occasion, self._occasion = self._occasion, self._occasion._replace(action=self._job_action)
        yield from self._record(narration.explain_broken_off(reason))
        self._occasion = occasion

    def _follow_equipment(self) -> Iterator[Step]:
        """React to a failure or a repair."""
        state, design = self.state, self.plan.design
        usable = usable_nodes(self.plan, state)
        if (job := self._job) is not None:
            awaited = [state.vms[self.plan.vm_index[vm_id]] for vm_id in self._awaited]
            in_place = [vm for vm in awaited if vm.id not in job.without_disks]
            has_site = len(in_place) == len(awaited) or any(design.site_by_node[key] == job.site for key in usable)
            if job.source not in surviving_backups(design, self.plan.down(state)):
                yield from self._break_off(narration.SOURCE_LOST)
            elif not has_site or not all(reaches_storage(self.plan, state, vm) for vm in in_place):
                yield from self._break_off(narration.DESTINATION_LOST)
            elif not reaches_vms(self.plan, state, job.source, in_place):
                yield from self._break_off(narration.LINK_LOST)

        stopping = [vm for vm in self._new_vms.states.values() if vm.condition in ON_A_NODE and vm.node not in usable]
        for vm in stopping:
            self._new_vms.put(self._stopped(vm))
        for vm in stopping:
            yield from self._record_of_vm(narration.explain_new_vm_down(self.plan.name(vm.id)), vm)
        waiting = [vm for vm in self._new_vms.states.values() if vm.condition not in ON_A_NODE]
        lost = vms_without_disks(design, self.state, waiting)
        for vm in waiting:
            if vm.node in usable and vm.data is VmData.SOUND and vm.id not in lost:
                yield from self._boot(vm, free_memory_mib(self.plan, self.state, (vm.node,)))

    # --- new VMs ---

    def _create_vms(self, vm_ids: Sequence[str], site_id: str | None) -> Iterator[Step]:
        """Give each VM to the node of the site that has the most free memory, and start it there."""
        assert self._backup is not None
        plan, state = self.plan, self.state
        vms = [state.vms[plan.vm_index[vm_id]] for vm_id in vm_ids]
        old_copies = (*self._backup.old_copies, *(vm for vm in vms if vm.id not in self._backup.new_vms))
        self._note(old_copies=old_copies, new_vms=self._backup.new_vms.union(vm_ids))

        hosts = [node_id for node_id in usable_nodes(plan, state) if plan.nodes[node_id].site == site_id]
        free_mib = free_memory_mib(plan, state, hosts)
        fallback = next(node.id for node in plan.design.nodes if node.site == site_id)
        for old in vms:
            vm = VmState(old.id, fallback, VmCondition.OFF, 0, down_since_us=old.down_since_us, down_by=old.down_by)
            yield from self._boot(replace(vm, outage_us=old.outage_us), free_mib)

    def _boot(self, vm: VmState, free_mib: dict[str, int]) -> Iterator[Step]:
        """Boot a new VM on the emptiest of these nodes, and take its memory from ``free_mib``."""
        plan, designed = self.plan, self.plan.vms[vm.id]
        node_id = emptiest_host(plan, vm.id, free_mib)
        if node_id is None:
            self._new_vms.put(replace(vm, waits_for=Waiting.MEMORY))
            if vm.waits_for is None:
                yield from self._record_of_vm(narration.explain_new_vm_off(designed.name), vm)
            return
        free_mib[node_id] -= held_at_least_mib((designed,), plan.nodes[node_id].os)
        starting = replace(vm, node=node_id, condition=VmCondition.STARTING, restarted=True, waits_for=None)
        starting = replace(starting, assigned_mib=designed.memory.startup_mib)
        self._new_vms.put(starting)
        boot_us = plan.start_us(vm.id)
        self._later(boot_us, partial(WithBackup._end_boot, starting=starting))
        yield from self._record_of_vm(
            explain_boot(designed.name, plan.name(node_id), is_vm=designed.is_vm), vm, boot_us
        )

    def _end_boot(self, starting: VmState) -> Iterator[Step]:
        if self._new_vms.states[starting.id] is not starting:  # it has gone down meanwhile
            yield from self._pass_time()
            return
        outage_us = self._occasion.time_us - (starting.down_since_us or 0)
        running = replace(starting, condition=VmCondition.RUNNING, down_since_us=None)
        self._new_vms.put(replace(running, outage_us=max(starting.outage_us, outage_us)))
        words = explain_running(self.plan.name(starting.id), self.plan.name(starting.node), outage_us, kept_us=None)
        yield from self._record_of_vm(words, starting)

    def _stopped(self, vm: VmState) -> VmState:
        if vm.down_since_us is None:
            vm = replace(vm, down_since_us=self._occasion.time_us, down_by=self._occasion.action)
        return replace(vm, condition=VmCondition.FAILED)

    def _record_of_vm(self, words: Narration, before: VmState, duration_us: int = 0) -> Iterator[Step]:
        """Record a step of a new VM, which its cluster could only take for one of the old copy."""
        after = self._new_vms.states[before.id].condition
        for step in self._record(words, duration_us):
            yield replace(
                step, subject=before.id, phase=Phase.RESTART, before=before.condition.value, after=after.value
            )
