"""Max-min fair sharing of link bandwidth among live migrations, resyncs and replication flushes.

A flush (``Act.DRAIN``) sends a pair's unreplicated writes before its roles change.

Assumption: each adapter and link is divided evenly among its transfers; what a transfer cannot use, because another hop
or its TCP stream is slower, goes to the others. A link's bandwidth covers both directions together. Ongoing replication
writes have priority.

Shares are recomputed whenever a transfer starts or ends or a link changes. A pre-copy round in progress continues at
its new share and the later rounds are replanned, because each round sends the pages dirtied during the previous one.
Shares are derived from the state alone.
"""

from collections import Counter
from collections.abc import Iterable
from functools import partial

from msgspec.structs import replace

from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.convergence import mark_if_unconverged
from designer.engine.kernel.event_context import PRIORITY_OF, EventContext
from designer.engine.kernel.events import Advance
from designer.engine.kernel.link_quality import qualities, quality_of_link
from designer.engine.kernel.memory_copy import (
    BPS_PER_MBIT,
    CopyProgress,
    plan_after_round,
    plan_copy,
    plan_rest,
    rate_text_of,
    rest_us,
    stream_share_bps,
)
from designer.engine.kernel.stages import copy_stages
from designer.engine.kernel.state import (
    MOVEMENTS,
    Act,
    ClusterState,
    PairCondition,
    Procedure,
    ProcedureKind,
    Stage,
)
from designer.engine.narration.movement import explain_bandwidth_share
from designer.engine.transfer.resync import drain_kib, ends_of, line_kib_s, saved_kib, written_kib_s
from designer.infrastructure.storage.pair import R2_WRITABLE, REPLICATING_STATES
from designer.infrastructure.topology.down import Down
from designer.model.link import ReplicationLink
from designer.resilience.failover.resync import bundles_of, copy_us, links_between, total_bps
from designer.resilience.network.fair_share import BITS_PER_KIB, Flow, left_bps, shares
from designer.resilience.network.link_quality import Quality, copy_stream_bps
from designer.resilience.network.migration_path import adapter_mbit, path_over, quality_of
from designer.resilience.network.smb_limit import smb_limit_mbit

_SENDS_MEMORY = frozenset({Act.SEND, Act.PAUSE})


def share_bandwidth(context: EventContext, before: ClusterState) -> None:
    """Reschedule the running transfers whose bandwidth share has changed since ``before``."""
    after = context.state
    same = after.links is before.links and after.nodes is before.nodes and after.degraded is before.degraded
    if same and after.procedures is before.procedures:
        return
    if not context.plan.procedures.has_transfers(context.state):
        return
    running = [transfer for transfer in after.procedures if _is_sending(transfer, context.now_us)]
    # Compare with 1 µs ago: a transfer that ends now was still on its link, one that starts now was not.
    if not running or (same and _active_serials(after, context.now_us) == _active_serials(before, context.now_us - 1)):
        return
    rates = current_shares(context.plan, after, context.now_us)
    for procedure in running:
        rate = rates.get(procedure.serial, 0)
        if rate and rate != procedure.rate_bps:
            _reschedule(context, procedure, rate, sharing=len(rates))


def _active_serials(state: ClusterState, now_us: int) -> tuple[int, ...]:
    """Return the serials of the procedures that send from this instant on."""
    return tuple(
        procedure.serial
        for procedure in state.procedures
        if _is_sending(procedure, now_us) or _is_about_to_send(procedure, now_us)
    )


def begin_transfer(context: EventContext, procedure: Procedure) -> Procedure:
    """Return the procedure with the stage it is entering timed at its current bandwidth share."""
    stage = procedure.stages[procedure.index]
    if procedure.kind is ProcedureKind.RESYNC:
        return _begin_copy(context, procedure, stage)
    if stage.act is Act.DRAIN:
        return _begin_flush(context, procedure, stage)
    if procedure.kind is not ProcedureKind.LIVE or stage.act not in _SENDS_MEMORY or not procedure.network:
        return procedure
    context.put_procedure(procedure)
    rate = current_shares(context.plan, context.state, context.now_us).get(procedure.serial, 0)
    if rate and rate != procedure.rate_bps:
        procedure = _replanned(context, procedure, rate)
    if procedure.stages[procedure.index].act is Act.SEND:
        procedure = replace(procedure, round_since_us=context.now_us)
    return procedure


def current_shares(plan: Plan, state: ClusterState, now_us: int, *, starting: int | None = None) -> dict[int, int]:
    """Return the bandwidth share in bit/s of every active transfer, by procedure serial.

    ``starting`` is the serial of a procedure that counts as active although its transfer has no duration yet.
    """
    down = plan.down(state)
    degraded = qualities(state)
    capacity: dict[str, int] = {}
    flows: list[Flow] = []
    routes: dict[frozenset[str], Flow | None] = {}  # copies between the same arrays take the same path
    for procedure in state.procedures:
        is_active = _is_sending(procedure, now_us) or _is_about_to_send(procedure, now_us)
        if not is_active and procedure.serial != starting:
            continue
        pair_id = _copied_pair(procedure)
        if pair_id is None:
            if way := _migration_route(plan, down, degraded, procedure):
                parts, limit_bps = way
                capacity |= parts
                flows.append(Flow(procedure.serial, tuple(parts), limit_bps))
        else:
            pair = state.pairs[plan.pair_index[pair_id]]
            ends = ends_of(pair)
            if ends not in routes:
                routes[ends] = _copy_flow(plan, state, down, procedure.serial, pair, capacity)
            if (route := routes[ends]) is not None:
                flows.append(Flow(procedure.serial, route.parts, route.limit_bps))
    if not flows:
        return {}
    _reserve_replication_bandwidth(plan, state, down, capacity)
    return shares(flows, capacity)


def _copied_pair(procedure: Procedure) -> str | None:
    """Return the pair that the procedure is copying, or None for a VM memory transfer."""
    if procedure.kind is ProcedureKind.RESYNC:
        return procedure.subject
    stage = procedure.stage
    return stage.pair if stage is not None and stage.act is Act.DRAIN else None


def _is_sending(procedure: Procedure, now_us: int) -> bool:
    """Whether the procedure is sending; false at the instant its last transfer ends."""
    stage = procedure.stage
    if stage is None:
        return False
    if procedure.kind is ProcedureKind.RESYNC:
        return bool(procedure.left_kib) and procedure.index == 0 and procedure.has_time_left(now_us)
    if stage.act is Act.DRAIN:
        return bool(stage.volume_kib) and procedure.has_time_left(now_us)
    if procedure.kind is not ProcedureKind.LIVE or not procedure.network:
        return False
    if stage.act is Act.PAUSE:
        state_follows = procedure.stages[procedure.index + 1].duration_us > 0
        return state_follows or procedure.has_time_left(now_us)
    return stage.act is Act.SEND or (stage.act is Act.SEND_STATE and procedure.has_time_left(now_us))


def _is_about_to_send(procedure: Procedure, now_us: int) -> bool:
    """Whether its first round begins at this instant; transfers that start together share from the start."""
    stage = procedure.stage
    if procedure.kind is ProcedureKind.RESYNC:
        return bool(procedure.left_kib) and stage is None and procedure.since_us == now_us
    if procedure.kind is not ProcedureKind.LIVE or not procedure.network or stage is None:
        return False
    return stage.act is Act.CONNECT and not procedure.has_time_left(now_us)


@memoize(lambda _, down, degraded, move: (down, *degraded.items(), move.source, move.target, move.network))
def _migration_route(
    plan: Plan, down: Down, degraded: dict[str, Quality], move: Procedure
) -> tuple[dict[str, int], int | None] | None:
    """Return the bit/s of each part that a migration crosses, and the limit of its streams; None without a path."""
    ends = plan.nodes[move.source], plan.nodes[move.target]
    way = path_over(plan.design, down, plan.design.network(move.network), ends)
    if way is None:
        return None
    parts = {f"nic:{node.id}/{move.network}": adapter_mbit(node, down, move.network) * BPS_PER_MBIT for node in ends}
    if (limit_mbit := smb_limit_mbit(plan.design, ends[0])) is not None:
        parts[f"smb:{move.source}"] = limit_mbit * BPS_PER_MBIT
    quality = quality_of(degraded, None if way.line is None else way.line.id)
    if way.line is not None:
        parts[way.line.id] = way.line.rate_mbit * BPS_PER_MBIT
        for name, bundle in bundles_of(plan.design, down, plan.design.replication_links).items():
            if len(bundle) > 1 and way.line in bundle:
                parts[name] = total_bps(bundle)
    return parts, stream_share_bps(plan.design, way, quality)


def _copy_flow(  # noqa: PLR0917 - all inputs of the path
    plan: Plan, state: ClusterState, down: Down, serial: int, pair: PairCondition, capacity: dict[str, int]
) -> Flow | None:
    """Build the flow of a resync over all links between its arrays and the IP links that carry them."""
    lines = links_between(plan.design, down, ends_of(pair))
    if not lines:
        return None
    between = "/".join(sorted(ends_of(pair)))
    if between not in capacity:  # all pairs between two arrays share the spare bandwidth
        capacity[between] = line_kib_s(plan, state, pair, copying=_resyncing_pairs(state)) * BITS_PER_KIB
    parts = [between]
    for name, bundle in bundles_of(plan.design, down, lines).items():
        capacity[name] = total_bps(bundle)
        parts.append(name)
    return Flow(serial, tuple(parts), _lossy_bps(plan, state, lines))


def _resyncing_pairs(state: ClusterState) -> tuple[str, ...]:
    return tuple(procedure.subject for procedure in state.procedures if procedure.kind is ProcedureKind.RESYNC)


def _lossy_bps(plan: Plan, state: ClusterState, lines: Iterable[ReplicationLink]) -> int | None:
    """Return the total bit/s of the links under packet loss, or None if none of them loses packets."""
    rates = [
        (line.rate_mbit * BPS_PER_MBIT, copy_stream_bps(line, quality_of_link(plan.design, state, line)))
        for line in lines
    ]
    if all(limit is None for _, limit in rates):
        return None
    return sum(rate if limit is None else min(rate, limit) for rate, limit in rates)


def _reserve_replication_bandwidth(plan: Plan, state: ClusterState, down: Down, capacity: dict[str, int]) -> None:
    """Subtract ongoing replication writes from the IP links that carry them; assume at least 10 % remains."""
    if not plan.carriers:
        return
    written = plan.replicated_writes.by_arrays(state, down, partial(written_kib_s, plan, state))
    for pair_id in set(_resyncing_pairs(state)):
        pair = state.pairs[plan.pair_index[pair_id]]
        if pair.state not in REPLICATING_STATES:
            written[ends_of(pair)] += written_kib_s(plan, state, pair)
    taken = Counter[str]()
    for ends, kib_s in written.items():
        bps = kib_s * BITS_PER_KIB
        for name, bundle in bundles_of(plan.design, down, links_between(plan.design, down, ends)).items():
            taken.update({line.id: bps * total_bps((line,)) // total_bps(bundle) for line in bundle} | {name: bps})
    for name in taken.keys() & capacity.keys():
        capacity[name] = left_bps(capacity[name], taken[name])


# --- rescheduling at a new bandwidth ---


def _replanned(context: EventContext, procedure: Procedure, rate_bps: int) -> Procedure:
    """Replan the memory copy of a live migration that enters a round, or the blackout, at a new bandwidth."""
    plan = context.plan
    vm = context.vm(procedure.subject)
    rate_mbit = rate_bps / BPS_PER_MBIT
    finished = procedure.stages[: procedure.index]
    if finished[-1].act is Act.SEND:
        last_round = finished[-1].round
        took_us = context.now_us - procedure.round_since_us
        copy = plan_after_round(plan, vm.id, vm.assigned_mib, rate_mbit, number=last_round, took_us=took_us)
        copying = copy_stages(plan, copy, first=last_round + 1)
    else:
        copy = plan_copy(plan, vm.id, vm.assigned_mib, rate_mbit)
        copying = copy_stages(plan, copy, first=1)
    return replace(procedure, stages=(*finished, *copying, *_after_copy(procedure)), rate_bps=rate_bps)


def _after_copy(procedure: Procedure) -> tuple[Stage, ...]:
    last = next(index for index, stage in enumerate(procedure.stages) if stage.act is Act.SEND_STATE)
    return procedure.stages[last + 1 :]


def _reschedule(context: EventContext, procedure: Procedure, rate_bps: int, *, sharing: int) -> None:
    """Continue the current transfer at a new bandwidth and replan the later stages."""
    stage = procedure.stages[procedure.index]
    if stage.act is Act.SEND_STATE:
        return  # its time does not depend on the bandwidth
    if procedure.kind is ProcedureKind.RESYNC:
        changed = _reschedule_resync(context, procedure, stage, rate_bps)
    elif stage.act is Act.DRAIN:
        changed = _reschedule_flush(context, procedure, stage, rate_bps)
    elif stage.act is Act.PAUSE:
        changed = _reschedule_blackout(context, procedure, stage, rate_bps)
    else:
        changed = _reschedule_round(context, procedure, stage, rate_bps)
    if changed is None:
        return
    context.put_procedure(changed)
    now = changed.stages[changed.index]
    if now.act is Act.PAUSE:
        mark_if_unconverged(context, changed, now.volume_kib)
    context.call(Advance(changed.serial, changed.index), PRIORITY_OF[changed.kind], now.duration_us)
    left = changed.left_kib if changed.kind is ProcedureKind.RESYNC else now.volume_kib
    narration = explain_bandwidth_share(
        context.plan.name(changed.subject), left, rate_text_of(rate_bps), _share_reason(context, sharing)
    )
    context.record(narration, phase=now.phase, subject=changed.subject, duration_us=now.duration_us)


def _reschedule_round(context: EventContext, procedure: Procedure, stage: Stage, rate_bps: int) -> Procedure | None:
    """Reschedule the remainder of a round; None if the round ends at this instant."""
    elapsed_us = context.now_us - procedure.since_us
    if elapsed_us >= stage.duration_us:
        return None
    left_kib = stage.volume_kib - sent_part(stage, elapsed_us)
    held = context.vm(procedure.subject).assigned_mib
    progress = CopyProgress(left_kib, context.now_us - procedure.round_since_us, stage.round - 1)
    copy = plan_rest(context.plan, procedure.subject, held, rate_bps / BPS_PER_MBIT, progress=progress)
    stages = (
        *procedure.stages[: procedure.index],
        *copy_stages(context.plan, copy, stage.round),
        *_after_copy(procedure),
    )
    return replace(procedure, stages=stages, since_us=context.now_us, rate_bps=rate_bps)


def _reschedule_blackout(context: EventContext, procedure: Procedure, stage: Stage, rate_bps: int) -> Procedure | None:
    """Reschedule the final memory transfer; None if it ends at this instant."""
    elapsed_us = context.now_us - procedure.since_us
    if elapsed_us >= stage.duration_us:
        return None
    left_kib = stage.volume_kib - sent_part(stage, elapsed_us)
    pause_us = rest_us(context.plan, left_kib, rate_bps / BPS_PER_MBIT)
    now = replace(stage, duration_us=pause_us, volume_kib=left_kib)
    return replace(procedure.with_stage(now), since_us=context.now_us, rate_bps=rate_bps)


def sent_part(stage: Stage, elapsed_us: int) -> int:
    """Return the KiB that a round or the final transfer has sent after ``elapsed_us``, rounded down."""
    if elapsed_us >= stage.duration_us:
        return stage.volume_kib
    return stage.volume_kib * elapsed_us // stage.duration_us


def _begin_copy(context: EventContext, procedure: Procedure, stage: Stage) -> Procedure:
    if procedure.index or not procedure.left_kib:
        return procedure
    rate = current_shares(context.plan, context.state, context.now_us).get(procedure.serial, 0)
    timed = replace(stage, duration_us=copy_us(procedure.left_kib, rate // BITS_PER_KIB))
    return replace(procedure, stages=(timed, *procedure.stages[1:]), rate_bps=rate)


def _begin_flush(context: EventContext, procedure: Procedure, stage: Stage) -> Procedure:
    """Size a replication flush by the pair's unreplicated writes, and time it at its bandwidth share."""
    assert stage.pair is not None
    plan = context.plan
    is_restart = procedure.kind not in MOVEMENTS
    if is_restart and context.pair(stage.pair).state not in R2_WRITABLE:
        return procedure.with_stage(replace(stage, duration_us=0))  # another group has failed this volume back

    volume_kib = drain_kib(plan, context.state, stage.pair, context.now_us)
    volume_kib += saved_kib(plan, context.state, procedure.subject, procedure.stages[: procedure.index + 1])

    rate_bps = 0
    if volume_kib:
        context.put_procedure(procedure)  # shares are read from the state, which must show the new stage
        rates_bps = current_shares(plan, context.state, context.now_us, starting=procedure.serial)
        rate_bps = rates_bps.get(procedure.serial, 0)

    duration_us = copy_us(volume_kib, rate_bps // BITS_PER_KIB)
    if _will_time_out(procedure):
        duration_us = min(duration_us, stage.duration_us)  # the planned stage ends at the pending timeout
    flush = replace(stage, volume_kib=volume_kib, duration_us=duration_us)
    return replace(procedure.with_stage(flush), rate_bps=rate_bps)


def _reschedule_flush(context: EventContext, procedure: Procedure, stage: Stage, rate_bps: int) -> Procedure | None:
    """Reschedule the remainder of a replication flush; None if the resource's pending timeout ends it first."""
    if _will_time_out(procedure):
        return None
    left_kib = stage.volume_kib - stage.volume_kib * (context.now_us - procedure.since_us) // stage.duration_us
    timed = replace(stage, volume_kib=left_kib, duration_us=copy_us(left_kib, rate_bps // BITS_PER_KIB))
    return replace(procedure.with_stage(timed), since_us=context.now_us, rate_bps=rate_bps)


def _will_time_out(procedure: Procedure) -> bool:
    return procedure.stages[procedure.index + 1].act is Act.TERMINATE


def _reschedule_resync(context: EventContext, procedure: Procedure, stage: Stage, rate_bps: int) -> Procedure | None:
    elapsed_us = context.now_us - procedure.since_us
    left_kib = procedure.left_kib - procedure.left_kib * elapsed_us // stage.duration_us
    timed = replace(stage, duration_us=copy_us(left_kib, rate_bps // BITS_PER_KIB))
    return replace(procedure.with_stage(timed), since_us=context.now_us, rate_bps=rate_bps, left_kib=left_kib)


def _share_reason(context: EventContext, sharing: int) -> Message:
    if sharing > 1:
        return msg_n(
            "{n} other transfer is in progress; transfers on the same link share its bandwidth equally.",
            "{n} other transfers are in progress; transfers on the same link share its bandwidth equally.",
            sharing - 1,
        )
    if context.state.degraded:
        return msg(
            "No other transfer is in progress; it gets all the bandwidth the link provides in its current state."
        )
    return msg("No other transfer is in progress, so it gets the full bandwidth.")
