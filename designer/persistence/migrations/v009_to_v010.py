"""Schema 9 to 10: adds optional fields for the write load and the requirements. Stored values are unchanged.

The stored write rates of volumes count as entered. Also new are tiers, boxes and arrows, issued versions, other
replication products, and pools at one site.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
