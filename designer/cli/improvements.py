"""Print the improvements of a comparison or a proposal."""

from collections.abc import Sequence

from designer.base.texts import Message, msg, msg_n
from designer.cli.console import Console
from designer.comparison.improvements.improvement import Improvement


def print_improvements(improvements: Sequence[Improvement], console: Console, *, in_full: bool) -> None:
    """Print the best one, or with ``in_full`` all of them."""
    if not improvements:
        return
    best, *others = improvements
    if in_full and others:
        console.section(msg("Improvements:"), [improvement.text for improvement in improvements])
        return
    console.section(msg("{title}:", title=msg("One improvement")))
    console.say(best.text)
    if others:
        console.say(msg_n("--full prints {n} more.", "--full prints {n} more.", len(others)))


def print_proposal_advice(advice: Sequence[Message], console: Console) -> None:
    """Print the first line as a heading, and the others as a list."""
    if advice:
        console.section(advice[0], advice[1:])


def suggestion_document(improvements: Sequence[Improvement], console: Console) -> dict[str, object] | None:
    """Return the JSON of the best one."""
    if not improvements:
        return None
    best = improvements[0]
    return {
        "based_on": best.based_on,
        "label": console.text(best.label),
        "changes": [console.text(change) for change in best.changes],
    }
