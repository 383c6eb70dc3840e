"""What a degraded link is said to cost, and the warnings about a live migration that pauses too long."""

from collections.abc import Callable
from copy import replace
from math import sqrt

from designer.engine.kernel.state import ClusterState
from designer.model.design import Design
from tests.support.ledger import readings
from tests.support.ledger.checks.guests import returns
from tests.support.ledger.claims import AT_THE_END, IN_CAPTIONS, IN_RESULTS, Claim, Place, checks
from tests.support.ledger.events import at_places, ends, match_events, start_of_latest_action
from tests.support.ledger.ledger import Ledger, Span
from tests.support.ledger.parts import parts_named
from tests.support.ledger.phrases import amount_of, expect

_AT_THE_CHANGE = (*IN_RESULTS, *IN_CAPTIONS)
_EVERYWHERE = (*_AT_THE_CHANGE, *AT_THE_END)
_MINUTE_US = 60_000_000


def _instant(claim: Claim) -> list[ClusterState]:
    """Return the states that the sentence can be about: of the action's or the caption's instant, or the last."""
    ledger = claim.ledger
    if claim.passage.place in AT_THE_END:
        return [claim.state]
    first = claim.last if claim.passage.place is Place.CAPTION else claim.passage.first + 1
    return [ledger.states[index] for index in ledger.rest_of_instant(first)]


def _expect_in_instant(claim: Claim, test: Callable[[ClusterState], object], truth: str) -> None:
    expect(any(state.degraded and test(state) for state in _instant(claim)), truth)


def _ids(links) -> set[str]:
    return {link.id for link in links}


def _is_degraded(state: ClusterState, links) -> bool:
    return not _ids(links).isdisjoint(degraded.link for degraded in state.degraded)


def _latencies_us(state: ClusterState, links) -> list[int]:
    return [degraded.latency_us for degraded in state.degraded if degraded.link in _ids(links)]


def _replicating(design: Design, state: ClusterState, mode: str) -> set[str]:
    pairs = (pair for pair in state.pairs if pair.target is not None)
    copied = {pair.id for pair in pairs if pair.state.name in {"SYNCHRONIZED", "CONSISTENT", "SYNC_IN_PROGRESS"}}
    return {lun.id for lun in design.luns if lun.id in copied and lun.mode == mode}


def _round_trips(link) -> int:
    """The manual: a synchronous write takes one round trip, or two over iSCSI, unless the link states more."""
    return link.round_trips or (2 if link.protocol == "iscsi" else 1)


def _has_pool_over_racks(design: Design) -> bool:
    return any(pool.site is None for pool in design.pools)


def _write_delays_us(design: Design, state: ClusterState) -> set[int]:
    """Return what a write can wait: the latency of its link, of a route below it, or of both, for each round trip."""
    of_routes = _latencies_us(state, design.network_links)
    if _has_pool_over_racks(design):
        return set(of_routes)
    delays_us = set()
    for link in design.replication_links if _replicating(design, state, "sync") else ():
        own_us = sum(_latencies_us(state, [link]))
        delays_us.update(_round_trips(link) * (own_us + route_us) for route_us in (0, *of_routes))
    return delays_us - {0}


@checks(
    _EVERYWHERE,
    "Every write now waits {time} longer",
    "Every mirrored write now waits {time} longer",
    "Every mirrored write now waits at least {time} longer",
)
def writes_wait(claim: Claim) -> None:
    design, said_us = claim.ledger.design, round(amount_of(claim["time"]))
    _expect_in_instant(claim, lambda state: said_us in _write_delays_us(design, state), "writes wait another time")
    if "mirrored" not in claim.message.text and not _has_pool_over_racks(design):
        used = {lun_id for vm in design.vms for lun_id in vm.luns}
        _expect_in_instant(claim, lambda state: used <= _replicating(design, state, "sync"), "some are not mirrored")


@checks(IN_CAPTIONS, "This synchronous mirror needs {n} round trip for each write.")
def round_trips(claim: Claim) -> None:
    counts = set(map(_round_trips, claim.ledger.design.replication_links))
    expect(claim["n"] in counts, f"it needs {counts}")


@checks(_EVERYWHERE, "Some writes now wait for lost packets")
def writes_are_resent(claim: Claim) -> None:
    design = claim.ledger.design
    _expect_in_instant(claim, lambda state: any(link.loss_ppm for link in state.degraded), "no packet is lost")
    is_pool = _has_pool_over_racks(design)
    _expect_in_instant(claim, lambda state: is_pool or _replicating(design, state, "sync"), "no write is mirrored")


@checks(_EVERYWHERE, "Redirected disk I/O now waits {time} longer", "Redirected disk I/O now waits for lost packets")
def redirected_io_waits(claim: Claim) -> None:
    design = claim.ledger.design

    def crosses_sites(state: ClusterState) -> bool:
        return any(vm.through and design.node(vm.through).site != design.node(vm.node).site for vm in state.vms)

    _expect_in_instant(claim, crosses_sites, "no I/O is redirected to the other site")
    if claim.has("time"):
        said_us = round(amount_of(claim["time"]))
        _expect_in_instant(claim, lambda state: said_us in _latencies_us(state, design.network_links), "it is another")
    else:
        _expect_in_instant(claim, lambda state: any(link.loss_ppm for link in state.degraded), "no packet is lost")


@checks(_EVERYWHERE, "Disk I/O over the link now waits {time} longer")
def host_path_waits(claim: Claim) -> None:
    said_us, paths = round(amount_of(claim["time"])), claim.ledger.design.san_links
    _expect_in_instant(claim, lambda state: said_us in _latencies_us(state, paths), "no host path has that latency")


_HOLDS: dict[str, Callable[[Design, ClusterState], object]] = {
    "Traffic over the link slows down": lambda _, state: any(link.link not in state.silent for link in state.degraded),
    "Nothing changes while the link is down": lambda _, state: readings.broken_parts(state),
    "The second copy falls further behind": lambda design, state: _replicating(design, state, "async"),
    "The replicas fall behind": lambda _, state: state.replica.behind,
    "The link is slower, but no replica falls behind": lambda _, state: not state.replica.behind,
    "The link is too poor for replication": lambda design, state: _ids(design.replication_links) & set(state.silent),
    "The link is too poor for the servers to stay in contact": lambda design, state: (
        _ids(design.network_links) & set(state.silent)
        or any(task.kind == "heartbeat-loss" for task in state.procedures)
    ),
    "The witness answers more slowly": lambda design, state: _is_degraded(state, design.witness_paths),
    "The witness no longer answers in time over the link": lambda design, state: (
        _ids(design.witness_paths) & set(state.silent)
    ),
    "Moving a VM to the other site now takes longer": lambda design, state: _is_degraded(state, design.network_links),
    "The migration in progress slows down": lambda design, state: (
        _is_degraded(state, design.network_links) and readings.migrations(state)
    ),
}


@checks(_AT_THE_CHANGE, *_HOLDS)
def effect_holds(claim: Claim) -> None:
    holds = _HOLDS[claim.message.text]
    _expect_in_instant(claim, lambda state: holds(claim.ledger.design, state), "the state does not show it")


@checks(IN_CAPTIONS, "Degraded: {parts}.")
def degrades(claim: Claim) -> None:
    said = {part.removesuffix("~") for part in parts_named(claim.ledger.design, claim["parts"])}
    expect(said <= readings.degraded_links(claim.state).keys(), "it is not degraded")


@checks(_AT_THE_CHANGE, "{parts} is no longer slow")
def recovers(claim: Claim) -> None:
    said = set(parts_named(claim.ledger.design, claim["parts"]))
    spans = claim.ledger.spans(readings.degraded_links)
    recovered = {span.subject for span in spans if claim.passage.first < span.end <= claim.last}
    expect(said <= recovered, f"those that recover are {sorted(recovered)}")


@checks(IN_CAPTIONS, "Its latency (RTT) is now {rtt}, and the arrays tolerate {limit}.")
def exceeds_limit(claim: Claim) -> None:
    design, rtt_us = claim.ledger.design, round(amount_of(claim["rtt"]))
    expect(rtt_us > amount_of(claim["limit"]), "that is within the limit")
    usual_us = {link.rtt_us for link in (*design.network_links, *design.replication_links)}
    added_us = [degraded.latency_us for degraded in claim.state.degraded]
    sums_us = {*added_us, *(first + second for first in added_us for second in added_us)}
    expect(any(rtt_us - sum_us in usual_us for sum_us in sums_us), "no link has that latency")


def _mbit(rate) -> float:
    number, unit = str(rate).replace(",", "").split("\u00a0")
    return float(number) * {"Mbit/s": 1, "Gbit/s": 1000}[unit]


@checks(IN_CAPTIONS, "A live migration gets at most {rate} instead of {usual}.")
def migration_bandwidth(claim: Claim) -> None:
    """The manual gives one connection a window for each round trip, and under loss the Mathis rate. SMB has four."""
    design, said_mbit = claim.ledger.design, _mbit(claim["rate"])
    settings = design.cluster.migration
    expect(said_mbit < _mbit(claim["usual"]) <= max(link.rate_mbit for link in design.network_links), "it is not less")
    rates_mbit = []
    for degraded in claim.state.degraded:
        rtt_us = max(design.find(degraded.link).rtt_us + degraded.latency_us, 100)
        window_bits = (settings.tcp_window_kib or 10**9) * 8192
        if degraded.loss_ppm:
            window_bits = min(window_bits, 1460 * 8 * sqrt(1.5e6 / degraded.loss_ppm))
        rates_mbit += [count * window_bits / rtt_us * 100 / settings.efficiency_percent for count in (1, 4)]
    expect(any(abs(said_mbit - rate) <= max(1, rate / 20) for rate in rates_mbit), f"it is one of {rates_mbit}")


def _long_final_copies(state: ClusterState) -> dict[str, bool]:
    """Return the VMs that are paused for a final copy of over a minute."""
    pausing = (task for task in state.procedures if task.stage is not None and task.stage.act == "pause")
    live = (task for task in pausing if task.kind == "live-migration")
    return {task.subject: True for task in live if task.stage.duration_us > _MINUTE_US}


def _is_unconverged(ledger: Ledger, span: Span) -> bool:
    return any(map(span.overlaps, ledger.spans(_long_final_copies)))


@checks(IN_RESULTS, "the memory copy of {what} does not converge")
@checks(
    (Place.RESULT, Place.ENDING), "The memory copy of {what} did not converge, so its downtime cannot be estimated."
)
def does_not_converge(claim: Claim) -> None:
    ledger = claim.ledger
    outages = [outage for outage in ledger.outages if claim.passage.first < outage.end and outage.first <= claim.last]
    truth = {outage.subject for outage in outages if _is_unconverged(ledger, outage)}
    least = truth if claim.passage.place is Place.ENDING else ()
    expect(claim.listed("what", "vms").is_between(least, truth), f"they are {sorted(truth)}")


@checks((Place.ENDING,), "Another outage lasted {time}.")
def other_outage(claim: Claim) -> None:
    ledger = claim.ledger
    claim.expect_time(
        *(span.length_us for span in ledger.outages if span.is_over and not _is_unconverged(ledger, span))
    )


@checks(IN_CAPTIONS, "The network is too slow to move {who} unnoticed")
def too_slow(claim: Claim) -> None:
    truth = {span.subject for span in claim.ledger.spans(_long_final_copies) if span.first <= claim.last}
    expect(claim.listed("who", "vms").is_between((), truth), f"they are {sorted(truth)}")


@checks(IN_CAPTIONS, "{who} finally arrives on {nodes}")
def finally_arrives(claim: Claim) -> None:
    ledger, events = claim.ledger, []
    for event in ends("arrival", ledger.spans(readings.migrations)):
        _, source, target, _ = event.span.value
        if ledger.has_arrived(replace(event.span, value=source)) and _is_unconverged(ledger, event.span):
            events.append(replace(event, place=target))
    match_events(claim, claim.listed("who", "vms"), events, at_places(claim.listed("nodes", "nodes")))


@checks(IN_CAPTIONS, "{who} runs again")
def runs_again(claim: Claim) -> None:
    unconverged = [event for event in returns(claim.ledger) if _is_unconverged(claim.ledger, event.span)]
    match_events(claim, claim.listed("who", "vms"), unconverged)


def _tolerance_us(claim: Claim) -> int:
    return claim.ledger.design.cluster.migration.tcp_tolerance_ms * 1000


def _without_sessions(claim: Claim, *, after: int) -> set[str]:
    """Return the VMs whose pause has ended by the claim's end, after more than TCP tolerates."""
    ledger = claim.ledger
    ended = (outage for outage in ledger.outages if after < outage.end <= claim.last)
    too_long = (outage for outage in ended if outage.length_us > _tolerance_us(claim))
    return {outage.subject for outage in too_long if ledger.condition(outage.subject, outage.end - 1) == "paused"}


@checks(IN_RESULTS, "users' sessions drop")
def sessions_drop(claim: Claim) -> None:
    expect(_without_sessions(claim, after=claim.passage.first), "no pause was that long")


@checks(IN_CAPTIONS, "The users of {who} lose their connections")
def users_lose_connections(claim: Claim) -> None:
    truth = _without_sessions(claim, after=start_of_latest_action(claim))
    expect(claim.listed("who", "vms").is_between((), truth), f"they are {sorted(truth)}")


@checks(IN_CAPTIONS, "TCP sessions drop after a pause of more than {time}.")
def tolerance(claim: Claim) -> None:
    claim.expect_time(_tolerance_us(claim))
