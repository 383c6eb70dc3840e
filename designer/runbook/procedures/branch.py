"""A step that decides whether the steps after it apply."""

from collections.abc import Iterable

from designer.base.texts import Message, msg, msg_n, sentences
from designer.runbook.steps import RunbookCommand, RunbookStep


class Branch(RunbookStep, frozen=True):
    """If the answer to ``question`` is no, the next ``length`` steps are skipped.

    With ``follows_failure``, the answer is yes after the loss of a site. A generated scenario enters no other branch.
    """

    question: Message | None = None
    length: int = 0
    follows_failure: bool = False


def only_if(
    title: Message,
    check: RunbookCommand,
    question: Message,
    steps: Iterable[RunbookStep],
    *,
    follows_failure: bool = False,
) -> tuple[RunbookStep, ...]:
    """Put a question before the steps, if there are any."""
    inside = tuple(steps)
    if not inside:
        return ()
    skip = msg_n("If not, skip the next {n} step.", "If not, skip the next {n} steps.", len(inside))
    if len(inside) == 1:
        skip = msg("If not, skip the next step.")
    notes = (sentences(question, skip),)
    branch = Branch(
        title, checks=(check,), notes=notes, question=question, length=len(inside), follows_failure=follows_failure
    )
    return branch, *inside
