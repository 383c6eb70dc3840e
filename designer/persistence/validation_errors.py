"""Describe pydantic validation errors in a file by element name and field label instead of a key path."""

from collections.abc import Mapping, Sequence
from typing import Any

from pydantic import ValidationError

from designer.base.texts import Message, msg, truncated
from designer.model.labels.field_labels import FieldError, field_error_of, field_label

_MAX_QUOTED = 60


def validation_message(error: ValidationError, document: Mapping[str, Any], name: str) -> Message:
    """Describe the first validation error: file, element, field, problem and remedy."""
    misfit = field_error_of(error)
    assert misfit is not None, "a validation error always has a first problem"
    return msg(
        "The file {name} cannot be opened: {where}: {what}. Correct it in the file, or open another one.",
        name=name,
        where=_where(misfit, document),
        what=msg("{field} {problem}", field=misfit.label, problem=misfit.problem),
    )


def _where(misfit: FieldError, document: Mapping[str, Any]) -> Message | str:
    """Name the location of the error, outermost first: the design, then the element."""
    names: list[str | Message] = []
    value: Any = document
    for step in misfit.location[:-1]:
        value = _inside(value, step)
        called = _name_of(value)
        if called:
            names.append(truncated(called, _MAX_QUOTED))  # a name in the file may be of any length
        elif isinstance(step, str) and isinstance(value, Mapping):
            names.append(field_label(step))
    if not names:
        return msg("the project")
    return msg("{outer}, {inner}", outer=names[0], inner=names[-1]) if len(names) > 1 else names[0]


def _inside(value: Any, step: str | int) -> Any:  # noqa: ANN401 - the parts of any JSON document
    if isinstance(value, Mapping) and isinstance(step, str):
        return value.get(step)
    if isinstance(value, Sequence) and isinstance(step, int) and not isinstance(value, str) and step < len(value):
        return value[step]
    return None


def _name_of(value: Any) -> str:  # noqa: ANN401 - the parts of any JSON document
    if not isinstance(value, Mapping):
        return ""
    candidates = (value.get(key) for key in ("name", "label", "id", "element"))
    return next((name for name in candidates if isinstance(name, str) and name), "")
