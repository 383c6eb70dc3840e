"""Read and write a document template as a JSON file, to reuse it in other projects."""

import json
import os
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from designer.base.errors import IntegrityBroken, ReportFailed
from designer.base.texts import msg
from designer.model.project_data.authoring import Template
from designer.model.project_data.company_template import CompanyTemplate
from designer.persistence.codec import MAX_BYTES
from designer.persistence.files import read_bytes, reason_of, shown_name, write_atomically
from designer.persistence.migrations.chain import SCHEMA
from designer.persistence.validation_errors import validation_message
lazy from designer.persistence.migrations.templates import upgraded_template

FORMAT = "geocluster/template"


def load_template(path: str | os.PathLike[str]) -> Template:
    """Return the branding of :func:`load_company_template`."""
    return load_company_template(path).branding


def load_company_template(path: str | os.PathLike[str]) -> CompanyTemplate:
    """Return the template of :func:`read_company_template`."""
    return read_company_template(path)[0]


def read_company_template(path: str | os.PathLike[str]) -> tuple[CompanyTemplate, bool]:
    """Return the template, and whether the file has today's format.

    Raises a ``DesignerError`` that names the cause if the file is unreadable or no valid template.
    """
    place = Path(path)
    name = shown_name(place)
    data = read_bytes(place, name, MAX_BYTES, _not_a_template)
    try:
        fields = json.loads(data)
    except (ValueError, RecursionError) as error:
        if isinstance(error, json.JSONDecodeError) and FORMAT in error.doc:
            text = msg(
                "The file {name} is damaged at line {line}, column {column}. Correct it or choose another file.",
                name=name,
                line=str(error.lineno),
                column=str(error.colno),
            )
            raise ReportFailed("not-a-template", text) from error
        raise _not_a_template(name) from error
    if not isinstance(fields, dict) or fields.pop("format", None) != FORMAT:
        raise _not_a_template(name)
    if (schema := fields.pop("schema", None)) is not None:
        return _validated(fields, name), schema == SCHEMA

    return upgraded_template(fields, lambda converted: _validated(converted, name)), False


def save_template(template: Template, path: str | os.PathLike[str]) -> None:
    """Raises ``ReportFailed`` if the file cannot be written, or would be too large to load."""
    place = Path(path)
    fields = {"format": FORMAT, "schema": SCHEMA} | template.model_dump(mode="json")
    text = json.dumps(fields, ensure_ascii=False, indent=1)
    data = f"{text}\n".encode()
    if len(data) > MAX_BYTES:
        message = msg(
            "The template would be larger than {most}\u00a0MiB, and could not be loaded again. "
            "Untick some of its files.",
            most=MAX_BYTES >> 20,
        )
        raise ReportFailed("template-too-large", message)
    try:
        write_atomically(data, place)
    except (OSError, ValueError) as error:
        message = msg(
            "The template could not be written to {name}: {reason}.", name=shown_name(place), reason=reason_of(error)
        )
        raise ReportFailed("template-unwritable", message, hint=msg("Choose another location.")) from error


def _validated(fields: dict[str, Any], name: str) -> CompanyTemplate:
    try:
        return CompanyTemplate.model_validate_json(json.dumps(fields))
    except IntegrityBroken as error:
        raise _not_a_template(name) from error
    except ValidationError as error:
        raise ReportFailed("template-invalid", validation_message(error, fields, name)) from error


def _not_a_template(name: str) -> ReportFailed:
    text = msg("The file {name} is not a document template. Choose another file.", name=name)
    return ReportFailed("not-a-template", text)
