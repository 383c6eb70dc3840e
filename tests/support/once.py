"""A cache for functions of projects and designs, which can be compared but not hashed."""

from collections.abc import Callable
from typing import TypeVar

_Result = TypeVar("_Result")


def once(function: Callable[..., _Result]) -> Callable[..., _Result]:
    """Return ``function`` remembering its result for equal positional arguments."""
    known: list[tuple[tuple[object, ...], _Result]] = []

    def remembering(*arguments: object) -> _Result:
        for earlier, result in known:
            if earlier == arguments:
                return result
        result = function(*arguments)
        known.append((arguments, result))
        return result

    return remembering
