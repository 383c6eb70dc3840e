"""The administrator's next action at the end of a run, in the order of the runbook."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from designer.base.lazy import cached_property
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import compile_design, down_of
from designer.engine.kernel.state import ClusterState, NodeCondition, QuorumState, VmCondition, Waiting
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.operations.volume_move import can_change_sides
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.replica.clusters import clusters_of
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe, parse_target
from designer.resilience.cluster.second_site import nodes_near_data
from designer.resilience.failover.durations import AWAY_MS
from designer.storage.access import reachable_arrays, replication_up
from designer.storage.failover_table import CopyAge
from designer.storage.pair import handled_together

_NEED_NO_REPAIR = frozenset({LossKind.VM, LossKind.PAIR, LossKind.SPLIT, LossKind.RACE})
_RESUMABLE = frozenset({PairState.PARTITIONED, PairState.SUSPENDED, PairState.FAILED_OVER, PairState.R1_UPDATED})


@record
class NextAction:
    """What the administrator does next: ``actions`` to append to the scenario, or a ``movement``.

    A scenario has at most one movement, so a move that follows another ``is_new_run``: it starts from the design.
    """

    label: Message
    actions: tuple[Action, ...]
    movement: Movement | None = None
    is_new_run: bool = False

    def applied_to(self, scenario: Scenario) -> Scenario:
        """Return the scenario that continues with this action."""
        return scenario.evolve(actions=(*scenario.actions, *self.actions), movement=self.movement or scenario.movement)


def next_action(design: Design, scenario: Scenario, timeline: Timeline) -> NextAction | None:
    """Return the next action after the scenario's run, or None if nothing is left to do.

    The order is: force quorum, promote or fail over, start VMs, repair, resynchronize, fail back. Actions come after
    the run's last step and after the design's decision times. An action that did not help is not offered again.
    After an undisturbed move of VMs, what is left to do is to move the volume that stayed behind.
    """
    if not scenario.actions:
        return _move_volume_left_behind(design, scenario, timeline)
    if not any(action.kind is ActionKind.FAIL for action in scenario.actions):
        return None
    recovery = _Recovery(design, scenario, timeline)
    return (
        recovery.force_quorum()
        or recovery.promote()
        or recovery.fail_over()
        or recovery.start_vms()
        or recovery.repair()
        or recovery.resynchronize()
        or recovery.fail_back()
    )


def _move_volume_left_behind(design: Design, scenario: Scenario, timeline: Timeline) -> NextAction | None:
    """Offer to bring a volume to the first moved VM that now has redirected access to it."""
    if scenario.movement is None or scenario.movement.kind is MovementKind.MOVE_VOLUME:
        return None
    moved_ids = {moved.vm for moved in timeline.end.moved if moved.outcome == RunOutcome.COMPLETED}
    redirected = [vm for vm in timeline.end.vms if vm.id in moved_ids and vm.through]
    if not redirected:
        return None
    vm = redirected[0]
    plan, start = compile_design(design, scenario.begins_at_min)
    for lun_id in design.vm(vm.id).luns:
        if can_change_sides(plan, start, lun_id, vm.node):
            label = msg("Move volume {volume} to {node}", volume=design.name_of(lun_id), node=design.name_of(vm.node))
            movement = Movement(kind=MovementKind.MOVE_VOLUME, lun=lun_id, to=vm.node)
            return NextAction(label, (), movement, is_new_run=True)
    return None


@dataclass(frozen=True)
class _Recovery:
    """The steps of a manual recovery; each gives None if the end of the run does not call for it."""

    design: Design
    scenario: Scenario
    timeline: Timeline

    def force_quorum(self) -> NextAction | None:
        """Force quorum on the running node that can write to the most LUNs; then the most votes decide."""
        return next(filter(None, map(self._force_quorum, self._state.quorums)), None)

    def _force_quorum(self, quorum: QuorumState) -> NextAction | None:
        state, votes = self._state, dict(quorum.votes)
        running = [node.id for node in state.nodes if node.id in votes and node.condition is not NodeCondition.DOWN]
        running = nodes_near_data(self.design, running)
        if quorum.living or not running:
            return None

        def rank(node_id: str) -> tuple[int, bool, bool, int]:
            arrays = self._arrays_of((node_id,))
            partition = next((nodes for nodes in quorum.partitions if node_id in nodes), ())
            writable = sum(pair.writable in arrays for pair in state.pairs)
            return writable, bool(arrays), node_id in quorum.members, sum(votes[peer] for peer in partition)

        node_id = max(running, key=rank)
        label = msg("Force quorum on {node}", node=self.design.name_of(node_id))
        # In the failure matrix, the decision time includes the regroup that follows.
        timings = self.design.cluster.timings
        at_ms = self._failed_ms + timings.manual_decision_ms - timings.regroup_ms
        return self._offer(label, self._untried((Loss(LossKind.QUORUM, node_id),)), at_ms)

    def promote(self) -> NextAction | None:
        """Promote the copies that waiting VMs need, on the arrays that the cluster still reaches."""
        state, timings = self._state, self.design.cluster.timings
        reached = self._arrays_of(state.quorum.living)
        waiting = (self.design.vm(vm.id) for vm in state.vms if vm.waits_for is Waiting.PERSON)
        copies = []
        for lun_id in self._one_per_consistency_group(lun_id for vm in waiting for lun_id in vm.luns):
            pair = state.pair(lun_id)
            array_id = next((side for side in (pair.writable, pair.source, pair.target) if side in reached), None)
            if array_id is not None and pair.arrays_writable != (array_id,):
                copies.append(Loss(LossKind.PROMOTE, f"{lun_id}/{array_id}"))
        untried = self._untried(copies)
        arrays = tuple(dict.fromkeys(self.design.name_of(loss.id.partition("/")[2]) for loss in untried))
        forced_ms = [at_ms for loss, at_ms in self._done_ms.items() if loss.kind is LossKind.QUORUM]
        at_ms = max(forced_ms) + timings.regroup_ms if forced_ms else self._failed_ms + timings.manual_decision_ms
        if any(
            state.pair(loss.element).copy is CopyAge.OLD
            or (forced_ms and not replication_up(self.design, down_of(state), self.design.lun(loss.element)))
            for loss in untried
        ):
            at_ms += timings.manual_storage_ms
        return self._offer(msg("Promote the replicas on {arrays}", arrays=arrays), untried, at_ms)

    def fail_over(self) -> NextAction | None:
        """Start the Hyper-V replicas of the VMs that stay down at the primary."""
        replica, down = self._state.replica, set(self.timeline.left_down)
        if replica is None or not replica.standby.living:
            return None
        at_standby = dict(replica.standby.votes)
        copied = clusters_of(self.design).copied
        if not any(vm.id in down and self._state.vm(vm.id).node not in at_standby for vm in copied):
            return None
        at_ms = self._failed_ms + self.design.cluster.timings.manual_decision_ms
        return self._offer(msg("Fail over to the replicas"), self._untried((Loss(LossKind.FAILOVER),)), at_ms)

    def start_vms(self) -> NextAction | None:
        """Start the VMs that the cluster does not start automatically."""
        if not self._state.quorum.living:
            return None
        waiting = self._untried(Loss(LossKind.VM, vm.id) for vm in self._state.vms if vm.waits_for is Waiting.START)
        label = msg_n("Start {n} waiting VM", "Start {n} waiting VMs", len(waiting))
        return self._offer(label, waiting, self._failed_ms + self.design.cluster.timings.manual_decision_ms)

    def repair(self) -> NextAction | None:
        """Repair all remaining faults, after the outage that the runbook assumes."""
        faults: dict[Loss, None] = {}
        for action, loss in self._history:
            if action.kind is ActionKind.REPAIR:
                faults.pop(loss, None)
            elif loss.kind not in _NEED_NO_REPAIR:
                faults[loss] = None
        if not faults:
            return None
        label = msg("Repair: {what}", what=describe(self.design, (tuple(faults),)))
        return self._offer(label, tuple(faults), max((self._failed_ms, *self._done_ms.values())) + AWAY_MS)

    def resynchronize(self) -> NextAction | None:
        """Resume the stopped pairs whose arrays are connected."""
        down = down_of(self._state)
        stopped = (
            pair.id
            for pair in self._state.pairs
            if pair.state in _RESUMABLE and replication_up(self.design, down, self.design.lun(pair.id))
        )
        pairs = self._untried(Loss(LossKind.PAIR, lun_id) for lun_id in self._one_per_consistency_group(stopped))
        return self._offer(msg("Resynchronize the replicas"), pairs)

    def fail_back(self) -> NextAction | None:
        """Migrate the VMs back to their preferred owners.

        A scenario has at most one movement, and its failback begins after the last action that was not injected.
        """
        has_failed_over = self._state.replica is not None and self._state.replica.lost
        if self.scenario.movement is not None or self._history[-1][0].injected or has_failed_over:
            return None
        for group in self.design.groups:
            vm, home = self._state.vm(group.vm), (*group.preferred_owners, self.design.vm(group.vm).node)[0]
            if vm.condition is VmCondition.RUNNING and vm.node != home and home in self._state.quorum.living:
                return NextAction(msg("Fail the VMs back"), (), Movement(kind=MovementKind.FAILBACK))
        return None

    @property
    def _state(self) -> ClusterState:
        return self.timeline.end

    @cached_property
    def _history(self) -> list[tuple[Action, Loss]]:
        """The target of every fault and repair, in order of time; a degraded link counts as that link."""
        return [
            (action, replace(loss, quality=None))
            for action in sorted(self.scenario.actions, key=lambda action: action.at_ms)
            if action.kind is not ActionKind.CANCEL
            for instant in parse_target(action.target, self.design)
            for loss in instant
        ]

    @cached_property
    def _failed_ms(self) -> int:
        """The time of the last fault."""
        return max(action.at_ms for action, _ in self._history if action.kind is ActionKind.FAIL)

    @cached_property
    def _done_ms(self) -> dict[Loss, int]:
        """The repairs and manual actions since the last fault, with their times."""
        return {
            loss: action.at_ms
            for action, loss in self._history
            if action.kind is ActionKind.REPAIR and action.at_ms >= self._failed_ms
        }

    def _untried(self, targets: Iterable[Loss]) -> tuple[Loss, ...]:
        return tuple(target for target in targets if target not in self._done_ms)

    def _arrays_of(self, node_ids: Iterable[str]) -> set[str]:
        down = down_of(self._state)
        return {array for node in node_ids for array in reachable_arrays(self.design, down, self.design.node(node))}

    def _one_per_consistency_group(self, lun_ids: Iterable[str]) -> Iterable[str]:
        return {frozenset(handled_together(self.design, lun_id)): lun_id for lun_id in lun_ids}.values()

    def _offer(self, label: Message, targets: tuple[Loss, ...], earliest_ms: int = 0) -> NextAction | None:
        if not targets:
            return None
        ended_ms = max(self.timeline.total_us // US_PER_MS, *(action.at_ms for action in self.scenario.actions))
        at_ms = max(earliest_ms, ended_ms + 1)
        # A failback waits for scripted actions, so only injected ones leave it where it was.
        movement = self.scenario.movement
        injected = movement is not None and movement.kind is MovementKind.FAILBACK
        actions = (Action(kind=ActionKind.REPAIR, target=str(loss), at_ms=at_ms, injected=injected) for loss in targets)
        return NextAction(label, tuple(actions))
