"""Detect the encoding of a text file: Unicode by its structure, and a legacy code page by the words that it gives."""

import codecs
import re
from itertools import islice

_CONSONANT, _VOWEL = "[bcdfghjklmnpqrstvwxz]", "[aeiouyáéíóúý]"
_MISSPELLINGS = {
    "windows-1250": (
        rf"(?<={_CONSONANT})(?<![lnr])č(?={_CONSONANT})|č(?=[qs]|[cdgmrv]es?\b)|(?<={_CONSONANT})ř(?={_CONSONANT})"
        rf"|\bř(?={_CONSONANT})|ń(?={_VOWEL})|ć(?=[dglrstv])|[ĺŕ]|ă(?=o)|ç(?=[ăő])|ę(?=tre|[mn]|[st]\b)"
    ),
    "windows-1252": (
        rf"[ìòù](?=[^\W\d])|(?<=[aeoyáéíú])[èòø]|è(?={_VOWEL}|[kn][aiuyáíý])|\bè\w|ø(?=[aiuáí]|e[^r]|ní)|æ\b"
        rf"|ñ(?!{_VOWEL})|õ(?!e)|[šžýþð]|[£¥¯³¹¼¾¿](?=[a-z])|(?<=[a-z])[³¹¾¿]"
    ),
}
"""What the other code page's words look like in this one: "Systčme" for Système, and "Plzeò" for Plzeň."""
_OTHER_SCRIPTS = ("windows-1251", "windows-1253", "windows-1255", "windows-1256", "cp932", "gbk", "cp949", "cp950")
COMMON_ENCODINGS = ("utf-8", *_MISSPELLINGS, "windows-1254", "windows-1257", "cp850", "cp852", *_OTHER_SCRIPTS)

_WORD = re.compile(rb"[@-~\x80-\xff]{1,100}")
_SAMPLED_WORDS = 2000
_MOST_ACCENTED = 0.7
"""Words with a greater share of bytes outside ASCII are taken not to be in the Latin script."""


def detect_encoding(data: bytes) -> str:
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    if len(data) > 3 and data[1] == data[3] == 0:
        return "utf-16-le"
    if len(data) > 3 and data[0] == data[2] == 0:
        return "utf-16-be"
    return "utf-8" if text_in(data, "utf-8") is not None else _code_page(data)


def is_legacy(encoding: str | None) -> bool:
    """Whether it is a code page, which can only be guessed from a file."""
    return encoding is not None and not encoding.lower().startswith("utf")


def text_in(data: bytes, encoding: str) -> str | None:
    """Return the text without its byte order mark; None if the encoding is unknown, or the data is not valid in it."""
    try:
        return data.decode(encoding).removeprefix("\ufeff")
    except (LookupError, ValueError):
        return None


def _code_page(data: bytes) -> str:
    """charset-normalizer tells scripts apart. It rates Latin code pages alike on a list, so spelling decides there."""
    from charset_normalizer import from_bytes  # noqa: PLC0415 - slow to load, and few files need it

    accented = (match[0] for match in _WORD.finditer(data) if not match[0].isascii())
    words = dict.fromkeys(islice(accented, _SAMPLED_WORDS))
    sample, letters = b" ".join(words), b"".join(words)
    latin = [name for name in _MISSPELLINGS if text_in(data, name) is not None]
    is_foreign = sum(byte > 127 for byte in letters) > _MOST_ACCENTED * len(letters) and max(map(len, words)) > 5
    if is_foreign or not latin:
        names = {codecs.lookup(name).name: name for name in _OTHER_SCRIPTS}
        for match in from_bytes(sample, cp_isolation=list(names)):
            if text_in(data, match.encoding) is not None:
                return names.get(match.encoding, match.encoding)
    misspelt = {name: len(re.findall(_MISSPELLINGS[name], sample.decode(name).lower())) for name in latin}
    return min(latin, key=misspelt.__getitem__, default="utf-8")
