"""Distinguish a name that the architect typed for a link, a witness or a mediator from a generated one.

The program's names only say what the thing is, such as "LAN B" or "File share witness", so a diagram need not add them.
"""

import re

_GENERATED = re.compile(
    r"(LAN|WAN|Replication|File share witness|Cloud witness|Witness disk|Witness|Mediator)( [AB])?( \d+)?"
)


def is_typed(name: str) -> bool:
    return not _GENERATED.fullmatch(name)
