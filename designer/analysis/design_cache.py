"""Memoization of per-design results, reused while the fields that they depend on are unchanged."""

from collections.abc import Callable
from functools import cache, wraps
from itertools import compress, repeat
from operator import attrgetter, is_, is_not
from typing import TypeVar

from designer.base.frozen import Frozen
from designer.model.design import COLLECTIONS, Design

_Result = TypeVar("_Result")
_CACHE_SIZE = 4
_collections = attrgetter(*(name for name in COLLECTIONS if name != "notes"))


def is_same_to_rules(first: Design, second: Design, ignoring: frozenset[str] = frozenset()) -> bool:
    """Return whether two designs have the same elements and settings, ignoring layout, notes, waivers and labels.

    Element fields named in ``ignoring`` may differ. Values are immutable and edits share untouched ones, so identity
    comparison nearly always suffices.
    """
    if first is second:
        return True
    if first.cluster is not second.cluster or first.witness is not second.witness or first.san is not second.san:
        return False
    before, after = _collections(first), _collections(second)
    return [*map(len, before)] == [*map(len, after)] and all(map(_same_elements, before, after, repeat(ignoring)))


def _same_elements(first: tuple[Frozen, ...], second: tuple[Frozen, ...], ignoring: frozenset[str]) -> bool:
    if all(map(is_, first, second)):
        return True
    compared = _field_getter(type(first[0]), ignoring)
    replaced = compress(zip(first, second, strict=True), map(is_not, first, second))
    return bool(ignoring) and all(compared(element) == compared(other) for element, other in replaced)


@cache
def _field_getter(kind: type[Frozen], ignoring: frozenset[str]) -> Callable[[Frozen], object]:
    return attrgetter(*(name for name in kind.model_fields if name not in ignoring))


def cached_per_design(compute: Callable[[Design], _Result]) -> Callable[[Design], _Result]:
    """Memoize ``compute`` for the last few designs, which the cache keeps alive. Thread-safe."""
    return _memoize(compute, frozenset())


def cached_ignoring(*names: str) -> Callable[[Callable[[Design], _Result]], Callable[[Design], _Result]]:
    """Like :func:`cached_per_design`, for a result that does not depend on the named element fields."""
    return lambda compute: _memoize(compute, frozenset(names))


def _memoize(compute: Callable[[Design], _Result], ignoring: frozenset[str]) -> Callable[[Design], _Result]:
    entries: tuple[tuple[Design, _Result], ...] = ()

    @wraps(compute)
    def cached(design: Design) -> _Result:
        nonlocal entries
        before = entries
        if before and before[0][0] is design:
            return before[0][1]
        hit = next((entry for entry in before if is_same_to_rules(entry[0], design, ignoring)), None)
        result = compute(design) if hit is None else hit[1]
        # Re-key the entry to this design, so that the following calls hit the identity check above.
        entries = ((design, result), *(entry for entry in before if entry is not hit))[:_CACHE_SIZE]
        return result

    return cached
