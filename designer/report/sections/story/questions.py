"""What the summary asks the client to confirm: the inputs that are still assumed, as a few questions."""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences
from designer.comparison.assumptions import Assumption
from designer.editing.requirements import table as facts
from designer.report.content import Cell, Column, Look, Paragraph, Table

PLEASE_CONFIRM = msg("Please confirm")
_TARGETS = msg("Are these your requirements?")
_RESERVES = msg("Do you accept these reserves?")
_QUESTIONS = {
    facts.THIRD_SITE: msg("Can a third site host the witness?"),
    facts.NO_BACKUP: msg("Do you have a backup?"),
    facts.DISTANCE.id: msg("How far apart are the sites?"),
    facts.WRITE_RATE: msg("How much do the VMs write?"),
    facts.HEADROOM.id: _RESERVES,
    facts.VCPU_RATIO.id: _RESERVES,
}
_COLUMNS = (Column(msg("Question"), share=0.1, least=160), Column(msg("What we assumed"), share=6))


class ClientQuestion(Struct, frozen=True):
    question: Message
    assumed: Message


def client_questions(assumptions: Sequence[Assumption], *, lacks_time_limit: bool) -> list[ClientQuestion]:
    """Join the assumptions that one answer settles. The most consequential question comes first."""
    by_question = group_by(assumptions, lambda assumption: _QUESTIONS.get(assumption.id, _TARGETS))
    questions = []
    for question, own in by_question.items():
        statements = [assumption.statement for assumption in own]
        if question == _TARGETS and lacks_time_limit:
            statements.append(msg("No limit is set for the downtime."))
        questions.append(ClientQuestion(question, sentences(*statements)))
    return questions


def question_blocks(questions: Sequence[ClientQuestion]) -> tuple[Paragraph | Table, ...]:
    if not questions:
        return ()
    title = Paragraph("", Look.LEAD, label=PLEASE_CONFIRM, name="assumed-title")
    rows = tuple((Cell(asked.question, strong=True), Cell(asked.assumed)) for asked in questions)
    only_question = sentences(questions[0].question, msg("We assumed: {answer}", answer=questions[0].assumed))
    return title, Table("", _COLUMNS, rows, name="assumed", sentence=only_question)
