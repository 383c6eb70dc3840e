"""Choose what the captions mention: which beginnings and ends of episodes, and which steps, get a remark.

The pauses, the storage swap and the redirected I/O that belong to a move get no remarks of their own. They are narrated
with the move, at its end. Whatever had a remark at its beginning has one at its end.
"""

from collections.abc import Iterator, Sequence

from designer.base.units import US_PER_MIN, US_PER_MS
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.guest_status import GuestStatus
from designer.engine.kernel.state import REPLICA, Phase, ProcedureKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.narration.lines import ScenarioLine
from designer.engine.status.after_repair import awaiting_resume
from designer.engine.status.facts import FactKind, LostChanges, MoveInProgress
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.guest_remarks import guest_remarks
from designer.film.captions.slow_links import slow_link_remarks, without_unknown_time
from designer.film.captions.topics import Remark, Topic
from designer.film.captions.vote_counts import heartbeat_remark, is_count_noteworthy
from designer.infrastructure.storage.access import replication_up
from designer.model.array import PairState
from designer.model.scenario import ActionKind

_LONG_GAP_US = 5 * US_PER_MIN
_AT_BEGINNING = {
    FactKind.SWITCHED_OFF: Topic.SWITCHED_OFF,
    FactKind.NODE_PAUSED: Topic.NODE_PAUSED,
    FactKind.QUARANTINED: Topic.QUARANTINED,
    FactKind.CRASHED_IN_SHUTDOWN: Topic.SHUTDOWN_CUT_SHORT,
    FactKind.POOL_OFFLINE: Topic.POOL_OFFLINE,
    FactKind.POOL_BEHIND: Topic.POOL_BEHIND,
    FactKind.UNPROTECTED: Topic.REPLICATION_STOPS,
    FactKind.SERVED_ALONE: Topic.SERVED_ALONE,
    FactKind.SPLIT: Topic.SPLIT,
    FactKind.NO_REPLICA: Topic.REPLICAS_OUTDATED,
    FactKind.DATA_LOST: Topic.DATA_LOST,
    FactKind.REDIRECTED: Topic.REDIRECTED,
}
_AT_END_IF_NARRATED = {
    FactKind.NODE_PAUSED: Topic.NODE_RESUMED,
    FactKind.POOL_OFFLINE: Topic.POOL_ONLINE,
    FactKind.POOL_BEHIND: Topic.POOL_REPAIRED,
    FactKind.UNPROTECTED: Topic.COPIES_CURRENT,
    FactKind.NO_REPLICA: Topic.REPLICAS_CURRENT,
}
_BACK_IN_SERVICE = {
    FactKind.FAILED: Topic.REPAIRED,
    FactKind.SWITCHED_OFF: Topic.SWITCHED_ON,
}
_PROMOTIONS = frozenset({StepKind.MANUAL_PROMOTION, StepKind.COPY_PROMOTED})
_UNFINISHED_MOVES = {
    StepKind.MOVE_REFUSED: Topic.NOT_MOVED,
    StepKind.VOLUME_MOVE_REFUSED: Topic.NOT_MOVED,
    StepKind.VM_LEFT_BEHIND: Topic.NOT_MOVED,
    StepKind.MOVE_CANCELLED: Topic.MOVE_CANCELLED,
    StepKind.MOVE_FAILED: Topic.MOVE_FAILED,
    StepKind.MOVE_ABORTED: Topic.MOVE_FAILED,
    StepKind.ROLLBACK_STARTED: Topic.MOVE_FAILED,
}
_OF_STEPS = {
    **_UNFINISHED_MOVES,
    StepKind.FAULT: Topic.FAILURE,
    StepKind.PATH_FAILOVER: Topic.PATH_FAILOVER,
    StepKind.MANUAL_RESUME: Topic.RESYNC_REQUESTED,
}
_IN_OWN_WORDS = frozenset(
    {
        StepKind.ACTION_REFUSED,
        StepKind.DRAIN_REFUSED,
        StepKind.CANCEL_REFUSED,
        StepKind.OPERATION_REJECTED,
        StepKind.FORCED_QUORUM_REFUSED,
        StepKind.QUORUM_FORCED,
        StepKind.QUORUM_PREVENTED,
        StepKind.QUARANTINE_ENDED,
        StepKind.CLUSTER_AWAITED,
        StepKind.RACE_WINNER_SET,
        StepKind.SHUTDOWN_FAILED,
        StepKind.VOTE_CHANGED,
        StepKind.WITNESS_MOVED,
        StepKind.WITNESS_HOST_DOWN,
        StepKind.WITNESS_HOST_BACK,
        StepKind.PREFERENCE_CHANGED,
        StepKind.HEARTBEATS_LOST,
        StepKind.POOL_REPAIR_BLOCKED,
        StepKind.DATA_ENCRYPTED,
        StepKind.MIRROR_ENCRYPTED,
        StepKind.REPLICAS_ENCRYPTED,
        StepKind.BACKUPS_ATTACKED,
        StepKind.RESTORE_PREPARED,
        StepKind.TURNED_OFF_FOR_RESTORE,
        StepKind.RESTORE_LACKS_ROOM,
        StepKind.RESTORE_STARTED,
        StepKind.DATA_RESTORED,
        StepKind.RESTORE_ABORTED,
        StepKind.FAILOVER_NEEDED,
        StepKind.FAILOVER_STARTED,
        StepKind.PLANNED_FAILOVER_STARTED,
        StepKind.OLD_COPIES_KEPT_OFF,
        StepKind.TEST_STARTED,
        StepKind.TEST_COPIES_NOT_STARTED,
        StepKind.TEST_READY,
        StepKind.TEST_COPIES_LOST,
        StepKind.TEST_ENDED,
        StepKind.REPLICA_REVERSE_REQUESTED,
        StepKind.REPLICA_COPY_STARTED,
        StepKind.REPLICA_LOG_FULL,
    }
)
"""Steps that record one whole event, which the state does not keep."""


def remarks_on(episodes: Episodes, lines: Sequence[ScenarioLine], stages: Sequence[Remark] = ()) -> list[Remark]:
    """Return the remarks on the steps in which these lines begin. ``stages`` are those on a migration in close-up."""
    remarks = [*stages, *_on_steps(episodes)]
    for episode in episodes.all:
        if episode.first in episodes.indices and (topic := _topic_at_beginning(episodes, episode)):
            episode.is_narrated = True
            step = _end_of_switch(episodes, episode) if topic is Topic.VOLUME_SWITCH else episode.first
            remarks.append(Remark(topic, step, episode.subject, episode, _variant(episode)))
        if episode.end is not None and episode.end in episodes.indices:
            remarks += _at_end(episodes, episode, episode.end)
    remarks += guest_remarks(episodes)
    remarks += _under_way(episodes)
    remarks += _on_stopped_replication(episodes)
    if stages:
        remarks = [remark for remark in remarks if not _is_covered_by_stage(remark, stages)]
    remarks = [without_unknown_time(episodes, remark) for remark in remarks]
    remarks += slow_link_remarks(episodes)
    remarks += _on_gaps(episodes, lines)
    return [*remarks, *_on_silent_lines(episodes, lines, remarks)]


def _is_covered_by_stage(remark: Remark, stages: Sequence[Remark]) -> bool:
    if remark.topic in {Topic.CONTINUING, Topic.RUNNING_AGAIN}:
        return any((stage.subject, stage.step) == (remark.subject, remark.step) for stage in stages)
    return remark.topic in {Topic.LIVE_MIGRATED, Topic.MOVED, Topic.MOVING}


def _variant(episode: Episode) -> object:
    """Return the array of a volume's episode, so that volumes on different arrays get separate captions; else None."""
    return episode.fact.detail if episode.fact.kind in {FactKind.WRITABLE, FactKind.SERVED_ALONE} else None


def _topic_at_beginning(episodes: Episodes, episode: Episode) -> Topic | None:
    kind = episode.fact.kind
    if kind is FactKind.WRITABLE:
        return _topic_of_new_side(episodes, episode)
    if kind is FactKind.UNPROTECTED and _is_part_of_swap(episodes, episode):
        return None
    if kind is FactKind.REDIRECTED and _is_ended_by_move(episodes, episode):
        return None
    if kind is FactKind.DATA_LOST and (added_loss_us(episodes, episode) or 1) < 0:
        return None  # the copy with some of the changes has returned
    return _AT_BEGINNING.get(kind)


def added_loss_us(episodes: Episodes, episode: Episode) -> int | None:
    """Return how much time of changes this episode adds to the loss; None if that has no bound.

    The fact itself holds all that the volume has lost so far.
    """
    loss = episode.fact.detail
    assert isinstance(loss, LostChanges)
    accounts = episodes.state(episode.first - 1).writes
    earlier_us = sum(account.lost_us for account in accounts if account.pair == episode.subject)
    return None if loss.lost_us is None else loss.lost_us - earlier_us


def _topic_of_new_side(episodes: Episodes, episode: Episode) -> Topic | None:
    """Say in which way a volume has become writable at another store; None if a VM's move has taken it along."""
    step = episodes.step(episode.first)
    earlier = episodes.ended_at(FactKind.WRITABLE, episode.subject, step.time_us)
    if (earlier is not None and earlier.fact == episode.fact) or _is_moving_with_vm(episodes, episode):
        return None
    if step.kind in _PROMOTIONS:
        return Topic.PROMOTED
    is_volume_move = any(
        other.kind is StepKind.VOLUME_OWNER_CHANGED and other.subject == episode.subject
        for other in _rest_of_instant(episodes, episode.first)
    )
    return Topic.VOLUME_SWITCH if is_volume_move else Topic.WRITABLE


def _end_of_switch(episodes: Episodes, episode: Episode) -> int:
    """Return the step at which a volume that has changed sides is in use again, so that its caption rests there."""
    for index, step in enumerate(_rest_of_instant(episodes, episode.first), start=episode.first):
        if step.kind is StepKind.VOLUME_RESUMED and step.subject == episode.subject:
            return index
    return episode.first


def _rest_of_instant(episodes: Episodes, index: int) -> Iterator[Step]:
    for later in range(index, episodes.indices.stop):
        if episodes.time_us(later) != episodes.time_us(index):
            return
        yield episodes.step(later)


def _is_moving_with_vm(episodes: Episodes, episode: Episode) -> bool:
    """Whether a volume's episode begins in the move of a VM, which swaps the roles of its storage."""
    step = episodes.step(episode.first)
    moves = (procedure for procedure in step.state.procedures if procedure.phase is Phase.ROLE_CHANGE)
    return step.phase is Phase.ROLE_CHANGE and any(
        episodes.holding(FactKind.MOVE, move.subject, episode.first)
        and move.stage
        and move.stage.pair == episode.subject
        for move in moves
    )


def _is_part_of_swap(episodes: Episodes, episode: Episode) -> bool:
    """Whether a pair is out of step only while its arrays exchange their roles."""
    is_failed_over = episodes.state(episode.first).pair(episode.subject).state is PairState.FAILED_OVER
    return is_failed_over and (episode.end is not None or _is_moving_with_vm(episodes, episode))


def _is_ended_by_move(episodes: Episodes, episode: Episode) -> bool:
    """Whether a VM's I/O is redirected only between its move and that of its volume, for one action."""
    if episode.end is None or episodes.step(episode.first).action != episodes.step(episode.end).action:
        return False
    return any(episodes.during(episode, FactKind.MOVE, episode.subject)) or any(
        episodes.ended_at(FactKind.VOLUME_MOVE, lun_id, episodes.end_us(episode))
        for lun_id in episodes.design.vm(episode.subject).luns
    )


def _at_end(episodes: Episodes, episode: Episode, end: int) -> Iterator[Remark]:
    kind, subject, step = episode.fact.kind, episode.subject, episodes.step(end)
    topic = _AT_END_IF_NARRATED.get(kind) if episode.is_narrated and not episodes.is_resumed_at_once(episode) else None
    if kind in _BACK_IN_SERVICE and not _is_down_otherwise(episodes, episode, end):
        topic = _BACK_IN_SERVICE[kind]
    elif kind is FactKind.IO_HELD:
        topic = Topic.IO_HELD
    elif kind is FactKind.AWAITED and any(
        quorum.active_members for quorum in step.state.quorums if subject in dict(quorum.votes)
    ):
        topic = Topic.NODES_AWAITED
    elif kind is FactKind.UNHEARD:
        topic = heartbeat_remark(episodes, episode, end)
    elif kind is FactKind.REDIRECTED and episode.is_narrated and _has_direct_access_again(episodes, episode, end):
        # The volume's switch, which is the cause, is narrated first.
        yield Remark(Topic.DIRECT, end + len(list(_rest_of_instant(episodes, end))) - 1, subject, episode)
    elif isinstance(move := episode.fact.detail, MoveInProgress) and move.source != move.target:
        yield from _on_arrival(episodes, episode, move, end)
    if topic is not None:
        yield Remark(topic, end, subject, episode)


def _is_down_otherwise(episodes: Episodes, episode: Episode, end: int) -> bool:
    """Whether the part has only changed the way in which it is down, as a switched-off node does when it fails."""
    others = (other for kind in _BACK_IN_SERVICE for other in episodes.of(kind, episode.subject))
    return any(other.first == end for other in others)


def _has_direct_access_again(episodes: Episodes, episode: Episode, end: int) -> bool:
    """Whether the redirection has ended for a VM that runs on, and has not moved for it."""
    time_us = episodes.time_us(end)
    others = (
        other
        for kind in (FactKind.REDIRECTED, FactKind.OUTAGE, FactKind.MOVE)
        for other in episodes.of(kind, episode.subject)
    )
    return not any(
        episodes.time_us(other.first) <= time_us and (other.end is None or time_us < episodes.end_us(other))
        for other in others
    )


def _on_arrival(episodes: Episodes, episode: Episode, move: MoveInProgress, end: int) -> Iterator[Remark]:
    """Yield the remark on a move that has completed. The moves of different actions are kept apart."""
    step = episodes.step(end)
    if step.kind is StepKind.MOVE_COMPLETED and step.subject == episode.subject:
        topic = Topic.LIVE_MIGRATED if move.kind is ProcedureKind.LIVE else Topic.MOVED
        start_us = None if step.action is None else episodes.timeline.actions[step.action].start_us
        yield Remark(topic, end, episode.subject, episode, start_us)


def _on_steps(episodes: Episodes) -> Iterator[Remark]:
    for index in episodes.indices:
        step = episodes.step(index)
        if (topic := _topic_of_step(episodes, index, step)) is not None:
            is_single = topic in {Topic.RECORDED, Topic.VOTE_COUNT}
            yield Remark(topic, index, step.subject, variant=index if is_single else None)


def _topic_of_step(episodes: Episodes, index: int, step: Step) -> Topic | None:
    kind = step.kind
    is_about_all_replicas = step.subject == REPLICA and (kind in _UNFINISHED_MOVES or kind is StepKind.VM_STAYS_OFF)
    if kind in _IN_OWN_WORDS or is_about_all_replicas:
        return Topic.RECORDED
    if kind in {StepKind.QUORUM_RETAINED, StepKind.QUORUM_LOST}:
        return Topic.VOTE_COUNT if is_count_noteworthy(episodes, index) else None
    if kind is StepKind.VOLUME_OWNER_CHANGED:
        has_switched = episodes.ended_at(FactKind.WRITABLE, step.subject, step.time_us) is not None
        return None if has_switched else Topic.VOLUME_OWNER
    if kind is StepKind.FAULT and step.after == "degraded":
        return None  # its remark says what the degraded link costs
    if kind is StepKind.REPLICATION_REVERSED:
        return Topic.REPLICATION_REVERSED if step.phase is Phase.REPLICATION else None
    return _OF_STEPS.get(kind)


def _under_way(episodes: Episodes) -> Iterator[Remark]:
    """Say that a move or a copy is under way, before a later action interrupts it."""
    last = episodes.indices[-1]
    if last + 1 == len(episodes.timeline.steps):
        return
    for episode in episodes.all:
        if episode.end is not None or episode.first not in episodes.indices or not episodes.length_us(episode):
            continue
        move = episode.fact.detail
        if isinstance(move, MoveInProgress) and move.source != move.target:
            yield Remark(Topic.MOVING, last, episode.subject, episode)
        elif episode.fact.kind is FactKind.COPY and episode.subject != REPLICA:
            yield Remark(Topic.COPYING, last, episode.subject, episode)


def _on_stopped_replication(episodes: Episodes) -> Iterator[Remark]:
    """Say that replication stays stopped, although these steps have connected its two sides again."""
    design, last = episodes.design, episodes.indices[-1]
    before = episodes.state(episodes.indices.start - 1)
    for lun_id in awaiting_resume(design, episodes.state(last)):
        if not replication_up(design, down_of(before), design.lun(lun_id)):
            yield Remark(Topic.RESUME_AWAITED, last, lun_id)


def _on_gaps(episodes: Episodes, lines: Sequence[ScenarioLine]) -> Iterator[Remark]:
    """Say that time passes while nothing is under way: in a wait, or else for five minutes."""
    waits_us = [(line.result.action.wait_ms or 0) * US_PER_MS for line in lines if line.result.refusal is None]
    wait_us = max(waits_us, default=0)
    least_us = min(wait_us // 2 + 1, _LONG_GAP_US) if wait_us else _LONG_GAP_US
    work = [episode for episode in episodes.all if _is_work(episodes, episode)]
    for index in episodes.indices:
        is_long = episodes.next_us(index) - episodes.time_us(index) >= least_us
        if is_long and not any(episode.holds_at(index) for episode in work):
            yield Remark(Topic.LATER, index, variant=index)


def _is_work(episodes: Episodes, episode: Episode) -> bool:
    """Whether the episode is activity whose own remark gives its duration, so that no "later" caption is needed."""
    if episode.fact.kind is FactKind.OUTAGE:
        return episode.end is not None and episode.first in episodes.indices
    if episode.fact.kind is FactKind.GUEST:
        return episode.end is not None and episode.fact.detail in {GuestStatus.STARTING, GuestStatus.UNREACHABLE}
    is_backlog = episode.subject == REPLICA and episode.end is None
    return episode.fact.kind in {FactKind.MOVE, FactKind.COPY} and not is_backlog


def _on_silent_lines(episodes: Episodes, lines: Sequence[ScenarioLine], remarks: Sequence[Remark]) -> Iterator[Remark]:
    """Yield a remark for each of the scenario's lines that has none yet, such as an action that changes nothing."""
    narrated_actions = {episodes.step(remark.step).action for remark in remarks if remark.topic is not Topic.LATER}
    has_later = any(remark.topic is Topic.LATER for remark in remarks)
    for line in lines:
        is_narrated_wait = has_later and line.result.action.kind is ActionKind.WAIT
        if (
            narrated_actions.isdisjoint(line.places)
            and not is_narrated_wait
            and line.result.steps.start in episodes.indices
        ):
            yield Remark(Topic.REQUEST, line.result.steps.start, variant=line)
