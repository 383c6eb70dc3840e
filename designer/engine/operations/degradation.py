"""Degraded links: the effect of packet loss and latency on heartbeats, mirrors, the witness and host paths.

The rules are in :mod:`designer.resilience.network.link_quality`; :mod:`designer.engine.transfer.bandwidth` adjusts
transfers. A link that is too degraded for its traffic is assumed to be down ("silent") until it is repaired:
immediately for mirrors and the witness, and for heartbeats after the expected time until the threshold is reached.
"""

from designer.base.texts import Decimal, Message, msg
from designer.base.units import US_PER_MS, US_PER_S, milliseconds_text, seconds_text
from designer.engine.cluster.membership import contact, regroup_if_needed
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.event_queue import Priority
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage
from designer.engine.kernel.link_quality import arbitration_us, qualities, with_carrier
from designer.engine.kernel.state import Act, Degraded, Phase, Procedure, ProcedureKind, Stage
from designer.engine.kernel.step_kind import StepKind
from designer.model.link import NetworkLink, ReplicationLink, WitnessPath
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.failover.durations import heartbeat_between_sites
from designer.resilience.network.link_quality import (
    HORIZON_US,
    MOST_MIRROR_LOSS_PPM,
    NO_DEGRADATION,
    WITNESS_RTT_US,
    Quality,
    beats_until_silent,
    mirror_rtt_limit_us,
    silent_after_us,
    write_us,
)

_US_PER_DAY = 86_400 * US_PER_S
_UNKNOWN_DAYS = 36_500


def degrade(turn: EventContext, losses: tuple[Loss, ...]) -> tuple[str, ...]:
    """Apply packet loss and latency to links; return their ids for :func:`evaluate_links`."""
    named = {loss.id: loss.quality for loss in losses if loss.quality is not None}
    now = qualities(turn.state)
    for link, quality in named.items():
        old = now.get(link, NO_DEGRADATION)
        now[link] = Quality(quality.loss_ppm or old.loss_ppm, quality.latency_us or old.latency_us)
    return _store_qualities(turn, now, tuple(named))


def restore(turn: EventContext, losses: tuple[Loss, ...]) -> tuple[str, ...]:
    """Remove the given degradation from links, or all of it if the link itself is repaired; return their ids."""
    now = qualities(turn.state)
    named = [loss for loss in losses if loss.kind is LossKind.LINK and loss.id in now]
    for loss in named:
        old, gone = now[loss.id], loss.quality
        if gone is not None:
            now[loss.id] = Quality(0 if gone.loss_ppm else old.loss_ppm, 0 if gone.latency_us else old.latency_us)
        else:
            now[loss.id] = NO_DEGRADATION
    return _store_qualities(turn, now, tuple(dict.fromkeys(loss.id for loss in named)))


def evaluate_links(turn: EventContext, link_ids: tuple[str, ...]) -> None:
    """Apply the new quality of links to heartbeats, mirrors, witness paths and host paths."""
    cause = turn.cause
    for link_id in link_ids:
        turn.cause = cause
        _evaluate_link(turn, link_id)
    turn.cause = cause


def await_silence(turn: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the expected time until packet loss reaches the heartbeat threshold."""
    link = turn.plan.design.find(procedure.subject)
    assert isinstance(link, NetworkLink)
    delay_ms, threshold = heartbeat_between_sites(turn.plan.design)
    narration = Narration(
        msg(
            "On {line}, {threshold} consecutive heartbeats are expected to be lost after {time}",
            line=link.name,
            threshold=threshold,
            time=seconds_text(stage.duration_us / US_PER_S),
        ),
        msg(
            "At this packet loss, {beats} heartbeats, one every {delay}, pass on average until {threshold} "
            "consecutive ones are lost: (p⁻ᵏ − 1) ÷ (1 − p).",
            beats=beats_until_silent(qualities(turn.state)[link.id].loss_ppm, threshold),
            delay=milliseconds_text(delay_ms * US_PER_MS),
            threshold=threshold,
        ),
        msg("With less packet loss or a higher threshold, the nodes would stay connected."),
        "docs/model/quorum.md; S47; assumed",
        StepKind.HEARTBEAT_LOSS_EXPECTED,
    )
    turn.record_stage(narration, stage, subject=link.id, before="degraded")


def fall_silent(turn: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Stop the heartbeats over the link and let the cluster regroup."""
    link, before = procedure.subject, contact(turn)
    turn.set(silent=(*turn.state.silent, link))
    narration = Narration(
        msg("Heartbeats over {line} no longer get through", line=turn.plan.name(link)),
        msg("The number of consecutive lost or late heartbeats has reached the cluster's threshold."),
        msg("A better link would keep the nodes of both sites connected."),
        "docs/model/quorum.md; S47; assumed",
        StepKind.HEARTBEATS_LOST,
    )
    turn.record(narration, phase=stage.phase, subject=link, before="degraded", after="silent")
    regroup_if_needed(turn, contact_changed=contact(turn) != before)
    turn.call(EvaluateStorage(parts=True), Priority.STORAGE)
    turn.call(EvaluateGroups(), Priority.AVAILABILITY)


def _store_qualities(turn: EventContext, now: dict[str, Quality], changed: tuple[str, ...]) -> tuple[str, ...]:
    """Store the link qualities in design order and cancel the expected heartbeat loss of changed links."""
    if not changed:
        return ()
    degraded = tuple(
        Degraded(link.id, now[link.id].loss_ppm, now[link.id].latency_us)
        for link in turn.plan.design.links()
        if now.get(link.id, NO_DEGRADATION) != NO_DEGRADATION
    )
    turn.set(degraded=degraded)
    for link_id in changed:
        waiting = turn.state.procedure_of(link_id)
        if waiting is not None:
            turn.drop(waiting)
        if isinstance(turn.plan.design.find(link_id), NetworkLink):
            _set_silent(turn, link_id, on=False)
    return changed


def _evaluate_link(turn: EventContext, link_id: str) -> None:
    link = turn.plan.design.find(link_id)
    quality = qualities(turn.state).get(link_id, NO_DEGRADATION)
    match link:
        case NetworkLink():
            _evaluate_heartbeats(turn, link, quality)
            for carried in turn.plan.design.replication_links:
                if carried.carrier == link.id:
                    _evaluate_mirrors(turn, carried)
        case ReplicationLink():
            _evaluate_mirrors(turn, link)
        case WitnessPath():
            _evaluate_witness_path(turn, link, quality)
        case _:
            _record_host_path(turn, link_id)


def _set_silent(turn: EventContext, link_id: str, *, on: bool) -> None:
    others = tuple(other for other in turn.state.silent if other != link_id)
    wanted = (*others, link_id) if on else others
    if wanted != turn.state.silent:
        turn.set(silent=wanted)


# --- heartbeats ---


def _evaluate_heartbeats(turn: EventContext, link: NetworkLink, quality: Quality) -> None:
    if quality == NO_DEGRADATION:
        return
    delay_ms, threshold = heartbeat_between_sites(turn.plan.design)
    wait_us = silent_after_us(quality, link.rtt_us, delay_ms, threshold)
    if wait_us is None:
        _record_heartbeats(turn, link, quality)
    elif wait_us == 0:
        _set_silent(turn, link.id, on=True)
        narration = Narration(
            msg(
                "Every heartbeat over {line} is answered too late, after {rtt}",
                line=link.name,
                rtt=milliseconds_text(link.rtt_us + quality.latency_us),
            )
            if link.rtt_us + quality.latency_us > delay_ms * US_PER_MS
            else msg("Heartbeats over {line} no longer get through", line=link.name),
            msg(
                "A heartbeat counts as missed if its reply arrives after the next one is due; one is sent every "
                "{delay}.",
                delay=milliseconds_text(delay_ms * US_PER_MS),
            ),
            msg("With a longer heartbeat interval, the nodes would stay connected."),
            "docs/model/quorum.md; S47; assumed",
            StepKind.HEARTBEATS_LOST,
        )
        turn.record(narration, phase=Phase.DETECT, subject=link.id, before="degraded", after="silent")
    else:
        stages = (Stage(Phase.DETECT, Act.AWAIT_SILENCE, wait_us), Stage(Phase.DETECT, Act.FALL_SILENT))
        turn.start(Procedure(0, ProcedureKind.HEARTBEAT_LOSS, link.id, "", "", stages))


def _record_heartbeats(turn: EventContext, link: NetworkLink, quality: Quality) -> None:
    delay_ms, threshold = heartbeat_between_sites(turn.plan.design)
    if quality.loss_ppm:
        text = msg(
            "Heartbeats over {line} get through: {threshold} consecutive losses are expected once in {time}",
            line=link.name,
            threshold=threshold,
            time=_long_duration_text(beats_until_silent(quality.loss_ppm, threshold) * delay_ms * US_PER_MS),
        )
    else:
        text = msg("Heartbeats over {line} still arrive in time", line=link.name)
    narration = Narration(
        text,
        msg(
            "The threshold is {threshold} consecutive missed heartbeats, sent every {delay}; the simulation looks "
            "{horizon} ahead.",
            threshold=threshold,
            delay=milliseconds_text(delay_ms * US_PER_MS),
            horizon=seconds_text(HORIZON_US / US_PER_S, 0),
        ),
        msg("With a lower threshold, a link of this quality would partition the cluster."),
        "docs/model/quorum.md; S47; assumed",
        StepKind.HEARTBEATS_ARRIVE,
    )
    turn.record(narration, phase=Phase.DETECT, subject=link.id, before="degraded", after="degraded")


def _long_duration_text(time_us: int) -> Message:
    days = time_us // _US_PER_DAY
    if days >= _UNKNOWN_DAYS:
        return msg("more than a hundred years")
    if days:
        return msg("{value}\u00a0days", value=Decimal(time_us / _US_PER_DAY, 0))
    return msg("{value}\u00a0h", value=Decimal(time_us / (3600 * US_PER_S), 1))


# --- mirrors, the witness, host paths ---


def _evaluate_mirrors(turn: EventContext, link: ReplicationLink) -> None:
    """Fracture the mirrors on a link whose RTT exceeds the product's limit or whose packet loss is too high."""
    quality = with_carrier(link, qualities(turn.state))
    ends = {link.a, link.b}
    pairs = [
        pair for pair in turn.plan.design.luns if pair.r2 is not None and {copy.array for copy in pair.copies} == ends
    ]
    limit_us = mirror_rtt_limit_us(pairs)
    rtt_us = link.rtt_us + quality.latency_us
    too_far = limit_us is not None and quality.latency_us > 0 and rtt_us > limit_us
    too_lossy = quality.loss_ppm > MOST_MIRROR_LOSS_PPM
    was_silent = link.id in turn.state.silent
    _set_silent(turn, link.id, on=bool(pairs) and (too_far or too_lossy))
    is_silent = link.id in turn.state.silent
    if quality == NO_DEGRADATION and not was_silent:
        return
    text = msg(
        "A mirrored write over {link} takes {time} instead of {sound}",
        link=link.name,
        time=milliseconds_text(write_us(link, quality.latency_us)),
        sound=milliseconds_text(write_us(link)),
    )
    why = msg("The sum of the local write, the remote cache write, and each round trip at the link's current latency.")
    if is_silent and too_far:
        assert limit_us is not None
        text = msg(
            "The RTT of {link} is {rtt}; its mirrors tolerate {limit} and are fractured",
            link=link.name,
            rtt=milliseconds_text(rtt_us),
            limit=milliseconds_text(limit_us),
        )
        why = msg(
            "Above the product's latency limit, a mirror is fractured so that it does not delay every host write."
        )
    elif is_silent:
        text = msg("Packet loss on {link} is too high; its mirrors are fractured", link=link.name)
        why = msg(
            "Replication over IP is specified for up to 0.2\u00a0% packet loss; no mirror is assumed to tolerate more."
        )
    elif quality == NO_DEGRADATION:
        text = msg("{link} meets the requirements of its mirrors again", link=link.name)
        why = msg("Latency and packet loss are within the product's limits.")
    otherwise = msg("Writes would be acknowledged as fast as before, and the copies would stay in sync.")
    before = "silent" if was_silent else "degraded"
    after = "silent" if is_silent else "sound" if quality == NO_DEGRADATION else "degraded"
    narration = Narration(
        text, why, otherwise, "docs/model/links.md; S37, S57, S58; assumed", StepKind.REPLICATION_LINK_QUALITY
    )
    turn.record(narration, phase=Phase.DETECT, subject=link.id, before=before, after=after)


def _evaluate_witness_path(turn: EventContext, path: WitnessPath, quality: Quality) -> None:
    rtt_us = path.rtt_us + quality.latency_us
    too_far = quality.latency_us > 0 and rtt_us > WITNESS_RTT_US
    was_silent = path.id in turn.state.silent
    _set_silent(turn, path.id, on=too_far)
    if quality == NO_DEGRADATION and not was_silent:
        return
    if too_far:
        text = msg(
            "The witness does not respond in time over {path}: {rtt}", path=path.name, rtt=milliseconds_text(rtt_us)
        )
    elif quality == NO_DEGRADATION:
        text = msg("The witness responds in time over {path} again", path=path.name)
    else:
        text = msg(
            "Arbitration over {path} would take {time}",
            path=path.name,
            time=seconds_text(arbitration_us(turn.plan, turn.state) / US_PER_S, 2),
        )
    narration = Narration(
        text,
        msg("A file share must respond within {limit}.", limit=milliseconds_text(WITNESS_RTT_US)),
        msg("Arbitration would take its normal time."),
        "docs/model/links.md; S48; assumed",
        StepKind.WITNESS_PATH_QUALITY,
    )
    after = "silent" if too_far else "sound" if quality == NO_DEGRADATION else "degraded"
    turn.record(
        narration, phase=Phase.DETECT, subject=path.id, before="silent" if was_silent else "degraded", after=after
    )


def _record_host_path(turn: EventContext, link_id: str) -> None:
    quality = qualities(turn.state).get(link_id, NO_DEGRADATION)
    if quality == NO_DEGRADATION:
        return
    path = turn.plan.name(link_id)
    text = msg("Lost frames on {path} are retransmitted; I/O takes slightly longer", path=path)
    if quality.latency_us:
        text = msg(
            "I/O latency over {path} increases by {latency}",
            path=path,
            latency=milliseconds_text(quality.latency_us),
        )
    narration = Narration(
        text,
        msg("Fibre Channel retries lost I/O, and the disk still responds within its timeout."),
        msg("The guests would be unaffected."),
        "docs/model/links.md; assumed",
        StepKind.HOST_PATH_QUALITY,
    )
    turn.record(narration, phase=Phase.DETECT, subject=link_id, before="degraded", after="degraded")
