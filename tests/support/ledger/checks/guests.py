"""The captions on VMs that stop, start, move and run again."""

from collections.abc import Collection, Sequence
from copy import replace

from tests.support.ledger import readings
from tests.support.ledger.claims import IN_CAPTIONS, Claim, checks
from tests.support.ledger.events import (
    Event,
    at_places,
    beginnings,
    ends,
    lasting,
    match_events,
    start_of_latest_action,
)
from tests.support.ledger.ledger import Ledger, Span
from tests.support.ledger.phrases import LAST_OF, Listed, expect, reads_as

_FROZEN = frozenset({"stalled", "paused-critical"})


def _is_in_move(ledger: Ledger, span: Span) -> bool:
    """Whether it begins while its VM migrates, or one of the VM's volumes moves."""
    own = {span.subject, *ledger.design.vm(span.subject).luns}
    moves = (*ledger.spans(readings.migrations), *ledger.spans(readings.volume_moves))
    return any(move.subject in own and move.first <= span.first <= move.end for move in moves)


def _entering(ledger: Ledger, conditions: Collection[str], *, after: Collection[str] = readings.POWERED) -> list[Event]:
    """Return when a VM comes into one of the conditions, on which node."""
    events = []
    for span in ledger.spans(readings.conditions):
        if span.value not in conditions or not span.first:
            continue
        was = ledger.condition(span.subject, span.first - 1)
        if was in after:
            (event,) = beginnings(" ".join(sorted(conditions)), [span])
            is_no_news = was in conditions or was == "stopping"
            is_minor = event.is_minor or is_no_news or (span.value != "lost" and _is_in_move(ledger, span))
            events.append(replace(event, place=ledger.host(span.subject, span.first), is_minor=is_minor))
    return events


def _match_on_nodes(claim: Claim, events: list[Event]) -> list[Event]:
    """Match the events of the VMs, on the nodes if any are named. "The last of" has only the node of the latest."""
    tests = [at_places(claim.listed("nodes", "nodes"))] if claim.has("nodes") else []
    if getattr(claim["who"], "text", None) != LAST_OF:
        return match_events(claim, claim.listed("who", "vms"), events, *tests)
    matched = match_events(claim, Listed(frozenset(), dict(claim["who"].params)["count"]), events)
    last = max(matched, key=lambda event: event.index)
    expect(all(test([last]) for test in tests), f"the last is on {last.place}")
    return matched


@checks(IN_CAPTIONS, "{who} goes down with {nodes}")
def lost_with_node(claim: Claim) -> None:
    _match_on_nodes(claim, _entering(claim.ledger, {"lost"}))


@checks(IN_CAPTIONS, "{who} goes down on {nodes}", "{who} is turned off on {nodes}")
def goes_down(claim: Claim) -> None:
    _match_on_nodes(claim, _entering(claim.ledger, {"failed", "off"}))


@checks(IN_CAPTIONS, "{who} shuts down on {nodes}")
def shuts_down(claim: Claim) -> None:
    _match_on_nodes(claim, _entering(claim.ledger, {"stopping"}))


@checks(IN_CAPTIONS, "The shutdown of {who} is cut short")
def shutdown_is_cut_short(claim: Claim) -> None:
    events = beginnings("crashed in shutdown", claim.ledger.spans(readings.crashed_in_shutdown))
    match_events(claim, claim.listed("who", "vms"), events)


@checks(IN_CAPTIONS, "{who} is put to sleep to free memory on {nodes}")
def is_saved(claim: Claim) -> None:
    for event in _match_on_nodes(claim, _entering(claim.ledger, {"saving"})):
        expect(claim.ledger.states[event.index].procedure_of(event.subject).is_preemption, "it is saved for a move")


@checks(IN_CAPTIONS, "{who} stops responding on {nodes}", "{who} is paused on {nodes}")
def freezes(claim: Claim) -> None:
    _match_on_nodes(claim, _entering(claim.ledger, _FROZEN))


def _unreachable(claim: Claim, *, has_booted: bool) -> list[Event]:
    ledger = claim.ledger
    events = _entering(ledger, {"unreachable"})
    after_boot = [event for event in events if ledger.condition(event.subject, event.index - 1) == "starting"]
    return after_boot if has_booted else events


@checks(IN_CAPTIONS, "Users can no longer reach {who} on {nodes}")
def is_cut_off(claim: Claim) -> None:
    _match_on_nodes(claim, _unreachable(claim, has_booted=False))


@checks(IN_CAPTIONS, "{who} has started, but users cannot reach it yet")
def awaits_clients(claim: Claim) -> None:
    events = _match_on_nodes(claim, _unreachable(claim, has_booted=True))
    latest = max(event.index for event in events)
    waiting = [event.subject for event in events if claim.ledger.condition(event.subject, latest) == "unreachable"]
    expect(claim["n"] <= len(waiting), f"only {waiting} still wait")


@checks(IN_CAPTIONS, "The IP addresses change. Updating DNS and its caches is assumed to take {time}.")
def readdressing_time(claim: Claim) -> None:
    expect(claim.ledger.design.replica.changes_addresses, "the VMs keep their addresses")
    claim.expect_time(claim.ledger.design.replica.readdress_ms * 1000)


@checks(IN_CAPTIONS, "The subnet moves too. Changing the gateway and the routes is assumed to take {time}.")
def subnet_time(claim: Claim) -> None:
    expect(not claim.ledger.design.replica.changes_addresses, "the VMs get new addresses")
    claim.expect_time(claim.ledger.design.replica.move_subnet_ms * 1000)


def _starts(ledger: Ledger, *, is_boot: bool) -> list[Event]:
    events = _entering(ledger, {"starting"}, after={*readings.POWERED, "off", "failed", "saved", "lost"})
    return [event for event in events if (event.span in ledger.boots) == is_boot]


@checks(IN_CAPTIONS, "{who} starts on {nodes}")
def starts(claim: Claim) -> None:
    _match_on_nodes(claim, _starts(claim.ledger, is_boot=True))


@checks(IN_CAPTIONS, "{who} starts from its copy on {nodes}")
def starts_from_replica(claim: Claim) -> None:
    ledger, design = claim.ledger, claim.ledger.design
    for event in _match_on_nodes(claim, _starts(ledger, is_boot=True)):
        outage = next(outage for outage in ledger.outages if outage.overlaps(event.span))
        sites = {design.node(ledger.host(event.subject, index)).site for index in range(outage.first, event.index + 1)}
        expect(design.replica and len(sites) > 1, f"{event.subject} starts at the site where it stopped")


@checks(IN_CAPTIONS, "{who} wakes up on {nodes}")
def is_restored(claim: Claim) -> None:
    _match_on_nodes(claim, _starts(claim.ledger, is_boot=False))


def returns(ledger: Ledger) -> list[Event]:
    events = ends("back", ledger.outages)
    return [replace(event, is_minor=event.is_minor or _is_in_move(ledger, event.span)) for event in events]


@checks(IN_CAPTIONS, "{who} runs again after {time}")
def runs_again(claim: Claim) -> None:
    ledger = claim.ledger
    starts = [span for span in ledger.spans(readings.conditions) if span.value == "starting"]
    events = [event for event in returns(ledger) if any(map(event.span.overlaps, starts))]
    match_events(claim, claim.listed("who", "vms"), events, lasting(claim))


@checks(IN_CAPTIONS, "{who} continues without a restart after {time}")
def continues(claim: Claim) -> None:
    events = [event for event in returns(claim.ledger) if not claim.ledger.has_boot(event.span)]
    match_events(claim, claim.listed("who", "vms"), events, lasting(claim))


@checks(IN_CAPTIONS, "{who} cannot start")
def cannot_start(claim: Claim) -> None:
    events = beginnings("blocked", claim.ledger.spans(readings.blocked))
    backup_vms = claim.ledger.backup_vms
    events = [replace(event, is_minor=True) if event.subject in backup_vms else event for event in events]
    match_events(claim, claim.listed("who", "vms"), [event for event in events if event.place != "host-off"])


@checks(IN_CAPTIONS, "{n} VM stays off as planned, to be restored from backup.", "{n} VM stays off as planned")
def stays_off_as_planned(claim: Claim) -> None:
    off = claim.ledger.backup_vms - claim.ledger.serving(claim.last)
    expect(0 < claim["n"] <= len(off), f"of the backup tiers, {sorted(off)} are off")


@checks(IN_CAPTIONS, "{who} moves to {nodes} in {time}, without a restart", "{who} moves to {nodes} in {time}")
def arrives(claim: Claim) -> None:
    ledger, is_live = claim.ledger, "without a restart" in claim.message.text
    events = []
    for event in ends("arrival", ledger.spans(readings.migrations)):
        kind, source, target, _ = event.span.value
        if ledger.has_arrived(replace(event.span, value=source)) and is_live == (kind == "live-migration"):
            events.append(replace(event, place=target))

    def takes_that_long(chosen: Sequence[Event]) -> bool:
        start_us = min(event.span.start_us for event in chosen)
        return reads_as(claim["time"], max(event.span.end_us for event in chosen) - start_us)

    match_events(claim, claim.listed("who", "vms"), events, at_places(claim.listed("nodes", "nodes")), takes_that_long)


@checks(IN_CAPTIONS, "The longest pause was {time}.", "The longest downtime was {time}.")
def longest_in_moves(claim: Claim) -> None:
    moves = [event.span for event in claim.memory.topic]
    outages = [outage for outage in claim.ledger.outages if any(map(outage.overlaps, moves))]
    outages = [outage for outage in outages if outage.value != "held"]  # the arrays' pause has its own caption
    expect(moves, "the sentence before names no moves")
    start_us, end_us = min(move.start_us for move in moves), max(move.end_us for move in moves)
    outages = [outage for outage in outages if outage.end_us > start_us and outage.start_us < end_us]
    expect(outages and all(outage.end <= claim.last for outage in outages), "no outage of these moves has ended")
    expect("pause" not in claim.message.text or not any(map(claim.ledger.has_boot, outages)), "a VM has restarted")
    claim.expect_time(max(outage.length_us for outage in outages))


@checks(IN_CAPTIONS, "{who} is on the way to {nodes}")
def is_moving(claim: Claim) -> None:
    moves = readings.migrations(claim.state)
    lasting_moves = (span for span in claim.ledger.spans(readings.migrations) if span.holds_in(claim.last))
    since, now_us = start_of_latest_action(claim), claim.passage.time_us
    new = {move.subject for move in lasting_moves if move.first > since and move.start_us < now_us}
    vms = claim.listed("who", "vms")
    expect(vms.count and vms.is_between(new, moves), f"{sorted(moves)} are moving")
    targets = {target for vm_id, (_, _, target, _) in moves.items() if vm_id in vms.named or not vms.named}
    least = targets if vms.named or vms.count == len(moves) else ()
    expect(claim.listed("nodes", "nodes").is_between(least, targets), f"they go to {sorted(targets)}")


@checks(IN_CAPTIONS, "{who} reaches its disks only by a detour", "{who} runs at {site}, but its disks are at {other}")
def is_redirected(claim: Claim) -> None:
    """The sentence after it names the nodes that carry the I/O."""
    ledger, design, sentences = claim.ledger, claim.ledger.design, claim.passage.sentences
    carriers = replace(claim, message=sentences[sentences.index(claim.message) + 1]).listed("nodes", "nodes")
    events = beginnings("redirected", ledger.spans(readings.redirected))
    events = [replace(event, is_minor=event.is_minor or event.span.is_over) for event in events]
    matched = match_events(claim, claim.listed("who", "vms"), events, at_places(carriers))
    for event in matched if claim.has("site") else ():
        claim.expect_names("site", "sites", {design.node(ledger.host(event.subject, event.index)).site})
        pairs = map(ledger.states[event.index].pair, design.vm(event.subject).luns)
        claim.expect_names("other", "sites", {design.site_of(side) for pair in pairs for side in pair.arrays_writable})


@checks(IN_CAPTIONS, "Access to the Cluster Shared Volume is slower, because it is redirected through {nodes}.")
def is_redirected_through(claim: Claim) -> None:
    claim.expect_names("nodes", "nodes", {event.place for event in claim.memory.topic if event.sort == "redirected"})


@checks(IN_CAPTIONS, "{who} has direct disk access again")
def has_direct_access(claim: Claim) -> None:
    direct = claim.ledger.serving(claim.last) - readings.redirected(claim.state).keys()
    events = ends("direct", claim.ledger.spans(readings.redirected))
    match_events(
        claim,
        claim.listed("who", "vms"),
        [replace(event, is_minor=True) for event in events if event.subject in direct],
    )
