"""The ``@record`` decorator, for immutable values that are not saved in the project file.

A record is written and used like a frozen dataclass with slots::

    @record
    class Size:
        width: int
        height: int = 1

    evolve(Size(3), height=2)  # Size(width=3, height=2)

The difference is the cost of defining it. The program has hundreds of such classes, and a run uses few of their
methods. So ``__init__``, ``__eq__`` and the others in ``_COMPILED`` begin as stubs. On its first call, a stub writes
the source of the real method for the class's fields, compiles it and puts it in its own place.

A record has no ``__dict__``, so a class that needs a ``cached_property`` is a ``dataclass(frozen=True)`` instead.
"""

from collections.abc import Callable
from dataclasses import MISSING, Field, FrozenInstanceError, dataclass, field, fields
from typing import Any, Never, TypeVar, dataclass_transform

_Record = TypeVar("_Record")
_COMPILED = ("__init__", "__eq__", "__hash__", "__reduce__", "__replace__")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def record(cls: type[_Record]) -> type[_Record]:
    """Behave like ``dataclass(frozen=True, slots=True)``, including ``fields``, ``replace`` and ``match``.

    The standard decorator compiles six methods for each class, which took a fifth of the start-up time. This one shares
    the generic methods and compiles the others on first use.
    """
    if cls.__doc__ is None:
        cls.__doc__ = cls.__name__  # else the standard decorator works out a signature
    made = dataclass(init=False, repr=False, eq=False, slots=True)(cls)
    shared = {"__repr__": _repr, "__setattr__": _refuse_setting, "__delattr__": _refuse_deleting}
    for name, method in (shared | {name: _lazy_method(made, name) for name in _COMPILED}).items():
        if made.__dict__.get(name) is None:  # an own method stays; equality without a hash sets that to None
            setattr(made, name, method)
    return made


def evolve(value: _Record, /, **changes: object) -> _Record:
    """Do what :func:`dataclasses.replace` does, for a record, in a third of the time."""
    changed: _Record = value.__replace__(**changes)  # type: ignore[attr-defined]  # every record has it
    return changed


def _lazy_method(made: type, name: str) -> Callable[..., Any]:
    """Return a stub that compiles the real method on its first call."""

    def method(self: object, /, *values: Any, **named: Any) -> Any:  # noqa: ANN401 - whatever the real one takes
        _compile(made, name)
        return getattr(made, name)(self, *values, **named)

    method.__dict__["stands_in"] = True
    return method


def _compile(made: type, name: str) -> None:
    """Replace the stub with the real method. Concurrent calls are harmless."""
    namespace: dict[str, Any] = {"_absent": MISSING}
    own: dict[str, Any] = {}
    members = fields(made)
    source = _init_source(made, members, namespace) if name == "__init__" else _SOURCES[name](members)
    exec(source, namespace, own)  # noqa: S102 - of names of fields, as the standard does
    if hasattr(made.__dict__[name], "stands_in"):
        setattr(made, name, own[name])


_Members = tuple[Field[Any], ...]


def _init_source(made: type, members: _Members, namespace: dict[str, Any]) -> str:
    """Return the source of ``__init__``, and put defaults and slot setters into the namespace."""
    words, lines = ["self"], []
    for member in members:
        name = member.name
        namespace[f"_set_{name}"] = getattr(made, name).__set__
        if member.default_factory is not MISSING:
            namespace[f"_make_{name}"] = member.default_factory
            words.append(f"{name}=_absent")
            lines.append(f"_set_{name}(self, _make_{name}() if {name} is _absent else {name})")
            continue
        if member.default is not MISSING:
            namespace[f"_default_{name}"] = member.default
        words.append(name if member.default is MISSING else f"{name}=_default_{name}")
        lines.append(f"_set_{name}(self, {name})")
    if hasattr(made, "__post_init__"):
        lines.append("self.__post_init__()")
    return f"def __init__({', '.join(words)}):\n {'; '.join(lines) or 'pass'}"


def _eq_source(members: _Members) -> str:
    compared = [member.name for member in members if member.compare]
    return f"""
def __eq__(self, other):
    if other.__class__ is not self.__class__:
        return NotImplemented
    return {_tuple_source("self", compared)} == {_tuple_source("other", compared)}
"""


def _hash_source(members: _Members) -> str:
    hashed = [member.name for member in members if (member.compare if member.hash is None else member.hash)]
    return f"def __hash__(self):\n return hash({_tuple_source('self', hashed)})"


def _reduce_source(members: _Members) -> str:
    return (
        f"def __reduce__(self):\n return self.__class__, {_tuple_source('self', [member.name for member in members])}"
    )


def _replace_source(members: _Members) -> str:
    names = [member.name for member in members]
    words = "".join(f", {name}=_absent" for name in names)
    values = ", ".join(f"self.{name} if {name} is _absent else {name}" for name in names)
    return f"def __replace__(self{words}):\n return self.__class__({values})"


_SOURCES: dict[str, Callable[[_Members], str]] = {
    "__eq__": _eq_source,
    "__hash__": _hash_source,
    "__reduce__": _reduce_source,
    "__replace__": _replace_source,
}


def _tuple_source(owner: str, names: list[str]) -> str:
    return "(" + "".join(f"{owner}.{name}, " for name in names) + ")"


def _repr(self: object) -> str:
    members = fields(self)  # type: ignore[arg-type]  # only records are shown by this
    values = ", ".join(f"{member.name}={getattr(self, member.name)!r}" for member in members if member.repr)
    return f"{type(self).__qualname__}({values})"


def _refuse_setting(_self: object, name: str, _value: object) -> Never:
    raise FrozenInstanceError(f"cannot assign to field {name!r}")


def _refuse_deleting(_self: object, name: str) -> Never:
    raise FrozenInstanceError(f"cannot delete field {name!r}")
