"""Degraded links: the effect of packet loss and latency on heartbeats, mirrors, the witness and host paths.

The rules are in :mod:`designer.resilience.network.link_quality`; :mod:`designer.engine.transfer.bandwidth` adjusts
transfers. A link that is too degraded for its traffic is assumed to be down ("silent") until it is repaired:
immediately for mirrors and the witness, and for heartbeats after the expected time until the threshold is reached.
"""

from designer.base.units import US_PER_MS, milliseconds_text
from designer.engine.cluster.membership import contact, regroup_if_needed
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.link_quality import arbitration_us, qualities, quality_of_link
from designer.engine.kernel.state import Act, Degraded, Phase, Procedure, ProcedureKind, Stage
from designer.engine.narration.links import (
    explain_expected_silence,
    explain_heartbeats,
    explain_host_path,
    explain_late_heartbeats,
    explain_mirrors,
    explain_silence,
    explain_witness_path,
)
from designer.infrastructure.storage.racks import heartbeat_between_sites
from designer.infrastructure.topology.carriers import as_carried, carriers_of
from designer.model.array import ReplicationMode
from designer.model.link import NetworkLink, ReplicationLink, WitnessPath
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.network.link_quality import (
    MOST_MIRROR_LOSS_PPM,
    NO_DEGRADATION,
    WITNESS_RTT_US,
    Quality,
    beats_until_silent,
    mirror_rtt_limit_us,
    silent_after_us,
)


def degrade(context: EventContext, losses: tuple[Loss, ...]) -> tuple[str, ...]:
    """Apply packet loss and latency to links; return their ids for :func:`evaluate_links`."""
    named = {loss.id: loss.quality for loss in losses if loss.quality is not None}
    now = qualities(context.state)
    for link, quality in named.items():
        now[link] = now.get(link, NO_DEGRADATION).degraded(quality)
    return _store_qualities(context, now, tuple(named))


def restore(context: EventContext, losses: tuple[Loss, ...]) -> tuple[str, ...]:
    """Remove the given degradation from links, or all of it if the link itself is repaired; return their ids."""
    now = qualities(context.state)
    named = [loss for loss in losses if loss.kind is LossKind.LINK and loss.id in now]
    for loss in named:
        now[loss.id] = now[loss.id].restored(loss.quality)
    return _store_qualities(context, now, tuple(dict.fromkeys(loss.id for loss in named)))


def evaluate_links(context: EventContext, link_ids: tuple[str, ...]) -> None:
    """Apply the new quality of links to heartbeats, mirrors, witness paths and host paths."""
    for link_id in context.with_same_cause(link_ids):
        _evaluate_link(context, link_id)


def await_silence(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the expected time until packet loss reaches the heartbeat threshold."""
    link = context.plan.design.find(procedure.subject)
    assert isinstance(link, NetworkLink)
    delay_ms, threshold = heartbeat_between_sites(context.plan.design)
    narration = explain_expected_silence(
        link.name,
        threshold,
        time_us=stage.duration_us,
        beats=beats_until_silent(qualities(context.state)[link.id].loss_ppm, threshold),
        delay=milliseconds_text(delay_ms * US_PER_MS),
    )
    context.record_stage(narration, stage, subject=link.id, before="degraded")


def fall_silent(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Stop the heartbeats over the link and let the cluster regroup."""
    link, before = procedure.subject, contact(context)
    context.set(silent=(*context.state.silent, link))
    narration = explain_silence(context.plan.name(link))
    context.record(narration, phase=stage.phase, subject=link, before="degraded", after="silent")
    regroup_if_needed(context, contact_changed=contact(context) != before)
    context.reevaluate()


def _store_qualities(context: EventContext, now: dict[str, Quality], changed: tuple[str, ...]) -> tuple[str, ...]:
    """Store the link qualities in design order and cancel the expected heartbeat loss of changed links."""
    if not changed:
        return ()
    degraded = tuple(
        Degraded(link.id, now[link.id].loss_ppm, now[link.id].latency_us)
        for link in context.plan.design.links()
        if now.get(link.id, NO_DEGRADATION) != NO_DEGRADATION
    )
    context.set(degraded=degraded)
    for link_id in changed:
        context.drop_procedure_of(link_id)
        if isinstance(context.plan.design.find(link_id), NetworkLink):
            _set_silent(context, link_id, on=False)
    return changed


def _evaluate_link(context: EventContext, link_id: str) -> None:
    link = context.plan.design.find(link_id)
    quality = qualities(context.state).get(link_id, NO_DEGRADATION)
    match link:
        case NetworkLink():
            _evaluate_heartbeats(context, link, quality)
            for carried in context.plan.design.replication_links:
                if link in carriers_of(context.plan.design, carried):
                    _evaluate_mirrors(context, carried)
        case ReplicationLink():
            _evaluate_mirrors(context, link)
        case WitnessPath():
            _evaluate_witness_path(context, link, quality)
        case _ if quality != NO_DEGRADATION:
            narration = explain_host_path(context.plan.name(link_id), quality)
            context.record(narration, phase=Phase.DETECT, subject=link_id, before="degraded")


def _set_silent(context: EventContext, link_id: str, *, on: bool) -> None:
    others = tuple(other for other in context.state.silent if other != link_id)
    wanted = (*others, link_id) if on else others
    if wanted != context.state.silent:
        context.set(silent=wanted)


# --- heartbeats ---


def _evaluate_heartbeats(context: EventContext, link: NetworkLink, quality: Quality) -> None:
    if quality == NO_DEGRADATION:
        return
    delay_ms, threshold = heartbeat_between_sites(context.plan.design)
    wait_us = silent_after_us(quality, link.rtt_us, delay_ms, threshold)
    if wait_us is None:
        narration = explain_heartbeats(link, quality, delay_ms=delay_ms, threshold=threshold)
        context.record(narration, phase=Phase.DETECT, subject=link.id, before="degraded")
    elif wait_us == 0:
        _set_silent(context, link.id, on=True)
        narration = explain_late_heartbeats(
            link.name,
            milliseconds_text(link.rtt_us + quality.latency_us),
            delay=milliseconds_text(delay_ms * US_PER_MS),
            is_late=link.rtt_us + quality.latency_us > delay_ms * US_PER_MS,
        )
        context.record(narration, phase=Phase.DETECT, subject=link.id, before="degraded", after="silent")
    else:
        stages = (Stage(Phase.DETECT, Act.AWAIT_SILENCE, wait_us), Stage(Phase.DETECT, Act.FALL_SILENT))
        context.start(Procedure(0, ProcedureKind.HEARTBEAT_LOSS, link.id, "", "", stages))


# --- mirrors and the witness ---


def _evaluate_mirrors(context: EventContext, link: ReplicationLink) -> None:
    """Fracture the mirrors on a link whose RTT exceeds the product's limit or whose packet loss is too high."""
    quality, link = quality_of_link(context.plan.design, context.state, link), as_carried(context.plan.design, link)
    ends = {link.a, link.b}
    pairs = [
        pair
        for pair in context.plan.design.luns
        if pair.r2 is not None and {copy.array for copy in pair.copies} == ends
    ]
    limit_us = mirror_rtt_limit_us(pairs, context.plan.design)
    rtt_us = link.rtt_us + quality.latency_us
    too_far = limit_us is not None and quality.latency_us > 0 and rtt_us > limit_us
    too_lossy = quality.loss_ppm > MOST_MIRROR_LOSS_PPM
    was_silent = link.id in context.state.silent
    _set_silent(context, link.id, on=bool(pairs) and (too_far or too_lossy))
    is_silent = link.id in context.state.silent
    if quality == NO_DEGRADATION and not was_silent:
        return
    before = "silent" if was_silent else "degraded"
    after = "silent" if is_silent else "sound" if quality == NO_DEGRADATION else "degraded"
    narration = explain_mirrors(
        link,
        quality,
        exceeded_us=limit_us if too_far else None,
        is_silent=is_silent,
        is_synchronous=any(pair.mode is ReplicationMode.SYNC for pair in pairs),
    )
    context.record(narration, phase=Phase.DETECT, subject=link.id, before=before, after=after)


def _evaluate_witness_path(context: EventContext, path: WitnessPath, quality: Quality) -> None:
    rtt_us = path.rtt_us + quality.latency_us
    too_far = quality.latency_us > 0 and rtt_us > WITNESS_RTT_US
    was_silent = path.id in context.state.silent
    _set_silent(context, path.id, on=too_far)
    if quality == NO_DEGRADATION and not was_silent:
        return
    narration = explain_witness_path(
        path, quality, too_far=too_far, time_us=arbitration_us(context.plan, context.state)
    )
    after = "silent" if too_far else "sound" if quality == NO_DEGRADATION else "degraded"
    context.record(
        narration, phase=Phase.DETECT, subject=path.id, before="silent" if was_silent else "degraded", after=after
    )
