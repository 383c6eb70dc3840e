"""An open question, with what the window needs to answer it."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg, sentences

QUESTIONS_TITLE = msg("What could change it")
TO_CONFIRM_TITLE = msg("To confirm before ordering")


class QuestionTopic(StrEnum):
    """The values are the ids in ``compare --json``."""

    TARGETS = "targets"
    STORAGE = "storage"
    ROUTES = "routes"
    PRICES = "prices"
    DISTANCE = "distance"
    SUPPORT = "support"


class SlowerRoutes(Struct, frozen=True):
    """The rate that storage and backup alone need on these routes of a variant."""

    design: str
    route_ids: tuple[str, ...]
    rate_mbit: int


class OpenQuestion(Struct, frozen=True):
    """A question to the architect or the client, whose answer could change the recommendation.

    ``title`` asks, and ``text`` says what another answer would change. ``client_text`` is shorter, and names no
    estimated amount. ``amount`` is the money that is at stake.
    """

    topic: QuestionTopic
    title: Message
    text: Message
    client_text: Message
    amount: float
    assumptions: tuple[str, ...] = ()
    """The ids that answer the question once they are confirmed."""
    field: str | None = None
    """The id of the fact that takes another answer."""
    part_kind: str | None = None
    """The part whose price answers the question."""
    slower_routes: SlowerRoutes | None = None
    subject: str = ""
    """What distinguishes it from an earlier question on its topic."""
    about_rival: Message | None = None
    """The question for a client, where ``title`` asks about a part that the first variant does not have."""

    @property
    def name(self) -> str:
        """The last part of the name of the question's passage in the summary.

        Projects store reworded texts under it.
        """
        return f"{self.topic}-{self.subject}" if self.subject else self.topic.value

    @property
    def paragraph(self) -> Message:
        return sentences(self.title, self.text)

    @property
    def client_title(self) -> Message:
        return self.about_rival or self.title

    @property
    def client_paragraph(self) -> Message:
        return sentences(self.client_title, self.client_text)

    @property
    def short_text(self) -> Message:
        """The question for a slide: its title alone, or with its reason if it is about storage or vendor support.

        Such a question may concern equipment that is not being bought, and would make no sense by itself.
        """
        is_about_rival = self.topic in {QuestionTopic.STORAGE, QuestionTopic.SUPPORT}
        return self.client_paragraph if is_about_rival else self.title
