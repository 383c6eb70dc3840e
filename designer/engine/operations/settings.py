"""Settings that an administrator changes during a run: a node's vote, the witness, and the preferred array."""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.membership import keeps_quorum_with, recount_witness, set_weight
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import regroup_obstacle
from designer.engine.kernel.state import CLUSTER, ClusterState, Phase
from designer.engine.narration.maintenance import explain_preference, explain_vote, explain_witness_move
from designer.engine.operations.maintenance import NO_QUORUM
from designer.infrastructure.storage.access import reaches_witness
from designer.infrastructure.storage.arbitration import arbitration_of, is_mediated, lacks_preference
from designer.model.array import LunPair, PairState
from designer.model.policy import QuorumMode
from designer.model.products import product_of


def weight_of(plan: Plan, state: ClusterState, node_id: str) -> int:
    """Return the node's NodeWeight. Dynamic quorum may leave it without a current vote all the same."""
    weight = state.node(node_id).weight
    return plan.nodes[node_id].votes if weight is None else weight


def why_vote_stays(context: EventContext, node_id: str, weight: int) -> Message | None:
    """Return why the node's NodeWeight cannot be set to ``weight``, or None if it can."""
    if context.plan.design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return msg("only the witness disk has a vote in this quorum model")
    if reason := _why_quorum_is_fixed(context.plan, context.state):
        return reason
    return None if keeps_quorum_with(context, node_id, weight) else msg("the cluster would lose quorum")


def _why_quorum_is_fixed(plan: Plan, state: ClusterState) -> Message | None:
    """Return why no setting of the quorum can be changed now, or None."""
    if not state.quorum.active_members:
        return NO_QUORUM
    return regroup_obstacle(plan, state)


def set_vote(context: EventContext, node_id: str, weight: int) -> None:
    before = weight_of(context.plan, context.state, node_id)
    set_weight(context, node_id, weight)
    narration = explain_vote(context.plan.name(node_id), weight, context.state.quorum)
    context.record(narration, phase=Phase.MANUAL, subject=node_id, before=str(before), after=str(weight))


def why_witness_stays(context: EventContext, target: str) -> Message | None:
    """Return why the cluster cannot change to a share at the site ``target``, or to the designed witness; or None."""
    if reason := _why_quorum_is_fixed(context.plan, context.state):
        return reason
    plan = context.plan
    down = replace(context.down, temporary_share=frozenset(_share_sites(plan, target)))
    if any(reaches_witness(plan.design, down, plan.nodes[node_id]) for node_id in context.state.quorum.active_members):
        return None
    return msg("no server reaches that witness")


def move_witness(context: EventContext, target: str) -> None:
    """Change the witness to a temporary share at the site ``target``, or back. The members recount at once."""
    plan = context.plan
    sites = _share_sites(plan, target)
    (before,) = context.state.temporary_share or ("–",)
    context.set(temporary_share=sites)
    recount_witness(context)
    narration = explain_witness_move(plan.name(target) if sites else None)
    context.record(narration, phase=Phase.MANUAL, subject=CLUSTER, before=before, after=target if sites else "–")


def _share_sites(plan: Plan, target: str) -> tuple[str, ...]:
    """Return ``ClusterState.temporary_share`` after a move of the witness to this target."""
    return tuple(site.id for site in plan.design.sites if site.id == target)


def volumes_with_preference(plan: Plan, array_id: str) -> list[LunPair]:
    """Return the active-active volumes on the array that have a preferred side."""
    return [lun for lun in plan.mediated if array_id in lun.arrays and not lacks_preference(lun)]


def why_not_preferred(context: EventContext, array_id: str) -> Message | None:
    design, luns = context.plan.design, volumes_with_preference(context.plan, array_id)
    if not luns:
        return msg("none of its volumes has a preferred side")
    for lun in luns:
        pair = context.pair(lun.id)
        if pair.state is not PairState.SYNCHRONIZED:
            state = product_of(design, lun).words.state(pair.state)
            return msg("{lun} is not in sync ({state})", lun=lun.name, state=state)
        if arbitration_of(design, lun).prefer_needs_mediator and not is_mediated(design, context.down, lun):
            return msg(
                "{product} can change the preferred side only while its mediator is reachable",
                product=product_of(design, lun).opening_name,
            )
    return None


def prefer(context: EventContext, array_id: str) -> None:
    """Make the array the preferred side of active-active volumes.

    If some volumes prefer it in the design but now prefer the other array, only those change. Otherwise all its volumes
    that have a preferred side do.
    """
    luns = volumes_with_preference(context.plan, array_id)
    switched_away = [
        lun for lun in luns if lun.writable_array == array_id and context.pair(lun.id).writable != array_id
    ]
    luns = switched_away or luns
    for lun in luns:
        context.count_writes(lun.id)
        pair, other = context.pair(lun.id), lun.other_store(array_id)
        context.put_pair(replace(pair, source=array_id, target=other, writable=array_id, preferred=array_id))
    narration = explain_preference(context.plan.name(array_id), len(luns))
    context.record(narration, phase=Phase.MANUAL, subject=array_id, before="–")
