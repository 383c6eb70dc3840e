"""Detect the encoding of a text file with chardet.

Unicode is recognised for certain, but a code page is a guess: the same bytes are "Plzeň" in Windows-1250 and "Plzeò" in
Windows-1252, and a list of VMs has few words to tell by. So only a few code pages compete, and the user is shown a word
as it was read. On Windows, they are the computer's own, in which Excel saves a list. Elsewhere, they are those that are
likely in the user's language.
"""

import codecs
import re

lazy import chardet

from designer.base.code_pages import system_code_pages
from designer.base.texts import Language

_CENTRAL_EUROPEAN = ("windows-1250", "iso-8859-2", "cp852")
_WESTERN = ("windows-1252", "cp850")
_OTHER_SCRIPTS = ("windows-1251", "windows-1253", "windows-1255", "windows-1256", "cp932", "gb18030", "cp949")
_CODE_PAGES = {"cs": (*_CENTRAL_EUROPEAN, *_OTHER_SCRIPTS), "en": (*_WESTERN, *_CENTRAL_EUROPEAN, *_OTHER_SCRIPTS)}
_UTF_8 = ("ascii", "utf-8", "utf-8-sig")
_UTF_16 = ("utf-16", "utf-16-le", "utf-16-be")
_USUAL_NAMES = {f"cp{page}": f"windows-{page}" for page in range(1250, 1259)} | {
    "cp936": "gb18030",
    "cp950": "big5hkscs",
}
"""The names under which Windows' code pages are shown. For the two Chinese ones, chardet knows only a superset."""
COMMON_ENCODINGS = ("utf-8", *_CENTRAL_EUROPEAN, *_WESTERN, "windows-1254", "windows-1257", *_OTHER_SCRIPTS, "cp950")
"""What the user can choose from. It has more than is guessed: Traditional Chinese, say, would claim Czech lists."""

_WORD = re.compile(r"""[^\s;,"'<>|=]{1,40}""", re.ASCII)
_ACCENTED = re.compile(r"[^\x00-\x7f\xa0]|(?<!\d)\xa0")
"""A no-break space counts unless it follows a digit, since it is the "á" of code page 852."""
_SHARED_LETTERS = frozenset("áâäçéëíîóôöšúüýžß")
"""These are the same in Windows-1250 and 1252, so they look right after a wrong guess too."""
_SAMPLED_LINES = 100


def detect_encoding(data: bytes, language: Language) -> str | None:
    """Return the likeliest encoding on this computer or for a user of this language; None if the data is not text."""
    own_code_pages = [_USUAL_NAMES.get(name, name) for name in system_code_pages()]
    candidates = (*_UTF_8, *_UTF_16, *(own_code_pages or _CODE_PAGES[language]))
    result = chardet.detect(
        data, max_bytes=len(data) + 1, include_encodings=candidates, no_match_encoding=None, compat_names=False
    )
    names = {codecs.lookup(name).name: "utf-8" if name in _UTF_8 else name for name in candidates}
    return result["encoding"] and names[codecs.lookup(result["encoding"]).name]


def is_legacy(encoding: str | None) -> bool:
    """Whether it is a code page, which can only be guessed from a file."""
    return encoding is not None and not encoding.lower().startswith("utf")


def accented_word(text: str) -> str | None:
    """Return a word that shows whether the code page is right, if possible not a heading."""
    headings, *rows = text.split("\n")
    lines = [row for row in rows if _ACCENTED.search(row)] or [headings]
    words = [word for line in lines[:_SAMPLED_LINES] for word in _WORD.findall(line) if _ACCENTED.search(word)]
    return max(words, key=_telling_letter_count, default=None)


def _telling_letter_count(word: str) -> int:
    return len(set(_ACCENTED.findall(word.lower())) - _SHARED_LETTERS)
