"""Generate the JSON Schema of project files from the model, for editors and external scripts."""

from typing import Any

from designer.base.texts import ENGLISH
from designer.model.labels.field_labels import field_label
from designer.model.project import Project
from designer.persistence.codec import FORMAT, PRODUCER
from designer.persistence.migrations.chain import SCHEMA

DIALECT = "https://json-schema.org/draft/2020-12/schema"


_BASELINE_DESIGN = {
    "type": "object",
    "required": ["id"],
    "description": "A design that may be stored as a delta against the project's design with the same id: unchanged "
    "fields are omitted, and unchanged list elements are replaced by their id.",
}


def schema_document() -> dict[str, Any]:
    """Return the schema (draft 2020-12) of files written by this version. The program rejects whatever it rejects.

    Referential integrity and unique ids cannot be expressed in JSON Schema; only the program checks them.
    """
    generated = Project.model_json_schema(ref_template="#/$defs/{model}")
    definitions = {name: _described(part) for name, part in sorted(generated.pop("$defs").items())}
    definitions["Baseline"]["properties"]["designs"]["items"] = _BASELINE_DESIGN
    root = _described(generated)
    return {
        "$schema": DIALECT,
        "title": "Project of Geocluster Designer",
        "description": root["description"],
        "type": "object",
        "properties": _envelope() | root["properties"],
        "required": ["format", "schema"],
        "additionalProperties": False,
        "$defs": definitions,
    }


def _envelope() -> dict[str, Any]:
    return {
        "format": {"const": FORMAT, "title": "Format", "description": "Identifies the file as a project."},
        "schema": {"const": SCHEMA, "title": "Schema number", "description": "Version of the file format."},
        "producer": {"type": "string", "default": PRODUCER, "title": "Producer", "description": "The writing program."},
    }


def _described(part: dict[str, Any]) -> dict[str, Any]:
    """Use the interface's labels as field titles and put the description on one line."""
    described = dict(part)
    if "description" in described:
        described["description"] = " ".join(described["description"].split()).replace("``", "")
    if "properties" in described:
        described["properties"] = {
            name: {**field, "title": ENGLISH.render(field_label(name))}
            for name, field in described["properties"].items()
        }
    return described
