"""The captions on missed heartbeats and on the count of the votes. They use the count that the engine has recorded."""

from collections.abc import Iterable, Sequence
from copy import replace

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.engine.kernel.queries import quarantine_obstacle, seen_at
from designer.engine.kernel.state import CLUSTER, ClusterState, NodeStatus, QuorumState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.narration.names import Names, nodes_text
from designer.engine.status.reasons import removed_vote_text
from designer.film.captions.caption import Caption, range_text
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.topics import Remark, Topic
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.model.design import Design
from designer.model.scenario import RECOVERIES
from designer.model.witness import WitnessKind
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.vote_texts import tie_break_text

_MAJORITY = msg("Only the side with more than half of the votes may keep running.")
_WITNESS = msg("The witness breaks a tie: if the cluster splits, only one side gets its vote.")
_STOPPED = msg("Enough votes must return, or an administrator must force quorum.")
_STANDBY = msg("This concerns the standby cluster.")
_RECOUNT = msg("Dynamic quorum adjusts the votes after each change, to prepare for the next failure.")


def heartbeat_remark(episodes: Episodes, unheard: Episode, end: int) -> Topic | None:
    """Return the topic for a node whose heartbeats are no longer awaited; None if nobody has missed them."""
    step, node_id = episodes.step(end), unheard.subject
    if step.kind is StepKind.REGROUP and step.count is not None:
        listeners = _listeners(episodes, unheard, end)
        is_missed = node_id in _unheard_since_us(step) and node_id not in listeners
        return Topic.HEARTBEATS_MISSED if listeners and is_missed else None
    states = (episodes.state(unheard.first), step.state)
    has_stayed = all(state.node(node_id).condition is NodeStatus.UP for state in states)
    return Topic.HEARTBEATS_BACK if has_stayed and step.kind is StepKind.QUORUM_RETAINED else None


def _unheard_since_us(regroup: Step) -> dict[str, int]:
    """Return the nodes whose heartbeats have been missed, also one that has failed since the step before."""
    procedure = regroup.state.procedure_of(regroup.subject)
    unheard = procedure.unheard if procedure else ()
    return {node.node: node.since_us for node in unheard if node.threshold_us and node.since_us < regroup.time_us}


def _listeners(episodes: Episodes, unheard: Episode, end: int) -> list[str]:
    """Return the nodes that have missed the heartbeats: those of the strongest group that ran all the while."""
    count = episodes.step(end).count
    strongest = () if count is None or count.strongest is None else count.strongest.nodes
    states = (episodes.state(unheard.first), episodes.state(end))
    return [key for key in strongest if all(state.node(key).condition is NodeStatus.UP for state in states)]


def heartbeats_missed(episodes: Episodes, remarks: Sequence[Remark]) -> Caption:
    step = episodes.step(remarks[-1].step)
    longest = min((remark.episode for remark in remarks if remark.episode), key=lambda episode: episode.first)
    listening = _listeners(episodes, longest, remarks[-1].step)
    since_us = {node_id: time_us for node_id, time_us in _unheard_since_us(step).items() if node_id not in listening}
    title = msg_n(
        "{nodes} hears nothing from {lost} for {time}",
        "{nodes} hear nothing from {lost} for {time}",
        len(listening),
        nodes=nodes_text(episodes.design, listening),
        lost=nodes_text(episodes.design, since_us),
        time=range_text([step.time_us - time_us for time_us in since_us.values()]),
    )
    return Caption(title)


def is_count_noteworthy(episodes: Episodes, index: int) -> bool:
    return _caption(episodes, index) is not None


def vote_count(episodes: Episodes, remarks: Sequence[Remark]) -> Caption:
    caption = _caption(episodes, remarks[0].step)
    assert caption is not None
    return caption


def _caption(episodes: Episodes, index: int) -> Caption | None:
    """Word the result of a regroup; None if it changes nothing, or only follows a clean shutdown."""
    design, step = episodes.design, episodes.step(index)
    place = 0 if step.subject == CLUSTER else 1
    cluster, count = each_cluster(design)[place], step.count
    old, new = episodes.state(index - 1).quorums[place], step.state.quorums[place]
    if count is None or is_single_host(cluster):
        return None
    if not new.active_members:
        is_attempt = step.action is not None and episodes.timeline.actions[step.action].action.kind in RECOVERIES
        before = episodes.state(index - 1)
        has_run = any(before.node(node_id).condition is NodeStatus.UP for node_id in old.active_members)
        if not (old.active_members or (is_attempt and count.strongest is not None)):
            return None
        quarantine = quarantine_obstacle(design, seen_at(step.state, step.time_us), (node.id for node in cluster.nodes))
        stopped = _no_quorum_caption(cluster, count, has_run=has_run, has_quarantine=quarantine is not None)
        if quarantine is not None:
            stopped = replace(stopped, reason=sentences(with_full_stop(quarantine), stopped.reason))
        return replace(stopped, reason=sentences(_STANDBY, stopped.reason)) if place else stopped
    if not old.active_members:
        return Caption(msg("The cluster runs again, on {nodes}", nodes=nodes_text(design, new.active_members)))
    lost = set(old.active_members).difference(new.active_members)
    if any(not step.state.node(node_id).is_switched_off for node_id in lost) and new.forced_by is None:
        return _quorum_kept_caption(cluster, count, new.active_members)
    is_recounted = (old.votes, old.witness_votes) != (new.votes, new.witness_votes)
    if joined := _joined(episodes.state(index - 1), new):
        nodes = nodes_text(design, joined)
        title = msg_n("{nodes} joins the cluster", "{nodes} join the cluster", len(joined), nodes=nodes)
        return Caption(title, _without_vote_text(design, step.state, new, joined), _RECOUNT if is_recounted else None)
    if not lost and is_recounted:
        voters = _voters(design, dict(new.votes), cluster.node_ids, has_witness=bool(new.witness_votes))
        reason = msg("It now counts the votes of {voters}.", voters=voters)
        return Caption(msg("The cluster changes who has a vote"), reason, _RECOUNT)
    return None


def _without_vote_text(design: Design, state: ClusterState, quorum: QuorumState, joined: list[str]) -> Message | None:
    """Say why nodes that have joined have no vote, although the design gives them one."""
    votes = dict(quorum.votes)
    voteless = [node_id for node_id in joined if design.node(node_id).votes and not votes[node_id]]
    if removed := [node_id for node_id in voteless if state.node(node_id).weight == 0]:
        return removed_vote_text(design, removed)
    if voteless:
        return msg("To avoid a tie, {nodes} has no vote for now.", nodes=nodes_text(design, voteless))
    return None


def is_joining(episodes: Episodes, index: int, count_index: int) -> bool:
    """Whether the later count adds nodes to the cluster, and is already under way after the step ``index``."""
    count, state = episodes.step(count_index), episodes.state(index)
    quorum = count.state.quorums[0 if count.subject == CLUSTER else 1]
    return state.procedure_of(count.subject) is not None and bool(_joined(state, quorum))


def _joined(before: ClusterState, quorum: QuorumState) -> list[str]:
    return [node_id for node_id in quorum.active_members if before.node(node_id).condition is not NodeStatus.UP]


def _quorum_kept_caption(cluster: Design, count: Quorum, active_members: tuple[str, ...]) -> Caption:
    side = next(standing for standing in count.standings if standing.nodes == active_members)
    assert count.votes is not None
    voters = _voters(cluster, dict(count.votes.nodes), side.nodes, has_witness=side.reaches_witness)
    votes = msg_n(
        "Quorum is kept: {voters} has {held} of {total} votes.",
        "Quorum is kept: {voters} have {held} of {total} votes.",
        side.gathered,
        voters=voters,
        held=side.gathered,
        total=count.total,
    )
    race = msg("Both sides raced for the witness, and either could have won.") if count.is_race else None
    return Caption(
        msg("The cluster still has a majority, so it carries on"),
        sentences(votes, race or tie_break_text(cluster, count)),
        _WITNESS if count.needed_witness else _MAJORITY,
    )


def _no_quorum_caption(cluster: Design, count: Quorum, *, has_run: bool, has_quarantine: bool) -> Caption:
    if count.strongest is None and has_quarantine:
        return Caption(msg("The cluster stops: every server that still runs is quarantined"))
    if count.strongest is None:
        return Caption(
            msg("The cluster stops: no server is left"),
            rule=msg("The cluster can start again only when enough servers are running."),
        )
    held, total = count.strongest.gathered, count.total
    if has_run:
        title = msg("The cluster stops, because it has lost its majority")
    else:
        title = msg("The cluster stays stopped, because it has no majority")
    if held:
        votes = msg("There is no quorum: no side has more than {held} of {total} votes.", held=held, total=total)
    else:
        votes = msg("There is no quorum: no running server has a vote.")
    return Caption(title, sentences(votes, _outdated_text(cluster, count) or tie_break_text(cluster, count)), _STOPPED)


def _outdated_text(cluster: Design, count: Quorum) -> Message | None:
    """Say why the witness is of no use, if no running node was a member of the last cluster."""
    if count.votes is None or not count.votes.witness or cluster.witness is None:
        return None
    running = {node_id for side in count.standings for node_id in side.nodes}
    if cluster.witness.kind is WitnessKind.DISK or not running.isdisjoint(count.votes.members):
        return None
    return msg("Servers that have missed changes of the cluster cannot use the witness.")


def _voters(design: Design, votes: dict[str, int], node_ids: Iterable[str], *, has_witness: bool) -> Names:
    """Name those of the nodes that have a vote, and the witness."""
    voting = [node_id for node_id in node_ids if votes.get(node_id)]
    witness: tuple[Message, ...] = (msg("the witness"),) if has_witness else ()
    return *(nodes_text(design, voting) if voting else ()), *witness
