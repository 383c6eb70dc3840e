"""Schema 14 to 15: only adds optional fields.

They hold a price list's held-back rows, the additions to a scenario from the runbook, a frame's members and the
vendor's confirmation. By their defaults, the rows of an older price list count as confirmed, and an older frame holds
what it encloses.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
