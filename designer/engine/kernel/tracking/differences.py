"""The parts in which two states differ. States share their unchanged parts, so identity decides."""

from collections.abc import Iterable
from itertools import compress, count
from operator import is_not
from typing import TypeVar

from designer.engine.kernel.state import Procedure

_Part = TypeVar("_Part")


def spliced(parts: tuple[_Part, ...], place: int, removed: int, *new: _Part) -> tuple[_Part, ...]:
    """Return ``parts`` with ``new`` instead of ``removed`` parts at ``place``."""
    listed = list(parts)
    listed[place : place + removed] = new
    return tuple(listed)


def changed_places(before: tuple[object, ...], after: tuple[object, ...]) -> list[int]:
    """Return the positions at which two tuples of equal length hold different objects."""
    return [] if after is before else list(compress(count(), map(is_not, before, after)))


def exchanged(before: tuple[Procedure, ...], after: tuple[Procedure, ...]) -> tuple[list[Procedure], list[Procedure]]:
    """Return the procedures that only ``before`` holds and those that only ``after`` holds, in order."""
    if len(before) == len(after):
        places = changed_places(before, after)
        old, new = [before[place] for place in places], [after[place] for place in places]
    else:
        shorter = min(len(before), len(after))
        head = _common_length(before, after, shorter)
        tail = _common_length(reversed(before), reversed(after), shorter - head)
        old, new = list(before[head : len(before) - tail]), list(after[head : len(after) - tail])
    return _without(old, new), _without(new, old)


def _without(procedures: list[Procedure], others: list[Procedure]) -> list[Procedure]:
    by_serial = {other.serial: other for other in others}
    return [procedure for procedure in procedures if by_serial.get(procedure.serial) is not procedure]


def _common_length(before: Iterable[object], after: Iterable[object], most: int) -> int:
    return min(next(compress(count(), map(is_not, before, after)), most), most)
