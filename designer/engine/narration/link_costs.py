"""Say what a degraded link costs, for a line's result, the captions and the status.

A link can carry several kinds of traffic, and each has a cost of its own. With 50 ms added to a LAN that carries
Storage Replica, every write waits 50 ms longer, and live migrations slow down too. The gravest cost comes first.
"""

from collections.abc import Iterator
from typing import NamedTuple

from designer.base.texts import Message, msg, msg_n
from designer.base.units import milliseconds_text
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.link_quality import qualities, quality_of_link, quality_of_routes
from designer.engine.kernel.memory_copy import rate_text_of, way_bps
from designer.engine.kernel.state import ClusterState, Phase, ProcedureKind
from designer.engine.kernel.timeline import LinkChange
from designer.engine.narration.names import at_sentence_start, parts_text
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.infrastructure.topology.carriers import as_carried, carriers_of
from designer.infrastructure.topology.links import links_in
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink, WitnessPath
from designer.planning.sizing.far_paths import has_far_writers
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.network.link_quality import (
    MOST_MIRROR_LOSS_PPM,
    NO_DEGRADATION,
    Quality,
    mirror_round_trips,
    mirror_rtt_limit_us,
)
from designer.resilience.network.migration_path import path_between


class LinkCost(NamedTuple):
    """The ``effect`` is in everyday words, without a full stop. The ``reason`` is a sentence with the field's terms.

    A cost that ``delays_disks`` is one that running VMs pay all the time.
    """

    effect: Message
    reason: Message | None = None
    delays_disks: bool = False


_UNUSED = LinkCost(msg("Nothing changes while the link is down"))
_SLOWER = LinkCost(msg("Traffic over the link slows down"))
_HEARTBEATS_LOST = LinkCost(
    msg("The link is too poor for the servers to stay in contact"), msg("Too many heartbeats are late or lost.")
)
_WITNESS_LOST = LinkCost(msg("The witness no longer answers in time over the link"))
_WITNESS_SLOWER = LinkCost(
    msg("The witness answers more slowly"), msg("The VMs do not wait for the witness, but a decision on quorum does.")
)
_RESENT_WRITES = msg("Some writes now wait for lost packets")
_SYNCHRONOUS = msg("A synchronous mirror confirms a write only when both sites have it.")
_ASYNCHRONOUS = msg("Replication is asynchronous, so the VMs do not wait for it.")


def costs_of_change(design: Design, change: LinkChange) -> list[LinkCost]:
    """Return the costs of the links that have become degraded, or are now degraded in another way."""
    before = qualities(change.before)
    costs: dict[Message, LinkCost] = {}
    for link_id, quality in qualities(change.after).items():
        if quality != before.get(link_id):
            for cost in _costs_of_link(design, change.after, link_id):
                costs.setdefault(cost.effect, cost)
    return list(costs.values())


def end_of_slowdown(design: Design, change: LinkChange) -> Message | None:
    """Name the links that are no longer degraded, in a clause; None if there are none."""
    still_degraded = qualities(change.after)
    links = [Loss(LossKind.LINK, link_id) for link_id in qualities(change.before) if link_id not in still_degraded]
    if not links:
        return None
    names = at_sentence_start(parts_text(design, links, ()))
    return msg_n("{parts} is no longer slow", "{parts} are no longer slow", len(links), parts=names)


def disk_delays(design: Design, state: ClusterState) -> list[Message]:
    """Return the effects that all degraded links have on the VMs' disks."""
    effects = []
    for link_id in qualities(state):
        for cost in _costs_of_link(design, state, link_id):
            if cost.delays_disks and cost.effect not in effects:
                effects.append(cost.effect)
    return effects


def _costs_of_link(design: Design, state: ClusterState, link_id: str) -> list[LinkCost]:
    link, quality = design.find(link_id), qualities(state)[link_id]
    is_silent = link_id in state.silent
    costs: list[LinkCost] = []
    match link:
        case _ if link_id in down_of(state).links and not is_silent:
            costs.append(_UNUSED)
        case NetworkLink() if is_silent:
            costs.append(_HEARTBEATS_LOST)
        case NetworkLink() if not links_in(design, down_of(state)).ip_link_works(link):
            costs.append(_UNUSED)
        case NetworkLink() if design.replica is not None:
            costs.append(_cost_for_replicas(state))
        case NetworkLink():
            costs += _costs_of_lan(design, state, link)
        case ReplicationLink():
            costs += _costs_of_mirror(design, state, link)
        case WitnessPath():
            costs.append(_WITNESS_LOST if is_silent else _WITNESS_SLOWER)
        case _ if quality.latency_us:
            time = milliseconds_text(quality.latency_us)
            costs.append(LinkCost(msg("Disk I/O over the link now waits {time} longer", time=time), delays_disks=True))
    return costs or [_SLOWER]


def _costs_of_lan(design: Design, state: ClusterState, link: NetworkLink) -> Iterator[LinkCost]:
    if any(task.kind is ProcedureKind.HEARTBEAT_LOSS and task.subject == link.id for task in state.procedures):
        yield _HEARTBEATS_LOST
    slower_migration = _slower_migration(design, state, link)
    is_migrating = _is_copying_memory_across(design, state)
    if slower_migration and is_migrating:
        yield LinkCost(msg("The migration in progress slows down"), slower_migration)
    for carried in design.replication_links:
        if link in carriers_of(design, carried):
            yield from _costs_of_mirror(design, state, carried)
    yield from _costs_of_node_traffic(design, state, link)
    if slower_migration and not is_migrating:
        yield LinkCost(msg("Moving a VM to the other site now takes longer"), slower_migration)


def _costs_of_node_traffic(design: Design, state: ClusterState, link: NetworkLink) -> Iterator[LinkCost]:
    """Yield the costs for a pool's mirror and for redirected I/O, which use all routes between the two sites."""
    routes = [route for route in design.network_links if {route.a, route.b} == {link.a, link.b}]
    quality = quality_of_routes(design, state, routes)
    if quality == NO_DEGRADATION:
        return
    time = milliseconds_text(quality.latency_us)
    if design.pools and design.pools[0].site is None:
        effect = msg("Every write now waits {time} longer", time=time) if quality.latency_us else _RESENT_WRITES
        yield LinkCost(effect, msg("The pool confirms a write only when both racks have it."), delays_disks=True)
    if _is_io_redirected_across(design, state):
        effect = msg("Redirected disk I/O now waits for lost packets")
        if quality.latency_us:
            effect = msg("Redirected disk I/O now waits {time} longer", time=time)
        yield LinkCost(effect, msg("A VM reaches its shared volume through the other site."), delays_disks=True)


def _cost_for_replicas(state: ClusterState) -> LinkCost:
    if state.replica is not None and state.replica.behind:
        return LinkCost(msg("The replicas fall behind"), msg("The link carries less than the VMs write."))
    return LinkCost(msg("The link is slower, but no replica falls behind"), _ASYNCHRONOUS)


def _is_io_redirected_across(design: Design, state: ClusterState) -> bool:
    for vm in state.vms:
        if vm.through and is_running(state, vm) and design.node(vm.through).site != design.node(vm.node).site:
            return True
    return False


def _is_copying_memory_across(design: Design, state: ClusterState) -> bool:
    for move in state.procedures:
        is_copying = move.kind is ProcedureKind.LIVE and move.phase in {Phase.MEMORY, Phase.STOP_AND_COPY}
        if is_copying and design.node(move.source).site != design.node(move.target).site:
            return True
    return False


def _slower_migration(design: Design, state: ClusterState, link: NetworkLink) -> Message | None:
    """Give the bandwidth that is left for a live migration; None unless one would use the link and be slower."""
    near, far = design.nodes_in(link.a), design.nodes_in(link.b)
    if not (near and far):
        return None
    way = path_between(design, down_of(state), None, ends=(near[0], far[0]))
    if way is None or way.line is None or way.line.id != link.id:
        return None
    rate = rate_text_of(way_bps(design, way, qualities(state)[link.id]))
    usual = rate_text_of(way_bps(design, way))
    if rate == usual:
        return None
    return msg("A live migration gets at most {rate} instead of {usual}.", rate=rate, usual=usual)


def _costs_of_mirror(design: Design, state: ClusterState, link: ReplicationLink) -> Iterator[LinkCost]:
    """Yield the cost for the volumes that a replication link copies; none while it copies nothing."""
    quality = quality_of_link(design, state, link)
    luns = [lun for lun in design.luns if lun.r2 is not None and lun.arrays == {link.a, link.b}]
    if link.id in state.silent:
        yield LinkCost(msg("The link is too poor for replication"), _exceeded_limit(design, link, luns, quality))
        return
    replicating = [lun for lun in luns if state.pair(lun.id).state in REPLICATING_STATES]
    if not replicating or not links_in(design, down_of(state)).replication_link_works(link.id):
        return
    synchronous = [lun for lun in replicating if lun.mode is ReplicationMode.SYNC]
    if synchronous and quality.latency_us:
        yield _write_delay(design, link, synchronous, quality.latency_us)
    elif synchronous and quality.loss_ppm:
        yield LinkCost(_RESENT_WRITES, _SYNCHRONOUS, delays_disks=True)
    elif quality.latency_us or quality.loss_ppm:
        yield LinkCost(msg("The second copy falls further behind"), _ASYNCHRONOUS)


def _exceeded_limit(design: Design, link: ReplicationLink, luns: list[LunPair], quality: Quality) -> Message:
    limit_us = mirror_rtt_limit_us(luns, design)
    if limit_us is None or quality.loss_ppm > MOST_MIRROR_LOSS_PPM:
        return msg("Replication is assumed to tolerate at most 0.2\u00a0% packet loss.")
    return msg(
        "Its latency (RTT) is now {rtt}, and the arrays tolerate {limit}.",
        rtt=milliseconds_text(as_carried(design, link).rtt_us + quality.latency_us),
        limit=milliseconds_text(limit_us),
    )


def _write_delay(design: Design, link: ReplicationLink, synchronous: list[LunPair], latency_us: int) -> LinkCost:
    """Return the wait of a mirrored write, which pays the added latency once for each round trip."""
    trips = mirror_round_trips(link)
    time = milliseconds_text(trips * latency_us)
    mirrored = {lun.id for lun in synchronous}
    if has_far_writers(design, link):
        effect = msg("Every mirrored write now waits at least {time} longer", time=time)
    elif all(mirrored.issuperset(vm.luns) for vm in design.vms):
        effect = msg("Every write now waits {time} longer", time=time)
    else:
        effect = msg("Every mirrored write now waits {time} longer", time=time)
    if trips == 1:
        return LinkCost(effect, _SYNCHRONOUS, delays_disks=True)
    reason = msg_n(
        "This synchronous mirror needs {n} round trip for each write.",
        "This synchronous mirror needs {n} round trips for each write.",
        trips,
    )
    return LinkCost(effect, reason, delays_disks=True)
