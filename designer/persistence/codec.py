"""Serialize and parse project files as canonical JSON: equal projects give equal bytes and small diffs.

Keys are sorted, there is one value per line and numbers have one format. Every field is written, even at its default,
so that a file's meaning does not depend on the defaults of the version that reads it. A hand-edited file may omit
fields that have defaults. Unknown fields are rejected, so that typos are not silently ignored.
"""

import json
import re
from collections import Counter
from itertools import accumulate
from typing import Any, NoReturn

from pydantic import ValidationError
from pydantic_core import to_json

from designer.base.errors import DesignerError, ProjectUnreadable, ProjectUnwritable
from designer.base.texts import Message, msg, truncated
from designer.model.project import Project
from designer.persistence.baseline_delta import BrokenBaselineError, compress_baselines, expand_baselines
from designer.persistence.migrations.chain import SCHEMA, upgrade_in_place
from designer.persistence.validation_errors import validation_message
lazy from designer.persistence.migrations.completion import completed_project

FORMAT = "geocluster/project"
PRODUCER = "Geocluster Designer"
MAX_BYTES = 64 * 1024 * 1024
MAX_DEPTH = 32
_MAX_BYTES_WITH_FULL_BASELINES = 8 * 1024 * 1024
_ENVELOPE = {"format": FORMAT, "schema": SCHEMA, "producer": PRODUCER}
_MAX_QUOTED = 40
_NEITHER_QUOTE_NOR_BRACKET = bytes(byte for byte in range(256) if byte not in b'"[]{}')


def encode(project: Project) -> bytes:
    """Serialize the project. Equal projects give equal bytes, regardless of the program version.

    Baselines are stored in full, so that editing a design by hand does not change them. They are delta-encoded only if
    the file would otherwise be very large.
    """
    document = _plain(project)
    encoded = _canonical_json(document)
    if project.kept_baselines and len(encoded) > _MAX_BYTES_WITH_FULL_BASELINES:
        return _canonical_json(compress_baselines(document))
    return encoded


def check_can_be_reopened(project: Project) -> None:
    """Raise ``ProjectUnwritable`` if the firm's files and the rest make a file that :func:`decode` would refuse."""
    if len(encode(project)) > MAX_BYTES:
        text = msg(
            "The project would be larger than {most}\u00a0MiB, and could not be opened again. "
            "Remove images or some of the firm's files, or choose smaller ones.",
            most=MAX_BYTES >> 20,
        )
        raise ProjectUnwritable("project-too-large", text)


def encode_on_one_line(project: Project) -> bytes:
    """Serialize the project compactly for the autosave journal; :func:`decode` reads this form too.

    This runs between edits, so it skips key sorting and, without baselines, the intermediate dictionary.
    """
    if project.kept_baselines:
        return to_json(compress_baselines(_plain(project)))
    return to_json({name: getattr(project, name) for name in Project.model_fields} | _ENVELOPE)


def decode(data: bytes, name: str) -> Project:
    """Parse a project file; ``name`` is used in messages. Raises ``ProjectUnreadable`` for invalid data."""
    if len(data) > MAX_BYTES:
        raise too_large(name)
    document = _parse_json(_decode_utf8(data, name), name)
    _check_format(document, name)
    stored_schema = document.get("schema", 0)
    document = upgrade_in_place(_expand_baselines(document, name), name)
    if stored_schema == SCHEMA:
        return _validated(document, name)

    return completed_project(document, stored_schema, lambda converted: _validated(converted, name))


def _validated(document: dict[str, Any], name: str) -> Project:
    """Build the project. This empties the document, which takes three times the memory of the file."""
    try:
        text = to_json({key: value for key, value in document.items() if key not in _ENVELOPE})
    except ValueError as error:  # such as half of a surrogate pair
        raise damaged(name) from error
    document.clear()
    try:
        return Project.model_validate_json(text)
    except ValidationError as error:
        if error.errors(include_url=False)[0]["type"] == "json_invalid":
            raise damaged(name) from error
        raise ProjectUnreadable("project-invalid", validation_message(error, json.loads(text), name)) from error
    except DesignerError as error:
        message = msg("The file {name} is inconsistent: {problem} Correct it.", name=name, problem=error.message)
        raise ProjectUnreadable("project-contradictory", message, subjects=error.subjects) from error


def too_large(name: str) -> ProjectUnreadable:
    """Return the error for a file larger than ``MAX_BYTES``."""
    most = MAX_BYTES // (1024 * 1024)
    text = msg(
        "The file {name} is larger than {most}\u00a0MiB, so it is not a project. Choose another file.",
        name=name,
        most=most,
    )
    return ProjectUnreadable("file-too-large", text)


def damaged(name: str) -> ProjectUnreadable:
    """Return the error for a file that is not valid JSON."""
    text = msg("The file {name} is damaged or is not a project. Choose another file.", name=name)
    return ProjectUnreadable("file-damaged", text)


def _plain(project: Project) -> dict[str, Any]:
    return project.model_dump(mode="json") | _ENVELOPE


def _canonical_json(document: dict[str, Any]) -> bytes:
    return (json.dumps(document, ensure_ascii=False, allow_nan=False, indent=1, sort_keys=True) + "\n").encode()


def _expand_baselines(document: dict[str, Any], name: str) -> dict[str, Any]:
    """Expand the baselines. If that fails, a newer schema is reported in preference to a broken baseline."""
    try:
        return expand_baselines(document)
    except BrokenBaselineError as error:
        upgrade_in_place(document, name)
        message = msg("A baseline in the file {name} refers to a missing element. Open a backup.", name=name)
        raise ProjectUnreadable("baseline-broken", message) from error


def _decode_utf8(data: bytes, name: str) -> str:
    if not data.strip():
        raise ProjectUnreadable("file-empty", msg("The file {name} is empty. Choose another file.", name=name))
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        message = msg("The file {name} is not UTF-8 text, so it is not a project. Choose another file.", name=name)
        raise ProjectUnreadable("file-not-text", message) from error


def _parse_json(text: str, name: str) -> dict[str, Any]:
    """Parse strict JSON. Nesting depth is checked first, so that the parser cannot overflow the stack."""
    if _depth(text) > MAX_DEPTH:
        raise damaged(name)
    try:
        document = json.loads(
            text, object_pairs_hook=_reject_duplicates, parse_constant=_refuse_constant, parse_float=_finite
        )
    except _StrictJsonError as error:
        message = msg(
            "The file {name} cannot be read: {problem} Correct it or choose another file.",
            name=name,
            problem=error.problem,
        )
        raise ProjectUnreadable("file-damaged", message) from error
    except json.JSONDecodeError as error:
        raise _syntax_error(error, name) from error
    except (ValueError, RecursionError) as error:
        raise damaged(name) from error
    if not isinstance(document, dict):
        raise damaged(name)
    return document


def _syntax_error(error: json.JSONDecodeError, name: str) -> ProjectUnreadable:
    """Name the line of the error, unless the file does not even begin like a project."""
    text = error.doc
    if not text.lstrip().startswith("{"):
        return damaged(name)
    if text.startswith(",", error.pos) and text[error.pos + 1 :].lstrip().startswith(("}", "]")):
        message = msg(
            "The file {name} is damaged: line {line} has a comma before a closing bracket. Remove the comma.",
            name=name,
            line=str(error.lineno),
        )
    else:
        message = msg(
            "The file {name} is damaged at line {line}, column {column}. Correct it or choose another file.",
            name=name,
            line=str(error.lineno),
            column=str(error.colno),
        )
    return ProjectUnreadable("file-damaged", message)


def _check_format(document: dict[str, Any], name: str) -> None:
    if document.get("format") != FORMAT:
        message = msg("The file {name} is not a Geocluster Designer project. Choose another file.", name=name)
        raise ProjectUnreadable("not-a-project", message)
    producer = document.get("producer", PRODUCER)
    if not isinstance(producer, str):
        raise damaged(name)


class _StrictJsonError(Exception):
    """JSON that Python accepts but a project file may not contain."""

    def __init__(self, problem: Message) -> None:
        super().__init__(str(problem))
        self.problem = problem


def _reject_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Build a JSON object, rejecting duplicate keys."""
    members = dict(pairs)
    if len(members) != len(pairs):
        twice = Counter(key for key, _ in pairs).most_common(1)[0][0]
        raise _StrictJsonError(
            msg("the field “{field}” appears twice in the same object.", field=truncated(twice, _MAX_QUOTED))
        )
    return members


def _refuse_constant(constant: str) -> NoReturn:
    raise _StrictJsonError(msg("“{value}” is not a number.", value=constant))


def _finite(text: str) -> float:
    value = float(text)
    if value - value != 0:
        raise _StrictJsonError(msg("“{value}” is not a number.", value=truncated(text, _MAX_QUOTED)))
    return value


def _depth(text: str) -> int:
    """Return the maximum bracket nesting outside strings."""
    marks = re.sub(rb"\\.", b"", text.encode()).translate(None, _NEITHER_QUOTE_NOR_BRACKET)
    brackets = b"".join(marks.replace(b'""', b"").split(b'"')[::2])
    return max(accumulate(1 if bracket in b"[{" else -1 for bracket in brackets), default=0)
