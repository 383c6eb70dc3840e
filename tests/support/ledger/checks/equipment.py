"""The captions on parts that fail, return or are switched, on an action's title, and on the time that passes."""

from designer.model.design import Design
from tests.support.ledger import readings
from tests.support.ledger.claims import IN_CAPTIONS, Claim, checks
from tests.support.ledger.events import beginnings, ends, match_events, start_of_latest_action
from tests.support.ledger.ledger import Turn
from tests.support.ledger.parts import ACTION_TITLES, MORE, is_title_of, parts_named, pieces_of, targets_of
from tests.support.ledger.phrases import expect, reads_as, seconds

_EVENTS = ("vm:", "pair:", "split:", "resource:")
"""The faults that leave no broken part in the state, or only once the cluster has noticed them."""


def _beginning(claim: Claim) -> list[Turn]:
    """Return the actions that begin at the caption's instant, by its end."""
    time_us = claim.passage.time_us
    return [turn for turn in claim.ledger.turns if turn.first < claim.last and turn.start_us == time_us]


def _parts(claim: Claim, key: str) -> set[str]:
    return set(parts_named(claim.ledger.design, claim[key])) - {MORE}


def _pieces(design: Design, part: str) -> set[str]:
    return pieces_of(design, part.removesuffix("~"))


@checks(IN_CAPTIONS, "Failure: {what}")
def fails(claim: Claim) -> None:
    asked = {part for turn in _beginning(claim) if turn.action.kind == "fail" for part in targets_of(turn.action)}
    # Two clusters take a failure in one after the other, within its instant.
    ledger = claim.ledger
    instant = [
        state for state, time_us in zip(ledger.states, ledger.times_us, strict=True) if time_us == claim.passage.time_us
    ]
    broken = {part for state in instant for part in (*readings.broken_parts(state), *readings.degraded_links(state))}
    broken |= {part.replace("fabric:", "path:") for part in broken}  # a second lost path takes the fabric down
    if "witness:standby" in broken and ledger.states[0].witness is None:
        broken.add("witness")  # the design's only one
    for part in _parts(claim, "what"):
        expect(part in asked, f"what fails is {sorted(asked)}")
        expect(part.startswith(_EVENTS) or _pieces(claim.ledger.design, part) <= broken, f"{part} works")


def _changed(claim: Claim, *, is_end: bool) -> dict[str, object]:
    """Return the parts that break, or that work again, since the latest action began; each with how it is broken."""
    ledger = claim.ledger
    spans = (*ledger.spans(readings.broken_parts), *ledger.spans(readings.degraded_links))
    events = ends("", spans) if is_end else beginnings("", spans)
    since = start_of_latest_action(claim)
    timely = (event for event in events if since < event.index <= claim.last)
    return {event.subject: event.place for event in timely}


@checks(IN_CAPTIONS, "Repaired: {what}", "{parts} is switched on")
def works_again(claim: Claim) -> None:
    is_repair = claim.has("what")
    broken, mended = readings.broken_parts(claim.state), _changed(claim, is_end=True)
    for part in _parts(claim, "what" if is_repair else "parts"):
        pieces = _pieces(claim.ledger.design, part)
        expect(pieces.isdisjoint(broken), f"{sorted(pieces & broken.keys())} are still down")
        were = {mended[piece] for piece in pieces & mended.keys()}
        expect(were, f"{part} was not down")
        expect(part == "mediator" or (were != {"off"} if is_repair else "off" in were), f"{part} was {were}")


@checks(IN_CAPTIONS, "{parts} is switched off")
def is_switched_off(claim: Claim) -> None:
    broken, new = readings.broken_parts(claim.state), _changed(claim, is_end=False)
    for part in _parts(claim, "parts"):
        pieces = _pieces(claim.ledger.design, part)
        expect(pieces <= broken.keys(), f"{sorted(pieces - broken.keys())} are on")
        expect(part == "mediator" or "off" in map(broken.get, pieces), f"{part} has failed")
        expect(pieces & new.keys(), f"{part} was off before")


@checks(IN_CAPTIONS, "{nodes} enters maintenance mode")
def is_paused(claim: Claim) -> None:
    match_events(claim, claim.listed("nodes", "nodes"), beginnings("paused", claim.ledger.spans(readings.paused_nodes)))


@checks(IN_CAPTIONS, "{nodes} leaves maintenance mode")
def is_resumed(claim: Claim) -> None:
    match_events(claim, claim.listed("nodes", "nodes"), ends("resumed", claim.ledger.spans(readings.paused_nodes)))


@checks(IN_CAPTIONS, "Degraded: {what}", "Repair: {what}", *ACTION_TITLES)
def is_requested(claim: Claim) -> None:
    turns = [turn for turn in claim.ledger.turns if claim.passage.first <= turn.first < claim.last]
    named = [turn for turn in turns if is_title_of(claim.ledger.design, claim.message, turn.action)]
    expect(named, f"the actions are {[turn.action.command for turn in turns]}")
    if claim.has("time"):
        claim.expect_time(*(turn.action.wait_ms * 1000 for turn in named))
    if claim.has("n") and "Promote" not in claim.message.text:
        expect(claim["n"] <= sum(turn.start_us == named[0].start_us for turn in claim.ledger.turns), "they are fewer")


@checks(IN_CAPTIONS, "{time} later", "{n} minute later", "{n} hour later")
def later(claim: Claim) -> None:
    """The time counts from the caption before, or from a step that is shown before the time passes."""
    passage, text = claim.passage, claim.message.text
    figure = claim["time"] if claim.has("time") else f"{claim['n']}\u00a0{'h' if 'hour' in text else 'min'}"
    starts_us = {claim.memory.shown_us, *claim.ledger.times_us[passage.first : claim.last + 1]}
    passed_us = [passage.time_us - start_us for start_us in starts_us if start_us < passage.time_us]
    expect(any(reads_as(figure, time_us) for time_us in passed_us), f"it is {seconds(*passed_us)} later")
