"""Schema 14 to 15: adds optional fields, which docs/older-files.md lists.

Schema 14 did not record that a version was issued in an earlier schema. Such a version is known by its failures, whose
values were read from their words and so have no count of VMs.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    for baseline in _objects(document, "kept_baselines"):
        issued = baseline.get("issued")
        if any(values.get("count") is None for values in _objects(issued, "result_values")):
            baseline["issued"]["has_earlier_cost_form"] = True
    return document


def _objects(holder: object, key: str) -> list[dict[str, Any]]:
    """Return the objects in a list. Anything malformed is left for validation, which names its place."""
    listed = holder.get(key) if isinstance(holder, dict) else None
    return [item for item in listed if isinstance(item, dict)] if isinstance(listed, list) else []
