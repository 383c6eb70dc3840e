"""Planned and unplanned failover, VM by VM. :mod:`designer.resilience.failover.replica_failover` gives the times.

A VM goes from the *sender*, the cluster that runs it, to the *receiver*, which has its replica. Either can be either.
"""

from collections import Counter
from collections.abc import Collection, Iterable

from msgspec.structs import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg_n
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.queries import can_start_on, has_storage
from designer.engine.kernel.state import (
    CLUSTER,
    ON_A_NODE,
    REPLICA,
    GroupState,
    NodeStatus,
    Phase,
    ProcedureKind,
    VmCondition,
    VmData,
    VmState,
    Waiting,
)
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration import replica as narration
from designer.engine.narration.group import explain_boot, explain_running
from designer.engine.narration.uplinks import explain_disconnected, unless_cut_off
from designer.engine.narration.waiting import explain_planned_off
from designer.engine.replica.isolated_copies import FailoverTest
from designer.engine.replica.joined import JoinedRun, Side, Story
from designer.engine.replica.protection import Protection
from designer.engine.replica.situation import ReplicaSituation, is_serving
from designer.engine.sequence.settled import is_work
from designer.resilience.failover.replica_failover import ReplicaStart, planned_failovers
from designer.resilience.failover.switch_order import PlannedFailover, switch_order


class ReplicaFailovers:
    """What an administrator does between the two clusters. A copy that is held off is never started by its cluster."""

    def __init__(self, run: JoinedRun, protection: Protection) -> None:
        self._run, self._protection = run, protection
        self.test = FailoverTest(run)
        self._queued: dict[str, Story] = {}
        """The VMs whose turn in the planned failover has not come."""
        self._stopping: dict[str, Story] = {}
        """Those whose guest shuts down."""
        self._leaving = run.primary
        """The sender of that planned failover."""
        self._request: int | None = None
        """The index of the action that asked for it."""
        self._under_way: dict[str, Story] = {}
        """The latest failover of each VM whose turn has come, planned or not."""
        self._handed_over: dict[str, int | None] = {}
        """The VMs that the planned failover has given to the receiver, each with the start of its outage."""
        self._old_copies: dict[str, Side] = {}
        self._known_waiting: dict[Side, set[str]] = {}
        """The VMs of each cluster whose replicas are known to wait for an administrator."""
        self._return_narrated: set[Side] = set()

    def branch(self, run: JoinedRun, protection: Protection) -> ReplicaFailovers:
        """Return a copy for a branch of the run, in which no failover is under way."""
        twin: ReplicaFailovers = with_own_collections(self)
        twin._run, twin._protection, twin._leaving = run, protection, run.same_side(self._leaving)
        twin.test = FailoverTest(run)
        twin._old_copies = {vm_id: run.same_side(side) for vm_id, side in self._old_copies.items()}
        twin._known_waiting = {run.same_side(side): vm_ids for side, vm_ids in self._known_waiting.items()}
        twin._return_narrated = set(map(run.same_side, self._return_narrated))
        return twin

    def follow(self) -> None:
        """End the failovers of VMs that have crashed on their way, and say which replicas wait for an administrator."""
        run = self._run
        for vm_id in self._stopping:
            if self._leaving.vm(vm_id).condition is not VmCondition.STOPPING:
                self._end_switching(vm_id)
        for vm in map(run.vm, run.replication.switching):
            if vm.condition is VmCondition.FAILED and not vm.is_held_off:
                run.cancel((self._under_way[vm.id],))
                self._end_switching(vm.id)
        situation = ReplicaSituation.of(run)
        for sender in run.sides:
            encrypted = [key for key in self._handed_over if run.vm(key).data is VmData.ENCRYPTED]
            self._fail_unreached(sender, [vm_id for vm_id in encrypted if run.side_of(vm_id) is sender])
            if not (sender.running_nodes and any(map(is_work, sender.work))):
                self._fail_unreached(sender, [vm.id for vm in situation.down_with_replica(sender)])
            busy = (task for task in sender.work if task.kind is not ProcedureKind.RETRY)
            if sender.running_nodes and (not sender.quorum.active_members or any(busy)):
                continue
            waiting = set() if situation.subnet_stays(sender) else {vm.id for vm in situation.down_vms(sender)}
            known = self._known_waiting.get(sender, set())
            if waiting <= known:
                self._known_waiting[sender] = waiting
            elif not any(node.is_stopping for node in sender.state.nodes):
                self._known_waiting[sender] = waiting
                run.narrate(narration.explain_failover_needed(len(waiting)), Phase.MANUAL)

    def _fail_unreached(self, side: Side, vm_ids: Iterable[str]) -> None:
        """Count a planned failover as failed for those of the VMs that stay down before any client has reached them."""
        for vm in map(side.vm, vm_ids):
            if vm.id in self._handed_over and self._handed_over.pop(vm.id) == vm.down_since_us:
                with self._run.acting(side) as context:
                    context.conclude(vm.id, RunOutcome.FAILED, self._request)
                    words = narration.explain_not_reached(side.plan.name(vm.id))
                    context.record(words, phase=Phase.RESTART, subject=vm.id)

    def keep_old_copies_off(self) -> None:
        """After a repair: report once that a cluster could run the VMs that it lost again, and must not."""
        run = self._run
        for side in run.sides:
            old = [side.vm(vm_id) for vm_id in run.replication.unreversed if self._old_copies[vm_id] is side]
            could_run = any(has_storage(side.plan, side.state, vm.id, vm.node) for vm in old)
            if could_run and side not in self._return_narrated:
                self._return_narrated.add(side)
                run.narrate(narration.explain_old_copies(len(old), side.direction), Phase.RESTART)

    def unplanned(self) -> Story:
        """Start the replicas of the VMs that are down."""
        run = self._run
        while run.clusters.has_path and (regroup_us := self._regroup_left_us()):
            yield regroup_us
        situation = ReplicaSituation.of(run)
        reason = situation.why_not_failed_over()
        if situation.planned_off and reason not in {narration.NO_PATH, narration.SUBNET_IN_USE}:
            text = msg_n("{n} VM stays off as planned", "{n} VMs stay off as planned", len(situation.planned_off))
            run.narrate(explain_planned_off(text), Phase.MANUAL)
            if reason is narration.NOTHING_DOWN:
                return
        if reason is not None:
            run.narrate(narration.explain_failover_rejected(reason), Phase.MANUAL)
            return
        for sender in run.sides:
            if starts := situation.failover_starts(sender):
                self._start_replicas(sender, starts)

    def _regroup_left_us(self) -> int:
        """Return how long a cluster that is to start replicas stays in the present stage of its regroup, or 0."""
        run, situation = self._run, ReplicaSituation.of(self._run)
        for sender in [side for side in run.sides if situation.down_vms(side)] or [run.primary]:
            regroup = run.other(sender).state.procedure_of(CLUSTER)
            if regroup is not None and regroup.stage is not None:
                return max(regroup.since_us + regroup.stage.duration_us - run.now_us, 1)
        return 0

    def _start_replicas(self, sender: Side, starts: Collection[ReplicaStart]) -> None:
        run = self._run
        self.test.give_way_to_failover()
        lost = {start.vm: self._protection.lost_us(sender.vm(start.vm)) for start in starts if start.node}
        self._fail_unreached(sender, lost)
        with run.acting(sender) as context:
            for start in starts:
                if start.misfit is not None:
                    context.put_vm(replace(context.vm(start.vm), waits_for=Waiting(start.misfit)))
                else:
                    _hold_off(context, start.vm)
                    story = self._fail_over(sender, start, start.reachable_us - start.booted_us)
                    self._under_way[start.vm] = story
                    run.begin(story, start.failed_over_us)
        if lost:
            self._conclude(sender, self._abandon(lost), RunOutcome.FAILED)
            if not run.replication.unreversed:
                self._return_narrated.clear()
            self._old_copies |= dict.fromkeys(lost, sender)
            run.replication = replace(run.replication, switching=(*run.replication.switching, *lost))
            self._protection.write_off(lost, sender)
            site = run.other(sender).site_name
            run.narrate(narration.explain_failover(len(lost), site, run.replication.latest_lost_us), Phase.MANUAL)
        self._narrate_misfits(sender, starts, Phase.MANUAL)

    def planned(self) -> None:
        """Move every VM that a failover recovers to the other cluster and start it there, or refuse."""
        run, situation = self._run, ReplicaSituation.of(self._run)
        if (reason := situation.why_not_switched()) is not None:
            self.refuse(reason)
            return
        self._leaving = sender = situation.leaving_side
        self._request = run.action
        starts = situation.planned_starts
        placed = [start for start in starts if start.node is not None]
        off_ids = {vm.id for vm in situation.leaving_vms if vm.is_shut_down}
        stages = planned_failovers(run.clusters, situation.load, (start.vm for start in placed), off_ids)
        self._abandon(list(self._stopping))
        for start in placed:
            self._queued[start.vm] = story = self._switch(sender, start, stages[start.vm])
            run.begin(story, stages[start.vm].turn_us)
        run.replication = replace(run.replication, awaiting_turn=tuple(self._queued))
        site, pace = run.other(sender).site_name, switch_order(run.clusters).pace
        run.narrate(narration.explain_planned_failover(len(placed), site, pace), Phase.PRE_CHECK)
        self._conclude(sender, [start.vm for start in starts if start.node is None], RunOutcome.REFUSED)
        self._narrate_misfits(sender, starts, Phase.PRE_CHECK)
        with_host = {start.vm for start in starts}
        without_host = [vm_id for vm_id in situation.switching_ids if vm_id not in with_host]
        self._narrate_left_behind(without_host, sender.direction.cannot_start, RunOutcome.REFUSED)
        for reason, vm_ids in group_by(situation.staying_off, situation.staying_off.__getitem__).items():
            self._narrate_left_behind(list(vm_ids), reason, RunOutcome.REFUSED)

    def refuse(self, reason: Message) -> None:
        with self._run.acting(self._run.primary) as context:
            context.conclude(REPLICA, RunOutcome.REFUSED)
        self._run.narrate(narration.explain_planned_refusal(reason), Phase.PRE_CHECK)

    def cancel(self, vm_id: str | None) -> bool:
        """Leave the VMs where they are whose turn has not come; return whether there were any."""
        cancelled = [queued for queued in sorted(self._queued) if vm_id in {None, queued}]
        self._leave(cancelled, narration.CANCELLED)
        return bool(cancelled)

    def power_on(self, side: Side, vm_ids: Iterable[str]) -> None:
        """Start the VMs of a single host that were running when it failed, as Hyper-V does by default."""
        for vm in map(side.vm, vm_ids):
            is_kept_off = vm.is_held_off or vm.is_shut_down
            if vm.condition not in ON_A_NODE and vm.down_since_us is not None and not is_kept_off:
                self._run.begin(self._restart(side, vm.id))

    def _restart(self, side: Side, vm_id: str) -> Story:
        """Boot a VM that was turned back, which ends its failover."""
        yield from self._boot(side, vm_id, Phase.RESTART)
        self._end_switching(vm_id)

    def _narrate_misfits(self, sender: Side, starts: Iterable[ReplicaStart], phase: Phase) -> None:
        site = self._run.other(sender).site_name
        for misfit, count in sorted(Counter(start.misfit for start in starts if start.misfit).items()):
            self._run.narrate(narration.explain_misfit(misfit, count, site, sender.direction), phase)

    def _conclude(self, side: Side, subjects: Iterable[str], outcome: RunOutcome) -> None:
        with self._run.acting(side) as context:
            for subject in subjects:
                context.conclude(subject, outcome, self._request)

    def _abandon(self, vm_ids: Iterable[str]) -> list[str]:
        """End the planned failover of those VMs that crashed during their shutdown, and return them."""
        abandoned = [vm_id for vm_id in vm_ids if vm_id in self._stopping]
        self._run.cancel({self._stopping.pop(vm_id) for vm_id in abandoned})
        return abandoned

    def _leave(self, vm_ids: list[str], reason: Message) -> None:
        """Take VMs out of the planned failover."""
        run = self._run
        run.cancel({self._queued.pop(vm_id) for vm_id in vm_ids})
        run.replication = replace(run.replication, awaiting_turn=tuple(self._queued))
        self._narrate_left_behind(vm_ids, reason, RunOutcome.CANCELLED)

    def _narrate_left_behind(self, vm_ids: list[str], reason: Message, outcome: RunOutcome) -> None:
        if vm_ids:
            self._conclude(self._leaving, vm_ids, outcome)
            words = narration.explain_left_behind(len(vm_ids), reason, self._leaving.direction)
            self._run.narrate(words, Phase.PRE_CHECK)

    def _switch(self, sender: Side, start: ReplicaStart, stages: PlannedFailover) -> Story:
        run, vm_id, name = self._run, start.vm, self._run.design.name_of(start.vm)
        if (reason := self._why_left(vm_id)) is not None:
            self._leave([queued for queued in sorted(self._queued) if self._why_left(queued) is reason], reason)
            return
        self._under_way[vm_id] = story = self._queued.pop(vm_id)
        run.replication = replace(
            run.replication, awaiting_turn=tuple(self._queued), switching=(*run.replication.switching, vm_id)
        )
        was_off = sender.vm(vm_id).is_shut_down
        if not was_off:
            self._stopping[vm_id] = story
            self._begin_shutdown(sender, vm_id, stages.shutdown_us)
            yield stages.shutdown_us
            del self._stopping[vm_id]
        if was_off or sender.vm(vm_id).condition is VmCondition.STOPPING:
            with run.acting(sender) as context:
                if not was_off:
                    context.vm_does(vm_id, VmTrigger.SWITCHED_OFF)
                _hold_off(context, vm_id)
                words, time_us = narration.explain_last_changes(name), stages.last_changes_us
                context.record(words, phase=Phase.REPLICATION, subject=vm_id, duration_us=time_us)
            yield stages.last_changes_us
        is_ready = sender.vm(vm_id).is_held_off and sender.vm(vm_id).data is VmData.SOUND
        if not is_ready or vm_id not in self._protection.reachable:
            self._turn_back(sender, vm_id)
            return
        self._protection.hand_over((vm_id,), sender)
        self._handed_over[vm_id] = sender.vm(vm_id).down_since_us
        with run.acting(sender) as context:
            context.conclude(vm_id, RunOutcome.COMPLETED)
            words, time_us = narration.explain_reversal(name, sender.direction), stages.reversal_us
            context.record(words, phase=Phase.REPLICATION, subject=vm_id, duration_us=time_us)
        yield stages.reversal_us
        yield from self._fail_over(sender, start, stages.readdress_us)

    def _begin_shutdown(self, sender: Side, vm_id: str, time_us: int) -> None:
        words = narration.explain_guest_shutdown(self._run.design.name_of(vm_id))
        with self._run.acting(sender) as context:
            context.vm_does(vm_id, VmTrigger.SHUT_DOWN)
            context.record(
                words, phase=Phase.OFFLINE, subject=vm_id, before="running", after="stopping", duration_us=time_us
            )

    def _why_left(self, vm_id: str) -> Message | None:
        """Return why a VM cannot take its turn in the planned failover, or None."""
        sender, vm = self._leaving, self._leaving.vm(vm_id)
        procedure = sender.plan.procedures.of(sender.state, vm_id)
        if procedure is not None and procedure.kind is not ProcedureKind.RESTART and vm.down_since_us is None:
            return narration.BUSY
        is_ready = (is_serving(vm) or vm.is_shut_down) and procedure is None and self._protection.is_current(vm_id)
        return None if is_ready else narration.NOT_CURRENT

    def _turn_back(self, sender: Side, vm_id: str) -> None:
        """Give a VM back to its cluster, because its last changes did not arrive."""
        run, is_clustered = self._run, sender.plan.group(vm_id) is not None
        if sender.vm(vm_id).is_held_off:
            self._protection.spare_log(vm_id)
        boots_on_its_host = not is_clustered and sender.vm(vm_id).is_held_off and not sender.vm(vm_id).is_shut_down
        if not boots_on_its_host:
            self._end_switching(vm_id)
        with run.acting(sender) as context:
            vm = context.vm(vm_id)
            context.put_vm(replace(vm, is_held_off=vm.data is not VmData.SOUND))
            context.conclude(vm_id, RunOutcome.FAILED)
            context.record(narration.explain_turned_back(run.design.name_of(vm_id)), phase=Phase.RESTART, subject=vm_id)
            context.reevaluate(parts=False)
        if not is_clustered:
            self.power_on(sender, (vm_id,))

    def _end_switching(self, vm_id: str) -> None:
        replica = self._run.replication
        if vm_id in replica.switching:
            self._run.replication = replace(
                replica, switching=tuple(other for other in replica.switching if other != vm_id)
            )

    def _fail_over(self, sender: Side, start: ReplicaStart, readdress_us: int) -> Story:
        """Make the replica the VM, boot it, and wait until clients find it."""
        run, vm_id = self._run, start.vm
        receiver, old = run.other(sender), sender.vm(vm_id)
        node_id = start.node
        if node_id is not None and not receiver.state.node(node_id).accepts_groups:
            node_id = next((other.node for other in ReplicaSituation.of(run).starts(sender, (vm_id,))), None)
        if receiver is run.standby:
            run.failed_over.add(vm_id)
        else:
            run.failed_over.remove(vm_id)
        with run.acting(receiver) as context:
            _take_over(context, old)
            context.own(vm_id, node_id or context.vm(vm_id).node)
        yield from self._boot(receiver, vm_id, Phase.ONLINE, readdress_us=readdress_us)
        self._end_switching(vm_id)

    def _boot(self, side: Side, vm_id: str, phase: Phase, *, readdress_us: int = 0) -> Story:
        """Boot a VM where it is. If a fault interferes, its cluster takes over."""
        run, plan, vm = self._run, side.plan, side.vm(vm_id)
        name, node, boot_us = plan.name(vm_id), plan.name(vm.node), plan.start_us(vm_id)
        if vm.is_held_off or plan.procedures.of(side.state, vm_id) is not None:
            return  # a failover or a start by hand came first
        if not _can_boot(side, vm):
            self._end_switching(vm_id)
            if vm.condition is VmCondition.OFF:
                self._protection.spare_log(vm_id)
            with run.acting(side) as context:
                context.record(narration.explain_host_unusable(name, node), phase=Phase.RESTART, subject=vm_id)
                context.reevaluate(parts=False)
            return
        with run.acting(side) as context:
            context.vm_does(vm_id, VmTrigger.BOOT)
            context.put_vm(replace(context.vm(vm_id), restarted=True, assigned_mib=plan.vms[vm_id].memory.startup_mib))
            words, before = explain_boot(name, node, is_vm=plan.is_vm(vm_id)), vm.condition.value
            context.record(words, phase=phase, subject=vm_id, before=before, after="starting", duration_us=boot_us)
        yield boot_us
        if side.vm(vm_id).condition is not VmCondition.STARTING or plan.procedures.of(side.state, vm_id) is not None:
            return
        if not readdress_us:
            self._end_switching(vm_id)
        with run.acting(side) as context:
            booted = context.vm(vm_id)
            context.resources_do(vm_id, ResourceTrigger.BRING_ONLINE, ResourceTrigger.REPORT_ONLINE)
            context.vm_does(vm_id, VmTrigger.RUNNING)
            words = explain_running(name, node, run.now_us - (booted.down_since_us or 0), kept_us=None)
            words = unless_cut_off(context, vm_id, words)
            if readdress_us:
                context.put_vm(replace(booted, condition=VmCondition.RUNNING))
                explain = narration.explain_kept_address if run.clusters.moves_subnet else narration.explain_new_address
                words = explain(name, node)
            context.record(
                words, phase=phase, subject=vm_id, before="starting", after="running", duration_us=readdress_us
            )
            is_cut_off = context.vm(vm_id).cut_off_since_us is not None
            if is_cut_off or not has_storage(plan, context.state, vm_id, vm.node):
                context.reevaluate()
        if readdress_us:
            yield readdress_us
            self._reach(side, vm_id)

    def _reach(self, side: Side, vm_id: str) -> None:
        vm = side.vm(vm_id)
        self._end_switching(vm_id)
        if vm.condition is VmCondition.RUNNING and vm.down_since_us is not None:
            outage_us = self._run.now_us - vm.down_since_us
            with self._run.acting(side) as context:
                context.put_vm(context.as_clients_find(vm))
                if context.vm(vm_id).cut_off_since_us is None:
                    moves_subnet = self._run.clusters.moves_subnet
                    words = narration.explain_reachable(side.plan.name(vm_id), outage_us, moves_subnet=moves_subnet)
                else:
                    words = explain_disconnected(side.plan, vm)
                    context.reevaluate(parts=False)
                context.record(words, phase=Phase.RESUME, subject=vm_id)


def _can_boot(side: Side, vm: VmState) -> bool:
    plan, state, node = side.plan, side.state, side.state.node(vm.node)
    is_up = node.condition is NodeStatus.UP or not side.counts_votes
    is_open = is_up and node.id in side.running_nodes and node.accepts_groups
    if not is_open or vm.condition in ON_A_NODE:
        return False
    return has_storage(plan, state, vm.id, node.id) and can_start_on(plan, state, vm.id, node.id)


def _hold_off(context: EventContext, vm_id: str) -> None:
    """Turn a VM off, end whatever its cluster is doing with it, and keep it off."""
    context.crash(vm_id)
    context.drop_procedure_of(vm_id)
    if (group := context.group(vm_id)) is not None:
        context.drop_procedure_of(group.id)
    context.put_vm(replace(context.vm(vm_id), is_held_off=True))


def _take_over(context: EventContext, old: VmState) -> None:
    """Let a replica run in the place of the ``old`` copy. What befell it when it last ran here is forgotten."""
    replica = VmState(old.id, context.vm(old.id).node, VmCondition.OFF, 0, restarted=old.restarted)
    replica = replace(replica, unconverged_since_us=old.unconverged_since_us)
    replica = replace(replica, data=old.data, is_held_off=old.data is not VmData.SOUND)
    context.put_vm(replace(replica, down_since_us=old.down_since_us, down_by=old.down_by, outage_us=old.outage_us))
    if (group := context.group(old.id)) is not None:
        context.put_group(GroupState(group.id, group.vm, group.owner, group.resources))
