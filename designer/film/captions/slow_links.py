"""The remarks and captions on degraded links, and on live migrations that pause too long."""

from collections.abc import Callable, Iterator, Sequence
from copy import replace

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import exact_duration_text
from designer.engine.kernel.state import ProcedureKind, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import LinkChange
from designer.engine.narration.link_costs import costs_of_change, disk_delays, end_of_slowdown
from designer.engine.narration.names import nodes_text, parts_text, vms_text
from designer.engine.status.facts import FactKind
from designer.film.captions.caption import Caption
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.topics import Remark, Topic
from designer.resilience.cluster.fault_syntax import Loss

_Remarks = Sequence[Remark]
_ASSESSMENTS = frozenset(
    {
        StepKind.HEARTBEATS_ARRIVE,
        StepKind.REPLICATION_LINK_QUALITY,
        StepKind.WITNESS_PATH_QUALITY,
        StepKind.HOST_PATH_QUALITY,
    }
)
_WITHOUT_TIME = {
    Topic.LIVE_MIGRATED: Topic.MIGRATED_UNCONVERGED,
    Topic.RUNNING_AGAIN: Topic.BACK_AFTER_UNCONVERGED,
    Topic.CONTINUING: Topic.BACK_AFTER_UNCONVERGED,
}


def slow_link_remarks(episodes: Episodes) -> Iterator[Remark]:
    """Yield the remarks on links that degrade or recover, on copies that do not converge, and on dropped sessions."""
    for episode in episodes.all:
        kind, subject = episode.fact.kind, episode.subject
        if episode.first in episodes.indices:
            if kind is FactKind.DEGRADED:
                yield Remark(
                    Topic.LINK_DEGRADED, _last_assessment(episodes, episode.first), subject, episode, episode.first
                )
            elif kind is FactKind.UNCONVERGED:
                yield Remark(Topic.UNCONVERGED, episode.first, subject, episode)
        if episode.end is None or episode.end not in episodes.indices:
            continue
        if kind is FactKind.DEGRADED and episodes.holding(kind, subject, episode.end) is None:
            yield Remark(Topic.LINK_RESTORED, _last_assessment(episodes, episode.end), subject, episode, episode.end)
        elif kind is FactKind.OUTAGE and _is_too_long_a_blackout(episodes, episode, episode.end):
            yield Remark(Topic.SESSIONS_DROPPED, episode.end, subject, episode)


def _last_assessment(episodes: Episodes, change: int) -> int:
    """Return the last of the steps after a change of a link that only say what its new quality means."""
    last = change
    while last + 1 in episodes.indices and episodes.step(last + 1).kind in _ASSESSMENTS:
        last += 1
    return last


def _is_too_long_a_blackout(episodes: Episodes, outage: Episode, end: int) -> bool:
    """Whether the outage was the pause of a live migration, and has lasted longer than TCP sessions survive."""
    before = episodes.state(end - 1)
    if before.vm(outage.subject).condition is not VmCondition.PAUSED:
        return False
    move = before.procedure_of(outage.subject)
    is_live = move is not None and move.kind is ProcedureKind.LIVE
    return is_live and episodes.outage_us(outage) > episodes.timeline.tcp_tolerance_us


def without_unknown_time(episodes: Episodes, remark: Remark) -> Remark:
    """Give a remark a topic without a time, if its time would include the pause of a copy that did not converge."""
    if remark.topic in _WITHOUT_TIME and remark.episode is not None and episodes.is_unconverged(remark.episode):
        return replace(remark, topic=_WITHOUT_TIME[remark.topic])
    return remark


def _link_change(episodes: Episodes, remark: Remark) -> LinkChange:
    """Return the change whose step is the remark's variant. Its consequences are the action's next steps."""
    index = remark.variant
    assert isinstance(index, int)
    first, last = episodes.step(index), index
    for later in range(index + 1, episodes.indices.stop):
        step = episodes.step(later)
        if (step.time_us, step.action) != (first.time_us, first.action):
            break
        last = later
    return LinkChange(episodes.state(index - 1), episodes.state(last))


def _link_degraded(episodes: Episodes, remarks: _Remarks) -> Caption:
    details = [remark.episode.fact.detail for remark in remarks if remark.episode is not None]
    links = [detail for detail in details if isinstance(detail, Loss)]
    degraded = msg("Degraded: {parts}.", parts=parts_text(episodes.design, links, ()))
    gravest, *others = costs_of_change(episodes.design, _link_change(episodes, remarks[0]))
    further_effects = [with_full_stop(cost.effect) for cost in others]
    return Caption(gravest.effect, sentences(degraded, gravest.reason, *further_effects))


def _link_restored(episodes: Episodes, remarks: _Remarks) -> Caption:
    design, change = episodes.design, _link_change(episodes, remarks[0])
    title = end_of_slowdown(design, change)
    assert title is not None
    if disk_delays(design, change.before) and not disk_delays(design, change.after):
        return Caption(title, msg("Disk I/O no longer waits for a degraded link."))
    return Caption(title, msg("No latency is added any more, and no packets are lost."))


def _of_vms(template: Message, episodes: Episodes, remarks: _Remarks) -> Message:
    """Fill in the VMs as ``who``, and the nodes on which they are now as ``nodes``."""
    hosts = {remark.subject: episodes.state(remark.step).vm(remark.subject).node for remark in remarks}
    who, nodes = vms_text(episodes.design, hosts), nodes_text(episodes.design, set(hosts.values()))
    params = (("n", len(hosts)), ("who", who))
    return replace(template, params=(*params, ("nodes", nodes)) if "{nodes}" in template.text else params)


def _unconverged(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n(
        "The network is too slow to move {who} unnoticed", "The network is too slow to move {who} unnoticed", 0
    )
    reason = msg("The memory copy does not converge, so the pause cannot be estimated.")
    return Caption(_of_vms(title, episodes, remarks), reason)


def _sessions_dropped(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n("The users of {who} lose their connections", "The users of {who} lose their connections", 0)
    tolerance = exact_duration_text(episodes.timeline.tcp_tolerance_us)
    reason = msg("TCP sessions drop after a pause of more than {time}.", time=tolerance)
    return Caption(_of_vms(title, episodes, remarks), reason)


def _migrated(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n("{who} finally arrives on {nodes}", "{who} finally arrive on {nodes}", 0)
    return Caption(_of_vms(title, episodes, remarks))


def _back(episodes: Episodes, remarks: _Remarks) -> Caption:
    return Caption(_of_vms(msg_n("{who} runs again", "{who} run again", 0), episodes, remarks))


SLOW_LINK_WORDINGS: dict[Topic, Callable[[Episodes, _Remarks], Caption]] = {
    Topic.LINK_DEGRADED: _link_degraded,
    Topic.LINK_RESTORED: _link_restored,
    Topic.UNCONVERGED: _unconverged,
    Topic.SESSIONS_DROPPED: _sessions_dropped,
    Topic.MIGRATED_UNCONVERGED: _migrated,
    Topic.BACK_AFTER_UNCONVERGED: _back,
}
