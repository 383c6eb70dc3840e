"""The immutable base of everything that is saved. Knows nothing of clusters."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from operator import itemgetter
from typing import Any, Self

from designer.base.lean_pydantic import BaseModel, ConfigDict

_NOTHING_ELSE = {"__pydantic_extra__": None, "__pydantic_private__": None}


class Frozen(BaseModel):
    """A value: strict, immutable, and closed to unknown fields.

    Equal by content. Changes are made with :meth:`evolve`, never with pydantic's
    ``model_copy``, which does not validate (decision 0001).
    """

    model_config = ConfigDict(frozen=True, strict=True, extra="forbid", ser_json_inf_nan="null")

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - the fields' own types are checked by validation
        """Return a copy with the named fields replaced, validated as a whole.

        Children that are not replaced stay the same objects. Raises pydantic's
        ``ValidationError`` for an unknown field or a value the model refuses.
        """
        kind = type(self)
        names, values_in = _fields(kind)
        fields = dict(zip(names, values_in(vars(self)), strict=True), **changes)
        if len(fields) > len(names):
            raise TypeError(f"{kind.__name__} has no field {sorted(changes.keys() - names)}")
        return kind(**fields)

    def with_fields_of(self, other: Self, names: Sequence[str]) -> Self:
        """What :meth:`evolve` gives for the other value's named fields.

        Both are valid, so that nothing is checked again unless the kind has rules across its fields (decision 0082).
        """
        kind, theirs = type(self), vars(other)
        own, values_in = _fields(kind)
        changes = {name: theirs[name] for name in names}
        fields = dict(zip(own, values_in(vars(self)), strict=True), **changes)
        if type(other) is not kind or len(fields) > len(own) or _has_own_rules(kind):
            return self.evolve(**changes)
        mixed = kind.__new__(kind)
        mixed.__setstate__({"__dict__": fields, "__pydantic_fields_set__": set(own), **_NOTHING_ELSE})
        return mixed

    def __eq__(self, other: object) -> bool:
        """Whether both are of one kind and have equal fields; what either has cached beside them is not looked at."""
        if type(other) is not type(self):
            return NotImplemented
        _, values_in = _fields(type(self))
        return values_in(vars(self)) == values_in(vars(other))

    def __hash__(self) -> int:
        _, values_in = _fields(type(self))
        return hash(values_in(vars(self)))


@cache
def _has_own_rules(kind: type[Frozen]) -> bool:
    """Whether the kind has validators that may look at several fields."""
    rules = kind.__pydantic_decorators__
    return bool(rules.model_validators or rules.field_validators or kind.__pydantic_post_init__)


@cache
def _fields(kind: type[Frozen]) -> tuple[tuple[str, ...], Callable[[Mapping[str, object]], tuple[object, ...]]]:
    """The names of the fields, and what takes their values out of the attributes of a value."""
    names = tuple(kind.model_fields)
    return names, itemgetter(*names) if len(names) > 1 else lambda values: tuple(values[name] for name in names)
