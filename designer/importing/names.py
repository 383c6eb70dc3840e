"""Sanitize, compare and list imported names."""

from collections.abc import Sequence

from designer.base.texts import Message, msg_n

_MAX_NAMED = 4


def sanitize_name(text: str, most: int) -> str:
    """Reduce the text to one line of at most ``most`` printable characters."""
    line = " ".join("".join(sign if sign.isprintable() else " " for sign in text).split())
    return line if len(line) <= most else line[: most - 1] + "…"


def short_name(name: str) -> str:
    """Strip the domain and the letter case; an IP address stays whole."""
    label = name.split(".", maxsplit=1)[0]
    return name if label.isdigit() else label.casefold()


def first_few(names: Sequence[str]) -> tuple[str | Message, ...]:
    """Return the first few names and a count of the rest."""
    more = len(names) - _MAX_NAMED
    return tuple(names) if more <= 0 else (*names[:_MAX_NAMED], msg_n("{n} more", "{n} more", more))
