"""Schema 15 to 16: only issuing makes a document Final, assumed sizes are marked, and stationery loses its warnings."""

from typing import Any

from designer.persistence.migrations.assumed_sizes import mark_assumed_sizes
from designer.persistence.migrations.malformed import objects_in
from designer.persistence.migrations.older_wording import convert_wording
from designer.persistence.migrations.unused_fields import drop_unused_fields


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    drop_stationery_differences(document.get("document", {}).get("template", {}))
    _leave_final_to_issuing(document)
    mark_assumed_sizes(document)
    drop_unused_fields(document)
    convert_wording(document)
    return document


def drop_stationery_differences(template: dict[str, Any]) -> None:
    """Drop the notes on how a copied PDF differed from its original. Its pages are now printed as pictures."""
    stationery = template.get("stationery")
    for file in stationery.values() if isinstance(stationery, dict) else ():
        if isinstance(file, dict):
            file.pop("differences", None)


def _leave_final_to_issuing(document: dict[str, Any]) -> None:
    """Turn a Final that was entered into For review, and drop what served only to print a version again."""
    details = document.get("document", {})
    if details.get("status") == "final":
        details["status"] = "for-review"
    for baseline in objects_in(document, "kept_baselines"):
        issued = baseline.get("issued") or {}
        issued.pop("has_earlier_cost_form", None)
        issued.pop("out_of_date", None)
