"""Keep results through an edit of names, prices or the drawing, by putting the new names into their messages.

Failures are evaluated by ids, so a name reaches a result only as a parameter of a message.
"""

from collections.abc import Callable, Mapping
from dataclasses import fields, is_dataclass, replace
from functools import cache, wraps
from typing import Any, TypeVar

from designer.analysis.design_cache import is_equal_but_for, is_same_to_rules
from designer.base.memoize import memoize
from designer.base.record import evolve
from designer.base.texts import Message
from designer.model.design import ANNOTATIONS, COLLECTIONS, Design
from designer.replica.clusters import each_cluster
from designer.resilience.evaluation.summary import Verdict
from designer.topology.carriers import cable_routes

_Result = TypeVar("_Result")

HOLDS_NAMES = {"holds": "names"}
"""The metadata of a record's field that holds element names outside a message."""
_PRICES = frozenset({"cost", "cost_per_year", "costs"})
_RENAMABLE = {"sites", "nodes", "arrays", "pools", "luns", "vms", "groups", "networks", "switches"}
"""The names of links and arbiters are reworded in texts, and decide which of two equal links a text names."""
_FREE_FIELDS = {
    name: _PRICES | {"name"} if name in _RENAMABLE else _PRICES for name in COLLECTIONS if name not in ANNOTATIONS
}
_NOT_SETTINGS = frozenset({"id", "label", "description", "layout", "waivers", "cluster", *COLLECTIONS})
_WORDED_IN_VERDICT = ("reason", "arbitration", "pool", "branches")
_NOT_NAMES = {"family", "fitting", "model", "product", "resource"}
"""Parameters that never name an element, although an element may be named after their value."""


def new_names(before: Design, after: Design) -> dict[str, str] | None:
    """Return the new name for each changed one, if the failures of one design hold for the other; otherwise None.

    They do not hold if a changed name is ambiguous, such as that of both a VM and a tier.
    """
    if not (
        is_equal_but_for((before,), (after,), _NOT_SETTINGS)
        and is_equal_but_for((before.cluster,), (after.cluster,), _PRICES)
        and all(is_equal_but_for(getattr(before, it), getattr(after, it), free) for it, free in _FREE_FIELDS.items())
    ):
        return None
    pairs = set(zip(_names_in(before), _names_in(after), strict=True))
    names = dict(pairs)
    return {old: new for old, new in pairs if old != new} if len(set(names.values())) == len(pairs) else None


def with_names(result: _Result, names: Mapping[str, str]) -> _Result:
    """Put the new names into a result made of records, tuples and dictionaries, or into the results of a function."""
    renamed: _Result = _renamed(result, names) if names else result
    return renamed


def memoize_across_names(compute: Callable[[Design], _Result]) -> Callable[[Design], _Result]:
    """Cache a result for the last few designs, and for those to which :func:`new_names` leads from them."""
    earliest = memoize(same=lambda a, b: new_names(a, b) is not None)(lambda design: (design, compute(design)))

    @memoize(same=is_same_to_rules)
    @wraps(compute)
    def memoized(design: Design) -> _Result:
        known, result = earliest(design)
        names = {} if known is design else new_names(known, design)
        return compute(design) if names is None else with_names(result, names)

    return memoized


def _names_in(design: Design) -> tuple[str, ...]:
    designs = (design, *each_cluster(design))
    elements = (element for it in designs for name in _FREE_FIELDS for element in getattr(it, name))
    named = (*elements, design.witness, *(it.cluster for it in designs), *design.cluster.requirements.tiers)
    return *(getattr(it, "name", "") for it in named), *cable_routes(design)


def _renamed(value: Any, names: Mapping[str, str], *, is_name: bool = False) -> Any:  # noqa: ANN401 - any result
    if type(value) is str:
        return names.get(value, value) if is_name else value
    if type(value) is tuple:
        return tuple([_renamed(item, names, is_name=is_name) for item in value])
    if type(value) is dict:
        return {key: _renamed(item, names) for key, item in value.items()}
    if isinstance(value, Message):
        params = [(key, _renamed(param, names, is_name=key not in _NOT_NAMES)) for key, param in value.params]
        return evolve(value, params=tuple(params)) if params else value
    if type(value) is Verdict:
        return replace(value, **{key: _renamed(getattr(value, key), names) for key in _WORDED_IN_VERDICT})
    if worded := _worded_fields(value.__class__):
        return evolve(value, **{key: _renamed(getattr(value, key), names, is_name=holds) for key, holds in worded})
    return cache(lambda argument: _renamed(value(argument), names)) if callable(value) else value


@cache
def _worded_fields(kind: type) -> tuple[tuple[str, bool], ...]:
    """Return the fields of a record that can hold a text, each with whether it :data:`HOLDS_NAMES`."""
    own = fields(kind) if is_dataclass(kind) and hasattr(kind, "__slots__") else ()
    return tuple((field.name, field.metadata == HOLDS_NAMES) for field in own)
