"""The remarks on VMs that stop, wait, start and run again, other than within a move."""

from collections.abc import Iterator

from designer.engine.kernel.guest_status import GuestStatus
from designer.engine.kernel.state import ClusterState, NodeStatus, Phase, VmCondition, VmData, VmState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.status.facts import FactKind, MoveInProgress, is_failing_over
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.topics import Remark, Topic
from designer.model.scenario import ActionKind

_STOPPED = frozenset({GuestStatus.DOWN, GuestStatus.SHUT_DOWN})
_NO_PART_OF_A_MOVE = frozenset({VmCondition.FAILED, VmCondition.STALLED, VmCondition.PAUSED_CRITICAL})


def guest_remarks(episodes: Episodes) -> Iterator[Remark]:
    """Yield the remarks on each VM's status, and then on the ends of the outages that these belong to."""
    last_step_of = {(episodes.step(index).subject, episodes.time_us(index)): index for index in episodes.indices}
    for episode in episodes.all:
        if episode.first not in episodes.indices:
            continue
        # A step that changes many VMs at once is followed by one for each of them.
        remark_step = max(episode.first, last_step_of.get((episode.subject, episodes.time_us(episode.first)), 0))
        if episode.fact.kind is FactKind.BLOCKED and episode.holds_at(remark_step) and not _is_stale(episodes, episode):
            yield _blocked(episodes, episode, remark_step)
        elif episode.fact.kind is FactKind.GUEST and (topic := _topic(episodes, episode)) is not None:
            episode.is_narrated = True
            yield Remark(topic, remark_step, episode.subject, episode)
    for episode in episodes.all:
        has_run_before = episode.fact.kind is FactKind.OUTAGE and episode.first >= 0
        if has_run_before and episode.end is not None and episode.end in episodes.indices:
            yield from _back_in_service(episodes, episode, episode.end)


def _is_stale(episodes: Episodes, blocked: Episode) -> bool:
    """Whether the VM's reason for waiting is left over from before its node went down, and is replaced later."""
    earlier = episodes.state(blocked.first - 1).vm(blocked.subject)
    host = episodes.state(blocked.first).node(earlier.node)
    return earlier.waits_for is not None and host.condition is NodeStatus.DOWN and blocked.end is not None


def _blocked(episodes: Episodes, episode: Episode, remark_step: int) -> Remark:
    vm = episodes.state(episode.first).vm(episode.subject)
    if (vm.id, vm.down_since_us) in episodes.timeline.planned_outages:
        return Remark(Topic.OFF_AS_PLANNED, remark_step, vm.id, episode)
    return Remark(Topic.BLOCKED, remark_step, vm.id, episode, episode.fact.detail)


def _topic(episodes: Episodes, episode: Episode) -> Topic | None:
    """Return the topic of the remark on a VM's new status; None if that is part of a move, or no news."""
    step, status = episodes.step(episode.first), episode.fact.detail
    state = step.state
    vm = state.vm(episode.subject)
    if _is_part_of_move(episodes, episode, vm):
        return None
    earlier = episodes.ended_at(FactKind.GUEST, vm.id, step.time_us)
    was = GuestStatus.RUNNING if earlier is None else earlier.fact.detail
    if status in _STOPPED:
        return None if was in _STOPPED or vm.condition is VmCondition.SAVED else _why_stopped(state, vm)
    if status is GuestStatus.PAUSED:
        return _why_paused(state, vm)
    if status is GuestStatus.UNREACHABLE:
        return (
            Topic.AWAITING_CLIENTS if was is GuestStatus.STARTING and is_failing_over(state, vm.id) else Topic.CUT_OFF
        )
    return _why_starting(episodes, episode, vm)


def _is_part_of_move(episodes: Episodes, episode: Episode, vm: VmState) -> bool:
    step = episodes.step(episode.first)
    if step.kind is StepKind.VOLUME_PAUSED:
        return True
    is_unharmed = vm.condition not in _NO_PART_OF_A_MOVE and step.state.node(vm.node).condition is NodeStatus.UP
    is_cut_off = episode.fact.detail is GuestStatus.UNREACHABLE
    return is_unharmed and not is_cut_off and episodes.holding(FactKind.MOVE, vm.id, episode.first) is not None


def _why_stopped(state: ClusterState, vm: VmState) -> Topic | None:
    if vm.data is not VmData.SOUND:
        return None  # the attack or the restore has its own caption
    host = state.node(vm.node).condition
    if host is NodeStatus.DOWN:
        return Topic.DOWN_WITH_NODE
    if vm.condition is VmCondition.STOPPING:
        return Topic.SHUT_DOWN_FOR_FAILOVER if is_failing_over(state, vm.id) else Topic.SHUT_DOWN
    if vm.is_held_off:
        return None  # a failover replaces it with its replica
    return Topic.DOWN if host is NodeStatus.UP else Topic.TURNED_OFF


def _why_paused(state: ClusterState, vm: VmState) -> Topic:
    if vm.condition is VmCondition.SAVING:
        return Topic.SAVED
    return Topic.PAUSED_IN_ISOLATION if state.node(vm.node).condition is NodeStatus.ISOLATED else Topic.FROZEN


def _why_starting(episodes: Episodes, episode: Episode, vm: VmState) -> Topic:
    step = episodes.step(episode.first)
    if step.kind is not StepKind.VM_BOOTING:
        return Topic.RESTORED
    if is_failing_over(step.state, vm.id) and step.phase is Phase.ONLINE:
        return Topic.REPLICAS_STARTED
    cause = None if vm.down_by is None else episodes.timeline.actions[vm.down_by].action.kind
    return Topic.RESTARTED if cause is ActionKind.FAIL else Topic.STARTED


def _back_in_service(episodes: Episodes, outage: Episode, end: int) -> Iterator[Remark]:
    """Yield the remark on the end of an outage, unless that was only the pause of a move that has gone well."""
    vm_id = outage.subject
    statuses = list(episodes.during(outage, FactKind.GUEST, vm_id))
    move = episodes.holding(FactKind.MOVE, vm_id, end)
    detail = None if move is None else move.fact.detail
    is_rollback = isinstance(detail, MoveInProgress) and detail.source == detail.target
    is_volume_resumed = episodes.step(end).kind is StepKind.VOLUME_RESUMED and any(
        episodes.ended_at(FactKind.WRITABLE, lun_id, episodes.time_us(end)) for lun_id in episodes.design.vm(vm_id).luns
    )
    is_absorbed = (move is not None and not is_rollback) or is_volume_resumed
    if is_absorbed and not any(status.is_narrated for status in statuses):
        return
    has_started = any(status.fact.detail is GuestStatus.STARTING for status in statuses)
    yield Remark(Topic.RUNNING_AGAIN if has_started else Topic.CONTINUING, end, vm_id, outage)
