"""Quote names for PowerShell, so that user-entered text can never inject a command."""

import re
from collections.abc import Iterable

_QUOTES = re.compile("(['\u2018\u2019\u201a\u201b])")
"""Each of these ends a single-quoted PowerShell string unless it is doubled."""

_PATTERN = frozenset("*?[]")

_CONTROL = re.compile("([\x00-\x1f\x7f-\x9f\u2028\u2029])")


def quoted(text: str) -> str:
    """Return a PowerShell expression for ``text``, in single quotes so that nothing is expanded.

    Control characters are written as ``[char]`` codes, so a name never breaks a line.
    """
    if not _CONTROL.search(text):
        return _single_quoted(text)
    parts = [part for part in _CONTROL.split(text) if part]
    return "(" + " + ".join(_expression(part) for part in ("", *parts)) + ")"


def is_plain(text: str) -> bool:
    """Whether ``text`` can be passed safely to a native program; PowerShell's quoting of ``"`` is unreliable."""
    return '"' not in text and not text.endswith("\\") and not _CONTROL.search(text)


def is_pattern(text: str) -> bool:
    """Whether cluster cmdlets may treat the name as a wildcard pattern."""
    return not _PATTERN.isdisjoint(text)


def listed(names: Iterable[str]) -> str:
    """Return the quoted names as a comma-separated list."""
    return ", ".join(quoted(name) for name in names)


def comment(text: str) -> str:
    """Return the text as a single comment line.

    The space after ``#`` stops PowerShell from reading it as a ``#Requires`` directive.
    """
    return f"# {' '.join(_CONTROL.sub(' ', text).split())}".rstrip()


def _expression(part: str) -> str:
    return f"[char]{ord(part)}" if _CONTROL.fullmatch(part) else _single_quoted(part)


def _single_quoted(text: str) -> str:
    return "'" + _QUOTES.sub(lambda quote: 2 * quote[0], text) + "'"
