"""Schema 13 to 14: only adds optional fields.

They hold scenarios as sequences of actions, frames, services, corrections of a price list, stationery, and what the
architect's texts were written for.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
