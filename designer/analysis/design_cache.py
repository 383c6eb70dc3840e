"""When a memoized result still holds for an edited design: while the fields that it depends on are unchanged."""

from collections.abc import Callable
from functools import cache, partial
from itertools import compress, repeat
from operator import attrgetter, is_, is_not

from designer.base.frozen import Frozen
from designer.model.design import ANNOTATIONS, COLLECTIONS, Design

_COSTS = frozenset({"costs"})
_collections = attrgetter(*(name for name in COLLECTIONS if name not in ANNOTATIONS))


def is_same_to_rules(first: Design, second: Design, ignoring: frozenset[str] = frozenset()) -> bool:
    """Return whether two designs have the same elements and settings, ignoring layout, annotations and waivers.

    The cluster's costs and the element fields named in ``ignoring`` may differ. Values are immutable and edits share
    untouched ones, so identity comparison nearly always suffices.
    """
    if first is second:
        return True
    if first.cluster is not second.cluster and not is_equal_but_for((first.cluster,), (second.cluster,), _COSTS):
        return False
    if first.witness != second.witness or first.san is not second.san:
        return False
    if first.is_today != second.is_today or first.changes_today != second.changes_today:
        return False
    before, after = _collections(first), _collections(second)
    return [*map(len, before)] == [*map(len, after)] and all(map(_same_elements, before, after, repeat(ignoring)))


def same_except(*names: str) -> Callable[[Design, Design], bool]:
    """Return :func:`is_same_to_rules` for a result that does not depend on the named element fields."""
    return partial(is_same_to_rules, ignoring=frozenset(names))


def is_equal_but_for(first: tuple[Frozen, ...], second: tuple[Frozen, ...], ignoring: frozenset[str]) -> bool:
    if not first or len(first) != len(second):
        return first == second
    compared = _field_getter(type(first[0]), ignoring)
    replaced = compress(zip(first, second, strict=True), map(is_not, first, second, strict=True))
    return all(compared(element) == compared(other) for element, other in replaced)


def _same_elements(first: tuple[Frozen, ...], second: tuple[Frozen, ...], ignoring: frozenset[str]) -> bool:
    return all(map(is_, first, second, strict=True)) or (bool(ignoring) and is_equal_but_for(first, second, ignoring))


@cache
def _field_getter(kind: type[Frozen], ignoring: frozenset[str]) -> Callable[[Frozen], object]:
    return attrgetter(*(name for name in kind.model_fields if name not in ignoring))
