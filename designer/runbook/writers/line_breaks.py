"""Wrap long PowerShell commands with line continuations."""

import re
import textwrap

_INDENT = "    "
_CONTINUATION = " `"
_OPEN_ENDS = (",", "|")
"""A line that ends with one of these continues without a backtick."""
_QUOTES = dict.fromkeys("'\u2018\u2019\u201a\u201b", "single") | dict.fromkeys('"\u201c\u201d\u201e', "double")
"""PowerShell treats typographic quotes as plain quotes."""
_LONE_STRING = re.compile(r"(?P<indent> +)'(?P<content>(?:[^']|'')*)'(?P<end>,?(?: `)?)")
_CHARACTER = re.compile(r"['\u2018-\u201b]{2}|.")
"""A doubled quote is one character of a string."""


def wrap_command(command: str, longest: int) -> list[str]:
    """Wrap the command to at most ``longest`` characters per line, where possible.

    Lines break only between words and never inside quotes. Wrapped comments remain comments.
    """
    wrapped: list[str] = []
    for line in command.split("\n"):
        wrapped += _comment(line, longest) if line.startswith("#") else _wrap_line(line, longest)
    return wrapped


def split_long_strings(lines: list[str], longest: int) -> list[str]:
    """Write a string that no wrapped line holds as a sum of its parts: ``('first' +`` above ``'second')``."""
    result: list[str] = []
    for line in lines:
        found = _LONE_STRING.fullmatch(line) if len(line) > longest else None
        if found is None:
            result.append(line)
            continue
        indent = found["indent"]
        room = longest - len(f"{indent}(''),{_CONTINUATION}")
        parts = [""]
        for character in _CHARACTER.findall(found["content"]):
            if len(parts[-1] + character) > room:
                parts.append("")
            parts[-1] += character
        joined = f"' +\n{indent}'".join(parts)
        result += f"{indent}('{joined}'){found['end']}".split("\n")
    return result


def _wrap_line(line: str, longest: int) -> list[str]:
    lines: list[str] = []
    while len(line) > longest:
        place = _break_position(line, longest)
        if place is None:
            break
        head = line[:place]
        lines.append(head if head.endswith(_OPEN_ENDS) else head + _CONTINUATION)
        line = _INDENT + line[place + 1 :]
    return [*lines, line]


def _break_position(line: str, longest: int) -> int | None:
    """Choose the space to break at, preferring one after a comma or pipe in the second half of the line."""
    spaces = _spaces(line)
    fitting = [at for at in spaces if at <= longest - len(_CONTINUATION)]
    if not fitting:
        return spaces[0] if spaces else None
    good = [at for at in fitting if line[:at].endswith(_OPEN_ENDS) and at >= longest // 2]
    return (good or fitting)[-1]


def _spaces(line: str) -> list[int]:
    """Return the positions of spaces outside quotes."""
    places: list[int] = []
    within = ""
    for at, character in enumerate(line):
        kind = _QUOTES.get(character, "")
        if kind and within in ("", kind):
            within = "" if within else kind
        elif character == " " and not within and line[:at].strip():
            places.append(at)
    return places


def _comment(line: str, longest: int) -> list[str]:
    text = " ".join(line.removeprefix("#").split())
    lines = textwrap.wrap(text, longest - len("# "), break_long_words=False, break_on_hyphens=False)
    return [f"# {words}" for words in lines] or ["#"]
