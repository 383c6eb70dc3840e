"""Drop the fields that had no effect any more in format 15."""

from typing import Any

from designer.persistence.migrations.malformed import objects_in


def drop_unused_fields(document: dict[str, Any]) -> None:
    """Drop the project's weights and accepted reasons for the ranking, and each replication link's own growth."""
    document.pop("priorities", None)
    for holder in (document, *objects_in(document, "kept_baselines")):
        for design in objects_in(holder, "designs"):
            for link in objects_in(design, "replication_links"):
                link.pop("growth_percent", None)
