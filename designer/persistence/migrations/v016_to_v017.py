"""Schema 16 to 17: adds optional fields, converts decision records and lists all scenarios."""

from typing import Any

from designer.persistence.migrations.decision_records import convert_decision_records
from designer.persistence.migrations.malformed import objects_in
from designer.persistence.migrations.unknown_hosts import mark_unknown_hosts


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    mark_unknown_hosts(document)
    convert_decision_records(document)
    _list_hidden_scenarios(document)
    return document


def _list_hidden_scenarios(document: dict[str, Any]) -> None:
    """Put the hidden scenarios last, so that a name which the architect has used too still means the architect's."""
    listed, hidden = [], []
    for scenario in objects_in(document, "scenarios"):
        if scenario.pop("is_listed", True):
            listed.append(scenario)
        else:
            hidden.append(scenario)
    if hidden and len(listed) + len(hidden) == len(document["scenarios"]):  # validation reports any other entry
        document["scenarios"] = listed + hidden
