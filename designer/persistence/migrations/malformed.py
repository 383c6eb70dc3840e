"""Distinguish a malformed file from a bug in a migration step.

A step reads a document that is not validated yet, so both raise the same exceptions. The model decides between them:
formats only add fields, apart from the ``RETIRED_KEYS``, so an intact file of any format has the structure that today's
model expects. It sees the document as the step left it, so a step removes a value only after it has converted it.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from pydantic import ValidationError

from designer.base.errors import DesignerError
from designer.model.project import Project

STEP_ERRORS = (LookupError, TypeError, ValueError, AttributeError)
RETIRED_KEYS = frozenset(
    {
        "carried_from",
        "cost",
        "cost_per_year",
        "edition",
        "facts",
        "growth_percent",
        "is_listed",
        "options",
        "other",
        "outside_bill",
        "priorities",
        "records_set_values",
        "weights",
    }
)
"""The keys that an intact older file has where today's model lacks them."""
_VALUE_ERRORS = frozenset({"enum", "value_error"})
"""An intact file may have these, since a step also rewrites values."""


def is_malformed(document: dict[str, Any]) -> bool:
    """Whether a field is missing, unknown or of the wrong type, or a reference is broken."""
    fields = {key: value for key, value in document.items() if key not in {"format", "producer", "schema"}}
    fields = json.loads(json.dumps(fields), object_hook=_without_retired_keys)
    try:
        Project.model_validate_json(json.dumps(fields))
    except ValidationError as error:
        return any(found["type"] not in _VALUE_ERRORS for found in error.errors(include_url=False))
    except DesignerError:
        return True
    return False


def objects_in(holder: dict[str, Any], key: str) -> list[dict[str, Any]]:
    """Return the objects in a list. Anything malformed is left for validation, which names its place."""
    listed = holder.get(key)
    return [item for item in listed if isinstance(item, dict)] if isinstance(listed, list) else []


@contextmanager
def skipping_malformed(designs: object) -> Iterator[None]:
    """Leave the block if it fails on malformed designs, whose fault validation then names."""
    try:
        yield
    except STEP_ERRORS:
        if not is_malformed({"designs": designs}):
            raise


def _without_retired_keys(fields: dict[str, Any]) -> dict[str, Any]:
    if isinstance(costs := fields.get("costs"), dict):
        costs.pop("licences", None)  # an array still has a key of this name
    return {key: value for key, value in fields.items() if key not in RETIRED_KEYS}
