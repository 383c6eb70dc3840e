"""What a model says about one of its fields, so that no form or option states it a second time.

``Node.memory_mib`` is declared as an ``int`` with a least and a greatest value. Its name ends in ``_mib``, so it is an
amount of memory.
"""

from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Union, get_args, get_origin

from msgspec import Struct

from designer.base import quantities as q
from designer.base.frozen import Frozen

_QUANTITY_BY_ENDING = {
    "_mib": q.MEMORY,
    "_gib": q.SPACE,
    "_kib": q.WINDOW,
    "_mbit": q.RATE,
    "_mb_s": q.BACKUP_RATE,
    "_us": q.LATENCY,
    "_ms": q.DURATION,
    "_s": q.SECONDS,
    "_h": q.HOURS,
    "_days": q.DAYS,
    "_km": q.DISTANCE,
    "_year": q.CALENDAR_YEAR,
    "_millicores": q.CORES,
}
"""The first ending that fits a field's name counts."""


class FieldType(Struct, frozen=True):
    """A field's type without ``None``, and its limits. A limit that the model does not set is None."""

    name: str
    kind: Any
    is_optional: bool
    least: Any
    most: Any
    max_length: Any

    @property
    def quantity(self) -> q.Quantity:
        """The units of a number, as the ending of its name states them."""
        is_whole = self.kind is not float
        if self.name.endswith("_mib_s"):
            return q.WHOLE_COPY_RATE if is_whole else q.COPY_RATE
        if self.name.endswith("_percent"):
            return q.PERCENT if is_whole else q.FINE_PERCENT
        for ending, quantity in _QUANTITY_BY_ENDING.items():
            if self.name.endswith(ending):
                return quantity
        return q.COUNT if is_whole else q.RATIO


@cache
def field_type(model: type[Frozen], path: str) -> FieldType:
    """Return the type of the field at a dotted path, such as ``memory.startup_mib``."""
    name, _, rest = path.partition(".")
    field = model.model_fields[name]
    members = get_args(field.annotation) if get_origin(field.annotation) in {Union, UnionType} else (field.annotation,)
    [kind] = [member for member in members if member is not NoneType]
    if get_origin(kind) is Annotated:
        kind = get_args(kind)[0]
    if rest:
        return field_type(kind, rest)

    def limit(attribute: str) -> object:
        return next((getattr(rule, attribute) for rule in field.metadata if hasattr(rule, attribute)), None)

    return FieldType(name, kind, NoneType in members, limit("ge"), limit("le"), limit("max_length"))
