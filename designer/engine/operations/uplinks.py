"""VMs whose virtual switch has lost all its links: they run, but are down for clients until they are live migrated."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from designer.base.ids import natural_key
from designer.engine.cluster.membership import CLUSTER
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import storage_case
from designer.engine.kernel.state import MOVEMENTS, Act, Phase, VmCondition, VmState
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.uplinks import explain_disconnected, explain_reconnected
from designer.engine.operations.movement import choose_host, migrate_after
from designer.resilience.failover.protected_network import DETECTION_US, is_protected, migration_targets
from designer.topology.links import nodes_without_uplink


def disconnect_vms(context: EventContext) -> None:
    """Begin the downtime of the VMs that run on a node without an uplink."""
    plan = context.plan
    for vm in context.with_same_cause(_running_on(context, nodes_without_uplink(plan.design, context.down))):
        if vm.down_since_us is None:
            context.put_vm(replace(vm, down_since_us=context.now_us, down_by=context.action))
            protected = is_protected(plan.design, plan.vms[vm.id])
            narration = explain_disconnected(plan.name(vm.id), plan.name(vm.node), is_protected=protected)
            context.record(narration, phase=Phase.DETECT, subject=vm.id)


def reconnect_vms(context: EventContext, cut_before: Iterable[str]) -> None:
    """End the downtime on the nodes that have an uplink again, and the migrations that have not begun."""
    plan, cut = context.plan, nodes_without_uplink(context.plan.design, context.down)
    for vm in context.with_same_cause(_running_on(context, (node for node in cut_before if node not in cut))):
        procedure = context.procedure_of(vm.id)
        if procedure and procedure.kind in MOVEMENTS and procedure.index <= 0 and procedure.stages[0].act is Act.WAIT:
            context.drop(procedure)
        if vm.down_since_us is not None:
            outage_us = context.now_us - vm.down_since_us
            context.put_vm(replace(vm, down_since_us=None, outage_us=max(vm.outage_us, outage_us)))
            context.record(explain_reconnected(plan.name(vm.id), outage_us), phase=Phase.RESUME, subject=vm.id)


def protect_networks(context: EventContext) -> None:
    """Start the live migration of the next disconnected VM. One that has been refused or cancelled is not repeated."""
    plan, cut = context.plan, nodes_without_uplink(context.plan.design, context.down)
    if not cut:
        return
    disconnect_vms(context)
    state = context.state
    if any(procedure.kind in MOVEMENTS or procedure.subject == CLUSTER for procedure in state.procedures):
        return
    tried = {moved.vm for moved in state.moved if moved.outcome != RunOutcome.COMPLETED.value}
    waiting = (vm for vm in _running_on(context, cut) if vm.id not in tried and context.procedure_of(vm.id) is None)
    for vm in sorted(waiting, key=lambda vm: (vm.down_since_us, natural_key(vm.id))):
        targets = migration_targets(
            storage_case(plan, state), plan.vms[vm.id], plan.nodes[vm.node], state.quorum.living
        )
        if target := choose_host(context, vm.id, (node for node, _ in targets)):
            migrate_after(context, vm.id, target, max((vm.down_since_us or 0) + DETECTION_US - context.now_us, 0))
            return


def _running_on(context: EventContext, node_ids: Iterable[str]) -> Iterator[VmState]:
    plan = context.plan
    residents = [vm for node_id in node_ids for vm in plan.residents.on(context.state, node_id)]
    return (vm for vm in residents if vm.condition is VmCondition.RUNNING and plan.is_vm(vm.id))
