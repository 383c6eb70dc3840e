"""Matches a caption such as "3 VMs start on S1" with the events that it narrates.

A caption is true if the ledger has that many such events since the latest action began, which no caption has narrated
yet, and of which the last happens during the caption. Events of the same time that no caption narrates show a count too
low.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from itertools import combinations, islice

from tests.support.ledger.claims import Claim
from tests.support.ledger.ledger import Span
from tests.support.ledger.phrases import Listed, UntrueError, reads_as_range, seconds

_MOST_TRIES = 5000


@dataclass(frozen=True)
class Event:
    """Something that has happened to a subject in the state ``index``, at a ``place`` such as its node.

    One that ``is_minor`` may be left out, such as the pause within a migration.
    """

    sort: str
    subject: str
    index: int
    place: str = field(default="", compare=False)
    span: Span | None = field(default=None, compare=False)
    is_minor: bool = field(default=False, compare=False)


Test = Callable[[Sequence[Event]], bool]


def beginnings(sort: str, spans: Iterable[Span]) -> list[Event]:
    """Return the beginning of each span, with its value as the place. One of no length is minor."""
    return [Event(sort, span.subject, span.first, span.value, span, _is_momentary(span)) for span in spans]


def ends(sort: str, spans: Iterable[Span]) -> list[Event]:
    """Return the end of each span. It is minor if the span has no length, or if the same holds again at once."""
    spans, events = list(spans), []
    for span in (span for span in spans if span.is_over):
        later = (other for other in spans if other.subject == span.subject and other.first > span.first)
        is_resumed = any((other.value, other.start_us) == (span.value, span.end_us) for other in later)
        events.append(Event(sort, span.subject, span.end, span.value, span, _is_momentary(span) or is_resumed))
    return events


def _is_momentary(span: Span) -> bool:
    return span.is_over and not span.length_us


def at_places(places: Listed) -> Test:
    return lambda events: places.is_exactly({event.place for event in events})


def lasting(claim: Claim) -> Test:
    """Test the argument ``time`` against the lengths of the events' spans."""
    return lambda events: reads_as_range(claim["time"], [event.span.length_us for event in events])


def match_events(claim: Claim, subjects: Listed, events: Iterable[Event], *tests: Test) -> list[Event]:
    """Return the events that the caption narrates, and note them as narrated."""
    ledger, memory = claim.ledger, claim.memory
    since = start_of_latest_action(claim)
    unnarrated = [event for event in events if since < event.index <= claim.last and event not in memory.narrated]
    unnarrated.sort(key=lambda event: (event.is_minor, -event.index))
    for chosen in islice(combinations(unnarrated, subjects.count), _MOST_TRIES) if subjects.count else ():
        is_timely = max(ledger.times_us[event.index] for event in chosen) >= ledger.times_us[claim.passage.first]
        if (
            is_timely
            and subjects.is_exactly({event.subject for event in chosen})
            and all(test(chosen) for test in tests)
        ):
            break
    else:
        memory.topic = []
        raise UntrueError(f"the ledger has {[_described(claim, event) for event in unnarrated]}")

    memory.narrated.update(chosen)
    memory.topic = list(chosen)
    earliest_us = min(ledger.times_us[event.index] for event in chosen)
    for event in unnarrated:
        if not event.is_minor and ledger.times_us[event.index] >= earliest_us:
            memory.expected.setdefault(event, claim)
    return list(chosen)


def start_of_latest_action(claim: Claim) -> int:
    """Return the state after which the latest action began, or the first of those that began at the same instant."""
    begun = [turn for turn in claim.ledger.turns if turn.first < claim.last]
    return min((turn.first for turn in begun if turn.start_us == begun[-1].start_us), default=0)


def _described(claim: Claim, event: Event) -> str:
    place = f" ({event.place})" if isinstance(event.place, str) and event.place else ""
    length = f" after {seconds(event.span.length_us)}" if event.span and event.span.end == event.index else ""
    return f"{event.subject}{place} at {seconds(claim.ledger.times_us[event.index])}{length}"
