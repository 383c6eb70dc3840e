"""The title of a scenario with several actions."""

from collections.abc import Sequence

from designer.base.texts import Message, msg_n, with_semicolons

_MOST_NAMED = 3


def sequence_title(titles: Sequence[Message]) -> Message:
    """Name the first actions in order of time, and count the rest."""
    if len(titles) <= _MOST_NAMED + 1:
        return with_semicolons(*titles)
    rest = msg_n("and {n} more action", "and {n} more actions", len(titles) - _MOST_NAMED)
    return with_semicolons(*titles[:_MOST_NAMED], rest)
