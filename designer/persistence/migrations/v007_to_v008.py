"""Schema 7 to 8: adds settings whose defaults keep the meaning of older files."""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    """Return the document in schema 8. Stored values stay; the new settings take their defaults."""
    return document
