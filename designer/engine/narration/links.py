"""Step explanations for degraded links."""

from designer.base.texts import Decimal, Message, msg
from designer.base.units import US_PER_DAY, US_PER_H, US_PER_MS, US_PER_S, milliseconds_text, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.model.link import NetworkLink, ReplicationLink, WitnessPath
from designer.resilience.network.link_quality import (
    HORIZON_US,
    NO_DEGRADATION,
    WITNESS_RTT_US,
    Quality,
    beats_until_silent,
    write_us,
)

_UNKNOWN_DAYS = 36_500


def explain_expected_silence(line: str, threshold: int, *, time_us: int, beats: int, delay: Message) -> Narration:
    return Narration(
        msg(
            "On {line}, {threshold} consecutive heartbeats are expected to be lost after {time}",
            line=line,
            threshold=threshold,
            time=seconds_text(time_us / US_PER_S),
        ),
        msg(
            "At this packet loss, {beats} heartbeats, one every {delay}, pass on average until {threshold} "
            "consecutive ones are lost: (p⁻ᵏ − 1) ÷ (1 − p).",
            beats=beats,
            delay=delay,
            threshold=threshold,
        ),
        msg("With less packet loss or a higher threshold, the servers would stay connected."),
        "docs/model/quorum.md; S47; assumed",
        StepKind.HEARTBEAT_LOSS_EXPECTED,
    )


def explain_silence(line: str) -> Narration:
    return Narration(
        msg("Heartbeats over {line} no longer get through", line=line),
        msg("The number of consecutive lost or late heartbeats has reached the cluster's threshold."),
        msg("A better link would keep the servers of both sites connected."),
        "docs/model/quorum.md; S47; assumed",
        StepKind.HEARTBEATS_LOST,
    )


def explain_late_heartbeats(line: str, rtt: Message, *, delay: Message, is_late: bool) -> Narration:
    if is_late:
        what = msg("Every heartbeat over {line} is answered too late, after {rtt}", line=line, rtt=rtt)
    else:
        what = msg("Heartbeats over {line} no longer get through", line=line)
    why = msg(
        "A heartbeat counts as missed if its reply arrives after the next one is due; one is sent every {delay}.",
        delay=delay,
    )
    otherwise = msg("With a longer heartbeat interval, the servers would stay connected.")
    return Narration(what, why, otherwise, "docs/model/quorum.md; S47; assumed", StepKind.HEARTBEATS_LOST)


def explain_heartbeats(link: NetworkLink, quality: Quality, *, delay_ms: int, threshold: int) -> Narration:
    if quality.loss_ppm:
        text = msg(
            "On {line}, {threshold} consecutive lost heartbeats are expected once in {time}",
            line=link.name,
            threshold=threshold,
            time=_long_duration_text(beats_until_silent(quality.loss_ppm, threshold) * delay_ms * US_PER_MS),
        )
    else:
        text = msg("{line} is still fast enough for heartbeats", line=link.name)
    return Narration(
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


def explain_mirrors(
    link: ReplicationLink, quality: Quality, *, exceeded_us: int | None, is_silent: bool, is_synchronous: bool = True
) -> Narration:
    """Explain the latency of writes, or a fracture; ``exceeded_us`` is the RTT limit if the link exceeds it."""
    text = msg(
        "A mirrored write over {link} takes {time} instead of {sound}",
        link=link.name,
        time=milliseconds_text(write_us(link, quality.latency_us)),
        sound=milliseconds_text(write_us(link)),
    )
    why = msg("The sum of the local write, the remote write, and each round trip at the link's current latency.")
    if is_silent and exceeded_us is not None:
        text = msg(
            "The RTT of {link} is {rtt}; its mirrors tolerate {limit} and are fractured",
            link=link.name,
            rtt=milliseconds_text(link.rtt_us + quality.latency_us),
            limit=milliseconds_text(exceeded_us),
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
    elif not is_synchronous:
        text = msg("Host writes do not wait for {link}", link=link.name)
        why = msg("Only synchronous replication delays a write until the other copy has it.")
    otherwise = msg("The link would affect its mirrors as before.")
    return Narration(
        text, why, otherwise, "docs/model/links.md; S37, S57, S58; assumed", StepKind.REPLICATION_LINK_QUALITY
    )


def explain_witness_path(path: WitnessPath, quality: Quality, *, too_far: bool, time_us: int) -> Narration:
    if too_far:
        text = msg(
            "The witness does not respond in time over {path}: {rtt}",
            path=path.name,
            rtt=milliseconds_text(path.rtt_us + quality.latency_us),
        )
    elif quality == NO_DEGRADATION:
        text = msg("{path} is fast enough for the witness again", path=path.name)
    else:
        text = msg(
            "Arbitration over {path} would take {time}",
            path=path.name,
            time=seconds_text(time_us / US_PER_S, 2),
        )
    return Narration(
        text,
        msg("A file share must respond within {limit}.", limit=milliseconds_text(WITNESS_RTT_US)),
        msg("Arbitration would take its normal time."),
        "docs/model/links.md; S48; assumed",
        StepKind.WITNESS_PATH_QUALITY,
    )


def explain_host_path(path: str, quality: Quality) -> Narration:
    text = msg("Lost frames on {path} are retransmitted; I/O takes slightly longer", path=path)
    if quality.latency_us:
        text = msg(
            "I/O latency over {path} increases by {latency}",
            path=path,
            latency=milliseconds_text(quality.latency_us),
        )
    return Narration(
        text,
        msg("Lost I/O is retried. The delay is assumed to stay within the disk timeout."),
        msg("The guests would be unaffected."),
        "docs/model/links.md; assumed",
        StepKind.HOST_PATH_QUALITY,
    )


def _long_duration_text(time_us: int) -> Message:
    days = time_us // US_PER_DAY
    if days >= _UNKNOWN_DAYS:
        return msg("more than a hundred years")
    if days:
        return msg("{value}\u00a0days", value=Decimal(time_us / US_PER_DAY, 0))
    return msg("{value}\u00a0h", value=Decimal(time_us / US_PER_H, 1))
