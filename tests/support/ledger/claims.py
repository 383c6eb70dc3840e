"""A claim is one sentence at its place. A check is a function that raises ``UntrueError`` unless the claim holds."""

from collections.abc import Callable, Collection, Iterable, Iterator
from copy import replace
from dataclasses import dataclass, field
from enum import StrEnum

from designer.base.texts import Message, Param
from designer.engine.kernel.state import ClusterState
from tests.support.ledger.blame import Blame
from tests.support.ledger.ledger import Ledger, Turn
from tests.support.ledger.phrases import Listed, UntrueError, expect, listed, reads_as, seconds, sentences_of


class Place(StrEnum):
    RESULT = "result"
    BRIEF = "brief line"
    OPENING = "opening"
    CAPTION = "caption"
    ENDING = "ending"
    STATUS = "status"
    REASON = "reason"
    """A clause inside another sentence, which says why something was not done."""


@dataclass(frozen=True)
class Passage:
    """A text about what happens after the state ``first``, up to the state ``last``.

    A result has the ``numbers`` of its actions, and a caption the time by which it is to be true.
    """

    place: Place
    title: Message | None
    detail: Message | None
    first: int
    last: int
    numbers: tuple[int, ...] = ()
    time_us: int = 0

    @property
    def sentences(self) -> list[Message]:
        return [*sentences_of(self.title), *sentences_of(self.detail)]

    def says(self, *words: str) -> bool:
        """Whether one of its templates has one of these words, also one inside another."""
        return any(word in template for template in _templates_in((self.title, self.detail)) for word in words)

    def __str__(self) -> str:
        return " | ".join(str(text) for text in (self.title, self.detail) if text is not None)


def _templates_in(texts: Iterable[object]) -> Iterator[str]:
    for text in texts:
        if isinstance(text, Message):
            yield text.text
            yield from _templates_in(value for _, value in text.params)


@dataclass
class Memory:
    """What a reader keeps in mind: the events that captions have ``narrated``, and the ``topic`` that "it" refers to.

    ``expected`` are the events that a caption's count should have included, unless another caption narrates them.
    ``shown_us`` is the time that the film has reached with the caption before.
    """

    narrated: set = field(default_factory=set)
    expected: dict = field(default_factory=dict)
    topic: list = field(default_factory=list)
    shown_us: int = 0


@dataclass(frozen=True)
class Claim:
    """In a reason, "it" is the element ``subject``, and the clause is about the states ``moments``."""

    message: Message
    passage: Passage
    ledger: Ledger
    blame: Blame
    memory: Memory
    subject: str = ""
    moments: tuple[int, ...] = ()

    def __getitem__(self, key: str) -> Param:
        return dict(self.message.params)[key]

    def has(self, key: str) -> bool:
        return key in dict(self.message.params)

    @property
    def last(self) -> int:
        return self.passage.last

    @property
    def state(self) -> ClusterState:
        """The state at the end of the passage."""
        return self.ledger.states[self.last]

    @property
    def turns(self) -> list[Turn]:
        """The actions whose result this is."""
        return [self.ledger.turns[number] for number in self.passage.numbers]

    def steps(self, *kinds: str) -> list[int]:
        """Return the states that follow the passage's steps of these kinds."""
        return self.ledger.steps_of_kind(*kinds, after=self.passage.first, until=self.last)

    def listed(self, key: str, collection: str) -> Listed:
        """Read an argument that lists elements of one of the design's collections, or of the "stores"."""
        design = self.ledger.design
        elements = (*design.arrays, *design.pools) if collection == "stores" else getattr(design, collection)
        return listed(self[key], collection, elements)

    def id_of(self, key: str, collection: str) -> str:
        named = self.listed(key, collection).named
        expect(len(named) == 1, f"“{self[key]}” is not one of the {collection}")
        return next(iter(named))

    def expect_names(self, key: str, collection: str, truth: Collection[str]) -> None:
        expect(truth and self.listed(key, collection).is_exactly(truth), f"they are {sorted(truth)}")

    def expect_count(self, truth: Collection[str]) -> None:
        expect(self["n"] == len(truth), f"they are {sorted(truth)}")

    def expect_time(self, *truths_us: int) -> None:
        """Expect the argument ``time`` to be one of these."""
        expect(any(reads_as(self["time"], truth_us) for truth_us in truths_us), f"it is {seconds(*truths_us)}")

    def check_part(self, key: str) -> None:
        """Check an argument that is a statement itself."""
        for sentence in sentences_of(self[key]):
            check_claim(replace(self, message=sentence), self.passage.place)

    def check_reason(self, reason: Message, subject: str, *moments: int) -> None:
        """Check a reason, which must hold in one of these states."""
        for clause in sentences_of(reason):
            check_claim(replace(self, message=clause, subject=subject, moments=moments), Place.REASON)


class UnknownTemplateError(UntrueError):
    """No check knows the template."""


Check = Callable[[Claim], None]
CHECKS: dict[tuple[Place, str], Check] = {}
"""By place and English template. A template with a plural is known by its singular."""


def checks(places: Collection[Place], *templates: str) -> Callable[[Check], Check]:
    """Register the decorated function as the check of these templates."""

    def register(check: Check) -> Check:
        for place in places:
            for template in templates:
                assert (place, template) not in CHECKS, template
                CHECKS[place, template] = check
        return check

    return register


def check_claim(claim: Claim, place: Place) -> None:
    """Run the claim's check. Only a general rule needs none: a caption's detail without arguments."""
    message = claim.message
    if check := CHECKS.get((place, message.text)):
        check(claim)
    elif message.params or place is not Place.CAPTION or message in sentences_of(claim.passage.title):
        raise UnknownTemplateError(f"no check knows the template “{message.text}” in a {place}")


IN_RESULTS = (Place.RESULT, Place.BRIEF)
IN_CAPTIONS = (Place.CAPTION,)
AT_THE_END = (Place.ENDING, Place.STATUS)
