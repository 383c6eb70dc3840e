"""An open question, with what the window needs to answer it."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg, sentences

QUESTIONS_TITLE = msg("What could change it")


class QuestionTopic(StrEnum):
    """The values are the ids in ``compare --json``."""

    TARGETS = "targets"
    STORAGE = "storage"
    ROUTES = "routes"
    PRICES = "prices"
    DISTANCE = "distance"
    SUPPORT = "support"


class SlowerRoutes(Struct, frozen=True):
    """The rate that the steady traffic alone needs on these routes of a variant."""

    design: str
    route_ids: tuple[str, ...]
    rate_mbit: int


class OpenQuestion(Struct, frozen=True):
    """A question to the architect or the client, whose answer could change the recommendation.

    ``title`` asks, and ``text`` says what another answer would change. ``amount`` is the money that is at stake.
    """

    topic: QuestionTopic
    title: Message
    text: Message
    amount: float
    assumptions: tuple[str, ...] = ()
    """The ids that answer the question once they are confirmed."""
    field: str | None = None
    """The id of the fact that takes another answer."""
    part_kind: str | None = None
    """The part whose price answers the question."""
    slower_routes: SlowerRoutes | None = None

    @property
    def paragraph(self) -> Message:
        return sentences(self.title, self.text)
