"""The immutable pydantic base class of everything that is saved."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from operator import is_, itemgetter
from typing import Any, Self

from pydantic import BaseModel, ConfigDict

from designer.base.lazy import cached_property

INDIVIDUAL = "individual"
"""Marks a field, in ``Annotated``, that identifies or locates its element, so that no other element takes it over."""

_NOTHING_ELSE = {"__pydantic_extra__": None, "__pydantic_private__": None}


class Frozen(BaseModel):
    """A strict, immutable model that rejects unknown fields and compares by value.

    Change it with :meth:`evolve`, never with pydantic's ``model_copy``, which does not validate.
    """

    model_config = ConfigDict(
        frozen=True, strict=True, extra="forbid", ser_json_inf_nan="null", ignored_types=(cached_property,)
    )

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - the fields' own types are checked by validation
        """Return a copy with the named fields replaced, validated as a whole.

        Children that are not replaced stay the same objects, and so does the whole if none is. Raises pydantic's
        ``ValidationError`` for an unknown field or a value the model refuses.
        """
        kind, values = type(self), vars(self)
        names, values_in = _fields(kind)
        fields = dict(zip(names, values_in(values), strict=True), **changes)
        if len(fields) > len(names):
            raise TypeError(f"{kind.__name__} has no field {sorted(changes.keys() - names)}")
        if changes and all(map(is_, map(values.get, changes), changes.values(), strict=True)):
            return self
        copy = kind(**fields)
        # Pydantic notes which fields were passed. Here that is all of them, and the note is larger than the values.
        copy.model_fields_set.clear()
        return copy

    def with_fields_of(self, other: Self, names: Sequence[str]) -> Self:
        """Return a copy with the named fields taken from ``other``.

        Both are valid already, so validation is skipped unless the class has validators of its own.
        """
        theirs = vars(other)
        changes = {name: theirs[name] for name in names}
        return self.with_valid(**changes) if type(other) is type(self) else self.evolve(**changes)

    def with_valid(self, **changes: object) -> Self:
        """Do what :meth:`evolve` does in a third of the time, for values that are valid already, such as nodes' ids."""
        kind = type(self)
        own, values_in = _fields(kind)
        fields = dict(zip(own, values_in(vars(self)), strict=True), **changes)
        if len(fields) > len(own) or _has_validators(kind):
            return self.evolve(**changes)
        copy = kind.__new__(kind)
        copy.__setstate__({"__dict__": fields, "__pydantic_fields_set__": set(), **_NOTHING_ELSE})
        return copy

    def __getstate__(self) -> dict[Any, Any]:
        """Leave out the cached properties, to which another thread may add while this value is pickled."""
        names, values_in = _fields(type(self))
        return super().__getstate__() | {"__dict__": dict(zip(names, values_in(vars(self)), strict=True))}

    def __eq__(self, other: object) -> bool:
        """Compare class and fields, ignoring cached properties."""
        if type(other) is not type(self):
            return NotImplemented
        _, values_in = _fields(type(self))
        return values_in(vars(self)) == values_in(vars(other))

    def __hash__(self) -> int:
        _, values_in = _fields(type(self))
        return hash(values_in(vars(self)))


@cache
def _has_validators(kind: type[Frozen]) -> bool:
    rules = kind.__pydantic_decorators__
    return bool(rules.model_validators or rules.field_validators or kind.__pydantic_post_init__)


@cache
def _fields(kind: type[Frozen]) -> tuple[tuple[str, ...], Callable[[Mapping[str, object]], tuple[object, ...]]]:
    """Return the field names and a getter for their values."""
    names = tuple(kind.model_fields)
    return names, itemgetter(*names) if len(names) > 1 else lambda values: tuple(values[name] for name in names)
