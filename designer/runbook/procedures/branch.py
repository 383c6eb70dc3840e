"""A step that decides whether the steps after it apply."""

from collections.abc import Iterable

from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.runbook.steps import RunbookCommand, RunbookStep


@record
class Branch(RunbookStep):
    """If the answer to ``question`` is no, the next ``length`` steps are skipped."""

    question: Message | None = None
    length: int = 0


def only_if(
    title: Message, look: RunbookCommand, question: Message, steps: Iterable[RunbookStep]
) -> tuple[RunbookStep, ...]:
    """Put a question before the steps, if there are any."""
    inside = tuple(steps)
    if not inside:
        return ()
    skip = msg_n("If not, skip the next {n} step.", "If not, skip the next {n} steps.", len(inside))
    if len(inside) == 1:
        skip = msg("If not, skip the next step.")
    return Branch(
        title, looks=(look,), notes=(sentences(question, skip),), question=question, length=len(inside)
    ), *inside
