"""The captions on volumes, pools and replicas."""

from copy import replace

from tests.support.ledger import readings
from tests.support.ledger.claims import IN_CAPTIONS, Claim, checks
from tests.support.ledger.events import Event, at_places, beginnings, ends, lasting, match_events
from tests.support.ledger.ledger import Ledger, Reading, Span
from tests.support.ledger.phrases import amount_of, expect

_BEGINNINGS: dict[str, tuple[Reading, str, str]] = {
    "{who} is no longer copied between the sites": (readings.unreplicated, "who", "luns"),
    "The two copies of {who} can now drift apart": (readings.split_volumes, "who", "luns"),
    "{who} stops serving data": (readings.offline_pools, "who", "pools"),
    "Copies of the data on {nodes} are unavailable": (readings.nodes_without_pool_copies, "nodes", "nodes"),
    "{who} no longer has an up-to-date copy at the other site": (readings.without_replica, "who", "vms"),
}
"""Each title with the reading that begins to hold, the argument that lists its subjects, and their collection."""
_ENDS: dict[str, tuple[Reading, str, str]] = {
    "{who} is up to date at both sites again": (readings.unreplicated, "who", "luns"),
    "{who} serves data again": (readings.offline_pools, "who", "pools"),
    "The copies of the data on {nodes} are complete again": (readings.nodes_without_pool_copies, "nodes", "nodes"),
    "{who} has an up-to-date copy at the other site again": (readings.without_replica, "who", "vms"),
}


def _is_in_swap(ledger: Ledger, event: Event) -> bool:
    """Whether a volume changes only while a VM or the volume itself changes sides."""
    state = ledger.states[event.span.first]
    if event.subject not in readings.writable_sides(ledger.states[0]):
        return False
    users = {vm.id for vm in ledger.design.vms if event.subject in vm.luns}
    return state.pair(event.subject).state.name == "FAILED_OVER" or not users.isdisjoint(readings.migrations(state))


def _minor_in_swaps(ledger: Ledger, events: list[Event]) -> list[Event]:
    return [replace(event, is_minor=event.is_minor or _is_in_swap(ledger, event)) for event in events]


@checks(IN_CAPTIONS, *_BEGINNINGS)
def begins(claim: Claim) -> None:
    reading, key, collection = _BEGINNINGS[claim.message.text]
    events = beginnings(claim.message.text, claim.ledger.spans(reading))
    match_events(claim, claim.listed(key, collection), _minor_in_swaps(claim.ledger, events))


@checks(IN_CAPTIONS, *_ENDS)
def is_over(claim: Claim) -> None:
    reading, key, collection = _ENDS[claim.message.text]
    events = ends(claim.message.text, claim.ledger.spans(reading))
    narrated = match_events(claim, claim.listed(key, collection), _minor_in_swaps(claim.ledger, events))
    again = {event.subject for event in narrated} & reading(claim.state).keys()
    expect(not again, f"by then, that no longer holds for {sorted(again)}")


def _expect_time_of_copies(claim: Claim, reading: Reading) -> list[Span]:
    """Expect the time from the first beginning to the last end of the copies that the caption's title is about."""
    ended = {(event.subject, event.span.end_us) for event in claim.memory.topic}
    copies = [span for span in claim.ledger.spans(reading) if span.is_over and (span.subject, span.end_us) in ended]
    expect(copies, "nothing was copied")
    claim.expect_time(max(copy.end_us for copy in copies) - min(copy.start_us for copy in copies))
    return copies


@checks(IN_CAPTIONS, "Copying {size} took {time}.")
def copying_took(claim: Claim) -> None:
    size_kib = 0
    for copy in _expect_time_of_copies(claim, readings.copies):
        states = claim.ledger.states[copy.first : copy.end]
        tasks = [task for state in states for task in state.procedures if task.serial == copy.value]
        size_kib += max(max(task.left_kib, sum(stage.volume_kib for stage in task.stages)) for task in tasks)
    size_mib = size_kib / 1024
    expect(abs(amount_of(claim["size"]) - size_mib) <= max(1, size_mib / 20), f"it is {size_mib:.0f} MiB")


@checks(IN_CAPTIONS, "The initial replication took {time}.")
def initial_replication_took(claim: Claim) -> None:
    _expect_time_of_copies(claim, readings.in_initial_copy)


@checks(IN_CAPTIONS, "The outdated copies of the data are catching up")
def is_copying(claim: Claim) -> None:
    expect(readings.copies(claim.state), "nothing is being copied")


@checks(
    IN_CAPTIONS,
    "{array} takes over {who}",
    "{who} switches to {array}",
    "An administrator switches {who} over to {array}",
)
def becomes_writable(claim: Claim) -> None:
    ledger = claim.ledger
    events = beginnings("writable", ledger.spans(readings.writable_sides))
    events = [replace(event, is_minor=True) if _is_narrated_otherwise(ledger, event) else event for event in events]
    for event in match_events(claim, claim.listed("who", "luns"), events, at_places(claim.listed("array", "stores"))):
        expect(event.place in claim.state.pair(event.subject).arrays_writable, f"{event.subject} is not writable there")
    if "administrator" in claim.message.text:
        begun = (turn for turn in ledger.turns if turn.first < claim.last <= turn.last)
        expect(any("promote:" in turn.action.target for turn in begun), "nobody has asked for that")


def _is_narrated_otherwise(ledger: Ledger, event: Event) -> bool:
    """Whether the volume moves with its VM, or is an active-active one, which is "left to" an array."""
    users = {vm.id for vm in ledger.design.vms if event.subject in vm.luns}
    return event.subject in ledger.active_active or not users.isdisjoint(
        readings.migrations(ledger.states[event.index])
    )


@checks(IN_CAPTIONS, "Disk I/O paused for {time} (an assumed figure).")
def paused_for_switch(claim: Claim) -> None:
    """The pause is that of the volumes' switch, however long their VMs were down for another reason."""
    switched = {(event.subject, event.span.start_us) for event in claim.memory.topic}
    moves = [move for move in claim.ledger.spans(readings.volume_moves) if (move.subject, move.end_us) in switched]
    pauses = claim.ledger.steps_of_kind("volume-paused", until=claim.last)
    lengths_us = [
        move.end_us - claim.ledger.times_us[index] for move in moves for index in pauses if move.holds_in(index)
    ]
    expect(lengths_us, "it did not pause")
    claim.expect_time(max(lengths_us))


@checks(IN_CAPTIONS, "Only {array} now serves the data of {who}")
def served_alone(claim: Claim) -> None:
    events = beginnings("alone", claim.ledger.spans(readings.only_sides))
    events = [event for event in events if event.subject in claim.ledger.active_active]
    split = readings.split_volumes(claim.state)
    events = [replace(event, is_minor=True) if event.subject in split else event for event in events]
    match_events(claim, claim.listed("who", "luns"), events, at_places(claim.listed("array", "stores")))


def _of_steps(claim: Claim, kind: str) -> list[Event]:
    """Return an event for each step of a kind, for what the state does not keep."""
    ledger = claim.ledger
    return [Event(kind, ledger.subjects[index], index) for index in ledger.steps_of_kind(kind)]


@checks(IN_CAPTIONS, "Another server now manages {who}")
def gets_owner(claim: Claim) -> None:
    ledger = claim.ledger
    switches = {(span.subject, span.start_us) for span in ledger.spans(readings.writable_sides) if span.first}
    events = _of_steps(claim, "volume-owner-changed")
    events = [replace(event, is_minor=(event.subject, ledger.times_us[event.index]) in switches) for event in events]
    match_events(claim, claim.listed("who", "luns"), events)


@checks(IN_CAPTIONS, "An administrator restarts the copying of {who}")
def is_resumed(claim: Claim) -> None:
    match_events(claim, claim.listed("who", "luns"), _of_steps(claim, "manual-resume"))


@checks(IN_CAPTIONS, "Replication of {who} now runs in the opposite direction")
def is_reversed(claim: Claim) -> None:
    for event in match_events(claim, claim.listed("who", "vms"), _of_steps(claim, "replication-reversed")):
        expect(event.subject not in claim.ledger.states[event.index].replica.unreversed, "it has no replica")


@checks(IN_CAPTIONS, "Access to {who} stalls for {time}")
def io_is_held(claim: Claim) -> None:
    match_events(
        claim, claim.listed("who", "luns"), ends("held", claim.ledger.spans(readings.held_volumes)), lasting(claim)
    )


@checks(IN_CAPTIONS, "Disk access stalls for about {time}, until another path takes over")
def path_failover(claim: Claim) -> None:
    pauses = [pause for pause in claim.ledger.io_pauses if pause.value == "path"]
    claim.expect_time(*(pause.length_us for pause in pauses if claim.passage.first < pause.first <= claim.last))


@checks(IN_CAPTIONS, "Up to {time} of changes are lost.")
def changes_are_lost(claim: Claim) -> None:
    unnarrated = [
        loss for loss in claim.ledger.losses if loss.first <= claim.last and loss not in claim.memory.narrated
    ]
    expect(
        unnarrated and all(loss.value is not None for loss in unnarrated), "nothing is lost, or the loss has no bound"
    )
    claim.memory.narrated.update(unnarrated)
    claim.expect_time(max(loss.value for loss in unnarrated))
