"""Failover placement: the nodes on which a group can come online, given node state, storage and memory."""

from collections.abc import Sequence
from functools import partial

from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import destination_of, nodes_to_start_on, storage_case
from designer.engine.kernel.state import ON_A_NODE
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.storage_affinity import Claim, Claims
from designer.resilience.failover.options import after_forced_quorum, keeps_storage, options


def failover_options(context: EventContext, case: Case, vm_id: str) -> tuple[FailoverOption, ...]:
    """Return the options for bringing the VM online, best first, including manual ones; memory is not checked.

    A paused node accepts no group, and a LUN that another running VM uses does not fail over. After forced quorum,
    making a copy writable without the other array needs an administrator's check (docs/model/failures.md, QT).
    """
    plan, state = context.plan, context.state
    paused = {node.id for node in state.nodes if not node.accepts_groups}
    ask = partial(options, case, plan.vms[vm_id], state.quorum.active_members)
    ways = (
        plan.storage.recall(state, plan.vm_index[vm_id], options, ask) if case is storage_case(plan, state) else ask()
    )
    if state.quorum.forced_by is not None:
        ways = tuple(map(after_forced_quorum, ways))
    if paused:
        ways = tuple(way for way in ways if way.node not in paused)
    return claims_on(context, case, vm_id).open(vm_id, ways)


def paused_hosts(context: EventContext, case: Case, vm_id: str) -> tuple[str, ...]:
    """Return the paused members that could start the VM if they were resumed."""
    state = context.state
    paused = tuple(node_id for node_id in state.quorum.active_members if state.node(node_id).paused)
    if not paused:
        return ()
    ways = claims_on(context, case, vm_id).open(vm_id, options(case, context.plan.vms[vm_id], paused))
    return tuple(way.node for way in with_room(context, ways, vm_id))


def claim_against(context: EventContext, case: Case, vm_id: str, node_ids: tuple[str, ...]) -> Claim | None:
    """Return another VM's claim on shared storage that blocks this VM from one of these nodes with enough memory."""
    claims = claims_on(context, case, vm_id)
    if not claims.binds(vm_id):
        return None
    ways = with_room(context, options(case, context.plan.vms[vm_id], node_ids), vm_id)
    return next(filter(None, (claims.against(vm_id, way) for way in ways)), None)


def claims_on(context: EventContext, case: Case, vm_id: str) -> Claims:
    """Return the claims of VMs that share storage with this VM and are running on it or moving to it."""
    plan = context.plan
    claims = Claims(plan.design, plan.bonds)
    for bond in plan.bonds.of.get(vm_id, ()):
        for other in (plan.vms[user] for user in plan.bonds.users[bond] if user != vm_id):
            now = context.vm(other.id)
            if now.condition in ON_A_NODE and keeps_storage(case, other, plan.nodes[now.node]):
                claims.add(other.id)
                break
            target = destination_of(plan, context.state, other.id)
            if target is not None and (ways := options(case, other, (target,))):
                claims.add(other.id, ways[0])
                break
    return claims


def with_room(context: EventContext, ways: Sequence[FailoverOption], vm_id: str) -> tuple[FailoverOption, ...]:
    """Keep the options whose node can start the VM (docs/model/memory.md)."""
    able = nodes_to_start_on(context.plan, context.state, vm_id, [way.node for way in ways])
    return tuple(way for way in ways if way.node in able)


def automatic_failover_options(context: EventContext, vm_id: str) -> tuple[FailoverOption, ...]:
    """Return the options for an automatic failover to another node."""
    group = context.require_group(vm_id)
    ways = with_room(context, failover_options(context, storage_case(context.plan, context.state), vm_id), vm_id)
    return tuple(way for way in ways if way.node != group.owner and way.effort < FailoverKind.MANUAL_SWAP)
