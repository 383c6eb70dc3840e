"""A ``cached_property`` that never makes one thread wait for another."""

import functools
import sys
from typing import TYPE_CHECKING

__all__ = ["cached_property"]

if TYPE_CHECKING or sys.version_info >= (3, 12):
    from functools import cached_property  # noqa: TID251 - it has no lock here
else:
    # WORKAROUND(all instances share one lock, so a background job could block the window, until Python 3.12)
    class cached_property(functools.cached_property):  # noqa: N801, TID251 - a decorator, and still a kind of the original
        """Two threads may both compute the value; both get the one that was stored first."""

        def __get__(self, instance: object, owner: type | None = None) -> object:
            return self if instance is None else instance.__dict__.setdefault(self.attrname, self.func(instance))
