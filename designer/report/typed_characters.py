r"""Distinguish the characters that an architect means literally from Markdown's marks.

CommonMark prints ``4*2*16`` as 4216, and ``\\fs01\quorum`` with one backslash too few. We read three things
differently: a mark of emphasis counts only at the edge of a word, the backslashes of a Windows path escape nothing,
and a line such as "> 5 ms" or "# of VMs" is neither a quotation nor a heading.

A path may also be in CommonMark's spelling, such as ``C:\\Data\\\_logs``. No real path has a doubled separator, so
such a word is read as CommonMark.
"""

import re
from functools import lru_cache

_WORD = re.compile(r"\S+")
_PATH = re.compile(
    r"""
    (?<!\\)\\[^\W_]                     # a single backslash before a letter or digit: CONTOSO\admin
    | \b[A-Za-z]:\\                     # a drive: D:\_logs
    | (?<![^(\["'„“*_=,;])\\\\[\w.?<]   # a server: \\fs01
    """,
    re.VERBOSE,
)
_DOUBLED_SEPARATOR = re.compile(r"(?:[^\W_]|[)}%$])\\\\|\b[A-Za-z]:\\\\|\\\\\\")
_REST_OF_PATH = re.compile(r"[^\W_]\\(?:[_$.][^\W_]|\*\.)")
r"""A folder's name may have spaces, so ``Files\_logs`` belongs to ``C:\Program`` if it follows closely."""
_MOST_WORDS_IN_A_NAME = 4

_EMPHASIS = re.compile(r"\*+|_+")
_BEFORE_A_WORD = frozenset("([{\"'„“‚‘«»–—/*_")
_STARTS_A_PATTERN = frozenset(".,;:-/)")
_SIGN_AT_START = re.compile(r">\s?[\d=]|# of\b")

_MARKS = re.compile(r"[\\*_`\[\]]|&(?=#?\w+;)|<(?=[^\s<>]+[:@][^\s<>]*>)")
_BLOCK_MARK = re.compile(r"^(?:[#>+-]|\*(?=\s|$)|~(?=~~))")
_LIST_NUMBER = re.compile(r"^(\d+)([.)](?:\s|$))")


@lru_cache(maxsize=8)
def path_backslashes(text: str) -> frozenset[int]:
    """Return the positions of the backslashes that belong to a path."""
    positions: set[int] = set()
    words_left = 0
    for word in _WORD.finditer(text):
        continues_path = words_left > 0 and _REST_OF_PATH.search(word[0])
        if (continues_path or _PATH.search(word[0])) and not _DOUBLED_SEPARATOR.search(word[0]):
            positions.update(at for at in range(*word.span()) if text[at] == "\\")
            words_left = _MOST_WORDS_IN_A_NAME
        words_left -= 1
    return frozenset(positions)


def may_open_emphasis(before: str, marks: str, after: str) -> bool:
    """Whether these asterisks or underscores can begin italic or bold type.

    ``before`` and ``after`` are the characters beside the ``marks``; a space stands for an end of the text.
    """
    if after.isspace():
        return False
    if len(marks) > 1:
        return not _is_power(before, after)
    starts_word = before.isspace() or before in _BEFORE_A_WORD
    return starts_word and after not in _STARTS_A_PATTERN


def may_close_emphasis(before: str, marks: str, after: str) -> bool:
    if before.isspace():
        return False
    if len(marks) > 1:
        return not _is_power(before, after)
    return not after.isalnum() and after != "("


def starts_with_sign(line: str) -> bool:
    """Whether the line begins with a ``>`` that means "more than", or a ``#`` that means "number"."""
    return _SIGN_AT_START.match(line) is not None


def escaped(line: str, *, is_bold: bool = False) -> str:
    """Return the Markdown that prints a line as it is. A word without any mark that could count is not changed.

    In a line that ``is_bold``, every asterisk counts, since it could end the bold type.
    """
    markdown = _WORD.sub(lambda word: _escaped_word(word[0], is_bold=is_bold), line)
    first_word = markdown.partition(" ")[0]
    markdown = _BLOCK_MARK.sub(_as_reference if path_backslashes(first_word) else r"\\\g<0>", markdown)
    return _LIST_NUMBER.sub(r"\1\\\2", markdown)


def _is_power(before: str, after: str) -> bool:
    """Whether asterisks between these two characters mean "to the power of", as in ``2**10``."""
    return (before.isalnum() or before == ")") and after.isdigit()


def _escaped_word(word: str, *, is_bold: bool) -> str:
    literal_marks = {"_"} if is_bold else {"_", "*"}
    if path_backslashes(word):
        literal_marks.add("\\")
    if literal_marks.issuperset(_MARKS.findall(word)) and not _could_open_emphasis(word):
        return word
    markdown = _MARKS.sub(r"\\\g<0>", word)
    could_pass_for_path = path_backslashes(markdown) or _REST_OF_PATH.search(markdown)
    if could_pass_for_path and not _DOUBLED_SEPARATOR.search(markdown):
        return _MARKS.sub(_as_reference, word)
    return markdown


def _as_reference(mark: re.Match[str]) -> str:
    """Write a mark as a character reference, such as ``&#42;``. In a path, an escaping backslash would be printed."""
    return f"&#{ord(mark[0])};"


def _could_open_emphasis(word: str) -> bool:
    padded = f" {word} "
    runs = _EMPHASIS.finditer(padded)
    return any(may_open_emphasis(padded[run.start() - 1], run[0], padded[run.end()]) for run in runs)
