"""Captions for two clusters: the stages of a failover, each told once for all VMs, and how the run ends."""

from collections.abc import Callable

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text
from designer.engine.kernel.state import REPLICA, ClusterState, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.replica import backlog_text, lost_text, replica_warnings
from designer.film.topics import Caption, Passage, Topic
from designer.model.design import Design
from designer.replica.clusters import clusters_of
from designer.resilience.failover.planned_off import planned_off_text
from designer.resilience.failover.replica_failover import network_change_us
from designer.resilience.failover.switch_order import switch_order

_BEFORE_LEAVING = frozenset({StepKind.VM_SHUT_DOWN, StepKind.PENDING_WRITES_SENT, StepKind.REPLICATION_REVERSED})
"""The steps of a failover at which the VM is still on its old node."""


def protection_texts(state: ClusterState) -> tuple[Message, ...]:
    """Say what data was lost, and which VMs are not protected."""
    if (replica := state.replica) is None:
        return ()
    due = len(replica.resync_due)
    texts = (
        lost_text(replica.most_lost_us) if replica.lost else None,
        _behind_text(len(replica.behind), replica.backlog_mb[1]) if replica.behind else None,
        msg_n(
            "{n} restarted VM is unprotected until it has been resynchronized.",
            "{n} restarted VMs are unprotected until they have been resynchronized.",
            due,
        )
        if due
        else None,
        msg_n(
            "{n} VM is unprotected until its initial replication has finished.",
            "{n} VMs are unprotected until their initial replication has finished.",
            len(replica.copying),
        )
        if replica.copying
        else None,
        *replica_warnings(replica),
    )
    return tuple(text for text in texts if text is not None)


def _behind_text(count: int, backlog_mb: int) -> Message:
    if not backlog_mb:
        return msg_n("{n} replica begins to fall behind.", "{n} replicas begin to fall behind.", count)
    size = backlog_text(backlog_mb / 1000)
    return msg_n("{n} replica is behind by {size}.", "{n} replicas are behind by {size}.", count, size=size)


def failover_ending(design: Design, timeline: Timeline, downtime: Message) -> Caption | None:
    """Return the closing of a run in which a failover took place or was refused, unless no VM runs at the standby."""
    end = timeline.end
    if any(moved.vm == REPLICA for moved in end.moved):
        return msg("The request is rejected"), sentences(downtime, *protection_texts(end))
    if end.replica is None or not end.replica.at_standby:
        return None
    clusters = clusters_of(design)
    running = [vm for vm in end.vms if vm.condition is VmCondition.RUNNING and vm.id in clusters.primary.by_id]
    moved, down = sum(vm.node in clusters.standby.node_ids for vm in running), len(timeline.left_down)
    if not moved:
        return None
    left = len(running) - moved
    title = msg_n("{n} VM now runs at {site}", "{n} VMs now run at {site}", moved, site=clusters.standby.sites[0].name)
    return title, sentences(
        msg_n("{n} VM stays down.", "{n} VMs stay down.", down) if down else downtime,
        planned_off_text(len(timeline.planned_off)) if timeline.planned_off else None,
        msg_n("{n} VM stays at the primary site.", "{n} VMs stay at the primary site.", left) if left else None,
        None if end.replica.lost else msg("No data was lost."),
        *protection_texts(end),
    )


def _own_reason(title: Message) -> Callable[[Design, Passage], Caption]:
    return lambda _design, passage: (title, passage.steps[0].why)


def _boots(design: Design, passage: Passage) -> Caption:
    clusters, step = clusters_of(design), passage.steps[0]
    is_at_standby = step.state.vm(step.subject).node in clusters.standby.node_ids
    goes_to_standby = is_at_standby != (step.kind in _BEFORE_LEAVING)
    receiver = clusters.standby if goes_to_standby else clusters.primary
    title = msg("The replicas boot at {site}", site=design.name_of(receiver.nodes[0].site))
    return title, switch_order(clusters).booting(clusters)


def _addresses(design: Design, _passage: Passage) -> Caption:
    time = duration_text(network_change_us(clusters_of(design)))
    if clusters_of(design).moves_subnet:
        return msg("The VMs' subnet is moved"), msg("The gateway and the routes are assumed to take {time}.", time=time)
    return msg("Clients find the new IP addresses"), msg("DNS and caches are assumed to take {time}.", time=time)


REPLICA_TELLERS: dict[Topic, Callable[[Design, Passage], Caption]] = {
    Topic.FAILOVER: lambda _design, passage: (passage.steps[0].text, passage.steps[0].why),
    Topic.SHUTDOWNS: lambda design, passage: (switch_order(clusters_of(design)).shutdown, passage.steps[0].why),
    Topic.LAST_CHANGES: lambda design, passage: (switch_order(clusters_of(design)).sending, passage.steps[0].why),
    Topic.REVERSAL: _own_reason(msg("The direction of replication is reversed")),
    Topic.REPLICAS_BOOT: _boots,
    Topic.NEW_ADDRESSES: _addresses,
}
