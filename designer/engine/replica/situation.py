"""Answer questions about the replicas of two clusters at one instant.

Which VMs reach their replica? Where could the replicas start? What forbids a failover or a reversal? The engine and the
rules both ask here, so a failover or a reversal that is offered is not refused.

A *side* is one of the two clusters. The ``sender`` is the side on which a VM runs and from which it replicates.
"""

from collections.abc import Iterable, Sequence
from functools import partial

from msgspec.structs import replace

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.engine.kernel.compile import Plan, down_of
from designer.engine.kernel.queries import case_of, has_storage, pause_obstacle, running_in_quarantine, votes_of
from designer.engine.kernel.state import (
    CLUSTER,
    MOVEMENTS,
    ON_A_NODE,
    ClusterState,
    ProcedureKind,
    VmCondition,
    VmState,
)
from designer.engine.narration import replica as narration
from designer.engine.narration.isolated_copies import TEST_RUNS
from designer.engine.replica.joined import JoinedRun, Side, is_at_standby, replication_in
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.links import replica_mbit
from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_load
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.failover.failover_test import why_no_test_failover
from designer.resilience.failover.planned_off import not_failed_over
from designer.resilience.failover.replica_failover import ReplicaStart, failover_starts, reaching_vms, replica_hosts
from designer.resilience.network.link_quality import Quality, degraded_mbit


def is_serving(vm: VmState) -> bool:
    """Whether the VM is on a node and is not in an outage."""
    return vm.condition in ON_A_NODE and vm.down_since_us is None


class ReplicaSituation:
    """Two clusters at one instant. ``plan`` is that of the whole design, and the state was joined from the sides."""

    def __init__(self, plan: Plan, state: ClusterState, sides: tuple[Side, Side]) -> None:
        self._plan, self._state, self._clusters = plan, state, clusters_of(plan.design)
        self.replication = replication_in(state)
        self.primary, self.standby = self.sides = sides

    @classmethod
    def of(cls, run: JoinedRun) -> ReplicaSituation:
        return cls(run.plan, run.state, run.sides)

    def side_of(self, element_id: str) -> Side:
        """Return the cluster that has an element, or that runs a VM."""
        if element_id in self._plan.vms:
            element_id = self._state.vms[self._plan.vm_index[element_id]].node
        return self.standby if is_at_standby(self._clusters, element_id) else self.primary

    def other(self, side: Side) -> Side:
        return self.standby if side is self.primary else self.primary

    def vms_at(self, sender: Side) -> list[VmState]:
        """Return the VMs that the cluster runs, or should run, and that have a copy in the other one."""
        vms = (self._state.vms[self._plan.vm_index[vm.id]] for vm in self._clusters.copied)
        return [vm for vm in vms if vm.node in sender.plan.nodes]

    # --- replication ---

    @cached_property
    def link_mbit(self) -> float:
        qualities = {link.link: Quality(link.loss_ppm, link.latency_us) for link in self._state.degraded}
        return replica_mbit(self._plan.design, down_of(self._state), partial(degraded_mbit, qualities=qualities))

    @cached_property
    def load(self) -> ReplicaLoad:
        """The load on the links as they are now."""
        return replace(replica_load(self._plan.design), link_mbit=self.link_mbit)

    @cached_property
    def reaching(self) -> frozenset[str]:
        """The VMs whose host reaches a node of the other cluster that can write their replica."""
        reaching: set[str] = set()
        for sender in self.sides:
            if nodes := {vm.id: vm.node for vm in self.vms_at(sender)}:
                plan, state = self.other(sender).plan, self.other(sender).state
                condition = case_of(plan, state).before
                reaching |= reaching_vms(self._clusters, down_of(self._state), nodes, condition, receiver=plan.design)
        return frozenset(reaching)

    @cached_property
    def without_replica(self) -> frozenset[str]:
        """The VMs that have no usable replica: their replication is not yet reversed, or its initial copy not done."""
        return frozenset((*self.replication.unreversed, *self.replication.copying))

    def starts(self, sender: Side, vm_ids: Iterable[str]) -> tuple[ReplicaStart, ...]:
        """Return where and when the replicas would start. A VM is left out if no open node reaches its replica."""
        plan, state = self.other(sender).plan, self.other(sender).state
        condition, quorum = case_of(plan, state).before, plan.count(votes_of(state), plan.down(state))
        hosts = replica_hosts(self._clusters, condition, quorum, plan.design)
        quarantined = running_in_quarantine(state)
        open_nodes = [node.id for node in state.nodes if node.accepts_groups and node.id not in quarantined]
        allowed = {}
        for vm_id in vm_ids:
            group = plan.group(vm_id)
            owners = open_nodes if group is None else group.hosts_among(tuple(open_nodes))
            allowed[vm_id] = tuple(node_id for node_id in hosts.get(vm_id, ()) if node_id in owners)
        return failover_starts(self._clusters, allowed, allowed, condition, receiver=plan.design)

    def _why_without_hosts(self, sender: Side) -> Message:
        """Return why no node of the other cluster can start a replica.

        It names the nodes if all members are paused or shutting down.
        """
        receiver = self.other(sender)
        closed = [pause_obstacle(receiver.plan, receiver.state, node_id) for node_id in receiver.quorum.active_members]
        if closed and None not in closed:
            return msg("{items}", items=tuple(filter(None, closed)))
        return sender.direction.cannot_start

    def why_all_misfit(self, sender: Side, starts: Sequence[ReplicaStart]) -> Message | None:
        """Return the reasons if none of the replicas fits a node, or None if at least one does."""
        misfits = [sender.direction.misfits[start.misfit] for start in starts if start.misfit]
        return msg("{items}", items=tuple(dict.fromkeys(misfits))) if len(misfits) == len(starts) else None

    # --- unplanned failover ---

    @cached_property
    def planned_off(self) -> set[str]:
        """The primary's VMs that a failover would now leave off as planned."""
        primary = self.primary
        off = {vm.id for vm in primary.state.vms if not is_serving(vm)}
        planned = not_failed_over(self._clusters, primary.plan.down(primary.state), off)
        at_primary = (vm_id for vm_id in planned if self.side_of(vm_id) is primary)
        return {vm_id for vm_id in at_primary if primary.vm(vm_id).down_since_us is not None}

    def down_vms(self, sender: Side) -> list[VmState]:
        """Return the cluster's VMs that an unplanned failover should recover: they are down and have a replica.

        If the cluster is restarting some of them and not others, the failover is for those others alone.
        """
        down = self.down_with_replica(sender)
        restarting = {start.subject for start in sender.state.procedures if start.kind is ProcedureKind.RESTART}
        return [vm for vm in down if vm.id not in restarting] or down

    def down_with_replica(self, sender: Side) -> list[VmState]:
        """Return the cluster's VMs that are down and have a replica, even those that it is trying to restart."""
        return [vm for vm in self._down_at(sender) if vm.id not in self.without_replica]

    def _down_at(self, sender: Side) -> list[VmState]:
        """Return the cluster's copied VMs that are down, unless that is planned or they are being moved."""
        moving = {move.subject for move in sender.state.procedures if move.kind in MOVEMENTS}
        spared = moving.union(self.planned_off, self.replication.switching)
        down = (vm for vm in self.vms_at(sender) if vm.down_since_us is not None and vm.id not in spared)
        return [vm for vm in down if not (vm.is_held_off or vm.is_shut_down or vm.condition is VmCondition.STOPPING)]

    def subnet_stays(self, sender: Side) -> bool:
        """Whether the subnet would have to move with a failover, but running VMs of the cluster still use it."""
        return self._clusters.moves_subnet and any(map(is_serving, self.vms_at(sender)))

    def failover_starts(self, sender: Side) -> tuple[ReplicaStart, ...]:
        """Return the replicas that an unplanned failover from this cluster would try to start."""
        down = self.down_vms(sender)
        if not down or self.subnet_stays(sender) or not _will_have_quorum(self.other(sender)):
            return ()
        return self.starts(sender, (vm.id for vm in down))

    def why_not_failed_over(self) -> Message | None:
        """Return why an unplanned failover finds no replica that it could try to start, or None."""
        if not self._clusters.has_path:
            return narration.NO_PATH
        senders = [side for side in self.sides if self.down_vms(side)]
        if any(map(self.failover_starts, senders)):
            return None
        if senders:
            return narration.SUBNET_IN_USE if self.subnet_stays(senders[0]) else self._why_without_hosts(senders[0])
        down = {vm.id for side in self.sides for vm in self._down_at(side)}
        if down:
            return narration.NOT_COPIED if down.isdisjoint(self.replication.unreversed) else narration.NO_REPLICA
        return narration.WOULD_RUN_TWICE if any(map(self._could_run_twice, self.sides)) else narration.NOTHING_DOWN

    def _could_run_twice(self, sender: Side) -> bool:
        """Whether the other cluster could start the replica of a running VM that it cannot reach."""
        serving = {vm.id for vm in self.vms_at(sender) if is_serving(vm)}
        cut_off = serving - self.reaching - self.without_replica
        return bool(cut_off and self.other(sender).quorum.active_members and self.starts(sender, cut_off))

    # --- reversal ---

    def reversible_vms(self, sender: Side) -> list[str]:
        """Return the VMs of an unplanned failover that can begin to replicate to their old copy."""
        ready = self.reaching.intersection(self.replication.unreversed).difference(self.replication.switching)
        return [vm.id for vm in self.vms_at(sender) if vm.id in ready and (is_serving(vm) or vm.is_shut_down)]

    def why_not_reversed(self) -> Message | None:
        unreversed = self.replication.unreversed
        if not unreversed:
            return None if self.replication.at_standby else narration.NOTHING_TO_REVERSE
        if self.replication.switching:
            return narration.FAILOVER_RUNS
        if any(map(self.reversible_vms, self.sides)):
            return None if self.load.keeps_up else narration.LINK_TOO_SLOW
        sender = self.side_of(unreversed[0])
        if not is_serving(sender.vm(unreversed[0])):
            return narration.VMS_DOWN
        is_only_link_down = self.other(sender).quorum.active_members and not self.link_mbit
        return sender.direction.link_down if is_only_link_down else sender.direction.cannot_receive

    # --- test failover ---

    @cached_property
    def tested_side(self) -> Side:
        """The cluster whose VMs a test failover concerns: the primary, unless only the standby has any to test."""
        is_reversed = not self._testable_ids(self.primary) and self._testable_ids(self.standby)
        return self.standby if is_reversed else self.primary

    @cached_property
    def tested_ids(self) -> list[str]:
        """The VMs that a test failover concerns, in start order."""
        design = self._plan.design
        return [vm.id for vm in in_start_order(design, design.vms_by_id(self._testable_ids(self.tested_side)))]

    def _testable_ids(self, sender: Side) -> list[str]:
        """Return the cluster's VMs that have a replica, except those whose tier relies on backup."""
        with_replica = {vm.id for vm in self._clusters.recovered} - self.without_replica
        return [vm.id for vm in self.vms_at(sender) if vm.id in with_replica]

    @cached_property
    def test_starts(self) -> tuple[ReplicaStart, ...]:
        return self.starts(self.tested_side, self.tested_ids)

    def why_not_tested(self) -> Message | None:
        """Return why a test failover is refused, or None. It needs only the replicas, so their VMs may be down."""
        clusters, replica = self._clusters, self.replication
        sender = self.tested_side
        receiver = self.other(sender)
        is_regrouping = receiver.counts_votes and receiver.state.procedure_of(CLUSTER) is not None
        reason = why_no_test_failover(self._plan.design) or _first_reason(
            (bool(replica.test_copies), TEST_RUNS),
            (not clusters.has_path, narration.NO_PATH),
            (bool(replica.awaiting_turn or replica.switching), narration.FAILOVER_RUNS),
            (not clusters.replicated, narration.NOTHING_REPLICATED),
            (not clusters.recovered, narration.ALL_FROM_BACKUP),
            (not self.tested_ids, narration.NO_REPLICA if replica.unreversed else narration.NOT_COPIED),
            (is_regrouping, narration.BUSY),
        )
        if reason is not None:
            return reason
        if not receiver.quorum.active_members or not self.test_starts:
            return self._why_without_hosts(sender)
        return self.why_all_misfit(sender, self.test_starts)

    # --- planned failover ---

    @cached_property
    def leaving_side(self) -> Side:
        """The cluster that the VMs leave in a planned failover: the standby if it has any, or else the primary."""
        return self.standby if self.vms_at(self.standby) else self.primary

    @cached_property
    def leaving_vms(self) -> list[VmState]:
        """The VMs that a planned failover concerns.

        A VM whose tier relies on backup does not go to the standby, but does return from there.
        """
        recovered = {vm.id for vm in self._clusters.recovered}
        vms = self.vms_at(self.leaving_side)
        return vms if self.leaving_side is self.standby else [vm for vm in vms if vm.id in recovered]

    @cached_property
    def staying_off(self) -> dict[str, Message]:
        """The VMs that are shut down and cannot be failed over, with the reasons. They do not hold up the others."""
        reasons = ((vm.id, self._why_off_vm_stays(vm)) for vm in self.leaving_vms if vm.is_shut_down)
        return {vm_id: reason for vm_id, reason in reasons if reason is not None}

    def _why_off_vm_stays(self, vm: VmState) -> Message | None:
        sender, replica = self.leaving_side, self.replication
        has_host = vm.node in sender.running_nodes and has_storage(sender.plan, sender.state, vm.id, vm.node)
        return _first_reason(
            (vm.condition in ON_A_NODE, narration.BUSY),
            (not has_host, narration.HOST_UNUSABLE),
            (vm.id in replica.unreversed, narration.NO_REPLICA),
            (not self.other(sender).quorum.active_members, sender.direction.cannot_start),
            (vm.id not in self.reaching, sender.direction.link_down),
        ) or self._why_replicas_are_old({vm.id})

    @cached_property
    def switching_ids(self) -> list[str]:
        """The VMs that a planned failover tries to move: those that run, and those that are shut down already."""
        wanted = (vm for vm in self.leaving_vms if is_serving(vm) or vm.is_shut_down)
        return [vm.id for vm in wanted if vm.id not in self.staying_off]

    @cached_property
    def planned_starts(self) -> tuple[ReplicaStart, ...]:
        return self.starts(self.leaving_side, self.switching_ids)

    def why_not_switched(self) -> Message | None:
        """Return why a planned failover is refused, or None."""
        return (
            self._why_vms_stay()
            or self._why_replicas_cannot_start()
            or self._why_replicas_are_old({start.vm for start in self.planned_starts})
        )

    def _why_vms_stay(self) -> Message | None:
        clusters, replica, vms = self._clusters, self.replication, self.leaving_vms
        down = [vm for vm in vms if vm.down_since_us is not None and not vm.is_shut_down]
        has_crashed = any(vm.condition is not VmCondition.OFF for vm in down)
        moving = {move.subject for move in self.leaving_side.state.procedures if move.kind in MOVEMENTS}
        return _first_reason(
            (not clusters.has_path, narration.NO_PATH),
            (bool(replica.awaiting_turn or replica.switching), narration.FAILOVER_RUNS),
            (bool(replica.test_copies), TEST_RUNS),
            (any(vm.id in moving for vm in vms), narration.BUSY),
            (has_crashed and bool(self.load.log_limit_percent), narration.RESYNC_DUE),
            (bool(down), narration.VMS_DOWN),
            (not vms and bool(clusters.replicated) and not clusters.recovered, narration.ALL_FROM_BACKUP),
            (not self.switching_ids, next(iter(self.staying_off.values()), narration.NOTHING_REPLICATED)),
            (not set(self.switching_ids).isdisjoint(replica.unreversed), narration.NO_REPLICA),
        )

    def _why_replicas_cannot_start(self) -> Message | None:
        sender, starts = self.leaving_side, self.planned_starts
        return _first_reason(
            (not starts or not self.other(sender).quorum.active_members, self._why_without_hosts(sender)),
            (not self.reaching.issuperset(start.vm for start in starts), sender.direction.link_down),
            (not self.load.keeps_up, narration.LINK_TOO_SLOW),
        ) or self.why_all_misfit(sender, starts)

    def _why_replicas_are_old(self, leaving: set[str]) -> Message | None:
        return _first_reason(
            (not leaving.isdisjoint(self.replication.copying), narration.NOT_COPIED),
            (not leaving.isdisjoint(self.replication.resync_due), narration.RESYNC_AWAITED),
            (not leaving.isdisjoint(self.replication.behind), narration.CATCHING_UP),
        )


def _first_reason(*obstacles: tuple[bool, Message]) -> Message | None:
    return next((reason for applies, reason in obstacles if applies), None)


def _will_have_quorum(side: Side) -> bool:
    """Whether the cluster has quorum, or will have it after the regroup that is under way."""
    plan, state = side.plan, side.state
    if not side.counts_votes or state.procedure_of(CLUSTER) is None:
        return bool(side.quorum.active_members)
    return state.quorum.forced_by is not None or bool(plan.count(votes_of(state), plan.down(state)).active_members)
