"""Fault injection and repair: the immediate effect on nodes, components and VMs.

The consequences for membership, storage and groups are scheduled as further events.
"""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.isolation import end_quarantine, quarantined_nodes
from designer.engine.cluster.membership import contact, force, regroup_if_needed, start_to_join
from designer.engine.cluster.restart_policy import fault_resources, repair_resources
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.link import FABRIC, PART, FabricTrigger, PartTrigger
from designer.engine.kernel.machines.node import NodeTrigger
from designer.engine.kernel.machines.witness import WITNESS
from designer.engine.kernel.state import (
    ON_A_NODE,
    FabricState,
    NodeState,
    NodeStatus,
    PartState,
    Phase,
    VmCondition,
    VmState,
)
from designer.engine.narration.faults import explain_fault, explain_node_crash, explain_path_failover, explain_repair
from designer.engine.narration.quorum import explain_race
from designer.engine.operations.administration import MANUAL_OPERATIONS, resume_pair, stop_pair
from designer.engine.operations.degradation import degrade, evaluate_links, restore
from designer.engine.operations.guest_crashes import crash_guests
from designer.engine.operations.pool_repair import change_drives, record_without_room
from designer.engine.operations.uplinks import disconnect_vms, reconnect_vms
from designer.infrastructure.storage.path_failover import path_changes, path_pause_us
from designer.infrastructure.topology.down import Down
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe, newly_down, newly_up

_QUORUM_ACTIONS = frozenset({LossKind.QUORUM, LossKind.PREVENT_QUORUM})


def fail(context: EventContext, losses: tuple[Loss, ...]) -> None:
    """Fail all ``losses`` at the same instant; VMs on failed nodes go down with them."""
    contact_before, was_down = contact(context), context.down
    down = newly_down(context.plan.design, context.down, losses)

    # 1. Take down the nodes, the other components, and the VMs on those nodes.
    for node_id in sorted(down.nodes):
        context.node_does(node_id, NodeTrigger.CRASH)
    _forget_switched_off(context, down.nodes)
    change_components(context, down, PartTrigger.FAIL)
    worse = degrade(context, losses)
    _change_adapters(context, down, lost=True)
    change_drives(context, down, lost=True)
    _switch_services(context, down.enablers, running=False)
    _change_swaps(context, down, fail=True)
    _change_race(context, down, begins=True)
    _change_fabrics(context, down, whole=FabricTrigger.LOSE_ALL, path=FabricTrigger.LOSE_PATH)
    lost = [vm for vm in context.state.vms if vm.node in down.nodes and vm.condition in ON_A_NODE]
    for vm in lost:
        context.crash(vm.id)

    # 2. Record the faults. An administrator's action records itself.
    for loss in losses:
        if loss.kind not in MANUAL_OPERATIONS:
            _record_fault(context, loss)

    # 3. Apply and record what follows at once.
    cause = context.cause
    manual = tuple(loss for loss in losses if loss.kind in MANUAL_OPERATIONS)
    for loss in context.with_same_cause(manual):
        stop_pair(context, loss)
    record_without_room(context, down)
    evaluate_links(context, worse)
    fault_resources(context, losses)
    crash_guests(context, tuple(vm_id for vm_id in sorted(down.vms) if context.vm(vm_id) not in lost))
    context.cause = cause
    _fail_over_paths(context, was_down)
    context.cause = cause
    disconnect_vms(context)
    context.cause = cause
    _record_crashed_vms(context, lost)
    _follow_up(context, contact_changed=contact(context) != contact_before)


def repair(context: EventContext, losses: tuple[Loss, ...]) -> None:
    """Repair all ``losses`` at the same instant; nodes start and try to join."""
    contact_before = contact(context)
    repaired = newly_up(context.plan.design, context.down, losses)

    # 1. Bring back the nodes and the other components.
    is_node_admitted = _start_nodes(context, repaired.nodes, losses)
    change_components(context, repaired, PartTrigger.REPAIR)
    better = restore(context, losses)
    _change_adapters(context, repaired, lost=False)
    change_drives(context, repaired, lost=False)
    _switch_services(context, repaired.enablers | repaired.nodes, running=True)
    _change_swaps(context, repaired, fail=False)
    _change_race(context, repaired, begins=False)
    _change_fabrics(context, repaired, whole=FabricTrigger.REPAIR_ALL, path=FabricTrigger.REPAIR_PATH)
    repair_resources(context, losses)

    # 2. Record the repairs. An administrator's action records itself.
    for loss in losses:
        if loss.kind not in MANUAL_OPERATIONS and loss.kind not in _QUORUM_ACTIONS:
            _record_repair(context, loss)

    # 3. Apply and record what follows at once.
    evaluate_links(context, better)
    reconnect_vms(context)
    for loss in losses:
        if loss.kind in MANUAL_OPERATIONS:
            resume_pair(context, loss)

    # 4. Let the cluster react, and only then force quorum.
    forced = [loss.id for loss in losses if loss.kind is LossKind.QUORUM]
    if len(forced) < len(losses):
        _follow_up(context, contact_changed=contact(context) != contact_before or is_node_admitted)
    for node_id in forced:
        force(context, node_id)


def clear_quarantine(context: EventContext, node_id: str) -> None:
    """End a running node's quarantine, and let it join its cluster at once."""
    _end_quarantines(context, frozenset({node_id}))
    _follow_up(context, contact_changed=True)


def why_not_cleared(context: EventContext, node_id: str) -> Message | None:
    """Return why a node's quarantine cannot be cleared, as a clause, or None."""
    name = context.plan.name(node_id)
    if node_id not in quarantined_nodes(context.state):
        return msg("{node} is not quarantined", node=name)
    if context.state.node(node_id).condition is NodeStatus.DOWN:
        return msg("{node} is not running", node=name)
    return None


def _start_nodes(context: EventContext, node_ids: frozenset[str], losses: tuple[Loss, ...]) -> bool:
    """Start the repaired nodes, and those that the ``losses`` start with prevent quorum.

    Return whether a node is no longer held back, by prevent quorum or by its quarantine.
    """
    were_running = frozenset(node.id for node in context.state.nodes if node.condition is not NodeStatus.DOWN)
    for node_id in sorted(node_ids):
        context.node_does(node_id, NodeTrigger.START)
    _forget_switched_off(context, node_ids)
    freed = [node for node in context.state.nodes if node.id in node_ids and node.joins_only]
    for node in freed:
        context.put_node(replace(node, joins_only=False))
    for loss in losses:
        if loss.kind is LossKind.PREVENT_QUORUM:
            start_to_join(context, loss.id)
    has_ended_quarantine = _end_quarantines(context, node_ids & were_running)
    return bool(freed) or has_ended_quarantine


def _record_fault(context: EventContext, loss: Loss) -> None:
    if loss.kind is LossKind.RACE:
        _record_race(context, loss.id, begins=True)
        return
    narration = explain_fault(describe(context.plan.design, ((loss,),)), is_degradation=loss.quality is not None)
    after = "down" if loss.quality is None else "degraded"
    context.record(narration, phase=Phase.DETECT, subject=loss.element or loss.kind.value, before="up", after=after)


def _record_repair(context: EventContext, loss: Loss) -> None:
    if loss.kind is LossKind.RACE:
        _record_race(context, loss.id, begins=False)
        return
    narration = explain_repair(describe(context.plan.design, ((loss,),)))
    before = "down" if loss.quality is None else "degraded"
    context.record(narration, phase=Phase.DETECT, subject=loss.element or loss.kind.value, before=before, after="up")


def _record_crashed_vms(context: EventContext, vms: list[VmState]) -> None:
    """Record the VMs that went down with their node. ``vms`` are their states before the crash."""
    plan = context.plan
    for vm in context.with_same_cause(vms):
        narration = explain_node_crash(plan.name(vm.id), plan.name(vm.node))
        context.record(narration, phase=Phase.DETECT, subject=vm.id, before=vm.condition.value, after="failed")


def _fail_over_paths(context: EventContext, before: Down) -> None:
    design = context.plan.design
    if not design.uses_iscsi or not (time_us := path_pause_us(design)):
        return
    changes = path_changes(design, before, context.down)
    running = (vm for vm in context.state.vms if vm.condition is VmCondition.RUNNING)
    if nodes := sorted({vm.node for vm in running if changes(vm.id, vm.node)}):
        narration = explain_path_failover(tuple(map(context.plan.name, nodes)), time_us)
        context.record(narration, phase=Phase.DETECT, subject=nodes[0], duration_us=time_us)


def _end_quarantines(context: EventContext, node_ids: frozenset[str]) -> bool:
    """End the quarantine of these running nodes manually; return whether any was quarantined."""
    cleared = sorted(node_ids & quarantined_nodes(context.state))
    for node_id in cleared:
        context.drop_procedure_of(node_id)
        end_quarantine(context, node_id, by_hand=True)
    return bool(cleared)


def _follow_up(context: EventContext, *, contact_changed: bool) -> None:
    regroup_if_needed(context, contact_changed=contact_changed)
    context.reevaluate()


def _forget_switched_off(context: EventContext, node_ids: frozenset[str]) -> None:
    """A node that was switched off has now failed, or runs again."""
    for node in context.state.nodes:
        if node.id in node_ids and node.is_switched_off:
            context.put_node(replace(node, is_switched_off=False))


def change_components(context: EventContext, down: Down, trigger: PartTrigger) -> None:
    """Take down or restore the arrays, sites, links, switches, mediator and witness in ``down``."""
    context.set(
        arrays=changed_parts(context.state.arrays, down.arrays, trigger),
        sites=changed_parts(context.state.sites, down.sites, trigger),
        links=changed_parts(context.state.links, down.links, trigger),
    )
    if down.switches:
        before = frozenset(context.state.switches_down)
        failed = before | down.switches if trigger is PartTrigger.FAIL else before - down.switches
        context.set(switches_down=tuple(sorted(failed)))
    if down.mediator:
        context.set(mediator_down=trigger is PartTrigger.FAIL)
    witness = context.state.witness
    if down.witness and witness is not None:
        health = WITNESS.after(witness.health, trigger)
        if health is not witness.health or witness.is_switched_off:
            context.set(witness=PartState(witness.id, health))


def _change_adapters(context: EventContext, down: Down, *, lost: bool) -> None:
    def after(node: NodeState) -> NodeState:
        named = {network for owner, network in down.nics if owner == node.id}
        if not named:
            return node
        gone = set(node.lost_nics) | named if lost else set(node.lost_nics) - named
        return replace(node, lost_nics=tuple(sorted(gone)))

    if down.nics:
        context.set(nodes=tuple(after(node) for node in context.state.nodes))


def _switch_services(context: EventContext, named: frozenset[str], *, running: bool) -> None:
    """Stop or start the Cluster Enabler service; it also starts with its node."""
    if any(node.id in named and node.enabler is not running for node in context.state.nodes):
        context.set(
            nodes=tuple(replace(node, enabler=running) if node.id in named else node for node in context.state.nodes)
        )


def _change_swaps(context: EventContext, down: Down, *, fail: bool) -> None:
    """Inject or repair a failure of the R1/R2 swap."""
    if down.swaps:
        before = frozenset(context.state.no_swap)
        context.set(no_swap=tuple(sorted(before | down.swaps if fail else before - down.swaps)))


def _change_race(context: EventContext, down: Down, *, begins: bool) -> None:
    """Make a site win witness arbitration races from now on, or restore the default."""
    if down.first:
        context.set(first=tuple(sorted(down.first)) if begins else ())


def _record_race(context: EventContext, site_id: str, *, begins: bool) -> None:
    context.record(
        explain_race(context.plan.name(site_id), begins=begins), phase=Phase.DETECT, subject=site_id, before="–"
    )


def changed_parts(parts: tuple[PartState, ...], named: frozenset[str], trigger: PartTrigger) -> tuple[PartState, ...]:
    if not named:
        return parts
    return tuple(PartState(part.id, PART.after(part.health, trigger)) if part.id in named else part for part in parts)


def _change_fabrics(context: EventContext, down: Down, *, whole: FabricTrigger, path: FabricTrigger) -> None:
    def after(fabric: FabricState) -> FabricState:
        if fabric.site in down.fabrics:
            return replace(fabric, condition=FABRIC.after(fabric.condition, whole))
        if fabric.site in down.paths:
            return replace(fabric, condition=FABRIC.after(fabric.condition, path))
        return fabric

    if down.fabrics or down.paths:
        context.set(fabrics=tuple(after(fabric) for fabric in context.state.fabrics))
