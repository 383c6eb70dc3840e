"""Cluster membership: missed heartbeats, regroup, witness arbitration, forced quorum, and their effects.

Votes are counted by :mod:`designer.resilience.cluster.votes`; partitions follow from network reachability.
"""

from collections.abc import Mapping
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n
from designer.engine.cluster.detection import unheard_nodes
from designer.engine.cluster.isolation import (
    begin_resiliency_periods,
    keep_on_isolated_node,
    lose,
    note_losses,
    paused,
    quarantined_nodes,
    record_resumed,
    take_back,
)
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.link_quality import arbitration_us
from designer.engine.kernel.machines.node import NodeTrigger
from designer.engine.kernel.queries import quarantine_obstacle, running_in_quarantine, votes_of, writes_across_cut
from designer.engine.kernel.stages import membership
from designer.engine.kernel.state import CLUSTER as CLUSTER  # noqa: PLC0414 - a public name of this module
from designer.engine.kernel.state import (
    ON_A_NODE,
    Act,
    NodeStatus,
    Phase,
    Procedure,
    ProcedureKind,
    QuorumState,
    Stage,
    Waiting,
)
from designer.engine.narration.by_architecture import narrator_for
from designer.engine.narration.quorum import (
    explain_arbitration,
    explain_forced_quorum,
    explain_forced_quorum_refusal,
    explain_manual_start,
    explain_missed_heartbeats,
    explain_no_node,
    explain_only_quarantined,
    explain_prevent_quorum,
    explain_quorum_loss,
    explain_quorum_retained,
    explain_regroup,
    explain_service_stop,
    explain_survivors_without_data,
    explain_wait_for_switch,
    explain_wait_to_join,
)
from designer.infrastructure.storage.access import is_witness_down, reaches_witness
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import reach_in
from designer.model.workload import StartPriority
from designer.resilience.cluster.second_site import nodes_near_data
from designer.resilience.cluster.votes import (
    Quorum,
    before_power_off,
    core_group_site,
    has_preferred_site,
    settled_votes,
    uses_dynamic_votes,
)


class Contact(Struct, frozen=True):
    """The network partitions, whether the witness is up, and whether any member can reach it."""

    partitions: tuple[tuple[str, ...], ...]
    witness_works: bool
    witness_reached: bool


def regroup_if_needed(context: EventContext, *, contact_changed: bool) -> None:
    """Start a regroup when node connectivity or the witness has changed.

    A regroup in progress restarts, but the wait for the heartbeat threshold does not. Heartbeats that return before the
    threshold cause no regroup.
    """
    if not contact_changed:
        return
    plan, state = context.plan, context.state
    count = _count(context)
    partitions = tuple(standing.nodes for standing in count.standings)
    running = state.procedure_of(CLUSTER)
    if running is not None and _is_back_in_time(context, running, partitions):
        context.drop(running)
        context.start(Procedure(0, ProcedureKind.MEMBERSHIP, CLUSTER, "", "", (Stage(Phase.REGROUP, Act.SETTLE),)))
        return
    unheard = unheard_nodes(context, count.active_members)
    wait_us = max(unheard[0].noticed_us - context.now_us, 0) if unheard else 0
    if running is not None and wait_us and _detection_end_us(running) == context.now_us + wait_us:
        context.put_procedure(replace(running, unheard=unheard))
        return
    context.drop_procedure_of(CLUSTER)
    context.set(quorum=replace(context.state.quorum, settled=False))
    # The regroup, and so the recovery, stays with the action that cut the nodes off.
    action = running.action if running is not None and unheard and unheard == running.unheard else None
    stages = membership(plan, wait_us)
    context.start(Procedure(0, ProcedureKind.MEMBERSHIP, CLUSTER, "", "", stages, unheard=unheard, action=action))


def _detection_end_us(regrouping: Procedure) -> int | None:
    """Return when the wait for the heartbeat threshold ends, or None if the regroup has no such wait."""
    return regrouping.unheard[0].noticed_us if regrouping.unheard else None


def leave(context: EventContext) -> None:
    """Regroup after a member has been switched off cleanly: the others need not miss its heartbeats first.

    Dynamic quorum has recounted before the node left, so a cluster can shrink to its last voting node (S42), which
    still needs a witness that has worked until then (S597).
    """
    quorum = context.state.quorum
    staying = tuple(node_id for node_id in quorum.active_members if not context.state.node(node_id).is_switched_off)
    down = before_power_off(context.down, set(quorum.active_members).difference(staying))
    recounted = _with_settled_votes(context, replace(quorum, active_members=staying), down=down)
    if uses_dynamic_votes(context.plan.design) and _has_majority_with_a_node(recounted):
        quorum = replace(recounted, active_members=quorum.active_members)
    context.set(quorum=replace(quorum, settled=False))
    context.drop_procedure_of(CLUSTER)
    context.start(Procedure(0, ProcedureKind.MEMBERSHIP, CLUSTER, "", "", membership(context.plan, 0)))


def _has_majority_with_a_node(quorum: QuorumState) -> bool:
    """Whether the votes held are a majority, and some node has a vote.

    The witness cannot carry a cluster alone, unless no node has a vote to begin with.
    """
    return quorum.votes_held >= quorum.need and any(vote for _, vote in quorum.votes)


def keeps_quorum_with(context: EventContext, node_id: str, weight: int) -> bool:
    """Whether the members would have a majority if the node had this NodeWeight."""
    changed = _with_settled_votes(context, context.state.quorum, {node_id: weight})
    return _has_majority_with_a_node(changed) or context.state.quorum.forced_by is not None


def set_weight(context: EventContext, node_id: str, weight: int) -> None:
    """Set a node's NodeWeight. The members recount without a regroup."""
    context.put_node(replace(context.state.node(node_id), weight=weight))
    context.set(quorum=_with_settled_votes(context, context.state.quorum))
    quorum = context.state.quorum
    context.set(quorum=replace(quorum, forced_by=_still_forced(context, quorum.active_members)))


def _is_back_in_time(context: EventContext, running: Procedure, partitions: tuple[tuple[str, ...], ...]) -> bool:
    """Whether heartbeats returned before the threshold, with no node down and the witness up."""
    state = context.state
    is_missing = running.stages[running.index].act is Act.DETECT
    are_all_up = all(state.node(node_id).condition is NodeStatus.UP for group in partitions for node_id in group)
    has_witness = bool(state.temporary_share) or not is_witness_down(context.plan.design, context.down)
    return is_missing and are_all_up and partitions == state.quorum.partitions and has_witness


def recount_witness(context: EventContext) -> None:
    """Adjust the votes to a witness that has gone or come back. The nodes regroup only if that decides on quorum."""
    if context.procedure_of(CLUSTER) is not None:
        return  # the regroup in progress counts when it ends
    quorum = context.state.quorum
    if _count(context).active_members != quorum.active_members:
        regroup_if_needed(context, contact_changed=True)
    else:
        context.set(quorum=_with_settled_votes(context, quorum))


def contact(context: EventContext) -> Contact:
    """Return the connectivity as the members see it; a disk witness is unreachable without its storage paths."""
    witness, down = context.state.witness, context.down
    # Without quorum, those of the last cluster wait for the witness that would give it back.
    quorum = context.state.quorum
    member_ids = quorum.active_members or [node_id for node_id in quorum.members if node_id not in down.nodes]
    members = map(context.plan.nodes.__getitem__, member_ids)
    works = witness is not None and (not down.witness or bool(down.temporary_share))
    reached = any(reaches_witness(context.plan.design, down, node) for node in members)
    return Contact(tuple(standing.nodes for standing in _count(context).standings), works, reached)


def force(context: EventContext, node_id: str) -> None:
    """Force quorum on a node; the other nodes are started with prevent quorum.

    It is refused on a node that has failed or is quarantined, and while the cluster runs or has yet to stop.
    """
    quorum, text = context.state.quorum, _membership_text(context)
    node, problem = context.plan.name(node_id), why_not_forced(context, node_id)
    if problem is not None:
        context.record(explain_forced_quorum_refusal(node, problem), phase=Phase.MANUAL, subject=node_id, before=text)
        return
    context.drop_procedure_of(CLUSTER)
    context.set(quorum=replace(quorum, settled=False, forced_by=node_id, by_hand=True))
    context.record(explain_forced_quorum(node), phase=Phase.MANUAL, subject=node_id, before=text)
    context.start(Procedure(0, ProcedureKind.MEMBERSHIP, CLUSTER, "", "", membership(context.plan, 0)))


def why_not_forced(context: EventContext, node_id: str) -> Message | None:
    """Return why quorum cannot be forced on the node, as a clause, or None if it can."""
    plan, state, members = context.plan, context.state, context.state.quorum.active_members
    if state.node(node_id).condition is NodeStatus.DOWN:
        return msg("{node} is not running", node=plan.name(node_id))
    if quarantined := quarantine_obstacle(plan.design, state, (node_id,)):
        return quarantined
    if not members:
        return None
    # Until the regroup has ended, the members are those from before the change, and some of them may be dead.
    if (regrouping := context.procedure_of(CLUSTER)) is not None:
        is_detecting = bool(regrouping.unheard) and regrouping.phase in {None, Phase.DETECT}
        return msg("the cluster is still detecting the failure") if is_detecting else msg("the servers are regrouping")
    if node_id in members:
        return msg("{node} is already in a running cluster", node=plan.name(node_id))
    return msg_n(
        "{nodes} has quorum; both sides would run the same VMs",
        "{nodes} have quorum; both sides would run the same VMs",
        len(members),
        nodes=tuple(map(plan.name, members)),
    )


def start_to_join(context: EventContext, node_id: str) -> None:
    """Start a node with prevent quorum: it can join a running cluster but not form one (S42, S45)."""
    node = context.state.node(node_id)
    before = node.condition.value
    context.node_does(node_id, NodeTrigger.START)
    if node.condition is not NodeStatus.UP:
        context.put_node(replace(context.state.node(node_id), joins_only=True, is_switched_off=False))
    narration = explain_prevent_quorum(context.plan.name(node_id))
    after = context.state.node(node_id).condition.value
    context.record(narration, phase=Phase.MANUAL, subject=node_id, before=before, after=after)


def detect(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the wait for the heartbeat threshold."""
    narration = explain_missed_heartbeats(procedure.unheard[0].threshold_us, has_nodes=_has_running_node(context))
    context.record_stage(narration, stage, subject=CLUSTER, before=_membership_text(context))


def regroup(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Determine the partitions and count their votes; add witness arbitration if it is needed."""
    count = _count(context)
    partitions = tuple(standing.nodes for standing in count.standings)
    context.set(quorum=replace(context.state.quorum, partitions=partitions))
    narration = explain_regroup(context.plan.design, count, has_nodes=_has_running_node(context))
    context.record_stage(narration, stage, subject=CLUSTER, before=_membership_text(context))
    if count.needed_witness:
        arbitration = Stage(Phase.ARBITRATE, Act.ARBITRATE, arbitration_us(context.plan, context.state))
        head, tail = procedure.stages[: procedure.index + 1], procedure.stages[procedure.index + 1 :]
        tail = tuple(replace(later, phase=Phase.ARBITRATE) for later in tail)
        context.put_procedure(replace(procedure, stages=(*head, arbitration, *tail)))


def arbitrate(context: EventContext, procedure: Procedure, stage: Stage) -> None:  # noqa: ARG001 - one protocol for all acts
    """Record which partition locks the witness; in a race the default side wins and the loser is named."""
    count = _count(context)
    narration = explain_arbitration(context.plan.design, count, is_scripted=bool(context.state.first))
    context.record_stage(narration, stage, subject=CLUSTER, before=_membership_text(context))


def settle(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Apply the regroup result: nodes join or leave, and VMs outside the partition with quorum stop or pause."""
    count = _count(context)
    note_losses(context, count.active_members)
    waited = paused(context.state)
    before = _membership_text(context)
    held = context.state.quorum.active_members
    cut_off_by = {unheard.node: unheard.action for unheard in procedure.unheard}
    if context.later_action is not None and not cut_off_by.keys().isdisjoint(count.active_members):
        context.action = context.later_action  # that failure has turned the race for the witness
    stopped = _apply(context, count, cut_off_by)
    _backdate_outages(context, procedure, held)
    after = _membership_text(context)
    waiting = _by_votes(context).active_members
    if count.active_members:
        narration = explain_quorum_retained(
            context.plan.design, count, is_forced=context.state.quorum.forced_by is not None, was_lost=not held
        )
    elif waiting:
        narration = explain_wait_to_join(tuple(map(context.plan.name, waiting)))
    else:
        narration = explain_quorum_loss(context.plan.design, count)
    context.record(narration, phase=stage.phase, subject=CLUSTER, before=before, after=after)
    for vm in map(context.vm, stopped):
        narration = explain_service_stop(context.plan.name(vm.id), context.plan.name(vm.node))
        context.record(narration, phase=stage.phase, subject=vm.id, before="running", after="failed")
    record_resumed(context, waited, stage.phase)
    begin_resiliency_periods(context, held)
    is_shut_down = all(context.state.node(node_id).is_switched_off for node_id in held)
    if not count.active_members and not is_shut_down:
        context.record(_explain_intervention(context, count), phase=Phase.MANUAL, subject=CLUSTER, before=after)
    if count.active_members and not held:
        _keep_off(context)
    context.reevaluate()


def _backdate_outages(context: EventContext, regrouping: Procedure, members: tuple[str, ...]) -> None:
    """Count the downtime of cut-off VMs from the cut if their writes needed the drives of the other nodes."""
    began_us = context.now_us - sum(stage.duration_us for stage in regrouping.stages[: regrouping.index])
    cut_us = {unheard.node: unheard.since_us for unheard in regrouping.unheard}
    cut_off = {node for nodes in context.state.quorum.partitions if not {*members} <= {*nodes} for node in nodes}
    for vm in context.state.vms:
        is_stopped = vm.down_since_us == context.now_us and vm.node in cut_off
        if is_stopped and writes_across_cut(context.plan, context.state, vm.id):
            context.put_vm(replace(vm, down_since_us=cut_us.get(vm.node, began_us)))


def _explain_intervention(context: EventContext, count: Quorum) -> Narration:
    if not _has_running_node(context):
        return explain_no_node()
    design = context.plan.design
    survivors = [node_id for standing in count.standings for node_id in standing.nodes]
    if not survivors and (quarantined := running_in_quarantine(context.state)):
        return explain_only_quarantined(tuple(map(context.plan.name, quarantined)))
    if survivors and not nodes_near_data(design, survivors):
        return explain_survivors_without_data()
    if count.standings and not any(reach_in(design, context.down).worth_forcing.values()):
        return explain_wait_for_switch()
    return narrator_for(design).lost_quorum()


def _has_running_node(context: EventContext) -> bool:
    return any(node.condition is not NodeStatus.DOWN for node in context.state.nodes)


def _keep_off(context: EventContext) -> None:
    """At cluster start, keep off the groups whose persistent state or priority rules out an automatic start (S6).

    The persistent state of a VM that has never run is offline.
    """
    plan = context.plan
    kept = []
    for group in plan.design.groups:
        vm = context.vm(group.vm)
        is_off = vm.condition not in ON_A_NODE and vm.waits_for is not Waiting.START and not vm.is_shut_down
        was_online = group.persistent_state and vm.down_since_us is not None
        starts_itself = plan.design.cluster.auto_start and plan.vms[vm.id].priority is not StartPriority.NONE
        if is_off and not (was_online and starts_itself):
            kept.append(vm)
    for vm in context.with_same_cause(kept):
        context.put_vm(replace(vm, waits_for=Waiting.START))
        context.record(explain_manual_start(plan.name(vm.id)), phase=Phase.MANUAL, subject=vm.id)


def _apply(context: EventContext, count: Quorum, cut_off_by: Mapping[str, int | None]) -> tuple[str, ...]:
    """Store the regroup result in the state; return the VMs that went down with their nodes.

    ``cut_off_by`` has the action that cut each lost node off, which is the cause of its VMs' outage.
    """
    plan, old = context.plan, context.state.quorum
    active_members = count.active_members
    for node in context.state.nodes:
        if node.id in active_members:
            context.node_does(node.id, NodeTrigger.JOIN)
            take_back(context, node.id)
            if node.joins_only:
                context.put_node(replace(context.state.node(node.id), joins_only=False))
        elif node.condition is not NodeStatus.DOWN:
            lose(context, node)
    regrouped = replace(
        old,
        members=active_members or old.members,
        partitions=tuple(standing.nodes for standing in count.standings),
        active_members=active_members,
        rivals=count.winners,
        settled=True,
        forced_by=_still_forced(context, active_members),
        core_site=_core_site(context, active_members),
    )
    context.set(quorum=_with_settled_votes(context, regrouped))
    outside = [
        vm.id
        for vm in context.state.vms
        if vm.condition in ON_A_NODE and vm.node not in active_members and vm.id in plan.group_index
    ]
    stopped = []
    for vm_id in outside:
        with context.acting_for(cut_off_by.get(context.vm(vm_id).node)):
            if not keep_on_isolated_node(context, vm_id):
                stopped.append(vm_id)
    for vm_id in stopped:
        with context.acting_for(cut_off_by.get(context.vm(vm_id).node)):
            context.crash(vm_id)
    return tuple(stopped)


def _with_settled_votes(
    context: EventContext, quorum: QuorumState, new_weights: Mapping[str, int] | None = None, down: Down | None = None
) -> QuorumState:
    """Adjust the votes to the nodes that have quorum. Without any, the votes stay as they were."""
    plan, active_members = context.plan, quorum.active_members
    down = down or context.down
    before = votes_of(context.state)
    weights = {**dict(before.weights), **(new_weights or {})}
    votes = settled_votes(plan.design, active_members, down, weights, before=before) if active_members else before
    at_witness = [node for node in active_members if reaches_witness(plan.design, down, plan.nodes[node])]
    holder = at_witness[0] if at_witness and votes.witness else None
    return replace(
        quorum,
        votes=votes.nodes,
        witness_votes=votes.witness,
        need=votes.need,
        votes_held=votes.of(active_members) + (votes.witness if holder is not None else 0),
        witness_holder=holder,
    )


def _count(context: EventContext) -> Quorum:
    """Count the votes; after forced quorum, only the partition of that node can win."""
    count = _without_joining_only(context, _by_votes(context))
    forced = context.state.quorum.forced_by
    mine = next((standing.nodes for standing in count.standings if forced in standing.nodes), None)
    if mine is None or mine == count.active_members:
        return count
    return replace(count, winners=(mine,), needed_witness=False)


def _without_joining_only(context: EventContext, count: Quorum) -> Quorum:
    """Exclude partitions whose nodes were all started with prevent quorum."""
    joining = {node.id for node in context.state.nodes if node.joins_only}
    winners = tuple(winner for winner in count.winners if not joining.issuperset(winner))
    return count if winners == count.winners else replace(count, winners=winners, needed_witness=False)


def _by_votes(context: EventContext) -> Quorum:
    """Determine quorum from the votes alone; quarantined nodes count as down."""
    down, outside = context.down, quarantined_nodes(context.state)
    count = context.plan.count(votes_of(context.state), down.plus(Down(nodes=outside)) if outside else down)
    core = context.state.quorum.core_site
    if core is None or not count.is_race or down.first or has_preferred_site(context.plan.design):
        return count
    nodes = context.plan.nodes
    winners = sorted(count.winners, key=lambda winner: all(nodes[node].site != core for node in winner))
    return replace(count, winners=tuple(winners))


def _core_site(context: EventContext, active_members: tuple[str, ...]) -> str | None:
    """Return the site of the core cluster group, or None if it is as designed. It moves when its site has no member."""
    usual, now = core_group_site(context.plan.design), context.state.quorum.core_site
    sites = [context.plan.nodes[node].site for node in active_members]
    if not sites or (now or usual) in sites:
        return now
    return None if sites[0] == usual else sites[0]


def _still_forced(context: EventContext, active_members: tuple[str, ...]) -> str | None:
    """Return the node on which quorum was forced, until its partition has a real majority or is gone."""
    forced = context.state.quorum.forced_by
    return forced if forced in active_members and _by_votes(context).active_members != active_members else None


def _membership_text(context: EventContext) -> str:
    return " ".join(context.plan.name(node) for node in context.state.quorum.active_members) or "–"
