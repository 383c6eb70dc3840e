"""Schema 9 to 10: adds the write load of VMs and of the design. Stored values are unchanged, and count as entered."""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    return document
