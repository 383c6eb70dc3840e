"""Grouping that keeps the order: keys as they first occur, and each group's members as they were given."""

from collections.abc import Callable, Hashable, Iterable
from typing import TypeVar

_Key = TypeVar("_Key", bound=Hashable)
_Value = TypeVar("_Value")


def multimap(entries: Iterable[tuple[_Key, _Value]]) -> dict[_Key, list[_Value]]:
    """Collect the values of (key, value) entries under their keys."""
    groups: dict[_Key, list[_Value]] = {}
    for key, value in entries:
        groups.setdefault(key, []).append(value)
    return groups


def group_by(items: Iterable[_Value], key: Callable[[_Value], _Key]) -> dict[_Key, list[_Value]]:
    return multimap((key(item), item) for item in items)
