"""The parts in which two states differ. States share their unchanged parts and chunks, so identity decides."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Sequence
from itertools import chain, compress, count
from operator import is_not

from designer.engine.kernel.state import Procedure
from designer.engine.kernel.tracking.rope import Rope


class GroupIndex[Part]:
    """Groups a collection of any state by a key, fastest if it differs little from the last one asked about."""

    def __init__(self, key_of: Callable[[Part], Hashable]) -> None:
        self._key_of = key_of
        self._parts: Sequence[Part] = ()
        self._keys: dict[int, Hashable] = {}
        self._places: defaultdict[Hashable, set[int]] = defaultdict(set)

    def select(self, parts: Sequence[Part], *keys: Hashable) -> list[Part]:
        """Return the parts that have one of these keys, in order."""
        if parts is not self._parts:
            self._follow(parts)
        return [parts[place] for place in sorted(chain.from_iterable(map(self._places.__getitem__, keys)))]

    def count(self, parts: Sequence[Part], key: Hashable) -> int:
        self._follow(parts)
        return len(self._places[key])

    def _follow(self, parts: Sequence[Part]) -> None:
        for place in changed_places(self._parts, parts) if self._parts else range(len(parts)):
            self._places[self._keys.get(place)].discard(place)
            self._keys[place] = key = self._key_of(parts[place])
            self._places[key].add(place)
        self._parts = parts


def changed_places(before: Sequence[object], after: Sequence[object]) -> list[int]:
    """Return the positions at which two sequences of equal length hold different objects."""
    if after is before:
        return []
    if type(before) is Rope and type(after) is Rope and before.starts == after.starts:
        places: list[int] = []
        for index in compress(count(), map(is_not, before.chunks, after.chunks, strict=False)):
            unlike = map(is_not, before.chunks[index], after.chunks[index], strict=False)
            places += compress(count(after.starts[index]), unlike)
        return places
    return list(compress(count(), map(is_not, before, after, strict=False)))


def exchanged(before: Sequence[Procedure], after: Sequence[Procedure]) -> tuple[list[Procedure], list[Procedure]]:
    """Return the procedures that only ``before`` holds and those that only ``after`` holds, in order."""
    if type(before) is Rope and type(after) is Rope and before.starts != after.starts:
        before, after = (tuple(chain.from_iterable(chunks)) for chunks in _unshared(before.chunks, after.chunks))
    elif len(before) == len(after):  # mostly one is replaced, and the rest stay in their places
        places = changed_places(before, after)
        before, after = [before[place] for place in places], [after[place] for place in places]
        if len(places) < 2:
            return before, after
    return _unshared(before, after)


def _unshared[Part](before: Sequence[Part], after: Sequence[Part]) -> tuple[list[Part], list[Part]]:
    """Return the objects that only ``before`` holds and those that only ``after`` holds."""
    shared = set(map(id, before)).intersection(map(id, after))
    removed = [part for part in before if id(part) not in shared]
    added = [part for part in after if id(part) not in shared]
    return removed, added
