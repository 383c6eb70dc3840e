"""What a state allows once backups count: restores, and the actions that an encrypted or a new VM refuses."""

from collections.abc import Iterator

from designer.base.texts import Message
from designer.engine.backup.job import RestoreJob, plan_restore
from designer.engine.backup.new_vms import as_clusters_see
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import CLUSTER, ON_A_NODE, ClusterState, VmData
from designer.engine.narration import backup as narration
from designer.engine.sequence.rules import ActionRules
from designer.infrastructure.backup.plan import backup_plan
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.action_targets import RANSOMWARE_ATTACK, RESTORE_ALL
from designer.resilience.cluster.fault_syntax import LossKind

_EMPTY_NODES = frozenset({ActionKind.DRAIN, ActionKind.EVACUATE, ActionKind.SHUTDOWN})
_WHY_OFF = {VmData.ENCRYPTED: narration.ENCRYPTED, VmData.RESTORING: narration.BEING_RESTORED}


class BackupRules(ActionRules):
    """Adds to the rules of one cluster or two. Without a backup, a restore is listed only after an attack."""

    def __init__(self, plan: Plan, of_clusters: ActionRules) -> None:
        super().__init__(plan)
        self._of_clusters = of_clusters

    def actions(self, state: ClusterState, element_id: str = CLUSTER) -> Iterator[Action]:
        yield from self._of_clusters.actions(as_clusters_see(state), element_id)
        has_backup = backup_plan(self._plan.design) is not None
        if not has_backup and state.backup is None:
            return
        if element_id == CLUSTER:
            yield RESTORE_ALL
            yield RANSOMWARE_ATTACK
        elif element_id in self._plan.vms:
            yield Action(kind=ActionKind.RESTORE, target=element_id)

    def refusal(self, state: ClusterState, action: Action) -> Message | None:
        if action.kind is ActionKind.RESTORE:
            job = plan_restore(self._plan, state, action.target)
            return None if isinstance(job, RestoreJob) else job
        if state.backup is None:
            return self._of_clusters.refusal(state, action)
        return self._own_refusal(state, action) or self._refusal_by_clusters(state, action)

    def _own_refusal(self, state: ClusterState, action: Action) -> Message | None:
        assert state.backup is not None
        plan, new_vms = self._plan, state.backup.new_vms
        is_about_guest = action.target.startswith(f"{LossKind.VM}:")
        vm_id = action.target.partition(":")[2] if is_about_guest else action.target
        if vm_id in plan.vms:
            data = state.vms[plan.vm_index[vm_id]].data
            return _WHY_OFF.get(data) or (narration.NOT_A_ROLE if vm_id in new_vms else None)
        if action.kind is ActionKind.TEST_FAILOVER and plan.design.replica is not None:
            are_replicas_unsafe = state.backup.has_encrypted_replicas or _is_any_encrypted(state)
            return narration.REPLICAS_UNSAFE if are_replicas_unsafe else None
        if action.kind is ActionKind.FAILBACK:
            away = {vm.id for vm in state.vms if vm.node != plan.vms[vm.id].node}
            return narration.ONLY_NEW_VMS_AWAY if away and away.issubset(new_vms) else None
        if action.kind in _EMPTY_NODES:
            hosts = {vm.node for vm in state.vms if vm.id in new_vms and vm.condition in ON_A_NODE}
            if any(action.target in {node_id, plan.nodes[node_id].site} for node_id in hosts):
                return narration.HOSTS_NEW_VMS
        return None

    def _refusal_by_clusters(self, state: ClusterState, action: Action) -> Message | None:
        """The clusters only see that no VM can fail over, so the reason is given here."""
        reason = self._of_clusters.refusal(as_clusters_see(state), action)
        is_failover = action.kind is ActionKind.FAILOVER or action.target == LossKind.FAILOVER
        if reason is None or not (is_failover or action.kind is ActionKind.PLANNED_FAILOVER):
            return reason
        return narration.REPLICAS_UNSAFE if _is_any_encrypted(state) else reason


def _is_any_encrypted(state: ClusterState) -> bool:
    return any(vm.data is VmData.ENCRYPTED for vm in state.vms)
