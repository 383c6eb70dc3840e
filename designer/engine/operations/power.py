"""The clean shutdown and the start of a node or a site (docs/model/actions.md).

The request is only the first part. The schedule sends the events of :func:`later_steps` one by one, each once the
cluster has settled. A site thus goes down as an administrator would do it: its volumes and VMs leave, the VMs that are
left shut down, the nodes go off one at a time, then the arrays, and last the network with its witness and mediator.
"""

from collections.abc import Callable, Iterator

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.cluster.membership import contact, leave, regroup_if_needed
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import MoveNext, PowerEvent, PowerStep
from designer.engine.kernel.machines.link import PartTrigger
from designer.engine.kernel.machines.node import NodeTrigger
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.queries import is_open, is_up, quarantine_obstacle, silence
from designer.engine.kernel.state import (
    ON_A_NODE,
    ClusterState,
    NodeStatus,
    PartHealth,
    PartState,
    Phase,
    ProcedureKind,
    VmCondition,
)
from designer.engine.narration import maintenance as narration
from designer.engine.narration.faults import explain_node_crash
from designer.engine.narration.pair import explain_manual_suspend
from designer.engine.operations.administration import resume_pair, why_rejected
from designer.engine.operations.faults import change_components
from designer.engine.operations.guest_power import boot_unclustered, stop_vm
from designer.engine.operations.maintenance import departures, nodes_of, turn_away_arrivals
from designer.engine.operations.movement import enqueue
from designer.engine.operations.uplinks import disconnect_vms, reconnect_vms
from designer.engine.operations.volume_move import move_volumes_away
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.infrastructure.topology.down import Down
from designer.model.array import PairState
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by

OFF = "switched-off"
"""The state's name in a step."""


def later_steps(plan: Plan, action: Action) -> Iterator[PowerEvent]:
    """Yield what follows the request to shut down or start a node or a site; nothing for any other action."""
    target = action.target
    is_node = target in plan.nodes
    if action.kind is ActionKind.SHUTDOWN and target not in plan.vms:
        yield PowerEvent(PowerStep.STOP_VMS, target)
        if is_node:
            yield PowerEvent(PowerStep.NODE_OFF, target)
            return
        yield from (PowerEvent(PowerStep.SITE_NODE_OFF, node_id) for node_id in nodes_of(plan, target))
        yield from (PowerEvent(PowerStep.ARRAYS_OFF, target), PowerEvent(PowerStep.SITE_OFF, target))
    elif action.kind is ActionKind.START and target not in plan.vms:
        if not is_node:
            yield from (
                PowerEvent(step, target) for step in (PowerStep.ARRAYS_ON, PowerStep.NODES_ON, PowerStep.RESUME_PAIRS)
            )
        yield PowerEvent(PowerStep.START_VMS, target)


def why_not_shut_down(plan: Plan, state: ClusterState, element_id: str) -> Message | None:
    nodes = [state.node(node_id) for node_id in nodes_of(plan, element_id)]
    if stopping := next((node for node in nodes if node.is_stopping), None):
        return msg("{node} is shutting down", node=plan.name(stopping.id))
    is_node = element_id in plan.nodes
    is_down = nodes[0].condition is NodeStatus.DOWN if is_node else _site(state, element_id).health is PartHealth.DOWN
    if not is_down:
        return None
    is_switched_off = (nodes[0] if is_node else _site(state, element_id)).is_switched_off
    if is_switched_off:
        return msg("it is switched off already")
    return silence(plan, state, nodes_of(plan, element_id)) or msg("it has failed")


def why_not_started(plan: Plan, state: ClusterState, element_id: str) -> Message | None:
    nodes = [state.node(node_id) for node_id in nodes_of(plan, element_id)]
    if stopping := next((node for node in nodes if node.is_stopping), None):
        return msg("{node} is shutting down", node=plan.name(stopping.id))
    site = _site(state, plan.nodes[element_id].site if element_id in plan.nodes else element_id)
    silent = silence(plan, state, nodes_of(plan, element_id))
    has_failed = silent or msg("it has failed, and needs a repair")
    if site.health is PartHealth.DOWN and not site.is_switched_off:
        return has_failed
    if site.is_switched_off:
        return None if site.id == element_id else msg("its site is switched off")
    if any(node.is_switched_off for node in nodes):
        return None
    failed = next((node.id for node in nodes if node.condition is NodeStatus.DOWN), None)
    if failed is None:
        return quarantine_obstacle(plan.design, state, nodes_of(plan, element_id)) or msg("it is running already")
    if silent or failed == element_id:
        return has_failed
    return msg("{node} has failed, and needs a repair", node=plan.name(failed))


def _site(state: ClusterState, site_id: str) -> PartState:
    return next(site for site in state.sites if site.id == site_id)


def begin_shutdown(context: EventContext, element_id: str) -> None:
    """Close the nodes to new groups, and hand their volumes and VMs over."""
    plan, node_ids = context.plan, nodes_of(context.plan, element_id)
    for node in map(context.state.node, node_ids):
        context.put_node(replace(node, is_stopping=True))
    members = tuple(node_id for node_id in node_ids if is_up(context.state, node_id))
    is_live = plan.era_facts.drains_on_shutdown
    moves = departures(context, members, ProcedureKind.LIVE if is_live else ProcedureKind.QUICK)
    enqueue(context, [move for move in moves if any(is_open(context.state, node) for node in move.nodes)])
    words = narration.explain_shutdown_request(plan.name(element_id), is_live=is_live)
    context.record(words, phase=Phase.PRE_CHECK, subject=element_id, before="up", after="stopping")
    turn_away_arrivals(context)
    move_volumes_away(context, members)
    context.call(MoveNext())


def _stop_vms(context: EventContext, element_id: str) -> None:
    node_ids = nodes_of(context.plan, element_id)
    for vm in context.with_same_cause(context.state.vms):
        if vm.node in node_ids and vm.condition is VmCondition.RUNNING and context.procedure_of(vm.id) is None:
            stop_vm(context, vm.id)


def _node_off(context: EventContext, node_id: str) -> None:
    """Finish the shutdown of a single node by switching it off. One that has failed meanwhile needs a repair."""
    context.put_node(replace(context.state.node(node_id), is_stopping=False))
    if context.state.node(node_id).condition is NodeStatus.DOWN:
        words = narration.explain_failed_shutdown(context.plan.name(node_id))
        context.record(words, phase=Phase.OFFLINE, subject=node_id, before="down")
        return
    _running_node_off(context, node_id)


def _running_node_off(context: EventContext, node_id: str) -> None:
    """Switch a running node off. A VM that could not even shut down, such as a paused one, goes down with it."""
    plan, before, node = context.plan, contact(context), context.state.node(node_id)
    if node.condition is NodeStatus.DOWN:
        return
    context.node_does(node_id, NodeTrigger.CRASH)
    context.put_node(replace(context.state.node(node_id), is_switched_off=True))
    lost = [vm for vm in context.state.vms if vm.node == node_id and vm.condition in ON_A_NODE]
    for vm in lost:
        context.crash(vm.id)
    words = narration.explain_node_off(plan.name(node_id))
    context.record(words, phase=Phase.OFFLINE, subject=node_id, before=node.condition.value, after=OFF)
    for vm in context.with_same_cause(lost):
        words = explain_node_crash(plan.name(vm.id), plan.name(node_id))
        context.record(words, phase=Phase.DETECT, subject=vm.id, before=vm.condition.value, after="failed")
    if node.condition is NodeStatus.UP:
        leave(context)
    else:
        regroup_if_needed(context, contact_changed=contact(context) != before)
    context.reevaluate()


def _arrays_off(context: EventContext, site_id: str) -> None:
    for array in context.plan.design.arrays_in(site_id):
        if context.state.array(array.id).health is PartHealth.UP:
            _stop_replication_to(context, array.id)
            words = narration.explain_array_off(array.name)
            _switch_off(context, array.id, down_by(context.plan.design, (Loss(LossKind.ARRAY, array.id),)), words)


def _stop_replication_to(context: EventContext, array_id: str) -> None:
    """Suspend the pairs whose other array serves the hosts, so that it need not find out that this one is gone."""
    name = context.plan.name
    for pair in context.with_same_cause(context.state.pairs):
        if pair.target == array_id and pair.writable == pair.source and pair.state in REPLICATING_STATES:
            context.drop_procedure_of(pair.id)
            words = explain_manual_suspend(name(pair.id), name(pair.source), name(array_id))
            change_pair(context, pair.id, PairTrigger.SUSPEND, Phase.MANUAL, saying=words)


def _site_off(context: EventContext, site_id: str) -> None:
    for node in map(context.state.node, nodes_of(context.plan, site_id)):
        context.put_node(replace(node, is_stopping=False))
    _switch_off(
        context, site_id, _network_of(context.plan, site_id), narration.explain_site_off(context.plan.name(site_id))
    )


def _network_of(plan: Plan, site_id: str) -> Down:
    """Return the site's network, with its mediator and a witness that is on none of its arrays."""
    whole = down_by(plan.design, (Loss(LossKind.SITE, site_id),))
    arrays = down_by(plan.design, tuple(Loss(LossKind.ARRAY, array_id) for array_id in whole.arrays))
    return Down(sites=whole.sites, witness=whole.witness and not arrays.witness, mediator=whole.mediator)


def _switch_off(context: EventContext, element_id: str, parts: Down, words: Narration) -> None:
    """Take the parts down, and mark those that worked until now as switched off."""
    before, was_down = contact(context), context.down
    change_components(context, parts, PartTrigger.FAIL)
    state, working = context.state, (parts.arrays - was_down.arrays) | (parts.sites - was_down.sites)
    context.set(arrays=_marked_off(state.arrays, working), sites=_marked_off(state.sites, working))
    if parts.witness and not was_down.witness and state.witness is not None:
        context.set(witness=replace(state.witness, is_switched_off=True))
    context.record(words, phase=Phase.OFFLINE, subject=element_id, before="up", after=OFF)
    disconnect_vms(context)
    regroup_if_needed(context, contact_changed=contact(context) != before)
    context.reevaluate()


def _marked_off(parts: tuple[PartState, ...], part_ids: frozenset[str]) -> tuple[PartState, ...]:
    return tuple(replace(part, is_switched_off=True) if part.id in part_ids else part for part in parts)


def begin_start(context: EventContext, element_id: str) -> None:
    """Switch on a node, or the network of a site. What has failed stays down."""
    plan = context.plan
    if element_id in plan.nodes:
        _nodes_on(context, element_id)
    elif _site(context.state, element_id).is_switched_off:
        _switch_on(context, element_id, _network_of(plan, element_id), narration.explain_site_on(plan.name(element_id)))


def _arrays_on(context: EventContext, site_id: str) -> None:
    for array in context.plan.design.arrays_in(site_id):
        if context.state.array(array.id).is_switched_off:
            words = narration.explain_array_on(array.name)
            _switch_on(context, array.id, down_by(context.plan.design, (Loss(LossKind.ARRAY, array.id),)), words)


def _switch_on(context: EventContext, element_id: str, parts: Down, words: Narration) -> None:
    before, witness = contact(context), context.state.witness
    has_witness = parts.witness and witness is not None and witness.is_switched_off
    change_components(context, replace(parts, witness=has_witness), PartTrigger.REPAIR)
    context.record(words, phase=Phase.ONLINE, subject=element_id, before=OFF, after="up")
    reconnect_vms(context)
    regroup_if_needed(context, contact_changed=contact(context) != before)
    context.reevaluate()


def _nodes_on(context: EventContext, element_id: str) -> None:
    before = contact(context)
    for node in context.with_same_cause(map(context.state.node, nodes_of(context.plan, element_id))):
        if node.is_switched_off:
            context.put_node(replace(node, is_switched_off=False, enabler=True))
            context.node_does(node.id, NodeTrigger.START)
            words = narration.explain_node_on(context.plan.name(node.id), is_paused=node.paused)
            context.record(words, phase=Phase.ONLINE, subject=node.id, before=OFF, after=NodeStatus.STOPPED.value)
    regroup_if_needed(context, contact_changed=contact(context) != before)
    context.reevaluate()


def _resume_pairs(context: EventContext, site_id: str) -> None:
    """Resume the replication that the site's shutdown has stopped, where the product has not done so itself."""
    plan, done = context.plan, set[str]()
    for pair in context.with_same_cause(context.state.pairs):
        is_stopped = pair.state in {PairState.SUSPENDED, PairState.PARTITIONED} and not pair.by_hand
        if not is_stopped or pair.id in done or pair.target is None or plan.design.site_of(pair.target) != site_id:
            continue
        resume = Loss(LossKind.PAIR, pair.id)
        if why_rejected(context, resume, is_repair=True) is None:
            done.update(plan.together(pair.id))
            resume_pair(context, resume)


def _start_vms(context: EventContext, element_id: str) -> None:
    boot_unclustered(context, nodes_of(context.plan, element_id))


POWER_STEPS: dict[PowerStep, Callable[[EventContext, str], None]] = {
    PowerStep.STOP_VMS: _stop_vms,
    PowerStep.NODE_OFF: _node_off,
    PowerStep.SITE_NODE_OFF: _running_node_off,
    PowerStep.ARRAYS_OFF: _arrays_off,
    PowerStep.SITE_OFF: _site_off,
    PowerStep.ARRAYS_ON: _arrays_on,
    PowerStep.NODES_ON: _nodes_on,
    PowerStep.RESUME_PAIRS: _resume_pairs,
    PowerStep.START_VMS: _start_vms,
}
