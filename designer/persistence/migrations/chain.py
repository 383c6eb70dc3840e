"""Schema migrations: upgrade an older project file step by step to the current schema.

A step converts the plain dictionary of one schema to the next. It must not use model types, which follow the current
schema. Each step is a module (``v001_to_v002.py`` and so on) with a frozen sample file in the tests.
"""

import copy
from collections.abc import Callable, Mapping
from typing import Any

from designer.base.errors import ProjectUnreadable
from designer.base.texts import msg
from designer.persistence.migrations import (
    v001_to_v002,
    v002_to_v003,
    v003_to_v004,
    v004_to_v005,
    v005_to_v006,
    v006_to_v007,
    v007_to_v008,
    v008_to_v009,
    v009_to_v010,
    v010_to_v011,
    v011_to_v012,
    v012_to_v013,
    v013_to_v014,
    v014_to_v015,
    v015_to_v016,
    v016_to_v017,
)
from designer.persistence.migrations.malformed import STEP_ERRORS, is_malformed, objects_in

Document = dict[str, Any]
Migration = Callable[[Document], Document]

_MAX_DIGITS = 40
SCHEMA = 17
"""The schema that this version writes."""

STEPS: Mapping[int, Migration] = {
    1: v001_to_v002.upgrade,
    2: v002_to_v003.upgrade,
    3: v003_to_v004.upgrade,
    4: v004_to_v005.upgrade,
    5: v005_to_v006.upgrade,
    6: v006_to_v007.upgrade,
    7: v007_to_v008.upgrade,
    8: v008_to_v009.upgrade,
    9: v009_to_v010.upgrade,
    10: v010_to_v011.upgrade,
    11: v011_to_v012.upgrade,
    12: v012_to_v013.upgrade,
    13: v013_to_v014.upgrade,
    14: v014_to_v015.upgrade,
    15: v015_to_v016.upgrade,
    16: v016_to_v017.upgrade,
}
"""Migrations by the schema that they start from; the first schema is 1."""


def upgraded(
    document: Document, name: str, *, steps: Mapping[int, Migration] = STEPS, target: int = SCHEMA
) -> Document:
    """Upgrade a copy of the document, so that the original is intact even if a step fails."""
    own = document if document.get("schema") == target else copy.deepcopy(document)
    return upgrade_in_place(own, name, steps=steps, target=target)


def upgrade_in_place(
    document: Document, name: str, *, steps: Mapping[int, Migration] = STEPS, target: int = SCHEMA
) -> Document:
    """Return the document in the target schema. The steps modify the original; ``name`` is used in messages.

    Raises ``ProjectUnreadable`` if the schema is newer or missing, or a step fails on a malformed document.
    """
    schema = document.get("schema")
    if type(schema) is not int or schema < min((*steps, target)):
        message = msg("The file {name} has no schema version. Choose another file.", name=name)
        raise ProjectUnreadable("schema-missing", message)
    if schema > target:
        raise _newer_schema_error(name, schema, target)
    current = document
    while schema < target:
        try:
            current = steps[schema](current)
        except STEP_ERRORS as error:
            if not is_malformed(current):
                raise
            message = msg(
                "The file {name} does not conform to its declared schema {schema}. It may be damaged; choose another "
                "file.",
                name=name,
                schema=schema,
            )
            raise ProjectUnreadable("migration-failed", message) from error
        schema += 1
        current["schema"] = schema
    return current


def likely_schema(document: Document) -> int:
    """Return the newest schema that fits a document which has lost its own."""
    if any("records_set_values" in design for design in objects_in(document, "designs")):
        return 15
    if any("options" in entry for entry in objects_in(document, "registers")):
        return 16
    if any("is_listed" in scenario for scenario in objects_in(document, "scenarios")):
        return 16
    return SCHEMA


def _newer_schema_error(name: str, schema: int, target: int) -> ProjectUnreadable:
    digits = str(schema)
    shown = digits if len(digits) <= _MAX_DIGITS else digits[:_MAX_DIGITS] + "…"
    message = msg(
        "The file {name} was written by a newer version of Geocluster Designer: it uses schema {found}, and this "
        "version supports up to {known}. Install the newer version to open it.",
        name=name,
        found=shown,
        known=str(target),
    )
    return ProjectUnreadable("schema-newer", message)
