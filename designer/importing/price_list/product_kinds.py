"""The English and Czech words for the kinds of product."""

import re
from enum import StrEnum
from functools import lru_cache

from designer.base.texts import Message, msg
from designer.importing.parsing.table import plain_head
from designer.model.product_size import ProductKind


class OtherKind(StrEnum):
    """A row that sizing has no use for, such as a service."""

    OTHER = "other"


OTHER = OtherKind.OTHER
RowKind = ProductKind | OtherKind
KIND_LABELS: dict[RowKind, Message] = {
    ProductKind.SERVER: msg("Server"),
    ProductKind.DRIVE: msg("Drive"),
    ProductKind.ARRAY: msg("Array"),
    ProductKind.ACTIVE_ACTIVE_ARRAY: msg("Active-active array"),
    ProductKind.SWITCH: msg("Switch"),
    ProductKind.FC_SWITCH: msg("FC switch"),
    ProductKind.CIRCUIT: msg("Circuit"),
    ProductKind.LICENCE: msg("Windows licence"),
    ProductKind.REPOSITORY: msg("Backup repository"),
    OTHER: msg("Other cost"),
}

_ARRAY = r"(?:(?:storage|disk|san|allflash)?arrays?|(?:diskov[ea])?pole|storage|uloziste)"
_SWITCH = r"(?:switch(?:es|e)?|prepinace?)"
_FIBRE_CHANNEL = r"(?:fib(?:re|er)channel|fc|san)"
_SPELLINGS: dict[RowKind, str] = {
    ProductKind.SERVER: r"(?:rack)?server[sy]?|hosts?|nodes?|uzel|uzly",
    ProductKind.DRIVE: r"(?=.)(?:nvme|sas|sata)?(?:ssds?|hdds?)?(?:drives?|dis[kc][sy]?)?",
    ProductKind.ARRAY: _ARRAY,
    ProductKind.ACTIVE_ACTIVE_ARRAY: rf"activeactive{_ARRAY}?|{_ARRAY}(?:with|s)?activeactive",
    ProductKind.SWITCH: rf"(?:ethernet(?:ov[ye])?|lan|network|sitov[ye])?{_SWITCH}",
    ProductKind.FC_SWITCH: rf"{_FIBRE_CHANNEL}{_SWITCH}|{_SWITCH}{_FIBRE_CHANNEL}",
    ProductKind.CIRCUIT: r"circuits?|(?:wan)?links?|(?:leased)?lines?|(?:datov[aye])?(?:link[ay]|okruhy?)",
    ProductKind.LICENCE: r"licen[cs]es?",
    ProductKind.REPOSITORY: (
        r"(?:backup)?repositor(?:y|ies)|backup(?:server|storage)"
        r"|(?:zalohovaci)?repozitare?|(?:uloziste|repozitar)zaloh"
    ),
    OTHER: r"others?|services?|ostatni|sluzb[ay]",
}
"""Patterns for the word without case, accents, spaces and punctuation."""


@lru_cache(256)
def kind_named(text: str) -> RowKind | None:
    word, _ = plain_head(text)
    for kind, pattern in _SPELLINGS.items():
        if re.fullmatch(pattern, word):
            return kind
    return None
