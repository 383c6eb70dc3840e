"""Cache results by the identity of the arguments. An edit leaves most of a design's objects unchanged."""

from collections.abc import Callable
from functools import wraps
from typing import TypeVar

_Owner = TypeVar("_Owner")
_Member = TypeVar("_Member")
_Result = TypeVar("_Result")
_RECENT = 4


def memoize_last(compute: Callable[[_Owner, _Member], _Result]) -> Callable[[_Owner, _Member], _Result]:
    """Memoize only the last call of ``compute``, by the identity of its two immutable arguments."""
    last: tuple[_Owner, _Member, _Result] | None = None

    @wraps(compute)
    def answered(owner: _Owner, member: _Member) -> _Result:
        nonlocal last
        found = last
        if found is None or found[0] is not owner or found[1] is not member:
            found = last = (owner, member, compute(owner, member))
        return found[2]

    return answered


def memoize_recent(compute: Callable[[_Owner, _Member], _Result]) -> Callable[[_Owner, _Member], _Result]:
    """Memoize the last few calls, by the identity of a large first argument and the value of a small second one."""
    recent: tuple[tuple[_Owner, _Member, _Result], ...] = ()

    @wraps(compute)
    def answered(owner: _Owner, member: _Member) -> _Result:
        nonlocal recent
        known = recent
        if known and known[0][0] is owner and known[0][1] is member:
            return known[0][2]
        found = next((entry for entry in known if entry[0] is owner and entry[1] == member), None)
        result = compute(owner, member) if found is None else found[2]
        recent = ((owner, member, result), *(entry for entry in known if entry is not found))[:_RECENT]
        return result

    return answered
