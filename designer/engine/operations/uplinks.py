"""VMs on a node that no client reaches: they run, but are down until a repair, or until the cluster moves them."""

from collections.abc import Iterable

from designer.base.ids import natural_key
from designer.engine.cluster.membership import CLUSTER
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import storage_case
from designer.engine.kernel.state import MOVEMENTS, Act, Phase, VmCondition, VmState
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.uplinks import explain_disconnected, explain_protection, explain_reconnected
from designer.engine.operations.movement import choose_host, migrate_after
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.resilience.failover.protected_network import DETECTION_US, migration_targets


def disconnect_vms(context: EventContext) -> None:
    """Begin the downtime of the VMs that run on a node without an uplink."""
    residents = _vms_on(context, nodes_without_uplink(context.plan.design, context.down))
    serving = (vm for vm in residents if vm.condition is VmCondition.RUNNING and vm.down_since_us is None)
    for vm in context.with_same_cause(serving):
        context.put_vm(context.as_clients_find(vm))
        context.record(explain_disconnected(context.plan, vm), phase=Phase.DETECT, subject=vm.id)


def reconnect_vms(context: EventContext) -> None:
    """End the downtime on the nodes that have an uplink again, and the migrations that have not begun."""
    plan, cut = context.plan, nodes_without_uplink(context.plan.design, context.down)
    reconnected = (vm for vm in context.state.vms if vm.cut_off_since_us is not None and vm.node not in cut)
    for vm in context.with_same_cause(reconnected):
        procedure = context.procedure_of(vm.id)
        if procedure and procedure.kind in MOVEMENTS and procedure.index <= 0 and procedure.stages[0].act is Act.WAIT:
            context.drop(procedure)
        context.put_vm(context.as_clients_find(vm))
        outage_us = context.now_us - (vm.down_since_us or 0)
        context.record(explain_reconnected(plan.name(vm.id), outage_us), phase=Phase.RESUME, subject=vm.id)


def protect_networks(context: EventContext) -> None:
    """Start to move the next disconnected VM. A move that has been refused or cancelled is not repeated."""
    plan, state = context.plan, context.state
    residents = _vms_on(context, nodes_without_uplink(plan.design, context.down))
    cut_off = [vm for vm in residents if vm.cut_off_since_us is not None]
    if not cut_off or any(task.kind in MOVEMENTS or task.subject == CLUSTER for task in state.procedures):
        return
    tried = {moved.vm for moved in state.moved if moved.outcome != RunOutcome.COMPLETED.value}
    waiting = (vm for vm in cut_off if vm.id not in tried and context.procedure_of(vm.id) is None)
    for vm in sorted(waiting, key=lambda vm: (vm.cut_off_since_us, natural_key(vm.id))):
        targets = migration_targets(
            storage_case(plan, state), plan.vms[vm.id], plan.nodes[vm.node], state.quorum.active_members
        )
        if target := choose_host(context, vm.id, targets):
            wait_us = max((vm.cut_off_since_us or 0) + DETECTION_US - context.now_us, 0)
            with context.acting_for(vm.down_by):
                migrate_after(context, vm.id, target, wait_us)
                if context.procedure_of(vm.id) is not None:
                    narration = explain_protection(plan.name(vm.id), plan.name(target))
                    context.record(narration, phase=Phase.PRE_CHECK, subject=vm.id, duration_us=wait_us)
            return


def _vms_on(context: EventContext, node_ids: Iterable[str]) -> list[VmState]:
    return [vm for node_id in node_ids for vm in context.plan.residents.on(context.state, node_id)]
