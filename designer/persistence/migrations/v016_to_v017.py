"""Schema 16 to 17: adds optional fields, which docs/older-files.md lists, and converts decision records."""

from typing import Any

from designer.persistence.migrations.decision_records import convert_decision_records
from designer.persistence.migrations.unknown_hosts import mark_unknown_hosts


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    mark_unknown_hosts(document)
    convert_decision_records(document)
    return document
