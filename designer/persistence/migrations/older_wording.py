"""Convert what older projects and templates noted about each of the architect's passages.

Up to format 15, a passage had the ``edition`` of the generated text that it replaced, and a text that the program had
rewritten since did not count as changed. Now it does, so the passage is to check once. Format 13 also kept the
``facts`` for which a text with a figure was written, in words that cannot be compared any more.
"""

from typing import Any

from designer.editing.support.text_bases import text_key
from designer.model.project_data.text_basis import OTHER_PROJECT
from designer.persistence.migrations.malformed import objects_in

_LAST_EDITION = 1
"""That of release 1.0.0. Earlier releases wrote edition 0, or none."""


def convert_wording(document: dict[str, Any]) -> None:
    details = document.get("document", {})
    _mark_texts_with_facts(details)
    drop_editions(details, _chosen_id(document))


def drop_editions(holder: dict[str, Any], chosen_id: str | None = None) -> None:
    """Drop ``edition`` and ``facts`` from the passages of a project's document, or of a template."""
    for passage in objects_in(holder, "passages"):
        passage.pop("facts", None)
        is_older = passage.pop("edition", 0) != _LAST_EDITION
        # A general text suits every variant. Once rewritten, it would pass for another's, and not be printed.
        if is_older and passage.get("is_general") and passage.get("design", "") != chosen_id:
            passage["design"] = None


def _chosen_id(document: dict[str, Any]) -> str | None:
    """Return the id of the starred variant, or else of the one that was issued last."""
    versions = [baseline["issued"] for baseline in objects_in(document, "kept_baselines") if baseline.get("issued")]
    return document.get("recommended") or (versions[-1].get("design") if versions else None)


def _mark_texts_with_facts(details: dict[str, Any]) -> None:
    """Mark each passage with ``facts`` as to check, since its figures may be outdated."""
    for passage in objects_in(details, "passages"):
        if passage.get("facts"):
            key = text_key(f"{passage.get('name')} ({passage.get('language')})", passage.get("text") or "")
            others = [basis for basis in objects_in(details, "text_bases") if basis.get("key") != key]
            details["text_bases"] = [*others, {"key": key, "basis": OTHER_PROJECT}]
