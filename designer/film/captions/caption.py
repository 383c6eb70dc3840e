"""The words for one passage."""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import duration_text


class Caption(Struct, frozen=True):
    """The ``title`` says what has happened, and the ``reason`` what is recorded about it.

    The ``rule`` holds in general, so a film says it only the first time.
    """

    title: Message
    reason: Message | None = None
    rule: Message | None = None


def range_text(times_us: Sequence[int]) -> Message:
    """Give the shortest and the longest of the times, or one if they read alike."""
    shortest, longest = duration_text(min(times_us)), duration_text(max(times_us))
    return longest if shortest == longest else msg("{shortest} to {longest}", shortest=shortest, longest=longest)
