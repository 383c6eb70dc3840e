"""Word the gathered remarks on one topic. Every count, name and time comes from their episodes or steps."""

from collections.abc import Callable, Sequence
from copy import replace
from functools import partial

from designer.base.texts import Message, msg, msg_n, with_full_stop, without_full_stop
from designer.base.units import KIB_PER_MIB, US_PER_H, US_PER_MIN, US_PER_S, duration_text, memory_text
from designer.engine.kernel.queries import quarantine_obstacle, seen_at
from designer.engine.kernel.state import NodeStatus, PartHealth, VmCondition, Waiting
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.lines import ScenarioLine, had_nothing_to_move
from designer.engine.narration.names import (
    Names,
    at_sentence_start,
    has_roles,
    nodes_text,
    outermost,
    parts_text,
    vms_text,
    volumes_text,
)
from designer.engine.narration.replica import lost_text
from designer.engine.status.facts import FactKind, MoveInProgress, ReplicaGap
from designer.engine.status.reasons import WHY_WAITING, detour_text
from designer.engine.status.run_status import whole_sites_down
from designer.film.captions.caption import Caption, range_text
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.migration_stages import stage_caption
from designer.film.captions.remarks import added_loss_us
from designer.film.captions.slow_links import SLOW_LINK_WORDINGS
from designer.film.captions.topics import RULES, RULES_FOR_VMS, Remark, Topic
from designer.film.captions.vote_counts import heartbeats_missed, vote_count
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import LunPair
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.evaluation.name_lists import abbreviated_list, named
from designer.resilience.failover.planned_off import planned_off_text
from designer.resilience.failover.replica_failover import network_change_us

_Remarks = Sequence[Remark]
_Wording = Callable[[Episodes, _Remarks], Caption]

_OF_VMS = {
    Topic.DOWN_WITH_NODE: msg_n("{who} goes down with {nodes}", "{who} go down with {nodes}", 0),
    Topic.TURNED_OFF: msg_n("{who} is turned off on {nodes}", "{who} are turned off on {nodes}", 0),
    Topic.DOWN: msg_n("{who} goes down on {nodes}", "{who} go down on {nodes}", 0),
    Topic.SHUT_DOWN: msg_n("{who} shuts down on {nodes}", "{who} shut down on {nodes}", 0),
    Topic.SHUT_DOWN_FOR_FAILOVER: msg_n("{who} shuts down on {nodes}", "{who} shut down on {nodes}", 0),
    Topic.SAVED: msg_n(
        "{who} is put to sleep to free memory on {nodes}", "{who} are put to sleep to free memory on {nodes}", 0
    ),
    Topic.FROZEN: msg_n("{who} stops responding on {nodes}", "{who} stop responding on {nodes}", 0),
    Topic.PAUSED_IN_ISOLATION: msg_n("{who} is paused on {nodes}", "{who} are paused on {nodes}", 0),
    Topic.CUT_OFF: msg_n("Users can no longer reach {who} on {nodes}", "Users can no longer reach {who} on {nodes}", 0),
    Topic.RESTARTED: msg_n("{who} starts on {nodes}", "{who} start on {nodes}", 0),
    Topic.STARTED: msg_n("{who} starts on {nodes}", "{who} start on {nodes}", 0),
    Topic.REPLICAS_STARTED: msg_n(
        "{who} starts from its copy on {nodes}", "{who} start from their copies on {nodes}", 0
    ),
    Topic.RESTORED: msg_n("{who} wakes up on {nodes}", "{who} wake up on {nodes}", 0),
}
"""Titles for VMs whose status changes. ``{nodes}`` are their hosts."""
_STAGES_OF_FAILOVER = frozenset({Topic.SHUT_DOWN_FOR_FAILOVER, Topic.REPLICAS_STARTED, Topic.AWAITING_CLIENTS})
"""VMs pass these one after another, so the first may have left a stage before the last reaches it."""
_OF_NODES = {
    Topic.NODE_PAUSED: msg_n("{nodes} enters maintenance mode", "{nodes} enter maintenance mode", 0),
    Topic.NODE_RESUMED: msg_n("{nodes} leaves maintenance mode", "{nodes} leave maintenance mode", 0),
    Topic.HEARTBEATS_BACK: msg_n("{nodes} answers again in time", "{nodes} answer again in time", 0),
    Topic.POOL_BEHIND: msg_n(
        "Copies of the data on {nodes} are unavailable",
        "Copies of the data on {nodes} are unavailable",
        0,
    ),
}
_OF_SUBJECTS = {
    Topic.SHUTDOWN_CUT_SHORT: msg_n("The shutdown of {who} is cut short", "The shutdown of {who} is cut short", 0),
    Topic.POOL_OFFLINE: msg_n("{who} stops serving data", "{who} stop serving data", 0),
    Topic.POOL_ONLINE: msg_n("{who} serves data again", "{who} serve data again", 0),
    Topic.REPLICATION_STOPS: msg_n(
        "{who} is no longer copied between the sites", "{who} are no longer copied between the sites", 0
    ),
    Topic.SPLIT: msg_n("The two copies of {who} can now drift apart", "The two copies of {who} can now drift apart", 0),
    Topic.VOLUME_OWNER: msg_n("Another server now manages {who}", "Another server now manages {who}", 0),
    Topic.REPLICAS_OUTDATED: msg_n(
        "{who} no longer has an up-to-date copy at the other site",
        "{who} no longer have up-to-date copies at the other site",
        0,
    ),
    Topic.REPLICATION_REVERSED: msg_n(
        "Replication of {who} now runs in the opposite direction",
        "Replication of {who} now runs in the opposite direction",
        0,
    ),
    Topic.RESYNC_REQUESTED: msg_n(
        "An administrator restarts the copying of {who}", "An administrator restarts the copying of {who}", 0
    ),
    Topic.DIRECT: msg_n("{who} has direct disk access again", "{who} have direct disk access again", 0),
}
_OF_NEW_SIDES = {
    Topic.WRITABLE: msg_n("{array} takes over {who}", "{array} takes over {who}", 0),
    Topic.SERVED_ALONE: msg_n(
        "Only {array} now serves the data of {who}", "Only {array} now serves the data of {who}", 0
    ),
    Topic.PROMOTED: msg_n(
        "An administrator switches {who} over to {array}", "An administrator switches {who} over to {array}", 0
    ),
    Topic.VOLUME_SWITCH: msg_n("{who} switches to {array}", "{who} switch to {array}", 0),
}
_OF_UNFINISHED_MOVES = {
    Topic.NOT_MOVED: msg_n("{who} does not move", "{who} do not move", 0),
    Topic.MOVE_CANCELLED: msg_n("The move of {who} is cancelled", "The moves of {who} are cancelled", 0),
    Topic.MOVE_FAILED: msg_n("The move of {who} fails", "The moves of {who} fail", 0),
}
_OF_OUTAGES = {
    Topic.RUNNING_AGAIN: msg_n("{who} runs again after {time}", "{who} run again after {time}", 0),
    Topic.CONTINUING: msg_n(
        "{who} continues without a restart after {time}", "{who} continue without a restart after {time}", 0
    ),
}
_OF_ARRIVALS = {
    Topic.LIVE_MIGRATED: msg_n(
        "{who} moves to {nodes} in {time}, without a restart", "{who} move to {nodes} in {time}, without a restart", 0
    ),
    Topic.MOVED: msg_n("{who} moves to {nodes} in {time}", "{who} move to {nodes} in {time}", 0),
}
_PART_RULES = {
    LossKind.WITNESS: msg("The witness runs no VMs. Its vote helps the cluster keep a majority when servers are lost."),
    LossKind.MEDIATOR: msg("If the arrays lose contact with each other, the mediator decides which one continues."),
}


def caption_for(episodes: Episodes, remarks: _Remarks) -> Caption:
    """Return the caption for remarks on one topic, with the topic's rule."""
    topic = remarks[0].topic
    caption = _WORDINGS[topic](episodes, remarks)
    rule = caption.rule or RULES.get(topic)
    if topic in RULES_FOR_VMS and not has_roles(episodes.design, _subjects(remarks)):
        rule = RULES_FOR_VMS[topic]
    return replace(caption, rule=rule)


def _filled(template: Message, remarks: _Remarks, **values: Message | str | Names) -> Message:
    """Fill a title of the tables above, in the form that agrees with the number of subjects."""
    return replace(template, params=(("n", len(_subjects(remarks))), *values.items()))


def _subjects(remarks: _Remarks) -> list[str]:
    return list(dict.fromkeys(remark.subject for remark in remarks))


def _episodes(remarks: _Remarks) -> list[Episode]:
    return [remark.episode for remark in remarks if remark.episode is not None]


def _who(episodes: Episodes, remarks: _Remarks) -> Message | str | Names:
    """Name one VM or volume, and count several. Pools are always named."""
    design, subjects = episodes.design, _subjects(remarks)
    match design.find(subjects[0]):
        case LunPair():
            return volumes_text(design, subjects)
        case VirtualMachine():
            return vms_text(design, subjects)
        case _:
            return named(design, subjects)


def _in_status(episodes: Episodes, remarks: _Remarks) -> tuple[_Remarks, Message | str | Names]:
    """Return the remarks that a title is about, and their name: all, or only the last if some VMs have gone on."""
    if remarks[0].topic in _STAGES_OF_FAILOVER and len(remarks) > 1:
        statuses = (episodes.holding(FactKind.GUEST, remark.subject, remarks[-1].step) for remark in remarks)
        if len({status and status.fact.detail for status in statuses}) > 1:
            return remarks[-1:], msg("The last of {count} VMs", count=len(remarks))
    return remarks, _who(episodes, remarks)


def _of_vms(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    remarks, who = _in_status(episodes, remarks)
    hosts = {episodes.state(episode.first).vm(episode.subject).node for episode in _episodes(remarks)}
    title = _filled(template, remarks, who=who, nodes=nodes_text(episodes.design, hosts))
    if remarks[0].topic is Topic.DOWN and all(_has_waited_for_disks(episodes, down) for down in _episodes(remarks)):
        return Caption(title, rule=msg("A VM that waits too long for its disks fails, and must be restarted."))
    return Caption(title)


def _has_waited_for_disks(episodes: Episodes, down: Episode) -> bool:
    vm = episodes.state(down.first - 1).vm(down.subject)
    is_waiting = vm.condition in {VmCondition.STALLED, VmCondition.PAUSED_CRITICAL}
    has_crashed = episodes.step(down.first).kind is StepKind.GUEST_CRASHED
    return is_waiting and not has_crashed and episodes.design.vm(vm.id).is_vm


def _of_nodes(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    return Caption(_filled(template, remarks, nodes=nodes_text(episodes.design, _subjects(remarks))))


def _of_subjects(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    return Caption(_filled(template, remarks, who=_who(episodes, remarks)))


def _of_new_side(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    design = episodes.design
    title = _filled(template, remarks, who=_who(episodes, remarks), array=design.name_of(str(remarks[0].variant)))
    if remarks[0].topic is not Topic.VOLUME_SWITCH:
        return Caption(title)
    switched_us = {remark.subject: episodes.time_us(remark.step) for remark in remarks}
    outages = (
        episodes.ended_at(FactKind.OUTAGE, vm.id, switched_us[lun_id])
        for vm in design.vms
        for lun_id in vm.luns
        if lun_id in switched_us
    )
    pause_us = max((episodes.outage_us(outage) for outage in outages if outage is not None), default=0)
    return Caption(
        title,
        msg("Disk I/O paused for {time} (an assumed figure).", time=duration_text(pause_us)) if pause_us else None,
    )


def _of_unfinished_moves(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    """Word moves that were refused, cancelled or failed: their count, and the engine's reason for the first."""
    text = episodes.step(remarks[0].step).text
    if len(remarks) == 1:
        return Caption(text)
    return Caption(_filled(template, remarks, who=_who(episodes, remarks)), with_full_stop(text))


def _of_outages(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    time = range_text([episodes.outage_us(outage) for outage in _episodes(remarks)])
    return Caption(_filled(template, remarks, who=_who(episodes, remarks), time=time))


def _of_arrivals(template: Message, episodes: Episodes, remarks: _Remarks) -> Caption:
    moves = _episodes(remarks)
    time = duration_text(_span_us(episodes, moves))
    title = _filled(template, remarks, who=_who(episodes, remarks), nodes=_targets(episodes, moves), time=time)
    outages = [outage for move in moves for outage in episodes.during(move, FactKind.OUTAGE, move.subject)]
    # An outage that begins earlier or ends later, as on a node without a network, is stated with its own length.
    first, last = min(move.first for move in moves), max(move.end or 0 for move in moves)
    if not outages or any(outage.end is None or outage.first < first or outage.end > last for outage in outages):
        return Caption(title)
    longest = duration_text(max(map(episodes.outage_us, outages)))
    if remarks[0].topic is Topic.LIVE_MIGRATED:
        return Caption(title, msg("The longest pause was {time}.", time=longest))
    return Caption(title, msg("The longest downtime was {time}.", time=longest))


def _span_us(episodes: Episodes, spans: Sequence[Episode]) -> int:
    """Return the time from the first beginning to the last end."""
    return max(map(episodes.end_us, spans)) - min(episodes.time_us(span.first) for span in spans)


def _targets(episodes: Episodes, moves: Sequence[Episode]) -> Names:
    details = (move.fact.detail for move in moves)
    return nodes_text(episodes.design, {detail.target for detail in details if isinstance(detail, MoveInProgress)})


def _moving(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n("{who} is on the way to {nodes}", "{who} are on the way to {nodes}", 0)
    return Caption(_filled(title, remarks, who=_who(episodes, remarks), nodes=_targets(episodes, _episodes(remarks))))


def _copying(_episodes: Episodes, _remarks: _Remarks) -> Caption:
    return Caption(msg("The outdated copies of the data are catching up"))


def _recorded(episodes: Episodes, remarks: _Remarks) -> Caption:
    step = episodes.step(remarks[0].step)
    if step.kind is StepKind.FAILOVER_STARTED:
        # The step's reason is the loss of data, which has a remark of its own.
        return Caption(step.text, msg("This is an unplanned failover."))
    return Caption(step.text, step.why)


def _failure(episodes: Episodes, remarks: _Remarks) -> Caption:
    first, *others = (episodes.step(remark.step) for remark in remarks)
    if others:
        parts = [part for step in (first, *others) for _, part in step.text.params if isinstance(part, Message)]
        return Caption(msg("Failure: {what}", what=abbreviated_list(parts)))
    before = episodes.state(remarks[0].step - 1)
    failed = (episode.fact.detail for episode in episodes.all if episode.first == remarks[0].step)
    kinds = {part.kind for part in failed if isinstance(part, Loss)}
    rule = _PART_RULES.get(kinds.pop()) if len(kinds) == 1 else None
    return Caption(first.text, detour_text(episodes.design, before, first.state), rule)


def _parts(remarks: _Remarks) -> list[Loss]:
    details = (episode.fact.detail for episode in _episodes(remarks))
    return list(dict.fromkeys(replace(detail, quality=None) for detail in details if isinstance(detail, Loss)))


def _whole_sites_up(episodes: Episodes, remarks: _Remarks) -> set[str]:
    """Return the sites in which nothing is down after the last remark."""
    design, state = episodes.design, episodes.state(remarks[-1].step)
    down = {design.node(node.id).site for node in state.nodes if node.condition is NodeStatus.DOWN}
    down |= {design.site_of(array.id) for array in state.arrays if array.health is PartHealth.DOWN}
    return {site.id for site in design.sites} - down


def _repaired(episodes: Episodes, remarks: _Remarks) -> Caption:
    design, whole = episodes.design, _whole_sites_up(episodes, remarks)
    title = msg("Repaired: {what}", what=parts_text(design, outermost(design, _parts(remarks), whole), whole))
    return Caption(title, _quarantine_text(episodes, remarks))


def _quarantine_text(episodes: Episodes, remarks: _Remarks) -> Message | None:
    """Say which of the nodes that run again are still quarantined, and so do not join their cluster."""
    step = episodes.step(remarks[-1].step)
    quarantine = quarantine_obstacle(episodes.design, seen_at(step.state, step.time_us), _subjects(remarks))
    return None if quarantine is None else with_full_stop(quarantine)


def _switched_on(episodes: Episodes, remarks: _Remarks) -> Caption:
    design, whole = episodes.design, _whole_sites_up(episodes, remarks)
    parts = outermost(design, _parts(remarks), whole)
    names = at_sentence_start(parts_text(design, parts, whole))
    title = msg_n("{parts} is switched on", "{parts} are switched on", len(parts), parts=names)
    return Caption(title, _quarantine_text(episodes, remarks))


def _switched_off(episodes: Episodes, remarks: _Remarks) -> Caption:
    design = episodes.design
    whole = whole_sites_down(design, episodes.state(remarks[-1].step))
    parts = outermost(design, _parts(remarks), whole)
    names = at_sentence_start(parts_text(design, parts, whole))
    return Caption(msg_n("{parts} is switched off", "{parts} are switched off", len(parts), parts=names))


def _nodes_awaited(episodes: Episodes, remarks: _Remarks) -> Caption:
    time = range_text([episodes.length_us(episode) for episode in _episodes(remarks)])
    return Caption(
        msg(
            "The cluster waits {time} for {nodes} to return",
            time=time,
            nodes=nodes_text(episodes.design, _subjects(remarks)),
        )
    )


def _quarantined(episodes: Episodes, remarks: _Remarks) -> Caption:
    design = episodes.design
    title = msg_n("{nodes} is quarantined for {time}", "{nodes} are quarantined for {time}", 0)
    time = duration_text(design.cluster.resiliency.quarantine_s * US_PER_S)
    return Caption(_filled(title, remarks, nodes=nodes_text(design, _subjects(remarks)), time=time))


def _io_held(episodes: Episodes, remarks: _Remarks) -> Caption:
    time = range_text([episodes.length_us(episode) for episode in _episodes(remarks)])
    return Caption(msg("Access to {who} stalls for {time}", who=_who(episodes, remarks), time=time))


def _path_failover(episodes: Episodes, remarks: _Remarks) -> Caption:
    time = duration_text(max(episodes.step(remark.step).duration_us for remark in remarks))
    title = msg("Disk access stalls for about {time}, until another path takes over", time=time)
    return Caption(title, msg("Multipath I/O (MPIO) retries on a path that is left. The time is an assumption."))


def _data_lost(episodes: Episodes, remarks: _Remarks) -> Caption:
    losses_us = [added_loss_us(episodes, episode) for episode in _episodes(remarks)]
    longest_us = None if None in losses_us else max(lost_us or 0 for lost_us in losses_us)
    return Caption(without_full_stop(lost_text(longest_us)))


def _redirected(episodes: Episodes, remarks: _Remarks) -> Caption:
    design, who = episodes.design, _who(episodes, remarks)
    carriers = nodes_text(design, {str(episode.fact.detail) for episode in _episodes(remarks)})
    reason = msg(
        "Access to the Cluster Shared Volume is slower, because it is redirected through {nodes}.", nodes=carriers
    )

    vm_sites: set[str] = set()
    disk_sites: set[str] = set()
    for episode in _episodes(remarks):
        state = episodes.state(episode.first)
        vm_sites.add(design.node(state.vm(episode.subject).node).site)
        for lun_id in design.vm(episode.subject).luns:
            disk_sites.update(map(design.site_of, state.pair(lun_id).arrays_writable))
    # A pool that spans racks has no site.
    is_across_sites = len(vm_sites) == len(disk_sites) == 1 and vm_sites != disk_sites and "" not in disk_sites
    if not is_across_sites:
        title = msg_n("{who} reaches its disks only by a detour", "{who} reach their disks only by a detour", 0)
        return Caption(_filled(title, remarks, who=who), reason)
    title = msg_n(
        "{who} runs at {site}, but its disks are at {other}", "{who} run at {site}, but their disks are at {other}", 0
    )
    site, other = design.name_of(vm_sites.pop()), design.name_of(disk_sites.pop())
    return Caption(_filled(title, remarks, who=who, site=site, other=other), reason)


def _blocked(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = _filled(msg_n("{who} cannot start", "{who} cannot start", 0), remarks, who=_who(episodes, remarks))
    return Caption(title, WHY_WAITING[Waiting(str(remarks[0].variant))])


def _off_as_planned(_episodes: Episodes, remarks: _Remarks) -> Caption:
    return Caption(without_full_stop(planned_off_text(len(_subjects(remarks)))))


def _awaiting_clients(episodes: Episodes, remarks: _Remarks) -> Caption:
    clusters = clusters_of(episodes.design)
    time = duration_text(network_change_us(clusters))
    rule = msg("The IP addresses change. Updating DNS and its caches is assumed to take {time}.", time=time)
    if clusters.moves_subnet:
        rule = msg("The subnet moves too. Changing the gateway and the routes is assumed to take {time}.", time=time)
    title = msg_n(
        "{who} has started, but users cannot reach it yet", "{who} have started, but users cannot reach them yet", 0
    )
    remarks, who = _in_status(episodes, remarks)
    return Caption(_filled(title, remarks, who=who), rule)


def _copy_text(episodes: Episodes, remarks: _Remarks) -> Message | None:
    """Give the size and the time of the copies that have ended these episodes; None if one took no time."""
    copies = []
    for episode in _episodes(remarks):
        copy = episodes.ended_at(FactKind.COPY, episode.subject, episodes.end_us(episode))
        if copy is None:
            return None
        copies.append(copy)
    size_kib = 0
    for copy in copies:
        procedure = next(task for task in episodes.state(copy.first).procedures if task.serial == copy.fact.detail)
        size_kib += procedure.left_kib or sum(stage.volume_kib for stage in procedure.stages)
    time = duration_text(_span_us(episodes, copies))
    if size_kib < KIB_PER_MIB:
        return None
    return msg("Copying {size} took {time}.", size=memory_text(size_kib // KIB_PER_MIB), time=time)


def _resume_awaited(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n("{who} is still not copied between the sites", "{who} are still not copied between the sites", 0)
    reason = msg("Replication does not resume automatically here, so an administrator must resume it.")
    return Caption(_filled(title, remarks, who=_who(episodes, remarks)), reason)


def _copies_current(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg_n("{who} is up to date at both sites again", "{who} are up to date at both sites again", 0)
    return Caption(_filled(title, remarks, who=_who(episodes, remarks)), _copy_text(episodes, remarks))


def _pool_repaired(episodes: Episodes, remarks: _Remarks) -> Caption:
    title = msg(
        "The copies of the data on {nodes} are complete again", nodes=nodes_text(episodes.design, _subjects(remarks))
    )
    return Caption(title, _copy_text(episodes, remarks))


def _replicas_current(episodes: Episodes, remarks: _Remarks) -> Caption:
    template = msg_n(
        "{who} has an up-to-date copy at the other site again",
        "{who} have up-to-date copies at the other site again",
        0,
    )
    title = _filled(template, remarks, who=_who(episodes, remarks))
    gaps = [episodes.ended_at(FactKind.REPLICA_GAP, gap.subject, episodes.end_us(gap)) for gap in _episodes(remarks)]
    copies = [gap for gap in gaps if gap is not None and gap.fact.detail is ReplicaGap.COPYING]
    if len(copies) < len(gaps):
        return Caption(title)
    return Caption(title, msg("The initial replication took {time}.", time=duration_text(_span_us(episodes, copies))))


def _request(_episodes: Episodes, remarks: _Remarks) -> Caption:
    line = remarks[0].variant
    assert isinstance(line, ScenarioLine)
    return Caption(line.title, msg("There was nothing to move.") if had_nothing_to_move(line.result) else None)


def _later(episodes: Episodes, remarks: _Remarks) -> Caption:
    time_us = episodes.next_us(remarks[-1].step) - episodes.time_us(remarks[0].step)
    time, hours, minutes = duration_text(time_us), round(time_us / US_PER_H), round(time_us / US_PER_MIN)
    if hours and duration_text(hours * US_PER_H) == time:
        return Caption(msg_n("{n} hour later", "{n} hours later", hours))
    if 0 < minutes < 100 and duration_text(minutes * US_PER_MIN) == time:
        return Caption(msg_n("{n} minute later", "{n} minutes later", minutes))
    return Caption(msg("{time} later", time=time))


def _from_table(
    wording: Callable[[Message, Episodes, _Remarks], Caption], table: dict[Topic, Message]
) -> dict[Topic, _Wording]:
    return {topic: partial(wording, template) for topic, template in table.items()}


_WORDINGS: dict[Topic, _Wording] = {
    **_from_table(_of_vms, _OF_VMS),
    **_from_table(_of_nodes, _OF_NODES),
    **_from_table(_of_subjects, _OF_SUBJECTS),
    **_from_table(_of_new_side, _OF_NEW_SIDES),
    **_from_table(_of_unfinished_moves, _OF_UNFINISHED_MOVES),
    **_from_table(_of_outages, _OF_OUTAGES),
    **_from_table(_of_arrivals, _OF_ARRIVALS),
    **SLOW_LINK_WORDINGS,
    Topic.RECORDED: _recorded,
    Topic.FAILURE: _failure,
    Topic.REPAIRED: _repaired,
    Topic.SWITCHED_OFF: _switched_off,
    Topic.SWITCHED_ON: _switched_on,
    Topic.MIGRATION_STAGE: stage_caption,
    Topic.HEARTBEATS_MISSED: heartbeats_missed,
    Topic.VOTE_COUNT: vote_count,
    Topic.NODES_AWAITED: _nodes_awaited,
    Topic.QUARANTINED: _quarantined,
    Topic.IO_HELD: _io_held,
    Topic.PATH_FAILOVER: _path_failover,
    Topic.DATA_LOST: _data_lost,
    Topic.REDIRECTED: _redirected,
    Topic.BLOCKED: _blocked,
    Topic.OFF_AS_PLANNED: _off_as_planned,
    Topic.AWAITING_CLIENTS: _awaiting_clients,
    Topic.RESUME_AWAITED: _resume_awaited,
    Topic.COPIES_CURRENT: _copies_current,
    Topic.POOL_REPAIRED: _pool_repaired,
    Topic.REPLICAS_CURRENT: _replicas_current,
    Topic.MOVING: _moving,
    Topic.COPYING: _copying,
    Topic.REQUEST: _request,
    Topic.LATER: _later,
}
