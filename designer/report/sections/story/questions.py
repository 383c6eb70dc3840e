"""What the summary asks the client to confirm: the inputs that are still assumed, as a few questions."""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences, with_semicolons
from designer.comparison.assumptions import Assumption
from designer.editing.requirements import table as facts
from designer.report.content import Cell, Column, Look, Paragraph, Table

PLEASE_CONFIRM = msg("Please confirm")


class _Topic(Struct, frozen=True):
    """A question, and its subject as an item of a list."""

    question: Message
    subject: Message


_TARGETS = _Topic(msg("Are these your requirements?"), msg("your requirements for recovery"))
_RESERVES = _Topic(msg("Do you accept these reserves?"), msg("the reserves of memory and processors"))
_TOPICS = {
    facts.THIRD_SITE: _Topic(msg("Can a third site host the witness?"), msg("whether you have a site for the witness")),
    facts.NO_BACKUP: _Topic(msg("Do you have a backup?"), msg("whether you have a backup")),
    facts.DISTANCE.id: _Topic(msg("How far apart are the sites?"), msg("the distance between the sites")),
    facts.WRITE_RATE: _Topic(msg("How much do the VMs write?"), msg("how much the VMs write")),
    facts.HEADROOM.id: _RESERVES,
    facts.VCPU_RATIO.id: _RESERVES,
}
_COLUMNS = (Column(msg("Question"), share=0.1, least=160), Column(msg("What we assumed"), share=6))


class ClientQuestion(Struct, frozen=True):
    question: Message
    subject: Message
    assumed: Message


def client_questions(assumptions: Sequence[Assumption], *, lacks_time_limit: bool) -> list[ClientQuestion]:
    """Join the assumptions that one answer settles. The most consequential question comes first."""
    by_topic = group_by(assumptions, lambda assumption: _TOPICS.get(assumption.id, _TARGETS))
    questions = []
    for topic, own in by_topic.items():
        statements = [assumption.statement for assumption in own]
        if topic == _TARGETS and lacks_time_limit:
            statements.append(msg("No limit is set for the downtime."))
        questions.append(ClientQuestion(topic.question, topic.subject, sentences(*statements)))
    return questions


def question_blocks(questions: Sequence[ClientQuestion]) -> tuple[Paragraph | Table, ...]:
    if not questions:
        return ()
    title = Paragraph("", Look.LEAD, label=PLEASE_CONFIRM, name="assumed-title")
    rows = tuple((Cell(asked.question, strong=True), Cell(asked.assumed)) for asked in questions)
    only_question = sentences(questions[0].question, msg("We assumed: {answer}", answer=questions[0].assumed))
    short_form = msg(
        "We had to assume the following: {subjects}. Please check these assumptions in the chapters below.",
        subjects=with_semicolons(*(asked.subject for asked in questions)),
    )
    return title, Table("", _COLUMNS, rows, name="assumed", sentence=only_question, short_form=short_form)
