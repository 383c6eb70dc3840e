"""Recognise a name that stands for several VMs: a range, a list or a multiple."""

import re
from collections.abc import Iterator

from msgspec import Struct

_RANGE = re.compile(
    r"(?P<stem>.*?\D|)[\[{(]?(?P<first>\d{1,18})(?P<to>\s*(?:[-–—~…]|\.{2,3})\s*|\s[^\W\d]{1,7}\s)"
    r"(?P<again>(?P=stem)|#)?(?P<last>\d{1,18})[\]})]?(?P<end>\.[a-z][\w.-]*)?",
    re.IGNORECASE,
)
_COUNTED = (
    r"vms?|nodes|servers|hosts|instances|copies|pcs|ks|kus[yů]|uzl[yů]|server[yů]|instanc[eí]|knoten|server|stück"
)
"""A bare “(3)” is how Windows names a copy, and “(4 cores)” counts something else."""
_MULTIPLES = tuple(
    re.compile(pattern, re.IGNORECASE)
    for pattern in (
        r"(?P<count>\d+)(?:\s*[x×*]\s+|\s*[×*]|(?-i:x(?=[A-Z]))|(?<!\d{3})(?<!0\d)\s+)(?P<stem>[^\W\d].*)",
        r"(?P<stem>.+?)(?:[\s(\[]+x|[\s(\[]*[×*])\s*(?!64\b|86\b)(?P<count>\d+)[)\]]?",
        r"(?P<stem>.+?)[\s(\[]+(?P<count>\d+)\s*[x×][)\]]?",
        r"(?P<stem>.+?)\s*[(\[](?P<count>\d+)\s*(?:" + _COUNTED + r")\.?[)\]]",
    )
)
_IN_BRACKETS = re.compile(r"(?P<stem>.+?)\s*[(\[](?P<count>\d+)(?:\s+[^\W\d]+\.?)?[)\]]")
_BETWEEN = re.compile(r"\s*[/,;+&]\s*|(?<=\d)\s+(?:[^\W\d]{1,3}\s+)?(?=[^\W\d][\w-]*\d(?:\s|$))")
_NUMBERED = re.compile(r"([^\W\d][\w.-]*? ?|)((?<!\d)\d+|(?<=\d)[a-z])", re.IGNORECASE)
_SERVICE = re.compile(r"files?|print|scan|fax|ad|dc|dns|dhcp|ca|nps|wsus|ftp|soubory|tisk", re.IGNORECASE)
_YEARS = range(2000, 2100)
_VERSION_YEARS = range(2001, 2040)
_SERIAL_DIGITS = 6
"""After a short number and a hyphen, a number of this length is a date or a serial number."""
_END_LENGTH = 100
"""A range or a count stands at an end of a name. The middle of a longer one is not searched, which would be slow."""


class Several(Struct, frozen=True):
    """``count`` VMs with these ``listed`` names, with the ``numbers`` of a range, or else numbered copies of ``stem``.

    The names of a range have a number of at least so many ``digits`` between the ``stem`` and the ``suffix``. A range
    such as “web01-04” ``may_be_one`` name.
    """

    count: int
    listed: tuple[str, ...] = ()
    stem: str = ""
    numbers: range = range(0)
    digits: int = 0
    suffix: str = ""
    may_be_one: bool = False

    def names(self) -> Iterator[str]:
        """Yield the names of a list or a range; none for copies. Check ``count`` first, since a range has no limit."""
        yield from self.listed
        for number in self.numbers:
            yield f"{self.stem}{number:0{self.digits}d}{self.suffix}"


def vms_named(name: str, *, is_requested: bool = False) -> Several | None:
    """Read “RDS01-RDS10”, “web01..04”, “DC01 / DC02”, “SQL (x2)” or “3x App”; None for the name of one VM.

    If the user has said that the row stands for several VMs, any number in brackets is their count.
    """
    ends = name if len(name) <= 2 * _END_LENGTH else f"{name[:_END_LENGTH]}…{name[-_END_LENGTH:]}"
    patterns = (*_MULTIPLES, _IN_BRACKETS) if is_requested else _MULTIPLES
    multiples = (match for pattern in patterns if (match := pattern.fullmatch(ends)))
    multiple = next((Several(int(match["count"]), stem=match["stem"].strip(" -–")) for match in multiples), None)
    several = _range(ends) or multiple or _listed(name)
    return several if several is not None and several.count > 1 else None


def _range(name: str) -> Several | None:
    match = _RANGE.fullmatch(name)
    if match is None or not any(map(str.isalpha, match["stem"])):
        return None
    numbers, digits = range(int(match["first"]), int(match["last"]) + 1), len(match["first"])
    is_bare = match["to"] == "-" and not match["again"] and name[match.end("last") :][:1] not in {"]", "}", ")"}
    is_word_size = match["last"] in {"32", "64", "86"} and not match["first"].startswith("0")  # “win10-64”
    is_version = digits < 4 and int(match["last"]) in _VERSION_YEARS  # “sql01-2019”
    is_serial_number = digits < _SERIAL_DIGITS <= len(match["last"])  # “copy1-20240115”
    if is_bare and (numbers.start in _YEARS or is_word_size or is_version or is_serial_number):
        return None
    if len(numbers) < 2 or (is_bare and len(str(numbers[-1]).zfill(digits)) < len(match["last"])):
        return None
    suffix = match["end"] or ""
    return Several(len(numbers), stem=match["stem"], numbers=numbers, digits=digits, suffix=suffix, may_be_one=is_bare)


def _listed(name: str) -> Several | None:
    """Read numbered names, of which the later ones may be only the number, or any single words between commas."""
    parts = _BETWEEN.split(name)
    matches = [match for part in parts if (match := _NUMBERED.fullmatch(part))]
    has_separator = re.search("[/,;+&]", name) is not None
    if len(matches) == len(parts) and matches[0][1] and (has_separator or len({match[1] for match in matches}) == 1):
        return Several(len(parts), tuple((match[1] or matches[0][1]) + match[2] for match in matches))
    are_words = all(re.fullmatch(r"[^\W\d][\w.-]*", part) for part in parts) and not all(map(_SERVICE.fullmatch, parts))
    is_abbreviation = any(len(part) < 3 for part in parts) and re.search(r"\w[&+]", name) is not None  # “R&D”
    return (
        Several(len(parts), tuple(parts))
        if are_words and not is_abbreviation and re.search(r"[,;+&]|\s/", name)
        else None
    )
