"""Node isolation and quarantine: VM compute resiliency of Windows Server 2016 and later (S7).

In earlier versions, a node that leaves the cluster releases its VMs immediately.
"""

from msgspec.structs import replace

from designer.base.units import US_PER_H, US_PER_S
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EvaluateStorage
from designer.engine.kernel.machines.node import NodeTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.state import (
    MOVEMENTS,
    ON_A_NODE,
    Act,
    ClusterState,
    NodeState,
    NodeStatus,
    Phase,
    Procedure,
    ProcedureKind,
    Stage,
    VmCondition,
    VmState,
)
from designer.engine.narration.by_architecture import narrator_for
from designer.engine.narration.isolation import (
    explain_isolated_pause,
    explain_isolation,
    explain_node_given_up,
    explain_quarantine,
    explain_quarantine_end,
    explain_resumption,
)
from designer.engine.narration.uplinks import unless_cut_off
from designer.resilience.cluster.isolation import isolation_us, most_quarantined, supports_resiliency
from designer.resilience.failover.pausing import pause_us

_SINGLE_NODE_PHASES = frozenset({Phase.PRE_CHECK, Phase.SETUP, Phase.MEMORY, Phase.STOP_AND_COPY, Phase.CLEAN_UP})
"""Migration phases in which the VM's whole group is on the VM's current node."""


def quarantined_nodes(state: ClusterState) -> frozenset[str]:
    """Return the quarantined nodes."""
    return frozenset(procedure.subject for procedure in state.procedures if procedure.kind is ProcedureKind.QUARANTINE)


def lose(context: EventContext, node: NodeState) -> None:
    """Remove a running node from membership: isolated if it keeps its VMs, otherwise stopped."""
    keeps = isolation_us(context.plan.design) and node.id in _vm_owners(context)
    quarantined = node.id in quarantined_nodes(context.state)
    context.node_does(node.id, NodeTrigger.ISOLATE if keeps and not quarantined else NodeTrigger.LEAVE)


def _vm_owners(context: EventContext) -> set[str]:
    """Return the nodes that own a VM's group; the cluster does not wait for the other roles."""
    return {group.owner for group in context.state.groups if group.vm not in context.plan.roles}


def keep_on_isolated_node(context: EventContext, vm_id: str) -> bool:
    """Keep a VM on its isolated node; return False if it goes down instead.

    A VM on cluster disks is paused; one without a disk keeps running, unmonitored. Other roles go down.
    """
    vm, busy = context.vm(vm_id), context.procedure_of(vm_id)
    if context.state.node(vm.node).condition is not NodeStatus.ISOLATED or vm_id in context.plan.roles:
        return False
    if vm.condition is VmCondition.STALLED and _has_storage_resiliency(context, vm_id):
        context.vm_does(vm_id, VmTrigger.PAUSE_CRITICAL)
    if context.vm(vm_id).condition is VmCondition.PAUSED_CRITICAL:
        if busy is not None and busy.kind is ProcedureKind.RESTART:
            context.drop(busy)  # it was waiting for its storage; now the resiliency period applies
        return True
    whole = busy is None or (busy.kind in MOVEMENTS and busy.phase in _SINGLE_NODE_PHASES)
    if not whole or vm.condition not in {VmCondition.RUNNING, VmCondition.PAUSED}:
        return False
    if context.plan.vms[vm_id].luns:
        context.vm_does(vm_id, VmTrigger.ISOLATE)
    return True


def _has_storage_resiliency(context: EventContext, vm_id: str) -> bool:
    return pause_us(context.plan.design, context.plan.vms[vm_id]) > 0


def take_back(context: EventContext, node_id: str) -> None:
    """Resume the paused VMs of a rejoined node; those with storage resiliency wait until their volume responds."""
    context.drop_procedure_of(node_id)
    for vm in context.state.vms:
        if (
            vm.node == node_id
            and vm.condition is VmCondition.PAUSED_CRITICAL
            and not _has_storage_resiliency(context, vm.id)
        ):
            context.vm_does(vm.id, VmTrigger.RESUME)


def paused(state: ClusterState) -> tuple[VmState, ...]:
    """Return the VMs in the PausedCritical state."""
    return tuple(vm for vm in state.vms if vm.condition is VmCondition.PAUSED_CRITICAL)


def record_resumed(context: EventContext, waited: tuple[VmState, ...], phase: Phase) -> None:
    """Record a step for each paused VM that has resumed."""
    for vm in waited:
        if context.vm(vm.id).condition is not VmCondition.RUNNING:
            continue
        since = context.now_us if vm.down_since_us is None else vm.down_since_us
        narration = explain_resumption(context.plan.name(vm.id), context.plan.name(vm.node), context.now_us - since)
        narration = unless_cut_off(context, vm.id, narration)
        context.record(narration, phase=phase, subject=vm.id, before=vm.condition.value, after="running")


def begin_resiliency_periods(context: EventContext, members: tuple[str, ...] = ()) -> None:
    """Start the resiliency period of each node that has just dropped out; ``members`` had quorum until now.

    An isolated node times the period itself. For a failed node only the survivors do, so the wait ends if they lose
    quorum, and a cluster that starts afterwards, forced or not, does not wait for it.
    """
    time_us, active_members = isolation_us(context.plan.design), context.state.quorum.active_members
    if not time_us:
        return
    owners = _vm_owners(context)
    for node in context.state.nodes:
        running = context.procedure_of(node.id)
        is_isolated = node.condition is NodeStatus.ISOLATED
        is_missed = bool(active_members) and node.id in members and node.id not in active_members and node.id in owners
        is_missed = is_missed and not node.is_switched_off
        if running is None and (is_isolated or is_missed):
            stages = (Stage(Phase.REGROUP, Act.ISOLATE, time_us), Stage(Phase.REGROUP, Act.GIVE_UP_NODE))
            context.start(Procedure(0, ProcedureKind.ISOLATION, node.id, node.id, "", stages))
        elif running is not None and running.kind is ProcedureKind.ISOLATION and not (active_members or is_isolated):
            context.drop(running)


def isolate(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Begin the resiliency period of a node and record the pause of its VMs."""
    node = procedure.subject
    condition = context.state.node(node).condition
    if condition is not NodeStatus.ISOLATED:
        narration = narrator_for(context.plan.design).unmonitored(context.plan.name(node), stage.duration_us)
        context.record_stage(narration, stage, subject=node)
        return
    narration = explain_isolation(context.plan.name(node), stage.duration_us)
    context.record_stage(narration, stage, subject=node, before="up", after="isolated")
    for vm in context.with_same_cause(paused(context.state)):
        if vm.node == node:
            narration = explain_isolated_pause(context.plan.name(vm.id), context.plan.name(node))
            context.record(narration, phase=stage.phase, subject=vm.id, before="running", after=vm.condition.value)


def end_resiliency_period(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """End the resiliency period: the node's VMs go down and its groups can fail over."""
    node_id, state = procedure.subject, context.state
    clustered = context.plan.group_index
    there = tuple(vm.id for vm in state.vms if vm.node == node_id and vm.condition in ON_A_NODE and vm.id in clustered)
    before = state.node(node_id).condition.value
    context.node_does(node_id, NodeTrigger.LEAVE)
    for vm_id in there:
        context.crash(vm_id)
    names = tuple(context.plan.name(vm_id) for vm_id in there)
    narration = explain_node_given_up(context.plan.name(node_id), names, has_quorum=bool(state.quorum.active_members))
    after = context.state.node(node_id).condition.value
    context.record(narration, phase=stage.phase, subject=node_id, before=before, after=after)
    context.call(EvaluateStorage(parts=True))


# --- quarantine ---


def note_losses(context: EventContext, active_members: tuple[str, ...]) -> None:
    """Record which members drop out now, and quarantine those that reach QuarantineThreshold.

    A cluster that loses quorum quarantines no node, and a clean shutdown does not count.
    """
    design, resiliency = context.plan.design, context.plan.design.cluster.resiliency
    if not supports_resiliency(design):
        return
    for node in context.state.nodes:
        if node.id not in context.state.quorum.active_members or node.id in active_members or node.is_switched_off:
            continue
        recent = (*(lost_us for lost_us in node.lost_us if context.now_us - lost_us < US_PER_H), context.now_us)
        context.put_node(replace(node, lost_us=recent))
        room = len(quarantined_nodes(context.state)) < most_quarantined(design)
        if active_members and room and resiliency.quarantine_s and len(recent) >= resiliency.quarantine_threshold:
            context.drop_procedure_of(node.id)
            time_us = resiliency.quarantine_s * US_PER_S
            stages = (Stage(Phase.REGROUP, Act.KEEP_OUT, time_us), Stage(Phase.REGROUP, Act.LET_IN))
            context.start(Procedure(0, ProcedureKind.QUARANTINE, node.id, node.id, "", stages))


def quarantine(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the start of a node's quarantine."""
    node = context.state.node(procedure.subject)
    narration = explain_quarantine(context.plan.name(node.id), len(node.lost_us), stage.duration_us)
    context.record_stage(narration, stage, subject=node.id)


def end_quarantine(context: EventContext, node_id: str, *, by_hand: bool) -> None:
    """Let a node rejoin and reset its failure count."""
    node = context.state.node(node_id)
    context.put_node(replace(node, lost_us=()))
    narration = explain_quarantine_end(context.plan.name(node_id), by_hand=by_hand)
    phase = Phase.MANUAL if by_hand else Phase.REGROUP
    context.record(narration, phase=phase, subject=node_id)
