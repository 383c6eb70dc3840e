"""Schema 16 to 17: adds optional fields, which docs/older-files.md lists."""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
