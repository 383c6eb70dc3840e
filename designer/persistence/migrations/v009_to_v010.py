"""Schema 9 to 10: adds optional fields for the write load and the requirements. Stored values are unchanged."""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
